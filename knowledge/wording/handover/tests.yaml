# Texts of the acceptance tests: what is tried, how, and what has to come out. Cells of a table, so the Japanese ones
# end in nouns.
tests: {en: Acceptance tests, ja: 障害試験仕様書 兼 成績書}
column.number: {en: No., ja: 番号}
column.trial: {en: Test, ja: 試験項目}
column.procedure: {en: Procedure, ja: 手順}
column.expected: {en: Expected result, ja: 期待される結果}
column.allowed: {en: RTO, ja: 目標復旧時間 (RTO)}
column.actual: {en: Actual result and time, ja: 試験結果と所要時間}
column.passed: {en: Passed, ja: 合否}
column.tested-on: {en: Date, ja: 試験日}
column.signature: {en: Signature, ja: 署名}

trial.of: {en: "{names}: {said}", ja: "{names}: {said}"}
trial.acts: {en: "Action needed: {said}", ja: "必要な対応: {said}"}
trial.provided: {en: "Check first: {said}", ja: "事前に確認: {said}"}

trial.how.host:
  en: Cut the power of one host that runs VMs. Do not shut it down.
  ja: 仮想マシンが稼働しているホスト 1 台の電源を、シャットダウンせずに切断
trial.how.host-in-maintenance:
  en: Drain one host and shut it down. Then cut the power of another one.
  ja: ホスト 1 台をドレインしてシャットダウンした後、別の 1 台の電源を切断
trial.how.place:
  en: Cut the power of all hosts in one of the two locations. Repeat it with the other location.
  ja: 2 か所のうち一方にある全ホストの電源を切断。復旧後、もう一方でも実施
trial.how.place-and-host:
  en: Cut the power of all hosts in one location. After the cluster has adjusted its votes, cut the power of one host in the other location.
  ja: 一方の場所の全ホストの電源を切断し、クラスターの票が調整された後、もう一方の場所のホスト 1 台の電源を切断
trial.how.larger-place:
  en: Cut the power of all hosts in the location with more hosts.
  ja: ホストが多い側の場所で、全ホストの電源を切断
trial.how.smaller-place:
  en: Cut the power of all hosts in the location with fewer hosts.
  ja: ホストが少ない側の場所で、全ホストの電源を切断
trial.how.line:
  en: Disconnect all links between the two locations.
  ja: 2 か所の間のすべての回線を切断
trial.how.witness: {en: "With all hosts running, disconnect the witness (its disk, share or network) and check the VMs. Reconnect it, and wait until it is online before any host is stopped.", ja: "全ホストの稼働中に、クォーラム監視のディスク、共有、またはネットワークを切断し、仮想マシンの稼働を確認。ホストの停止は、再接続してオンラインに戻るまで禁止"}
trial.how.switch:
  en: Under load, unplug one cable of each network and of any shared storage in turn, and measure how long I/O of the VMs stops. Then switch off one physical switch.
  ja: 負荷をかけた状態で、各ネットワークと共有ストレージ (ある場合) のケーブルを 1 本ずつ抜き、仮想マシンの I/O の停止時間を測定。その後、物理スイッチ 1 台の電源を切断
trial.how.disk:
  en: Remove one disk of the storage. Reinsert it and wait until the repair is complete.
  ja: ストレージのディスクを 1 本抜き、戻した後に修復の完了まで確認
trial.how.storage:
  en: Shut down all VMs, then disconnect the storage from all hosts.
  ja: 全仮想マシンをシャットダウンした後、全ホストからストレージを切断
trial.how.domain-controller:
  en: Shut down one domain controller and sign in to a host with an account that has never signed in there.
  ja: ドメイン コントローラー 1 台を停止し、ホストにサインインしたことのないアカウントでサインインできることを確認
trial.how.corruption:
  en: Restore the systems into an isolated network, domain controllers first, from the offline or immutable copy if there is one. Record the time and the dates of the newest and oldest backup. Finding the damage and cleaning up after an attack are not included.
  ja: 隔離したネットワークへ、ドメイン コントローラーから順に復元 (オフラインまたは変更不可のコピーがあれば、それを使用)。所要時間と、最新および最古の世代の日時を記録。破損の発見と攻撃後の調査・駆除は対象外
trial.how.isolation:
  en: Disconnect the site from the WAN and the internet. Sign in there with an account that has never signed in on that computer, and use each system.
  ja: サイトを WAN とインターネットから切り離し、その端末でサインインしたことのないアカウントでサインインして、各システムの利用を確認
trial.how.site:
  en: Disconnect the site from the network, then shut down its hosts.
  ja: サイトをネットワークから切り離した後、全ホストをシャットダウン

trial.validation: {en: Validation of the cluster, ja: クラスターの検証}
trial.validation.how:
  en: Run all tests of Test-Cluster; the storage tests take disks offline.
  ja: "Test-Cluster の全テストを実行 (記憶域のテスト中はディスクがオフライン)"
trial.validation.expected: {en: No test fails. The report is kept., ja: 不合格のテストなし。レポートを保管}
trial.drain: {en: Maintenance of a host, ja: ホストの保守}
trial.drain.how:
  en: Drain each host in turn with Suspend-ClusterNode -Drain -Wait, restart it and resume it.
  ja: "Suspend-ClusterNode -Drain -Wait でホストを 1 台ずつドレインし、再起動後に復帰"
trial.drain.expected:
  en: The VMs move to other hosts before the restart and keep running.
  ja: 再起動の前に仮想マシンが別のホストへ移動し、すべて稼働を継続
trial.test-failover: {en: Test failover of the replicas, ja: レプリカのテスト フェールオーバー}
trial.test-failover.how:
  en: Run Start-VMFailover -AsTest on the replica server, in an isolated network. End with Stop-VMFailover.
  ja: "レプリカ サーバーで Start-VMFailover -AsTest を実行し、隔離したネットワークで確認後、Stop-VMFailover で終了"
trial.test-failover.expected:
  en: The VM starts and the application has its data.
  ja: 仮想マシンが起動し、アプリケーションのデータが利用可能
trial.planned-failover: {en: Planned failover and failback, ja: 計画フェールオーバーと切り戻し}
trial.planned-failover.how:
  en: Run a planned failover as in chapter 3 of the runbook, test the application, and fail back.
  ja: 障害対応手順書の 3 章に従って計画フェールオーバーを実施。業務を確認した後、切り戻し
trial.planned-failover.expected:
  en: Users can connect at the other site. No data is lost in either direction.
  ja: 切り替え先で利用者が接続可能。往復ともデータの損失なし
trial.restore: {en: Restore from the backup, ja: バックアップからの復元}
trial.restore.how:
  en: Restore one VM and one file from the latest backup to another location. Keep the VM off the production network.
  ja: 最新のバックアップから、仮想マシン 1 台とファイル 1 つを別の場所へ復元 (本番ネットワークには接続不可)
trial.restore.expected: {en: Both can be used. The time taken is recorded., ja: どちらも利用可能。所要時間を記録}
trial.store: {en: "Timed restore from the backup repository", ja: "バックアップ保存先からの復元速度の測定"}
trial.store.how: {en: "Restore several large VMs at once to another location, and divide their size by the time taken.", ja: "大きな仮想マシン数台を別の場所へ同時に復元し、容量と所要時間から速度を算出"}
trial.store.expected: {en: "At least {rate} MB/s in total.", ja: "合計 {rate} MB/s 以上"}
trial.isolated-store: {en: "Protection of the backup repository", ja: "バックアップ保存先の保護"}
trial.isolated-store.how: {en: "Make a backup of a test VM. With an administrator's account of the hosts and the domain, try to delete its offline or immutable copy.", ja: "試験用の仮想マシンをバックアップし、ホストとドメインの管理者アカウントで、オフラインまたは変更不可のコピーの削除を試行"}
trial.isolated-store.expected: {en: "It cannot be deleted, and can still be restored.", ja: "削除できず、復元も可能"}
trial.logs: {en: "Restore with log backups", ja: "ログ バックアップを使用した復元"}
trial.logs.how: {en: "Restore the database to another location, and apply its logs up to a chosen time.", ja: "データベースを別の場所へ復元し、指定した時点までログを適用"}
trial.logs.expected: {en: "The data is as it was at that time. The time taken is recorded.", ja: "指定した時点のデータを確認可能。所要時間を記録"}
trial.power-cycle: {en: Complete shutdown and start, ja: 全停止と全起動}
trial.power-cycle.how:
  en: Shut down all systems and start them again in the order of the runbook.
  ja: 手順書の順序で全システムを停止し、再び起動
trial.power-cycle.expected:
  en: All systems run again with only the steps of the runbook.
  ja: 手順書の操作だけで、全システムが稼働を再開
column.allowed-loss: {en: RPO, ja: 目標復旧時点 (RPO)}
trial.assessed: {en: "{limit} (assessed as {status})", ja: "{limit} (設計上の判定: {status})"}
trial.guest-failure: {en: A guest OS fails, ja: ゲスト OS 障害}
trial.guest-failure.how: {en: Make the operating system of the active VM stop responding., ja: 稼働系の仮想マシンの OS を応答しない状態にする。}
trial.guest-failure.expected: {en: The service can be used again., ja: サービスが再び利用可能}
trial.service-failure: {en: The service fails, ja: サービス障害}
trial.service-failure.how: {en: End the process of the service on the active VM., ja: 稼働系の仮想マシンでサービスのプロセスを強制終了する。}
trial.service-failure.expected: {en: The service can be used again., ja: サービスが再び利用可能}
trial.guest-quorum: {en: Quorum and witness of the guests, ja: ゲストの票とクォーラム監視}
trial.guest-quorum.how: {en: "In each guest cluster, check the votes of the members and the kind and location of the witness.", ja: 各ゲスト クラスターで、メンバーの票と、クォーラム監視の種類および配置を確認する。}
trial.recovery-host: {en: "A recovery host fails", ja: "復旧先のホスト障害"}
trial.recovery-host.how: {en: "In each cluster, cut the power of one host that runs a clustered test VM and any Replica Broker.", ja: "各クラスターで、クラスター化した試験用の仮想マシンとレプリカ ブローカー (使用時) が稼働するホスト 1 台の電源を切断"}
trial.recovery-host.expected: {en: "They restart on another host, and replication resumes.", ja: "別のホストで再起動し、レプリケーションも再開"}
