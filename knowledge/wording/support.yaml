# The vendor's statement on a method. A key that is the id of a record is its short form for a cell of the methods table.
level.supported: {en: Supported., ja: サポート対象。}
level.conditional: {en: Supported with conditions., ja: 条件付きでサポート対象。}
level.not-supported: {en: Not supported., ja: サポート対象外。}
level.treated-as-not-supported: {en: Treated as not supported., ja: サポート対象外とみなす。}
level.not-documented: {en: Not documented., ja: 公式の記載なし。}
or: {en: "{one} or {other}", ja: "{one}、{other}のいずれか"}
shared-disks: {en: "Shared storage: {kinds}.", ja: "共有ストレージは{kinds}。"}
disks.iscsi: {en: iSCSI in the guest, ja: ゲスト内 iSCSI}
disks.virtual-fibre-channel: {en: virtual Fibre Channel, ja: 仮想ファイバー チャネル}
disks.smb3: {en: an SMB share, ja: SMB 共有}
disks.shared-vhdx: {en: shared VHDX, ja: 共有 VHDX}
disks.vhd-set: {en: VHD Set, ja: VHD セット}
disks.s2d: {en: S2D in the guests, ja: ゲスト内 S2D}
depends-on-the-release: {en: "It depends on a release that is not known yet.", ja: 可否は、未確定のバージョンによって決まる。}
vendor-confirms:
  en: Microsoft supports the feature; the vendor of the application has to confirm it.
  ja: 機能自体は Microsoft のサポート対象だが、アプリケーションのベンダーへの確認が必要。
no-statement:
  en: It works with any virtual machine, but no statement on this product was found.
  ja: 仮想マシンの種類を問わず動作するが、この製品についての記載は見つかっていない。

sql-write-order-flag: {en: "For a standalone instance, with write order kept across disks.", ja: 単体構成に限り、ディスク間の書き込み順序の保持が必要。}
sql-replica-standalone-only:
  en: Not with availability groups, FCI, mirroring, log shipping or replication.
  ja: 可用性グループ、FCI、ミラーリング、ログ配布、レプリケーションとは併用できない。
sql-failover-cluster-instance: {en: As a failover cluster instance., ja: フェールオーバー クラスター インスタンス (FCI) として構成する。}
sql-availability-group: {en: As an availability group., ja: 可用性グループとして構成する。}
