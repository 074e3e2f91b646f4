# Guidance on Microsoft's products under another vendor's cluster software.
- id: sql-on-other-cluster-software
  en: >-
    If another vendor's software clusters SQL Server, that vendor is the first contact for support. Microsoft helps
    only as it would with a standalone instance.
  ja: 他社製のソフトウェアで SQL Server をクラスター化する場合、サポートの一次窓口はそのベンダーである。Microsoft のサポートは、スタンドアロン インスタンスと同じ範囲である。
  sources:
    - {id: sql-cluster-support-policy, section: Cluster solutions other than Windows Failover Clustering}
  applies: {product: {sql-server: any}, deployment: [vendor]}
  strength: required
  certainty: stated
  checked: 2026-12-28

- id: cluster-software-is-the-vendors
  en: >-
    Another vendor's cluster software can fail a service over between VMs and mirror its data. Its vendor
    specifies the supported products, the quorum and the failover time.
  ja: 他社製のクラスター ソフトウェアは、仮想マシン間でサービスを切り替え、データをミラーリングできる。対応する製品、クォーラム、切り替え時間は、そのベンダーに確認する。
  sources:
    - {id: sql-cluster-support-policy, section: Cluster solutions other than Windows Failover Clustering}
  applies: {deployment: [vendor]}
  strength: required
  certainty: judgement
  reasoning:
    en: Microsoft refers to the vendor of the cluster software for SQL Server. We expect the same for file, web and DHCP servers.
    ja: Microsoft は SQL Server について、クラスター ソフトウェアのベンダーを窓口としている。ファイル、Web、DHCP の各サーバーにも、同じことが当てはまる。
  checked: 2026-12-28

- id: vendor-cluster-keeps-a-majority
  en: >-
    Another vendor's cluster of 3 or more members is taken to need a majority. More than half of its members
    should survive the loss of any host.
  ja: メンバーが 3 台以上の他社製クラスターは、稼働に過半数が必要であるとみなす。どのホストが停止しても、メンバーの過半数が残るように配置する。
  sources:
    - {id: sql-cluster-support-policy, section: Cluster solutions other than Windows Failover Clustering}
  applies: {deployment: [vendor]}
  values: {members: 3}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft leaves such clusters to their vendors. Most of them decide by majority, while a pair has other means.
    ja: Microsoft は、他社製クラスターの仕様をそのベンダーに委ねている。2 台構成を除けば、多くの製品は多数決で稼働を判断する。
  checked: 2027-01-02
