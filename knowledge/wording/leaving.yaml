# The part of the report on the move from VMware vSphere.
waves: {en: Waves, ja: 移行の段階}
ways: {en: Migration methods, ja: 仮想マシンの移行方法}
rest: {en: "Networks and rollback", ja: ネットワークと切り戻し}
column.wave: {en: Wave, ja: 段階}
column.moved: {en: What moves, ja: 移行対象}
column.there: {en: Hyper-V hosts in use, ja: 使用する Hyper-V ホスト}
column.emptied: {en: vSphere hosts freed, ja: 解放する vSphere ホスト}
column.left: {en: vSphere hosts remaining, ja: 残る vSphere ホスト}
column.way: {en: Method, ja: 方法}
column.down: {en: Outage, ja: 停止時間}
column.why: {en: Reason, ja: 理由}
moved: {en: "{name}: {count}", ja: "{name}: {count} 台"}
intro: {en: "{site}: {count} virtual machines move from {hosts} vSphere hosts. At every stage, both platforms can run their virtual machines with one host down.", ja: "{site}: {hosts} 台の vSphere ホストから、{count} 台の仮想マシンを移行する。どの段階でも、移行元と移行先の両方が、ホスト 1 台の停止に耐えられる。"}
intro.first: {en: "{hosts} vSphere hosts can be freed before the first wave; they become the first Hyper-V hosts.", ja: "移行の開始前に {hosts} 台の vSphere ホストを解放し、最初の Hyper-V ホストとして使用する。"}
intro.borrowed: {en: "**{hosts} more hosts are needed to start**: the vSphere hosts do not have enough free memory. Borrow hosts, or shut down virtual machines that are not needed.", ja: "**移行の開始には、さらに {hosts} 台のホストが必要である。**vSphere ホストの空きメモリが不足し、必要な台数を解放できないためである。ホストを一時的に借用するか、不要な仮想マシンを停止する。"}
elsewhere: {en: "These machines do not run on vSphere. The new hosts are sized for them, but their move is not planned here: {names}.", ja: "次のマシンは vSphere 上にない。移行先のサイジングには含むが、移行方法は本章の対象外である: {names}"}
left-out: {en: "Not included, because their memory is not stated: {names}.", ja: "メモリの記入がなく計算に含めていないワークロード: {names}"}
not-stated: {en: "{site}: the waves can be planned once the number and memory of the vSphere and Hyper-V hosts and the memory of the virtual machines are known.", ja: "{site}: 段階移行の計画には、vSphere ホストと Hyper-V ホストの台数とメモリ、および仮想マシンのメモリの記入が必要である。"}
no-plan: {en: "{site}: **no sequence was found** in which both platforms can run their virtual machines with one host down. Add Hyper-V hosts or memory.", ja: "{site}: 移行元と移行先の両方がホスト 1 台の停止に耐えられる**移行順序が見つからない**。Hyper-V ホストの台数またはメモリを増やす必要がある。"}
way.converted: {en: "Copy while shut down, or while running if VDDK is at hand", ja: "停止してコピー (VDDK を入手済みであれば稼働中でも可)"}
way.switched-off: {en: Copy while shut down, ja: 停止してコピー}
way.extended: {en: Add a new member, ja: 新しいメンバーを追加}
way.rebuilt: {en: Build a new cluster, ja: クラスターを再構築}
down.converted: {en: "copy of all disks and start; with VDDK only of the last changes", ja: "全ディスクのコピーから起動まで (VDDK があれば最後の差分のみ)"}
down.switched-off: {en: copy of all disks and start, ja: 全ディスクのコピーから起動まで}
down.extended: {en: failover to the new member, ja: 新しいメンバーへの切り替え時}
down.rebuilt: {en: copy of the last data and switchover, ja: 最後のデータのコピーから切り替えまで}
networks:
  en: "Note the VLAN of each port group. Set it on the network adapter of the virtual machine, configure the ports of the physical switches as trunks for all VLANs, and give the virtual switch the same name on every host."
  ja: "各ポート グループの VLAN ID を記録する。VLAN は仮想マシンの NIC に設定し、物理スイッチのポートはすべての VLAN を通すトランク ポートとする。仮想スイッチの名前は全ホストで統一する。"
column.whom: {en: "Workloads or virtual machines", ja: "ワークロードまたは仮想マシン"}
way.prepared: {en: "Remove the obstacle first", ja: "先に阻害要因を解消"}
way.reinstalled: {en: "Build a new virtual machine", ja: "仮想マシンを再構築"}
way.replaced: {en: "Upgrade or replace the guest OS", ja: "ゲスト OS を更新または置き換え"}
down.prepared: {en: "up to the copy of all disks and start", ja: "最長で全ディスクのコピーから起動まで"}
down.reinstalled: {en: "copy of the last data and switchover", ja: "最後のデータのコピーから切り替えまで"}
down.replaced: {en: "depends on the application", ja: "アプリケーションによる"}
column.obstacle: {en: "Obstacle", ja: "阻害要因"}
column.machines: {en: "Virtual machines", ja: "仮想マシン"}
column.remedy: {en: "What to do", ja: "対処"}
obstacle.vsan: {en: "disks on vSAN", ja: "vSAN 上のディスク"}
obstacle.snapshot: {en: "snapshots", ja: "スナップショット"}
obstacle.raw-disk: {en: "raw disks (RDM or pass-through)", ja: "RAW ディスク (RDM、パススルー)"}
obstacle.shared-disk: {en: "shared disks", ja: "共有ディスク"}
obstacle.ide-disk: {en: "IDE disks", ja: "IDE ディスク"}
obstacle.unsupported-guest: {en: "unsupported guest OS", ja: "サポート対象外のゲスト OS"}
remedy.vsan: {en: "Before a conversion, move the disks to a VMFS or NFS datastore.", ja: "変換する場合は、事前にディスクを VMFS または NFS のデータストアに移動する。"}
remedy.snapshot: {en: "Before a conversion, delete the snapshots.", ja: "変換する場合は、事前にスナップショットを削除する。"}
remedy.raw-disk: {en: "Copy the data to virtual disks from inside the guest.", ja: "ゲスト OS 内で、データを仮想ディスクにコピーする。"}
remedy.shared-disk: {en: "Create new shared disks and copy the data.", ja: "共有ディスクを新規に作成し、データをコピーする。"}
remedy.ide-disk: {en: "Before a conversion, attach the disks to a SCSI controller.", ja: "変換する場合は、事前にディスクを SCSI コントローラーに接続し直す。"}
remedy.unsupported-guest: {en: "Move the application to a supported OS, or keep it on another platform.", ja: "アプリケーションをサポート対象の OS に移すか、別の基盤に残す。"}
obstacles-known: {en: "Obstacles are known only as far as an inventory showed them. Check each virtual machine before its wave.", ja: "阻害要因は、インベントリから判明した範囲に限られる。各段階の前に、仮想マシンごとに確認する。"}
clusters: {en: "{site}: the source clusters {names} are merged. Check whether security or licences require them to stay apart.", ja: "{site}: 移行元のクラスター ({names}) を統合する。セキュリティやライセンスの理由で分離が必要でないか確認する。"}
space: {en: "{site}: the inventory shows {used} GB in use on {provisioned} GB of disks.", ja: "{site}: インベントリ上の使用量は、ディスク {provisioned} GB のうち {used} GB である。"}
no-source-hosts: {en: "{site}: begin with a few uncritical machines, then move the others in small groups, in the order of the table below. Waves that free vSphere hosts one by one can be planned once the number and memory of those hosts are stated.", ja: "{site}: 重要度の低い数台で試行した後、下表の順に少数ずつ移行する。vSphere ホストを順に解放する段階移行の計画には、そのホストの台数とメモリの記入が必要である。"}
why.converted: {en: "The VM Conversion extension of Windows Admin Center can copy these machines while they run.", ja: "これらの仮想マシンは、Windows Admin Center の VM Conversion 拡張機能で、稼働させたままコピーできる。"}
why.no-kit: {en: "It needs VMware's kit VDDK; without that, convert them with Virtual Machine Manager. In September 2026, after Broadcom changed the availability of the kit, Microsoft advised in its feedback tracker to stop evaluating the extension for now.", ja: "ただし VMware の VDDK が必要であり、入手済みでなければ VMM で変換する。Broadcom が VDDK の提供方法を変更したため、Microsoft は 2026 年 9 月にフィードバック サイトで、この拡張機能の評価を当面見合わせるよう案内している。"}
why.switched-off: {en: "These machines are off, or not known to suit VM Conversion. Virtual Machine Manager converts them, but only while they are shut down.", ja: "停止中であるか、VM Conversion の対象と確認できない仮想マシンである。VMM で変換するが、変換中は停止しておく必要がある。"}
why.prepared: {en: "These machines cannot be converted until the obstacles listed below are removed.", ja: "下表の阻害要因を解消するまで、変換できない。"}
why.extended: {en: "These services copy their own data, so a new member on Hyper-V can take over without a conversion.", ja: "サービス自身がデータを複製するため、変換せずに、Hyper-V 上の新しいメンバーへ引き継げる。"}
why.rebuilt: {en: "These machines share disks, so their cluster is built anew and its data is copied.", ja: "ディスクを共有しているため、クラスターを新規に構築してデータをコピーする。"}
why.reinstalled: {en: "These machines have raw disks, whose data has to be copied from inside the guest.", ja: "RAW ディスクを使用しているため、データはゲスト OS 内でコピーする。"}
why.replaced: {en: "Their guest OS is not on the list of systems that Hyper-V supports.", ja: "ゲスト OS が、Hyper-V のサポート対象の一覧にない。"}
rollback: {en: "Keep each source machine, shut down, until the new one is accepted; never run both at once. A rollback loses the data written after the switch.", ja: "移行元の仮想マシンは、移行後の動作を確認するまで、停止したまま残しておく。両方を同時に起動してはならない。切り戻すと、移行後に書き込んだデータは失われる。"}
