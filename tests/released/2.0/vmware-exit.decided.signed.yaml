schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: Berlin
  host_release: 2025
  old_hosts: {cores: 192, busy_cores: 42, listed: 'Prod: 4 hosts, 48 cores, 1024 GB'}
  vsphere: {leaving: yes, hosts: 4, host_memory: 1024, method: replication}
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
log:
- number: 1
  id: unanswered-b1892f86
  about:
    matter: product_release
  outcome: risk-accepted
  choice: accept
  recommended: answer
  advice: not-followed
  asks:
  - workload: exch01
    question: product_release
  answer: declined
  words:
    en:
      heading: 'exch01: Which release of the product?'
      question: 'exch01: Which release of the product?'
      issue:
      - 'We still need this information: Release of the product for exch01.'
      recommendation:
      - Find this out, so that it can be assessed.
      explanation:
      - We cannot yet assess the requirement “a supported configuration” for exch01.
      - The release of the product is not specified.
      notes:
      - This part of the design cannot be assessed.
      options:
      - id: accept
        title: Leave it unanswered.
        listed: no
    ja:
      heading: 製品のバージョン (exch01)
      question: 製品のバージョン (exch01)
      issue:
      - exch01 の製品のバージョンが未確認である。
      recommendation:
      - 判定できるよう、内容を確認する。
      explanation:
      - exch01 の「サポート対象の構成」は、現時点では判定できない。
      - 製品のバージョンが未確認である。
      notes:
      - この点は、判定できないままである。
      options:
      - id: accept
        title: 未回答のままとする。
        listed: no
- number: 2
  id: move-method-1ee6fa77
  about:
    matter: move-method
    sites: [Berlin]
  outcome: agreed
  choice: replication
  recommended: replication
  advice: followed
  answer: accepted
  topic: move-method
  replaced_choice: undecided
  sites:
  - Berlin
  changes:
  - site: Berlin
    question: vsphere.method
    value: replication
  words:
    en:
      heading: Migration method
      question: 'Migration method: Berlin'
      purchase: not priced
      issue:
      - No method has been chosen for moving the VMs from vSphere. It decides how long each system is down.
      recommendation:
      - Copy the VMs with a replication product while they run.
      - A conversion would stop the largest VM for longer than a night.
      reason:
      - text: A conversion would stop the largest VM for longer than a night.
        source: partner-products-shorten-the-outage
      options:
      - id: replication
        title: Copy the VMs with a replication product while they run.
        consequence:
        - The longest downtime of a VM is about 30 min.
        - Its vendor supports it, and it has to be bought.
      - id: converter
        title: Convert the VMs with a conversion tool while they are off.
        consequence:
        - The longest downtime of a VM is about 12 h.
        - Any support comes from the maker of the tool.
      - id: vmm
        title: Convert the VMs with Virtual Machine Manager (VMM) while they are off.
        consequence:
        - The longest downtime of a VM is about 12 h.
        - Microsoft supports it, and it needs licences for VMM.
      - id: backup
        title: Restore the VMs to Hyper-V with the existing backup product.
        consequence:
        - The longest downtime of a VM is about 12 h.
        - Its vendor has to confirm that it supports restoring these VMs to Hyper-V.
      - id: undecided
        title: Leave the method open, and plan for a conversion while each VM is off.
        consequence:
        - The longest downtime of a VM is about 12 h.
      - id: admin-center
        title: Copy the VMs with Windows Admin Center while they run.
        consequence:
        - The longest downtime of a VM is about 30 min.
        - It is a preview without guaranteed support, and Microsoft has advised against evaluating it for now.
    ja:
      heading: 移行方式
      question: '移行方式: Berlin'
      purchase: 費用は未算定
      issue:
      - vSphere からの移行方式が決まっていない。各システムの停止時間は、方式によって変わる。
      recommendation:
      - レプリケーション製品で、仮想マシンを稼働中にコピーする。
      - 停止して変換すると、最大の仮想マシンは夜間に作業を終えられない。
      reason:
      - text: 停止して変換すると、最大の仮想マシンは夜間に作業を終えられない。
        source: partner-products-shorten-the-outage
      options:
      - id: replication
        title: レプリケーション製品で、仮想マシンを稼働中にコピーする。
        consequence:
        - 仮想マシンの停止時間は、最長で約 30 分である。
        - 製品のベンダーがサポートする。製品の購入が必要である。
      - id: converter
        title: 仮想マシンを停止し、変換ツールで変換する。
        consequence:
        - 仮想マシンの停止時間は、最長で約 12 時間である。
        - サポートの有無は、ツールの提供元による。
      - id: vmm
        title: 仮想マシンを停止し、Virtual Machine Manager (VMM) で変換する。
        consequence:
        - 仮想マシンの停止時間は、最長で約 12 時間である。
        - Microsoft のサポート対象であり、VMM のライセンスが必要である。
      - id: backup
        title: 既存のバックアップ製品で、仮想マシンを Hyper-V に復元する。
        consequence:
        - 仮想マシンの停止時間は、最長で約 12 時間である。
        - 対象の仮想マシンを Hyper-V に復元できること、それがサポート対象であることを、ベンダーに確認する必要がある。
      - id: undecided
        title: 方式は未定とし、停止して変換する前提で計画する。
        consequence:
        - 仮想マシンの停止時間は、最長で約 12 時間である。
      - id: admin-center
        title: Windows Admin Center で、仮想マシンを稼働中にコピーする。
        consequence:
        - 仮想マシンの停止時間は、最長で約 30 分である。
        - サポートの保証がないプレビュー版であり、Microsoft は評価の見合わせを案内している。
- number: 3
  id: site-loss-00dff405
  about:
    matter: site-loss
    sites: [Berlin]
    workloads: [app01 … app10, dc01 + dc02, erp01, exch01, file01, lnx01 … lnx06, mon01, old01, print01, sql01 + sql02]
  outcome: agreed
  choice: copy-backup
  recommended: copy-backup
  advice: followed
  answer: accepted
  topic: site-loss
  sites:
  - Berlin
  workloads:
  - app01 … app10
  - dc01 + dc02
  - erp01
  - exch01
  - file01
  - lnx01 … lnx06
  - mon01
  - old01
  - print01
  - sql01 + sql02
  held:
  - site: Berlin
    question: offsite.new_store
    value: third-place
  words:
    en:
      heading: Off-site backup
      question: 'Off-site backup: Berlin'
      purchase: in this design
      issue:
      - text: A backup kept at Berlin is lost together with the site.
        source: restore-needs-an-off-site-backup
      recommendation:
      - Keep a copy of the backups at a third location or in the cloud.
      reason:
      - text: A backup at the site is lost together with it.
        source: restore-needs-an-off-site-backup
      options:
      - id: copy-backup
        title: Keep a copy off site.
        consequence:
        - All systems can then be restored after the loss of the site.
      - id: use-existing
        title: Use an existing off-site backup.
        consequence:
        - It would have to hold a full backup of every VM.
        - This saves 15 TB of off-site backup.
        - The order costs about 1 % less.
      - id: keep-local
        title: Keep no copy off site.
        consequence:
        - 26 VMs including app01 and app02 would be lost for good with the site.
        - 'New risk: No backup is included.'
        - This saves 15 TB of off-site backup.
        - The order costs about 1 % less.
    ja:
      heading: 遠隔地バックアップ
      question: '遠隔地バックアップ: Berlin'
      purchase: 本設計
      issue:
      - text: Berlin のバックアップは、被災時にサイトとともに失われる。
        source: restore-needs-an-off-site-backup
      recommendation:
      - バックアップのコピーを第 3 の拠点またはクラウドに保管する。
      reason:
      - text: サイト内のバックアップは被災時に失われる。
        source: restore-needs-an-off-site-backup
      options:
      - id: copy-backup
        title: 遠隔地にコピーを保管する。
        consequence:
        - 被災後も、すべてのシステムを復元できる。
      - id: use-existing
        title: 既設の遠隔地バックアップを使用する。
        consequence:
        - フル バックアップ分の容量が必要である。
        - 遠隔地バックアップ 15 TB は不要になる。
        - 調達費用は約 1 % 減る。
      - id: keep-local
        title: 遠隔地には保管しない。
        consequence:
        - 被災すると、app01、app02 など 26 台は完全に失われ、復元できない。
        - '新たなリスク: バックアップが本設計に含まれていない。'
        - 遠隔地バックアップ 15 TB は不要になる。
        - 調達費用は約 1 % 減る。
- number: 4
  id: all-controllers-inside-04893df0
  about:
    matter: all-controllers-inside
    sites: [Berlin]
  outcome: agreed
  choice: small-server
  recommended: small-server
  advice: followed
  answer: accepted
  topic: all-controllers-inside
  sites:
  - Berlin
  held:
  - site: Berlin
    question: local_controller
    value: server
  words:
    en:
      heading: A domain controller outside the cluster
      question: 'A domain controller outside the cluster: Berlin'
      purchase: in this design
      issue:
      - text: If all domain controllers run on the cluster, nobody can sign in while it is down.
        source: controller-outside-the-platform
      recommendation:
      - Add a domain controller on a small server outside the cluster.
      reason:
      - text: People can then sign in while the cluster is down.
        source: controller-outside-the-platform
      options:
      - id: small-server
        title: Add one on a new small server.
        consequence:
        - It needs its own Windows Server licence.
        - Microsoft recommends two outside the cluster; we propose one to save cost.
      - id: owned
        title: Use a domain controller that already runs at the site, outside the cluster.
        consequence:
        - No server would be ordered for it.
        - This saves 1 small server and 16 core licences of Windows Server Standard.
        - The order costs about 2 % less.
      - id: inside
        title: Run no domain controller outside the cluster.
        consequence:
        - A cluster failure would stop every domain controller.
        - 'To buy: 1 small NAS.'
        - This saves 1 small server and 16 core licences of Windows Server Standard.
        - The order costs about 2 % less.
    ja:
      heading: クラスター外のドメイン コントローラー
      question: 'クラスター外のドメイン コントローラー: Berlin'
      purchase: 本設計
      issue:
      - text: ドメイン コントローラーがすべてクラスター上にあると、クラスターの停止中は認証できない。
        source: controller-outside-the-platform
      recommendation:
      - クラスター外の小型サーバーに、ドメイン コントローラーを 1 台追加する。
      reason:
      - text: クラスターの停止中も認証できる。
        source: controller-outside-the-platform
      options:
      - id: small-server
        title: 小型サーバーを購入して 1 台置く。
        consequence:
        - 専用の Windows Server ライセンスが必要である。
        - Microsoft はクラスター外に 2 台置くことを推奨しているが、本書では費用を抑えるため 1 台とする。
      - id: owned
        title: サイト内のクラスター外にある既設のドメイン コントローラーを使用する。
        consequence:
        - サーバーの購入は不要である。
        - 小型サーバー 1 台と Windows Server Standard 16 コア分は不要になる。
        - 調達費用は約 2 % 減る。
      - id: inside
        title: クラスター外には置かない。
        consequence:
        - クラスターの障害で、すべてのドメイン コントローラーが停止する。
        - 小型 NAS 1 台の調達が必要である。
        - 小型サーバー 1 台と Windows Server Standard 16 コア分は不要になる。
        - 調達費用は約 2 % 減る。
- number: 5
  id: exchange-without-dag-69268393
  about:
    matter: exchange-without-dag
    workloads: [exch01]
  outcome: agreed
  choice: no-dag
  recommended: no-dag
  advice: followed
  answer: accepted
  topic: exchange-without-dag
  workloads:
  - exch01
  held:
  - workload: exch01
    question: deployment
  words:
    en:
      heading: Database availability group for exch01
      question: 'Mail servers: exch01'
      issue:
      - Without a database availability group (DAG) for exch01, mail stops during updates and restarts.
      recommendation:
      - Accept this, as it costs less and no recovery target needs a DAG.
      reason:
      - text: It costs less, and no requirement calls for a DAG.
        source: protection-follows-the-requirements
      explanation:
      - text: Mail is unavailable while the only Exchange server is down or being updated.
        source: exchange-dag
      options:
      - id: no-dag
        title: Do without a DAG.
        consequence:
        - Mail stops during updates and restarts.
      - id: dag
        title: Build a DAG.
        consequence:
        - With a second Exchange server and its licence, mail continues during updates.
        - 'To buy: 2 servers, 48 drives of 1,920 GB, 2 load balancers, 1 new VM, 16 core licences of Windows Server Datacenter and servers of another size (24 cores, 256 GB).'
        - This saves 24 drives of 3,840 GB.
        - The order costs about 26 % more.
    ja:
      heading: メール サーバーの冗長化 (exch01)
      question: 'メール サーバーの冗長化: exch01'
      issue:
      - exch01 にデータベース可用性グループ (DAG) がないと、更新や再起動の間、メールが停止する。
      recommendation:
      - DAG を必要とする復旧目標はないため、費用を抑えて構成せず、リスクを受容する。
      reason:
      - text: DAG を必要とする要件がなく、費用を抑えられる。
        source: protection-follows-the-requirements
      explanation:
      - text: Exchange サーバーが 1 台のため、障害時や更新中はメールを利用できない。
        source: exchange-dag
      options:
      - id: no-dag
        title: DAG は構成しない。
        consequence:
        - 更新や再起動の間、メールが停止する。
      - id: dag
        title: DAG を構成する。
        consequence:
        - 2 台目の Exchange サーバーとライセンスが必要になるが、更新中もメールを使用できる。
        - サーバー 2 台、1,920 GB のドライブ 48 台、ロード バランサー 2 台、追加の仮想マシン 1 台、Windows Server Datacenter 16 コア分、サーバーの仕様変更 (24 コア、256 GB) の調達が必要である。
        - 3,840 GB のドライブ 24 台は不要になる。
        - 調達費用は約 26 % 増える。
signed:
- name: 1.0
  date: 2027-01-10
  signer: Lead architect
  advisor_version: 2.0.0
  decided: |
    format: 1
    unanswered-b1892f86: made accept
    move-method-1ee6fa77 site:Berlin: made replication
    site-loss-00dff405 site:Berlin 'workload:app01 … app10' 'workload:dc01 + dc02' workload:erp01 workload:exch01 workload:file01 'workload:lnx01 … lnx06' workload:mon01 workload:old01 workload:print01 'workload:sql01 + sql02': made copy-backup
    all-controllers-inside-04893df0 site:Berlin: made small-server
    exchange-without-dag-69268393 workload:exch01: made no-dag
  concluded: |
    status: unknown
    hosts Berlin: HV
    vms 'dc01 + dc02' member Berlin-1: 1 2
    vms 'lnx01 … lnx06' member Berlin-1: 1 2 3 4 5 6
    vms mon01 member Berlin-1: 1
    vms 'app01 … app10' member Berlin-1: 1 2 3 4 5 6 7 8 9 10
    vms erp01 member Berlin-1: 1
    vms exch01 member Berlin-1: 1
    vms file01 member Berlin-1: 1
    vms old01 member Berlin-1: 1
    vms print01 member Berlin-1: 1
    vms 'sql01 + sql02' member Berlin-1: 1 2
    vms 'web01 … web04' member Berlin-1: 1 2 3 4
  assessed: |
    overall: unknown
    host-loss/survival//app01 … app10, Berlin-1: met achieved=120..360
    host-loss/survival//dc01 + dc02, Berlin-1: met achieved=10..60
    host-loss/survival//erp01, Berlin-1: met achieved=120..360
    host-loss/survival//exch01, Berlin-1: met achieved=120..360
    host-loss/survival//file01, Berlin-1: met achieved=120..360
    host-loss/survival//lnx01 … lnx06, Berlin-1: met achieved=120..360
    host-loss/survival//mon01, Berlin-1: met achieved=120..360
    host-loss/survival//old01, Berlin-1: met achieved=120..360
    host-loss/survival//print01, Berlin-1: met achieved=120..360
    host-loss/survival//sql01 + sql02, Berlin-1: met achieved=120..400
    host-loss/survival//web01 … web04, Berlin-1: met achieved=120..360
    normal-operation/memory//Berlin-1: met required=632 achieved=1408..1408
    host-loss/memory//Berlin-1: met required=632 achieved=1056..1056
    normal-operation/processors//Berlin-1: met required=108 achieved=162..162
    host-loss/processors//Berlin-1: met required=108 achieved=121..121
    normal-operation/disk//Berlin-1: met required=13710 achieved=23841..23841
    normal-operation/support/answer-missing/exch01, Berlin-1: unknown
  ordered: |
    format: 1
    server//1x32c/384gb Berlin: 4
    drive/flash/3840gb Berlin: 24
    host-port/25g/ Berlin: 8
    host-port/25g-rdma/ Berlin: 8
    switch/25g/ Berlin: 2
    switch-port/25g/ Berlin: 16
    switch-port/1g/ Berlin: 2
    small-server// Berlin: 1
    witness/file-share/ Berlin: 1
    backup-capacity// Berlin: 15
    windows-licence/datacenter/ Berlin: 128
    windows-licence/standard/ Berlin: 16
    sql-licence/standard/sa Berlin: 16
  proposed: |
    format: 1
    site:Berlin: host_cores host_count host_memory local_controller offsite.new_store s2d.drive_gb s2d.drives s2d.network shared_storage.s2d
  advised: |
    platform/site:Berlin: host-cluster recommended
    host_storage/site:Berlin: s2d suitable
    pool_resiliency/site:Berlin: three-way-mirror recommended
    witness/site:Berlin: file-share recommended
    machine_storage/site:Berlin: csv recommended
    csv_file_system/site:Berlin: refs recommended
    placement/site:Berlin: dynamic recommended
    disk_format/site:Berlin: vhdx recommended
    network_pattern/site:Berlin: storage-apart recommended
    network.iscsi-host/site:Berlin: nothing suitable
    network.iscsi-guest/site:Berlin: nothing suitable
    replica_broker/site:Berlin: nothing suitable
    pair/workload:app01 … app10: nothing+restart-and-live-migration recommended
    second_copy/workload:app01 … app10: nothing suitable
    monitoring/workload:app01 … app10: heartbeat suitable
    pair/workload:dc01 + dc02: application+restart-and-live-migration recommended
    second_copy/workload:dc01 + dc02: application recommended
    monitoring/workload:dc01 + dc02: heartbeat suitable
    pair/workload:erp01: nothing+restart-and-live-migration recommended
    second_copy/workload:erp01: nothing suitable
    monitoring/workload:erp01: heartbeat suitable
    pair/workload:exch01: nothing+restart-and-live-migration recommended
    second_copy/workload:exch01: nothing suitable
    monitoring/workload:exch01: heartbeat suitable
    pair/workload:file01: nothing+restart-and-live-migration recommended
    second_copy/workload:file01: nothing suitable
    monitoring/workload:file01: heartbeat suitable
    pair/workload:lnx01 … lnx06: nothing+restart-and-live-migration recommended
    second_copy/workload:lnx01 … lnx06: nothing suitable
    monitoring/workload:lnx01 … lnx06: heartbeat suitable
    pair/workload:mon01: nothing+restart-and-live-migration recommended
    second_copy/workload:mon01: nothing suitable
    monitoring/workload:mon01: heartbeat suitable
    pair/workload:old01: nothing+restart-and-live-migration recommended
    second_copy/workload:old01: nothing suitable
    monitoring/workload:old01: heartbeat suitable
    pair/workload:print01: nothing+restart-and-live-migration recommended
    second_copy/workload:print01: nothing suitable
    monitoring/workload:print01: heartbeat suitable
    pair/workload:sql01 + sql02: nothing+restart-and-live-migration recommended
    second_copy/workload:sql01 + sql02: nothing suitable
    monitoring/workload:sql01 + sql02: heartbeat suitable
    pair/workload:web01 … web04: nothing+restart-and-live-migration recommended
    second_copy/workload:web01 … web04: nothing suitable
    monitoring/workload:web01 … web04: heartbeat suitable
    exchange-without-dag/workload:exch01: warning
    product-out-of-support/workload:exch01: warning
    state-would-be-saved/workload:exch01: warning
  design: |
    schema: 2
    advisor_version: 2.0.0
    as_of: 2027-01-10
    sites:
    - name: Berlin
      host_release: 2025
      host_count: 4
      host_memory: 352
      shared_storage: {s2d: yes}
      local_controller: server
      s2d: {drives: 6, drive_gb: 3840, network: rdma-25}
      host_cores: 32
      old_hosts: {cores: 192, busy_cores: 42, listed: 'Prod: 4 hosts, 48 cores, 1024 GB'}
      offsite: {new_store: third-place}
      vsphere: {leaving: yes, hosts: 4, host_memory: 1024, method: replication}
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
    log:
    - number: 1
      id: unanswered-b1892f86
      about:
        matter: product_release
      outcome: risk-accepted
      choice: accept
      recommended: answer
      advice: not-followed
      asks:
      - workload: exch01
        question: product_release
      answer: declined
      words:
        en:
          heading: 'exch01: Which release of the product?'
          question: 'exch01: Which release of the product?'
          issue:
          - 'We still need this information: Release of the product for exch01.'
          recommendation:
          - Find this out, so that it can be assessed.
          explanation:
          - We cannot yet assess the requirement “a supported configuration” for exch01.
          - The release of the product is not specified.
          notes:
          - This part of the design cannot be assessed.
          options:
          - id: accept
            title: Leave it unanswered.
            listed: no
        ja:
          heading: 製品のバージョン (exch01)
          question: 製品のバージョン (exch01)
          issue:
          - exch01 の製品のバージョンが未確認である。
          recommendation:
          - 判定できるよう、内容を確認する。
          explanation:
          - exch01 の「サポート対象の構成」は、現時点では判定できない。
          - 製品のバージョンが未確認である。
          notes:
          - この点は、判定できないままである。
          options:
          - id: accept
            title: 未回答のままとする。
            listed: no
    - number: 2
      id: move-method-1ee6fa77
      about:
        matter: move-method
        sites: [Berlin]
      outcome: agreed
      choice: replication
      recommended: replication
      advice: followed
      answer: accepted
      topic: move-method
      replaced_choice: undecided
      sites:
      - Berlin
      changes:
      - site: Berlin
        question: vsphere.method
        value: replication
      words:
        en:
          heading: Migration method
          question: 'Migration method: Berlin'
          purchase: not priced
          issue:
          - No method has been chosen for moving the VMs from vSphere. It decides how long each system is down.
          recommendation:
          - Copy the VMs with a replication product while they run.
          - A conversion would stop the largest VM for longer than a night.
          reason:
          - text: A conversion would stop the largest VM for longer than a night.
            source: partner-products-shorten-the-outage
          options:
          - id: replication
            title: Copy the VMs with a replication product while they run.
            consequence:
            - The longest downtime of a VM is about 30 min.
            - Its vendor supports it, and it has to be bought.
          - id: converter
            title: Convert the VMs with a conversion tool while they are off.
            consequence:
            - The longest downtime of a VM is about 12 h.
            - Any support comes from the maker of the tool.
          - id: vmm
            title: Convert the VMs with Virtual Machine Manager (VMM) while they are off.
            consequence:
            - The longest downtime of a VM is about 12 h.
            - Microsoft supports it, and it needs licences for VMM.
          - id: backup
            title: Restore the VMs to Hyper-V with the existing backup product.
            consequence:
            - The longest downtime of a VM is about 12 h.
            - Its vendor has to confirm that it supports restoring these VMs to Hyper-V.
          - id: undecided
            title: Leave the method open, and plan for a conversion while each VM is off.
            consequence:
            - The longest downtime of a VM is about 12 h.
          - id: admin-center
            title: Copy the VMs with Windows Admin Center while they run.
            consequence:
            - The longest downtime of a VM is about 30 min.
            - It is a preview without guaranteed support, and Microsoft has advised against evaluating it for now.
        ja:
          heading: 移行方式
          question: '移行方式: Berlin'
          purchase: 費用は未算定
          issue:
          - vSphere からの移行方式が決まっていない。各システムの停止時間は、方式によって変わる。
          recommendation:
          - レプリケーション製品で、仮想マシンを稼働中にコピーする。
          - 停止して変換すると、最大の仮想マシンは夜間に作業を終えられない。
          reason:
          - text: 停止して変換すると、最大の仮想マシンは夜間に作業を終えられない。
            source: partner-products-shorten-the-outage
          options:
          - id: replication
            title: レプリケーション製品で、仮想マシンを稼働中にコピーする。
            consequence:
            - 仮想マシンの停止時間は、最長で約 30 分である。
            - 製品のベンダーがサポートする。製品の購入が必要である。
          - id: converter
            title: 仮想マシンを停止し、変換ツールで変換する。
            consequence:
            - 仮想マシンの停止時間は、最長で約 12 時間である。
            - サポートの有無は、ツールの提供元による。
          - id: vmm
            title: 仮想マシンを停止し、Virtual Machine Manager (VMM) で変換する。
            consequence:
            - 仮想マシンの停止時間は、最長で約 12 時間である。
            - Microsoft のサポート対象であり、VMM のライセンスが必要である。
          - id: backup
            title: 既存のバックアップ製品で、仮想マシンを Hyper-V に復元する。
            consequence:
            - 仮想マシンの停止時間は、最長で約 12 時間である。
            - 対象の仮想マシンを Hyper-V に復元できること、それがサポート対象であることを、ベンダーに確認する必要がある。
          - id: undecided
            title: 方式は未定とし、停止して変換する前提で計画する。
            consequence:
            - 仮想マシンの停止時間は、最長で約 12 時間である。
          - id: admin-center
            title: Windows Admin Center で、仮想マシンを稼働中にコピーする。
            consequence:
            - 仮想マシンの停止時間は、最長で約 30 分である。
            - サポートの保証がないプレビュー版であり、Microsoft は評価の見合わせを案内している。
    - number: 3
      id: site-loss-00dff405
      about:
        matter: site-loss
        sites: [Berlin]
        workloads: [app01 … app10, dc01 + dc02, erp01, exch01, file01, lnx01 … lnx06, mon01, old01, print01, sql01 + sql02]
      outcome: agreed
      choice: copy-backup
      recommended: copy-backup
      advice: followed
      answer: accepted
      topic: site-loss
      sites:
      - Berlin
      workloads:
      - app01 … app10
      - dc01 + dc02
      - erp01
      - exch01
      - file01
      - lnx01 … lnx06
      - mon01
      - old01
      - print01
      - sql01 + sql02
      held:
      - site: Berlin
        question: offsite.new_store
        value: third-place
      words:
        en:
          heading: Off-site backup
          question: 'Off-site backup: Berlin'
          purchase: in this design
          issue:
          - text: A backup kept at Berlin is lost together with the site.
            source: restore-needs-an-off-site-backup
          recommendation:
          - Keep a copy of the backups at a third location or in the cloud.
          reason:
          - text: A backup at the site is lost together with it.
            source: restore-needs-an-off-site-backup
          options:
          - id: copy-backup
            title: Keep a copy off site.
            consequence:
            - All systems can then be restored after the loss of the site.
          - id: use-existing
            title: Use an existing off-site backup.
            consequence:
            - It would have to hold a full backup of every VM.
            - This saves 15 TB of off-site backup.
            - The order costs about 1 % less.
          - id: keep-local
            title: Keep no copy off site.
            consequence:
            - 26 VMs including app01 and app02 would be lost for good with the site.
            - 'New risk: No backup is included.'
            - This saves 15 TB of off-site backup.
            - The order costs about 1 % less.
        ja:
          heading: 遠隔地バックアップ
          question: '遠隔地バックアップ: Berlin'
          purchase: 本設計
          issue:
          - text: Berlin のバックアップは、被災時にサイトとともに失われる。
            source: restore-needs-an-off-site-backup
          recommendation:
          - バックアップのコピーを第 3 の拠点またはクラウドに保管する。
          reason:
          - text: サイト内のバックアップは被災時に失われる。
            source: restore-needs-an-off-site-backup
          options:
          - id: copy-backup
            title: 遠隔地にコピーを保管する。
            consequence:
            - 被災後も、すべてのシステムを復元できる。
          - id: use-existing
            title: 既設の遠隔地バックアップを使用する。
            consequence:
            - フル バックアップ分の容量が必要である。
            - 遠隔地バックアップ 15 TB は不要になる。
            - 調達費用は約 1 % 減る。
          - id: keep-local
            title: 遠隔地には保管しない。
            consequence:
            - 被災すると、app01、app02 など 26 台は完全に失われ、復元できない。
            - '新たなリスク: バックアップが本設計に含まれていない。'
            - 遠隔地バックアップ 15 TB は不要になる。
            - 調達費用は約 1 % 減る。
    - number: 4
      id: all-controllers-inside-04893df0
      about:
        matter: all-controllers-inside
        sites: [Berlin]
      outcome: agreed
      choice: small-server
      recommended: small-server
      advice: followed
      answer: accepted
      topic: all-controllers-inside
      sites:
      - Berlin
      held:
      - site: Berlin
        question: local_controller
        value: server
      words:
        en:
          heading: A domain controller outside the cluster
          question: 'A domain controller outside the cluster: Berlin'
          purchase: in this design
          issue:
          - text: If all domain controllers run on the cluster, nobody can sign in while it is down.
            source: controller-outside-the-platform
          recommendation:
          - Add a domain controller on a small server outside the cluster.
          reason:
          - text: People can then sign in while the cluster is down.
            source: controller-outside-the-platform
          options:
          - id: small-server
            title: Add one on a new small server.
            consequence:
            - It needs its own Windows Server licence.
            - Microsoft recommends two outside the cluster; we propose one to save cost.
          - id: owned
            title: Use a domain controller that already runs at the site, outside the cluster.
            consequence:
            - No server would be ordered for it.
            - This saves 1 small server and 16 core licences of Windows Server Standard.
            - The order costs about 2 % less.
          - id: inside
            title: Run no domain controller outside the cluster.
            consequence:
            - A cluster failure would stop every domain controller.
            - 'To buy: 1 small NAS.'
            - This saves 1 small server and 16 core licences of Windows Server Standard.
            - The order costs about 2 % less.
        ja:
          heading: クラスター外のドメイン コントローラー
          question: 'クラスター外のドメイン コントローラー: Berlin'
          purchase: 本設計
          issue:
          - text: ドメイン コントローラーがすべてクラスター上にあると、クラスターの停止中は認証できない。
            source: controller-outside-the-platform
          recommendation:
          - クラスター外の小型サーバーに、ドメイン コントローラーを 1 台追加する。
          reason:
          - text: クラスターの停止中も認証できる。
            source: controller-outside-the-platform
          options:
          - id: small-server
            title: 小型サーバーを購入して 1 台置く。
            consequence:
            - 専用の Windows Server ライセンスが必要である。
            - Microsoft はクラスター外に 2 台置くことを推奨しているが、本書では費用を抑えるため 1 台とする。
          - id: owned
            title: サイト内のクラスター外にある既設のドメイン コントローラーを使用する。
            consequence:
            - サーバーの購入は不要である。
            - 小型サーバー 1 台と Windows Server Standard 16 コア分は不要になる。
            - 調達費用は約 2 % 減る。
          - id: inside
            title: クラスター外には置かない。
            consequence:
            - クラスターの障害で、すべてのドメイン コントローラーが停止する。
            - 小型 NAS 1 台の調達が必要である。
            - 小型サーバー 1 台と Windows Server Standard 16 コア分は不要になる。
            - 調達費用は約 2 % 減る。
    - number: 5
      id: exchange-without-dag-69268393
      about:
        matter: exchange-without-dag
        workloads: [exch01]
      outcome: agreed
      choice: no-dag
      recommended: no-dag
      advice: followed
      answer: accepted
      topic: exchange-without-dag
      workloads:
      - exch01
      held:
      - workload: exch01
        question: deployment
      words:
        en:
          heading: Database availability group for exch01
          question: 'Mail servers: exch01'
          issue:
          - Without a database availability group (DAG) for exch01, mail stops during updates and restarts.
          recommendation:
          - Accept this, as it costs less and no recovery target needs a DAG.
          reason:
          - text: It costs less, and no requirement calls for a DAG.
            source: protection-follows-the-requirements
          explanation:
          - text: Mail is unavailable while the only Exchange server is down or being updated.
            source: exchange-dag
          options:
          - id: no-dag
            title: Do without a DAG.
            consequence:
            - Mail stops during updates and restarts.
          - id: dag
            title: Build a DAG.
            consequence:
            - With a second Exchange server and its licence, mail continues during updates.
            - 'To buy: 2 servers, 48 drives of 1,920 GB, 2 load balancers, 1 new VM, 16 core licences of Windows Server Datacenter and servers of another size (24 cores, 256 GB).'
            - This saves 24 drives of 3,840 GB.
            - The order costs about 26 % more.
        ja:
          heading: メール サーバーの冗長化 (exch01)
          question: 'メール サーバーの冗長化: exch01'
          issue:
          - exch01 にデータベース可用性グループ (DAG) がないと、更新や再起動の間、メールが停止する。
          recommendation:
          - DAG を必要とする復旧目標はないため、費用を抑えて構成せず、リスクを受容する。
          reason:
          - text: DAG を必要とする要件がなく、費用を抑えられる。
            source: protection-follows-the-requirements
          explanation:
          - text: Exchange サーバーが 1 台のため、障害時や更新中はメールを利用できない。
            source: exchange-dag
          options:
          - id: no-dag
            title: DAG は構成しない。
            consequence:
            - 更新や再起動の間、メールが停止する。
          - id: dag
            title: DAG を構成する。
            consequence:
            - 2 台目の Exchange サーバーとライセンスが必要になるが、更新中もメールを使用できる。
            - サーバー 2 台、1,920 GB のドライブ 48 台、ロード バランサー 2 台、追加の仮想マシン 1 台、Windows Server Datacenter 16 コア分、サーバーの仕様変更 (24 コア、256 GB) の調達が必要である。
            - 3,840 GB のドライブ 24 台は不要になる。
            - 調達費用は約 26 % 増える。
