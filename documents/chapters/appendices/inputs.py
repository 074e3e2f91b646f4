"""Appendix: the answers that a report rests on, as they were given."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import inf

from documents.chapters.caveats.unchecked import ignored_answers_entered_by_user
from documents.writing.context import Context
from documents.writing.markdown import Caption, bullets, escape, heading, table
from facts import dependencies
from facts.answers import Answer
from facts.existing import SERVERS
from facts.kinds.storage_kinds import StorageTrait, storage_kind_ids_with_trait
from facts.question_bank import Value, questions
from knowledge.briefing.grouping import group_by_key
from knowledge.estate.blueprint.model import AnswerKey
from knowledge.estate.planning.set_aside import unused_array_mirror_answer_keys
from knowledge.text.estate.planned_changes import sizes_in_gb_if_units_differ
from knowledge.text.explanation import network_asked
from knowledge.text.set_aside import ignored_answer_lines_with_name_formatter

_NOWHERE = "–"
_STORAGE = "shared_storage."
_IN_THE_LIST = (
    "site",
    "tier",
    "instances",
    "product",
    "guest_system",
    "processors",
    "memory",
    "disk_gb",
)
"""Questions whose answers the table of VMs already shows."""
_PLAN_COLUMNS = ("plan", "redundancy", "role")


def given_answers_appendix(context: Context) -> Iterator[str]:
    """Yield tables of the given answers that count, each once for all who share it.

    Answers that were entered but have no effect follow in a list.
    """
    links = sorted(link.name for link in context.advice.design.links)
    places = [
        *_given_answer_rows(context, "design", [("",)]),
        *_given_answer_rows(context, "site", [(site,) for site in context.sites]),
        *_given_answer_rows(context, "link", [(link,) for link in links]),
    ]
    sections = {
        "site": [*_answers_table(context, "site", places), *_network_plan_table(context)],
        "workload": [
            *_answers_table(
                context,
                "workload",
                [*_given_answer_rows(context, "workload", context.equal_workload_groups)],
            )
        ],
    }
    if lines := ignored_answer_lines_with_name_formatter(
        ignored_answers_entered_by_user(context), context.language, context.unescaped_display_names
    ):
        sections["set-aside"] = [bullets(map(escape, lines))]
    has_answers = any(sections.values())
    about = context.text("report.about.answers" if has_answers else "report.about.answers.none")
    typical = context.blueprint.terms.workloads_with_only_default_sizes
    guessed = (
        context.text("report.about.typical", whom=context.display_names(typical)) if typical else ""
    )
    yield context.join_sentences([about, guessed])
    for key, blocks in sections.items():
        if blocks and not isinstance(blocks[0], Caption):
            yield heading(2, context.text(f"report.answers.{key}"))
        yield from blocks


def _given_answer_rows(
    context: Context, entity: str, groups: Sequence[Sequence[str]]
) -> Iterator[list[str]]:
    """Yield rows of question, answer and who gave it. Each question is named only once."""
    unbuilt = unused_array_mirror_answer_keys(context.advice)
    given = group_by_key(
        (
            answer.question.id,
            ((answer.value, _current_and_planned_value_text(context, entity, name, answer)), name),
        )
        for names in groups
        for answer in _given_answers_in_effect(context, entity, names[0])
        if _belongs_in_answers_table(answer)
        for name in names
        if AnswerKey(entity, name, answer.question.id) not in unbuilt
    )
    is_general = entity == "design" or (entity == "site" and len(groups) <= 1)
    for question in questions(entity):
        alike = group_by_key(given.get(question.id, ())).items()
        ascending = sorted(
            alike, key=lambda group: group[0][0] if isinstance(group[0][0], int | float) else inf
        )
        for index, ((value, planned), names) in enumerate(ascending):
            label = " " if index else context.question_label(question)
            whom = "" if is_general else format_subjects_of_answer(context, entity, value, names)
            shown = value
            if question.id == dependencies.QUESTION:
                design, language = context.advice.design, context.language
                shown = dependencies.depends_on_in_language(design, str(value), language)
            yield [label, planned or context.formatted_answer(question, shown), whom]


def format_subjects_of_answer(
    context: Context, entity: str, value: Value, names: Sequence[str]
) -> str:
    """Return the names of the sites, links or workloads that have an answer.

    A number that several sites or links share is marked "each".
    """
    whom = context.display_names(names, entity, start=True)
    if entity == "link":  # "A - B and A - C" would run together
        whom = escape(context.join_with_strong_separator(names))
    is_shared = isinstance(value, int | float) and entity != "workload" and len(names) > 1
    return context.text("load.each", whom=whom) if is_shared else whom


def _current_and_planned_value_text(
    context: Context, entity: str, name: str, answer: Answer
) -> str:
    """Return today's value beside the planned one, or an empty text if no change is planned."""
    change = context.blueprint.planned.get(AnswerKey(entity, name, answer.question.id))
    if change is None:
        return ""
    today = context.text("planned.not-stated")
    if change.today is not None:
        today = context.formatted_answer(answer.question, change.today)
    planned = context.formatted_answer(answer.question, change.value)
    today, planned = sizes_in_gb_if_units_differ(change) or (today, planned)
    return context.text("planned.stated", value=today, planned=planned)


def _belongs_in_answers_table(answer: Answer) -> bool:
    """Return whether the answer is neither free text nor shown in the VM or network table."""
    question = answer.question
    is_elsewhere = question.id in _IN_THE_LIST or network_asked(question)
    is_free_text = question.kind in ("text", "date") and question.id != dependencies.QUESTION
    return not (is_free_text or is_elsewhere)


def _answers_table(context: Context, name: str, rows: Sequence[Sequence[str]]) -> Iterator[str]:
    if rows:
        width = 2 + any(whom for *_, whom in rows)
        head = context.column_headings("item", "stated", "whom")[:width]
        everyone = context.text("report.all")
        cells = ([cell or everyone for cell in row[:width]] for row in rows)
        yield from context.table_with_caption(context.text(f"report.answers.{name}"), head, cells)


def _given_answers_in_effect(context: Context, entity: str, name: str) -> Iterator[Answer]:
    """Yield the given answers of one entity that are not set aside, including "unknown".

    If exactly one kind of storage is chosen, the "no" answers for the other kinds are left out.
    """
    written = context.given(entity, name)
    answers = context.resolved_answers_of_entity(entity, name)
    # the form writes its one choice of storage as an answer for each kind
    optional = {
        _STORAGE + kind for kind in storage_kind_ids_with_trait(StorageTrait.MIRRORS_LOCAL_DISKS)
    }
    kinds = [key for key in answers if key.startswith(_STORAGE)]
    kinds = [key for key in kinds if key in written or key not in optional]
    others = [key for key in kinds if written.get(key) == "no"]
    is_one_choice = [written.get(key) for key in kinds if key not in others] == ["yes"]
    for key, answer in answers.items():
        if written.get(key) == answer.value and not (is_one_choice and key in others):
            yield answer
        elif key in written and answer.follows_from == (SERVERS,):
            # Replacement hosts start on the target release, but both releases were specified.
            yield replace(answer, value=written[key])


def _network_plan_table(context: Context) -> Iterator[str]:
    """Yield a table with a row for each existing or planned network. Alike sites share it."""
    rows: dict[tuple[str, ...], list[str]] = {}
    for site in context.sites:
        networks: dict[str, dict[str, str]] = {}
        for answer in _given_answers_in_effect(context, "site", site):
            asked = network_asked(answer.question)
            if asked and answer.value != "none":
                text = context.formatted_answer(answer.question, answer.value)
                networks.setdefault(asked[0], {})[asked[1]] = text
        for kind, parts in networks.items():
            rows.setdefault(_network_plan_row(context, kind, parts), []).append(site)
    if not rows:
        return
    yield context.text("report.answers.networks")
    head = context.column_headings(
        "whom", "network", "plan", "redundancy", "cluster-role", "remarks"
    )
    yield table(head, [[context.escape_and_join_names(sites), *row] for row, sites in rows.items()])


def _network_plan_row(context: Context, kind: str, parts: Mapping[str, str]) -> tuple[str, ...]:
    others = [
        context.text(
            "report.network.part", what=context.text(f"report.network.{part}"), value=value
        )
        for part, value in parts.items()
        if part not in _PLAN_COLUMNS
    ]
    name = context.escaped_phrase(f"network.short.{kind}")
    cells = [parts.get(column, _NOWHERE) for column in _PLAN_COLUMNS]
    return (name, *cells, context.join_distinct_with_commas(others) or " ")
