"""What a question promises is a requirement: a design that cannot keep it is not met."""

import re
from dataclasses import replace

import pytest

from facts.question_bank import by_id
from tests.support.designs.open_estates import SAN, machines, proposed, with_recovery_site

SMALL = {"host_count": 2, "host_memory": 100, "host_cores": 8}
ALONE = {"host_count": 1, "shared_storage.fc-san": "no"}
REPLICA = {"wishes.second_copy": "hyper-v-replica"}
UNPROTECTED = {"survive.host": "no", "survive.maintenance": "no"}
NO_COPY = {"wishes.second_copy": "nothing"}

PROMISES = [
    # question, who is asked, a modest answer, one that is too much, and further answers
    ("spare_hosts", "A", 1, 2, {"A": SMALL}),
    ("spare_hosts", "DR", "not-stated", 1, {"DR": SMALL | {"host_memory": 50}}),
    ("growth_percent", "A", 25, 26, {"A": SMALL}),
    ("growth_percent", "A", 25, 26, {"DR": SMALL | {"spare_hosts": 1}}),
    ("vcpu_per_core", "A", 2, 1, {"A": SMALL}),
    ("vcpu_per_core", "DR", 2, 1, {"DR": SMALL | {"spare_hosts": 1}}),
    ("volume_reserve_percent", "A", 10, 50, {"A": {"volume_gb": 400}}),
    (
        "survive.host",
        "APP",
        "no",
        "yes",
        {"A": ALONE, "APP": UNPROTECTED | NO_COPY | {"survive.site": "no"}},
    ),
    ("survive.maintenance", "APP", "no", "yes", {"A": ALONE, "APP": UNPROTECTED}),
    ("survive.guest-system", "APP", "no", "yes", {"A": ALONE, "APP": UNPROTECTED}),
    ("survive.service", "APP", "no", "yes", {"A": ALONE, "APP": UNPROTECTED}),
    ("survive.site", "APP", "no", "yes", {"APP": NO_COPY}),
    (
        "survive.isolation",
        "APP",
        "no",
        "yes",
        {"A": SMALL | {"wishes.witness": "cloud", "witness.azure": "yes"}},
    ),
    ("tolerated.outage", "APP", 3600, 1, {}),
    (
        "tolerated.loss",
        "APP",
        86400,
        0,
        {"A": ALONE, "APP": REPLICA | {"survive.maintenance": "no"}},
    ),
    ("disaster.outage", "APP", 86400, 1, {}),
    ("disaster.loss", "APP", 86400, 0, {"APP": REPLICA}),
    ("survive.corruption", "APP", "no", "yes", {"A": {"machine_backup": "none"}}),
    ("restore.loss", "APP", 86400, 3600, {"A": {"backup.hours": 24}}),
    ("restore.outage", "APP", 86400, 7200, {"A": {"backup.restore_mb_s": 10}}),
    ("restore.back_to", "APP", 86400, 2 * 86400, {"A": {"backup.kept_days": 1}}),
    ("second_copy.back_to", "APP", "up-to-24", "longer", {"APP": REPLICA}),
    ("second_copy.third_place", "APP", "no", "yes", {}),
    (
        "replication_encryption",
        "",
        "no",
        "yes",
        {"APP": REPLICA | {"wishes.replica_authentication": "kerberos"}},
    ),
    (
        "volumes.encryption",
        "A",
        "no",
        "yes",
        {"A": {"host_release": "2008R2", "standing": "yes", "host_count": 3}},
    ),
]


def missed(answers):
    """Return the missed rows of two machines of 4 processors and 40 GB, copied from A to DR."""
    design = with_recovery_site(SAN, machines(2, 4, 40, 100), {"deployment": "standalone"})

    def answered(entities):
        return tuple(replace(e, answers=e.answers | answers.get(e.name, {})) for e in entities)

    sites, workloads = answered(design.sites), answered(design.workloads)
    design = replace(design, answers=answers.get("", {}), sites=sites, workloads=workloads)
    rows = proposed(design).assessment.rows
    return {(row.key, row.values) for row in rows if row.status in ("not-met", "at-risk")}


@pytest.mark.slow
@pytest.mark.parametrize(("question", "who", "modest", "excessive", "others"), PROMISES)
def test_a_promise_that_is_not_kept_is_a_missed_row(question, who, modest, excessive, others):
    kept, broken = (
        missed(others | {who: others.get(who, {}) | {question: value}})
        for value in (modest, excessive)
    )
    assert broken - kept


def test_every_question_that_demands_something_is_tried():
    demand = re.compile(
        r"\bmust\b|required|^how (many|much|long)\b.* may |kept free|grown", re.IGNORECASE
    )
    demanding = {
        question.id
        for entity in ("design", "site", "link", "workload")
        for question in by_id(entity).values()
        if demand.search(question.title["en"])
    }
    assert demanding == {question for question, *_ in PROMISES}
