"""Whether the design carries its load: needed against available, for each cluster and line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import ceil

from documents.chapters.sizing_table import host_size, planning_basis, sizing_table
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape, table
from knowledge.estate.assessment.load import required_cases
from knowledge.estate.assessment.model import Measure, Row
from knowledge.estate.assessment.utilisation import Usage, Utilisation, utilisation
from knowledge.estate.blueprint.model import Cluster, Event
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.estate.capacity.failures import Span
from knowledge.estate.capacity.packing import ANY_ORDER
from knowledge.estate.capacity.site_capacity import NOT_STATED
from knowledge.search.sizings import sizings
from knowledge.tables.storage_space import GIB, TB
from knowledge.text.estate.capacity import (
    as_placed,
    bandwidth_text,
    case_text,
    fit_text,
    remedy_text,
    risks_text,
)
from knowledge.text.search.sizings import comparison, measured_texts

_COLUMNS = ("cluster", "resource", "needed", "available", "use")
_ORDER = (Measure.PROCESSORS, Measure.MEMORY, Measure.DISK)


def section(context: Context) -> Iterator[str]:
    """Clusters with the same figures are told once."""
    blueprint, uses = context.blueprint, utilisation(context.assessment)
    clusters = blueprint.clusters.values()
    alike = grouped((tuple(_rows(context, own, uses[own.name])), own.label) for own in clusters)
    rows = [
        [" " if index else _each(context, labels), *cells]
        for lines, labels in alike.items()
        for index, cells in enumerate(lines)
    ]
    lines = list(_lines(context))
    measured = any(use.usages for use in uses.values())
    if measured:
        yield context.introduce("load.about")
    elif any(vm.size.memory for own in context.workloads for vm in own.machines):
        yield context.text("rationale.load.no-hosts")
    else:
        yield context.text("rationale.no-sizes")
    if rows or lines:
        skipped = 1 if len(clusters) == 1 and not lines else 0
        head = context.columns(*_COLUMNS, area="load")[skipped:]
        cells = (row[skipped:] for row in (*rows, *lines))
        title = context.text("load.title")
        yield from context.table(title, head, cells, numeric=range(2 - skipped, len(head)))
    bases = {own.name: _basis(context, own, uses[own.name]) for own in clusters}
    stated = [basis for basis in bases.values() if basis]
    common = stated[0] if stated[1:] and len(stated) == len(bases) and len(set(stated)) == 1 else ""
    notes = grouped(
        (_note(context, own, uses[own.name], "" if common else bases[own.name]), own.label)
        for own in clusters
    )
    texts = [
        context.text("rationale.each", whom=_each(context, labels), what=text)
        if len(clusters) > 1
        else text
        for text, labels in notes.items()
        if text
    ]
    yield bullets(texts) if texts[1:] else "".join(texts)
    yield common and context.text("load.basis.all", basis=common)
    yield from _by_measured_use(context)


def _by_measured_use(context: Context) -> Iterator[str]:
    """What was measured, and the other sizings if the hosts or the design's basis depend on it."""
    compared = sizings(context.advice, mixed=False)
    outcomes = {(own.status, own.hosts, own.cores, *own.licences.items()) for own in compared}
    texts = [escape(text) for text in measured_texts(context.advice, context.language)]
    if len(outcomes) == 1 and compared[0].chosen:
        sizes = [f"{own.volume_bytes / TB:,.1f}" for own in (compared[0], compared[-1])]
        key = "load.measured.same" + ".but-space" * (sizes[0] != sizes[1])
        texts.append(context.text(key, allocated=sizes[0], used=sizes[1]))
    elif compared:
        (_, *head), figures = comparison(compared, context.language)
        head = [context.text("report.column.item"), *map(escape, head)]
        if cells := [[*map(escape, row)] for row in figures if len(set(row[1:])) > 1]:
            yield context.introduce("load.measured")
            yield from context.table(context.text("sizing.title"), head, cells, range(1, len(head)))
        else:
            texts.append(context.text("load.measured.same"))
    yield context.sentences(texts)


def for_the_engineer(context: Context) -> Iterator[str]:
    """The hosts of each cluster with their headroom, and the sizings side by side."""
    yield from sizing_table(context.assessment, context.language)
    if compared := sizings(context.advice, mixed=False):
        head, rows = comparison(compared, context.language)
        yield table([*map(escape, head)], [[*map(escape, row)] for row in rows])


def _each(context: Context, labels: Sequence[str]) -> str:
    whom = context.whom(labels, "site")
    return context.text("load.each", whom=whom) if labels[1:] else whom


def _rows(context: Context, cluster: Cluster, use: Utilisation) -> Iterator[tuple[str, ...]]:
    usages = {usage.resource: usage for usage in use.usages}
    for resource in _ORDER:
        name = context.text(f"sizing.resource.{resource}")
        if usage := usages.get(resource):
            needed = _at_least(context, _amount(usage, usage.needed), usage.complete)
            percent = _at_least(context, f"{usage.percent} %", usage.complete)
            available = context.of(_amount(usage, usage.offered), _case(context, cluster, usage))
            yield name, needed, available, f"**{percent}**" if usage is use.limiting else percent
    space = context.assessment.capacities[cluster.name].space
    if Measure.DISK not in usages and space.needed.disks:
        needed = _at_least(context, f"{space.needed.most / TB:,.1f} TB", not space.left_out)
        owned = any(
            (part.kind, part.state) == (PartKind.ARRAY, Ownership.OWNED)
            for part in context.blueprint.parts_of(cluster.site)
        )
        supply = context.text("load.not-stated" if cluster.existing or owned else "load.ordered")
        yield context.text("sizing.resource.disk"), needed, supply, "–"


def _amount(usage: Usage, amount: int) -> str:
    if usage.resource is Measure.DISK:
        return f"{amount * GIB / TB:,.1f} TB"
    return f"{amount:,} {'GB' if usage.resource is Measure.MEMORY else 'vCPU'}"


def _at_least(context: Context, amount: str, complete: bool) -> str:
    return amount if complete else context.text("assessment.at-least", amount=amount)


def _case(context: Context, cluster: Cluster, usage: Usage) -> str:
    """The required case in which the resource is fullest."""
    down = (cluster.hosts or 0) - usage.hosts_left
    if usage.event is Event.NORMAL:
        return ""
    if usage.event is Event.SITE:
        return context.text("load.case.location" if down else "load.case.copies")
    return context.text("load.case.host" if down == 1 else "load.case.hosts", count=down)


def _lines(context: Context) -> Iterator[list[str]]:
    rows = (row for row in context.assessment.rows if row.measure is Measure.BANDWIDTH)
    alike = grouped(
        (
            (dict(row.values)["target"], row.least_required, row.required, _stated(row)),
            str(dict(row.values)["source"]),
        )
        for row in rows
    )
    for (target, least, needed, offered), sources in alike.items():
        if needed:
            ends = {"source": _each(context, sources), "target": escape(str(target))}
            yield [
                context.text("assessment.line", **ends),
                context.text("load.bandwidth"),
                bandwidth_text(needed if least is None else least, needed, context.language),
                f"{offered[0]:,.0f} Mbps" if offered else context.text("load.ordered"),
                f"{ceil(100 * needed / offered[0])} %" if offered and offered[0] else "–",
            ]


def _stated(row: Row) -> Span | None:
    return None if row.reason == "line-to-order" else row.achieved


def _basis(context: Context, cluster: Cluster, use: Utilisation) -> str:
    """What a cluster is planned for; empty without figures."""
    parts = planning_basis(context.blueprint, cluster, use, context.language)
    return escape(context.join(parts)) if use.usages else ""


def _note(context: Context, cluster: Cluster, use: Utilisation, basis: str) -> str:
    """Hosts that the order list lacks, the basis, and the cases in which memory is in doubt."""
    language, blueprint, texts = context.language, context.blueprint, []
    capacity = context.assessment.capacities[cluster.name]
    terms = blueprint.terms.at(cluster.site)
    is_owned = cluster.existing or "servers" in terms.owned or terms.reused_hosts
    if is_owned and use.usages and (size := context.join(host_size(cluster.host, language))):
        key = "load.hosts" if cluster.hosts != 1 else "load.hosts.one"
        texts.append(context.text(key, count=cluster.hosts, size=escape(size)))
    if basis:
        texts.append(context.text("load.basis", basis=basis))
    if use.limited_by_packing:
        texts.append(context.text("load.packing"))
    for _, case, _ in required_cases(blueprint, cluster, capacity):
        if case.memory.needed[1] and case.memory.worst not in (ANY_ORDER, NOT_STATED):
            memory = as_placed(cluster, case.memory)
            words = (text(memory, language) for text in (fit_text, risks_text, remedy_text))
            fit = context.series(escape(text) for text in words if text)
            label = escape(case_text(capacity, case, language))
            texts.append(context.text("rationale.load.case", case=label, fit=fit))
    if capacity.left_out and any(case.memory.needed[1] for case in capacity.cases):
        texts.append(context.text("rationale.load.left-out", whom=context.whom(capacity.left_out)))
    if capacity.space.needed.disks and capacity.space.left_out:
        whom = context.whom(capacity.space.left_out)
        texts.append(context.text("rationale.space.left-out", whom=whom))
    return context.sentences(dict.fromkeys(texts))
