"""Property 14: equivalent ways of stating what a site already has give the same, true result."""

import io
import json
import re
from zipfile import ZipFile

import pytest

from documents.handover.files import make_handover_file
from hyperv_ha_advisor import assess, report
from tests.support.jobs import equivalent_inputs as situations
from tests.support.jobs.equivalent_inputs import TODAY, Storage, from_file
from tests.support.long_proofs import thinned_product

HOST_KEYS = ("hosts", "release", "cores_per_host", "installed_memory_gb_per_host", "storage")


def order_text(order):
    return "\n".join(sorted(f"{i['site']}: {i['quantity']} x {i['code']}" for i in order))


class Outcome:
    def __init__(self, design):
        self.design, self.result = design, assess(design, TODAY)
        self.data = self.result.to_dict()
        self.summary = report(self.result).split("\n## 2.")[0]
        self.plan = self.data["plan"] or {}
        self.changes = [change["change"] or "" for change in self.plan.get("changes", [])]
        self.order = order_text(self.data["order"])
        self.order_after_plan = order_text(self.plan.get("order", self.data["order"]))

    def comparable(self):
        decisions = self.data["customer_decisions"]
        return {
            "status": (self.data["status"], self.plan.get("status")),
            "conditions": sorted(condition["kind"] for condition in self.data["conditions"]),
            "changes": self.changes,
            "options": [[c["label"].split(". ")[0] for c in d["choices"]] for d in decisions],
            "orders": (self.order, self.order_after_plan),
            "hosts": [[cluster[key] for key in HOST_KEYS] for cluster in self.data["clusters"]],
            "opening": self.summary.split("## 1. Summary\n\n")[1].split("\n")[0],
            "borrowed": re.findall(r"\w+ hosts? to be borrowed", self.summary),
        }

    def script_values(self):
        archive = ZipFile(io.BytesIO(make_handover_file("build", self.result.advice, "en")))
        (name,) = (name for name in archive.namelist() if name.endswith("values.json"))
        return json.loads(archive.read(name).decode("utf-8-sig"))["Sites"]


def servers_are_ordered_with_a_size(outcome):
    return re.search(r"Main: \d+ x server/.*\d", outcome.order)


def no_server_is_ordered(outcome):
    return " x server" not in outcome.order_after_plan


def missing_memory_is_ordered(outcome):
    return re.search(r" x upgrade/.*memory", outcome.order_after_plan)


def additions_are_ordered(outcome):
    return missing_memory_is_ordered(outcome) or not no_server_is_ordered(outcome)


def hosts_have_their_real_size(outcome):
    return outcome.data["clusters"][0]["installed_memory_gb_per_host"] == 192


def larger_host_is_licensed(outcome):
    return f": {16 + 16 + 32} x windows-licence/datacenter" in outcome.order


def hosts_are_borrowed(outcome):
    return "to be borrowed" in outcome.summary


def no_host_is_borrowed(outcome):
    return not hosts_are_borrowed(outcome)


def step_4_shows_the_servers(outcome):
    things = situations.ownable_things(outcome.design)
    return any(thing.is_owned for thing in things if thing.question in situations.SERVER_QUESTIONS)


def nothing_is_below_the_target_release(outcome):
    items = outcome.plan.get("order", [])
    licences = [item["description"] for item in items if item["kind"] == "windows-licence"]
    return (
        not any(re.search(r"\bto (Windows Server )?20(19|22)", text) for text in outcome.changes)
        and not any(re.search(r"20(19|22)", text) for text in licences)
        and {site["Hardware"]["Release"] for site in outcome.script_values()} == {"2025"}
    )


def new_hosts_are_not_assessed_as_existing(outcome):
    kinds = [condition["kind"] for condition in outcome.data["conditions"]]
    return "networks" not in kinds and not re.search("existing (platform|hosts)", outcome.summary)


def no_figure_is_missing(outcome):
    return "unknown" not in (outcome.data["status"], outcome.plan.get("status"))


def esxi_hosts_get_no_windows_upgrade(outcome):
    return "upgrade/host-release" not in outcome.order_after_plan


KEPT = (no_server_is_ordered, step_4_shows_the_servers)
KEPT_AND_ENLARGED = (*KEPT, missing_memory_is_ordered)
TRUTHS = {
    "vsphere_with_other_existing_servers": (no_server_is_ordered, no_host_is_borrowed),
    "reused_equal_hosts": (*KEPT_AND_ENLARGED, hosts_have_their_real_size, hosts_are_borrowed),
    "reused_unequal_hosts": (*KEPT_AND_ENLARGED, larger_host_is_licensed, hosts_are_borrowed),
    "imported_equal_hosts": (*KEPT_AND_ENLARGED, hosts_have_their_real_size, hosts_are_borrowed),
    "imported_unequal_hosts": KEPT,
    "reused_hosts_and_nothing_else": (*KEPT_AND_ENLARGED, larger_host_is_licensed),
    "reused_hosts_with_old_release": (esxi_hosts_get_no_windows_upgrade,),
    "vsphere_with_new_servers": (servers_are_ordered_with_a_size, no_host_is_borrowed),
    "new_site": (servers_are_ordered_with_a_size,),
    "running_site": (*KEPT_AND_ENLARGED, no_figure_is_missing),
    "hardware_refresh": (
        servers_are_ordered_with_a_size,
        new_hosts_are_not_assessed_as_existing,
        no_figure_is_missing,
    ),
    "upgrade": (nothing_is_below_the_target_release, additions_are_ordered),
    "upgrade_of_two_sites": (nothing_is_below_the_target_release,),
    "old_servers_at_new_site": KEPT_AND_ENLARGED,
    "old_servers_at_recovery_site": (servers_are_ordered_with_a_size, missing_memory_is_ordered),
}


@pytest.mark.slow
@pytest.mark.parametrize(("situation", "array"), thinned_product(TRUTHS, ["kept", "new"], every=7))
def test_every_way_of_stating_a_situation_gives_the_same_true_result(situation, array):
    ways = getattr(situations, situation)(Storage(is_kept=array == "kept"))
    outcomes = {way: Outcome(make()) for way, make in ways.items()}
    reference = next(iter(outcomes.values())).comparable()
    for way, outcome in outcomes.items():
        assert outcome.comparable() == reference, way
        assert not [holds.__name__ for holds in TRUTHS[situation] if not holds(outcome)], way


@pytest.mark.slow
@pytest.mark.parametrize(("target", "is_teamed_by_lbfo"), [("2019", True), ("2025", False)])
def test_the_scripts_expect_no_nic_team_that_the_upgrade_removes(target, is_teamed_by_lbfo):
    """From Windows Server 2022, a virtual switch needs SET. A team beside the switch may stay."""
    site = (
        f"standing: yes, host_release: 2016, upgrade_to: {target}, host_count: 4, host_cores: 16,"
        " host_installed_memory: 256, shared_storage: {fc-san: yes}, adapters: 8, networks:"
        " {guest-service: {redundancy: lbfo-team}, management: {redundancy: lbfo-team}}"
    )
    (values,) = Outcome(from_file(site)()).script_values()
    (switch,) = values["Switches"]
    assert values["Hardware"]["Release"] == target
    assert (bool(switch["Team"]), switch["Embedded"]) == (is_teamed_by_lbfo, not is_teamed_by_lbfo)
    teams = {team["Name"] for team in values["Teams"]}
    assert teams == {"Management team", *(["Guests team"] if is_teamed_by_lbfo else [])}


@pytest.mark.slow
def test_a_target_release_orders_nothing_and_hides_no_end_of_support():
    site = (
        "standing: yes, host_release: 2012R2, upgrade_to: 2025, host_count: 4, host_cores: 16,"
        " host_installed_memory: 256, volume_gb: 8000, shared_storage: {fc-san: yes}"
    )
    design = situations.answered(from_file(site), {"guest_system": "linux"}, "Apps")
    outcome = Outcome(situations.answered(design, {"guest_system": "2016"}, "AD")())
    assert outcome.data["status"] == "at-risk"
    assert not outcome.order


@pytest.mark.slow
def test_a_host_beyond_the_reused_ones_is_ordered():
    hosts = situations.EQUAL % situations.REUSED
    outcome = Outcome(from_file(situations.NEW, "host_count: 4", hosts, situations.ISCSI)())
    assert "Main: 1 x server/" in outcome.order
