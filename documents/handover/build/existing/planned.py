"""Planned changes as titles, instructions and steps."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from documents.handover.build.entry import Entry
from documents.handover.build.values import ClusterValues
from documents.writing.context import Context
from documents.writing.markdown import escape
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.text.catalogue import first_existing_phrase
from knowledge.text.estate.planned_changes import (
    from_to_text,
    group_identical_changes,
    planned_change_instruction,
)

_BUILT_BY_LATER_STEPS = (
    "deployment",
    "instances",
    "guest_witness",
    "guest_storage.",
    "wishes.second_copy",
    "second_copy.site",
    "second_copy.instances",
    "offsite.azure",
    "offsite.backup",
    "shared_storage.",
    "local_controller",
)
"""Questions, or their groups, whose change adds parts or VMs that have steps of their own."""


def change_title(context: Context, changes: Sequence[PlannedChange]) -> str:
    """Return what a group of identical changes does, without its site."""
    first, language = changes[0], context.language
    keys = [f"handover.change.title.{first.key.question}", "handover.change.title"]
    if first.question.is_fixed and first.today is None:
        keys = ["handover.change.confirm"]
    elif first.lowers_a_figure:
        keys = keys[1:]
    what, values = first.question.label[language], from_to_text(first, language)
    title = escape(first_existing_phrase(keys, language, what=what, change=values))
    names = [change.key.name for change in changes if change.key.entity == "workload"]
    return context.with_subject_in_parentheses(title, context.display_names(names) if names else "")


def change_instruction(context: Context, changes: Sequence[PlannedChange]) -> str:
    """Return a group of identical changes as one sentence."""
    return escape(planned_change_instruction(changes, context.blueprint, context.language))


def change_steps(
    cluster: ClusterValues, changes: Iterable[PlannedChange], *, is_running: bool = True
) -> Iterator[Entry]:
    """Yield a step for each group of identical changes; if the site runs, it also says how."""
    context = cluster.context
    for alike in group_identical_changes(changes):
        sentences = [change_instruction(context, alike)]
        if is_running:
            sentences += filter(None, [_how(context, alike[0])])
        title, text = change_title(context, alike), context.join_sentences(sentences)
        yield Entry(cluster, "settle", title=title, text=text, key=alike[0].key.question)


def comes_with_new_storage(blueprint: Blueprint, change: PlannedChange) -> bool:
    """Return whether a change is more disk space at a site that buys its storage."""
    is_bought = "storage" not in blueprint.terms.for_site(change.sites[0]).owned
    return change.key.question == "volume_gb" and is_bought


def _how(context: Context, change: PlannedChange) -> str:
    question = change.key.question
    group = question[: question.find(".") + 1]
    is_built = not {question, group}.isdisjoint(_BUILT_BY_LATER_STEPS) and change.value != "no"
    if is_built or comes_with_new_storage(context.blueprint, change):
        return context.text("handover.change.by-later-steps")
    return first_existing_phrase([f"handover.change.how.{question}"], context.language)
