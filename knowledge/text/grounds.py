"""The facts of a design that a reason rests on, and whether somebody stated them."""

from __future__ import annotations

from dataclasses import replace

from facts.answers import ASSUMED, GIVEN
from facts.question_bank import NO_LIMIT, NOT_APPLICABLE
from knowledge.advice import Advice, Fact, Option, Reason
from knowledge.decisions import DECISIONS
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.rule_base import is_tagged
from knowledge.rules import Tag
from knowledge.text.catalogue import first_phrase, phrase
from knowledge.text.reasons import fact_words, facts_together
from knowledge.text.sentences import deciding_sentence

MAX_FACTS = 2


def facts_sentence(reason: Reason, language: str) -> str:
    """The most telling facts that a rule read, as a sentence; empty if it read none."""
    facts = facts_clause(reason, language)
    return phrase("why.in-this-design", language, facts=facts) if facts else ""


def facts_clause(reason: Reason, language: str) -> str:
    """The same facts as a clause."""
    facts = [fact for fact in reason.facts if _is_telling(fact)]
    if not facts:
        facts = [fact for fact in reason.facts if fact.value in ("yes", "no")]
    # The release permits a merit, or qualifies an earlier decision; it is not the cause then.
    if reason.kind == "Merit" or any(fact.origin == "decision" for fact in facts):
        facts = [fact for fact in facts if fact.field != "host_release"] or facts
    clauses = list(dict.fromkeys((fact_words(fact, language), "") for fact in facts))[:MAX_FACTS]
    return facts_together(clauses, language) if clauses else ""


def objection_sentence(reason: Reason, language: str) -> str:
    """The sentence that says why an option is refused."""
    record = decisive(reason)
    keys = f"objections.{reason.rule}", f"objections.{record.id}"
    return first_phrase(keys, language) or deciding_sentence(record, reason, language)


def is_proposed(advice: Advice, entity: str, name: str, question: str) -> bool:
    """Whether an answer is this design's own proposal, which nobody has to confirm as a fact."""
    return advice.is_proposed(entity, name, question)


def with_proposals(advice: Advice, reason: Reason) -> Reason:
    """The reason with what this design proposes as a plain fact, rather than as an assumption."""
    facts = tuple(
        replace(fact, origin=GIVEN) if _is_our_proposal(advice, fact) else fact
        for fact in reason.facts
    )
    return replace(reason, facts=facts)


def _is_our_proposal(advice: Advice, fact: Fact) -> bool:
    entity, _, name = fact.entity.partition(":")
    return is_proposed(advice, entity, name, fact.question)


def _is_telling(fact: Fact) -> bool:
    return (
        fact.origin not in ("knowledge", "reasons")
        and fact.value not in (NOT_APPLICABLE, NO_LIMIT)
        and not fact.question.startswith("wishes.")
        and not fact.field.endswith("_best")
    )


def is_unanswered(advice: Advice, option: Option) -> bool:
    """Whether every objection that makes an option unsupported rests on an assumed answer."""
    objections = (advice.reasons[key] for key in option.objections)
    barring = [reason for reason in objections if reason.denies_support]
    return (
        option.verdict.is_unsupported
        and bool(barring)
        and all(_is_assumed(advice, reason) for reason in barring)
    )


def no_guest_storage_named(advice: Advice, reason: Reason) -> bool:
    """Whether a guest cluster fails because nobody has said what storage it could share."""
    if not _lacks_guest_storage(reason):
        return False
    given = advice.design.workload(reason.name).answers
    values = {given.get(f"guest_storage.{kind}") for kind in DECISIONS["guest_storage"].options}
    return None in values and "yes" not in values


def storage_is_left_out(advice: Advice, reason: Reason) -> bool:
    """Whether hosts lack shared storage by this design's own proposal, and not as a fact."""
    if reason.subject != "site" or not is_tagged(reason, Tag.NO_SHARED_STORAGE):
        return False
    proposed = advice.design.proposed.get(f"site:{reason.name}", {})
    kinds = DECISIONS["host_storage"].options
    return any(proposed.get(f"shared_storage.{kind}") == "no" for kind in kinds)


def _lacks_guest_storage(reason: Reason) -> bool:
    return reason.subject == "workload" and is_tagged(reason, Tag.NO_SHARED_STORAGE)


def _is_assumed(advice: Advice, reason: Reason) -> bool:
    if _lacks_guest_storage(reason):
        return no_guest_storage_named(advice, reason)
    keys = (key for fact in reason.facts for key in fact.reference)
    premises = [advice.reasons[key] for key in keys if key in advice.reasons]
    grounds = [premise for premise in premises if premise.denies_support] or premises
    facts = (fact for ground in (reason, *grounds) for fact in ground.facts)
    return any(fact.origin == ASSUMED and not _is_our_proposal(advice, fact) for fact in facts)
