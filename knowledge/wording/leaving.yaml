# The part of the report on the move from VMware vSphere.
waves: {en: "{vms} move from {hosts} vSphere hosts in {waves} waves. At every stage, both platforms can run their VMs with one host down.", ja: "{hosts} 台の vSphere ホストから、{vms}の仮想マシンを {waves} 段階で移行する。どの段階でも、移行元と移行先の両方が、ホスト 1 台の停止に耐えられる。"}
waves.memory-only: {en: "{vms} move from {hosts} vSphere hosts in {waves} waves. The waves leave both platforms enough memory to lose one host, but they do not allow for storage: if the vSphere VMs are on the existing storage system, it needs room for both the old and the new VMs.", ja: "{hosts} 台の vSphere ホストから、{vms}の仮想マシンを {waves} 段階で移行する。移行元と移行先には、ホスト 1 台の停止に耐えられるメモリを残す。ただし、この計画はストレージの容量を考慮していない。移行元の仮想マシンも既設ストレージにある場合は、新旧両方の仮想マシンを置く容量が必要である。"}
ways: {en: "Methods of the move", ja: "移行方法"}
column.wave: {en: Wave, ja: 段階}
column.moved: {en: What moves, ja: 移行対象}
column.there: {en: Hyper-V hosts in use, ja: 使用する Hyper-V ホスト}
column.emptied: {en: vSphere hosts freed, ja: 解放する vSphere ホスト}
column.left: {en: vSphere hosts remaining, ja: 残る vSphere ホスト}
column.way: {en: Method, ja: 方法}
column.down: {en: Downtime, ja: 停止時間}
column.remarks: {en: Remarks, ja: 備考}
elsewhere: {en: "Not on vSphere, so sized for but not moved by this plan: {names}.", ja: "{names}は vSphere 上にない。移行先のサイジングには含むが、移行方法は本章の対象外である。"}
left-out: {en: "The waves leave out {names}, whose memory is not specified.", ja: "{names}は、メモリの記入がないため計算に含めていない。"}
not-stated: {en: "Waves can be planned once the number and memory of the hosts on both sides and the memory of the VMs are known.", ja: "段階移行の計画には、移行元と移行先のホストの台数とメモリ、および仮想マシンのメモリの情報が必要である。"}
no-plan: {en: "**No sequence was found** in which both platforms can run their VMs with one host down. Add Hyper-V hosts or memory.", ja: "移行元と移行先の両方がホスト 1 台の停止に耐えられる**移行順序が見つからない**。Hyper-V ホストの台数またはメモリを増やす必要がある。"}
way.extended: {en: "Add a new server, then retire the old one", ja: "新しいサーバーを追加し、旧サーバーを廃止する"}
way.rebuilt: {en: Build a new cluster, ja: クラスターを再構築する}
down.extended: {en: "Only for the cutover", ja: "切り替え時のみ"}
down.rebuilt: {en: "For the last data and the cutover", ja: "最後のデータのコピーから切り替えまで"}
way.reinstalled: {en: "Build a new VM", ja: "仮想マシンを再構築する"}
way.replaced: {en: "Upgrade or replace the guest OS", ja: "ゲスト OS を更新するか置き換える"}
down.reinstalled: {en: "For the last data and the cutover", ja: "最後のデータのコピーから切り替えまで"}
down.replaced: {en: "Depends on the application", ja: "アプリケーションによる"}
column.obstacle: {en: "Obstacle", ja: "阻害要因"}
column.machines: {en: "VMs", ja: "対象"}
column.remedy: {en: "What to do", ja: "対処"}
obstacle.vsan: {en: "disks on vSAN", ja: "vSAN 上のディスク"}
obstacle.snapshot: {en: "snapshots", ja: "スナップショット"}
obstacle.raw-disk: {en: "raw disks (RDM or pass-through)", ja: "RAW ディスク (RDM、パススルー)"}
obstacle.shared-disk: {en: "shared disks", ja: "共有ディスク"}
obstacle.ide-disk: {en: "IDE disks", ja: "IDE ディスク"}
obstacle.usb-device: {en: "USB devices", ja: "USB デバイス"}
obstacle.unsupported-guest: {en: "unsupported guest OS", ja: "サポート対象外のゲスト OS"}
remedy.vsan: {en: "Before a conversion, move the disks to a VMFS or NFS datastore.", ja: "変換する場合は、事前にディスクを VMFS または NFS のデータストアに移動する。"}
remedy.snapshot: {en: "Before a conversion, delete the snapshots.", ja: "変換する場合は、事前にスナップショットを削除する。"}
remedy.raw-disk: {en: "Copy the data to virtual disks from inside the guest. Until that is done, backups from the hosts and replicas leave that data out.", ja: "ゲスト OS 内で、データを仮想ディスクにコピーする。コピーが済むまでは、ホスト側のバックアップとレプリカの対象外である。"}
remedy.shared-disk: {en: "Create new shared disks and copy the data.", ja: "共有ディスクを新規に作成し、データをコピーする。"}
remedy.ide-disk: {en: "Before a conversion, attach the disks to a SCSI controller.", ja: "変換する場合は、事前にディスクを SCSI コントローラーに接続し直す。"}
remedy.usb-device: {en: "Hyper-V does not pass USB devices through. Move each to a USB device server, and test the application before the cutover.", ja: "Hyper-V は USB デバイスをパススルーできない。USB デバイス サーバーにつなぎ替え、切り替えの前にアプリケーションの動作を確認する。"}
remedy.unsupported-guest: {en: "Move the application to a supported OS, or keep it on another platform.", ja: "アプリケーションをサポート対象の OS に移すか、別の基盤に残す。"}
space.partly: {en: "The inventory gives the space in use for only some of the VMs. Those hold {used} GB of data in all.", ja: "台帳にデータ量の記載があるのは一部の仮想マシンだけであり、その合計は {used} GB である。"}
space: {en: "The inventory shows {used} GB of data in use.", ja: "台帳上のデータ量は、合計 {used} GB である。"}
why.extended: {en: "The service copies its own data to the new server.", ja: "サービス自身が、新しいサーバーにデータを複製する。"}
why.rebuilt: {en: "Shared disks cannot be converted, so their data is copied.", ja: "共有ディスクは変換できないため、データをコピーする。"}
why.reinstalled: {en: "The data of raw disks is copied from inside the guest.", ja: "RAW ディスクのデータは、ゲスト OS 内でコピーする。"}
why.replaced: {en: "Hyper-V does not support the guest OS.", ja: "ゲスト OS が、Hyper-V のサポート対象外である。"}
rollback: {en: "**Plan a rollback.** Leave each source VM shut down until the new one is accepted, and never run both. A rollback loses the data written since the cutover.", ja: "**切り戻しの備え**　移行元の仮想マシンは、移行後の動作を確認するまで停止したまま残し、両方を同時には起動しない。切り戻すと、移行後に書き込んだデータは失われる。"}
waves.title: {en: "Waves at {site}", ja: "{site}の移行の段階"}
waves.first: {en: "Before the first wave, {hosts} of the vSphere hosts can be freed and reinstalled with Hyper-V.", ja: "移行の開始前に {hosts} 台の vSphere ホストを解放し、最初の Hyper-V ホストとして使用する。"}
waves.borrowed: {en: "Too few vSphere hosts can be freed to start the move, so **{hosts} more must be borrowed**. Fewer may do if you shut down VMs, or go without a spare host during the move.", ja: "解放できる vSphere ホストが足りないため、**移行の開始には、さらに {hosts} 台のホストが必要である**。ホストは一時的に借用する。仮想マシンを一部停止するか、移行中は予備ホストなしで運用すれば、台数を減らせる場合がある。"}
obstacles: {en: "These obstacles have to be dealt with first:", ja: "移行の前に、次の阻害要因に対処する。"}
converted.all: {en: "All {count} VMs", ja: "全 {count} 台"}
converted.all.one: {en: The VM, ja: 1 台}
converted.others: {en: "The other {count} VMs", ja: "その他の {count} 台"}
converted.others.one: {en: The other VM, ja: その他の 1 台}
converted.some: {en: "{count} VMs", ja: "{count} 台"}
converted.some.one: {en: One VM, ja: 1 台}
way.not-stated: {en: "Convert while the VM is off", ja: 停止して変換する}
way.vmm: {en: Convert with VMM, ja: VMM で変換する}
way.converter: {en: Convert with a conversion tool, ja: 変換ツールで変換する}
way.replication: {en: Copy with a replication product, ja: レプリケーション製品でコピーする}
way.admin-center: {en: Copy with Windows Admin Center, ja: Windows Admin Center でコピーする}
way.backup: {en: Restore with the backup product, ja: バックアップ製品で復元する}
down.copy: {en: "While the disks are copied; the longest is {time}", ja: "ディスクをコピーする間 (最長の仮想マシンで{time})"}
down.cutover: {en: "Only for the cutover, {time}", ja: "切り替え時のみ ({time})"}
support.not-stated: {en: "This is an assumption, because no tool has been chosen.", ja: "ツールが未定のため、この方式を仮定している。"}
support.vmm: {en: "Microsoft supports it, and it needs licences for VMM.", ja: "Microsoft のサポート対象であり、VMM のライセンスが必要である。"}
support.converter: {en: "Any support comes from the maker of the tool.", ja: "サポートの有無は、ツールの提供元による。"}
support.replication: {en: "Its vendor supports it, and it has to be bought.", ja: "製品のベンダーがサポートする。製品の購入が必要である。"}
support.admin-center: {en: "It is a preview without guaranteed support, and Microsoft has advised against evaluating it for now.", ja: "サポートの保証がないプレビュー版であり、Microsoft は評価の見合わせを案内している。"}
support.backup: {en: "Its vendor has to confirm that it supports restoring these VMs to Hyper-V.", ja: "対象の仮想マシンを Hyper-V に復元できること、それがサポート対象であることを、ベンダーに確認する必要がある。"}
unlisted-guests: {en: "VMs whose guest OS it does not list have to be converted while they are off.", ja: "対応するゲスト OS 以外の仮想マシンは、停止して変換する必要がある。"}
longest: {en: "The longest downtime of a VM is {time}.", ja: "仮想マシンの停止時間は、最長で{time}である。"}
time.about: {en: "about {time}", ja: "約{time}"}
time.at-least: {en: "at least {time}", ja: "{time}以上"}
time.unknown: {en: "not known without the size of the disks", ja: "ディスク容量が未記入のため不明"}
wave: {en: "Wave {number}", ja: "第 {number} 段階"}
wave.trial: {en: "Wave {number} (trial)", ja: "第 {number} 段階 (試行)"}
wave.machines: {en: "{vms}: {names}", ja: "{vms}: {names}"}
column.systems: {en: Systems, ja: システム}
column.data: {en: Data to copy, ja: コピーするデータ量}
column.longest: {en: Longest downtime of a VM, ja: 仮想マシンの最長停止時間}
data: {en: "{gb} GB, in about {time}", ja: "{gb} GB (約{time})"}
data.none: {en: "None", ja: なし}
data.unknown: {en: Not specified, ja: 未記入}
order.preferred: {en: "The least important systems move first. As far as the hosts have room, systems that depend on each other move together, and the members of a redundant system move in different waves unless they share disks.", ja: "重要度の低いシステムから移行する。ホストの容量が許す範囲で、依存関係のあるシステムは同じ段階で移行し、冗長構成のメンバーは、ディスクを共有するものを除いて別の段階に分ける。"}
order.capacity: {en: "The hosts have too little room to move the systems by their importance and their dependencies, so the simplest and smallest VMs move first.", ja: "ホストの容量に余裕がなく、重要度や依存関係に沿った順序では移行できない。そのため、移行が容易で小さい仮想マシンから移行する。"}
basis.stated: {en: "The times are our estimates: the VMs are copied one after another at the specified {mbps} Mbps, and each cutover takes {cutover}.", ja: "所要時間は当方の見積もりである。仮想マシンは指定の {mbps} Mbps で 1 台ずつコピーし、切り替えに 1 台あたり{cutover}を見込む。"}
basis.assumed: {en: "The times are our estimates: the VMs are copied one after another at an assumed {mbps} Mbps, and each cutover takes {cutover}.", ja: "所要時間は当方の見積もりである。仮想マシンは 1 台ずつコピーし、速度は {mbps} Mbps と仮定する。切り替えには、1 台あたり{cutover}を見込む。"}
extension.chosen:
  en: "**We advise against the VM Conversion extension of Windows Admin Center** {running}. It is a preview without guaranteed support {preview}, and it needs a kit from VMware that may no longer be available {advice}. Keep a second method ready."
  ja: "**Windows Admin Center の VM Conversion 拡張機能 {running} は、推奨しない**。サポートの保証がないプレビュー版であり {preview}、必要な VMware の開発キットも入手できないおそれがある {advice}。別の方式も用意しておく。"
extension:
  en: "We do not use the VM Conversion extension of Windows Admin Center, which can copy running VMs {running}. It is a preview without guaranteed support {preview}, and in September 2026 Microsoft advised against evaluating it for now {advice}."
  ja: "稼働中にコピーできる Windows Admin Center の VM Conversion 拡張機能 {running} は、使用しない。サポートの保証がないプレビュー版であり {preview}、Microsoft も 2026 年 9 月に評価の見合わせを案内しているためである {advice}。"
steps: {en: "The move takes these steps:", ja: 移行は、次の手順で進める。}
step.prepare: {en: "**Prepare.** Check each VM for obstacles that the inventory does not show. Note the VLAN of each port group, carry each cluster's VLANs to all its hosts, and give the virtual switch the same name on each.", ja: "**準備**　台帳に現れない阻害要因がないか、仮想マシンごとに確認する。各ポート グループの VLAN を記録し、必要な VLAN をクラスターの全ホストに通す。仮想スイッチの名前は、全ホストで統一する。"}
tools: {en: "Remove snapshots and VMware Tools from each VM before converting it.", ja: "変換の前に、スナップショットと VMware Tools を削除する。"}
bitlocker: {en: "If a guest uses BitLocker, have its recovery password at hand and suspend it for the conversion, because the VM gets a new TPM.", ja: "ゲスト OS で BitLocker を使用している場合は、変換で TPM が変わるため、回復パスワードを用意し、BitLocker を中断しておく。"}
step.try: {en: "**Try.** Move a few uncritical VMs of each kind before fixing dates.", ja: "**試行**　日程を決める前に、種類ごとに重要度の低い数台で試す。"}
step.move: {en: "**Move** the others in small groups, and set the VLAN on each network adapter.", ja: "**移行**　残りを少数ずつ移行し、各 NIC に VLAN を設定する。"}
clusters: {en: "VMs of the vSphere clusters {names} will share hosts; check whether security or licences require them to stay apart.", ja: "移行元のクラスター ({names}) の仮想マシンは、同じホストに同居する。セキュリティやライセンスの理由で分離が必要でないか確認する。"}
not-stated.old-hosts: {en: "We cannot say when each vSphere host becomes free, because their memory is not specified.", ja: "現行の vSphere ホストのメモリ容量が未確認のため、各ホストを解放できる時期は示していない。"}

# The paragraph of the summary.
summary.partly: {en: "Of the {found} VMs in the inventory, {moved} will move from vSphere; we leave out {left}.", ja: "vSphere からは、仮想マシン台帳の {found} 台のうち、{left}を除く {moved} 台を移行する。"}
summary.left: {en: "{vms}", ja: "対象外の{vms}"}
summary.platform: {en: "{vms} of the old platform itself", ja: "移行元基盤の管理用{vms}"}
summary.moved: {en: "We move {moved} from vSphere.", ja: "vSphere からは、仮想マシン{moved}を移行する。"}
summary.left-out: {en: "We leave out {count} of the machines in the inventory.", ja: "台帳のうち {count} 台は、対象外とする。"}
summary.each: {en: "each VM", ja: "各仮想マシン"}
summary.some: {en: "{vms}", ja: "うち{vms}"}
summary.not-stated:
  en: "Until a method is chosen, we plan to convert {vms} offline, so **a VM is down while its disks are copied**."
  ja: "移行方式が未定のため、{vms}は停止して変換する前提とする。**ディスクをコピーする間、仮想マシンは停止する**。"
summary.vmm:
  en: "We convert {vms} with System Center Virtual Machine Manager (VMM), and **a VM is down while its disks are copied**."
  ja: "{vms}は System Center Virtual Machine Manager (VMM) で変換するため、**ディスクをコピーする間、停止する**。"
summary.converter:
  en: "We convert {vms} with a conversion tool, and **a VM is down while its disks are copied**."
  ja: "{vms}は変換ツールで変換するため、**ディスクをコピーする間、停止する**。"
summary.backup:
  en: "We restore {vms} to Hyper-V with the backup product, and **a VM is down while it is restored**."
  ja: "{vms}はバックアップ製品で Hyper-V に復元するため、**復元する間、停止する**。"
summary.replication:
  en: "We copy {vms} with a replication product, and a VM goes on running during the copy."
  ja: "{vms}は、レプリケーション製品で稼働中にコピーする。"
summary.admin-center:
  en: "As requested, we copy {vms} with Windows Admin Center, although **its tool is a preview without guaranteed support**."
  ja: "{vms}は、指定に従い Windows Admin Center でコピーする。ただし、**この機能はサポートの保証がないプレビュー版である**。"
summary.cutover: {en: "It is down only for the cutover, which we estimate at {time}.", ja: "停止するのは切り替え時だけであり、1 台あたり{time}を見込む。"}
summary.not-converted: {en: "No VM is converted, but each service stops for its cutover.", ja: "仮想マシンの変換は行わないが、切り替え時には各サービスが停止する。"}
summary.used:
  en: "With the cutover, that takes {time} at {mbps} Mbps for the largest, which has {gb} GB in use; the provisioned size does not count."
  ja: "停止時間はディスクの割り当て量ではなく使用量で決まり、最大の仮想マシン (使用量 {gb} GB) では、{mbps} Mbps でコピーした場合に、切り替えを含めて{time}かかる。"
summary.provisioned:
  en: "The time depends on the space in use: if the disks of the largest ({gb} GB) are full, it is {time} at {mbps} Mbps with the cutover."
  ja: "停止時間はディスクの使用量で決まる。最大の仮想マシン ({gb} GB) が全容量を使用している場合、{mbps} Mbps では、切り替えを含めて{time}かかる。"
