# Farms of Network Load Balancing: what they ask of machines and networks, and what stands in the way.
- name: A farm whose machines take their addresses from DHCP cannot use NLB and stands behind another load balancer.
  covers: [nlb-takes-static-addresses]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, farm: {addresses: dhcp}}
  expect:
    decisions:
      platform of Main: host-cluster
      pair of WEB: load-balancer+restart-and-live-migration
    verdicts: {guest-nlb of guest_layer of WEB: not-supported}

- name: A web farm wished for over two subnets is no NLB farm, whatever the release.
  covers: [nlb-in-one-subnet]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 2}
    workloads:
      - name: WEB
        site: Main
        product: other
        stateful: no
        farm: {addresses: several-subnets}
        wishes: {guest_layer: guest-nlb}
  expect:
    decisions: {platform of Main: standalone, guest_layer of WEB: load-balancer}
    verdicts: {guest-nlb of guest_layer of WEB: not-supported}

- name: Machines that are nodes of a guest cluster already cannot balance their load by NLB as well.
  covers: [nlb-not-on-cluster-nodes]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - name: PORTAL
        site: Main
        product: other
        stateful: no
        farm: {clustered: yes}
        wishes: {guest_layer: guest-nlb}
  expect:
    decisions: {pair of PORTAL: load-balancer+restart-and-live-migration}
    verdicts: {guest-nlb of guest_layer of PORTAL: not-supported}

- name: One farm cannot have half of its machines in unicast and half in multicast mode.
  covers: [nlb-one-operation-mode]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, farm: {mode: mixed}}
  expect:
    verdicts: {guest-nlb of guest_layer of WEB: not-supported}
    absent_tasks: [allow-mac-address-spoofing of WEB, enter-farm-in-switches of WEB]

- name: A farm of 2008 R2 in unicast mode on two hosts by themselves needs MAC address spoofing and no shared storage.
  covers:
    - nlb-unicast-needs-spoofing
    - nlb-with-two-adapters-forwards
    - nlb-unicast-floods-switches
    - nlb-hosts-run-their-own-copies
    - nlb-affinity-ties-clients
    - nlb-affinity-is-set-by-port-rule
    - nlb-watches-no-applications
    - nlb-member-is-stopped
  design: |
    sites:
      - {name: Main, host_release: 2008R2, host_count: 2}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
  expect:
    decisions: {platform of Main: standalone, guest_layer of WEB: guest-nlb}
    verdicts: {guest-nlb of guest_layer of WEB: recommended}
    tasks:
      - allow-mac-address-spoofing of WEB
      - keep-farm-alike of WEB
      - take-failed-member-out of WEB
      - place-machines-by-hand of WEB
    absent_tasks: [enter-farm-in-switches of WEB, check-igmp-snooping of WEB, move-farm-one-by-one of WEB]
    absent_findings:
      - look-for-another-load-balancer of WEB
      - nlb-does-not-see-the-service of WEB
      - farm-too-large-for-nlb of WEB
      - farm-over-two-places of WEB

- name: In multicast mode it is routers and switches that must be told of the farm, on every port to a host.
  covers: [nlb-multicast-needs-static-entries]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, farm: {mode: multicast}}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    tasks: [enter-farm-in-switches of WEB]
    absent_tasks: [allow-mac-address-spoofing of WEB, check-igmp-snooping of WEB]

- name: IGMP multicast spares the static entries where the switches can snoop.
  covers: [nlb-igmp-needs-snooping]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, farm: {mode: igmp-multicast}}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    tasks: [check-igmp-snooping of WEB]
    absent_tasks: [allow-mac-address-spoofing of WEB, enter-farm-in-switches of WEB]

- name: A farm of 33 machines is one more than an NLB cluster takes.
  covers: [nlb-hosts-at-most]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, instances: 33}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    findings: [farm-too-large-for-nlb of WEB]
    severities: {farm-too-large-for-nlb of WEB: warning}

- name: A farm of 32 machines is the largest that an NLB cluster takes.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, instances: 32}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    absent_findings: [farm-too-large-for-nlb of WEB]

- name: A hung web server that still answers on the network goes on receiving its share of the requests.
  covers: [nlb-watches-no-applications]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 3, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, survive: {service: yes}}
  expect:
    decisions: {guest_layer of WEB: guest-nlb}
    findings: [nlb-does-not-see-the-service of WEB]
    severities: {nlb-does-not-see-the-service of WEB: warning}
    tasks: [take-failed-member-out of WEB, set-up-service-monitoring of WEB]

- name: A farm on a cluster over two machine rooms needs one subnet in both.
  covers: [nlb-in-one-subnet]
  design: |
    sites:
      - name: Metro
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: up-to-5}
    workloads:
      - {name: WEB, site: Metro, product: other, stateful: no}
      - {name: DB, site: Metro, product: other}
  expect:
    decisions: {platform of Metro: host-cluster, guest_layer of WEB: guest-nlb}
    findings: [farm-over-two-places of WEB]
    severities: {farm-over-two-places of WEB: warning}

- name: On a host cluster of 2012 R2 the machines of a farm are moved one after the other.
  covers: [nlb-members-moved-together]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
      - {name: PRINT, site: Main, product: print-server}
  expect:
    decisions: {pair of WEB: guest-nlb+restart-and-live-migration}
    tasks: [move-farm-one-by-one of WEB, set-anti-affinity of WEB]
    absent_findings: [farm-over-two-places of WEB]

- name: Nothing was reported of live migration and NLB from 2016 on.
  covers: [guest-nlb-balances-stateless]
  design: |
    sites:
      - {name: Main, host_release: 2016, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no}
      - {name: PRINT, site: Main, product: print-server}
  expect:
    decisions: {pair of WEB: guest-nlb+restart-and-live-migration}
    absent_tasks: [move-farm-one-by-one of WEB]

- name: While nobody knows how the machines get their addresses, it stays open whether NLB will do.
  covers: [nlb-takes-static-addresses, nlb-in-one-subnet]
  design: |
    sites:
      - {name: Main, host_release: 2019, host_count: 2}
    workloads:
      - {name: WEB, site: Main, product: other, stateful: no, farm: {addresses: unknown}}
  expect:
    verdicts: {guest-nlb of guest_layer of WEB: not-supported..recommended}
    open_questions: [farm.addresses of WEB]
