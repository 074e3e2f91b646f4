"""A failure of the assessment as marks on the picture: what is lost, and what follows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain
from math import inf

from diagrams.picture.headline import loss_text, returning_key, targets
from diagrams.picture.model import Cluster, Texts, has_peers_elsewhere
from diagrams.picture.verdicts import (
    LOST,
    MISSED,
    PLAIN,
    TIMED,
    Verdict,
    Verdicts,
    cause_of,
    deciding,
    is_exempt,
    is_in_doubt,
    machines_elsewhere,
    systems_of,
    time_text,
)
from diagrams.picture.words import text, texts
from knowledge.estate.assessment.evaluate import Assessment
from knowledge.estate.assessment.model import Measure, Row, Status, worst
from knowledge.estate.assessment.required_failures import is_about
from knowledge.estate.blueprint.model import CONTROLLER, Event
from knowledge.estate.capacity.failures import (
    BY_HAND,
    CUT_OFF,
    DOWN,
    FATES,
    OPEN,
    OWN_COPY,
    SITE_LOSSES,
    SWITCHES,
    UNAFFECTED,
    Failure,
    Fate,
)
from knowledge.estate.capacity.votes import YES
from knowledge.text.estate.assessment import span_text
from knowledge.text.estate.failures import acts_text, failure_text
from knowledge.text.estate.places import building_names, cluster_name
from knowledge.text.estate.systems import system_name

_LOST_LOCATION = {"place": 0, "larger-place": 0, "place-and-host": 0, "smaller-place": 1}
_WHOLE_SITE = ("site", "storage", "switch", "line", "isolation", *_LOST_LOCATION)
"""Failures that hit all clusters of a site at once."""
_HOST_LOSSES = ("host", "host-in-maintenance", "place-and-host")
_DOWN = {
    "maintenance": "effect.down.planned",
    "site": "effect.down.site",
    "isolation": "effect.down.isolation",
}
_OFF_SITE = ("restore-backup", "start-in-azure")


def recovers(fate: Fate) -> bool:
    """Whether something takes over."""
    return fate.what not in (UNAFFECTED, OPEN, CUT_OFF, DOWN)


def starts(fate: Fate) -> bool:
    """Whether it takes over at least in the best case."""
    return recovers(fate) and (fate.outage is None or fate.outage[0] < inf)


def is_elsewhere(fate: Fate) -> bool:
    """Whether it takes over at another site, in Azure or from a backup."""
    return recovers(fate) and bool(fate.site or fate.from_image in _OFF_SITE)


@dataclass(frozen=True)
class Effect:
    """What becomes of the workloads of a band: the worst ``fate``, and how requirements stand."""

    fate: Fate
    verdict: Verdict
    besides: str = ""
    """The fate in words, where the verdict is about something else."""


class Incident:
    """A failure being shown, with its effects on every cluster that it reaches."""

    def __init__(self, assessment: Assessment, failure: Failure, language: str) -> None:
        self.failure, self.id, self._language = failure, failure.id, language
        self._assessment, self._verdicts = assessment, Verdicts(assessment, language)
        self.failures = {
            other.cluster: other
            for other in (assessment.maintenance if self.is_planned else assessment.failures)
            if (other.site, other.id) == (failure.site, failure.id)
            and (other.cluster == failure.cluster or failure.id in _WHOLE_SITE)
        }
        self._fates = {
            (cluster, name): fate
            for cluster, other in self.failures.items()
            for fate in other.fates
            for name in fate.workloads
        }
        self._machines = Counter(
            (cluster, vm.workload)
            for cluster in self.failures
            for vm in assessment.blueprint.machines_on(cluster)
            if vm.certain and not vm.copied
        )

    @property
    def is_planned(self) -> bool:
        """Whether a host is drained for maintenance, and nothing fails."""
        return self.id == Event.MAINTENANCE

    @property
    def moves_machines(self) -> bool:
        """Whether active members are drawn on the failed host, away from their example hosts."""
        return self.id in (*_HOST_LOSSES, *_LOST_LOCATION, "line") or self.is_planned

    @cached_property
    def rows(self) -> list[Row]:
        """The rows of all requirements that apply to the failure."""
        return self._rows(name for _, name in self._fates)

    @property
    def _interrupts_copies(self) -> bool:
        """Whether a site is cut off that sends or receives copies."""
        blueprint, site = self._assessment.blueprint, self.failure.site
        return self.id == "isolation" and any(
            site in (*chain(*blueprint.hops(it)), it.offsite and it.site)
            for it in blueprint.workloads.values()
        )

    def takes_frame(self, site: str, location: int) -> bool:
        """Whether a whole site or location is lost."""
        lost = self.id == "site" or _LOST_LOCATION.get(self.id) == location
        return lost and site == self.failure.site

    def lost_hosts(self, cluster: Cluster) -> set[str]:
        """The hosts of a cluster that have failed."""
        lost, left = set[str](), list[str]()
        for location, hosts in enumerate(cluster.hosts):
            if self.takes_frame(cluster.site, location):
                lost.update(hosts)
            else:
                left += hosts
        return lost | {*left[: self.id in _HOST_LOSSES and cluster.name in self.failures]}

    def drained_host(self, cluster: Cluster) -> str:
        """The host that is in maintenance and runs nothing; empty for none."""
        if cluster.name not in self.failures:
            return ""
        if self.is_planned:
            return cluster.hosts[0][0]
        return cluster.hosts[-1][-1] if self.id == "host-in-maintenance" else ""

    def stopped_location(self, cluster: Cluster) -> int | None:
        """The location whose machines stop although its hosts run.

        Without their line the second gives way, which is never the larger one. With a mirror in
        one direction the worst case is that the first does, since it runs the machines.
        """
        if cluster.name not in self.failures or not cluster.hosts[1:]:
            return None
        return {"line": int(not cluster.one_way), "storage": 0}.get(self.id)

    def stopped_hosts(self, cluster: Cluster) -> set[str]:
        """The hosts whose machines stop, also where the hosts themselves run on."""
        failure = self.failures.get(cluster.name)
        if failure and self.is_planned:
            return {self.drained_host(cluster)}
        if failure and failure.goes_on == "no":
            return {host for hosts in cluster.hosts for host in hosts}
        location = self.stopped_location(cluster)
        return self.lost_hosts(cluster) if location is None else {*cluster.hosts[location]}

    def fate(self, cluster: str, workloads: Iterable[str]) -> Fate | None:
        """The worst fate of some workloads; None where the failure does not reach them."""
        fates = (self._fates.get((cluster, name)) for name in workloads)
        return max(filter(None, fates), key=_severity, default=None)

    def effect(self, cluster: str, workloads: Iterable[str]) -> Effect | None:
        """What becomes of some workloads of a cluster; None where the failure does not reach it."""
        names = [name for name in workloads if (cluster, name) in self._fates]
        rows = self._rows(names)
        missed = [row for row in rows if row.status in MISSED]
        row = deciding(missed) if missed else None
        if (fate := self.fate(cluster, [row.workload] if row else names)) is None:
            return None
        words, verdicts = self._fate_words(fate), self._verdicts
        words = (*(cause_of(row, self._language) if row else ()), *words)
        # the requirement shown is that of the workloads whose time is shown
        own = [it for it in rows if it.workload in fate.workloads and it.measure in TIMED]
        has_cause = row and (row.measure not in TIMED or is_in_doubt(row))
        if row and has_cause and (verdict := verdicts.of(missed, among=names)):
            return Effect(fate, verdict, words[0])
        if row and {*names} - {it.workload for it in missed}:
            whose = verdicts.naming(missed, words)
            return Effect(fate, Verdict(row.status, whose, verdicts.required(row)), words[0])
        if own:
            row = row or deciding(own)
            return Effect(fate, Verdict(row.status, words, verdicts.required(row)))
        if fate.what == DOWN and self.id in SITE_LOSSES:
            down = [name for name in names if self._fates[cluster, name].what == DOWN]
            if len(down) < len(names):
                count = sum(self._machines[cluster, name] for name in down)
                words = texts("fate.some-down", self._language, count=count)
            return Effect(fate, verdicts.exempt(words))
        is_unbounded = recovers(fate) and not is_elsewhere(fate) and inf in (fate.outage or ())
        is_bad = fate.what in (DOWN, CUT_OFF) or is_unbounded
        return Effect(fate, Verdict(LOST if is_bad else PLAIN, words))

    def _rows(self, workloads: Iterable[str]) -> list[Row]:
        rows = (row for row in self._verdicts.rows(workloads) if is_about(row, self.failure))
        return [*filter(None, map(self._for_building, rows))]

    def _for_building(self, row: Row) -> Row | None:
        """A miss after the loss of the whole site holds for a building only by its own figure."""
        if self.id not in _LOST_LOCATION or row.one_location or row.status not in MISSED:
            return row
        keys = ((cluster, row.workload) for cluster in self.failures)
        fates = [self._fates[key] for key in keys if key in self._fates]
        spans = [fate.loss if row.measure is Measure.RPO else fate.outage for fate in fates]
        if any(fate.what != UNAFFECTED and not it for fate, it in zip(fates, spans, strict=True)):
            return row
        achieved = max(filter(None, spans), key=lambda span: span[1], default=(0, 0))
        if achieved[1] < inf and (row.required is None or achieved[1] <= row.required):
            return None
        return replace(row, achieved=achieved)

    def _fate_words(self, fate: Fate) -> Texts:
        language = self._language
        if self.is_planned and fate.what in (UNAFFECTED, DOWN):
            return texts(f"fate.{fate.what}.planned", language)
        if self.id in ("isolation", "site") and fate.what == DOWN:
            return texts(f"fate.down.{self.id}", language)
        if not recovers(fate):
            return texts(f"fate.{fate.what}", language)
        if fate.outage is None or fate.outage[1] == inf:
            if not starts(fate):
                return texts("fate.uncertain", language)
            if fate.from_image == "restore-backup":
                return texts("fate.from-backup.untimed", language)
            return texts("verdict.unbounded" if is_elsewhere(fate) else "fate.uncertain", language)
        key = "from-backup" if fate.from_image == "restore-backup" else fate.what
        times = span_text(fate.outage, language), time_text(fate.outage[1], language)
        if fate.waits_for and fate.what == SWITCHES:
            blueprint = self._assessment.blueprint
            name = system_name(
                blueprint, map(blueprint.workloads.__getitem__, fate.waits_for), language
            )
            waits = (texts("fate.waits", language, name=name, time=time) for time in times)
            return (*(form for forms in zip(*waits, strict=True) for form in forms), times[1])
        return (*(text(f"fate.{key}", language, time=time) for time in times), times[1])

    def votes(self, cluster: str) -> Texts:
        """How the votes of a cluster stand; empty where they do not matter."""
        votes = self.failures[cluster].votes if cluster in self.failures else None
        if votes is None:
            return ()
        words = texts(
            f"votes.{votes.survived}", self._language, left=votes.fewest, before=votes.before
        )
        own = self._assessment.blueprint.clusters[cluster]
        if self.id != "line" or votes.survived != YES:
            return words
        names = building_names(self._assessment.blueprint.sites[own.site], self._language)
        name = names["asynchronous" in own.storage.replication]
        return (*texts("votes.of", self._language, name=name, votes=words[0]), *words)

    def shortage(self, cluster: str) -> Texts:
        """What the hosts of a cluster lack to start the machines that come to them."""
        site = self._assessment.blueprint.clusters[cluster].site
        for failure in self.failures.values():
            if failure.room and failure.room.memory.best == "no":
                is_here = (
                    failure.cluster == cluster
                    if failure.room_at == failure.site
                    else (failure.room_at in (site, cluster))
                )
                if is_here:
                    memory = failure.room.memory
                    figures = {"needed": memory.needed[0], "offered": memory.offered}
                    return texts("short.memory", self._language, **figures)
        return ()

    def title(self) -> Texts:
        """What fails, and what follows at worst."""
        language, failure = self._language, self.failure
        what = [failure_text(failure, language)]
        if self.id == "site":
            what = [text("if.named-site", language, site=failure.site), text("if.site", language)]
        elif self.id in SITE_LOSSES:
            names = building_names(self._assessment.blueprint.sites[failure.site], language)
            what.insert(0, text("if.named-site", language, site=names[_LOST_LOCATION[self.id]]))
        elif len(self._assessment.blueprint.clusters) > 1:
            place = cluster_name(self._assessment.blueprint, failure.cluster, language)
            place = failure.site if self.id in _WHOLE_SITE else place
            what.insert(0, text("failure.at", language, what=what[0], place=place))
        effects = self.summary()
        rows = self.rows
        if (status := worst(row.status for row in rows)) in MISSED:
            key = "effect.missed" if status is Status.NOT_MET else "effect.at-risk"
            key += ".rpo" * all(it.measure is Measure.RPO for it in rows if it.status in MISSED)
            missed = [row for row in rows if row.status is status]
            names = systems_of(self._assessment.blueprint, missed, language)
            named = (
                text(f"{key}.named", language, effect=effect, name=name)
                for effect in effects
                for name in dict.fromkeys((names[0], names[-1]))
            )
            effects = (*named, *(text(key, language, effect=effect) for effect in effects))
        titles = (
            text("failure", language, what=cause, effect=effect)
            for effect in effects
            for cause in what
        )
        return (*titles, what[-1])

    def summary(self) -> Texts:
        """What returns, where and how fast; then what stays down."""
        language, fates = self._language, self._fates
        down = [key for key, fate in fates.items() if fate.what == DOWN]
        others = [key for key, fate in fates.items() if fate.what != DOWN]
        workloads = self._assessment.blueprint.workloads
        only_peers = all(workloads[name].product == CONTROLLER for _, name in others)
        if down and only_peers and not self._rows(name for _, name in others) and self.id == "site":
            others = []  # that the directory lives on elsewhere is no recovery of this site
        elif self.id == "site":
            blueprint = self._assessment.blueprint
            own = [key for key in others if not has_peers_elsewhere(blueprint, workloads[key[1]])]
            added = {(vm.cluster, vm.workload) for vm in blueprint.added_controllers}
            others = [key for key in own if key not in added] or others
        count = self._count(down)
        if down and not others:
            machines = text("machines", language, count=count)
            effects = texts(_DOWN.get(self.id, "effect.down"), language, machines=machines)
        else:
            effects = self._recovery(others, counted=bool(down))
        if down and others:
            names, keys = [name for _, name in down], ["exception.down"]
            if self.id in SITE_LOSSES and not self._rows(names):
                exempt = is_exempt(self._assessment.blueprint, names)
                keys = ["exception.exempt", "exception"][not exempt :]
            effects = tuple(
                text(key, language, claim=effect, count=count) for key in keys for effect in effects
            )
        if more := machines_elsewhere(self._assessment, self.failure.site, self.id):
            forms = (texts("exception.elsewhere", language, claim=it, count=more) for it in effects)
            effects = tuple(chain(*forms))
        if self._interrupts_copies:
            effects = tuple(text("exception.copies", language, claim=it) for it in effects)
        if any(failure.goes_on == "depends" for failure in self.failures.values()):
            return tuple(text("effect.depends", language, effect=effect) for effect in effects)
        return effects

    def _count(self, keys: Iterable[tuple[str, str]]) -> int:
        return sum(self._machines[key] for key in keys)

    def _recovery(self, keys: list[tuple[str, str]], *, counted: bool) -> Texts:
        language = self._language
        fates = {self._fates[key] for key in keys}
        fate = max(fates, key=_severity, default=Fate(UNAFFECTED, ()))
        if fate.what == UNAFFECTED and counted:
            return texts("effect.some-run", language, count=self._count(keys))
        if not recovers(fate):
            return texts(f"effect.{fate.what}", language)
        if not all(starts(fate) for fate in fates if recovers(fate)):
            short = any(it.room and it.room.memory.best == "no" for it in self.failures.values())
            return texts("effect.no-room" if short else "effect.unbounded", language)
        slowest = max((fate.outage[1] for fate in fates if fate.outage), default=inf)
        if all(map(is_elsewhere, fates)):
            effects = self._returns(keys)
        elif slowest == inf:
            return texts("effect.unbounded", language)
        else:
            key = "effect.by-hand" if fate.what in (OWN_COPY, BY_HAND) else "effect.back"
            key = "effect.some-back" if counted else key
            machines = text("returning", language, count=self._count(keys))
            effects = [text(key, language, machines=machines, time=time_text(slowest, language))]
        # a backup loses far more than the copies beside it, so each has its own figure
        mixed = len({it.from_image == "restore-backup" for it in fates}) > 1
        losing = [
            key
            for key, own in self._fates.items()
            if own.what != DOWN and not (mixed and own.from_image == "restore-backup")
        ]
        if lost := self._loss(losing, named=not is_elsewhere(fate)):
            if mixed:
                restored = (it.loss for it in fates if it.from_image == "restore-backup")
                most = max(loss[1] if loss else inf for loss in restored)
                key = "effect.and-backup" + ".untimed" * (most == inf)
                lost = text(key, language, loss=lost, time=time_text(most, language))
            effects.insert(0, effects[0] + text("comma", language) + lost)
        return tuple(effects)

    def _returns(self, keys: list[tuple[str, str]]) -> list[str]:
        """Where the machines return and how fast: each place by itself, then all together."""
        language, blueprint = self._language, self._assessment.blueprint
        places: dict[str, list[tuple[str, str]]] = {}
        for key in keys:
            place = targets(blueprint, [blueprint.workloads[key[1]]], language)[0]
            places.setdefault(place, []).append(key)
        (place, most), *others = sorted(places.items(), key=lambda it: -self._count(it[1]))

        def forms(own: list[tuple[str, str]], target: str) -> Texts:
            outages = filter(None, (self._fates[key].outage for key in own))
            slowest = max((outage[1] for outage in outages), default=inf)
            returning = returning_key(blueprint.workloads[name] for _, name in own)
            machines = text(returning, language, count=self._count(own))
            key, time = "effect.returns" if slowest < inf else "effect.untimed", slowest
            return texts(
                key, language, machines=machines, target=target, time=time_text(time, language)
            )

        also = [
            text("effect.also", language, count=self._count(own), target=target)
            for target, own in others
        ]
        each = (text("comma", language).join((form, *also)) for form in forms(most, place))
        return [*each, *forms(keys, text("target.elsewhere", language))]

    def _loss(self, keys: list[tuple[str, str]], *, named: bool) -> str:
        """The data lost at worst, perhaps with whose it is; empty where that is not known."""
        blueprint, fates = self._assessment.blueprint, {key[1]: self._fates[key] for key in keys}
        losses = {name: fate.loss[1] for name, fate in fates.items() if fate.loss}
        most = max(losses.values(), default=inf)
        if most == inf or (not most and any(it.stateless_image for it in fates.values())):
            return ""
        if not most:
            return text("effect.no-loss", self._language)
        return loss_text(blueprint, losses, "effect.loss", self._language, named=named)

    def acts(self) -> Texts:
        """What somebody has to do."""
        if self.is_planned:
            return texts("legend.planned", self._language)
        acting = next(
            (failure for failure in (self.failure, *self.failures.values()) if failure.acts), None
        )
        if acting is None and self._interrupts_copies:
            acting = replace(self.failure, acts=("restore-line",))
        if acting is None:
            return texts("legend.nobody", self._language)
        return texts("legend.acts", self._language, acts=acts_text(acting, self._language))


def _severity(fate: Fate) -> tuple[object, ...]:
    return FATES.index(fate.what), fate.outage or (0, 0), fate.workloads
