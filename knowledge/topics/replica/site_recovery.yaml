# Guidance on Azure Site Recovery as another place for a second copy: what it takes, leaves out and no longer does.
- id: site-recovery-to-azure
  en: >-
    Azure Site Recovery replicates Hyper-V VMs to Azure as often as every 30 seconds. Recovery plans
    orchestrate the failover of several VMs, but the failover has to be started by hand.
  ja: Azure Site Recovery は、Hyper-V の仮想マシンを、最短 30 秒間隔で Azure へレプリケートする。復旧計画により、複数の仮想マシンのフェールオーバーをまとめて実行できる。ただし、フェールオーバーの開始は手動である。
  sources:
    - {id: site-recovery-hyper-v-questions, section: Replication; Failover and failback}
    - {id: site-recovery-hyper-v-matrix, section: On-premises servers}
  applies: {host: ">=2012R2"}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-limits
  en: >-
    Azure Site Recovery does not replicate shared virtual disks, Fibre Channel disks, Storage Spaces inside the guest,
    or disks encrypted with BitLocker. Disks of a replicated VM cannot be resized or added.
  ja: Azure Site Recovery は、共有仮想ハード ディスク、ファイバー チャネル ディスク、ゲスト内の記憶域スペース、BitLocker で暗号化されたディスクをレプリケートできない。レプリケート中の仮想マシンでは、ディスクのサイズ変更も追加もできない。
  sources:
    - {id: site-recovery-hyper-v-matrix, section: "Azure VM requirements, VM/Disk management, Hyper-V VM guest storage"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: site-recovery-is-not-chained
  en: >-
    Azure Site Recovery supports no extended or chained replication, so it cannot be added to a Hyper-V Replica of the
    same VM.
  ja: Azure Site Recovery は拡張レプリケーションやチェーン レプリケーションをサポートしないため、同じ仮想マシンで Hyper-V レプリカと併用できない。
  sources:
    - {id: site-recovery-hyper-v-questions, section: "Can I extend replication?"}
  strength: forbidden
  certainty: implied
  checked: 2026-12-26

- id: site-recovery-between-sites-ended
  en: >-
    Since November 2019, Azure Site Recovery can no longer be set up between two of your own sites managed by VMM. Use
    replication to Azure, or Hyper-V Replica without the Azure portal.
  ja: 2019 年 11 月以降、Azure Site Recovery では、VMM で管理する自社の 2 拠点間のレプリケーションを新規に構成できない。代わりに、Azure へのレプリケーションか、Azure ポータルを使用しない Hyper-V レプリカを使用する。
  sources:
    - {id: site-recovery-between-sites, section: "What changes should you expect?"}
  strength: deprecated
  certainty: stated
  checked: 2026-12-25

- id: azure-does-not-support-nlb
  en: Microsoft does not support Network Load Balancing on Azure VMs.
  ja: Microsoft は、Azure の仮想マシンでのネットワーク負荷分散 (NLB) をサポートしていない。
  sources:
    - {id: azure-server-software-support, section: Windows Server features}
  strength: forbidden
  certainty: stated
  checked: 2026-12-30

- id: azure-does-not-support-dhcp
  en: >-
    Microsoft does not support the DHCP role on an adapter in an Azure virtual network. A later guide serves on-premises
    clients through a relay agent, from a server with an added loopback adapter; clients cannot reach it directly.
  ja: Microsoft は、Azure 仮想ネットワークに接続したアダプターでの DHCP の役割をサポートしていない。その後の手順書には、ループバック アダプターを追加したサーバーから、リレー エージェント経由でオンプレミスのクライアントに応答する構成がある。クライアントから直接は接続できない。
  sources:
    - {id: azure-server-software-support, section: Windows Server}
    - {id: dhcp-server-in-azure, section: Introduction}
  applies: {product: {dhcp-server: any}}
  strength: discouraged
  certainty: stated
  checked: 2026-12-30

- id: azure-assigns-addresses
  en: VMs that fail over to Azure get their addresses from Azure, so the DHCP server of their site need not follow them.
  ja: Azure へフェールオーバーした仮想マシンには Azure がアドレスを割り当てるため、元のサイトの DHCP サーバーを復旧する必要はない。
  sources:
    - {id: azure-private-addresses, section: Allocation method}
    - {id: dhcp-server-in-azure, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A replica would be unsupported and serve no VM there. Clients outside Azure still need a DHCP server.
    ja: レプリカはサポート対象外であり、Azure 上の仮想マシンでも使用しない。Azure 以外のクライアントには、引き続き DHCP サーバーが必要である。
  checked: 2027-01-02

- id: leases-are-no-business-data
  en: The leases that a DHCP server loses in a failover do not count against the RPO of its tier.
  ja: フェールオーバーで DHCP サーバーが失うリースは、重要度区分の RPO の対象に含めない。
  sources:
    - {id: dhcp-failover, section: DHCP failover modes}
  applies: {product: {dhcp-server: any}}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Clients keep their addresses and renew their leases, so nobody has to enter anything again.
    ja: クライアントはアドレスを保持したままリースを更新するため、データの再入力は発生しない。
  checked: 2027-01-02

- id: exchange-in-azure-sends-through-a-relay
  en: Exchange Server on an Azure VM is supported for mail to other domains only through an SMTP relay.
  ja: Azure の仮想マシン上の Exchange Server から外部ドメインへのメール送信は、SMTP リレーを経由する場合にだけサポートされる。
  sources:
    - {id: azure-server-software-support, section: Microsoft Exchange}
  applies: {product: {exchange: any}}
  strength: required
  certainty: stated
  checked: 2026-12-30
