# The same kinds of guest-cluster storage, with one release at a time too old.
- name: Hosts of 2012 R2 know no VHD Set, and guests of 2019 do not change that.
  covers: [vhd-set-from-2016]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2012R2, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2019
        guest_storage: {iscsi: yes, vhd-set: yes, s2d: yes, shared-vhdx: yes}
  expect:
    verdicts:
      vhd-set of guest_storage of APP: not-supported
      s2d of guest_storage of APP: not-supported
      shared-vhdx of guest_storage of APP: suitable
      iscsi of guest_storage of APP: suitable

- name: Hosts of 2012 know no shared VHDX, and guests of 2012 R2 do not change that.
  covers: [shared-vhdx-from-2012r2]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2012, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2012R2
        guest_storage: {smb3: yes, shared-vhdx: yes}
  expect:
    decisions: {guest_storage of APP: smb3}
    verdicts: {shared-vhdx of guest_storage of APP: not-supported}

- name: On a host cluster of 2019 guests of 2008 R2 cannot share a virtual disk of either kind.
  covers: [shared-disk-guests-from-2012]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2008R2
        guest_storage: {iscsi: yes, shared-vhdx: yes, vhd-set: yes}
  expect:
    decisions: {guest_storage of APP: iscsi}
    verdicts:
      shared-vhdx of guest_storage of APP: not-supported
      vhd-set of guest_storage of APP: not-supported

- name: Page and later texts agree that guests on 2008 R2 see iSCSI and nothing else.
  covers: [guest-cluster-iscsi-only, guest-storage-virtual-fibre-channel]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2}
    workloads:
      - name: APP
        site: Main
        product: other
        cluster_aware: yes
        guest_system: 2016
        guest_storage: {iscsi: yes, virtual-fibre-channel: yes, smb3: yes, shared-vhdx: yes, vhd-set: yes, s2d: yes}
  expect:
    decisions: {guest_storage of APP: iscsi}
    reasons:
      virtual-fibre-channel of guest_storage of APP:
        [guest-cluster-iscsi-only, guest_storage_virtual_fibre_channel_does_not_exist_yet]
      smb3 of guest_storage of APP:
        [page_allows_no_guest_storage_smb3_on_2008_r2, guest_storage_smb3_does_not_exist_yet]
      shared-vhdx of guest_storage of APP: [page_allows_no_guest_storage_shared_vhdx_on_2008_r2]
      vhd-set of guest_storage of APP: [page_allows_no_guest_storage_vhd_set_on_2008_r2]
      s2d of guest_storage of APP: [page_allows_no_guest_storage_s2d_on_2008_r2]

- name: An instance on a VHD Set asks for a host cluster, although nothing has to be survived.
  covers: [vhd-set-needs-host-cluster, sql-failover-cluster-instance]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Other, host_release: 2019, host_count: 3}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: fci, survive: {host: no}, guest_storage: {vhd-set: yes}}
      - {name: ON ISCSI, site: Other, product: sql-server, deployment: fci, survive: {host: no}, guest_storage: {iscsi: yes}}
  expect:
    decisions: {platform of Main: host-cluster, platform of Other: standalone}
    verdicts: {guest-cluster of guest_layer of ON ISCSI: recommended}

- name: A guest of 2008 R2 reaches virtual Fibre Channel on a host of 2012 R2, and no longer on one of 2016.
  covers: [virtual-fibre-channel-guests]
  design: |
    sites:
      - {name: Old, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: BEFORE, site: Old, product: other, cluster_aware: yes, guest_system: 2008R2, guest_storage: {virtual-fibre-channel: yes}}
      - {name: AFTER, site: New, product: other, cluster_aware: yes, guest_system: 2008R2, guest_storage: {virtual-fibre-channel: yes}}
  expect:
    verdicts:
      virtual-fibre-channel of guest_storage of BEFORE: suitable
      virtual-fibre-channel of guest_storage of AFTER: not-supported
    reasons: {virtual-fibre-channel of guest_storage of AFTER: [virtual-fibre-channel-guests]}

- name: Support for a VHD Set has to be confirmed for guests before 2016.
  covers: [vhd-set-in-older-guests]
  design: |
    house_rules: {combined_clustering: allow}
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: OLD, site: Main, product: sql-server, product_release: 2016, deployment: fci, guest_system: 2012R2, guest_storage: {vhd-set: yes}}
      - {name: NEW, site: Main, product: sql-server, product_release: 2016, deployment: fci, guest_system: 2016, guest_storage: {vhd-set: yes}}
  expect:
    findings: [vhd-set-in-older-guests of OLD]
    absent_findings: [vhd-set-in-older-guests of NEW]
    severities: {vhd-set-in-older-guests of OLD: warning}
