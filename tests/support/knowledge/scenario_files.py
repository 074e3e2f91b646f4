"""Reading the scenarios: sentences with a design and what must follow from it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

import yaml

from facts.design import Design
from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.reasoning.advisor import advise
from tests.support.paths import ROOT

FOLDER = ROOT / "tests/scenarios"
QUESTIONS = FOLDER / "public_questions"
"""What people asked in public; these files say what must be told at first sight."""
AS_OF = "2026-11-22"
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_PARTS = {"name", "covers", "design", "expect"}


@dataclass(frozen=True)
class Case:
    """A design under the name of what it shows."""

    name: str
    text: str

    @property
    def design(self) -> Design:
        """The design, read by the loader that reads an architect's file."""
        loaded = parse("schema: 1\n" + self.text)
        assert loaded.design is not None, (self.name, loaded.problems)
        return loaded.design


@dataclass(frozen=True)
class Scenario(Case):
    """One sentence, the records it shows at work, a design and what the advice must hold."""

    file: str
    covers: tuple[str, ...]
    expect: Mapping[str, Any]


@cache
def scenarios() -> tuple[Scenario, ...]:
    """Every scenario of every file, in the order of the files."""
    found = []
    for path in sorted(set(FOLDER.rglob("*.yaml")) - set(QUESTIONS.glob("*.yaml"))):
        for raw in yaml.load(path.read_text(encoding="utf-8"), Loader=_LOADER):
            assert set(raw) == _PARTS, (path.name, raw.get("name"), sorted(raw))
            covers = tuple(raw["covers"])
            file = path.relative_to(FOLDER).with_suffix("").as_posix()
            found.append(Scenario(raw["name"], raw["design"], file, covers, raw["expect"]))
    return tuple(found)


@cache
def advice_for(name: str) -> Advice:
    """The advice for the design of the scenario of that name; given once, as of its own date."""
    return dated_advice(next(one for one in scenarios() if one.name == name).design)


def dated_advice(design: Design) -> Advice:
    """The advice as of the date that a design names, else that of all scenarios."""
    return advise(design, str(design.answers.get("as_of") or AS_OF))


@dataclass(frozen=True)
class PublicQuestion(Case):
    """What somebody asked, the credible answer, and what of it must be told at first sight."""

    asked: str
    at: str
    held_against: str
    question: str
    answer: str
    told: tuple[str, ...]


@cache
def public_questions() -> tuple[PublicQuestion, ...]:
    """Every question of every file, the newest first."""
    found = []
    for path in sorted(QUESTIONS.glob("*.yaml")):
        for raw in yaml.load(path.read_text(encoding="utf-8"), Loader=_LOADER):
            text, told = raw.pop("design"), tuple(raw.pop("told"))
            said = {key: str(value) for key, value in raw.items()}
            found.append(PublicQuestion(text=text, told=told, **said))
    return tuple(sorted(found, key=lambda one: one.asked, reverse=True))
