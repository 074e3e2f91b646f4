# The files beside this one were written by release 1.7.0. Do not regenerate them.
schema: 1
as_of: 2026-11-22
sites:
- {name: Main, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}, host_cores: not-stated, existing: {servers: not-stated}}
- {name: Branch, role: dr, host_release: 2022, host_count: 1}
workloads:
- name: App
  site: Main
  product: other
  guest_system: 2022
  memory: not-stated
  stateful: yes
  survive: {host: yes, site: yes, isolation: no, corruption: not-stated}
  tolerated: {loss: 5 min, outage: 1 h}
  disaster: {loss: 1 h, outage: 8 h}
  restore: {loss: 1 d, outage: 2 d, back_to: 30 d}
  second_copy: {site: Branch, other_host: no, third_place: unknown}
