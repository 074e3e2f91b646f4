"""Appendix: the answers that a report rests on, as they were given."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from documents.chapters.unchecked import entered_and_ignored
from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, grid, heading, table
from facts.answers import Answer
from facts.question_bank import by_id, questions
from knowledge.text.explanation import network_asked
from knowledge.text.set_aside import lines_of

_NOWHERE = "—"
_DESCRIPTIVE = ("site", "product", "guest_system")
_SIZES = ("processors", "memory", "disk_gb")
"""They stand in the table of machines, where those of one workload may differ."""
_PLAN_COLUMNS = ("plan", "redundancy", "role")


def answers(context: Context) -> Iterator[str]:
    """Every answer that was given and counts, entity by entity."""
    links = sorted(link.name for link in context.advice.design.links)
    columns = {
        "design": {context.label("entity.design"): _given(context, "design", "")},
        "site": {escape(name): _given(context, "site", name) for name in context.sites},
        "link": {escape(name): _given(context, "link", name) for name in links},
    }
    corner = context.text("report.column.item")
    for entity, answered in columns.items():
        order = [context.question(question) for question in questions(entity)]
        tables = grid(corner, answered, order, _NOWHERE)
        if tables:
            yield heading(2, context.text(f"report.answers.{entity}"))
            yield from tables
            yield from _network_plans(context) if entity == "site" else ()
    yield from _workloads(context)
    ignored = entered_and_ignored(context)
    if lines := lines_of(ignored, context.language, context.plain_names):
        yield heading(2, context.text("report.answers.set-aside"))
        yield bullets(map(escape, lines))


def _workloads(context: Context) -> Iterator[str]:
    """What each workload is, a row each; then the other answers, once for those that share them."""
    labels = (context.question(by_id("workload")[key]) for key in _DESCRIPTIVE)
    given = {names: _given(context, "workload", names[0]) for names in context.groups}
    head = [label for label in labels if any(label in answered for answered in given.values())]
    kinds: dict[tuple[str, ...], list[str]] = {}
    alike: dict[tuple[tuple[str, str], ...], list[str]] = {}
    for names, answered in given.items():
        kinds.setdefault(tuple(answered.pop(label, _NOWHERE) for label in head), []).extend(names)
        if answered:
            alike.setdefault(tuple(answered.items()), []).extend(names)
    if rows := [[context.whom(names, start=True), *cells] for cells, names in kinds.items()]:
        yield heading(2, context.text("report.answers.workload"))
        yield table([*context.columns("workload"), *head], rows)
    if alike:
        order = [context.question(question) for question in questions("workload")]
        columns = {context.whom(names): dict(answered) for answered, names in alike.items()}
        yield heading(2, context.text("report.answers.needs"))
        yield from grid(context.text("report.column.item"), columns, order, _NOWHERE)


def _given(context: Context, entity: str, name: str) -> dict[str, str]:
    """Answers of one entity that have a row in its table; no title block, no defaults."""
    return {
        context.question(answer.question): context.answer(answer.question, answer.value)
        for answer in _counting(context, entity, name)
        if answer.question.kind not in ("text", "date") and not network_asked(answer.question)
        if answer.question.id not in _SIZES
    }


def _counting(context: Context, entity: str, name: str) -> Iterator[Answer]:
    """The given answers of one entity that are not set aside, "unknown" among them."""
    written = context.given(entity, name)
    for answer in context.answers_of(entity, name).values():
        if written.get(answer.question.id) == answer.value:
            yield answer


def _network_plans(context: Context) -> Iterator[str]:
    """A row for each existing or planned network; sites with equal answers share it."""
    rows: dict[tuple[str, ...], list[str]] = {}
    for site in context.sites:
        networks: dict[str, dict[str, str]] = {}
        for answer in _counting(context, "site", site):
            asked = network_asked(answer.question)
            if asked and answer.value != "none":
                text = context.answer(answer.question, answer.value)
                networks.setdefault(asked[0], {})[asked[1]] = text
        for kind, parts in networks.items():
            rows.setdefault(_plan_row(context, kind, parts), []).append(site)
    if not rows:
        return
    yield context.text("report.answers.networks")
    head = context.columns("whom", "network", "plan", "redundancy", "cluster-role", "remarks")
    yield table(head, [[context.names(sites), *row] for row, sites in rows.items()])


def _plan_row(context: Context, kind: str, parts: Mapping[str, str]) -> tuple[str, ...]:
    others = [
        context.text(
            "report.network.part", what=context.text(f"report.network.{part}"), value=value
        )
        for part, value in parts.items()
        if part not in _PLAN_COLUMNS
    ]
    name = context.label(f"network.short.{kind}")
    cells = [parts.get(column, _NOWHERE) for column in _PLAN_COLUMNS]
    return (name, *cells, context.join(others) or " ")
