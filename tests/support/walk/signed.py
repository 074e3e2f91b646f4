"""The step of signing a design, and what has to hold afterwards."""

import re
from dataclasses import dataclass, replace
from functools import cached_property

from documents.report import report
from facts.design_file import parse, write
from knowledge.advice import Advice
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.summary.opening import advice_after_all_changes
from knowledge.plan.planning import plan_of
from knowledge.search.proposals.signed_proposal import signed_proposal
from knowledge.search.proposals.variants import stated_design, taken
from knowledge.text.plan.minutes import design_with_choice, design_with_plan
from tests.support.jobs.plans import first_fix, with_odd_prices
from tests.support.jobs.signing import as_signed_by_1_6
from tests.support.jobs.step_checks import (
    assert_all_changes_delivered,
    assert_only_signed,
    assert_same_plan,
    fresh_advice,
    hardware_of,
)


def _opened(design):
    return fresh_advice(parse(write(design)).design)


@dataclass
class SignedVersion:
    """The design is signed as it stands, saved and opened again."""

    before: Advice

    def __str__(self):
        return "signing"

    @cached_property
    def design(self):
        return approved(self.before, "8.0", self.before.as_of)

    @cached_property
    def after(self):
        return _opened(self.design)

    @cached_property
    def priced(self):
        told = advice_after_all_changes(self.before)
        return _opened(with_odd_prices(self.design, self.before, told))


def signing_changes_only_the_approval(step):
    """Property 11."""
    assert_only_signed(stated_design(step.before), step.design, (step.before, step.after))


def signing_leaves_chapters_2_to_5_unchanged(step):
    if len(step.design.signed) == 1:  # a later draft lists its changes there
        assert _chapters_2_to_5(step.after) == _chapters_2_to_5(step.before)


def a_signature_without_proposals_gives_the_same_design(step):
    if len(step.design.signed) == 1:
        # The design as built, in which two near sites may be one.
        _assert_recognised_with_either_signature(replace(step.after.design, proposed={}))


def prices_change_no_signed_hardware_and_no_plan(step):
    assert hardware_of(step.priced) == hardware_of(step.before)
    assert_same_plan(step.before, step.priced, "entering prices", prices_differ=True)


def the_plan_delivers_after_signing(step):
    if (plan := plan_of(step.before)) and plan.steps:
        told = advice_after_all_changes(step.before)
        assert_all_changes_delivered(told, parse(write(design_with_plan(step.after))).design)
        assert hardware_of(_opened(design_with_plan(step.priced))) == hardware_of(told)


def each_fix_buys_the_same_after_signing(step):
    draft, priced = step.before, step.priced
    while (plan := plan_of(draft)) and plan.steps:
        draft = fresh_advice(design_with_choice(draft, *first_fix(draft)), draft)
        priced = _opened(design_with_choice(priced, *first_fix(priced)))
        assert hardware_of(priced) == hardware_of(draft)
        assert_same_plan(draft, priced, "a fix after signing", prices_differ=True)
    assert priced.design.signed == step.design.signed


PROPERTIES = (
    signing_changes_only_the_approval,
    signing_leaves_chapters_2_to_5_unchanged,
    a_signature_without_proposals_gives_the_same_design,
    prices_change_no_signed_hardware_and_no_plan,
    the_plan_delivers_after_signing,
    each_fix_buys_the_same_after_signing,
)


def _assert_recognised_with_either_signature(design):
    old, new = (
        replace(version, proposed=signed_proposal(version), signed=())
        for version in (as_signed_by_1_6(design), design)
    )
    assert old.proposed is not None
    old, new = taken(old), taken(new)
    # That release knew one way to leave vSphere, and its signatures keep it.
    as_then = (
        replace(site, answers={"vsphere.method": "vmm", **site.answers})
        if site.answers.get("vsphere.leaving") == "yes"
        else site
        for site in new.sites
    )
    assert old == replace(new, sites=tuple(as_then))


def _chapters_2_to_5(advice):
    """Without the mark of approval, and without what an option that was not taken would buy.

    That is measured against the signed hardware, which a later choice keeps.
    """
    text = report(advice, "en").replace(", not covered by this approval", "")
    text = re.sub(r"(?m)^The (list does not include the )?open recommendations.*", "", text)
    text = re.sub(
        r"(?m)^(- (?:Alternative|Not chosen): .*?) (?:To buy:|This saves) .*", r"\1", text
    )
    return text[text.index("\n## 2") : text.index("\n## 6")]
