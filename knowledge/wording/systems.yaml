# Names for a set of machines.
and-others: {en: "{names} and others", ja: "{names} など"}
servers: {en: General servers, ja: 一般サーバー}
linux: {en: Linux servers, ja: Linux サーバー}
product.sql-server: {en: SQL Server, ja: SQL Server}
product.exchange: {en: Exchange, ja: Exchange}
product.ad-domain-controller: {en: Active Directory, ja: Active Directory}
product.file-server: {en: File servers, ja: ファイル サーバー}
product.print-server: {en: Print servers, ja: プリント サーバー}
product.web-server: {en: Web servers, ja: Web サーバー}
product.remote-desktop-session-host: {en: Remote Desktop, ja: リモート デスクトップ}
of-tier: {en: "{kind} ({tier})", ja: "{kind} ({tier})"}
etc: {en: "{name} etc.", ja: "{name} 他"}
count: {en: "{count} systems", ja: "{count} システム"}
