"""What becomes of the workloads of a site: by the protection that the advice decided on."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from facts.question_bank import Value
from knowledge.advice import Advice
from knowledge.advisor import facts_of, once_about
from knowledge.calculations.estate import taken
from knowledge.calculations.failures import (
    BY_HAND,
    DOWN,
    FATES,
    OPEN,
    OWN_COPY,
    RESTARTS,
    SWITCHES,
    Fate,
)
from knowledge.decisions import RESTARTING
from knowledge.inference.subject_builder import answers_of, other_site
from knowledge.tables.recovery_classes import RecoveryClass, classes_of

CONTROLLER = "ad-domain-controller"
_NO_COPY_ELSEWHERE = ("nothing", "stretched-cluster")
_Outcome = tuple[str, tuple[RecoveryClass, ...], str]
"""What becomes of a workload, how it recovers, and at which other site."""


class WorkloadFates:
    """The workloads that run at a site, those described alike looked at once."""

    def __init__(self, advice: Advice, site: str) -> None:
        """Take the advice and the name of the site."""
        self.advice = advice
        self._cases: dict[str, tuple[Fate, ...]] = {}
        answers = answers_of(advice)
        self.groups = [
            names for names in advice.profiles if answers.workloads[names[0]]["site"].value == site
        ]

    def with_hosts_left(self) -> tuple[Fate, ...]:
        """Some hosts are lost and others are left to take over."""
        return self._of_each("with hosts left", self._taken_over)

    def with_no_host_left(self) -> tuple[Fate, ...]:
        """Nothing of the site runs."""
        return self._of_each("with no host left", partial(self._by_copy, on_another_host=False))

    def _of_each(self, case: str, outcome: Callable[[str], _Outcome]) -> tuple[Fate, ...]:
        if case not in self._cases:
            self._cases[case] = self._told(
                once_about(self.advice, first, case, partial(outcome, first))
                for first, *_ in self.groups
            )
        return self._cases[case]

    def all_alike(self, what: str, *, controllers: str = "") -> tuple[Fate, ...]:
        """The same becomes of all, or of all but the domain controllers."""
        workloads = answers_of(self.advice).workloads
        special = [workloads[names[0]]["product"].value == CONTROLLER for names in self.groups]
        return self._told((controllers if one and controllers else what, (), "") for one in special)

    def _told(self, outcomes: Iterable[_Outcome]) -> tuple[Fate, ...]:
        together: dict[_Outcome, list[str]] = {}
        for names, one in zip(self.groups, outcomes, strict=True):
            together.setdefault(one, []).extend(names)
        fates = [
            Fate(what, tuple(sorted(names)), rows, site)
            for (what, rows, site), names in together.items()
        ]
        return tuple(sorted(fates, key=lambda one: (-FATES.index(one.what), one.workloads)))

    def _taken_over(self, name: str) -> _Outcome:
        found: list[_Outcome] = []
        for guests in self._racing("guest_layer", name):
            for hosts in self._racing("host_layer", name):
                if guests != "nothing":
                    found.append((SWITCHES, self._rows("guest_layer", guests, name), ""))
                elif hosts in RESTARTING:
                    found.append((RESTARTS, self._rows("host_layer", hosts, name), ""))
                else:
                    found.append(self._by_copy(name, on_another_host=True))
        return _one_of(found)

    def _by_copy(self, name: str, on_another_host: bool) -> _Outcome:
        site = other_site(answers_of(self.advice), name)
        found: list[_Outcome] = []
        for copy in self._racing("second_copy", name):
            if not (site or on_another_host) or copy in _NO_COPY_ELSEWHERE:
                found.append((DOWN, (), ""))
            elif copy == "hyper-v-replica":
                intervals = self._racing("replica_interval", name)
                rows = (self._rows("replica_interval", one, name) for one in intervals)
                found.append((BY_HAND, tuple(row for some in rows for row in some), site))
            elif copy != "application":
                found.append((BY_HAND, self._rows("second_copy", copy, name), site))
            else:
                found.append((OWN_COPY, self._rows("second_copy", copy, name), site))
        return _one_of(found)

    def _racing(self, topic: str, name: str) -> Iterator[str]:
        """The option chosen, those in the race, or nothing where no option is acceptable."""
        yield from taken(self.advice, topic, name) or ("nothing",)

    def _rows(self, topic: str, option: str, name: str) -> tuple[RecoveryClass, ...]:
        facts: dict[str, Value] = {
            field: one.value for field, one in facts_of(self.advice, "workload", name).items()
        }
        return classes_of(topic, option, facts).get("failure", ())


def _one_of(found: list[_Outcome]) -> _Outcome:
    """What all possible outcomes have in common."""
    rows = tuple(dict.fromkeys(row for _, some, _ in found for row in some))
    fates, sites = {what for what, _, _ in found}, {site for _, _, site in found}
    return (fates.pop() if len(fates) == 1 else OPEN), rows, sites.pop() if len(sites) == 1 else ""
