schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: Berlin
  host_release: 2025
  old_hosts: {cores: 192, busy_cores: 42, listed: 'Prod: 4 hosts, 48 cores, 1024 GB'}
  vsphere: {leaving: yes, hosts: 4, host_memory: 1024}
workloads:
- name: dc01 + dc02
  generated_name: dc01 + dc02
  site: Berlin
  product: ad-domain-controller
  guest_system: 2022
  deployment: multi-master
  instances: 2
  memory: 8
  processors: 2
  disk_gb: 100
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    dc01,2,8,100,40,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
    dc02,2,8,100,40,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
- name: exch01
  generated_name: exch01
  site: Berlin
  product: exchange
  guest_system: 2019
  memory: 64
  processors: 8
  disk_gb: 1500
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    exch01,8,64,1500,900,Prod,2019,Microsoft Windows Server 2019 (64-bit),38.054,moment
- name: file01
  generated_name: file01
  site: Berlin
  product: file-server
  guest_system: 2022
  memory: 16
  processors: 4
  disk_gb: 6000
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    file01,4,16,6000,4500,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
- name: print01
  generated_name: print01
  site: Berlin
  product: print-server
  guest_system: 2022
  memory: 4
  processors: 2
  disk_gb: 80
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    print01,2,4,80,30,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
- name: sql01 + sql02
  generated_name: sql01 + sql02
  site: Berlin
  product: sql-server
  guest_system: 2022
  product_release: 2019
  sql_edition: standard
  processors: 8
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    sql01,8,64,1000,600,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
    sql02,8,96,2000,1500,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment
- name: web01 … web04
  generated_name: web01 … web04
  site: Berlin
  product: web-server
  guest_system: 2022
  memory: 8
  shares_load: to-confirm
  processors: 2
  disk_gb: 80
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind,pair
    web01,2,8,80,30,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,web01
    web02,2,8,80,30,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,web01
    web03,2,8,80,30,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,web01
    web04,2,8,80,30,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,web01
- name: app01 … app10
  generated_name: app01 … app10
  site: Berlin
  product: other
  guest_system: 2022
  shares_load: to-confirm
  processors: 4
  disk_gb: 150
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind,pair
    app01,4,20,150,71,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app01
    app02,4,24,150,72,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app02
    app03,4,16,150,73,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app03
    app04,4,20,150,74,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app01
    app05,4,24,150,75,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app02
    app06,4,16,150,76,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app03
    app07,4,20,150,77,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app01
    app08,4,24,150,78,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app02
    app09,4,16,150,79,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app03
    app10,4,20,150,80,Prod,2022,Microsoft Windows Server 2022 (64-bit),38.054,moment,app01
- name: erp01
  generated_name: erp01
  site: Berlin
  product: other
  guest_system: 2019
  memory: 48
  processors: 8
  disk_gb: 400
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    erp01,8,48,400,250,Prod,2019,Microsoft Windows Server 2019 (64-bit),38.054,moment
- name: lnx01 … lnx06
  generated_name: lnx01 … lnx06
  site: Berlin
  product: other
  guest_system: linux
  memory: 12
  processors: 2
  disk_gb: 60
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    lnx01,2,12,60,25,Prod,linux,Red Hat Enterprise Linux 9 (64-bit),38.054,moment
    lnx02,2,12,60,25,Prod,linux,Ubuntu Linux (64-bit),38.054,moment
    lnx03,2,12,60,25,Prod,linux,Red Hat Enterprise Linux 9 (64-bit),38.054,moment
    lnx04,2,12,60,25,Prod,linux,Ubuntu Linux (64-bit),38.054,moment
    lnx05,2,12,60,25,Prod,linux,Red Hat Enterprise Linux 9 (64-bit),38.054,moment
    lnx06,2,12,60,25,Prod,linux,Ubuntu Linux (64-bit),38.054,moment
- name: mon01
  generated_name: mon01
  site: Berlin
  product: other
  guest_system: linux
  memory: 16
  processors: 4
  disk_gb: 300
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,cluster,guest_system,system,load_percent,load_kind
    mon01,4,16,300,200,Prod,linux,Ubuntu Linux (64-bit),38.054,moment
- name: old01
  generated_name: old01
  site: Berlin
  product: other
  guest_system: 2019
  memory: 4
  processors: 2
  disk_gb: 50
  machines: |
    name,processors,memory_gb,disk_gb,used_gb,power,cluster,guest_system,system
    old01,2,4,50,20,off,Prod,2019,Microsoft Windows Server 2019 (64-bit)
left_out: |
  name,processors,memory_gb,disk_gb,reason,site,used_gb,power,cluster,guest_system,system,load_percent,load_kind
  tpl-win2022,2,4,60,template,Berlin,20,off,Prod,2022,Microsoft Windows Server 2022 (64-bit),,
  vcsa01,4,21,700,platform,Berlin,120,,Prod,linux,VMware Photon OS (64-bit),38.054,moment
  vCLS-1a2b3c4d-0000-1111-2222-333344445555,1,0.125,2,platform,Berlin,1,,Prod,linux,VMware Photon OS (64-bit),38.054,moment
