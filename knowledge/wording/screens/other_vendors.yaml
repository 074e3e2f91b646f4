# The questions on other vendors' products, in the step on what is fixed.
vendors: {en: "Other vendors' replication (Veeam, Zerto, mirrored storage)", ja: "他社製品による複製 (Veeam、Zerto、筐体間ミラーなど)"}
vendors.systems: {en: "Systems that another vendor's product replicates", ja: 他社製品で複製するシステム}
vendors.interval: {en: "Interval for {name}", ja: "{name}の複製間隔"}
