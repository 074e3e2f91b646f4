"""The results that outlast a change of words, so that the next advice inherits them.

A title, a remark or a kept choice changes no figure, but it makes a new design, and so a new
advice with an empty cache. Without this, typing the customer's name would search the plan again.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from enum import IntEnum
from functools import partial
from typing import Any, TypeVar

from facts.design import Design
from facts.title_block import with_title_block_of
from knowledge.advice import Advice

_T = TypeVar("_T")
_LASTING, _IS_HEIR = "lasting results", "has inherited results"


class ChangeOfWords(IntEnum):
    """How much has changed. A result that outlasts one kind outlasts those before it."""

    TEXT = 0
    KEPT_CHOICE = 1
    ACCEPTED_MISS = 2


def cached_across_keeping(advice: Advice, what: str, work: Callable[[], _T]) -> _T:
    """Like ``Advice.once``, for a result that does not depend on which decisions are made."""
    return _cached(advice, what, work, outlasts=ChangeOfWords.ACCEPTED_MISS)


def cached_until_accepting(advice: Advice, what: str, work: Callable[[], _T]) -> _T:
    """Like ``Advice.once``, for a result that follows from the plan."""
    return _cached(advice, what, work, outlasts=ChangeOfWords.KEPT_CHOICE)


def cached_until_deciding(advice: Advice, what: str, work: Callable[[], _T]) -> _T:
    """Like ``Advice.once``, for a result that only outlasts titles and remarks."""
    return _cached(advice, what, work, outlasts=ChangeOfWords.TEXT)


def _cached(advice: Advice, what: str, work: Callable[[], _T], *, outlasts: ChangeOfWords) -> _T:
    results: dict[str, tuple[ChangeOfWords, Any]] = advice.once(_LASTING, dict)
    result: _T = results.setdefault(what, (outlasts, advice.once(what, work)))[1]
    return result


def inherit_results(
    heir: Advice, advice: Advice, change: ChangeOfWords, is_valid: Callable[[object], bool]
) -> None:
    """Give an advice with other words the results that outlast the change and are still valid."""
    for what, (outlasts, result) in dict(advice.worked_out(_LASTING) or {}).items():
        if outlasts >= change and is_valid(result):
            _cached(heir, what, partial(_same, result), outlasts=outlasts)
    heir.once(_IS_HEIR, lambda: True)


def _same(result: _T) -> _T:
    return result


def has_inherited_results(advice: Advice) -> bool:
    """Tell whether cached trials may have earlier words, and must not be stored as they are."""
    return bool(advice.worked_out(_IS_HEIR))


def with_words_of(trial: Design, present: Design) -> Design:
    """Return an inherited trial design with the title block and the own words of today."""
    return replace(with_title_block_of(trial, present), own_words=present.own_words)
