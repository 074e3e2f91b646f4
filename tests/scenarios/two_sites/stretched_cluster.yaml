# A host cluster in two places: what it survives, and by which replication of its storage.
- name: Two machine rooms with a SAN in each, joined by Storage Replica, survive the loss of one without losing data.
  covers:
    - stretched-cluster-survives-a-place
    - one-place-of-two-is-survived
    - storage-replica-between-shared-disks
    - validation-reports-asymmetric-storage
    - places-are-sites-of-the-cluster
    - addresses-in-both-places
    - lost-place-is-noticed-in-20-seconds
    - moving-the-volume-turns-the-replication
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
      - {name: ERP, site: Metro, product: other, survive: {site: yes}, disaster: {loss: 0, outage: 30 min}}
  expect:
    decisions: {platform of Metro: host-cluster, second_copy of ERP: stretched-cluster}
    verdicts:
      stretched-cluster of second_copy of ERP: recommended
      nothing of second_copy of ERP: insufficient
      hyper-v-replica of second_copy of ERP: insufficient
    findings: [one-place-of-two of ERP, validation-of-asymmetric-storage of Metro, lost-place-is-noticed-later of Metro]
    severities:
      one-place-of-two of ERP: warning
      validation-of-asymmetric-storage of Metro: info
      lost-place-is-noticed-later of Metro: info
    tasks:
      - move-volumes-with-their-machines of Metro
      - set-up-storage-replica of Metro
      - define-places-as-sites of Metro
      - plan-addresses-in-both-places of Metro
    absent_tasks: [ask-the-storage-vendor of Metro, keep-to-one-volume of Metro, define-rooms-as-racks of Metro]
    absent_findings: [storage-in-one-place of Metro, one-host-in-a-place of Metro, replication-is-asynchronous of Metro]

- name: Three hosts in two buildings leave one with the majority, whose loss stops the cluster; four can be divided evenly.
  covers: [votes-over-two-places]
  design: |
    sites:
      - name: Three
        host_release: 2022
        host_count: 3
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array}
      - name: Four
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array}
    workloads:
      - {name: MES, site: Three, product: other}
      - {name: ERP, site: Four, product: other}
  expect:
    decisions: {platform of Three: host-cluster, platform of Four: host-cluster}
    findings: [more-hosts-in-one-place of Three]
    severities: {more-hosts-in-one-place of Three: warning}
    absent_findings: [more-hosts-in-one-place of Four]

- name: Storage Replica without a word on the edition is taken for a plan with the Datacenter edition; Standard, once said, turns it down.
  covers: [storage-replica-2016-datacenter]
  design: |
    sites:
      - name: Planned
        host_release: 2016
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: up-to-5}
      - name: Cheap
        host_release: 2016
        host_edition: standard
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: up-to-5}
    workloads:
      - {name: ERP, site: Planned, product: other, survive: {site: yes}}
      - {name: OLD, site: Cheap, product: other, survive: {site: yes}}
  expect:
    decisions: {second_copy of ERP: stretched-cluster, second_copy of OLD: none}
    verdicts:
      stretched-cluster of second_copy of ERP: recommended
      stretched-cluster of second_copy of OLD: not-supported

- name: Hosts in two buildings that share the SAN of one building lose everything with that building.
  covers: [storage-stands-in-both-places, two-hosts-in-each-place]
  design: |
    sites:
      - name: Buildings
        host_release: 2022
        host_count: 2
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
    workloads:
      - name: ERP
        site: Buildings
        product: other
        survive: {site: yes}
        wishes: {second_copy: stretched-cluster}
  expect:
    decisions: {platform of Buildings: host-cluster, second_copy of ERP: none}
    verdicts: {stretched-cluster of second_copy of ERP: insufficient}
    findings: [storage-in-one-place of Buildings, one-host-in-a-place of Buildings]
    severities:
      storage-in-one-place of Buildings: warning
      one-host-in-a-place of Buildings: info
    absent_tasks: [set-up-storage-replica of Buildings, ask-the-storage-vendor of Buildings]

- name: Where nothing has to survive the loss of a place, a cluster in two places is judged all the same.
  covers: [storage-stands-in-both-places]
  design: |
    sites:
      - name: Rooms
        host_release: 2025
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
    workloads:
      - {name: APP, site: Rooms, product: other}
  expect:
    decisions: {second_copy of APP: nothing}
    findings: [storage-in-one-place of Rooms]
    absent_findings: [one-place-of-two of APP]

- name: Hosts in one place are no stretched cluster, nor are hosts without a cluster.
  covers: [stretched-cluster-survives-a-place]
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
      - {name: Lab, host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}, witness: {two_places: yes}}
    workloads:
      - {name: ERP, site: Main, product: other, survive: {site: yes}}
      - {name: TRY, site: Lab, product: other, survive: {host: no, site: yes}}
  expect:
    decisions: {platform of Lab: standalone}
    verdicts:
      stretched-cluster of second_copy of ERP: not-applicable
      stretched-cluster of second_copy of TRY: not-applicable
    absent_findings: [storage-in-one-place of Lab]

- name: Windows Server 2012 R2 has no Storage Replica, so the plan to stretch a cluster by it cannot stand.
  covers: [storage-replica-from-2016]
  design: |
    sites:
      - name: Old
        host_release: 2012R2
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: up-to-1}
        host_edition: datacenter
    workloads:
      - {name: ERP, site: Old, product: other, survive: {site: yes}}
  expect:
    decisions: {platform of Old: host-cluster, second_copy of ERP: none}
    verdicts: {stretched-cluster of second_copy of ERP: not-supported}
    findings: [storage-replica-missing of Old]
    severities: {storage-replica-missing of Old: critical}
    absent_findings: [storage-in-one-place of Old]
    absent_tasks: [define-places-as-sites of Old]

- name: Windows Server 2012 R2 is stretched by the storage system, and its vendor has to stand for it.
  covers: [array-replication-is-the-vendors, stretched-cluster-survives-a-place]
  design: |
    sites:
      - name: Old
        host_release: 2012R2
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array}
    workloads:
      - {name: ERP, site: Old, product: other, survive: {site: yes}, disaster: {loss: 0}}
  expect:
    decisions: {second_copy of ERP: stretched-cluster}
    verdicts: {stretched-cluster of second_copy of ERP: recommended}
    tasks: [ask-the-storage-vendor of Old, plan-addresses-in-both-places of Old]
    absent_tasks: [set-up-storage-replica of Old, define-places-as-sites of Old]
    absent_findings: [storage-replica-missing of Old]

- name: Storage Replica of Windows Server 2016 is not for the Standard edition.
  covers: [storage-replica-2016-datacenter]
  design: |
    sites:
      - name: Cheap
        host_release: 2016
        host_edition: standard
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, replicated_tb: 1}
      - name: Full
        host_release: 2016
        host_edition: datacenter
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, replicated_tb: 20}
    workloads:
      - {name: ERP, site: Cheap, product: other, survive: {site: yes}}
      - {name: CRM, site: Full, product: other, survive: {site: yes}}
  expect:
    decisions: {second_copy of ERP: none, second_copy of CRM: stretched-cluster}
    verdicts:
      stretched-cluster of second_copy of ERP: not-supported
      stretched-cluster of second_copy of CRM: recommended
    findings: [storage-replica-needs-datacenter of Cheap]
    severities: {storage-replica-needs-datacenter of Cheap: critical}
    absent_findings: [storage-replica-too-small of Cheap, storage-replica-too-small of Full]
    absent_tasks: [keep-to-one-volume of Cheap]

- name: From 2019 on the Standard edition replicates 2 TB and not 3, and not as much as needed.
  covers: [storage-replica-standard-from-2019]
  design: |
    sites:
      - name: Small
        host_release: 2019
        host_edition: standard
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, replicated_tb: 2}
      - name: Large
        host_release: 2025
        host_edition: standard
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, replicated_tb: 3}
      - name: Unsaid
        host_release: 2022
        host_edition: standard
        host_count: 4
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica}
    workloads:
      - {name: ERP, site: Small, product: other, survive: {site: yes}}
      - {name: CRM, site: Large, product: other, survive: {site: yes}}
      - {name: WEB, site: Unsaid, product: other, survive: {site: yes}}
  expect:
    decisions:
      second_copy of ERP: stretched-cluster
      second_copy of CRM: none
      second_copy of WEB: none
    verdicts:
      stretched-cluster of second_copy of CRM: not-supported
      stretched-cluster of second_copy of WEB: not-supported
    tasks: [keep-to-one-volume of Small]
    findings: [storage-replica-too-small of Large, storage-replica-too-small of Unsaid]
    severities:
      storage-replica-too-small of Large: critical
      storage-replica-too-small of Unsaid: warning
    absent_findings: [storage-replica-too-small of Small]

- name: Places more than 5 ms apart cannot be kept in step by Storage Replica, only followed with a delay.
  covers: [storage-replica-needs-5-ms, asynchronous-replication-loses-writes]
  design: |
    sites:
      - name: Far
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: more}
      - name: Behind
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica-asynchronous, round_trip: more}
    workloads:
      - {name: ERP, site: Far, product: other, survive: {site: yes}, disaster: {loss: 1 min}}
      - {name: CRM, site: Behind, product: other, survive: {site: yes}, disaster: {loss: 1 min}}
  expect:
    decisions: {second_copy of ERP: none, second_copy of CRM: stretched-cluster}
    verdicts:
      stretched-cluster of second_copy of ERP: not-supported
      stretched-cluster of second_copy of CRM: discouraged
    findings: [places-too-far-apart of Far, replication-is-asynchronous of Behind]
    severities:
      places-too-far-apart of Far: critical
      replication-is-asynchronous of Behind: warning
    absent_findings: [places-too-far-apart of Behind]

- name: Asynchronous replication never meets a tolerated loss of nothing, by Storage Replica or by the storage system.
  covers: [asynchronous-replication-loses-writes]
  design: |
    sites:
      - name: Windows
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica-asynchronous}
      - name: Array
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array-asynchronous}
    workloads:
      - {name: ERP, site: Windows, product: other, survive: {site: yes}, disaster: {loss: 0}}
      - {name: CRM, site: Array, product: other, survive: {site: yes}, disaster: {loss: 0}}
  expect:
    decisions: {second_copy of ERP: none, second_copy of CRM: none}
    verdicts:
      stretched-cluster of second_copy of ERP: insufficient
      stretched-cluster of second_copy of CRM: insufficient
    findings: [replication-is-asynchronous of Windows, replication-is-asynchronous of Array]

- name: Machines of a lost place start anew in the other, which takes minutes and never no time.
  covers:
    - host-cluster-restarts-machines
    - host-cluster-restart-takes-minutes
    - isolated-node-keeps-its-machines
    - resiliency-period-can-be-shortened
  design: |
    sites:
      - name: Metro
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
        places: {replication: array}
    workloads:
      - {name: ERP, site: Metro, product: other, survive: {site: yes}, disaster: {outage: 0}}
      - {name: CRM, site: Metro, product: other, survive: {site: yes}, disaster: {outage: 1 min}}
      - {name: WEB, site: Metro, product: other, survive: {site: yes}, disaster: {outage: 1 h}}
  expect:
    verdicts:
      stretched-cluster of second_copy of ERP: insufficient
      stretched-cluster of second_copy of CRM: discouraged
      stretched-cluster of second_copy of WEB: recommended
    decisions: {second_copy of CRM: stretched-cluster}
    tasks: [shorten-resiliency-period of CRM]
    absent_tasks: [shorten-resiliency-period of WEB]

- name: Workgroup hosts of 2025 form a cluster, and Storage Replica does not work between them.
  covers: [storage-replica-needs-a-domain]
  design: |
    sites:
      - name: Edge
        host_release: 2025
        host_edition: datacenter
        host_count: 4
        host_trust: workgroup
        shared_storage: {iscsi: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica}
    workloads:
      - {name: ERP, site: Edge, product: other, survive: {site: yes}}
  expect:
    decisions: {platform of Edge: host-cluster}
    verdicts: {stretched-cluster of second_copy of ERP: not-supported}
    findings: [storage-replica-without-a-domain of Edge]
    severities: {storage-replica-without-a-domain of Edge: critical}

- name: A Scale-Out File Server stretched by Storage Replica is possible and not recommended.
  covers: [file-server-in-a-stretched-cluster]
  design: |
    sites:
      - name: Shares
        host_release: 2022
        host_edition: datacenter
        host_count: 4
        shared_storage: {smb3: yes}
        witness: {two_places: yes}
        places: {replication: storage-replica, round_trip: up-to-1}
    workloads:
      - {name: ERP, site: Shares, product: other, survive: {site: yes}}
  expect:
    decisions: {second_copy of ERP: stretched-cluster}
    verdicts: {stretched-cluster of second_copy of ERP: discouraged}
    findings: [file-server-over-two-places of Shares]
    severities: {file-server-over-two-places of Shares: warning}
    absent_tasks: [set-up-storage-replica of Shares]

- name: Domain controllers that copy their data themselves are spread over both places, and need no other site.
  covers: [own-copies-in-both-places]
  design: |
    sites:
      - name: Metro
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: yes}
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: AD, site: Metro, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}}
      - {name: AD2, site: Main, product: ad-domain-controller, deployment: multi-master, survive: {site: yes}}
  expect:
    decisions: {second_copy of AD: application, second_copy of AD2: nothing}
    verdicts: {application of second_copy of AD2: insufficient}
    tasks: [keep-copies-apart of AD]
    absent_tasks: [keep-copies-apart of AD2]

- name: While it is not known whether the hosts stand in two places, so is what the cluster survives.
  covers: [stretched-cluster-survives-a-place]
  design: |
    sites:
      - name: Metro
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        witness: {two_places: unknown}
        places: {replication: array}
    workloads:
      - {name: ERP, site: Metro, product: other, survive: {site: yes}}
  expect:
    verdicts: {stretched-cluster of second_copy of ERP: not-applicable..recommended}
    open_questions: [witness.two_places of Metro]
- name: A cluster in two rooms does not stand in for a copy at a named site.
  covers: [site-loss-needs-a-copy-elsewhere]
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}, witness: {two_places: yes, azure: yes}, places: {replication: array}}
      - {name: Far, host_release: 2025, host_count: 1, role: dr}
    workloads:
      - {name: APP, site: Main, product: other, survive: {site: yes}, second_copy: {site: Far}}
  expect:
    verdicts: {stretched-cluster of second_copy of APP: insufficient}
