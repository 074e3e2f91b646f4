# Which failure which layer covers, one failure at a time.
- name: A guest cluster covers failing services and guests by itself, although a host cluster could stand here.
  covers: [guest-cluster-protects-stateful]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SERVICE, site: Main, product: other, cluster_aware: yes, survive: {host: no, service: yes}, guest_storage: {iscsi: yes}}
      - {name: GUEST, site: Main, product: other, cluster_aware: yes, survive: {host: no, guest-system: yes}, guest_storage: {iscsi: yes}}
  expect:
    decisions:
      platform of Main: standalone
      guest_layer of SERVICE: guest-cluster
      guest_layer of GUEST: guest-cluster

- name: NLB covers failing guests and maintenance by itself, although a host cluster could stand here.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: GUEST, site: Main, product: other, stateful: no, survive: {host: no, guest-system: yes}}
      - {name: MAINTAINED, site: Main, product: other, stateful: no, survive: {host: no, maintenance: yes}}
  expect:
    decisions:
      platform of Main: standalone
      guest_layer of GUEST: guest-nlb
      guest_layer of MAINTAINED: guest-nlb

- name: A single server of a product that replicates covers no failure by itself.
  covers: [guest-cluster-protects-stateful, host-failure-is-watched]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: HOST, site: Main, product: other, deployment: multi-master, instances: 1}
      - {name: GUEST, site: Main, product: other, deployment: multi-master, instances: 1, survive: {host: no, guest-system: yes}}
      - {name: SERVICE, site: Main, product: other, deployment: multi-master, instances: 1, survive: {host: no, service: yes}}
      - {name: MAINTAINED, site: Main, product: other, deployment: multi-master, instances: 1, survive: {host: no, maintenance: yes}, tolerated: {outage: 0}}
  expect:
    decisions: {platform of Main: host-cluster, pair of SERVICE: none}
    verdicts:
      application+nothing of pair of HOST: insufficient
      application+restart-only of pair of HOST: suitable
      application+nothing of pair of GUEST: insufficient
      application+nothing of pair of SERVICE: insufficient
      application+restart-only of pair of SERVICE: insufficient
      application+restart-and-live-migration of pair of SERVICE: insufficient
      application+nothing of pair of MAINTAINED: insufficient
      application+restart-only of pair of MAINTAINED: insufficient
      application+restart-and-live-migration of pair of MAINTAINED: recommended

- name: On hosts of 2008 R2 neither a restart nor NLB notices a failing service, and a load balancer that probes it does.
  covers: [guest-cluster-protects-stateful]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {service: yes}}
      - {name: WEB, site: Main, product: other, stateful: no, survive: {service: yes}}
  expect:
    decisions: {platform of Main: host-cluster, pair of APP: none, pair of WEB: load-balancer+restart-and-live-migration}
    verdicts:
      nothing+restart-and-live-migration of pair of APP: insufficient
      nothing+restart-only of pair of APP: insufficient
      guest-nlb+restart-and-live-migration of pair of WEB: insufficient
      guest-nlb+restart-only of pair of WEB: insufficient

- name: Watching a service behind NLB in guests of 2008 R2 is doubtful.
  covers: [service-monitoring-guest-2012]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, guest_system: 2008R2, survive: {service: yes}}
  expect:
    severities:
      service-monitoring-of-old-guest of WEB: warning
    decisions: {pair of WEB: guest-nlb+restart-and-live-migration}
    findings: [service-monitoring-of-old-guest of WEB]

- name: Members of an availability group and of a farm are kept apart by a preference, in every release.
  covers: [anti-affinity-class-names]
  design: |
    sites:
      - {name: Old, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
      - {name: New, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: host-cluster}}
    workloads:
      - {name: SQL, site: Old, product: sql-server, deployment: ag}
      - {name: WEB, site: New, product: other, stateful: no}
  expect:
    tasks: [set-anti-affinity of SQL, set-anti-affinity of WEB]
    absent_tasks: [create-affinity-rule of SQL, create-affinity-rule of WEB]

- name: A deployment as multi-master settles the guest layer for stateless servers too.
  covers: [own-replication-belongs-to-product]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: CACHE, site: Main, product: other, stateful: no, deployment: multi-master}
  expect:
    decisions: {guest_layer of CACHE: application}
    verdicts: {guest-nlb of guest_layer of CACHE: not-applicable}
