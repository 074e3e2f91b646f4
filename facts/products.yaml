# The products, in the order in which they are offered. What a vendor supports stands with its
# sources in knowledge/tables/product_support*.yaml. Only name and size are required.
#
# role                 what a new VM is called, if not by the product's name. Stored designs are
#                      translated by these words, so do not reword them
# size                 what a new VM starts with, in GB: our judgement, not a vendor's sizing
# deployments          words of the question deployment, which is not asked without them
# traits               see Trait in products.py
# balanced_deployment  the deployment whose members need a load balancer
# synchronous_standby  the record which says that the product's own standby can lose nothing
# upgraded_on_new_vms  the record which says that a new guest OS takes new VMs, and so does an upgrade
#                      from a release up to its value `up_to`
# least_members        by deployment, the record whose value `machines` is its least number of servers;
#                      without an entry, that is a pair where guests take over, and else one
# least_members_on_linux  the same, where Linux differs
# name_parts           parts of a VM's name that hint at the product in an import; a part is what
#                      stands between signs, digits and changes of case
# purposes             words in a column that says what a VM is for; their spaces are optional

sql-server:
  name: {en: Microsoft SQL Server, ja: Microsoft SQL Server}
  role: {en: SQL Server, ja: SQL Server}
  size: {processors: 4, memory: 32, disk_gb: 300}
  deployments: [standalone, fci, ag, ag-asynchronous, ag-read-scale, mirroring, log-shipping, replication, vendor]
  traits: [database, transaction-log, own-data, licensed-by-core, on-linux, availability-groups, cluster-software, clusters-on-a-share]
  least_members:
    ag-asynchronous: &pair own-replication-needs-second-server
    ag-read-scale: *pair
    mirroring: *pair
    log-shipping: *pair
    replication: *pair
  least_members_on_linux: {ag: linux-group-needs-a-third-replica}
  name_parts: [sql, mssql, sqlserver]
  purposes: [sql server, ms sql, sql express, sql]

exchange:
  name: {en: Microsoft Exchange Server, ja: Microsoft Exchange Server}
  role: {en: Exchange Server, ja: Exchange Server}
  size: {processors: 8, memory: 128, disk_gb: 1000}
  deployments: [standalone, dag]
  traits: [transaction-log, availability-groups]
  balanced_deployment: dag
  upgraded_on_new_vms: exchange-moves-to-new-servers
  name_parts: [exch, exchange, mbx]
  purposes: [exchange server, exchange]

ad-domain-controller:
  name: {en: Active Directory domain controller, ja: Active Directory ドメイン コントローラー}
  role: {en: Domain controller, ja: ドメイン コントローラー}
  size: {processors: 2, memory: 4, disk_gb: 80}
  deployments: [standalone, multi-master]
  traits: [windows-role, directory, infrastructure]
  name_parts: [dc, ad, pdc, rodc, adds, addc]
  purposes: [domain controller, domain controllers, ドメイン サーバ, active directory, ad ds, ad, ドメイン コントローラ, ドメコン, アクティブ ディレクトリ]

print-server:
  name: {en: Windows print server, ja: Windows プリント サーバー}
  role: {en: Print server, ja: プリント サーバー}
  size: {processors: 2, memory: 4, disk_gb: 100}
  traits: [own-data, windows-role, clusters-without-deployment]
  name_parts: [prn, prt, print, printer]
  purposes: [print server, print services, プリント サーバ, プリンタ サーバ, 印刷サーバ]

dns-server:
  name: {en: Windows DNS server, ja: Windows DNS サーバー}
  role: {en: DNS server, ja: DNS サーバー}
  size: {processors: 2, memory: 4, disk_gb: 80}
  deployments: [standalone, multi-master]
  traits: [windows-role, directory, infrastructure]
  name_parts: [dns]
  purposes: [dns]

dhcp-server:
  name: {en: Windows DHCP server, ja: Windows DHCP サーバー}
  role: {en: DHCP server, ja: DHCP サーバー}
  size: {processors: 2, memory: 4, disk_gb: 80}
  deployments: [standalone, clustered, pool, dhcp-failover, vendor]
  traits: [windows-role, cluster-software, infrastructure, leases]
  name_parts: [dhcp]
  purposes: [dhcp]

file-server:
  name: {en: File server for users, ja: ユーザー用ファイル サーバー}
  role: {en: File server, ja: ファイル サーバー}
  size: {processors: 2, memory: 8, disk_gb: 500}
  deployments: [standalone, clustered, scale-out, multi-master, vendor]
  traits: [own-data, windows-role, cluster-software]
  name_parts: [fs, file, files, fileserver, nas]
  purposes: [file server, file share, file shares, file services, 共有フォルダ, ファイル サーバ, ファイル共有]

application-file-server:
  name: {en: File server for application data, ja: アプリケーション データ用ファイル サーバー}
  role: {en: Application file server, ja: アプリケーション用ファイル サーバー}
  size: {processors: 4, memory: 16, disk_gb: 1000}
  deployments: [standalone, clustered, scale-out, vendor]
  traits: [own-data, windows-role, cluster-software]

web-server:
  name: {en: Web server (IIS), ja: Web サーバー (IIS)}
  role: {en: Web server, ja: Web サーバー}
  size: {processors: 2, memory: 8, disk_gb: 100}
  deployments: [standalone, farm, vendor]
  traits: [windows-role, cluster-software, may-be-stateless]
  balanced_deployment: farm
  name_parts: [web, iis, www]
  purposes: [iis, web server, web サーバ]

remote-desktop-broker:
  name: {en: Remote Desktop Connection Broker, ja: リモート デスクトップ接続ブローカー}
  role: {en: RD Connection Broker, ja: RD 接続ブローカー}
  size: {processors: 4, memory: 8, disk_gb: 100}
  deployments: [standalone, clustered, pool]
  traits: [windows-role]
  balanced_deployment: pool
  name_parts: [rdcb, rdscb]
  purposes: [connection broker, 接続ブローカー]

remote-desktop-session-host:
  name: {en: Remote Desktop Session Host, ja: リモート デスクトップ セッション ホスト}
  role: {en: RD Session Host, ja: RD セッション ホスト}
  size: {processors: 8, memory: 32, disk_gb: 200}
  deployments: [standalone, pool]
  traits: [windows-role]
  name_parts: [rdsh, rdssh, rds, ts]
  purposes: [session host, セッション ホスト, remote desktop, terminal server, terminal services, remoteapp, rdsh, リモート デスクトップ, ターミナル サーバ, ターミナル サービス]

message-queuing:
  name: {en: Message Queuing (MSMQ) or DTC, ja: メッセージ キュー (MSMQ) または DTC}
  role: {en: Message Queuing, ja: メッセージ キュー}
  size: {processors: 2, memory: 8, disk_gb: 100}
  deployments: [standalone, clustered]
  traits: [own-data, windows-role]
  name_parts: [msmq]
  purposes: [msmq, message queuing]

sharepoint:
  name: {en: Microsoft SharePoint Server, ja: Microsoft SharePoint Server}
  role: {en: SharePoint Server, ja: SharePoint Server}
  size: {processors: 4, memory: 24, disk_gb: 200}
  deployments: [standalone, farm]
  balanced_deployment: farm
  name_parts: [sp, sharepoint]
  purposes: [sharepoint]

skype-for-business:
  name: {en: Skype for Business Server or Lync Server, ja: Skype for Business Server または Lync Server}
  role: {en: Skype for Business Server, ja: Skype for Business Server}
  size: {processors: 12, memory: 64, disk_gb: 300}
  deployments: [standalone, pool]
  balanced_deployment: pool
  least_members: {pool: skype-no-pool-of-two}
  name_parts: [sfb, lync]
  purposes: [skype for business, lync]

operations-manager:
  name: {en: System Center Operations Manager, ja: System Center Operations Manager}
  role: {en: Operations Manager, ja: Operations Manager}
  size: {processors: 4, memory: 16, disk_gb: 100}
  deployments: [standalone, pool]
  name_parts: [scom]
  purposes: [operations manager, scom]

virtual-machine-manager:
  name: {en: System Center Virtual Machine Manager (VMM), ja: System Center Virtual Machine Manager (VMM)}
  role: {en: Virtual Machine Manager, ja: Virtual Machine Manager}
  size: {processors: 8, memory: 16, disk_gb: 200}
  deployments: [standalone, clustered]
  name_parts: [scvmm, vmm]
  purposes: [virtual machine manager, scvmm]

configuration-manager:
  name: {en: Microsoft Configuration Manager, ja: Microsoft Configuration Manager}
  role: {en: Configuration Manager, ja: Configuration Manager}
  size: {processors: 8, memory: 16, disk_gb: 500}
  deployments: [standalone, passive-server]
  least_members: {passive-server: *pair}
  name_parts: [sccm, mecm]
  purposes: [configuration manager, sccm, mecm]

dynamics:
  name: {en: Microsoft Dynamics, ja: Microsoft Dynamics}
  role: {en: Dynamics, ja: Dynamics}
  size: {processors: 4, memory: 16, disk_gb: 150}
  deployments: [standalone, farm]
  balanced_deployment: farm
  purposes: [dynamics]

oracle-database:
  name: {en: Oracle Database, ja: Oracle Database}
  size: {processors: 4, memory: 32, disk_gb: 500}
  deployments: [standalone, vendor]
  traits: [database, transaction-log, own-data, licensed-by-core, third-party, on-linux,
    standbys-do-not-vote]
  synchronous_standby: oracle-data-guard-can-lose-nothing
  name_parts: [ora, oracle]
  purposes: [oracle database, oracle db, oracle, オラクル]

other:
  name: {en: Another application, ja: その他のアプリケーション}
  role: {en: Application server, ja: 業務サーバー}
  size: {processors: 2, memory: 8, disk_gb: 100}
  deployments: [standalone, multi-master, vendor]
  traits: [own-data, third-party, clusters-without-deployment, may-be-stateless]
