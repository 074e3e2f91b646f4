"""The screens answer what is open about an order: a unit, owned licences, a migration."""

import pytest

from facts.inventory.reading import read_text
from screens.inventory.intake import Intake
from screens.inventory.review import new_review, reviewed_design
from tests.support.screens.screen_driver import markdown, opened, select_owned, show_tab

TWO_SITES = (
    "VM,CPU,RAM,Disk,OS,Site,In scope\n"
    "a,2,8,50,Windows Server 2022,East,yes\nb,2,8,50,Windows Server 2022,West,TBD"
)


@pytest.mark.slow
def test_one_answer_on_licences_serves_all_sites():
    design = reviewed_design(new_review(read_text(TWO_SITES)), "en")
    at = opened("en", design, "fixed", answers=False)
    select_owned(at, "East", "existing.windows_licences")
    sites = at.session_state["design"].sites
    assert [site.answers["existing.windows_licences"] for site in sites] == ["yes", "yes"]


@pytest.mark.slow
def test_the_order_list_drops_each_reservation_once_it_is_answered():
    design = reviewed_design(new_review(read_text(TWO_SITES)), "en")
    at = opened("en", design, "order", answers=False)
    assert "leaves open" in markdown(at)
    at.button(key="order-keep-undecided").click().run()
    assert "leaves open" not in markdown(at)
    assert "assuming that none can be reused" in markdown(at)
    at.button(key="order-to-owned").click().run()
    select_owned(at, "East", "nothing-else")
    show_tab(at, "order")
    assert "assuming that none can be reused" not in markdown(at)


def test_one_click_corrects_a_unit():
    listed = "VM,CPU,RAM,Disk (GB)\nSQL01,2,8,102400"
    at = opened("en")
    at.session_state["inventory"] = Intake([("", listed.encode())], new_review(read_text(listed)))
    at.run().button(key="inventory-unit\n\ndisk\nMB").click().run()
    (machine,) = at.session_state["inventory"].review.inventory.machines
    assert (machine.disk_gb, machine.doubts) == (100, frozenset())
