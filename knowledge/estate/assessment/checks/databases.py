"""Each SQL Server against what it serves: the products that depend on it, and production."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile

from facts.question_bank import UNKNOWN
from facts.releases import order
from knowledge.estate.assessment.causes import Cause
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import AnswerKey, Blueprint, Event, Origin, Workload
from knowledge.estate.blueprint.purchase_terms import ProductRelease
from knowledge.estate.licensing.sql import FOR_TESTS
from knowledge.guidance import Guidance, guidance
from knowledge.rules import applies_to

_FULL_EDITION = (
    *("sharepoint-needs-a-full-edition", "skype-pool-needs-a-full-edition"),
    *("scom-needs-a-full-edition", "vmm-needs-a-full-edition", "configmgr-needs-a-full-edition"),
    "dynamics-may-need-a-full-edition",
)
_FOLLOWS_THE_LIFECYCLE = "configmgr-sql-releases"
"""This list loses a release when its support ends, so it was longer for an earlier design."""
_RELEASES = (
    *("sharepoint-2013-sql-releases", "sharepoint-2016-sql-releases"),
    *("sharepoint-2019-sql-releases", "sharepoint-subscription-sql-releases"),
    *("skype-2019-sql-releases", "skype-newest-listed-sql"),
    *("scom-2019-sql-releases", "scom-newest-listed-sql"),
    *("scom-2016-listed-sql", "scom-2019-listed-sql", "scom-2022-listed-sql"),
    *("vmm-2025-sql-releases", "vmm-2022-sql-releases", "vmm-newest-listed-sql"),
    _FOLLOWS_THE_LIFECYCLE,
)
_NO_MIRRORING = ("configmgr-database-is-not-mirrored", "skype-database-is-not-mirrored")
_SMALL_EDITIONS = ("express", "web")
_STANDBY_FARM = "sharepoint-standby-farm"
_BY_SQL_SERVER = ("application", "log-shipping")


def database_rows(blueprint: Blueprint) -> Iterator[Row]:
    """A row for each fault. Of several servers that may be meant, one that fits is enough."""
    for name, workload in sorted(blueprint.workloads.items()):
        if workload.edition == "developer" and not blueprint.terms.sql[name].for_tests:
            row = _row(workload, Status.AT_RISK, Cause.DEVELOPER_IN_PRODUCTION, FOR_TESTS)
            yield _unsettled(row, blueprint.terms.sql[name].unknown_environment)
        for dependency in blueprint.dependencies[name] if workload.needs_database else ():
            servers = [
                blueprint.workloads[provider]
                for provider in dependency.providers
                if provider in blueprint.terms.sql
            ]
            for check, records in _CHECKS if servers else ():
                if needs := [*_needs(blueprint, workload, records)]:
                    rows = (check(blueprint, workload, server, needs) for server in servers)
                    faults = [*filter(None, takewhile(bool, rows))]
                    if len(faults) == len(servers):
                        yield max(faults, key=lambda row: row.status.rank)


def _row(workload: Workload, status: Status, reason: str, record: str, **values: str) -> Row:
    about = (workload.name, workload.cluster, Event.NORMAL, Measure.SUPPORT)
    return Row(*about, status, reason, values=tuple(values.items()), records=(record,))


def _unsettled(row: Row, missing: Iterable[AnswerKey]) -> Row:
    """A fault that rests on answers which nobody gave asks for them."""
    if keys := tuple(missing):
        return replace(
            row, status=Status.UNKNOWN, reason=Cause.ANSWER_MISSING, values=(), missing=keys
        )
    return row


def _needs(blueprint: Blueprint, workload: Workload, records: Iterable[str]) -> Iterator[Guidance]:
    """The records that may speak of a workload."""
    facts = {
        "product": workload.product,
        "deployment": workload.deployment,
        "guest_system": workload.guest_system,
        "product_release": blueprint.terms.releases[workload.name].value,
    }
    listed = (guidance()[record] for record in records)
    return (record for record in listed if applies_to(record, "own", facts) != "no")


def _not_stated(blueprint: Blueprint, workload: Workload, need: Guidance) -> Iterator[AnswerKey]:
    """The answers by which a record applies to a workload, as far as they are not stated."""
    by_release = need.applies["product"][workload.product] != "any"
    if by_release and not blueprint.terms.releases[workload.name].stated:
        yield AnswerKey("workload", workload.name, "product_release")
    if "guest" in need.applies and workload.origins.get("guest_system") is not Origin.GIVEN:
        yield AnswerKey("workload", workload.name, "guest_system")


def _edition_fault(
    blueprint: Blueprint, workload: Workload, server: Workload, needs: Sequence[Guidance]
) -> Row | None:
    if server.edition not in (*_SMALL_EDITIONS, UNKNOWN):
        return None
    need = needs[0]
    if need.certainty == "unconfirmed":
        row = _row(
            workload, Status.AT_RISK, Cause.DATABASE_EDITION_UNSURE, need.id, name=server.name
        )
    else:
        row = _row(workload, Status.NOT_MET, Cause.DATABASE_EDITION, need.id, name=server.name)
    # an assumed release is the one of the guest's day, and no later one takes a small edition
    unknown = {
        AnswerKey("workload", server.name, "sql_edition"): server.edition,
        AnswerKey("workload", workload.name, "product_release"): (
            blueprint.terms.releases[workload.name].value
        ),
    }
    return _unsettled(row, (key for key, value in unknown.items() if value == UNKNOWN))


def _release_fault(
    blueprint: Blueprint, workload: Workload, server: Workload, needs: Sequence[Guidance]
) -> Row | None:
    release = blueprint.terms.releases[server.name]
    own = () if release.stated else (AnswerKey("workload", server.name, "product_release"),)
    for need in needs:
        if fault := _outside_the_list(release, need):
            status, reason, needed = fault
            row = _row(workload, status, reason, need.id, name=server.name, needed=needed)
            return _unsettled(row, (*own, *_not_stated(blueprint, workload, need)))
    return None


def _outside_the_list(release: ProductRelease, need: Guidance) -> tuple[Status, str, str] | None:
    """Return status, reason and the nearest supported release if a record may exclude this one."""
    first, last, listed = (str(need.values.get(key, "")) for key in ("first", "last", "listed"))
    if release.value == UNKNOWN:
        return Status.UNKNOWN, Cause.ANSWER_MISSING, ""
    not_dropped_yet = need.id == _FOLLOWS_THE_LIFECYCLE and release.in_support
    if first and order(release.value) < order(first) and not not_dropped_yet:
        return Status.NOT_MET, Cause.DATABASE_TOO_OLD, first
    if last and order(release.value) > order(last):
        return Status.NOT_MET, "database-too-new", last
    if listed and order(release.value) > order(listed):
        return Status.AT_RISK, "database-not-listed", listed
    return None


def _mirroring_fault(
    blueprint: Blueprint, workload: Workload, server: Workload, needs: Sequence[Guidance]
) -> Row | None:
    if server.deployment != "mirroring":
        return None
    row = _row(workload, Status.NOT_MET, Cause.DATABASE_MIRRORED, needs[0].id, name=server.name)
    return _unsettled(row, _not_stated(blueprint, workload, needs[0]))


def _copy_fault(
    blueprint: Blueprint, workload: Workload, server: Workload, needs: Sequence[Guidance]
) -> Row | None:
    """A standby farm needs a running SQL Server beside it, which a replica is not."""
    standby = workload.copy and workload.copy.is_by_application and workload.copy.remote
    # a database without any copy is missed where the loss of the site is judged
    if not standby or not server.copy or server.copy.kind in _BY_SQL_SERVER:
        return None
    return _row(server, Status.AT_RISK, Cause.STANDBY_FARM_NOT_FED, needs[0].id, name=workload.name)


_CHECKS = (
    (_edition_fault, _FULL_EDITION),
    (_release_fault, _RELEASES),
    (_mirroring_fault, _NO_MIRRORING),
    (_copy_fault, (_STANDBY_FARM,)),
)
"""Each check of a server, with the records that may ask for it."""
