# Words of which the headings of sizes are made, by what they say. They may be joined (maxmem, ncpu)
# and take a plural s. A heading is understood if all its words are here.
processors: [cpu, proc, processor, プロセッサ]
cores: [core, コア]
sockets: [socket, ソケット]
memory: [memory, mem, ram, メモリ, 主記憶]
disk: [disk, disc, storage, vhd, vhdx, vmdk, volume, vol, drive, partition, ディスク, ストレージ, ドライブ, ボリューム, 領域]
medium: [hdd, hd, ssd, nvme]
size: [size, capacity, space, amount, 容量, サイズ, 量]
provisioned: [provisioned, prov, provisioning, プロビジョニング]
count: [count, number, num, n, nb, nbr, nr, cnt, "no", "#", qty, quantity, 数, 本数, 個数, 台数, 個, 本]
total: [total, tot, sum, all, overall, 合計, 総, 計, 全, 全体]
each: [each]
maximum: [max, maximum, 最大]
startup: [startup, 起動, 起動時]
assigned: [assigned]
virtual: [v, virtual, logical, 仮想, 論理]
guest: [guest, ゲスト]
# current use, as opposed to what a machine has
use: [used, use, usage, consumed, active, demand, peak, avg, average, file, committed, 使用, 利用, 消費, 平均, ピーク]
# of a disk its file, of memory and processors what is installed
physical: [physical, actual, 物理, 実]
# one of several disks
first: [os, system, boot, root, primary, システム, ブート, ルート]
further: [data, log, db, temp, swap, other, extra, additional, second, secondary, 追加, その他, 他, 増設, データ, ログ]
# sizes after the migration, beside the present ones
planned: [target, new, planned, proposed, future, after, tobe, requested,
  移行後, 移行先, 更改後, 更新後, 変更後, 導入後, 構築後, 統合後, リプレース後, リプレイス後, 次期, 新, 新規, 計画, 予定, 希望, 要求]
# measures and settings, and what belongs to something else than the machine
no_size: [
  percent, pct, ratio, rate, utilization, utilisation, hz, mhz, ghz, speed, clock, iops, io, op, mbp, throughput, latency, read, write, ready,
  readiness, wait, shares, unshared, reservation, reserve, reserved, limit, overhead, ballooned, balloon, swapped, buffer, weight,
  min, minimum, free, available, remaining, uncommitted, type, model, name, label, path, id, format, mode, status, enabled, hot, hotadd, thin, controller,
  lun, scsi, key, host, cluster, recommended, cost, price, growth, change, snapshot, checkpoint, replication,
  video, gpu, passthrough, numa, thread, block, sector, cache, network, net, nic, vlan, port, year, date, day, version, generation, priority, uptime,
  ip, ipv, mask, prefix, subnet, mtu, user, rack, budget, rpo, rto, sla, retention, delay, timeout, code, vmid, ユーザ, ラック, 金額, 円, 時間, コード, 内線,
  率, 周波数, クロック, 予約, 制限, 最小, 空き, 残, 種別, 種類, 形式, 型番, 名, パス, ホスト, クラスタ, 推奨, 費用, 単価,
  増加, スナップショット, 年, 日, 番号]
filler: [vm, machine, server, of, in, "on", the, hard, local, alloc, allocated, allocation, configured, static, installed, current, existing, source, as, is, before, old, present, for, configuration, hardware,
  仮想マシン, サーバ, ハード, 割り当て, 割当て, 割当, 搭載, 現行, 現状, 現在, 既存, 移行前, 更改前, 更新前, 変更前, 旧, 現, 環境, 基盤, スペック, 移行元, 済み, 済, した, された, の, 用, 構成]
