# Texts of the parameter sheet. Its cells hold no sentences, so the Japanese ones end in nouns.
parameters: {en: Parameter sheet, ja: パラメーターシート}
to-fill-in: {en: to be filled in, ja: 要記入}
undecided: {en: "not decided yet, first choice: {option}", ja: "未決定 (第一候補: {option})"}
closest: {en: "{option} (closest option)", ja: "{option} (次善の案)"}
assumed: {en: "{value} (assumed)", ja: "{value} (仮定)"}
as-of: {en: Reference date, ja: 判定の基準日}
knowledge: {en: Knowledge base, ja: 知識ベースの版}

sheet.cover: {en: Cover, ja: 表紙}
sheet.settings: {en: Site and cluster, ja: サイトとクラスター}
sheet.hosts: {en: Hosts, ja: ホスト}
sheet.ports: {en: Ports, ja: ポート}
sheet.addresses: {en: Addresses, ja: IP アドレス}
sheet.volumes: {en: Volumes, ja: ボリューム}
sheet.machines: {en: Virtual machines, ja: 仮想マシン}
sheet.open-points: {en: Open points, ja: 未決事項}

legend: {en: Mark, ja: 凡例}
legend.meaning: {en: Meaning, ja: 意味}
legend.filled: {en: Value, ja: 値}
legend.filled.meaning:
  en: Follows from a decision or an answer in the design.
  ja: 設計の決定事項または質問への回答による値
legend.missing: {en: to be filled in, ja: 要記入}
legend.missing.meaning:
  en: Not part of the design. Fill it in before the build begins.
  ja: 設計に含まれない値。構築の開始までに記入
legend.open: {en: not decided yet, ja: 未決定}
legend.open.meaning:
  en: May still change with an open question. See the sheet “Open points”.
  ja: 未決事項の回答によって変わりうる値。質問は「未決事項」シートに記載
legend.room: {en: As built, ja: 構築結果}
legend.room.meaning:
  en: For the value that was set, who checked it and when.
  ja: 実際に設定した値、確認者、確認日の記入欄

column.item: {en: Item, ja: 項目}
column.value: {en: Value, ja: 設定値}
column.built: {en: As built, ja: 構築結果}
column.checked-by: {en: Checked by, ja: 確認者}
column.date: {en: Date, ja: 確認日}
column.site: {en: Site, ja: サイト}
column.device: {en: "Device", ja: "機器"}
column.device-port: {en: "Port of the device", ja: "機器のポート"}
column.job: {en: "Function", ja: "機能"}
column.host: {en: Host, ja: ホスト}
column.host-name: {en: Computer name, ja: コンピューター名}
column.release: {en: Release, ja: バージョン}
column.edition: {en: Edition, ja: エディション}
column.cores: {en: Cores, ja: コア数}
column.memory: {en: Memory (GB), ja: メモリ (GB)}
column.serial: {en: Serial number, ja: シリアル番号}
column.network: {en: Network, ja: ネットワーク}
column.redundancy: {en: Redundancy, ja: 冗長化}
column.virtual-switch: {en: Virtual switch, ja: 仮想スイッチ}
column.cluster-role: {en: Cluster role, ja: クラスターでの役割}
column.port: {en: Port, ja: ポート}
column.adapter: {en: Name in Windows, ja: Windows での名前}
column.carries: {en: Networks, ja: ネットワーク}
column.speed: {en: Speed, ja: 速度}
column.leads-to: {en: Connected to, ja: 接続先}
column.switch-port: {en: Port on the switch, ja: 接続先のポート}
column.vlans: {en: VLAN IDs, ja: VLAN ID}
column.over-ports: {en: Ports, ja: ポート}
column.address: {en: IP address, ja: IP アドレス}
column.prefix: {en: Prefix length, ja: プレフィックス長}
column.gateway: {en: Default gateway, ja: ゲートウェイ}
column.vlan: {en: VLAN ID, ja: VLAN ID}
column.use: {en: Use, ja: 用途}
column.volume-name: {en: Name, ja: 名前}
column.size: {en: Size (GB), ja: 容量 (GB)}
column.kept-on: {en: Kind, ja: 種類}
column.file-system: {en: File system, ja: ファイル システム}
column.resiliency: {en: Resiliency, ja: 回復性}
column.lun: {en: LUN or path, ja: LUN またはパス}
column.workload: {en: Workload, ja: ワークロード}
column.system: {en: Guest OS, ja: ゲスト OS}
column.machine: {en: Virtual machine, ja: 仮想マシン名}
column.processors: {en: Processors, ja: プロセッサ数}
column.disk: {en: Disks (GB), ja: ディスク (GB)}
column.in-guest: {en: Protection in the guest, ja: ゲスト側の保護}
column.by-cluster: {en: Protection by the hosts, ja: ホスト側の保護}
column.second-copy: {en: Replication, ja: 複製}
column.interval: {en: Replication frequency, ja: レプリケーションの頻度}
column.whom: {en: Applies to, ja: 対象}
column.question: {en: Question, ja: 質問}
column.bears-on: {en: Affected decisions, ja: 影響する決定事項}
column.answer: {en: Answer, ja: 回答}
column.owner: {en: Owner, ja: 担当者}
column.due: {en: Due, ja: 期限}

volume.witness: {en: Disk witness, ja: ディスク監視}
volume.log: {en: Storage Replica log, ja: 記憶域レプリカのログ}
volume.machines: {en: Virtual machines, ja: 仮想マシン}
item.domain: {en: Domain, ja: ドメイン}
item.organizational-unit:
  en: Organizational unit of the hosts (optional; such as OU=Hyper-V,DC=corp,DC=example,DC=com)
  ja: "ホストの OU (任意。例: OU=Hyper-V,DC=corp,DC=example,DC=com)"
item.cluster-name: {en: Name of the cluster, ja: クラスター名}
item.cluster-address: {en: IP address of the cluster, ja: クラスターの IP アドレス}
item.witness-disk: {en: Disk of the witness, ja: ディスク監視のディスク}
item.witness-path: {en: Path of the file share witness, ja: ファイル共有監視のパス}
item.witness-account: {en: Storage account of the cloud witness, ja: クラウド監視のストレージ アカウント}
item.broker-name: {en: Name of the Replica Broker, ja: レプリカ ブローカーの名前}
item.broker-address: {en: IP address of the Replica Broker, ja: レプリカ ブローカーの IP アドレス}
item.iscsi-target: {en: iSCSI name (IQN) of the storage, ja: ストレージの iSCSI 名 (IQN)}
item.iscsi-portal: {en: "IP address of the storage on path {number}", ja: "ストレージの IP アドレス (パス {number})"}
item.replica-folder: {en: Folder for received replicas, ja: レプリカの保存先フォルダー}
item.excluded-disks:
  en: Disks that are not replicated (optional; file names such as *_page.vhdx, separated by commas)
  ja: "レプリケートしないディスク (任意。ファイル名をカンマ区切りで記入。例: *_page.vhdx)"
item.replica-certificate: {en: Thumbprint of the certificate for Hyper-V Replica, ja: Hyper-V レプリカ用証明書の拇印}

# What is said of a sheet that was filled in.
parameters.unfit:
  en: "{file}, {cell}: expected {expected}, found {found}."
  ja: "{file} の {cell}: {expected}を記入してください。現在の値は {found} です。"
parameters.expected.address: {en: an IP address, ja: IP アドレス}
parameters.expected.text: {en: the value itself, ja: 確定した値}
parameters.expected.domain: {en: a DNS name such as corp.example.com, ja: DNS 名 (corp.example.com など) }
parameters.expected.unit: {en: "a distinguished name such as OU=Hyper-V,DC=corp,DC=example,DC=com", ja: "識別名 (OU=Hyper-V,DC=corp,DC=example,DC=com など)"}
parameters.expected.thumbprint: {en: the hexadecimal thumbprint of a certificate, ja: 証明書の拇印 (16 進数) }
parameters.expected.number: {en: a number within the range, ja: 範囲内の数値}
parameters.expected.prefix: {en: a prefix length that fits the address, ja: IP アドレスに合うプレフィックス長}
parameters.differs:
  en: "{file}, {cell}: {found} here, but {before} in {other}. Enter the same value in both cells."
  ja: "{file} の {cell}: {found} と記入されていますが、{other} では {before} です。同じ値を記入してください。"
parameters.no-sheet:
  en: "{file} is not a parameter sheet of this advisor. Create one, fill it in, and save it as an Excel workbook (XLSX)."
  ja: "{file} は、本ツールで作成したパラメーターシートではありません。パラメーターシートを出力し、記入してから Excel ブック (XLSX) として保存してください。"
column.copy-site: {en: Copied to, ja: 複製先}
column.machine-role: {en: Role, ja: 役割}
machine.member: {en: production, ja: 本番}
machine.standby: {en: standby, ja: 待機系}
machine.witness: {en: witness server, ja: ファイル共有監視用}
machine.new: {en: "{role} (new)", ja: "{role} (新規)"}
item.guest-quorum: {en: "Quorum of {name}", ja: "{name} のクォーラム"}
column.sockets: {en: Sockets, ja: ソケット数}
column.installed-memory: {en: Installed memory (GB), ja: 搭載メモリ (GB)}
column.drives: {en: Capacity drives, ja: 容量ドライブ数}
column.drive-size: {en: Drive size (GB), ja: ドライブ容量 (GB)}
item.dns-servers: {en: "DNS servers, separated by commas (empty: those the host has now)", ja: DNS サーバー (カンマ区切り。空欄ならホストの現在の設定)}
item.dns-suffix: {en: Primary DNS suffix, ja: プライマリ DNS サフィックス}
item.name-pattern: {en: "Naming pattern such as TKY-HV## (optional; proposes empty names)", ja: "命名規則 (任意。例: TKY-HV##。未記入の名前を補完)"}
item.subnet: {en: "Subnet for {network}, port {number}, such as 10.0.1.0/24 (optional; proposes empty addresses)", ja: "{network} (ポート {number}) のサブネット (任意。例: 10.0.1.0/24。未記入のアドレスを補完)"}
item.room.named: {en: "Room of {host}: 1 for {first}, 2 for {second} (empty: the first half of the hosts is in room 1)", ja: "{host} の設置場所 (1: {first}、2: {second}。空欄なら前半のホストが 1)"}
item.room: {en: "Room of {host}, 1 or 2 (empty: the first half of the hosts is in room 1)", ja: "{host} の部屋 (1 または 2。空欄なら前半のホストが 1)"}
item.team-interface: {en: "Interface name of the vendor's team for {network}", ja: "ベンダー製チームのインターフェイス名 ({network})"}
item.second-target: {en: IQN of the second controller (if it differs), ja: 第 2 コントローラーの IQN (異なる場合)}
item.second-portal: {en: "IP address of the second controller on path {number} (optional)", ja: "第 2 コントローラーの IP アドレス (パス {number}、任意)"}
item.chap-user: {en: CHAP user name (optional), ja: CHAP のユーザー名 (任意)}
item.mpio-vendor: {en: "Vendor ID from Get-MPIOAvailableHW (empty: the vendor's DSM)", ja: Get-MPIOAvailableHW のベンダー ID (ベンダーの DSM を使う場合は空欄)}
item.mpio-product: {en: "Product ID from Get-MPIOAvailableHW (empty: the vendor's DSM)", ja: Get-MPIOAvailableHW の製品 ID (ベンダーの DSM を使う場合は空欄)}
item.host-certificate: {en: "Thumbprint of the Replica certificate of {host}", ja: "{host} のレプリカ用証明書の拇印"}
parameters.expected.name: {en: "a computer name of up to 15 letters, digits and hyphens", ja: 英数字とハイフンで 15 文字以内のコンピューター名}
parameters.expected.pattern: {en: "a computer name with # in place of the number", ja: "番号の位置を # で示したコンピューター名"}
parameters.expected.subnet: {en: a subnet such as 10.0.1.0/24, ja: サブネット (10.0.1.0/24 など) }
parameters.no-proposal:
  en: "{file}, {cell}: not everything could be proposed. The subnet is too small, or the names become too long."
  ja: "{file} の {cell}: サブネットが小さすぎるか、名前が長くなりすぎるため、補完できない値があります。"
parameters.duplicate:
  en: "{file}, {cell}: not used, because {found} is already taken by {other}."
  ja: "{file} の {cell}: {found} は {other} と重複しているため、使用しません。"
parameters.outside-subnet:
  en: "{file}, {cell}: not used, because {found} does not fit the subnet of {other}."
  ja: "{file} の {cell}: {found} は {other} のサブネットと整合しないため、使用しません。"
parameters.shared-subnet:
  en: "{file}, {cell}: not used, because {found} shares a subnet with {other}. Each network and each path needs its own."
  ja: "{file} の {cell}: {found} は {other} とサブネットが重なるため、使用しません。ネットワークとパスごとにサブネットを分けてください。"
sheet.placement: {en: "VMs by host", ja: "ホスト別の配置"}
machine.replica: {en: "replica", ja: "レプリカ"}
host-total: {en: "Total of the host", ja: "ホストの合計"}
column.host-storage: {en: "Usable storage needed, with growth and free space (GB)", ja: "必要な実効容量 (増加分と空き領域を含む、GB)"}
