"""How workloads are protected and why; those protected alike are described once."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.chapters import options
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import escape, prose
from knowledge.advice import DecisionTaken
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.failures.timing import restart_outage
from knowledge.estate.assessment.model import Measure, Row, Status, worst
from knowledge.estate.blueprint.model import CONTROLLER, Event, Origin, Role, Workload
from knowledge.guidance import Guidance, guidance
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.explain.overridden import override_of
from knowledge.terms import Verdict
from knowledge.text.catalogue import catalogue, first_phrase
from knowledge.text.estate.assessment import span_text, witness_text
from knowledge.text.estate.protection import copy_label, guest_label
from knowledge.text.explanation import duration_text, missed_text
from knowledge.text.grounds import is_proposed
from knowledge.text.search.refusals import gravest
from knowledge.text.sentences import before_stop, capitalised
from knowledge.verdicts import FIRM, UNDETERMINED

_LAYERS = ("guest_layer", "host_layer")
_LOCAL_EVENTS = (Event.HOST, Event.GUEST, Event.SERVICE, Event.MAINTENANCE)
_RESTART = "host-cluster-restarts-machines"
_HOST_RECORDS = {
    "restart-and-live-migration": (_RESTART, "live-migration-moves-without-outage"),
    "restart-only": (_RESTART,),
    "restart-alone": (_RESTART,),
}
Group = Sequence[Workload]


def summary_labels(context: Context, workload: Workload) -> tuple[str, ...]:
    """The protection within the site and the second copy; a discouraged one with its reason."""
    labels = []
    for label, topics in (
        (local_label(context, workload), ("pair", *_LAYERS)),
        (remote_label(context, workload), ("second_copy",)),
    ):
        decisions = [context.advice.decision(topic, workload.name) for topic in topics]
        if _is_discouraged(decisions[0]):
            why = _why_chosen(context, workload, decisions)
            labels.append(context.text(f"rationale.despite.{why}", option=label))
        else:
            labels.append(label)
    return tuple(labels)


def _is_discouraged(decision: DecisionTaken) -> bool:
    if decision.fallback or decision.provisional or not decision.chosen:
        return False
    return decision.option(decision.chosen).verdict == Verdict.DISCOURAGED


def _why_chosen(context: Context, workload: Workload, decisions: Sequence[DecisionTaken]) -> str:
    if any(context.as_found(decision) for decision in decisions):
        return "found"
    redundant = decisions[0].topic == "pair" and workload.guest_layer not in ("", "nothing")
    stated = workload.origins.get("deployment") in (Origin.GIVEN, Origin.IMPORTED)
    if (redundant and stated and workload.deployment != "standalone") or any(
        _is_specified(context, decision) for decision in decisions
    ):
        return "specified"
    return "slow-restart" if redundant and _slow_restart(context, [workload]) else "best"


def _is_specified(context: Context, decision: DecisionTaken) -> bool:
    wish = DECISIONS[decision.topic].wish
    wished = bool(wish and decision.chosen) and decision.option(decision.chosen).wished
    proposed = is_proposed(context.advice, "workload", decision.name, wish)
    return bool(override_of(context.advice, decision)) or (wished and not proposed)


def local_label(context: Context, workload: Workload) -> str:
    """The protection within the site, as a noun phrase."""
    pair = context.advice.decision("pair", workload.name)
    if not context.built(pair).option:
        return context.label("option.none")
    parts = []
    if workload.guest_layer not in ("", "nothing"):
        parts.append(prose(guest_label(workload, context.language)))
    if workload.guest_layer == "guest-cluster":
        storage = context.outcome(context.advice.decision("guest_storage", workload.name))
        parts[0] = context.text("rationale.with-storage", what=parts[0], storage=storage)
    if workload.host_layer not in ("", "nothing"):
        parts.append(context.option("host_layer", workload.host_layer))
    return _marked(context, " + ".join(parts) or context.label("option.pair.nothing"), pair)


def remote_label(context: Context, workload: Workload) -> str:
    """The second copy and where it is kept, as a noun phrase."""
    decision = context.advice.decision("second_copy", workload.name)
    if not context.built(decision).settled:
        return context.outcome(decision)
    if _is_backed_by_peers(context, workload):
        return context.text("rationale.copy.peers.name")
    label = prose(copy_label(context.blueprint, workload, context.language))
    if context.built(decision).option == "hyper-v-replica":
        method = context.advice.decision("replica_authentication", workload.name)
        label = context.join([label, context.outcome(method)])
    if workload.copy and workload.copy.remote:
        site = context.blueprint.clusters[workload.copy.target].site
        label = context.text("rationale.copy.at", what=label, site=escape(site))
    if workload.extension and (third := workload.extension.site):
        label = context.text("rationale.copy.extended", what=label, site=escape(third))
    if workload.copy and workload.offsite:
        label = context.text("rationale.copy.with-backup", what=label)
    return _marked(context, label, decision)


def _is_backed_by_peers(context: Context, workload: Workload) -> bool:
    """Whether it is a controller that is copied nowhere, while its domain runs elsewhere too."""
    copy = workload.copy
    copied = workload.offsite or (copy and (copy.remote or copy.kind != "application"))
    if workload.product != CONTROLLER or copied:
        return False
    blueprint = context.blueprint
    others = (site for site in blueprint.sites if site != workload.site)
    return any(blueprint.has_controller(site, workload.site) for site in others)


def _marked(context: Context, label: str, decision: DecisionTaken) -> str:
    if decision.fallback:
        return context.text("rationale.closest", option=label)
    if decision.provisional or (option := decision.option(decision.chosen)).verdict == UNDETERMINED:
        return context.text("report.foremost", option=label)
    if option.verdict in (Verdict.RECOMMENDED, Verdict.SUITABLE, Verdict.DISCOURAGED):
        return label  # the paragraph of a discouraged option gives its drawback
    return context.text("report.but", option=label, verdict=context.verdict(option))


def within_site(context: Context) -> Iterator[str]:
    """A paragraph for each kind of protection within a site."""

    def key(workload: Workload) -> object:
        return (
            local_label(context, workload),
            context.sentences(_members(context, workload)),
            _local_event(workload),
            _mixed_vendors(context, workload),
            *(_reservation_key(context, workload, topic) for topic in ("pair", *_LAYERS)),
        )

    for group in grouped((key(workload), workload) for workload in context.workloads).values():
        yield _paragraph(context, group, local_label(context, group[0]), _local(context, group))


def copies(context: Context) -> Iterator[str]:
    """A paragraph for each kind of second copy."""

    def key(workload: Workload) -> object:
        doubts = _reservation_key(context, workload, "second_copy")
        return remote_label(context, workload), _requires(workload, Event.SITE), doubts

    for group in grouped((key(workload), workload) for workload in context.workloads).values():
        yield _paragraph(context, group, remote_label(context, group[0]), _remote(context, group))


def _reservation_key(context: Context, workload: Workload, topic: str) -> object:
    """What has to be equal for workloads to share their reservations."""
    decision = context.advice.decision(topic, workload.name)
    reason = gravest(context.advice, decision.option(decision.chosen)) if decision.chosen else None
    against = reason and (reason.rule, tuple(fact.value for fact in reason.facts))
    wished = any(option.wished for option in decision.options)
    return against, wished, decision.gap, decision.racing, override_of(context.advice, decision)


def _paragraph(context: Context, group: Group, label: str, parts: Iterator[str]) -> str:
    whom = context.whom(workload.name for workload in group)
    why = context.sentences(dict.fromkeys(parts))
    return context.text("rationale.decision", title=capitalised(label), whom=whom, why=why)


def _requires(workload: Workload, event: Event) -> bool:
    return any(need.event is event for need in workload.requirements)


def _local_event(workload: Workload) -> Event | None:
    return next((event for event in _LOCAL_EVENTS if _requires(workload, event)), None)


def _mixed_vendors(context: Context, workload: Workload) -> bool:
    vendors = context.answers.sites[workload.site]["host_processors"].value
    return workload.host_layer == "restart-and-live-migration" and vendors == "other-makers"


def _local(context: Context, group: Group) -> Iterator[str]:
    first = group[0]
    event = _local_event(first)
    pair, guest, host = (context.advice.decision(topic, first.name) for topic in ("pair", *_LAYERS))
    yield _required(context, group, event) if event else context.text("rationale.required.nothing")
    if not context.built(pair).settled:
        yield context.undecided(pair)
        yield context.still_open(pair)
        return
    redundant = first.guest_layer not in ("", "nothing")
    if redundant:
        yield _slow_restart(context, group)
        yield context.cite(_takeover(context, first), *_source(context, group, "guest_layer"))
        yield from _members(context, first)
        if added := sum(vm.new for workload in group for vm in workload.machines_as(Role.MEMBER)):
            yield context.text(
                "rationale.added" if added > 1 else "rationale.added.one", count=added
            )
    else:
        records = (guidance()[name] for name in _HOST_RECORDS.get(first.host_layer, ()))
        yield context.cite(
            context.text(f"report.summary.host.{first.host_layer or 'nothing'}"), *records
        )
        if _covered_by_copy(first):
            yield context.text("rationale.covered-by-copy")
    if _mixed_vendors(context, first):
        yield context.text("report.summary.one-maker")
    if event:
        yield _missed(context, group, event)
    if in_operation := context.as_found(host):
        yield in_operation
        return
    yield fallback_gap(context, pair)
    reservations = [options.reservation(context, layer) for layer in (guest, host)]
    yield from reservations if any(reservations) else [options.reservation(context, pair)]
    if all(map(_saves_enterprise, group)):
        yield context.text("rationale.runner-up.enterprise")
    yield from (_passed_over(context, layer) for layer in (guest, host))


def _passed_over(context: Context, decision: DecisionTaken) -> str:
    """The option that has more in its favour than the preference that is built, if any."""
    if not decision.chosen or not (wish := decision.option(decision.chosen)).wished:
        return ""
    rival = options.runner_up(context, decision)
    better = rival and not rival.objections and len(rival.merits) > len(wish.merits)
    return options.runner_up_text(context, decision) if better else ""


def _slow_restart(context: Context, group: Group) -> str:
    """Why a second server has to run, where a restart by the hosts would not do."""
    if Event.HOST not in group[0].hosts_cover:
        return ""
    span, _ = restart_outage(group[0], host_down=True)
    limits = (
        row.required for row in _rows(context, group, Event.HOST) if row.measure is Measure.RTO
    )
    if not any(limit is not None and limit < span[1] for limit in limits):
        return ""
    return context.text("rationale.slow-restart", span=span_text(span, context.language))


def _saves_enterprise(workload: Workload) -> bool:
    """Whether an availability group of all its servers would exceed the Standard edition."""
    standby = workload.machines_as(Role.STANDBY)
    return workload.deployment == "fci" and workload.edition == "standard" and bool(standby)


def _covered_by_copy(workload: Workload) -> bool:
    """Whether only its copy brings it back after a host failure."""
    unprotected = Event.HOST not in workload.hosts_cover | workload.guests_cover
    return unprotected and _requires(workload, Event.HOST) and workload.copy is not None


def _takeover(context: Context, workload: Workload) -> str:
    """How the guests fail over, in the product's terms where it has some."""
    key = f"rationale.guest.{workload.guest_layer}"
    keys = (f"{key}.{workload.deployment}", f"{key}.{workload.product}", key)
    return first_phrase(keys, context.language)


def _members(context: Context, workload: Workload) -> Iterator[str]:
    group = workload.group
    if group and group.votes:
        key = "members.two-sites" if group.remote_votes else "members"
        yield context.text(f"rationale.{key}", votes=group.votes, remote=group.remote_votes)
        place = witness_text(workload, context.language)
        yield context.text(
            "rationale.members.witness" if group.witness else "rationale.members.alone", place=place
        )


def _remote(context: Context, group: Group) -> Iterator[str]:
    first = group[0]
    decision = context.advice.decision("second_copy", first.name)
    required = _requires(first, Event.SITE)
    taken = context.built(decision).settled
    for_host = "host" in decision.gap or all(map(_covered_by_copy, group))
    if taken and decision.beside:
        yield context.text("rationale.required.copy-for-host")
        yield _mechanism(context, group, taken)
    if required:
        yield _required(context, group, Event.SITE)
    else:
        yield context.text(
            "rationale.required.copy-for-host" if for_host else "rationale.required.no-site"
        )
    if not taken:
        yield context.undecided(decision)
        yield context.still_open(decision)
        return
    if decision.beside:
        yield context.text(f"rationale.copy.{decision.beside}")
    else:
        yield _mechanism(context, group, taken)
    yield from _added_controllers(context, group)
    if required:
        yield _missed(context, group, Event.SITE)
    yield fallback_gap(context, decision)
    yield options.reservation(context, decision)
    yield _passed_over(context, decision)
    if taken == "stretched-cluster" and all(workload.group for workload in group):
        yield context.text("rationale.copy.stretched-cluster.members")


def _mechanism(context: Context, group: Group, taken: str) -> str:
    """How the copy is kept, in the product's terms where the group has only one product."""
    key = f"rationale.copy.{taken}"
    if _is_backed_by_peers(context, group[0]):
        return context.text("rationale.copy.peers")
    if taken == "application":
        if not any(_in_two_places(context, workload) for workload in group):
            return context.text("rationale.copy.application-in-one-place")
        own = f"{key}.{group[0].product}"
        if len({workload.product for workload in group}) == 1 and own in catalogue():
            key = own
    return context.cite(context.text(key), *_source(context, group, "second_copy"))


def _added_controllers(context: Context, group: Group) -> Iterator[str]:
    blueprint, names = context.blueprint, {workload.name for workload in group}
    added = (vm for vm in blueprint.added_controllers if vm.workload in names)
    if sites := [blueprint.clusters[vm.cluster].site for vm in added]:
        yield context.text("rationale.controllers-added", sites=context.whom(sites, "site"))


def _in_two_places(context: Context, workload: Workload) -> bool:
    clusters = context.blueprint.clusters
    home = clusters[workload.cluster]
    return home.stretched or bool(
        workload.copy and clusters[workload.copy.target].site != home.site
    )


def _required(context: Context, group: Group, event: Event) -> str:
    needs = [need for workload in group for need in workload.requirements if need.event is event]
    rto = min((need.rto for need in needs if need.rto is not None), default=None)
    rpo = min((need.rpo for need in needs if need.rpo is not None), default=None)
    language = context.language
    campus = event is Event.SITE and all(
        workload.copy
        and not workload.copy.remote
        and context.blueprint.clusters[workload.cluster].stretched
        for workload in group
    )
    outage = context.text("rationale.rto.any" if rto is None else "rationale.rto.none")
    if rto:
        outage = context.text("rationale.rto", time=duration_text(rto, language))
    loss = context.text("rationale.rpo", time=duration_text(rpo, language)) if rpo else ""
    if rpo == 0:
        loss = context.text("rationale.rpo.none")
    text = context.text(
        "rationale.required.with-loss" if loss else "rationale.required",
        when=context.text("rationale.when.location-loss" if campus else f"rationale.when.{event}"),
        outage=outage,
        loss=loss,
    )
    if len({(need.rto, need.rpo) for need in needs}) > 1:
        return before_stop(text, f"({context.text('rationale.strictest')})")
    stated = any(need.origin is Origin.GIVEN and not need.unknown for need in needs)
    if stated or rto is not None:
        return text
    return before_stop(text, f"({context.text('rationale.not-stated')})")


def _rows(context: Context, group: Group, event: Event) -> list[Row]:
    return [row for workload in group for row in context.rows.get((workload.name, event), ())]


def _missed(context: Context, group: Group, event: Event) -> str:
    """The workloads that may miss the requirement; the figures are in chapter 2."""
    rows = _rows(context, group, event)
    status = worst(row.status for row in rows)
    if status is Status.MET:
        return ""
    whom = context.whom(row.workload for row in rows if row.status is status)
    return context.text(f"rationale.achieved.{status}", whom=whom)


def fallback_gap(context: Context, decision: DecisionTaken) -> str:
    """That an option is only the closest one, and what it misses; empty for any other."""
    missed = prose(missed_text(decision.gap, context.language))
    return context.text("report.summary.fallback", missed=missed) if decision.fallback else ""


def _source(context: Context, group: Group, topic: str) -> list[Guidance]:
    """A record that states the chosen mechanism, if one speaks for the whole group."""
    cited = []
    for workload in group:
        decision = context.advice.decision(topic, workload.name)
        merits = context.reasons(decision.option(decision.chosen).merits if decision.chosen else ())
        own = (
            merit for merit in merits if merit.status == FIRM and merit.slots["decision"] == topic
        )
        cited.append([record for record in map(decisive, own) if record.certainty == "stated"])
    return [record for record in cited[0] if all(record in records for records in cited)][:1]
