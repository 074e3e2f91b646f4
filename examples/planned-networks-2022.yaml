# One site whose six networks somebody has planned with mistakes: the advice judges the plan row by row.
#   - guest-service, redundancy: a team (LBFO) under the virtual switch, on hosts of 2022
#   - management, redundancy: a single NIC
#   - csv, metric: set by hand
#   - iscsi-host, redundancy and role: no multipath I/O, and open to cluster and clients
#   - adapters: fewer than the six networks take
schema: 1
project: Host refresh, network plan of the first draft
customer: Example Foods
author: A. Architect
version: "0.1"
as_of: 2026-11-22
environment: production
sites:
  - name: Nagoya
    role: main
    host_release: 2022
    host_count: 4
    host_trust: same-domain
    host_processors: same
    host_roles: none
    witness: {two_places: no, azure: no, share: outside}
    shared_storage: {fc-san: no, iscsi: yes, shared-sas: no, smb3: no, s2d: no, virtual-san: no}
    persistent_reservation: {iscsi: yes}
    guests_use_iscsi: yes
    vmm: no
    stop_action: shut-down
    adapters: 8
    adapters_speed: below-10
    backup_over_management: yes
    networks:
      guest-service: {plan: own-network, redundancy: lbfo-team, role: absent, vlan: yes}
      management: {plan: own-network, redundancy: single-nic, role: 3}
      csv: {plan: own-network, redundancy: separate-segments, role: 1, metric: by-hand}
      live-migration: {plan: own-network, redundancy: separate-segments, role: 1}
      iscsi-host: {plan: own-network, redundancy: separate-segments, role: 3}
      iscsi-guest: {plan: own-network, redundancy: mpio, role: absent}
workloads:
  - name: STOCK
    site: Nagoya
    product: other
    deployment: standalone
    stateful: yes
    cluster_aware: no
    guest_system: 2022
    gpu: none
    instances: as-needed
    survive: {guest-system: no, service: no, host: yes, site: no, maintenance: yes}
    tolerated: {loss: any, outage: 15 min}
    second_copy: {other_host: no, site: none}
  - name: SQL-STOCK
    site: Nagoya
    product: sql-server
    product_release: 2022
    deployment: standalone
    guest_system: 2022
    instances: as-needed
    survive: {guest-system: no, service: no, host: yes, site: no, maintenance: yes}
    tolerated: {loss: 0, outage: 15 min}
    second_copy: {other_host: no, site: none}
