schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
sites:
- name: 本社
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 192
  shared_storage: {iscsi: yes}
  wishes: {witness: disk}
  machine_backup: from-host
  host_cores: 16
  volume_gb: 6000
- name: 物流センター
  host_release: 2019
  standing: yes
  host_count: 1
  host_installed_memory: 48
  host_cores: 8
  planned:
    host_installed_memory: 128
links:
- between: [本社, 物流センター]
  replica_mbps: 20
workloads:
- name: 販売管理
  site: 本社
  product: sql-server
  sql_edition: standard
  memory: 64
  survive: {site: yes}
  disaster: {loss: 15 min, outage: 30 min}
  second_copy: {site: 物流センター}
  wishes: {second_copy: hyper-v-replica}
  processors: 8
  disk_gb: 800
- name: 認証
  site: 本社
  product: ad-domain-controller
  memory: 4
  processors: 2
  disk_gb: 80
log:
- number: 3
  id: missed-57f36885
  about:
    matter: site-loss
    workloads: [認証]
  words:
    en:
      heading: Release of the recovery hosts (認証)
    ja:
      heading: 復旧先のホストの OS (認証)
- number: 4
  id: missed-3bce0ade
  about:
    matter: site-loss
    workloads: [販売管理]
  words:
    en:
      heading: RTO when 本社 is lost (販売管理)
    ja:
      heading: 本社被災時の RTO (販売管理)
- number: 5
  id: unanswered-1b053637
  about:
    matter: volume_gb
  asks:
  - site: 物流センター
    question: volume_gb
  words:
    en:
      heading: '物流センター: Disk space for VMs'
      issue:
      - 'We still need this information: Disk space for VMs for 物流センター.'
      recommendation:
      - Find this out, so that it can be assessed.
    ja:
      heading: 仮想マシン用のディスク容量 (物流センター)
      issue:
      - 物流センターの仮想マシン用のディスク容量が未確認である。
      recommendation:
      - 判定できるよう、内容を確認する。
- number: 6
  id: single-domain-controller-a71ae761
  about:
    matter: single-domain-controller
    workloads: [認証]
  words:
    en:
      heading: Number of domain controllers (認証)
    ja:
      heading: ドメイン コントローラーの台数 (認証)
- number: 7
  id: replication-in-the-clear-c15d0466
  about:
    matter: replication-in-the-clear
    workloads: [認証, 販売管理]
  words:
    en:
      heading: Encryption of the replication
    ja:
      heading: 複製の暗号化
- number: 8
  id: recovery-site-of-one-host-27918380
  about:
    matter: recovery-site-of-one-host
    sites: [物流センター]
  words:
    en:
      heading: Number of hosts at 物流センター
    ja:
      heading: ホストの台数 (物流センター)
- number: 9
  id: unstated-networks-bde916ee
  about:
    matter: unstated-networks
    sites: [本社]
  words:
    en:
      heading: Network adapters at 本社
    ja:
      heading: NIC の冗長化 (本社)
- number: 10
  id: unstated-networks-7fae78d1
  about:
    matter: unstated-networks
    sites: [物流センター]
  words:
    en:
      heading: Network adapters at 物流センター
    ja:
      heading: NIC の冗長化 (物流センター)
- number: 11
  id: unstated-replication-f88b0444
  about:
    matter: unstated-replication
    sites: [本社]
    workloads: [認証, 販売管理]
  words:
    en:
      heading: Replication at 本社
    ja:
      heading: レプリケーションの有無 (本社)
- number: 1
  id: missed-dbb59601
  about:
    matter: normal-operation/support
    sites: [物流センター]
    workloads: [販売管理]
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  finding: yes
  priority: act-now
  offered:
    cure: dcd36329
  answer: accepted
  remark: 来期の予算で対応する。
  topic: missed
  replaced_choice: accept
  sites:
  - 物流センター
  workloads:
  - 販売管理
  changes:
  - site: 物流センター
    question: host_installed_memory
    value: 128
    replaced: 48
  words:
    en:
      heading: Memory of the hosts for 販売管理
      question: 'Memory of the hosts: 販売管理'
      purchase: Memory for 1 host
      issue:
      - A VM of 販売管理 has 64 GB, and does not start on a host with 37 GB.
      - When 本社 is lost, 物流センター has 37 GB of memory and needs 68 GB.
      recommendation:
      - Increase the memory of the host at 物流センター from 48 to 128 GB.
      explanation:
      - When 本社 is lost, the replicas need 68 GB and 物流センター offers 37 GB.
      - It lacks the capacity to start every replica.
      options:
      - id: cure
        title: Increase the memory of the host at 物流センター from 48 to 128 GB.
        consequence:
        - After the loss of 本社, 認証 can be back within 1 h by manual failover, and at most 160 min of data is lost.
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: ホストのメモリ容量 (販売管理)
      question: 'ホストのメモリ容量: 販売管理'
      purchase: ホスト 1 台分のメモリ
      issue:
      - 販売管理の仮想マシン (64 GB) は、使用可能なメモリが 37 GB のホストでは起動できない。
      - 本社の被災時に、物流センターのメモリが不足する (必要 68 GB、使用可能 37 GB)。
      recommendation:
      - 物流センターのホストのメモリを 48 GB から 128 GB に増設する。
      explanation:
      - 本社の被災時には 68 GB が必要であるが、物流センターで使用できるのは 37 GB である。
      - このため、一部のレプリカを起動できない。
      options:
      - id: cure
        title: 物流センターのホストのメモリを 48 GB から 128 GB に増設する。
        consequence:
        - 本社の被災時、認証は 1 時間以内に手動フェールオーバーで復旧でき、データ損失は最大 160 分である。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 2
  id: missed-8885fa9d
  about:
    matter: bandwidth
    sites: [本社]
  outcome: declined
  choice: accept
  recommended: cure
  advice: not-followed
  finding: yes
  priority: plan
  offered:
    cure: 66eeff04
  answer: declined
  declined:
  - link:
    - 本社
    - 物流センター
    question: replica_mbps
    value: 30
  covers:
  - {site: 本社, link: 本社 - 物流センター, event: normal-operation, measure: bandwidth, cause: shortage, status: at-risk, required: 27, achieved: 20}
  - {workload: 販売管理, event: site-loss, measure: rpo, cause: copy-lags, status: at-risk, required: 900, achieved: 9600, vms: 1, lost_sites: [本社]}
  - {workload: 販売管理, event: site-loss, measure: rto, open: yes, lost_sites: [本社]}
  words:
    en:
      heading: Bandwidth from 本社 to 物流センター
      question: 'Bandwidth: WAN link from 本社 to 物流センター'
      issue:
      - The WAN link from 本社 to 物流センター has 20 Mbps, and replication needs 3 to 27 Mbps (daily change assumed).
      recommendation:
      - Upgrade the link to 30 Mbps.
      - 'Measure first: the daily change at 本社 is only assumed.'
      explanation:
      - Replication has to send 9 to 88 GB a day.
      - In the busy hours, that needs 3 to 27 Mbps.
      - Where the daily change is not specified, 1 to 10 % of the disks is assumed.
      - Where the busy hours are not specified, all changes are assumed to occur within 8 hours.
      - Replication can fall behind in busy hours.
      - This rests on an assumed daily change of 1 to 10 % of the disks.
      - When 本社 is lost, 販売管理 can lose 160 min of data; the RPO is 15 min.
      - The replica or backup can lag behind the original data.
      notes:
      - The requirement may still be missed.
      options:
      - id: cure
        title: Upgrade the link to 30 Mbps.
        consequence:
        - The data loss is then at most 10 min.
      - id: accept
        title: Make no change.
        consequence:
        - The requirement may still be missed.
    ja:
      heading: 回線の帯域 (本社から物流センター)
      question: '帯域幅: 本社から物流センターへの回線'
      issue:
      - 本社から物流センターへの回線の帯域が不足する (必要 3～27 Mbps (変更率は仮定)、現状 20 Mbps)。
      recommendation:
      - 回線を 30 Mbps に増速する。
      - 本社の 1 日のデータ変更率は仮定であるため、先に実測する。
      explanation:
      - 1 日の変更量は 9～88 GB である。
      - 繁忙時間帯には、3～27 Mbps が必要になる。
      - 変更量の指定がない仮想マシンは、1 日あたりディスクの 1～10 % と仮定する。
      - 変更の時間帯の指定がない仮想マシンは、8 時間に集中すると仮定する。
      - 変更の多い時間帯に、複製が遅れるおそれがある。
      - この判定は、1 日の変更量をディスクの 1～10 % とする仮定に基づく。
      - 本社の被災時に、販売管理のデータ損失は最大で 160 分になる (RPO は 15 分)。
      - レプリカやバックアップには、元のデータからの遅れがある。
      notes:
      - 要件を満たさないおそれが残る。
      options:
      - id: cure
        title: 回線を 30 Mbps に増速する。
        consequence:
        - データ損失は最大 10 分になる。
      - id: accept
        title: 対策は実施しない。
        consequence:
        - 要件を満たさないおそれが残る。
