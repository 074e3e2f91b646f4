"""Results are cached on the advice by function and arguments."""

import ast
from dataclasses import replace

import pytest

from hyperv_ha_advisor import assess, load, report
from knowledge.per_advice import ChangeOfWords, inherit_results, known_result, per_advice
from knowledge.reasoning.advisor import facts_of
from tests.support.paths import ROOT

SMALL = ROOT / "examples/two-workgroup-hosts-2022.yaml"


@per_advice()
def new_list(advice, *items):
    return [*items]


@per_advice(ChangeOfWords.TEXT)
def lasting_list(advice, *items):
    return [*items]


@pytest.fixture(scope="module")
def advice():
    return assess(load(SMALL)).advice


def test_each_function_and_argument_has_its_own_result(advice):
    assert known_result(new_list, advice, "a") is None
    first = new_list(advice, "a")
    assert new_list(advice, "a") is first is known_result(new_list, advice, "a")
    assert lasting_list(advice, "a") is not first
    assert new_list(advice, "a b") != new_list(advice, "a", "b")


@pytest.mark.parametrize("change", ChangeOfWords)
def test_only_results_that_outlast_a_change_are_inherited(advice, change):
    heir, plain, lasting = replace(advice), new_list(advice), lasting_list(advice)
    inherit_results(heir, advice, change, lambda _: True)
    assert new_list(heir) is not plain
    assert (lasting_list(heir) is lasting) == (change is ChangeOfWords.TEXT)


@pytest.mark.release
@pytest.mark.parametrize("reports_first", [False, True])
def test_an_unknown_name_and_a_report_do_not_disturb_each_other(reports_first):
    result = assess(load(ROOT / "examples/health-check-2022.yaml"))
    if reports_first:
        report(result)
    with pytest.raises(KeyError):
        facts_of(result.advice, "site", "No such site")
    assert "224 GB" in report(result)


def test_the_product_caches_nothing_under_a_key_of_its_own_choice():
    texts = {
        path: path.read_text(encoding="utf-8")
        for folder in ("cli", "screens", "documents", "diagrams", "knowledge")
        for path in (ROOT / folder).rglob("*.py")
    }
    callers = {
        path.name
        for path, text in texts.items()
        if ".once" in text or ".worked_out" in text
        for node in ast.walk(ast.parse(text))
        if isinstance(node, ast.Attribute) and node.attr in ("once", "worked_out")
    }
    assert callers == {"per_advice.py"}
