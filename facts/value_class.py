"""A dataclass for values that searches make by the hundred thousand."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TypeVar, dataclass_transform

_T = TypeVar("_T")


@dataclass_transform(frozen_default=True)
def value_class(cls: type[_T]) -> type[_T]:
    """Like ``dataclass(frozen=True, slots=True)``, but only the type checker refuses a change.

    Freezing at run time makes an instance four times as slow to create.
    """
    return dataclass(slots=True, unsafe_hash=True)(cls)
