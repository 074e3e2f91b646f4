"""The networks of the hosts: how the traffic is divided, and the table of networks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from documents.chapters import options, setting_rows
from documents.writing.context import Context
from documents.writing.grouping import grouped
from facts.question_bank import NO_LIMIT
from knowledge.advice import DecisionTaken
from knowledge.decisions import CONVERGING
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.explain.shared_ports import (
    OWN,
    PATTERN,
    may_be_on_their_own,
    role_on_shared_ports,
    shared_ports,
    sharing,
)
from knowledge.text.catalogue import first_phrase
from knowledge.text.sentences import capitalised

_CABLED = ("fc-san", "shared-sas")
"""Storage that hosts reach over cables of its own."""
_ASPECTS = ("network_redundancy", "virtual_switch", "network_role")


def section(context: Context) -> Iterator[str]:
    """What holds for the ports of the hosts, and a row for each network."""
    described = {
        name: described
        for site in context.sites
        for described, names in context.by_cluster(site, partial(_described, site)).items()
        for name in names
    }
    yield from options.remarks(context, {name: own for name, (own, _) in described.items()}, "site")
    alike = grouped((row, name) for name, (_, own) in described.items() for row in own)
    rows = [
        [context.of(network, context.whom(names, "site") * (len(names) < len(described))), *cells]
        for (network, *cells), names in alike.items()
    ]
    head = context.columns("network", "ports", "redundancy", "switch", "role", area="settings")
    if rows:
        used = 4 if all(row[4] == "–" for row in rows) else 5
        title = context.text("settings.title.networks")
        yield from context.table(title, head[:used], [row[:used] for row in rows])


def _described(site: str, context: Context) -> tuple[tuple[str, ...], tuple[tuple[str, ...], ...]]:
    return tuple(_sentences(context, site)), tuple(_rows(context, site))


def _sentences(context: Context, site: str) -> Iterator[str]:
    choice, decision = context.blueprint.choice, context.advice.decision(PATTERN, site)
    pattern = choice(PATTERN, site).settled
    if pattern and choice("platform", site).settled == "host-cluster":
        lacking = [kind for kind in CONVERGING if choice(f"network.{kind}", site).settled == "nothing"]
        if pattern == "separate" and lacking:
            yield context.text("settings.networks.partly-separate", kinds=_name(context, lacking))
        else:
            yield _cited(context, context.text(f"settings.networks.{pattern}"), decision)
    yield _adapters(context, site)
    yield from options.departures(context, decision)
    yield from setting_rows.details(context, "networks", "site", site, "why")
    for kind in may_be_on_their_own(context.advice, site):
        for family in ("network", *_ASPECTS):
            own = context.advice.decision(f"{family}.{kind}", site)
            texts = options.departures(context, own) if own.in_force and own.chosen else ()
            if text := context.sentences(texts):
                yield context.text("settings.about", what=context.topic(own.topic), text=text)


def _cited(context: Context, text: str, decision: DecisionTaken) -> str:
    """A text on the chosen option, with the page that speaks for it."""
    taken = decision.chosen and context.built(decision).option == decision.chosen
    reason = options.best_merit(context, decision) if taken else None
    return context.cite(text, decisive(reason)) if reason and decisive(reason).primary else text


def _adapters(context: Context, site: str) -> str:
    least, most = context.blueprint.sites[site].adapters
    there = context.answers.sites[site]["adapters"].value
    if there == NO_LIMIT or not isinstance(there, int):
        key = "needed"
    else:
        key = "enough" if there >= most else "too-few" if there < least else "open"
    needed = context.count_range(least, most)
    return context.text(f"settings.ports.{key}", needed=needed, there=there)


def _rows(context: Context, site: str) -> Iterator[tuple[str, ...]]:
    """A row for each network that is, or may be, needed; those alike on shared ports have one."""
    advice, cluster = context.advice, context.blueprint.clusters_at(site)[0]
    for group in shared_ports(advice, site):
        roles = grouped(
            ((role_on_shared_ports(advice, site, kind), kind in group.open), kind)
            for kind in group.kinds
        )
        ports = _ports(context, site, group.kinds[0])
        for (role, is_open), kinds in roles.items():
            name = _name(context, kinds)
            if cluster.storage.kind == "s2d" and "csv" in kinds:
                name = context.join(["S2D", name])
            yield (
                context.text("report.foremost", option=name) if is_open else name,
                ports if len(roles) == 1 else context.text("settings.ports.shared", ports=ports),
                _short(context, "network_redundancy", group.redundancy),
                _short(context, "virtual_switch", group.switch),
                _short(context, "network_role", role) if role and cluster.clustered else "–",
            )
    shared = sharing(advice, site)
    for kind in may_be_on_their_own(advice, site):
        own = advice.decision(f"network.{kind}", site)
        if kind not in shared and OWN in (*own.racing, context.built(own).option):
            cells = [_taken(context, advice.decision(f"{key}.{kind}", site)) for key in _ASPECTS[:2]]
            role = advice.decision(f"network_role.{kind}", site)
            yield (
                options.marked(context, _name(context, [kind]), own),
                _ports(context, site, kind),
                *cells,
                _taken(context, role) if cluster.clustered else "–",
            )
    if cluster.storage.kind in _CABLED:
        mpio = _short(context, "network_redundancy", "mpio")
        ports = context.text(f"settings.ports.{cluster.storage.kind}")
        none = _short(context, "virtual_switch", "no-switch")
        yield context.text("settings.networks.storage"), ports, mpio, none, "–"


def _name(context: Context, kinds: Sequence[str]) -> str:
    return capitalised(context.join(context.text(f"settings.network.{kind}") for kind in kinds))


def _ports(context: Context, site: str, kind: str) -> str:
    host = context.blueprint.clusters_at(site)[0].host
    ports = [port for port in host.ports if kind in port.networks]
    if not ports or ports[0].speed in ("", "not-stated", "unknown"):
        return str(len(ports) or "–")
    return f"{len(ports)} × {context.text(f'cables.speed.{ports[0].speed}')}"


def _short(context: Context, family: str, option: str) -> str:
    keys = (f"settings.option.{family}.{option}", f"option.{family}.{option}")
    return capitalised(first_phrase(keys, context.language))


def _taken(context: Context, decision: DecisionTaken) -> str:
    option = context.built(decision).option
    if not option:
        return capitalised(context.label("option.none"))
    label = _short(context, decision.topic.partition(".")[0], option)
    return _cited(context, options.marked(context, label, decision), decision)
