# What each workload has to survive, how long it may be down, where its copy may be.
- id: survive.guest-system
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Survives a guest OS failure", ja: "ゲスト OS の障害への備え"}
  title: {en: "Must the system survive a failure of the guest OS?", ja: "ゲスト OS の障害に備える必要がありますか"}
  help: {en: "The operating system inside the VM hangs or crashes.", ja: "仮想マシン内の OS が停止する、または応答しなくなる障害です。"}
- id: survive.service
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Survives a service failure", ja: "サービスの障害への備え"}
  title: {en: "Must the system survive a failure of the service inside the guest?", ja: "ゲスト内サービスの障害に備える必要がありますか"}
  help: {en: "The application stops although the operating system is running.", ja: "OS は稼働していても、アプリケーションが停止する障害です。"}
- id: survive.host
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  label: {en: "Survives a host failure", ja: "ホストの障害への備え"}
  title: {en: "Must the system survive the failure of a host?", ja: "ホストの障害に備える必要がありますか"}
  help: {en: "A physical server fails together with all VMs on it.", ja: "物理サーバーが停止し、その上の仮想マシンもすべて停止する障害です。"}
- id: survive.site
  states: requirement
  kind: word
  open: true
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Survives the loss of the site", ja: "サイト全体の停止への備え"}
  title: {en: "Must the system survive the loss of the site?", ja: "災害などによるサイト全体の停止に備える必要がありますか"}
  help: {en: "A fire, flood or power cut puts the whole site out of service.", ja: "火災、水害、停電などにより、サイト全体が使用できなくなる事態です。"}
- id: survive.isolation
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Survives a WAN link failure", ja: "回線障害 (サイトの孤立) への備え"}
  title: {en: "Must the system keep running while the WAN link of its site is down?", ja: "サイトの WAN 回線が切れている間も、稼働を継続する必要がありますか"}
  former_names: ["Runs on when the site is cut off", "Must the system keep running while the WAN line of its site is down?"]
  help:
    en: "The site is isolated (offline): cut off from all other sites and the internet, as a branch or plant can be. Its users go on working there, so the domain controller, the witness and all that the workload depends on have to be at the site."
    ja: "回線断により、支店や工場などの拠点が他のサイトとインターネットから孤立し、オフラインになる事態です。その拠点で業務を続けるには、ドメイン コントローラー、クォーラム監視、依存先のシステムが拠点内に必要です。"
- id: survive.maintenance
  states: requirement
  kind: word
  change: requirement
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "no"
  label: {en: "Survives planned maintenance", ja: "計画停止への備え"}
  title: {en: "Must the system stay available during planned maintenance of a host?", ja: "ホストの計画停止中も、稼働を継続する必要がありますか"}
  help:
    en: "A host is taken out of service for updates or repairs at a planned time, as with maintenance mode in vSphere."
    ja: "更新プログラムの適用や修理のために、あらかじめ決めた日時にホストを停止する場合です。vSphere のメンテナンス モードにあたります。"
- id: wishes.monitoring
  states: preference
  kind: word
  change: settings
  unknown: false
  words:
    none: {en: "No preference", ja: 希望なし}
    heartbeat: {en: "Heartbeat only", ja: ハートビートのみ}
    heartbeat-and-services: {en: "Heartbeat and services", ja: ハートビートとサービス}
  default: none
  label: {en: "Preferred monitoring by the host cluster", ja: "希望するホスト クラスターによる監視"}
  title: {en: "Preference: monitoring of the VM by the host cluster", ja: "希望: ホスト クラスターによる仮想マシンの監視"}
  help:
    en: "The heartbeat shows the host cluster whether the guest OS responds; it can also monitor services inside the guest. In vSphere, this is VM Monitoring. A preference is followed where possible, with any drawback noted."
    ja: "ホスト クラスターは、ハートビートでゲスト OS の応答を確認します。ゲスト内のサービスも監視できます。vSphere の「仮想マシンの監視」(VM Monitoring) にあたります。希望した構成は、実現できる限り採用し、懸念点があれば示します。"
- id: monitoring.trust
  states: workload
  kind: word
  change: settings
  words:
    same-domain: {en: Same domain, ja: 同じドメイン}
    trusted: {en: Domains that trust each other, ja: 信頼関係のある別ドメイン}
    untrusted: {en: Domains without a trust, ja: 信頼関係のない別ドメイン}
    workgroup: {en: Workgroup, ja: ワークグループ}
  default_from: host_trust
  ask_when: &monitored
    - {survive.service: ["yes"]}
    - {wishes.monitoring: [heartbeat-and-services]}
  label: {en: "Domains of guest and host", ja: "ゲストとホストのドメイン構成"}
  title: {en: "Are guest and host in the same domain?", ja: "ゲストとホストのドメイン構成はどれですか"}
  help:
    en: "Domains that trust each other accept each other's accounts; computers in a workgroup belong to no domain. The host cluster uses a domain account to check the services of the guest."
    ja: "信頼関係のあるドメインでは、互いのアカウントを使用できます。ワークグループのコンピューターは、ドメインに参加していません。ホスト クラスターは、ドメイン アカウントを使用してゲスト内サービスの状態を確認します。"
- id: monitoring.firewall
  states: workload
  kind: word
  change: settings
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  ask_when: *monitored
  label: {en: "Firewall of the guest", ja: "ゲストのファイアウォール"}
  title: {en: "Can the firewall of the guest allow the monitoring traffic?", ja: "ゲストのファイアウォールで監視用の通信を許可できますか"}
  help:
    en: "Service monitoring connects from the host to the guest, so the firewall of the guest must allow it."
    ja: "ホストからゲスト内のサービスを監視するには、ゲストのファイアウォールで通信を許可する必要があります。"
- id: monitoring.recovery_options
  states: workload
  kind: word
  change: settings
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  ask_when: *monitored
  label: {en: "Recovery options of the service", ja: "サービスの回復オプション"}
  title: {en: "Can the recovery options of the service be configured for monitoring?", ja: "監視のためにサービスの回復オプションを構成できますか"}
  help: {en: "These settings say what Windows does when the service fails for the first, second and later times.", ja: "サービスのプロパティで、1 回目、2 回目、それ以降のエラー時に Windows が実行する操作を指定する設定です。"}
- id: tier
  states: workload
  kind: text
  label: {en: "Tier", ja: "重要度区分"}
  title: {en: "Which tier does it belong to?", ja: "どの重要度区分に属しますか"}
  help:
    en: "A name for workloads that share their RPO and RTO, such as Critical. An RPO or RTO entered for the workload itself takes precedence over the tier's."
    ja: "RPO と RTO が共通のワークロードに付ける名前です (例: 最重要)。ワークロードに RPO や RTO を入力した場合は、区分の値より優先します。"
- id: tolerated.loss
  states: requirement
  kind: duration
  change: requirement
  default: any
  label: {en: "Data loss (RPO)", ja: "目標復旧時点 (RPO)"}
  title: {en: "How much data may be lost when a host fails?", ja: "ホストの障害時に、どれだけのデータ損失を許容できますか"}
  former_names: ["Tolerated data loss (RPO)"]
  help:
    en: "The recovery point objective (RPO): how much of the latest data may be missing after a recovery, here within the site. For example 0, 30 s, 5 min, 4 h, 1 d, or any (no limit)."
    ja: "目標復旧時点 (RPO) です。サイト内の障害からの復旧時に、どれだけ前の時点のデータに戻ってもよいかを、時間で入力します。入力例: 0、30 s、5 min、4 h、1 d、any (制限なし)。"
- id: tolerated.outage
  states: requirement
  kind: duration
  change: requirement
  default: any
  label: {en: "Downtime (RTO)", ja: "目標復旧時間 (RTO)"}
  title: {en: "How long may the system be down after a failure at the site?", ja: "サイト内の障害時に、どれだけの停止時間を許容できますか"}
  former_names: ["Tolerated outage (RTO)"]
  help:
    en: "The recovery time objective (RTO): how long the service may be down, here after a failure within the site. For example 0, 30 s, 5 min, 4 h, 1 d, or any (no limit)."
    ja: "目標復旧時間 (RTO) です。サイト内の障害でサービスが停止してから、再開するまでの許容時間を入力します。入力例: 0、30 s、5 min、4 h、1 d、any (制限なし)。"
- id: disaster.loss
  states: requirement
  kind: duration
  change: requirement
  default: any
  ask_when: {survive.site: ["yes"]}
  label: {en: "Disaster RPO", ja: "災害時の目標復旧時点 (RPO)"}
  title: {en: "How much data may be lost when the site is lost?", ja: "サイト全体の停止時に、どれだけのデータ損失を許容できますか"}
  former_names: ["Tolerated data loss in a disaster (RPO)"]
  help:
    en: "The recovery point objective (RPO): how much of the latest data may be missing after a recovery, here at another site. For example 0, 30 s, 5 min, 4 h, 1 d, or any (no limit)."
    ja: "目標復旧時点 (RPO) です。災害後に別のサイトで復旧するとき、どれだけ前の時点のデータに戻ってもよいかを、時間で入力します。入力例: 0、30 s、5 min、4 h、1 d、any (制限なし)。"
- id: disaster.outage
  states: requirement
  kind: duration
  change: requirement
  default: any
  ask_when: {survive.site: ["yes"]}
  label: {en: "Disaster RTO", ja: "災害時の目標復旧時間 (RTO)"}
  title: {en: "How long may the system be down after the site is lost?", ja: "サイト全体の停止時に、どれだけの停止時間を許容できますか"}
  former_names: ["Tolerated outage in a disaster (RTO)"]
  help:
    en: "The recovery time objective (RTO): how long the service may be down, here until it runs at another site. For example 0, 30 s, 5 min, 4 h, 1 d, or any (no limit)."
    ja: "目標復旧時間 (RTO) です。災害でサービスが停止してから、別のサイトで再開するまでの許容時間を入力します。入力例: 0、30 s、5 min、4 h、1 d、any (制限なし)。"
- id: second_copy.other_host
  states: preference
  kind: word
  change: settings
  words: {"yes": {en: "Yes", ja: はい}, "no": {en: "No", ja: いいえ}}
  default: "yes"
  label: {en: "Replica on another host", ja: "別ホストへの複製"}
  title: {en: "Can a replica be kept on another host of the same site?", ja: "同じサイトの別ホストに、複製を置けますか"}
  former_names: ["Copy on another host", "Can a copy be kept on another host of the same site?"]
  help:
    en: "A replica of the VM or its data to fail over to. It is needed if no cluster can cover a host failure."
    ja: "障害時に切り替えて使用する、仮想マシンまたはデータのレプリカです。クラスターでホストの障害に備えられない場合に必要です。"
- id: second_copy.site
  states: copy
  kind: site
  open: true
  unknown: false
  words: {none: {en: No other site, ja: なし}}
  default: none
  label: {en: "Replica site", ja: "複製先のサイト"}
  title: {en: "Which other site can hold a replica?", ja: "複製を置く別のサイトはどこですか"}
  former_names: ["Site for a copy", "At which other site can a copy be kept?"]
  help:
    en: "A replica of the VM or its data to fail over to. To survive the loss of the site, it must be at another one."
    ja: "障害時に切り替えて使用する、仮想マシンまたはデータのレプリカです。サイト全体の停止に備えるには、別のサイトに置く必要があります。"
