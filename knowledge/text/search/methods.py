"""The rows of a table of methods, as plain text."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from facts.answers import ASSUMED
from knowledge.advice import Reason
from knowledge.decisions import RESTARTING
from knowledge.estate.assessment.failures.situation import may_go_unwatched
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Event, Workload
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import Guidance, guidance
from knowledge.reasoning.advisor import facts_of
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.explain.causes import ONLY_ISCSI, cause_of
from knowledge.reasoning.rule_base import is_tagged
from knowledge.rules import Tag
from knowledge.search.proposals.deployments import BALANCERS
from knowledge.search.proposals.method_changes import HOST_CLUSTER, MAX_SERVERS_TRIED, STRETCHED
from knowledge.search.proposals.methods import (
    MAIN_COPIES,
    Method,
    MethodTable,
    Need,
    chosen_method,
)
from knowledge.terms import Verdict
from knowledge.text.catalogue import catalogue, phrase
from knowledge.text.estate import order
from knowledge.text.estate.assessment import (
    published,
    reason_text,
    required_text,
    requirement_text,
    reverts_without_data,
    span_text,
)
from knowledge.text.estate.protection import (
    copy_label,
    copy_option_label,
    guest_label,
    own_copy_words,
)
from knowledge.text.explanation import option_label
from knowledge.text.grounds import facts_sentence, no_guest_storage_named, with_proposals
from knowledge.text.sentences import (
    capitalised,
    deciding_sentence,
    first_sentence,
    sentences,
    series,
)

COLUMNS = ("verdict", "outage", "loss", "inside", "adds", "why")
_DESCRIBED_BY = {
    HOST_CLUSTER: "host-cluster-restarts-machines",
    "guest-cluster": "guest-cluster-protects-stateful",
    "guest-nlb": "guest-nlb-balances-stateless",
    HYPER_V_REPLICA: "replica-copies-to-another-host",
    "backup-restore": "restore-needs-an-off-site-backup",
}
"""Records that say what a method is, where the product's own records do not."""
_RANGES = {"product": "product_release", "guest": "guest_system"}
_BY_HAND = "replica-is-started-by-hand"
_TWO_MEMBERS = "sql-standard-has-two-members"
_HEARTBEAT = "heartbeat-monitoring-restarts-machine"
_SERVICES = "service-monitoring-restarts-service"


@dataclass(frozen=True)
class MethodText:
    """The cells of one row; ``record`` is the source of its reason."""

    label: str
    verdict: str
    outage: str
    loss: str
    inside: str
    adds: str
    reason: str
    record: Guidance | None


def columns(event: Event) -> tuple[str, ...]:
    """The columns besides the method; faults inside a guest concern only the loss of a host."""
    return tuple(column for column in COLUMNS if column != "inside" or event is Event.HOST)


def event_title(table: MethodTable, event: Event, language: str) -> str:
    """The heading of a table; a stretched cluster has two locations to lose."""
    stretched = chosen_method(table.workload, event) == STRETCHED
    return phrase("methods.event.location" if stretched else f"methods.event.{event}", language)


def method_text(method: Method, language: str) -> MethodText:
    """A row in words; a method that cannot be built has a verdict and a reason only."""
    reason, record = _reason(method, language)
    label = _label(method, language)
    # what is built is not advised against where it merely may miss a limit
    at_risk = method.chosen and method.miss and method.verdict is Verdict.DISCOURAGED
    verdict = f"assessment.status.{Status.AT_RISK}" if at_risk else f"verdict.{method.verdict}"
    named = (capitalised(label), phrase(verdict, language))
    if method.workload is None:
        return MethodText(*named, "", "", "", "", reason, record)
    inside = (
        phrase(f"methods.inside.{inside_guest(method)}", language)
        if method.event is Event.HOST
        else ""
    )
    return MethodText(
        *named,
        _figure(method.outage, "outage", language),
        _figure(method.loss, "loss", language),
        inside,
        series(_additions(method, language), language) or "–",
        reason,
        record,
    )


def inside_guest(method: Method) -> str:
    """The response to a failure inside a guest: ``takeover``, ``restart`` or ``nothing``.

    The suffix ``-system`` means that it covers the operating system but not a failed service.
    """
    workload = method.workload
    if workload is None:
        return ""
    if Event.GUEST in workload.guests_cover and workload.group and workload.group.members > 1:
        return "takeover" if Event.SERVICE in workload.guests_cover else "takeover-system"
    if Event.GUEST in workload.hosts_cover:
        return "restart" if _services_are_watched(workload) else "restart-system"
    return "nothing"


def monitoring_note(table: MethodTable, language: str) -> tuple[str, tuple[Guidance, ...]]:
    """What VM monitoring adds to the host cluster, with its sources; empty without a cluster."""
    workload = table.method(Event.HOST, HOST_CLUSTER).workload
    if workload is None or workload.host_layer not in RESTARTING:
        return "", ()
    if _services_are_watched(workload):
        return phrase("methods.monitoring.services", language), (
            guidance()[_HEARTBEAT],
            guidance()[_SERVICES],
        )
    return phrase("methods.monitoring.heartbeat", language), (guidance()[_HEARTBEAT],)


def caveats(table: MethodTable, language: str) -> Iterator[str]:
    """Notes needed to read the figures of a table."""
    if chosen_method(table.workload, Event.SITE) == STRETCHED:
        yield phrase("methods.stretched", language)
    if table.on_excerpt:
        yield phrase("methods.on-excerpt", language)
    rows = (*table.methods(Event.HOST), *table.methods(Event.SITE, MAIN_COPIES))
    if any(method.sampled for method in rows):
        yield phrase("methods.sampled", language, count=MAX_SERVERS_TRIED)


def _services_are_watched(workload: Workload) -> bool:
    return Event.SERVICE in workload.hosts_cover and not may_go_unwatched(workload)


def _label(method: Method, language: str) -> str:
    workload = method.workload
    if method.id == HOST_CLUSTER:
        return phrase("methods.host-cluster", language)
    if workload and method.id == HYPER_V_REPLICA:
        return copy_label(blueprint_of(method.advice), workload, language)
    if workload and method.id == STRETCHED:
        return copy_option_label(blueprint_of(method.advice), workload, method.id, language)
    if workload and method.id == "application":
        if method.event is Event.HOST or workload.deployment in ("ag", "dag", "multi-master"):
            return guest_label(replace(workload, guest_layer=method.id), language)
        return own_copy_words(workload, language)
    if workload and (method.id, workload.deployment) == ("guest-cluster", "fci"):
        return phrase("methods.fci", language)
    return option_label(method.choices[0][0], method.id, language)


def _figure(row: Row | None, what: str, language: str) -> str:
    if row is None or row.status is Status.UNKNOWN:
        return phrase("methods.unknown", language)
    if row.achieved is None:
        return phrase(f"methods.{what}.unbounded", language)
    if reverts_without_data(row):
        return phrase("assessment.span.stateless", language)
    return (
        span_text(row.achieved, language) if row.achieved[1] else phrase("methods.none", language)
    )


def _additions(method: Method, language: str) -> Iterator[str]:
    adds = method.adds
    counts = {"machines": adds.machines, "local": adds.local_machines, "replicas": adds.replicas}
    for key, count in counts.items():
        if count:
            yield phrase(f"methods.adds.{key}{'.one' if count == 1 else ''}", language, count=count)
    if adds.site:
        yield phrase("methods.adds.site", language)
    if adds.host_storage:
        kind = option_label("host_storage", adds.host_storage, language)
        yield phrase("methods.adds.storage", language, kind=kind)
    if adds.shared_storage:
        kind = option_label("guest_storage", adds.shared_storage, language)
        yield phrase("methods.adds.disks", language, kind=kind)
    if adds.witness:
        yield phrase("methods.adds.witness", language)
    if f"methods.adds.{method.id}" in catalogue():
        yield phrase(f"methods.adds.{method.id}", language)
    if adds.licences:
        yield order.summary(adds.licences, language)


def _reason(method: Method, language: str) -> tuple[str, Guidance | None]:
    """The one thing that decides the verdict."""
    if miss := method.miss:
        same = miss.event is method.event and miss.measure in (Measure.RTO, Measure.RPO)
        what = required_text(miss, language) if same else requirement_text(miss, language)
        lead = phrase(f"methods.miss.{miss.status}", language, what=what)
        record = next((guidance()[key] for key in published(miss)), None)
        if alone := _why_alone(method, miss):
            lead = sentences([lead, phrase(f"methods.alone.{alone}", language)], language)
            miss = replace(miss, chain=())  # "0 of 1 votes" would say the same, obscurely
            record = guidance()[_TWO_MEMBERS] if alone == "standard" else record
        return sentences([lead, reason_text(miss, language, named=False)], language), record
    if method.verdict is Verdict.UNDETERMINED:
        rows = (row for row in (method.outage, method.loss) if row and row.missing)
        row = next(rows, None)
        return reason_text(row, language) if row else phrase("methods.undetermined", language), None
    if objection := method.objection:
        if method.id == HYPER_V_REPLICA and objection.slots["decision"] == "pair":
            return phrase("methods.by-hand", language), guidance()[_BY_HAND]
        against, source = _against(method, objection, language)
        merit = _merit(method, language) if method.chosen and method.holds else ""
        return sentences([merit, against], language), source
    record, own = _description(method), f"methods.does.{method.id}"
    if record and own not in catalogue():
        does = first_sentence(record.text[language], language)
    else:
        does = phrase(own if own in catalogue() else f"rationale.copy.{method.id}", language)
    return sentences([_merit(method, language), does], language), record


def _why_alone(method: Method, miss: Row) -> str:
    """Why a group has no partner to take over from a failed host; empty if it has one."""
    workload = method.workload
    group = workload.group if workload else None
    if not (workload and group and group.members == 1 and miss.event is Event.HOST):
        return ""
    if not (workload.copy and workload.copy.remote) or miss.measure is Measure.MEMORY:
        return ""
    return "standard" if workload.edition == "standard" else "remote"


def _merit(method: Method, language: str) -> str:
    """Whether a method that holds is needed, and for which limits."""
    # the host cluster is the least that there is, so it is never the superfluous one
    if method.need in (Need.NOT_ASKED, Need.ALREADY_MET) and method.id != HOST_CLUSTER:
        return phrase(f"methods.need.{method.need}", language)
    rows = (row for row in (method.outage, method.loss) if row and row.required is not None)
    limits = [required_text(row, language) for row in rows if row.status is Status.MET]
    what = "".join(limits)
    if limits[1:]:
        what = phrase("methods.both", language, first=limits[0], second=limits[1])
    if method.need in (Need.CURES, Need.ONLY):
        return phrase(
            f"methods.need.{method.need}",
            language,
            what=what or phrase("methods.requirement", language),
        )
    return phrase("methods.meets", language, what=what) if limits else ""


def _against(method: Method, reason: Reason, language: str) -> tuple[str, Guidance]:
    """An objection, followed by the assumptions that it rests on."""
    cause = cause_of(method.advice, reason)
    # an objection to a storage that was only proposed would answer what nobody asked
    if no_guest_storage_named(method.advice, reason) and ONLY_ISCSI not in cause.guidance:
        return phrase("rationale.no-guest-storage", language), decisive(reason)
    record, own = decisive(cause), f"methods.against.{cause.rule}"
    objection = (
        phrase(own, language) if own in catalogue() else deciding_sentence(record, cause, language)
    )
    facts = with_proposals(method.advice, cause).facts
    if is_tagged(cause, Tag.PRODUCT):
        known = facts_of(method.advice, cause.subject, cause.name)
        facts = tuple(known[field] for key, field in _RANGES.items() if key in record.applies)
    elif own in catalogue() and method.id not in BALANCERS:
        facts = ()  # our own sentences name the fact
    assumed = tuple(fact for fact in facts if fact.origin == ASSUMED and fact.question)
    assumptions = facts_sentence(replace(cause, facts=assumed), language)
    return sentences([objection, assumptions], language), record


def _description(method: Method) -> Guidance | None:
    """The record that describes a method to which nothing objects."""
    name = method.choices[0][1]
    field = "product_own_copy" if method.event is Event.SITE else "product_settled_layer"
    if method.id in ("application", "guest-cluster"):
        facts = facts_of(method.advice, "workload", method.advice.alike("workload", name)[0])
        if records := str(facts[f"{field}_record"].value):
            return guidance()[records.partition(",")[0]]
    return guidance().get(_DESCRIBED_BY.get(method.id, ""))
