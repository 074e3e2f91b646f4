"""The move from VMware vSphere: in which waves, how each workload moves, and how to go back."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, table
from documents.writing.outline import Section
from facts.machines import OBSTACLES
from knowledge.estate.assessment.of_advice import leaving
from knowledge.estate.capacity.migration_waves import Plan
from knowledge.estate.planning.leaving_vsphere import BEHIND, CONVERTED, WAYS, Leaving
from knowledge.guidance import guidance

_WAVES = ("wave", "moved", "there", "emptied", "left")
MAX_WAVES = 10
_NO_KIT = "vm-conversion-lacks-its-kit"


def chapter(context: Context) -> Iterator[str]:
    """The chapter, for a design in which machines leave vSphere."""
    sites = leaving(context.advice)
    for site in sites:
        yield from _waves(context, site)
        yield from _source(context, site)
    yield _ways(context, sites)
    if rows := [*_obstacles(context, sites)]:
        yield table(context.columns("obstacle", "machines", "remedy", area="leaving"), rows)
    yield context.text("leaving.obstacles-known")
    differences = context.quoted(guidance()["converted-machines-differ"])
    yield bullets(
        [prose(context.text("leaving.networks")), context.text("leaving.rollback"), differences]
    )


def _waves(context: Context, site: Leaving) -> Iterator[str]:
    name = escape(site.site)
    if site.plan is None:
        missing = "leaving.not-stated" if site.hosts else "leaving.no-source-hosts"
        yield context.text("leaving.no-plan" if site.stated else missing, site=name)
        return
    count = sum(len(wave.moved) for wave in site.plan.waves)
    texts = [context.text("leaving.intro", site=name, count=count, hosts=site.hosts)]
    if site.plan.first and site.reused:
        texts.append(context.text("leaving.intro.first", hosts=site.plan.first))
    if site.plan.borrowed:
        texts.append(context.text("leaving.intro.borrowed", hosts=site.plan.borrowed))
    if site.left_out:
        texts.append(context.text("leaving.left-out", names=context.whom(site.left_out)))
    yield context.sentences(texts)
    head, rows = context.columns(*_WAVES, area="leaving"), [*_rows(context, site.plan)]
    yield from context.short_table(context.text("leaving.waves"), head, rows, MAX_WAVES)


def _source(context: Context, site: Leaving) -> Iterator[str]:
    name = escape(site.site)
    if len(site.clusters) > 1:
        yield context.text("leaving.clusters", site=name, names=context.names(site.clusters))
    if site.elsewhere:
        yield context.text("leaving.elsewhere", names=context.whom(site.elsewhere, "machine"))
    used, provisioned = site.space
    if used:
        yield context.text(
            "leaving.space", site=name, used=f"{used:,.0f}", provisioned=f"{provisioned:,.0f}"
        )


def _obstacles(context: Context, sites: Sequence[Leaving]) -> Iterator[list[str]]:
    for obstacle in OBSTACLES:
        names = [name for site in sites for name in site.obstacles.get(obstacle, ())]
        if names:
            label, remedy = (
                context.text(f"leaving.{key}.{obstacle}") for key in ("obstacle", "remedy")
            )
            yield [label, context.whom(names, "machine"), remedy]


def _rows(context: Context, plan: Plan) -> Iterator[list[str]]:
    for position, wave in enumerate(plan.waves, 1):
        counts = Counter(machine.name for machine in wave.moved)
        moved = [
            context.text("leaving.moved", name=escape(name), count=count)
            for name, count in counts.items()
        ]
        figures = (wave.hosts, wave.emptied, wave.left)
        yield [str(position), context.series(moved), *map(str, figures)]


def _ways(context: Context, sites: Sequence[Leaving]) -> str:
    rows = []
    for way in WAYS:
        names = [name for site in sites for name in site.ways.get(way, ())]
        if names:
            why = [context.cite(context.text(f"leaving.why.{way}"), guidance()[BEHIND[way]])]
            if way == CONVERTED:
                why.append(context.cite(context.text("leaving.why.no-kit"), guidance()[_NO_KIT]))
            texts = [context.text(f"leaving.{what}.{way}") for what in ("way", "down")]
            rows.append([texts[0], context.whom(names, "entry"), texts[1], context.sentences(why)])
    return table(context.columns("way", "whom", "down", "why", area="leaving"), rows)


SECTIONS = (Section("move", chapter, lambda context: leaving(context.advice)),)
