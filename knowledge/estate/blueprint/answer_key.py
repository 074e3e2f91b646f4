"""The address of an answer."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True, order=True)
class AnswerKey:
    """A question about one ``site``, ``link`` or ``workload``."""

    entity: str
    name: str
    question: str
