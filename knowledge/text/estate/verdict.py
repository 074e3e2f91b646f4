"""The verdict on a whole design in words, with one pattern for each status; not escaped."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from functools import partial

from knowledge.briefing.briefing import Briefing
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.outcomes.misses import Miss, is_memory_check_skipped
from knowledge.estate.assessment.conditions import Condition
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.blueprint.model import Blueprint
from knowledge.guidance import guidance
from knowledge.reasoning.explain.grounds import Ground
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.text.catalogue import first_existing_phrase, join_with_catalogue_separators, phrase
from knowledge.text.estate.assessment import (
    assumed_daily_change_remark,
    measure_and_event_text,
    record_ids_stating_reason,
    status_reason_without_remarks,
    subject_names_of_rows,
)
from knowledge.text.estate.conditions import condition_text
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.estate.planned_changes import changes_are_done_clause
from knowledge.text.estate.refusal_grounds import (
    SourcedText,
    refusal_reason_sentences,
    refusal_sentence,
)
from knowledge.text.explanation import option_label, primary_text
from knowledge.text.sentences import (
    insert_before_final_full_stop,
    join_phrases_for_table_cell,
    join_sentences,
)
from knowledge.text.setups import setup_text


def design_verdict_with_sources(assessment: Assessment, language: str) -> str:
    """Return the verdict and the remarks on wishes, with the titles of their sources."""
    status, wishes = status_and_wish_sentences(Briefing(assessment), language)
    parts = (*status, *wishes)
    return join_sentences((_append_source_title(part, language) for part in parts), language)


def status_and_wish_sentences(
    briefing: Briefing, language: str, *, without: Collection[RequestedOption] = ()
) -> tuple[list[SourcedText], list[SourcedText]]:
    """Return the sentences on the status and those on wishes, which share one paragraph.

    A reason that explains both the first miss and a wish is given once, with the miss.
    """
    status = design_status_sentences(briefing, language)
    wishes = discouraged_and_unfollowed_wish_sentences(
        briefing.blueprint, language, without=without
    )
    return status, [sentence for sentence in wishes if sentence not in status]


def _append_source_title(part: SourcedText, language: str) -> str:
    source = primary_text(part.record) if part.record else None
    if source is None:
        return part.text
    title, _, _ = source
    return insert_before_final_full_stop(
        part.text, phrase("assessment.source", language, title=title)
    )


def design_status_sentences(briefing: Briefing, language: str) -> list[SourcedText]:
    """Return the sentences on the status of a design, each with the record behind it."""
    if not briefing.blueprint.workloads:
        return [SourcedText(phrase("assessment.verdict.empty", language))]
    parts = [SourcedText(text) for text in overall_status_sentences(briefing, language)]
    if denied := briefing.assessment.denied_conditions:
        what = verdict_conditions_text(briefing.blueprint, denied, language)
        parts.append(SourcedText(phrase("assessment.verdict.denied", language, what=what)))
        if count := len(briefing.misses) - 1:
            parts.append(SourcedText(phrase("assessment.others", language, count=count)))
    elif briefing.misses:
        first, *others = briefing.misses
        parts += _sentences_on_miss(first, briefing.blueprint, language)
        if others:
            parts.append(SourcedText(phrase("assessment.others", language, count=len(others))))
    elif is_memory_check_skipped(briefing.assessment):
        parts.append(SourcedText(phrase("assessment.verdict.unsized", language)))
    return [part for part in parts if part.text]


def overall_status_sentences(briefing: Briefing, language: str) -> Iterator[str]:
    """Yield the result of a design, and what it depends on."""
    if briefing.is_conditional_only_on_planned_changes:
        done = changes_are_done_clause(
            briefing.blueprint.planned.values(), briefing.blueprint, language
        ) or phrase("planned.done.all", language)
        yield phrase(
            f"assessment.verdict.met-once.{briefing.origin_of_limits}", language, done=done
        )
        return
    key = f"assessment.verdict.{briefing.overall_status}"
    if briefing.overall_status in (DisplayStatus.MET, DisplayStatus.MET_IF):
        key = f"{key}.{briefing.origin_of_limits}"
    yield phrase(key, language)
    if briefing.overall_status is DisplayStatus.MET_IF:
        conditions = verdict_conditions_text(briefing.blueprint, briefing.conditions, language)
        yield phrase("assessment.verdict.conditions", language, what=conditions)


def verdict_conditions_text(
    blueprint: Blueprint, conditions: Iterable[Condition], language: str
) -> str:
    """Return what a verdict takes for granted, as noun phrases joined into one text."""
    texts = (condition_text(blueprint, condition, language) for condition in conditions)
    return join_with_catalogue_separators(texts, language, "assessment.conditions.and")


def _sentences_on_miss(miss: Miss, blueprint: Blueprint, language: str) -> Iterator[SourcedText]:
    row = miss.rows[0]
    if row.ground:
        whom = subject_names_of_rows(
            miss.rows,
            blueprint,
            language,
            start=not (row.ground.finding or row.ground.is_shortfall),
        )
        yield SourcedText(refusal_sentence(row.ground, whom, language))
        yield from refusal_reason_sentences(row.ground, language)
        return
    subject = subject_names_of_rows(
        miss.rows, blueprint, language, counted=miss.is_explained_only_by_its_reason
    )
    what = measure_and_event_text(row, language)
    key = f"assessment.verdict.{miss.standing}.what"
    yield SourcedText(phrase(key, language, subject=subject, what=what))
    if reason := shared_reason_for_miss(miss, blueprint, language):
        yield reason
    if miss.depends_on_assumed_daily_change:
        yield SourcedText(assumed_daily_change_remark(language))


def shared_reason_for_miss(miss: Miss, blueprint: Blueprint, language: str) -> SourcedText | None:
    """Return the deciding rule's sentence with its record; None if the rows' reasons differ."""
    row = miss.rows[0]
    if row.ground:
        return refusal_reason_sentences(row.ground, language)[0]
    if not miss.has_identical_reasons:
        return None
    naming = partial(display_name_for_subjects, blueprint, language=language)
    records = (guidance()[name] for name in record_ids_stating_reason(row))
    return SourcedText(status_reason_without_remarks(row, language, naming), next(records, None))


def discouraged_and_unfollowed_wishes_text(blueprint: Blueprint, language: str) -> str:
    """Describe the wishes that are built although discouraged, and those not followed; or empty."""
    return join_sentences(
        (part.text for part in discouraged_and_unfollowed_wish_sentences(blueprint, language)),
        language,
    )


def discouraged_and_unfollowed_wish_sentences(
    blueprint: Blueprint,
    language: str,
    *,
    without: Collection[RequestedOption] = (),
    with_reasons: bool = True,
) -> Iterator[SourcedText]:
    """Yield the discouraged wishes and the wishes not followed, each kind followed by its reasons.

    A wish is named once, with all sites or workloads that have it. ``without`` are discouraged
    wishes that the caller tells itself.
    """
    for key, wishes in _wishes_by_wording_key(blueprint, without).items():
        alike = group_by_key((blueprint.grounds_of_wishes[wish], wish.name) for wish in wishes)
        if not alike:
            continue
        items = (
            _wished_option_with_subjects_text(blueprint, ground, names, language)
            for ground, names in alike.items()
        )
        yield SourcedText(
            phrase(key, language, items=join_phrases_for_table_cell(dict.fromkeys(items), language))
        )
        if with_reasons and key != "wishes.shared-ports":
            reasons = (refusal_reason_sentences(ground, language)[0] for ground in alike)
            yield from {reason.text: reason for reason in reasons}.values()


def _wishes_by_wording_key(
    blueprint: Blueprint, without: Collection[RequestedOption]
) -> dict[str, list[RequestedOption]]:
    ours, present = blueprint.our_discouraged_wishes, blueprint.present_discouraged_wishes
    theirs = [wish for wish in blueprint.discouraged_wishes if wish not in (*without, *ours)]
    described = blueprint.dedicated_networks_assessed_as_shared
    return {
        "wishes.discouraged": [wish for wish in theirs if wish not in present],
        "wishes.existing": [wish for wish in theirs if wish in present],
        "wishes.ours": [wish for wish in ours if wish not in without],
        "assessment.unfollowed": [wish for wish in blueprint.unfollowed if wish not in described],
        "wishes.shared-ports": [*described],
    }


def _wished_option_with_subjects_text(
    blueprint: Blueprint, ground: Ground, names: list[str], language: str
) -> str:
    return first_existing_phrase(
        (f"assessment.unfollowed.item.{ground.topic}", "assessment.unfollowed.item"),
        language,
        option=option_label(ground.topic, ground.option, language),
        setup=setup_text(ground.topic, ground.option, language),
        names=display_name_for_subjects(blueprint, names, language),
    )
