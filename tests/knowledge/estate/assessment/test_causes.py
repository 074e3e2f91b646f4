"""Mechanisms and causes are conclusions of the failure rules, whatever those are called."""

from dataclasses import replace

from knowledge.estate.assessment.causes import Cause, Mechanism
from knowledge.estate.assessment.corruption.rules import RULES as RESTORE_RULES
from knowledge.estate.assessment.failures.consequences import (
    RULES,
    WAYS,
    rules_fired_by_facts,
    step_from_fired_rule,
)
from knowledge.tables.warnings import row_effects_by_finding
from knowledge.text.catalogue import wording_catalogue


def test_each_mechanism_is_concluded_by_one_rule():
    mechanisms = (step_from_fired_rule(rule).mechanism for rule in (*WAYS, *RESTORE_RULES))
    assert sorted(filter(None, mechanisms)) == sorted(Mechanism)
    assert not any(step_from_fired_rule(rule).mechanism for rule in RULES if rule not in WAYS)


def test_a_renamed_rule_keeps_its_meaning():
    fired = rules_fired_by_facts(frozenset({"host-down", "restartable", "hosts-full"}))
    steps = [step_from_fired_rule(replace(rule, name="renamed")) for rule in fired]
    assert [step.mechanism for step in steps if step.mechanism] == [Mechanism.RESTART]
    assert [step.cause for step in steps if step.cause] == [Cause.MEMBER_STOPS, Cause.NO_ROOM]


def test_every_cause_and_mechanism_has_a_sentence():
    # These list the missing answers, or give the sentence of the rule that refuses.
    worded = {*Cause, *Mechanism} - {Cause.FIGURE_MISSING, Cause.REFUSED}
    assert [
        reason for reason in worded if f"assessment.reason.{reason}" not in wording_catalogue()
    ] == []


def test_the_table_of_denials_names_only_mechanisms():
    named = {
        via
        for entries in row_effects_by_finding().values()
        for entry in entries
        for via in entry.via
    }
    assert Mechanism.START_REPLICA in named
    assert named <= set(Mechanism)
