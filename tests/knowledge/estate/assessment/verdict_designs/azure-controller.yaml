schema: 1
sites:
  - {name: Office, host_release: 2025, witness: {azure: yes}, offsite: {azure: yes, azure_mbps: 300}}
workloads:
  - {name: AD, site: Office, product: ad-domain-controller, memory: 4, processors: 4, disk_gb: 80, survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 15 min}}
  - {name: Cases, site: Office, product: other, memory: 16, processors: 4, disk_gb: 300, survive: {site: yes}, disaster: {loss: 30 min, outage: 4 h}, tolerated: {outage: 15 min}}
