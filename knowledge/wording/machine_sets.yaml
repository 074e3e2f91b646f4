# A set of machines in a sentence or a cell.
count: {en: "{count} VMs", ja: "{count} 台"}
count.one: {en: "1 VM", ja: "1 台"}
all: {en: "all {vms}", ja: "全 {vms}"}
tier: {en: "{name} tier ({vms})", ja: "重要度「{name}」({vms})"}
tiers: {en: "{name} tiers ({vms})", ja: "重要度「{name}」({vms})"}
in-tier: {en: "{vms} of the {name} tier", ja: "重要度「{name}」のうち{vms}"}
site: {en: "the {vms} at {name}", ja: "{name}の{vms}"}
cluster: {en: "the {vms} on {name}", ja: "{name}の{vms}"}
except: {en: "all VMs except {name}", ja: "{name}を除く{vms}"}
product: {en: "{vms} with {name}", ja: "{name}の{vms}"}
system: {en: "{vms} on {name}", ja: "{name}の{vms}"}
range: {en: "{first} to {last}", ja: "{first}～{last}"}
between-tiers: {en: ", ", ja: "」「"}
