"""Every warning about a stated fact of an existing site belongs to a row, unless it is a note."""

import io
import json
from dataclasses import replace

import docx
import pytest

from documents.handover.build.plan import build_plan_files
from facts.design_file import parse, write
from facts.question_bank import by_id, questions
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.kinds import Warned
from knowledge.customer_decisions.log.numbers import CONDITION_TOPICS
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.estate.assessment.findings import firm_warnings
from knowledge.fixes.model import DesignProblem
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point, design_with_changes
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.tables.choices import trades_by_topic
from knowledge.tables.warnings import warning_entries_by_finding
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.search.since_signed import changes_since_signing_summary

DATE = "2027-01-08"
SITE = {"name": "Main", "standing": "yes", "host_release": 2022, "host_count": 4, "host_cores": 32}
SITE |= {"host_installed_memory": 512, "volume_gb": 30000, "shared_storage.iscsi": "yes"}
SITE |= {"adapters_speed": "from-10", "switches": 2, "local_controller": "outside"}
SITE |= {"wishes.witness": "disk", "wishes.network_pattern": "converged", "offsite.backup": "yes"}
SITE |= {"networks.iscsi-host.redundancy": "mpio"}
SIZE = {"site": "Main", "processors": 4, "memory": 16, "disk_gb": 200, "tolerated.outage": "2 h"}
APP = {"name": "App", "product": "other"}
MAIL = {"name": "Mail", "product": "exchange", "product_release": 2025}
MAIL |= {"deployment": "dag", "instances": 2}
DATABASE = {"name": "DB", "product": "sql-server", "product_release": 2022}
SAVED = {"stop_action": "save"}
TPM = APP | {"virtual_tpm": "yes"}


def nested(answers):
    tree = {}
    for key, value in answers.items():
        *path, last = key.split(".")
        branch = tree
        for step in path:
            branch = branch.setdefault(step, {})
        branch[last] = value
    return tree


def estate(site, *workloads):
    systems = [nested(SIZE | workload) for workload in workloads]
    content = {"schema": 2, "as_of": DATE, "sites": [nested(SITE | site)], "workloads": systems}
    return parse(json.dumps(content)).design


def rows_of(design):
    rows = listed_decisions(assess(design).advice)
    return [row for row in rows if row.id.startswith("warning-")]


def tasks_in(design):
    file = build_plan_files(assess(design).advice, "en")["build-plan.docx"]
    tables = docx.Document(io.BytesIO(file)).tables
    return " ".join(cell.text for table in tables for row in table.rows for cell in row.cells)


def edited(design, name, question, value):
    entity = "site" if name == "Main" else "workload"
    return design_with_changes(design, [(Point(entity, (name,), question), value)])


def test_a_sound_estate_and_a_default_get_no_row():
    assert rows_of(estate({}, APP, MAIL)) == []  # Exchange would be saved by default


def test_a_new_design_gets_no_row_because_its_build_makes_the_setting():
    assert rows_of(estate(SAVED | {"standing": "no"}, MAIL)) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload", "warning"),
    [
        (SAVED, MAIL, "state-would-be-saved"),
        ({}, TPM, "virtual-tpm-needs-keys"),
        ({}, APP | {"second_copy.data": "pass-through"}, "disks-not-in-host-backup"),
        ({}, APP | {"backup.server": "yes"}, "backup-server-on-protected-hosts"),
    ],
)
def test_a_met_design_still_leads_with_what_needs_action_now(site, workload, warning):
    result = assess(design := estate(site, workload))
    [row] = rows_of(design)

    assert (result.status, row.decision.findings) == ("met", {warning})
    assert row.decision.priority == "act-now"
    for language in LANGUAGES:
        assert phrase("findings.priority.act-now", language) in report(result, language)


@pytest.mark.slow
def test_a_row_that_also_rests_on_a_default_asks_for_a_check_and_is_told_once():
    text = report(assess(estate({}, APP | {"second_copy.data": "pass-through"})))

    assert "confirm it on site first. Back up their data inside the guest." in text
    assert text.count("Host-level backup does not include pass-through disks") == 1


@pytest.mark.slow
def test_warnings_with_one_cause_share_a_row():
    [row] = rows_of(estate({"machine_backup": "server-backup"}, DATABASE))

    assert len(row.decision.findings) > 1


@pytest.mark.slow
def test_agreeing_plans_the_setting_until_it_is_done_and_can_be_withdrawn():
    design = estate(SAVED, MAIL)
    key = rows_of(design)[0].id
    agreed = parse(write(choose(design, key, "agree"))).design
    done = choose(agreed, key, "done")

    assert (agreed.site("Main").today, agreed.site("Main").answers["stop_action"]) == (
        SAVED,
        "shut-down",
    )
    assert (done.site("Main").today, done.site("Main").answers["stop_action"]) == ({}, "shut-down")
    assert [row.progress for each in (agreed, done) for row in rows_of(each)] == ["planned", "done"]
    assert "Set the automatic stop action to shut down." in tasks_in(agreed)
    assert choose(agreed, key, "withdraw").site("Main") == design.site("Main")


@pytest.mark.slow
def test_work_without_a_setting_is_a_task_and_is_done_once_the_warning_has_gone():
    design = estate({}, TPM)
    agreed = choose(design, rows_of(design)[0].id, "agree")
    corrected = edited(agreed, "App", "virtual_tpm", "no")

    assert agreed.workloads == design.workloads
    assert "This concerns App." in tasks_in(agreed)
    assert [row.progress for row in rows_of(corrected)] == ["done"]


@pytest.mark.slow
def test_a_declined_row_holds_for_fewer_systems_and_is_asked_again_for_more():
    design = estate({}, TPM, TPM | {"name": "Pay"}, APP | {"name": "Web"})
    declined = choose(design, rows_of(design)[0].id, "accept")
    fewer = edited(declined, "Pay", "virtual_tpm", "no")
    more = edited(declined, "Web", "virtual_tpm", "yes")

    assert [row.progress for row in rows_of(fewer)] == ["in-effect"]
    assert [row.progress for row in rows_of(more)] == ["superseded", "open"]


@pytest.mark.slow
def test_a_version_that_was_signed_without_the_row_is_reassessed():
    signed = approved(assess(estate({}, TPM)).advice, "1.0", DATE)
    seen = tuple(each for each in signed.signed[0].decided if "warning-" not in each[0])
    earlier = replace(signed, signed=(replace(signed.signed[0], decided=seen),))

    mark = phrase("revision.state.reassessed", "en")
    assert (mark in report(assess(signed)), mark in report(assess(earlier))) == (False, True)
    told = [
        changes_since_signing_summary(changes_since_signing(assess(design).advice, DATE), "en")
        for design in (signed, earlier)
    ]
    assert ["did not see" in text for text in told] == [False, True]


def test_every_setting_and_cause_in_the_table_exists():
    entries = warning_entries_by_finding()
    bank = {**by_id("site"), **by_id("workload")}

    assert all(value in bank[key].words for e in entries.values() for key, value in e.setting)
    assert {entry.cause for entry in entries.values()} <= {
        *entries,
        *trades_by_topic(),
        *CONDITION_TOPICS,
    }


def serious_warnings(advice):
    entries = warning_entries_by_finding()
    found = (each for each in firm_warnings(advice) if not each.assumed and each.id in entries)
    # Each discouraged setting has a priority of its own; test_discouraged_settings has their rows.
    return {each.id for each in found if entries[each.id].priority != "note"} - {"wish-discouraged"}


def is_told(design, warning):
    """Return whether a row names it, or is about a missed requirement, or has its cure."""
    result = assess(design)
    rows = listed_decisions(result.advice)
    if warning not in serious_warnings(result.advice) or any(
        warning in row.decision.findings or isinstance(row.decision, DesignProblem) for row in rows
    ):
        return True
    return any(
        warning not in serious_warnings(assess(choose(design, row["id"], choice["id"])).advice)
        for row in result.to_dict()["customer_decisions"]
        for choice in row["choices"]
        if choice["recommended"] and not (choice["current"] or choice["asks"])
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entity", "workload"),
    [
        pytest.param("workload", APP, marks=pytest.mark.slow),
        *(pytest.param("site", each, marks=pytest.mark.release) for each in (APP, MAIL, DATABASE)),
        *(pytest.param("workload", each, marks=pytest.mark.release) for each in (MAIL, DATABASE)),
    ],
)
def test_no_single_answer_raises_a_warning_that_has_no_row(entity, workload):
    site = {"stop_action": "shut-down", "machine_backup": "from-host"}
    sound, raised = advise(estate(site, workload), DATE), {}
    for question in questions(entity):
        for word in () if question.id == "standing" else question.words:
            answer = {question.id: word}
            parts = (site | answer, workload) if entity == "site" else (site, workload | answer)
            if design := estate(*parts):
                for warning in serious_warnings(advise(design, DATE, sound)):
                    raised.setdefault(warning, design)

    assert len(raised) > 3
    assert [warning for warning, design in raised.items() if not is_told(design, warning)] == []
    for design in raised.values():  # a remedy that is a setting removes its warning
        for row in rows_of(design):
            if isinstance(row.decision, Warned) and row.decision.changes:
                after = serious_warnings(assess(choose(design, row.id, "agree")).advice)
                assert after.isdisjoint(row.decision.findings)
