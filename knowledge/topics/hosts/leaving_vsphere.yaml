# Guidance on how machines get from VMware vSphere to Hyper-V, and in which order.
- id: vm-conversion-copies-running-machines
  en: >-
    The VM Conversion extension of Windows Admin Center copies a running VM from vCenter 6, 7 or 8 to a
    Hyper-V host or cluster. The VM is shut down only for the last changes and then starts on Hyper-V with the same
    IP address.
  ja: Windows Admin Center の VM Conversion 拡張機能は、vCenter 6、7、8 の仮想マシンを、稼働させたまま Hyper-V ホストまたはクラスターにコピーする。仮想マシンが停止するのは最後の差分をコピーする間だけであり、その後、同じ IP アドレスのまま Hyper-V 上で起動する。
  sources:
    - {id: vm-conversion-overview, section: "Key features; How it works"}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: vm-conversion-has-limits
  en: >-
    The VM Conversion extension is a preview without guaranteed support. It converts up to 10 VMs at a
    time, but none with snapshots. The browser session must stay open during the migration.
  ja: VM Conversion 拡張機能はプレビューであり、サポートは保証されない。一度に移行できる仮想マシンは 10 台までである。スナップショットのある仮想マシンは移行できない。移行中は、ブラウザーのセッションを開いたままにする。
  sources:
    - {id: vm-conversion-how-to, section: "Important; Synchronize virtual machines; Migrate virtual machines"}
    - {id: vm-conversion-faq, section: "What are the current limitations of this migration tool?"}
  strength: required
  certainty: stated
  values: {machines: 10}
  checked: 2026-12-25

- id: conversion-is-tried-first
  en: >-
    Try the conversion on every type of VM, starting with the less important ones, and keep a second method
    ready. For the first trial, choose VMs with at most 500 GB of data and no RTO below 4 hours.
    Leave out VMs with raw or shared disks or an unsupported guest OS.
  ja: 変換は、影響の小さい仮想マシンから始めて、すべての種類の仮想マシンで試行し、別の方法も用意しておく。最初の試行には、データ量が 500 GB 以下で、RTO が未設定または 4 時間以上の仮想マシンを選ぶ。RAW ディスクや共有ディスクを持つ仮想マシンと、サポート対象外のゲスト OS は対象から外す。
  sources:
    - {id: vm-conversion-how-to, section: Important}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      The pages describe the tools, not the order of a migration. A trial shows what fails while the dates can still be
      changed.
    ja: 参照した文書はツールの説明であり、移行の進め方は示していない。事前に試行すれば、日程を変更できるうちに問題が判明する。
  values: {most_gb: 500, rto_hours: 4}
  checked: 2026-12-25

- id: vm-conversion-lacks-its-kit
  en: >-
    Broadcom has changed the availability of VMware's disk development kit (VDDK), which VM Conversion needs. In
    September 2026 Microsoft advised in its feedback tracker against evaluating the tool until further notice, and named
    Virtual Machine Manager for moves to Hyper-V.
  ja: VM Conversion に必要な VMware の Virtual Disk Development Kit (VDDK) は、Broadcom が提供方法を変更した。Microsoft は 2026 年 9 月、フィードバック サイトでの回答で、続報があるまで評価を中止するよう勧め、Hyper-V への移行には VMM を挙げている。
  sources:
    - {id: wac-on-the-vddk, section: Answer of 15 September 2026}
    - {id: vm-conversion-how-to, section: Prerequisites}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: vm-conversion-sets-no-vlan
  en: >-
    Users report that VM Conversion selects the virtual switch itself and sets no VLAN. A VM from a tagged
    network then has no connection until its VLAN is set.
  ja: 利用者の報告によれば、VM Conversion は接続先の仮想スイッチを自動で選択し、VLAN は設定しない。その場合、タグ付きネットワークの仮想マシンは、VLAN を設定するまで通信できない。
  sources:
    - {id: wac-on-vlans-of-converted-machines, section: whole text}
    - {id: vm-conversion-how-to, section: Migrate virtual machines}
  strength: required
  certainty: unconfirmed
  checked: 2026-12-22

- id: vm-conversion-guest-systems
  en: >-
    The VM Conversion extension supports Windows Server 2012 R2 and later, Windows 10 and 11, and some releases of
    Ubuntu, Debian, Alma, CentOS and Red Hat. On Linux, install the Hyper-V drivers before the migration.
  ja: VM Conversion 拡張機能が対応するゲスト OS は、Windows Server 2012 R2 以降、Windows 10 と 11、および Ubuntu、Debian、Alma、CentOS、Red Hat の一部のバージョンである。Linux では、移行前に Hyper-V 用ドライバーをインストールする必要がある。
  sources:
    - {id: vm-conversion-overview, section: vCenter versions and guest operating systems}
  strength: required
  certainty: stated
  values: {oldest: 2012R2}
  checked: 2026-12-25

- id: vmm-converts-machines-that-are-off
  en: >-
    Virtual Machine Manager can convert vSphere VMs only while they are off, so they are down for the whole
    copy. Remove snapshots and VMware Tools first. Disks on vSAN or on an IDE bus cannot be converted.
  ja: Virtual Machine Manager (VMM) で変換できるのは、停止中の vSphere 仮想マシンだけである。そのため、コピーが完了するまで停止したままになる。事前にスナップショットと VMware Tools を削除する。vSAN 上のディスクと IDE 接続のディスクは変換できない。
  sources:
    - {id: vmm-convert-vmware, section: "VMM 2025: Important"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: converted-machines-differ
  en: >-
    A VM that booted with BIOS becomes generation 1, one with UEFI generation 2. It gets static memory,
    dynamically expanding disks and a new serial number, which may affect licence activation. If VMware Tools are still
    installed, remove them by hand.
  ja: BIOS で起動していた仮想マシンは第 1 世代、UEFI で起動していた仮想マシンは第 2 世代になる。メモリは静的割り当て、ディスクは容量可変になる。シリアル番号が変わるため、ライセンス認証に影響することがある。VMware Tools が残っている場合は、手動で削除する。
  sources:
    - {id: vm-conversion-faq, section: whole text}
    - {id: vm-conversion-overview, section: Key features}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: bitlocker-is-suspended-for-conversion
  en: >-
    A converted VM does not keep its virtual TPM, so BitLocker in the guest asks for the recovery password at the first
    start. Have that password at hand, and suspend BitLocker until the VM runs on Hyper-V with a new TPM.
  ja: 変換後の仮想マシンには仮想 TPM が引き継がれないため、ゲスト OS の BitLocker は、初回の起動時に回復パスワードを要求する。回復パスワードを用意したうえで、Hyper-V 上で新しい TPM を使って稼働するまで BitLocker を中断しておく。
  sources:
    - {id: bitlocker-recovery-overview, section: BitLocker recovery scenarios}
    - {id: suspend-bitlocker, section: "Description; Example 1"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft names a new TPM and a move to another computer as causes of recovery, and suspension as the way to avoid
      it in planned work. These pages do not mention conversions; we take a converted VM for another computer.
    ja: Microsoft は、回復が必要になる原因として TPM の交換と別のコンピューターへの移動を挙げ、計画的な作業では中断によって回避できるとしている。これらの文書に変換についての記載はないが、変換後の仮想マシンは別のコンピューターに当たると判断した。
  checked: 2027-01-10

- id: source-machine-is-the-way-back
  en: >-
    The VM on vSphere is shut down, not deleted, and serves for rollback until the new one is accepted.
    Data written after the switch is lost in a rollback. Never run both at the same time.
  ja: vSphere 側の仮想マシンは停止されるだけで、削除はされない。移行後の動作を確認するまでは、切り戻しに使用できる。ただし、切り戻すと、移行後に書き込まれたデータは失われる。移行元と移行先を同時に起動してはならない。
  sources:
    - {id: vm-conversion-overview, section: Migration}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft says only that the source is powered off. Until it is deleted it holds the state before the switch, with
      the same name and address as the new VM.
    ja: Microsoft の文書にあるのは、移行元の電源がオフになることだけである。移行元は、削除するまで切り替え前の状態を保ち、名前とアドレスは移行先と同じである。
  checked: 2026-12-25

- id: products-that-copy-themselves-are-extended
  en: >-
    Do not convert domain controllers, availability groups, DAGs and other products that replicate their own data. Add a
    new member on Hyper-V, let it synchronise, switch over and retire the old one.
  ja: ドメイン コントローラー、可用性グループ、DAG など、自身でデータを複製する製品の仮想マシンは変換しない。Hyper-V 上に新しいメンバーを追加し、同期が完了してから切り替え、古いメンバーを廃止する。
  sources:
    - {id: vm-conversion-overview, section: How it works}
    - {id: virtualized-domain-controllers, section: "Operational restrictions for VM domain controllers; Backup and restore considerations"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      A converted member goes back to the time of its copy while the other members have moved on. A new member avoids
      this risk and a long outage. No page was found that compares the two methods.
    ja: 変換したメンバーのデータはコピー時点のものに戻り、稼働を続けていたほかのメンバーと食い違う。新しいメンバーを追加すれば、このリスクも長時間の停止も避けられる。2 つの方法を比較した文書は見つかっていない。
  checked: 2026-12-22

- id: clusters-with-shared-disks-are-built-anew
  en: >-
    A guest cluster with shared disks cannot be migrated as it is: raw device mappings and shared VMDK files are not
    converted to shared disks. Build a new cluster on the new storage and copy the data.
  ja: 共有ディスクを使用するゲスト クラスターは、そのままでは移行できない。RDM や共有 VMDK を変換しても、Hyper-V の共有ディスクにはならないためである。新しいストレージ上にクラスターを新規に構築し、データをコピーする。
  sources:
    - {id: vm-conversion-how-to, section: Synchronize virtual machines}
  strength: required
  certainty: judgement
  reasoning:
    en: >-
      The conversion needs a snapshot and changed block tracking for each disk, and vSphere supports neither for shared
      disks. The pages describe no way to migrate them.
    ja: 変換には、ディスクごとのスナップショットと変更ブロックの追跡が必要であるが、vSphere の共有ディスクはどちらにも対応していない。参照した文書にも、共有ディスクの移行方法は記載されていない。
  checked: 2026-12-22

- id: obstacles-are-removed-before-conversion
  en: >-
    Virtual Machine Manager converts no VM with snapshots, on vSAN or with IDE disks.
  ja: VMM は、スナップショットのある仮想マシン、vSAN 上の仮想マシン、IDE ディスクを持つ仮想マシンを変換できない。
  sources:
    - {id: vmm-convert-vmware, section: "VMM 2025: Important; Convert your VMware VMs to Hyper-V"}
    - {id: vm-conversion-faq, section: "What are the current limitations of this migration tool?"}
    - {id: vm-conversion-how-to, section: Synchronize virtual machines}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: raw-disks-are-copied-in-the-guest
  en: >-
    Do not rely on a conversion for a VM with a raw device mapping (RDM). Build a new one and copy the
    data, or replace the mapping with a virtual disk first.
  ja: RAW デバイス マッピング (RDM) を持つ仮想マシンは、変換を前提にしない。仮想マシンを新規に構築してデータをコピーするか、事前に RDM を仮想ディスクに置き換える。
  sources:
    - {id: vm-conversion-overview, section: How it works}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The conversion copies virtual disks from a snapshot. The pages describe no way to migrate a mapped LUN.
    ja: 変換では、スナップショットから仮想ディスクをコピーする。参照した文書には、マッピングされた LUN の移行方法が記載されていない。
  checked: 2026-12-22

- id: unlisted-guests-are-not-converted
  en: >-
    The supported guests of current Hyper-V are Windows Server from 2008 SP2, Windows 7 SP1, 8.1 and later, some Linux
    distributions and FreeBSD. Converting another system gives an unsupported VM.
  ja: 現行の Hyper-V がサポートするゲストは、Windows Server 2008 SP2 以降、Windows 7 SP1 と 8.1 以降、一部の Linux、FreeBSD である。それ以外の OS は、変換してもサポートされない。
  sources:
    - {id: windows-guests, section: whole text}
  strength: required
  certainty: implied
  values: {oldest: "2008"}
  checked: 2026-12-25

- id: waves-keep-a-host-in-reserve
  en: >-
    Migrate in stages, so that both environments can lose 1 host at any time. Empty a vSphere host only if the remaining
    hosts can run the remaining VMs with one host down. Start the new cluster with 2 or more hosts.
  ja: 移行中も、移行元と移行先の両方がホスト 1 台の障害に耐えられるよう、段階的に移行する。vSphere ホストを撤去するのは、残りのホストのうち 1 台が停止しても、残りの仮想マシンを稼働できる場合だけとする。移行先のクラスターは、2 台以上のホストで開始する。
  sources:
    - {id: hyper-v-scalability, section: Failover Clusters and Hyper-V}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft recommends a reserve of one node in a running cluster. We apply this to both clusters during the migration.
    ja: Microsoft は、運用中のクラスターにノード 1 台分の空きを求めている。移行中も、両方のクラスターに同じ余裕を確保する。
  values: {hosts: 1, fewest_hosts: 2}
  checked: 2026-12-22

- id: converters-copy-machines-that-are-off
  en: >-
    A converter of another maker turns the disks of a VM that is off into VHDX files, so the VM is down for the whole
    copy. Any support comes from that maker.
  ja: 他社の変換ツールは、停止中の仮想マシンのディスクを VHDX に変換する。そのため、コピーが完了するまで停止したままになる。サポートの有無は、ツールの提供元による。
  sources:
    - {id: vmm-convert-vmware, section: Note on non-Microsoft migration options}
  strength: optional
  certainty: judgement
  reasoning:
    en: Microsoft's page names other makers' products, but not how each works. We assume the same outage as with its own tool.
    ja: Microsoft の文書は他社製品を挙げているが、個々の動作は説明していない。VMM と同じ停止時間がかかるものとして扱う。
  checked: 2027-01-08

- id: partner-products-shorten-the-outage
  en: >-
    Microsoft names products of Carbonite, Commvault, NAKIVO, Veeam and Zerto that move VMs from vSphere. They cost
    extra, and can shorten the downtime.
  ja: Microsoft は、vSphere からの移行に使用できる製品として、Carbonite、Commvault、NAKIVO、Veeam、Zerto を挙げている。追加の費用がかかるが、停止時間を短縮できる場合がある。
  sources:
    - {id: vmm-convert-vmware, section: Note on non-Microsoft migration options}
  strength: optional
  certainty: stated
  checked: 2027-01-08

- id: backup-products-restore-to-hyper-v
  en: >-
    Some backup products restore a vSphere VM to Hyper-V. The VM is down from its last backup until the restore has
    ended. Ask the vendor which releases and guests it supports, and whether it can start a VM from the backup.
  ja: 一部のバックアップ製品は、vSphere の仮想マシンを Hyper-V に復元できる。最後のバックアップから復元の完了まで、仮想マシンは停止する。対応するバージョンとゲスト OS、およびバックアップから直接起動できるかどうかは、ベンダーに確認する。
  sources:
    - {id: vmm-convert-vmware, section: Note on non-Microsoft migration options}
  strength: optional
  certainty: judgement
  reasoning:
    en: Several of the products that Microsoft names are backup products. Their manuals were not read, so we count a whole restore.
    ja: Microsoft が挙げる製品には、バックアップ製品が含まれる。各製品のマニュアルは確認していないため、全量を復元する時間を見込む。
  checked: 2027-01-08

- id: downtime-of-a-move-is-estimated
  en: >-
    We allow 30 minutes to shut a VM down, copy its last changes, start it on Hyper-V and check it. Unless a speed is
    specified, we assume that disks are copied at 1,000 Mbps. A downtime of more than 8 hours does not fit into a night.
  ja: 仮想マシンの停止、最後の差分のコピー、Hyper-V での起動と確認に、30 分を見込む。コピー速度の指定がない場合は、1,000 Mbps と仮定する。停止時間が 8 時間を超えると、夜間に作業を終えられない。
  sources:
    - {id: vm-conversion-overview, section: How it works}
  strength: optional
  certainty: judgement
  reasoning:
    en: No page gives a time. These figures are our own estimates, to be replaced by those of the trial wave.
    ja: 所要時間を示した文書はない。これらは当方の見積もりであり、試行の実測値で見直す。
  values: {cutover_minutes: 30, mbps: 1000, night_hours: 8}
  checked: 2027-01-08
