# GPUs that virtual machines use: a share of one, or a whole one.
- id: shared-gpu-from-2025
  en: >-
    From Windows Server 2025 on, several VMs can share a GPU (GPU partitioning). Earlier releases do not
    support this.
  ja: GPU を分割して複数の仮想マシンに割り当てる機能 (GPU パーティション分割) は、Windows Server 2025 以降で使用できる。2022 以前では使用できない。
  sources:
    - {id: gpu-partitioning, section: Supported guest operating systems}
    - {id: gpus-with-clustered-machines, section: Introduction}
  applies: {host: "<=2022"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: shared-gpu-in-a-cluster
  en: >-
    In a cluster, GPU partitioning needs the Datacenter edition and the same GPU model with the same number of partitions
    on every host. Live migration works only if the processors and the GPU driver support it; otherwise the VM is restarted on the other host.
  ja: クラスターで GPU パーティション分割を使用するには、Datacenter エディションが必要であり、全ホストの GPU の機種とパーティション数をそろえる必要がある。ライブ マイグレーションには、対応するプロセッサと GPU ドライバーも必要である。対応していない場合、仮想マシンは別のホストで再起動する。
  sources:
    - {id: gpu-partitioning, section: Introduction; Supported GPUs; Limitations}
  applies: {host: ">=2025"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: whole-gpu-not-clustered-before-2025
  en: >-
    Up to Windows Server 2022, a VM with a whole GPU (Discrete Device Assignment) cannot be made highly
    available, live-migrated or saved.
  ja: Windows Server 2022 以前では、GPU を専有する仮想マシン (個別のデバイスの割り当て、DDA) は、高可用化、ライブ マイグレーション、状態の保存に対応しない。
  sources:
    - {id: plan-device-assignment, section: Virtual Machine Limitations}
    - {id: gpus-with-clustered-machines, section: Introduction}
  applies: {host: "2016..2022"}
  strength: forbidden
  certainty: implied
  checked: 2026-12-25

- id: whole-gpu-restarts-from-2025
  en: >-
    From Windows Server 2025 on, a VM with a whole GPU can restart on another host that has a free GPU in a
    pool with the same name, but it cannot be live-migrated. This needs the Datacenter edition, the same GPU model in
    every host, and forced shutdown as the offline action of the VM.
  ja: >-
    Windows Server 2025 以降では、GPU を専有する仮想マシンも、同名の GPU プールに空きがある別のホストで再起動できるが、ライブ マイグレーションはできない。Datacenter エディションを使用し、全ホストの GPU を同じモデルにそろえ、仮想マシンのオフライン時の動作を強制シャットダウンにする必要がある。
  sources:
    - {id: gpus-in-clustered-machines, section: introduction; Prerequisites; Prepare the cluster}
    - {id: gpus-with-clustered-machines, section: Introduction}
    - {id: plan-device-assignment, section: Virtual Machine Limitations}
  applies: {host: ">=2025"}
  strength: required
  certainty: stated
  checked: 2026-12-25

- id: gpu-partitions-not-in-older-guests
  en: Of Windows Server, GPU partitioning supports guests from 2019 on.
  ja: GPU パーティション分割がゲスト OS としてサポートする Windows Server は、2019 以降である。
  sources:
    - {id: gpu-partitioning, section: Supported guest operating systems}
  applies: {host: ">=2025", guest: "<2019"}
  strength: required
  certainty: stated
  checked: 2026-12-29
