"""The plan in words: its rows, and the result after it. Nothing is escaped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from typing import NamedTuple

from knowledge.advice import Advice
from knowledge.briefing.answers.opening import (
    decisions_of_plan,
    improvements_of,
    numbered_improvements,
)
from knowledge.briefing.answers.replies import NumberedDecision
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.choices.outcomes import effect_between
from knowledge.briefing.decision_kinds import Choice, Missed, Refused, Unanswered
from knowledge.briefing.outcomes.misses import is_memory_check_skipped
from knowledge.briefing.plan.net_fix import NetFix
from knowledge.briefing.plan.planning import plan_of
from knowledge.briefing.plan.result import (
    answers_needed_by_plan,
    conditions_besides_plan,
    leaves_only_accepted_misses,
)
from knowledge.estate.blueprint.model import AnswerKey, Blueprint
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import Guidance
from knowledge.text.catalogue import phrase
from knowledge.text.estate.assessment import question_labels_with_subjects
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.estate.order import MINOR_KINDS
from knowledge.text.estate.refusal_grounds import SourcedText
from knowledge.text.estate.verdict import verdict_conditions_text
from knowledge.text.plan.fixes import FixWriter
from knowledge.text.plan.improvements import ImprovementWriter
from knowledge.text.plan.problems import problem_sentences
from knowledge.text.search.choice_effects import main_additions_text, order_change_text
from knowledge.text.search.customer_decisions import hints_text
from knowledge.text.sentences import insert_before_final_full_stop, join_sentences


class PlanRow(NamedTuple):
    """One cause or missing answer, and our change: ``concession`` and ``work``."""

    numbered: NumberedDecision
    causes: tuple[SourcedText, ...]
    concession: str
    work: str
    language: str
    mark: str = ""
    """What stands before a change that is not required."""

    @property
    def problem(self) -> str:
        """The causes as one text."""
        return join_sentences((own.text for own in self.causes), self.language)

    @property
    def record(self) -> Guidance | None:
        """The first record behind the problem."""
        return next((own.record for own in self.causes if own.record), None)

    @property
    def change(self) -> str:
        """The whole change as one text."""
        return join_sentences([self.concession, self.work], self.language)


def plan_rows(advice: Advice, language: str) -> tuple[PlanRow, ...]:
    """Return a row for each cause in the order of the work, then for each missing answer."""
    rows = (_row(advice, numbered, language) for numbered in decisions_of_plan(advice))
    return advice.once(f"plan rows {language}", lambda: tuple(rows))


def improvement_rows(advice: Advice, language: str) -> list[PlanRow]:
    """Return the rows that follow those of ``plan_rows``, and that no requirement needs."""
    rows = []
    for numbered, improvement in numbered_improvements(advice):
        words, trial = ImprovementWriter(improvement, language), improvement.choice.trial
        added = main_additions_text([*effect_between(trial.before, trial.after).added], language)
        order = added and phrase("deciding.order.labelled", language, order=added)
        rows.append(
            PlanRow(
                numbered=numbered,
                causes=words.problems(),
                concession="",
                work=join_sentences([*words.actions(), order], language),
                language=language,
                mark=phrase("plan.improve.mark", language),
            )
        )
    return rows


def improvements_sentence(advice: Advice, language: str) -> str:
    """Return how many changes we recommend beyond the requirements; empty if there are none."""
    if not (count := len(improvements_of(advice))):
        return ""
    return phrase(f"plan.improve.summary.{'one' if count == 1 else 'many'}", language, count=count)


def _row(advice: Advice, numbered: NumberedDecision, language: str) -> PlanRow:
    fault = numbered.decision
    if isinstance(fault, Unanswered):
        what = _questions_text(blueprint_of(advice), fault.keys, language)
        missing = SourcedText(phrase("assessment.missing", language, what=what))
        return PlanRow(numbered, (missing,), "", phrase("plan.enter", language), language)
    assert isinstance(fault, Refused | Missed)
    causes = tuple({own.text: own for own in problem_sentences(advice, fault, language)}.values())
    if not fault.has_recommended_fix:
        work = join_sentences(_instead_of_fix(advice, fault, language), language)
        return PlanRow(numbered, causes, "", work, language)
    plan = plan_of(advice)
    net = NetFix(advice, fault.best_fix, plan.after if plan else None)
    words = FixWriter(net, language)
    concession = join_sentences(words.concessions(), language)
    work = join_sentences(words.actions(), language)
    if added := main_additions_text(net.added_items, language):
        alone = phrase("deciding.order.labelled", language, order=added)
        is_plain = work and not net.figures  # after a figure, a bracket would seem to explain it
        work = (
            insert_before_final_full_stop(work, f"({added})")
            if is_plain
            else join_sentences([work, alone], language)
        )
    work = join_sentences([work, *words.caveats(with_risks=True)], language)
    return PlanRow(numbered, causes, concession, work, language)


def _questions_text(blueprint: Blueprint, keys: Iterable[AnswerKey], language: str) -> str:
    naming = partial(display_name_for_subjects, blueprint, language=language)
    return question_labels_with_subjects(keys, "", language, naming, blueprint)


def _instead_of_fix(advice: Advice, fault: Refused | Missed, language: str) -> Iterator[str]:
    if fault.is_postponed:
        yield phrase("deciding.postponed", language)
    elif fault.rows and all(row.only_lacks_answers for row in fault.rows):
        yield phrase("plan.enter", language)
    elif fault.cannot_be_judged and not fault.fixes:
        yield hints_text(advice, fault, language)
    else:
        yield phrase("plan.no-fix", language)
        if fault.fixes:
            yield FixWriter(NetFix(advice, fault.best_fix), language).label(with_risks=True)
        else:
            yield hints_text(advice, fault, language)


def plan_outcome_sentence(advice: Advice, language: str) -> str:
    """Return the assessed result after the plan; empty if no fault is open."""
    plan = plan_of(advice)
    if plan is None:
        return ""
    rest = phrase("plan.partial", language) if plan.is_partial else ""
    if not (count := len(plan.steps)):
        return rest or phrase("plan.no-steps", language)
    relaxing = sum(step.best_fix.is_concession for step in plan.steps)
    key = f"plan.with.{'one' if count == 1 else 'many'}.{min(relaxing, 2)}"
    changes = phrase(key, language, count=count, relaxing=relaxing)
    after, is_accepted = briefing_of(plan.after), leaves_only_accepted_misses(advice, plan)
    status = after.assessment.status
    texts = [
        phrase(f"plan.then.{'accepted' if is_accepted else status}", language, changes=changes)
    ]
    if status.is_met or is_accepted:
        if conditions := conditions_besides_plan(advice, plan):
            what = verdict_conditions_text(after.blueprint, conditions, language)
            texts.append(phrase("plan.provided", language, what=what))
        if is_memory_check_skipped(after.assessment):
            texts.append(phrase("assessment.verdict.unsized", language))
    elif not status.is_known and (keys := answers_needed_by_plan(advice, plan)):
        what = _questions_text(after.blueprint, keys, language)
        texts.append(phrase("plan.to-enter", language, what=what))
    return join_sentences([*texts, rest], language)


def replaced_order_sentence(advice: Advice, language: str) -> str:
    """Return the plan's net change to the order if it removes or exchanges items; rows only add."""
    plan = plan_of(advice)
    effect = effect_between(advice, plan.after) if plan and plan.steps else None
    if not (
        effect and (effect.exchanged or any(own.kind not in MINOR_KINDS for own in effect.saved))
    ):
        return ""
    return phrase("plan.net-order", language, order=order_change_text(effect, language))


def relaxed_target_texts(advice: Advice, fixes: Iterable[Choice], language: str) -> list[str]:
    """Return a sentence for each requirement that some fixes lower."""
    writers = (FixWriter(NetFix(advice, fix), language) for fix in fixes)
    return [text for words in writers for text in words.concessions()]
