# Guidance on file servers in virtual machines, for users and for the data of applications.
- id: users-files-on-general-use-cluster
  en: >-
    For user file shares Microsoft recommends the clustered file server for general use. Each share is online on one
    node at a time and fails over to another node.
  ja: Microsoft は、利用者のファイル共有に、クラスター化された汎用ファイル サーバーを推奨している。各共有を提供するノードは常に 1 台であり、そのノードに障害が発生すると、共有は別のノードへフェールオーバーする。
  sources:
    - {id: scale-out-file-server, section: Introduction}
  applies: {product: {file-server: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: home-folders-not-on-sofs
  en: >-
    Home folders, redirected folders and roaming profiles are not recommended on a Scale-Out File Server: continuously
    available shares write every change to disk immediately, which is slow for everyday user work.
  ja: ホーム フォルダー、フォルダー リダイレクト、移動ユーザー プロファイルを、スケールアウト ファイル サーバー (SOFS) に置くことは推奨されない。継続的可用性を備えた共有は、変更のたびに直接ディスクに書き込むため、利用者の日常的な操作では性能が低下する。
  sources:
    - {id: scale-out-file-server, section: "When to use Scale-Out File Server: table and note"}
  applies: {guest: ">=2012", product: {file-server: any}}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: sofs-not-before-2012
  en: The Scale-Out File Server is available from Windows Server 2012 on; guests with earlier releases cannot run one.
  ja: スケールアウト ファイル サーバー (SOFS) は Windows Server 2012 で導入された。それより前のバージョンのゲスト OS では使用できない。
  sources:
    - {id: scale-out-file-server, section: Introduction}
  applies: {guest: "<2012"}
  strength: forbidden
  certainty: stated
  checked: 2026-12-25

- id: sofs-for-application-data
  en: >-
    For data of server applications, such as SQL Server database files, the Scale-Out File Server is recommended: its
    shares are available on all nodes at the same time and stay available when one fails.
  ja: SQL Server のデータベース ファイルなど、サーバー アプリケーションのデータには、スケールアウト ファイル サーバー (SOFS) を推奨する。共有はすべてのノードで同時に提供され、1 ノードに障害が発生しても使用を継続できる。
  sources:
    - {id: scale-out-file-server, section: Introduction and Key benefits}
  applies: {guest: ">=2012", product: {application-file-server: any}}
  strength: recommended
  certainty: stated
  checked: 2026-12-25

- id: application-data-not-on-general-use-cluster
  en: >-
    The clustered file server for general use is not recommended for SQL Server data or for VMs.
  ja: クラスター化された汎用ファイル サーバーは、SQL Server のデータや仮想マシンの保存先として推奨されない。
  sources:
    - {id: scale-out-file-server, section: "When to use Scale-Out File Server: table, Applications"}
  applies: {guest: ">=2012", product: {application-file-server: any}}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: file-server-is-a-clustered-role
  en: >-
    The file server can be a role of a failover cluster on every Windows release that supports guest clusters.
  ja: ファイル サーバーは、ゲスト クラスターを構成できる Windows Server のすべてのバージョンで、フェールオーバー クラスターの役割にできる。
  sources:
    - {id: scale-out-file-server, section: Introduction}
    - {id: migrate-cluster-roles-2012r2, section: Supported migrations for clustered roles and resources}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: dfs-replication-keeps-copies
  en: >-
    DFS Replication keeps copies of folders on several file servers, which can be at different sites. It needs a domain
    and NTFS volumes.
  ja: DFS レプリケーションは、フォルダーの複製を複数のファイル サーバーに保持する。サーバーは、異なるサイトにあってもよい。ドメインと NTFS ボリュームが必要である。
  sources:
    - {id: dfs-replication-faq, section: Limitations and requirements}
  applies: {product: {file-server: any}, deployment: [multi-master]}
  strength: optional
  certainty: stated
  checked: 2026-12-25

- id: dfs-replication-has-no-locks
  en: >-
    DFS Replication does not lock files across servers. If two users change the same file on different servers, the
    older version is moved aside at the next replication. Files that are locked are replicated only after they are
    closed.
  ja: DFS レプリケーションでは、サーバー間でファイルがロックされない。2 人の利用者が別々のサーバーで同じファイルを変更すると、次のレプリケーションで古い方が別のフォルダーに退避される。使用中でロックされているファイルは、閉じられるまで複製されない。
  sources:
    - {id: dfs-replication-faq, section: "Is it possible to use DFS Replication with Offline Files?; Does DFS Replication replicate files that are being used by another application?"}
  applies: {product: {file-server: any}, deployment: [multi-master]}
  strength: discouraged
  certainty: stated
  checked: 2026-12-25

- id: user-profiles-are-not-replicated-freely
  en: >-
    Microsoft has published which combinations of DFS Replication with roaming profiles and home folders it supports.
    Making several copies available to users at the same time is reported as not supported.
  ja: Microsoft は、DFS レプリケーションを移動ユーザー プロファイルやホーム フォルダーと組み合わせる場合のサポート範囲を公開している。利用者が複数の複製を同時に使用できる構成は、サポート対象外とされている。
  sources:
    - {id: replicated-user-data, section: introduction}
  applies: {product: {file-server: any}, deployment: [multi-master]}
  strength: discouraged
  certainty: unconfirmed
  checked: 2026-11-23

- id: clustered-file-server-can-be-replicated
  en: >-
    From Windows Server 2008 R2 on, a clustered file server for general use can be a member of DFS
    Replication, with a replica on a file server at another site.
  ja: Windows Server 2008 R2 以降では、クラスター化された汎用ファイル サーバーを DFS レプリケーションのメンバーにして、別のサイトのファイル サーバーに複製を保持できる。
  sources:
    - {id: dfs-replication-faq, section: "Is DFS Replication cluster aware?"}
    - {id: scale-out-file-server, section: "When to use Scale-Out File Server: table, DFS Replication"}
  applies: {guest: ">=2008R2", product: {file-server: any}, deployment: [clustered]}
  strength: optional
  certainty: stated
  checked: 2026-12-25
