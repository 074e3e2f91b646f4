"""Report, parameter sheet, drawing and JSON name the option that the blueprint holds."""

import json
import re

import pytest

from diagrams.views import cached_diagram_of_advice
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.report import report
from documents.schemas.assessment_json import assessment_json
from knowledge.estate.blueprint.choices import Firmness
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import phrase
from knowledge.text.explanation import option_label
from tests.support.designs.sized_designs import sized_design
from tests.support.long_proofs import thinned
from tests.support.outputs.plain_texts import first_page_alternative_text
from tests.support.outputs.rationale import chapter
from tests.support.outputs.workbook_cells import cells_of
from tests.support.random_designs import random_design, unknown_at, unknown_places

DATE = "2026-11-22"
TOPICS = ("guest_layer", "host_layer", "second_copy")


def sheet_rows(advice, name):
    sheets = cells_of(parameter_sheet_xlsx(advice, "en")).values()
    return "\n".join(str(row) for rows in sheets for row in rows if name in row)


def test_the_closest_option_is_named_everywhere():
    web = {"survive": {"service": "yes"}, "monitoring": {"recovery_options": "no"}}
    advice = advise(sized_design({"WEB": web}), DATE)
    built = json.loads(assessment_json(advice, "en"))["workloads"][0]["built"]
    assert built["host_layer"] == {"option": "restart-and-live-migration", "firmness": "closest"}
    closest = f"{option_label('host_layer', 'restart-and-live-migration', 'en')} (closest option)"
    assert "No option meets every requirement" in chapter(report(advice, "en"), "VMs are protected")
    assert closest in sheet_rows(advice, "WEB")
    drawn = first_page_alternative_text(advice, "en")
    assert re.search("^WEB: .*; restarts on another host", drawn, re.MULTILINE)


@pytest.mark.release
@pytest.mark.parametrize("seed", thinned(range(16), 3))
def test_all_outputs_name_the_option_built(seed):
    design = random_design(seed)
    if seed % 2:
        design = unknown_at(design, unknown_places(design, seed, 16))
    advice = advise(design, DATE)
    blueprint, drawing = (
        blueprint_of(advice),
        cached_diagram_of_advice(advice, "en").topology_with_card_per_cluster,
    )
    data, text = json.loads(assessment_json(advice, "en")), report(advice, "en")
    for cluster in data["clusters"]:
        platform = blueprint.choice("platform", cluster["site"]).option
        assert cluster["clustered"] == (platform == "host-cluster")
        assert drawing.cards[cluster["name"]].clustered == cluster["clustered"]
    for workload in data["workloads"]:
        name = workload["name"]
        rows = sheet_rows(advice, name)
        for topic in TOPICS:
            option, firmness = blueprint.choice(topic, name)
            assert (topic in workload["built"]) == (firmness is not Firmness.NONE)
            if not option:
                continue
            assert workload["built"][topic] == {"option": option, "firmness": firmness}
            label = option_label(topic, option, "en")
            assert label in rows
            if topic == "host_layer" and option != "nothing":
                assert phrase(f"why_design.host.{option}", "en").removesuffix(".") in text
