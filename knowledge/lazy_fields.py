"""Fields of a dataclass that are worked out when they are first read.

Most trials of a search never read the options of a decision, its tasks, assumptions, conflicts or
cited records. A value that has been read lasts as long as its advice.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from functools import partial
from operator import itemgetter
from typing import Any, TypeVar, cast

_T = TypeVar("_T")


class _Later(partial[Any]):
    """A deferred call that computes the value of a field."""

    def __reduce__(self) -> tuple[Callable[[list[object]], object], tuple[list[object]]]:
        # Work cannot be pickled, so a copy gets its result.
        return itemgetter(0), ([self()],)


def lazy_value(work: Callable[..., _T], *arguments: object) -> _T:
    """Return a placeholder for the result of ``work``, computed when the field is first read.

    Use it only for a field that ``lazy_fields`` names.
    """
    return cast(_T, _Later(work, *arguments))


def copy_without_evaluating_lazy_fields(value: _T) -> _T:
    """Return a shallow copy of a dataclass instance; unread lazy fields stay uncomputed.

    The dataclass must not have slots.
    """
    kind: Any = type(value)
    copy: _T = kind(**{field.name: vars(value)[field.name] for field in fields(kind) if field.init})
    return copy


def lazy_fields(*names: str) -> Callable[[type[_T]], type[_T]]:
    """Return a class decorator that lets the named fields be given as ``lazy_value(...)``.

    Readers see only the computed values. Two threads may both do the work, so it must give equal
    results.
    """

    def make_fields_lazy(cls: type[_T]) -> type[_T]:
        for name in names:
            setattr(cls, name, _lazy_property(vars(cls).get(name) or _DictSlot(name)))
        return cls

    return make_fields_lazy


class _DictSlot:
    """A descriptor that acts like a slot, but stores the value in the instance dictionary."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, owner: object, kind: type | None = None) -> object:
        return vars(owner)[self._name]

    def __set__(self, owner: object, value: object) -> None:
        vars(owner)[self._name] = value


def _lazy_property(slot: Any) -> property:
    stored, store = slot.__get__, slot.__set__

    def read_computed_value(owner: object) -> object:
        value = stored(owner)
        if type(value) is _Later:
            store(owner, value := value())
        return value

    return property(read_computed_value, store)
