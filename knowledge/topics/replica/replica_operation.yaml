# Guidance on running Hyper-V Replica: who starts the copy, what a failover leaves behind, the broker.
- id: replica-is-started-by-hand
  en: >-
    In a disaster, operators or their own scripts have to start the replica; Hyper-V Replica has no automatic failover.
    The outage is therefore never zero; at least 1 second is assumed.
  ja: 災害時には、運用担当者の操作または独自のスクリプトでレプリカを起動する。Hyper-V レプリカに自動フェールオーバーの機能はない。停止時間はゼロにならないため、1 秒以上とみなす。
  sources:
    - {id: replication-overview, section: How Hyper-V Replica works}
    - {id: learn-define-replica, section: Prerequisites for Hyper-V Replica implementation}
    - {id: source-page, section: レプリカ(2012から) 概要}
  strength: optional
  certainty: stated
  values: {shortest_outage_s: 1}
  seed: [S13]
  checked: 2026-12-25

- id: failover-needs-a-runbook
  en: >-
    A runbook names who decides on a failover and who runs it, the start order, and how clients are redirected.
  ja: フェールオーバーの判断者と実施者、起動順序、クライアントの接続先の切り替え方法は、手順書に定めておく。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Nothing of this is automatic, and in a disaster there is no time to work it out.
    ja: いずれも自動では行われず、災害時には検討する時間がない。
  checked: 2026-12-25

- id: replica-switch-by-hand-takes-time
  en: >-
    A manual failover includes the time to detect the failure, decide and act. If the RTO is less
    than 15 minutes, do not rely on a manual failover.
  ja: 手動のフェールオーバーには、障害の検知、判断、操作の時間がかかる。RTO が 15 分未満の場合、手動のフェールオーバーだけに頼る設計は推奨しない。
  sources:
    - {id: replication-overview, section: Failover and recovery}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      Microsoft gives no duration. 15 minutes is our rule of thumb for alarm, decision, failover and boot during working
      hours. With many VMs, at night and on holidays it takes longer. Measure it in a failover drill.
    ja: Microsoft は所要時間を示していない。15 分は、担当者の勤務時間中に障害が発生した場合の、通報、判断、フェールオーバー、起動を合わせた経験値である。仮想マシンの台数が多い場合や、夜間、休日にはさらに時間がかかる。切替訓練で実測する。
  values: {usual_outage_s: 900}
  checked: 2026-11-22

- id: replica-unplanned-discards-primary
  en: >-
    According to the wiki page of 2012, an unplanned failover discards the primary: a new replica has to be added and
    transferred in full.
  ja: 2012 年の Wiki ページによれば、障害によるフェールオーバーでは元のプライマリが使用できなくなり、新しいレプリカを追加して全データを転送し直す必要がある。
  sources:
    - {id: source-page, section: "レプリカ(2012から) 詳細"}
  strength: required
  certainty: stated
  conflicts_with: [replica-reverses-after-unplanned]
  seed: [S18]
  checked: 2026-12-25

- id: replica-reverses-after-unplanned
  en: >-
    After an unplanned failover nothing is replicated until the old primary is made a replica by hand and replication is
    reversed. The changes made in the meantime are then replicated back to it.
  ja: >-
    計画外フェールオーバーの後は、元のプライマリを手動でレプリカに変更し、レプリケーションを反転するまで、レプリケーションは行われない。反転すると、その間の変更が元のプライマリにレプリケートされる。
  sources:
    - {id: fail-over-virtual-machine, section: Reverse replication after unplanned failover}
    - {id: replication-overview, section: Failover and recovery}
    - {id: team-blog-initial-replication, section: Syncing the primary and Replica VMs}
  applies: {host: ">=2012"}
  strength: required
  certainty: stated
  conflicts_with: [replica-unplanned-discards-primary]
  checked: 2026-12-25

- id: replica-planned-swaps-roles
  en: >-
    In a planned failover the primary VM is shut down and its last changes are transferred, so no data is
    lost. Replication can then be reversed, which swaps the roles of primary and replica.
  ja: 計画フェールオーバーでは、プライマリの仮想マシンをシャットダウンし、残りの変更を転送してから切り替えるため、データは失われない。その後にレプリケーションを反転すると、プライマリとレプリカの役割が入れ替わる。
  sources:
    - {id: fail-over-virtual-machine, section: Failover scenarios}
    - {id: team-blog-planned-failover, section: "How does Planned Failover work?"}
    - {id: source-page, section: レプリカ(2012から) 詳細}
  strength: optional
  certainty: stated
  seed: [S19]
  checked: 2026-12-25

- id: replica-broker-per-clustered-site
  en: >-
    A cluster needs a Hyper-V Replica Broker to receive replication, also for failing back. The broker is the single
    point of contact, even if a replica moves between the nodes.
  ja: クラスターがレプリケーションを受信するには、切り戻しの場合も含めて、Hyper-V レプリカ ブローカーが必要である。レプリカがノード間を移動しても、ブローカーが単一の接続先となる。
  sources:
    - {id: replica-on-failover-cluster, section: Enable the Hyper-V Replica Broker role}
    - {id: team-blog-broker, section: "Why is the Hyper-V Replica Broker required?"}
    - {id: source-page, section: レプリカ(2012から) 詳細}
  strength: required
  certainty: stated
  seed: [S22]
  checked: 2026-12-25

- id: replicas-are-saved-crash-consistent
  en: >-
    A replica is off, so its backup is at best crash-consistent, and it fails while changes are being applied. Back up
    the running VM instead. If you also back up the replica, the backup must retry automatically.
  ja: レプリカの仮想マシンは停止しているため、バックアップはクラッシュ整合性にとどまる。また、変更の適用中は失敗する。バックアップは、稼働中の仮想マシンで取得する。レプリカもバックアップする場合は、自動で再試行するように設定する。
  sources:
    - {id: team-blog-replica-backup, section: Data consistency}
  applies: {host: ">=2012R2"}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: one-recovery-host-has-no-reserve
  en: >-
    One host at the recovery site is enough to receive copies. After a failover, however, a failure or an update of that
    host stops everything that runs there. To cover that, the site needs at least 2 hosts in a cluster.
  ja: 復旧先のホストが 1 台でも、複製は受け取れる。ただし、フェールオーバーの後は、そのホストの障害や更新で、すべてのワークロードが停止する。これを避けるには、2 台以上のホストによるクラスターが必要である。
  sources:
    - {id: replication-overview, section: Key features of Hyper-V Replica}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      Microsoft allows a single host as the target. That no other host can take over from it follows from their number.
    ja: Microsoft は 1 台のホストを複製先として認めている。処理を引き継ぐホストがないことは、台数から導かれる。
  values: {hosts: 2}
  checked: 2026-12-26

- id: reversing-names-server-and-certificate
  en: >-
    `Set-VMReplication` takes the server that receives and, with certificates, the certificate of the host or broker that
    sends. For a VM that is marked as a replica, it takes the primary server that may send to it.
  ja: '`Set-VMReplication` には、受信側のサーバーと、証明書認証の場合は送信側のホストまたはブローカーの証明書を指定する。仮想マシンをレプリカとして設定する際は、送信を許可するプライマリ サーバーを指定する。'
  sources:
    - {id: replica-settings-cmdlet, section: AllowedPrimaryServer; CertificateThumbprint}
    - {id: fail-over-virtual-machine, section: Reverse replication after unplanned failover using PowerShell}
  strength: recommended
  certainty: implied
  checked: 2026-12-26
