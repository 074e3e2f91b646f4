# Texts of the report, the hearing sheet and the chain of reasons. What stands in braces is filled in.
join.or: {en: " or ", ja: " または "}
join.items: {en: ", ", ja: 、}
join.parts: {en: "; ", ja: " / "}
join.of: {en: "{what} ({who})", ja: "{what} ({who})"}
join.assumed: {en: "{what} (assumed)", ja: "{what} (仮定)"}

decision.both-layers: {en: Protection within the site, ja: サイト内の保護}
verdict.between: {en: "{undetermined}: {low} at worst, {high} at best", ja: "{undetermined} (回答により「{low}」から「{high}」まで変わる)"}

checks.none-assumed: {en: No single assumed answer would change a decision., ja: 仮定した回答に、単独で決定を左右するものはない。}
checks.title: {en: "{what}: {option}", ja: "{what}: {option}"}
hangs-on.assumed: {en: Assumed answers that would change the decision, ja: 決定を左右する回答 (仮定した回答)}
hangs-on.others: {en: Other answers that would change the decision, ja: 決定を左右する回答 (その他の回答)}
hangs-on.none: {en: None., ja: なし。}
hangs-on.firm: {en: Decisions that no single answer would change, ja: 1 つの回答を変更しても変わらない決定事項}
hangs-on.open: {en: Still open (see ask), ja: 未確定の決定事項 (ask で確認)}
what-if.now: {en: "Result at present: {verdict}.", ja: "現在の判定: {verdict}。"}
what-if.good: {en: No change is needed., ja: 変更は不要である。}
what-if.all-good: {en: Every option is already possible., ja: すべての選択肢を採用できる。}
what-if.found: {en: "{said}.", ja: "{said}。"}

chain.number: {en: "R{n}", ja: "R{n}"}
chain.option: {en: "{option}: {verdict}{mark}. {parts}", ja: "{option}: {verdict}{mark}。{parts}"}
chain.chosen: {en: " – chosen", ja: " (採用)"}
chain.provisional: {en: " – current first choice", ja: " (暫定)"}
chain.wished: {en: " (preference)", ja: " (希望)"}
chain.planned: {en: " (plan)", ja: " (計画)"}
chain.against: {en: "Against: {numbers}", ja: "懸念点: {numbers}"}
chain.merits: {en: "For: {numbers}", ja: "利点: {numbers}"}
chain.overruled: {en: "Not followed: {numbers}", ja: "採用しなかった見解: {numbers}"}
chain.no-reason: {en: Nothing for or against it., ja: 該当する利点や懸念点なし}
chain.mark: {en: R, ja: R}
chain.decision-mark: {en: D, ja: D}
chain.title: {en: "{number} {title}", ja: "{number} {title}"}
chain.reason: {en: "{kind}. {said}", ja: "{kind}。{said}"}
chain.as: {en: "Same guidance as {number}.", ja: "指針は{number}と同じである。"}
chain.decision: {en: "decision “{decision}”", ja: "決定事項「{decision}」"}
chain.of-option: {en: "{option}: {said}", ja: "{option}: {said}"}
chain.missed: {en: "{verdict} – {missed}", ja: "{verdict} ({missed})"}
chain.kind.Merit: {en: for it, ja: 利点}
chain.kind.Finding: {en: Finding, ja: 指摘事項}
chain.kind.Task: {en: Task, ja: 作業項目}

sheet.title: {en: Requirements questionnaire for Hyper-V high availability, ja: Hyper-V 高可用性 ヒアリングシート}
sheet.about:
  en: Words in code font are those of the design file. If a question is not answered, its default is used, and the rationale marks it as assumed.
  ja: 等幅フォントの語は、設計ファイルでの表記である。回答のない質問は既定値で判定し、基本設計書に仮定として記載する。
sheet.design: {en: Design as a whole, ja: 設計全体}
sheet.site: {en: For each site, ja: サイトごと}
sheet.link: {en: For each connection between sites with replication, ja: 複製を行うサイト間の接続ごと}
sheet.workload: {en: For each workload, ja: ワークロードごと}
sheet.answer: {en: Answer, ja: 回答}
sheet.networks: {en: Networks of a site, ja: サイトのネットワーク}
sheet.about-networks:
  en: One row for each existing or planned network. What is not decided yet (`none`) is proposed. Redundancy, role and metric are only needed for a dedicated network. In the design file, the key combines row and column, as in `networks.csv.role`.
  ja: 既存または計画中のネットワークを 1 行ずつ記入する。未定 (`none`) の項目には、構成を提案する。冗長化、役割、メトリックは、専用のネットワークを用意する場合だけ記入する。設計ファイルのキーは、`networks.csv.role` のように、行と列の項目をつなげたものである。
sheet.network.plan: {en: Plan, ja: 計画}
sheet.network.redundancy: {en: Redundancy, ja: 冗長化}
sheet.network.role: {en: Cluster role, ja: クラスターでの役割}
sheet.network.metric: {en: Metric, ja: メトリック}
sheet.network.vlan: {en: VLANs of the VMs, ja: 仮想マシンの VLAN}
sheet.column.column: {en: Column, ja: 列}
sheet.glossary: {en: Terms, ja: 用語}
sheet.column.term: {en: Term, ja: 用語}
sheet.column.meaning: {en: Meaning, ja: 説明}
sheet.column.question: {en: Question, ja: 質問}
sheet.column.choices: {en: Choices, ja: 選択肢}
sheet.column.default: {en: Default, ja: 既定値}
sheet.column.when: {en: Asked, ja: 質問する条件}
sheet.question: {en: "{title} ({key})", ja: "{title} ({key})"}
sheet.choice: {en: "{text} ({key})", ja: "{text} ({key})"}
sheet.choices-for: {en: "{value}: {choices}", ja: "{value}: {choices}"}
sheet.kind.text: {en: free text, ja: 自由記述}
sheet.kind.date: {en: a date (YYYY-MM-DD), ja: 日付 (YYYY-MM-DD)}
sheet.kind.count: {en: "{least} to {most}", ja: "{least}～{most}"}
sheet.kind.interval: {en: "a time such as 10 s, 5 min, 4 h", ja: "時間の長さ (例: 10 s、5 min、4 h)"}
sheet.kind.duration: {en: "a time such as 0, 30 s, 5 min, 4 h, 1 d; no target: `any`", ja: "時間の長さ (例: 0、30 s、5 min、4 h、1 d)、目標なしは `any`"}
sheet.kind.site: {en: name of a site, ja: サイトの名前}
sheet.required: {en: must be answered, ja: 回答必須}
sheet.default-for: {en: "depends on “{what}”", ja: "「{what}」による"}
sheet.default-from: {en: "as “{what}”", ja: "「{what}」と同じ"}
sheet.condition: {en: "{what}: {values}", ja: "{what}: {values}"}
sheet.and: {en: " and ", ja: " かつ "}
sheet.or: {en: "; or ", ja: "、または "}
sheet.or-words: {en: " or ", ja: "、"}
sheet.ditto: {en: as above, ja: 同上}
sheet.always: {en: always, ja: 常に}

ask.title: {en: Open questions in order of importance, ja: 未回答の質問 (重要度順)}
ask.standing:
  en: "Decisions that are open if every unanswered question counts as unknown, even those with a default: {count}. Workloads with the same answers count once."
  ja: "回答のない質問を、既定値があるものも含めてすべて不明とした場合に、未定となる決定事項: {count} 件。同じ内容のワークロードは 1 件と数える。"
ask.over: {en: No further answers are needed. They would not change the recommendation., ja: これ以上の回答は不要である。未回答の質問にどう回答しても、推奨内容は変わらない。}
ask.worth: {en: Questions to answer, ja: 回答が必要な質問}
ask.worth-about:
  en: "The questions that settle most decisions come first. The figures are averages over all possible answers. Check the assumed answers, too."
  ja: 確定する決定事項が多い順に示す。数値は、考えられるすべての回答の平均である。仮定した回答も確認が必要である。
ask.line: {en: "**{what}** ({who}) At present: {value}. Affects: {decisions}.", ja: "**{what}** ({who}) 現在の値: {value}。影響する決定事項: {decisions}。"}
ask.settles: {en: "An answer settles {settled} of {count} decisions and rules out {ruled_out} options on average.", ja: "回答によって確定する決定事項は平均 {settled} 件 ({count} 件中)、除外される選択肢は平均 {ruled_out} 件である。"}
ask.later: {en: Questions that depend on other answers, ja: ほかの回答によって必要になる質問}
ask.later-about: {en: These questions do not apply at present but would with other answers., ja: 現時点では回答不要であるが、ほかの回答によっては必要になる。}
ask.because: {en: "**{what}** ({who}) {reason}.", ja: "**{what}** ({who}) {reason}、現時点では質問しない。"}
ask.not-asked: {en: Questions that need no answer, ja: 回答が不要な質問}
ask.not-asked-about:
  en: "{count} of {total} questions need no answer, because none would change the recommendation. Ratings, findings and tasks may still change. Preferences and plans are not counted, because they can change the recommendation."
  ja: "{total} 問中 {count} 問は、どう回答しても推奨内容が変わらないため、回答は不要である。ただし、判定、指摘事項、作業項目は変わることがある。希望と計画は推奨内容を変えることがあるため、この数に含まない。"
ask.reason: {en: "{reason}. Questions: {what}.", ja: "{reason}。質問: {what}。"}
ask.excluded: {en: Questions ruled out by other answers, ja: 回答済みの内容により対象外となる質問}

why.because-of: {en: "Because of: {numbers}", ja: "根拠: {numbers}"}
why.goes-with: {en: "Follows from “{option}”, chosen in {decision} ({what}).", ja: "{decision} ({what}) で採用した「{option}」に伴う決定である。"}
why.may-go-with: {en: "Would follow from “{option}”, which may still be chosen in {decision} ({what}).", ja: "{decision} ({what}) で「{option}」を採用した場合に必要となる。"}
why.reason: {en: "{number} {said}", ja: "{number} {said}"}
why.source: {en: "{title}, {section}", ja: "{title}, {section}"}

# The bundle.
png-without-glyphs: {en: "The computer that created these files has no Japanese font, so Japanese text in the PNG files appears as empty boxes. The SVG files are not affected.", ja: "ファイルを作成した環境に日本語フォントがないため、PNG ファイルの日本語は四角で表示される。SVG ファイルに影響はない。"}
