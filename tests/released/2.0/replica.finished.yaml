schema: 2
advisor_version: 2.0.0
as_of: 2027-01-10
replication_encryption: yes
software_assurance: {windows: no}
sites:
- name: 本社
  host_release: 2022
  standing: yes
  host_count: 2
  host_installed_memory: 192
  shared_storage: {iscsi: yes}
  host_edition: standard
  wishes: {witness: disk}
  machine_backup: from-host
  host_cores: 16
  volume_gb: 6000
- name: 物流センター
  host_release: 2022
  standing: yes
  host_count: 1
  host_installed_memory: 128
  host_edition: standard
  host_cores: 8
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
  disaster: {loss: 15 min, outage: 1 h}
  second_copy: {site: 物流センター}
  wishes: {second_copy: hyper-v-replica, replica_interval: 5-minutes, replica_authentication: certificate}
  processors: 8
  disk_gb: 800
- name: 認証
  site: 本社
  product: ad-domain-controller
  deployment: multi-master
  instances: 2
  memory: 4
  wishes: {second_copy: application}
  processors: 2
  disk_gb: 80
log:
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
  done: yes
  sites:
  - 物流センター
  workloads:
  - 販売管理
  changes:
  - site: 物流センター
    question: host_installed_memory
    value: 128
    replaced: 48
  installed:
  - site: 物流センター
    question: host_installed_memory
    value: 128
    replaced: 48
    kind: planned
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
- number: 3
  id: missed-57f36885
  about:
    matter: site-loss
    workloads: [認証]
  outcome: agreed
  choice: cure
  recommended: cure
  advice: followed
  finding: yes
  priority: act-now
  offered:
    cure: 8925c425
  answer: accepted
  topic: missed
  replaced_choice: accept
  done: yes
  workloads:
  - 認証
  changes:
  - site: 物流センター
    question: host_release
    value: 2022
    replaced: 2019
  installed:
  - site: 物流センター
    question: host_release
    value: 2022
    replaced: 2019
    kind: planned
  - site: 物流センター
    question: host_edition
    value: standard
  words:
    en:
      heading: Release of the recovery hosts (認証)
      question: 'Release of the recovery hosts: 認証'
      purchase: Windows Server 2022 for 1 host at 物流センター etc.; the rest is not priced
      issue:
      - When 本社 is lost, 認証 may not recover as required.
      - The replicas start on the older hosts only if those support the configuration version of the VMs.
      recommendation:
      - Move the hosts at 物流センター from Windows Server 2019 to 2022.
      options:
      - id: cure
        title: Move the hosts at 物流センター from Windows Server 2019 to 2022.
        consequence:
        - After the loss of 本社, 認証 can be back within 1 h by manual failover, and at most 160 min of data is lost.
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: 復旧先のホストの OS (認証)
      question: '復旧先のホストの OS: 認証'
      purchase: 物流センターのホスト 1 台分の Windows Server 2022 など (ほかの費用は未算定)
      issue:
      - 本社の被災時に、認証を要件どおりに復旧できないおそれがある。
      - 仮想マシンの構成バージョンに複製先の古いホストが対応していなければ、レプリカを起動できない。
      recommendation:
      - 物流センターのホストの OS を Windows Server 2019 から 2022 に変更する。
      options:
      - id: cure
        title: 物流センターのホストの OS を Windows Server 2019 から 2022 に変更する。
        consequence:
        - 本社の被災時、認証は 1 時間以内に手動フェールオーバーで復旧でき、データ損失は最大 160 分である。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 4
  id: missed-3bce0ade
  about:
    matter: site-loss
    workloads: [販売管理]
  outcome: agreed
  choice: concede
  recommended: concede
  advice: followed
  finding: yes
  priority: plan
  offered:
    concede: f9a19a02
  answer: accepted
  topic: missed
  replaced_choice: accept
  workloads:
  - 販売管理
  changes:
  - workload: 販売管理
    question: disaster.outage
    value: 1 h
    replaced: 30 min
  words:
    en:
      heading: RTO when 本社 is lost (販売管理)
      question: 'RTO when 本社 is lost: 販売管理'
      concession: Relax the RTO of 販売管理 for a disaster from 30 min to 1 h, and use Hyper-V Replica every 5 min.
      purchase: nothing to buy
      issue:
      - When 本社 is lost, 販売管理 can be down for 1 h; the RTO is 30 min.
      - That is with the other changes made.
      - We found no method that meets this here and that we would recommend.
      explanation:
      - An operator fails over to the replicas.
      options:
      - id: concede
        title: Relax the RTO of 販売管理 for a disaster from 30 min to 1 h, and use Hyper-V Replica every 5 min.
        consequence:
        - After the loss of 本社, 販売管理 can be back within 1 h by manual failover, and at most 160 min of data is lost.
      - id: accept
        title: Accept the risk.
        listed: no
    ja:
      heading: 本社被災時の RTO (販売管理)
      question: '本社被災時の RTO: 販売管理'
      concession: 販売管理の被災時の RTO を 30 分から 1 時間に緩和し、方式は Hyper-V レプリカ (5 分間隔) とする。
      purchase: 調達なし
      issue:
      - 本社の被災時に、販売管理は最長で 1 時間停止する (RTO は 30 分)。
      - ほかの対策を実施した場合の値である。
      - 指定されたシステムと拠点の条件では、要件を満たし、かつ推奨できる方式が見つからない。
      explanation:
      - 担当者がレプリカへフェールオーバーする。
      options:
      - id: concede
        title: 販売管理の被災時の RTO を 30 分から 1 時間に緩和し、方式は Hyper-V レプリカ (5 分間隔) とする。
        consequence:
        - 本社の被災時、販売管理は 1 時間以内に手動フェールオーバーで復旧でき、データ損失は最大 160 分である。
      - id: accept
        title: リスクを受容する。
        listed: no
- number: 5
  id: unanswered-1b053637
  about:
    matter: volume_gb
  outcome: risk-accepted
  choice: accept
  recommended: answer
  advice: not-followed
  finding: yes
  priority: plan
  asks:
  - site: 物流センター
    question: volume_gb
  answer: declined
  words:
    en:
      heading: '物流センター: Disk space for VMs'
      question: '物流センター: Disk space for VMs'
      issue:
      - 'We still need this information: Disk space for VMs for 物流センター.'
      recommendation:
      - Find this out, so that it can be assessed.
      explanation:
      - We cannot yet assess the requirement “disk space” for 物流センター.
      - 'Not specified: Disk space for VMs for 物流センター.'
      notes:
      - This part of the design cannot be assessed.
      options:
      - id: accept
        title: Leave it unanswered.
        listed: no
    ja:
      heading: 仮想マシン用のディスク容量 (物流センター)
      question: 仮想マシン用のディスク容量 (物流センター)
      issue:
      - 物流センターの仮想マシン用のディスク容量が未確認である。
      recommendation:
      - 判定できるよう、内容を確認する。
      explanation:
      - 物流センターの「ディスク容量」は、現時点では判定できない。
      - 物流センターの仮想マシン用のディスク容量が未回答である。
      notes:
      - この点は、判定できないままである。
      options:
      - id: accept
        title: 未回答のままとする。
        listed: no
- number: 6
  id: single-domain-controller-a71ae761
  about:
    matter: single-domain-controller
    workloads: [認証]
  outcome: agreed
  choice: two-controllers
  recommended: two-controllers
  advice: followed
  priority: plan
  answer: accepted
  topic: single-domain-controller
  replaced_choice: one-controller
  done: yes
  workloads:
  - 認証
  changes:
  - workload: 認証
    question: deployment
    value: multi-master
  - workload: 認証
    question: instances
    value: 2
  installed:
  - workload: 認証
    question: deployment
    value: multi-master
    kind: planned
  - workload: 認証
    question: instances
    value: 2
    kind: planned
  - workload: 認証
    question: wishes.second_copy
    value: application
  words:
    en:
      heading: Number of domain controllers (認証)
      question: 'Number of domain controllers: 認証'
      purchase: +2 VMs etc.
      issue:
      - With only one domain controller (認証), nobody can sign in while it is down.
      recommendation:
      - Run two domain controllers.
      reason:
      - text: Microsoft recommends at least two for each domain, on different hosts.
        source: dc-several-controllers
      explanation:
      - text: Changes that have reached neither the replica nor a surviving domain controller are lost for good.
        source: lone-controller-gets-nothing-back
      - text: Sign-ins fail while the only domain controller is down.
        source: dc-several-controllers
      options:
      - id: two-controllers
        title: Run two domain controllers.
        consequence:
        - text: Microsoft recommends at least two for each domain, on different hosts.
          source: dc-several-controllers
        - Sign-in continues when one of them fails.
        - 'To buy: 2 new VMs and 32 core licences of Windows Server Standard.'
      - id: one-controller
        title: Run one domain controller.
        consequence:
        - Its failure stops sign-in.
    ja:
      heading: ドメイン コントローラーの台数 (認証)
      question: 'ドメイン コントローラーの台数: 認証'
      purchase: 仮想マシン +2 台など
      issue:
      - ドメイン コントローラー (認証) が 1 台の場合、その停止中は認証できない。
      recommendation:
      - ドメイン コントローラーを 2 台とする。
      reason:
      - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
        source: dc-several-controllers
      explanation:
      - text: レプリカにも、稼働を続けるドメイン コントローラーにも届いていない変更は失われる。
        source: lone-controller-gets-nothing-back
      - text: ドメイン コントローラーが 1 台のため、停止中はサインインできない。
        source: dc-several-controllers
      options:
      - id: two-controllers
        title: ドメイン コントローラーを 2 台とする。
        consequence:
        - text: Microsoft は、ドメインごとに 2 台以上を別々のホストに置くことを推奨している。
          source: dc-several-controllers
        - 1 台が故障しても、認証を継続できる。
        - 追加の仮想マシン 2 台と Windows Server Standard 32 コア分の調達が必要である。
      - id: one-controller
        title: 1 台とする。
        consequence:
        - この 1 台が故障すると、認証が停止する。
- number: 7
  id: replication-in-the-clear-187e3fb7
  about:
    matter: replication-in-the-clear
    workloads: [販売管理]
  outcome: agreed
  choice: encrypt
  recommended: encrypt
  advice: followed
  priority: plan
  answer: accepted
  topic: replication-in-the-clear
  replaced_choice: unencrypted
  done: yes
  workloads:
  - 販売管理
  changes:
  - question: replication_encryption
    value: yes
  - workload: 販売管理
    question: wishes.replica_authentication
    value: certificate
  installed:
  - workload: 販売管理
    question: wishes.replica_authentication
    value: certificate
    kind: planned
  words:
    en:
      heading: Encryption of the replication
      question: 'Encryption of the replication: 販売管理'
      purchase: not priced
      issue:
      - text: Without certificates, replication to 物流センター is not encrypted.
        source: certificates-recommended-for-replication
      recommendation:
      - Encrypt it with certificates.
      reason:
      - text: Microsoft recommends this, because Kerberos does not encrypt the traffic.
        source: certificates-recommended-for-replication
      explanation:
      - text: Microsoft recommends certificates, because Kerberos does not encrypt the traffic.
        source: certificates-recommended-for-replication
      - No requirement asks for encryption.
      options:
      - id: encrypt
        title: Encrypt it with certificates.
        consequence:
        - Each host needs a certificate.
      - id: unencrypted
        title: Leave it unencrypted.
        consequence:
        - Anyone who can tap the WAN link can read the replicated data.
    ja:
      heading: 複製の暗号化
      question: 'レプリケーションの暗号化: 販売管理'
      purchase: 費用は未算定
      issue:
      - text: 証明書を使用しない場合、物流センターへの複製の通信は暗号化されない。
        source: certificates-recommended-for-replication
      recommendation:
      - 証明書で暗号化する。
      reason:
      - text: Kerberos では通信が暗号化されないため、Microsoft は証明書の使用を推奨している。
        source: certificates-recommended-for-replication
      explanation:
      - text: Kerberos 認証では通信が暗号化されないため、Microsoft は証明書の使用を推奨している。
        source: certificates-recommended-for-replication
      - 暗号化は、要件には含まれていない。
      options:
      - id: encrypt
        title: 証明書で暗号化する。
        consequence:
        - ホストごとに証明書が必要である。
      - id: unencrypted
        title: 暗号化しない。
        consequence:
        - 回線を傍受されると、ディスクの更新内容を読み取られる。
- number: 8
  id: recovery-site-of-one-host-27918380
  about:
    matter: recovery-site-of-one-host
    sites: [物流センター]
  outcome: agreed
  choice: one-host
  recommended: one-host
  advice: followed
  priority: note
  answer: accepted
  topic: recovery-site-of-one-host
  sites:
  - 物流センター
  held:
  - site: 物流センター
    question: shared_storage.fc-san
    value: no
  - site: 物流センター
    question: shared_storage.iscsi
    value: no
  - site: 物流センター
    question: shared_storage.s2d
    value: no
  - site: 物流センター
    question: shared_storage.shared-sas
    value: no
  - site: 物流センター
    question: shared_storage.smb3
    value: no
  words:
    en:
      heading: Number of hosts at 物流センター
      question: 'Hosts at the recovery site: 物流センター'
      issue:
      - With one host at 物流センター, a host failure after a disaster stops the recovered VMs.
      recommendation:
      - Accept this risk, as one host costs least.
      reason:
      - text: That costs least, and replicas do not need a cluster.
        source: recovery-site-is-sized-for-its-role
      options:
      - id: one-host
        title: Use one host.
        consequence:
        - text: Replicas need no cluster.
          source: recovery-site-is-sized-for-its-role
        - After a disaster, a failure or an update of this host stops everything that was recovered there.
      - id: two-hosts
        title: Use a cluster of two hosts, with Storage Spaces Direct.
        consequence:
        - The VMs could restart after a host failure there.
        - 'To buy: 1 server, 2 TB of internal storage, 1 small server and 32 core licences of Windows Server Datacenter.'
    ja:
      heading: ホストの台数 (物流センター)
      question: '復旧先のホストの台数: 物流センター'
      issue:
      - 物流センターのホストが 1 台のため、被災後にこのホストが故障すると、復旧した仮想マシンが停止する。
      recommendation:
      - 費用を抑えるため 1 台とし、リスクを受容する。
      reason:
      - text: 複製先にクラスターは必須でなく、費用を抑えられる。
        source: recovery-site-is-sized-for-its-role
      options:
      - id: one-host
        title: 1 台とする。
        consequence:
        - text: 複製先にクラスターは必須ではない。
          source: recovery-site-is-sized-for-its-role
        - 被災後は、このホストの障害や更新で、復旧したシステムがすべて停止する。
      - id: two-hosts
        title: 記憶域スペース ダイレクトを使用する、ホスト 2 台のクラスターとする。
        consequence:
        - 被災後に 1 台が故障しても、仮想マシンを再起動できる。
        - サーバー 1 台、内蔵ストレージ 2 TB、小型サーバー 1 台、Windows Server Datacenter 32 コア分の調達が必要である。
- number: 9
  id: unstated-networks-bde916ee
  about:
    matter: unstated-networks
    sites: [本社]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: plan
  answer: accepted
  topic: unstated-networks
  replaced_choice: assume
  sites:
  - 本社
  words:
    en:
      heading: Network adapters at 本社
      question: 'The existing networks: 本社'
      issue:
      - The question was whether the network adapters of the hosts at 本社 are redundant.
      recommendation:
      - Confirm that they are.
      options:
      - id: confirm
        title: It is confirmed that the host adapters are redundant.
        listed: no
      - id: deny
        title: Not all of them are redundant.
        listed: no
      - id: assume
        title: Keep it as a condition of the result.
        listed: no
    ja:
      heading: NIC の冗長化 (本社)
      question: '既設ネットワークの冗長化: 本社'
      issue:
      - 本社のホストの NIC が冗長化されているかどうかが、確認事項であった。
      recommendation:
      - 冗長化されていることを確認する。
      options:
      - id: confirm
        title: ホストの NIC が冗長化されていることは、確認済みである。
        listed: no
      - id: deny
        title: 冗長化されていないものがある。
        listed: no
      - id: assume
        title: 判定の前提条件として残す。
        listed: no
- number: 10
  id: unstated-networks-7fae78d1
  about:
    matter: unstated-networks
    sites: [物流センター]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: plan
  answer: accepted
  topic: unstated-networks
  replaced_choice: assume
  sites:
  - 物流センター
  words:
    en:
      heading: Network adapters at 物流センター
      question: 'The existing networks: 物流センター'
      issue:
      - The question was whether the network adapters of the hosts at 物流センター are redundant.
      recommendation:
      - Confirm that they are.
      options:
      - id: confirm
        title: It is confirmed that the host adapters are redundant.
        listed: no
      - id: deny
        title: Not all of them are redundant.
        listed: no
      - id: assume
        title: Keep it as a condition of the result.
        listed: no
    ja:
      heading: NIC の冗長化 (物流センター)
      question: '既設ネットワークの冗長化: 物流センター'
      issue:
      - 物流センターのホストの NIC が冗長化されているかどうかが、確認事項であった。
      recommendation:
      - 冗長化されていることを確認する。
      options:
      - id: confirm
        title: ホストの NIC が冗長化されていることは、確認済みである。
        listed: no
      - id: deny
        title: 冗長化されていないものがある。
        listed: no
      - id: assume
        title: 判定の前提条件として残す。
        listed: no
- number: 11
  id: unstated-replication-67cedee2
  about:
    matter: unstated-replication
    sites: [本社]
    workloads: [販売管理]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: plan
  answer: accepted
  topic: unstated-replication
  replaced_choice: assume
  sites:
  - 本社
  workloads:
  - 販売管理
  changes:
  - workload: 販売管理
    question: wishes.replica_interval
    value: 5-minutes
  words:
    en:
      heading: Replication at 本社
      question: 'Replication: 本社'
      issue:
      - The question was whether the replication of 販売管理 is set up as described here.
      recommendation:
      - Confirm that it is.
      options:
      - id: confirm
        title: It is confirmed that the replication of 販売管理 is set up as in this design.
        listed: no
      - id: deny
        title: The replication is not set up as in this design.
        listed: no
      - id: assume
        title: Keep it as a condition of the result.
        listed: no
    ja:
      heading: レプリケーションの有無 (本社)
      question: 'レプリケーションの有無: 本社'
      issue:
      - 販売管理の複製が本書の記載どおりに構成されているかどうかが、確認事項であった。
      recommendation:
      - 記載どおりであることを確認する。
      options:
      - id: confirm
        title: 販売管理の複製が本設計のとおりに構成されていることは、確認済みである。
        listed: no
      - id: deny
        title: 複製は、本設計のとおりには構成されていない。
        listed: no
      - id: assume
        title: 判定の前提条件として残す。
        listed: no
- number: 12
  id: unstated-no-windows-assurance-85446a7e
  about:
    matter: unstated-no-windows-assurance
    sites: [物流センター]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: improve
  answer: accepted
  topic: unstated-no-windows-assurance
  replaced_choice: assume
  sites:
  - 物流センター
  changes:
  - question: software_assurance.windows
    value: no
  words:
    en:
      heading: Software Assurance for Windows Server at 物流センター
      question: 'Software Assurance for Windows Server: 物流センター'
      issue:
      - The question was whether the Windows Server licences at 物流センター are without Software Assurance.
      recommendation:
      - Confirm that the Windows Server licences have no Software Assurance.
      options:
      - id: confirm
        title: It is confirmed that the Windows Server licences have no Software Assurance.
        listed: no
      - id: deny
        title: They have Software Assurance.
        listed: no
      - id: assume
        title: Leave it unchecked.
        listed: no
    ja:
      heading: Windows Server のソフトウェア アシュアランス (物流センター)
      question: 'Windows Server のソフトウェア アシュアランス: 物流センター'
      issue:
      - 物流センターの Windows Server のライセンスがソフトウェア アシュアランスなしであるかどうかが、確認事項であった。
      recommendation:
      - Windows Server のライセンスにソフトウェア アシュアランスがないことを確認する。
      options:
      - id: confirm
        title: Windows Server のライセンスにソフトウェア アシュアランスがないことは、確認済みである。
        listed: no
      - id: deny
        title: ソフトウェア アシュアランス付きである。
        listed: no
      - id: assume
        title: 未確認のままとする。
        listed: no
- number: 13
  id: unstated-windows-standard-3cea5e62
  about:
    matter: unstated-windows-standard
    sites: [本社]
  outcome: confirmed
  choice: confirm
  recommended: confirm
  advice: followed
  priority: improve
  answer: accepted
  topic: unstated-windows-standard
  replaced_choice: assume
  sites:
  - 本社
  changes:
  - site: 本社
    question: host_edition
    value: standard
  words:
    en:
      heading: Edition of Windows Server at 本社
      question: 'Edition of Windows Server: 本社'
      issue:
      - The question was whether the hosts at 本社 are licensed for Windows Server Standard today.
      recommendation:
      - Confirm that the hosts are licensed for Standard today.
      options:
      - id: confirm
        title: It is confirmed that the hosts are licensed for Standard today.
        listed: no
      - id: deny
        title: They are licensed for Datacenter.
        listed: no
      - id: assume
        title: Leave it unchecked.
        listed: no
    ja:
      heading: Windows Server のエディション (本社)
      question: 'Windows Server のエディション: 本社'
      issue:
      - 本社のホストの現在のライセンスが Windows Server Standard であるかどうかが、確認事項であった。
      recommendation:
      - ホストの現在のライセンスが Standard であることを確認する。
      options:
      - id: confirm
        title: ホストの現在のライセンスが Standard であることは、確認済みである。
        listed: no
      - id: deny
        title: Datacenter のライセンスを保有している。
        listed: no
      - id: assume
        title: 未確認のままとする。
        listed: no
