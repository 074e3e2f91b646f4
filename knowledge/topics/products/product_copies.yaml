# What products say of copies of their machines and volumes, and of backups from the hosts.
- id: sharepoint-machines-are-not-replicated
  en: >-
    Microsoft does not support replicating the VMs of a running SharePoint farm, except with Azure Site
    Recovery. The configuration cache and the search index would not match the databases.
  ja: 稼働中の SharePoint ファームの仮想マシンをレプリケートすることは、Azure Site Recovery を除いてサポートされない。構成キャッシュや検索インデックスが、データベースと一致しなくなるためである。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
  applies: {product: {sharepoint: ">=2013"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-goes-to-azure
  en: >-
    Azure Site Recovery is the only replication of VMs that SharePoint supports. Microsoft has tested it
    with whole farms, including their databases.
  ja: Azure Site Recovery は、SharePoint がサポートする唯一の仮想マシン レプリケーションである。データベースを含むファーム全体について、Microsoft が検証している。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
    - {id: site-recovery-workloads, section: Protect SharePoint}
  applies: {product: {sharepoint: ">=2013"}}
  strength: optional
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-volumes-are-not-replicated
  en: >-
    Microsoft does not support SAN replication of the virtual disks of a running SharePoint farm. Storage Replica is not
    named; it copies the same disks in the same way.
  ja: 稼働中の SharePoint ファームの仮想ディスクを SAN でレプリケートすることは、サポートされない。記憶域レプリカは名指しされていないが、同じディスクを同じ方法で複製するため、同様に扱う。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
  applies: {product: {sharepoint: ">=2013"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-26

- id: sharepoint-is-not-backed-up-while-running
  en: >-
    Microsoft does not support backups of whole VMs while a SharePoint farm runs. Shut down all its
    SharePoint and SQL Server VMs for such a backup and restore them together, or back up inside the guests.
  ja: SharePoint ファームの稼働中に仮想マシン全体をバックアップすることは、サポートされない。SharePoint と SQL Server の仮想マシンをすべて停止して取得し、まとめて復元するか、ゲスト OS 内でバックアップする。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
    - {id: sharepoint-disaster-recovery, section: Cold standby recovery}
  applies: {product: {sharepoint: ">=2013"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-no-checkpoints
  en: >-
    Checkpoints of a running SharePoint farm are not supported. They may be taken only while all its SharePoint and SQL
    Server VMs are shut down.
  ja: 稼働中の SharePoint ファームのチェックポイントは、サポートされない。作成できるのは、SharePoint と SQL Server の仮想マシンをすべて停止している間に限られる。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
  applies: {product: {sharepoint: ">=2013"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-no-dynamic-memory
  en: >-
    SharePoint does not support dynamic memory.
  ja: SharePoint は、動的メモリをサポートしない。
  sources:
    - {id: sharepoint-virtualization, section: Limitations}
  applies: {product: {sharepoint: ">=2013"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-standby-farm
  en: >-
    For the loss of a site SharePoint keeps a standby farm there, with its own configuration database and the same
    updates and customizations. SQL Server feeds it the content databases by log shipping, asynchronous commit or
    asynchronous mirroring.
  ja: SharePoint でサイト障害に備えるには、独自の構成データベースを持つスタンバイ ファームを別のサイトに置き、更新プログラムとカスタマイズをそろえる。コンテンツ データベースは、SQL Server のログ配布、非同期コミット、または非同期ミラーリングで複製する。
  sources:
    - {id: sharepoint-disaster-recovery, section: Hot standby recovery}
  applies: {product: {sharepoint: any}}
  strength: optional
  certainty: stated
  checked: 2026-12-26

- id: sharepoint-stretches-within-a-millisecond
  en: >-
    A SharePoint farm may span two locations only with a steady latency below 1 ms one way and at least 1 Gbps between
    its servers.
  ja: SharePoint ファームを 2 か所にまたがって配置できるのは、サーバー間の片道遅延が安定して 1 ms 未満で、帯域が 1 Gbps 以上の場合に限られる。
  sources:
    - {id: sharepoint-2019-requirements, section: "Hardware requirements: Location of physical servers"}
  applies: {product: {sharepoint: ">=2016"}}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: scom-no-saved-state
  en: >-
    VMs that run Operations Manager must not be paused or saved and then resumed. They may only be shut
    down and started again.
  ja: Operations Manager の仮想マシンは、一時停止や状態の保存から再開してはならない。シャットダウンしてから起動し直す必要がある。
  sources:
    - {id: scom-system-requirements, section: Virtualization}
  applies: {product: {operations-manager: any}}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: scom-no-checkpoints
  en: >-
    Operations Manager does not support checkpoints, nor anything else that keeps writes from reaching the virtual disk
    at once.
  ja: Operations Manager は、チェックポイントなど、書き込みが仮想ディスクに直ちに反映されない機能をサポートしない。
  sources:
    - {id: scom-system-requirements, section: Virtualization}
  applies: {product: {operations-manager: any}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: exchange-backup-is-exchange-aware
  en: >-
    Exchange supports only backups by an Exchange-aware product that uses its VSS writer.
  ja: Exchange がサポートするバックアップは、Exchange の VSS ライターを使用する Exchange 対応製品によるものに限られる。
  sources:
    - {id: exchange-backup, section: Supported Backup Technologies}
  applies: {product: {exchange: ">=2013"}}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: dfs-member-no-checkpoints
  en: >-
    Checkpoints are not supported for a writable member of DFS Replication. After a return to an earlier state it stops
    sending its changes, and its partners may overwrite newer files.
  ja: DFS レプリケーションの書き込み可能なメンバーでは、チェックポイントはサポートされない。以前の状態に戻すと変更を送信しなくなり、新しいファイルがパートナーに上書きされるおそれがある。
  sources:
    - {id: dfs-replication-after-a-snapshot, section: Cause}
  applies: {product: {file-server: any}, deployment: [multi-master]}
  strength: forbidden
  certainty: stated
  checked: 2026-12-26

- id: dfs-member-is-not-replicated
  en: >-
    A writable member of DFS Replication must not be returned to an earlier state. As starting a replica of its VM does that, we treat it as not supported.
  ja: DFS レプリケーションの書き込み可能なメンバーは、以前の状態に戻してはならない。仮想マシンのレプリカを起動すると以前の状態に戻るため、サポート対象外として扱う。
  sources:
    - {id: dfs-replication-after-a-snapshot, section: Cause}
  applies: {product: {file-server: any}, deployment: [multi-master]}
  strength: forbidden
  certainty: implied
  checked: 2026-12-26

- id: product-has-no-clustered-role
  en: >-
    This product is not run as a role of a guest cluster on shared disks. Where it has several servers, they work side
    by side or keep their own copies.
  ja: この製品は、共有ディスクを使うゲスト クラスターの役割としては動作させない。サーバーを複数にする場合は、並行して稼働させるか、製品自身の機能で複製する。
  sources:
    - {id: learn-select-ha-options, section: Guest clustering}
  strength: optional
  certainty: judgement
  reasoning:
    en: No page on this product describes such a cluster.
    ja: この製品の文書に、そのようなクラスターの記述がないためである。
  checked: 2026-12-26

- id: sql-storage-keeps-the-write-order
  en: >-
    SQL Server supports storage that guarantees the order of writes and their delivery to stable media. Replication of
    its volumes has to keep that order across data and logs.
  ja: SQL Server がサポートするのは、書き込みの順序と、永続メディアへの確実な書き込みを保証するストレージである。ボリュームをレプリケートする場合も、データとログの間でこの順序を保つ必要がある。
  sources:
    - {id: sql-io-requirements, section: Introduction}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: implied
  checked: 2026-12-26

- id: old-controller-does-not-go-to-azure
  en: >-
    Only domain controllers from Windows Server 2012 on are protected against a USN rollback when
    Azure Site Recovery starts their replica. Older ones are treated as not supported, as with
    Hyper-V Replica.
  ja: Azure Site Recovery で複製を起動したときに USN ロールバックを防げるのは、Windows Server 2012 以降のドメイン コントローラーだけである。それより古い場合は、Hyper-V レプリカと同様にサポート対象外として扱う。
  sources:
    - {id: site-recovery-active-directory, section: Issues caused by virtualization safeguards}
    - {id: replica-for-domain-controllers, section: Supported and unsupported scenarios}
  applies: {guest: "<2012", product: {ad-domain-controller: any}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-28
