# Messages about the cells of a filled questionnaire or parameter sheet.
hearing.partly: {en: "The questionnaire was opened. Please check these cells:", ja: "ヒアリングシートを開きました。次のセルを確認してください。"}
hearing.too-many: {en: "{file}, sheet “{sheet}”: {n} entries, but at most {limit} can be read.", ja: "{file} のシート「{sheet}」: {n} 件あります。取り込めるのは {limit} 件までです。"}
hearing.stray:
  en: "not used, because the row or column is not one of the questionnaire's (“{found}”)."
  ja: "ヒアリングシートの行または列として識別できないため、取り込んでいません (「{found}」)。"
hearing.other-sheet:
  en: "not used, because this sheet is not part of the questionnaire or has lost its hidden first column (“{found}”)."
  ja: "ヒアリングシート以外のシートであるか、非表示の先頭列が削除されているため、取り込んでいません (「{found}」)。"
hearing.no-name: {en: "not used, because the column has no name.", ja: "この列に名前が記入されていないため、取り込んでいません。"}
hearing.bad-name:
  en: "not used, because “{name}” cannot be a name. Enter another one of at most {longest} characters."
  ja: "「{name}」は名前に使用できないため、取り込んでいません。{longest} 文字以内の別の名前を記入してください。"
hearing.same-name: {en: "not used, because the name “{name}” is already in {other}.", ja: "名前「{name}」が {other} と重複しているため、取り込んでいません。"}
hearing.no-owner:
  en: "not used, because it is unclear which location or system this column describes. Type its name into the row of names."
  ja: "どの拠点またはシステムの列かを特定できないため、取り込んでいません。名前の行に、対象の名前を直接入力してください。"
hearing.owner-changed:
  en: "used for “{name}” by name, although the column has the number of “{other}”. Check that this is right."
  ja: "名前に従って「{name}」の回答として取り込みましたが、列の番号は「{other}」のものです。正しいかどうかを確認してください。"
hearing.site-assumed: {en: "“{name}” has no known location and was placed at “{site}”.", ja: "「{name}」の拠点を特定できないため、「{site}」に配置しました。"}
hearing.copy-at-own-site: {en: "not used, because the system itself runs at this location.", ja: "複製先がシステムの稼働する拠点と同じため、取り込んでいません。"}
hearing.memory-contradiction: {en: "not used, because the installed memory leaves only {most} GB for VMs.", ja: "搭載メモリのうち仮想マシンに使用できる {most} GB を超えるため、取り込んでいません。"}
hearing.larger-hosts: {en: "not used, because it contradicts the number or the size of the hosts. All hosts are judged as the smallest.", ja: "ホストの台数または最小のホストの仕様と矛盾するため、取り込んでいません。全ホストを最小の仕様として判定します。"}
hearing.planned-without-value: {en: "not used, because a planned change needs a definite value.", ja: "変更後の値が確定していないため、取り込んでいません。"}
hearing.link-ends: {en: "not used, because a connection needs two different names from the sheet “Locations”.", ja: "取り込んでいません。接続には、「拠点」シートにある異なる 2 つの名前が必要です。"}
hearing.conflict: {en: "not used, because this question has different answers in several cells.", ja: "同じ質問への回答がセルによって異なるため、取り込んでいません。"}
hearing.broken: {en: "not used, because {found} is an error or a formula without a result. Enter the value.", ja: "{found} はエラーまたは未計算の数式のため、取り込んでいません。値を記入してください。"}
hearing.unfit: {en: "“{found}” was not used for “{label}”. {expected}", ja: "「{found}」は「{label}」の回答として読み取れないため、取り込んでいません。{expected}"}
hearing.not-used: {en: "not used. {cause}", ja: "取り込んでいません。{cause}"}
hearing.to-check: {en: "used, but check it. {cause}", ja: "取り込みましたが、確認が必要です。{cause}"}
hearing.unfit-server: {en: "“{found}” cannot be read as “{label}”. The server was imported without it.", ja: "「{found}」は「{label}」の値として読み取れません。この値を除いてサーバーを取り込みました。"}
hearing.expected.word: {en: "Choose from: {choices}", ja: "次の中から選択してください: {choices}"}
hearing.expected.decimal: {en: "Enter a number from {least} to {most}, with at most two decimals.", ja: "{least} から {most} までの数値を、小数第 2 位までで記入してください。"}
hearing.expected.count: {en: "Enter a whole number from {least} to {most}.", ja: "{least} から {most} までの整数を記入してください。"}
hearing.expected.duration: {en: "Enter a number with its unit, such as 30 s, 5 min, 4 h or 1 d.", ja: "30 秒、5 分、4 時間、1 日のように、数字と単位で記入してください。"}
hearing.expected.minutes-or-months: {en: "It can mean minutes or months. Enter {number} min or {number} months.", ja: "分とも月とも読めます。「{number} 分」または「{number} か月」と記入してください。"}
hearing.expected.date: {en: "Enter a date as YYYY-MM-DD.", ja: "日付を YYYY-MM-DD の形式で記入してください。"}
hearing.expected.text: {en: "Enter plain text of at most {longest} characters.", ja: "制御文字を含めず、{longest} 文字以内で記入してください。"}
hearing.no-such-workload:
  en: "not used, because there is no system “{name}”. Use a name from the sheet “Systems”."
  ja: "「{name}」というシステムがないため、取り込んでいません。「システム」シートにある名前を記入してください。"
hearing.no-such-provider: {en: "the dependency on “{names}” was not used, because there is no such system. Separate names with commas.", ja: "「{names}」というシステムがないため、この依存関係は取り込んでいません。複数の名前はコンマで区切ってください。"}
hearing.cycle: {en: "a dependency was not used, because it closes a cycle: {names}", ja: "依存関係が循環するため、その一部を取り込んでいません: {names}"}
hearing.no-issue: {en: "not used, because the row describes no issue.", ja: "この行に有効な指摘内容がないため、取り込んでいません。"}
hearing.no-priority: {en: "the finding was imported with the priority “{taken}”. Choose from: {choices}", ja: "優先度を読み取れないため、「{taken}」として取り込みました。次の中から選択してください: {choices}"}
hearing.too-many-findings: {en: "not used, because a design can hold only {limit} findings of the author.", ja: "設計者による指摘は {limit} 件までのため、取り込んでいません。"}
hearing.no-system: {en: "not used, because the row names no system.", ja: "この行にシステム名が記入されていないため、取り込んでいません。"}
hearing.no-server-name: {en: "not used, because the row has no valid server name.", ja: "この行に有効なサーバー名がないため、取り込んでいません。"}

parameters.broken:
  en: "{file}, {cell}: not used, because {found} is an error or a formula without a result. Enter the value."
  ja: "{file} の {cell}: {found} はエラーまたは未計算の数式のため、取り込んでいません。値を記入してください。"
parameters.no-column:
  en: "{file}, {sheet}: exactly one column must have the heading “{label}”. Its values were not used."
  ja: "{file} のシート「{sheet}」: 見出しが「{label}」の列を 1 つに特定できないため、その値を取り込んでいません。"
parameters.no-such-site:
  en: "{file}, {cell}: not used, because the design has no site “{site}”."
  ja: "{file} の {cell}: 設計に「{site}」というサイトがないため、取り込んでいません。"
parameters.not-needed:
  en: "{file}, {cell}: not used, because the build plan of the present design has no such value."
  ja: "{file} の {cell}: 現在の設計の構築手順に該当する値がないため、取り込んでいません。"
parameters.other-cells:
  en: "{file}, {cell}: not used. These cells were added or differ from the present design, and the build plan does not read them."
  ja: "{file} の {cell}: 追記されたセル、または現在の設計と異なるセルです。構築手順書には反映されません。"
