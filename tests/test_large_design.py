"""The large design goes through every door: file, advice, report, hearing sheet, drawings, JSON.

One advice is shared by the tests of this module.
"""

import hashlib
import json
import os
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path

import pygraphviz
import pytest
from jsonschema import Draft202012Validator

from diagrams.dot import as_dot
from diagrams.views import VIEWS
from documents.hearing_sheet import hearing_sheet
from documents.json_text import json_text
from documents.report import in_one
from facts.design import Design
from facts.design_file import parse, write
from facts.question_bank import UNKNOWN, by_id
from knowledge.advice import Advice
from knowledge.decisions import FAILURES, NETWORKS, decisions_for_subject_kind
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.dependents import DecisionDependencies
from knowledge.reasoning.resolved_answers import resolve_all_answers
from knowledge.text.catalogue import LANGUAGES
from tests.support.large_design import (
    COPIES,
    FUKUOKA,
    OSAKA,
    SENDAI,
    TOKYO,
    WORKLOADS,
    large_design,
    main,
)

pytestmark = pytest.mark.slow


ROOT = Path(__file__).parent.parent
AS_OF = "2026-11-22"
UNPROTECTED = "nothing+nothing"


def told(advice: Advice) -> Iterator[tuple[str, str]]:
    """Every text that is written from the advice, without pictures, by name."""
    yield "design", write(advice.design)
    yield "json", json_text(advice)
    for language in LANGUAGES:
        yield f"report.{language}", in_one(advice, language)
        yield f"sheet.{language}", hearing_sheet(language, advice.design)
        for name, view in VIEWS.items():
            yield f"{name}.{language}", view.first_page_as_dot(advice, language)


def digests(texts: Mapping[str, str]) -> str:
    """One line for each text, to be compared between processes."""
    return "".join(
        f"{name} {hashlib.sha256(text.encode('utf-8')).hexdigest()}\n"
        for name, text in texts.items()
    )


@pytest.fixture(scope="module")
def design() -> Design:
    return large_design()


@pytest.fixture(scope="module")
def advice(design: Design) -> Advice:
    return advise(design, AS_OF)


@pytest.fixture(scope="module")
def texts(advice: Advice) -> dict[str, str]:
    return dict(told(advice))


def test_it_is_what_it_says(design: Design) -> None:
    assert len(design.sites) == 4
    assert len(design.workloads) == WORKLOADS
    assert Counter(site.answers["role"] for site in design.sites) == {"main": 2, "dr": 2}
    assert len({site.answers["host_release"] for site in design.sites}) == 4
    stores = {
        path
        for site in design.sites
        for path, value in site.answers.items()
        if path.startswith("shared_storage.") and value == "yes"
    }
    assert len(stores) == 4
    assert any(name.name.isascii() for name in design.workloads)
    assert not all(name.name.isascii() for name in design.workloads)


def test_every_product_is_there_in_every_deployment(design: Design) -> None:
    question = by_id("workload")["deployment"]
    found = {(one.answers["product"], one.answers.get("deployment")) for one in design.workloads}
    for product, deployments in question.choices_for["product"].items():
        for deployment in deployments:
            # an application is standalone unless it says otherwise
            wanted = None if (product, deployment) == ("other", "standalone") else deployment
            assert (product, wanted) in found
    assert {"print-server", UNKNOWN} <= {product for product, _ in found}


def test_both_main_sites_are_copied_to_their_dr_site(design: Design) -> None:
    pairs = {
        (one.answers["site"], one.answers["second_copy.site"])
        for one in design.workloads
        if "second_copy.site" in one.answers
    }
    assert {(TOKYO, SENDAI), (OSAKA, FUKUOKA)} <= pairs <= set(COPIES.items())


def test_networks_are_planned_at_two_sites(design: Design) -> None:
    plans = {f"networks.{kind}.plan" for kind in NETWORKS}
    planned = [site.name for site in design.sites if plans <= site.answers.keys()]
    assert planned == [TOKYO, OSAKA]


def test_some_answers_are_unknown(design: Design) -> None:
    given = [one.answers for one in (*design.sites, *design.workloads)]
    given += [one.answers for one in design.links]
    unknown = {path for answers in given for path, value in answers.items() if value == UNKNOWN}
    assert len(unknown) >= 5


def test_the_file_is_read_back_as_it_was_written(design: Design, tmp_path: Path) -> None:
    path = tmp_path / "large.yaml"
    main(["-o", str(path)])
    loaded = parse(path.read_bytes())
    assert loaded.problems == ()
    assert loaded.design == design
    assert write(design).encode("utf-8") == path.read_bytes()


def test_every_subject_has_every_decision(advice: Advice, design: Design) -> None:
    wanted = {
        (decision.topic, kind, entity.name)
        for kind, entities in (("site", design.sites), ("workload", design.workloads))
        for entity in entities
        for decision in decisions_for_subject_kind(kind)
    }
    found = [(one.topic, one.subject, one.name) for one in advice.decisions]
    assert set(found) == wanted
    assert len(found) == len(wanted)


def test_every_decision_has_an_outcome_or_says_what_is_open(advice: Advice) -> None:
    resting = DecisionDependencies(advice)
    for decision in advice.decisions:
        if not decision.shown or decision.chosen:
            continue
        if decision.provisional:
            # others may overtake it, or it may turn out not to work itself
            itself = decision.option(decision.provisional).verdict == "undetermined"
            assert decision.contenders or itself, decision.id
            assert resting.unknown_answers_behind(decision), decision.id
        else:
            assert all(option.objections for option in decision.options), decision.id


def test_every_workload_is_protected_or_the_reason_is_told(advice: Advice, design: Design) -> None:
    answers = resolve_all_answers(design).workloads
    for workload in design.workloads:
        given = answers[workload.name]
        pair = advice.decision("pair", workload.name)
        copy = advice.decision("second_copy", workload.name)
        asked = [one for one in FAILURES if given[f"survive.{one}"].value == "yes"]
        if asked and pair.chosen == UNPROTECTED:
            # a machine without a layer is right only where another machine takes over by hand
            assert copy.chosen not in ("", "nothing"), workload.name
        if given["survive.site"].value == "yes" and copy.chosen == "nothing":
            pytest.fail(f"{workload.name} is to survive the loss of its site without a copy")


def test_what_the_page_says_holds_in_the_large_too(advice: Advice, design: Design) -> None:
    for workload in design.workloads:
        product = workload.answers["product"]
        deployment = workload.answers.get("deployment")
        layers = advice.decision("guest_layer", workload.name)
        copies = advice.decision("second_copy", workload.name)
        if deployment in ("ag", "dag") or (product, deployment) == (
            "ad-domain-controller",
            "multi-master",
        ):
            assert layers.chosen in ("application", ""), workload.name
            assert layers.option("guest-cluster").verdict == "not-applicable"
        if product == "exchange" or deployment in ("ag", "fci"):
            # not applicable where there is no other site and no other host is needed
            assert copies.option("hyper-v-replica").verdict in ("not-supported", "not-applicable")
            assert copies.chosen != "hyper-v-replica"


@pytest.mark.parametrize("site", [TOKYO, OSAKA, SENDAI, FUKUOKA])
def test_no_site_stays_standalone(advice: Advice, site: str) -> None:
    # each has several hosts, shared storage and workloads that only a restart can protect;
    # Osaka does not know whether its iSCSI storage can be reserved, so it may stay open
    assert advice.decision("platform", site).outcome in {
        OSAKA: ("host-cluster", UNKNOWN),
    }.get(site, ("host-cluster",))


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_report_and_hearing_sheet_name_everything(
    texts: dict[str, str], design: Design, language: str
) -> None:
    for text in (texts[f"report.{language}"], texts[f"sheet.{language}"]):
        for entity in (*design.sites, *design.workloads):
            assert entity.name in text
        assert "\r" not in text


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("view", VIEWS)
def test_every_view_draws(advice: Advice, texts: dict[str, str], view: str, language: str) -> None:
    dot = texts[f"{view}.{language}"]
    assert pygraphviz.AGraph(string=dot).number_of_nodes() > 0
    sites = {TOKYO, OSAKA, SENDAI, FUKUOKA}
    if view == "network":
        titles = [page.title for page in VIEWS[view].pages(advice, language)]
        assert sorted(titles) == sorted(sites)
        sites = {titles[0]}
    elif view == "physical":
        dot = "".join(as_dot(page.canvas()) for page in VIEWS[view].pages(advice, language))
    else:
        sites = {VIEWS[view].pages(advice, language)[0].site}
    assert all(site in dot for site in sites)


@pytest.mark.release
def test_the_json_is_as_published(texts: dict[str, str]) -> None:
    schema = json.loads((ROOT / "docs/schemas/advice.schema.json").read_text(encoding="utf-8"))
    data = json.loads(texts["json"])
    # reasons are many and alike: all of them together would take longer than everything else
    data["reasons"] = data["reasons"][:: len(data["reasons"]) // 500 + 1]
    problems = [
        f"{one.json_path}: {one.message}"[:200]
        for one in Draft202012Validator(schema).iter_errors(data)
    ]
    assert problems == []


@pytest.mark.release
def test_the_bytes_are_the_same_in_every_process(texts: dict[str, str]) -> None:
    program = (
        "import sys; from tests import test_large_design as t;"
        "sys.stdout.write(t.digests(dict(t.told(t.advise(t.large_design(), t.AS_OF)))))"
    )
    other_seed = "1" if os.environ.get("PYTHONHASHSEED") == "4242" else "4242"
    other = subprocess.run(
        [sys.executable, "-c", program],
        capture_output=True,
        check=True,
        cwd=ROOT,
        env={**os.environ, "PYTHONHASHSEED": other_seed},
    )
    assert other.stdout.decode("ascii").splitlines() == digests(texts).splitlines()
