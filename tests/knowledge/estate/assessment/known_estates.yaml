# Estates whose status follows from arithmetic or published limits; model-labelled before any run.
- name: Three hosts carry 300 GB after one fails.
  status: met
  design: |
    sites: [{name: A, host_release: 2025, host_count: 3, host_memory: 256, shared_storage: {fc-san: yes}}]
    workloads: [{name: APP, site: A, product: other, instances: 25, memory: 12, tolerated: {outage: 1 h, loss: 0}}]
- name: A law firm leaves everything open and may be down for half an hour.
  status: met
  design: |
    sites: [{name: A, host_release: 2025}]
    workloads:
    - {name: AD, site: A, product: ad-domain-controller, instances: 2, memory: 4, processors: 2, disk_gb: 80, tolerated: {outage: 30 min, loss: 0}}
    - {name: Files, site: A, product: file-server, memory: 16, processors: 4, disk_gb: 2000, tolerated: {outage: 30 min, loss: 0}}
- name: Only the ERP system is copied, over a line that is wide enough.
  status: met
  design: |
    sites:
    - {name: A, host_release: 2022, host_count: 3, host_memory: 256, shared_storage: {iscsi: yes}}
    - {name: B, role: dr, host_release: 2022, host_count: 1, host_memory: 64}
    links: [{between: [A, B], replica_mbps: 300}]
    workloads:
    - {name: ERP, site: A, product: other, guest_system: linux, memory: 32, disk_gb: 500, disaster: {outage: 4 h, loss: 1 h}, second_copy: {changed_gb: 20}}
    - {name: Test, site: A, product: other, instances: 20, memory: 16, disk_gb: 100}
- name: A recovery site with a line still to be ordered.
  status: met
  design: |
    sites: [{name: A, host_release: 2025}, {name: B, role: dr, host_release: 2025}]
    workloads: [{name: APP, site: A, product: other, instances: 6, memory: 16, processors: 4, disk_gb: 200, disaster: {outage: 8 h, loss: 1 h}}]
- name: An availability group on three hosts is back within five minutes without loss.
  status: met
  design: |
    sites: [{name: A, host_release: 2022, host_count: 3, host_memory: 384, shared_storage: {s2d: yes}}]
    workloads: [{name: DB, site: A, product: sql-server, deployment: ag, instances: 2, memory: 64, sql_edition: enterprise, tolerated: {outage: 5 min, loss: 0}}]
- name: Three web servers behind a load balancer are back within two minutes.
  status: met
  design: |
    sites: [{name: A, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}]
    workloads: [{name: WEB, site: A, product: web-server, instances: 3, wishes: {guest_layer: load-balancer}, tolerated: {outage: 2 min}}]
- name: A campus with a cloud witness survives a building.
  status: met
  design: |
    sites: [{name: A, host_release: 2025, host_count: 4, host_memory: 512, shared_storage: {s2d: yes}, witness: {two_places: yes, azure: yes}, places: {round_trip: up-to-1}}]
    workloads: [{name: APP, site: A, product: other, instances: 20, memory: 16, survive: {site: yes}, disaster: {outage: 1 h, loss: 0}}]
- name: A file server fills less than half of its volume although it is replicated.
  status: met
  design: |
    sites:
    - {name: A, host_release: 2022, host_count: 2, volume_gb: 5000, shared_storage: {iscsi: yes}}
    - {name: B, role: dr, host_release: 2022, host_count: 1, volume_gb: 5000}
    links: [{between: [A, B], replica_mbps: 100}]
    workloads: [{name: Files, site: A, product: file-server, memory: 8, disk_gb: 2000, disaster: {outage: 4 h, loss: 1 h}, second_copy: {changed_gb: 15}}]
- name: A restore of 1 TB at 200 MB/s after a day's wait takes less than three days.
  status: met
  design: |
    sites: [{name: A, host_release: 2025, host_count: 2, shared_storage: {shared-sas: yes}, offsite: {backup: yes, backup_hours: 24, restore_mb_s: 200, lead_hours: 24}}]
    workloads: [{name: APP, site: A, product: other, instances: 4, memory: 8, disk_gb: 250, disaster: {outage: 3 d, loss: 2 d}}]
- name: A DAG of two members on a cluster is back within ten minutes.
  status: met
  design: |
    sites: [{name: A, host_release: 2022, host_count: 3, host_memory: 512, shared_storage: {fc-san: yes}}]
    workloads:
    - {name: AD, site: A, product: ad-domain-controller, deployment: multi-master, instances: 2, memory: 4}
    - {name: Mail, site: A, product: exchange, product_release: 2025, deployment: dag, instances: 2, memory: 128, tolerated: {outage: 10 min}}
- name: Two hosts of 128 GB cannot carry 160 GB after one fails.
  status: not-met
  design: |
    sites: [{name: A, host_release: 2025, host_count: 2, host_memory: 128, shared_storage: {iscsi: yes}}]
    workloads: [{name: APP, site: A, product: other, instances: 10, memory: 16}]
- name: Storage Spaces Direct does not run over gigabit adapters.
  status: not-met
  design: |
    sites: [{name: A, host_release: 2022, host_count: 4, adapters_speed: below-10, shared_storage: {s2d: yes}}]
    workloads: [{name: APP, site: A, product: other}]
- name: A stretched cluster replicates 2 TB of 9 TB and may lose nothing.
  status: not-met
  design: |
    sites: [{name: A, host_release: 2022, host_count: 4, host_edition: datacenter, shared_storage: {iscsi: yes}, witness: {two_places: yes, azure: yes}, places: {replication: storage-replica, round_trip: up-to-1, replicated_tb: 2}}]
    workloads: [{name: APP, site: A, product: other, instances: 9, disk_gb: 1000, survive: {site: yes}, disaster: {loss: 0}}]
- name: A failover cluster instance of 1 TB may take longer than a minute.
  status: at-risk
  design: |
    sites: [{name: A, host_release: 2025, host_count: 3, host_memory: 2048, shared_storage: {fc-san: yes}}]
    workloads: [{name: DB, site: A, product: sql-server, deployment: fci, instances: 2, memory: 1024, sql_edition: enterprise, tolerated: {outage: 1 min}}]
- name: Replicas of 2022 machines may not start on running hosts of 2016.
  status: at-risk
  design: |
    sites:
    - {name: A, host_release: 2022, standing: yes, host_count: 2, shared_storage: {iscsi: yes}}
    - {name: B, role: dr, host_release: 2016, standing: yes, host_count: 1}
    workloads: [{name: APP, site: A, product: other, guest_system: 2016, survive: {site: yes}, second_copy: {site: B}, wishes: {second_copy: hyper-v-replica}, disaster: {outage: 4 h}}]
- name: SharePoint waits for a standalone database that needs minutes.
  status: not-met
  design: |
    sites: [{name: A, host_release: 2022, host_count: 3, shared_storage: {iscsi: yes}}]
    workloads:
    - {name: DB, site: A, product: sql-server, deployment: standalone}
    - {name: Portal, site: A, product: sharepoint, product_release: 2025, deployment: farm, instances: 2, tolerated: {outage: 1 min}}
- name: A line of 20 Mbps cannot carry 600 GB a day.
  status: not-met
  design: |
    sites:
    - {name: A, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
    - {name: B, role: dr, host_release: 2025, host_count: 1}
    links: [{between: [A, B], replica_mbps: 20}]
    workloads: [{name: APP, site: A, product: other, disk_gb: 4000, disaster: {outage: 4 h, loss: 1 h}, second_copy: {changed_gb: 600}}]
- name: SQL Server 2019 Standard cannot use 40 cores and 384 GB.
  status: at-risk
  design: |
    sites: [{name: A, host_release: 2022, host_count: 2, host_memory: 1024, host_cores: 64, shared_storage: {fc-san: yes}}]
    workloads: [{name: DB, site: A, product: sql-server, product_release: 2019, guest_system: 2022, sql_edition: standard, processors: 40, memory: 384}]
- name: Two running hosts without a witness may both stop.
  status: not-met
  design: |
    sites: [{name: A, host_release: 2019, standing: yes, host_count: 2, shared_storage: {iscsi: yes}, wishes: {witness: nothing}}]
    workloads: [{name: APP, site: A, product: other}]
- name: A replica started by hand is not back within five minutes.
  status: not-met
  design: |
    sites:
    - {name: A, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}
    - {name: B, role: dr, host_release: 2025, host_count: 1}
    links: [{between: [A, B], round_trip: more}]
    workloads: [{name: APP, site: A, product: other, disaster: {outage: 5 min}}]
