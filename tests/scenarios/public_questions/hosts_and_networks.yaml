# What people who do this job asked in public, with the credible answer, in our own words; the newest first.
# `told` lists what has to stand on the first screen or in the report's summary: tests/knowledge/topics/test_public_questions.py.
- name: Servers of 2022 are to be managed in the virtualization mode of Windows Admin Center.
  asked: 2026-08-28
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/409
  question: >-
    We leave VMware, and our cluster runs Windows Server 2022. Which state must it have before the virtualization mode of
    Windows Admin Center takes it?
  answer: >-
    Windows Server 2022 is taken from the cumulative update of March 2026 on, in the Standard and Datacenter edition. Each
    host belongs to the domain of the gateway.
  held_against: https://learn.microsoft.com/en-us/windows-server/manage/windows-admin-center/add-virtualization-mode-resources
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 3
        shared_storage: {fc-san: yes}
        virtualization_mode: yes
        vsphere: {leaving: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  told: [finding virtualization-mode-2022 of Main]

- name: Hosts with a Fibre Channel SAN ask for no adapter of their own for storage.
  asked: 2026-08-25
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/408
  question: >-
    Our hosts have adapters for management, others for the virtual machines, and Fibre Channel for storage. Must we give an
    Ethernet adapter to storage as well?
  answer: >-
    No. Storage on an external SAN needs no Ethernet network of its own. Management and the virtual machines need theirs.
  held_against: https://learn.microsoft.com/en-us/windows-server/manage/windows-admin-center/add-virtualization-mode-resources
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_edition: datacenter
        host_count: 3
        shared_storage: {fc-san: yes}
        networks:
          management: {plan: own-network}
          guest-service: {plan: own-network}
    workloads:
      - {name: APP, site: Main, product: other}
  told:
    - network management of Main
    - network guest-service of Main
    - no-network iscsi-host of Main

- name: A third machine starts the move between two hosts without a cluster.
  asked: 2026-08-18
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/405
  question: >-
    Two hosts of 2025 in one domain, without a cluster. A machine moves when the command runs on the source host, and is
    refused when it comes from our management server. Delegation is set to Kerberos only. What is missing?
  answer: >-
    Live migration that is started elsewhere needs constrained delegation between the hosts, with any authentication
    protocol rather than Kerberos only. CredSSP is no way out on 2025, where Credential Guard is on by default.
  held_against: https://learn.microsoft.com/en-us/windows-server/virtualization/hyper-v/deploy/set-up-hosts-for-live-migration-without-failover-clustering
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2}
    workloads:
      - {name: APP, site: Main, product: other, survive: {host: no}}
  told: [finding moves-need-delegation of Main]

- name: A cluster on teamed switches that were made by hand is to join the virtualization mode.
  asked: 2026-07-07
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/387
  question: >-
    Our hosts are clustered, with Switch Embedded Teaming set up by hand. Can they join the virtualization mode of Windows
    Admin Center as they are?
  answer: >-
    No. For the hosts of a cluster it asks for networks that Network ATC has set up, for management and for the machines.
    There is no supported way round it.
  held_against: https://learn.microsoft.com/en-us/windows-server/manage/windows-admin-center/add-virtualization-mode-resources
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_count: 2
        standing: yes
        shared_storage: {fc-san: yes}
        virtualization_mode: yes
        vsphere: {leaving: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  told: [finding virtualization-mode-needs-network-atc of Main]

- name: Hosts without a desktop are to be managed in the virtualization mode.
  asked: 2026-06-22
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/383
  question: Does the virtualization mode of Windows Admin Center take hosts that were installed as Server Core?
  answer: >-
    Yes, says the team that makes it. The page asks for the Standard or Datacenter edition of 2025 (or an updated 2022) and
    one domain, not for a desktop.
  held_against: https://learn.microsoft.com/en-us/windows-server/manage/windows-admin-center/add-virtualization-mode-resources
  design: |
    sites:
      - name: Main
        host_release: 2025
        host_edition: datacenter
        host_count: 2
        shared_storage: {fc-san: yes}
        virtualization_mode: yes
    workloads:
      - {name: APP, site: Main, product: other}
  told: [finding virtualization-mode-conditions of Main]

- name: A cluster on Fibre Channel still needs a network between its nodes.
  asked: 2026-06-18
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/380
  question: All storage of our cluster comes over Fibre Channel. Do the nodes need a network among themselves at all?
  answer: >-
    Yes, and a redundant one: the nodes tell each other changes of the shared volumes over SMB, and take that way for the
    data too when a path to the SAN is lost.
  held_against: https://learn.microsoft.com/en-us/windows-server/failover-clustering/failover-cluster-csvs
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  told: [network csv of Main]

- name: The first of two nodes is shut down, and the whole cluster stops.
  asked: 2026-05-27
  at: https://jpwinsup.github.io/blog/2026/05/27/FailoverClustering/ANodeShutdownCausesQuorumLoss/
  question: >-
    Two nodes of Windows Server 2025 with a witness. When the node that owns the core resources is shut down, the cluster
    service of the other one may stop as well. What helps?
  answer: Install the update of May 2026 (KB5087539), and pause and drain a node before it is shut down.
  held_against: https://jpwinsup.github.io/blog/2026/05/27/FailoverClustering/ANodeShutdownCausesQuorumLoss/
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 2, shared_storage: {fc-san: yes}}
    workloads:
      - {name: APP, site: Main, product: other}
  told: [finding two-nodes-shut-down of Main]

- name: Live migration falls back to the management network.
  asked: 2026-05-17
  at: https://cldlbs.com/blog/live-migration-wrong-network.html
  question: >-
    Machines move over the management network, slowly and without a message. How are the networks of a cluster to be
    planned so that this does not happen?
  answer: >-
    Live migration gets a network of its own that the cluster may use, it is chosen in the cluster's settings, and
    management and storage are left out there.
  held_against: https://learn.microsoft.com/en-us/windows-server/failover-clustering/failover-cluster-csvs
  design: |
    sites:
      - {name: Main, host_release: 2022, host_count: 4, shared_storage: {iscsi: yes}}
    workloads:
      - {name: APP, site: Main, product: other, survive: {maintenance: yes}}
  told: [network live-migration of Main]

- name: Heartbeats and live migration share one slow adapter.
  asked: 2026-05
  at: https://cldlbs.com/findings.html
  question: >-
    Every node has one adapter of 1 Gbps for the traffic between the nodes; live migration runs over it too. Is that good
    enough?
  answer: >-
    No. Live migration takes all that such a line has, and heartbeats are lost. It belongs on a network of its own with 10
    Gbps or more, or on a shared switch with a reserved share for the cluster.
  held_against: https://learn.microsoft.com/en-us/azure/azure-local/concepts/host-network-requirements
  design: |
    sites:
      - name: Main
        host_release: 2022
        host_count: 4
        shared_storage: {fc-san: yes}
        adapters_speed: below-10
        networks:
          csv: {plan: own-network, redundancy: single-nic}
          live-migration: {plan: nothing}
    workloads:
      - {name: APP, site: Main, product: other, survive: {maintenance: yes}}
  told: [finding wish-discouraged of Main]

- name: The nodes of a cluster have different network adapters.
  asked: 2026-04-21
  at: https://github.com/microsoft/Windows-Admin-Center-Ideas-and-Feedback/issues/343
  question: >-
    Our clusters of 2025 consist of different server models with different network adapters, set up by scripts with Switch
    Embedded Teaming. Can Network ATC take over?
  answer: >-
    No. Network ATC asks for the same adapters on every node. Such a cluster keeps its scripts, and the virtualization mode
    of Windows Admin Center does not take it.
  held_against: https://learn.microsoft.com/en-us/windows-server/networking/network-atc/network-atc
  design: |
    sites:
      - {name: Main, host_release: 2025, host_count: 4, standing: yes, shared_storage: {fc-san: yes}, virtualization_mode: yes}
    workloads:
      - {name: APP, site: Main, product: other}
  told: [finding virtualization-mode-needs-network-atc of Main]
