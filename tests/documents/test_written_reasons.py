"""Reasons written for a case belong to a rule that exists, and tell the facts of the design."""

import re
from string import Formatter

import pytest

from documents.report import appendices, report
from knowledge.decisions import DECISIONS
from knowledge.guidance import guidance
from knowledge.reasoning.rule_base import all_rules, rules_by_name
from knowledge.text.catalogue import wording_catalogue
from tests.support.designs.report_designs import SITE, advised
from tests.support.outputs.design_chapters import cited, settings
from tests.support.outputs.rationale import chapter, findings, rows

WRITTEN = {
    tuple(key.split(".")[1:]): entry["en"]
    for key, entry in wording_catalogue().items()
    if key.startswith("choices.")
}
WORKLOAD = "  - {name: A, site: S, product: other}"


def test_each_text_names_a_rule_a_record_or_an_option():
    for (kind, name, *rest), text in WRITTEN.items():
        fields = {field for _, field, _, _ in Formatter().parse(text) if field}
        if kind in ("default", "drawback"):
            assert set(rest) <= set(DECISIONS[name].options), name
        elif kind == "merit" or name in rules_by_name():
            rule = rules_by_name()[name]
            assert kind.title() in {conclusion.kind for conclusion in rule.then}, name
            fields -= set(rule.given)
        elif kind == "objection":
            assert name in guidance()
        assert not fields, name


def test_each_missed_requirement_has_a_sentence():
    missed = {conclusion["misses"] for rule in all_rules() for conclusion in rule.then}
    assert missed - {""} <= {name for kind, name, *_ in WRITTEN if kind == "misses"}


def test_a_setting_has_its_source_and_the_appendix_says_why_its_rival_lost():
    advice = advised(
        SITE % "host_release: 2022, host_count: 5, shared_storage: {s2d: yes}" + WORKLOAD
    )
    text = report(advice, "en")
    (row,) = settings(text, "pool_resiliency")
    assert row["Value"] == "Three-way mirror"
    assert cited(text, row["Why"])
    rivals = rows(appendices(advice, "en")["options"], "Option", "Why not")
    (rival,) = (row for row in rivals if row["Option"] == "Two-way mirror")
    assert "only one failure" in rival["Why not"]


@pytest.mark.slow
def test_a_lone_host_gets_no_decision_about_a_broker():
    advice = advised(SITE % "host_release: 2025, host_count: 1" + WORKLOAD)
    assert settings(report(advice, "en"), "replica_broker") == []
    assert "Broker" not in appendices(advice, "en")["options"]


@pytest.mark.slow
def test_a_missing_answer_and_our_own_arithmetic_carry_no_footnote():
    advice = advised(
        SITE % "host_release: 2025, host_count: 2, host_memory: 64, shared_storage: {iscsi: yes}"
        + "  - {name: DB, site: S, product: sql-server, guest_system: 2012, memory: 8}\n"
        + "  - {name: BIG, site: S, product: other, instances: 3, memory: 32}\n"
    )
    text = report(advice, "en")
    assert "The release of the product is not specified." in chapter(text, "cannot be assessed")
    assert "[" not in chapter(text, "cannot be assessed")
    issues = [row["Issue"] for row in findings(text)]
    assert ["[" in cell for cell in issues if "GB of memory" in cell] == [False]
    assert any("Support" in cell and "of DB [" in cell for cell in issues)


@pytest.mark.slow
def test_the_end_of_support_of_a_guest_cites_the_lifecycle_of_its_release():
    advice = advised(
        SITE % "host_release: 2012R2, host_count: 2, shared_storage: {iscsi: yes}"
        + "  - {name: A, site: S, product: other, guest_system: 2003}\n"
    )
    text = report(advice, "en")
    (number,) = set(re.findall(r"Server 2003, the guest OS of A \\\[(\d+)", text))
    assert re.search(rf"^\W*{number}\W.*lifecycle/products/windows-server-2003", text, re.MULTILINE)


@pytest.mark.slow
def test_a_row_on_two_releases_cites_both():
    line = "  - {name: W%s, site: S, product: other, guest_system: %s}\n"
    site = SITE % "host_release: 2022, host_count: 2, shared_storage: {iscsi: yes}"
    text = report(advised(site + "".join(line % (x, x) for x in ("2008R2", "2012"))), "en")
    assert "lifecycle/products/windows-server-2008-r2)" in text
    assert "lifecycle/products/windows-server-2012)" in text
