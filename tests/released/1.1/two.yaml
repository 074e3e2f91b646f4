# The workbooks beside this file were written from it by release 1.1.0. Do not regenerate them.
schema: 1
project: Two systems
as_of: 2026-11-22
sites:
- {name: Main, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}}
- {name: Branch, host_release: 2019, host_count: 1}
links:
- {between: [Main, Branch], replica_mbps: 100}
workloads:
- {name: OLD, site: Main, product: other, guest_system: 2012, memory: 4, stateful: no}
- name: NEW
  site: Main
  product: other
  guest_system: 2025
  memory: 256
  stateful: yes
  machines: |
    name,processors,memory_gb,disk_gb
    NEW1,8,256,500
