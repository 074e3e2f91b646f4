"""docs/figures.md: one table of what was measured, each row with its target, date and command."""

from __future__ import annotations

import datetime
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path

from benchmarks import machine

FILE = Path(__file__).resolve().parent.parent / "docs" / "figures.md"
_HEAD = "| what | figure | target | measured | by |"
_TERMS = """\
A figure with ÷ is a ratio of two times: 2 means twice as long. A *bare* page or app is
Streamlit alone, with as many widgets and a finished picture. The *complete page* includes the
tables and searches that follow the picture. The *95th percentile* is the time within which 95 of
100 clicks or searches end. *Reference* is `examples/reference-design-2022.yaml`. *Distinct*
workloads all differ in their answers. CLIPS is a rule engine in C, given the same rules."""
_FOOTNOTES = """\
Of 30 footnotes drawn from the reports of an earlier version (`tools.draw_footnotes`, seed 3207,
the examples and three further estates), 28 were borne out by their page, model-labelled. The weak
footnotes are those on licence terms, service monitoring and releases before 2016."""


@dataclass(frozen=True)
class Figure:
    """One measured figure; ``most`` is the target, None where there is none.

    The page lists the figures that have a target or are marked ``listed``; all are printed.
    """

    what: str
    found: float | None
    unit: str = ""
    most: float | None = None
    listed: bool = False

    def cells(self) -> list[str]:
        """What was measured, the figure, and the target with whether it is met."""
        found = "not measured here" if self.found is None else self._of(self.found)
        target = "" if self.most is None else f"{self._of(self.most)}, {self._met()}"
        return [self.what, found, target]

    def _met(self) -> str:
        if self.found is None or self.most is None:
            return "open"
        return "met" if self.found <= self.most else "**not met**"

    def _of(self, number: float) -> str:
        digits = 0 if abs(number) >= 100 or number == int(number) else 2
        return f"{number:,.{digits}f}{self.unit}"


def put(part: str, figures: Iterable[Figure], file: Path = FILE) -> None:
    """Put the rows of one benchmark in place of its former ones; the other rows stay."""
    today = datetime.date.today().isoformat()
    command = f"`python -m benchmarks {part}`"
    rows = [_row([*one.cells(), today, command]) for one in figures]
    before = file.read_text(encoding="utf-8").splitlines() if file.is_file() else []
    kept = [one for one in before if one.startswith("|") and not one.startswith((_HEAD, "|---"))]
    rows += [one for one in kept if not one.endswith(f"| {command} |")]
    file.write_text(page(rows), encoding="utf-8", newline="\n")


def page(rows: Sequence[str]) -> str:
    """The whole page."""
    lines = [
        "# Figures",
        "",
        "`.venv/bin/python -m benchmarks` measures everything anew (about 40 minutes); "
        "with the name of a "
        "part it measures that part. The head of each file in `benchmarks/` says how. Seconds of "
        "commands are processor time of the whole process, start included. A row without a "
        "target is there to tell what to expect: searches and very large designs take as long as "
        "their size demands. On this shared machine, times vary by half and more from hour to "
        "hour; ratios are measured in turns and vary less.",
        "",
        _TERMS,
        "",
        _FOOTNOTES,
        "",
        *(f"- {name}: {value}" for name, value in machine.described().items()),
        "",
        _HEAD,
        "|---|---:|---|---|---|",
        *sorted(rows, key=lambda row: row.rsplit("|", 2)[1]),
    ]
    return "\n".join(lines) + "\n"


def _row(cells: Iterable[str]) -> str:
    return f"| {' | '.join(cells)} |"
