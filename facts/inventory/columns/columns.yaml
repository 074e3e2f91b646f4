# What columns of inventories are called, by kind of table and field, the best name first.
# Each name is a regular expression for a whole heading without case, spaces, signs, unit and the
# long vowel mark: "Provisioned MiB" is "provisioned". "#" stays: in RVTools "# CPU" counts sockets.
# The sizes of machines are not here: size_words.yaml has the words of their headings.
machines:
  name: [vm, vmname, "virtual(machine|server)(name)?", "仮想(マシン|サーバー)(名称?)?", "vm名称?", name, servername, machinename, machine, "(vm)?displayname", computername, computer, server, hostname, "(サーバー|マシン|コンピューター|ゲスト)名称?", ホスト名, "(guest|instance|node|device|asset|ci|system)name", "(機器|ノード|インスタンス)名称?", 名前, 名称, サーバー, "fqdn|dnsname|namelabel"]
  id: &id [vmuuid, uuid, vmid, id, "mob?id", machineid]
  power: [powerstate, state, "(vm)?power(stat[es]|status)?", "電源(状態)?", "(稼働|稼動|運用|起動|利用)?(状態|状況)", "(vm|virtualmachine)stat(e|us)", status, statename, ステータス, "operation(al)?stat(e|us)", "isrunning|poweredon|稼働"]
  template: ["(is)?template", テンプレート]
  placeholder: [srmplaceholder]
  controller_vm: ["(is)?(controllervm|cvm)"]
  replica: [replicationmode]
  clustered: ["(is)?clustered"]
  quantity: ["qty|quantity|(サーバー|vm|仮想マシン|構成)?台数|数量"]
  # perhaps beside the sums of a group
  quantity_else: ["count|instances|nodes|vms|servers|(numberof|noof|#of|#|num)(vm|server|instance|node|machine)s|(vm|server|instance|node|machine)(count|qty|quantity)|(vm|サーバー|仮想マシン|ノード|インスタンス)数"]
  cores_per_socket: ["(num|numberof|#)?(v?cpu|v)?cores?(count)?(per|p)?socket|(num|numberof|#)?cores?(per)?(v?cpu|processor)|v?cpus(per)?socket", "1?(ソケット|cpu|プロセッサ)(あたり|当たり|当り|毎|ごと)の?(コア|v?cpu)数?|(cpu|仮想)?コア数?1?(ソケット|cpu|プロセッサ)(あたり|当たり|毎)?"]
  threads: ["threadspercore|cpucorethread|コア(あたり|当たり)の?スレッド数|スレッド数?コア"]
  scope: ["(is)?(in|migration|project)?scope|(to|tobe|will)?migrated?|migration(required|needed|candidate)?|included?(inmigration)?|(今回)?(移行|更改|移設|リプレース|仮想化|p2v)(対象|要否|有無)(区分|フラグ|可否)?|移行|対象|対象(区分|有無|対象外)|スコープ", "(is)?(excluded?|outofscope|retired?|decommission(ed)?|donotmigrate)|(移行)?対象外|除外(対象)?|(廃止|廃棄|撤去)(対象|済み?|フラグ)?", "(migration)?(disposition|decision)|(migration)?(strategy|approach)|migration(action|plan)|(更改|移設|対応)方針|[67]rs?|移行(可否|方針|区分|判定)", "移行(方式|方法)|migrationmethod"]
  lifecycle: ["(install|lifecycle|asset|ci|hardware)(stat(e|us)|stage)|lifecycle|ライフサイクル|資産(状態|ステータス)"]
  end_date: ["(retire(ment|d)?|decommission(ed|ing)?|disposal)(date|on)|(廃止|廃棄|撤去)(予定)?(日|年月日?|時期)"]
  free: ["(disk|storage|drive)(space)?(free|available)(space)?|(free|available)(disk|storage)?(space|disk|storage)|(ディスク|hdd|ドライブ|ストレージ)?(空き?|残り?)(容量|領域)", "free|available|空き?"]
  guest_used: ["guestfilesystem(total)?(utili[sz]ation|usage|used)"]
  used_percent: ["(disk|storage|hdd)(space)?(usage|used|full)percent|percent(disk|storage)used|(ディスク|hdd|ストレージ)(容量)?(使用|利用)率(percent)?"]
  disk_label: ["(harddisk|disk|drive|ディスク|ドライブ)(name|label|number|no|id|letter|path|file|名|番号)", "vhdx?(path|file|name)|vmdk(path|file|name)"]
  system: [osaccordingtothevmwaretools, ostools, "(guest)?operatingsystem(name)?", "(guest)?os(full)?name", guestos, guestsystem, vmos, guestostype, guestfullname, "ゲストos名?", オペレーティングシステム, "os名?称?", "os(type|種別|種類)", guest, &version "(os|operatingsystem)(version|ver|バージョン)(name)?|(guestos|windows)(version|バージョン)"]
  system_else: [osaccordingtotheconfigurationfile, os, *version, "(configured)?guestid", バージョン]
  system_version: [*version, "osrelease|os版数?", "バージョン|version|ver|release|版数"]
  system_build: ["(guest)?(os|windows)?(build|ビルド)(number|no|番号)?|(os)?kernel(version)?"]
  system_family: ["(guest)?os(family|type|platform|種別|種類|区分|ファミリ)|guestfamily"]
  host: [host, vmhost, ownernode, "esxi?(host|ホスト)?(name|名)?", "(hypervisor|parent)host", "(物理|稼働|仮想化?)ホスト名?", hostname, computername, ホスト, ホスト名]
  cluster: &cluster ["(source|vsphere|vmware|host|parent|所属)?(cluster|クラスター)(name|名)?"]
  site: ["datacent(er|re)(name)?", "site(name)?", location, "(サイト|拠点|データセンター)名?", "(設置)?(場所|拠点)|設置先|所在地|ロケーション|事業所"]
  group: ["(business)?(system|application|app|service)(name|group)", "(業務|所属|対象)?システム(名称?)?|業務名?|サービス名|アプリケーション名", "businesssystem|system|app|vapp(name)?"]
  # each has names of its own for its machines
  owner: ["(tenant|customer|client|company|org|organi[sz]ation|subscription)(name|id|code|no)?", "(テナント|顧客|お客様|お客さま|得意先|契約者|利用企業|会社|法人|サブスクリプション)(名称?|id|コード|番号)?", &container "(resourcegroup|vapp|(org)?vdc)(name)?|rg|リソースグループ名?"]
  owner_else: [*container]
  importance: ["(business)?(criticality|importance|priority)|(service|sla|dr|recovery)?tier|servicelevel|sla", "(システム|業務)?(重要度|優先度|重要性)(ランク|区分|レベル)?|ランク"]
  environment: ["env(ironment)?(type|name)?|stage|landscape|usedfor|本番(検証|開発)+(区分)?", "(利用|稼働|運用)?環境(区分|種別|名)?"]
  role: [application, "(server)?role", product, "(server|vm|business)?(purpose|function)", service, "workload(type)?|usecase", "(主な|サーバー)?(用途|役割|機能|(利用|使用)目的)+(概要|名)?", 製品, アプリケーション]
  # where a list has two such columns
  role_else: [purpose, "(主な|サーバー)?(用途|役割|機能)+", function, "(server)?role"]
  software: ["(installed)?software|middleware|database|dbms|db|(導入|主要)?(ソフトウェア|ソフト|ミドルウェア)|データベース"]
  description: ["(short|long|name|vm|server|system|ci|business)?(description|desc)", "(簡単な|サーバー|システム|業務)?(説明|概要|内容)|詳細"]
  notes: [annotation, "notes?", "comments?|remarks?", "備考|メモ|注釈|コメント|特記事項"]
  sql_release: ["sql(server)?(version|release|バージョン)"]
  sql_edition: ["sql(server)?(edition|エディション)"]
  apart: ["clusterrulenames?", antiaffinityclassnames]
  shared_disks: [shareddisks]
  shared_sizes: [sharedsizes]
  shared_files: [sharedfiles]
  unread_disks: [unreaddisks]
  sql_found: [issqlservicepresent]
  sql_count: [sqldiscoveryservercount]
  web_found: [webapplicationscount]
  center: [visdkserver, "vcenter(server|name)?"]
  hypervisor: ["(hypervisor|virtuali[sz]ation)(type|platform|technology|vendor)?|ハイパーバイザー(種別|種類)?|仮想化?(基盤|方式|ソフト(ウェア)?|製品|プラットフォーム|環境)", "platform|(稼働)?基盤|プラットフォーム"]
  path: [path, vmpathname]
  datastore: ["(datastores?|データストア)(name|名)?"]
  snapshots: ["(has|num)?(snapshots?|スナップショット)(count|数|有無)?"]
  raw: ["(has)?(rdms?|rawdisks?)(有無)?", passthroughdisks]
  schema: [schema]
  host_build: [hostbuild]
  host_sku: [hostsku]
  host_cores: [hostcores]
  host_memory: [hostmemory]
  cluster_storage: [clusterstorage]
  replicated: [replicated]
  replication_seconds: [replicationseconds]
hosts:
  name: [host, hostname, name, ホスト名]
  cluster: *cluster
  site: [datacenter]
  sockets: ["#cpu", cpusockets, sockets, physicalprocessors, numcpu]
  cores: ["#cores", cpucores, numcpucores, cores, コア数]
  memory: ["#memory", totalram, memorytotal, memorysize, memorycapacity, memory, メモリー]
  system: [esxversion, fullname, oscaption, os, hypervisor]
  build: [buildnumber]
disks:
  <<: &machine {name: [vm, vmname, machine], id: *id, site: [datacenter]}
  label: [disk, diskname]
  path: [diskpath, path]
  size: [capacity, maxsize, sourcedisksize, size]
  sharing: [sharingmode]
  bus: [sharedbus]
  shared: [shared, persistentreservations]
  raw: [raw, rdm]
  raw_mode: ["rawcomp?mode|rawcompatibilitymode", disktype]
  controller: [controller]
partitions:
  <<: *machine
  label: [disk]
  used: [consumed]
memory:
  <<: *machine
  memory: [size]
  host: [host]
  cluster: *cluster
processors:
  <<: *machine
  processors: ["v?cpus"]
  mhz_most: [max]
  mhz_used: [overall]
snapshots: *machine
datastores:
  name: [name, datastorename]
  type: [type, datastoretype]
