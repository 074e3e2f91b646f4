"""The hearing sheet: every question as a table to take to the customer."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import filterfalse

from documents.questions.vsphere_words import vsphere_terms_table
from documents.writing.markdown import escape, heading, join_blocks, prose, table
from facts import dependencies
from facts.design import Design, Entity
from facts.made_up_names import in_language
from facts.planned.edits import design_with_todays_values
from facts.question_bank import (
    ENTITIES,
    NO_LIMIT,
    Question,
    Value,
    by_id,
    questions,
)
from knowledge.briefing.grouping import group_by_key
from knowledge.text.catalogue import glossary_entries, phrase
from knowledge.text.explanation import answer_text, network_asked
from knowledge.text.sentences import (
    capitalise_first_letter,
    comma_list,
    join_phrases_for_table_cell,
)

_MAX_ANSWER_COLUMNS = 4
_MAX_REPEATED = 40
"""The most characters of a condition that the next row repeats. A longer one becomes "ditto"."""
_NETWORK_PARTS = ("plan", "redundancy", "role", "metric", "vlan")

_Columns = Sequence[tuple[str, Mapping[str, Value]]]
"""Sites, links or workloads: each name as Markdown, with its answers."""


def hearing_sheet(language: str, design: Design | None = None) -> str:
    """Return Markdown tables of all questions, with the design's answers or empty cells."""
    design = design_with_todays_values(design or Design())
    answer = phrase("documents.sheet.answer", language)
    columns: dict[str, _Columns] = {
        "design": [(answer, design.answers)],
        "site": [(escape(in_language(site.name, language)), site.answers) for site in design.sites],
        "link": [
            (
                escape(in_language(link.name, language)),
                link.answers,
            )
            for link in design.links
        ],
        "workload": [
            (
                escape(in_language(workload.name, language)),
                _shown_answers(design, workload, language),
            )
            for workload in design.workloads
        ],
    }
    blocks = [
        heading(1, phrase("documents.sheet.title", language)),
        phrase("documents.sheet.about", language),
    ]
    for entity in ENTITIES:
        blocks.append(heading(2, phrase(f"documents.sheet.{entity}", language)))
        blocks += _question_tables_without_networks(
            entity, columns[entity] or [(answer, {})], language
        )
        if entity == "site":
            blocks += _network_tables(columns[entity] or [("", {})], language)
    terms = [[prose(cell) for cell in row] for row in glossary_entries(language)]
    blocks.append(heading(2, phrase("documents.sheet.glossary", language)))
    blocks.append(table(_column_headings(language, "term", "meaning"), terms))
    blocks += [heading(2, phrase("vsphere.sheet", language)), vsphere_terms_table(language)]
    return join_blocks(blocks)


def _column_headings(language: str, *columns: str) -> list[str]:
    return [phrase(f"documents.sheet.column.{column}", language) for column in columns]


def _title_with_design_file_key(title: str, key: str, language: str) -> str:
    return phrase("documents.sheet.question", language, title=title, key=f"`{key}`")


def _shown_answers(design: Design, workload: Entity, language: str) -> Mapping[str, Value]:
    if (text := workload.answers.get(dependencies.QUESTION)) is None:
        return workload.answers
    shown = dependencies.depends_on_in_language(design, str(text), language)
    return {**workload.answers, dependencies.QUESTION: shown}


def _question_tables_without_networks(
    entity: str, columns: _Columns, language: str
) -> Iterator[str]:
    """Yield the question tables for one kind of entity, with at most four answer columns each."""
    head = _column_headings(language, "question", "choices", "default", "when")
    for start in range(0, len(columns), _MAX_ANSWER_COLUMNS):
        part = columns[start : start + _MAX_ANSWER_COLUMNS]
        rows, previous = [], ""
        for question in filterfalse(network_asked, questions(entity)):
            condition = when_asked(question, language)
            repeated = condition == previous and len(condition) > _MAX_REPEATED
            rows.append(
                [
                    _title_with_design_file_key(
                        prose(question.title[language]), question.id, language
                    ),
                    _allowed_answers_cell(question, language),
                    _default_answer_cell(question, language),
                    phrase("documents.sheet.ditto", language) if repeated else condition,
                    *(_given_answer_or_blank_cell(question, given, language) for _, given in part),
                ]
            )
            previous = condition
        yield table([*head, *(name for name, _ in part)], rows)


def _network_tables(sites: _Columns, language: str) -> Iterator[str]:
    """Yield the network questions: a table of their choices, then a table for each site.

    A site's table has a row for each network and a column for each question.
    """
    asked = {
        about: question for question in questions("site") if (about := network_asked(question))
    }
    head = [
        _title_with_design_file_key(
            phrase(f"documents.sheet.network.{part}", language), part, language
        )
        for part in _NETWORK_PARTS
    ]
    by_part = group_by_key((part, question) for (_, part), question in asked.items())
    choices = [_allowed_answers_cell(by_part[part][0], language) for part in _NETWORK_PARTS]
    yield heading(3, phrase("documents.sheet.networks", language))
    yield phrase("documents.sheet.about-networks", language)
    yield table(_column_headings(language, "column", "choices"), zip(head, choices, strict=True))
    for name, given in sites:
        corner = phrase("report.column.network", language)
        if name:
            corner = phrase("documents.join.of", language, what=corner, who=name)
        rows = []
        for kind in dict.fromkeys(kind for kind, _ in asked):
            title = prose(capitalise_first_letter(phrase(f"network.{kind}", language)))
            cells = (
                _given_answer_or_blank_cell(asked[kind, part], given, language)
                if (kind, part) in asked
                else "—"
                for part in _NETWORK_PARTS
            )
            rows.append([_title_with_design_file_key(title, f"networks.{kind}", language), *cells])
        yield table([corner, *head], rows)


def _given_answer_or_blank_cell(
    question: Question, given: Mapping[str, Value], language: str
) -> str:
    if question.id not in given:
        return " "
    return escape(answer_text(question, given[question.id], language)) or " "


def _allowed_answers_cell(question: Question, language: str) -> str:
    if question.choices_for:
        texts = [
            phrase(
                "documents.sheet.choices-for",
                language,
                value=prose(by_id(question.entity)[other].words[value][language]),
                choices=_format_choices_with_keys(question, words, language),
            )
            for other, by_value in question.choices_for.items()
            for value, words in by_value.items()
        ]
    else:
        texts = (
            [_format_choices_with_keys(question, question.words, language)]
            if question.words
            else []
        )
        if question.kind != "word":
            limits = {"least": question.smallest, "most": question.most}
            kind = "interval" if question.kind == "duration" and question.least else question.kind
            texts.insert(0, phrase(f"documents.sheet.kind.{kind}", language, **limits))
    if question.may_be_unknown:
        unknown = phrase("value.unknown", language)
        texts.append(phrase("documents.sheet.choice", language, text=unknown, key="`unknown`"))
    return join_phrases_for_table_cell(texts, language)


def _format_choices_with_keys(question: Question, keys: Iterable[str], language: str) -> str:
    """Return a list of some choices of a question, each with its spelling in the design file."""
    labels = {key: question.words[key][language] for key in keys}
    texts = (
        phrase("documents.sheet.choice", language, text=prose(label), key=f"`{key}`")
        if label != key
        else f"`{key}`"
        for key, label in labels.items()
    )
    return comma_list(texts, language)


def _default_answer_cell(question: Question, language: str) -> str:
    if question.required:
        return phrase("documents.sheet.required", language)
    if question.default_from is not None:
        other = by_id("site")[question.default_from]
        return phrase("documents.sheet.default-from", language, what=prose(other.label[language]))
    if question.default_for:
        return prose(depends_on(question, question.default_for, language))
    if question.default in (None, ""):
        return " "
    if question.kind == "count" and question.default == NO_LIMIT:
        return prose(next(iter(question.words.values()))[language])
    return prose(answer_text(question, question.default or "", language))


def depends_on(question: Question, others: Iterable[str], language: str) -> str:
    """Return a phrase saying that a question's default or choices depend on other questions.

    ``others`` are the ids of those questions.
    """
    labels = (by_id(question.entity)[key].label[language] for key in others)
    what = phrase("documents.sheet.and", language).join(labels)
    return phrase("documents.sheet.default-for", language, what=what)


def when_asked(question: Question, language: str) -> str:
    """Return Markdown that says which answers to other questions cause a question to be asked."""
    bank = by_id(question.entity)
    alternatives = [
        phrase("documents.sheet.and", language).join(
            phrase(
                "documents.sheet.condition",
                language,
                what=prose(bank[other].label[language]),
                values=phrase("documents.sheet.or-words", language).join(
                    prose(bank[other].words[value][language]) for value in values
                ),
            )
            for other, values in condition.items()
        )
        for condition in question.ask_when
    ]
    return phrase("documents.sheet.or", language).join(alternatives) or phrase(
        "documents.sheet.always", language
    )
