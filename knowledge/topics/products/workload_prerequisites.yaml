# Published prerequisites and known issues of guests, their products and their copies.

- id: linux-needs-static-mac-addresses
  en: >-
    Some versions of Linux lose their network configuration when a failover gives the VM a new MAC address,
    so clustered Linux VMs should have static ones.
  ja: >-
    Linux のバージョンによっては、フェールオーバーで MAC アドレスが変わるとネットワーク設定が失われるため、クラスター上の Linux 仮想マシンには静的 MAC アドレスを設定する。
  sources:
    - {id: linux-best-practices, section: Use static MAC addresses with failover clustering}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: linux-needs-its-secure-boot-template
  en: >-
    Secure Boot is on by default in generation 2 VMs. Linux needs the template Microsoft UEFI Certificate
    Authority.
  ja: >-
    第 2 世代の仮想マシンでは、セキュア ブートが既定で有効である。Linux には「Microsoft UEFI 証明機関」テンプレートが必要である。
  sources:
    - {id: generation-2-security, section: Secure Boot}
  applies: {host: ">=2016"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: virtual-fibre-channel-needs-npiv
  en: >-
    Virtual Fibre Channel needs N_Port ID Virtualization (NPIV) on the host bus adapters and in the SAN, adapter drivers
    that support it, and a maximum transfer size of at least 0.5 MB.
  ja: >-
    仮想ファイバー チャネルには、HBA と SAN の両方での NPIV (N_Port ID Virtualization)、対応する HBA ドライバー、0.5 MB 以上の最大転送サイズが必要である。
  sources:
    - {id: virtual-fibre-channel, section: Prerequisites}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: vhd-set-is-tested-before-production
  en: >-
    Microsoft advises checking a VHD Set for disk latency and other degradation before it goes into production.
  ja: >-
    Microsoft は、VHD セットを本番環境で使用する前に、ディスクの遅延などの悪影響がないかを評価するよう勧めている。
  sources:
    - {id: create-vhd-set, section: Introduction}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: availability-group-needs-matching-instances
  en: >-
    The instances of an availability group run on different nodes of one failover cluster, none a domain controller, and
    need the same version and collation, and an endpoint each. Its databases need the full recovery model and a full
    backup.
  ja: >-
    可用性グループの各インスタンスは、同じフェールオーバー クラスターの別々のノード (ドメイン コントローラーは不可) に置き、バージョンと照合順序をそろえ、エンドポイントを用意する。データベースには、完全復旧モデルと完全バックアップが必要である。
  sources:
    - {id: sql-group-prerequisites, section: Checklists for server instances and availability databases}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-copies-omit-logins-and-jobs
  en: >-
    Availability groups and log shipping copy databases, not the instance. Logins, linked servers and SQL Server Agent
    jobs have to be synchronized separately.
  ja: >-
    可用性グループとログ配布が複製するのはデータベースであり、インスタンスではない。ログイン、リンク サーバー、SQL Server エージェントのジョブは、別途同期する必要がある。
  sources:
    - {id: sql-business-continuity, section: Always On Availability Groups; Log Shipping}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: log-shipping-needs-a-logged-database
  en: >-
    Log shipping needs the full or bulk-logged recovery model, and a share from which the secondary reads the log
    backups. A monitor server can be added only when log shipping is set up.
  ja: >-
    ログ配布には、完全復旧モデルまたは一括ログ復旧モデルと、セカンダリがログのバックアップを読み取るための共有が必要である。監視サーバーは、ログ配布の構成時にしか追加できない。
  sources:
    - {id: configure-log-shipping, section: Prerequisites}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: fci-needs-matching-nodes
  en: >-
    A failover cluster instance needs identically configured nodes, a tempdb path that exists on each, and a cluster
    account that may create its computer object.
  ja: >-
    フェールオーバー クラスター インスタンスには、同一構成のノード、全ノードに存在する tempdb のパス、コンピューター オブジェクトを作成できるクラスターのアカウントが必要である。
  sources:
    - {id: sql-fci-prerequisites, section: Best Practices; Verify Your Hardware Solution}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-setup-needs-a-right-on-the-share
  en: >-
    To install SQL Server with its data on an SMB share, the setup account needs `SeSecurityPrivilege` on the file
    server. It and the service accounts, which must be domain accounts during setup, need full control of the folders.
    FILESTREAM is not supported there.
  ja: >-
    データを SMB 共有に置いて SQL Server をインストールするには、セットアップ用のアカウントに、ファイル サーバー上の `SeSecurityPrivilege` が必要である。このアカウントとサービス アカウント (セットアップ時はドメイン アカウントに限る) には、フォルダーのフル コントロールが必要である。SMB 共有では、FILESTREAM はサポートされない。
  sources:
    - {id: sql-on-smb, section: introduction; Security considerations}
    - {id: sql-fci-prerequisites, section: Verify Your Hardware Solution}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dag-needs-matching-members
  en: >-
    The members of a DAG need the same domain, operating system and number of networks, and a round trip of at most 500
    ms between them. A domain controller cannot be a member.
  ja: >-
    DAG のメンバーは、ドメイン、OS、ネットワークの数が同じで、相互の往復遅延が 500 ミリ秒以下でなければならない。ドメイン コントローラーはメンバーにできない。
  sources:
    - {id: exchange-plan-ha, section: "General, software and network requirements"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dfs-replication-needs-ntfs-and-one-forest
  en: >-
    DFS Replication needs servers in one forest and folders on NTFS, not on ReFS or a CSV. Restoring a member from a
    checkpoint or saved state breaks replication.
  ja: >-
    DFS レプリケーションでは、サーバーを同じフォレストに置き、フォルダーを ReFS や CSV ではなく NTFS に置く必要がある。チェックポイントや保存された状態からメンバーを復元すると、レプリケーションが失敗する。
  sources:
    - {id: dfs-replication-overview, section: Requirements; Interoperability with Azure virtual machines}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: dfs-replication-leaves-files-out
  en: >-
    DFS Replication does not replicate files encrypted with EFS, and deletes them from the other members. Outlook and
    Access files may be replicated only as archives. Between sites it needs port 135 and a dynamic or fixed RPC port.
  ja: >-
    DFS レプリケーションでは、EFS で暗号化されたファイルは複製されず、ほかのメンバーから削除される。Outlook と Access のファイルは、保管用の場合にだけ複製できる。サイト間では、ポート 135 と、動的または固定の RPC ポートが必要である。
  sources:
    - {id: dfs-replication-faq, section: Limitations and requirements}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dhcp-clients-reach-both-partners
  en: >-
    Clients must reach both partners of DHCP failover, directly or through a relay. If the partners update DNS, they
    must use the same credentials.
  ja: >-
    クライアントは、直接またはリレー経由で、DHCP フェールオーバーの両方のサーバーと通信できなければならない。DNS を更新する場合は、両方で同じ資格情報を使用する必要がある。
  sources:
    - {id: dhcp-failover, section: DHCP failover specifications; DHCP failover and DNS dynamic updates}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dhcp-partners-keep-time-and-addresses
  en: >-
    The partners of DHCP failover must keep their clocks within one minute of each other, and should have static IP
    addresses.
  ja: >-
    DHCP フェールオーバーの 2 台のサーバーは、時刻の差を 1 分以内に保つ必要がある。IP アドレスは静的に設定する。
  sources:
    - {id: dhcp-failover-requirements, section: Network; IP addresses}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: storage-replica-volumes-are-resized-with-care
  en: >-
    `New-Volume` may round sizes differently on two arrays, which keeps Storage Replica from pairing
    the volumes. A replicated volume can grow only after resizing is allowed, and cannot shrink. The
    initial replication needs free memory.
  ja: >-
    `New-Volume` はストレージ装置ごとにサイズを丸めることがあり、その場合は記憶域レプリカのペアを構成できない。複製中のボリュームは、サイズ変更を許可すれば拡張できるが、縮小はできない。初期同期には空きメモリが必要である。
  sources:
    - {id: storage-replica-known-issues, section: "New-Volume and differing storage; growing a replicated volume; event ID 4004"}
  applies: {host: ">=2016"}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: linux-disks-take-small-blocks
  en: >-
    Some Linux file systems fill a dynamically expanding VHDX although they are nearly empty. A block size of 1 MB
    reduces this.
  ja: Linux のファイル システムによっては、ほぼ空であっても、容量可変の VHDX の実容量を大きく消費する。ブロック サイズを 1 MB にすると軽減できる。
  sources:
    - {id: linux-best-practices, section: Tuning Linux File Systems on Dynamic VHDX Files}
  applies: {host: ">=2012"}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: linux-needs-integration-services
  en: >-
    Microsoft lists, for each Linux distribution and release, the features on Hyper-V and the known issues.
    Distributions with older kernels need Linux Integration Services (LIS) installed.
  ja: >-
    Microsoft は、Linux のディストリビューションとバージョンごとに、Hyper-V で使用できる機能と既知の問題を示している。カーネルが古いディストリビューションでは、Linux Integration Services (LIS) をインストールする必要がある。
  sources:
    - {id: supported-linux-guests, section: introduction}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: linux-takes-one-clock
  en: >-
    A Linux guest that gets its time both from the host and over NTP may keep inconsistent time. Turn off either the NTP
    daemon or the time synchronization integration service.
  ja: >-
    Linux のゲスト OS で、ホストとの時刻の同期と NTP を併用すると、時刻が安定しないことがある。NTP デーモンか、時刻の同期の統合サービスのどちらかを無効にする。
  sources:
    - {id: time-accuracy-2016, section: Allow Linux to use Hyper-V host time}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: availability-group-is-managed-in-sql-server
  en: >-
    Do not fail over an availability group or change its properties in Failover Cluster Manager: cluster and SQL Server
    may then disagree on its state. Use Transact-SQL or SQL Server Management Studio.
  ja: >-
    可用性グループのフェールオーバーやプロパティの変更を、フェールオーバー クラスター マネージャーで行ってはならない。クラスターと SQL Server の間で状態が食い違うおそれがある。Transact-SQL または SQL Server Management Studio を使用する。
  sources:
    - {id: sql-group-prerequisites, section: Restrictions (Availability Groups)}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: secondary-replica-is-no-backup
  en: >-
    The secondary databases of an availability group are not backups. The databases and their transaction logs still
    need regular backups.
  ja: >-
    可用性グループのセカンダリ データベースは、バックアップではない。データベースとトランザクション ログの定期的なバックアップは、引き続き必要である。
  sources:
    - {id: sql-availability-group-overview, section: introduction}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: applications-fit-the-availability-group
  en: >-
    Distributed transactions in an availability group need SQL Server 2016 or later and a group that is configured for
    them. Before Service Pack 2 of 2016, this is possible only when the group is created, and not between databases of
    one instance. Applications reach the current primary through the listener of the group.
  ja: >-
    可用性グループで分散トランザクションを使用するには、SQL Server 2016 以降と、グループでの有効化が必要である。2016 の Service Pack 2 より前では、グループの作成時にしか有効にできず、同じインスタンスのデータベース間では使用できない。アプリケーションは、リスナーを経由してプライマリに接続する。
  sources:
    - {id: sql-distributed-transactions, section: Prerequisites; Alter an availability group for distributed transactions}
    - {id: sql-business-continuity, section: Always On Availability Groups}
  strength: required
  certainty: stated
  checked: 2026-12-26

- id: older-sql-server-needs-a-service-pack
  en: >-
    SQL Server 2008 to 2016 are supported on Windows Server 2012 and later only from a certain service pack on, which
    Microsoft lists for each pair of releases.
  ja: >-
    SQL Server 2008 から 2016 が Windows Server 2012 以降でサポートされるのは、所定の Service Pack 以降に限られる。Microsoft は、バージョンの組み合わせごとに、必要な Service Pack を示している。
  sources:
    - {id: sql-server-in-windows, section: Summary}
  applies: {guest: ">=2012", product: {sql-server: "2008..2016"}}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: fci-setup-needs-dns-and-plain-disks
  en: >-
    Setup of a failover cluster instance fails if its name cannot be registered in DNS dynamically, or if the target
    disk is compressed or encrypted. Distributed transactions and Integration Services need the Distributed Transaction
    Coordinator (MSDTC).
  ja: >-
    フェールオーバー クラスター インスタンスのセットアップは、名前を DNS に動的に登録できない場合や、インストール先のディスクが圧縮または暗号化されている場合に失敗する。分散トランザクションと Integration Services には、分散トランザクション コーディネーター (MSDTC) が必要である。
  sources:
    - {id: sql-fci-prerequisites, section: Verify Your Hardware Solution; Configure Windows Server Failover Cluster; Install Microsoft Distributed Transaction Coordinator}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dag-networks-are-kept-apart
  en: >-
    A DAG has one MAPI network and may have replication networks, each in its own subnet and not routed to the others.
    Adapters for replication have no default gateway and no DNS servers, and are not registered in DNS. IPv4 is
    required.
  ja: >-
    DAG には MAPI ネットワークが 1 つあり、レプリケーション ネットワークを追加できる。各ネットワークは別のサブネットとし、相互にルーティングしない。レプリケーション用のアダプターには、既定のゲートウェイと DNS サーバーを設定せず、DNS にも登録しない。IPv4 は必須である。
  sources:
    - {id: exchange-plan-ha, section: Network requirements; Network adapter configuration for DAGs}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: dag-has-one-version-and-its-own-cluster
  en: >-
    All members of a DAG run the same version of Exchange, and its failover cluster must not be used for anything else.
  ja: >-
    DAG の全メンバーで Exchange のバージョンをそろえる。DAG のフェールオーバー クラスターは、ほかの用途に使用できない。
  sources:
    - {id: exchange-dags, section: introduction; Database availability group lifecycle}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: exchange-data-takes-its-own-disks
  en: >-
    Exchange data can be on fixed-size virtual hard disks, dynamically expanding VHDX, pass-through disks or iSCSI, and
    should be on other physical disks than the guest OS. NAS storage is not supported, except for fixed-size virtual
    hard disks on SMB 3.
  ja: >-
    Exchange のデータは、容量固定の仮想ハード ディスク、容量可変の VHDX、パススルー ディスク、iSCSI のいずれかに置き、ゲスト OS とは別の物理ディスクを使用する。NAS は、SMB 3 上の容量固定の仮想ハード ディスクを除き、サポート対象外である。
  sources:
    - {id: exchange-virtualization, section: Exchange storage requirements}
  applies: {product: {exchange: ">=2016"}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: host-of-a-controller-is-as-sensitive
  en: >-
    The administrators of a host with a writable domain controller are equal to domain administrators, and its virtual
    hard disks are as sensitive as the disks of a physical one. For sites that are hard to secure, Microsoft recommends
    read-only domain controllers.
  ja: >-
    書き込み可能なドメイン コントローラーが稼働するホストの管理者は、ドメイン管理者と同等である。その仮想ハード ディスクも、物理サーバーのディスクと同様に保護する必要がある。物理的な保護が難しい拠点には、読み取り専用ドメイン コントローラーが推奨される。
  sources:
    - {id: virtualized-domain-controllers, section: Security considerations; Security boundaries for host and guest configurations}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: controller-is-not-copied-or-left-off
  en: >-
    Do not copy or export a virtual domain controller, give it differencing disks, or leave it paused, saved or off for
    longer than the tombstone lifetime. Fixed-size disks are recommended, on storage whose write cache is protected or
    off.
  ja: >-
    仮想ドメイン コントローラーは、コピーやエクスポートを行わず、差分ディスクを使用せず、廃棄 (Tombstone) の有効期間を超えて一時停止、保存、停止したままにしない。ディスクは容量固定とし、書き込みキャッシュが保護されているか無効であるストレージに置くことが推奨される。
  sources:
    - {id: virtualized-domain-controllers, section: Storage and optimization; Operational restrictions for VM domain controllers}
  strength: recommended
  certainty: stated
  checked: 2026-12-25
