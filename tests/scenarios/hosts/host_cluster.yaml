# The host cluster: what it notices, what it restarts, what it moves, and where it cannot stand.
- name: An application that knows nothing of clusters is restarted on another host when its host fails.
  covers:
    - host-failure-is-watched
    - host-cluster-restarts-machines
    - host-cluster-fails-over-guests
    - host-cluster-for-unaware-applications
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of APP: nothing+restart-and-live-migration
    verdicts:
      host-cluster of platform of Main: recommended
      standalone of platform of Main: insufficient
      nothing of host_layer of APP: insufficient
    reasons:
      host-cluster of platform of Main: [host_cluster_meets_the_need, host-cluster-fails-over-guests]
      standalone of platform of Main: [host-failure-is-watched]
      restart-and-live-migration of host_layer of APP: [host-cluster-for-unaware-applications]

- name: A host that stands alone has nowhere to restart its machines, so nothing covers its failure.
  covers: [host-cluster-restarts-machines, replica-copies-to-another-host]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 1, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: standalone, second_copy of APP: none}
    verdicts:
      host-cluster of platform of Main: insufficient
      nothing of second_copy of APP: insufficient
      hyper-v-replica of second_copy of APP: not-applicable
    absent_findings: [host-failure-switched-by-hand of APP]

- name: A service that may not be down at all is not served by a restart, which always takes time.
  covers: [host-cluster-restarts-machines]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {service: yes}, tolerated: {outage: 0}}
  expect:
    decisions: {pair of APP: none}
    verdicts:
      nothing+restart-and-live-migration of pair of APP: insufficient
      nothing+restart-only of pair of APP: insufficient

- name: Less than two minutes of outage make a restart discouraged and no more, because the minutes are experience.
  covers: [host-cluster-restart-takes-minutes]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {service: yes}, tolerated: {outage: 119 s}}
  expect:
    decisions: {pair of APP: nothing+restart-and-live-migration}
    verdicts: {nothing+restart-and-live-migration of pair of APP: discouraged}

- name: Two minutes of outage are enough for a restart.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, tolerated: {outage: 2 min}}
  expect:
    decisions: {platform of Main: host-cluster}
    verdicts: {nothing+restart-and-live-migration of pair of APP: recommended}

- name: Maintenance without any outage is what live migration is for, and quick migration is too slow for it.
  covers: [live-migration-moves-without-outage, quick-migration-interrupts]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: APP
        site: Main
        product: other
        survive: {host: no, maintenance: yes}
        tolerated: {outage: 0}
  expect:
    decisions:
      platform of Main: host-cluster
      host_layer of APP: restart-and-live-migration
    verdicts:
      restart-and-live-migration of host_layer of APP: recommended
      restart-only of host_layer of APP: insufficient
    reasons:
      restart-only of host_layer of APP: [nothing_with_restart_only_does_not_cover_maintenance]

- name: Quick migration will do where a short outage is fine, so the wish for it is followed.
  covers: [live-migration-moves-without-outage]
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_edition: enterprise, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: APP
        site: Main
        product: other
        survive: {maintenance: yes}
        tolerated: {outage: 10 min}
        wishes: {host_layer: restart-only}
  expect:
    decisions: {host_layer of APP: restart-only}
    verdicts: {restart-and-live-migration of host_layer of APP: recommended}
    absent_findings: [wish-discouraged of APP]

- name: A wish for restarts by the hosts asks for a host cluster even where guests could help themselves.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - name: WEB
        site: Main
        product: other
        stateful: no
        wishes: {host_layer: restart-and-live-migration}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of WEB: guest-nlb+restart-and-live-migration
      second_copy of WEB: nothing
    verdicts: {standalone of platform of Main: insufficient}
    findings: [layers-combine of WEB]

- name: Wishing for standalone hosts does not do away with the need for a host cluster.
  covers: [host-failure-is-watched, host-cluster-fails-over-guests]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 2
        shared_storage: {fc-san: yes}
        wishes: {platform: standalone}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: host-cluster}
    verdicts: {standalone of platform of Main: insufficient}

- name: A host cluster that is wished for and possible is built, although no workload has to survive anything.
  covers: [host-cluster-shared-storage]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 2
        shared_storage: {fc-san: yes}
        wishes: {platform: host-cluster}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  expect:
    decisions:
      platform of Main: host-cluster
      host_storage of Main: fc-san
      pair of APP: nothing+restart-and-live-migration
    verdicts:
      host-cluster of platform of Main: suitable
      nothing+restart-and-live-migration of pair of APP: suitable

- name: A host cluster that is wished for without shared storage stays a wish.
  covers: [host-cluster-shared-storage]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, wishes: {platform: host-cluster}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  expect:
    decisions: {platform of Main: standalone, host_storage of Main: none}
    verdicts: {host-cluster of platform of Main: not-supported}

- name: Where nothing has to be survived, the simplest answer is standalone hosts without any copy.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  expect:
    decisions:
      platform of Main: standalone
      pair of APP: nothing+nothing
      second_copy of APP: nothing
    verdicts:
      standalone of platform of Main: suitable
      nothing+nothing of pair of APP: suitable
      restart-only of host_layer of APP: not-applicable

- name: Protection in the guests and restarts by the hosts work side by side.
  covers: [layers-combine, anti-affinity-class-names]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: SQL, site: Main, product: sql-server, deployment: ag}
      - {name: APP, site: Main, product: other}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of SQL: application+restart-and-live-migration
    findings: [layers-combine of SQL]
    tasks: [set-anti-affinity of SQL]
    absent_tasks: [create-affinity-rule of SQL]
    absent_findings: [combined-clustering of SQL]

- name: Up to 2012 R2 the nodes of a host cluster belong to one domain, so trusted domains leave a copy by hand.
  covers: [host-cluster-one-domain, replica-is-started-by-hand]
  design: |
    sites:
      - name: Main
        host_release: 2012R2
        host_count: 2
        host_trust: trusted
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      host-failure-switched-by-hand of APP: warning
    decisions: {platform of Main: none, second_copy of APP: hyper-v-replica}
    verdicts: {host-cluster of platform of Main: not-supported}
    findings: [host-failure-switched-by-hand of APP]

- name: On 2019 the youngest word on workgroup clusters decides, and machines on them are not supported.
  covers: [workgroup-cluster-for-machines-2025, workgroup-cluster-since-2016]
  design: |
    sites:
      - name: Main
        host_release: 2019
        host_count: 2
        host_trust: workgroup
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    decisions: {platform of Main: none}
    verdicts: {host-cluster of platform of Main: not-supported}
    conflicts:
      - workgroup-cluster-for-machines-2025 over workgroup-cluster-since-2016 of Main by edition

- name: On 2025 nobody disagrees any more, and workgroup hosts can form a host cluster.
  covers: [workgroup-cluster-since-2016]
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_count: 2
        host_trust: workgroup
        shared_storage: {fc-san: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  expect:
    severities:
      workgroup-cluster-possible of Main: info
    decisions: {platform of Main: host-cluster}
    findings: [workgroup-cluster-possible of Main]
    absent_conflicts:
      - workgroup-cluster-for-machines-2025 with workgroup-cluster-since-2016 of Main

- name: Hosts that share a SAN are clustered beneath a DAG or an availability group too, and at the site that keeps the copies.
  covers: [shared-storage-is-clustered, layers-combine]
  design: |
    sites:
      - {name: Mail, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Data, host_release: 2019, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Asked, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: standalone}}
      - {name: Bare, host_release: 2025, host_count: 3}
      - {name: Copies, role: dr, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: DAG, site: Mail, product: exchange, deployment: dag, instances: 3}
      - {name: AG, site: Data, product: sql-server, deployment: ag, instances: 2}
      - {name: DAG2, site: Asked, product: exchange, deployment: dag, instances: 3}
      - {name: DAG3, site: Bare, product: exchange, deployment: dag, instances: 3}
  expect:
    decisions:
      platform of Mail: host-cluster
      guest_layer of DAG: application
      platform of Data: host-cluster
      platform of Asked: standalone
      platform of Bare: standalone
      platform of Copies: host-cluster
    findings: [layers-combine of DAG, layers-combine of AG]

- name: Hosts are presumed to be a cluster only if both they and their SAN exist, or if they have a witness.
  covers: [shared-storage-is-clustered]
  design: |
    sites:
      - {name: Witness, standing: yes, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, existing: {servers: no}, wishes: {witness: disk}}
      - {name: NewHosts, standing: yes, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, existing: {servers: no}}
      - {name: NewArray, standing: yes, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}, existing: {storage: no}}
      - {name: One, standing: yes, host_release: 2022, host_count: 1, shared_storage: {fc-san: yes}}
      - {name: Asked, standing: yes, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, wishes: {platform: standalone}}
    workloads:
      - {name: A, site: Witness, product: other, survive: {host: no}}
      - {name: B, site: NewHosts, product: other, survive: {host: no}}
      - {name: C, site: NewArray, product: other, survive: {host: no}}
      - {name: D, site: One, product: other, survive: {host: no}}
      - {name: E, site: Asked, product: other, survive: {host: no}}
  expect:
    decisions:
      platform of Witness: host-cluster
      platform of NewHosts: standalone
      platform of NewArray: standalone
      platform of One: standalone
      platform of Asked: standalone

- name: Declining a guest cluster calls for a host cluster only if the system must survive a host failure and does not replicate itself.
  covers: [host-cluster-fails-over-guests]
  design: |
    sites:
      - {name: Needed, host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}}
      - {name: NoTarget, host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}}
      - {name: Replicating, host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}}
      - {name: Single, host_release: 2022, host_count: 1, shared_storage: {iscsi: yes}}
    workloads:
      - {name: A, site: Needed, product: file-server, survive: {host: yes}, wishes: {guest_layer: nothing}}
      - {name: B, site: NoTarget, product: file-server, survive: {host: no}, wishes: {guest_layer: nothing}}
      - {name: C, site: Replicating, product: ad-domain-controller, deployment: multi-master, instances: 2, survive: {host: yes}, wishes: {guest_layer: nothing, host_layer: nothing}}
      - {name: D, site: Single, product: file-server, survive: {host: no}, wishes: {guest_layer: nothing}}
  expect:
    decisions:
      platform of Needed: host-cluster
      platform of NoTarget: standalone
      platform of Replicating: standalone
      platform of Single: standalone
