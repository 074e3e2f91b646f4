"""Every warning declares what it undermines, and the rows of the assessment follow it."""

import random
import re
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from facts.design import Entity
from facts.priority import Priority
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.findings import findings_of
from knowledge.estate.blueprint.model import Event
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.inference.drawbacks import WISH_DISCOURAGED
from knowledge.reasoning.rule_base import all_rules
from knowledge.search.methods.table import method_table
from knowledge.search.trials import advice_after
from knowledge.tables.warnings import Harmless, row_effects_by_finding, warning_entries_by_finding
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from tests.support.designs.sized_designs import AS_OF, design_text
from tests.support.each import each
from tests.support.finished_designs import finished
from tests.support.random_systems import random_systems

CASES = yaml.safe_load((Path(__file__).parent / "warning_cases.yaml").read_text("utf-8"))["cases"]
BACKED_UP = {"backup": {"hours": 24, "kept_days": 400, "restore_mb_s": 200, "isolated": "yes"}}
OFF_SITE = {"backup": "yes", "backup_hours": 1, "restore_mb_s": 200, "lead_hours": 8}


def advised(parts, changes=None):
    return finished(design_text(parts, changes), AS_OF)


def rows_of(advice, workload, event, measure):
    wanted = (workload.strip("-"), event, measure)
    rows = assessment_of(advice).rows
    return [row for row in rows if (row.workload, row.event, row.measure) == wanted]


def fired(advice):
    return {finding.id for finding in findings_of(advice) if finding.severity != "info"}


def severities():
    concluded = {}
    for conclusion in (then for rule in all_rules() for then in rule.then):
        if conclusion["severity"] in ("warning", "critical"):
            concluded.setdefault(conclusion["id"], set()).add(conclusion["severity"])
    return concluded


def test_every_warning_has_an_entry_and_every_entry_its_words():
    assert not severities().keys() - warning_entries_by_finding().keys()
    assert not [
        name
        for name in warning_entries_by_finding()
        if f"finding.{name}" not in wording_catalogue()
    ]
    reasons = {effect.reason for entries in row_effects_by_finding().values() for effect in entries}
    keys = {f"assessment.{kind}.{reason}" for reason in reasons for kind in ("reason", "hint")}
    assert not keys - wording_catalogue().keys()


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_warning_that_is_not_a_note_has_a_remedy(language):
    lacking = {
        name
        for name, entry in warning_entries_by_finding().items()
        if entry.priority is not Priority.NOTE
        if not wording_catalogue().get(f"finding.{name}.remedy", {}).get(language)
    }
    # The remedy for a discouraged option is the option that we recommend, which has its own words.
    assert lacking <= {WISH_DISCOURAGED}


def test_the_remedy_of_a_warning_fits_an_estate_that_already_runs():
    still_to_build = re.compile(r"new design|before (buying|ordering|it goes into)|planned hard")
    assert not [
        name
        for name, entry in warning_entries_by_finding().items()
        if entry.priority is not Priority.NOTE and name != WISH_DISCOURAGED
        if still_to_build.search(wording_catalogue()[f"finding.{name}.remedy"]["en"])
    ]


def test_a_warning_that_breaks_a_recovery_is_never_a_note():
    assert not [
        name
        for name, entry in warning_entries_by_finding().items()
        if entry.priority is Priority.NOTE
        if any(effect.status == "not-met" for effect in entry.effects)
    ]


def test_only_a_rule_undermines_and_no_warning_passes_for_a_refusal():
    assert not row_effects_by_finding().keys() - severities().keys()
    refusals = {
        name
        for name, entry in warning_entries_by_finding().items()
        if entry.harmless is Harmless.REFUSAL
    }
    assert not [name for name in refusals if "warning" in severities().get(name, ())]


def test_every_effect_and_every_judging_row_has_a_case():
    declared = {
        (name, index)
        for name, entry in warning_entries_by_finding().items()
        for index in range(len(entry.effects) or bool(entry.judged_by))
    }
    assert declared == {(case["finding"], case.get("effect", 0)) for case in CASES}
    assert not [
        case for case in CASES if case["finding"] in row_effects_by_finding() and "twin" not in case
    ]


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=lambda case: case["finding"])
def test_the_row_is_lowered_and_that_of_the_twin_is_met(case):
    *about, status = case["row"].split()
    entry, advice = warning_entries_by_finding()[case["finding"]], advised(case["design"])
    effect = entry.effects[case.get("effect", 0)] if entry.effects else None
    reason = effect.reason if effect else entry.judged_by
    assert case["finding"] in fired(advice)
    rows = rows_of(advice, *about)
    assert (status, reason) in [(row.status, row.reason) for row in rows]
    if "twin" in case:
        twin = advised(case["design"], case["twin"])
        met = {"met"} if about[0] != "-" and about[2] not in ("support", "quorum") else set()
        assert met <= {row.status for row in rows_of(twin, *about)} <= {"met"}
    if effect and effect.cure:
        (row,) = (row for row in rows if row.reason == reason)
        changes = cure_for_row(advice, row).changes
        cure = dict(effect.cure)
        if cure == {"machine_backup": "in-guests"}:  # only for the system that needs it
            cure = {"backup.method": "in-guests"}
        assert {point.question: value for point, value in changes} == cure
        assert {row.status for row in rows_of(advice_after(advice, changes), *about)} <= {"met"}


def statuses(advice, event="corruption"):
    rows = (row for row in assessment_of(advice).rows if row.event == event)
    return {(row.workload, row.measure): row.status for row in rows if row.status != "met"}


def test_a_backup_lowers_those_whom_it_harms_and_those_who_need_them():
    restored = {"restore": {"outage": "8 h"}}
    advice = advised(
        {
            "A": {**BACKED_UP, "machine_backup": "server-backup"},
            "DB": {**restored, "product": "sql-server"},
            "WEB": {**restored, "stateful": "no", "depends_on": ["DB"]},
            "FILES": {**restored, "product": "file-server"},
        }
    )
    assert statuses(advice) == {("DB", "rto"): "at-risk", ("WEB", "rto"): "at-risk"}


def test_the_tombstone_lifetime_spares_those_who_need_the_directory():
    audited = {"restore": {"back_to": "365 d"}}
    controllers = {**audited, "product": "ad-domain-controller", "instances": 2}
    advice = advised({"A": BACKED_UP, "DC": controllers, "APP": audited})
    assert statuses(advice) == {("DC", "retention"): "at-risk"}


def test_an_unknown_backup_method_is_asked_for():
    site = {**BACKED_UP, "machine_backup": "unknown"}
    advice = advised({"A": site, "DB": {"product": "sql-server", "restore": {"outage": "8 h"}}})
    (row,) = rows_of(advice, "DB", "corruption", "rto")
    assert (row.status, {key.question for key in row.missing}) == ("unknown", {"machine_backup"})


@pytest.mark.parametrize(
    ("hours", "age", "status"),
    [
        (24, 1, "not-met"),
        (2, 1, "at-risk"),  # the transfer comes on top of the interval
        (1, 2, "met"),
        (None, 1, "met"),
        ("unknown", 1, "unknown"),
        (24, None, "not-met"),
        (2, None, "unknown"),
    ],
)
def test_an_existing_off_site_copy_is_no_newer_than_its_backup(hours, age, status):
    site = {
        "backup": {"hours": hours},
        "offsite": {**OFF_SITE, "backup_hours": age, "new_store": "none"},
    }
    advice = advised({"A": site, "APP": {"survive": {"site": "yes"}, "disaster": {"loss": "2 h"}}})
    (row,) = rows_of(advice, "APP", "site-loss", "rpo")
    assert row.status == status
    if status == "not-met":
        changes = cure_for_row(advice, row).changes
        assert rows_of(advice_after(advice, changes), "APP", "site-loss", "rpo")[0].status == "met"


def with_random_backups(seed):
    source, design = random.Random(seed), random_systems(seed)

    def site(entity):
        answers = {
            "machine_backup": source.choice(("from-host", "server-backup")),
            "guests_use_iscsi": source.choice(("no", "no", "yes")),
            **{f"backup.{key}": value for key, value in BACKED_UP["backup"].items()},
        }
        return Entity(entity.name, entity.answers | answers)

    def workload(entity):
        days = source.choice((14, 365))
        answers = {"restore.outage": 86400, "restore.loss": 86400, "restore.back_to": days * 86400}
        if source.random() < 0.15:
            answers["second_copy.data"] = "pass-through"
        return replace(entity, answers=entity.answers | answers)

    sites, workloads = map(site, design.sites), map(workload, design.workloads)
    return advise(replace(design, sites=tuple(sites), workloads=tuple(workloads)), AS_OF)


MEASURES = {
    "outage": {"survival", "rto"},
    "data": {"survival", "rto", "rpo", "retention"},
    "retention": {"retention"},
}


@pytest.mark.slow
@each("seed", range(12))
def test_no_requirement_is_met_by_a_recovery_that_a_finding_undermines(seed):
    advice = with_random_backups(seed)
    assessment, checked = assessment_of(advice), 0
    sites = {name: workload.site for name, workload in assessment.blueprint.workloads.items()}
    for finding in advice.findings:
        for effect in row_effects_by_finding().get(finding.id, ()):
            if not effect.affects_recovery:
                continue
            for row in assessment.rows:
                subject = row.workload if finding.subject == "workload" else sites.get(row.workload)
                ways = {step.mechanism for step in row.chain if not step.provider}
                relies = effect.event in ("", row.event) and (
                    not effect.via or ways & {*effect.via}
                )
                if subject == finding.name and relies and row.measure in MEASURES[effect.measures]:
                    assert row.status != "met", (finding.id, row)
                    checked += 1
    assert (
        checked or not {finding.id for finding in advice.findings} & row_effects_by_finding().keys()
    )


EDITION_OR_RELEASE = re.compile(r"Datacenter|Standard (edition|allows|has)|Enterprise|\b20\d\d\b")
CHECKED_BY = {
    "check-sql-edition": "enterprise-for-release",
    "check-sql-edition-for-nodes": "edition-too-small",
    "keep-to-one-volume": "replica-needs-datacenter",
    "license-s2d-guests": "guest-s2d-needs-datacenter",
    "plan-skype-hosts": "guest-not-listed-for-product",
    "set-up-dhcp-failover": "guest-support-ended",
}
"""Tasks that name an edition or release which the design states, with the row that checks it."""
NO_CONDITION = {
    *("add-adapters", "check-slat", "confirm-group-applications", "confirm-site-recovery-limits"),
    *("confirm-windows-11-on-mixed-processors", "converge-networks", "convert-to-vhdx"),
    *("create-s2d-volumes-from-tiers", "give-guest-cluster-a-share-or-cloud-witness"),
    *("give-guest-cluster-a-witness", "install-campus-update", "plan-conversion-gateway"),
    *("plan-full-copy-after-failover", "set-cloud-witness-by-identity", "set-up-data-guard"),
    *("check-numa-spanning", "set-dag-witness", "share-a-vhdx"),
}
"""These name one to say how a step is done, or of something that no answer states."""


def test_a_binding_task_leaves_no_stated_edition_or_release_to_the_engineer():
    binding = {
        then["id"]
        for rule in all_rules()
        if any(guidance()[key].strength in ("required", "forbidden") for key in rule.records)
        for then in rule.then
        if then.kind == "Task"
    }
    naming = {
        task
        for task in binding
        if EDITION_OR_RELEASE.search(wording_catalogue()[f"task.{task}"]["en"])
    }
    assert naming == CHECKED_BY.keys() | NO_CONDITION
    assert all(
        f"assessment.reason.{reason}" in wording_catalogue() for reason in CHECKED_BY.values()
    )


def method_of(parts, name, event, method):
    return method_table(advised(parts), name, "New").method_row(event, method)


@pytest.mark.parametrize(("edition", "holds"), [("standard", False), ("datacenter", True)])
def test_a_method_does_not_hold_while_a_finding_denies_its_support(edition, holds):
    pool = {"cluster_aware": "yes", "guest_storage": {"s2d": "yes"}}
    parts = {"A": {"host_edition": edition}, "APP": pool | {"survive": {"guest-system": "yes"}}}
    method = method_of(parts, "APP", Event.HOST, "guest-cluster")
    assert (method.chosen, method.is_viable) == (True, holds)


@pytest.mark.parametrize(("target", "level"), [(2022, "conditional"), (2025, "supported")])
def test_a_replica_on_older_hosts_is_supported_with_a_condition(target, level):
    copied = {"product": "print-server", "survive": {"site": "yes"}, "second_copy": {"site": "B"}}
    parts = {"B": {"host_release": target}, "APP": copied | {"guest_system": 2022}}
    assert method_of(parts, "APP", Event.SITE, "hyper-v-replica").vendor_support.level == level


@pytest.mark.parametrize(("changed_gb", "statuses"), [(850, ["at-risk"]), (840, [])])
def test_site_recovery_takes_20_mb_a_second(changed_gb, statuses):
    """In 12 hours, that is half of Microsoft's 1,684 GB a day: 842 GB."""
    copy = {"changed_gb": changed_gb, "busy_hours": 12}
    site = {"offsite": {"azure": "yes", "azure_mbps": 10000}}
    advice = advised({"A": site, "APP": {"survive": {"site": "yes"}, "second_copy": copy}})
    assert [row.status for row in rows_of(advice, "APP", "normal-operation", "support")] == statuses
