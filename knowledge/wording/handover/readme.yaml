# The README of the bundle.
readme:
  en: "Who reads which file"
  ja: "ファイルの一覧と対象者"
readme.column.reader:
  en: "Reader"
  ja: "対象者"
readme.column.file:
  en: "File"
  ja: "ファイル"
readme.column.use:
  en: "Use"
  ja: "用途"
readme.customer:
  en: "Customer"
  ja: "お客様"
readme.reseller:
  en: "Reseller"
  ja: "販売店"
readme.engineer:
  en: "Engineer"
  ja: "構築担当者"
readme.operator:
  en: "Operator"
  ja: "運用担当者"
readme.architect:
  en: "Architect"
  ja: "設計者"
readme.design:
  en: "The rationale, to be signed. Start with page one"
  ja: "基本設計書 (承認の対象)。結論は 1 ページ目"
readme.slides:
  en: "Slides and diagrams"
  ja: "説明用スライドと構成図"
readme.order:
  en: "What to quote"
  ja: "見積もりの対象"
readme.sheet:
  en: "First: fill in names and addresses"
  ja: "最初に、名前とアドレスを記入"
readme.plan:
  en: "Then: the build plan and its scripts"
  ja: "次に、構築手順書とスクリプトで構築"
readme.tests:
  en: "Tests. **Some must be run before the migration**"
  ja: "障害試験。**一部は移行前に実施**"
readme.notes:
  en: "Warnings, cables and calculations, for reference"
  ja: "注意事項、配線、計算の参照用"
readme.runbook:
  en: "Failover, restore and power cut. Rehearse and print it"
  ja: "切り替え、復元、停電時の手順。訓練のうえ印刷して保管"
readme.source:
  en: "To change the design"
  ja: "設計の変更用"
readme.records:
  en: "For audits and programs; not needed for the build"
  ja: "監査とツール連携用 (構築には不要)"
readme.notices:
  en: "Why a file is missing"
  ja: "出力できなかったファイルの説明"
readme.parameters:
  en: "To put the names of the filled sheet into the scripts and the runbook, run `bundle` again with `--parameters`."
  ja: "記入済みのパラメーターシートを `--parameters` に指定して `bundle` を再実行すると、スクリプトと障害対応手順書に名前が反映されます。"
