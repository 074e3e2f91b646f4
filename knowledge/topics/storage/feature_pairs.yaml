# Guidance on combining backup, replication, guest storage, witness and the directory.
- id: dfs-members-are-backed-up-inside
  en: >-
    Back up a virtual member of DFS Replication inside the guest, and neither back it up nor restore it from the host.
    The overview says this of VMs in Azure; the cause, a database that cannot be rolled back, is the same on every
    hypervisor.
  ja: DFS レプリケーションのメンバーの仮想マシンは、ゲスト OS 内でバックアップし、ホスト側からのバックアップや復元はしない。概要のページは Azure の仮想マシンについて述べているが、データベースを過去の状態に戻せないという原因は、どのハイパーバイザーでも同じである。
  sources:
    - {id: dfs-replication-overview, section: Interoperability with Azure virtual machines}
    - {id: dfsr-after-snapshot, section: Cause}
  strength: required
  certainty: implied
  checked: 2026-12-26

- id: dfs-members-are-never-rolled-back
  en: >-
    The database of DFS Replication does not support snapshots: a writable member that returns to an earlier state stops
    sending its changes and may lose them. A replica that is started after a failure is such an earlier state.
  ja: DFS レプリケーションのデータベースは、スナップショットに対応していない。書き込み可能なメンバーを過去の状態に戻すと、変更が送信されなくなり、失われるおそれもある。障害後に起動するレプリカも、過去の状態に当たる。
  sources:
    - {id: dfsr-after-snapshot, section: Symptoms; Cause}
  strength: forbidden
  certainty: implied
  checked: 2026-12-26

- id: log-shipping-owns-the-log-backups
  en: >-
    Only the job of log shipping may back up the transaction log of a shipped database. A backup product takes full
    backups of it and no log backups.
  ja: ログ配布の対象データベースでは、トランザクション ログのバックアップをログ配布のジョブだけで実行する。バックアップ製品では完全バックアップだけを取得し、ログ バックアップは取得しない。
  sources:
    - {id: dpm-sql-server, section: Configure backup}
  strength: required
  certainty: judgement
  reasoning:
    en: >-
      Microsoft's DPM takes no log backups of shipped databases. With any product, a log backup that
      is stored elsewhere is missing from the sequence that the secondary restores.
    ja: Microsoft の DPM は、ログ配布の対象データベースのログ バックアップを取得しない。どの製品でも、別の場所に保存したログ バックアップは、複製先で復元する一連のログから欠けるためである。
  checked: 2026-12-26

- id: storage-replica-is-backed-up-at-the-source
  en: >-
    With Storage Replica, back up only the data volumes of the source. The destination is not mounted, a backup of the
    log volumes can conflict with replication, and block-based backup and restore are not supported.
  ja: 記憶域レプリカでは、レプリケーション元のデータ ボリュームだけをバックアップする。レプリケーション先はマウントされておらず、ログ ボリュームのバックアップはレプリケーションと競合するおそれがある。ブロック ベースのバックアップと復元は、サポート対象外である。
  sources:
    - {id: storage-replica-faq, section: "What are my backup and restore options for replicated volumes?; What are the log volume best practices?"}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: storage-replica-is-deduplicated-at-the-source
  en: >-
    With Storage Replica, install Data Deduplication at both ends, but enable it only at the source.
  ja: 記憶域レプリカと併用する場合、データ重複除去は両側にインストールし、レプリケーション元でだけ有効にする。
  sources:
    - {id: storage-replica-faq, section: "Is Data Deduplication supported with Storage Replica?"}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: storage-replica-does-not-pair-2016-with-later
  en: >-
    A new Storage Replica partnership between Windows Server 2016 and 2019 is not supported; an existing one keeps
    working after an upgrade. The page names no later release, and we apply the same to those.
  ja: Windows Server 2016 と 2019 の間では、記憶域レプリカのパートナーシップの新規作成はサポート対象外である。既存のものは、アップグレード後も動作する。それより新しいバージョンの記載はないが、本書では同様に扱う。
  sources:
    - {id: storage-replica-faq, section: "Can I replicate between Windows Server 2019 and Windows Server 2016?"}
  strength: forbidden
  certainty: implied
  values: {from_release: "2019"}
  checked: 2026-12-26

- id: no-disk-witness-on-storage-replica
  en: >-
    A disk witness on replicated storage must be writable from all locations. Storage Replica writes only at the source,
    and each location of its stretched cluster has its own storage, so such a cluster needs a file share or cloud
    witness.
  ja: レプリケートされるストレージ上のディスク監視には、すべての場所から書き込める必要がある。記憶域レプリカではレプリケーション元にしか書き込めず、ストレージも場所ごとに分かれるため、ファイル共有監視またはクラウド監視を使用する。
  sources:
    - {id: manage-cluster-quorum, section: Witness configuration}
    - {id: storage-replica-faq, section: "Can I bring a destination volume online for read-only access?"}
  applies: {host: ">=2016"}
  strength: required
  certainty: implied
  checked: 2026-12-26

- id: recovery-points-log-backup-errors
  en: >-
    On Windows Server 2012 R2, each application-consistent recovery point makes SQL Server log the backup errors 18210
    and 3041. They are harmless, but a real backup failure logs the same events.
  ja: Windows Server 2012 R2 では、アプリケーション整合性のある回復ポイントを作成するたびに、SQL Server がバックアップのエラー 18210 と 3041 を記録する。実害はないが、実際にバックアップが失敗した場合にも同じイベントが記録される。
  sources:
    - {id: replica-logs-backup-errors, section: Symptoms; Cause}
  applies: {host: "2012R2", product: {sql-server: any}}
  strength: optional
  certainty: stated
  checked: 2026-12-26

- id: backup-locks-the-replica-on-2012
  en: >-
    On Windows Server 2012, replication fails while the replica is being backed up on its host. It resumes afterwards,
    but after a long backup it may need a resynchronization.
  ja: Windows Server 2012 では、レプリカをホスト側でバックアップしている間、レプリケーションが失敗する。終了後に再開されるが、バックアップが長引くと再同期が必要になることがある。
  sources:
    - {id: replica-during-backup, section: Cause; Resolution}
  applies: {host: "2012"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-26

- id: pass-through-disks-are-backed-up-inside
  en: >-
    Host-level backup does not cover a pass-through disk. Back up the virtual hard disks from the host, and the data
    that the host cannot see inside the guest.
  ja: パススルー ディスクは、ホスト側のバックアップの対象にならない。仮想ハード ディスクはホスト側で、ホストから見えないデータはゲスト OS 内でバックアップする。
  sources:
    - {id: dpm-hyper-v, section: Host vs Guest backup; Backup prerequisites}
  strength: required
  certainty: implied
  checked: 2026-12-26

- id: pool-of-guests-is-not-restored-from-the-host
  en: >-
    The virtual disks of Storage Spaces Direct in guests cannot be restored from a snapshot on the host. Back up the
    data on its volumes inside the guests.
  ja: ゲスト内の記憶域スペース ダイレクトの仮想ディスクは、ホスト側のスナップショットからは復元できない。ボリューム上のデータは、ゲスト OS 内でバックアップする。
  sources:
    - {id: s2d-in-virtual-machines, section: Not supported}
  applies: {guest: ">=2016"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: shares-admit-hosts-by-domain-account
  en: >-
    Hosts get access to an SMB share for VMs through their computer accounts in Active Directory. Hosts in
    a workgroup have no such accounts.
  ja: 仮想マシン用の SMB 共有へのアクセス許可は、Active Directory のホストのコンピューター アカウントに付与する。ワークグループのホストには、このアカウントがない。
  sources:
    - {id: deploy-s2d, section: "Step 4.2: Create file shares"}
  strength: required
  certainty: implied
  checked: 2026-12-26

- id: vss-takes-no-log-backups-of-sql-server
  en: >-
    The VSS writer of SQL Server takes no log backups. A snapshot backup that is to leave the sequence of other backups
    alone has to be copy-only.
  ja: SQL Server の VSS ライターは、ログ バックアップを取得しない。ほかのバックアップの順序に影響を与えないためには、スナップショットによるバックアップをコピーのみとする必要がある。
  sources:
    - {id: sql-writer-guide, section: Features Supported by SQL Writer; What is Not Supported}
  applies: {product: {sql-server: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-26

- id: exchange-needs-an-aware-backup
  en: >-
    Exchange Server supports only backups that use its VSS writer. It truncates its logs after a successful full or
    incremental backup; without backups they pile up unless circular logging is on.
  ja: Exchange Server でサポートされるのは、その VSS ライターを使用するバックアップだけである。ログは完全バックアップまたは増分バックアップの成功後に切り捨てられるため、バックアップを取得しない場合は、循環ログを有効にしない限り増え続ける。
  sources:
    - {id: exchange-backup-and-restore, section: Exchange Native Data Protection; Supported Backup Technologies}
  applies: {product: {exchange: any}}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: host-backup-of-linux-is-file-consistent
  en: >-
    Linux has no VSS. A backup from the host keeps its file systems consistent at best, not its applications.
  ja: Linux には VSS がない。ホスト側からのバックアップで保たれるのはファイル システムの整合性までであり、アプリケーションの整合性は保証されない。
  sources:
    - {id: dpm-hyper-v, section: Linux prerequisites}
    - {id: sql-writer-guide, section: What is Not Supported}
  strength: recommended
  certainty: implied
  checked: 2026-12-26

- id: share-witness-needs-the-directory
  en: >-
    A cluster authenticates to the share of its witness with Kerberos, as its computer object, and so needs a domain
    controller. From Windows Server 2019 on it can use a local account of the share's server instead.
  ja: クラスターは、自身のコンピューター オブジェクトとして Kerberos 認証でファイル共有監視に接続するため、ドメイン コントローラーを必要とする。Windows Server 2019 以降では、代わりに共有先サーバーのローカル アカウントを使用できる。
  sources:
    - {id: local-account-witness-blog-2018, section: Introduction}
  strength: recommended
  certainty: implied
  values: {from_release: "2019"}
  checked: 2026-12-26
