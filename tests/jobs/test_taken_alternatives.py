"""The rationale stays true when the customer takes an alternative instead of our recommendation."""

import random

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.as_found import needless_fixes
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.customer_decisions.minutes.options import options_of
from knowledge.estate.assessment.row_keys import requirement_key
from knowledge.fixes.problems import problems_of
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.option_effects import unsolved_part_sentence
from tests.support.jobs.choosing import about, listed, ordered, ordinary_design, taken
from tests.support.outputs.rationale import chapter, explanations, findings

pytestmark = pytest.mark.slow

STANDALONE = """
schema: 1
as_of: 2027-01-05
sites: [{name: Main, host_release: 2025, wishes: {platform: standalone}}]
workloads:
- {name: Apps, site: Main, product: other, processors: 2, memory: 8, disk_gb: 200,
   tolerated: {outage: 30 min}}
- {name: Files, site: Main, product: file-server, deployment: standalone, processors: 2, memory: 8,
   disk_gb: 200, tolerated: {outage: 30 min}}
"""
NO_METHOD = "We found no method"


def test_the_alternative_to_one_cluster_relaxes_the_target_of_both_systems():
    design = parse(STANDALONE).design
    (decision,) = listed(design, "missed")
    relax = next(choice for choice in decision["choices"] if choice["id"] == "concede")
    assert relax["label"] == "Relax the RTO of Apps and Files from 30 min to 1 h."
    assert assess(taken(design, "missed", "concede")).status == "met"


def test_a_fix_for_one_of_two_systems_names_the_other():
    design = parse(STANDALONE).design
    advice, decision = assess(design).advice, about(design, "missed").decision
    partly = assess(parse(STANDALONE.replace("30 min", "1 h", 1)).design).advice
    assert (
        unsolved_part_sentence(advice, decision, partly, "en")
        == "This does not solve the problem for Files."
    )
    assert not unsolved_part_sentence(advice, decision, decision.best_fix.after, "en")


def test_only_a_target_that_we_advised_to_relax_is_said_to_be_out_of_reach():
    within_reach = taken(parse(STANDALONE).design, "missed", "concede")
    row = findings(report(assess(within_reach)))[0]
    assert "as a cluster" in row["Our recommendation"]
    assert NO_METHOD not in row["Issue"]
    clustered = STANDALONE.replace(", wishes: {platform: standalone}", "")
    beyond_reach = taken(parse(clustered.replace("30 min", "2 min", 1)).design, "missed", "concede")
    assert NO_METHOD in findings(report(assess(beyond_reach)))[0]["Issue"]


@pytest.mark.release
@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(seed, marks=pytest.mark.release) for seed in range(1, 12))]
)
def test_an_alternative_meets_what_our_fix_meets_or_says_otherwise(seed):
    design = ordinary_design(random.Random(seed))
    design = design_with_changes(design, changes_at_site("Main", {"wishes.platform": "standalone"}))
    result = assess(design)
    first = open_decisions(result.advice)[0]
    ours, *others = (choice for choice in options_of(result.advice, first) if choice.fix)
    told = {
        choice["id"]: choice["effect"]
        for choice in result.to_dict()["customer_decisions"][0]["choices"]
    }
    rows = {*map(requirement_key, first.decision.rows)}
    met = rows - problems_of(assess(choose(design, first.id, ours.id)).advice)
    for other in others:
        left = met & problems_of(assess(choose(design, first.id, other.id)).advice)
        assert bool(left) == ("does not solve the problem" in told[other.id])


GUEST_CLUSTER = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Leeds, host_release: 2025, shared_storage: {iscsi: yes, s2d: no}, witness: {azure: yes}}
- {name: York, role: dr, host_release: 2025}
workloads:
- {name: AD, site: Leeds, product: ad-domain-controller, deployment: multi-master, instances: 2,
   processors: 2, memory: 8, disk_gb: 100, disaster: {outage: 4 h, loss: 1 h}}
- {name: Files, site: Leeds, product: file-server, processors: 4, memory: 16, disk_gb: 4000,
   tolerated: {outage: 15 min, loss: 0}, disaster: {outage: 4 h, loss: 15 min},
   second_copy: {site: York}, wishes: {guest_layer: guest-cluster}}
"""


def test_a_chosen_fix_is_not_also_listed_as_the_one_that_was_not_chosen():
    chosen = taken(parse(GUEST_CLUSTER).design, "missed", "cure-2")
    assert findings(report(assess(chosen)))[0]["Decision"].startswith("Instead")
    kept = taken(chosen, "combined-clustering", "two-layers")
    assert findings(report(assess(kept)))[0] == findings(report(assess(chosen)))[0]
    (decision,) = listed(kept, "missed")
    assert len({choice["label"] for choice in decision["choices"]}) == len(decision["choices"])


REUSED_HOSTS = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Main, host_release: 2025, shared_storage: {fc-san: yes}, existing: {servers: yes},
   vsphere: {leaving: yes, hosts: 3, host_memory: 256}, old_hosts: {cores: 96}}
workloads:
- {name: Apps, site: Main, product: other, instances: 32, processors: 2, memory: 16, disk_gb: 100,
   tolerated: {outage: 1 h}}
"""


def test_the_issue_stays_when_a_host_is_added_to_a_number_that_we_had_proposed():
    design = parse(REUSED_HOSTS).design
    was, now = (
        findings(report(assess(version)))[0]
        for version in (design, taken(design, "missed", "cure-2"))
    )
    assert "512 GB" in was["Issue"]  # 32 VMs of 16 GB
    assert now["Issue"] == was["Issue"]
    assert now["Decision"].startswith("Instead: Increase the number of hosts from 3 to 4.")


ONE_SITE = """
schema: 1
as_of: 2027-01-05
sites: [{name: Main, host_release: 2025}]
workloads:
- {name: Files, site: Main, product: file-server, processors: 2, memory: 8, disk_gb: 200}
- {name: Web, site: Main, product: web-server, processors: 2, memory: 8, disk_gb: 90,
   tolerated: {outage: 5 min}}
"""


def test_a_relaxed_rto_is_given_with_the_one_that_it_replaces():
    design = parse(ONE_SITE).design
    for version in (design, taken(design, "limit-under-restart", "allow-restart")):
        assert "elax the RTO from 5 min to 10 min." in report(assess(version))


SMALL_CLUSTER = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Main, standing: yes, host_release: 2022, host_edition: standard, host_count: 2,
   host_cores: 20, host_installed_memory: 128, volume_gb: 9000, shared_storage: {fc-san: yes}}
workloads:
- {name: Apps, site: Main, product: other, instances: 12, processors: 2, memory: 12, disk_gb: 100,
   tolerated: {outage: 1 h}}
"""


def test_the_order_says_how_many_licences_move_to_an_added_host():
    design = parse(SMALL_CLUSTER).design
    assert "move from the existing hosts" not in report(assess(taken(design, "missed", "cure")))
    larger = taken(design, "missed", "cure-2")
    # Each of two hosts is licensed for all 12 VMs. Each of three has room for 9, or 5 pairs.
    owned, for_one_host = 2 * 20 * 6, 20 * 5
    bought = ordered(larger, "windows-licence", "Main")
    assert bought == 3 * for_one_host - owned
    moved = f"{for_one_host - bought} Windows Server Standard core licences move"
    assert moved in report(assess(larger))
    reassigned = f"{for_one_host - bought} Standard core licences can be reassigned"
    assert reassigned in chapter(report(assess(larger)), "Summary")


def test_the_summary_does_not_call_another_option_our_recommendation():
    design = parse(
        SMALL_CLUSTER.replace("instances: 12", "guest_system: 2012, instances: 12")
    ).design
    _, memory = (row["id"] for row in assess(design).to_dict()["customer_decisions"][:2])
    ours, other = (report(assess(choose(design, memory, key))) for key in ("cure", "cure-2"))
    assert "With recommendations 1 and 2" in ours
    assert "With the changes in No. 1 and 2" in other


def test_a_shortage_of_memory_says_that_it_includes_growth():
    grown = SMALL_CLUSTER.replace("volume_gb: 9000", "growth_percent: 25")
    text = report(assess(parse(grown).design))
    assert f"the VMs need {12 * 12 * 5 // 4} GB" in text
    assert "The need includes 25 % growth." in text
    assert "% growth." not in report(assess(parse(SMALL_CLUSTER).design))


def test_a_missed_target_is_explained_by_the_system_that_all_others_wait_for():
    sites = SMALL_CLUSTER.partition("workloads:")[0].replace("128", "512")
    recovered = "processors: 2, memory: 8, disk_gb: 100, disaster: {outage: 8 h}"
    replicated = (
        f"{recovered}, second_copy: {{site: Far}}, wishes: {{second_copy: hyper-v-replica}}"
    )
    design = parse(f"""{sites}
- {{name: Far, role: dr, standing: yes, host_release: 2022, host_count: 1, host_cores: 20,
   host_installed_memory: 128, volume_gb: 9000}}
workloads:
- {{name: AD, site: Main, product: ad-domain-controller, deployment: multi-master, instances: 2,
   processors: 2, memory: 4, disk_gb: 80, survive: {{site: no}}}}
- {{name: DB, site: Main, product: sql-server, {replicated}}}
- {{name: App, site: Main, product: other, depends_on: [DB], {replicated}}}
""").design
    text = report(assess(design))
    assert "depends on AD, which stays down" in findings(text)[0]["Issue"]
    assert findings(text)[0]["Our recommendation"] == "Add a domain controller at Far."
    assert "depends on DB" not in str(explanations(text))


REPLICAS_WITHOUT_SECOND_SITE = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 3, host_cores: 24,
   host_installed_memory: 256, volume_gb: 9000, shared_storage: {iscsi: yes}, offsite: {azure: no}}
workloads:
- {name: ERP, site: Main, product: other, processors: 4, memory: 32, disk_gb: 200,
   disaster: {outage: 4 h, loss: 1 h}, wishes: {second_copy: hyper-v-replica}}
- {name: Files, site: Main, product: file-server, processors: 4, memory: 16, disk_gb: 900,
   disaster: {outage: 4 h, loss: 1 h}, wishes: {second_copy: hyper-v-replica}}
"""


def test_a_recommendation_to_add_a_site_names_all_replicas_but_not_the_site():
    result = assess(parse(REPLICAS_WITHOUT_SECOND_SITE).design)
    assert (
        "Replicate ERP and Files to the new site."
        in findings(report(result))[0]["Our recommendation"]
    )
    first_row = next(line for line in report(result, "ja").splitlines() if line.startswith("| 1 |"))
    assert "Recovery site" not in first_row


TWO_ROOMS = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Depot, standing: yes, host_release: 2022, host_count: 3, host_cores: 24, volume_gb: 12000,
   host_installed_memory: 128, shared_storage: {iscsi: yes}, witness: {two_places: yes}}
workloads:
- {name: DB, site: Depot, product: sql-server, deployment: ag, processors: 8, memory: 64,
   disk_gb: 900, survive: {site: yes}}
- {name: Apps, site: Depot, product: other, instances: 13, processors: 2, memory: 16, disk_gb: 100,
   survive: {site: yes}}
"""


def test_memory_is_sized_for_the_host_that_a_later_change_adds():
    design = parse(TWO_ROOMS).design
    # Two hosts are left in a room, and hold 2 x 64 + 13 x 16 = 336 GB with room for the largest VM.
    assert "number of hosts at Depot from 3 to 4" in report(assess(design))
    assert "from 128 to 256 GB" in report(assess(design))
    assert not [*needless_fixes(assess(design_with_plan(assess(design).advice)).advice)]


def test_memory_for_vms_that_can_then_be_kept_apart_is_not_called_too_much_once_agreed():
    text = TWO_ROOMS.replace("900, survive: {site: yes}", "900, instances: 2")
    text = text.replace("workloads:", "- {name: Colo, role: dr, host_release: 2022}\nworkloads:")
    design = parse(text.replace("survive: {site: yes}", "tolerated: {outage: 1 h}")).design
    row = findings(report(assess(taken(design, "missed", "cure"))))[0]
    assert "from 128 to 512 GB" in row["Our recommendation"]  # one host holds 336 GB and a margin
    assert row["Decision"] == "Agreed, not yet done"


def test_a_disk_witness_is_said_to_need_no_purchase():
    text = SMALL_CLUSTER.replace("volume_gb: 9000", "volume_gb: 9000, wishes: {witness: nothing}")
    decisions = assess(parse(text).design).to_dict()["customer_decisions"]
    choices = [choice for decision in decisions for choice in decision["choices"]]
    (effect,) = (choice["effect"] for choice in choices if "disk witness" in choice["label"])
    assert effect.endswith("nothing to buy, as the witness is only configured.")
    assert not any("Nothing to order" in choice["effect"] for choice in choices)
