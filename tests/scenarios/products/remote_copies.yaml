# Copies at another site beside a group at home.
- name: An availability group of two may ship its logs; a group of one has its partner at the other site.
  covers: [availability-group-can-ship-logs]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: PAIR, site: Main, product: sql-server, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}, wishes: {second_copy: log-shipping}}
      - {name: ONE, site: Main, product: sql-server, deployment: ag, instances: 1, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of PAIR: log-shipping, second_copy of ONE: application}
    verdicts: {log-shipping of second_copy of ONE: not-applicable}
    tasks: [ship-logs-from-every-replica of PAIR, prepare-log-shipping of PAIR]
    absent_tasks: [set-up-group-over-two-sites of PAIR, ship-logs-from-every-replica of ONE]

- name: A DHCP cluster can have a failover partner at another site from 2012 on.
  covers: [dhcp-cluster-is-one-partner]
  design: |
    sites:
      - {name: Main, host_release: 2012R2, host_count: 3, shared_storage: {iscsi: yes}}
      - {name: Sub, role: dr, host_release: 2012R2, host_count: 2}
    workloads:
      - {name: DHCP, site: Main, product: dhcp-server, deployment: clustered, guest_storage: {iscsi: yes}, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: OLD, site: Main, product: dhcp-server, guest_system: 2008R2, deployment: clustered, guest_storage: {iscsi: yes}, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of DHCP: application}
    verdicts: {application of second_copy of OLD: not-applicable}
    tasks: [set-up-dhcp-failover of DHCP, relay-to-both-dhcp-servers of DHCP]

- name: A DAG with one member at its site is warned that every failover crosses the line.
  covers: [dag-may-lose-logs]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: ONE, site: Main, product: exchange, deployment: dag, instances: 1, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: TWO, site: Main, product: exchange, deployment: dag, instances: 2, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    severities: {dag-partner-at-other-site of ONE: warning}
    findings: [dag-partner-at-other-site of ONE]
    absent_findings: [dag-partner-at-other-site of TWO]

- name: A controller with a peer at another site needs no copy, unless its site has a place for one.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Plant, host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}}
      - {name: Branch, host_release: 2022, host_count: 2, offsite: {backup: yes, azure: yes}}
    workloads:
      - {name: DC1, site: Main, product: ad-domain-controller, survive: {site: yes}, second_copy: {site: Plant}}
      - {name: DC2, site: Plant, product: ad-domain-controller, survive: {site: yes}}
      - {name: DC3, site: Branch, product: ad-domain-controller, survive: {site: yes}}
  expect:
    decisions: {second_copy of DC2: nothing}
    verdicts: {nothing of second_copy of DC1: insufficient, nothing of second_copy of DC3: insufficient}

- name: A controller whose neighbour has a partner at another site needs no copy, even with a place for one.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes, azure: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: DC1, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: DC2, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}}
  expect:
    decisions: {second_copy of DC1: application, second_copy of DC2: nothing}

- name: A wish for a backup does not make it a need of a controller whose neighbour has a partner at another site.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}, offsite: {backup: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: DC1, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: DC2, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}, wishes: {second_copy: backup-restore}}
  expect:
    verdicts: {nothing of second_copy of DC1: insufficient, nothing of second_copy of DC2: suitable}

- name: A basic availability group of two has no third replica, so it ships its logs to the other site.
  covers: [sql-standard-has-two-members]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}
      - {name: Sub, role: dr, host_release: 2022, host_count: 2}
    workloads:
      - {name: BASIC, site: Main, product: sql-server, sql_edition: standard, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: ONE, site: Main, product: sql-server, sql_edition: standard, deployment: ag, instances: 1, survive: {site: yes}, second_copy: {site: Sub}}
      - {name: FULL, site: Main, product: sql-server, sql_edition: enterprise, deployment: ag, survive: {site: yes}, second_copy: {site: Sub}}
  expect:
    decisions: {second_copy of BASIC: log-shipping, second_copy of ONE: application, second_copy of FULL: application}
    verdicts: {application of second_copy of BASIC: not-supported}
