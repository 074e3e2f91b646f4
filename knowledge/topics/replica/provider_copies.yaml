# The data that a workload keeps on others.
- id: workload-loses-what-its-providers-lose
  en: >-
    A workload loses the data that its databases, file servers and other dependencies lose, so their
    replicas have to meet its RPO too.
  ja: ワークロードのデータ損失には、依存先のデータベースやファイル サーバーなどで失われるデータも含まれる。このため、依存先の複製も同じ RPO を満たす必要がある。
  sources:
    - {id: reliability-targets, section: Recovery metrics}
  strength: recommended
  certainty: judgement
  reasoning:
    en: >-
      Which of its data a workload keeps on a dependency is not known, so all of it counts. Domain
      controllers and DNS and DHCP servers keep none of it.
    ja: ワークロードがどのデータを依存先に置くかは分からないため、すべてを対象とする。ドメイン コントローラー、DNS サーバー、DHCP サーバーは、ワークロードのデータを保持しない。
  checked: 2026-12-30

- id: provider-copy-lags-no-more-than-dependants-allow
  en: Avoid a replica of a dependency that always lags more than a workload which keeps its data there may lose.
  ja: 依存先の複製には、依存元のワークロードの RPO を常に超えて遅れる方式を避ける。
  sources:
    - {id: reliability-targets, section: Recovery metrics}
  strength: discouraged
  certainty: judgement
  reasoning:
    en: The RPO is that of the dependent system, so the method stays possible for the dependency and the dependent system exceeds its RPO.
    ja: RPO は依存元の目標であるため、依存先でその方式を使うことはできるが、依存元の RPO は満たせない。
  checked: 2026-12-30
