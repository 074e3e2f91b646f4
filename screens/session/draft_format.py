"""The text format of a draft, which holds a design or pasted rows."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any

from facts.design import Design
from facts.design_file import Problem, parse, recover_design_from_other_version, write
from facts.made_up_names import in_language
from facts.question_bank import questions
from screens.session.design_edits import (
    is_blank_design,
    is_blank_health_check,
    site_and_workload_places,
    unanswered_required_questions,
    with_missing_required_answers_filled,
    with_todays_answers_changed,
)


@dataclass(frozen=True)
class Draft:
    """A parsed draft: its design, if any can be read, and the problems of its file.

    A draft of ``pasted`` rows has nothing else.
    """

    design: Design | None
    problems: tuple[Problem, ...] = ()
    file: str = ""
    pasted: str = ""
    notices: tuple[Problem, ...] = ()


def design_as_draft_text(design: Design, write_file: Callable[[Design], str] = write) -> str:
    """Return the draft text of a design, or an empty string for a blank design.

    The text holds a design file and the list of missing required answers. The file says "unknown"
    for those answers. The list keeps them apart from an "unknown" that the user gave.
    """
    if is_blank_design(design) and not is_blank_health_check(design):
        return ""
    unanswered = [
        [place.entity, *place.names, question.id]
        for place, question in unanswered_required_questions(design)
    ]
    return json.dumps(
        {"file": write_file(with_missing_required_answers_filled(design)), "unanswered": unanswered}
    )


def pasted_rows_as_draft_text(rows: str) -> str:
    """Return the draft text for pasted rows whose columns are not assigned yet."""
    return json.dumps({"pasted": rows})


def read(text: str) -> Draft:
    """Return whatever can be read of a draft text, even if another version wrote it."""
    try:
        data = json.loads(text)
        if isinstance(data, dict) and isinstance(rows := data.get("pasted"), str) and rows:
            return Draft(None, pasted=rows)
        file, unanswered = _file_text_and_unanswered_questions(data)
    except (ValueError, TypeError, KeyError, RecursionError):
        loaded = parse(text)
        return Draft(loaded.design, loaded.problems, text, notices=loaded.notices)
    loaded = parse(file)
    if loaded.design is not None:
        return Draft(_without_filled_in_answers(loaded.design, unanswered), notices=loaded.notices)
    saved = recover_design_from_other_version(file)
    if saved is None:
        return Draft(None, loaded.problems, file)
    design = _without_filled_in_answers(saved.design, {*unanswered, *saved.unanswered})
    return Draft(design, loaded.problems, file, notices=loaded.notices)


def _file_text_and_unanswered_questions(data: Any) -> tuple[str, set[tuple[str, ...]]]:
    """Return the design file of a draft and its missing answers; raises TypeError or KeyError."""
    if not isinstance(data["file"], str):
        raise TypeError("no draft")
    return data["file"], {tuple(map(str, entry)) for entry in data["unanswered"]}


def _without_filled_in_answers(design: Design, unanswered: Collection[tuple[str, ...]]) -> Design:
    """Return the design without the required answers that the user had not given."""
    changes = (
        (place.answer_address(question.id), None)
        for place in site_and_workload_places(design)
        for question in questions(place.entity)
        if question.required and (place.entity, *place.names, question.id) in unanswered
    )
    return with_todays_answers_changed(design, changes)


def draft_display_name(design: Design, language: str) -> str:
    """Return a draft's name for the list: the project name, or else the first two workloads."""
    project = str(design.answers.get("project", ""))
    return project or ", ".join(
        in_language(workload.name, language) for workload in design.workloads[:2]
    )
