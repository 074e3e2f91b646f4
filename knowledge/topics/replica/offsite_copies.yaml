# Surviving the loss of a site without a second one: Azure Site Recovery, and restore from a backup.
- id: site-recovery-needs-azure
  en: >-
    Azure Site Recovery protects against the loss of a site where Azure may be used. The hosts need Windows Server 2012
    R2 to 2025.
  ja: Azure Site Recovery は、Azure を利用できる場合に、サイト全体の停止への対策として使用する。ホストには Windows Server 2012 R2 から 2025 までのいずれかが必要である。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: On-premises servers}
  strength: required
  certainty: stated
  values: {from_release: 2012R2}
  checked: 2026-12-28

- id: site-recovery-disk-limits
  en: >-
    Azure Site Recovery takes VMs with a system disk of up to 2 TB and 16 data disks of up to 32 TB each.
  ja: Azure Site Recovery の対象は、OS ディスクが 2 TB 以下、データ ディスクが 16 台以下 (1 台あたり 32 TB 以下) の仮想マシンである。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: Azure VM requirements}
  strength: required
  certainty: stated
  values: {disks: 16, disk_tb: 32}
  checked: 2026-12-25

- id: site-recovery-takes-virtual-disks
  en: >-
    Azure Site Recovery replicates only disks that are VHD or VHDX files.
  ja: >-
    Azure Site Recovery でレプリケートできるディスクは、VHD または VHDX ファイルだけである。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: Azure VM requirements}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-has-further-limits
  en: >-
    Azure Site Recovery does not support an HTTPS proxy, 4Kn disks, or NIC teaming and SMB 3 storage in the guest.
  ja: >-
    Azure Site Recovery では、HTTPS プロキシ、4Kn ディスク、ゲスト内の NIC チーミングと SMB 3 ストレージはサポートされない。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: Hyper-V network configuration; Hyper-V VM guest storage}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-has-newer-limits
  en: >-
    According to copies of the support matrix of 2026 that were read outside Microsoft's own site, Azure Site Recovery
    supports neither Azure Backup on the same host nor Secure Boot, and with normal churn a VM may change up to 54
    MB/s.
  ja: >-
    Microsoft のサイト以外で確認した 2026 年版のサポート マトリックスの写しによると、Azure Site Recovery では、同じホストでの Azure Backup の併用とセキュア ブートはサポートされず、通常のチャーンでの変更量の上限は仮想マシンあたり 54 MB/秒である。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: Supported scenarios; Azure Storage; Azure VM requirements}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-25

- id: site-recovery-limits-the-churn
  en: >-
    Azure Site Recovery takes an average of up to 20 MB/s, or 1,684 GB a day, of changes from a Hyper-V VM. That needs
    premium storage and writes of 16 KB or more. With writes of 8 KB, the limit is 421 GB a day, or 168 GB on standard
    storage.
  ja: >-
    Azure Site Recovery で処理できる変更量は、Hyper-V の仮想マシンあたり平均 20 MB/秒 (1 日 1,684 GB) までである。これには、Premium ストレージと 16 KB 以上の書き込みサイズが必要である。書き込みサイズが 8 KB の場合は 1 日 421 GB、Standard ストレージでは 168 GB までである。
  sources:
    - {id: site-recovery-deployment-planner, section: Azure Site Recovery limits}
  strength: required
  certainty: stated
  values: {megabytes: 20, daily_gb: 1684}
  checked: 2027-01-01

- id: site-recovery-needs-access
  en: >-
    The hosts, and VMM if it is used, must reach the URLs of Azure Site Recovery on port 443. For access after a
    failover, Windows guests need Remote Desktop allowed beforehand and the SAN policy OnlineAll.
  ja: ホストと VMM (使用する場合) は、Azure Site Recovery の URL にポート 443 で接続できる必要がある。フェールオーバー後に接続できるよう、Windows ゲストでは事前にリモート デスクトップを許可し、SAN ポリシーを OnlineAll にする。
  sources:
    - {id: site-recovery-prepare-hyper-v, section: Verify internet access; Prepare to connect to Azure VMs after failover}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-registers-every-node
  en: >-
    Azure Site Recovery needs a vault, a storage account and a virtual network in one region. All nodes of a cluster are
    registered with the same vault.
  ja: Azure Site Recovery には、同じリージョンのコンテナー、ストレージ アカウント、仮想ネットワークが必要である。クラスターの全ノードは、同じコンテナーに登録する。
  sources:
    - {id: site-recovery-hyper-v-questions, section: Azure; Deployment}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-needs-a-vmm-cloud
  en: >-
    With VMM, Azure Site Recovery needs the hosts in a VMM cloud, and the VMs on a VM network whose logical
    network is associated with that cloud.
  ja: VMM を使用する場合、Azure Site Recovery では、ホストが VMM のクラウドに属している必要がある。仮想マシンは、そのクラウドに関連付けた論理ネットワーク上の VM ネットワークに接続する。
  sources:
    - {id: site-recovery-prepare-hyper-v, section: Prepare Virtual Machine Manager}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-is-for-plain-machines
  en: >-
    Azure Site Recovery is not used for members of an availability group, a mirrored pair or a DAG, nor for VMs
    that need a USB device or GPU of their host.
  ja: 可用性グループ、ミラーリング、DAG のメンバーと、ホストの USB デバイスや GPU を必要とする仮想マシンには、Azure Site Recovery を使用しない。
  sources:
    - {id: site-recovery-workloads, section: Workload summary}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      Microsoft lists Exchange only without a DAG. For groups it describes recovery plans that switch to a member at the
      other end, which has to run there already. Devices of a host do not move to Azure.
    ja: Microsoft が対象に挙げている Exchange は、DAG を使用しない構成だけである。グループについては、複製先で稼働しているメンバーへ復旧計画で切り替える方法を示している。また、ホストのデバイスは Azure に移動できない。
  checked: 2026-12-25

- id: site-recovery-within-two-hours
  en: >-
    Plan 15 to 120 minutes for a failover to Azure.
  ja: Azure へのフェールオーバーには、15 分から 120 分を見込む。
  sources:
    - {id: site-recovery-workloads, section: "Why use Site Recovery for application replication?"}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      An operator starts the failover as with Hyper-V Replica. Azure then has to create the VMs, and users have to
      be redirected. Confirm the time in a test failover.
    ja: Hyper-V レプリカと同様に、担当者がフェールオーバーを開始する。その後、Azure での仮想マシンの作成と、利用者の接続先の切り替えが必要になる。所要時間はテスト フェールオーバーで確認する。
  values: {shortest_s: 900, longest_s: 7200}
  checked: 2026-12-25

- id: restore-needs-an-off-site-backup
  en: >-
    Restoring from a backup answers the loss of a site only if a copy of the backup is kept elsewhere. It usually takes
    longer and loses more data than replication.
  ja: バックアップからの復元でサイト全体の停止に備えるには、バックアップのコピーを別の場所に保管する必要がある。通常は、レプリケーションよりも復旧に時間がかかり、失われるデータも多い。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: restore-needs-hosts-of-the-same-version
  en: >-
    A VM can be imported only on a host that supports its configuration version, which an older release may
    not.
  ja: 仮想マシンは、その構成バージョンに対応したホストにしかインポートできない。古いバージョンのホストは、対応していないことがある。
  sources:
    - {id: virtual-machine-versions, section: Supported virtual machine configuration versions}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: restored-machines-need-their-network
  en: >-
    A VM restored to a new host may not start if the name of its network differs there, or if its saved
    state conflicts with that host.
  ja: 別のホストに復元した仮想マシンは、ネットワークの名前が異なる場合や、保存された状態がそのホストと整合しない場合に、起動しないことがある。
  sources:
    - {id: restored-machines-do-not-start, section: Cause; Resolution}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: restore-time-follows-size-and-throughput
  en: >-
    A restore takes the time until hosts are ready, the size of the disks divided by the throughput, and 15 to 60
    minutes to start and check the VMs. A loss of at least 1 hour of data is assumed.
  ja: 復元の所要時間は、ホストの準備にかかる時間、ディスク容量をスループットで割った時間、仮想マシンの起動と確認にかかる 15 分から 60 分の合計である。データ損失は 1 時間分以上を見込む。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      No general throughput is published, so it has to be specified. Workloads share it, and those
      with the shortest RTO are restored first. Running VMs directly from the backup depends on the
      product and is not counted on.
    ja: 一般的なスループットは公開されていないため、値の入力が必要である。スループットは全システムで共有し、RTO の短いものから復元する。バックアップから仮想マシンを直接起動する機能は製品によって異なるため、見込まない。
  values: {shortest_s: 900, longest_s: 3600, shortest_loss_s: 3600}
  checked: 2026-12-25

- id: named-site-before-off-site-copies
  en: >-
    Where a replica site is specified, prefer it to Azure or a backup. Neither of these makes a
    further copy at a third location.
  ja: 複製先のサイトが指定されている場合は、Azure やバックアップよりも、そのサイトを優先する。Azure やバックアップでは、第 3 の拠点への複製は作成されない。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: The hosts of that site are planned for this purpose, and bring a system back sooner.
    ja: そのサイトのホストはこの目的のために計画されており、より短時間で復旧できる。
  checked: 2026-12-25

- id: restore-does-not-count-on-a-shared-vhdx
  en: Data on a shared VHDX counts as restorable only if it is backed up inside the guests.
  ja: 共有 VHDX 上のデータは、ゲスト内でバックアップする場合に限り、復元できるものとして扱う。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: Depending on product and release, a backup from the host skips such a disk or saves it only crash-consistently.
    ja: 製品やバージョンによっては、ホストからのバックアップでこのディスクが対象外になるか、クラッシュ整合性しか得られない。
  checked: 2026-12-25

- id: site-recovery-loses-recent-changes
  en: Azure Site Recovery replicates asynchronously. The shortest RPO that it offers is 30 seconds.
  ja: Azure Site Recovery のレプリケーションは非同期であり、RPO は最短で 30 秒である。
  sources:
    - {id: site-recovery-workloads, section: "Why use Site Recovery for application replication?"}
  strength: required
  certainty: stated
  values: {shortest_loss_s: 30}
  checked: 2026-12-25

- id: site-recovery-provider-not-on-a-controller
  en: >-
    Without VMM, the provider of Azure Site Recovery is installed on each host. Its installer refuses a host that is a
    domain controller (reported in 2019), so that role has to leave the host first.
  ja: VMM を使用しない場合、Azure Site Recovery のプロバイダーは各ホストにインストールする。ドメイン コントローラーを兼ねるホストにはインストールできない (2019 年の報告による) ため、先にその役割をホストから移す必要がある。
  sources:
    - {id: site-recovery-provider-error, section: Description}
    - {id: site-recovery-hyper-v-matrix, section: Provider and agent}
  strength: forbidden
  certainty: implied
  checked: 2026-12-28
