"""The methods that could protect a workload, each built and assessed like a variant."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cached_property
from math import inf

from facts.design import Design
from facts.design_builder import MAX_WORKLOADS
from knowledge.advice import Advice, Reason
from knowledge.decisions import DECISIONS, RESTARTING, pair
from knowledge.estate.assessment.evaluate import Assessment, assessment_of
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Blueprint, Event, Workload
from knowledge.estate.capacity.failures import Span
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.rule_base import is_tagged
from knowledge.rules import Tag
from knowledge.search.proposals.deployments import (
    BALANCERS,
    deployments_for,
    deployments_with_own_copy,
)
from knowledge.search.proposals.method_additions import Additions, additions
from knowledge.search.proposals.method_changes import (
    HOST_CLUSTER,
    STRETCHED,
    MethodDesign,
    advice_keeping_proposals,
    with_method,
)
from knowledge.search.proposals.ranking import requirement_key
from knowledge.search.proposals.search import REFUSED
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.search.trials import MISSED, excerpt, is_small, worse_than
from knowledge.terms import BARRING, ReasonStatus, Verdict
from knowledge.verdicts import VERDICTS

METHODS: Mapping[Event, tuple[str, ...]] = {
    Event.HOST: (HOST_CLUSTER, "application", "guest-cluster", *BALANCERS, HYPER_V_REPLICA),
    Event.SITE: (
        HYPER_V_REPLICA,
        *(
            option
            for option in DECISIONS["second_copy"].options
            if option not in ("nothing", HYPER_V_REPLICA)
        ),
    ),
}
_DFS = "dfs-replication"
MAIN_COPIES = (HYPER_V_REPLICA, "application", _DFS)
"""The methods for the loss of a site that are shown wherever room is short."""
_TOO_FEW_HOSTS = ("too-many-machines", "too-many-in-use")
Choice = tuple[str, str, str]
"""Topic, subject and option of a decision."""


class Need(StrEnum):
    """What a method that holds is good for; the chosen one may be the ``ONLY`` one."""

    NOT_ASKED = "not-asked"
    ALREADY_MET = "already-met"
    CURES = "cures"
    ONLY = "only"


@dataclass(frozen=True)
class Method:
    """One way to protect a workload against one event.

    ``advice`` is about the design with the method. ``choices`` are its options and ``workload`` is
    what they build, None if it cannot be built. ``outage`` and ``loss`` are rows of its assessment.
    ``objection`` or ``miss`` explains a lowered verdict. ``servers`` counts unrelated servers that
    each get a partner; a ``sampled`` method was tried on one of them.
    """

    event: Event
    id: str
    verdict: Verdict
    chosen: bool
    advice: Advice
    choices: tuple[Choice, ...]
    objection: Reason | None = None
    miss: Row | None = None
    workload: Workload | None = None
    outage: Row | None = None
    loss: Row | None = None
    adds: Additions = field(default_factory=Additions)
    servers: int = 1
    sampled: bool = False
    need: Need | None = None

    @property
    def figures(self) -> tuple[Span | None, ...]:
        """Its outage and its loss in seconds, where they are known and bounded."""
        return tuple(row.achieved if row else None for row in (self.outage, self.loss))

    @property
    def holds(self) -> bool:
        """Whether it can be built and certainly misses nothing."""
        doubtful = self.miss or self.verdict in (*BARRING, Verdict.UNDETERMINED)
        return self.workload is not None and not doubtful

    @property
    def usable(self) -> bool:
        """Whether it can be taken in place of the chosen one."""
        return not (self.chosen or self.workload is None or self.verdict in BARRING)


def alike(advice: Advice) -> list[tuple[str, ...]]:
    """The workloads that share a table; the most critical first."""
    blueprint = blueprint_of(advice)
    groups: dict[Hashable, list[str]] = {}
    for name, workload in sorted(blueprint.workloads.items()):
        key = (
            advice.alike("workload", name),
            tuple((vm.cluster, vm.role, vm.size) for vm in workload.machines),
            blueprint.dependencies[name],
            workload.edition,
            workload.group,
            workload.copy,
        )
        groups.setdefault(key, []).append(name)
    return sorted(map(tuple, groups.values()), key=lambda names: _urgency(blueprint, names[0]))


def _urgency(blueprint: Blueprint, name: str) -> tuple[object, ...]:
    """The shortest outage allowed; then products with a choice to make, and larger machines."""
    workload = blueprint.workloads[name]
    limits = {need.event: need.rto for need in workload.requirements if need.rto is not None}
    return (
        limits.get(Event.HOST, inf),
        limits.get(Event.SITE, inf),
        workload.product not in ("sql-server", "exchange"),
        workload.product == "other",
        -max(vm.size.memory or 0 for vm in workload.machines),
    )


def chosen_method(workload: Workload, event: Event) -> str:
    """The method by which a workload recovers; empty for none."""
    copy = workload.copy or workload.offsite
    if event is Event.SITE:
        leaves = workload.copy is None or workload.copy.remote or workload.copy.kind == STRETCHED
        return copy.kind if copy and leaves else ""
    if workload.guest_layer != "nothing":
        return workload.guest_layer
    if workload.host_layer in RESTARTING:
        return HOST_CLUSTER
    return HYPER_V_REPLICA if copy and copy.kind == HYPER_V_REPLICA else ""


def method_table(advice: Advice, name: str, new_site: str) -> MethodTable:
    """The table of a workload, shared by all readers of an advice."""
    return advice.once(f"methods {new_site} {name}", lambda: MethodTable(advice, name, new_site))


class MethodTable:
    """The methods for one workload of an advice; each is tried when it is first asked for.

    ``new_site`` names the recovery site that a copy gets if the design has no second site.
    """

    def __init__(self, advice: Advice, name: str, new_site: str) -> None:
        self.advice, self.name, self._new_site = advice, name, new_site
        self.workload = blueprint_of(advice).workloads[name]
        self.on_excerpt = not is_small(advice)
        """Whether methods are tried without the load of unrelated workloads."""
        self._methods: dict[tuple[Event, str], Method] = {}

    def methods(self, event: Event, ids: Iterable[str] = ()) -> list[Method]:
        """All methods for an event, or some and the chosen one; the best first."""
        wanted = set(ids or METHODS[event])
        if event is Event.SITE:
            wanted.discard(self._second_own_copy())
        wanted.add(chosen_method(self.workload, event))
        methods = [self.method(event, method) for method in METHODS[event] if method in wanted]
        return sorted(methods, key=lambda method: (not method.chosen, -_rank(method.verdict)))

    def _second_own_copy(self) -> str:
        """The row to leave out: a file server's own copy is DFS Replication, in either form."""
        if self.workload.product != "file-server":
            return _DFS
        rows = (self.method(Event.SITE, method) for method in ("application", _DFS))
        # other things being equal the standby stays, as files are not locked across servers
        return min(rows, key=lambda row: (row.chosen, row.holds, _rank(row.verdict))).id

    def method(self, event: Event, method: str) -> Method:
        """One row of the table."""
        if (event, method) not in self._methods:
            self._methods[event, method] = self._judge(event, method)
        return self._methods[event, method]

    def design_with(self, method: Method) -> Design:
        """The answers that make a method the chosen one, with the figures that its row shows."""
        advice = self.advice
        change = self._change(advice, method.event, method.id, trial=False)
        fresh = recommended(change.design, advice.as_of, advice)
        figures = _figures(assessment_of(fresh), change.names, method.event)
        if tuple(row.achieved for row in figures) == method.figures:
            return change.design
        # Proposing anew leads to another platform than the one that the method was tried on.
        return adopted(self._build(advice, change, method.id).design)

    @cached_property
    def _base(self) -> Advice:
        if not self.on_excerpt:
            return self.advice
        return advice_keeping_proposals(
            replace(excerpt(self.advice, self.name), proposed={}), self.advice, ()
        )

    def _change(self, base: Advice, event: Event, method: str, *, trial: bool) -> MethodDesign:
        blueprint, site = blueprint_of(base), self._new_site
        return with_method(base.design, blueprint, self.name, event, method, site, trial=trial)

    def _judge(self, event: Event, method: str) -> Method:
        if method == chosen_method(self.workload, event):
            unchanged = MethodDesign(self.advice.design, (self.name,))
            chosen = self._assessed(self.advice, unchanged, event, method, chosen=True)
            return replace(chosen, need=Need.ONLY) if self._is_necessary(chosen) else chosen
        choices = _choices(self.advice, self.name, event, method)
        objection = _objection(self.advice, choices, lasting=True)
        if objection and self._nothing_would_lift(event, method, objection):
            verdict = _level(objection)
            return Method(event, method, verdict, False, self.advice, choices, objection)
        change = self._change(self._base, event, method, trial=True)
        trial = self._build(self._base, change, method)
        judged = self._assessed(trial, change, event, method, chosen=False)
        return replace(judged, need=self._need(event)) if judged.holds else judged

    def _is_necessary(self, chosen: Method) -> bool:
        """Whether a discouraged method is chosen because no other is known to hold."""
        others = (method for method in METHODS[chosen.event] if method != chosen.id)
        return (
            chosen.verdict is Verdict.DISCOURAGED
            and chosen.holds
            and not any(self.method(chosen.event, method).holds for method in others)
        )

    def _need(self, event: Event) -> Need | None:
        if not any(need.event is event for need in self.workload.requirements):
            return Need.NOT_ASKED
        rows = assessment_of(self.advice).rows
        statuses = {row.status for row in rows if (row.workload, row.event) == (self.name, event)}
        if statuses.intersection(MISSED):
            return Need.CURES
        return Need.ALREADY_MET if statuses == {Status.MET} else None

    def _nothing_would_lift(self, event: Event, method: str, objection: Reason) -> bool:
        """Whether an objection rests on what the product is, so that a trial can be saved."""
        in_guests = event is Event.HOST and method not in (HOST_CLUSTER, HYPER_V_REPLICA)
        if _level(objection) not in REFUSED and not in_guests:
            return False
        design, entity = self.advice.design, self.advice.design.workload(self.name)
        if self.workload.product == "other" and method in ("application", *BALANCERS):
            # only the user knows whether it is stateless or can replicate itself
            standalone = self.workload.deployment == "standalone"
            return self.workload.stateful if method in BALANCERS else standalone
        if event is Event.SITE:
            own = method == "application" and not deployments_with_own_copy(design, entity)
            return own or all(fact.field in ("product", "guest_system") for fact in objection.facts)
        if self.workload.product in ("other", "print-server"):
            # they form guest clusters without a deployment
            return in_guests and (method != "guest-cluster" or is_tagged(objection, Tag.PRODUCT))
        return in_guests and not deployments_for(design, entity, method)

    def _build(self, base: Advice, change: MethodDesign, method: str) -> Advice:
        if (
            method == HOST_CLUSTER
            and not blueprint_of(base).clusters[self.workload.cluster].clustered
        ):
            return recommended(change.design, base.as_of, base)  # it takes another platform
        return advice_keeping_proposals(change.design, base, change.names)

    def _assessed(
        self, trial: Advice, change: MethodDesign, event: Event, method: str, *, chosen: bool
    ) -> Method:
        names, servers = change.names, len(change.names) + change.left_out
        choices = _choices(trial, names[0], event, method)
        objection = _objection(trial, choices)
        verdict = _verdict(trial, choices, objection, chosen=chosen)
        judged = Method(event, method, verdict, chosen, trial, choices, objection)
        workload = blueprint_of(trial).workloads[names[0]]
        if not chosen and (verdict in REFUSED or chosen_method(workload, event) != method):
            return judged
        assessment = assessment_of(trial)
        outage, loss = _figures(assessment, names, event)
        before = assessment_of(self.advice if chosen else self._base)
        miss = _miss(before, assessment, self.name, names, event)
        # a missed limit says more than a rule that expects one to be missed
        limit = miss is not None and miss.event is event and miss.required is not None
        ties = limit and verdict is Verdict.INSUFFICIENT
        if miss and _rank(lowered := _verdict_of(miss)) < _rank(verdict) + ties:
            judged = replace(judged, verdict=lowered, miss=miss)
        elif _rank(verdict) > _rank(Verdict.UNDETERMINED) and any(
            row.status is Status.UNKNOWN
            and (row.required is not None or row.reason == "answer-missing")
            for row in (outage, loss)
        ):
            judged = replace(judged, verdict=Verdict.UNDETERMINED)
        present = blueprint_of(self.advice)
        fits = len(self.advice.design.workloads) + servers - 1 <= MAX_WORKLOADS
        return replace(
            judged,
            workload=workload if fits else None,
            outage=outage,
            loss=loss,
            adds=additions(present, self.workload, assessment.blueprint, change, event, method),
            servers=servers,
            sampled=bool(change.left_out),
        )


def _choices(advice: Advice, name: str, event: Event, method: str) -> tuple[Choice, ...]:
    blueprint = blueprint_of(advice)
    workload = blueprint.workloads[name]
    if event is Event.SITE:
        return (("second_copy", name, method),)
    if method == HYPER_V_REPLICA:
        return ("second_copy", name, method), ("pair", name, pair("nothing", "nothing"))
    if method != HOST_CLUSTER:
        return (("guest_layer", name, method),)
    if not blueprint.clusters[workload.cluster].clustered:
        return (("platform", workload.site, HOST_CLUSTER),)
    restart = workload.host_layer if workload.host_layer in RESTARTING else RESTARTING[0]
    return (("pair", name, pair("nothing", restart)),)


def _objection(
    advice: Advice, choices: Iterable[Choice], *, lasting: bool = False
) -> Reason | None:
    """The deciding firm objection: a ban by the product's records, else the gravest.

    With ``lasting``, objections to the product come before those to its present deployment.
    """
    reasons = [
        reason
        for topic, name, option in choices
        for key in advice.decision(topic, name).option(option).objections
        if (reason := advice.reasons[key]).status == ReasonStatus.FIRM
    ]
    # storage is lacking wherever something more basic is, such as a second host
    basic = [reason for reason in reasons if not is_tagged(reason, Tag.NO_SHARED_STORAGE)]
    if any(_level(reason) in REFUSED for reason in basic):
        reasons = basic

    def weight(reason: Reason) -> tuple[object, ...]:
        level = _level(reason)
        levels = (Verdict.NOT_SUPPORTED, *[Verdict.DISCOURAGED] * lasting)
        by_product = is_tagged(reason, Tag.PRODUCT) and level in levels
        by_deployment = lasting and reason.slots.get("misses") == "deployment"
        on_copy = reason.slots["decision"] == "second_copy"
        return not by_product, by_deployment, _rank(level), on_copy, len(reason.facts), reason.id

    return min(reasons, key=weight, default=None)


def _level(objection: Reason) -> Verdict:
    return Verdict(objection.slots["level"])


def _verdict(
    advice: Advice, choices: Iterable[Choice], objection: Reason | None, *, chosen: bool
) -> Verdict:
    if objection and _level(objection) in BARRING:
        return _level(objection)
    options = [advice.decision(topic, name).option(option) for topic, name, option in choices]
    if any(
        _rank(option.low) < _rank(Verdict.SUITABLE) and option.low != option.high
        for option in options
    ):
        return Verdict.UNDETERMINED
    if objection:
        return _level(objection)
    return options[0].low if chosen else Verdict.SUITABLE


def _rank(verdict: Verdict) -> float:
    if verdict is Verdict.UNDETERMINED:
        return VERDICTS.index(Verdict.DISCOURAGED) + 0.5
    return VERDICTS.index(verdict)


def _figures(assessment: Assessment, names: Iterable[str], event: Event) -> tuple[Row, Row]:
    """The longest outage and the greatest loss among some workloads."""

    def worst(measure: Measure) -> Row:
        rows = (assessment.recovery(name, event, measure) for name in names)
        return max(rows, key=lambda row: (row.achieved or (0, inf))[1])

    return worst(Measure.RTO), worst(Measure.RPO)


def _miss(
    before: Assessment, after: Assessment, name: str, parts: Iterable[str], event: Event
) -> Row | None:
    """The worst of the requirements for the event, and of those that the method makes worse.

    ``parts`` are the workloads that ``name`` has become; what it missed before, they may miss too.
    """
    own = set(parts)

    def key(row: Row) -> tuple[str, ...]:
        whole = replace(row, workload=name) if row.workload in own else row
        return (*requirement_key(whole), row.reason if row.event is Event.NORMAL else "")

    is_worse = worse_than(before.rows, key)
    misses = (
        row
        for row in after.rows
        if row.status in MISSED
        # a new site gets as many hosts as it takes
        and not (row.reason in _TOO_FEW_HOSTS and row.cluster not in before.blueprint.clusters)
        and (
            (row.workload in own and row.event is event)
            or (row.workload in ("", *own) and is_worse(row))
        )
    )
    return min(
        misses, key=lambda row: (_rank(_verdict_of(row)), row.event is not event), default=None
    )


def _verdict_of(miss: Row) -> Verdict:
    if miss.status is Status.AT_RISK:
        return Verdict.DISCOURAGED
    return Verdict.NOT_SUPPORTED if miss.measure is Measure.SUPPORT else Verdict.INSUFFICIENT
