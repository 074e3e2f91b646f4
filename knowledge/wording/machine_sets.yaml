# A set of machines or sites in a sentence or a cell.
count: {en: "{count} VMs", ja: "{count} 台"}
count.one: {en: "1 VM", ja: "1 台"}
all: {en: "all {vms}", ja: "全{vms}"}
some: {en: "{vms}", ja: "仮想マシン{vms}"}
tier: {en: "{name} ({vms})", ja: "{name}の{vms}"}
tier-except: {en: "{name} except {but}", ja: "{name} ({but}を除く)"}
in-tier: {en: "{vms} of the {name}", ja: "{name}のうち{vms}"}
tier-word: {en: tier, ja: 重要度}
tier-name.one: {en: "{name} tier", ja: "重要度{name}"}
tier-name.many: {en: "{name} tiers", ja: "重要度{name}"}
tier-name.bare: {en: "{name}", ja: "{name}"}
quoted: {en: "{name}", ja: "「{name}」"}
and: {en: "{one} and {other}", ja: "{one}、{other}"}
site: {en: "the {vms} at {name}", ja: "{name}の{vms}"}
cluster: {en: "the {vms} on {name}", ja: "{name}の{vms}"}
except: {en: "the {vms} other than {name}", ja: "{name}を除く{vms}"}
product: {en: "{vms} with {name}", ja: "{name}の{vms}"}
role: {en: "{name} ({vms})", ja: "{name} ({vms})"}
role.everywhere: {en: "{name} at every site", ja: "各拠点の{name}"}
role.at: {en: "{name} at {sites}", ja: "{sites}の{name}"}
system: {en: "{vms} on {name}", ja: "{name}の{vms}"}
sites: {en: "all {count} sites", ja: "全 {count} サイト"}
sites-except: {en: "the {count} sites other than {name}", ja: "{name}を除く {count} サイト"}
