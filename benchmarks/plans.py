"""Processor time and peak memory of `report` on designs with many faults. Needs Linux.

The *office* is an existing cluster with eight causes. The *retailer* asks for an RTO and RPO of 0.
The *imported estate* has 800 VMs, most with an old guest OS. Each runs in turns with the reference
design. Accepting a miss is timed in one process, as on the page, with the decisions in words.
The *hospital*, the *insurer* and the *university* are new platforms with 14 to 38 systems.
"""

from __future__ import annotations

import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from statistics import median

from benchmarks import estates
from benchmarks.commands import DESIGNS, REFERENCE, ROOT, command_line
from benchmarks.figures import BASELINE, BASELINE_VERSION, Figure, ratio_figure
from benchmarks.harness.turns import Run, in_turns
from benchmarks.release import WITH_PEAK_OF_MEMORY, cloned
from documents.summaries.imported_inventory import import_inventory_files
from facts.design import Design
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load
from knowledge.advice import Advice
from knowledge.customer_decisions.asking.named_choices import choices_of
from knowledge.customer_decisions.log.keeping import advice_with_own_words
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.text.plan.minutes import design_with_choice
from knowledge.text.plan.row_text import decisions_in_words

_FAULTS = ROOT / "tests" / "support" / "designs" / "faults"
_USUAL = "`report` on the reference design"
_TWICE = ("sh", "-c", '"$@"; "$@"', "sh")
_GOAL = 4
"""No ordinary design should take longer than so many reference designs."""


def figures() -> Iterator[Figure]:
    """The time of each design as a multiple of the reference design's, and of the next click."""
    office, retailer = (load(_FAULTS / f"{name}.yaml") for name in ("office", "retailer"))
    for what, design, most in (
        ("the office with many faults", office, 5),
        ("the retailer with many faults", retailer, 9),
        ("20 distinct workloads", estates.distinct(20), 11),
        ("the imported estate", _imported_estate(), 5),
    ):
        faulty, reference = _reports_in_turns(design, load(REFERENCE))
        ratio, megabytes = faulty.seconds / reference.seconds, int(faulty.output.split()[-1]) / 1024
        yield Figure(f"`report`, {what} ÷ the reference design", ratio, " times", most, listed=True)
        yield Figure(f"memory of `report`, {what}", megabytes, " MB", 500, listed=True)
    fixed = office
    for _ in range(3):
        first = assess(fixed).to_dict()["plan"]["changes"][0]
        fixed = choose(fixed, first["decision"], first["choice"])
    after, before = _reports_in_turns(fixed, office)
    what = "`report`, the office with three fixes taken ÷ before them"
    yield Figure(what, after.seconds / before.seconds, " times", 1, listed=True)
    what = "reassessing after a risk is accepted, 4 distinct workloads ÷ the first assessment"
    yield Figure(what, _accepting_against_first_search(), " times", 0.6, listed=True)
    with cloned(BASELINE) as released:
        yield from _figures_of_commands(released)


def _figures_of_commands(released: Path) -> Iterator[Figure]:
    """Compare the commands that search with `report`, and that with the last release."""
    output = released.parent / "output"
    reference = command_line("report", REFERENCE, ROOT, output), ROOT
    in_turns(reference, (command_line("report", REFERENCE, released, output), released))  # compiles
    for name in ("hospital", "insurer", "university"):
        file, design = DESIGNS / f"{name}.yaml", f"the {name}"
        measured = [sys.executable, "-c", WITH_PEAK_OF_MEMORY]
        report, assessed, usual = in_turns(
            ([*measured, "report", str(file), "-o", f"{output}.md"], ROOT),
            ([*measured, "assess", str(file), "-o", f"{output}.json"], ROOT),
            reference,
        )
        # A process is slower while it shares the processor's caches. Ours runs twice, so that the
        # release does not have them to itself for the second half of its time.
        twice, before = in_turns(
            ([*_TWICE, *command_line("report", file, ROOT, output)], ROOT),
            (command_line("report", file, released, output.with_name("before")), released),
        )
        rounds = [(twice.seconds / 2, before.seconds)]
        yield ratio_figure(
            f"`report`, {design}", rounds, most=0.5, against=BASELINE_VERSION, listed=False
        )
        yield _ratio(f"`report`, {design}", report, usual, _GOAL, "the reference design")
        yield _ratio(f"`assess`, {design}", assessed, report, 1.3, "its `report`")
        checked, usual = in_turns((command_line("check", file, ROOT, output), ROOT), reference)
        yield _ratio(f"`check`, {design}", checked, usual, 1.5, _USUAL)
        megabytes = max(int(run.output.split()[-1]) for run in (report, assessed)) / 1024
        what = f"memory of `report` and `assess`, {design}"
        yield Figure(what, megabytes, " MB", 500, listed=True)
    firm = ROOT / "examples" / "sized-small-firm-2025.yaml"
    asked, usual = in_turns(
        (command_line("ask", firm, ROOT, output.with_suffix(".txt")), ROOT), reference
    )
    yield _ratio("`ask`, the small firm", asked, usual, 3, _USUAL)
    yield _choosing_after_assessing(load(DESIGNS / "insurer.yaml"))


def _ratio(what: str, ours: Run, other: Run, most: float, against: str) -> Figure:
    return Figure(f"{what} ÷ {against}", ours.seconds / other.seconds, " times", most, listed=True)


def _choosing_after_assessing(design: Design) -> Figure:
    first = assess(design).to_dict()["plan"]["changes"][0]
    start = time.process_time()
    choose(design, first["decision"], first["choice"])
    seconds = time.process_time() - start
    return Figure(
        "`choose` in Python right after `assess`, the insurer", seconds, " s", listed=True
    )


def _reports_in_turns(*designs: Design) -> list[Run]:
    with tempfile.TemporaryDirectory() as folder:
        programs = []
        for number, design in enumerate(designs):
            file = Path(folder) / f"{number}.yaml"
            file.write_text(write(design), encoding="utf-8", newline="\n")
            command = [sys.executable, "-c", WITH_PEAK_OF_MEMORY, "report", str(file)]
            programs.append(([*command, "-o", str(file.with_suffix(".md"))], ROOT))
        return in_turns(*programs)


def _imported_estate() -> Design:
    lines = ["VM,CPUs,Memory,Provisioned MB,OS according to the VMware Tools,Datacenter,Cluster"]
    for number in range(800):
        release = ("2003", "2008 R2", "2012", "2012", "2019")[number % 5]
        name = f"{'sql' if number % 37 == 0 else 'vm'}{number:03d}"
        sizes = f"{2 << number % 3},{4096 << number % 4},{100_000 + 997 * number}"
        lines.append(f"{name},{sizes},Microsoft Windows Server {release},Main,C{number % 4}")
    inventory = "\n".join(lines).encode("ascii")
    design = parse(import_inventory_files([("estate.csv", inventory)], "en").design or "").design
    assert design
    return design


def _accepting_against_first_search() -> float:
    """Return the median over accepting the first step three times."""

    def seconds_for_decisions(advice: Advice) -> float:
        start = time.process_time()
        [text.choices for text in decisions_in_words(advice, "en")]
        return time.process_time() - start

    advice = assess(estates.distinct(4)).advice
    first_search, later = seconds_for_decisions(advice), []
    for _ in range(3):
        numbered = open_decisions(advice)[0]
        design = design_with_choice(advice, numbered, choices_of(advice, numbered.decision)[-1])
        advice = advice_with_own_words(advice, design.own_words) or assess(design).advice
        later.append(seconds_for_decisions(advice))
    return median(later) / first_search
