# Other vendors' virtual SANs. Model-labelled.
- name: A virtual SAN carries a small host cluster on the Standard edition, and its arbiter matters.
  covers: [virtual-san-on-two-or-three-hosts, virtual-san-is-the-vendors, virtual-san-needs-its-arbiter-outside, virtual-san-without-arbiter-may-split]
  design: |
    sites:
      - {name: Good, host_release: 2025, host_count: 2, host_edition: standard, shared_storage: {virtual-san: yes}, virtual_san: {arbiter: outside}}
      - {name: Inside, host_release: 2025, host_count: 2, virtual_san: {arbiter: same-cluster}}
      - {name: Beat, host_release: 2025, host_count: 2, virtual_san: {arbiter: heartbeat, copies: 3}}
      - {name: Large, host_release: 2025, host_count: 4, virtual_san: {arbiter: outside}}
      - {name: Split, host_release: 2025, host_count: 2, virtual_san: {arbiter: outside}, witness: {two_places: yes}}
      - {name: Plain, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
    workloads:
      - {name: A, site: Good, product: other}
      - {name: B, site: Inside, product: other}
      - {name: C, site: Beat, product: other}
      - {name: D, site: Large, product: other}
      - {name: E, site: Split, product: other}
      - {name: F, site: Plain, product: other}
  expect:
    decisions: {platform of Good: host-cluster, host_storage of Good: virtual-san, machine_storage of Good: csv}
    verdicts: {virtual-san of host_storage of Plain: not-applicable}
    tasks: [set-up-virtual-san of Good]
    findings: [arbiter-beside-a-copy of Inside, virtual-san-may-split of Beat, virtual-san-beyond-what-is-known of Split]
    severities:
      arbiter-beside-a-copy of Inside: warning
      virtual-san-may-split of Beat: warning
      more-copies-than-hosts of Beat: warning
      virtual-san-beyond-what-is-known of Large: warning
    absent_tasks: [confirm-array-compatibility of Good, set-up-virtual-san of Plain]
    absent_findings: [arbiter-beside-a-copy of Good, virtual-san-beyond-what-is-known of Good]

- name: Storage Spaces Direct stays apart from a virtual SAN.
  covers: [s2d-beside-a-san]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {virtual-san: yes, s2d: yes}, wishes: {host_storage: s2d}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    findings: [s2d-beside-a-san of Main]

- name: Three copies fit on three hosts; with two copies, an arbiter inside the cluster is warned of.
  covers: [virtual-san-needs-its-arbiter-outside]
  design: |
    sites:
      - {name: Three, host_release: 2025, host_count: 3, virtual_san: {arbiter: outside, copies: 3}}
      - {name: Two, host_release: 2025, host_count: 2, virtual_san: {arbiter: same-cluster, copies: 2}}
    workloads:
      - {name: A, site: Three, product: other}
      - {name: B, site: Two, product: other}
  expect:
    decisions: {host_storage of Three: virtual-san}
    findings: [arbiter-beside-a-copy of Two]
    severities: {arbiter-beside-a-copy of Two: warning}
    tasks: [add-shared-volumes of Three]
    absent_findings: [more-copies-than-hosts of Three]
