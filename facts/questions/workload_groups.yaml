# What a workload needs of others, and the votes of its own cluster. The assessment reads these.
- id: depends_on
  states: workload
  kind: text
  label: {en: "Depends on", ja: "依存するワークロード"}
  title: {en: "Which other workloads does it need in order to work?", ja: "動作するために必要な、ほかのワークロードはどれですか"}
  help:
    en: "Their names, separated by commas. The workload cannot recover before they do. Windows guests always depend on the domain controllers."
    ja: "名前をコンマで区切って入力します。これらが復旧するまで、このワークロードも復旧しないものとして判定します。Windows のゲストは、指定しなくてもドメイン コントローラーに依存するものとします。"
- id: guest_witness
  states: witness
  kind: word
  words:
    not-stated: {en: Not specified, ja: 未指定}
    file-share: {en: "A share at this site, outside the hosts", ja: "同じサイトの共有 (ホスト以外)"}
    third-place: {en: A share at a third location, ja: 第 3 の拠点の共有}
    cloud: {en: A cloud witness, ja: クラウド監視}
    machine: {en: A share in a new VM, ja: 追加する仮想マシン上の共有}
    disk: {en: A shared disk, ja: 共有ディスク}
    nothing: {en: No witness, ja: クォーラム監視なし}
  formerly: {machine: [A share in a new virtual machine]}
  default: not-stated
  ask_when:
    - {deployment: [fci, ag, ag-asynchronous, dag, clustered, scale-out]}
    - {cluster_aware: ["yes", generic]}
  label: {en: "Witness of the guests", ja: "ゲストのクラスターのクォーラム監視"}
  title: {en: "Where is the witness of the cluster that its VMs form?", ja: "仮想マシンどうしで構成するクラスターのクォーラム監視は、どこに置きますか"}
  help:
    en: "A guest cluster, availability group or DAG fails over automatically only with a majority of its own votes. If empty, a witness is proposed from the answers about the site."
    ja: "ゲスト クラスター、可用性グループ、DAG が自動フェールオーバーするには、そのクラスター自身の過半数の票が必要です。空欄の場合は、サイトについての回答からクォーラム監視を提案します。"
- id: second_copy.instances
  states: copy
  kind: count
  least: 1
  most: 16
  words: {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  ask_when: {survive.site: ["yes"], deployment: [ag, ag-asynchronous, dag, multi-master, farm]}
  label: {en: "VMs at the other site", ja: "複製先サイトの仮想マシン数"}
  title: {en: "How many of its VMs run at the other site?", ja: "複製先のサイトでは、仮想マシンを何台稼働させますか"}
  help:
    en: "If empty, one; a farm gets as many as here unless one is proposed. An availability group or DAG fails over between sites automatically only with as many VMs there as here, and a witness at a third location."
    ja: "空欄の場合は 1 台です (ファームは、1 台を提案する場合を除き、複製元と同じ台数)。可用性グループや DAG をサイト間で自動フェールオーバーするには、両サイトの台数をそろえ、クォーラム監視を第 3 の拠点に置く必要があります。"
