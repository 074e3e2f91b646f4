"""Words which sites or systems a risk concerns and what to do about it, in unescaped text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from knowledge.advice import Advice
from knowledge.briefing.failures.local_backups import LocalBackups
from knowledge.briefing.failures.remaining_risks import NO_BACKUP, RemainingRisk, remaining_risks
from knowledge.briefing.failures.single_points import SinglePoint
from knowledge.briefing.subjects.concerned import machines_with_finding
from knowledge.estate.assessment.risks import Risk
from knowledge.estate.planning.build import blueprint_of
from knowledge.text.briefing.single_points import single_point_risk_title
from knowledge.text.catalogue import phrase
from knowledge.text.estate.machine_sets import display_name_for_subjects, name_for_machine_set
from knowledge.text.estate.risks import risk_title
from knowledge.text.explanation import noted_remedy
from knowledge.text.releases import end_of_support_text, support_periods_cited_by_firm_reasons
from knowledge.text.sentences import (
    join_phrases_for_table_cell,
    join_sentences,
    split_into_sentences,
)

_COMMAND = re.compile(r" ?\([^()`]*(?:`[^`]*`[^()`]*)+\)(?: (?=[ぁ-ん]))?")


def remaining_risk_titles(advice: Advice, language: str) -> list[str]:
    """Return the names of the risks that remain, as the rationale lists them."""
    return [remaining_risk_title(advice, risk, language) for risk in remaining_risks(advice)]


def remaining_risk_title(advice: Advice, risk: RemainingRisk, language: str) -> str:
    """Return the name of one risk of a design."""
    if isinstance(risk.cause, SinglePoint):
        return single_point_risk_title(risk.cause, language)
    if isinstance(risk.cause, LocalBackups):
        return local_backups_title(risk.cause, language)
    if risk.kind == NO_BACKUP:
        return phrase("limits.no-backup", language)
    if risk.cause is None:
        return phrase("sizing.overcommitted.name", language)
    return risk_title(advice, risk.cause.findings, language)


def new_risks_text(titles: Iterable[str], language: str) -> str:
    """Return a sentence for each risk that an option brings, as a title may be a whole clause."""
    key = "deciding.effect.brings"
    texts = (
        phrase(f"{key}.too" if place else key, language, what=title)
        for place, title in enumerate(dict.fromkeys(titles))
    )
    return join_sentences(texts, language)


def local_backups_title(local: LocalBackups, language: str) -> str:
    """Return the name of the risk of having no off-site backup."""
    title = phrase("limits.local-backups", language)
    return phrase("rationale.risk.unconfirmed", language, what=title) if local.is_assumed else title


def remaining_risk_subjects(advice: Advice, risk: RemainingRisk, language: str) -> str:
    """Name the sites, systems or VMs that a risk concerns."""
    if isinstance(risk.cause, Risk):
        return certainly_and_possibly_affected_text(advice, risk.cause, language)
    return display_name_for_subjects(
        blueprint_of(advice), risk.affected_names, language, risk.subject
    )


def strip_commands_in_parentheses(text: str) -> str:
    """Return the text of a finding without the commands in parentheses, which are for engineers."""
    return _COMMAND.sub("", text)


def certainly_and_possibly_affected_text(
    advice: Advice, risk: Risk, language: str, *, start: bool = False
) -> str:
    """Name the subjects that a risk certainly affects, then those that have to be checked."""
    parts = [
        affected_subjects_text(advice, risk, risk.certain or risk.possible, language, start=start)
    ]
    if risk.certain and risk.possible:
        whom = affected_subjects_text(advice, risk, risk.possible, language)
        parts.append(phrase("rationale.risk.possible", language, whom=whom))
    return join_phrases_for_table_cell(parts, language)


def affected_subjects_text(
    advice: Advice, risk: Risk, names: Sequence[str], language: str, *, start: bool = False
) -> str:
    """Name the given sites or workloads of a risk. For workloads, name only the affected VMs."""
    blueprint = blueprint_of(advice)
    if risk.subject != "workload" or not names:
        return display_name_for_subjects(blueprint, names, language, risk.subject, start=start)
    concerned = machines_with_finding(blueprint, names, risk.kind)
    return name_for_machine_set(blueprint, concerned, language, start=start)


def end_of_support_texts(advice: Advice, risks: Sequence[Risk], language: str) -> Iterator[str]:
    """Yield a text with the end of support for each release that the risks cite."""
    keys = (key for risk in risks for finding in risk.findings for key in finding.reasons)
    for span in support_periods_cited_by_firm_reasons([advice.reasons[key] for key in keys]):
        yield end_of_support_text(span, advice.as_of, language)


def shared_remedy_sentences(advice: Advice, risk: Risk, language: str) -> list[str]:
    """Return the sentences of a risk's remedy; empty unless all its findings have the same one."""
    remedy, *others = {noted_remedy(finding, language, advice.reasons) for finding in risk.findings}
    return [] if others else split_into_sentences(strip_commands_in_parentheses(remedy), language)
