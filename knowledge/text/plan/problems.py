"""The title of a fault, and its cause with the figures. Nothing is escaped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial

from knowledge.advice import Advice
from knowledge.briefing.decision_kinds import Missed, Refused
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.outcomes.recoveries import round_up_duration
from knowledge.briefing.plan.diagnosis import (
    RECORD_OF_BARRIER,
    Evidence,
    arises_after_earlier_steps,
    barriers_of,
    evidence_for,
    grounds_of,
    shortages_settled_by,
    time_beyond_target,
)
from knowledge.estate.assessment.model import TIMES, Measure, Row
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import guidance
from knowledge.text.catalogue import first_existing_phrase, phrase
from knowledge.text.estate.assessment import (
    measure_and_event_text,
    record_ids_stating_reason,
    row_subject_name,
    status_reason_with_remarks,
    status_reason_without_remarks,
    subject_names_of_rows,
)
from knowledge.text.estate.capacity import needed_bandwidth_text
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.estate.one_cluster import barred_join_sentences
from knowledge.text.estate.refusal_grounds import (
    SourcedText,
    refusal_reason_sentences,
    refusal_sentence,
)
from knowledge.text.estate.risks import risk_title
from knowledge.text.explanation import duration_text
from knowledge.text.fields import join_with_conjunction


def fault_title(advice: Advice, fault: Refused | Missed, language: str) -> str:
    """Return a short title that names the cause, and not all that follows from it."""
    blueprint, rows = evidence_for(advice, fault)
    if isinstance(fault, Refused) or not rows:
        key = f"trades.{fault.topic}"
        if isinstance(fault, Refused) and fault.is_for_missed_target:
            is_disaster = all(topic == "second_copy" for topic, _ in fault.obstacles)
            key = "plan.title.disaster" if is_disaster else "plan.title.protection"
        kind, names = ("site", fault.sites) if fault.sites else ("workload", fault.workloads)
        whom = display_name_for_subjects(blueprint, names, language, kind)
        return phrase("deciding.subject", language, what=phrase(key, language), whom=whom)
    first, whom = rows[0], subject_names_of_rows(rows, blueprint, language)
    if fault.fault:
        what = risk_title(advice, fault.fault.findings, language)
        return phrase("deciding.subject", language, what=what, whom=whom)
    keys = (f"title.{first.reason}", f"title.{first.measure}", f"missed.{first.status}")
    what = measure_and_event_text(first, language)
    return first_existing_phrase(
        (f"deciding.{key}" for key in keys), language, whom=whom, what=what
    )


def problem_sentences(
    advice: Advice, fault: Refused | Missed, language: str
) -> Iterator[SourcedText]:
    """Yield what is wrong and why, and for a concession why the target is out of reach."""
    evidence, barriers = evidence_for(advice, fault), barriers_of(advice, fault)
    if arises_after_earlier_steps(advice, evidence):
        yield SourcedText(phrase("plan.remains", language))
    refusals = [
        own for own in fault.settles if isinstance(own, Refused) and not own.is_for_missed_target
    ]
    if isinstance(fault, Refused) and not (fault.is_for_missed_target and evidence.rows):
        refusals.insert(0, fault)
    elif evidence.rows:
        yield from _miss_sentences(evidence, language, with_reason=not barriers)
    yield from _refusal_sentences(advice, refusals, language)
    for shortage in shortages_settled_by(advice, fault):
        yield from _miss_sentences(shortage, language, with_reason=False)
    for barrier in barriers:
        record = guidance().get(RECORD_OF_BARRIER.get(barrier, ""))
        yield SourcedText(phrase(f"plan.barrier.{barrier}", language), record)
    if barriers and evidence.rows and evidence.blueprint is blueprint_of(advice):
        barred = barred_join_sentences(advice.design, evidence.rows[0], language, None)
        yield from map(SourcedText, barred)


def _refusal_sentences(
    advice: Advice, refusals: Iterable[Refused], language: str
) -> Iterator[SourcedText]:
    """Yield what is refused to whom, and why. Each kind of finding is explained once."""
    explained, blueprint = set[str](), blueprint_of(advice)
    for refusal in refusals:
        kind = "site" if refusal.sites else "workload"
        for ground, names in grounds_of(advice, refusal):
            start = bool(ground.option and not ground.finding)
            whom = display_name_for_subjects(blueprint, names, language, kind, start=start)
            yield SourcedText(refusal_sentence(ground, whom, language))
            if ground.finding:
                if ground.finding.id in explained:
                    continue
                explained.add(ground.finding.id)
            yield from refusal_reason_sentences(ground, language)


def _miss_sentences(
    evidence: Evidence, language: str, *, with_reason: bool
) -> Iterator[SourcedText]:
    blueprint, rows = evidence
    first, naming = rows[0], partial(display_name_for_subjects, blueprint, language=language)
    record = next((guidance()[name] for name in record_ids_stating_reason(first)), None)
    reason = status_reason_without_remarks(first, language, naming)
    if not first.status.is_known:
        reason = status_reason_with_remarks(first, language, named=False, naming=naming)
    elif first.measure in TIMES:
        yield from map(SourcedText, dict.fromkeys(_recovery_sentences(evidence, language)))
        if with_reason:
            yield SourcedText(reason, record)
        return
    elif shortage := _shortage_sentence(evidence, language):
        yield SourcedText(shortage, record)
        if first.lacks_memory_on_same_cpu_vendor:
            yield SourcedText(reason)
        return
    whom = subject_names_of_rows(rows, blueprint, language, start=True)
    yield SourcedText(phrase("deciding.each", language, whom=whom, what=reason), record)


def _when(row: Row, language: str) -> str:
    key = f"plan.when.{row.event}"
    if row.event is Event.SITE and row.lost_sites:
        key = "plan.when.named-location" if row.one_location else "plan.when.named-site"
        key = "plan.when.site-and-hosts" if row.further_hosts_down else key
    sites = join_with_conjunction(row.lost_sites, language, "or") if row.lost_sites else ""
    return phrase(key, language, sites=sites, down=row.further_hosts_down)


def _shortage_sentence(evidence: Evidence, language: str) -> str:
    """Return what there is and what is needed; empty where the figures do not show the cause."""
    blueprint, (row, *_) = evidence
    whom = row_subject_name(row, blueprint, language)
    if least := evidence.needed_ports:
        return phrase("plan.short.ports", language, whom=whom, needs=least)
    if not (row.achieved and row.required):
        return ""
    has, needs = f"{row.achieved[0]:,.0f}", f"{row.required:,}"
    if row.measure is Measure.BANDWIDTH:
        needs = needed_bandwidth_text(row.least_required or row.required, row.required, language)
    elif not evidence.is_plainly_short:
        return ""
    if row.measure is Measure.RETENTION:
        has, needs = (duration_text(int(own), language) for own in (row.achieved[0], row.required))
        whom = subject_names_of_rows(evidence.rows, blueprint, language)
    values = {"when": _when(row, language), "whom": whom, "has": has, "needs": needs}
    return first_existing_phrase([f"plan.short.{row.measure}"], language, **values)


def _recovery_sentences(evidence: Evidence, language: str) -> Iterator[str]:
    """Yield the worst downtime and the worst data loss, each beside its targets."""
    blueprint, rows = evidence
    kinds = group_by_key(
        (row.measure if time_beyond_target(row) else "unbounded", row) for row in rows
    )
    for kind, alike in kinds.items():
        values = {
            "when": _when(alike[0], language),
            "whom": subject_names_of_rows(alike, blueprint, language),
        }
        if kind == "unbounded":
            key = "unbounded" if any(row.achieved for row in alike) else "down"
            yield phrase(f"plan.miss.{key}", language, **values)
            continue
        limits = sorted({row.required or 0 for row in alike})
        targets = [duration_text(own, language) if own else "0" for own in limits]
        yield phrase(
            f"plan.miss.{kind}",
            language,
            time=duration_text(round_up_duration(max(map(time_beyond_target, alike))), language),
            target=join_with_conjunction(targets, language, "or"),
            **values,
        )
