"""What a step of a job may change, and what it has to leave as it was."""

import datetime
from collections import Counter
from dataclasses import replace
from itertools import permutations
from math import inf

from documents.chapters.changes import is_approved
from documents.writing.context import Context
from facts.design_file import parse, write
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.failures.remaining_risks import is_survived, remaining_risks
from knowledge.briefing.failures.single_points import SinglePoint
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.log.replies import numbered_decisions, unmatched_replies
from knowledge.customer_decisions.minutes.options import ABOUT_ENTRY, options_of
from knowledge.customer_decisions.summary.opening import advice_after_all_changes, improvements_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.risks import risks_of
from knowledge.fixes.applying.locality import with_proposals_held
from knowledge.plan.planning import plan_of
from knowledge.search.proposals.as_built import built_platforms
from knowledge.search.proposals.decided.architecture import architecture_in
from knowledge.search.proposals.decided.holding import proposals_of
from knowledge.search.proposals.variants import (
    proposal_of,
    recommended,
    stated_design,
)
from knowledge.text.briefing.change_preview import preview_lines_by_section_title
from knowledge.text.briefing.risks import remaining_risk_title, remaining_risk_titles
from knowledge.text.catalogue import phrase
from knowledge.text.plan.minutes import design_with_choice
from screens.session.design_edits import with_missing_required_answers_filled
from tests.support.jobs.findings import findings_told


def fresh_advice(design, known=None):
    """Return the advice on a design as a new session would; a ``known`` advice only saves work."""
    as_of = design.answers.get("as_of") or datetime.date.today().isoformat()
    return recommended(with_missing_required_answers_filled(design), as_of, known)


def _advice_before_and_after(before, after, known):
    was = fresh_advice(before, known[0])
    return was, fresh_advice(after, known[1] or was)


def names_of(design):
    return [entity.name for entity in (*design.sites, *design.workloads, *design.tiers)]


def result_of(advice):
    """Return the rows, the order and the risks, with positions in place of names."""
    sites, workloads = (
        {entity.name: position for position, entity in enumerate(entities)}
        for entities in (advice.design.sites, advice.design.workloads)
    )
    assessment = assessment_of(advice)
    result = Counter(
        (
            workloads.get(row.workload),
            row.event,
            row.measure,
            row.status,
            row.required,
            row.achieved,
        )
        for row in assessment.rows
    )
    for item in assessment.order_items:
        result[sites.get(item.site), item.kind, item.of, item.model] += item.count
    result.update((risk.kind, len(risk.affected_names)) for risk in risks_of(advice))
    return result


def _assert_same(was, now, what):
    assert was == now, f"{what}: from {dict(was - now)} to {dict(now - was)}"


def assert_same_result(before, after, step):
    _assert_same(result_of(before), result_of(after), f"{step} changed the result")


def _decisions_and_answers(advice):
    return Counter(
        (type(one.decision).__name__, one.is_made, one.reply.answer, one.reply.remark)
        for one in numbered_decisions(advice)
    ) + Counter(lapsed=len(unmatched_replies(advice)))


def _assert_same_decisions(before, after, step):
    was, now = map(_decisions_and_answers, (before, after))
    _assert_same(was, now, f"{step} changed the decisions or their answers")


def assert_survives_saving(design):
    complete = with_missing_required_answers_filled(design)
    loaded = parse(write(complete))
    assert loaded.design is not None, f"the saved design does not open: {loaded.problems[0]}"
    assert loaded.design == complete, "the saved design opens as another one"


def assert_only_renamed(before, after, known=(None, None)):
    for old, new in zip(
        (*before.sites, *before.workloads), (*after.sites, *after.workloads), strict=True
    ):
        assert old.answers.keys() == new.answers.keys(), "renaming added or removed an answer"
    was, now = _advice_before_and_after(before, after, known)
    assert_same_result(was, now, "renaming")
    if before.own_words.replies:
        _assert_same_decisions(was, now, "renaming")


def assert_nothing_to_review(before, after):
    orders = (set(assessment_of(advice).order_items) for advice in (before, after))
    assert next(orders) == next(orders), "the order changed without a dialog"
    was, now = (remaining_risk_titles(advice, "en") for advice in (before, after))
    assert set(now) <= set(was), "a risk came without a dialog"


def assert_dialog_has_changed_risks(preview):
    """The overview's risks, changed as the dialog says, are the overview's risks afterwards."""
    unconfirmed = phrase("rationale.risk.unconfirmed", "en", what="")
    possible = phrase("rationale.risk.not-ruled-out", "en", what="")
    told, resulting = (
        {title.replace(unconfirmed, "") for title in remaining_risk_titles(advice, "en")}
        for advice in (preview.before, preview.after)
    )
    lines = preview_lines_by_section_title(preview, "en")["Risks"]
    gone, present = set(), set()
    for line, risk in zip(lines, preview.risks, strict=True):
        was, now = risk.values[0].value, risk.values[-1].value
        is_over = not now and (not was or is_survived(preview.after, was))
        assert (line.entries[-1].text == "no") == is_over, f"the dialog misreports {line.label}"
        title = line.label.replace(unconfirmed, "")
        gone |= {title, title + possible}
        if now:
            present.add(title + possible if possible in line.entries[-1].text else title)
    told = (told - gone) | present
    # The overview lists a single point only while a host failure ends better. It is no change.
    hidden = {
        remaining_risk_title(advice, risk, "en")
        for advice, other in permutations((preview.before, preview.after))
        for risk in remaining_risks(advice)
        if isinstance(risk.cause, SinglePoint) and _stops_as_long(risk.cause, advice, other)
    }
    assert told ^ resulting <= hidden, f"the dialog misreports the risks {told ^ resulting}"


def _stops_as_long(point, advice, other):
    """Play the part's failure in both designs: the other one is down at least as long."""

    def outages(state, site):
        briefing = briefing_of(state)
        return {
            name: inf if recovery.cell.way.stays_down else recovery.cell.outage.worst or 0
            for failure in briefing.assessment.playable_failures_without_fates
            if (failure.id, failure.site) == (point.part, site)
            for name, recovery in briefing.worst_recoveries_after_failure_at_site(failure).items()
        }

    stopped = {name for stop in point.worse_stops for name in stop.workloads}
    for site in point.sites:
        here, there = outages(advice, site), outages(other, site)
        shared = stopped & here.keys() & there.keys()
        if not shared or any(there[name] < here[name] for name in shared):
            return False
    return True


def plan_as_told(advice):
    """Return each row of the plan with its options, and the result and order after all rows."""
    plan, told = plan_of(advice), Counter()
    for position, fault in enumerate(plan.decisions if plan else ()):
        told[position, fault.id, fault.is_postponed] += 1
        for option in choices_of(advice, fault):
            answers = option.fix.difference.answers if option.fix else {}
            told[fault.id, option.id, option.is_recommended, frozenset(answers.items())] += 1
    for position, row in enumerate(improvements_of(advice)):
        told[
            position, row.decision_id, row.choice.id, frozenset(row.fix.changed_answers.items())
        ] += 1
    return told


def assert_same_plan(before, after, step, *, prices_differ=False):
    _assert_same(plan_as_told(before), plan_as_told(after), f"{step} changed the plan")
    assert findings_told(before) == findings_told(after), f"{step} changed the findings"
    was, now = map(advice_after_all_changes, (before, after))
    if prices_differ:
        assert hardware_of(was) == hardware_of(now), f"{step} changed the order after the plan"
    else:
        assert_same_result(was, now, f"after the plan, {step}")
        _assert_same(_verdict_of(was), _verdict_of(now), f"{step} changed the plan's verdict")


def assert_only_signed(before, after, known=(None, None)):
    assert replace(after, signed=after.signed[:-1]) == before, "signing changed the answers"
    was, now = _advice_before_and_after(before, after, known)
    assert_same_result(was, now, "signing")
    _assert_same_decisions(was, now, "signing")
    assert_same_plan(was, now, "signing")
    old, new = proposal_of(was), proposal_of(now)
    assert (old.chosen, len(old.variants)) == (new.chosen, len(new.variants)), "other rivals"
    for rival, same in zip(old.variants, new.variants, strict=True):
        assert_same_result(rival.advice, same.advice, "for a rival, signing")
    assert is_approved(Context(now, "en")), "the design is not approved after signing"


def assert_plan_delivered(plan, design):
    """A fresh assessment has the status, conditions and order list that the plan told."""
    assert_all_changes_delivered(plan.after, design)


def assert_all_changes_delivered(told, design):
    """The same for the advice that was told for after the plan and its improvements."""
    applied = fresh_advice(design)
    assert_same_result(told, applied, "compared with the plan, applying it")
    _assert_same(_verdict_of(told), _verdict_of(applied), "the plan told another result")


def _verdict_of(advice):
    """Return status, conditions and ordered sizes. An added site gets its name later."""
    briefing = briefing_of(advice)
    sites = {site.name: position for position, site in enumerate(advice.design.sites)}
    conditions = (
        (own.kind, frozenset(map(sites.get, own.sites)), frozenset(own.workloads))
        for own in briefing.conditions
    )
    sizes = (
        (sites.get(item.site), item.kind, name, value)
        for item in briefing.assessment.order_items
        for name, value in item.details
        if isinstance(value, int | float)
    )
    return Counter([briefing.overall_status, *conditions, *sizes])


def answers_of(design):
    owners = (*design.sites, *design.workloads, *design.links)
    return design.answers, [(own.name, own.answers, own.today) for own in owners if own.answers]


def assert_way_back(advice, numbered, choice, *, signs=False):
    """Options and advice outlast a choice, and choosing back restores answers and result."""
    after = fresh_advice(parse(write(design_with_choice(advice, numbered, choice))).design, advice)
    assert_way_back_from(after, advice, numbered, choice, signs=signs)


def assert_way_back_from(after, advice, numbered, choice, *, signs=False):
    """The same, if the advice ``after`` the choice is at hand."""
    name = f"{numbered.id} {choice.id}"
    if signs:
        after = fresh_advice(parse(write(approved(after, "9.0", advice.as_of))).design, advice)
    made = next(own for own in numbered_decisions(after) if own.id == numbered.id)
    was, now = options_of(advice, numbered), options_of(after, made)
    stored = {own.id for own in now}.difference(ABOUT_ENTRY)
    assert {own.id for own in was if not own.asks} <= stored, f"{name} loses an option"
    assert stored <= {own.id for own in was}, f"{name} adds an option"
    assert now[0].id != choice.id or choice.is_recommended, f"{name} becomes our advice"
    first = next(own for own in now if own.id == numbered.decision.current)
    back = design_with_choice(after, made, first)
    assert answers_of(back) == answers_of(stated_design(advice)), f"{name} leaves answers behind"
    assert_same_result(advice, fresh_advice(back, after), f"choosing back from {name}")


def hardware_of(advice):
    licences = ("windows-licence", "sql-licence")  # the quoted prices choose between their editions
    return [item for item in assessment_of(advice).order_items if item.kind not in licences]


def assert_signed_architecture_holds(design, known):
    """Growth after signing changes sizes, but no platform and no deployment."""
    sites = (replace(own, answers={**own.answers, "growth_percent": 37}) for own in design.sites)
    was, now = (
        (
            built_platforms(advice),
            [own.deployment for own in briefing_of(advice).blueprint.workloads.values()],
        )
        for advice in (known, fresh_advice(replace(design, sites=tuple(sites)), known))
    )
    assert was == now, f"an edit changed the signed architecture from {was} to {now}"


def with_architecture_and_hosts_decided(advice):
    design = stated_design(advice)
    owners = [("site", (site.name,)) for site in design.sites]
    owners += [("workload", (workload.name,)) for workload in design.workloads]
    decided = {}
    for owner in owners:
        proposed = proposals_of(advice.design, owner)
        decided[owner] = architecture_in(proposed)
        if "host_count" in proposed:
            decided[owner]["host_count"] = proposed["host_count"]
    # No listed variant proposes this default, so the design has to be searched again.
    decided[owners[0]]["host_processors"] = "same"
    return fresh_advice(with_proposals_held(design, decided), advice)
