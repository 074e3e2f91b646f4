# Findings and tasks on copies and backups of particular products.
finding.host-backup-not-for-product:
  name: {en: No backup from the hosts while the farm runs, ja: ファーム稼働中はホスト側からバックアップできない}
  en: Microsoft does not support backups of whole VMs while the farm runs.
  ja: ファームの稼働中に仮想マシン全体をバックアップすることは、サポートされない。
  remedy:
    en: Back it up inside the guests, or shut down all its servers and their SQL Server for the backup.
    ja: ゲスト OS 内でバックアップするか、ファームのすべてのサーバーと SQL Server を停止してから取得する。
finding.exchange-on-replicated-volumes:
  name: {en: Exchange on replicated volumes, ja: レプリケートされるボリューム上の Exchange}
  en: The cluster replicates its volumes between the two locations. Exchange provides for other replication than its own only through its Third Party Replication API.
  ja: このクラスターは 2 か所の間でボリュームをレプリケートするが、Exchange が DAG 以外の複製として想定しているのは、サード パーティ レプリケーション API を使用するものだけである。
  remedy:
    en: Use a DAG on volumes that are not replicated, or have the vendor of the storage confirm support.
    ja: レプリケートしないボリュームで DAG を構成するか、ストレージのベンダーにサポートの可否を確認する。
finding.dag-on-replicated-volumes:
  name: {en: The DAG needs volumes that are not replicated, ja: レプリケートしないボリュームが必要な DAG}
  en: The cluster replicates its volumes between the two locations, and Exchange is not supported on them without its Third Party Replication API.
  ja: このクラスターは 2 か所の間でボリュームをレプリケートするが、サード パーティ レプリケーション API を使用しない複製は Exchange でサポートされない。
  remedy:
    en: Give the members in each location volumes that are not replicated; the DAG keeps the copies.
    ja: 各場所のメンバーにはレプリケートしないボリュームを割り当て、複製は DAG に任せる。
finding.sharepoint-on-replicated-volumes:
  name: {en: SharePoint on replicated volumes, ja: レプリケートされるボリューム上の SharePoint}
  en: The cluster replicates its volumes between the two locations, which Microsoft does not support for the disks of a running SharePoint farm.
  ja: このクラスターは 2 か所の間でボリュームをレプリケートするが、稼働中の SharePoint ファームのディスクについてはサポートされない。
  remedy:
    en: Keep them on volumes that are not replicated and use a standby farm, or obtain Microsoft's consent.
    ja: レプリケートしないボリュームに置いてスタンバイ ファームを使用するか、Microsoft に可否を確認する。
task.confirm-farm-latency:
  name: {en: Confirm the latency within the farm, ja: ファーム内の遅延の確認}
  en: Measure that the latency between the web and database servers stays below 1 ms one way, also between the two locations.
  ja: Web サーバーとデータベース サーバーの間の片道遅延が、2 か所をまたぐ場合も 1 ms 未満に収まることを測定する。
task.set-up-standby-farm:
  name: {en: Set up the standby farm, ja: スタンバイ ファームの構築}
  en: Install a second farm with its own configuration database, and apply every update and customization to both. Have SQL Server copy the content databases to it.
  ja: 独自の構成データベースを持つ 2 つ目のファームを構築し、更新プログラムとカスタマイズは常に両方へ適用する。コンテンツ データベースは SQL Server の機能で複製する。
task.set-up-data-guard:
  name: {en: Set up Data Guard, ja: Data Guard の構成}
  en: License the Enterprise Edition for both servers. To lose no data, choose maximum availability or maximum protection. For an automatic failover, enable fast-start failover with an observer on a third machine.
  ja: 両方のサーバーに Enterprise Edition のライセンスを用意する。データを失わないためには、最大可用性モードまたは最大保護モードにする。自動で切り替えるには、ファスト スタート フェールオーバーを有効にし、別のマシンでオブザーバーを動かす。
task.keep-order-across-volumes:
  name: {en: Keep the order of writes, ja: 書き込み順序の保持}
  en: Put the volumes with the data and the logs into one replication or consistency group, so that the replica keeps the order of writes.
  ja: データとログのボリュームを 1 つのレプリケーション グループまたは整合性グループに入れ、複製先でも書き込み順序が保たれるようにする。
task.confirm-backup-of-product:
  name: {en: Confirm that the backup suits the product, ja: 製品に対応したバックアップの確認}
  en: Confirm that the backup from the hosts saves this product consistently through VSS, in a way that its vendor supports. Otherwise back it up inside the guest.
  ja: ホスト側のバックアップが、ベンダーのサポートする方法で、VSS を使ってこの製品を整合性のある状態で保存できることを確認する。できない場合は、ゲスト OS 内でバックアップする。
task.replicate-the-whole-farm:
  name: {en: Replicate the whole farm, ja: ファーム全体のレプリケーション}
  en: Put the web, application and database servers of the farm into one recovery plan of Azure Site Recovery.
  ja: ファームの Web サーバー、アプリケーション サーバー、データベース サーバーを、Azure Site Recovery の 1 つの復旧計画に含める。
