"""The networks of the hosts: how the traffic is divided, and the table of networks."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from documents.chapters import options, settings
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import sparse_table
from facts.question_bank import NO_LIMIT
from knowledge.advice import DecisionTaken
from knowledge.decisions import CONVERGING
from knowledge.guidance import guidance
from knowledge.reasoning.explain.shared_ports import (
    OWN,
    PATTERN,
    SharedPorts,
    may_be_on_their_own,
    role_on_shared_ports,
    sharing,
    sure_networks,
)

_WITHOUT_NETWORK = ("fc-san", "shared-sas")
"""Storage that hosts reach over cables of its own."""
_ISCSI = ("iscsi-host", "iscsi-guest")


def networks(context: Context) -> Iterator[str]:
    """The ports of the hosts, once for the sites that are alike, and the table of networks."""
    alike = grouped(
        (text, name)
        for site in context.sites
        for text, names in context.by_cluster(site, partial(_paragraph, site)).items()
        for name in names
    )
    for text, sites in alike.items():
        yield context.text("report.summary.line", name=context.names(sites), said=text)
    head = context.columns("network", "site", "redundancy", "virtual-switch", "cluster-role")
    yield sparse_table(head, _networks(context))


def _paragraph(site: str, context: Context) -> str:
    details = settings.details(context, "networks", "site", site)
    return context.sentences([*_pattern(context, site), _adapters(context, site), *details])


def _pattern(context: Context, site: str) -> Iterator[str]:
    pattern = context.blueprint.choice(PATTERN, site).settled
    if not pattern or context.blueprint.choice("platform", site).settled != "host-cluster":
        return
    decision = context.advice.decision(PATTERN, site)
    sharing_kinds = context.join(
        context.label(f"network.short.{kind}")
        for kind in CONVERGING
        if context.blueprint.choice(f"network.{kind}", site).settled == "nothing"
    )
    if pattern == "separate" and sharing_kinds:
        yield context.text("rationale.networks.partly-separate", kinds=sharing_kinds)
    else:
        yield _cited(context, context.text(f"rationale.networks.{pattern}"), decision)
    yield options.reservation(context, decision)
    storage = context.blueprint.choice("host_storage", site).settled
    if storage == "s2d":
        yield context.text("rationale.networks.s2d")
    elif storage in _WITHOUT_NETWORK:
        yield context.text("report.summary.networks.none")
    kinds = sure_networks(context.advice, site)
    if pattern != "separate" and kinds.intersection(_ISCSI):
        yield context.text("rationale.networks.iscsi")


def _cited(context: Context, text: str, decision: DecisionTaken) -> str:
    """A text on the chosen option, with the pages that speak for it."""
    reason = options.best_merit(context, decision) if decision.chosen else None
    records = [guidance()[name] for name in reason.guidance] if reason else []
    return context.cite(text, *(record for record in records if record.primary))


def _taken(context: Context, decision: DecisionTaken) -> str:
    """What is taken, marked while that is open, and its verdict where something is against it."""
    text, settled = context.outcome(decision), context.built(decision).settled
    if not settled:
        return text
    option = decision.option(settled)
    if option.objections:
        return context.text("report.but", option=text, verdict=context.verdict(option))
    return _cited(context, text, decision)


def _adapters(context: Context, site: str) -> str:
    least, most = context.blueprint.sites[site].adapters
    needed = context.count_range(least, most)
    there = context.answers.sites[site]["adapters"]
    if there.value == NO_LIMIT or not isinstance(there.value, int):
        key = "adapters.unknown"
    else:
        enough = "yes" if there.value >= most else "no" if there.value < least else "open"
        key = f"adapters.{enough}"
    return context.text(f"report.{key}", needed=needed, there=there.value)


def _networks(context: Context) -> list[list[str]]:
    """A row for each network that is, or may be, needed; the same for several sites once."""
    rows: dict[tuple[str, ...], list[str]] = {}
    for site in context.sites:
        for own, names in context.by_cluster(site, partial(_rows, site)).items():
            for row in own:
                rows.setdefault(row, []).extend(names)
    named = len({name for names in rows.values() for name in names}) > 1 or context.sites[1:]
    return [
        [name, context.names(names) if named else "–", *cells]
        for (name, *cells), names in rows.items()
    ]


def _rows(site: str, context: Context) -> tuple[tuple[str, ...], ...]:
    shared = sharing(context.advice, site)
    rows = []
    for kind, ports in shared.items():
        cells = _shared(context, site, kind, ports)
        rows.append((_name(context, kind, settled=kind not in ports.open), *cells))
    for kind in may_be_on_their_own(context.advice, site):
        own = context.advice.decision(f"network.{kind}", site)
        if kind not in shared and OWN in own.racing:
            rows.append(
                (_name(context, kind, settled=own.chosen == OWN), *_own(context, site, kind))
            )
    return tuple(rows)


def _name(context: Context, kind: str, *, settled: bool) -> str:
    name = context.label(f"network.short.{kind}")
    return name if settled else context.text("report.foremost", option=name)


def _own(context: Context, site: str, kind: str) -> list[str]:
    topics = (
        f"{family}.{kind}" for family in ("network_redundancy", "virtual_switch", "network_role")
    )
    return [_taken(context, context.advice.decision(topic, site)) for topic in topics]


def _shared(context: Context, site: str, kind: str, ports: SharedPorts) -> list[str]:
    """A network on ports that it shares with others."""
    role = role_on_shared_ports(context.advice, site, kind)
    return [
        context.option(f"network_redundancy.{kind}", ports.redundancy),
        context.option(f"virtual_switch.{kind}", ports.switch),
        context.option(f"network_role.{kind}", role) if role else "–",
    ]
