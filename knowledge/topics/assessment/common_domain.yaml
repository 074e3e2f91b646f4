# What the members of a product at two sites have to share.
- id: availability-group-without-a-common-domain
  en: >-
    The replicas of an ordinary availability group belong to one domain; a trust is not enough. From Windows Server
    2016 on, a domain-independent group is possible, with certificates, a cloud or disk witness and no Kerberos.
  ja: 通常の可用性グループでは、すべてのレプリカが同じドメインに参加している必要があり、信頼関係では代用できない。Windows Server 2016 以降では、ドメインに依存しない可用性グループも構成できる。その場合は、証明書と、クラウド監視またはディスク監視が必要であり、Kerberos 認証は使用できない。
  sources:
    - {id: domain-independent-availability-group, section: Introduction}
  applies: {product: {sql-server: any}}
  strength: required
  certainty: stated
  values: {from_release: "2016"}
  checked: 2026-12-25

- id: controllers-replicate-within-their-domain
  en: >-
    A domain controller holds a full copy of its own domain only, so a domain controller of another domain cannot replace it.
  ja: ドメイン コントローラーが完全な複製を保持するのは、自身のドメインだけである。別のドメインのドメイン コントローラーでは代替できない。
  sources:
    - {id: directory-partitions, section: Domain Partition}
  applies: {product: {ad-domain-controller: any}}
  strength: required
  certainty: implied
  checked: 2026-12-25
