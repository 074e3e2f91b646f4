# What the machines of a workload take besides memory, and how much of it changes. None of it has to be stated.
- id: processors
  states: workload
  kind: count
  least: 1
  most: 2048
  words: &not_stated {not-stated: {en: Not specified, ja: 未指定}}
  default: not-stated
  label: {en: "Processors of each VM", ja: "仮想マシン 1 台のプロセッサ数"}
  title: {en: "How many virtual processors does each VM have?", ja: "仮想マシン 1 台の仮想プロセッサは何個ですか"}
  help:
    en: "Compared with the cores of the hosts, it shows whether the other hosts can run all VMs when one fails."
    ja: "ホストのコア数と比べて、1 台のホストが停止しても残りのホストで全仮想マシンを稼働できるかを確認します。"
- id: disk_gb
  states: workload
  kind: count
  unit: GiB
  least: 1
  most: 999999
  words: *not_stated
  default: not-stated
  label: {en: "Disks of each VM (GB)", ja: "仮想マシン 1 台のディスク (GB)"}
  title: {en: "What is the total size of the virtual hard disks of each VM, in GB?", ja: "仮想マシン 1 台の仮想ハード ディスクは、合計で何 GB ですか"}
  help:
    en: "For dynamically expanding disks, enter the maximum size. For a guest cluster, include the shared disks; they are counted once. It is compared with the space on the volumes, and shows how long the initial replication to another site takes."
    ja: "容量可変のディスクも、最大サイズで入力します。ゲスト クラスターでは共有ディスクを含めて入力します (共有ディスクは 1 回だけ計上します)。ボリュームの空き容量の確認と、別のサイトへの初期レプリケーションの所要時間の計算に使用します。"
- id: second_copy.changed_gb
  states: workload
  kind: count
  unit: GiB
  least: 1
  least_fraction: 0.1
  most: 999999
  words: *not_stated
  default: not-stated
  ask_when: &copied {survive.site: ["yes"]}
  label: {en: "Data changed per day (GB)", ja: "1 日に変更されるデータ (GB)"}
  title: {en: "How much data changes on the disks of each VM per day, in GB?", ja: "仮想マシン 1 台のディスクでは、1 日に何 GB のデータが変更されますか"}
  help:
    en: "It shows whether the link to the other site is fast enough for Hyper-V Replica. Read it from the write counters of the virtual disks, or from `Measure-VMReplication` if the VM is already replicated. If empty, a range is used."
    ja: "Hyper-V レプリカの転送に、別のサイトへの回線の帯域幅が足りるかを確認します。仮想ディスクの書き込みカウンターで測定できます。レプリケート済みの仮想マシンは、`Measure-VMReplication` でも確認できます。空欄の場合は、一般的な範囲を仮定して計算します。"
- id: second_copy.busy_hours
  states: workload
  kind: count
  least: 1
  most: 24
  words: *not_stated
  default: not-stated
  ask_when: *copied
  label: {en: "Hours per day in which data changes", ja: "データの変更が集中する時間数"}
  title: {en: "Within how many hours of the day does nearly all of this data change?", ja: "データの変更は、1 日のうち何時間に集中しますか"}
  help:
    en: "For example 8 for business hours, or 24 if data changes evenly all day. If the link is too slow for the changes in these hours, replication falls behind until they are over."
    ja: "業務時間に集中する場合は 8、終日均等な場合は 24 と入力します。この時間帯の変更量に回線の帯域幅が足りないと、レプリケーションに遅れが生じます。"
- id: measured.host_seconds
  states: workload
  kind: count
  least: 1
  most: 999999
  unknown: false
  words: *not_stated
  default: not-stated
  label: {en: "Measured outage, host failure (seconds)", ja: "ホスト障害時の停止時間の実測値 (秒)"}
  title: {en: "In a test, how many seconds was the system down after a host failed?", ja: "ホスト障害の試験で、サービスは何秒停止しましたか"}
  help:
    en: "From switching the host off until users can work again, with this protection and under load. It replaces the planning range. The workloads that it depends on keep their own times. Clear it when the protection changes."
    ja: "現在の保護方式で負荷をかけた状態で、ホストの電源断から業務の再開までを測定します。計画用の目安に代えて、この値で判定します。依存先のワークロードには、それぞれの時間を使用します。保護方式を変更したら、空欄に戻してください。"
- id: measured.site_minutes
  states: workload
  kind: count
  least: 1
  most: 999999
  unknown: false
  words: *not_stated
  default: not-stated
  ask_when: *copied
  label: {en: "Measured outage, disaster (minutes)", ja: "災害時の停止時間の実測値 (分)"}
  title: {en: "In a drill, how many minutes was the system down after the site was lost?", ja: "災害対策訓練で、サイトの停止からサービスの再開まで何分かかりましたか"}
  help:
    en: "From the loss of the site until users can work again, including the time to decide. It replaces the planning range. The workloads that it depends on keep their own times. Clear it when the replication method changes."
    ja: "切り替えの判断に要する時間を含めて、サイトの停止から業務の再開までを測定します。計画用の目安に代えて、この値で判定します。依存先のワークロードには、それぞれの時間を使用します。複製方式を変更したら、空欄に戻してください。"
- id: cluster
  states: preference
  kind: text
  label: {en: "Runs on cluster", ja: "配置先のクラスター"}
  title: {en: "On which host cluster of its site does it run?", ja: "サイト内のどのホスト クラスターで稼働させますか"}
  help:
    en: "A name such as DMZ puts it on a separate cluster of that name, a number on that general cluster, and `general` on any of those. If empty, the cluster is proposed."
    ja: "DMZ などの名前を入力すると、その名前の専用クラスターに配置します。番号ではその番号の汎用クラスターに、`general` ではいずれかの汎用クラスターに配置します。空欄の場合は配置先を提案します。"
