# A set of machines or sites in a sentence or a cell.
count: {en: "{count} VMs", ja: "{count} 台"}
count.one: {en: "1 VM", ja: "1 台"}
all: {en: "all {vms}", ja: "全{vms}"}
some: {en: "{vms}", ja: "仮想マシン{vms}"}
tier: {en: "the {name} ({vms})", ja: "{name}の{vms}"}
tier.start: {en: "{name} ({vms})", ja: "{name}の{vms}"}
tier-except: {en: "{name} other than {but}", ja: "{but}を除く{name}"}
in-tier: {en: "{vms} of the {name}", ja: "{name}のうち{vms}"}
tier-word: {en: tier, ja: 重要度}
tier-name.one: {en: "{name} tier", ja: "重要度{name}"}
tier-name.many: {en: "{name} tiers", ja: "重要度{name}"}
tier-name.bare: {en: "{name}", ja: "{name}"}
quoted: {en: "{name}", ja: "「{name}」"}
quoted.and: {en: "{one} and {other}", ja: "{one}{other}"}
quoted.next: {en: "{one}, {other}", ja: "{one}{other}"}
and: {en: "{one} and {other}", ja: "{one}、{other}"}
site: {en: "the {vms} at {name}", ja: "{name}の{vms}"}
cluster: {en: "the {vms} of the {name}", ja: "{name}の{vms}"}
except: {en: "the {vms} other than {name}", ja: "{name}を除く{vms}"}
product: {en: "{vms} with {name}", ja: "{name}の{vms}"}
role: {en: "{name} ({vms})", ja: "{name} ({vms})"}
role.everywhere: {en: "{name} at every site", ja: "各拠点の{name}"}
role.at: {en: "{name} at {sites}", ja: "{sites}の{name}"}
system: {en: "{vms} on {name}", ja: "{name}の{vms}"}
sites: {en: "all {count} sites", ja: "全 {count} サイト"}
sites-except: {en: "the {count} sites other than {name}", ja: "{name}を除く {count} サイト"}
twins: {en: "{name} ({count} sites)", ja: "{name} ({count} 拠点)"}
twins.some: {en: "{name} ({sites})", ja: "{name} ({sites})"}
servers: {en: "{name}", ja: "{name}"}
servers.ad-domain-controller: {en: "the {n} domain controllers", ja: "ドメイン コントローラー{n}台"}
servers.file-server: {en: "the {n} file servers", ja: "ファイル サーバー{n}台"}
servers.print-server: {en: "the {n} print servers", ja: "プリント サーバー{n}台"}
servers.web-server: {en: "the {n} web servers", ja: "Web サーバー{n}台"}
servers.remote-desktop-session-host: {en: "the {n} Remote Desktop session hosts", ja: "リモート デスクトップ セッション ホスト{n}台"}
the.ad-domain-controller.one: {en: the domain controller, ja: ドメイン コントローラー}
the.ad-domain-controller.many: {en: the domain controllers, ja: ドメイン コントローラー}
the.file-server.one: {en: the file server, ja: ファイル サーバー}
the.file-server.many: {en: the file servers, ja: ファイル サーバー}
the.web-server.one: {en: the web server, ja: Web サーバー}
the.web-server.many: {en: the web servers, ja: Web サーバー}
the.other.one: {en: the application server, ja: 業務サーバー}
the.other.many: {en: the application servers, ja: 業務サーバー}
the.print-server.one: {en: the print server, ja: プリント サーバー}
the.print-server.many: {en: the print servers, ja: プリント サーバー}
the.dns-server.one: {en: the DNS server, ja: DNS サーバー}
the.dns-server.many: {en: the DNS servers, ja: DNS サーバー}
the.dhcp-server.one: {en: the DHCP server, ja: DHCP サーバー}
the.dhcp-server.many: {en: the DHCP servers, ja: DHCP サーバー}
the.remote-desktop-session-host.one: {en: "the Remote Desktop session host", ja: "リモート デスクトップ セッション ホスト"}
the.remote-desktop-session-host.many: {en: "the Remote Desktop session hosts", ja: "リモート デスクトップ セッション ホスト"}
pair: {en: "{one} and {other}", ja: "{one}と{other}"}
tier-but: {en: "the {vms} of the {name}", ja: "{name}の{vms}"}
some-at: {en: "{vms} at {name}", ja: "{name}の{vms}"}
product-on: {en: "{name} on {system}", ja: "{system} 上の {name}"}
