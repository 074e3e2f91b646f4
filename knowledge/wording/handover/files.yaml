# What the files of the hand-over are called on the command line and on the screen.
file.order: {en: order list (Excel), ja: 調達品一覧 (Excel)}
file.parameters: {en: parameter sheet (Excel), ja: パラメーターシート (Excel)}
file.build: {en: "build plan with scripts (ZIP of Word and PowerShell)", ja: "構築手順書とスクリプト (Word と PowerShell の ZIP)"}
file.tests: {en: "acceptance tests (Excel)", ja: "障害試験仕様書 (Excel)"}
file.drawio: {en: "drawings that can be edited (draw.io)", ja: "編集可能な構成図 (draw.io)"}
file.slides: {en: "slides with the drawings (PowerPoint)", ja: "構成図のスライド (PowerPoint)"}
file.decisions: {en: "decision records (ZIP of Markdown, MADR)", ja: "意思決定記録 (MADR 形式の Markdown の ZIP)"}
file.sarif: {en: "findings for code scanning (SARIF)", ja: "コード スキャン用の指摘事項 (SARIF)"}
file.word: {en: "rationale with drawings and appendices (Word)", ja: 構成図と付録を含む基本設計書 (Word)}
file.hearing: {en: "requirements questionnaire (Excel)", ja: 記入用のヒアリングシート (Excel)}
contents: {en: Contents, ja: 目次}

page.physical: {en: "Topology: {name}", ja: "物理構成: {name}"}
page.network: {en: "Networks: {name}", ja: "ネットワーク構成: {name}"}
slides.omitted: {en: Not in these slides, ja: このスライドに含まれない図}
slides.omitted.alike: {en: "Further sites that are built like {site}: {count}. The overview names them.", ja: "{site}と同じ構成の {count} サイト (サイトの全体像を参照)"}
slides.omitted.physical: {en: "Further pages of the topology: {count}. The file for draw.io has them.", ja: "物理構成図の残り {count} ページ (draw.io 用のファイルに収録)"}
slides.omitted.failures: {en: "Further required failures: {count}. The rationale has the results.", ja: "要件の対象となる障害の残り {count} 件 (結果は基本設計書に記載)"}
slides.omitted.network: {en: "Further pages of the networks: {count}. The file for draw.io has them.", ja: "ネットワーク構成図の残り {count} ページ (draw.io 用のファイルに収録)"}

sarif.refused: {en: Preference or requirement that cannot be met, ja: 満たせない希望または要件}
record.title: {en: "{whom} - {what}: {outcome}", ja: "{whom} - {what}: {outcome}"}
record.context: {en: Context and Problem Statement, ja: 背景と課題}
record.question: {en: "Which option should be used for {whom}: {what}?", ja: "{whom}の「{what}」として、どの選択肢を採用するか。"}
record.drivers: {en: Decision Drivers, ja: 判断の要因}
record.options: {en: Considered Options, ja: 検討した選択肢}
record.outcome: {en: Decision Outcome, ja: 決定内容}
record.chosen: {en: "Chosen option: “{option}”.", ja: "「{option}」を採用する。"}
record.consequences: {en: Consequences, ja: 影響}
record.pros-and-cons: {en: Pros and Cons of the Options, ja: 各選択肢の長所と短所}
record.good: {en: "Good, because: {why}", ja: "長所: {why}"}
record.bad: {en: "Bad, because: {why}", ja: "短所: {why}"}
record.neutral: {en: "Result: {verdict}", ja: "判定: {verdict}"}
record.more: {en: More Information, ja: 補足情報}
