"""The screens keep both sites of a design whose proposal makes one cluster of them."""

import pytest

from facts.design_file import load
from screens.session.design_edits import Place
from screens.session.open_tab import TAB_OF
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import design_of, look_at, opened, show_tab

NEAR_SITES = ROOT / "tests/knowledge/search/proposals/savings/near-sites.yaml"


@pytest.mark.release
def test_every_screen_opens_on_the_second_site():
    design = load(NEAR_SITES).design
    at = opened("en", design, unfold=True)
    for screen in TAB_OF:
        show_tab(at, screen)
        look_at(at, Place("site", ("Recovery",)))
    assert design_of(at) == design
    assert len(at.session_state["advice"].design.sites) == 1
