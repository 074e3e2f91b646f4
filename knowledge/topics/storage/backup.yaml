# Guidance on backup of virtual machines and on checkpoints, which are none.
- id: host-backup-of-csv
  en: >-
    If a CSV holds several running VMs, back it up from the hosts. Check which CSV features the backup
    product supports. Depending on the product, snapshots are application-consistent and several VMs are backed up
    at once. Check also what it can restore, and to which node.
  ja: 複数の仮想マシンが稼働する CSV は、ホスト側からバックアップする。バックアップ製品が対応する CSV の機能を確認する。製品によっては、アプリケーション整合性のあるスナップショットの取得や、複数の仮想マシンの同時バックアップが可能である。復元できる対象と、復元先のノードも確認する。
  sources:
    - {id: manage-csvs, section: Backing up CSVs}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: change-tracking-from-2016
  en: >-
    From Windows Server 2016 on, backup products can back up VMs with Hyper-V's resilient change tracking
    (RCT), without VSS on the host. The older method with the VSS writer of the host is for small environments.
  ja: Windows Server 2016 以降では、バックアップ製品は、ホストの VSS を使用せず、Hyper-V の変更追跡 (RCT) を利用して仮想マシンをバックアップできる。ホストの VSS ライターを使用する従来の方式は、小規模な環境向けである。
  sources:
    - {id: hyper-v-backup-approaches, section: Hyper-V WMI Based Backup}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: implied
  checked: 2026-12-25

- id: csv-backup-redirects-2008r2
  en: >-
    On Windows Server 2008 R2, preparing a CSV for backup pins it to one node and disables direct I/O, so that the other
    nodes access it over the network. This does not happen on later releases.
  ja: Windows Server 2008 R2 では、CSV のバックアップの準備時に CSV が 1 つのノードに固定され、直接 I/O が無効になるため、ほかのノードはネットワーク経由でアクセスする。それ以降のバージョンでは、この制約はない。
  sources:
    - {id: prepare-shared-volume-for-backup, section: Introduction}
    - {id: manage-csvs, section: Backing up CSVs}
  applies: {host: "2008R2"}
  strength: optional
  certainty: implied
  checked: 2026-12-25

- id: redirected-backups-are-kept-short
  en: >-
    Where backup redirects a CSV, back up one CSV at a time outside busy hours, if possible with snapshots of the
    storage array.
  ja: バックアップ中に CSV の I/O がリダイレクトされる場合は、業務時間外に CSV を 1 つずつバックアップし、可能であればストレージ装置のスナップショットを使用する。
  sources:
    - {id: prepare-shared-volume-for-backup, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Redirected I/O is slower and loads the CSV network for as long as it lasts.
    ja: リダイレクトの間は I/O が遅くなり、CSV 用ネットワークにも負荷がかかるためである。
  checked: 2026-12-25

- id: server-backup-crash-consistent
  en: >-
    Windows Server Backup saves VMs on a CSV only crash-consistently and volume by volume. After a restore
    a VM is in the same state as after a power failure, and the backup logs an error event. This may not be enough
    for larger clusters.
  ja: Windows Server バックアップでは、CSV 上の仮想マシンをボリューム単位でしかバックアップできず、得られるのはクラッシュ整合性だけである。復元した仮想マシンは、電源断の直後と同じ状態になる。バックアップ時には、エラー イベントも記録される。大規模なクラスターには不十分な場合がある。
  sources:
    - {id: manage-csvs, section: Backing up CSVs}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: applications-need-consistent-backups
  en: >-
    Back up databases and domain controllers with application consistency: inside the guests, or with a product that
    supports CSV.
  ja: データベースやドメイン コントローラーは、ゲスト内でのバックアップか CSV に対応した製品により、アプリケーション整合性のある状態でバックアップする。
  sources:
    - {id: manage-csvs, section: Backing up CSVs}
  strength: recommended
  certainty: judgement
  reasoning:
    en: After a crash-consistent restore they have to repair their data, which may fail.
    ja: クラッシュ整合性のバックアップから復元するとデータの修復が必要になり、それに失敗するおそれがあるためである。
  checked: 2026-12-25

- id: server-backup-not-on-csv
  en: >-
    On Windows Server 2012 R2, Windows Server Backup does not support backing up Hyper-V VMs on CSVs.
  ja: Windows Server 2012 R2 の Windows Server バックアップは、CSV 上の Hyper-V 仮想マシンのバックアップに対応していない。
  sources:
    - {id: server-backup-of-machines, section: Back up the virtual machines by using Windows Server Backup}
  applies: {host: "2012R2"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: vss-on-file-server
  en: >-
    To back up VMs on an SMB 3 share from the hosts with application consistency, you need the File Share
    Shadow Copy Agent on the file server and a backup product that supports VSS for SMB File Shares.
  ja: SMB 3 ファイル共有上の仮想マシンを、ホスト側からアプリケーション整合性のある状態でバックアップするには、ファイル サーバーに File Share Shadow Copy Agent をインストールし、VSS for SMB File Shares に対応したバックアップ製品を使用する。
  sources:
    - {id: vss-for-smb-shares, section: Technical Overview}
  applies: {host: ">=2012"}
  strength: required
  certainty: implied
  checked: 2026-11-22

- id: checkpoints-are-no-backup
  en: >-
    A checkpoint does not replace a backup. Its files depend on the disks of the VM and are usually on the
    same volume, so if the volume is lost, both are lost.
  ja: チェックポイントは、バックアップの代わりにならない。チェックポイントのファイルは元のディスクに依存し、通常は同じボリュームにあるため、ボリュームの障害で両方が失われる。
  sources:
    - {id: using-checkpoints, section: Standard Checkpoints}
    - {id: bpa-avoid-checkpoints, section: Impact}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: backup-is-kept-apart-and-tested
  en: >-
    Back up to storage outside the cluster, keep one copy that the backup accounts cannot change, and test restores.
  ja: クラスター外のストレージにバックアップし、コピーの 1 つはバックアップ用のアカウントでも変更できないようにする。復元もテストする。
  sources:
    - {id: using-checkpoints, section: Standard Checkpoints}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A backup must survive the loss of the cluster and of its accounts, and only a restore proves it.
    ja: バックアップは、クラスターの喪失やアカウントの侵害の後にも残る必要があり、その有効性は復元でしか確認できないためである。
  checked: 2026-12-25

- id: high-availability-is-no-backup
  en: >-
    A cluster or a replica does not replace a backup: deleted, corrupted or maliciously encrypted data is replicated as
    well.
  ja: クラスターやレプリケーションは、バックアップの代わりにならない。誤って削除したデータ、破損したデータ、攻撃者に暗号化されたデータも、そのまま複製される。
  sources:
    - {id: manage-csvs, section: Backing up CSVs}
  reasoning:
    en: >-
      The nodes of a cluster share the same data, and replication repeats every write. Only a copy that was stored
      separately beforehand helps against an unwanted write.
    ja: クラスターのノードは同じデータを共有し、レプリケーションはすべての書き込みを反映する。誤った書き込みから復旧するには、その前に別に保存したデータが必要である。
  strength: recommended
  certainty: judgement
  checked: 2026-11-22

- id: standard-checkpoints-for-tests
  en: >-
    Before Windows Server 2016 there are only standard checkpoints, which save the state of a running VM.
    They are meant for development and test, not for production servers.
  ja: Windows Server 2016 より前のバージョンで使用できるのは、稼働中の仮想マシンの状態を保存する標準チェックポイントだけである。開発やテスト用の機能であり、本番環境のサーバーには適さない。
  sources:
    - {id: choose-checkpoints, section: Introduction}
    - {id: using-checkpoints, section: Standard Checkpoints}
  applies: {host: "<2016"}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: production-checkpoints-from-2016
  en: >-
    From Windows Server 2016 on, new VMs use production checkpoints by default. These use backup technology
    in the guest and are supported in production. You can set whether a standard checkpoint is taken if a production
    checkpoint fails.
  ja: Windows Server 2016 以降では、新しい仮想マシンの既定は運用チェックポイントである。ゲスト OS のバックアップ機能を使用し、本番環境でもサポートされる。運用チェックポイントを作成できないときに標準チェックポイントを作成するかどうかは、設定で選択できる。
  sources:
    - {id: choose-checkpoints, section: Introduction}
    - {id: using-checkpoints, section: Opening; Changing the Checkpoint Type}
  applies: {host: ">=2016"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: checkpoint-type-can-bar-standard-ones
  en: >-
    With `Set-VM -CheckpointType ProductionOnly`, no standard checkpoint is created if a production checkpoint fails.
  ja: '`Set-VM -CheckpointType ProductionOnly` を設定すると、運用チェックポイントの作成に失敗しても、標準チェックポイントは作成されない。'
  sources:
    - {id: using-checkpoints, section: Changing the Checkpoint Type}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: checkpoints-fill-the-volume
  en: >-
    Checkpoints can use up the free space of a volume, and all VMs on it may then be paused. Delete them
    from VMs in production.
  ja: チェックポイントによってボリュームの空き領域がなくなると、そのボリュームのすべての仮想マシンが一時停止することがある。本番環境の仮想マシンには、チェックポイントを残さない。
  sources:
    - {id: bpa-avoid-checkpoints, section: Impact}
    - {id: bpa-avoid-snapshots-2012, section: Impact}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: merging-a-checkpoint-needs-space
  en: >-
    Merging a checkpoint needs free space, ideally as much as the size of the disk.
  ja: チェックポイントの結合には空き領域が必要であり、ディスクと同じ容量があることが望ましい。
  sources:
    - {id: checkpoint-troubleshooting, section: Troubleshooting checklist}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: no-checkpoints-of-shared-disks
  en: >-
    Checkpoints are not supported for VMs with a shared VHDX, a pass-through disk or virtual Fibre Channel,
    so host-level backup that uses checkpoints cannot back them up. Use a different type of disk or a different backup
    method.
  ja: 共有 VHDX、パススルー ディスク、仮想ファイバー チャネルを使用する仮想マシンでは、チェックポイントはサポートされない。チェックポイントを利用するホスト側のバックアップも使用できないため、別の種類のディスクまたは別のバックアップ方法を選択する。
  sources:
    - {id: checkpoint-troubleshooting, section: "Pass-through, shared VHD, or synthetic fibre channel"}
  applies: {host: ">=2016"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: host-backup-sees-virtual-disks-only
  en: >-
    Host-level backup saves the configuration and the virtual hard disks of a VM. It does not include
    storage that the guest connects to itself over iSCSI, virtual Fibre Channel or SMB.
  ja: ホスト側のバックアップの対象は、仮想マシンの構成と仮想ハード ディスクである。ゲスト OS が iSCSI、仮想ファイバー チャネル、SMB で直接接続するストレージは含まれない。
  sources:
    - {id: hyper-v-backup-approaches, section: Introduction}
  strength: required
  certainty: implied
  checked: 2026-12-25

- id: vhd-set-backup-conditions
  en: >-
    To back up a guest cluster with a VHD Set from the host, the cluster service must run in all its guests, and the
    shared disks must be online and must not be CSVs of the guest cluster. All operating systems must be Windows Server
    2016 or later.
  ja: VHD セットを使用するゲスト クラスターをホスト側からバックアップするには、すべてのゲスト OS でクラスター サービスが稼働し、共有ディスクがオンラインである必要がある。共有ディスクをゲスト クラスターの CSV にすることはできない。OS はすべて Windows Server 2016 以降とする。
  sources:
    - {id: guest-cluster-backup-errors, section: Cause and resolution}
  applies: {host: ">=2016"}
  strength: required
  certainty: implied
  checked: 2026-12-25
