# What became of an inventory: what was taken, left out and proposed.
taken: {en: "Imported VMs: {machines} ({off} switched off). {figures}", ja: "取り込み: 仮想マシン {machines} 台 (うち停止中 {off} 台)。{figures}"}
figure.processors: {en: "Virtual processors: {sum}", ja: "仮想プロセッサ: {sum} 個"}
figure.memory_gb: {en: "Memory: {sum} GB", ja: "メモリ: {sum} GB"}
figure.disk_gb: {en: "Disks: {sum} GB", ja: "ディスク: {sum} GB"}
figure-incomplete: {en: "{figure} (not specified for {count})", ja: "{figure} ({count} 台は記載なし)"}
figure-in-doubt: {en: "{figure} (to be confirmed)", ja: "{figure} (要確認)"}
size.processors: {en: the number of processors, ja: プロセッサ数}
size.memory: {en: memory, ja: メモリ容量}
size.disk: {en: disk space, ja: ディスク容量}
question.unread: {en: "The column “{column}” ({values}) is not counted. Is it {figure}?", ja: "列「{column}」({values}) は集計に含めていません。{figure}の列ですか。"}
question.taken: {en: "The column “{column}” ({values}) is read as {figure}. Is that right?", ja: "列「{column}」({values}) を{figure}として読み取りました。正しいですか。"}
question.each: {en: "The column “{column}” ({values}) is counted once, although “{count}” states several disks. Is it their total?", ja: "列「{count}」には複数のディスクがありますが、列「{column}」({values}) は 1 回だけ加算しています。この値は合計ですか。"}
question.boot-only: {en: "The column “{column}” ({values}) holds only the boot disks, so data disks may be missing. If there are any, add them to the list.", ja: "列「{column}」({values}) は起動ディスクのみの容量のため、データ ディスクが漏れている可能性があります。データ ディスクがある場合は、一覧に追加してください。"}
question.boot-option: {en: "{question} If there are none, add --column \"{scope}{field}={number}\". Until then the rationale says that the sum is in doubt.", ja: "{question}ない場合は --column \"{scope}{field}={number}\" を指定してください。それまでは、基本設計書に要確認と記載します。"}
question.cores_per_socket: {en: "Does the column “{column}” ({values}) count the cores of each socket, so that it is to be multiplied?", ja: "列「{column}」({values}) は、ソケット (CPU) 1 個あたりのコア数ですか。現在はソケット数を掛けずに集計しています。"}
question.planned: {en: "The present sizes are counted, but the column “{column}” ({values}) plans for more. Is {figure} to be sized by it instead?", ja: "現行の値で集計していますが、列「{column}」({values}) にはそれより大きい計画値があります。{figure}はこの列でサイジングしますか。"}
question.quantity: {en: "The sizes of a row are multiplied by the column “{column}” ({values}). Are they those of each VM?", ja: "各行のスペックに、列「{column}」({values}) の台数を掛けて集計しています。スペックは 1 台あたりの値ですか。"}
question.scope: {en: "The column “{column}” ({values}) is not read. Does it say which VMs are to be migrated?", ja: "列「{column}」({values}) は読み取っていません。移行対象かどうかを示す列ですか。"}
question.options: {en: "{question} If so, add --column \"{scope}{field}={number}\"; if not, --column \"{scope}{otherwise}={number}\". Until then the rationale says that the sum is in doubt.", ja: "{question}該当する場合は --column \"{scope}{field}={number}\"、該当しない場合は --column \"{scope}{otherwise}={number}\" を指定してください。それまでは、基本設計書に要確認と記載します。"}
question.disk-options: {en: "{question} If it is a further disk, add --column \"{scope}disk+={number}\"; if it is the total, --column \"{scope}disk={number}\"; if neither, --column \"{scope}ignore={number}\". Until then the rationale says that the sum is in doubt.", ja: "{question}追加のディスクであれば --column \"{scope}disk+={number}\"、合計であれば --column \"{scope}disk={number}\"、どちらでもなければ --column \"{scope}ignore={number}\" を指定してください。それまでは、基本設計書に要確認と記載します。"}
question.unlikely: {en: "The column “{column}” has unlikely values for {figure}.", ja: "列「{column}」に、{figure}として不自然な値があります。"}
question.unit-options: {en: "{question} If they are in {unit}, add --column \"{column}:{unit}\"; if they were read correctly, --column \"{as_read}\". Until then the rationale says that the sum is in doubt.", ja: "{question}単位が {unit} であれば --column \"{column}:{unit}\"、読み取った値が正しければ --column \"{as_read}\" を指定してください。それまでは、基本設計書に要確認と記載します。"}
question.confirm-option: {en: "{question} Correct the list, or confirm them with --column \"{as_read}\". Until then the rationale says that the sum is in doubt.", ja: "{question}一覧を修正するか、値が正しければ --column \"{as_read}\" を指定してください。それまでは、基本設計書に要確認と記載します。"}
for-test: {en: "Treated as test or development, by environment or purpose ({count}): {names}", ja: "環境または用途から、開発・検証用と判断しました ({count} 台): {names}"}
how-to-decide: {en: "To decide whether a VM is migrated, use --include NAME or --exclude NAME.", ja: "移行が未確定の仮想マシンは、--include または --exclude に名前を指定すると確定できます。"}
how-to-pair: {en: "Do the VMs that look like a pair share the load? Answer with shares_load: yes or no in the design ({count}): {names}. Until then they are kept on different hosts, and no failover is assumed. Failover also needs their deployment, or stateful: no.", ja: "ペアと見られる仮想マシンが負荷を分担しているかを、設計ファイルの shares_load に yes または no で回答してください ({count} 件): {names}。回答するまでは別々のホストに配置し、障害時のフェールオーバーは見込みません。フェールオーバーを見込むには、deployment または stateful: no の指定も必要です。"}
measured.load: {en: "Processor load, measured for {count} ({kinds}): {sum} busy cores.", ja: "プロセッサの負荷: {count} 台の実測値 ({kinds}) の合計は {sum} コア相当"}
measured.iops: {en: "IOPS, measured for {count} ({kinds}): {sum}.", ja: "IOPS: {count} 台の実測値 ({kinds}) の合計は {sum}"}
size-by.offered: {en: "Measurements make the design smaller only with --size-by load or --size-by used; propose shows each sizing.", ja: "実測値で規模を縮小するには、--size-by load または --size-by used を指定します。各基準の比較は propose で確認できます。"}
size-by.chosen: {en: "Sized by: {basis}.", ja: "算定基準: {basis}"}
size-by.unmeasured: {en: "--size-by {name} has no effect: no VM has that value.", ja: "該当する実測値がないため、--size-by {name} は結果に影響しません。"}
tiers.offered: {en: "--tiers {column} makes a tier of each of these: {values}", ja: "--tiers {column} を指定すると、次の値ごとに区分を作成します: {values}"}
tiers.made: {en: "Tiers: {values}. Specify the RPO and RTO of each under tiers in the design.", ja: "区分: {values}。それぞれの RPO と RTO を、設計ファイルの tiers に記入してください。"}
tiers.none: {en: "--tiers {column}: expected such a column with 2 to {most} different values, found none. Assign it with --column {column}=COLUMN.", ja: "--tiers {column}: 2～{most} 種類の値を持つ該当の列がありません。--column {column}= に続けて列を指定してください。"}
tiers.count: {en: "--tiers {column}: expected 2 to {most} different values in this column, found {count}. Change them in the list, or make the tiers in the design.", ja: "--tiers {column}: この列の値は {count} 種類です。区分にできるのは 2～{most} 種類の場合です。一覧の値を整理するか、設計ファイルで区分を作成してください。"}
tiers.no-update: {en: "--tiers applies to a new design. An update keeps the tiers that the design has.", ja: "--tiers は、設計を新規に作成する場合に使用します。更新では、設計の区分をそのまま維持します。"}
hosts: {en: "Hosts in the files ({count}): {names}", ja: "ファイル内のホスト ({count} 台): {names}"}
hosts.unequal: {en: "The Hyper-V hosts differ in size. A new design uses the smallest size, and lists the others as larger hosts; check both.", ja: "Hyper-V ホストの仕様がそろっていません。新しい設計には、最小の仕様と上位仕様のホストを分けて記入します。両方を確認してください。"}
left-out: {en: "Left out, {reason} ({count}): {names}", ja: "除外 - {reason} ({count} 件): {names}"}
in-row: {en: "{name} ({table}row {number})", ja: "{name} ({table}{number} 行目)"}
in-column: {en: "{name} ({table}column {number})", ja: "{name} ({table}{number} 列目)"}
reason.template: {en: templates, ja: テンプレート}
reason.placeholder: {en: placeholders of Site Recovery Manager, ja: Site Recovery Manager のプレースホルダー}
reason.platform: {en: VMs of the old platform itself, ja: 移行元基盤の管理用仮想マシン}
reason.controller: {en: storage controllers of a hyperconverged platform, ja: HCI のストレージ コントローラー}
reason.clone: {en: internal clones of a desktop broker, ja: VDI 製品が内部で使うクローン}
reason.retired: {en: marked for retirement in the list, ja: 一覧で廃止とされている仮想マシン}
reason.out-of-scope: {en: marked as out of scope in the list, ja: 一覧で移行対象外とされている仮想マシン}
reason.unsupported: {en: guest OS not supported on the new hosts, ja: 移行先でサポートされないゲスト OS}
reason.chosen: {en: by the architect's decision, ja: 設計者の判断による除外}
desktops: {en: "This is a desktop estate: {count} VMs run a client release of Windows. They are sized like servers; the broker and the licences for desktops are not designed.", ja: "仮想デスクトップ (VDI) が中心の環境です ({count} 台がクライアント版の Windows)。サーバーと同じ方法でサイジングします。接続ブローカーとデスクトップのライセンスは設計しません。"}
scope: {en: "VMs in the design: {planned} of {found}.", ja: "設計の対象: {found} 台中 {planned} 台"}
check-new: {en: "Check the requirements of the new workloads: {names}", ja: "追加したワークロードの要件を確認してください: {names}"}
none-left: {en: "Nothing is changed: no VM would be left in the design.", ja: "設計の対象となる仮想マシンがなくなるため、変更しません。"}
exclude-unmatched: {en: "--exclude {pattern} has no effect: no VM has that name.", ja: "--exclude {pattern} に該当する仮想マシンはありません。"}
reason.host: {en: virtualisation hosts, ja: 仮想化ホスト}
reason.physical: {en: physical servers, ja: 物理サーバー}
reason.replica: {en: replicas of Hyper-V Replica, ja: Hyper-V レプリカによる複製}
reason.duplicate: {en: duplicate lines, ja: 重複した行}
reason.total: {en: totals, ja: 合計の行}
reason.example: {en: lines marked as examples, ja: 記入例の行}
reason.bare: {en: labels and lines with only a name, ja: 見出しや名前だけの行}
reason.unnamed: {en: lines without a name, ja: 名前のない行}
proposed: {en: "The products were guessed from names and other hints. Check the product of each workload:", ja: "製品は、名前などの情報から推定した候補です。ワークロードごとに確認してください。"}
workload: {en: "{name}: {product} ({evidence}); VMs: {machines}", ja: "{name}: {product} ({evidence})、仮想マシン {machines} 台"}
no-product: {en: another application, ja: その他のアプリケーション}
evidence.name: {en: "part of the name: {words}", ja: "名前の一部: {words}"}
evidence.stated: {en: "stated in the file: {words}", ja: "ファイルの記載: {words}"}
evidence.confirmed: {en: confirmed, ja: 確認済み}
evidence.nothing: {en: no hint, ja: 推定の根拠なし}
hint.shared-disk: {en: "Perhaps a guest cluster (shared disk): {names}", ja: "ゲスト クラスターの可能性 (ディスクを共有): {names}"}
hint.guest-cluster: {en: "Treated as one guest cluster, because they share a virtual disk; please confirm: {names}", ja: "仮想ディスクを共有しているため、ゲスト クラスターとして扱います (要確認): {names}"}
hint.apart: {en: "Perhaps a guest cluster or redundant servers (rule {words} keeps them on different hosts): {names}", ja: "ゲスト クラスターまたは冗長構成の可能性 (ルール {words} で別々のホストに配置): {names}"}
hint.names: {en: "Perhaps redundant servers (similar names and sizes): {names}", ja: "冗長構成のサーバーの可能性 (名前とスペックが類似): {names}"}
written: {en: "Workloads in the design: {workloads}. Next, answer the questions on requirements and hosts, which an inventory does not contain.", ja: "設計に {workloads} 件のワークロードを作成しました。続けて、インベントリに含まれない要件とホストの計画を回答してください。"}
reason.hidden: {en: "lines on hidden sheets", ja: "非表示のシートの行"}
reason.off: {en: "switched off", ja: "停止中の仮想マシン"}
figure.used_gb: {en: "Space in use: {sum} GB", ja: "ディスク使用量: {sum} GB"}
figure-missing: {en: "{field}: not specified", ja: "{field}: 記載なし"}
columns: {en: "Columns of {table}: {columns}", ja: "{table}の列: {columns}"}
columns-ignored: {en: "{read}. Not read: {columns}", ja: "{read}。読み取らなかった列: {columns}"}
vsphere: {en: "The VMs run on VMware vSphere; the rationale plans their move.", ja: "移行元は VMware vSphere です。基本設計書に移行計画を記載します。"}
vsphere-partly: {en: "The rationale plans the move from VMware vSphere. These run elsewhere, and are sized but not converted ({count}): {names}", ja: "VMware vSphere からの移行計画を基本設計書に記載します。次の仮想マシンは vSphere 上にないため、サイジングには含め、変換の対象からは外します ({count} 台): {names}"}
unread: {en: "Tables not read ({count}): {names}", ja: "読み取らなかった表 ({count} 件): {names}"}
obstacle: {en: "Obstacle to migration, {obstacle} ({count}): {names}", ja: "移行の阻害要因 - {obstacle} ({count} 台): {names}"}
unchecked: {en: "Not checked, because the files do not show it: {obstacles}. A complete RVTools workbook does.", ja: "ファイルに情報がないため未確認: {obstacles}。RVTools の全タブを含むブックであれば確認できます。"}
unchecked.firmware: {en: firmware, ja: ファームウェアの種類}
unchecked.rules: {en: anti-affinity rules, ja: アンチアフィニティ ルール}
doubt.processors: {en: "Is the column right? The number of processors is unlikely ({count}): {names}", ja: "プロセッサ数が不自然です。列が正しいか確認してください ({count} 台): {names}"}
doubt.memory_gb: {en: "Is the unit right? The memory in GB is unlikely ({count}): {names}", ja: "メモリ (GB) の値が不自然です。単位を確認してください ({count} 台): {names}"}
doubt.disk_gb: {en: "Is the unit right? The disk space in GB is unlikely ({count}): {names}", ja: "ディスク容量 (GB) の値が不自然です。単位を確認してください ({count} 台): {names}"}
doubt.exceeds-hosts: {en: "The running VMs have far more memory than the hosts. Check the units, and whether hosts are missing.", ja: "稼働中の仮想マシンのメモリが、ホストの合計を大きく上回っています。単位と、ホストの記載漏れを確認してください。"}
doubt.same-name: {en: "Are these different VMs? They share a name but differ in size, identifier, host or table, so each is counted ({count}): {names}", ja: "名前は同じですが、サイズ、ID、ホスト、記載された表のいずれかが異なるため、別々に数えています。別の仮想マシンか確認してください ({count} 件): {names}"}
doubt.unrecognised-system: {en: "The operating system is not recognised. It stays unknown until you answer it for the workload ({count}): {names}", ja: "OS を判別できません。ワークロードのゲスト OS を回答するまで、不明として扱います ({count} 台): {names}"}
doubt.server-or-client: {en: "Windows Server or a Windows client? Both have this number. It stays unknown until you answer it for the workload ({count}): {names}", ja: "この番号は Windows Server とクライアント版 Windows に共通です。ワークロードのゲスト OS を回答するまで、不明として扱います ({count} 台): {names}"}
doubt.site-assumed: {en: "No site is specified, so that of neighbouring VMs is assumed ({count}): {names}", ja: "サイトの記載がないため、ほかの行から推定しました ({count} 台): {names}"}
doubt.perhaps-out-of-scope: {en: "Are these to be migrated? The list leaves that open or speaks of retiring them. They are sized until you leave them out ({count}): {names}", ja: "移行対象かどうかを確認してください。一覧では未確定か、廃止などの記載があります。除外するまではサイジングに含めます ({count} 台): {names}"}
doubt.perhaps-cloud: {en: "These run in a cloud. Are they to move to the new hosts? They are sized until you leave them out ({count}): {names}", ja: "クラウド上で稼働しています。新しいホストに移行するか確認してください。除外するまではサイジングに含めます ({count} 台): {names}"}
doubt.perhaps-copy: {en: "By their names these may be templates or replicas. They are sized until you leave them out ({count}): {names}", ja: "名前から、テンプレートまたはレプリカの可能性があります。除外するまではサイジングに含めます ({count} 台): {names}"}
doubt.perhaps-platform: {en: "Do these only serve the old platform? They are sized until you leave them out ({count}): {names}", ja: "移行元基盤の管理専用でないか確認してください。除外するまではサイジングに含めます ({count} 台): {names}"}
doubt.guest-sees-more: {en: "The guest sees more space than its virtual disks hold, so it may use outside storage. Only the virtual disks are counted ({count}): {names}", ja: "ゲスト OS から見える容量が仮想ディスクより大きく、外部ストレージを使用している可能性があります。集計は仮想ディスクのみです ({count} 台): {names}"}
doubt.load-of-hosts: {en: "The CPU usage of some VMs was estimated from that of their hosts, because the inventory has no value for them, or their values add up to less than the hosts report. VMs affected: {count}.", ja: "仮想マシン {count} 台の CPU 使用率は、ホストの CPU 使用率から推定しました。インベントリに仮想マシンごとの値がないか、その合計がホストの実測値を下回っているためです。"}
doubt.memory-maximum: {en: "These VMs have dynamic memory, and are sized by its maximum ({count}): {names}", ja: "動的メモリを使用する仮想マシンは、最大メモリで計算します ({count} 台): {names}"}
doubt.memory-unlimited: {en: "These VMs have dynamic memory, but the list gives no maximum other than Hyper-V's default of 1 TB. They are sized by what they have now, so check how much they need ({count}): {names}", ja: "動的メモリを使用していますが、最大メモリの記載がないか、Hyper-V の既定値 (1 TB) のままです。現在の割り当て量で計算しているため、必要な容量を確認してください ({count} 台): {names}"}
doubt.disk-overhead: {en: "The provisioned space is used as the size of the disks ({count}). It includes swap files and snapshots, so the disks may be smaller.", ja: "プロビジョニング済み容量をディスク容量としています ({count} 台)。スワップやスナップショットを含むため、実際のディスクはこれより小さい場合があります。"}
doubt.notes-dropped: {en: "Notes are not kept, since they may hold anything ({count}). If they say what each VM is for, assign their column as the purpose: the documents then name your systems.", ja: "メモや注釈は、内容を問わず記入できるため、保存しません ({count} 台)。用途が書かれている場合は、その列を用途に割り当てると、文書にシステム名が入ります。"}
doubt.shared-unsized: {en: "The size of shared disks is not specified, so they may count more than once ({count}): {names}", ja: "共有ディスクのサイズの記載がないため、重複して数えている可能性があります ({count} 台): {names}"}
doubt.unclustered: {en: "Not a clustered role, so not restarted when its host fails ({count}): {names}", ja: "クラスターの役割として登録されていないため、ホストの障害時に再起動されません ({count} 台): {names}"}
doubt.apart: {en: "Anti-affinity rules keep these VMs on different hosts, and so does the design ({count}): {names}", ja: "アンチアフィニティ ルールを設計に引き継ぎ、別々のホストに配置します ({count} 台): {names}"}
doubt.together: {en: "Affinity rules keep these VMs on one host. The build plan does not set such rules, so check whether they are still needed ({count}): {names}", ja: "アフィニティ ルールで同じホストに配置されています。このルールは構築手順では設定しないため、引き続き必要か確認してください ({count} 台): {names}"}
doubt.replica-site: {en: "The hosts that keep these replicas are treated as a second site. Confirm that they are located elsewhere ({count}): {names}", ja: "レプリカを保持するホストを、別のサイトとして扱います。設置場所が異なることを確認してください ({count} 台): {names}"}
doubt.replica-unlisted: {en: "Replicated to hosts that are not in the files, so no replica is added to the design. Import the list of those hosts together with this one ({count}): {names}", ja: "複製先のホストがファイルにないため、レプリカは設計に追加しません。複製先の一覧も合わせて取り込んでください ({count} 台): {names}"}
doubt.too-many-sites: {en: "The list has more sites than a design holds, so all are merged into one. Import it in parts to keep them ({count}): {names}", ja: "サイト数が上限を超えるため、1 つのサイトにまとめました。分けて扱うには、一覧を分割して取り込んでください ({count} 件): {names}"}
doubt.clusters: {en: "{count} source clusters are merged, except that new hosts keep names such as DMZ or Oracle apart (the question “Clusters of the inventory” changes this): {names}", ja: "移行元の複数のクラスターを統合します。ホストを新規に提案する場合、DMZ や Oracle などの名前のものは分けたままにします。質問「移行元クラスターの扱い」で変更できます ({count} 件): {names}"}
how-to-list: {en: "--list shows every name.", ja: "すべての名前を表示するには --list を指定します。"}
how-to-include: {en: "--include NAME includes a VM that was left out.", ja: "除外された仮想マシンを取り込むには、--include に名前を指定します。"}
include-unmatched: {en: "--include {pattern} has no effect: nothing of that name was left out.", ja: "--include {pattern} に該当する、除外された仮想マシンはありません。"}
choose-encoding: {en: "To read the files in another encoding, name it with --encoding, such as --encoding shift_jis or --encoding windows-1252.", ja: "別の文字コードで読み取るには、--encoding shift_jis や --encoding windows-1252 のように指定してください。"}
no-such-encoding: {en: "--encoding {name}: there is no such encoding. Examples: utf-8, shift_jis, euc-jp, windows-1252.", ja: "--encoding {name}: この文字コードは使用できません。例: utf-8、shift_jis、euc-jp、windows-1252"}
assignment.field: {en: "--column {text}: expected FIELD=COLUMN with one of these fields: {choices}", ja: "--column {text}: 「項目=列」の形式で指定してください。使用できる項目: {choices}"}
assignment.column: {en: "--column {text}: there is no such column. Give a number, a letter or a heading: {choices}", ja: "--column {text}: 該当する列がありません。列の番号、列記号、または見出しを指定してください: {choices}"}
assignment.table: {en: "--column {text}: there is no such sheet or file. There are: {choices}", ja: "--column {text}: 該当するシートまたはファイルがありません。指定できる名前: {choices}"}
assignment.name: {en: "{choices}: assign the column with the names too, with --column {text}COLUMN.", ja: "{choices}: 仮想マシン名の列も、--column {text} に続けて指定してください。"}
assignment.idle: {en: "--column {text} has no effect: that is how the list is read anyway.", ja: "--column {text} は結果に影響しません。自動で読み取った内容と同じです。"}
assignment.replaced: {en: "--column {text} has no effect: a later --column replaces it. A column holds one field, and a field has one column.", ja: "--column {text} は、後の --column で上書きされるため、結果に影響しません。列と項目は 1 対 1 で割り当てます。"}
none-off: {en: "--without-off has no effect: no VM is listed as switched off.", ja: "停止中と記載された仮想マシンがないため、--without-off は結果に影響しません。"}
needs-files: {en: "{option} has no effect without an inventory file.", ja: "インベントリのファイルを指定していないため、{option} は結果に影響しません。"}
questionnaire-no-update: {en: "A questionnaire holds a whole design and cannot update one. Import it without --update.", ja: "ヒアリングシートは設計全体を含むため、更新には使用できません。--update を付けずに取り込んでください。"}
questionnaire-alone: {en: "{file} is a questionnaire. Import it alone, then add the inventories with --update.", ja: "{file} はヒアリングシートです。単独で取り込んでから、--update でインベントリを追加してください。"}
questionnaire-no-options: {en: "The options for inventories have no effect on a questionnaire.", ja: "インベントリ用のオプションは、ヒアリングシートには適用されません。"}
too-large: {en: "The design would exceed the limits of a design file (VMs, workloads or bytes). Divide the estate into several designs.", ja: "仮想マシン数、ワークロード数、またはサイズが、設計ファイルの上限を超えます。複数の設計に分けてください。"}
incomplete: {en: "The design is not updated: part of the inventory could not be read, and its VMs would be removed.", ja: "インベントリの一部を読み取れませんでした。その仮想マシンが削除されてしまうため、設計は更新しません。"}
comments-lost: {en: "The comments of the design file could not be carried over. They remain in the earlier file.", ja: "設計ファイルのコメントを引き継げませんでした。コメントは更新前のファイルに残っています。"}
updated: {en: "VMs added: {added}, removed: {removed}, resized: {resized}, otherwise changed: {changed}.", ja: "仮想マシンの追加 {added} 台、削除 {removed} 台、サイズ変更 {resized} 台、その他の変更 {changed} 台。"}
mostly-removed: {en: "Most VMs of the design are not in this inventory. Check that it is the right one and complete.", ja: "設計の仮想マシンの大半が、このインベントリにありません。ファイルの取り違えや不足がないか確認してください。"}
replicas-lost: {en: "These VMs have no replica any more, so the assessment no longer counts on their failover ({count}): {names}", ja: "次の仮想マシンにはレプリカがないため、レプリカへのフェールオーバーはできないものとして評価します ({count} 台): {names}"}
sites-guessed: {en: "The design does not know these hosts or clusters by name. Check that each is at the site shown: {names}", ja: "次のホストまたはクラスターは設計に名前がないため、サイトを推定しました。設置場所が正しいか確認してください: {names}"}
signed-before: {en: "The signatures stay with the versions that were signed. They do not cover these changes.", ja: "署名は、署名した時点の版とともに残ります。今回の変更は署名の対象に含まれません。"}
change.added: {en: "Added", ja: "追加"}
change.removed: {en: "Removed", ja: "削除"}
change.resized: {en: "Resized", ja: "サイズ変更"}
change.changed: {en: "Changed", ja: "変更"}
change.measured: {en: "Measurements replaced", ja: "実測値を更新"}
change.machines: {en: "VMs: {count}", ja: "仮想マシン {count} 台"}
change.replica-lost: {en: "No longer replicated", ja: "レプリカの消失"}
change.replica-changed: {en: "Replication changed", ja: "レプリケーションの変更"}
change.replica-new: {en: "Now replicated", ja: "レプリケーションの開始"}
change.split: {en: "Split into a new workload, because its replication differs", ja: "レプリケーションの状態が異なるため、ワークロードを分割"}
change.new-site: {en: "Site added", ja: "サイトを追加"}
change.overridden: {en: "An override still counts on the lost replica; please remove it", ja: "なくなったレプリカを前提とする例外が残っています (削除してください)"}
change.hosts-kept: {en: "Hosts left as they are, because only a part of the site is listed", ja: "サイトの一部のみの一覧のため、ホストは変更なし"}
change.hosts-unlisted: {en: "Some hosts are not in the inventory, and are left as they are", ja: "インベントリにないホストがあるサイト (該当ホストは変更なし)"}
change.unlisted: {en: "Not covered by the inventory, left as it is", ja: "インベントリの範囲外 (変更なし)"}
change.elsewhere: {en: "Listed at another site, not moved", ja: "別のサイトに記載 (移動なし)"}
change.followed: {en: "Value taken from the inventory", ja: "インベントリの値を回答に反映"}
change.differs: {en: "Value kept, please check", ja: "回答を維持 (要確認)"}
change.dropped: {en: "Empty workload removed", ja: "空になったワークロードを削除"}
change.emptied: {en: "Empty workload kept for its settings; it is sized until you delete it", ja: "回答のある空のワークロードを維持 (削除するまで計算の対象)"}
change.untouched: {en: "Site not in the inventory, left as it is", ja: "インベントリにないサイト (変更なし)"}
difference: {en: "{label} {old} → {new}", ja: "{label} {old} → {new}"}
given: {en: "{label}: {new}", ja: "{label}: {new}"}
conflict: {en: "{label} {old} (inventory: {new})", ja: "{label} {old} (インベントリ: {new})"}
field.processors: {en: "Virtual processors", ja: "仮想プロセッサ"}
field.memory_gb: {en: "Memory (GB)", ja: "メモリ (GB)"}
field.disk_gb: {en: "Disks (GB)", ja: "ディスク (GB)"}
field.cluster: {en: "Source cluster", ja: "移行元クラスター"}
field.power: {en: "Power", ja: "電源"}
field.clustered: {en: "Clustered role", ja: "クラスターの役割"}
field.obstacles: {en: "Obstacles", ja: "阻害要因"}
field.firmware: {en: "Firmware", ja: "ファームウェア"}
field.apart: {en: "Anti-affinity rules", ja: "アンチアフィニティ ルール"}
field.together: {en: "Affinity rules", ja: "アフィニティ ルール"}
field.host: {en: "Host", ja: "ホスト"}
field.purpose: {en: "Purpose", ja: "用途"}
field.group: {en: "System", ja: "システム"}
field.replica_site: {en: "Replica site", ja: "複製先のサイト"}
field.replica_seconds: {en: "Interval (seconds)", ja: "複製間隔 (秒)"}
field.site: {en: "Site", ja: "サイト"}
none: {en: none, ja: なし}
power.on: {en: "on", ja: "稼働中"}
power.off: {en: "off", ja: "停止中"}
clustered.yes: {en: "yes", ja: "登録済み"}
clustered.no: {en: "no", ja: "未登録"}
