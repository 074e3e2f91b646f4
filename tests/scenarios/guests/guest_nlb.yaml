# Network Load Balancing between guests.
- name: A stateless web farm of 2022 shares its load by NLB and needs no host cluster.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, tolerated: {outage: 10 s}}
  expect:
    decisions:
      platform of Main: standalone
      guest_layer of WEB: guest-nlb
    verdicts: {guest-nlb of guest_layer of WEB: recommended}
    absent_conflicts: [guest-nlb-balances-stateless with nlb-deprecated-2025 of WEB]

- name: In guests of 2025 NLB is deprecated, and a web farm stands behind another load balancer, on a host cluster.
  covers: [nlb-deprecated-2025, guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of WEB: load-balancer+restart-and-live-migration
    verdicts: {guest-nlb of guest_layer of WEB: discouraged}
    conflicts: [nlb-deprecated-2025 over guest-nlb-balances-stateless of WEB by edition]

- name: Without shared storage a farm of 2025 takes a load balancer outside the guests before it takes NLB.
  covers: [nlb-deprecated-2025]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
  expect:
    decisions: {platform of Main: standalone, guest_layer of WEB: load-balancer}
    verdicts: {guest-nlb of guest_layer of WEB: discouraged}

- name: What counts is the system of the guests, so guests of 2022 on hosts of 2025 keep NLB.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, guest_system: 2022}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    verdicts: {guest-nlb of guest_layer of WEB: recommended}

- name: NLB is a feature of Windows, so a Linux farm stands behind another load balancer, on the host cluster.
  covers: [guest-nlb-is-windows, host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, guest_system: linux}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of WEB: load-balancer+restart-and-live-migration
    verdicts: {guest-nlb of guest_layer of WEB: not-applicable}

- name: NLB is nothing for a service that keeps sessions of its own.
  covers: [guest-nlb-stateless-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: APP
        site: Main
        product: other
        stateful: yes
        wishes: {guest_layer: guest-nlb}
  expect:
    verdicts: {guest-nlb of guest_layer of APP: not-applicable}
    decisions: {guest_layer of APP: nothing}

- name: One machine alone has nobody to share its load with.
  covers: [guest-nlb-stateless-only]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, instances: 1}
  expect:
    decisions: {pair of WEB: nothing+restart-and-live-migration}
    verdicts: {guest-nlb of guest_layer of WEB: not-applicable}

- name: Stateless servers have nothing that a guest cluster would have to move.
  covers: [guest-cluster-protects-stateful]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
  expect:
    verdicts: {guest-cluster of guest_layer of WEB: not-applicable}

- name: On a host cluster of 2019 the machines of a web farm are kept apart by anti-affinity.
  covers: [anti-affinity-class-names, layers-combine]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
      - {name: PRINT, site: Main, product: print-server}
  expect:
    decisions: {pair of WEB: guest-nlb+restart-and-live-migration}
    tasks: [set-anti-affinity of WEB]
    findings: [layers-combine of WEB]

- name: Servers behind a load balancer, and the controllers of one site, are kept apart too.
  covers: [anti-affinity-class-names, dc-several-controllers]
  design: |
    sites:
      - {name: Old, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: New, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Plain, host_release: 2025, host_count: 2, wishes: {platform: standalone}}
      - {name: Branch, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB1, site: Old, product: other, stateful: no, wishes: {guest_layer: load-balancer}}
      - {name: WEB2, site: New, product: other, stateful: no, wishes: {guest_layer: load-balancer}}
      - {name: WEB3, site: Plain, product: other, stateful: no, wishes: {guest_layer: load-balancer}}
      - {name: DC1, site: Old, product: ad-domain-controller, deployment: standalone}
      - {name: DC2, site: Old, product: ad-domain-controller, deployment: standalone}
      - {name: DC3, site: New, product: ad-domain-controller, deployment: standalone, instances: 2}
      - {name: DC4, site: Plain, product: ad-domain-controller, deployment: standalone, instances: 2, survive: {host: no}}
      - {name: DC5, site: Branch, product: ad-domain-controller, deployment: standalone}
  expect:
    tasks:
      - set-anti-affinity of WEB1
      - set-anti-affinity of WEB2
      - place-machines-by-hand of WEB3
      - set-anti-affinity of DC1
      - set-anti-affinity of DC2
      - set-anti-affinity of DC3
      - place-machines-by-hand of DC4
    absent_tasks: [set-anti-affinity of DC5, create-affinity-rule of WEB2, create-affinity-rule of DC3]
    findings: [keep-anti-affinity-soft of WEB1]

- name: NLB watches machines and not services, so a failing service asks for the hosts to watch it.
  covers: [host-cluster-fails-over-guests, service-monitoring-restarts-service]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, survive: {service: yes}}
  expect:
    decisions: {platform of Main: host-cluster, pair of WEB: guest-nlb+restart-and-live-migration}
    verdicts: {guest-nlb+nothing of pair of WEB: insufficient}
    tasks: [set-up-service-monitoring of WEB]
