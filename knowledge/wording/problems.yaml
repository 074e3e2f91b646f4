# Problems with input: {expected}, {found}, {path} and {nearest} are filled in. Codes come from
# facts/, or from the screens and the command line.
# --- the file
unreadable: {en: "The file cannot be read: {found}.", ja: "ファイルを読み取れません ({found})。"}
no-such-file: {en: "The file does not exist.", ja: "ファイルが見つかりません。"}
folder: {en: "This is a folder, not a file.", ja: "ファイルではなく、フォルダーが指定されています。"}
not-permitted: {en: "The file cannot be read: permission denied.", ja: "ファイルへのアクセス権がありません。"}
empty: {en: "The file is empty.", ja: "ファイルが空です。"}
encoding: {en: "Expected {expected} text, found {found}. Save the file as {expected}.", ja: "文字コードが {expected} ではありません ({found})。{expected} で保存してください。"}
encoding-guessed: {en: "Read as {found}, because it is not {expected}. Check the names, and save the file as {expected}.", ja: "文字コードが {expected} ではないため、{found} として読み取っています。名前が正しいことを確認し、{expected} で保存し直してください。"}
too-large: {en: "Expected at most {expected} bytes, found more.", ja: "ファイルが大きすぎます。読み取れるのは {expected} バイトまでです。"}
forbidden-character: {en: "Expected text, found the character {found}, which a design file must not hold.", ja: "設計ファイルに使用できない文字 {found} があります。"}
# --- its YAML
syntax: {en: "Expected well-formed YAML, found {found}. Look at the indentation, the brackets and the quotation marks here.", ja: "YAML の書式が正しくありません ({found})。この位置のインデント、括弧、引用符を確認してください。"}
syntax-end: {en: "Expected a closing bracket, a closing quotation mark or a value, found the end of the text.", ja: "記述が途中で終わっています。閉じ括弧、閉じ引用符、値の不足を確認してください。"}
tab: {en: "Expected spaces, found a tab. YAML is indented with spaces only.", ja: "タブが使用されています。YAML のインデントには、半角スペースだけを使用してください。"}
alias: {en: "Expected a value, found {found}. Anchors and aliases (& and *) are not supported; write the value itself.", ja: "{found} は使用できません。アンカーとエイリアス (& と *) の代わりに、値を直接記述してください。"}
tag: {en: "Expected a value, found {found}. Tags (!) are not supported; write plain values.", ja: "{found} は使用できません。タグ (!) を付けずに、値だけを記述してください。"}
too-deep: {en: "Expected at most {expected} levels, found {found}.", ja: "階層が深すぎます ({found} 段)。{expected} 段以内にしてください。"}
too-many-nodes: {en: "Expected at most {expected} keys and values, found more.", ja: "項目が多すぎます。キーと値は合わせて {expected} 個までです。"}
several-documents: {en: "Expected one YAML document, found {found} and a second one.", ja: "{found} の後に 2 つ目の YAML 文書があります。1 つのファイルには、1 つの文書だけを記述してください。"}
mapping: {en: "Expected keys and values (key: value), found {found}.", ja: "「キー: 値」の形式で記述してください。現在の記述は {found} です。"}
sequence: {en: "Expected a list (lines that begin with a hyphen), found {found}.", ja: "リスト (ハイフンで始まる行) で記述してください。現在の記述は {found} です。"}
scalar: {en: "Expected a single value, found {found}.", ja: "値を 1 つだけ記述してください。現在の記述は {found} です。"}
duplicate-key: {en: "Expected each key once, found {found} a second time.", ja: "キー {found} が重複しています。"}
same-key: {en: "{found} is another name for {expected}. Keep one of them.", ja: "{found} は {expected} の別名です。どちらか一方だけを指定してください。"}
# --- the design
schema: {en: "Expected schema: {expected}, found {found}.", ja: "schema の値は {expected} にしてください。現在の値は {found} です。"}
schema-missing: {en: "Expected a line \"schema: {expected}\", found none.", ja: "「schema: {expected}」の行がありません。"}
unknown-key: {en: "Expected {expected}, found {found}, which is not a valid key here.", ja: "{found} という項目はありません。候補: {expected}。"}
missing: {en: "Expected {expected}, found none. A question may be answered with \"unknown\", but a name or site may not.", ja: "必須の項目 {expected} がありません。質問には unknown (不明) と回答できますが、名前とサイトには使用できません。"}
too-many-entries: {en: "Expected at most {expected} entries, found {found}.", ja: "項目が多すぎます ({found} 件)。{expected} 件以内にしてください。"}
duplicate-name: {en: "Expected a unique name, found {found} and {expected}. Names must differ in more than case, width and spaces.", ja: "名前 {found} が {expected} と重複しています。大文字と小文字、全角と半角、空白の数の違いは区別しません。"}
reserved-name: {en: "Expected the name of a site, found the reserved word {found}.", ja: "{found} は予約語のため、サイト名には使用できません。"}
finding-id: {en: "Expected an id of up to 40 letters, digits, hyphens or underscores, found {found}.", ja: "ID は 40 文字以内の英数字、ハイフン、アンダースコアで指定してください。{found} は使用できません。"}
duplicate-row: {en: "Expected a different id for each row of the log, found {found} a second time. Delete the row that does not apply.", ja: "log の ID {found} が重複しています。不要な方の項目を削除してください。"}
log-outcome: {en: "No. {path} of the log has the outcome {found}, which does not fit its choice or its answer. It is read as {expected}, and as not done. Correct the row, or withdraw the decision and make it again.", ja: "log の No. {path} は、outcome ({found}) が choice または answer と矛盾しています。outcome は {expected}、作業は未完了として読み取っています。記述を修正するか、決定を取り消して選び直してください。"}
log-done: {en: "No. {path} of the log is marked as done, but no work was agreed in it. It is read as not done.", ja: "log の No. {path} は done (完了) となっていますが、合意した作業がありません。未完了として読み取っています。"}
log-number: {en: "The log has two rows with the number {found}. This one is listed as No. {expected}.", ja: "log の番号 {found} が重複しています。この項目は No. {expected} として表示します。"}
log-successor: {en: "No. {path} of the log cannot be superseded by No. {found}, because that row is missing or leads back to this one. Correct or delete superseded_by.", ja: "log の No. {path} の superseded_by が指す No. {found} は、存在しないか、参照が循環しています。superseded_by を修正または削除してください。"}
log-superseded: {en: "No. {path} of the log is superseded by No. {found}, but still has an answer or settings of its own. They are ignored. Delete superseded_by if this decision still holds.", ja: "log の No. {path} は No. {found} に引き継がれていますが、回答や設定が残っています。これらは適用しません。この決定が有効であれば、superseded_by を削除してください。"}
log-words: {en: "No. {path} of the log lacks some or all of its words, so the documents cannot show what the customer read. Restore them, or withdraw the decision and make it again.", ja: "log の No. {path} の文面 (words) が欠けているため、お客様に提示した内容を文書に再現できません。文面を元に戻すか、決定を取り消して選び直してください。"}
log-site: {en: "No. {path} of the log names the site {found}, which the design does not have, so a decision about it no longer applies. If you renamed the site in this file, restore its name and rename it in the app, which keeps the decisions.", ja: "log の No. {path} にあるサイト {found} は設計に存在しないため、このサイトについての決定は適用されません。ファイル上で名前を変更した場合は、元の名前に戻してからアプリで変更すると、決定が引き継がれます。"}
log-workload: {en: "No. {path} of the log names the system {found}, which the design does not have, so a decision about it no longer applies. If you renamed the system in this file, restore its name and rename it in the app, which keeps the decisions.", ja: "log の No. {path} にあるシステム {found} は設計に存在しないため、このシステムについての決定は適用されません。ファイル上で名前を変更した場合は、元の名前に戻してからアプリで変更すると、決定が引き継がれます。"}
duplicate-finding: {en: "Expected a different id for each finding, found {found} a second time.", ja: "指摘事項の ID {found} が重複しています。"}
blank-name: {en: "Expected a name, found blanks only.", ja: "名前が必要ですが、空白です。"}
no-such-site: {en: "Expected a site of the design ({expected}), found {found}.", ja: "{found} というサイトはありません。候補: {expected}。"}
no-such-tier: {en: "tier: expected one of the design's tiers ({expected}), found {found}.", ja: "tier: {found} は tiers にありません。指定できる重要度区分: {expected}。"}
no-such-workload: {en: "depends_on: expected a workload of the design ({expected}), found {found}.", ja: "depends_on: {found} というワークロードはありません。候補: {expected}。"}
dependency-cycle: {en: "depends_on: expected no cycle, found {found}. Remove one of these dependencies.", ja: "depends_on: 依存関係が循環しています ({found})。いずれかの依存を削除してください。"}
copy-at-own-site: {en: "Expected another site or none, found {found}, where the workload itself runs.", ja: "複製先が、稼働するサイト {found} と同じです。別のサイトまたは none を指定してください。"}
memory-contradiction: {en: "Expected at most {expected} GB of memory for VMs (host_memory), which is what the installed memory (host_installed_memory) leaves, found {found}. Correct or remove one of the two.", ja: "仮想マシン用メモリ (host_memory) の {found} GB が、搭載メモリ (host_installed_memory) から使用できる {expected} GB を超えています。どちらかを修正または削除してください。"}
larger-hosts-smaller: {en: "Expected at least {expected} for the larger hosts (larger_hosts), as the smallest host has, found {found}. If no host is the smallest in both cores and memory, enter the lowest values and only the number of larger hosts.", ja: "上位仕様のホスト (larger_hosts) の値 {found} が、最小のホストの {expected} を下回っています。コア数とメモリで大小が逆になる場合は、それぞれの最小値を入力し、上位仕様のホストは台数だけを入力してください。"}
larger-hosts-too-many: {en: "Expected fewer larger hosts (larger_hosts) than the {expected} hosts in all, found {found}. Count only those that are larger than the smallest.", ja: "上位仕様のホスト (larger_hosts) の {found} 台が、全体の {expected} 台以上になっています。最小のホストより仕様が上のものだけを数えてください。"}
link-ends: {en: "Expected two different sites, found {found}.", ja: "サイト間接続には、異なる 2 つのサイトが必要です。現在の値は {found} です。"}
duplicate-link: {en: "Expected each connection once, found {found} a second time.", ja: "サイト間接続 {found} が重複しています。"}
duplicate-override: {en: "Expected one exception (`overrides`) for each decision, found a second one for {found}.", ja: "決定事項 {found} に対する例外承認が重複しています。"}
advised: {en: "{path}: expected the signed advice in lines such as {expected}.", ja: "{path}: 署名時の判定結果を、1 行ずつ {expected} の形式で記述してください。"}
more-problems: {en: "Expected no further problems, found {found} more, which are not listed.", ja: "ほかに {found} 件の問題があります (省略)。"}
# --- the machines of a workload
machines-heading: {en: "{path}: expected the heading {expected}, found {found}.", ja: "{path}: 1 行目には見出し {expected} が必要です。現在の記述は {found} です。"}
machines-cells: {en: "{path}: expected {expected} with a comma between them, found {found}.", ja: "{path}: {expected} をコンマで区切って記述してください。現在の記述は {found} です。"}
machines-figure: {en: "{path}: expected a number without unit such as 8 or 1.5, or nothing, found {found}.", ja: "{path}: 単位のない数値 (例: 8、1.5) が必要です。不明な場合は空欄にします。現在の値は {found} です。"}
# --- inventories
machines-word: {en: "{path}: expected nothing or one of {expected}, found {found}.", ja: "{path}: 空欄にするか、{expected} のいずれかを記述してください。現在の値は {found} です。"}
inventory-no-reader: {en: "Workbooks cannot be read, because the library python-calamine failed to load ({found}). Save the sheet as CSV, or install the library again.", ja: "ライブラリ python-calamine を読み込めないため、ブックを読み取れません ({found})。シートを CSV で保存するか、ライブラリを再インストールしてください。"}
inventory-empty: {en: "The file is empty.", ja: "ファイルが空です。"}
inventory-broken: {en: "The workbook or archive is damaged. Export it again, or save the sheet as CSV.", ja: "ブックまたはアーカイブが破損しています。もう一度エクスポートするか、シートを CSV で保存してください。"}
inventory-format: {en: "Workbooks of this kind are not read. Save it as XLSX or CSV.", ja: "この形式のブックは読み取れません。XLSX または CSV で保存し直してください。"}
inventory-far-out: {en: "Expected a sheet of at most {expected} cells, found a cell at {found}. Delete everything outside the table.", ja: "シートの範囲は {expected} セル以内に収めてください。{found} にセルがあります。表の外にあるセルを削除してください。"}
inventory-protected: {en: "The file is encrypted with a password or a sensitivity label. Remove both and save it again.", ja: "ファイルがパスワードまたは秘密度ラベルで暗号化されています。どちらも外して保存し直してください。"}
inventory-too-large: {en: "Expected at most {expected}, found more. Export only the VMs to be planned, or only the tab vInfo.", ja: "{expected} を超えています。計画の対象とする仮想マシンだけ、または vInfo タブだけをエクスポートしてください。"}
inventory-too-many: {en: "Expected at most {expected} VMs, found more. Export them cluster by cluster.", ja: "仮想マシンが {expected} 台を超えています。クラスターごとにエクスポートしてください。"}
inventory-too-many-files: {en: "Expected at most {expected} files in the archive, found {found}.", ja: "アーカイブ内のファイルが多すぎます。{expected} 個までのところ、{found} 個あります。"}
inventory-no-table: {en: "Expected a workbook or a text file with a table, found {found} in it.", ja: "{found} は読み取れません。ブック、または表を含むテキスト ファイルを指定してください。"}
inventory-quotation: {en: "A quotation mark on this line is not closed, so the lines from here on are left out. Export the file again.", ja: "この行に閉じられていない引用符があるため、これ以降の行は取り込みません。もう一度エクスポートしてください。"}
inventory-sign: {en: "{expected}: {found} is ambiguous. Write it without a thousands separator. The VM is imported without this value.", ja: "{expected}: {found} は 2 とおりに解釈できます。桁区切りの記号を付けずに記載してください。仮想マシンは、この値を空欄にして取り込みます。"}
inventory-number: {en: "{expected}: expected a number, found {found}. The VM is imported without this value.", ja: "{expected}: 数値ではありません ({found})。仮想マシンは、この値を空欄にして取り込みます。"}
inventory-unit: {en: "{expected}: the unit may be MB or GB, so the column is left out. Add the unit to the heading, as in \"{expected} (GB)\".", ja: "{expected}: 単位が MB か GB か判断できないため、この列は取り込みません。「{expected} (GB)」のように、見出しに単位を記載してください。"}
inventory-encoding: {en: "The file is not {expected} text (byte {found}).", ja: "文字コードが {expected} ではありません ({found})。"}
inventory-encoding-guessed: {en: "The file is not Unicode, so it was read as {found}. Check that “{expected}” is spelt correctly.", ja: "Unicode のファイルではないため、{found} として読み取っています。「{expected}」が文字化けしていないか確認してください。"}
inventory-joined-lines: {en: "A lone quotation mark joins the following lines to this one, so their VMs are missing. Remove the mark.", ja: "単独の引用符によって後続の行がこの行に連結され、その仮想マシンを取り込めません。引用符を削除してください。"}
inventory-extra-cells: {en: "The line of {found} has more cells than there are headings, so its values may be shifted. Check for a separator inside a value.", ja: "{found} の行は見出しよりセルが多く、値がずれている可能性があります。値に区切り文字が含まれていないか確認してください。"}
inventory-other-headings: {en: "A second table has {found} where the first has {expected}, but is read like the first. Move it to a sheet of its own.", ja: "2 つ目の表の見出し {found} は最初の表の {expected} と異なりますが、同じ列として読み取ります。別のシートに移してください。"}
inventory-total: {en: "{expected}: this total differs from the sum of the lines above (stated / read: {found}). Check that no line is missing or misread.", ja: "{expected}: 合計が、上の行を足した値と一致しません (記載 / 読み取り: {found})。行の不足や値の誤りがないか確認してください。"}
inventory-like-total: {en: "{found} is as large as the lines above together. It is imported as a VM; if it is a total, call it Total.", ja: "{found} の値は、上の行の合計と同じです。仮想マシンとして取り込みます。合計の行であれば、名前を「合計」にしてください。"}
inventory-rows-differ: {en: "The rows for {found} have one size but name different environments or operating systems. They are treated as one VM; if they are several, give them different names.", ja: "{found} の各行は、サイズは同じですが環境または OS が異なります。1 台として数えますので、別の仮想マシンであれば名前を区別してください。"}
inventory-addresses-differ: {en: "The rows for {found} have one size and purpose but differ in “{expected}”. They are treated as one VM; if they are several, assign that column as the tenant (--column owner=COLUMN on the command line).", ja: "{found} の各行は、サイズと用途は同じですが「{expected}」が異なるため、確認が必要です。現在は 1 台として数えています。別の仮想マシンであれば、その列をテナントに割り当ててください (コマンド ラインでは --column owner=列)。"}
inventory-further-disk: {en: "This line is treated as a further disk of {found}.", ja: "この行は {found} の追加のディスクとして加算します。"}
inventory-quantity: {en: "{expected}: {found} is read as several VMs, each with the sizes in this line.", ja: "{expected}: {found} は複数の仮想マシンとして読み取り、この行のスペックを 1 台あたりの値とします。"}
inventory-power: {en: "{expected}: {found} means neither on nor off. The VM is treated as running.", ja: "{expected}: {found} が稼働中か停止中か判断できません。稼働中として扱います。"}
inventory-struck: {en: "{found} is struck through, but imported. Delete its line if it no longer exists.", ja: "{found} には取り消し線がありますが、取り込みます。対象外であれば、行を削除してください。"}
inventory-unread-disks: {en: "{found} has disks whose size could not be read. They are missing from its disk space.", ja: "{found} には、サイズを取得できなかったディスクがあります。その分はディスク容量に含まれていません。"}
inventory-unreachable: {en: "The host {found} could not be reached, so its VMs are missing. Run the script again when it is up.", ja: "ホスト {found} に接続できなかったため、その仮想マシンは含まれていません。ホストの稼働中に、スクリプトを再実行してください。"}
inventory-azure-local: {en: "The host {found} runs Azure Local (Azure Stack HCI), whose rules and licences differ from Windows Server's. Its release is left unknown.", ja: "ホスト {found} は Azure Local (Azure Stack HCI) で稼働しています。Windows Server とは要件やライセンスが異なるため、バージョンは不明として扱います。"}
inventory-no-names: {en: "The names of the VMs are all empty. Fill them in, or assign another column.", ja: "仮想マシン名がすべて空欄です。名前を記入するか、別の列を指定してください。"}
inventory-numbered: {en: "There is no column with names, so the VMs are numbered.", ja: "名前の列がないため、仮想マシンに連番を付けます。"}
inventory-names-guessed: {en: "{found} is used as the name, because it differs in every line.", ja: "行ごとに値が異なる列 {found} を、仮想マシン名として扱います。"}
inventory-console-table: {en: "This is PowerShell's screen output, which leaves out columns and shortens values. Export the VMs with: Get-VM | Export-Csv vms.csv -NoTypeInformation -Encoding UTF8", ja: "PowerShell の画面出力は、列や値が省略されるため取り込めません。次のコマンドでエクスポートしてください: Get-VM | Export-Csv vms.csv -NoTypeInformation -Encoding UTF8"}
inventory-json: {en: "The JSON is not valid from here on. Export it again with ConvertTo-Json or Export-Csv.", ja: "この位置以降の JSON を解釈できません。ConvertTo-Json または Export-Csv で、もう一度出力してください。"}
inventory-too-many-lines: {en: "Expected at most {expected} lines in a table, found more. Export the VMs cluster by cluster.", ja: "表の行数が上限の {expected} 行を超えています。クラスターごとにエクスポートしてください。"}
inventory-load: {en: "{expected}: expected a percentage from 0 to 100, found \"{found}\". The VM is treated as not measured.", ja: "{expected}: 0～100 の百分率が必要ですが、「{found}」と記載されています。この仮想マシンは未測定として扱います。"}
inventory-load-fraction: {en: "{expected}: no value is above 1, and 0.5 is read as 0.5 %. If it means 50 %, write the values with a percent sign.", ja: "{expected}: すべて 1 以下の値です。0.5 は 0.5 % として読み取ります。50 % の意味であれば、% を付けた値に直してください。"}
inventory-unmatched: {en: "{expected}: \"{found}\" is in no list of VMs, so its measurements are not used.", ja: "{expected}: 「{found}」は仮想マシンの一覧にないため、その実測値は使用しません。"}
inventory-listed-twice: {en: "\"{found}\" is also in an earlier table, with another size. It is counted once, with the larger values; please confirm them.", ja: "「{found}」は、先に読み取った表にも異なるサイズで記載されています。大きい方の値で 1 台として数えますので、確認してください。"}
inventory-too-many-columns: {en: "Expected at most {expected} columns, found {found}. Export only the columns that are needed.", ja: "列が {found} 個あり、上限の {expected} 個を超えています。必要な列だけをエクスポートしてください。"}
inventory-too-many-cells: {en: "Expected at most {expected} values, found more. Export only the columns that are needed.", ja: "値の数が上限の {expected} 個を超えています。必要な列だけをエクスポートしてください。"}
inventory-only-hosts: {en: "This table lists hosts, not VMs. Import it together with the list of VMs. If its rows are VMs, call the column of names “VM”.", ja: "この表は仮想マシンではなく、ホストの一覧です。仮想マシンの一覧と合わせて取り込んでください。仮想マシンの一覧である場合は、名前の列の見出しを「VM」にしてください。"}
inventory-stray-row: {en: "{found} looks like a VM, but is not imported, because no recognised headings stand above its values. Add headings such as VM, CPU and Memory (GB), or remove the row if it is not a VM.", ja: "{found} は仮想マシンと見られますが、値の上に認識できる見出しがないため、取り込みません。「VM」「CPU」「メモリ (GB)」などの見出しを付けてください。仮想マシンでない場合は、行を削除してください。"}
inventory-stray-rows: {en: "The same applies to the rows from here to {found} ({expected} in all).", ja: "この行から {found} までの {expected} 行も、同じ理由で取り込みません。"}
inventory-perhaps-hosts: {en: "This table may list hosts. As there is no other list, its lines are imported as VMs.", ja: "この表はホストの一覧の可能性があります。ほかに一覧がないため、仮想マシンとして取り込みます。"}
inventory-columns: {en: "The columns cannot be recognised by their headings ({expected}). Assign them, as in --column name=1 --column processors=2 --column memory=3:GB.", ja: "見出しから列の内容を判断できません ({expected})。--column name=1 --column processors=2 --column memory=3:GB のように列を指定してください。"}
inventory-no-processors: {en: "There is no column with the number of processors. Name its heading \"CPU\", or assign the column.", ja: "プロセッサ数の列がありません。見出しを「CPU」にするか、列を指定してください。"}
inventory-no-memory: {en: "There is no column with the memory. Name its heading \"Memory (GB)\", or assign the column.", ja: "メモリの列がありません。見出しを「メモリ (GB)」にするか、列を指定してください。"}
inventory-more: {en: "{expected}: {found} more cells like this.", ja: "{expected}: 同じ問題のあるセルが、ほかに {found} 個あります。"}
inventory-other-tab: {en: "This is the tab {found} of RVTools. The VMs are on the tab {expected}.", ja: "これは RVTools の {found} タブです。仮想マシンの一覧は {expected} タブにあります。"}
inventory-no-machines: {en: "No VMs were found. The table needs a heading above each column, such as VM, CPU, Memory (GB), OS.", ja: "仮想マシンが見つかりません。表の各列に、VM、CPU、メモリ (GB)、OS のような見出しが必要です。"}
# --- answers
word: {en: "{path}: expected one of {expected}; found {found}.", ja: "{path}: 次のいずれかを指定してください: {expected}。現在の値は {found} です。"}
word-near: {en: "{path}: expected one of {expected}; found {found}. Did you mean {nearest}?", ja: "{path}: 次のいずれかを指定してください: {expected}。現在の値は {found} です。{nearest} の誤りではありませんか。"}
azure-local: {en: "{path}: Azure Local (Azure Stack HCI) is not covered. The nearest design is Windows Server 2025 with Storage Spaces Direct (host_release: 2025, shared_storage.s2d: yes), whose failures and guest methods are similar. Its hardware, networks, licences and build scripts do not apply: Azure Local is a subscription on catalogue hardware, needs a connection to Azure, takes at most 4 + 4 hosts in two rooms, and has no stretched cluster.", ja: "{path}: Azure Local (Azure Stack HCI) は対象外です。最も近い構成は、Windows Server 2025 と記憶域スペース ダイレクト (host_release: 2025、shared_storage.s2d: yes) で、障害時の動作とゲストの保護方式の参考になります。ハードウェア、ネットワーク、ライセンス、構築スクリプトは当てはまりません。Azure Local は、カタログに掲載されたハードウェアで使用するサブスクリプションで、Azure への接続が必要です。2 つの部屋に置けるホストは 4 台ずつまでで、ストレッチ クラスターは構成できません。"}
decimal: {en: "{path}: expected a number {expected}, with at most two decimals; found {found}.", ja: "{path}: 小数第 2 位までの数値 ({expected}) を指定してください。現在の値は {found} です。"}
count: {en: "{path}: expected a whole number {expected}; found {found}.", ja: "{path}: 整数 ({expected}) を指定してください。現在の値は {found} です。"}
price: {en: "{path}: expected a price of 0 or more, such as 1176.50; found {found}.", ja: "{path}: 0 以上の単価 (例: 98000) を指定してください。現在の値は {found} です。"}
price-code: {en: "prices: expected an item code of the order list, such as {expected}; found {found}.", ja: "prices: 調達品一覧の品目コード (例: {expected}) を指定してください。現在の値は {found} です。"}
duration: {en: "{path}: expected a duration such as {expected}; found {found}.", ja: "{path}: 時間の長さ (例: {expected}) を指定してください。現在の値は {found} です。"}
zero-interval: {en: "{path}: no product of this kind replicates without a delay. Enter the interval of its job, or the lag that its vendor confirms, such as 10 s. If neither is known, leave the setting out.", ja: "{path}: この種類の製品の複製には必ず遅延があるため、0 は指定できません。ジョブの間隔か、ベンダーに確認した遅延 (例: 10 s) を指定してください。どちらも不明な場合は省略してください。"}
minutes-or-months: {en: "{path}: {found} can mean minutes or months. Write {expected} min or {expected} months.", ja: "{path}: {found} は、分とも月とも読めます。「{expected} 分」または「{expected} か月」と指定してください。"}
ambiguous-number: {en: "{path}: expected {expected} or {nearest}; found {found}, whose point can mark decimals or thousands.", ja: "{path}: {found} のピリオドは、小数点とも桁区切りとも読めます。「{expected}」または「{nearest}」と指定してください。"}
size-unit: {en: "{path}: expected a unit such as {expected}; found {found}.", ja: "{path}: {expected} などの単位で指定してください。現在の値は {found} です。"}
size-bits: {en: "{path}: expected bytes per second ({expected}); found {found}, which counts bits. 8 Mbps are 1 MB/s.", ja: "{path}: {found} はビット単位の速度です。バイト単位 ({expected}) で指定してください。8 Mbps が 1 MB/s に当たります。"}
size-fraction: {en: "{path}: expected a whole number; found {found}, which is {expected}. Round it up or down.", ja: "{path}: {found} は {expected} に当たり、整数になりません。端数を切り上げるか、切り捨ててください。"}
read-as-earlier: {en: "{path}: {found} is read as {expected}, as in an earlier release. Write that, or the value that you mean.", ja: "{path}: {found} は、以前のバージョンと同じく {expected} として読み取っています。この値か、意図した値に書き換えてください。"}
read-as-no-interval: {en: "{path}: {found} is treated as not specified, since no product of this kind replicates without a delay. Enter the interval of its job, or the lag that its vendor confirms, such as 10 s.", ja: "{path}: この種類の製品の複製には必ず遅延があるため、{found} は未指定として扱っています。ジョブの間隔か、ベンダーに確認した遅延 (例: 10 s) を指定してください。"}
read-as-minutes: {en: "{path}: {found} is read as minutes, as in an earlier release, but can also mean months. Write {nearest} min or {nearest} months.", ja: "{path}: {found} は、以前のバージョンと同じく分として読み取っていますが、月とも読めます。「{nearest} 分」または「{nearest} か月」と指定してください。"}
read-as-bytes: {en: "{path}: {found} counts bytes and is read as {expected}. Earlier releases took it for bits; if you mean those, write {nearest}.", ja: "{path}: {found} はバイト単位のため、{expected} として読み取っています。以前のバージョンと同じくビット単位とする場合は、{nearest} と指定してください。"}
read-as-signed: {en: "{path}: {found} is read as {expected}, as in the signed version. In a new design it means {nearest}; write that to change the setting.", ja: "{path}: {found} は、署名版に合わせて {expected} として読み取っています。新しい設計では {nearest} を意味します。回答を変更する場合は、その値に書き換えてください。"}
date: {en: "{path}: expected a date {expected}; found {found}.", ja: "{path}: 日付を {expected} の形式で指定してください。現在の値は {found} です。"}
too-long: {en: "Expected at most {expected} characters, found more: {found}", ja: "{expected} 文字以内で入力してください。現在の値: {found}"}
control-character: {en: "Expected text on one line, found a control character: {found}", ja: "制御文字が含まれています: {found}"}
group-sizes: {en: "{path}: expected one figure for each cluster name, such as \"{expected}\"; found {found}.", ja: "{path}: クラスター名ごとに数値を 1 つ、「{expected}」の形式で指定してください。現在の値は {found} です。"}
cluster-plan: {en: "{path}: expected up to 200 clusters of 1 to 64 hosts, such as \"{expected}\"; found {found}.", ja: "{path}: クラスター (200 個まで、各 1 ～ 64 台) を「{expected}」の形式で指定してください。現在の値は {found} です。"}
host-catalogue: {en: "{path}: expected a list of server models such as {expected}; found {found}.", ja: "{path}: サーバーのモデルを {expected} のようなリストで指定してください。現在の値は {found} です。"}
model-incomplete: {en: "Expected {expected} in this server model, found none.", ja: "このサーバーのモデルには、必須の項目 {expected} がありません。"}
# --- planned values
cannot-be-planned: {en: "Only a fact that an order or a task can change may be planned, found {found}. State it outside `planned`.", ja: "`planned` に書けるのは、調達や作業で変更できる現状の値だけです。{found} は `planned` の外に書いてください。"}
planned-without-value: {en: "Expected the value that is planned, found {found}. Enter a value, or remove the key.", ja: "変更後の値が必要ですが、現在の値は {found} です。値を指定するか、このキーを削除してください。"}
