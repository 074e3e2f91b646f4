# Answers that were given and do not count. The lines stand on screens and in the report alike.
about: {en: "Answers that are not used:", ja: "判定に使用しない回答:"}
answer: {en: "{question}: “{value}”", ja: "{question}「{value}」"}
not-asked: {en: "{answers} – not used, because {what}", ja: "{answers} – {what}のため対象外"}
waiting: {en: "{answers} – not used yet, because {what}", ja: "{answers} – {what}のため保留"}
unfit: {en: "{answers} – not used, as it is not possible where {what}", ja: "{answers} – {what}の場合は選択できないため対象外"}
no-arrays: {en: "{answers} – not used, because the hosts share their own drives and have no storage system", ja: "{answers} – ホストの内蔵ディスクを共有する構成で、ストレージ装置がないため対象外"}
no-guest-cluster: {en: "{answers} – not used, because no guest cluster is built", ja: "{answers} – ゲスト クラスターを構成しないため対象外"}
no-part: {en: "{answers} – not used, because nothing in this design relies on it", ja: "{answers} – 本設計に該当する構成がないため対象外"}
no-copy: {en: "{answers} – not checked, because no VM is replicated over this WAN link", ja: "{answers} – この回線では仮想マシンを複製しないため対象外"}
outdated: {en: "{answers} – not used, because a planned change replaces what was tested", ja: "{answers} – 予定している変更により、測定時とは構成が変わるため対象外"}
of: {en: "{names}: {said}", ja: "{names}: {said}"}
