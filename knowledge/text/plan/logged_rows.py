"""What the log says about a row that is no longer open, and its progress. Nothing is escaped."""

from __future__ import annotations

from facts.design import Design
from facts.question_bank import by_id
from facts.sections.log_words import OfferedOption, RowWords
from facts.sections.own_words import AUTHOR_TOPIC, Reply
from facts.versions.recorded_choices import owners_by_address
from knowledge.advice import Advice
from knowledge.customer_decisions.log.progress import Progress, overwritten_settings
from knowledge.customer_decisions.log.replies import NumberedDecision, listed_decisions
from knowledge.fixes.model import CustomerChoice
from knowledge.text.catalogue import first_existing_phrase, key_for_count, phrase
from knowledge.text.estate.machine_sets import join_names_with_and
from knowledge.text.estate.planned_changes import figure_with_unit_or_quoted_choice
from knowledge.text.estate.refusal_grounds import SourcedText
from knowledge.text.explanation import answer_text
from knowledge.text.plan.customer_decisions import ChoiceText
from knowledge.text.plan.reconstructed_words import entry_with_words
from knowledge.text.plan.row_sentences import (
    plain_text,
    with_sources,
)


def logged_words(advice: Advice, row: NumberedDecision, language: str) -> RowWords:
    """Return what the customer read in a row."""
    return entry_with_words(advice, row).words[language]


def ending_sentence(advice: Advice, row: NumberedDecision, language: str) -> str:
    """Return why a decision no longer holds; empty if it does."""
    if row.progress is Progress.SUPERSEDED and row.superseded_by:
        return phrase("findings.superseded", language, number=row.superseded_by)
    if row.progress is Progress.LAPSED and row.decision.topic == AUTHOR_TOPIC:
        return phrase("own_words.finding.removed", language)
    if row.progress is Progress.LAPSED and not (row.reply.choice or _is_topic_open(advice, row)):
        # Such a reply does not say what the design was, so the advisor may be what has changed.
        return phrase("findings.lapsed.not-asked", language)
    if row.progress in (Progress.LAPSED, Progress.SUPERSEDED):
        value = _present_figure(advice.design, row.reply, language)
        return phrase(f"findings.lapsed{'.figure' if value else ''}", language, value=value)
    return ""


def _is_topic_open(advice: Advice, row: NumberedDecision) -> bool:
    rows = listed_decisions(advice)
    return any(other.is_open and other.decision.topic == row.decision.topic for other in rows)


def _present_figure(design: Design, reply: Reply, language: str) -> str:
    """Return the figure that has taken the place of the only one that a choice has set."""
    if len(reply.changes) != 1 or not overwritten_settings(design, reply):
        return ""
    (setting,) = reply.changes
    owner = owners_by_address(design).get((setting.entity, setting.names))
    value = owner and owner.answers.get(setting.question)
    question = by_id(setting.entity).get(setting.question)
    if not (question and isinstance(value, int | float)):
        return ""
    figure = figure_with_unit_or_quoted_choice(question, value, language)
    return "" if figure == answer_text(question, value, language) else figure


def logged_choice_text(words: RowWords, choice: CustomerChoice, language: str) -> ChoiceText:
    """Return a choice of a decided row as it was offered."""
    name = first_existing_phrase([f"deciding.choice.{choice.id}"], language) or choice.id
    offered = (option for option in words.options if option.id == choice.id)
    option = next(offered, OfferedOption(choice.id, name))
    effect = plain_text(with_sources(option.consequence), language)
    why = next(iter(with_sources(words.reason if choice.is_recommended else ())), SourcedText(""))
    order = words.purchase if choice.is_current else ""
    return ChoiceText(choice, option.title, effect, order, effect, why.text, why.record)


def rows_gone_sentence(advice: Advice, language: str) -> str:
    """Return which rows went away before they were decided; empty if none did."""
    named = [
        phrase(
            "findings.gone.named",
            language,
            number=row.number,
            subject=logged_words(advice, row, language).heading,
        )
        for row in listed_decisions(advice)
        if row.progress is Progress.GONE
    ]
    if not named:
        return ""
    rows = join_names_with_and(named, language)
    return phrase(key_for_count("findings.gone", len(named)), language, rows=rows)
