# The cable plan: each port of each host (knowledge/text/estate/cables.py).
about:
  en: "All ports of all hosts. Fill in the switch ports, and the VLANs that are blank."
  ja: 各ホストの全ポートを示す。スイッチのポート番号と、空欄の VLAN は、現地の構成に合わせて記入する。
open:
  en: The cable plan can be made once the number of hosts is known.
  ja: 配線計画は、ホストの台数が決まった後に作成する。
column.host: {en: Host, ja: ホスト}
column.port: {en: Port, ja: ポート}
column.speed: {en: Speed, ja: 速度}
column.use: {en: Use, ja: 用途}
column.other-end: {en: Connected to, ja: 接続先}
column.switch-port: {en: Port on the switch, ja: 接続先のポート}
column.vlan: {en: VLAN, ja: VLAN}
switch: {en: "Switch {letter}", ja: "スイッチ {letter}"}
trunk: {en: trunk, ja: トランク}
s2d: {en: S2D, ja: S2D}
speed.not-stated: {en: not stated, ja: 未記入}
speed.unknown: {en: not known yet, ja: 未確認}
speed.below-10: {en: below 10 Gbps, ja: 10 Gbps 未満}
speed.from-10: {en: 10 Gbps, ja: 10 Gbps}
speed.from-25: {en: 25 Gbps, ja: 25 Gbps}
speed.rdma: {en: 10 Gbps with RDMA, ja: 10 Gbps (RDMA)}
speed.rdma-25: {en: 25 Gbps with RDMA, ja: 25 Gbps (RDMA)}
