"""Appendix: what the advisor proposed, and the costlier ways to lift a refusal."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, prose, table
from facts.question_bank import by_id
from knowledge.text.search.refusals import refusals


def proposed(context: Context) -> Iterator[str]:
    """What was left open and is proposed here; equipment that is not proposed is left out."""
    alike: dict[tuple[str, str, str], list[str]] = {}
    for entity, answers in sorted(context.advice.design.proposed.items()):
        kind, _, name = entity.partition(":")
        for key, value in answers.items():
            if value == "no" or (key == "witness.share" and not context.has_witness_share(name)):
                continue
            question = by_id(kind)[key]
            label = context.question(question)
            alike.setdefault((kind, label, context.answer(question, value)), []).append(name)
    if rows := [[context.whom(names, kind), *cells] for (kind, *cells), names in alike.items()]:
        yield table(context.columns("whom", "item", "proposed"), rows)


def other_solutions(context: Context) -> Iterator[str]:
    """The costlier ways to lift each refusal."""
    for refusal in refusals(context.advice, context.language):
        if refusal.other_ways:
            whom = context.whom(refusal.names)
            yield context.text("front_page.refused", whom=whom, what=prose(refusal.what))
            yield bullets(map(escape, refusal.other_ways))
