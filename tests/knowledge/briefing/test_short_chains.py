"""Why is a short chain of rules that fired, with the verdict of the methods table."""

from xml.etree import ElementTree

import pytest

from cli.main import main
from diagrams.chain import reasoning_chain_as_dot
from diagrams.rendering import render
from documents.explanations.short_why import explain_decisions_briefly
from documents.explanations.why import why
from knowledge.briefing.chains import reasoning_chain_for_option
from knowledge.estate.blueprint.model import Event
from knowledge.guidance import guidance
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from knowledge.text.chains import explain_decision, explain_option
from knowledge.text.search.methods import method_row_texts
from tests.support.designs.sized_designs import AS_OF
from tests.support.long_proofs import thinned
from tests.support.paths import ROOT
from tests.support.random_systems import random_advice
from tests.support.screens.screen_driver import example


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(6), 6))
def test_every_option_has_a_short_chain_with_premises_first(seed):
    advice, language = random_advice(seed, 2), ("en", "ja")[seed % 2]
    for decision in advice.decisions:
        assert explain_decision(advice, decision, language).reason, decision.id
        for option in decision.options:
            chain = explain_option(advice, decision, option.id, language)
            assert chain.reason, (decision.id, option.id)
            assert len(chain.rules) <= 10
            assert all(rule.record in guidance() for rule in chain.rules)
            fired = set()
            for reason in reasoning_chain_for_option(advice, decision, option.id).reasons:
                assert fired.issuperset(reason.premises)
                fired.add(reason.id)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, 2, 4])
def test_short_and_full_text_give_the_verdict_of_the_table(seed):
    advice = random_advice(seed, 2)
    name = advice.design.workloads[0].name
    table = method_table(advice, name, phrase("methods.new-site", "en"))
    rows = [("second_copy", row) for row in table.ranked_methods(Event.SITE)]
    rows.append(("guest_layer", table.method_row(Event.HOST, "guest-cluster")))
    for topic, row in rows:
        words, asked = method_row_texts(row, "en"), (advice, "en", f"{topic}/{name}", row.id)
        assert f"{words.label}: {words.verdict}\n" in explain_decisions_briefly(*asked)
        assert f": {words.verdict}" in why(*asked).splitlines()[1]


@pytest.mark.slow
def test_the_verb_tells_only_what_bears_on_the_option(capsys):
    design = str(ROOT / "examples" / "reference-design-2022.yaml")
    main(["why", design, "guest_layer/SQL-ERP", "--option", "guest-cluster", "--lang", "en"])
    text = capsys.readouterr().out
    parts = ("Your answers", "[combined-clustering-discouraged]", "Conclusion", ": discouraged")
    assert sorted(parts, key=text.index) == list(parts)
    assert len(text.split()) < 200
    assert "WEB-PORTAL" not in text


@pytest.mark.slow
def test_storage_of_a_standalone_recovery_host_is_explained_by_its_platform():
    advice = recommended(example("sized-small-firm-2025"), AS_OF)
    chain = explain_decision(advice, advice.decision("host_storage", "Branch"), "en")
    assert chain.conclusion.startswith("Standalone hosts")
    assert chain.rules
    assert "the site has one host" in chain.facts["Proposed"]


def test_names_stay_text_in_the_drawing():
    name = '<b>"\\N &lt;</b>'
    svg = ElementTree.fromstring(render(reasoning_chain_as_dot("a", ["b", "c"], name), "svg"))
    assert [text.text for text in svg.findall(".//{*}text")] == ["a", "1. b", "2. c", name]
