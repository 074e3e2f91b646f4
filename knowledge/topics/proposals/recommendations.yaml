# Our own recommendations on the trades of tables/choices.yaml. The others cite records of their topics.
- id: protection-follows-the-requirements
  en: >-
    Of the options that meet the requirements, we recommend the cheaper one: SQL Server Standard,
    Exchange without a DAG, a branch without its own domain controller. More protection is never
    against our advice, and an option that fails a requirement is never recommended over one that
    meets it.
  ja: 要件を満たす案のうち、費用の低いものを推奨する。SQL Server Standard、DAG を構成しない Exchange、ドメイン コントローラーを置かない支店がこれに当たる。より手厚い保護を選ぶことに支障はない。要件を満たす案がある場合、満たさない案は推奨しない。
  sources:
    - {id: learn-select-ha-options, section: Guest clustering}
  strength: recommended
  certainty: judgement
  reasoning:
    en: The requirements say how much downtime the business accepts. Only the customer can say whether less is worth its price.
    ja: 業務が許容できる停止は、要件に示されている。それを超える保護が費用に見合うかどうかは、お客様が判断する事項である。
  checked: 2027-01-01

- id: recovery-targets-are-the-customers
  en: >-
    We recommend keeping an RTO that a restart just exceeds, and show what a longer one would save.
  ja: 再起動ではわずかに達成できない RTO も、維持することを推奨する。緩和した場合に削減できる調達品は、併せて示す。
  sources:
    - {id: learn-select-ha-options, section: Host clustering}
  strength: recommended
  certainty: judgement
  reasoning:
    en: An RTO follows from what an outage costs the business, which the design does not know.
    ja: RTO は停止による業務への影響から決まるものであり、設計の都合では変更できない。
  checked: 2027-01-01

- id: test-systems-need-no-safeguards
  en: >-
    For test systems we recommend no backup, off-site backup or further domain controller, unless a requirement asks
    for it. Production systems get all three.
  ja: 検証用のシステムには、要件がない限り、バックアップ、遠隔地バックアップ、追加のドメイン コントローラーを求めない。本番のシステムには、いずれも推奨する。
  sources:
    - {id: redundancy-replication-backup, section: Backup vs. replication}
  strength: optional
  certainty: judgement
  reasoning:
    en: A test system can be built again, and no business stops in the meantime.
    ja: 検証用のシステムは再構築でき、その間も業務は停止しない。
  checked: 2027-01-01

- id: single-host-takes-one-controller
  en: >-
    Where the design has a single host, we recommend one domain controller.
  ja: ホストが 1 台だけの設計では、ドメイン コントローラーも 1 台とすることを推奨する。
  sources:
    - {id: virtualized-domain-controllers, section: Avoid single points of failure}
  strength: optional
  certainty: judgement
  reasoning:
    en: A second domain controller would run on the same host, and stop together with the first.
    ja: 2 台目を追加しても同じホストで稼働するため、ホストの障害時には同時に停止する。
  checked: 2027-01-01

- id: existing-guest-cluster-stays-until-its-upgrade
  en: >-
    A guest cluster that already runs on a host cluster can stay. We recommend reconsidering it at its next upgrade.
  ja: ホスト クラスター上で稼働中のゲスト クラスターは継続して使用し、次回の更改時に見直すことを推奨する。
  sources:
    - {id: using-guest-clustering, section: Deploy a guest cluster on a physical host cluster}
  strength: optional
  certainty: judgement
  reasoning:
    en: Removing it takes a migration and an outage, which an upgrade needs anyway.
    ja: 廃止には移行作業とサービスの停止を伴うため、更改と同時に行うのが合理的である。
  checked: 2027-01-01

- id: s2d-starts-with-three-hosts
  en: >-
    Except at a small site, we recommend at least three hosts for Storage Spaces Direct, one of them spare (N+1).
  ja: 小規模なサイトを除き、S2D のホストは予備の 1 台を含めて 3 台以上とすることを推奨する (N+1)。
  sources:
    - {id: plan-volumes, section: With three servers}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      With three hosts, two still hold the data and share the load while one is down. With two, everything rests on one
      server and the witness. A fourth is needed only for a failure during maintenance.
    ja: 3 台であれば、1 台の停止中も残る 2 台がデータを保持し、負荷を分担する。2 台では、残る 1 台とクォーラム監視にすべてを依存する。4 台目が必要になるのは、保守中の障害に備える場合だけである。
  checked: 2027-01-01
