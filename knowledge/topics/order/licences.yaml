- id: core-licences-come-in-packs
  en: >-
    Core licences of Windows Server and SQL Server are sold in packs of 2.
  ja: Windows Server と SQL Server のコア ライセンスは、2 コア単位で販売される。
  sources:
    - {id: windows-2016-licensing, section: "introduction"}
    - {id: sql-2022-licensing-guide, section: "Key takeaways"}
  strength: required
  certainty: unconfirmed
  values: {cores: 2}
  checked: 2026-12-25

- id: hosts-are-licensed-for-their-peak
  en: >-
    Windows Server licences belong to a host, and with Standard all its cores are licensed again for each further pair
    of guests. Each host is licensed for the most guests that it may run, replicas included, and a host with other roles
    counts as a guest.
  ja: Windows Server のライセンスはホストに割り当て、Standard ではゲスト 2 台ごとに全コア分を追加する。各ホストには、レプリカを含めて稼働しうる最大のゲスト数の分が必要であり、ほかの役割を持つホストは自身も 1 台と数える。
  sources:
    - {id: windows-2016-licensing, section: "introduction"}
    - {id: virtual-licensing-revisited, section: "How does OS licensing work with Hyper-V Replica?"}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-25

- id: windows-licence-by-machine
  en: >-
    With Software Assurance or a subscription, Windows Server can be licensed by the virtual cores of a VM, at
    least 8. Sources differ on whether a minimum of 16 per customer still applies.
  ja: ソフトウェア アシュアランスまたはサブスクリプションがあれば、Windows Server を仮想マシンの仮想コア数 (最小 8) でライセンスできる。顧客あたり最小 16 コアの条件が現在もあるかは、資料によって異なる。
  sources:
    - {id: windows-per-vm-licensing, section: "License per VM"}
    - {id: windows-2025-price-rise, section: "Windows Server virtualization licensing guidance document"}
  strength: required
  certainty: unconfirmed
  values: {cores: 8}
  checked: 2026-12-25

- id: replica-host-needs-no-licence
  en: >-
    By the terms of 2015, with Software Assurance a host outside the production cluster that only
    receives Hyper-V replicas needs no Windows Server licence. The replicas may run only around a
    disaster and for brief tests.
  ja: 2015 年の条項では、ソフトウェア アシュアランスがあれば、本番クラスターの外で Hyper-V レプリカを受信するだけのホストに Windows Server のライセンスは不要である。レプリカの起動は、災害時と短時間のテストに限られる。
  sources:
    - {id: disaster-recovery-rights, section: "quotation of the terms of November 2015"}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-25

- id: licence-covers-the-newest-guest
  en: >-
    Automatic activation covers guests of the host's own and earlier versions only. The host's licence is taken to have
    the same limit; the licence terms themselves were not read.
  ja: 仮想マシンの自動ライセンス認証の対象は、ホストと同じバージョン以前のゲストだけである。ホストのライセンスも同様とみなすが、ライセンス条項そのものは確認できていない。
  sources:
    - {id: automatic-vm-activation, section: "System requirements"}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-25

- id: automatic-activation-needs-datacenter
  en: >-
    Automatic activation of VMs needs Datacenter hosts and covers no guest that is newer than its host.
  ja: 仮想マシンの自動ライセンス認証には Datacenter のホストが必要であり、ホストより新しいゲストは対象外である。
  sources:
    - {id: automatic-vm-activation, section: "System requirements"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: windows-list-prices
  en: >-
    Windows Server 2025 is reported to list at USD 1,176 for Standard and USD 6,771 for Datacenter per 16 cores.
  ja: Windows Server 2025 の定価は、16 コアあたり Standard が 1,176 米ドル、Datacenter が 6,771 米ドルとされる。
  sources:
    - {id: windows-2025-plans, section: description}
    - {id: windows-2025-price-rise, section: Windows Server 2025}
    - {id: windows-licensing-guide, section: introduction}
  strength: optional
  certainty: unconfirmed
  values: {cores: 16, standard: 1176, datacenter: 6771}
  checked: 2026-12-25

- id: sql-list-prices
  en: >-
    SQL Server 2022 is reported to list at USD 3,945 for Standard and USD 15,123 for Enterprise per 2 cores, without
    Software Assurance.
  ja: SQL Server 2022 の定価は、ソフトウェア アシュアランスを除き、2 コアあたり Standard が 3,945 米ドル、Enterprise が 15,123 米ドルとされる。
  sources:
    - {id: sql-2022-licensing, section: "Overview of SQL Server 2022 Licensing Changes"}
  strength: optional
  certainty: unconfirmed
  values: {cores: 2, standard: 3945, enterprise: 15123}
  checked: 2026-12-25

- id: sql-licence-by-machine-or-host
  en: >-
    SQL Server is licensed by the virtual cores of a VM, or with Enterprise by the cores of a host. The latter
    covers any number of VMs only with Software Assurance, a subscription or pay-as-you-go.
  ja: SQL Server は仮想マシンの仮想コア数で、Enterprise ではホストの物理コア数でもライセンスできる。後者で仮想マシン数を無制限にするには、ソフトウェア アシュアランス、サブスクリプション、従量課金のいずれかが必要である。
  sources:
    - {id: sql-arc-licensing, section: "Licensing and billing in production environment"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-licence-minimum
  en: >-
    Microsoft counts at least 4 cores for SQL Server in a VM.
  ja: Microsoft は、仮想マシン上の SQL Server を最小 4 コアとして数える。
  sources:
    - {id: sql-arc-licensing, section: Metering software usage}
  strength: required
  certainty: stated
  values: {cores: 4}
  checked: 2026-12-25

- id: sql-licence-minimum-of-a-processor
  en: >-
    According to licensing advisers, SQL Server needs licences for at least 4 cores of each physical processor.
  ja: ライセンス専門業者の資料によると、SQL Server には、物理プロセッサあたり最小 4 コア分のライセンスが必要である。
  sources:
    - {id: sql-2022-licensing-guide, section: "How does per core licensing work?"}
  strength: required
  certainty: unconfirmed
  values: {cores: 4}
  checked: 2026-12-25

- id: sql-machines-need-assurance
  en: >-
    From SQL Server 2022 on, all physical cores of a host must be licensed unless there is Software Assurance. Without
    it, every host that may run a SQL Server VM needs licences for it, and one VM per core licence is taken to
    be allowed.
  ja: SQL Server 2022 以降では、ソフトウェア アシュアランスがない場合、ホストの全物理コア分のライセンスが必要である。その場合、SQL Server の仮想マシンが稼働しうるホストごとにライセンスが必要であり、仮想マシン数はコア ライセンス数までとみなす。
  sources:
    - {id: sql-2022-licensing, section: "Overview of SQL Server 2022 Licensing Changes"}
    - {id: sql-licence-mobility, section: "introduction"}
  strength: required
  certainty: unconfirmed
  values: {from_release: "2022"}
  checked: 2026-12-25

- id: sql-passive-copies-are-free
  en: >-
    With Software Assurance, a licensed SQL Server covers one passive copy for high availability, one for disaster
    recovery and one in Azure.
  ja: ソフトウェア アシュアランスがあれば、SQL Server の待機系を、高可用性用に 1 台、災害対策用に 1 台、Azure に 1 台まで追加ライセンスなしで使用できる。
  sources:
    - {id: sql-free-passive-replicas, section: Free DR replica in Azure}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-passive-copies-have-conditions
  en: >-
    According to resellers, a free passive copy of SQL Server may not serve data, and those for disaster recovery are
    asynchronous and fail over manually.
  ja: 販売店の資料によると、ライセンスが不要な SQL Server の待機系は読み取りに使用できず、災害対策用は非同期かつ手動切り替えに限られる。
  sources:
    - {id: sql-failover-rights, section: introduction}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-25

- id: sql-passive-copies-take-no-more-cores
  en: >-
    According to a summary of the licence terms, a free passive copy of SQL Server may use no more cores than its primary.
    Where the hosts of the primary are licensed, we take their cores to be the limit.
  ja: ライセンス条項の解説資料によると、ライセンスが不要な SQL Server の待機系で使用できるコア数は、稼働系のコア数までである。稼働系をホスト単位でライセンスする場合は、そのコア数を上限とみなす。
  sources:
    - {id: sql-assurance-benefits, section: High availability}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-29

- id: sql-standard-core-limit
  en: >-
    SQL Server Standard uses up to 16 cores from SQL Server 2012 on, up to 24 from 2016, and up to 32 from 2025.
  ja: SQL Server Standard が使用できるのは、SQL Server 2012 と 2014 では 16 コア、2016 以降は 24 コア、2025 以降は 32 コアまでである。
  sources:
    - {id: sql-compute-capacity, section: Remarks}
    - {id: sql-arc-licensing, section: License SQL Server instances by virtual cores}
    - {id: sql-editions-2014, section: Cross-Box Scale Limits}
  strength: required
  certainty: stated
  values: {from_2012: 16, from_2016: 24, from_2025: 32}
  checked: 2026-12-25

- id: sql-standard-memory-limit
  en: >-
    The buffer pool of SQL Server Standard holds up to 64 GB in SQL Server 2012, up to 128 GB from 2014, and up to
    256 GB from 2025.
  ja: SQL Server Standard のバッファー プールの上限は、SQL Server 2012 では 64 GB、2014 以降は 128 GB、2025 以降は 256 GB である。
  sources:
    - {id: sql-editions-2025, section: Scale limits}
    - {id: sql-know-your-limits, section: Understanding the Memory limits for lower editions of SQL Server}
    - {id: sql-editions-2014, section: Cross-Box Scale Limits}
    - {id: sql-standard-memory-2012, section: Changes to Max Memory}
  strength: required
  certainty: stated
  values: {from_2012: 64, from_2014: 128, from_2025: 256}
  checked: 2026-12-25

- id: sql-memory-beside-the-buffer-pool
  en: >-
    A VM with up to 25 % more memory than the buffer pool of SQL Server Standard can hold still suits that edition.
  ja: 仮想マシンのメモリが SQL Server Standard のバッファー プールの上限を超えても、超過が 25 % 以内であれば Standard で足りるものとする。
  sources:
    - {id: sql-know-your-limits, section: Understanding the Memory limits for lower editions of SQL Server}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The limit is on the buffer pool alone. Windows and the other caches of SQL Server take memory besides.
    ja: 上限の対象はバッファー プールだけであり、Windows と SQL Server のその他のキャッシュは別にメモリを使用するためである。
  values: {percent: 25}
  checked: 2026-12-25
