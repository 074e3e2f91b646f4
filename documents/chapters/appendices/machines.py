"""Appendix: every machine by name, and the lists of names that other parts shorten."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from documents.chapters import scope
from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, heading, sparse_table, table
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.assessment.of_advice import leaving
from knowledge.estate.blueprint.model import Machine
from knowledge.text.estate.assessment import reason_text

MAX_IN_A_CELL = 12


def machines(context: Context) -> Iterator[str]:
    """Call it last: the lists are collected while the other parts are written."""
    head = context.columns("workload", "site", "role", "count", "machines", "replica")
    yield sparse_table(head, list(_rows(context)))
    rows = context.assessment.rows
    alike: dict[tuple[str, str, str], list[str]] = {}
    for row in rows:
        if row.measure is Measure.SUPPORT and row.workload and row.status is not Status.MET:
            status = context.label(f"assessment.status.{row.status}")
            reason = escape(reason_text(row, context.language, named=False))
            key = (status, reason, _names(context, row.machines) or "–")
            alike.setdefault(key, []).append(row.workload)
    unsupported = [[context.whom(names), *cells] for cells, names in alike.items()]
    named = {name for row in rows if row.measure is Measure.SUPPORT for name in row.machines}
    for site in leaving(context.advice):
        if names := [vm for vm in site.obstacles.get("unsupported-guest", ()) if vm not in named]:
            reason = context.label("leaving.obstacle.unsupported-guest")
            unsupported.append(["–", "–", reason, _names(context, names)])
    if unsupported:
        yield heading(2, context.text("rationale.unsupported"))
        yield table(context.columns("workload", "verdict", "why", "machines"), unsupported)
    yield from scope.appendix(context)
    if context.lists:
        yield heading(2, context.text("rationale.lists"))
        yield from full_lists(context)


def full_lists(context: Context) -> Iterator[str]:
    """The lists of names that were shortened since the last call."""
    lists, context.lists = context.lists, {}
    yield bullets(
        context.text("rationale.list", label=label, names=context.names(names))
        for label, names in lists.items()
    )


def _rows(context: Context) -> Iterator[list[str]]:
    """A row for the machines of a workload that run alike; replicas are a cell of that row."""
    for workload in sorted(context.workloads, key=lambda workload: workload.name):
        alike: dict[tuple[str, str], list[Machine]] = {}
        replicas = [vm for vm in workload.machines if vm.copied]
        for vm in workload.machines:
            if not vm.copied:
                role = context.text(f"rationale.role.{vm.role}")
                role = context.text("rationale.role.new", role=role) if vm.new else role
                alike.setdefault((vm.cluster, _marked(context, role, vm)), []).append(vm)
        for (cluster, role), group in alike.items():
            names = _names(context, [vm.name for vm in group if vm.name])
            numbers = {vm.number for vm in group}
            copies = [vm for vm in replicas if vm.number in numbers]
            places = context.join(
                _marked(context, _place(context, vm.cluster), vm) for vm in copies
            )
            cells = (_place(context, cluster), role, str(len(group)), names or "–", places or "–")
            yield [escape(workload.name), *cells]


def _names(context: Context, names: Sequence[str]) -> str:
    """Many names would fill pages in a narrow column, so they are listed below the table."""
    return context.whom(names, "machine") if len(names) > MAX_IN_A_CELL else context.names(names)


def _place(context: Context, cluster: str) -> str:
    return escape(context.blueprint.clusters[cluster].label)


def _marked(context: Context, text: str, machine: Machine) -> str:
    return text if machine.certain else context.text("report.foremost", option=text)
