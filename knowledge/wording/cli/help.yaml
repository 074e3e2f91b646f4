# The help of the command line.
about: {en: Advises on high availability with Windows Server and Hyper-V., ja: Windows Server と Hyper-V の高可用性構成を提案し、判定します。}
exit-codes:
  en: "Exit code: 0 advice given; 1 a specified configuration, preference or requirement cannot be met; 2 the input cannot be used; 3 internal error."
  ja: "終了コード: 0 判定完了、1 指定、希望または必須の条件を満たせない、2 入力を使用できない、3 内部エラー"

verb.hearing: {en: "write the requirements questionnaire (Excel)", ja: "記入用のヒアリングシート (Excel) を作成"}
verb.ask: {en: "list the open questions", ja: "未回答の質問を表示"}
verb.check: {en: "check whether a design file can be used", ja: "設計ファイルを検査"}
verb.propose: {en: "show complete variants side by side", ja: "構成案を比較"}
verb.methods: {en: "compare the methods that could protect each workload", ja: "ワークロードごとに保護方式を比較"}
help.workload: {en: "only this workload; may be repeated", ja: "対象のワークロード (複数指定可)"}
help.json: {en: "print JSON", ja: "JSON で出力"}
verb.report: {en: "write the rationale (Markdown); `bundle` has the notes for the engineer", ja: "基本設計書 (Markdown) を作成 (構築担当者向けの補足資料は `bundle` で出力)"}
verb.assess: {en: "print required against achieved, the clusters and the order list as JSON", ja: "要件の充足状況、クラスター、調達品を JSON で出力"}
verb.json: {en: "print the advice as data", ja: "判定結果をデータとして出力"}
verb.why: {en: "show the reasons, down to the answers", ja: "判定の根拠を回答までさかのぼって表示"}
verb.what-if: {en: "find the changes that would make an option possible", ja: "選択肢の採用に必要な変更を検索"}
verb.hangs-on: {en: "find the answers that would change a decision", ja: "決定を左右する回答を検索"}
verb.sign: {en: "store this version in the design file under a name", ja: "現在の版に名前を付けて設計ファイルに記録"}
verb.compare: {en: "compare a design with another, with a change to it, or with its signed version", ja: "別の設計、条件を変えた場合、または署名版と比較"}
verb.word: {en: "write the rationale with drawings and appendices (Word)", ja: "構成図と付録を含む基本設計書 (Word) を作成"}
verb.order: {en: "write the order list with cells for prices (Excel)", ja: "単価の記入欄付きの調達品一覧 (Excel) を作成"}
verb.prices: {en: "store the prices of a filled order list in the design", ja: "記入済みの調達品一覧の単価を設計に保存"}
help.priced-workbook: {en: "an order list with unit prices filled in", ja: "単価を入力した調達品一覧"}
verb.parameters: {en: "write the parameter sheet (Excel)", ja: "パラメーターシート (Excel) を作成"}
verb.build: {en: "write the build plan with scripts (ZIP)", ja: "構築手順書とスクリプト (ZIP) を作成"}
verb.tests: {en: "write the acceptance tests (Excel)", ja: "障害試験仕様書 (Excel) を作成"}
verb.drawio: {en: "write editable drawings (draw.io)", ja: "編集可能な構成図 (draw.io) を作成"}
verb.slides: {en: "write editable slides (PowerPoint)", ja: "編集可能なスライド (PowerPoint) を作成"}
verb.decisions: {en: "write decision records (ZIP of Markdown, MADR)", ja: "意思決定記録 (MADR 形式の Markdown の ZIP) を作成"}
verb.sarif: {en: "write findings for code scanning (SARIF)", ja: "コード スキャン用の指摘事項 (SARIF) を出力"}
verb.bundle: {en: "write all documents as one ZIP file", ja: "すべての文書を 1 つの ZIP ファイルに出力"}
verb.schema: {en: "print the JSON schema of design files", ja: "設計ファイルの JSON スキーマを出力"}
verb.knowledge: {en: "search the records and rules; without words, which product supports which method", ja: "指針とルールを検索 (語句を省略すると、製品と方式の対応表などを表示)"}
verb.examples: {en: "list the example designs", ja: "設計例のファイルを表示"}

help.verb: {en: "COMMAND --help shows the options of a command", ja: "各コマンドのオプションは COMMAND --help で表示"}
help.help: {en: "show this help", ja: "このヘルプを表示"}
help.version: {en: "show the version", ja: "バージョンを表示"}
help.no-progress: {en: "do not report the progress of long work", ja: "時間のかかる処理の進行状況を表示しない"}
help.lang: {en: "language of the output", ja: "出力の言語"}
help.output: {en: "write to this file", ja: "出力先のファイル"}
help.design: {en: "the design file (YAML)", ja: "設計ファイル (YAML)"}
help.other: {en: "a second design file", ja: "比較する設計ファイル"}
help.as-of: {en: "reference date, YYYY-MM-DD; default: the date in the design, else today", ja: "判定の基準日 (YYYY-MM-DD)。省略時は設計ファイルの指定、指定がなければ本日"}
help.catalogue: {en: "propose hosts from the server models in this YAML file", ja: "この YAML ファイルのサーバー モデルからホストを提案"}
help.matcher: {en: "rete lets experta's own network match every rule: the same output, more slowly", ja: "rete を指定すると、すべてのルールを experta の Rete ネットワークで照合 (出力は同じで、処理時間は増加)"}
help.release: {en: "with the hosts on this release of Windows Server", ja: "ホストをこのバージョンの Windows Server にして判定"}
help.variant: {en: "number of the variant, as listed by propose", ja: "構成案の番号 (propose で確認)"}
help.template: {en: "a Word document or template that the text is added to", ja: "出力に使用する Word の文書またはテンプレート (末尾に本文を追加)"}
help.parameters: {en: "a filled parameter sheet that the values are taken from", ja: "値の取り込み元とする記入済みのパラメーターシート"}
help.decision: {en: "the decision, such as guest_layer/SQL", ja: "対象とする決定事項 (例: guest_layer/SQL)"}
help.option: {en: "an option of that decision, such as guest-cluster", ja: "対象とする選択肢 (例: guest-cluster)"}
help.full: {en: "every reason, and the decisions that it rests on", ja: "すべての根拠と、その前提となる決定事項を表示"}
help.finding: {en: "a finding or task by its id, as json lists them; may be repeated", ja: "対象とする指摘事項または作業項目の ID (json の出力にあるもの)。繰り返し指定可"}
help.name: {en: "name of the version (required)", ja: "版の名前 (必須)"}
help.signer: {en: "name of the person who signs", ja: "署名者の氏名"}
help.date: {en: "date of the signature, YYYY-MM-DD; default: today", ja: "署名日 (YYYY-MM-DD)。省略時は本日"}
help.appendices: {en: "include the appendices", ja: "付録も 1 つのファイルに出力"}
help.pictures: {en: "diagrams as files beside the document (default with -o), embedded in it, or as a Mermaid block (default without -o)", ja: "図の形式。files は別ファイル (-o 指定時の既定)、embedded は文書への埋め込み、mermaid は Mermaid 記法 (-o 省略時の既定)"}
help.all: {en: "every question, as a requirements questionnaire", ja: "すべての質問をヒアリングシートとして出力"}
