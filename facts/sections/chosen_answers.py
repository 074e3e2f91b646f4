"""The answers that a customer's choice has set. Its reply holds while the design has them."""

from __future__ import annotations

from dataclasses import dataclass

from facts.files.strict_yaml import Node, StrictReader
from facts.files.yaml_writing import make_plain_node, make_string_node
from facts.question_bank import Question, by_id
from facts.scalars import as_yes_or_no

_NAME_COUNTS = {"site": 1, "workload": 1, "link": 2}
PLANNED, PRESET, ADOPTED, PROPOSED, POSITION = KINDS = (
    "planned",
    "preset",
    "adopted",
    "proposed",
    "position",
)
"""What a replaced value was, unless the user had stated it. A position adds or removes a site."""


@dataclass(frozen=True, slots=True)
class ChosenAnswer:
    """One answer of the design (no name), of a site or workload, or of a link (two names)."""

    entity: str
    names: tuple[str, ...]
    question: str
    value: str
    """As a design file writes it. An unknown question or value only makes the reply lapse."""
    replaced: str = ""
    """The value before the choice. Like ``value``, it is empty for an open question."""
    kind: str = ""


def answer_node(question: Question | None, text: str) -> Node:
    """Return the text of an answer as a node. An option is also read as ``true`` or ``false``."""
    return make_plain_node(text) if question and text in question.words else make_string_node(text)


def chosen_answer_fields(answer: ChosenAnswer) -> dict[str, object]:
    """Return the keys and values with which a design file holds the answer."""
    question = by_id(answer.entity).get(answer.question)
    return {
        answer.entity: answer.names[0] if len(answer.names) == 1 else [*answer.names],
        "question": answer.question,
        "value": answer.value and answer_node(question, answer.value),
        "replaced": answer.replaced and answer_node(question, answer.replaced),
        "kind": answer.kind,
    }


def read_names(reader: StrictReader, node: Node | None) -> tuple[str, ...]:
    """Return the valid names of a list; the others are reported to ``reader``."""
    return tuple(filter(None, map(reader.name, reader.read_sequence(node))))


def read_chosen_answer(
    reader: StrictReader, node: Node, required: tuple[str, ...] = ("question",)
) -> ChosenAnswer | None:
    """Return the answer that a node holds; if it is invalid, report that and return None."""
    fields = reader.read_mapping(node) or {}
    entity = next((key for key in fields if key in _NAME_COUNTS), "design")
    reader.report_unknown_keys(fields, [entity, "question", "value", "replaced", "kind"])
    names = read_names(reader, fields.get("link"))
    if entity in ("site", "workload"):
        names = (reader.name(fields[entity]) or "",)
    if not fields.keys() >= set(required) or len(names) != _NAME_COUNTS.get(entity, 0):
        reader.report_problem("missing", node, expected=", ".join([entity, *required]), found="")
        return None
    texts = {
        key: reader.text(fields[key]) or ""
        for key in ("value", "replaced", "kind")
        if key in fields
    }
    if (kind := texts.get("kind")) and kind not in KINDS:
        reader.report_problem("word", fields["kind"], expected=", ".join(KINDS), found=kind)
    question = reader.name(fields["question"])
    if (asked := by_id(entity).get(question or "")) and asked.kind == "word":
        for key in texts.keys() & {"value", "replaced"}:
            texts[key] = as_yes_or_no(texts[key]) or texts[key]
    return ChosenAnswer(entity, names, question, **{"value": "", **texts}) if question else None
