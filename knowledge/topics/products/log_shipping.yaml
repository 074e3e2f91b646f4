# Guidance on log shipping beside an availability group.
- id: availability-group-can-ship-logs
  en: >-
    A database of an availability group can be the primary database of log shipping. The server that
    restores the logs is no replica of the group, so a basic availability group of two can have such
    a copy as well.
  ja: 可用性グループのデータベースは、ログ配布のプライマリ データベースにできる。ログを復元するサーバーはグループのレプリカではないため、2 台構成の基本的な可用性グループとも併用できる。
  sources:
    - {id: log-shipping-with-availability-groups, section: Introduction; Availability Group Prerequisites}
  applies: {product: {sql-server: any}, deployment: [ag]}
  strength: optional
  certainty: implied
  checked: 2026-12-25
