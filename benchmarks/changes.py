"""From a change to its result, in Chromium and beside a bare page.

``python -m benchmarks changes`` takes the example with 300 machines, and ``large-changes`` repeats
its workloads up to 795. ``python -m benchmarks.changes DESIGN`` takes a design file.

*A size* is the growth of all machines of the first site, and *a tier* that of the largest workload.
Both are typed under "All answers", beside the overview. *Why* is opened from the overview after
such a change of size. *A method* opens the dialog for the first one that is offered, and *a
variant* for the second variant; a change of size before each round keeps them from being cached.
A figure is the median of the rounds. *The result* is the status with the picture, the page of Why,
or the dialog's table. *Complete* includes what follows: the search for a cure, and the next
question. The bare page has as many widgets and a picture.
The processor times of server and page are for the complete page; on a busy machine, go by them.
"""

from __future__ import annotations

import statistics
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from itertools import count
from pathlib import Path

from playwright.sync_api import Locator, Page

from benchmarks.figures import Figure
from benchmarks.harness import clicked_designs, clicks, pages, servers
from facts.design import Design, Entity
from facts.design_file import load
from knowledge.text.catalogue import phrase
from screens.session.design_edits import Place
from screens.session.tier_edits import machine_count, with_untiered_workloads_in_middle_tier
from tests.support.browser import driver

EXAMPLE = servers.ROOT / "examples" / "sized-vmware-exit-2025.yaml"
_ORDINARY, _LARGE = 300, 795
_OPENED_RATIO = 3
_ROUNDS = 15
"""With five, the median of a ratio moves by a quarter from run to run."""
_Change = Callable[[int], tuple[Locator, str]]
"""Prepares the change of a round: where to click, or the key to press there."""


def figures() -> Iterator[Figure]:
    """An ordinary estate."""
    return measured(_loaded(EXAMPLE))


def large_figures() -> Iterator[Figure]:
    """A large estate."""
    return measured(_enlarged(_loaded(EXAMPLE), _LARGE))


def measured(design: Design) -> Iterator[Figure]:
    """Each kind of change on a design, with a server of its own."""
    design = with_untiered_workloads_in_middle_tier(design, "en")
    largest = max(design.workloads, key=lambda workload: len(workload.machines))
    # the first workload is the one that "All answers" shows
    others = (workload for workload in design.workloads if workload is not largest)
    design = replace(design, workloads=(largest, *others))
    machines = machine_count(design.workloads)
    with (
        tempfile.TemporaryDirectory() as name,
        pages.chromium() as browser,
        servers.running(servers.ADVISOR) as server,
    ):
        folder, picture = Path(name), clicks.diagram_of(design)
        file = folder / "design.yaml"
        file.write_bytes(clicked_designs.as_file(design))
        for kind, (prepare, target_ratio) in _KINDS.items():
            page = pages.opened(browser, server.address)
            driver.settle(page)
            driver.upload(page, file)
            change = prepare(page, design)
            with servers.bare(folder, pages.widgets(page), picture, picture_follows=True) as bare:
                beside = pages.opened(browser, bare.address)
                pages.first_content(beside)
                rounds = [_round(turn, change, page, beside, server) for turn in range(_ROUNDS)]
                beside.context.close()
            page.context.close()
            what = f"{kind}, {machines:,} VMs"
            shown, complete, plain, *spent = map(statistics.median, zip(*rounds, strict=True))
            yield Figure(f"{what}, to the result", shown, " ms", listed=machines <= _ORDINARY)
            if machines <= _ORDINARY:
                ratio = f"{what}, to the result ÷ a click on a bare page"
                has_target = target_ratio is not None
                yield Figure(ratio, shown / plain, " times", target_ratio, listed=has_target)
            yield Figure(f"{what}, the slowest round", max(rounds)[0], " ms")
            yield Figure(f"{what}, to the complete page", complete, " ms")
            yield Figure(f"{what}, the same click on a bare page", plain, " ms")
            for whose, time in zip(("server", "page"), spent, strict=True):
                yield Figure(f"{what}, processor time of the {whose}", time, " ms")


def _round(
    turn: int, change: _Change, page: Page, beside: Page, server: servers.Server
) -> tuple[float, ...]:
    """Milliseconds to the result, the complete page and the bare one; then processor times."""
    plain = pages.clicked(beside, pages.bare_answer(beside, turn))
    where, key = change(turn)
    clocks = (server.processor_seconds, pages.processor_clock(page))
    started = [(clock, clock()) for clock in clocks]
    click = pages.clicked(page, where, key=key)
    if not click.changed:
        raise RuntimeError("a click left the page as it was")
    spent = (1000 * (clock() - before) for clock, before in started)
    return click.picture, click.whole, plain.whole, *spent


def _size(page: Page, design: Design) -> _Change:
    field = _field(page, "site", design.sites[0], "growth_percent")
    return lambda turn: _typed(field, _growth(turn))


def _growth(turn: int) -> str:
    """A percentage that is new, and far enough from the last one to change the hosts."""
    return str(35 + 15 * (turn % 5) + turn // 5)


def _tier(page: Page, design: Design) -> _Change:
    workload = design.workloads[0]
    field = _field(page, "workload", workload, "tier")
    others = [tier.name for tier in design.tiers if tier.name != workload.answers.get("tier")]
    return lambda turn: _typed(field, others[turn % len(others)])


def _why(page: Page, design: Design) -> _Change:
    tab = page.get_by_role("tab", name=phrase("screens.tabs.why", "en"), exact=True)
    return _after_a_change(page, design, "overview", tab)


def _method(page: Page, design: Design) -> _Change:
    button = page.get_by_role("button", name=phrase("methods.screen.use", "en")).first
    return _after_a_change(page, design, "why", button)


def _variant(page: Page, design: Design) -> _Change:
    button = page.get_by_role("button", name=phrase("screens.variants.take", "en")).nth(1)
    return _after_a_change(page, design, "architecture", button)


def _after_a_change(page: Page, design: Design, screen: str, target: Locator) -> _Change:
    size = _size(page, design)

    def prepare(turn: int) -> tuple[Locator, str]:
        if page.get_by_role("dialog").count():
            pages.clicked(page, driver.widget(page, "offer-cancel").get_by_role("button"))
        driver.tab(page, screen, "en")
        field, key = size(turn)
        pages.clicked(page, field, key=key)
        return target, ""

    return prepare


_KINDS: Mapping[str, tuple[Callable[[Page, Design], _Change], float | None]] = {
    "a changed size": (_size, None),
    "a changed tier": (_tier, None),
    "opening Why": (_why, _OPENED_RATIO),
    "the dialog for a method": (_method, _OPENED_RATIO),
    "the dialog for a variant": (_variant, _OPENED_RATIO),
}


def _field(page: Page, kind: str, entity: Entity, question: str) -> Locator:
    driver.sidebar(page)
    driver.unfold(page, clicked_designs.expander_key(Place(kind, (entity.name,)), question))
    return pages.widget(page, kind, entity.name, question, "en").locator("input")


def _typed(field: Locator, text: str) -> tuple[Locator, str]:
    field.fill(text)
    return field, "Enter"


def _loaded(file: Path) -> Design:
    design = load(file).design
    if design is None:
        raise ValueError(f"{file} is no design")
    return design


def _enlarged(design: Design, machines: int) -> Design:
    """The design with copies of its workloads under other names, up to so many machines."""
    workloads = list(design.workloads)
    copies = ((number, workload) for number in count(2) for workload in design.workloads)
    while lacking := machines - machine_count(workloads):
        number, workload = next(copies)
        renamed = tuple(replace(vm, name=f"{vm.name}-{number}") for vm in workload.machines)
        name = f"{workload.name} {number}"
        workloads.append(replace(workload, name=name, machines=renamed[:lacking]))
    return replace(design, workloads=tuple(workloads))


if __name__ == "__main__":
    for figure in measured(_loaded(Path(sys.argv[1]))):
        print(*figure.cells(), sep=" | ", flush=True)
