"""Page one: the proposal, its scope, the picture, the requirements, what to buy and to decide."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from math import inf

from documents.chapters import purchase, requirements, scope
from documents.chapters.decisions import decisions_of, numbers_text
from documents.chapters.figures import figure
from documents.chapters.topology import mermaid
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import escape, heading, prose
from facts.question_bank import UNKNOWN
from knowledge.estate.assessment.model import Status
from knowledge.estate.assessment.of_advice import leaving
from knowledge.estate.blueprint.model import CONTROLLER, Cluster, Event
from knowledge.estate.capacity.failures import (
    BY_HAND,
    OWN_COPY,
    RESTARTS,
    SWITCHES,
    UNAFFECTED,
    Fate,
)
from knowledge.text.catalogue import listed
from knowledge.text.estate.assessment import event_key
from knowledge.text.estate.machine_sets import enumeration, tier_name, urgency
from knowledge.text.estate.places import building_names
from knowledge.text.estate.protection import guest_label
from knowledge.text.estate.systems import system_of
from knowledge.text.estate.verdict import status_text, wishes_text

_MAX_LISTED = 12
"""Up to so many systems may be named in full anyway."""
_MAX_METHODS, _MAX_NAMED = 2, 4
_RECOVERY = {
    **dict.fromkeys((UNAFFECTED, SWITCHES, RESTARTS), "automatic"),
    **dict.fromkeys((OWN_COPY, BY_HAND), "manual"),
}


def title(context: Context) -> str:
    """The title: the project's name, if it has one."""
    project, name = str(context.answers.design["project"].value), context.text("report.title")
    if not project:
        moving = len(context.sites) == 1 and leaving(context.advice)
        site = context.names(context.sites)
        return context.text("front_page.title.move", site=site) if moving else name
    return context.text("report.title.project", project=escape(project), name=name)


def summary(context: Context) -> Iterator[str]:
    """What somebody who reads nothing else has to know."""
    outcomes = (_recovery(context, event) for event in (Event.HOST, Event.SITE))
    wishes = escape(wishes_text(context.blueprint, context.language))
    yield context.sentences(
        [_proposal(context), _in_guests(context), *outcomes, _verdict(context), wishes]
    )
    yield scope.paragraph(context)
    if "physical" in context.drawings:
        yield from figure(context, context.drawings, "physical")
    elif context.sites:
        yield mermaid(context.assessment, context.language)
    yield from requirements.table(context)
    yield purchase.paragraph(context)
    if decisions := decisions_of(context):
        rows = (
            [str(number), decision.question, decision.advice, context.section(decision.section)]
            for number, decision in enumerate(decisions, 1)
        )
        name = context.text("front_page.decisions")
        yield "" if context.has_captions else heading(3, name)
        head = context.columns("number", "question", "advice", "section", area="front_page")
        yield from context.table(name, head, ([cell or "–" for cell in row] for row in rows))


def _proposal(context: Context) -> str:
    """The hosts of each site in one sentence; sites that are built alike are named together."""
    blueprint = context.blueprint
    if not context.sites:
        return ""
    releases = {site: _release(context, site) for site in context.sites}
    common = set(releases.values()) if len(set(releases.values())) == 1 else set()
    machines = Counter(own.site for own in context.workloads for _ in own.own_machines)
    alike = grouped(
        (
            context.of(
                _hosts(context, blueprint.clusters_at(site)), "" if common else releases[site]
            ),
            site,
        )
        for site in sorted(context.sites, key=lambda site: -machines[site])
    )
    places = [
        context.text(
            "front_page.at-each" if sites[1:] else "front_page.at",
            what=what,
            site=context.whom(sites, "site"),
        )
        for what, sites in alike.items()
    ]
    existing = all(cluster.existing for cluster in blueprint.clusters.values())
    release = "".join(common)
    return context.text(
        f"front_page.{'assesses' if existing else 'proposes'}{'.release' if release else ''}",
        what=listed(places, context.language, "front_page.and", "front_page.next"),
        release=release,
    )


def _release(context: Context, site: str) -> str:
    release = context.answers.sites[site]["host_release"]
    return "" if release.value == UNKNOWN else context.answer(release.question, release.value)


def _hosts(context: Context, clusters: Sequence[Cluster]) -> str:
    first, hosts = clusters[0], sum(cluster.hosts or 0 for cluster in clusters)
    site = context.blueprint.sites[first.site]
    storage = context.outcome(context.advice.decision("host_storage", first.site))
    if not all(cluster.hosts for cluster in clusters):
        key = "cluster.uncounted" if first.clustered else "standalone.uncounted"
    elif not first.clustered:
        key = "single" if hosts == 1 else "standalone"
    else:
        key = "clusters" if clusters[1:] else "stretched" if first.stretched else "cluster"
    if first.clustered and not first.undecided:
        storage = context.text(f"front_page.storage.{first.storage.kind}")
    values = {"hosts": hosts, "count": len(clusters), "storage": storage}
    if key == "stretched" and all(site.buildings):
        places = enumeration(building_names(site, context.language), context.language)
        key, values["places"] = "buildings", escape(places)
    text = context.text(f"front_page.{key}", **values)
    return context.text("report.foremost", option=text) if "platform" in first.undecided else text


def _in_guests(context: Context) -> str:
    """The methods inside the guests, if they are few; chapter 3 tells them all."""
    methods = grouped(
        (guest_label(own, context.language), own.name)
        for own in context.workloads
        if own.guest_layer not in ("", "nothing") and own.product != CONTROLLER
    )
    if not 0 < len(methods) <= _MAX_METHODS:
        return ""
    parts = (
        context.text("front_page.in-guests.one", whom=context.whom(names), method=prose(method))
        for method, names in methods.items()
    )
    return context.text("front_page.in-guests", what=enumeration(parts, context.language))


def _recovery(context: Context, event: Event) -> str:
    """Who comes back by itself, who by an operator, and who stays down."""
    fates = requirements.fates_after(context, event)
    required = [name for name in fates if (name, event) in context.rows]
    if not required:
        return ""
    if len(fates) == len(context.workloads) and len({*map(_way, fates.values())}) == 1:
        required = [*fates]  # naming only some would suggest that the others stay down
    ways = grouped((_way(fates[name]), name) for name in required)
    order = [way for way in ("automatic", "manual", "none") if way in ways]
    whom = {way: _with_examples(context, ways[way], event) for way in order}
    *before, last = order
    rest = ways[last]
    is_rest = before and len(required) == len(context.workloads) and len(rest) > _MAX_NAMED
    if is_rest and whom[last] == context.whom(rest):
        whom[last] = context.the_others(rest)
    parts = [
        context.text(f"front_page.recovery.{way}{'' if way == last else '.more'}", whom=whom[way])
        for way in order
    ]
    when = event_key(event, context.blueprint)
    return context.text(
        f"front_page.when.{when}",
        what=listed(parts, context.language, *["front_page.recovery.and"] * 2),
    )


def _way(fate: Fate) -> str:
    """A restart that may find no room is no recovery; a restore may only lack its time."""
    if fate.outage and fate.outage[1] == inf and fate.from_image != "restore-backup":
        return "none"
    return _RECOVERY.get(fate.what, "none")


def _with_examples(context: Context, names: Sequence[str], event: Event) -> str:
    """Many machines with their foremost systems, in the last sentence that is about them."""
    blueprint, whom = context.blueprint, context.whom(names)
    if event is Event.HOST and any(other is Event.SITE for _, other in context.rows):
        return whom
    workloads = sorted(
        (blueprint.workloads[name] for name in names), key=partial(urgency, blueprint)
    )
    counts = Counter(
        (tier_name(blueprint, own), system_of(blueprint, own, vm))
        for own in workloads
        for vm in own.own_machines
        if own.product != CONTROLLER
    )
    first = tier_name(blueprint, workloads[0])
    foremost = [system for (tier, system), _ in counts.most_common() if system and tier == first]
    if len(counts) <= _MAX_LISTED or not first or not foremost:
        return whom
    systems = escape(enumeration(foremost[:2], context.language))
    return context.text("front_page.such-as", whom=whom, systems=systems)


def _verdict(context: Context) -> str:
    assessment = context.assessment
    texts = [escape(status_text(assessment, context.language))]
    decisions = decisions_of(context)
    conditions = {number: own.condition for number, own in enumerate(decisions, 1) if own.condition}
    required = any(event is Event.SITE for _, event in context.rows)
    if conditions and required and assessment.status is Status.MET:
        words = (context.text(f"front_page.condition.{key}") for key in conditions.values())
        what = enumeration(words, context.language)
        reference = numbers_text(context, [*conditions])
        texts.append(context.text("front_page.conditional", what=what, decisions=reference))
    return f"**{context.sentences(texts)}**"
