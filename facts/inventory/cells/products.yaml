# Products that the parts of a machine's name hint at. A part is what stands between signs, digits
# and changes of case: not a piece of a word, for "db" is in "feedback" and "ad" in "admin".
name_parts:
  sql-server: [sql, mssql, sqlserver]
  exchange: [exch, exchange, mbx]
  ad-domain-controller: [dc, ad, pdc, rodc, adds, addc]
  print-server: [prn, prt, print, printer]
  dns-server: [dns]
  dhcp-server: [dhcp]
  file-server: [fs, file, files, fileserver, nas]
  web-server: [web, iis, www]
  remote-desktop-broker: [rdcb, rdscb]
  remote-desktop-session-host: [rdsh, rdssh, rds, ts]
  message-queuing: [msmq]
  sharepoint: [sp, sharepoint]
  skype-for-business: [sfb, lync]
  operations-manager: [scom]
  virtual-machine-manager: [scvmm, vmm]
  configuration-manager: [sccm, mecm]
  oracle-database: [ora, oracle]
# Parts that count inside a word too, as in wsqltest2.
anywhere: [sql, exch, dhcp, sccm, mecm, scvmm, rdsh, rdcb, msmq, oracle, sharepoint]
# Parts that count at the end of a numbered word, as in NYCDC01, unless it ends like one of no_roles.
after_site: [dc, ad, fs, file, web, iis, dns, prn, print, mbx, scom, rds]
no_roles: [adfs, aadc, hdfs, profile, sprint, blueprint, fingerprint, ards, ords, cad, oad, ead, pad, uad, mad, rad, bad, iad]
# Parts that also name a data centre, a site or a service pack; never the role beside other_roles.
ambiguous: [dc, ad, pdc, sp, ts]
other_roles: [app, ap, db, erp, crm, sap, mail, backup, mon, proxy, vdi, jump, wsus, connect]
# What may follow a role without changing it.
qualifiers: [server, srv, svr, sv, vm, prod, prd, test, tst, dev, stg, qa, uat, dr, new, old, wfe]
# Words in a column that says what a machine is for; the spaces in them are optional.
roles:
  sql-server: [sql server, ms sql, sql express, sql]
  exchange: [exchange server, exchange]
  ad-domain-controller: [domain controller, domain controllers, ドメイン サーバ, active directory, ad ds, ad, ドメイン コントローラ, ドメコン, アクティブ ディレクトリ]
  print-server: [print server, print services, プリント サーバ, プリンタ サーバ, 印刷サーバ]
  dns-server: [dns]
  dhcp-server: [dhcp]
  file-server: [file server, file share, file shares, file services, 共有フォルダ, ファイル サーバ, ファイル共有]
  web-server: [iis, web server, web サーバ]
  remote-desktop-broker: [connection broker, 接続ブローカー]
  remote-desktop-session-host: [session host, セッション ホスト, remote desktop, terminal server, terminal services, remoteapp, rdsh, リモート デスクトップ, ターミナル サーバ, ターミナル サービス]
  message-queuing: [msmq, message queuing]
  sharepoint: [sharepoint]
  skype-for-business: [skype for business, lync]
  operations-manager: [operations manager, scom]
  virtual-machine-manager: [virtual machine manager, scvmm]
  configuration-manager: [configuration manager, sccm, mecm]
  dynamics: [dynamics]
  oracle-database: [oracle database, oracle db, oracle, オラクル]
# Words of name_parts that name a role if they are all that a purpose says.
alone: [dc, rodc, rds, file, print]
# Products that also run on Linux; any other one is not meant by the name of a Linux machine.
on_linux: [sql-server, oracle-database]
# Machines of the platform that is left behind.
platform: [vcls, vcsa, vcenter, nsxmgr, vrops, vrli, vrslcm]
# Names that customers use too: they count on Photon OS, or with no other word than platform_roles.
platform_products: [nsx, nsxt, hcx]
on_photon: [vc, vcs, psc, srm, vrms, vra, vro, vrni, aria, vidm, sddc, skyline, loginsight]
platform_roles: [manager, mgr, edge, controller, ctrl, connector, cloud, ix, ne, wo, vmware]
# Whole names, as regular expressions, that a platform gives its own machines, by the reason for
# leaving them out. The file servers of Nutanix (FSVM) hold the customer's data and are not here.
own_names:
  # Nutanix, Cisco HyperFlex, HPE SimpliVity and StoreVirtual, Dell PowerFlex, StorMagic
  controller: ['ntnx-.*-cvm', '(nutanix|ntnx)[-_ ]?cvm[-_ 0-9a-z]{0,4}', 'stctlvm([-_ ].*)?', 'omnistackvc.*', 'storevirtual[-_ ]?vsa.*', 'scaleio-[0-9][0-9.-]*', '(stormagic[-_ ]?)?svsan[-_ ]?(vsa)?[-_ ]?[0-9]*']
  # Horizon instant and linked clones, Citrix Machine Creation Services
  clone: ['cp-(template|replica|parent)-[0-9a-f-]{8,}', '(replica|source)-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'preparation - .+', '.+-basedisk-datastore-[0-9]+']
  platform: ['ntnx-.*-pcvm(-[0-9]+)?', 'prism[-_ ]?central.*', '(nutanix|ntnx)[-_ ]?(move|foundation|witness|prism|pc)([-_ 0-9].*)?', 'vcls( \([0-9]+\)|-[0-9a-f][0-9a-f-]{3,})', 'hostedengine', 'xoa', 'control domain on host.*', 'vsan[-_ ]?witness.*', 'sddc[-_ ]?manager.*', 'vsphere[-_ ]?replication.*', 'vxrail[-_ ]?manager.*', 'z-vrah?-.+', 'supervisorcontrolplanevm.*']
# The same in a purpose, which may hold no other words than those of purpose_filler.
own_purposes:
  controller: ['cvm', 'controller ?vm', 'コントローラー? ?vm', 'omnistack', 'simplivity ovc', 'storage controller vm']
  platform: ['vcenter', 'vcsa', 'vcls', 'vsphere (replication|data protection|update manager|cluster services?)', 'platform services controller', 'site recovery manager', 'nsx(-?[tv])?', 'hcx', 'vrops', 'vrealize( operations| log insight| automation)?', 'aria operations( for logs)?', 'sddc manager', 'vxrail manager', 'vsan (witness|監視)', 'prism( central)?', 'nutanix move']
purpose_filler: [vmware, vsphere, nutanix, hpe, dell, server, appliance, manager, management, mgmt, edge, controller, node, virtual, primary, secondary, infrastructure, vm, 'v(?=[0-9])', '仮想化?', 基盤, 環境, 統合, 管理, 運用, 'サーバー?', アプライアンス, ストレージ, 制御, マシン, 号機, 用]
