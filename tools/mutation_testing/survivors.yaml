# Why no scenario can catch these mutants, by their ids. Whoever adds one here has looked for a scenario first.
"verdict flipped: deployment_settles_on_guest_cluster_not_guest_nlb: not-applicable to not-supported":
  "What a deployment settles on a guest cluster keeps state, so that NLB is not applicable by another rule as well, and the worse level is the verdict."
"verdict flipped: full_volume_stops_machines: info to warning":
  "Younger records decide against this one on every release, so that the finding is told to nobody."
"range shifted: dc-replica-supported: guest >=2012 to >=2008R2":
  "Of domain controllers on 2008 R2 the row of the older guests stands first in the table and decides, and it says not supported; the record that Replica is under verification loses to it in any case."
"verdict flipped: workgroup_cluster_has_no_live_migration_before_2025: not-supported to not-applicable":
  "Before 2025 machines on a workgroup cluster are not supported, so there is no host cluster and the option is not applicable by another rule."
"certainty changed: combined-clustering-recommended: stated to implied":
  "A house rule, which always has a value, decides the record's only conflict; the certainty changes the wording alone."
"certainty changed: replica-interval-2012: stated to implied":
  "The record that it conflicts with is about other releases, so the two are never weighed."
"range shifted: csv-is-the-premise: host >=2008R2 to >=2008":
  "No host is older than 2008 R2."
"range shifted: skype-no-pool-of-two: deployment lost":
  "The only rule that cites the record asks for this deployment itself."
"condition dropped: s2d_is_set_up_on_one_switch: host_cluster_chosen":
  "The rule also asks for S2D as the chosen storage, and none is chosen without a host cluster."
"certainty changed: guest-cluster-iscsi-only: implied to stated":
  "The record that it conflicts with is about other releases, so the two are never weighed."
"certainty changed: dc-replica-under-verification: unconfirmed to judgement":
  "Both records that it conflicts with are stated and outrank it either way; the certainty changes the wording alone."
"table changed: oracle-database any host-cluster supported by oracle-certifies-hyper-v: on hyper-v-replica":
  "No rule reads the row; it is the vendor's statement in the methods table, which tests/knowledge/tables/test_method_support.py checks."
"table changed: dns-server any site-recovery supported by site-recovery-lists-the-product: lost":
  "No rule reads the row; it is the vendor's statement in the methods table, which tests/knowledge/tables/test_method_support.py checks."
"table changed: exchange standalone site-recovery supported by exchange-listed-for-replica: lost":
  "No rule reads the row; it is the vendor's statement in the methods table, which tests/knowledge/tables/test_method_support.py checks."
"range shifted: vendor-pair-may-move-a-mac-address: deployment lost":
  "The only rule that cites the record asks for that deployment itself."
"option swapped: luns_of_fc_san_belong_to_one_cluster: Task fc-san to shared-sas":
  "Wherever this storage is chosen, the rule on initialising LUNs concludes the same task; only one of its citations would be lost."
"condition dropped: rolling_upgrade_takes_4_storage_pool: host_cluster_chosen":
  "The rule also asks for S2D as the chosen storage, and none is chosen without a host cluster."
"record lost: linux-has-no-mirroring":
  "No rule reads the record; the assessment cites it, which tests/knowledge/estate/assessment/test_product_needs.py checks."
"range shifted: linux-has-no-mirroring: deployment lost":
  "No rule reads the record, and the check that cites it asks for this deployment itself."
