"""The risks that the summary names although nothing can be chosen about them.

A risk with options is told by its decision, and most others can wait for the chapter on risks. A
few are too grave for that, such as the only array of a site, or Oracle licences for all hosts.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from facts.priority import Priority
from knowledge.advice import Advice, DecisionTaken
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.failures.local_backups import LocalBackups
from knowledge.briefing.failures.remaining_risks import NO_BACKUP, RemainingRisk, remaining_risks
from knowledge.briefing.failures.single_points import SinglePoint
from knowledge.customer_decisions.asking.objections import Discouraged, offers_to_change
from knowledge.customer_decisions.kinds import Warned
from knowledge.customer_decisions.log.replies import NumberedDecision, numbered_decisions
from knowledge.customer_decisions.log.warned import is_shown_by_failing_check
from knowledge.customer_decisions.summary.findings import decisions_by_objection, findings_of
from knowledge.estate.assessment.risks import Risk
from knowledge.estate.planning.assumed_providers import assumed_providers_by_workload
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.reasoning.inference.drawbacks import WISH_DISCOURAGED
from knowledge.search.trials import MISSED
from knowledge.tables.warnings import Harmless, warning_entries_by_finding

_ALWAYS_NAMED = ("combined-clustering", "overridden")
NO_SPARE_HOST = "no-host-to-spare"


@dataclass(frozen=True, slots=True)
class SiteNeeded:
    """A site whose loss can stop workloads at other sites, and the providers that they lack."""

    site: str
    workloads: tuple[str, ...]
    providers: tuple[str, ...]
    is_assumed: bool
    """Whether a workload is only assumed to use one of the providers."""


def decisions_on_risk(advice: Advice, risk: RemainingRisk) -> list[NumberedDecision]:
    """Return the decisions that settle a risk."""
    if isinstance(risk.cause, Risk) and risk.kind == WISH_DISCOURAGED:
        return _decisions_on_discouraged_options(advice, risk.cause)
    found = [
        numbered
        for numbered in numbered_decisions(advice)
        if risk.kind in numbered.decision.findings
    ]
    if not isinstance(risk.cause, LocalBackups):
        return found
    # A site that has its copy gets this decision too, and one that misses a requirement gets none.
    sites = set(risk.cause.sites)
    found = [numbered for numbered in found if sites.intersection(numbered.decision.sites)]
    return (
        found if sites <= {site for numbered in found for site in numbered.decision.sites} else []
    )


def decisions_telling_risk(advice: Advice, risk: RemainingRisk) -> list[NumberedDecision]:
    """Return the findings and open decisions that tell a risk; none if they leave anything out."""
    rows = {finding.numbered.id for finding in findings_of(advice)}
    telling = [
        numbered
        for numbered in decisions_on_risk(advice, risk)
        if numbered.id in rows or not numbered.is_made
    ]
    named = {
        name
        for numbered in telling
        for name in (
            numbered.decision.sites if risk.subject == "site" else numbered.decision.workloads
        )
    }
    is_whole = not named or named.issuperset(risk.affected_names)
    # A main risk refers to its row in the chapter on risks.
    return telling if is_whole and risk not in risks_for_summary(advice) else []


def row_objecting_to(advice: Advice, decision: DecisionTaken) -> NumberedDecision | None:
    """Return the row whose issue is the objection to a chosen option."""
    wish = RequestedOption(decision.name, decision.topic, decision.chosen)
    rows = (row for row in numbered_decisions(advice) if isinstance(row.decision, Discouraged))
    return next((row for row in rows if offers_to_change(row.decision, wish)), None)


def _decisions_on_discouraged_options(advice: Advice, risk: Risk) -> list[NumberedDecision]:
    """Return the rows that tell the options; none if one of them has no row."""
    rows = decisions_by_objection(advice)
    found = [
        rows.get(RequestedOption(noted.name, noted.decision, noted.option))
        for noted in risk.findings
    ]
    return [*{row.id: row for row in found if row}.values()] if all(found) else []


def risks_for_summary(advice: Advice) -> list[RemainingRisk]:
    """Return the main risks that no decision names, such as single points and ending support."""
    topics = {numbered.decision.topic for numbered in numbered_decisions(advice)}
    return [
        risk
        for risk in remaining_risks(advice)
        if risk.kind not in topics and not has_row_as_warning(advice, risk)
        if risk.kind == NO_BACKUP
        or isinstance(risk.cause, SinglePoint)
        or _is_main_finding(advice, risk)
    ]


def has_row_as_warning(advice: Advice, risk: RemainingRisk) -> bool:
    """Return whether the table of findings has a risk in the words of its own warning."""
    rows = (row.decision for row in decisions_on_risk(advice, risk))
    return any(isinstance(decision, Warned) for decision in rows)


def _is_main_finding(advice: Advice, risk: RemainingRisk) -> bool:
    """The risks of two layers of clusters are named because a headline rule is about them."""
    return isinstance(risk.cause, Risk) and (
        risk.kind in _ALWAYS_NAMED
        or (risk.kind == NO_SPARE_HOST and _concerns_guest_cluster(advice, risk))
        or (_is_pressing(risk.cause) and not _has_other_telling(advice, risk, risk.cause))
    )


def _is_pressing(risk: Risk) -> bool:
    """One that can be planned is left to the table of failures, if that judges it."""
    entry = warning_entries_by_finding().get(risk.kind)
    if not (entry and risk.has_firm_finding) or entry.harmless is Harmless.REFUSAL:
        return False
    return entry.priority is Priority.ACT_NOW or (
        entry.priority is Priority.PLAN and not entry.judged_by
    )


def _has_other_telling(advice: Advice, risk: RemainingRisk, cause: Risk) -> bool:
    is_checked = all(is_shown_by_failing_check(advice, each) for each in cause.findings)
    return is_checked or bool(decisions_on_risk(advice, risk))


def _concerns_guest_cluster(advice: Advice, risk: RemainingRisk) -> bool:
    workloads = briefing_of(advice).blueprint.workloads
    return any(workloads[name].guest_layer == "guest-cluster" for name in risk.affected_names)


def sites_that_stop_others(advice: Advice) -> Iterator[SiteNeeded]:
    """Yield each site whose loss stops workloads elsewhere, unless a miss reports that."""
    briefing = briefing_of(advice)
    rows = (row for row in briefing.assessment.rows if row.status in MISSED)
    missed = {(site, row.workload) for row in rows for site in row.lost_sites}
    for site, loss in briefing.site_losses.items():
        stopped = tuple(name for name in loss.stopped_elsewhere if (site, name) not in missed)
        if stopped:
            effects = briefing.assessment.effects.effects_of_site_loss_on_remote_dependants(site)
            lacking = {effect.provider for effect in effects if effect.workload in stopped}
            providers = lacking.intersection(briefing.blueprint.workloads).difference(stopped)
            assumed = assumed_providers_by_workload(briefing.blueprint)
            is_assumed = any(providers.intersection(assumed.get(name, ())) for name in stopped)
            yield SiteNeeded(site, stopped, tuple(sorted(providers)), is_assumed)
