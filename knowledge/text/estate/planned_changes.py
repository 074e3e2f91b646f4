"""Planned changes in words, "from X to Y"; not escaped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from facts.cluster_plan import GENERAL, TEST_SYSTEMS
from facts.files import disk_space
from facts.question_bank import Question, Value
from knowledge.briefing.grouping import group_by_key
from knowledge.decisions import WISHES
from knowledge.estate.blueprint.answer_key import AnswerKey
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.text.answer_changes import instruction_for_answer
from knowledge.text.catalogue import first_existing_phrase, join_with_catalogue_separators, phrase
from knowledge.text.estate.machine_sets import display_name_for_subjects, join_names_with_and
from knowledge.text.explanation import answer_text, product_release_name
from knowledge.text.sentences import insert_before_final_full_stop
from knowledge.text.setups import instruction_for_setting

_MAX_CHANGES_NAMED = 2


def from_to_text(change: PlannedChange, language: str) -> str:
    """Return the present value and the planned value, as in "from 50 to 120 Mbps"."""
    question = change.question
    now = figure_with_unit_or_quoted_choice(question, change.value, language)
    if release := product_release_name(question.id, change.value, change.product, language):
        now = phrase("planned.word", language, value=release)
    if change.today is None or _is_no_preference(question, change.today):
        return phrase("planned.to", language, now=now)
    was = figure_with_unit_or_quoted_choice(question, change.today, language)
    if language == "en" and question.kind == "count":  # the unit is said once, unless it can differ
        was = answer_text(question, change.today, language)
    was, now = sizes_in_gb_if_units_differ(change) or (was, now)
    if change.is_today_a_minimum:
        was = phrase("planned.or-more", language, value=was)
    return phrase("planned.from-to", language, was=was, now=now)


def quantity_name(question: Question, language: str, who: str = "") -> str:
    """Return what a figure or a release measures, as "the backup interval"; else nothing."""
    name = first_existing_phrase([f"planned.quantity.{question.id}"], language)
    if not (name and who):
        return name
    return phrase(f"planned.quantity-of.{question.entity}", language, quantity=name, who=who)


def changed_quantity_text(
    question: Question, was: Value, now: Value, who: str, language: str, key: str = "planned.task"
) -> str:
    """Return the text ``key`` for a figure or a release that changes; empty for other answers."""
    if not (quantity := quantity_name(question, language, who)):
        return ""
    change = PlannedChange(AnswerKey(question.entity, who, question.id), was, now, sites=())
    return phrase(key, language, quantity=quantity, change=from_to_text(change, language))


def changed_hosts_text(change: PlannedChange, language: str) -> str:
    """Return the hosts whose size a change raises: each one, or only the smaller ones."""
    key = "planned.hosts.short" if change.upgraded_hosts_differ else "planned.hosts.smaller"
    hosts = phrase(key if change.spared_hosts else "plan.hosts.0", language)
    return hosts_with_their_group(hosts, change, language)


def upgraded_group_name(change: PlannedChange, language: str) -> str:
    """Return the clusters to which an upgrade is confined; empty if it is for the whole site."""
    if not (change.group and change.group.name):
        return ""
    name = change.group.name
    purpose = {GENERAL: "general", TEST_SYSTEMS: "tests"}.get(name, "purpose")
    kind = {0: "standalone", 1: "cluster"}.get(change.group.clusters, "clusters")
    return phrase(f"planned.group.{kind}.{purpose}", language, name=name)


def hosts_with_their_group(hosts: str, change: PlannedChange, language: str) -> str:
    """Add to the words for some hosts the clusters to which their upgrade is confined."""
    group = upgraded_group_name(change, language)
    return phrase("planned.hosts.in", language, hosts=hosts, group=group) if group else hosts


def sizes_in_gb_if_units_differ(change: PlannedChange) -> tuple[str, str] | None:
    """Return today's and the planned disk space in GB, if only one of them is a round TB figure.

    Decimal TB beside binary GB would misstate the step between them.
    """
    was, now, unit = change.today, change.value, disk_space.UNIT
    if not (change.question.unit == unit and isinstance(was, int) and isinstance(now, int)):
        return None
    are_round = {disk_space.terabytes_if_round_figure(gb) is not None for gb in (was, now)}
    return (f"{was:,} {unit}", f"{now:,} {unit}") if len(are_round) > 1 else None


def figure_with_unit_or_quoted_choice(question: Question, value: Value, language: str) -> str:
    """Return a figure with its unit, or a choice in quotation marks."""
    text = answer_text(question, value, language)
    key = f"planned.unit.{question.id}" if isinstance(value, int | float) else "planned.word"
    return first_existing_phrase([key], language, value=text) or text


def group_identical_changes(changes: Iterable[PlannedChange]) -> list[list[PlannedChange]]:
    """Group the changes with the same question and values, so that one sentence covers each group.

    Changes of different links stay apart.
    """
    keyed = (
        (
            (
                change.key.question,
                change.today,
                change.value,
                change.product,
                change.group,
                (change.hosts_differ, bool(change.spared_hosts), change.upgraded_hosts_differ),
                change.key.entity == "link" and change.sites,
            ),
            change,
        )
        for whole in changes
        for change in whole.parts
    )
    return list(group_by_key(keyed).values())


def planned_change_instruction(
    changes: Sequence[PlannedChange], blueprint: Blueprint, language: str
) -> str:
    """Return a group of identical changes as one instruction, with its full stop."""
    first, who = changes[0], _subjects_text(changes, blueprint, language)
    question, value = first.question, first.value
    if question.id.startswith("networks.") and (
        instruction := instruction_for_setting(question.id, value, language)
    ):
        return insert_before_final_full_stop(instruction, f"({who})")
    if own := _own_text("task", changes, blueprint, language):
        return own
    if quantity := quantity_name(question, language, who):
        change = from_to_text(first, language)
        return phrase("planned.task", language, quantity=quantity, change=change)
    return instruction_for_answer(question, value, who, language)


def planned_change_action(
    changes: Sequence[PlannedChange], blueprint: Blueprint, language: str
) -> str:
    """Return what a group of identical changes leads to, as a sentence without today's value."""
    first, who = changes[0], _subjects_text(changes, blueprint, language)
    return _confirmation_text("task", first, who, language) or instruction_for_answer(
        first.question, first.value, who, language
    )


def changes_are_done_clause(
    changes: Iterable[PlannedChange], blueprint: Blueprint, language: str
) -> str:
    """Return a clause saying that the changes are made; empty if there is no short one."""
    clauses = [
        _own_text("done", alike, blueprint, language) for alike in group_identical_changes(changes)
    ]
    if not (0 < len(clauses) <= _MAX_CHANGES_NAMED and all(clauses)):
        return ""
    return join_with_catalogue_separators(clauses, language, "planned.done.and")


def _own_text(
    form: str, changes: Sequence[PlannedChange], blueprint: Blueprint, language: str
) -> str:
    """Return the ``task`` or ``done`` text that was written for these changes; empty if none."""
    first, who = changes[0], _subjects_text(changes, blueprint, language)
    if confirmation := _confirmation_text(form, first, who, language):
        return confirmation
    # The texts for a count are about raising it.
    is_lowered = first.lowers_a_figure and first.question.kind == "count"
    if is_lowered or _is_no_preference(first.question, first.value):
        return ""
    key = f"planned.{form}.{first.key.question}"
    keys = [f"{key}.{first.value}", key]
    if first.key.entity == "link" and len(blueprint.sites) == len(first.sites):
        keys.insert(0, f"{key}.only")
    return first_existing_phrase(
        keys,
        language,
        who=who,
        change=from_to_text(first, language),
        hosts=changed_hosts_text(first, language),
    )


def _confirmation_text(form: str, change: PlannedChange, who: str, language: str) -> str:
    key = f"planned.fact.{change.key.question}.{change.value}"
    fact = first_existing_phrase([key], language, who=who) if change.today is None else ""
    return fact and phrase(f"planned.{form}.fact", language, fact=fact)


def _subjects_text(changes: Sequence[PlannedChange], blueprint: Blueprint, language: str) -> str:
    first = changes[0]
    if first.key.entity == "link":
        return join_names_with_and(first.sites, language)
    names = [change.key.name for change in changes]
    return display_name_for_subjects(blueprint, names, language, first.key.entity)


def _is_no_preference(question: Question, value: Value) -> bool:
    return question.id in WISHES and value == "none"
