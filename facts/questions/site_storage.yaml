# What the storage of a site's hosts is made of: file servers, drives and volumes of Storage Spaces Direct.
- id: smb3.server
  states: storage
  kind: word
  change: purchase
  words:
    sofs: {en: Scale-Out File Server on a separate cluster, ja: 専用クラスターのスケールアウト ファイル サーバー}
    sofs-on-the-hosts: {en: Scale-Out File Server on these hosts, ja: このホスト上のスケールアウト ファイル サーバー}
    general-use: {en: Clustered file server for general use, ja: クラスター化された汎用ファイル サーバー}
    nas: {en: Storage system (NAS) with SMB 3, ja: SMB 3 対応の NAS}
    single: {en: A single file server, ja: 単独のファイル サーバー}
  formerly: {sofs: [Scale-Out File Server on a cluster of its own]}
  default: sofs
  ask_when: {shared_storage.smb3: ["yes"]}
  label: {en: "File server for the SMB 3 share", ja: "SMB 3 共有のファイル サーバー"}
  title: {en: "Which kind of file server provides the SMB 3 share for VMs?", ja: "仮想マシン用の SMB 3 共有は、どのファイル サーバーで提供しますか"}
  help:
    en: "In a Scale-Out File Server, all nodes of the cluster provide the same share at the same time. In a file server for general use, one node provides each share."
    ja: "スケールアウト ファイル サーバーでは、クラスターの全ノードが同じ共有を同時に提供します。汎用ファイル サーバーでは、1 つの共有を 1 ノードだけが提供します。"
- id: smb3.user_shares
  states: storage
  kind: word
  change: settings
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  ask_when: {shared_storage.smb3: ["yes"], smb3.server: [sofs, sofs-on-the-hosts]}
  label: {en: "User files on the same file server", ja: "利用者のファイル共有との併用"}
  title: {en: "Will the Scale-Out File Server also hold file shares for users?", ja: "スケールアウト ファイル サーバーに、利用者のファイル共有も置きますか"}
  help:
    en: "Users open, close and rename many small files. This load differs from that of VMs."
    ja: "利用者のファイル共有では、小さなファイルの開閉や名前の変更が頻繁に発生し、仮想マシンとは負荷の特性が異なります。"
- id: s2d.attachment
  states: storage
  kind: word
  change: purchase
  words:
    pass-through: {en: "Directly, passed through", ja: 直接接続 (パススルー)}
    raid: {en: Through a RAID controller without pass-through, ja: パススルーなしの RAID コントローラー経由}
    shared: {en: "Over a SAN, shared or by several paths", ja: SAN、共有、または複数経路での接続}
  default: pass-through
  ask_when: &s2d {shared_storage.s2d: ["yes"]}
  label: {en: "S2D: attachment of the drives", ja: "S2D: ドライブの接続"}
  title: {en: "How are the drives for S2D attached to the hosts?", ja: "S2D 用のドライブは、どのようにホストに接続しますか"}
  help:
    en: "Storage Spaces Direct (S2D) needs direct access to each drive, from one host only. Pass-through means that the controller presents each drive to the operating system as it is."
    ja: "記憶域スペース ダイレクト (S2D) では、各ドライブを 1 台のホストだけから直接認識する必要があります。パススルーは、コントローラーが各ドライブをそのまま OS に認識させる方式です。"
- id: s2d.alike
  states: storage
  kind: word
  change: purchase
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  ask_when: *s2d
  label: {en: "S2D: the same drives in every host", ja: "S2D: 全ホストで同じドライブ構成"}
  title: {en: "Does every host have the same types and numbers of drives?", ja: "ドライブの種類と種類ごとの台数は、全ホストで同じですか"}
  help:
    en: "Storage Spaces Direct (S2D) spreads the data evenly over the hosts. Models and sizes may differ slightly."
    ja: "記憶域スペース ダイレクト (S2D) は、データを各ホストに均等に配置します。モデルとサイズには多少の違いがあってもかまいません。"
- id: s2d.media
  states: storage
  kind: word
  change: purchase
  words:
    all-flash: {en: SSD or NVMe only, ja: SSD または NVMe のみ}
    hdd-and-cache: {en: "HDD, with two or more cache drives in each host", ja: HDD と、各ホスト 2 台以上のキャッシュ ドライブ}
    hdd-alone: {en: "HDD, with fewer cache drives or none", ja: HDD (キャッシュ ドライブなし、または 1 台)}
  formerly: {all-flash: [SSD or NVMe alone]}
  default: all-flash
  ask_when: *s2d
  label: {en: "S2D: kind of drives", ja: "S2D: ドライブの種類"}
  title: {en: "Which kinds of drives are used for S2D?", ja: "S2D には、どの種類のドライブを使用しますか"}
  help:
    en: "Cache drives are SSD or NVMe drives that hold data before it is written to slower ones. Storage Spaces Direct (S2D) needs them with hard disks (HDD)."
    ja: "キャッシュ ドライブは、低速なドライブへの書き込みを一時的に保持する SSD または NVMe です。記憶域スペース ダイレクト (S2D) で HDD を使用する場合に必要です。"
- id: s2d.drives
  states: storage
  kind: count
  change: purchase
  least: 1
  most: 99
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: *s2d
  label: {en: "S2D: capacity drives of a host", ja: "S2D: ホスト 1 台の容量ドライブ数"}
  title: {en: "How many capacity drives for S2D does each host have?", ja: "各ホストの S2D 用容量ドライブは何台ですか"}
  help:
    en: "Capacity drives hold the data. Do not count cache drives or the drives that the host boots from."
    ja: "容量ドライブは、データを保存するドライブです。キャッシュ ドライブと起動ドライブは含みません。"
- id: s2d.drive_gb
  states: storage
  kind: count
  unit: decimal GB
  change: purchase
  least: 100
  most: 100000
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: *s2d
  label: {en: "S2D: size of a capacity drive (GB)", ja: "S2D: 容量ドライブのサイズ (GB)"}
  title: {en: "How large is a capacity drive for S2D, in GB?", ja: "S2D 用の容量ドライブ 1 台は何 GB ですか"}
  help:
    en: "Count 1,000 GB to the TB, as drive manufacturers do: 3840 for 3.84 TB. The usable capacity is calculated from this and the number of drives."
    ja: "ドライブのメーカーと同じく、1 TB を 1,000 GB として数えます (例: 3.84 TB は 3840)。ドライブの台数とあわせて、使用できる容量を計算します。"
- id: wishes.pool_resiliency
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: No preference, ja: 希望なし}
    three-way-mirror: {en: Three-way mirror, ja: 3 方向ミラー}
    four-copy-mirror: {en: Four copies over two locations, ja: 2 か所にまたがる 4 コピーのミラー}
    nested-two-way-mirror: {en: Nested two-way mirror, ja: 入れ子になった双方向ミラー}
    two-way-mirror: {en: Two-way mirror, ja: 双方向ミラー}
    dual-parity: {en: Dual parity, ja: デュアル パリティ}
    nested-parity: {en: Nested mirror-accelerated parity, ja: 入れ子になったミラー高速パリティ}
  formerly: {four-copy-mirror: [Four copies over two places]}
  default: none
  ask_when: *s2d
  label: {en: "Preferred resiliency of S2D volumes", ja: "希望する S2D ボリュームの回復性"}
  title: {en: "Preference: resiliency of the S2D volumes for VMs", ja: "希望: 仮想マシンを置く S2D ボリュームの回復性"}
  help:
    en: "Resiliency protects the data when a drive or host fails. Mirrors keep full copies on several hosts; parity needs less space but writes more slowly. A preference is followed where possible, with any drawback noted."
    ja: "回復性は、ドライブやホストの障害からデータを保護する方式です。ミラーは、データのコピーを複数のホストに保持します。パリティは、必要な容量が少ない代わりに書き込みが遅くなります。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
