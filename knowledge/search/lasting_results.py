"""The results that a kept choice or a remark cannot change, and that the next advice inherits."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, TypeVar

from facts.sections.own_words import OwnWords
from knowledge.advice import Advice

_T = TypeVar("_T")
_LASTING, _IS_HEIR = "lasting results", "has inherited results"


def cached_across_keeping(advice: Advice, what: str, work: Callable[[], _T]) -> _T:
    """Like ``Advice.once``, for a result that does not depend on which decisions are made."""
    results: dict[str, Any] = advice.once(_LASTING, dict)
    result: _T = results.setdefault(what, advice.once(what, work))
    return result


def with_inherited_results(
    advice: Advice, words: OwnWords, is_valid: Callable[[object], bool]
) -> Advice:
    """Return the advice with other own words, and with its lasting results that are still valid."""
    heir = replace(advice, design=replace(advice.design, own_words=words))
    results = dict(advice.worked_out(_LASTING) or {})
    for what in results:
        if is_valid(results[what]):
            cached_across_keeping(heir, what, partial(results.get, what))
    heir.once(_IS_HEIR, lambda: True)
    return heir


def has_inherited_results(advice: Advice) -> bool:
    """Tell whether cached trials may have earlier own words, and must not be stored as they are."""
    return bool(advice.worked_out(_IS_HEIR))
