"""The order in which a file system lists the knowledge changes nothing."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from facts.design_file import load
from knowledge import guidance
from knowledge.advice import as_data
from knowledge.reasoning import advisor, rule_base
from knowledge.reasoning.advisor import advise
from knowledge.text import catalogue as words

EXAMPLE = Path(__file__).parents[2] / "examples" / "two-workgroup-hosts-2022.yaml"


def everything() -> tuple[object, ...]:
    design = load(EXAMPLE).design
    assert design is not None
    records, documents = list(guidance.guidance().items()), list(guidance.sources().items())
    return (
        records,
        documents,
        list(words.wording_catalogue().items()),
        as_data(advise(design, "2026-11-22")),
    )


def forget() -> None:
    for loaded in (guidance.guidance, guidance.sources, words.wording_catalogue):
        loaded.cache_clear()
    rule_base.reasoners_by_stage.cache_clear()
    advisor.runners.cache_clear()


def test_files_listed_backwards_give_the_same(monkeypatch: pytest.MonkeyPatch) -> None:
    listed = Path.glob

    def backwards(self: Path, pattern: str, **options: bool | None) -> Iterator[Path]:
        return iter(sorted(listed(self, pattern, **options), reverse=True))

    forward = everything()
    monkeypatch.setattr(Path, "glob", backwards)
    forget()
    try:
        assert everything() == forward
    finally:
        monkeypatch.undo()
        forget()
