# Guidance on setting up Hyper-V Replica: hosts and releases of both ends, certificates, brokers, first copy, watching it.
- id: replica-certificate-requirements
  en: >-
    Each sending and receiving host needs an unexpired certificate for client and server authentication, with its
    private key and a valid root. Its common or alternative name is the FQDN of the host. Each node of a cluster also
    needs one with the FQDN of the Hyper-V Replica Broker.
  ja: 送信側と受信側の各ホストには、クライアント認証とサーバー認証に使用できる有効期限内の証明書が必要である。秘密キーを含み、有効なルート証明書につながるものとする。共通名または別名は、ホストの FQDN とする。クラスターの各ノードには、Hyper-V レプリカ ブローカーの FQDN の証明書も必要である。
  sources:
    - {id: replica-on-single-host, section: Prerequisites}
    - {id: team-blog-replica-certificates, section: "Primary and replica server certificate requirements"}
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: enable-vmreplication-2012, section: CertificateThumbprint}
    - {id: altaro-planning-replica, section: Hyper-V Replica Prerequisites}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-checks-certificate-revocation
  en: >-
    By default Hyper-V Replica checks whether a certificate has been revoked. The check fails if the distribution point
    of the revocation list cannot be reached, or with self-signed certificates.
  ja: Hyper-V レプリカは、既定で証明書の失効を確認する。失効リスト (CRL) の配布ポイントに接続できない場合や、自己署名証明書を使用する場合は、この確認に失敗する。
  sources:
    - {id: replica-registry-settings, section: DisableCertRevocationCheck}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: https-inspection-breaks-replication
  en: >-
    Replication with certificates fails behind a proxy that decrypts and inspects HTTPS, because the primary and replica
    server authenticate each other. Microsoft's Virtualization team had to turn the inspection off.
  ja: HTTPS の通信を復号して検査するプロキシを経由すると、証明書ベースの認証によるレプリケーションは失敗する。プライマリ サーバーとレプリカ サーバーが相互に認証するためである。Microsoft の仮想化チームの事例では、検査を無効にして解決した。
  sources:
    - {id: team-blog-replica-proxies, section: Hyper-V Replica Errors}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: certificates-recommended-for-replication
  en: >-
    The Best Practices Analyzer recommends certificates for replication, because traffic with Kerberos is not encrypted.
    You can ignore this if the traffic is encrypted in another way.
  ja: ベスト プラクティス アナライザーは、レプリケーションに証明書ベースの認証を推奨している。Kerberos 認証では通信が暗号化されないためである。ほかの方法で暗号化している場合は、従わなくてもよい。
  sources:
    - {id: bpa-replica-certificates, section: Impact and Resolution}
    - {id: deploy-replica-2012, section: Before you start}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: replica-broker-needs-name-and-address
  en: >-
    The Hyper-V Replica Broker needs a NetBIOS name of up to 15 characters that is unique in the domain, an IP address
    in the management network (static or DHCP), and a computer object in Active Directory.
  ja: Hyper-V レプリカ ブローカーには、ドメイン内で一意な 15 文字以内の NetBIOS 名と、管理用ネットワークの IP アドレス (固定または DHCP) が必要である。Active Directory のコンピューター オブジェクトも必要である。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: replica-on-failover-cluster, section: Enable the Hyper-V Replica Broker role}
  strength: required
  certainty: stated
  values: {characters: 15}
  checked: 2026-12-25

- id: replication-is-addressed-to-the-broker
  en: >-
    When replication to a cluster is enabled, the name of its Hyper-V Replica Broker is entered as the replica server.
  ja: クラスターへのレプリケーションを有効にするときは、レプリカ サーバーとして、そのクラスターの Hyper-V レプリカ ブローカーの名前を指定する。
  sources:
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-broker-needs-its-spns
  en: >-
    The service principal names (SPNs) of the Hyper-V Replica Broker must be registered; otherwise Kerberos
    authentication can fail.
  ja: Hyper-V レプリカ ブローカーのサービス プリンシパル名 (SPN) が正しく登録されていないと、Kerberos 認証に失敗することがある。
  sources:
    - {id: replica-troubleshooting, section: "Cause 1: Network and authentication issues"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-broker-hands-its-settings-on
  en: >-
    On a cluster, replication is set up once, at the Hyper-V Replica Broker, which applies the settings to every node.
    At the other side, specify the broker as the primary server, not the nodes, so that VMs can move
    between the nodes.
  ja: クラスターでは、レプリケーションの設定は Hyper-V レプリカ ブローカーで 1 回だけ行い、ブローカーが全ノードに反映する。相手側では、各ノードではなくブローカーをプライマリ サーバーとして許可する。これにより、仮想マシンはノード間を移動できる。
  sources:
    - {id: team-blog-broker, section: "Unified view; Provide centralized management of the replication settings"}
    - {id: replica-on-failover-cluster, section: Enable the Hyper-V Replica Broker role}
    - {id: team-blog-replica-nat, section: How to redirect traffic with a NAT}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-broker-without-a-domain-unstated
  en: >-
    In the published steps, the Hyper-V Replica Broker has a computer object in Active Directory. No text was found that
    says whether, or how, a cluster of workgroup hosts can have a broker.
  ja: 公開されている手順では、Hyper-V レプリカ ブローカーに Active Directory のコンピューター オブジェクトが必要である。ワークグループ クラスターでブローカーを構成できるかどうかを説明した文書は、見つかっていない。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
  strength: discouraged
  certainty: unconfirmed
  checked: 2026-12-25

- id: replica-broker-names-the-node
  en: >-
    The Hyper-V Replica Broker only tells which node holds the replica; the traffic then goes directly to that node. The
    other side must therefore be able to resolve and reach every node. Behind a NAT each node needs its own IP address
    or port.
  ja: Hyper-V レプリカ ブローカーは、レプリカのあるノードを通知するだけであり、レプリケーションの通信は、そのノードと直接行われる。そのため、相手側から、全ノードの名前解決と通信ができる必要がある。NAT を経由する場合は、ノードごとに別の IP アドレスまたはポートが必要である。
  sources:
    - {id: team-blog-replica-nat, section: How to redirect traffic with a NAT}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-server-names-its-primaries
  en: >-
    `New-VMReplicationAuthorizationEntry` allows specified primary servers, by FQDN or wildcard, to replicate to a
    replica server, and sets the storage location of their replicas.
  ja: "`New-VMReplicationAuthorizationEntry` で、レプリケーションを許可するプライマリ サーバーを FQDN またはワイルドカードで指定し、レプリカの保存先を設定する。"
  sources:
    - {id: new-vmreplicationauthorizationentry, section: Description; Parameters}
    - {id: bpa-replica-primary-servers, section: Issue and Resolution}
    - {id: learn-plan-replica, section: Hyper-V Replica security considerations}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: replicas-land-on-one-volume
  en: >-
    New replicas are stored on a single default volume. Move their storage to other volumes before this one runs out of
    space or performance.
  ja: レプリカは、最初は既定の 1 つのボリュームに保存される。容量や性能が不足する前に、レプリカの記憶域を別のボリュームへ移動する。
  sources:
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
    - {id: replica-on-failover-cluster, section: Prerequisites}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: replica-host-is-enabled
  en: >-
    A single host becomes a replica server in its replication configuration, or with `Set-VMReplicationServer`.
  ja: スタンドアロン ホストは、[レプリケーションの構成] または `Set-VMReplicationServer` で、レプリカ サーバーとして有効にする。
  sources:
    - {id: replica-on-single-host, section: Enable Hyper-V Replica}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-cluster-is-enabled
  en: >-
    A cluster becomes a replica server in the replication settings of its broker. All nodes need access to the location
    of the replicas, such as a CSV.
  ja: クラスターは、ブローカーの [レプリケーションの設定] で、レプリカ サーバーとして有効にする。レプリカの保存先は、CSV など、全ノードからアクセスできる場所とする。
  sources:
    - {id: replica-on-failover-cluster, section: Enable the Hyper-V Replica Broker role}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-setup-needs-administrators
  en: >-
    Enabling Hyper-V Replica needs an account with administrative rights at both the primary and the replica side.
  ja: Hyper-V レプリカを有効にするには、プライマリ側とレプリカ側の両方で管理者権限を持つアカウントが必要である。
  sources:
    - {id: replica-on-failover-cluster, section: Prerequisites}
    - {id: replica-on-single-host, section: Prerequisites}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replica-between-standalone-hosts
  en: >-
    Replication between two standalone hosts is usually not recommended outside test and development: it prepares for
    disasters but does not provide high availability.
  ja: スタンドアロン ホスト間のレプリケーションは、テストや開発の環境を除き、通常は推奨されない。災害対策にはなるが、高可用性は確保できないためである。
  sources:
    - {id: learn-plan-replica, section: Hyper-V Replica host scenarios}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: replica-host-runs-the-machine-version
  en: >-
    A VM runs only on hosts that support its configuration version: 5.0 on Windows Server 2012 R2, 5.0 to
    8.0 on 2016, 5.0 to 9.0 on 2019, 8.0 to 10.0 on 2022, 8.0 to 12.0 on 2025. New ones get the latest version of their
    host; if the replica host is older, create them with a version it supports.
  ja: 仮想マシンは、構成バージョンに対応したホストでだけ稼働する。Windows Server 2012 R2 は 5.0、2016 は 5.0～8.0、2019 は 5.0～9.0、2022 は 8.0～10.0、2025 は 8.0～12.0 に対応する。新しい仮想マシンはホストの最新の構成バージョンになるため、レプリカ側のホストが古い場合は、そのホストが対応する構成バージョンで作成する。
  sources:
    - {id: virtual-machine-versions, section: Supported VM configuration versions for long-term servicing hosts}
  values: {latest_on_2012r2: 5, latest_on_2016: 8, latest_on_2019: 9, latest_on_2022: 10, latest_on_2025: 12}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: no-machine-version-for-2012r2-and-2022
  en: >-
    Windows Server 2012 R2 supports only configuration version 5.0, and Windows Server 2022 and later only 8.0 and
    higher. No VM runs on both 2012 R2 and 2022 or later, so a replica could not be started.
  ja: Windows Server 2012 R2 が対応する構成バージョンは 5.0 だけであり、Windows Server 2022 以降は 8.0 以上だけである。2012 R2 と 2022 以降の両方で稼働できる仮想マシンはないため、レプリケートしてもレプリカを起動できない。
  sources:
    - {id: virtual-machine-versions, section: Supported VM configuration versions for long-term servicing hosts}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: replica-from-2012-to-2012r2
  en: >-
    Hyper-V Replica works from hosts with Windows Server 2012 to hosts with 2012 R2. The two sites can therefore be
    upgraded at different times without a new initial replication.
  ja: Hyper-V レプリカは、Windows Server 2012 のホストから 2012 R2 のホストへのレプリケーションに対応している。そのため、初期レプリケーションをやり直さずに、サイトごとに別の時期にアップグレードできる。
  sources:
    - {id: team-blog-2012r2, section: Seamless upgrade}
    - {id: team-blog-replica-upgrade, section: Upgrading to Windows Server 2012 R2}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: replica-with-2012-unstated
  en: >-
    For Windows Server 2012 Microsoft describes only replication to 2012 R2. No text was found on replication from 2012
    R2 to 2012, or between 2012 and releases from 2016 on. According to a third party, it does not work from 2012 R2 to
    2012.
  ja: Windows Server 2012 について Microsoft が説明しているのは、2012 R2 へのレプリケーションだけである。2012 R2 から 2012 への逆方向や、2012 と 2016 以降の間については、記述が見つかっていない。第三者の情報によれば、2012 R2 から 2012 へはレプリケートできない。
  sources:
    - {id: team-blog-2012r2, section: Seamless upgrade}
    - {id: altaro-planning-replica, section: Hyper-V Replica Prerequisites}
  strength: discouraged
  certainty: unconfirmed
  checked: 2026-11-23

- id: initial-replication-ways
  en: >-
    Initial replication can use the network (at once or scheduled within 7 days), external media, or a VM
    that has been restored on the replica server.
  ja: 初期レプリケーションには、ネットワーク経由 (即時または 7 日以内の日時を指定)、外部メディア、レプリカ サーバーに復元した仮想マシンの利用の 3 つの方法がある。
  sources:
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
    - {id: team-blog-initial-replication, section: Choosing an existing virtual machine; Working with clusters}
    - {id: set-up-replica, section: Deployment prerequisites}
  strength: optional
  certainty: stated
  values: {days_ahead: 7}
  checked: 2026-12-25

- id: page-file-disk-may-stay-out
  en: >-
    Disks whose content is not needed after a failover, such as a disk for the page file, can be excluded from
    replication. The replica then has no such disk, and anything else that uses that drive fails until a disk is added
    there.
  ja: ページ ファイル専用のディスクなど、フェールオーバー後に内容が不要なディスクは、レプリケーションの対象から除外できる。レプリカには、除外したディスクが存在しない。そのドライブを使用するほかのアプリケーションがある場合は、ディスクを追加するまで動作しない。
  sources:
    - {id: team-blog-excluding-disks, section: "Why exclude disks?; Impact of disk exclusion; Ensuring a successful failover"}
    - {id: replication-overview, section: Plan for Hyper-V Replica}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: disks-of-an-application-keep-their-write-order
  en: >-
    If an application stores data across several virtual disks, `EnableWriteOrderPreservationAcrossDisks` replicates
    them all to the same point in time.
  ja: アプリケーションが複数の仮想ハード ディスクにデータを保存する場合は、`EnableWriteOrderPreservationAcrossDisks` を指定すると、すべてのディスクが同じ時点の状態でレプリケートされる。
  sources:
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: replication-log-grows-beside-the-disk
  en: >-
    If the link is down, the logs that track the changes of the primary grow. When they exceed 50 % of the size of its
    disks, replication stops and resynchronization is needed.
  ja: 回線の切断中は、プライマリの変更を記録するログが増え続ける。ディスクの合計容量の 50 % を超えると、レプリケーションが停止し、再同期が必要になる。
  sources:
    - {id: team-blog-resynchronization, section: "When does resynchronization happen?"}
  strength: required
  certainty: stated
  values: {percent: 50}
  checked: 2026-12-25

- id: replication-logs-share-the-volume
  en: >-
    Changes are stored in log files (.hrl) in the same location as the virtual disks of the primary.
  ja: 変更内容は、プライマリの仮想ハード ディスクと同じ場所にあるログ ファイル (.hrl) に記録される。
  sources:
    - {id: replication-overview, section: How Hyper-V Replica works}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: replication-needs-bandwidth-for-the-changes
  en: >-
    The link must be able to transfer the changes of all replicated VMs within one interval, including
    peaks such as defragmentation or database maintenance. Compression, which is on by default, reduces the amount;
    measure it.
  ja: 回線には、レプリケートする全仮想マシンの間隔 1 回分の変更を、次の間隔のうちに転送できる帯域幅が必要である。デフラグやデータベースの保守によるピークも考慮する。既定で有効な圧縮により転送量は減るため、実測して確認する。
  sources:
    - {id: replication-overview, section: Plan for Hyper-V Replica}
    - {id: team-blog-replica-log-files, section: Large log files}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft asks for enough bandwidth for the RPO and the rate of change, but gives no formula.
      If transferring the changes of one interval takes longer than the interval, the backlog keeps
      growing.
    ja: Microsoft は、RPO と変更量に見合う帯域幅を求めているが、計算式は示していない。間隔 1 回分の変更の転送に、間隔より長い時間がかかると、未転送の変更が増え続ける。
  checked: 2026-11-23

- id: replica-capacity-planner-2012
  en: >-
    For Windows Server 2012 and 2012 R2 there is the Capacity Planner for Hyper-V Replica. It measures the actual
    workload and reports on network, storage and servers, including for extended replication.
  ja: >-
    Windows Server 2012 と 2012 R2 には、Hyper-V レプリカの Capacity Planner がある。実際のワークロードを測定し、ネットワーク、ストレージ、サーバーについてのレポートを作成する。拡張レプリケーションにも対応している。
  sources:
    - {id: team-blog-replica-capacity, section: "What's new"}
  applies: {host: "2012..2012R2"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: replication-health-is-watched
  en: >-
    Replication health is Normal, Warning or Critical. With Warning replication lags behind, with Critical it has
    stopped, so data loss may exceed the plan. `Measure-VMReplication` shows the health and the time of the last
    synchronization.
  ja: レプリケーションの正常性は、「正常」「警告」「重大」のいずれかである。「警告」ではレプリケーションが遅れ、「重大」では停止しているため、データ損失が想定を超えるおそれがある。正常性と最終同期時刻は `Measure-VMReplication` で確認できる。
  sources:
    - {id: replicate-virtual-machine, section: Monitor replication progress}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replication-needs-alerts
  en: >-
    Set alerts for replication that is unhealthy, lags behind or piles up logs.
  ja: レプリケーションの正常性の低下、遅延、ログの蓄積は、担当者に通知されるように設定する。
  sources:
    - {id: replicate-virtual-machine, section: Monitor replication progress}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The primary keeps running when replication stops, so nobody notices until the replica is needed.
    ja: レプリケーションが停止してもプライマリは稼働を続けるため、レプリカが必要になるまで誰も気付かない。
  checked: 2026-12-25

- id: machine-settings-are-not-replicated
  en: >-
    Later changes to the memory, processors or network adapters of a VM are not replicated. Make them on
    the replica by hand, or remove replication and set it up again.
  ja: レプリケーションの開始後に変更したメモリ、プロセッサ、ネットワーク アダプターの設定は、レプリカに反映されない。レプリカ側でも手動で変更するか、レプリケーションを削除して設定し直す。
  sources:
    - {id: replicate-virtual-machine, section: Replicate a virtual machine}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: replicated-disks-are-resized-at-both-ends
  en: >-
    From Windows Server 2012 R2 on, a replicated disk can be resized while the VM is running, but this
    changes only the disk of the primary. Resize the disk of the replica too before the guest uses the new space, or
    replication fails.
  ja: Windows Server 2012 R2 以降では、仮想マシンの稼働中に、レプリケート中のディスクのサイズを変更できる。ただし、変更されるのはプライマリ側だけである。ゲスト OS が増えた領域を使用する前に、レプリカ側のディスクのサイズも変更しないと、レプリケーションが失敗する。
  sources:
    - {id: team-blog-online-resize, section: Making it happen}
  applies: {host: ">=2012R2"}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: resizing-on-2012-takes-a-resynchronization
  en: >-
    On Windows Server 2012 a disk can be resized only while the VM is off. Resynchronization is then
    needed, and the additional recovery points are lost.
  ja: Windows Server 2012 では、ディスクのサイズ変更に仮想マシンの停止が必要である。変更後は再同期が必要になり、追加の回復ポイントは失われる。
  sources:
    - {id: team-blog-online-resize, section: Works better with Hyper-V Replica}
  applies: {host: "2012"}
  strength: optional
  certainty: stated
  checked: 2026-12-25
