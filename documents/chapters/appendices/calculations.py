"""Appendix: how memory, processors, disk space and lines are calculated."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from math import ceil, floor

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, sparse_table, table
from facts.question_bank import UNKNOWN
from knowledge.estate.assessment.load import required_cases
from knowledge.estate.blueprint.model import Cluster
from knowledge.estate.capacity.measured_use import LOAD, USED_SPACE
from knowledge.estate.capacity.replication import Replication
from knowledge.estate.capacity.site_capacity import NOT_STATED, Case, Memory
from knowledge.guidance import guidance
from knowledge.tables.storage_space import GB, GIB, TB
from knowledge.text.estate.capacity import (
    amounts_text,
    as_placed,
    case_text,
    changes_text,
    first_copy_text,
    fit_text,
    line_text,
    pace_text,
    processors_text,
    remedy_text,
    replica_assumed_texts,
    replica_space_text,
    risks_text,
)
from knowledge.text.estate.failures import (
    acts_text,
    cluster_text,
    doubts_text,
    failure_text,
    room_text,
)
from knowledge.text.sentences import capitalised

_BLANK = "–"
_SPACE = ("site", "disks", "reserves", "usable", "drives")
_COPIES = ("line", "changes", "pace", "first-copy", "space")
_FORMULAS = {
    "memory": ("restart-needs-room-on-one-host",),
    "processors": ("four-processors-a-core", "exchange-takes-two-processors-a-core"),
    "space": ("csv-capacity-sum", "replication-log-grows-beside-the-disk"),
    "line": ("line-with-thirty-percent-to-grow", "first-copy-within-a-week"),
}
"""What is worked out, and the records that give each formula its form and its numbers."""


def _is_sized(case: Case) -> bool:
    return bool(case.memory.needed[1]) or case.processors.suffice != NOT_STATED


def _fit(memory: Memory, language: str, *, required: bool) -> Iterator[str]:
    yield fit_text(memory, language)
    yield amounts_text(memory, language)
    if required:
        yield risks_text(memory, language)
        yield remedy_text(memory, language)


def arithmetic(context: Context) -> Iterator[str]:
    """For the appendix: memory and processors in every case, and the formulas."""
    language, blueprint, rows = context.language, context.blueprint, []
    capacities = context.assessment.capacities
    for key, capacity in capacities.items():
        cluster, name = blueprint.clusters[key], context.cluster(key)
        required = [case for _, case, _ in required_cases(blueprint, cluster, capacity)]
        for case in filter(_is_sized, capacity.cases):
            label = escape(case_text(capacity, case, language))
            if case not in required:
                label = context.text("rationale.not-required", what=label)
            memory = as_placed(cluster, case.memory)
            fit = _lines(context, _fit(memory, language, required=case in required))
            rows.append([name, label, fit, escape(processors_text(case.processors, language))])
    records = [record for capacity in capacities.values() for record in capacity.records]
    formulas = []
    if rows:
        yield _table(context, ("site", "case", "memory", "processors"), rows)
        formulas += [_formula(context, what, records) for what in ("memory", "processors")]
    sizes = [vm.size for workload in context.workloads for vm in workload.machines]
    if any(size.load for size in sizes):
        formulas.append(context.quoted(guidance()[LOAD]))
    if any(size.stored for size in sizes):
        formulas.append(context.quoted(guidance()[USED_SPACE]))
    if any(capacity.space.needed.disks for capacity in capacities.values()):
        formulas.append(_formula(context, "space", records))
    formulas += [_formula(context, "line", line.records) for line in _used_lines(context)[:1]]
    yield bullets(formulas)


def volumes(context: Context) -> Iterator[str]:
    """From the disks of the machines through reserves and mirroring to the drives."""
    rows, unsized = [], set()
    for name, capacity in context.assessment.capacities.items():
        space, cluster = capacity.space, context.blueprint.clusters[name]
        if not space.needed.disks:
            continue
        needed = [_size(context, size, ceil) for size in (space.needed.least, space.needed.most)]
        if space.left_out:
            unsized |= set(space.left_out)
            needed = [context.text("rationale.space.at-least", size=size) for size in needed]
        usable = _size(context, space.offered, floor) if space.offered else ""
        if space.suffices in ("no", UNKNOWN):
            verdict = context.label(f"capacity.enough.{space.suffices}")
            usable = context.text("report.summary.line", name=verdict, said=usable)
        rows.append([context.cluster(cluster.name), *needed, usable, _drives(context, cluster)])
    if not rows:
        return
    yield sparse_table(context.columns(*_SPACE), [[cell or _BLANK for cell in row] for row in rows])
    texts = [context.text("rationale.space.units")]
    if unsized:
        whom = context.whom(sorted(unsized))
        texts.insert(0, context.text("rationale.space.left-out", whom=whom))
    yield context.sentences(texts)


def _size(context: Context, size: int, rounded: Callable[[float], int]) -> str:
    return context.text(
        "rationale.space.size", gb=f"{rounded(size / GIB):,}", tb=f"{size / TB:,.1f}"
    )


def _drives(context: Context, cluster: Cluster) -> str:
    count = (cluster.hosts or 0) * (cluster.host.drives or 0)
    if not (count and cluster.host.drive_gb and cluster.storage.resiliency):
        return ""
    return context.text(
        "rationale.space.drives",
        count=count,
        raw=f"{count * cluster.host.drive_gb * GB / TB:,.1f}",
        resiliency=context.option("pool_resiliency", cluster.storage.resiliency),
    )


def _used_lines(context: Context) -> list[Replication]:
    return [line for line in context.assessment.lines if line.line_needed or line.line]


def copies(context: Context) -> Iterator[str]:
    """Each line over which copies are sent."""
    language, rows = context.language, []
    notes: list[str] = []
    lines = _used_lines(context)
    for replication in lines:
        pace = [pace_text(replication, language), line_text(replication, language)]
        ends = {"source": escape(replication.source), "target": escape(replication.target)}
        changes, first_copy, space = (
            escape(words(replication, language))
            for words in (changes_text, first_copy_text, replica_space_text)
        )
        between = context.text("report.load.between", **ends)
        rows.append([between, changes, _lines(context, dict.fromkeys(pace)), first_copy, space])
        notes += map(escape, replica_assumed_texts(replication, language))
    if lines:
        yield _table(context, _COPIES, rows)
        yield bullets(map(capitalised, dict.fromkeys(notes)))


def failures(context: Context) -> Iterator[str]:
    """What each failure does to votes and pool, and who has to act; what is alike once."""
    language = context.language
    alike: dict[tuple[str, ...], list[str]] = {}
    for failure in context.assessment.failures:
        state = _lines(context, (cluster_text(failure, language), room_text(failure, language)))
        if state or failure.acts:
            cells = (context.cluster(failure.cluster), state, escape(acts_text(failure, language)))
            alike.setdefault(cells, []).append(prose(failure_text(failure, language)))
    rows = [[site, context.series(failures), *cells] for (site, *cells), failures in alike.items()]
    if rows:
        yield _table(context, ("site", "failure", "state", "acts"), rows)


def disputes(context: Context) -> Iterator[str]:
    """Failures on whose outcome the sources disagree."""
    language = context.language
    yield bullets(
        dict.fromkeys(
            prose(f"{failure_text(failure, language)}: {doubt}")
            for failure in context.assessment.failures
            if (doubt := doubts_text(failure, language))
        )
    )


def _formula(context: Context, what: str, used: Collection[str]) -> str:
    """How we worked something out, then each published figure in it with its footnote."""
    records = [guidance()[name] for name in _FORMULAS[what]]
    numbers = {
        f"{record.id.replace('-', '_')}_{name}": value
        for record in records
        for name, value in record.values.items()
    }
    texts = [escape(context.text(f"capacity.formula.{what}", **numbers))]
    for record in records:
        if record.id in used and record.primary:
            published = context.text(f"capacity.published.{record.id}", **record.values)
            texts.append(context.cite(escape(published), record))
    return context.sentences(texts)


def _lines(context: Context, texts: Iterable[str]) -> str:
    return context.series(escape(text) for text in texts if text)


def _table(context: Context, columns: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    return table(context.columns(*columns), [[cell or _BLANK for cell in row] for row in rows])
