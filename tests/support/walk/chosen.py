"""The step of taking one option of an open row, and what has to hold afterwards."""

import re
from collections import Counter
from dataclasses import dataclass
from functools import cached_property

from facts.design_file import parse, write
from facts.sections.prices import Kind
from knowledge.advice import Advice
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.choice_effects import effect_between
from knowledge.briefing.outcomes.lost_data import workloads_lost_with_site
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.choosing import effect_of_choice
from knowledge.customer_decisions.kinds import Trade
from knowledge.customer_decisions.log.replies import (
    NumberedDecision,
    numbered_decisions,
    open_decisions,
)
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.blueprint.model import Role
from knowledge.estate.planning.leaving_vsphere import plan_vsphere_migration
from knowledge.fixes.model import CustomerChoice
from knowledge.search.changes import design_with_changes
from knowledge.search.proposals.variants import as_version_of, draft_of, stated_design
from knowledge.text.plan.minutes import design_with_choice
from knowledge.text.plan.row_text import text_of_row
from tests.support.jobs.step_checks import (
    assert_same_result,
    assert_survives_saving,
    assert_way_back_from,
    fresh_advice,
    result_of,
)

RECOVERY = "recovery-site-of-one-host"
NAMES = {
    Kind.SERVER: "server",
    Kind.SMALL_SERVER: "small server",
    Kind.WITNESS_NAS: "NAS",
    Kind.STORAGE_SYSTEM: "storage system",
    Kind.ARRAY_CAPACITY: "TB",
    Kind.HOST_CAPACITY: "TB",
    Kind.DRIVE: "drive",
    Kind.BACKUP_STORE: "backup repository",
    Kind.BACKUP_CAPACITY: "off-site storage",
    Kind.SWITCH: "switch",
    Kind.LOAD_BALANCER: "load balancer",
    Kind.NEW_MACHINE: "VM",
    Kind.WINDOWS_LICENCE: "Windows Server",
    Kind.SQL_LICENCE: "SQL Server",
}


@dataclass
class ChosenOption:
    """An option is taken, and the design is saved and opened again."""

    before: Advice
    row: NumberedDecision
    choice: CustomerChoice

    def __str__(self):
        return f"No. {self.row.number} ({self.row.decision.topic}) {self.choice.id}"

    @cached_property
    def design(self):
        return design_with_choice(self.before, self.row, self.choice)

    @cached_property
    def after(self):
        return fresh_advice(parse(write(self.design)).design, self.before)


def options_to_take(advice):
    """Return a step for each option of an open row that needs no figure from the user."""
    rows = (row.asked_for() for row in open_decisions(advice))
    return [
        ChosenOption(advice, row, choice)
        for row in rows
        for choice in choices_of(advice, row.decision)
        if not (choice.is_current or choice.asks)
    ]


def the_choice_is_saved_and_recorded(step):
    assert_survives_saving(step.design)
    assert step.row.id in {row.id for row in numbered_decisions(step.after) if row.is_made}


def the_choice_changes_something(step):
    # A fact, such as a backup that the customer owns, may buy nothing.
    if step.choice.keeps_design or (step.choice.states_facts and step.choice.changes):
        return
    was, now = (
        (
            result_of(advice),
            briefing_of(advice).conditions,
            assessment_of(advice).order_items,
            workloads_lost_with_site(briefing_of(advice)),
            briefing_of(advice).blueprint.obstacles,  # a withdrawn request may change nothing else
            briefing_of(advice).blueprint.discouraged_wishes,
            _migration_methods(advice),
        )
        for advice in (step.before, step.after)
    )
    assert was != now


def the_stated_effect_is_the_real_one(step):
    """Property 3."""
    before, fix = step.before, step.choice.fix
    if not (told := effect_of_choice(before, step.row, step.choice)):
        return
    # The effect of a fix is stated for its place in the plan, after all earlier steps.
    after = _after_earlier_steps(before, fix) if fix and fix.earlier_steps else step.after
    assert_same_result(told.after, after, "compared with its effect, the choice")
    if isinstance(step.row.decision, Trade):
        real = effect_between(before, after)
        assert (told.added, told.saved) == (real.added, real.saved)
        assert (told.standing, told.recoveries) == (real.standing, real.recoveries)
        _assert_risks_are_gone(after, step.row.decision, {risk.kind for risk in told.removed_risks})


def specifying_the_option_does_not_make_it_our_advice(step):
    """Property 1."""
    decision, choice = step.row.decision, step.choice
    if not isinstance(decision, Trade) or choice.is_recommended:
        return
    given = design_with_changes(stated_design(step.before), choice.changes)
    specified = fresh_advice(given, step.before)
    for other in (row.decision for row in open_decisions(specified)):
        if isinstance(other, Trade) and (other.topic, other.sites) == (
            decision.topic,
            decision.sites,
        ):
            assert choices_of(specified, other)[0].id != choice.id


def choosing_back_restores_the_design(step):
    """Property 2. In every other row, the design is signed in between."""
    was, now = (
        {row.id for row in numbered_decisions(advice) if row.is_made}
        for advice in (step.before, step.after)
    )
    if now - was == {step.row.id}:  # a row that came along stays decided
        signs = step.row.number % 2 == 0
        assert_way_back_from(step.after, step.before, step.row, step.choice, signs=signs)


def the_words_name_what_is_bought(step):
    """Property 19: an option names what it adds or removes, and orders every device it needs."""
    if step.choice.id in ("confirm", "deny", "assume", "owned"):  # these state facts
        return
    texts = text_of_row(step.before, step.row, "en").choices
    (words,) = (f"{text.label} {text.effect}" for text in texts if text.choice.id == step.choice.id)
    before, after = assessment_of(step.before), assessment_of(step.after)
    for kind, word in NAMES.items():
        assert _counts(before)[kind] == _counts(after)[kind] or word in words, (kind, words)
    for site, kinds in _devices_needed_for_changes(before.blueprint, after.blueprint):
        assert kinds & {item.kind for item in after.order_items if item.site == site}, words
    for name, now in after.blueprint.workloads.items():
        was = before.blueprint.workloads.get(name, now)
        if len(now.machines_in_roles(Role.MEMBER)) < len(was.machines_in_roles(Role.MEMBER)):
            assert re.search(r"one VM|host cluster alone|−\d+ VM", words), words


PROPERTIES = (
    the_choice_is_saved_and_recorded,
    the_choice_changes_something,
    the_stated_effect_is_the_real_one,
    specifying_the_option_does_not_make_it_our_advice,
    choosing_back_restores_the_design,
    the_words_name_what_is_bought,
)


def _migration_methods(advice):
    plans = (plan_vsphere_migration(advice, site) for site in briefing_of(advice).blueprint.sites)
    return [plan.method for plan in plans if plan]


def _after_earlier_steps(advice, fix):
    design = stated_design(draft_of(advice))
    for taken in (*(step.best_fix for step in fix.earlier_steps), fix):
        design = taken.difference.applied_to(design)
    return as_version_of(fresh_advice(design, advice), advice)


def _assert_risks_are_gone(advice, decision, kinds):
    briefing = briefing_of(advice)
    played = {"small-pool": Incident.HOST_IN_MAINTENANCE, "single-switch": Incident.SWITCH}
    for kind in kinds & played.keys():
        recoveries = briefing.recoveries_by_workload(played[kind]).values()
        assert not any(recovery.own_way.stays_down for recovery in recoveries), (decision.id, kind)
    if RECOVERY in kinds:
        assert {row.status for row in briefing.assessment.rows if row.further_hosts_down} == {"met"}


def _counts(assessment):
    total = Counter()
    for item in assessment.order_items:
        total[item.kind] += item.count
    return total


def _devices_needed_for_changes(before, after):
    """Yield the site and the kinds of item of which the order needs one, for each new part."""
    for name in before.sites.keys() & after.sites.keys():
        was, now = before.sites[name], after.sites[name]
        old, new = (
            built.sites[name].outside_controller
            or any(
                system.outside_controller
                for system in built.workloads.values()
                if system.site == name
            )
            for built in (before, after)
        )
        if new and not old:
            yield name, {Kind.SMALL_SERVER}
        if was.backup.method in ("none", "checkpoints") and now.backup.method != was.backup.method:
            yield name, {Kind.BACKUP_STORE}
        old, new = (built.clusters_at(name)[0] for built in (before, after))
        if (new.hosts or 0) > (old.hosts or 1):
            yield name, {Kind.SERVER}
        if new.storage.kind not in ("local", old.storage.kind):
            yield name, {Kind.STORAGE_SYSTEM, Kind.DRIVE, Kind.HOST_CAPACITY, Kind.UPGRADE}
        shares = [
            bool(cluster.witness) and cluster.witness.kind.endswith("share")
            for cluster in (old, new)
        ]
        if shares == [False, True] and not was.outside_controller:
            yield name, {Kind.SMALL_SERVER, Kind.WITNESS_NAS}
