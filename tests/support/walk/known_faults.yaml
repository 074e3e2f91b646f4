# Faults of the advisor that the walk shows, by design and property. The walk fails if one of these
# properties holds again, so delete its line with the fix.

health-check-2022:
  the_stated_effect_is_the_real_one: >-
    A second recovery host is said to remove the risk of a single one, although one host then
    lacks the memory for the replicas.
exchange-replica:
  finished_work_leaves_the_order: A witness at the recovery site stays on the order list.
no-second-site:
  finished_work_leaves_the_order: Backup capacity at the added site stays on the order list.
signing-swaps-the-storage:
  the_words_name_what_is_bought: Doing without the off-site backup does not name the storage that it saves.
two-layers:
  signing_leaves_chapters_2_to_5_unchanged: The recommended option of a row appears only after signing.
open-platform-1:
  deciding_the_proposed_architecture_and_hosts_changes_nothing: >-
    Once the proposed number of hosts is decided, the recovery site gets 36 drives of 3.84 TB
    instead of 24 of 7.68 TB.
