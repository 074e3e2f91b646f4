"""The band of the result, the reasons behind it, and what can be settled right there."""

import re
from dataclasses import replace

import pytest

from facts.design import Link
from facts.design_file import parse
from facts.inventory.scope import leave_out
from knowledge.briefing.briefing import briefing_of
from knowledge.text.briefing.key_figures import key_figures
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.design_edits import Place, with_site_or_workload_renamed
from screens.session.open_tab import SITE_LOSS
from tests.support.jobs.step_checks import fresh_advice
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import (
    answer,
    apply_changes,
    design_of,
    key,
    last_change_lines,
    look_at,
    markdown,
    opened,
    options_in,
    plain,
    row_lines,
    row_with,
    show_tab,
    take,
    text_in,
)

pytestmark = pytest.mark.slow


CAMPUS = parse("""\
schema: 1
sites: [{name: A, host_release: 2025, witness: {two_places: yes}}]
workloads:
- name: ERP
  site: A
  product: sql-server
  sql_edition: standard
  processors: 4
  memory: 32
  disk_gb: 300
  survive: {site: yes}
  tolerated: {loss: 0, outage: 5 min}
  disaster: {loss: 0, outage: 5 min}
""").design
BRANCH = parse("""\
schema: 1
sites: [{name: A, host_release: 2025}, {name: B, role: dr, host_release: 2025}]
workloads:
- name: APP
  site: A
  product: other
  processors: 2
  memory: 8
  disk_gb: 100
  survive: {site: yes}
  disaster: {loss: 1 h, outage: 4 h}
""").design
OLD_GUESTS = parse("""\
schema: 1
sites: [{name: A, host_release: 2025}]
workloads:
- name: Apps
  site: A
  product: other
  machines: |
    name,processors,memory_gb,disk_gb,guest_system,cluster
    NEW,2,8,100,2022,East
    OLD,2,8,100,2003,West
- {name: Fax, site: A, product: other, guest_system: 2003, processors: 1, memory: 2, disk_gb: 20}
""").design


def result(design, language="en"):
    return opened(language, design, "overview", answers=False)


def why(design, kind, name):
    at = opened("en", design, "why", answers=False, parts=[SITE_LOSS])
    look_at(at, Place(kind, (name,)))
    return at


def status(at):
    return plain(at.main.markdown[1].value).partition("]")[0].partition("[")[2]


def follow_up_questions(design):
    at = opened("en", design, "follow-up", answers=False)
    widgets = (*at.text_input, *at.selectbox, *at.button_group)
    return {widget.key.split("\n")[-2] for widget in widgets if "\nmain\n" in widget.key}


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize(("design", "title"), [(CAMPUS, "building"), (BRANCH, "named-site")])
def test_a_campus_is_not_said_to_survive_the_loss_of_its_site(design, title, language):
    names = [figure.name for figure in key_figures(briefing_of(fresh_advice(design)), language)]
    assert names[1] == phrase(f"overview.figure.{title}", language, site="A")
    assert names[1] in text_in(result(design, language), "recommendation")


def test_the_reason_for_a_second_database_server_is_its_requirement():
    text = plain(markdown(why(CAMPUS, "workload", "ERP")))
    assert "**RTO 5 min, no data loss**" in text
    assert "2 to 6 min" in text, "what a restart would take"
    assert "](https://learn.microsoft.com" in text


def test_why_explains_the_site_its_load_and_each_recovery():
    site, system = (
        plain(markdown(why(BRANCH, *at))) for at in (("site", "A"), ("workload", "APP"))
    )
    assert "## A has" in site
    assert "### Load of A" in site
    assert "## If a host fails, APP" in system
    assert "**RTO 4 h, RPO 1 h**" in system


@pytest.mark.release
def test_names_stay_text_in_the_reasons():
    name = ":red[x] **$a$"
    design = with_site_or_workload_renamed(
        with_site_or_workload_renamed(CAMPUS, Place("workload", ("ERP",)), name),
        Place("site", ("A",)),
        name,
    )
    at = result(design)
    for row in row_lines(at):
        options_in(at, row)
        labels = [*(one.label for one in at.button), *(t for one in at.radio for t in one.options)]
        assert ":red[x]" not in markdown(at) + "".join(labels)
    for kind in ("site", "workload"):
        assert ":red[x]" not in markdown(why(design, kind, name))
    show_tab(at, "order")
    assert ":red[x]" not in markdown(at)


def test_the_order_names_the_size_of_the_servers():
    site = "{name: A, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}}"
    small = "{name: APP, site: A, product: other, processors: 2, memory: 8, disk_gb: 100}"
    design = parse(f"schema: 1\nsites: [{site}]\nworkloads: [{small}]\n").design
    text = text_in(result(design), "order-and-risks")
    assert re.search(
        r"2 servers A: each 1 CPU, \d+ cores, \d+ GB Core licences Windows Server ", text
    )


def test_a_missing_figure_is_asked_for_on_the_result():
    line = Link(("A", "B"), {"replica_mbps": "unknown"})  # one that nobody speaks of is ordered
    at = result(replace(BRANCH, links=(line,)))
    assert status(at) == phrase("assessment.status.unknown", "en")
    options_in(at, row_with(at, "unknown"))
    at.text_input(key="figure\nlink\nA\nB\nreplica_mbps\nen").set_value("100")
    at.button(key="save-figures").click().run()
    assert status(at) == "met with conditions"  # no domain controller is listed at B


def test_unsupported_guests_are_left_out_by_one_click_and_taken_back():
    at = result(OLD_GUESTS)
    assert status(at) == "not met"
    options_in(at, row_with(at, "Guest OS"))
    take(at, "cure-leave-out")
    assert status(at) == "met"
    assert [[vm.name for vm in workload.machines] for workload in design_of(at).workloads] == [
        ["NEW"]
    ]
    assert {entry.reason for entry in design_of(at).left_out} == {"unsupported"}
    assert design_of(at.button(key="applied-undo").click().run()) == OLD_GUESTS


def test_no_machine_is_left_out_by_a_name_that_is_not_its_own():
    assert leave_out(OLD_GUESTS, {"Apps": ["OLD", "OLD (2)"]}) is None
    assert leave_out(OLD_GUESTS, {"Others": ["OLD"]}) is None


def test_follow_up_questions_change_the_order_and_do_not_repeat_step_4():
    asked = follow_up_questions(OLD_GUESTS)
    assert "clusters.by_source" in asked
    assert "growth_percent" not in asked
    asked = follow_up_questions(CAMPUS)
    assert not {"software_assurance.sql", "growth_percent"} & asked
    assert not {"sql_edition", "clusters.by_source"} & asked


@pytest.mark.release
def test_a_cure_leaves_the_rest_to_be_proposed():
    site = CAMPUS.sites[0]
    cramped = replace(site, answers={**site.answers, "host_count": 4, "host_memory": 16})
    at = result(replace(CAMPUS, sites=(cramped,)))
    assert status(at) == "not met"
    apply_changes(at)
    assert status(at) == "met with conditions", "a witness at a third location"
    assert not any(name.startswith("shared_storage.") for name in design_of(at).sites[0].answers)


@pytest.mark.release
def test_a_change_that_only_alters_the_order_is_told():
    at = opened("en", CAMPUS, "overview", unfold=True)
    answer(at, key("en", "host_cores", "site", "A"), "64")
    assert last_change_lines(at) == [phrase("screens.changes.line.other", "en")]
    at.session_state["changes"] = True
    assert "order for" in plain(markdown(at.run())).lower()


def test_unsupported_guests_with_replicas_are_named_once():
    workloads = tuple(
        replace(workload, answers={**workload.answers, "survive.site": "yes"})
        for workload in OLD_GUESTS.workloads
    )
    at = result(replace(BRANCH, workloads=workloads))
    options_in(at, row_with(at, "Guest OS"))
    assert "on these hosts: Fax and OLD." in plain(markdown(at))


def test_the_hosts_of_many_clusters_are_all_in_the_order():
    site = BRANCH.sites[0]
    plan = {"clusters.plan": "general: 2; DMZ: 3; SQL: 4", "shared_storage.iscsi": "yes"}
    sites = (replace(site, answers={**site.answers, **plan}), BRANCH.sites[1])
    text = text_in(result(replace(BRANCH, sites=sites)), "order-and-risks")
    assert sum(map(int, re.findall(r"(\d+) servers? ", text))) == 2 + 3 + 4 + 1


@pytest.mark.release
def test_an_assumed_daily_change_that_decides_is_asked_first():
    path = ROOT / "tests/knowledge/estate/assessment/recovery_designs/hospital.yaml"
    design = parse(path.read_text(encoding="utf-8")).design
    field = key("en", "daily_change_percent", "site", design.sites[0].name, "main")
    assert opened("en", design, "follow-up", answers=False).text_input[0].key == field
    at = result(design)
    options_in(at, row_with(at, "Bandwidth"))
    assert "Measure first" in markdown(at)
    answer(at, key("en", "daily_change_percent", "site", design.sites[0].name, "cure"), "2")
    assert design_of(at).sites[0].answers["daily_change_percent"] == 2
    assert "974" not in text_in(at, "result")


def test_a_doubt_about_the_restore_throughput_has_its_field_beside_it():
    path = ROOT / "tests/knowledge/estate/assessment/verdict_designs/small-vm-restore.yaml"
    at = result(parse(path.read_text(encoding="utf-8")).design)
    options_in(at, next(iter(row_lines(at))))
    assert "timed restore" in markdown(at)
    count = len(row_lines(at))
    answer(at, key("en", "backup.restore_mb_s", "site", "Main", "cure"), "1100")
    assert design_of(at).sites[0].answers["backup.restore_mb_s"] == 1100
    assert "timed restore" not in markdown(at)
    assert f"of {count} decided" in text_in(at, "decisions-head"), "the total has fallen"


def test_a_line_for_several_workloads_counts_their_machines_and_has_no_generated_name():
    design = parse("""\
schema: 1
sites: [{name: A, host_release: 2025}]
workloads:
- {name: DC, site: A, product: ad-domain-controller, instances: 2}
- {name: "Microsoft SQL Server (Windows Server 2019, Leeds)", site: A, product: sql-server}
""").design
    controllers, database = design.workloads
    design = replace(design, workloads=(controllers, database.named_by_advisor(database.name)))
    shown = text_in(result(design), "recommendation")
    assert "3 VMs" in shown
    assert "Leeds" not in shown
