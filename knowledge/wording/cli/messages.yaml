# Messages of the command line.
parameters-unwanted: {en: "Only build and bundle accept --parameters.", ja: "--parameters を指定できるのは build と bundle だけです。"}
template-unwanted: {en: "Only word accepts --template.", ja: "--template を指定できるのは word だけです。"}
template-unusable:
  en: "{file} is no Word document or template without macros (DOCX, DOTX)."
  ja: "{file} は、マクロなしの Word 文書またはテンプレート (DOCX、DOTX) ではありません。"
unreadable: {en: "{file} cannot be read: {reason}.", ja: "{file} を読み込めません: {reason}。"}
name-missing: {en: "sign needs a name, such as --name \"Version 1.0, A. Architect\".", ja: "sign には、--name \"第 1.0 版 設計 太郎\" のような名前の指定が必要です。"}
choose.incomplete: {en: "To record a choice, give both the number and the choice. Give neither to list them.", ja: "決定を記録するには、番号と選択肢の両方を指定してください。どちらも省略すると、一覧を表示します。"}
choose.remark: {en: "A remark may have at most {most} characters, and no control characters.", ja: "補足は {most} 文字以内とし、制御文字を含めないでください。"}
choose.no-row: {en: "There is no decision “{found}”. The numbers are: {expected}", ja: "判断事項「{found}」はありません。指定できる番号: {expected}"}
choose.no-choice: {en: "No. {number} has no choice “{found}”. Its choices are: {expected}", ja: "No. {number}に選択肢「{found}」はありません。指定できる選択肢: {expected}"}
choose.asks: {en: "No. {number} is answered by entering these values in the design: {keys}", ja: "No. {number}には、設計ファイルに次の値を記入して回答してください: {keys}"}
choose.gone: {en: "Nothing was changed, because that option of No. {number} no longer fits the design. Choose withdraw to see the present options.", ja: "No. {number}のその選択肢は現在の設計に当てはまらないため、何も変更していません。withdraw で決定を取り消すと、現在の選択肢を確認できます。"}
choose.too-large: {en: "The choice cannot be recorded, because the file would become too large.", ja: "設計ファイルが上限の大きさを超えるため、決定を記録できません。"}
choose.saved: {en: "The choice is recorded in {file}.", ja: "決定を{file}に記録しました。"}
not-signed: {en: "The design cannot be signed: its file would become too large.", ja: "署名できません。設計ファイルが上限の大きさを超えます。"}
not-signed-name: {en: "The design cannot be signed: a name may have at most {most} characters, and no control characters.", ja: "署名できません。版の名前と署名者は {most} 文字以内とし、制御文字を含めないでください。"}
not-signed-count: {en: "The design cannot be signed: a file holds at most {most} signatures. Keep a copy of it, and remove the oldest under signed.", ja: "署名できません。1 つの設計ファイルに保存できる署名は {most} 件までです。ファイルのコピーを保管したうえで、signed から古い署名を削除してください。"}
signed-already: {en: "Version “{name}” was already signed on {date}. Give this version another name.", ja: "「{name}」という版は {date}に署名済みです。この版には別の名前を付けてください。"}
signature-unreadable: {en: "The signed version cannot be read by this version of the advisor.", ja: "署名版の内容を、このバージョンでは読み取れません。"}
compare-with:
  en: "compare needs a second design, or --release, --variant or --as-of. For a signed design, it shows the changes since then."
  ja: "compare には、2 つ目の設計ファイル、または --release、--variant、--as-of のいずれかの指定が必要です。署名済みの設計では、指定がなければ署名後の変更を出力します。"
compare-one: {en: "--release and --variant can only be used with one design.", ja: "--release と --variant は、設計ファイルを 1 つだけ指定した場合に使用できます。"}
no-such-variant: {en: "There is no architecture with that number. Architectures proposed: {count}.", ja: "構成案は {count} 件だけです。"}
check.noted: {en: "{file}: can be used. Please note:", ja: "{file}: 使用できます。次の点を確認してください。"}
check.refused: {en: "What cannot be built as specified:", ja: "指定どおりに構成できない項目:"}
fine: {en: "{file}: no problems found.", ja: "{file}: 問題はありません。"}
date: {en: "{option}: expected a date YYYY-MM-DD, found {found}.", ja: "{option}: YYYY-MM-DD 形式の日付が必要です。現在の値は {found} です。"}
design-missing: {en: "{command} needs a design file.", ja: "{command} には設計ファイルの指定が必要です。"}
decision-unwanted: {en: "Only why, what-if and hangs-on take a decision; found {found}.", ja: "決定事項を指定できるのは why、what-if、hangs-on だけです。現在の値は {found} です。"}
option-unwanted: {en: "Only why and what-if take an option; found {found}.", ja: "選択肢を指定できるのは why と what-if だけです。現在の値は {found} です。"}
finding-unwanted: {en: "Only why takes a finding; found {found}.", ja: "指摘事項を指定できるのは why だけです。現在の値は {found} です。"}
decision-missing: {en: "what-if needs a decision, such as --decision guest_layer/SQL.", ja: "what-if には、--decision guest_layer/SQL のような決定事項の指定が必要です。"}
decision-twice: {en: "Name one decision; found {found}.", ja: "決定事項は 1 つだけ指定してください。現在の値は {found} です。"}
no-such-decision: {en: "There is no decision {found}. Nearest: {expected}.", ja: "{found} という決定事項はありません。近い候補: {expected}。"}
no-such-option: {en: "The decision has no option {found}. Nearest: {expected}.", ja: "この決定事項に {found} という選択肢はありません。近い候補: {expected}。"}
no-such-finding: {en: "The advice has no warning, note or task {found}. Nearest: {expected}.", ja: "判定結果に {found} という指摘事項や作業項目はありません。近い候補: {expected}。"}
no-such-option-alone: {en: "The option {found} needs its decision, such as --decision guest_layer/SQL.", ja: "選択肢 {found} には、--decision guest_layer/SQL のような決定事項の指定も必要です。"}
nothing-near: {en: none, ja: なし}
needs-file: {en: "The output of {command} is not text; name a file with -o.", ja: "{command} の出力はテキストではありません。-o でファイル名を指定してください。"}
locked: {en: "{file} seems to be locked by another program. Close it in Word, Excel or wherever it is open, and try again. If it is not open, check its permissions.", ja: "{file} は、ほかのプログラムで使用中の可能性があります。Word や Excel などで開いている場合は、閉じてからもう一度実行してください。開いていない場合は、アクセス権を確認してください。"}
no-folder: {en: "{file} cannot be written, because there is no folder {folder}.", ja: "フォルダー {folder} がないため、{file} に書き込めません。"}
unwritable: {en: "{file} cannot be written: {reason}.", ja: "{file} に書き込めません: {reason}。"}
problem: {en: "{file}:{line}:{column}: {text}", ja: "{file}:{line}:{column}: {text}"}
no-such-verb: {en: "There is no command {found}. Choose from: {expected}.", ja: "{found} というコマンドはありません。使用できるコマンド: {expected}。"}
files-missing: {en: "{command} needs at least one file.", ja: "{command} にはファイルの指定が必要です。"}
operand-missing: {en: "{command} also needs {what}.", ja: "{command} には、{what}の指定も必要です。"}
import-first: {en: "{file} is not a design file. To make one from an inventory or a questionnaire, use: import FILE -o design.yaml", ja: "{file} は設計ファイルではありません。インベントリやヒアリングシートから作成するには、import FILE -o design.yaml を実行してください。"}
too-many-operands: {en: "Too many arguments for {command}: {found}.", ja: "{command} の引数が多すぎます: {found}。"}
output-is-input: {en: "{file} is an input of this command and was not replaced. Name another file with -o.", ja: "{file} はこのコマンドの入力ファイルのため、上書きしませんでした。-o で別のファイル名を指定してください。"}
pictures-need-file: {en: "--pictures files writes the diagrams beside a file; name one with -o.", ja: "--pictures files は、出力ファイルと同じフォルダーに図を保存します。-o でファイル名を指定してください。"}
picture-written: {en: "Wrote the diagram {file}.", ja: "図を {file} に保存しました。"}
backup: {en: "The previous {file} is kept as {backup}.", ja: "上書き前の {file} を {backup} として保存しました。"}
warning: {en: "Warning: {text}", ja: "警告: {text}"}
no-effect: {en: "{option} has no effect on this {command} command.", ja: "この {command} コマンドでは、{option} の指定は無視されます。"}
release-no-effect: {en: "--release {release} has no effect: no site specifies an earlier release.", ja: "これより古いバージョンを指定したサイトがないため、--release {release} の指定は無視されます。"}
variant-no-effect: {en: "--variant has no effect: this design has only one architecture.", ja: "この設計の構成案は 1 件だけのため、--variant の指定は無視されます。"}
other-variant-signed: {en: "The signed version is architecture {number}, not the recommended one. --variant {number} selects it.", ja: "署名版は、推奨案ではなく構成案 {number} です。署名版の構成案を使用するには --variant {number} を指定してください。"}
signed-variant-compared: {en: "The signed version is architecture {number}, so that architecture is compared instead of the recommended one.", ja: "署名版は構成案 {number} のため、推奨案ではなくその構成案と比較します。"}
answers-unchanged: {en: "The settings in the file are unchanged. Give the same --variant or --release to other commands to get the documents of the signed version.", ja: "設計ファイルの回答は変更していません。署名版の文書を作成するには、他のコマンドにも同じ --variant または --release を指定してください。"}
format.refused:
  en: "Nothing was written, because the output of {command} is not a {suffix} file. Use -o {name} instead."
  ja: "{command} の出力は {suffix} 形式ではないため、ファイルを作成しませんでした。-o {name} と指定してください。"
format.other: {en: "For a {suffix} file, use: {verbs}.", ja: "{suffix} 形式で出力するコマンド: {verbs}"}
format.json: {en: "For JSON, add --json.", ja: "JSON で出力するには、--json を指定してください。"}
format.document:
  en: "To get the rationale as a {suffix} file, write it with word -o design.docx, and save it in that format in Word."
  ja: "基本設計書を {suffix} 形式にするには、word -o design.docx で出力したファイルを Word で開き、その形式で保存してください。"
format.table:
  en: "To get a {suffix} file, write a workbook (.xlsx), and save it in that format in Excel."
  ja: "{suffix} 形式にするには、ブック (.xlsx) として出力したファイルを Excel で開き、その形式で保存してください。"
format.slides:
  en: "To get a {suffix} file, write the slides with slides -o design.pptx, and save them in that format in PowerPoint."
  ja: "{suffix} 形式にするには、slides -o design.pptx で出力したファイルを PowerPoint で開き、その形式で保存してください。"
format.picture:
  en: "The ZIP file of the command bundle has the diagrams as PNG and SVG files."
  ja: "構成図の PNG ファイルと SVG ファイルは、bundle コマンドで出力する ZIP ファイルに含まれています。"
format.script:
  en: "The ZIP file of the command build has the PowerShell scripts."
  ja: "PowerShell スクリプトは、build コマンドで出力する ZIP ファイルに含まれています。"
format.archive: {en: "The advisor writes archives only as ZIP files.", ja: "出力できる圧縮形式は ZIP だけです。"}
code-page:
  en: "The output is UTF-8, but this console uses code page {code_page}. PowerShell may garble it after > or |. Use -o FILE instead."
  ja: "出力は UTF-8 ですが、コンソールのコード ページは {code_page} です。PowerShell の > や | では文字化けする場合があります。-o でファイルに出力してください。"
internal-error:
  en: "Internal error ({error}). This is a bug in the advisor, not a result for the design. For details, set the environment variable ADVISOR_DEBUG=1."
  ja: "内部エラーが発生しました ({error})。設計の判定結果ではなく、本ツールの不具合です。詳細を表示するには、環境変数 ADVISOR_DEBUG=1 を設定してください。"
progress: {en: "{command}: {stage} ({seconds} s)", ja: "{command}: {stage} ({seconds} 秒経過)"}
stage.reading: {en: reading the input, ja: 入力を読み込み中}
stage.judging: {en: evaluating the design, ja: 設計を判定中}
stage.searching: {en: trying other settings, ja: 回答の組み合わせを探索中}
stage.rendering: {en: preparing the output, ja: 出力を作成中}
rewritten: {en: "The change could not be inserted into this layout, so the file was written anew as UTF-8, without its comments.", ja: "この書式のファイルには変更を書き込めないため、UTF-8 で書き直しました。コメントは引き継がれません。"}
no-such-workload:
  en: "The design has no workload “{found}”. Did you mean {expected}?"
  ja: "この設計に「{found}」というワークロードはありません。候補: {expected}"
