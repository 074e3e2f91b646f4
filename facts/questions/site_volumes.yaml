# The volumes of a site's machines: backup, file system, deduplication, encryption.
- id: machine_backup
  states: backup
  kind: word
  change: settings
  words:
    from-host: {en: "From the hosts, by a backup product", ja: ホスト側のバックアップ製品}
    server-backup: {en: "From the hosts, by Windows Server Backup", ja: ホスト側の Windows Server バックアップ}
    in-guests: {en: Inside the guests, ja: ゲスト OS 内}
    checkpoints: {en: By checkpoints only, ja: チェックポイントのみ}
    none: {en: Not at all, ja: バックアップなし}
  default: from-host
  label: {en: "Backup of the VMs", ja: "仮想マシンのバックアップ"}
  title: {en: "How are the VMs backed up?", ja: "仮想マシンはどのようにバックアップしますか"}
  help:
    en: "Backup from the hosts saves whole VMs; backup inside the guests saves systems and applications as on physical servers. A checkpoint is a saved state to which a VM can return, called a snapshot in vSphere."
    ja: "ホストからのバックアップでは、仮想マシン全体を保存します。ゲスト OS 内のバックアップでは、物理サーバーと同じように OS やアプリケーションを保存します。チェックポイントは、仮想マシンを特定の時点に戻すための機能で、vSphere のスナップショットにあたります。"
- id: wishes.csv_file_system
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: No preference, ja: 希望なし}
    ntfs: {en: NTFS, ja: NTFS}
    refs: {en: ReFS, ja: ReFS}
  default: none
  ask_when: &on_csv
    - {shared_storage.fc-san: ["yes"]}
    - {shared_storage.iscsi: ["yes"]}
    - {shared_storage.shared-sas: ["yes"]}
    - {shared_storage.virtual-san: ["yes"]}
    - {shared_storage.s2d: ["yes"]}
  label: {en: "Preferred file system of the CSVs", ja: "希望する CSV のファイル システム"}
  title: {en: "Preference: file system of the CSVs", ja: "希望: CSV のファイル システム"}
  help:
    en: "A Cluster Shared Volume (CSV) is a volume that all nodes use at the same time. NTFS is the general-purpose file system of Windows Server, ReFS a newer one for large volumes. A preference is followed where possible, with any drawback noted."
    ja: "クラスター共有ボリューム (CSV) は、全ノードが同時に使用するボリュームです。NTFS は Windows Server の汎用ファイル システム、ReFS は大容量向けの新しいファイル システムです。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: volumes.deduplication
  states: storage
  kind: word
  change: settings
  words:
    none: {en: Not planned, ja: 使用しない}
    vdi: {en: For virtual desktops (VDI) only, ja: 仮想デスクトップ (VDI) のみ}
    servers: {en: For servers too, ja: サーバーにも使用}
  default: none
  ask_when: *on_csv
  label: {en: "Deduplication of the volumes", ja: "ボリュームの重複除去"}
  title: {en: "Will Windows Data Deduplication be used on the volumes of the VMs?", ja: "仮想マシンのボリュームで Windows のデータ重複除去を使用しますか"}
  help:
    en: "Data Deduplication stores identical parts of files only once. This is not about deduplication by the storage system itself."
    ja: "データ重複除去は、複数のファイルに共通する部分を 1 つだけ保存する機能です。ストレージ装置自体の機能は含みません。"
- id: volumes.encryption
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Encryption of the volumes", ja: "ボリュームの暗号化"}
  title: {en: "Must the volumes of the VMs be encrypted with BitLocker?", ja: "仮想マシンのボリュームを BitLocker で暗号化する必要がありますか"}
  help:
    en: "BitLocker encrypts whole volumes, so that stolen or discarded drives cannot be read."
    ja: "BitLocker は、ボリューム全体を暗号化する機能です。ドライブの盗難時や廃棄後も、内容の読み取りを防ぎます。"
