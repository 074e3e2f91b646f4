# How Hyper-V Replica travels: protocol, authentication, encryption and replication frequency.
- id: replica-runs-over-http
  en: >-
    Replication needs a network connection between the hosts, over HTTP (port 80 by default) or HTTPS (port 443). The
    listener rules of Windows Firewall are off by default; enable them on every receiving host.
  ja: レプリケーションには、HTTP (既定はポート 80) または HTTPS (既定はポート 443) によるホスト間のネットワーク接続が必要である。Windows ファイアウォールの受信規則は既定で無効であるため、受信側の全ホストで有効にする。
  sources:
    - {id: replica-on-failover-cluster, section: Enable Windows Firewall rules for Hyper-V Replica}
    - {id: source-page, section: レプリカ(2012から) 概要}
    - {id: learn-define-replica, section: Prerequisites for Hyper-V Replica implementation}
  strength: required
  certainty: stated
  values: {http_port: 80, https_port: 443}
  seed: [S14]
  checked: 2026-12-25

- id: replica-connection-is-tested
  en: >-
    `Test-VMReplicationConnection`, run on a sending host, checks the connection to the replica server with a given port
    and authentication.
  ja: 送信側のホストで `Test-VMReplicationConnection` を実行すると、指定したポートと認証方式でレプリカ サーバーに接続できるかを確認できる。
  sources:
    - {id: replica-on-single-host, section: Test replication configuration}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: replica-two-authentications
  en: >-
    The hosts authenticate each other with Kerberos (over HTTP) or with certificates (over HTTPS).
  ja: ホスト間の認証方式には、Kerberos 認証 (HTTP) と証明書ベースの認証 (HTTPS) がある。
  sources:
    - {id: replica-on-failover-cluster, section: "Prerequisites"}
    - {id: replication-overview, section: Key features of Hyper-V Replica}
    - {id: learn-plan-replica, section: Hyper-V Replica security considerations}
    - {id: source-page, section: レプリカ(2012から) 概要}
  strength: optional
  certainty: stated
  seed: [S15]
  checked: 2026-12-25

- id: replica-encryption-optional
  en: >-
    According to the wiki page of 2012, encryption of replication is optional. It does not say that it depends on the
    authentication.
  ja: 2012 年の Wiki ページは、レプリケーションの暗号化を任意としている。認証方式による違いについての記述はない。
  sources:
    - {id: source-page, section: "レプリカ(2012から) 概要"}
  strength: optional
  certainty: stated
  conflicts_with: [replica-encryption-needs-certificate]
  seed: [S15]
  checked: 2026-12-25

- id: replica-encryption-needs-certificate
  en: >-
    With Kerberos, replication uses HTTP and is not encrypted. If encryption is required, use certificate-based
    authentication over HTTPS.
  ja: Kerberos 認証では HTTP を使用するため、レプリケーションの通信は暗号化されない。暗号化が必要な場合は、HTTPS を使用する証明書ベースの認証が必須である。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: learn-plan-replica, section: Hyper-V Replica security considerations}
    - {id: hyper-v-network-recommendations, section: Replica traffic}
  strength: required
  certainty: stated
  conflicts_with: [replica-encryption-optional]
  checked: 2026-12-25

- id: replica-workgroup-needs-certificate
  en: >-
    Hosts in a workgroup, or in domains without a trust, can replicate only with certificate-based authentication.
  ja: ワークグループのホスト間や、信頼関係のないドメインのホスト間でレプリケートするには、証明書ベースの認証が必要である。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: learn-plan-replica, section: Hyper-V Replica security considerations}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-kerberos-same-forest
  en: >-
    According to Microsoft's training module, Kerberos authentication requires both hosts to be in the same Active
    Directory forest.
  ja: Microsoft のトレーニング モジュールは、Kerberos 認証を使用する場合、両方のホストが同じ Active Directory フォレストに参加している必要があるとしている。
  sources:
    - {id: learn-define-replica, section: Prerequisites for Hyper-V Replica implementation}
    - {id: learn-plan-replica, section: Hyper-V Replica security considerations}
  strength: required
  certainty: stated
  conflicts_with: [replica-kerberos-trusted-domains]
  checked: 2026-12-25

- id: replica-kerberos-trusted-domains
  en: >-
    Kerberos authentication works between hosts in the same domain or in domains with a trust.
  ja: Kerberos 認証は、同じドメイン、または信頼関係のあるドメインのホスト間で使用できる。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: deploy-replica-2012, section: Before you start}
  strength: optional
  certainty: stated
  conflicts_with: [replica-kerberos-same-forest]
  checked: 2026-12-25

- id: replica-across-domains-by-powershell
  en: >-
    Across domains, enabling replication in Hyper-V Manager may fail with error 0x80090303 because of missing WinRM
    rights; PowerShell works.
  ja: 異なるドメイン間では、Hyper-V マネージャーでレプリケーションを有効にするときに、WinRM の権限不足によるエラー 0x80090303 が発生することがある。その場合は、PowerShell を使用する。
  sources:
    - {id: replica-trusted-domains-jp, section: 回避策}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: replica-interval-2012
  en: >-
    On Windows Server 2012 changes are sent every 5 minutes. This interval is fixed and cannot be shortened.
  ja: Windows Server 2012 では、仮想マシンの変更は 5 分ごとに送信される。間隔は固定であり、短縮できない。
  sources:
    - {id: team-blog-2012r2, section: "30 second replication frequency"}
    - {id: source-page, section: レプリカ(2012から) 詳細}
  applies: {host: "2012"}
  strength: required
  certainty: stated
  values: {interval_s: 300}
  conflicts_with: [replica-intervals-from-2012r2]
  seed: [S16]
  checked: 2026-12-25

- id: replica-intervals-from-2012r2
  en: >-
    From Windows Server 2012 R2 on, the interval can be set for each VM: 30 seconds, 5 minutes or 15
    minutes.
  ja: Windows Server 2012 R2 以降では、レプリケーションの頻度を仮想マシンごとに 30 秒、5 分、15 分から選択できる。
  sources:
    - {id: replication-overview, section: Key features of Hyper-V Replica}
    - {id: team-blog-2012r2, section: "30 second replication frequency"}
    - {id: msvm-replicationsettingdata, section: ReplicationInterval}
  applies: {host: ">=2012R2"}
  strength: optional
  certainty: stated
  values: {shortest_s: 30, default_s: 300, longest_s: 900}
  conflicts_with: [replica-interval-2012]
  checked: 2026-12-25

- id: shortest-interval-comes-closest
  en: >-
    If the RPO is less than 5 minutes, replicate every 30 seconds. Even if this does not meet the
    requirement, it comes closest to it.
  ja: 目標復旧時点 (RPO) が 5 分未満の場合は、30 秒間隔でレプリケートする。要件を満たせない場合でも、30 秒間隔が最も要件に近い。
  sources:
    - {id: replication-overview, section: Hyper-V Replica overview}
  strength: recommended
  certainty: judgement
  reasoning:
    en: An unplanned failover loses up to one interval, so the shortest interval loses least. It puts more load on the link and the disks.
    ja: 計画外フェールオーバーでは最大で 1 回分の間隔の更新が失われるため、間隔が短いほど損失は小さい。その分、回線とディスクの負荷は高くなる。
  values: {loss_s: 300}
  checked: 2026-12-22

- id: replica-loses-up-to-an-interval
  en: >-
    An unplanned failover loses all changes since the last completed transfer: up to one interval of 30 seconds, 5
    minutes or 15 minutes, and more if replication has fallen behind. The replica is never completely up to date.
  ja: 計画外フェールオーバーでは、最後に完了した転送より後の更新が失われる。データ損失は最大で間隔 1 回分 (30 秒、5 分、15 分のいずれか) であり、レプリケーションが遅れていると、さらに大きくなる。レプリカは、プライマリと完全には一致しない。
  sources:
    - {id: replication-overview, section: Hyper-V Replica overview}
    - {id: source-page, section: レプリカ(2012から) 詳細}
    - {id: team-blog-unplanned-failover, section: Characteristics}
  strength: optional
  certainty: stated
  values: {thirty_seconds_s: 30, five_minutes_s: 300, fifteen_minutes_s: 900}
  seed: [S17]
  checked: 2026-12-25
