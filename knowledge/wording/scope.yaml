# What a design covers of the machines that were found.
counts: {en: "Of {found} machines found, this design takes {planned}. Nothing is sized or ordered for the other {staying}, which stay where they are: {reasons}.", ja: "確認した {found} 台のうち、本設計の対象は {planned} 台である。残りの {staying} 台は現状のままとし、サイジングと調達には含めない。内訳は、{reasons}である。"}
reason: {en: "{reason}, {count} ({names})", ja: "{reason} {count} 台 ({names})"}
desktops: {en: "This is a desktop estate: {count} machines run a client release of Windows. They are sized like servers; the broker, its pools and images, and the licences for desktops are not designed here.", ja: "{count} 台がクライアント版の Windows であり、仮想デスクトップ (VDI) が中心の環境である。サイジングはサーバーと同じ方法で行っており、接続ブローカー、プール、マスター イメージ、デスクトップのライセンスは本設計に含まない。"}
title: {en: Machines that are left out, ja: 設計の対象外としたマシン}
