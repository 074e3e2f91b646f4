# When an acceptance test may be run, and the steps of the build plan that say so.
window.before-migration:
  en: "BEFORE THE MIGRATION ONLY, with test VMs in place of the systems: this can stop all VMs. If production already uses the equipment or links, agree an outage."
  ja: "【移行前に限り実施】全仮想マシンが停止するおそれがあるため、試験用の仮想マシンで代用。本番で使用中の機器や回線に影響する場合は、停止の合意が必要"
window.full-outage:
  en: "AGREED OUTAGE OF THE SITE ONLY: this can stop all VMs. Verify the backup, shut down the production VMs, and use test VMs in their place."
  ja: "【サイト全体の停止の合意が必要】全仮想マシンが停止するおそれあり。バックアップを検証し、本番の仮想マシンを停止したうえで、試験用の仮想マシンで代用"
window.agreed-outage:
  en: "BEFORE GO-LIVE OR IN AN AGREED OUTAGE, with a verified backup: this can interrupt systems."
  ja: "【本番稼働前、または合意した停止時間内に実施】システムが中断するおそれがあるため、事前にバックアップを検証"
window.any-time:
  en: "No outage needed."
  ja: "【停止不要】"
trial.runbook:
  en: "Rehearsal of the runbook"
  ja: "障害対応手順書の訓練"
trial.runbook.how:
  en: "Have the operators work through runbook.md. Run steps marked \"Can lose data\" only on test VMs and test data, apart from production."
  ja: "運用担当者が runbook.md に沿って実施。「データ損失のおそれ」とある手順は、本番から分離した試験用の仮想マシンとデータに限定"
trial.runbook.expected:
  en: "No step or name is missing. The times are recorded."
  ja: "手順と名前に不足なし。所要時間を記録"
manual.before-migration:
  en: "Run the tests that can stop all VMs"
  ja: "全停止のおそれがある試験の実施"
manual.before-migration.text:
  en: "Before any production VM moves in, run the acceptance tests marked \"Before the migration only\" with test VMs. If a test needs a replica or a backup, do those later steps for a test VM now. Go on only when hosts and storage are healthy again."
  ja: "本番の仮想マシンを移行する前に、障害試験仕様書で「移行前に限り実施」とある試験を、試験用の仮想マシンで実施します。レプリカやバックアップが必要な試験では、該当する後続の手順を試験用の仮想マシンに対して先に行います。ホストとストレージが正常に戻ってから、次へ進みます。"
manual.full-outage:
  en: "Agree an outage for the tests"
  ja: "試験のための停止の合意"
manual.full-outage.text:
  en: "This site runs production. Agree an outage with the customer for the acceptance tests that are marked so, and verify the backup first. Without it, record them as not run."
  ja: "このサイトは本番稼働中です。障害試験仕様書で停止の合意が必要とある試験は、お客様と停止時間を合意し、バックアップを検証してから実施します。合意できない場合は、未実施と記録します。"
manual.runbook:
  en: "Complete the runbook"
  ja: "障害対応手順書の完成"
manual.runbook.text:
  en: "Fill in the contacts and missing names in `runbook.md` of the bundle. The operators rehearse it in the acceptance tests."
  ja: "一式に含まれる `runbook.md` に、連絡先と未記入の名前を記入します。障害試験の中で、運用担当者が訓練します。"
tasks-elsewhere:
  en: "The steps are in the build plan, and recovery is in `runbook.md`. `report --appendices` lists all tasks with their sources."
  ja: "構築作業は構築手順書に、復旧作業は `runbook.md` に記載。出典付きの全作業項目は `report --appendices` で出力可能。"
