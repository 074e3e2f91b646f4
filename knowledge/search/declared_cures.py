"""The answers that remove a finding, as the table of warnings declares them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from facts.question_bank import by_id
from knowledge.estate.blueprint.model import Blueprint, Denial
from knowledge.search.changes import Change, Point


def declared_changes(blueprint: Blueprint, denials: Iterable[Denial]) -> Iterator[Change]:
    """Yield the cures of some denials, each about the workload or about its site."""
    for denial in denials:
        for question, value in denial.effect.cure:
            entity, name = denial.subject, denial.name
            if question not in by_id(entity):
                entity, name = "site", blueprint.workloads[name].site
            yield Point(entity, (name,), question), value
