# Limits of backups that no interval, retention or throughput lifts.
- id: directory-backups-expire
  en: >-
    A backup of Active Directory is useful only within the tombstone lifetime of the forest. That is 180 days by default,
    and 60 days in forests created before Windows Server 2003 SP1.
  ja: Active Directory のバックアップを使用できるのは、フォレストの廃棄 (Tombstone) の有効期間内に限られる。既定は 180 日で、Windows Server 2003 SP1 より前に作成したフォレストでは 60 日である。
  sources:
    - {id: shelf-life-of-directory-backups, section: Summary; Changes to the tombstone lifetime attribute}
  strength: required
  certainty: implied
  values: {days: 180}
  checked: 2026-12-29

- id: server-backup-overwrites-on-a-share
  en: >-
    When Windows Server Backup saves to a shared folder, each backup of a computer overwrites the one before it.
  ja: Windows Server バックアップの保存先を共有フォルダーにすると、同じコンピューターの前回のバックアップは毎回上書きされる。
  sources:
    - {id: wbadmin-start-backup, section: Remarks}
  strength: discouraged
  certainty: stated
  checked: 2026-12-29

- id: server-backup-not-on-a-share
  en: >-
    Windows Server Backup does not support VSS for SMB File Shares, which a consistent backup of VMs on a share needs.
    The page says so of Windows Server 2012 and 2012 R2.
  ja: 共有上の仮想マシンを整合性のある状態でバックアップするには SMB ファイル共有用の VSS が必要であるが、Windows Server バックアップはこれに対応していない。この記述は、Windows Server 2012 と 2012 R2 についてのものである。
  sources:
    - {id: protect-data-on-smb-shares, section: "Step 3: Perform a shadow copy"}
  applies: {host: ">=2012"}
  strength: forbidden
  certainty: implied
  checked: 2026-12-29

- id: backup-server-is-rebuilt-first
  en: >-
    A backup server that is lost has to be rebuilt before its backups can be restored, so it belongs outside the hosts that it protects.
  ja: >-
    バックアップ サーバーが失われると、再構築するまでバックアップを復元できない。そのため、保護対象のホストの外部に配置する。
  sources:
    - {id: dpm-backup-of-the-server, section: "Introduction; Back up the DPM database"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft says this of its own product. Other products keep a catalogue too, and the time to rebuild one is not known.
    ja: Microsoft の記載は自社製品についてのものであるが、ほかの製品もカタログを持ち、再構築にかかる時間は不明である。
  checked: 2026-12-29
