"""The move from VMware vSphere: how the VMs move, in which steps, and how to go back."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence

from documents.chapters import options
from documents.writing.context import Context
from documents.writing.markdown import escape, numbered
from documents.writing.outline import Section
from facts.sections.machines import OBSTACLES
from knowledge.briefing.emphasis.migration import (
    Conversion,
    MigrationFigures,
    longest_downtime,
    migration_figures,
)
from knowledge.briefing.emphasis.room_for_move import arrays_that_may_lack_room_for_move
from knowledge.briefing.subjects.concerned import machines_without_memory_size
from knowledge.estate.assessment.of_advice import vsphere_migrations
from knowledge.estate.blueprint.model import BlueprintVm
from knowledge.estate.planning.leaving_vsphere import (
    BEHIND,
    CONVERSIONS,
    CONVERTED,
    REPLACED,
    WAYS,
    VsphereMigration,
    WaveContent,
)
from knowledge.estate.planning.move_methods import (
    ESTIMATES,
    MoveMethod,
    cutover_seconds,
    seconds_to_copy,
)
from knowledge.guidance import guidance
from knowledge.text.catalogue import key_for_count
from knowledge.text.estate.capacity import coarse_duration_text
from knowledge.text.estate.machine_sets import join_names_with_and
from knowledge.text.estate.move_downtime import downtime_text
from knowledge.text.sentences import capitalise_first_letter, comma_list

_UNSUPPORTED = "unsupported-guest"
"""An obstacle that the table of the VMs that are not converted already shows."""
_MAY_USE_VMM = (MoveMethod.UNDECIDED, MoveMethod.VMM)
_FIGURES = ("data", "longest")
_LATER_STEPS = ("leaving.step.try", "leaving.step.move", "leaving.rollback")


def migration_in_summary(context: Context) -> str:
    """Return the paragraph of the summary on the VMs that move from vSphere; empty if none do."""
    if (figures := migration_figures(context.advice)) is None:
        return ""
    sentences = [
        *_sentences_on_what_moves(context, figures),
        *_downtime_sentences(context, figures),
    ]
    return context.with_section_reference(context.join_sentences(sentences), "move")


def _sentences_on_what_moves(context: Context, figures: MigrationFigures) -> Iterator[str]:
    left = context.text(
        "leaving.summary.platform" if figures.leaves_only_old_platform else "leaving.summary.left",
        vms=context.vm_count_text(figures.left_out),
    )
    if figures.left_out and figures.is_whole_inventory:
        counts = {"found": f"{figures.moved + figures.left_out:,}", "moved": f"{figures.moved:,}"}
        yield context.text("leaving.summary.partly", left=left, **counts)
        return
    if figures.left_out:
        text = context.text("leaving.summary.left-out", count=f"{figures.left_out:,}")
        yield context.with_section_reference(text, "scope")
    yield context.text("leaving.summary.moved", moved=context.vm_count_text(figures.moved))


def _downtime_sentences(context: Context, figures: MigrationFigures) -> Iterator[str]:
    if not figures.conversions:
        yield context.text("leaving.summary.not-converted")
    for conversion in figures.conversions:
        count = context.vm_count_text(conversion.machines)
        yield context.text(
            f"leaving.summary.{conversion.method}",
            vms=context.text(
                "leaving.summary.each"
                if conversion.machines == figures.moved
                else "leaving.summary.some",
                vms=count,
            ),
        )
        time, copy = downtime_text(conversion.downtime, context.language), conversion.downtime.copy
        if copy is None:
            yield context.text("leaving.summary.cutover", time=time)
        elif copy.gb:
            if conversion.method is MoveMethod.ADMIN_CENTER:
                yield context.text("leaving.unlisted-guests")
            key = "leaving.summary.used" if copy.is_measured else "leaving.summary.provisioned"
            yield context.text(key, gb=f"{copy.gb:,.0f}", time=time, mbps=f"{copy.mbps:,}")


def vsphere_migration_chapter(context: Context) -> Iterator[str]:
    """Yield the table of methods, the obstacles, the steps, and remarks on each site."""
    sites = vsphere_migrations(context.advice)
    counts = sum((Counter(site.counts) for site in sites), Counter[str]())
    figures = migration_figures(context.advice)
    conversions = figures.conversions if figures else ()
    rows = [
        _row_for_migration_method(context, sites, way)
        for way in WAYS
        if counts[way] and way not in CONVERSIONS
    ]
    whom = "some" if len(conversions) > 1 else "others" if rows else "all"
    rows += [_row_for_conversion(context, conversion, whom) for conversion in conversions]
    if rows:
        head = context.column_headings("machines", "way", "down", "remarks", area="leaving")
        yield from context.table_with_caption(context.text("leaving.ways"), head, rows)
    if figures and conversions:
        yield context.join_sentences(_vm_conversion_sentences(context, figures, counts))
    if rows := [*_migration_obstacle_rows(context, sites)]:
        yield context.text("leaving.obstacles")
        head = context.column_headings("obstacle", "machines", "remedy", area="leaving")
        yield from context.table_with_caption(context.text("leaving.column.obstacle"), head, rows)
    yield context.text("leaving.steps")
    yield numbered([_preparing_step(context, conversions), *map(context.text, _LATER_STEPS)])
    yield from options.remarks_grouped_by_subject(
        context, {site.site: _migration_remarks_for_site(context, site) for site in sites}, "site"
    )
    for site in sites:
        yield from _schedule_of_waves(context, site)


def _preparing_step(context: Context, conversions: Sequence[Conversion]) -> str:
    sentences = [context.text("leaving.step.prepare")]
    if any(each.method in _MAY_USE_VMM for each in conversions):
        record = guidance()[MoveMethod.VMM.record]
        sentences.append(context.with_citations(context.text("leaving.tools"), record))
    if conversions:
        record = guidance()["bitlocker-is-suspended-for-conversion"]
        sentences.append(context.with_citations(context.text("leaving.bitlocker"), record))
    return context.join_sentences(sentences)


def _schedule_of_waves(context: Context, site: VsphereMigration) -> Iterator[str]:
    """Yield which systems stop in which wave, and what the times rest on."""
    if not site.waves:
        return
    rows = _rows_of_waves(context, site, _systems_of_wave_text)
    head = context.column_headings("wave", "systems", *_FIGURES, area="leaving")
    title = context.text("leaving.waves.title", site=escape(site.site))
    yield from context.table_with_caption(title, head, rows)
    basis = context.text(
        "leaving.basis.stated" if site.is_speed_stated else "leaving.basis.assumed",
        mbps=f"{site.mbps:,}",
        cutover=coarse_duration_text(cutover_seconds(), context.language),
    )
    order = "leaving.order.preferred" if site.is_in_preferred_order else "leaving.order.capacity"
    yield context.join_sentences(
        [
            context.text(order) if len(site.waves) > 1 else "",
            context.with_citations(basis, guidance()[ESTIMATES]),
        ]
    )


def _rows_of_waves(
    context: Context, site: VsphereMigration, whom: Callable[[Context, WaveContent], str]
) -> list[list[str]]:
    return [
        [
            context.text("leaving.wave.trial" if wave.is_trial else "leaving.wave", number=number),
            whom(context, wave),
            *_figures_of_wave(context, site, wave),
        ]
        for number, wave in enumerate(site.waves, 1)
    ]


def _figures_of_wave(context: Context, site: VsphereMigration, wave: WaveContent) -> list[str]:
    if wave.gb:
        time = coarse_duration_text(seconds_to_copy(wave.gb, site.mbps), context.language)
        data = context.text("leaving.data", gb=f"{wave.gb:,.0f}", time=time)
    else:
        data = context.text("leaving.data.none" if wave.gb is None else "leaving.data.unknown")
    downtime = downtime_text(longest_downtime(wave.copies, site.method), context.language)
    return [data, capitalise_first_letter(downtime)]


def _row_for_conversion(context: Context, conversion: Conversion, whom: str) -> list[str]:
    method, count = conversion.method, conversion.machines
    return [
        context.text(key_for_count(f"leaving.converted.{whom}", count), count=f"{count:,}"),
        context.with_citations(context.text(f"leaving.way.{method}"), guidance()[method.record]),
        context.text(
            "leaving.down.copy" if conversion.downtime.copy else "leaving.down.cutover",
            time=downtime_text(conversion.downtime, context.language),
        ),
        context.text(f"leaving.support.{method}"),
    ]


def _vm_conversion_sentences(
    context: Context, figures: MigrationFigures, counts: Counter[str]
) -> Iterator[str]:
    def cite(name: str) -> str:
        return context.citations.assign_and_format_source_numbers([guidance()[name]])

    if figures.used_gb:
        key = "leaving.space.partly" if figures.is_use_partly_known else "leaving.space"
        yield context.text(key, used=f"{figures.used_gb:,.0f}")
    methods = {conversion.method for conversion in figures.conversions}
    is_chosen = MoveMethod.ADMIN_CENTER in methods
    if is_chosen or (counts[CONVERTED] and not methods.isdisjoint(_MAY_USE_VMM)):
        yield context.text(
            "leaving.extension.chosen" if is_chosen else "leaving.extension",
            running=cite(MoveMethod.ADMIN_CENTER.record),
            preview=cite("vm-conversion-has-limits"),
            advice=cite("vm-conversion-lacks-its-kit"),
        )


def _row_for_migration_method(
    context: Context, sites: Sequence[VsphereMigration], way: str
) -> list[str]:
    names = [name for site in sites for name in site.ways.get(way, ())]
    count = sum(site.counts.get(way, 0) for site in sites)
    if (
        context.blueprint.workloads.keys() >= set(names)
        and context.count_stated_machines(names) <= count
    ):
        whom = context.display_names(names, start=True)
    else:
        whom = (
            context.display_names(names, "machine")
            if len(names) == count
            else context.vm_count_text(count)
        )
    why = context.with_citations(context.text(f"leaving.why.{way}"), guidance()[BEHIND[way]])
    return [
        whom,
        *(context.text(f"leaving.{key}.{way}") for key in ("way", "down")),
        why,
    ]


def _migration_obstacle_rows(
    context: Context, sites: Sequence[VsphereMigration]
) -> Iterator[list[str]]:
    for obstacle in OBSTACLES:
        names = [name for site in sites for name in site.obstacles.get(obstacle, ())]
        if names and not (
            obstacle == _UNSUPPORTED and any(REPLACED in site.ways for site in sites)
        ):
            label = capitalise_first_letter(context.text(f"leaving.obstacle.{obstacle}"))
            yield [
                label,
                context.display_names(names, "machine"),
                context.text(f"leaving.remedy.{obstacle}"),
            ]


def _migration_remarks_for_site(context: Context, site: VsphereMigration) -> Iterator[str]:
    """Yield sentences on whether a site's hosts can carry the move, and which VMs it leaves out."""
    if plan := site.plan:
        vms = context.vm_count_text(sum(len(wave.moved) for wave in plan.waves))
        tight = {room.site for room in arrays_that_may_lack_room_for_move(context.advice)}
        key = "leaving.waves.memory-only" if site.site in tight else "leaving.waves"
        yield context.text(key, vms=vms, hosts=site.hosts, waves=len(plan.waves))
        if plan.first and site.reused:
            yield context.text("leaving.waves.first", hosts=min(plan.first, plan.waves[0].hosts))
        if plan.borrowed:
            yield context.text("leaving.waves.borrowed", hosts=plan.borrowed)
    elif site.stated:
        yield context.text("leaving.no-plan")
    if site.waves and site.left_out:
        unsized = machines_without_memory_size(context.blueprint, site.left_out)
        yield context.text("leaving.left-out", names=context.machine_set_display_name(unsized))
    if len(site.clusters) > 1:
        yield context.text(
            "leaving.clusters", names=escape(join_names_with_and(site.clusters, context.language))
        )
    if site.elsewhere:
        yield context.text(
            "leaving.elsewhere", names=context.display_names(site.elsewhere, "machine")
        )


def migration_wave_tables_and_notes(context: Context) -> Iterator[str]:
    """Yield a table of each site's migration waves, and a note on how converted VMs differ."""
    sites = vsphere_migrations(context.advice)
    for site in sites:
        yield from _table_of_waves(context, site)
    if unplanned := [site for site in sites if site.hosts and not (site.plan or site.stated)]:
        has_waves = all(site.waves for site in unplanned)
        yield context.text("leaving.not-stated.old-hosts" if has_waves else "leaving.not-stated")
    if sites:
        yield context.cited_full_record_text(guidance()["converted-machines-differ"])


def _table_of_waves(context: Context, site: VsphereMigration) -> Iterator[str]:
    """Yield every VM of each wave, and the hosts on both sides if those are known."""
    if not site.waves:
        return
    rows = _rows_of_waves(context, site, _all_machines_of_wave_text)
    for row, wave in zip(rows, site.plan.waves if site.plan else (), strict=False):
        row.extend(map(str, (wave.hosts, wave.emptied, wave.left)))
    hosts = ("there", "emptied", "left") if site.plan else ()
    head = context.column_headings("wave", "moved", *_FIGURES, *hosts, area="leaving")
    title = context.text("leaving.waves.title", site=escape(site.site))
    yield f"**{title}**"
    yield from context.table_with_caption(title, head, rows, (4, 5, 6) if hosts else ())


def _systems_of_wave_text(context: Context, wave: WaveContent) -> str:
    """Name the systems that move as a whole. Of any other, only some VMs are in the wave."""
    counts = Counter(vm.workload for vm in wave.machines)
    whole = [
        name for name, count in counts.items() if context.count_stated_machines([name]) == count
    ]
    others = [vm for vm in wave.machines if vm.workload not in whole]
    names = [vm.name for vm in others if vm.name]
    return context.join_with_strong_separator(
        [
            *([context.display_names(whole, start=True)] if whole else []),
            *([context.display_names(names, "machine")] if names else []),
            *_unnamed_machines_texts(context, others),
        ]
    )


def _all_machines_of_wave_text(context: Context, wave: WaveContent) -> str:
    texts = [*_unnamed_machines_texts(context, wave.machines)]
    if names := sorted(vm.name for vm in wave.machines if vm.name):
        listed = escape(comma_list(names, context.language))
        vms = context.vm_count_text(len(names))
        texts.append(context.text("leaving.wave.machines", vms=vms, names=listed))
    return context.join_with_strong_separator(texts)


def _unnamed_machines_texts(context: Context, machines: Sequence[BlueprintVm]) -> Iterator[str]:
    for name, count in Counter(vm.workload for vm in machines if not vm.name).items():
        system = context.display_names([name])
        yield context.with_subject_in_parentheses(system, context.vm_count_text(count))


SECTIONS = (
    Section("move", vsphere_migration_chapter, lambda context: vsphere_migrations(context.advice)),
)
