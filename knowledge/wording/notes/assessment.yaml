# Findings and tasks on the checks of the assessment.
task.set-group-witness:
  name: {en: Give the availability group a witness, ja: 可用性グループのクォーラム監視の設定}
  en: Configure a witness for the cluster of the availability group, at a place that fails with none of its replicas. The witness of the host cluster does not vote in it.
  ja: 可用性グループのクラスターにクォーラム監視を設定し、どのレプリカとも同時に停止しない場所に置く。ホスト クラスターのクォーラム監視は、このクラスターの票にはならない。
task.set-dag-witness:
  name: {en: Give the DAG a witness server, ja: DAG のミラーリング監視サーバーの設定}
  en: Name a witness server that is no member of the DAG and shares no host with one, and turn on Datacenter Activation Coordination (DAC) mode. With members at two sites, set the alternate witness if the design has one, and rehearse the datacenter switchover, which needs DAC mode. If the witness is no Exchange server, add Exchange Trusted Subsystem to its local administrators.
  ja: DAG のメンバーではなく、メンバーと同じホストにも載らないサーバーをミラーリング監視サーバーに指定し、データセンターのアクティブ化調整 (DAC) モードを有効にする。メンバーが 2 サイトにある場合は、必要な代替ミラーリング監視サーバーを設定し、データセンターの切り替え (DAC モードが前提) の手順を訓練する。ミラーリング監視サーバーが Exchange サーバーでない場合は、そのローカル管理者に Exchange Trusted Subsystem を追加する。
finding.group-on-linux:
  name: {en: Availability group on Linux, ja: Linux 上の可用性グループ}
  en: On Linux, Pacemaker takes the place of the Windows cluster. It has no witness, so automatic failover needs three replicas, and it is supported only with fencing.
  ja: Linux では Windows のクラスターの代わりに Pacemaker を使用する。クォーラム監視がないため自動フェールオーバーにはレプリカが 3 台必要であり、フェンシングの構成がサポートの条件となる。
  remedy:
    en: Keep three replicas on three hosts; with Standard, the third is a configuration-only replica. Ask the vendor of the distribution which fencing it supports on Hyper-V, and test the failover.
    ja: 3 台のホストにレプリカを 1 台ずつ配置する。Standard では、3 台目を構成のみのレプリカとする。Hyper-V 上でサポートされるフェンシングの方式をディストリビューションの提供元に確認し、フェールオーバーを試験する。
