"""The serious findings of a design by kind, ranked by what they can lead to."""

from __future__ import annotations

from dataclasses import dataclass

from facts.question_bank import UNKNOWN
from knowledge.advice import Advice, Noted
from knowledge.estate.assessment.findings import findings_of
from knowledge.reasoning.resolved_answers import answers_of
from knowledge.tables.risk_consequences import Consequence, consequences
from knowledge.terms import SERIOUS, Severity
from knowledge.verdicts import FIRM

MAX_NAMED = 3
"""Risks that a summary names."""


@dataclass(frozen=True)
class Risk:
    """The ``findings`` of one kind and severity, for all whom they concern."""

    severity: Severity
    consequence: Consequence
    findings: tuple[Noted, ...]


def risks_of(advice: Advice) -> list[Risk]:
    """The gravest first. How many workloads a risk concerns does not count."""
    alike: dict[tuple[Severity, str], list[Noted]] = {}
    for finding in findings_of(advice):
        if finding.severity in SERIOUS and not waits_for_hosts(advice, finding):
            severity = finding.severity if finding.status == FIRM else Severity.WARNING
            alike.setdefault((severity, finding.id), []).append(finding)
    places = {finding: place for place, finding in enumerate(consequences())}

    def rank(risk: Risk) -> tuple[int, bool, int, int]:
        only_possible = all(finding.status != FIRM for finding in risk.findings)
        gravity = list(Consequence).index(risk.consequence)
        place = places.get(risk.findings[0].id, len(places))
        return SERIOUS.index(risk.severity), only_possible, gravity, place

    risks = (
        Risk(severity, consequences().get(kind, Consequence.OUTAGE), tuple(findings))
        for (severity, kind), findings in alike.items()
    )
    return sorted(risks, key=rank)


def waits_for_hosts(advice: Advice, finding: Noted) -> bool:
    """Without the release or number of the hosts, nearly every risk of a site is possible."""
    if finding.status == FIRM or finding.subject != "site":
        return False
    answers = answers_of(advice).sites[finding.name]
    return any(answers[key].value == UNKNOWN for key in ("host_release", "host_count"))
