"""The Mermaid block of a report that no picture accompanies."""

import json
import re
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from diagrams.topology.content.model import Topology
from diagrams.views import cached_diagram_of_advice
from documents.chapters.summary.topology import (
    fenced_mermaid_flowchart,
    flowchart_source_within_limits,
)
from documents.report import report
from facts.design import Design, Entity
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.odd_names import HOSTILE
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example
from tests.support.knowledge.scenario_files import advice_for, scenarios
from tests.support.paths import ROOT

PARSER = Path(__file__).parents[2] / ".venv-mermaid"
SCRIPT = ROOT / "tests/support/outputs/parse_mermaid.mjs"
NAMES = [*HOSTILE, "end", 'a"] --> b["', "%%{init: {}}%%", "```", "direction TB", "本社 #1;"]
NAMES[:0] = ["1. a", "- a", "_a_ b_c", "www.a.com", "fa:fa-car", "style a: #f;"]


@pytest.mark.slow
def test_the_block_stands_in_for_the_picture():
    advice = example("reference-design-2022")
    block = report(advice, "en").split("```")[1]
    for part in ('s0["Yokohama"]', "Failover cluster, 4 hosts", "iSCSI storage", "Hyper-V Replica"):
        assert part in block
    assert "```" not in report(advice, "en", drawings={"physical": "physical.svg"})


def test_a_guest_cluster_stands_in_its_host_cluster_with_its_disk():
    block = fenced_mermaid_flowchart(assessment_of(example("fci-on-vhd-set-2019")), "en")
    inside = block.partition("subgraph s0")[2].partition("\n  end")[0]
    assert "SQL<br/>2 VMs, guest cluster<br/>shared disk: VHD Set" in inside


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_source_is_small_and_reads_as_text(language):
    block = fenced_mermaid_flowchart(assessment_of(example("reference-design-2022")), language)
    assert "7.3 TB" in block
    assert "#" not in block
    # Two clusters with their storage, six systems here, and one with four copies there.
    assert len(re.findall(r'^ +\w+[\[(]+"', block, re.MULTILINE)) == 4 + 6 + 5


def test_every_copy_is_an_arrow_to_the_hosts_that_keep_it():
    block = fenced_mermaid_flowchart(assessment_of(example("reference-design-2022")), "en")
    arrows = re.findall(r'==>\|"([^<"]+).*\| (\w+)', block)
    ways = ("AD replication", "Exchange", "Hyper-V Replica", "SQL Server")
    assert sorted(way for way, _ in arrows) == list(ways)
    assert all(f"{node}(" in block.partition('["Okayama"]')[2] for _, node in arrows)


def one_site(**answers):
    site = {"host_release": "2025", "host_count": 4, "host_edition": "datacenter"}
    site |= {key.replace("__", "."): value for key, value in answers.items()}
    workload = Entity("Gate", {"site": "Harbour", "product": "other"})
    return advise(Design({}, (Entity("Harbour", site),), (), (workload,)), AS_OF)


def two_buildings(**answers):
    return one_site(witness__two_places="yes", witness__azure="yes", **answers)


def test_each_building_has_its_array_and_an_arrow_joins_the_arrays():
    advice = two_buildings(
        shared_storage__iscsi="yes",
        places__replication="storage-replica",
        places__second_name="Annex",
    )
    block = fenced_mermaid_flowchart(assessment_of(advice), "en")
    arrays = dict(re.findall(r'(\w+)\[\("([^<]+)<br/>iSCSI storage', block))
    assert list(arrays.values()) == ["Building 1", "Annex"]
    first, second = arrays
    assert f'{first} ==>|"Storage Replica<br/>synchronous"| {second}' in block


def test_the_third_copy_is_an_arrow_from_the_second():
    sites = tuple(
        Entity(name, {"host_release": "2025", "host_count": 2, "role": role})
        for name, role in (("A", "main"), ("B", "dr"), ("C", "dr"))
    )
    answers = {"site": "A", "product": "other", "survive.site": "yes", "second_copy.site": "B"}
    answers |= {"second_copy.third_place": "yes", "wishes.second_copy": "hyper-v-replica"}
    design = Design({}, sites, (), (Entity("APP", answers),))
    block = fenced_mermaid_flowchart(assessment_of(advise(design, AS_OF)), "en")
    (second,) = set(re.findall(r'==>\|"Hyper-V Replica.*\| (\w+)', block))
    ((source, third),) = re.findall(r'(\w+) ==>\|"Extended replica.*\| (\w+)', block)
    assert source == second != third


def crowded(sites, routes, name="S{}"):
    """Each site copies a group to so many others."""
    picture = cached_diagram_of_advice(example("reference-design-2022"), "en")
    model, words = picture.topology, picture.words
    arrow, card = next(iter(model.arrows.values())), model.cards["Yokohama-1"]
    names = [name.format(number) for number in range(sites)]
    cards = {key: replace(card, key=key, title=words.label_of_names_only([key])) for key in names}
    bands, arrows = {}, {}
    for number, source in enumerate(names):
        for step in range(1, routes + 1):
            key, target = len(bands), names[(number + step) % sites]
            bands[key] = replace(model.bands[arrow.source], key=key, card=source)
            bands[key + 1] = replace(model.bands[arrow.target], key=key + 1, card=target)
            arrows[key + 1] = replace(arrow, source=key, target=key + 1)
    return Topology(cards, bands, arrows, {}), words


@pytest.mark.parametrize(
    ("model", "note"),
    [
        ((3, 2), ""),
        ((50, 9), "Each cluster is merged"),
        ((50, 40), "Smaller routes not shown: 1500"),
        ((50, 9, "{}" + "\u202e<" * 49), "Each cluster is merged"),
    ],
)
def test_a_large_chart_keeps_to_the_limits_and_says_what_it_merged(model, note):
    chart = flowchart_source_within_limits(*crowded(*model))
    assert len(chart) <= 50_000
    assert 0 < len(re.findall(r" (?:---|-->|-\.-|<?==>)", chart)) <= 500
    assert note in chart
    assert ("merged" in chart) == bool(note)


def test_mermaid_parses_every_block():
    node = shutil.which("node")
    if not node or not (PARSER / "node_modules" / "mermaid").is_dir():
        pytest.skip("needs Node.js and the Mermaid parser; run `bash .ci/run quick`")
    sites = tuple(Entity(name, {"host_release": "2022", "host_count": 1}) for name in NAMES)
    sample = [*scenarios()[::60], *(item for item in scenarios() if "offsite" in item.file)]
    advices = [example("reference-design-2022"), advise(Design(sites=sites), AS_OF)]
    advices.append(two_buildings(shared_storage__iscsi="yes", places__first_name=NAMES[-5]))
    advices += [advice_for(item.name) for item in sample]
    diagrams = [
        fenced_mermaid_flowchart(assessment_of(advice), language)
        .removeprefix("```mermaid\n")
        .removesuffix("```")
        for advice in advices
        for language in LANGUAGES
    ]
    diagrams += [flowchart_source_within_limits(*crowded(50, routes)) for routes in (1, 40)]
    result = subprocess.run(
        [node, "--input-type=module", "--eval", SCRIPT.read_text(encoding="utf-8")],
        cwd=PARSER,
        input=json.dumps(['flowchart LR\n a["', *diagrams]),
        capture_output=True,
        encoding="utf-8",
        check=True,
    )
    broken, *errors = json.loads(result.stdout)
    assert "error" in broken.lower()
    assert errors == [None] * len(diagrams)
