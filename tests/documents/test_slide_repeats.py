"""Sites that are wired alike share one slide of the networks."""

import io

import pytest
from pptx import Presentation

from documents.handover.slides.deck import slide_deck_pptx
from facts.design_file import parse
from knowledge.reasoning.advisor import advise
from tests.support.example_advice import AS_OF

DESIGN = """
schema: 1
sites:
- {name: East, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}}
- {name: West, host_release: 2025, host_count: 3, shared_storage: {STORAGE: yes}}
workloads: [{name: A, site: East, product: other}, {name: B, site: West, product: file-server}]
"""


@pytest.mark.release
@pytest.mark.parametrize(
    ("storage", "sites"), [("fc-san", [["East", "West"]]), ("iscsi", [["East"], ["West"]])]
)
def test_each_wiring_has_one_slide_that_names_its_sites(storage, sites):
    advice = advise(parse(DESIGN.replace("STORAGE", storage)).design, AS_OF)
    slides = Presentation(io.BytesIO(slide_deck_pptx(advice, "en"))).slides
    networks = (slide for slide in slides if "ports per host" in slide.shapes.title.text)
    texts = [" ".join(slide.element.xpath("//a:t/text()")) for slide in networks]
    assert [[site for site in ("East", "West") if site in text] for text in texts] == sites
