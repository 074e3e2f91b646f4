"""Reads texts that earlier releases wrote into tables and workbooks."""

from __future__ import annotations

import re
from functools import cache

from facts.question_bank import ENTITIES, by_id
from knowledge.text.catalogue import LANGUAGES, phrase

_MACHINE = re.compile(r"\b(?:virtual )?machine(?=s?\b)", re.IGNORECASE)


def replace_machine_with_vm(text: str) -> str:
    """Return a text with "VM" for "machine" and "virtual machine", for comparing it with ours."""
    return _MACHINE.sub("VM", text)


def current_spellings(text: str) -> set[str]:
    """Return the text of a stored cell, and whatever this release may write in its place."""
    with_vm = replace_machine_with_vm(text)
    return {text, with_vm, *_current_texts_by_former_text().get(with_vm, ())}


@cache
def _current_texts_by_former_text() -> dict[str, set[str]]:
    """Return the present names of questions and labels of answers by their former ones."""
    speeds = {phrase("cables.speed.not-stated", language) for language in LANGUAGES}
    current = {former: {*speeds} for former in ("not stated", "未記入")}
    for question in (question for entity in ENTITIES for question in by_id(entity).values()):
        for name in question.former_names:
            current[name] = {*question.label.values(), *question.title.values()}
        for word, label in question.words.items():
            for former in question.formerly.get(word, ()):
                current.setdefault(replace_machine_with_vm(former), set()).update(label.values())
    return current
