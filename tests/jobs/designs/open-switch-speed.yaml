schema: 1
sites: [{name: Main, host_release: 2008R2, host_processors: other-makers, host_partners: no, shared_storage: {iscsi: yes}, wishes: {platform: host-cluster}, vsphere: {leaving: yes, reused: yes}}, {name: DR, role: dr, host_release: 2025}]
workloads:
- {name: DC, site: Main, product: ad-domain-controller, deployment: standalone, memory: 8, processors: 2, disk_gb: 90, survive: {service: unknown}}
- {name: DC 2, site: Main, product: ad-domain-controller, deployment: standalone, memory: 8, processors: 16, disk_gb: 90, restore: {outage: 4 h}}
