"""Every rule of every topic: sound, spelt right, cited, and no stronger than what it cites."""

import ast
from itertools import combinations
from pathlib import Path

import pytest

from facts.releases import WINDOWS_SERVER
from knowledge.decisions import DECISIONS, FAILURES, GUEST_LAYERS, MOVE_WITH_DISKS, RESTARTING
from knowledge.guidance import guidance, outranks
from knowledge.predicates import Both, FromRecord, InRange, OneOf, Predicate, Unlike
from knowledge.reasoning.rule_base import TOPICS, all_rules
from knowledge.rules import (
    FieldRecord,
    Rule,
    Stage,
    conditions_of,
    range_conditions,
)
from knowledge.tables.product_support import OPTIONS, all_support_rows, support_record_field_name
from knowledge.tables.release_tables import record_field_names
from knowledge.text.catalogue import wording_catalogue
from tests.support.each import each
from tests.support.knowledge.stage_facts import WIDE
from tests.support.paths import ROOT
from tools.verify_rules.field_values import fields_at
from tools.verify_rules.rule_base_snapshot import present
from tools.verify_rules.static_checks import unsound

EACH = each("rule", all_rules(), ids=lambda one: one.name)
SURE = ("stated", "implied")
BARRING = {"not-supported": ("required", "forbidden"), "discouraged": ("discouraged", "deprecated")}

ANOTHER_STRENGTH = {
    "guest_cluster_needs_two_machines": "a number without which there is no such cluster",
}
"""Objections whose record does not itself require or forbid, and why they stand."""

NAMES_NO_REQUIREMENT = {
    "host_cluster_needs_another_host": "the requirement is that of the workloads, named there",
    "standalone_hosts_leave_a_need_unmet": "the requirement is that of the workloads, named there",
}
"""Rules that object with `insufficient` without naming what is missed, and why."""


def test_names_are_unique_over_all_topics() -> None:
    assert len({rule.name for rule in all_rules()}) == len(all_rules())
    assert len(all_rules()) == sum(len(topic.RULES) for topic in TOPICS)


def test_every_topic_takes_part() -> None:
    modules = {path.stem for path in (ROOT / "knowledge" / "topics").rglob("*.py")}
    listed = {topic.__name__.rsplit(".", 1)[1] for topic in TOPICS}
    left_out = sorted(modules - {"__init__"} - listed)
    assert not left_out, "enter it in ORDER of knowledge/topics/__init__.py"


def test_the_rules_are_sound() -> None:
    assert list(unsound(present())) == []


@EACH
def test_its_fields_exist(rule: Rule) -> None:
    wide = WIDE[rule.stage]
    assert set(conditions_of(rule, guidance())) <= set(wide)
    assert {one.field for one in rule.cites if isinstance(one, FieldRecord)} <= set(wide)


@EACH
def test_ranges_of_what_it_disagrees_with_can_be_read_too(rule: Rule) -> None:
    """Whether a conflicting record applies is asked of the same wide fact."""
    for record in rule.records:
        for other in guidance()[record].conflicts_with:
            fields = {name for name, _ in range_conditions(guidance()[other], rule.host_of)}
            assert fields <= set(WIDE[rule.stage])


@EACH
def test_its_thresholds_come_from_records_it_cites(rule: Rule) -> None:
    for test in rule.given.values():
        bound = getattr(test, "bound", None)
        assert not isinstance(bound, int), "a number that nobody published"
        if isinstance(bound, FromRecord):
            assert bound.key in guidance()[bound.record].values


@EACH
def test_its_words_are_words_of_the_field(rule: Rule) -> None:
    """A misspelt word would make a condition that never holds, or an `Unlike` that always does."""
    held = fields_at(rule.stage, present())
    for field, test in rule.given.items():
        for one in (test.one, test.other) if isinstance(test, Both) else (test,):
            if isinstance(one, OneOf | Unlike):
                assert {*one.words} <= {*held[field]}, f"{field}: {one.words}"


@EACH
def test_what_it_concludes_is_heard(rule: Rule) -> None:
    for conclusion in rule.then:
        topic, option = conclusion["decision"], conclusion["option"]
        if topic:
            assert option in DECISIONS[topic].options
            assert DECISIONS[topic].subject == rule.stage.subject
        if conclusion.kind in ("Objection", "Merit"):
            assert topic
            assert rule.stage.position <= DECISIONS[topic].stage.position, "said too late"
        if conclusion.kind == "Need":
            assert conclusion in present().needs_asked, "no rule has it as a premise"
            assert f"need.{conclusion['what']}" in wording_catalogue(), (
                "name it in knowledge/wording/notes"
            )
        if conclusion.kind == "Covers":
            assert rule.stage is Stage.GROUND_WORKLOAD
            assert conclusion["failure"] in FAILURES
            assert conclusion["by"] in (*GUEST_LAYERS, *RESTARTING, MOVE_WITH_DISKS)


@EACH
def test_it_cites_records_that_hold_together(rule: Rule) -> None:
    for one, other in combinations(rule.records, 2):
        assert other not in guidance()[one].conflicts_with
    for field, test in conditions_of(rule, guidance()).items():
        if field.endswith("host_release") or field == "guest_system":
            words = (*WINDOWS_SERVER, "linux", "other")
            assert any(test.holds(word) for word in words), f"no {field} meets all ranges"


@EACH
def test_needs_do_not_rest_on_records_that_may_be_overruled(rule: Rule) -> None:
    if not any(conclusion.kind == "Need" for conclusion in rule.then):
        return
    for record in (guidance()[one] for one in rule.records):
        for other in (guidance()[one] for one in record.conflicts_with):
            # A house rule may have a say only if the rule fires under the winning value alone.
            assert other.house_rule.keys() <= record.house_rule.keys()
            for name, value in record.house_rule.items():
                assert rule.given.get(f"house_rules_{name}") == OneOf((value,))
            assert outranks(record, other, record.house_rule)


@EACH
def test_premises_of_its_own_run_are_undisputed(rule: Rule) -> None:
    """Records are weighed after a run, so an overruled premise would have fired its rules."""
    for other in all_rules() if rule.patterns else ():
        if any(item.matches(pattern) for item in other.then for pattern in rule.patterns):
            assert other.records == other.cites, other.name
            assert not any(guidance()[record].conflicts_with for record in other.records)


@EACH
def test_it_is_no_stronger_than_what_it_cites(rule: Rule) -> None:
    cited = [guidance()[record] for record in rule.records]
    if not cited:  # a row of the support table, which has a test of its own
        return
    strengths = {record.strength for record in cited}
    for conclusion in rule.then:
        level = conclusion["level"]
        if conclusion.kind == "Merit":
            assert "recommended" in strengths
        if level in ("not-supported", "insufficient"):
            assert any(record.certainty in SURE for record in cited)
        if level in BARRING and rule.name not in ANOTHER_STRENGTH:
            assert strengths & set(BARRING[level]), f"{level} by {strengths}"
        if level == "insufficient" and rule.name not in NAMES_NO_REQUIREMENT:
            assert conclusion["misses"]


def test_exceptions_are_still_needed() -> None:
    names = {rule.name for rule in all_rules()}
    assert names >= ANOTHER_STRENGTH.keys() | NAMES_NO_REQUIREMENT.keys()


def test_merits_of_the_table_are_not_given_again_by_name() -> None:
    """Merits are counted by record; a record left open in the table must not count twice."""
    table = {row.record for row in all_support_rows() if row.says == "recommended"}
    for rule in all_rules():
        if any(conclusion.kind == "Merit" for conclusion in rule.then):
            assert not table & set(rule.records), rule.name


def syntax_of(folder: str) -> dict[Path, ast.Module]:
    return {
        path: ast.parse(path.read_text(encoding="utf-8"))
        for path in sorted((ROOT / folder).rglob("*.py"))
    }


@pytest.mark.slow
def test_topics_hold_no_code() -> None:
    for path, tree in syntax_of("knowledge/topics").items():
        for node in ast.walk(tree):
            assert not isinstance(node, ast.Lambda | ast.While | ast.Try | ast.ClassDef), path
            if isinstance(node, ast.FunctionDef):
                assert node.name.startswith("_"), f"{path}: {node.name}"


@pytest.mark.slow
def test_what_is_wrong_in_experta_is_not_used() -> None:
    wrong = {"EXISTS", "FORALL", "OR", "TEST", "DefFacts", "retract", "modify", "duplicate"}
    for folder in ("facts", "knowledge"):
        for path, tree in syntax_of(folder).items():
            for node in ast.walk(tree):
                names = {getattr(node, "id", ""), getattr(node, "attr", "")}
                if isinstance(node, ast.ImportFrom):
                    names |= {one.name for one in node.names}
                assert not names & wrong, f"{path}:{getattr(node, 'lineno', 0)}"


@EACH
def test_predicates_are_false_of_unknown(rule: Rule) -> None:
    def parts(test: Predicate) -> list[Predicate]:
        return [*parts(test.one), *parts(test.other)] if isinstance(test, Both) else [test]

    for test in conditions_of(rule, guidance()).values():
        for one in (test, *parts(test)):
            assert not one.holds("unknown")
            assert one.possibly("unknown")
            assert isinstance(one, InRange) <= (not one.holds("linux"))


def test_record_fields_of_the_table_belong_to_it() -> None:
    known = {support_record_field_name(option) for option in OPTIONS}
    known |= {*record_field_names("site"), *record_field_names("workload")}
    for rule in all_rules():
        fields = {one.field for one in rule.cites if isinstance(one, FieldRecord)}
        assert fields <= known
        # the rule reads the field whose records it cites, or what is worked out from it
        read = {*rule.given, *(f"product_{name}" for name in rule.given)}
        assert {field.removesuffix("_record") for field in fields} <= read


def test_every_topic_has_a_title_for_its_page() -> None:
    topics = {record.topic for record in guidance().values()}
    missing = {one for one in topics if f"guidance_pages.topic.{one}" not in wording_catalogue()}
    assert not missing, "name them in knowledge/wording/guidance_pages.yaml"
