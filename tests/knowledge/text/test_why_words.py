"""What is told of reasons: whole in both languages, in words and not in names of fields."""

import re
from functools import cache

import pytest

from documents.explanations.why import NotThere, why
from facts.design import Design, Entity
from facts.question_bank import by_id
from knowledge.advice import Fact
from knowledge.decisions import DECISIONS
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.missing_conclusions import facts_of_site_or_profile
from knowledge.text.reasons import (
    abbreviated_name_list,
    fact_clause_marked_if_assumed,
    format_numbers_as_ranges,
    join_fact_clauses,
)
from tests.support.designs.explained_designs import NAMES, advice_on
from tests.support.each import each
from tests.support.example_advice import AS_OF
from tests.support.long_proofs import FULL

LANGUAGES = ("ja", "en")
SOME = [one for one in NAMES if isinstance(one, str)]
IDS = [
    *(one for one in DECISIONS if "_" in one),
    *("not_applicable", "nothing+", "unknown-", "other-site", "product_"),
]


@cache
def told_of(name: str, language: str) -> str:
    return why(advice_on(name), language)


@pytest.mark.release
@each("name", SOME if FULL else SOME[::4])
def test_no_name_of_a_field_and_no_id_is_told(name: str) -> None:
    advice = advice_on(name)
    subjects = {(one.subject, one.name) for one in advice.decisions}
    fields = {
        field
        for one in subjects
        for field in facts_of_site_or_profile(advice, *one)
        if "_" in field
    }
    for told in (told_of(name, language) for language in LANGUAGES):
        words = set(re.findall(r"[a-z0-9]+(?:_[a-z0-9]+)+", told))
        assert not words & fields
        assert not [raw for raw in IDS if raw in told]
        assert not re.search(r"[{}]|\bNone\b", told)
        # brackets hold a thing each: nothing is told twice over or left empty
        assert "()" not in told
        assert ";;" not in told


@pytest.mark.release
@each("name", SOME if FULL else SOME[::2])
def test_both_languages_tell_the_same_statements(name: str) -> None:
    numbers = []
    for language in LANGUAGES:
        told = told_of(name, language)
        numbers.append(re.findall(r"^  (R\d+) |^# (D\d+) ", told, re.MULTILINE))
        named = {int(one) for one in re.findall(r"\bR(\d+)", told)}
        last = max((int(one[1:]) for one, _ in numbers[-1] if one), default=0)
        assert named <= set(range(1, last + 1))
    assert numbers[0] == numbers[1]


@pytest.mark.release
def test_a_large_design_is_told_like_the_others() -> None:
    test_no_name_of_a_field_and_no_id_is_told("large")
    test_both_languages_tell_the_same_statements("large")


def fact(field: str, value: str | int, question: str, origin: str = "given") -> Fact:
    entity = "site:S" if question in by_id("site") else "workload:W"
    return Fact(field, value, origin, question, entity)


@pytest.mark.parametrize(
    ("one", "english", "japanese"),
    [
        (
            fact("host_count", 4, "host_count"),
            "the site has 4 hosts",
            "サイトのホストが 4 台である",
        ),
        (
            fact("tolerated_outage", 60, "tolerated.outage", "assumed"),
            "the RTO within the site is 1 min (assumed)",
            "サイト内の目標復旧時間 (RTO) が 1 分である (仮定)",
        ),
        (
            fact("survive_host", "unknown", "survive.host", "unknown"),
            "it is unknown whether the system must survive a host failure",
            "ホストの障害に耐える必要があるかどうかが不明である",
        ),
        (
            fact("host_release", "unknown", "host_release", "unknown"),
            "the answer to “Release of the hosts” is unknown",
            "「ホストのバージョン」の回答が不明である",
        ),
        (
            Fact("host_cluster_chosen", "unknown", "decision"),
            "it is not decided yet whether the site has a host cluster",
            "サイトにホスト クラスターがあるかどうかが未確定である",
        ),
        (
            fact("product_release", "not_applicable", "product_release"),
            "“Release of the product” does not apply",
            "「製品のバージョン」が質問の対象外である",
        ),
    ],
)
def test_facts_read_as_clauses(one: Fact, english: str, japanese: str) -> None:
    assert fact_clause_marked_if_assumed(one, "en") == english
    assert fact_clause_marked_if_assumed(one, "ja") == japanese


def test_clauses_are_joined_in_the_form_each_language_asks_for() -> None:
    said = [("サイトのホストが 4 台である", ""), ("計画停止に耐える必要がある (仮定)", "R1")]
    assert join_fact_clauses(said, "ja") == (
        "サイトのホストが 4 台であり、計画停止に耐える必要がある (仮定) (R1)"
    )
    assert join_fact_clauses([*said[1:], *said[:1]], "ja") == (
        "計画停止に耐える必要があり (仮定) (R1)、サイトのホストが 4 台である"
    )
    assert join_fact_clauses([("a", ""), ("b", "R1"), ("c", "")], "en") == "a, b (R1), and c"


def test_numbers_in_a_row_are_told_as_a_range() -> None:
    assert format_numbers_as_ranges([9, 3, 4, 5, 12, 8], "R", "en") == "R3 to R5, R8, R9, R12"
    assert format_numbers_as_ranges([3, 4, 5], "R", "ja") == "R3～R5"
    assert format_numbers_as_ranges([], "R", "en") == ""


def test_of_many_names_three_are_told() -> None:
    assert abbreviated_name_list(["A", "B"], "en") == "A and B"
    assert abbreviated_name_list(["A", "B", "C", "D", "E"], "en") == "A, B, C and 2 more"
    assert abbreviated_name_list(["A", "B", "C", "D"], "ja") == "A、B、C ほか 1 件"


HOSTILE = "W\n# D9 \x1b[31m\u202eR1"


def test_hostile_names_stay_names_in_findings_and_in_messages() -> None:
    site = Entity("S", {"host_release": "2022", "host_count": 3, "shared_storage.fc-san": "yes"})
    answers = {"site": "S", "product": "ad-domain-controller", "deployment": "standalone"}
    advice = advise(Design(sites=(site,), workloads=(Entity(HOSTILE, answers),)), AS_OF)
    findings = sorted({one.id for one in (*advice.findings, *advice.tasks)})
    assert "single-domain-controller" in findings
    for language in LANGUAGES:
        told = why(advice, language, noted=findings)
        assert not re.search(r"[\x00-\x09\x0b-\x1f\u202a-\u202e]", told)
        assert len(re.findall(r"^# D9 ", told, re.MULTILINE)) <= 1
    with pytest.raises(NotThere) as missing:
        why(advice, "en", f"pair/{HOSTILE[:-1]}")
    assert missing.value.kind == "decision"
    assert f"pair/{HOSTILE}" in missing.value.nearest
