"""The rows that are findings: each cause with its problem and its net change.

Only a cause that the design still has is diagnosed. The words of a decided row are in the log.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial

from facts.sections.own_words import ACCEPTED
from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.outcomes.misses import Miss
from knowledge.briefing.request_outcomes import TWO_LAYERS
from knowledge.customer_decisions.asking.described_points import is_on_described_point
from knowledge.customer_decisions.asking.improvements import Improvement, improvements_after
from knowledge.customer_decisions.asking.objections import offers_to_change
from knowledge.customer_decisions.kinds import Trade
from knowledge.customer_decisions.log.as_found import (
    advice_as_found,
    agreed_sizes_raised,
    extends_agreed_fix,
    without_improvements,
)
from knowledge.customer_decisions.log.numbers import is_on_existing_single_point
from knowledge.customer_decisions.log.progress import Progress
from knowledge.customer_decisions.log.replies import (
    NumberedDecision,
    listed_decisions,
    numbered_decisions,
)
from knowledge.customer_decisions.summary.opening import (
    advice_after_all_changes,
    decisions_of_plan,
    open_improvements,
)
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.ordering.item import Item
from knowledge.estate.assessment.row_traits import is_shortage
from knowledge.estate.blueprint.answer_key import AnswerKey
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_problem.guest_clusters import (
    changes_guest_cluster,
    is_for_refused_guest_cluster,
)
from knowledge.fixes.model import (
    CURED_TOPICS,
    CustomerChoice,
    CustomerDecision,
    DesignProblem,
    Fix,
    Refused,
)
from knowledge.fixes.problems import problems_covered, problems_of
from knowledge.per_advice import ChangeOfWords, cached_for, per_advice
from knowledge.plan.accepted_misses import rows_adding_load
from knowledge.plan.causes import causes_of, is_shortage_of_site_or_link, miss_showing
from knowledge.plan.diagnosis import CauseEvidence, Diagnosis, problem_of
from knowledge.plan.leaving_out import (
    advice_without_step,
    causes_removed,
    net_change,
    with_shortage_behind_sizes,
)
from knowledge.plan.model import Plan
from knowledge.plan.planning import advice_after_every_fix, plan_of, plan_with_accepted_misses
from knowledge.plan.result import objections_removed_by_plan
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.search.changes import Point
from knowledge.search.effort import ROOM
from knowledge.search.proposals.variants import draft_of


@dataclass(frozen=True)
class PlanFinding:
    """A required change with its ``problem``, an ``improvement``, or a missing answer.

    A change that was taken has none of these, because its cause is gone.
    """

    numbered: NumberedDecision
    problem: Diagnosis | None = None
    change: Fix | None = None
    """The net change; None where no fix is recommended."""
    improvement: Improvement | None = None
    is_built: bool = False
    """Whether a request is refused, and our replacement is drawn and ordered already."""
    only_with: tuple[int, ...] = ()
    """The numbers of the declined changes without which this one is of no use."""
    sized_for: tuple[int, ...] = ()
    """The numbers of the declined changes whose load its size includes."""

    @property
    def is_accepted_risk(self) -> bool:
        """Whether the customer lives with the problem. A request that we refuse is no such risk."""
        return self.numbered.is_kept and not self.is_built

    def offers(self, choice: CustomerChoice) -> bool:
        """Return whether to offer a choice. Keeping a request that is not followed does nothing."""
        return not (self.is_built and choice.is_current)

    def is_told_by(self, choice: CustomerChoice) -> bool:
        """Return whether a choice is the change that the row describes."""
        is_ours = choice.is_recommended and not choice.is_current
        return is_ours and bool(self.change or self.improvement)

    @property
    def is_done(self) -> bool:
        """Whether the change was taken, and the estate has it by now."""
        return self.numbered.progress is Progress.DONE

    @property
    def is_required(self) -> bool:
        """Whether the row is about a requirement that is or was missed."""
        return self.numbered.decision.topic in CURED_TOPICS

    @property
    def answers_set(self) -> set[AnswerKey]:
        """The answers that taking the change has set."""
        changes = self.numbered.reply.changes if self.numbered.is_taken else ()
        points = (Point(answer.entity, answer.names, answer.question) for answer in changes)
        return {AnswerKey(point.entity, point.label, point.question) for point in points}


@per_advice()
def findings_of(advice: Advice) -> tuple[PlanFinding, ...]:
    """Return the rows of the table, by their numbers; none for a design that needs no change."""
    return tuple(_collect_findings(advice))


def finding_on(advice: Advice, numbered: NumberedDecision) -> PlanFinding | None:
    """Return the finding of one row; None if it is not about a required change."""
    decision = numbered.decision
    if not isinstance(decision, DesignProblem):
        is_fix = decision.topic in CURED_TOPICS and numbered.is_taken
        return PlanFinding(numbered) if is_fix else None
    problem, change = problem_and_change(advice, decision)
    return PlanFinding(
        numbered,
        problem=problem,
        change=change,
        is_built=bool(change and _only_withdraws_request(advice, decision, change)),
        only_with=_numbers_of(advice, decision.only_with),
        sized_for=() if decision.is_accepted or decision.only_with else _sized_for(advice, change),
    )


def _numbers_of(advice: Advice, faults: Iterable[DesignProblem]) -> tuple[int, ...]:
    ids = {fault.id for fault in faults}
    return tuple(each.number for each in numbered_decisions(advice) if each.decision.id in ids)


def _sized_for(advice: Advice, change: Fix | None) -> tuple[int, ...]:
    plan = plan_with_accepted_misses(advice)
    return _numbers_of(advice, rows_adding_load(plan, change)) if plan and change else ()


def _only_withdraws_request(advice: Advice, fault: DesignProblem, change: Fix) -> bool:
    """Return whether a fix builds and orders nothing else, for systems that are still to come."""
    if not (isinstance(fault, Refused) and fault.workloads and not fault.is_for_missed_target):
        return False
    was, now = blueprint_of(change.before), blueprint_of(change.after)

    def protection(blueprint: Blueprint, name: str) -> object:
        system = blueprint.workloads.get(name)
        return system and (system.guest_layer, system.host_layer, system.copy, len(system.machines))

    return all(
        name in was.workloads
        and protection(blueprint_of(advice), name) == protection(was, name) == protection(now, name)
        and not was.clusters[was.workloads[name].cluster].existing
        for name in fault.workloads
    ) and (assessment_of(change.before).order_items == assessment_of(change.after).order_items)


def problem_behind(advice: Advice, decision: CustomerDecision) -> Diagnosis | None:
    """Return what a decision on a required change is about; None for any other decision."""
    if not isinstance(decision, DesignProblem):
        return None
    listed = (row.decision for row in numbered_decisions(advice) if row.id == decision.id)
    if isinstance(fault := next(listed, None), DesignProblem):
        return problem_and_change(advice, fault)[0]
    return problem_of(decision.raised_in or advice, [decision], today=advice)


def _collect_findings(advice: Advice) -> Iterator[PlanFinding]:
    open_ids = {numbered.id for numbered in decisions_of_plan(advice)}
    improvements = {row.decision_id: row for row in open_improvements(advice)}
    for numbered in numbered_decisions(advice):
        if finding := finding_on(advice, numbered):
            yield finding
        elif numbered.id in open_ids or numbered.is_taken:
            if numbered.is_open or is_logged_as_finding(advice, numbered):
                yield PlanFinding(numbered)
        elif improvement := improvements.get(numbered.id) or _declined_improvement(
            advice, numbered
        ):
            yield PlanFinding(
                numbered,
                improvement=improvement,
                only_with=_numbers_of(advice, improvement.only_with),
            )


def is_logged_as_finding(advice: Advice, row: NumberedDecision) -> bool:
    """Return whether a decided row was about something that is wrong."""
    if row.entry.outcome:
        return row.entry.is_finding
    is_improvement = row.is_taken and row.reply.answer == ACCEPTED
    return row.decision.topic in CURED_TOPICS or (
        is_improvement and is_on_existing_single_point(advice, row.decision)
    )


def has_findings(advice: Advice) -> bool:
    """Return whether any row is about something that is or was wrong."""
    if any(row.decision.is_always_a_finding for row in listed_decisions(advice)):
        return True
    decided = (row for row in listed_decisions(advice) if row.is_made)
    return bool(findings_of(advice)) or any(is_logged_as_finding(advice, row) for row in decided)


def problem_and_change(advice: Advice, fault: DesignProblem) -> tuple[Diagnosis, Fix | None]:
    """Return what goes wrong if one fix is left out of the plan, and its net change."""
    work = partial(_problem_and_change, advice, fault)
    return cached_for(
        problem_and_change, advice, fault.id, work=work, outlasts=ChangeOfWords.KEPT_CHOICE
    )


def _as_if_nothing_were_accepted(
    advice: Advice, fault: DesignProblem
) -> tuple[Plan | None, DesignProblem]:
    """Return the plan as it was searched, and a fault as that plan has it."""
    if (marked := plan_with_accepted_misses(advice)) is None:
        return None, fault
    plan = marked.unmarked
    return plan, next((row for row in plan.decisions if row.id == fault.id), fault)


def _problem_and_change(advice: Advice, fault: DesignProblem) -> tuple[Diagnosis, Fix | None]:
    plan, fault = _as_if_nothing_were_accepted(advice, fault)
    today = advice_as_found(advice)
    raised_in = fault.raised_in or advice
    step = next((step for step in plan.steps if step == fault), None) if plan else None
    left = _left_after_plan(advice, plan, fault) if plan and not step else []
    # Without a step of its own, a problem is what remains, with the figures that remain.
    remaining = partial(problem_of, plan.after, left, today=plan.after) if plan and left else None
    if not fault.has_recommended_fix:
        if remaining and not fault.is_postponed:
            return remaining(), None
        return problem_of(raised_in, [fault], today=today), None
    before, after = _advice_without_and_with_fix(advice, fault.best_fix, plan, step)
    causes = causes_removed(before, after)
    change = net_change(before, after, causes)
    if remaining:
        return remaining(fix=change), change
    if extends_agreed_fix(advice, change):  # its figures go with "192 → 256 GB", not with 128
        today = draft_of(advice)
    if not causes or _is_hidden_by_lowered_size(fault, causes):
        return problem_of(raised_in, [fault], today=today, fix=change), change
    problem = problem_of(before, causes, today=today, fix=change)
    if sizes := agreed_sizes_raised(advice, change):
        problem = with_shortage_behind_sizes(problem, change, sizes)
    return problem, change


def _is_hidden_by_lowered_size(fault: DesignProblem, causes: Sequence[DesignProblem]) -> bool:
    """A part that is sized for after a fix is short without it, which hides what the fix is for."""
    adds_room = any(point.question in ROOM for point in fault.best_fix.changed_answers)
    is_about_room = adds_room or any(map(is_shortage, fault.rows_to_cure))
    return not is_about_room and all(map(is_shortage_of_site_or_link, causes))


def _advice_without_and_with_fix(
    advice: Advice, fix: Fix, plan: Plan | None, step: DesignProblem | None
) -> tuple[Advice, Advice]:
    """Return the whole plan without a step and with it, or else the fix as it was found."""
    if plan and step:
        if is_for_refused_guest_cluster(fix) and changes_guest_cluster(fix):
            return fix.before, fix.after  # a later upgrade may make the guest cluster possible
        without = advice_without_step(advice, plan, step)
        if without and causes_removed(without, plan.after):
            return without, draft_of(plan.after)
    return fix.before, fix.after


def _left_after_plan(advice: Advice, plan: Plan, fault: DesignProblem) -> list[DesignProblem]:
    covered = (problems_covered(advice, part) for part in (fault, *fault.settles))
    causes = causes_of(plan.after, without=problems_of(plan.after).difference(*covered))
    return [cause for cause in causes if not cause.cannot_be_judged]


def _declined_improvement(advice: Advice, numbered: NumberedDecision) -> Improvement | None:
    """Return what a declined improvement would change today. The chapters refer to it by that."""
    trade = numbered.decision
    if not (isinstance(trade, Trade) and numbered.is_made):
        return None
    if not is_on_existing_single_point(advice, trade):
        return None
    after = draft_of(advice_after_every_fix(advice))
    if not is_on_described_point(after, trade):
        return None
    start = [after, *(row.fix.after for row in open_improvements(advice))][-1]
    return next(iter(improvements_after(start, {numbered.id: trade})), None)


def accepted_risks(advice: Advice) -> list[NumberedDecision]:
    """Return the required rows whose problem the customer lives with."""
    return [row.numbered for row in findings_of(advice) if row.is_accepted_risk and row.is_required]


def divided_order(advice: Advice, *, with_open_changes: bool) -> tuple[list[Item], list[Item]]:
    """Return the items that the requirements need, and those that only optional rows add."""
    plan = plan_of(advice) if with_open_changes else None
    whole = advice_after_all_changes(advice) if with_open_changes else advice
    needed = Counter[tuple[str, str]]()
    for item in assessment_of(
        without_improvements(plan.after if plan else advice, advice)
    ).order_items:
        needed[item.site, item.price_code] += item.count
    required, optional = [], []
    for item in assessment_of(whole).order_items:
        count = min(item.count, needed[item.site, item.price_code])
        needed[item.site, item.price_code] -= count
        required += [replace(item, count=count)] if count else []
        optional += [replace(item, count=item.count - count)] if count < item.count else []
    return required, optional


def order_lacks_open_changes(advice: Advice) -> bool:
    """Return whether the open rows would, or may, change what is ordered."""
    plan, after = plan_of(advice), advice_after_all_changes(advice)
    differs = assessment_of(after).order_items != assessment_of(advice).order_items
    return differs or bool(plan and plan.is_partial)


def changes_without_row(advice: Advice) -> list[PlannedChange]:
    """Return the planned changes that no row tells, such as those that the user has typed."""
    told = {key for finding in findings_of(advice) for key in finding.answers_set}
    return [change for key, change in blueprint_of(advice).planned.items() if key not in told]


def decisions_by_objection(advice: Advice) -> dict[RequestedOption, NumberedDecision]:
    """Return each discouraged option of today that a row tells, whether it is open or accepted."""
    told = {
        wish: row
        for wish in blueprint_of(advice).discouraged_wishes
        for row in numbered_decisions(advice)
        if row.decision.topic != TWO_LAYERS and offers_to_change(row.decision, wish)
    }
    for finding in findings_of(advice):
        change = finding.improvement.fix if finding.improvement else finding.change
        if change and not finding.numbered.is_taken:
            wishes = objections_removed_by_plan(advice, change.after)
            earlier = blueprint_of(change.before).discouraged_wishes
            told |= {wish: finding.numbered for wish in wishes if wish in earlier}
    return told


def objections_told_by_rows(advice: Advice) -> list[RequestedOption]:
    """Return the discouraged options that the opening need not repeat."""
    removed = objections_removed_by_plan(advice, advice_after_all_changes(advice))
    return [*removed, *decisions_by_objection(advice)]


def misses_with_more_to_tell(advice: Advice) -> list[Miss]:
    """Return the misses apart from refusals, shortages and those that a row tells."""
    told = {
        row
        for finding in findings_of(advice)
        if finding.problem and not finding.numbered.decision.is_postponed
        for symptom in finding.problem.symptoms
        if isinstance(symptom, CauseEvidence)
        for row in symptom.rows
    }
    return [
        miss
        for miss in briefing_of(advice).misses
        if not miss.is_refusal
        if not all(row in told or (row.status.is_known and is_shortage(row)) for row in miss.rows)
    ]


def miss_of_first_finding(advice: Advice) -> Miss | None:
    """Return the miss that shows the worst open problem, and of several the first in the table."""
    if len(causes_of(advice)) <= 1:
        return miss_of_first_cause(advice)
    listed = (numbered.decision for numbered in numbered_decisions(advice))
    return _first_miss(advice, (fault for fault in listed if isinstance(fault, DesignProblem)))


@per_advice()
def miss_of_first_cause(advice: Advice) -> Miss | None:
    """Return the miss that shows the most serious cause. This takes no search."""
    misses = briefing_of(advice).misses
    if misses and misses[0].is_refusal:
        return misses[0]
    return _first_miss(advice, causes_of(advice))


def _first_miss(advice: Advice, faults: Iterable[DesignProblem]) -> Miss | None:
    misses = briefing_of(advice).misses
    if briefing_of(advice).assessment.denied_conditions:  # the opening leads with these
        return None
    worst = [miss for miss in misses if miss.standing is misses[0].standing]
    for fault in faults:
        shown = filter(None, (miss_showing(worst, part) for part in (fault, *fault.settles)))
        if miss := min(shown, key=_place_in_row, default=None):
            return miss
    return None


def _place_in_row(miss: Miss) -> tuple[bool, bool]:
    """A row begins with what is refused, and among that with what was asked for."""
    ground = miss.rows[0].ground
    return ground is None, not (ground and ground.option)
