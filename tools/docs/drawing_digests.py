"""Digests of drawings. They prove none right: they tell when one has changed and needs a look."""

from __future__ import annotations

from hashlib import sha256
from pathlib import Path

from diagrams.views import VIEWS
from facts.design_file import load
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES
from tests.support.designs.drawn_designs import AS_OF, estate

_ROOT = Path(__file__).resolve().parents[2]
FILE = _ROOT / "tests" / "diagrams" / "digests.txt"
_ESTATES = ((1, 2, 3), (2, 4, 30), (3, 4, 40), (4, 5, 24))
"""Sites, hosts of each, workloads."""


def digests() -> str:
    """A line for each view of the examples and of some estates, over both languages."""
    designs = {one.stem: load(one).design for one in sorted(_ROOT.glob("examples/*.yaml"))}
    designs |= {f"estate{size}": estate(*size) for size in _ESTATES}
    lines = []
    for name, design in designs.items():
        assert design is not None, name
        advice = advise(design, AS_OF)
        for view, drawing in VIEWS.items():
            dot = "".join(drawing.first_page_as_dot(advice, language) for language in LANGUAGES)
            lines.append(f"{sha256(dot.encode()).hexdigest()[:12]} {view} {name}\n")
    return "".join(lines)
