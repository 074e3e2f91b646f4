"""The reasons of all subjects by their ids."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property

from knowledge.advice import Reason


class ReasonIndex(Mapping[str, Reason]):
    """In the order of the ids, which is made when asked for: a click only looks some of them up."""

    def __init__(self, subjects: Iterable[Mapping[str, Reason]]) -> None:
        self._by_id: dict[str, Reason] = {}
        for reasons in subjects:
            self._by_id.update(reasons)

    def __getitem__(self, key: str) -> Reason:
        return self._by_id[key]

    def __contains__(self, key: object) -> bool:
        return key in self._by_id

    def __iter__(self) -> Iterator[str]:
        return iter(self._ordered)

    def __len__(self) -> int:
        return len(self._by_id)

    def __repr__(self) -> str:
        return repr(dict(self))

    @cached_property
    def _ordered(self) -> list[str]:
        return sorted(self._by_id)
