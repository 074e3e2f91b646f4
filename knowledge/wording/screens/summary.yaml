# The recommendation in sentences. What is filled in ({...}) is escaped before; in Japanese a
# half-width space beside a value in Latin letters or digits comes by itself.
nothing-described: {en: "Add VMs under “Questions” to begin.", ja: "「質問」タブで仮想マシンを追加してください。"}
waiting: {en: waiting, ja: 回答待ち}
still-needed: {en: "missing: {questions}", ja: "未回答の必須項目: {questions}"}

names.more: {en: "{names} and {count} more", ja: "{names}、ほか{count}件"}

# the whole design in one sentence; {hosts} are those of its sites, with their names
lead.waiting: {en: "A first recommendation appears as soon as the required questions are answered.", ja: "必須の質問に回答すると、最初の推奨を表示します。"}
lead.one: {en: "1 VM on {hosts}.", ja: "仮想マシン 1 台を、{hosts}で運用します。"}
lead.many: {en: "{count} VMs on {hosts}.", ja: "仮想マシン{count}台を、{hosts}で運用します。"}
lead.host-cluster.one: {en: "a host cluster at {names}", ja: "{names}のホスト クラスター"}
lead.host-cluster.many: {en: "host clusters at {names}", ja: "{names}のホスト クラスター"}
lead.standalone.one: {en: "a standalone host at {names}", ja: "{names}のスタンドアロン ホスト"}
lead.standalone.many: {en: "standalone hosts at {names}", ja: "{names}のスタンドアロン ホスト"}
lead.open.one: &open {en: "hosts at {names} (cluster not decided yet)", ja: "{names}のホスト (クラスター構成は未定)"}
lead.open.many: *open
lead.none.one: &none {en: "hosts at {names} (no acceptable configuration)", ja: "{names}のホスト (採用できる構成なし)"}
lead.none.many: *none
lead.site-with: {en: "{name} ({known})", ja: "{name} ({known})"}
lead.hosts.one: {en: "1 host", ja: "ホスト 1 台"}
lead.hosts.many: {en: "{count} hosts", ja: "ホスト{count}台"}
storage.fc-san: {en: Fibre Channel SAN, ja: ファイバー チャネル SAN}
storage.iscsi: {en: iSCSI, ja: iSCSI}
storage.shared-sas: {en: shared SAS, ja: 共有 SAS}
storage.virtual-san: {en: "virtual SAN", ja: "仮想 SAN"}
storage.smb3: {en: SMB 3, ja: SMB 3}
storage.s2d: {en: Storage Spaces Direct, ja: 記憶域スペース ダイレクト}
