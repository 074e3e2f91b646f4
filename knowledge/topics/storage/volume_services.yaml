# Guidance on what runs on the volumes of virtual machines: antivirus software, deduplication, encryption; and their size.
- id: antivirus-exclusions
  en: >-
    Exclude the files, folders and processes of VMs from real-time virus scanning on the hosts, including
    C:\ClusterStorage if you use Cluster Shared Volumes (CSVs). Otherwise VMs may fail to start or
    disappear from the list. Microsoft Defender may set these exclusions automatically.
  ja: ホストのウイルス対策ソフトのリアルタイム スキャンから、仮想マシンのファイル、フォルダー、プロセスを除外する。CSV を使用する場合は C:\ClusterStorage も除外する。除外しないと、仮想マシンを起動できない、一覧に表示されないなどの問題が起こることがある。Microsoft Defender では、自動的に除外される場合がある。
  sources:
    - {id: antivirus-on-hosts, section: Summary and Configurations}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: dedup-on-csv-from-2012r2
  en: >-
    Data Deduplication on a CSV needs Windows Server 2012 R2 or later; on Windows Server 2012 it cannot be enabled.
  ja: Windows Server 2012 R2 以降では、CSV でデータ重複除去を使用できる。Windows Server 2012 の CSV では有効にできない。
  sources:
    - {id: failover-cluster-csvs, section: Storage and disk configuration requirements}
    - {id: scale-out-file-server, section: When to use Scale-Out File Server}
  strength: required
  certainty: stated
  values: {from_release: "2012R2"}
  checked: 2026-12-25

- id: dedup-vdi-only-2012r2
  en: >-
    On Windows Server 2012 R2, the disks of running VMs can be deduplicated only for VDI, on CSVs of a
    Scale-Out File Server that the Hyper-V hosts access over the network.
  ja: Windows Server 2012 R2 では、稼働中の仮想マシンのディスクの重複除去は VDI に限られる。対象は、Hyper-V ホストがネットワーク経由で接続するスケールアウト ファイル サーバーの CSV である。
  sources:
    - {id: deduplication-2012r2, section: Data deduplication for remote storage of VDI workloads}
    - {id: scale-out-file-server, section: When to use Scale-Out File Server}
  applies: {host: "2012R2"}
  strength: required
  certainty: stated
  checked: 2026-11-22

- id: dedup-suits-vdi-from-2016
  en: >-
    From Windows Server 2016 on, VDI is a recommended workload for Data Deduplication. The usage type Hyper-V is
    optimized for it.
  ja: Windows Server 2016 以降では、VDI はデータ重複除去の推奨ワークロードである。使用法の種類「Hyper-V」が VDI 向けに最適化されている。
  sources:
    - {id: enable-deduplication, section: Determine which workloads are candidates for Data Deduplication}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: dedup-of-servers-to-be-evaluated
  en: >-
    From Windows Server 2016 on, general-purpose Hyper-V hosts, SQL Server and line-of-business servers can be
    deduplicated, but this does not always pay off. Data integrity is supported; test the performance first, especially
    on hard disks.
  ja: Windows Server 2016 以降では、汎用の Hyper-V ホスト、SQL Server、業務サーバーのデータも重複除去できるが、必ずしも適しているとは限らない。データの整合性はサポートされるが、性能は事前に検証する。HDD では特に注意する。
  sources:
    - {id: enable-deduplication, section: Determine which workloads are candidates for Data Deduplication; FAQ}
  applies: {host: ">=2016"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: dedup-on-refs-from-2019
  en: >-
    Data Deduplication on ReFS needs Windows Server 2019 or later (Long-Term Servicing Channel). On Windows Server 2016
    it needs NTFS, even with Storage Spaces Direct.
  ja: ReFS のボリュームでデータ重複除去を使用するには、Windows Server 2019 以降 (長期サービス チャネル) が必要である。Windows Server 2016 では、S2D でも NTFS を使用する必要がある。
  sources:
    - {id: refs-overview, section: Functionality}
    - {id: deduplication-interoperability, section: ReFS; Failover Clusters}
  strength: required
  certainty: stated
  values: {from_release: "2019"}
  checked: 2026-12-25

- id: bitlocker-protects-the-drives-of-a-host
  en: >-
    BitLocker is the means to protect the drives on which a Hyper-V host keeps its VMs.
  ja: Hyper-V ホストが仮想マシンを格納するドライブは、BitLocker で保護する。
  sources:
    - {id: plan-hyper-v-security, section: Secure the Hyper-V host}
  strength: recommended
  certainty: stated
  checked: 2026-12-30

- id: bitlocker-on-csv-from-2012
  en: >-
    From Windows Server 2012 on, CSVs can be encrypted with BitLocker.
  ja: Windows Server 2012 以降では、CSV を BitLocker で暗号化できる。
  sources:
    - {id: csv-guide-2012, section: Introduction}
    - {id: bitlocker-with-csvs, section: Use BitLocker with Cluster Shared Volumes}
  strength: required
  certainty: stated
  values: {from_release: "2012"}
  checked: 2026-12-25

- id: bitlocker-is-enabled-in-maintenance-mode
  en: >-
    Install BitLocker on every node. Encrypt a volume before adding it to the cluster, or later in maintenance mode,
    which stops the VMs on it. Keep the recovery password in a secure place away from the computer.
  ja: 全ノードに BitLocker をインストールする。ボリュームは、クラスターに追加する前に暗号化するか、追加後にメンテナンス モードで暗号化する。後者の場合、ボリューム上の仮想マシンは停止する。回復パスワードは、別の安全な場所に保管する。
  sources:
    - {id: bitlocker-with-csvs, section: Use BitLocker with Cluster Shared Volumes; Encrypt using a recovery key}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: bitlocker-protector-in-ad
  en: >-
    Before Windows Server 2022, an encrypted CSV can be unlocked only through the cluster name object in Active
    Directory; no other key protector is supported. This needs a domain, and the disk does not come online while no
    domain controller is available.
  ja: Windows Server 2022 より前のバージョンでは、暗号化した CSV のロック解除に使用できるキー保護機能は、Active Directory のクラスター名オブジェクトによるものだけである。ドメインが必要であり、ドメイン コントローラーに接続できない間は、ディスクがオンラインにならない。
  sources:
    - {id: bitlocker-with-csvs, section: New functionality}
  applies: {host: "2012..2019"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: bitlocker-own-key-from-2022
  en: >-
    From Windows Server 2022 on, the cluster can keep the key of an encrypted CSV in its own database, without Active
    Directory. In that case, encrypt the system volumes of all nodes as well.
  ja: Windows Server 2022 以降では、暗号化した CSV の鍵をクラスター データベースに保持でき、Active Directory は不要である。この場合は、全ノードのシステム ボリュームも暗号化することを推奨する。
  sources:
    - {id: bitlocker-with-csvs, section: New functionality}
  applies: {host: ">=2022"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: csv-capacity-sum
  en: >-
    Size each CSV for the full size of its virtual disks, the memory of VMs whose state is saved, the merge
    of the largest checkpoint, the logs of Hyper-V Replica, and 20 % of free space. Checkpoint and logs each hold the
    changes of 3 days.
  ja: CSV の容量は、仮想ハード ディスクの最大サイズ、状態を保存する仮想マシンのメモリ、最大のチェックポイントの結合に必要な領域、Hyper-V レプリカのログの合計に、20 % の空き領域を加えて見積もる。チェックポイントとログは、それぞれ 3 日分の変更量とする。
  sources:
    - {id: dynamic-disk-space-rule, section: Impact and Resolution}
    - {id: checkpoint-troubleshooting, section: Troubleshooting checklist}
  reasoning:
    en: >-
      Each item is documented as something that grows on the volume. Adding them up and keeping 20 %
      free is our rule of thumb, which leaves time to react between the first warning and a full
      volume. A forgotten checkpoint or a failed WAN link may last a long weekend. The design can
      specify its own reserve instead.
    ja: 各項目がボリューム上で増大することは、文書で確認できる。合計の方法と 20 % の空き領域は、警告が出てから空き領域がなくなるまでに対処できるようにするための本書の目安である。チェックポイントの消し忘れや回線の障害は、連休の間続くことがある。自社の基準がある場合は、その値を設計に指定できる。
  strength: recommended
  certainty: judgement
  values: {percent: 20, days: 3}
  checked: 2026-11-22
