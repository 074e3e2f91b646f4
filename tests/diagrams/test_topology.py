"""The properties of all diagrams over many designs."""

from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest

from diagrams.dot import as_dot
from diagrams.rendering import render
from diagrams.topology.diagram import Diagram
from facts.design import Design, Entity
from facts.design_file import load, parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended
from tests.support.designs.pictured_designs import DESIGNS
from tests.support.designs.site_graphs import random_copying
from tests.support.each import each
from tests.support.inputs.hostile_texts import HOSTILE_TEXTS
from tests.support.knowledge.scenario_files import AS_OF, advice_for, scenarios
from tests.support.large_design import large_design
from tests.support.outputs.diagram_checks import assessed, check, check_geometry, parts, words
from tests.support.random_designs import random_design
from tests.support.random_platforms import random_platforms
from tests.support.random_systems import random_advice

EXAMPLES = sorted((Path(__file__).parents[2] / "examples").glob("*.yaml"))
SVG = "{http://www.w3.org/2000/svg}"


@pytest.mark.release
@each("path", EXAMPLES, lambda path: path.stem)
def test_the_pictures_of_the_examples_are_sound(path):
    check(assessment_of(recommended(load(path).design, AS_OF)))


@pytest.mark.release
@each("seed", range(25))
def test_the_pictures_of_random_designs_are_sound(seed):
    check(assessment_of(advise(random_design(seed), AS_OF)), failures=2)


@pytest.mark.release
@each("scenario", scenarios()[::25], lambda scenario: scenario.name)
def test_the_pictures_of_some_scenarios_are_sound(scenario):
    check(assessment_of(advice_for(scenario.name)), failures=3)


@pytest.mark.release
@each("scenario", scenarios(), lambda scenario: scenario.name)
def test_the_pictures_of_all_scenarios_are_sound(scenario):
    check(assessment_of(advice_for(scenario.name)), failures=3)


@pytest.mark.release
def test_a_design_of_200_workloads_at_four_sites_stays_sound():
    check(assessment_of(advise(large_design(), AS_OF)))


@pytest.mark.release
@each("seed", range(12))
def test_every_claim_holds_for_each_of_up_to_twenty_systems(seed):
    check(assessment_of(random_advice(seed)))


@pytest.mark.slow
@each("seed", range(12))
def test_systems_share_a_band_only_on_a_page_that_is_full(seed):
    picture = Diagram(assessment_of(random_advice(seed)), "en")
    for page in picture.pages:
        bands = [picture.topology.bands[key] for key in page.band_keys]
        if any(len(band.workloads) > 1 and band.method != "controllers" for band in bands):
            assert len(page.rows) >= 5 or len(picture.pages) > 1


@pytest.mark.slow
@each("seed", range(4))
def test_storage_and_witnesses_are_drawn_where_they_stand(seed):
    check(assessed(random_platforms(seed, clusters=[1] * (1 + seed), systems=4)), failures=6)


@pytest.mark.slow
@each("name", DESIGNS)
def test_buildings_azure_backup_and_a_third_copy_are_sound(name):
    check(assessed(DESIGNS[name]))


@pytest.mark.release
@each("seed", range(4))
def test_sites_may_copy_to_each_other_in_any_pattern(seed):
    design = parse(f"schema: 1\n{random_copying(seed, 4 + 3 * seed)}").design
    check(assessment_of(advise(design, AS_OF)), failures=3)


@pytest.mark.slow
@each("name", HOSTILE_TEXTS[::3], ascii)
def test_hostile_names_stay_text(name):
    site = Entity(name, {"host_release": "2022", "host_count": 2, "shared_storage.iscsi": "yes"})
    workload = replace(site, answers={"site": name, "product": "other"})
    assessment = assessment_of(advise(Design(sites=(site,), workloads=(workload,)), AS_OF))
    canvas = Diagram(assessment, "en").canvas()
    check_geometry(canvas)
    svg = ElementTree.fromstring(render(as_dot(canvas), "svg"))
    tags = {element.tag.removeprefix(SVG) for element in svg.iter()}
    assert tags <= {"svg", "g", "title", "polygon", "polyline", "path", "ellipse", "text"}
    drawn = "".join("".join(element.itertext()) for element in svg.iter(f"{SVG}text"))
    assert "".join(drawn.split()) == "".join("".join(words(canvas)).split())


@pytest.mark.parametrize(
    ("site", "switches", "fate"),
    [
        ("host_count: 1", 1, "cut-off"),
        ("host_count: 3, shared_storage: {iscsi: yes}", 2, "unaffected"),
        ("host_count: 3, host_trust: unknown", 2, "unaffected"),
    ],
)
def test_the_switches_drawn_agree_with_what_their_failure_does(site, switches, fate):
    assessment = assessed(
        f"sites: [{{name: Main, host_release: 2025, {site}}}]\n"
        "workloads: [{name: W, site: Main, product: other}]"
    )
    assert len(parts(Diagram(assessment, "en").canvas(), "switch")) == switches
    (failure,) = (failure for failure in assessment.platform_failures if failure.id == "switch")
    assert [outcome.what for outcome in failure.fates] == [fate]


@pytest.mark.slow
@pytest.mark.parametrize("two_places", ["yes", "no"])
def test_the_votes_of_the_largest_cluster_fit_beside_another_card(two_places):
    design = f"""
sites:
- {{name: Main, host_release: 2025, host_count: 64, shared_storage: {{fc-san: yes}},
   witness: {{two_places: {two_places}}}}}
- {{name: DR, role: dr, host_release: 2025, host_count: 64, shared_storage: {{fc-san: yes}},
   witness: {{two_places: {two_places}}}}}
workloads:
- {{name: APP, site: Main, product: other, survive: {{site: yes}}, second_copy: {{site: DR}}}}
- {{name: WEB, site: DR, product: other}}
"""
    check(assessed(design))
