"""A workload with a backup and restore limits, and its rows on data corruption."""

from dataclasses import replace

from facts.design import Design, Entity
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from tests.support.random_systems import AS_OF

HOUR, DAY = 3600, 86400
HOSTS = {"host_release": "2025", "host_count": 3, "shared_storage.iscsi": "yes"}
BACKUP = {
    "backup.hours": 24,
    "backup.kept_days": 30,
    "backup.restore_mb_s": 200,
    "backup.isolated": "yes",
}
NEEDS = {
    "survive.corruption": "yes",
    "restore.loss": DAY,
    "restore.outage": 8 * HOUR,
    "restore.back_to": 30 * DAY,
}


def entity(name, answers):
    return Entity(name, {key: value for key, value in answers.items() if value is not None})


def advised(site=None, app=None, far=None, **others):
    """Return the advice on APP, which has 4,000 GB at site A; None removes an answer."""
    sites = [entity("A", HOSTS | BACKUP | (site or {}))]
    if far is not None:
        sites.append(entity("B", HOSTS | BACKUP | far))
    usual = {"site": "A", "product": "other", "disk_gb": 4000}
    workloads = (
        entity(name, usual | own) for name, own in {"APP": NEEDS | (app or {}), **others}.items()
    )
    return advise(Design(sites=tuple(sites), workloads=tuple(workloads)), AS_OF)


def rows(advice, name="APP"):
    found = assessment_of(advice).rows
    return {row.measure: row for row in found if (row.workload, row.event) == (name, "corruption")}


def missed(advice, name="APP"):
    found = rows(advice, name).items()
    return {measure: row.status for measure, row in found if row.status != "met"}


def answered(design, site, workload):
    return replace(
        design,
        sites=tuple(entity(one.name, one.answers | site(one.answers)) for one in design.sites),
        workloads=tuple(
            entity(one.name, one.answers | workload(one.answers)) for one in design.workloads
        ),
    )
