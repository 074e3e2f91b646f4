"""A failure of the assessment as marks on the picture: what is lost, and what follows."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import inf

from diagrams.picture.layout import Column
from diagrams.picture.model import Texts
from diagrams.picture.words import text, texts
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Status, worst
from knowledge.estate.capacity.failures import (
    BY_HAND,
    CUT_OFF,
    DOWN,
    EVENTS,
    FATES,
    OPEN,
    OWN_COPY,
    UNAFFECTED,
    Failure,
    Fate,
)
from knowledge.text.estate.assessment import span_text
from knowledge.text.estate.failures import acts_text, failure_text

_LOST_LOCATION = {"place": 0, "larger-place": 0, "place-and-host": 0, "smaller-place": 1}
_WHOLE_SITE = ("site", "storage", "switch", "line", "isolation", *_LOST_LOCATION)
"""Failures that hit all clusters of a site at once."""
_HOSTS_LOST = {"host": 1, "host-in-maintenance": 2}


@dataclass(frozen=True)
class Effect:
    """What becomes of the workloads of a band: the worst ``fate``, and how requirements stand."""

    fate: Fate
    status: Status
    words: Texts

    @property
    def recovers(self) -> bool:
        """Whether something takes over."""
        return self.fate.what not in (UNAFFECTED, OPEN, CUT_OFF, DOWN)

    @property
    def is_bad(self) -> bool:
        """Whether it misses a requirement, or the workloads stay down."""
        return self.status in (Status.NOT_MET, Status.AT_RISK) or self.fate.what in (CUT_OFF, DOWN)


class Incident:
    """A failure being shown, with its effects on every cluster that it reaches."""

    def __init__(self, assessment: Assessment, failure: Failure, language: str) -> None:
        self.failure, self.id, self._language = failure, failure.id, language
        self._assessment = assessment
        self.failures = {
            other.cluster: other
            for other in assessment.failures
            if (other.site, other.id) == (failure.site, failure.id)
            and (other.cluster == failure.cluster or failure.id in _WHOLE_SITE)
        }
        self._fates = {
            (cluster, name): fate
            for cluster, other in self.failures.items()
            for fate in other.fates
            for name in fate.workloads
        }
        self._statuses: dict[str, list[Status]] = {}
        for row in assessment.rows:
            if row.event is EVENTS.get(failure.id) and row.workload:
                self._statuses.setdefault(row.workload, []).append(row.status)

    def takes_frame(self, site: str, location: int) -> bool:
        """Whether a whole site or location is lost."""
        lost = self.id == "site" or _LOST_LOCATION.get(self.id) == location
        return lost and site == self.failure.site

    def lost_columns(self, cluster: str, columns: Sequence[Column]) -> list[Column]:
        """The columns of a cluster in which a host has failed."""
        if cluster not in self.failures:
            return []
        lost = [
            column for column in columns if self.takes_frame(self.failure.site, column.location)
        ]
        left = [column for column in columns if column not in lost]
        return lost + left[: _HOSTS_LOST.get(self.id, self.id == "place-and-host")]

    def stops(self, cluster: str, columns: Sequence[Column]) -> list[Column]:
        """The columns whose machines stop, also where their hosts run on."""
        failure = self.failures.get(cluster)
        if failure and failure.goes_on == "no":
            return list(columns)
        if failure and self.id in ("line", "storage"):
            # the smaller location gives way; of equal ones, the first is shown
            sizes = [
                sum(len(column.hosts) for column in columns if column.location == at)
                for at in (0, 1)
            ]
            location = self.id == "line" and sizes[1] < sizes[0]
            return [column for column in columns if column.location == location]
        return self.lost_columns(cluster, columns)

    def effect(self, cluster: str, workloads: Iterable[str]) -> Effect | None:
        """What becomes of some workloads of a cluster; None where the failure does not reach it."""
        names = [name for name in workloads if (cluster, name) in self._fates]
        fates = {self._fates[cluster, name] for name in names}
        if not fates:
            return None
        fate = max(fates, key=_severity)
        status = worst(status for name in names for status in self._statuses.get(name, ()))
        words = self._fate_words(fate)
        if len({(fate.what, fate.outage) for fate in fates}) > 1:
            words = (text("fate.worst", self._language, fate=words[0]), *words)
        if status in (Status.NOT_MET, Status.AT_RISK):
            marked = [texts(f"fate.{status}", self._language, fate=form) for form in words]
            words = (*(forms[0] for forms in marked), marked[0][-1])
        return Effect(fate, status, words)

    def _fate_words(self, fate: Fate) -> Texts:
        if fate.what in (UNAFFECTED, OPEN, CUT_OFF, DOWN):
            return texts(f"fate.{fate.what}", self._language)
        if fate.outage is None or fate.outage[1] == inf:
            return texts("fate.uncertain", self._language)
        time = span_text(fate.outage, self._language)
        longest = span_text((fate.outage[1], fate.outage[1]), self._language)
        within = text("fate.within", self._language, time=longest)
        return text(f"fate.{fate.what}", self._language, time=time), time, within

    def votes(self, cluster: str) -> Texts:
        """How the votes of a cluster stand; empty where they do not matter."""
        votes = self.failures[cluster].votes if cluster in self.failures else None
        if votes is None:
            return ()
        return texts(
            f"votes.{votes.survived}", self._language, left=votes.fewest, before=votes.before
        )

    def title(self) -> Texts:
        """What fails, and what follows at worst."""
        language, failure = self._language, self.failure
        what = [failure_text(failure, language)]
        if len(self._assessment.blueprint.clusters) > 1:
            place = failure.site if self.id in _WHOLE_SITE else failure.label
            what.insert(0, text("failure.at", language, what=what[0], place=place))
        effects = self.summary()
        titles = (
            text("failure", language, what=cause, effect=effect)
            for effect in effects
            for cause in what
        )
        return (*titles, what[-1])

    def summary(self) -> Texts:
        """The worst outage and the greatest loss of data among all workloads."""
        language, fates = self._language, set(self._fates.values())
        fate = max(fates, key=_severity, default=Fate(UNAFFECTED, ()))
        longest = max((fate.outage[1] for fate in fates if fate.outage), default=inf)
        if fate.what == DOWN:
            effects = [text("effect.down", language, machines=self._machines_down())]
        elif fate.what in (UNAFFECTED, OPEN, CUT_OFF):
            effects = [text(f"effect.{fate.what}", language)]
        elif longest == inf:
            effects = [text("effect.unbounded", language)]
        else:
            key = "effect.by-hand" if fate.what in (OWN_COPY, BY_HAND) else "effect.back"
            effects = [text(key, language, time=span_text((longest, longest), language))]
            loss = max((fate.loss[1] for fate in fates if fate.loss), default=inf)
            if loss < inf and (loss or not any(fate.stateless_image for fate in fates)):
                time = span_text((loss, loss), language)
                lost = text("effect.loss" if loss else "effect.no-loss", language, time=time)
                effects.insert(0, effects[0] + text("comma", language) + lost)
        if any(failure.goes_on == "depends" for failure in self.failures.values()):
            return tuple(text("effect.depends", language, effect=effect) for effect in effects)
        return tuple(effects)

    def _machines_down(self) -> str:
        blueprint = self._assessment.blueprint
        count = sum(
            vm.cluster == cluster and vm.certain and not vm.copied
            for (cluster, name), fate in self._fates.items()
            if fate.what == DOWN
            for vm in blueprint.workloads[name].machines
        )
        return text("machines", self._language, count=count)

    def acts(self) -> Texts:
        """What somebody has to do."""
        acting = next(
            (failure for failure in (self.failure, *self.failures.values()) if failure.acts), None
        )
        if acting is None:
            return texts("legend.nobody", self._language)
        return texts("legend.acts", self._language, acts=acts_text(acting, self._language))


def _severity(fate: Fate) -> tuple[object, ...]:
    return FATES.index(fate.what), fate.outage or (0, 0), fate.workloads
