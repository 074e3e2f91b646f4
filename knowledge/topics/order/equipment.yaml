- id: two-paths-and-two-switches
  en: >-
    The order list counts 2 paths from each host to a storage system, switches of up to 48 ports,
    and 2 cache drives in a host with hard disks.
  ja: 調達品一覧では、各ホストからストレージ装置への経路を 2 本、スイッチを最大 48 ポート、HDD を使用するホストのキャッシュ ドライブを 2 台として数える。
  sources:
    - {id: clustering-requirements, section: "Network adapters and cables"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: No single part may cut a host off, so both controllers of an array connect to both switches. The switch size is a common one.
    ja: 単一障害点をなくすため、ストレージ装置の両コントローラーを両方のスイッチに接続する。スイッチのポート数は一般的な値である。
  values: {paths: 2, switch_ports: 48, cache_drives: 2}
  checked: 2026-12-25
- id: array-ports-grow-with-hosts
  en: A storage system gets 4 ports, as fast as those of the hosts, for every 8 hosts or part of that number.
  ja: ストレージ装置のポートは、ホスト 8 台ごと (端数は切り上げ) に 4 ポートとし、速度はホストのポートに合わせる。
  sources:
    - {id: clustering-requirements, section: "Network adapters and cables"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Both controllers connect to both switches, and no more than four host ports share one port of the system. The
      ratio is ours; only the measured load and the vendor can confirm it.
    ja: 両コントローラーを両方のスイッチに接続し、装置の 1 ポートを共用するホストのポートを 4 つまでとする。この比率は本ツールの判断であり、実測した負荷とベンダーへの確認で確定する。
  values: {ports: 4, hosts: 8}
  checked: 2026-12-30
- id: file-server-nodes-are-ordered
  en: >-
    The order list counts 2 nodes for a file server cluster that holds VMs, each with 16 cores, 64 GB of
    memory and Windows Server Standard, in front of shared disks.
  ja: 調達品一覧では、仮想マシンを格納するファイル サーバー クラスターを、共有ディスクに接続した 2 ノード (各 16 コア、メモリ 64 GB、Windows Server Standard) として数える。
  sources:
    - {id: scale-out-file-server, section: Introduction}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Two nodes survive the loss of one. The cores are those that the smallest licence covers; most of the memory serves as a cache.
    ja: 2 ノードあれば、1 ノードの障害に耐えられる。コア数は最小のライセンスで使用できる数とし、メモリの大半はキャッシュに充てる。
  values: {nodes: 2, cores: 16, memory_gb: 64}
  checked: 2026-12-26

- id: load-balancers-come-in-pairs
  en: >-
    The farms of a site share 2 load balancers. A site that only keeps their replicas, or has a
    single host, gets 1. Two buildings get one each. A single server that stands by for a farm needs
    none.
  ja: ロード バランサーは、サイト内のファームで 2 台を共用する。ファームの複製だけを置くサイトと、ホストが 1 台のサイトは 1 台とする。建物が 2 棟の場合は、各棟に置く。ファームの待機系が 1 台だけの場合、その待機系には不要である。
  sources:
    - {id: iis-hardware-load-balancer, section: Overview}
  strength: recommended
  certainty: judgement
  reasoning:
    en: With a single load balancer the whole farm would fail with it. Replicas need one as soon as they are started. A pair would be more redundant than a single host behind it.
    ja: 1 台だけでは、その故障でファーム全体が停止する。レプリカも、起動した時点でロード バランサーが必要になる。ホストが 1 台であれば、ロード バランサーだけを二重化しても効果は小さい。
  values: {running: 2, single: 1}
  checked: 2027-01-02

- id: members-need-a-load-balancer
  en: >-
    A surviving server helps only if clients are led to it. A load balancer is therefore part of a web, SharePoint or
    Dynamics farm, a DAG, and a pool of Skype for Business or RD Connection Brokers. The only server at a recovery site
    needs none: DNS leads the clients to it.
  ja: サーバーが残っていても、クライアントがそこへ接続できなければ業務は継続しない。そのため、Web、SharePoint、Dynamics のファーム、DAG、Skype for Business と RD 接続ブローカーのプールには、ロード バランサーを含める。復旧先のサーバーが 1 台だけの場合は、ロード バランサーを置かず、DNS で接続先を切り替える。
  sources:
    - {id: exchange-load-balancing, section: Load balancing options in Exchange Server}
    - {id: rd-broker-high-availability, section: Configure DNS round-robin}
  strength: recommended
  certainty: judgement
  reasoning:
    en: Microsoft also allows DNS round robin for Exchange and the broker, but it does not notice a failed service. The same reason is applied to the other products.
    ja: Exchange と RD 接続ブローカーでは DNS ラウンド ロビンも使用できるが、サービスの障害を検知できない。ほかの製品にも同じ考え方を適用した。
  checked: 2026-12-26

- id: one-small-server-beside-the-cluster
  en: >-
    If all domain controllers would run on one cluster, one more is added: at a second site, or else on a server with
    4 cores, 16 GB of memory and Windows Server Standard.
  ja: ドメイン コントローラーがすべて 1 つのクラスター上で稼働する場合は、1 台を追加する。別のサイトがあればそこに置き、なければ、4 コア、メモリ 16 GB、Windows Server Standard のサーバーに置く。
  sources:
    - {id: controllers-in-virtual-hosting, section: Things to consider when you host DC roles on clustered hosts}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Microsoft asks for at least two outside the cluster. One is a compromise on cost: it lets the hosts authenticate
      while the cluster starts. The size is that of an entry-level server, not worked out from the load.
    ja: Microsoft は、クラスター外に 2 台以上を置くよう求めている。1 台とするのは費用との兼ね合いであり、1 台でもクラスターの起動時にホストを認証できる。仕様はエントリー サーバーの目安であり、負荷から算定した値ではない。
  values: {cores: 4, memory_gb: 16}
  checked: 2026-12-31

- id: controller-server-holds-the-witness-shares
  en: >-
    One device holds all witness shares of a place, and it may be the server of a domain controller.
    With an Exchange DAG, that server runs the domain controller and the shares in separate VMs.
  ja: 同じ場所のクォーラム監視用の共有は 1 台の機器にまとめ、ドメイン コントローラーのサーバーとの兼用も認める。Exchange の DAG がある場合は、そのサーバー上で、ドメイン コントローラーと共有を別々の仮想マシンに分ける。
  sources:
    - {id: file-share-witness, section: Prerequisites; Configure the file share}
    - {id: manage-dags, section: DAG witness server and witness directory}
  strength: optional
  certainty: judgement
  reasoning:
    en: >-
      Microsoft allows any device with SMB 2, also for several clusters, and does not exclude domain
      controllers. Exchange has to be an administrator of its witness server; on a domain controller
      it would administer the domain.
    ja: Microsoft は、SMB 2 に対応する任意の機器と、複数のクラスターでの共用を認めており、ドメイン コントローラーを除外していない。ただし、Exchange にはファイル共有監視のサーバーの管理者権限が必要であり、ドメイン コントローラーではドメイン全体の管理者権限になる。
  checked: 2026-12-31

- id: small-devices-take-switch-ports
  en: >-
    A small server gets 2 mirrored SSDs of 480 GB and 2 ports of 1 Gbps. A load balancer gets 2 ports as fast as
    those of the VMs. A witness NAS, an arbiter or a USB device server gets 1 port of 1 Gbps.
  ja: 小型サーバーは、480 GB の SSD 2 台のミラー構成とし、1 Gbps のポートを 2 つ設ける。ロード バランサーには、仮想マシン用と同じ速度のポートを 2 つ設ける。クォーラム監視用の NAS、アービター、USB デバイス サーバーは、1 Gbps の 1 ポートとする。
  sources:
    - {id: clustering-requirements, section: "Network adapters and cables"}
  strength: recommended
  certainty: judgement
  reasoning:
    en: A device that serves users connects to both switches. The sizes are those of entry-level products, not worked out from the load.
    ja: 利用者にサービスを提供する機器は、両方のスイッチに接続する。仕様はエントリー製品の目安であり、負荷から算定した値ではない。
  values: {drives: 2, drive_gb: 480, server_ports: 2, ports: 1, gbps: 1}
  checked: 2026-12-31

- id: one-small-controller-in-azure
  en: >-
    If a domain has several controllers and none survives the site, one more runs in Azure: a VM with 2 vCPUs, 8 GB of
    memory and 128 GB of disk, joined to the site by a site-to-site VPN.
  ja: ドメイン コントローラーが複数あり、サイトの被災ですべて失われる場合は、Azure で 1 台を常時稼働させる。2 vCPU、メモリ 8 GB、ディスク 128 GB の仮想マシンとし、サイトとはサイト間 VPN で接続する。
  sources:
    - {id: site-recovery-active-directory, section: Replicate the domain controller; Site-to-Azure protection}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      With several controllers, Microsoft requires one in Azure or at a second site, besides the one that Site Recovery
      replicates for tests. The size and the VPN are our choice, not worked out from the load.
    ja: ドメイン コントローラーが複数ある場合、Microsoft は、テスト用に Site Recovery で複製する 1 台とは別に、Azure または別のサイトへの設置を求めている。仕様と VPN の採用は本ツールの判断であり、負荷から算定した値ではない。
  values: {vcpus: 2, memory_gb: 8, disk_gb: 128}
  checked: 2027-01-03
