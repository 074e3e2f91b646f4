# The products were guessed from names and other hints. Check the product of each workload:
# - dc01 + dc02: Active Directory domain controller (part of the name: dc); machines: 2
# - fs01 … fs03: File server for users (part of the name: fs); machines: 3
# - erp-sql01: Microsoft SQL Server (part of the name: sql); machines: 1
# - accounting-north: another application (no hint); machines: 1
# - building-access: another application (no hint); machines: 1
# - canteen-orders: another application (no hint); machines: 1
# - delivery-routes: another application (no hint); machines: 1
schema: 1
sites:
- name: Main site
  host_release: unknown
workloads:
- name: dc01 + dc02
  site: Main site
  product: ad-domain-controller
  guest_system: unknown
  deployment: multi-master
  instances: 2
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    dc01,2,8,
    dc02,2,8,
- name: fs01 … fs03
  site: Main site
  product: file-server
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    fs01,2,8,
    fs02,2,8,
    fs03,2,8,
- name: Payroll
  site: Main site
  product: sql-server
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    erp-sql01,2,8,
- name: accounting-north
  site: Main site
  product: other
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    accounting-north,2,8,
- name: building-access
  site: Main site
  product: other
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    building-access,2,8,
- name: canteen-orders
  site: Main site
  product: other
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    canteen-orders,2,8,
- name: delivery-routes
  site: Main site
  product: other
  guest_system: unknown
  memory: 8
  processors: 2
  machines: |
    name,processors,memory_gb,disk_gb
    delivery-routes,2,8,
