"""The fixes of a refusal or a miss. Each is offered only if a trial shows that it works.

A refusal has no figure to raise, and removing one obstacle may uncover the next. So a way begins
with one change, and each trial adds what is still missing: a newer guest OS may need a newer host
release. A way that does not work after three trials is dropped. Two more may add room, so that a
shortage does not decide the method.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice

from knowledge.advice import Advice, DecisionTaken
from knowledge.briefing.emphasis.options import objection_left_after_fix
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.findings import firm_warnings
from knowledge.estate.assessment.model import Check, Status
from knowledge.estate.assessment.row_keys import requirement_at_any_site
from knowledge.estate.assessment.row_traits import is_shortage
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.applying.advice_after import advice_after_candidate
from knowledge.fixes.candidates.cluster_blockers import (
    changes_unblocking_cluster,
    replacement_controllers,
)
from knowledge.fixes.candidates.platforms import (
    OLDER_RECOVERY_HOSTS,
    change_upgrading_recovery_hosts,
)
from knowledge.fixes.candidates.second_paths import changes_for_lack_of_ports
from knowledge.fixes.for_check.cure_trials import allowed_candidate_changes, is_sound_for_directory
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.fixes.for_problem.achievable_limits import with_achievable_limit
from knowledge.fixes.for_problem.dag_members import with_one_local_dag_member
from knowledge.fixes.for_problem.guest_clusters import without_second_nodes
from knowledge.fixes.for_problem.joined_cures import max_groups_searched, row_groups_to_cure
from knowledge.fixes.for_problem.mending import changes_mending_storage
from knowledge.fixes.for_problem.refusals import root_cause_obstacles, search_fix
from knowledge.fixes.for_problem.releases import on_supported_releases
from knowledge.fixes.model import DesignProblem, Fix, Refused, UntriedFix
from knowledge.reasoning.explain.obstacles import Obstacle, obstacles_to_design
from knowledge.search.change_builders import Changes, link_change, site_change
from knowledge.search.changes import Edit, Point, changes_at_site, places_in_design
from knowledge.search.declared_changes import declared_changes, is_stated
from knowledge.search.effort import ROOM
from knowledge.search.proposals.answers.outside_cluster import prefers_witness_server
from knowledge.search.trials import (
    MISSED,
    advice_after,
    worse_than,
)
from knowledge.search.weakening import sites_narrowed_to_building_loss
from knowledge.tables.choices import fixes_by_finding

_MAX_LIFTS, _MAX_STEPS, _MAX_STEPS_FOR_ROOM = 2, 3, 2
"""The most further ways to make one option possible, and trials that complete a way."""
LACK_OF_PORTS = ("too-few-adapters", "one-adapter-alone")
_OTHER_DOMAIN = ("needs-one-domain", "needs-domain-independent-group")
_Edits = tuple[Edit, ...]


def candidates_against_obstacles(advice: Advice, fault: DesignProblem) -> list[UntriedFix]:
    """Return the first changes that may remove the obstacles or the findings of a decision.

    They are searched for the subject that the design lists first.
    """
    obstacles = _obstacles_of(advice, fault, root_cause_obstacles(advice))
    places = places_in_design(advice.design)
    obstacles.sort(key=lambda obstacle: places.get((obstacle.subject, obstacle.name), 0))
    first_changes = chain(
        _unblocked_clusters(advice, fault),
        _candidates(advice, obstacles[0], obstacles) if obstacles else (),
        _declared_ways(advice, fault),
        _second_standalone_hosts(advice, fault),
        _changes_for_enough_ports(
            advice, (row for group in fault.row_groups for row in group.rows)
        ),
        _copies_that_cross_domains(fault),
        _recovery_sites_made_alike(advice, fault),
        _asynchronous_mirrors(advice, fault),
    )
    return [UntriedFix(changes=edits) for edits in dict.fromkeys(first_changes) if edits]


def _single_hosts_to_leave(advice: Advice, fault: DesignProblem) -> list[str]:
    """Return the sites of one host at which the systems of a decision have nowhere else to run."""
    clusters = blueprint_of(advice).clusters
    stuck = (
        clusters[row.cluster]
        for row in assessment_of(advice).rows
        if row.status in MISSED and row.event in (Event.HOST, Event.MAINTENANCE)
        if row.workload in fault.workloads
    )
    return sorted({cluster.site for cluster in stuck if cluster.hosts == 1})


def _unblocked_clusters(advice: Advice, fault: DesignProblem) -> Iterator[_Edits]:
    """Yield a second host, together with the removal of what would keep the two from clustering."""
    blueprint, changes = blueprint_of(advice), Changes()
    for site in _single_hosts_to_leave(advice, fault):
        if unblocking := changes_unblocking_cluster(blueprint, blueprint.clusters_at(site)[0]):
            changes |= unblocking | dict(changes_at_site(site, {"host_count": 2}))
    yield tuple(changes.items())


def _second_standalone_hosts(advice: Advice, fault: DesignProblem) -> Iterator[_Edits]:
    """Yield a second host without a cluster, unless the search for cures has had its turn."""
    sites = _single_hosts_to_leave(advice, fault)
    groups = row_groups_to_cure(advice, fault)[: max_groups_searched(advice)] if sites else []
    if not any(cure_for_row(advice, rows[0]) for rows in groups):
        yield tuple(
            change
            for site in sites
            for change in changes_at_site(site, {"host_count": 2, "wishes.platform": "standalone"})
        )


def _asynchronous_mirrors(advice: Advice, fault: DesignProblem) -> Iterator[_Edits]:
    """Yield asynchronous replication for locations that are specified to be far apart."""
    yield tuple(
        (Point("site", (site,), "places.replication"), f"{method}-asynchronous")
        for site in fault.sites
        for cluster in blueprint_of(advice).clusters_at(site)[:1]
        if cluster.round_trip == "more" and not cluster.storage.is_replicated_asynchronously
        if (method := cluster.storage.replication_method) in ("array", "storage-replica")
    )


def _copies_that_cross_domains(fault: DesignProblem) -> Iterator[_Edits]:
    """Yield the kinds of copy that need no common domain, for members that would need one."""
    names = sorted({row.workload for row in fault.rows_to_cure if row.reason in _OTHER_DOMAIN})
    for kind in ("hyper-v-replica", "log-shipping"):
        yield tuple((Point("workload", (name,), "wishes.second_copy"), kind) for name in names)


def _recovery_sites_made_alike(advice: Advice, fault: DesignProblem) -> Iterator[_Edits]:
    """Yield the main site's domain or release for each recovery site whose own is the fault."""
    blueprint, changes = blueprint_of(advice), Changes()
    for row in fault.rows_to_cure:
        workload = blueprint.workloads.get(row.workload)
        if not (
            workload and workload.copy and (link := blueprint.link_used_by_copy(workload.copy))
        ):
            continue
        if row.reason in _OTHER_DOMAIN:
            changes |= link_change(link, "trust", "same-domain")
            for name in (workload.cluster, workload.copy.target):
                cluster = blueprint.clusters[name]
                if blueprint.sites[cluster.site].workgroup_hosts:
                    changes |= site_change(cluster, "host_trust", "same-domain")
        elif row.reason == OLDER_RECOVERY_HOSTS:
            changes |= change_upgrading_recovery_hosts(blueprint, workload)
    yield tuple(changes.items())


def _changes_for_enough_ports(advice: Advice, rows: Iterable[Check]) -> Iterator[_Edits]:
    """Yield the changes that fit the cable plan to the hosts that have too few ports for it."""
    blueprint, needed = blueprint_of(advice), dict[str, int]()
    for row in rows:
        if row.reason in LACK_OF_PORTS:
            cluster = blueprint.clusters[row.cluster]
            ports = len(cluster.host.ports)
            if cluster.undescribed_networks:
                ports = blueprint.sites[cluster.site].adapters[0]
            needed[cluster.site] = max(ports, needed.get(cluster.site, 0))
    yield tuple(
        edit
        for site, ports in needed.items()
        for edit in changes_for_lack_of_ports(advice, site, ports)
    )


def works_as_it_is(advice: Advice, fault: DesignProblem, way: UntriedFix) -> bool:
    """Return whether a way settles a decision, on supported releases and with no row worse."""
    if on_supported_releases(advice, fault, way.changes) != way.changes:
        return False
    return _is_sound(advice, fault, advice_after_candidate(advice, way))


def settles_as_it_is(fault: DesignProblem, fix: Fix) -> bool:
    """Return the same as ``works_as_it_is``, for a fix that was tried already."""
    changes = fix.changes_besides_cures
    is_supported = on_supported_releases(fix.before, fault, changes) == changes
    return is_supported and _is_sound(fix.before, fault, fix.after)


def _is_sound(advice: Advice, fault: DesignProblem, trial: Advice) -> bool:
    return not (_has_fault_left(advice, fault, trial) or _copies_controllers(advice, fault, trial))


def _has_fault_left(advice: Advice, fault: DesignProblem, trial: Advice) -> bool:
    left = _obstacles_of(advice, fault, root_cause_obstacles(trial))
    return bool(left or _missed_or_worse_row(advice, fault, trial))


def _copies_controllers(advice: Advice, fault: DesignProblem, trial: Advice) -> bool:
    rows = (row for group in fault.row_groups for row in group.rows)
    return not all(is_sound_for_directory(advice, row, trial) for row in rows)


def _names_in(fault: DesignProblem, subject: str) -> tuple[str, ...]:
    return fault.workloads if subject == "workload" else fault.sites


def _obstacles_of(
    advice: Advice, fault: DesignProblem, obstacles: Iterable[Obstacle]
) -> list[Obstacle]:
    """Return the obstacles that a decision is about, and those that the design did not have."""
    known = set(obstacles_to_design(advice))
    return [
        obstacle for obstacle in obstacles if fault.has_to_remove(obstacle) or obstacle not in known
    ]


def completed_candidate(advice: Advice, fault: DesignProblem, way: UntriedFix) -> UntriedFix | None:
    """Return a way with the further changes that it needs; None if it does not work."""
    # A proposal takes many results, so only a way that works without one gets it. The exception is
    # a change of platform, and a shorter link may allow one.
    changes_link = any(point.entity == "link" for point, _ in way.changes)
    changes_platform = changes_link or fault.sites or _single_hosts_to_leave(advice, fault)
    steps = 0
    for _ in range(_MAX_STEPS + _MAX_STEPS_FOR_ROOM):
        edits = with_one_local_dag_member(advice, without_second_nodes(advice, way.changes))
        way = replace(way, changes=on_supported_releases(advice, fault, edits))
        trial = None if changes_platform else advice_after(advice, way.changes)
        if trial is None or not _has_fault_left(advice, fault, trial):
            trial = advice_after_candidate(advice, way)
        further: Iterable[_Edits]
        if left := _obstacles_of(advice, fault, root_cause_obstacles(trial)):
            # Searching again for an obstacle that the way itself has raised would take too long.
            searched = advice if left[0] in obstacles_to_design(advice) else trial
            further = _candidates(searched, left[0], left, search=searched is advice)
        elif row := _missed_or_worse_row(advice, fault, trial):
            cures = (tuple(more.items()) for more in allowed_candidate_changes(trial, row))
            further = chain(_changes_for_enough_ports(trial, [row]), cures)
        elif _copies_controllers(advice, fault, trial):
            break
        else:
            narrowed = sites_narrowed_to_building_loss(assessment_of(advice), assessment_of(trial))
            return replace(way, narrowed_sites=narrowed)
        more = _first_that_can_follow(way, further)
        steps += any(point.question not in ROOM for point, _ in more)
        if not more or steps == _MAX_STEPS:
            break
        way = replace(way, changes=(*way.changes, *more))
    return None


def _first_that_can_follow(way: UntriedFix, further: Iterable[_Edits]) -> _Edits:
    """A newer guest OS may need a still newer host release, and a further VM still more room."""
    may_grow = ("host_release", "instances", *ROOM)
    fixed = {point for point, _ in way.changes if point.question not in may_grow}
    return next((edits for edits in further if edits and fixed.isdisjoint(dict(edits))), ())


def _missed_or_worse_row(advice: Advice, fault: DesignProblem, trial: Advice) -> Check | None:
    is_worse = worse_than(assessment_of(advice).rows, requirement_at_any_site)
    to_cure = {row.key for row in fault.rows_to_cure}
    missed = (row for row in assessment_of(trial).rows if row.status in MISSED)
    lifted = set(obstacles_to_design(advice)).difference(obstacles_to_design(trial))
    refused = {
        obstacle.name
        for obstacle in lifted
        if obstacle.subject == "workload" and not fault.is_about(obstacle)
    }

    # A cluster that lacks its witness may stop altogether, which hides its lack of room.
    is_about_cluster = isinstance(fault, Refused) and (
        fault.is_about_platform or "witness" in dict(fault.obstacles)
    )

    def counts(row: Check) -> bool:
        if is_about_cluster and is_shortage(row):
            return False  # the size of the hosts has its own step, and decides no architecture
        # A system that could not be built at all is no worse off for being at risk.
        is_excused = row.status is Status.AT_RISK and row.workload in refused
        return row.key in to_cure or (is_worse(row) and not is_excused)

    return next(filter(counts, missed), None)


def _declared_ways(advice: Advice, fault: DesignProblem) -> Iterator[_Edits]:
    """Yield the table's fix of each finding that a decision settles."""
    for finding in sorted(fault.findings & fixes_by_finding().keys()):
        yield tuple(
            edit
            for noted in firm_warnings(advice)
            if noted.id == finding and noted.name in _names_in(fault, noted.subject)
            for edit in _declared_way(advice, finding, noted.subject, noted.name)
        )


def _declared_way(advice: Advice, finding: str, subject: str, name: str) -> Iterator[Edit]:
    sites, workloads = ([name], []) if subject == "site" else ([], [name])
    answers = fixes_by_finding().get(finding, {})
    return declared_changes(advice, answers, sites=sites, workloads=workloads)


def _candidates(
    advice: Advice, obstacle: Obstacle, among: Iterable[Obstacle], *, search: bool = True
) -> Iterator[_Edits]:
    """Yield changes that may remove an obstacle, for all sites or workloads that have it."""
    decisions = {decision.id: decision for decision in advice.decisions}
    names = [
        other_obstacle.name
        for other_obstacle in among
        if (other_obstacle.subject, other_obstacle.option) == (obstacle.subject, obstacle.option)
    ]
    if (refused := decisions.get(obstacle.decision)) is None:
        ways = (_declared_way(advice, obstacle.option, obstacle.subject, name) for name in names)
        yield tuple(dict(chain.from_iterable(ways)).items())
        return
    blueprint = blueprint_of(advice)
    if search and refused.topic in ("platform", "host_storage"):
        yield tuple(
            edit for site in names for edit in changes_mending_storage(advice, site).items()
        )
    for edits in _changes_for_option(advice, refused, obstacle) if search else ():
        for_all = {}
        for point, value in edits:
            if (point.entity, point.label) == (refused.subject, refused.name):
                for_all.update({replace(point, names=(name,)): value for name in names})
            else:
                for_all[point] = value
        yield (*for_all.items(), *replacement_controllers(blueprint, for_all).items())


def _changes_for_option(
    advice: Advice, refused: DecisionTaken, obstacle: Obstacle
) -> Iterator[_Edits]:
    """Yield the changes that make a refused option possible, or that take another one."""

    def answer(question: str, value: str) -> _Edits:
        return ((Point(refused.subject, (refused.name,), question), value),)

    if (refused.topic, refused.outcome) == ("witness", "none"):
        # Otherwise the search would buy a host, so that the cluster can do without a witness.
        yield answer("witness.share", "outside") + answer("wishes.witness", "file-share")
        is_workgroup = blueprint_of(advice).sites[refused.name].workgroup_hosts
        if is_workgroup or not prefers_witness_server(advice.design.site(refused.name)):
            yield answer("witness.share", "device") + answer("wishes.witness", "usb-share")
    instead: _Edits = ()
    if obstacle.kind == "wished":
        wish = Point(refused.subject, (refused.name,), str(DECISIONS[refused.topic].wish))
        can_be_asked = (
            refused.chosen != obstacle.option and refused.chosen in wish.question_definition.words
        )
        # As a preference, the product's own copy would become a reason to keep its deployment.
        can_be_asked &= (refused.topic, refused.chosen) != ("second_copy", "application")
        instead = ((wish, refused.chosen if can_be_asked else "none"),)
    sought, found = search_fix(advice, refused, obstacle.option)
    lifts = (with_achievable_limit(advice, lift).changes for lift in found.lifts)
    if instead and objection_left_after_fix(advice, refused, sought, found):
        yield instead
    else:
        yield from islice(lifts, 1)
    if obstacle.option == "guest-cluster":  # no search reverses a stated "no"
        storage = Point("workload", (refused.name,), "wishes.guest_storage")
        preferred = [(storage, "iscsi")] if is_stated(advice, storage) else []
        yield *answer("guest_storage.iscsi", "yes"), *preferred
    yield instead
    yield from islice(lifts, _MAX_LIFTS)
    if obstacle.kind == "stated":
        yield answer("deployment", "standalone")
