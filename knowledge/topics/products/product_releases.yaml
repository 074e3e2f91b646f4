# Which release of a product runs on which guest OS.
- id: sql-2025-needs-windows-2019
  en: SQL Server 2025 needs Windows Server 2019 or later.
  ja: SQL Server 2025 には、Windows Server 2019 以降が必要である。
  sources:
    - {id: sql-2025-requirements, section: Software requirements}
  applies: {guest: "<2019", product: {sql-server: ">=2025"}}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-2019-needs-windows-2016
  en: SQL Server 2019 and 2022 are not supported on Windows Server 2012 R2 or earlier.
  ja: SQL Server 2019 と 2022 は、Windows Server 2012 R2 以前ではサポート対象外である。
  sources:
    - {id: sql-server-in-windows, section: Summary}
  applies: {guest: "<2016", product: {sql-server: "2019..2022"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: sql-2016-needs-windows-2012
  en: SQL Server 2016 and 2017 need Windows Server 2012 or later.
  ja: SQL Server 2016 と 2017 には、Windows Server 2012 以降が必要である。
  sources:
    - {id: sql-2017-requirements, section: Software requirements}
    - {id: sql-2016-requirements, section: Software requirements}
  applies: {guest: "<2012", product: {sql-server: "2016..2017"}}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: sql-2017-not-on-windows-2025
  en: SQL Server 2017 is not supported on Windows Server 2025; the oldest supported release there is SQL Server 2019.
  ja: SQL Server 2017 は、Windows Server 2025 ではサポート対象外である。Windows Server 2025 に対応するのは SQL Server 2019 以降である。
  sources:
    - {id: sql-server-in-windows, section: Summary}
  applies: {guest: ">=2025", product: {sql-server: "2017"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-22

- id: sql-2016-not-on-windows-2022
  en: SQL Server 2016 and earlier are not supported on Windows Server 2022 and 2025.
  ja: SQL Server 2016 以前は、Windows Server 2022 と 2025 ではサポート対象外である。
  sources:
    - {id: sql-server-in-windows, section: Summary}
    - {id: sql-2016-requirements, section: Operating system support for SQL Server 2016}
  applies: {guest: ">=2022", product: {sql-server: "2012..2016"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-22

- id: sql-2008-not-on-windows-2016
  en: SQL Server 2008 and 2008 R2 are not supported on Windows Server 2016 or later.
  ja: SQL Server 2008 と 2008 R2 は、Windows Server 2016 以降ではサポート対象外である。
  sources:
    - {id: sql-server-in-windows, section: Summary}
  applies: {guest: ">=2016", product: {sql-server: "2008..2008R2"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: sql-2005-not-on-windows-2012
  en: SQL Server 2005 and earlier are not supported on Windows Server 2012 or later.
  ja: SQL Server 2005 以前は、Windows Server 2012 以降ではサポート対象外である。
  sources:
    - {id: sql-server-in-windows, section: SQL Server 2005 information}
  applies: {guest: ">=2012", product: {sql-server: "<2008"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: exchange-2019-needs-windows-2019
  en: >-
    Exchange 2019 and Exchange Server Subscription Edition are supported only on Windows Server 2019, 2022 and 2025.
  ja: >-
    Exchange 2019 と Exchange Server Subscription Edition がサポートされる OS は、Windows Server 2019、2022、2025 だけである。
  sources:
    - {id: exchange-supportability-matrix, section: Supported operating systems}
    - {id: exchange-se-upgrade, section: 記事全体}
  applies: {guest: "<2019", product: {exchange: ">=2019"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: exchange-moves-to-new-servers
  en: >-
    The OS under Exchange cannot be upgraded in place to another major version. Exchange 2016 and earlier
    run on no OS that later releases support, so their upgrade takes new servers too.
  ja: >-
    Exchange が稼働するサーバーの OS は、別のメジャー バージョンへインプレース アップグレードできない。Exchange 2016 以前は、後継バージョンと共通の対応 OS がないため、そのアップグレードにも新しいサーバーが必要である。
  sources:
    - {id: exchange-supportability-matrix, section: Supported operating systems}
  applies: {product: {exchange: any}}
  strength: required
  certainty: implied
  values: {up_to: "2016"}
  checked: 2027-01-03

- id: exchange-2016-needs-windows-2012
  en: Exchange 2016 needs Windows Server 2012, 2012 R2 or 2016. Windows Server 2008 R2 and earlier are not supported.
  ja: Exchange 2016 には、Windows Server 2012、2012 R2、2016 のいずれかが必要である。Windows Server 2008 R2 以前はサポート対象外である。
  sources:
    - {id: exchange-supportability-matrix, section: Supported operating systems}
  applies: {guest: "<2012", product: {exchange: "2016"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: exchange-2016-not-on-windows-2019
  en: >-
    Exchange 2016 is supported only on Windows Server 2012, 2012 R2 and 2016, not on 2019 or later.
  ja: >-
    Exchange 2016 がサポートされる OS は Windows Server 2012、2012 R2、2016 だけであり、2019 以降はサポート対象外である。
  sources:
    - {id: exchange-supportability-matrix, section: Supported operating systems}
  applies: {guest: ">=2019", product: {exchange: "2016"}}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: exchange-2013-not-on-windows-2016
  en: >-
    Exchange 2010 and 2013 are supported on Windows Server up to 2012 R2. Windows Server 2016 and 2019 are not
    supported, and later releases are not in Microsoft's list.
  ja: Exchange 2010 と 2013 は、Windows Server 2012 R2 までサポートされる。Windows Server 2016 と 2019 はサポート対象外であり、それより新しいバージョンは Microsoft の一覧にない。
  sources:
    - {id: exchange-supportability-matrix, section: Supported operating system platforms}
    - {id: exchange-2013-virtualization, section: Requirements for hardware virtualization}
  applies: {guest: ">=2016", product: {exchange: "2010..2013"}}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: sql-fci-on-smb-not-before-2012
  en: >-
    A failover cluster instance can be installed on an SMB share from SQL Server 2012 on, not with earlier releases.
  ja: >-
    フェールオーバー クラスター インスタンスを SMB 共有にインストールできるのは SQL Server 2012 以降であり、それより前のバージョンではできない。
  sources:
    - {id: sql-on-smb, section: introduction}
  applies: {product: {sql-server: "<2012"}, deployment: [fci]}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: skype-newest-listed-guest
  en: >-
    The list of operating systems for Skype for Business Server 2019 ends with Windows Server 2022.
  ja: Skype for Business Server 2019 の対応 OS として記載されているのは、Windows Server 2022 までである。
  sources:
    - {id: skype-2019-requirements, section: Operating systems}
  applies: {guest: ">=2025", product: {skype-for-business: any}}
  strength: required
  certainty: implied
  checked: 2026-12-28
