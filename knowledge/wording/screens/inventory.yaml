# From a list of machines to a design. What is filled in ({...}) is escaped before.
inventory.read: {en: Imported data, ja: 読み込んだ内容}
inventory.pasted: {en: pasted rows, ja: 貼り付けた行}
inventory.with-off: {en: "Include VMs that are switched off ({count})", ja: "停止中の仮想マシンを含める ({count} 台)"}
inventory.discard: {en: Discard this list, ja: この一覧を破棄}
inventory.nothing: {en: No VMs were found in these files., ja: 仮想マシンが見つかりませんでした。}

products.title: {en: "What runs on these VMs?", ja: 仮想マシンで稼働する製品}
products.check.how: {en: "Choose this if the VMs already run on Hyper-V hosts that you want checked. Step 4 then asks what those hosts have.", ja: これらの仮想マシンが稼働している Hyper-V ホストを診断する場合に選択します。ホストの現在の構成は、ステップ 4 で入力します。}
products.take: {en: Continue with these VMs, ja: この内容で次へ}
products.explained: {en: "The products were guessed from names and other hints. Clear the box of a wrong one; its VMs then move to the list below.", ja: "名前などの情報から推定した候補です。誤りがあれば、チェックを外してください。外した仮想マシンは、下の一覧に移ります。"}
products.unknown: {en: "Without a product ({count})", ja: "製品が不明な仮想マシン ({count} 台)"}
products.unknown-explained: {en: "Select VMs, then their product. The others are treated as ordinary applications; you can change this later.", ja: "仮想マシンを選択してから、製品を選択してください。選択しなかったものは一般的なアプリケーションとして判定します。後で変更できます。"}
products.are: {en: "Product of the selected VMs ({count})", ja: "選択した仮想マシン ({count} 台) の製品"}
products.choose: {en: Choose a product, ja: 製品を選択}
products.all: {en: Select all, ja: すべて選択}
products.none: {en: Clear selection, ja: 選択を解除}
products.search: {en: "Search by name or purpose", ja: 名前や用途で検索}
products.found: {en: "Search results ({count})", ja: "検索結果 ({count} 台)"}
products.found-explained: {en: "Select VMs to give them another product, or to leave them out.", ja: "仮想マシンを選択すると、製品の変更や設計からの除外ができます。"}
products.leave-out: {en: Leave out, ja: 設計の対象から外す}
scope.title: {en: "Left out of the design ({count})", ja: "設計の対象外 ({count} 台)"}
scope.leave-out: {en: "Leave a VM out", ja: "仮想マシンを対象から外す"}
scope.all-of: {en: "All: {reason} ({count})", ja: "すべて: {reason} ({count} 台)"}
products.machines: {en: VMs without a product, ja: 製品が不明な仮想マシン}

columns.title: {en: Assign the columns, ja: 列の割り当て}
columns.take: {en: Use these columns, ja: この列で読み込む}
columns.skip: {en: Leave this table out, ja: この表を除外}
columns.none: {en: not in the table, ja: 該当する列なし}
columns.derived: {en: "read from {columns}", ja: "{columns} から取得"}
columns.rows: {en: First rows of the table, ja: 表の先頭の行}
columns.name: {en: Name of the VM, ja: 仮想マシン名}
columns.processors: {en: Virtual processors, ja: 仮想プロセッサ数}
columns.memory: {en: Memory, ja: メモリ}
columns.disk: {en: Disk space, ja: ディスク容量}
columns.system: {en: Guest OS, ja: ゲスト OS}
columns.power: {en: Switched on or off, ja: 電源の状態}
columns.role: {en: Product or purpose, ja: 製品または用途}
columns.product: {en: Product, ja: 製品}
columns.site: {en: Site, ja: サイト}

# the machines behind a workload, and the script that lists them
machines: {en: "VMs ({count})", ja: "仮想マシン ({count} 台)"}
machines.name: {en: Name, ja: 名前}
machines.processors: {en: vCPUs, ja: vCPU}
machines.memory_gb: {en: Memory (GB), ja: メモリ (GB)}
machines.disk_gb: {en: Disks (GB), ja: ディスク (GB)}
collector: {en: Script for Hyper-V hosts (PowerShell), ja: Hyper-V ホスト用のスクリプト (PowerShell)}
collector-explained: {en: "Lists the VMs with their disks and guest operating systems. It changes nothing and sends no data.", ja: "ディスクとゲスト OS を含む仮想マシンの一覧を作成します。設定の変更や外部への送信は行いません。"}
machines.used_gb: {en: "In use (GB)", ja: "使用量 (GB)"}
machines.power: {en: "Power", ja: "電源"}
machines.cluster: {en: "Source cluster", ja: "移行元クラスター"}
machines.system: {en: "Guest OS", ja: "ゲスト OS"}
machines.obstacles: {en: "Obstacles to migration", ja: "移行の阻害要因"}
machines.host: {en: "Host", ja: "ホスト"}
machines.clustered: {en: "Clustered role", ja: "クラスターの役割"}
machines.purpose: {en: "Purpose", ja: "用途"}
machines.group: {en: "System", ja: "システム名"}
machines.hypervisor: {en: "Runs on", ja: "移行元の基盤"}
machines.not-vsphere: {en: "not vSphere", ja: "vSphere 以外"}
machines.load_percent: {en: "Processor load (%)", ja: "プロセッサ使用率 (%)"}
machines.load_kind: {en: "Kind of the load", ja: "使用率の種類"}
machines.iops: {en: "IOPS", ja: "IOPS"}
machines.iops_kind: {en: "Kind of the IOPS", ja: "IOPS の種類"}
machines.pair: {en: "Pair", ja: "ペア"}
machines.firmware: {en: Firmware, ja: ファームウェア}
machines.apart: {en: Anti-affinity rules, ja: アンチアフィニティ ルール}
machines.together: {en: Affinity rules, ja: アフィニティ ルール}
machines.doubts: {en: "To confirm", ja: "要確認"}
columns.cluster: {en: "Source cluster", ja: "移行元クラスター"}
columns.group: {en: "System or application", ja: "システム名"}
columns.importance: {en: "Importance", ja: "重要度"}
columns.environment: {en: "Environment", ja: "環境 (本番、検証など)"}
question.in-unit: {en: "They are in {unit}", ja: "単位は {unit}"}
question.as-read: {en: "They are right", ja: "この値で正しい"}
question.yes: {en: "Yes", ja: "はい"}
question.no: {en: "No", ja: "いいえ"}
question.add: {en: "Yes, add it", ja: "はい (加算する)"}
question.instead: {en: "Yes, it is the total", ja: "はい (この列が合計)"}
question.no-data-disks: {en: "There are no other disks", ja: "ほかのディスクはない"}
question.use-notes: {en: "Use the notes as the purpose", ja: "メモを用途として使う"}
question.migrate: {en: "Migrate them", ja: "移行対象にする"}
inventory.tiers.importance: {en: "Use the importance in the list as tiers: {values}", ja: "一覧の重要度を区分として使う: {values}"}
inventory.tiers.environment: {en: "Use the environments in the list as tiers: {values}", ja: "一覧の環境を区分として使う: {values}"}
columns.used: {en: "Space in use", ja: "ディスク使用量"}
columns.load: {en: "Processor load (%)", ja: "プロセッサ使用率 (%)"}
columns.iops: {en: "IOPS", ja: "IOPS"}
columns.sockets: {en: "Sockets", ja: "ソケット数"}
columns.cores_per_socket: {en: "Cores per socket", ja: "ソケットあたりのコア数"}
columns.quantity: {en: "Number of VMs", ja: "台数"}
columns.scope: {en: "To be migrated", ja: "移行対象"}
columns.hypervisor: {en: "Hypervisor", ja: "仮想化基盤"}
columns.owner: {en: "Tenant or customer", ja: "テナントまたは顧客"}
columns.memory_unit: {en: "Unit of RAM", ja: "メモリの単位"}
columns.disk_unit: {en: "Unit of disks", ja: "ディスクの単位"}
columns.explained: {en: "Choose which column of {table} holds what, at least the names of the VMs. The first rows are shown below.", ja: "{table} の各列の内容を指定します。少なくとも仮想マシン名の列を選択してください。下に先頭の行を表示しています。"}
inventory.automatic: {en: "automatic", ja: "自動判定"}
inventory.choose-encoding: {en: "To read the files in another encoding, choose it under “{label}” below.", ja: "別の文字コードで読み取るには、下の「{label}」で選択してください。"}
inventory.encoding: {en: "Encoding of text files", ja: "テキスト ファイルの文字コード"}
inventory.reassign: {en: "Check or change the columns", ja: "列の割り当てを確認、変更"}
inventory.reassign-choose: {en: "Choose a table", ja: "表を選択"}
inventory.left-out: {en: "Left out ({count})", ja: "除外した行 ({count} 件)"}
inventory.reason: {en: "Reason", ja: "理由"}
inventory.origin: {en: "File and line", ja: "ファイルと行番号"}
inventory.take-back: {en: "Include again", ja: "除外を取り消す"}
inventory.take-back-choose: {en: "Choose a VM", ja: "仮想マシンを選択"}
update.choice: {en: "What is this list for?", ja: "この一覧の使い方"}
update.existing: {en: "Update the open design", ja: "開いている設計を更新する"}
update.new: {en: "Start a new design", ja: "新しい設計を作成する"}
update.title: {en: "What this list changes", ja: "この一覧による変更"}
update.apply: {en: "Update the design", ja: "この内容で設計を更新"}
update.explained: {en: "Apart from the changes listed here, your answers, overrides and signatures are kept. The update can be undone.", ja: "ここに示す変更を除き、回答、例外、署名はそのまま残ります。更新は元に戻せます。"}
update.kind: {en: "Change", ja: "変更の種類"}
update.name: {en: "Name", ja: "名前"}
update.owner: {en: "Workload", ja: "ワークロード"}
update.details: {en: "Details", ja: "内容"}
update.rows: {en: "Rows shown", ja: "表示する行"}

# the sizings side by side
sizing.basis: {en: Size hosts and volumes by, ja: ホストとボリュームの算定基準}
sizing.working: {en: Sizing the alternatives, ja: ほかの基準で算定しています}
