"""The names of risks."""

from __future__ import annotations

from collections.abc import Sequence

from knowledge.advice import Advice, Noted
from knowledge.text.catalogue import phrase
from knowledge.text.explanation import noted_name
from knowledge.text.grounds import is_proposed
from knowledge.verdicts import FIRM


def is_certain(advice: Advice, finding: Noted) -> bool:
    """Whether it rests on stated answers and on this design's own proposals alone."""
    assumed = ((*entity.partition(":"), question) for entity, question in finding.assumed)
    return finding.status == FIRM and all(
        is_proposed(advice, kind, name, question) for kind, _, name, question in assumed
    )


def risk_title(advice: Advice, findings: Sequence[Noted], language: str) -> str:
    """The name of a risk, marked as unconfirmed if it is certain for nobody."""
    name = noted_name(findings[0], language)
    certain = any(is_certain(advice, finding) for finding in findings)
    return name if certain else phrase("rationale.risk.unconfirmed", language, what=name)
