"""Every default whose other answer would refuse what is built is an assumption."""

import pytest

from documents.report import in_one
from knowledge.briefing.assumption_kinds import AssumedAnswer
from knowledge.briefing.assumptions import assumptions_for
from knowledge.search.changes import Point
from knowledge.search.trials import advice_after
from knowledge.terms import BARRING
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import order, rows
from tests.support.random_systems import AS_OF, random_advice

DESIGN = """
schema: 1
%(design)s
sites:
- {name: Office, host_release: 2025, host_count: 4, host_memory: 256, host_cores: 16,
   shared_storage: {%(storage)s: yes}, %(site)s}
- {name: Annex, role: dr, host_release: 2025, host_count: 1}
links: [{between: [Office, Annex], replica_mbps: 200}]
workloads:
- {name: Ledger, site: Office, product: sql-server, product_release: 2022, deployment: standalone,
   processors: 4, memory: 32, disk_gb: 400, survive: {site: yes, maintenance: yes},
   wishes: {second_copy: hyper-v-replica}, %(workload)s}
"""


def advised(**stated):
    parts = {"design": "", "site": "", "workload": "", "storage": "iscsi", **stated}
    return finished(DESIGN % parts, AS_OF, propose=True)


def defaults(advice):
    return {
        (assumption.statement.question, name): assumption.statement.value
        for assumption in assumptions_for(advice)
        for name in assumption.names
        if isinstance(assumption.statement, AssumedAnswer)
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entity", "name", "question", "value"),
    [
        ("site", "Office", "persistent_reservation.iscsi", "yes"),
        ("site", "Office", "host_processors", "same"),
        ("site", "Office", "guests_use_iscsi", "no"),
        ("site", "Office", "host_roles", "none"),
        ("site", "Office", "existing.sql_licences", "no"),
        ("workload", "Ledger", "second_copy.data", "virtual-disks"),
        ("design", "", "software_assurance.sql", "yes"),
    ],
)
def test_a_default_is_listed_until_it_is_stated(entity, name, question, value):
    assert defaults(advised())[question, name] == value
    family, _, member = question.partition(".")
    answer = f"{family}: {{{member}: {value}}}" if member else f"{family}: {value}"
    assert (question, name) not in defaults(advised(**{entity: answer}))


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["iscsi", "smb3"])
def test_reservations_are_assumed_for_the_disks_of_hosts_and_ordered_for_any_cluster(storage):
    text = in_one(advised(storage=storage), "en")
    words = "SCSI-3 persistent reservations"
    assert (words in str(rows(text, "We assume"))) == (storage == "iscsi")
    assert words in str(order(text))  # the share's file server cluster stands on block storage


def test_mixed_vendors_assume_a_partner_for_each_host():
    assert ("host_partners", "Office") in defaults(advised(site="host_processors: other-makers"))
    assert ("host_partners", "Office") not in defaults(advised())


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 3, 4])
def test_no_other_answer_to_an_unlisted_default_refuses_what_is_built(seed):
    advice = random_advice(seed, 1)
    listed = defaults(advice)
    unlisted = [
        Point(assumed.entity, (assumed.name,), assumed.question)
        for assumed in advice.assumptions
        if assumed.entity in ("site", "workload") and (assumed.question, assumed.name) not in listed
        if assumed.question != "survive.host"  # left out where a stated limit implies it
    ]
    assert unlisted
    chosen = [decision for decision in advice.decisions if decision.shown and decision.chosen]
    for point in unlisted:
        for word in (
            point.question_definition.words if point.question_definition.kind == "word" else ()
        ):
            other = advice_after(advice, [(point, word)])
            for decision in chosen:
                option = other.decision(decision.topic, decision.name).option(decision.chosen)
                assert option.high not in BARRING, (point, word, decision.id)
