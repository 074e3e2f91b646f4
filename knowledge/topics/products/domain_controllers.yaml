# Guidance on domain controllers in virtual machines of the cluster that needs them, and on the machine that manages it.
- id: cluster-start-needs-a-controller-before-2012
  en: >-
    Before Windows Server 2012 a cluster cannot start without a domain controller. If all domain controllers are VMs on that cluster, neither can start after a power failure. Run at least one domain controller outside the
    cluster.
  ja: Windows Server 2012 より前のクラスターは、ドメイン コントローラーに接続できないと起動しない。すべてのドメイン コントローラーをそのクラスターの仮想マシンにすると、電源断による全停止の後、クラスターもドメイン コントローラーも起動できなくなる。少なくとも 1 台は、クラスターの外に置く必要がある。
  sources:
    - {id: clustering-and-directory-blog, section: Windows Server 2012}
  applies: {host: "<2012"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: cluster-starts-without-a-controller-from-2012
  en: >-
    From Windows Server 2012 on, a cluster can start, bring its CSVs online and start VMs without a domain
    controller, so domain controllers on the cluster can start too.
  ja: Windows Server 2012 以降のクラスターは、ドメイン コントローラーに接続できなくても起動し、CSV をオンラインにして仮想マシンを起動できる。そのため、クラスター上のドメイン コントローラーも起動できる。
  sources:
    - {id: clustering-and-directory-blog, section: "Windows Server 2012"}
    - {id: cluster-without-directory-2012, section: AD-less cluster bootstrapping}
  applies: {host: ">=2012"}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: controller-outside-the-platform
  en: >-
    If domain controllers run on a host cluster, Microsoft asks for at least two more outside it, on physical servers or
    on an independent virtualization platform. They have to stay online and reachable from the hosts, including through
    DNS.
  ja: >-
    ドメイン コントローラーをホスト クラスター上で稼働させる場合、Microsoft は、クラスター外の物理サーバーまたは独立した仮想化基盤にも 2 台以上を置くよう求めている。これらは常時稼働させ、DNS を含めてホストから接続できるようにする。
  sources:
    - {id: controllers-in-virtual-hosting, section: Things to consider when you host DC roles on clustered hosts}
    - {id: virtualized-domain-controllers, section: Avoid single points of failure}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: cluster-without-a-controller-is-not-guaranteed
  en: >-
    If the only domain controllers run on the hosts that are starting, authentication fails and the cluster may have to
    be recovered by hand.
  ja: >-
    起動中のホストにしかドメイン コントローラーがない場合は、認証に失敗し、クラスターを手動で復旧しなければならないことがある。
  sources:
    - {id: controllers-in-virtual-hosting, section: Things to consider when you host DC roles on clustered hosts}
    - {id: controllers-stopped-jp, section: 記事全体}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: unclustered-controllers-depend-on-the-nodes
  en: >-
    A domain controller that runs on a cluster node without being a clustered role still stops with that node, and the
    cluster does not restart it. Make it a clustered role, or keep another domain controller outside the cluster.
  ja: クラスターの役割として登録せずにノード上で稼働させるドメイン コントローラーは、そのノードとともに停止し、クラスターによる再起動の対象にもならない。クラスターの役割として登録するか、クラスターの外でもドメイン コントローラーを稼働させる。
  sources:
    - {id: controllers-in-virtual-hosting, section: Things to consider when you host DC roles on clustered hosts}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: >-
      Microsoft asks for domain controllers on a platform that is independent of the cluster. Leaving out the clustered
      role gives up the restart without gaining that independence.
    ja: Microsoft は、クラスターから独立した基盤にドメイン コントローラーを置くことを求めている。役割として登録しないだけでは独立した基盤にならず、自動の再起動も使用できない。
  checked: 2026-12-28

- id: controller-on-file-server-2012r2
  en: >-
    On Windows Server 2012 R2, if the disk of a domain controller is on a Scale-Out File Server and the hosts have no
    other domain controller for Kerberos tickets, the domain controller can lose access to its disk and stop when the
    ticket expires, by default after 10 hours.
  ja: Windows Server 2012 R2 では、スケールアウト ファイル サーバーにディスクを置いたドメイン コントローラーが、ホストの Kerberos 認証を行う唯一のドメイン コントローラーである場合に問題が起こる。Kerberos チケットの期限 (既定では 10 時間) が切れると、ディスクにアクセスできなくなり、ドメイン コントローラーが停止することがある。
  sources:
    - {id: controller-disk-on-sofs, section: Cause}
  applies: {host: "2012R2"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: controller-on-file-share-in-a-circle
  en: >-
    A domain controller whose disk is on an SMB share depends on itself: the hosts need Kerberos authentication to open
    the disk. Run another domain controller that is not stored there, so that the system can start after a power
    failure.
  ja: ディスクを SMB 共有に置いたドメイン コントローラーには、循環依存がある。ホストがそのディスクを開くときに、ドメイン コントローラーによる Kerberos 認証が必要なためである。電源断による全停止の後も起動できるよう、その共有に依存しない別のドメイン コントローラーを用意する。
  sources:
    - {id: controller-disk-on-sofs, section: Cause}
  reasoning:
    en: >-
      Microsoft describes this for Windows Server 2012 R2. Access to an SMB share is authenticated in the same way on
      all releases, so we expect the problem on others too. No text was found that says it has been fixed.
    ja: Microsoft の文書は、Windows Server 2012 R2 についてこの問題を説明している。SMB 共有の認証方式はどのバージョンでも同じであるため、ほかのバージョンでも起こりうると判断した。解消されたとする文書は見つかっていない。
  applies: {host: ">=2012"}
  strength: discouraged
  certainty: judgement
  checked: 2026-11-22

- id: controller-time-from-the-domain
  en: >-
    For virtual domain controllers Microsoft recommends turning off time synchronization with the host, so that they get
    their time from the domain hierarchy.
  ja: Microsoft は、ドメイン コントローラーの仮想マシンでは、ホストとの時刻の同期を無効にし、ドメイン階層から時刻を取得することを推奨している。
  sources:
    - {id: virtualized-domain-controllers, section: Time service and synchronization}
  applies: {product: {ad-domain-controller: any}}
  strength: recommended
  certainty: stated
  conflicts_with: [guest-chooses-its-clock-from-2016]
  checked: 2026-12-25

- id: forest-root-needs-a-source-clock
  en: >-
    The PDC emulator of the forest root is the time source of all domains, so it needs an accurate source itself.
  ja: >-
    フォレスト ルートの PDC エミュレーターは、すべてのドメインの時刻源となるため、それ自体に正確な時刻源が必要である。
  sources:
    - {id: time-accuracy-2016, section: Solid source clock; Domain and synchronizing time}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: guest-chooses-its-clock-from-2016
  en: >-
    Microsoft's page on the time service limits the advice to turn off time synchronization with the host to Windows
    Server 2012 R2 and earlier. From 2016 on, a domain-joined guest uses its most accurate time source and does not
    simply follow the host.
  ja: 時刻サービスに関する Microsoft の文書は、ホストとの時刻同期を無効にする推奨を、Windows Server 2012 R2 以前に限定している。2016 以降では、ドメインに参加したゲスト OS は、無条件にホストの時刻に合わせるのではなく、最も正確な時刻源を選択する。
  sources:
    - {id: time-accuracy-2016, section: Hyper-V}
  applies: {guest: ">=2016", product: {ad-domain-controller: any}}
  strength: optional
  certainty: stated
  conflicts_with: [controller-time-from-the-domain]
  checked: 2026-12-25

- id: directory-database-on-scsi-disk
  en: >-
    Put the database, logs and SYSVOL of a virtual domain controller on a separate disk on a virtual SCSI controller,
    not on a virtual IDE disk, so that directory writes are reliably stored.
  ja: 仮想ドメイン コントローラーのデータベース、ログ、SYSVOL は、仮想 IDE ディスクではなく、仮想 SCSI コントローラーに接続した専用のディスクに置くことを推奨する。ディレクトリへの書き込みを確実に保存するためである。
  sources:
    - {id: virtualized-domain-controllers, section: "Deployment recommendations; Storage and optimization"}
  applies: {product: {ad-domain-controller: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: controllers-are-backed-up-inside
  en: >-
    Checkpoints do not replace a backup of a domain controller, and Microsoft advises against them. Back up the system
    state inside the guest, for example with Windows Server Backup.
  ja: チェックポイントは、ドメイン コントローラーのバックアップの代わりにならず、Microsoft は使用しないよう推奨している。ゲスト OS 内で、Windows Server バックアップなどを使用してシステム状態をバックアップする。
  sources:
    - {id: virtualized-domain-controllers, section: "Operational restrictions for VM domain controllers; Backup and restore considerations"}
  applies: {product: {ad-domain-controller: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: checkpoints-roll-the-directory-back-before-2012
  en: >-
    A domain controller can detect that it was reverted to a checkpoint only if host and guest run Windows Server 2012
    or later. On earlier releases, applying a checkpoint causes a USN rollback, and the directory becomes inconsistent
    without notice.
  ja: ドメイン コントローラーがチェックポイントの適用を検出できるのは、ホストとゲスト OS がともに Windows Server 2012 以降の場合だけである。それより前のバージョンで適用すると、USN ロールバックが発生し、気付かないうちにディレクトリの整合性が失われる。
  sources:
    - {id: virtualized-domain-controllers, section: "Introduction; USN and USN rollback"}
  strength: forbidden
  certainty: stated
  values: {from_release: "2012"}
  checked: 2026-12-25

- id: site-links-can-notify-of-changes
  en: Change notification is enabled on an Active Directory site link through its options attribute.
  ja: Active Directory のサイト リンクの変更通知は、options 属性で有効にする。
  sources:
    - {id: set-site-link, section: Example 4}
  strength: optional
  certainty: stated
  checked: 2027-01-01

- id: cluster-runs-without-vmm
  en: >-
    A host cluster restarts VMs without Virtual Machine Manager (VMM). If VMM runs on the cluster that it
    manages, it is not available while its VM is down, so keep other management tools ready.
  ja: ホスト クラスターは、System Center Virtual Machine Manager (VMM) がなくても仮想マシンを再起動する。VMM を、管理対象のクラスター上の仮想マシンで稼働させる場合は、その停止中に使用できる別の管理ツールを用意しておく。
  sources:
    - {id: hyper-v-network-recommendations, section: Cluster traffic}
  reasoning:
    en: >-
      According to Microsoft's page, the cluster itself takes over the workload of a failed node; VMM is not needed for
      it. The advice for a VMM on its own cluster is our conclusion.
    ja: Microsoft の文書によれば、障害が発生したノードのワークロードはクラスター自身が引き継ぎ、VMM は必要ない。管理対象のクラスター上に VMM を置く場合の対応は、本書の判断である。
  strength: recommended
  certainty: judgement
  checked: 2026-11-22
