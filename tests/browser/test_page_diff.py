"""A page that is sent differences looks like one that is sent everything."""

import random

import pytest

from benchmarks import servers
from benchmarks.clicked_designs import reference
from diagrams.rendering import minified, render
from diagrams.views import VIEWS
from knowledge.advisor import advise
from screens.questionnaire.sections import MORE
from tests.browser import driver

pytestmark = pytest.mark.browser
TABS = ("failures", "advice", "notes", "drawings", "workloads", "overview")
UNADJUSTED = """
import sys
sys.path.insert(0, {root!r})
from screens import page
page.show()
"""
LOOK = """() => [...document.querySelectorAll(".stVerticalBlock, .stElementContainer")]
  .filter((one) => one.checkVisibility())
  .map((one) => [
    one.offsetWidth, one.offsetHeight, one.innerText, one.querySelector("img")?.src,
    one.querySelector("input")?.value, one.querySelector("[aria-checked=true]")?.innerText,
  ])"""


def opened(context, address):
    page, received = context.new_page(), []
    page.on("websocket", lambda one: one.on("framereceived", lambda _: received.append(1)))
    page.goto(address)
    driver.settle(page)
    driver.open_example(page, "en", "reference-design-2022")
    driver.unfold(page, f"workload\n{reference().workloads[0].name}\n{MORE}")
    return page, received


def look(page):
    driver.settle(page)
    driver.at_rest(page)
    return page.evaluate(LOOK)


@pytest.mark.parametrize("seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in (1, 2))])
def test_both_pages_look_the_same_after_each_click(seed, address, contexts, tmp_path):
    script = tmp_path / "unadjusted.py"
    script.write_text(UNADJUSTED.format(root=str(servers.ROOT)), encoding="utf-8", newline="\n")
    chance = random.Random(seed)
    with servers.running(str(script)) as plain:
        ours, few = opened(contexts("en-US"), address)
        theirs, many = opened(contexts("en-US"), plain.address)
        shares = []
        for tab in (step for name in TABS for step in (name, "", "")):
            draw = chance.randrange(1000)
            for page, received in ((ours, few), (theirs, many)):
                received.clear()
                others = driver.sidebar(page).get_by_role("radio", checked=False)
                if tab:
                    driver.tab(page, tab, "en")
                else:
                    others.nth(draw % others.count()).click()
            assert look(ours) == look(theirs)
            shares.append(len(few) / len(many))
    assert min(shares) < 0.5


def test_a_minified_picture_has_the_same_pixels(contexts):
    page, advice = contexts("ja-JP").new_page(), advise(reference(), "2026-11-22")
    show = """(svg) => {
      document.images[0].src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
      return document.images[0].decode();
    }"""
    page.set_content("<img>")
    for view in VIEWS.values():
        svg, shots = render(view.dot(advice, "ja"), "svg").decode(), set()
        for one in (svg, minified(svg)):
            page.evaluate(show, one)
            shots.add(page.locator("img").screenshot())
        assert len(shots) == 1
