"""Small designs, each with a part that the picture has to show."""

SIZE = "memory: 8, processors: 2, disk_gb: 100"
REPLICA = "survive: {site: yes}, wishes: {second_copy: hyper-v-replica}"
DESIGNS = {
    "azure": f"""
sites:
- {{name: Chicago, host_release: 2025, host_count: 2, shared_storage: {{s2d: yes}},
   witness: {{azure: yes}}, offsite: {{azure: yes, azure_mbps: 200}}}}
workloads:
- {{name: Documents, site: Chicago, product: other, instances: 4, {SIZE}, survive: {{site: yes}},
   disaster: {{loss: 1 h, outage: 8 h}}, wishes: {{second_copy: azure-site-recovery}}}}
- {{name: Desk UK (+44), site: Chicago, product: other, instances: 6, {SIZE},
   survive: {{site: no}}}}
""",
    "buildings": f"""
sites:
- {{name: Harbour, host_release: 2022, host_count: 4, shared_storage: {{fc-san: yes}},
   existing: {{storage: yes}}, witness: {{two_places: yes, azure: yes}},
   places: {{replication: storage-replica, round_trip: up-to-5}}}}
workloads:
- {{name: Portal, site: Harbour, product: web-server, stateful: no, deployment: farm, instances: 4,
   {SIZE}, survive: {{site: yes}}, wishes: {{guest_layer: load-balancer}}}}
- {{name: Gates, site: Harbour, product: other, instances: 8, {SIZE}, survive: {{site: yes}}}}
""",
    "chain": f"""
sites:
- {{name: Tokyo, host_release: 2025, host_count: 3, shared_storage: {{fc-san: yes}}}}
- {{name: Osaka, role: dr, host_release: 2025, host_count: 1}}
- {{name: Fukuoka, role: dr, host_release: 2025, host_count: 1}}
links:
- {{between: [Tokyo, Osaka], replica_mbps: 500}}
- {{between: [Osaka, Fukuoka], replica_mbps: 100}}
workloads:
- {{name: WMS, site: Tokyo, product: other, instances: 4, {SIZE}, {REPLICA},
   second_copy: {{site: Osaka, third_place: yes}}}}
""",
    "one site": f"""
sites:
- {{name: Leeds, host_release: 2022, host_count: 3, shared_storage: {{smb3: yes}},
   wishes: {{host_storage: smb3}}, guests_use_iscsi: yes,
   offsite: {{backup: yes, backup_hours: 24}}}}
workloads:
- {{name: Billing, site: Leeds, product: sql-server, deployment: fci, {SIZE},
   guest_storage: {{iscsi: yes}}}}
- {{name: CAD, site: Leeds, product: other, gpu: shared, instances: 3, {SIZE}}}
""",
    "buildings and a far site": f"""
sites:
- {{name: 東都医科大学附属病院, host_release: 2022, host_count: 4, shared_storage: {{fc-san: yes}},
   standing: yes, witness: {{two_places: yes, share: outside}}, places: {{replication: array}},
   offsite: {{backup: yes}}}}
- {{name: 札幌バックアップセンター（北区）, role: dr, host_release: 2025, host_count: 2,
   shared_storage: {{s2d: yes}}}}
workloads:
- {{name: 医事会計・物品管理システム, site: 東都医科大学附属病院, product: other,
   {SIZE}, {REPLICA}}}
""",
    "no room": f"""
sites:
- {{name: Studio, host_release: 2022, host_count: 3, host_memory: 48, standing: yes,
   shared_storage: {{iscsi: yes}}}}
workloads:
- {{name: Tracker, site: Studio, product: other, instances: 12, {SIZE}}}
- {{name: Jobs, site: Studio, product: other, deployment: vendor, {SIZE}}}
""",
    "local replica": f"""
sites:
- {{name: Depot, host_release: 2025, host_count: 2, wishes: {{platform: standalone}}}}
workloads:
- {{name: Stock, site: Depot, product: other, {SIZE}}}
""",
    "restore": f"""
sites:
- {{name: Works, host_release: 2025, host_count: 2, shared_storage: {{s2d: yes}},
   offsite: {{backup: yes, backup_hours: 12, restore_mb_s: 200, lead_hours: 48}}}}
workloads:
- {{name: ERP, site: Works, product: other, {SIZE}, survive: {{site: yes}},
   wishes: {{second_copy: backup-restore}}}}
""",
}
