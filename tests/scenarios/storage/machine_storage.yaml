# Where a host cluster keeps its machines, where they run, and the disk space they need.
- name: On 2008 R2 the page and Microsoft agree on CSV with several machines each, and its owners are spread by hand.
  covers:
    - csv-is-the-premise
    - several-machines-on-one-csv
    - one-csv-for-one-lun
    - csv-file-systems
    - disk-for-each-machine-is-laborious
    - csv-owners-spread-from-2012r2
    - csv-owner-is-moved-by-a-cmdlet
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {machine_storage of Main: csv}
    verdicts:
      csv of machine_storage of Main: recommended
      disk-per-machine of machine_storage of Main: discouraged
      smb-share of machine_storage of Main: not-applicable
    tasks: [add-shared-volumes of Main, spread-csv-owners of Main]
    absent_tasks: [create-s2d-volumes of Main]
    absent_findings: [csv-owners-spread of Main, csv-behind-the-share of Main]
    absent_conflicts: [csv-is-the-premise with smb-share-in-place-of-csv of Main]

- name: On 2012 the owners of CSVs are still spread by hand.
  covers: [csv-owners-spread-from-2012r2]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, shared_storage: {shared-sas: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [spread-csv-owners of Main]

- name: From 2012 on CSV is no premise any more, yet machines on a SAN still belong on it.
  covers: [smb-share-in-place-of-csv, csv-is-the-premise, several-machines-on-one-csv]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      csv-owners-spread of Main: info
    decisions: {machine_storage of Main: csv}
    verdicts: {csv of machine_storage of Main: recommended}
    reasons: {csv of machine_storage of Main: [csv-is-the-premise, several-machines-on-one-csv]}
    findings: [csv-owners-spread of Main]
    absent_tasks: [spread-csv-owners of Main]
    conflicts: [smb-share-in-place-of-csv over csv-is-the-premise of Main by edition]

- name: On an SMB 3 share the hosts have no CSV, whatever the page assumes, and no owner node to pin machines to.
  covers: [smb-share-in-place-of-csv]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 3
        shared_storage: {smb3: yes}
        wishes: {placement: pinned}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      csv-behind-the-share of Main: info
    decisions: {machine_storage of Main: smb-share, placement of Main: dynamic}
    verdicts:
      csv of machine_storage of Main: not-applicable
      disk-per-machine of machine_storage of Main: not-applicable
      smb-share of machine_storage of Main: suitable
      pinned of placement of Main: not-applicable
    findings: [csv-behind-the-share of Main]
    absent_findings: [csv-owners-spread of Main, no-owner-node-needed of Main]
    absent_tasks: [add-shared-volumes of Main]
    absent_conflicts: [both-placements-have-merits with machines-need-no-owner-node of Main]

- name: Storage Spaces Direct makes its volumes as CSVs with ReFS, and a full pool is a danger of its own.
  covers: [refs-suits-s2d, full-pool-stops-or-pauses-machines, owner-node-spares-traffic]
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      full-pool of Main: info
      owner-node-spares-traffic of Main: info
    decisions: {machine_storage of Main: csv, placement of Main: dynamic}
    findings: [full-pool of Main, owner-node-spares-traffic of Main]
    tasks: [create-s2d-volumes of Main]
    absent_tasks: [add-shared-volumes of Main]

- name: Before 2022 no affinity rule includes a CSV, and before 2025 no thin volume can outgrow its pool.
  covers: [refs-suits-s2d]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_edition: datacenter
        host_count: 2
        shared_storage: {s2d: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [create-s2d-volumes of Main]
    absent_findings: [owner-node-spares-traffic of Main, full-pool of Main]

- name: Standalone hosts decide neither on CSV nor on placement, but need disk space all the same.
  covers: [free-space-is-watched, vhd-is-converted-offline]
  design: |
    sites:
      - {name: Branch, host_release: 2022, host_count: 1, wishes: {disk_format: vhd}}
    workloads:
      - {name: APP, site: Branch, product: other, survive: {host: no}}
  expect:
    decisions: {platform of Branch: standalone, disk_format of Branch: vhd}
    tasks: [watch-free-space of Branch, convert-to-vhdx of Branch]
    absent_tasks: [add-shared-volumes of Branch, set-load-balancing of Branch]
    absent_findings: [full-pool of Branch]
    hidden: [machine_storage of Branch, placement of Branch]
    absent_conflicts:
      - csv-is-the-premise with smb-share-in-place-of-csv of Branch

- name: With VMM placement is dynamic and pinning discouraged, on hosts without balancing of their own.
  covers: [vmm-balances-machines, pinning-works-against-balancing, both-placements-have-merits, machines-need-no-owner-node]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 3
        shared_storage: {fc-san: yes}
        vmm: yes
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      no-owner-node-needed of Main: info
    decisions: {placement of Main: dynamic}
    verdicts:
      dynamic of placement of Main: recommended
      pinned of placement of Main: discouraged
    reasons:
      pinned of placement of Main: [pinning_works_against_the_cluster, pinned_placement_has_merits]
      dynamic of placement of Main: [vmm-balances-machines, dynamic_placement_has_merits]
    findings: [no-owner-node-needed of Main]
    absent_findings: [balancing-by-hand of Main]
    tasks: [set-dynamic-optimization of Main]
    absent_tasks: [set-load-balancing of Main, balance-by-hand of Main]
    conflicts: [machines-need-no-owner-node over both-placements-have-merits of Main by edition]

- name: With VMM placement is dynamic on 2008 R2 too, though pinning is suitable there.
  covers: [vmm-balances-machines]
  design: |
    sites:
      - name: Main
        host_release: 2008R2
        host_edition: enterprise
        host_count: 3
        shared_storage: {fc-san: yes}
        vmm: yes
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {placement of Main: dynamic}
    verdicts: {pinned of placement of Main: suitable}
    tasks: [set-dynamic-optimization of Main]

- name: From 2016 on the cluster balances machines itself, and VMM switches that off.
  covers: [cluster-balances-machines-from-2016]
  design: |
    sites:
      - name: Alone
        host_release: 2016
        host_count: 2
        shared_storage: {fc-san: yes}
      - {name: Managed, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, vmm: yes}
    workloads:
      - {name: APP, site: Alone, product: other}
      - {name: WEB, site: Managed, product: other}
  expect:
    decisions: {placement of Alone: dynamic, placement of Managed: dynamic}
    verdicts: {pinned of placement of Alone: discouraged}
    tasks: [set-load-balancing of Alone, set-dynamic-optimization of Managed]
    absent_tasks:
      - set-dynamic-optimization of Alone
      - set-load-balancing of Managed
      - balance-by-hand of Alone

- name: Before 2016 and without VMM, dynamic placement means that somebody moves machines.
  covers: [cluster-balances-machines-from-2016, machine-is-moved-by-command]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      balancing-by-hand of Main: warning
    decisions: {placement of Main: dynamic}
    verdicts: {dynamic of placement of Main: suitable}
    findings: [balancing-by-hand of Main]
    tasks: [balance-by-hand of Main]

- name: On 2008 R2 without VMM nothing speaks for either placement, and the wish to pin machines is met.
  covers: [machines-need-no-owner-node, both-placements-have-merits]
  design: |
    sites:
      - name: Main
        host_release: 2008R2
        host_edition: enterprise
        host_count: 2
        shared_storage: {fc-san: yes}
        wishes: {placement: pinned}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {placement of Main: pinned}
    verdicts: {dynamic of placement of Main: suitable, pinned of placement of Main: suitable}
    conflicts: [machines-need-no-owner-node over both-placements-have-merits of Main by edition]

- name: While nobody knows whether VMM manages the hosts, dynamic placement stands and its means stay open.
  covers: [pinning-works-against-balancing]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}, vmm: unknown}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {placement of Main: dynamic}
    verdicts:
      pinned of placement of Main: discouraged
      dynamic of placement of Main: suitable..recommended
    open_questions: [vmm of Main]

- name: VHDX is recommended from 2012 on; a wish for VHD is followed, with the way to convert it.
  covers: [vhdx-recommended, fixed-vhd-dynamic-vhdx]
  design: |
    sites:
      - {name: Main, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Old, host_release: 2012, host_count: 2, shared_storage: {fc-san: yes}, wishes: {disk_format: vhd}}
    workloads:
      - {name: APP, site: Main, product: other}
      - {name: ERP, site: Old, product: other}
  expect:
    severities:
      dynamic-vhdx of Main: info
    decisions: {disk_format of Main: vhdx, disk_format of Old: vhd}
    verdicts: {vhdx of disk_format of Main: recommended, vhd of disk_format of Main: suitable}
    findings: [dynamic-vhdx of Main, fixed-vhd of Old]
    absent_findings: [fixed-vhd of Main]
    tasks: [convert-to-vhdx of Old]

- name: On 2008 R2 there is no VHDX to wish for, and VHD files had better have a fixed size.
  covers: [vhd-only-before-2012, fixed-vhd-dynamic-vhdx]
  design: |
    sites:
      - name: Main
        host_release: 2008R2
        host_edition: enterprise
        host_count: 2
        shared_storage: {fc-san: yes}
        wishes: {disk_format: vhdx}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      fixed-vhd of Main: info
    decisions: {disk_format of Main: vhd}
    verdicts: {vhdx of disk_format of Main: not-supported, vhd of disk_format of Main: suitable}
    findings: [fixed-vhd of Main]
    absent_findings: [dynamic-vhdx of Main]
    absent_tasks: [convert-to-vhdx of Main]

- name: Without the release of the hosts the format stays open between VHD and VHDX.
  covers: [free-space-is-watched]
  design: |
    sites:
      - {name: Main, host_release: unknown, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, guest_system: 2019}
  expect:
    decisions: {disk_format of Main: unknown}
    verdicts: {vhdx of disk_format of Main: not-supported..recommended}
    tasks: [watch-free-space of Main]
    open_questions: [host_release of Main]

- name: On 2008 R2 memory images take disk space, whatever the machines do when their host shuts down.
  covers: [memory-image-takes-disk-space]
  design: |
    sites:
      - name: Main
        host_release: 2008R2
        host_edition: enterprise
        host_count: 2
        shared_storage: {fc-san: yes}
        stop_action: shut-down
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [plan-space-for-memory-images of Main]
    absent_tasks: [plan-space-for-saved-states of Main]
    absent_findings: [no-memory-image of Main]
    absent_conflicts: [memory-image-takes-disk-space with memory-image-only-with-save of Main]

- name: On 2012 R2 machines that are saved need space for their memory.
  covers: [memory-image-takes-disk-space]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
        stop_action: save
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [plan-space-for-memory-images of Main]
    absent_findings: [no-memory-image of Main]

- name: On 2012 R2 machines that shut down keep the space of the page, because the opposite is only hearsay.
  covers: [memory-image-takes-disk-space, memory-image-only-with-save]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 2
        shared_storage: {fc-san: yes}
        stop_action: shut-down
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    tasks: [plan-space-for-memory-images of Main]
    absent_findings: [no-memory-image of Main]
    conflicts: [memory-image-takes-disk-space over memory-image-only-with-save of Main by certainty]

- name: From 2016 on only machines that are saved need space for their memory.
  covers: [saved-state-takes-disk-space, stop-action-is-set-for-each-machine]
  design: |
    sites:
      - {name: Saved, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, stop_action: save}
      - {name: Down, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, stop_action: shut-down}
      - {name: Off, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}, stop_action: turn-off}
    workloads:
      - {name: APP, site: Saved, product: other}
  expect:
    tasks: [plan-space-for-saved-states of Saved]
    absent_tasks:
      - plan-space-for-memory-images of Saved
      - plan-space-for-memory-images of Down
      - plan-space-for-saved-states of Down
      - plan-space-for-saved-states of Off

- name: Up to 2012 R2 low space pauses machines, which the page calls a stop.
  covers: [low-space-pauses-machines, full-volume-stops-machines, free-space-is-watched]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      low-space-pauses-machines of Main: info
    tasks: [watch-free-space of Main]
    findings: [low-space-pauses-machines of Main]
    absent_findings: [full-volume-stops-machines of Main, full-volume-pauses-machines of Main]
    conflicts: [low-space-pauses-machines over full-volume-stops-machines of Main by edition]
    absent_conflicts: [full-volume-stops-machines with full-volume-pauses-machines of Main]

- name: From 2016 on a full volume pauses machines too, without a threshold that anybody published.
  covers: [full-volume-pauses-machines, full-volume-stops-machines]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      full-volume-pauses-machines of Main: info
    findings: [full-volume-pauses-machines of Main]
    absent_findings: [full-volume-stops-machines of Main, low-space-pauses-machines of Main]
    conflicts: [full-volume-pauses-machines over full-volume-stops-machines of Main by edition]
    absent_conflicts: [full-volume-stops-machines with low-space-pauses-machines of Main]

- name: Paths to an array get the vendor's time limits, and a pool inside the hosts has none of them.
  covers: [multipath-timers-by-vendor, path-failure-is-measured]
  design: |
    sites:
      - {name: Array, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Pool, host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}}
    workloads:
      - {name: APP, site: Array, product: other}
      - {name: WEB, site: Pool, product: other}
  expect:
    tasks: [set-path-time-limits of Array]
    absent_tasks: [set-path-time-limits of Pool]
