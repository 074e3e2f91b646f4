schema: 1
as_of: '2027-01-02'
sites:
- name: Main
  host_release: 2025
  offsite: {azure: 'yes'}
  witness: {azure: 'yes'}
- {name: Branch, host_release: 2025}
tiers:
- name: All
  tolerated: {outage: 30 min}
  disaster: {outage: 24 h, loss: 4 h}
workloads:
- {name: DCs, site: Main, product: ad-domain-controller, processors: 2, memory: 4, disk_gb: 80, instances: 2, tier: All}
- {name: DHCP, site: Main, product: dhcp-server, processors: 2, memory: 4, disk_gb: 60, tier: All}
- {name: Apps, site: Main, product: other, processors: 2, memory: 8, disk_gb: 150, instances: 6, tier: All}
- {name: Till, site: Branch, product: other, guest_system: linux, processors: 2, memory: 4, disk_gb: 60}
