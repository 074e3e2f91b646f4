"""Renaming changes only the name, and a typed name is the one that readers see."""

import random
from dataclasses import replace

import pytest

from cli.main import main
from documents.report import report
from facts.cluster_plan import requested_group_and_cluster_number
from facts.design_file import load, parse, write
from facts.inventory.scope import leave_out
from facts.sections.own_words import Reply
from knowledge.customer_decisions.log.method_reasons import method_reply_id
from knowledge.customer_decisions.log.replies import (
    listed_decisions,
    numbered_decisions,
    unmatched_replies,
)
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import signed
from screens.session.design_edits import (
    Place,
    with_site_or_workload_renamed,
)
from tests.support.designs.choice_designs import HOSTS, TWO_SITES
from tests.support.designs.hospital import DATABASE, HOSPITAL
from tests.support.jobs.choosing import about, taken
from tests.support.jobs.renaming import renamed_on_page, with_all_decisions_answered
from tests.support.jobs.starts import FOLDER, design_with, stored_design
from tests.support.jobs.step_checks import (
    assert_only_renamed,
    fresh_advice,
)
from tests.support.screens.screen_driver import example


@pytest.mark.slow
@pytest.mark.parametrize(
    ("screen", "old", "new"),
    [
        ("machines", "Stock DB", "A database"),
        ("machines", "Apps", "Main"),
        ("locations", "Main", "Bristol"),
        ("needs", "High", "Gold"),
    ],
)
def test_answers_and_reasons_survive_a_new_name(screen, old, new):
    design = with_all_decisions_answered(stored_design("accepted-then-rename"))
    reason = method_reply_id("Stock DB", Event.HOST, "host-cluster")
    design = replace(design, own_words=design.own_words.with_reply(reason, Reply(remark="Simple.")))
    renamed = renamed_on_page(design, screen, old, new)
    assert_only_renamed(design, renamed)
    assert len(renamed.own_words.replies) == len(design.own_words.replies)
    assert not unmatched_replies(fresh_advice(renamed))


@pytest.mark.slow
def test_a_new_name_after_signing_is_not_told_as_a_changed_answer():
    advice = fresh_advice(with_all_decisions_answered(stored_design("accepted-then-rename")))
    renamed = renamed_on_page(
        signed(advice, "1.0", advice.as_of), "machines", "Stock DB", "Depot DB"
    )
    text = report(fresh_advice(renamed), "en")
    assert {text.count(reply.remark) for reply in renamed.own_words.replies.values()} == {1}


@pytest.mark.slow
def test_a_new_name_starts_no_search_for_cures_while_no_miss_is_answered(monkeypatch):
    design = taken(parse(TWO_SITES).design, HOSTS, "one-host")
    with monkeypatch.context() as patched:
        patched.delattr("knowledge.customer_decisions.asking.decisions.plan_with_accepted_misses")
        renamed = renamed_on_page(design, "locations", "York", "Hull")
    assert about(renamed, HOSTS).is_made


@pytest.mark.slow
def test_a_setting_that_was_kept_against_our_advice_stays_decided_under_a_new_name():
    design = taken(example("planned-networks-2022"), "discouraged", "accept")
    renamed = renamed_on_page(design, "locations", design.sites[0].name, "Hull")
    was, now = (
        [(row.number, row.progress) for row in listed_decisions(fresh_advice(each))]
        for each in (design, renamed)
    )
    assert now == was
    assert about(renamed, "discouraged").is_kept


def test_renaming_a_default_tier_gives_no_workload_its_limits():
    design = example("two-workgroup-hosts-2022")
    bare = replace(design.workloads[0], answers={"site": design.sites[0].name, "product": "other"})
    renamed = renamed_on_page(replace(design, workloads=(bare,)), "needs", "Standard", "Silver")
    assert renamed.workloads == (bare,)


@pytest.fixture
def imported(tmp_path):
    main(
        [
            "import",
            str(FOLDER / "imported-rename.csv"),
            "--lang",
            "en",
            "-o",
            str(tmp_path / "d.yaml"),
        ]
    )
    return load(tmp_path / "d.yaml").design


def place_of(design, machine):
    holders = (one.name for one in design.workloads if machine in [vm.name for vm in one.machines])
    return Place("workload", (next(holders),))


@pytest.mark.slow
def test_a_typed_name_wins_over_the_imported_one(imported):
    design = with_site_or_workload_renamed(imported, place_of(imported, "WMS-SQL01"), "Stock DB")
    text = report(fresh_advice(design), "en")
    assert "Stock DB" in text
    # the list of VMs keeps what the customer wrote about each VM
    assert [
        line for line in text.split("\n") if "Warehouse" in line and "WMS-SQL01" not in line
    ] == []


def test_a_file_tells_a_typed_name_from_one_that_the_import_made_of_the_system():
    assert not parse(write(HOSPITAL)).design.workload(DATABASE).has_typed_name
    typed = "電子カルテ (本番)"
    renamed = with_site_or_workload_renamed(HOSPITAL, Place("workload", (DATABASE,)), typed)
    assert parse(write(renamed)).design.workload(typed).has_typed_name


def test_a_workload_stays_on_the_cluster_that_is_named_after_its_site():
    design = design_with({("site", "clusters.plan"): "3; 2", ("workload", "cluster"): "Main-2"})
    renamed = with_site_or_workload_renamed(design, Place("site", ("Main",)), "Leeds")
    assert requested_group_and_cluster_number(renamed, "APP") == ("general", 2)


@pytest.mark.parametrize("seed", range(4))
def test_a_new_name_moves_no_vm_to_another_cluster(seed):
    chance = random.Random(seed)
    text = "schema: 1\nsites: [{name: M, host_release: 2025, clusters: {plan: '3; 3'}}]\nworkloads:"
    for name in "BCDEF":
        text += f"\n- {{name: {name}, site: M, product: other, processors: 2, disk_gb: 100,"
        text += f" memory: {chance.choice((4, 8, 64))}, instances: {chance.choice((1, 3))}}}"

    def clusters_of_vms(design):
        built = blueprint_of(advise(design, "2026-12-31")).workloads
        return [[vm.cluster for vm in built[own.name].machines] for own in design.workloads]

    design = parse(text).design
    for old, new in ("BZ", "FA"):
        renamed = with_site_or_workload_renamed(design, Place("workload", (old,)), new)
        assert clusters_of_vms(renamed) == clusters_of_vms(design)


@pytest.mark.slow
def test_a_refusal_stays_with_a_workload_that_has_the_name_of_a_site():
    design = design_with(
        {
            ("workload", "product"): "exchange",
            ("workload", "second_copy.site"): "DR",
            ("workload", "wishes.second_copy"): "hyper-v-replica",
        }
    )
    renamed = with_site_or_workload_renamed(design, Place("workload", ("APP",)), "Main")
    rows = assessment_of(fresh_advice(renamed)).rows
    assert [row.workload for row in rows if row.is_refusal] == ["Main"]


@pytest.mark.slow
def test_a_refused_site_and_a_refused_workload_of_one_name_keep_their_decisions():
    design = load(
        FOLDER.parents[1] / "support/designs/refusals/guest-cluster-on-fc-2008r2.yaml"
    ).design
    renamed = with_site_or_workload_renamed(design, Place("workload", ("DB",)), "Main")
    found = (one.decision for one in numbered_decisions(fresh_advice(renamed)))
    faults = (
        own for one in found if one.topic in ("refused", "missed") for own in (one, *one.settles)
    )
    refused = [(one.sites, one.workloads) for one in faults if one.topic == "refused"]
    # A refused guest cluster comes before the upgrade of its hosts.
    assert refused == [((), ("Main",)), (("Main",), ())]


def test_a_vm_that_is_left_out_belongs_to_its_renamed_workload(imported):
    design = leave_out(imported, {place_of(imported, "DC02").names[0]: ["DC02"]})
    design = with_site_or_workload_renamed(design, place_of(design, "DC01"), "Directory")
    assert [vm.workload for vm in design.left_out] == ["Directory"]


@pytest.mark.slow
def test_a_new_name_does_not_move_the_copies_to_an_equally_suitable_site():
    design = load(FOLDER.parent / "ordinary" / "p09.yaml").design
    for name in ("A", "龍"):
        renamed = with_site_or_workload_renamed(design, Place("site", ("滋賀工場",)), name)
        proposed = fresh_advice(renamed).design.proposed
        assert proposed["workload:販売管理DB"]["second_copy.site"] == name


@pytest.mark.parametrize("second", ["Annex", "Zone"])
def test_the_main_site_orders_a_link_that_both_sites_use_alike(second):
    needs = "product: other, disk_gb: 90, disaster: {loss: 1 h, outage: 4 h}"
    design = parse(f"""
schema: 1
sites: [{{name: Main, host_release: 2025}}, {{name: {second}, role: dr, host_release: 2025}}]
workloads:
- {{name: One, site: Main, {needs}, second_copy: {{site: {second}}}}}
- {{name: Two, site: {second}, {needs}, second_copy: {{site: Main}}}}
""").design
    order = assessment_of(fresh_advice(design)).order_items
    assert [item.site for item in order if item.kind == "line"] == ["Main"]
