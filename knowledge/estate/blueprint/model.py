"""The blueprint: what will be built, as immutable values without wording.

A figure is None where nobody has stated it. Memory and disks are in GB of 2**30 bytes.
"""

from __future__ import annotations

from collections.abc import Mapping, Set
from dataclasses import dataclass, field
from functools import cached_property

from facts.design import Entity
from facts.products import CONTROLLER as CONTROLLER
from facts.tiers import QUESTION as TIER
from facts.twin_names import name_without_site_suffix
from knowledge.estate.blueprint.answer_key import AnswerKey as AnswerKey
from knowledge.estate.blueprint.choices import Choice
from knowledge.estate.blueprint.kinds import Event as Event
from knowledge.estate.blueprint.kinds import Location as Location
from knowledge.estate.blueprint.kinds import Origin as Origin
from knowledge.estate.blueprint.kinds import Role as Role
from knowledge.estate.blueprint.paid_updates import PaidUpdates
from knowledge.estate.blueprint.parts import ALTERNATE, Part, PartKind, PartLocation, place_of_site
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.estate.blueprint.platform import Cluster as Cluster
from knowledge.estate.blueprint.platform import Host as Host
from knowledge.estate.blueprint.platform import Site as Site
from knowledge.estate.blueprint.platform import Storage as Storage
from knowledge.estate.blueprint.platform import WanLink as WanLink
from knowledge.estate.blueprint.platform import Witness as Witness
from knowledge.estate.blueprint.purchase_terms import PurchaseTerms
from knowledge.estate.blueprint.size import Size as Size
from knowledge.estate.blueprint.statements import Statements
from knowledge.estate.blueprint.workload import BlueprintVm as BlueprintVm
from knowledge.estate.blueprint.workload import Copy as Copy
from knowledge.estate.blueprint.workload import ExtendedCopy as ExtendedCopy
from knowledge.estate.blueprint.workload import GuestGroup as GuestGroup
from knowledge.estate.blueprint.workload import OffsiteCopy as OffsiteCopy
from knowledge.estate.blueprint.workload import Requirement as Requirement
from knowledge.estate.blueprint.workload import Workload as Workload
from knowledge.reasoning.explain.grounds import Ground
from knowledge.reasoning.explain.obstacles import Obstacle
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.tables.warnings import Effect

CHANGE_RATE = "second_copy.changed_gb"
DAILY_CHANGE = "daily_change_percent"
BUILDING_NAMES = ("places.first_name", "places.second_name")
HYPER_V_REPLICA = "hyper-v-replica"
UNLISTED = "unlisted"
"""The guest system of a machine that the import found on no list of supported guests."""
NOT_WINDOWS_SERVER = ("linux", "other", UNLISTED)


@dataclass(frozen=True, slots=True)
class Dependency:
    """What a workload needs: its ``directory``, its ``database`` or another ``workload``.

    Any of the providers of a directory will do. Several providers of a database mean that nobody
    has said which one it is. If it ``holds_data``, the workload loses what the provider loses.
    """

    kind: str
    providers: tuple[str, ...]
    origin: Origin
    holds_data: bool = False


@dataclass(frozen=True, slots=True)
class Denial:
    """A finding on a ``site`` or ``workload`` that rules out support or a recovery.

    The finding is not certain while answers are ``missing``. It may concern only one ``cluster`` of
    its site.
    """

    effect: Effect
    subject: str
    name: str
    records: tuple[str, ...]
    missing: tuple[AnswerKey, ...]
    cluster: str = ""
    decision: str = ""
    """The decision whose option the finding is about."""

    @property
    def is_certain_to_lose_all_data(self) -> bool:
        """Whether the recovery is certain to come back without the data."""
        return self.effect.loses_data and self.effect.status == "not-met" and not self.missing


@dataclass(frozen=True)
class Blueprint:
    """Everything that will exist. Main sites come first, and providers before their dependants.

    ``directories`` names for each site the running controller workloads of its domain.
    ``obstacles`` is what the rules refuse; ``unknown`` are answers that may still change a choice.

    ``bad_dependencies`` are ignored entries of ``depends_on``, as (workload, fault, names).
    ``plan_faults`` are answers that contradict the clusters, as (site, workload, fault, text).
    ``guests_out_of_support`` names workloads.

    ``unconnected`` are the pairs of sites between which the design states that there is no link.
    ``line_speeds`` are the stated Mbps between sites, also where no copy needs a ``WanLink``.
    """

    sites: Mapping[str, Site]
    links: Mapping[frozenset[str], WanLink]
    clusters: Mapping[str, Cluster]
    workloads: Mapping[str, Workload]
    dependencies: Mapping[str, tuple[Dependency, ...]]
    directories: Mapping[str, tuple[str, ...]]
    obstacles: tuple[Obstacle, ...]
    unfollowed: tuple[RequestedOption, ...]
    unknown: tuple[AnswerKey, ...]
    bad_dependencies: tuple[tuple[str, str, str], ...]
    terms: PurchaseTerms = field(default_factory=PurchaseTerms)
    plan_faults: tuple[tuple[str, str, str, str], ...] = ()
    discouraged_wishes: tuple[RequestedOption, ...] = ()
    guests_out_of_support: frozenset[str] = frozenset()
    denials: tuple[Denial, ...] = ()
    unconnected: frozenset[frozenset[str]] = frozenset()
    choices: Mapping[tuple[str, str], Choice] = field(default_factory=dict)
    added_controllers: tuple[BlueprintVm, ...] = ()
    """Domain controllers for sites that have none, each modelled on a workload of its domain."""
    infrastructure: tuple[Part, ...] = ()
    """Everything that the estate relies on besides hosts and machines."""
    entities: Mapping[str, Entity] = field(default_factory=dict, compare=False, repr=False)
    """Each workload as the design states it, for its names and what it waives."""
    line_speeds: Mapping[frozenset[str], int] = field(default_factory=dict, compare=False)
    planned: Mapping[AnswerKey, PlannedChange] = field(default_factory=dict)
    """The facts that have to change first; the rest of the blueprint assumes they have."""
    grounds: Mapping[tuple[str, str], Ground] = field(default_factory=dict)
    """Why each site or workload with obstacles is refused, by its name and cluster."""
    grounds_of_wishes: Mapping[RequestedOption, Ground] = field(default_factory=dict)
    """What speaks against each wish that is not followed, or is built although discouraged."""
    statements: Statements = field(default_factory=Statements)
    grounds_of_workloads: Mapping[tuple[str, str], Ground] = field(default_factory=dict)
    """The workloads' ``grounds``, in which a site of the same name would hide them."""
    signed_link_mbps: Mapping[str, int] = field(default_factory=dict, compare=False)
    """The bandwidth that the last signed version orders at each site."""
    signed_switch_ports: Mapping[str, Mapping[str, int]] = field(
        default_factory=dict, compare=False
    )
    """The Ethernet ports by site and speed of a signed order that counts none for devices."""
    our_discouraged_wishes: tuple[RequestedOption, ...] = field(default=(), compare=False)
    """Those of ``discouraged_wishes`` that we proposed or recommended."""
    present_discouraged_wishes: tuple[RequestedOption, ...] = field(default=(), compare=False)
    """Those that describe an existing site as it is today, so that nobody need have asked."""
    dedicated_networks_assessed_as_shared: tuple[RequestedOption, ...] = field(
        default=(), compare=False
    )
    """Those of ``unfollowed`` that describe the networks of an existing site, and are no wishes."""
    test_directories: Mapping[str, Mapping[str, tuple[str, ...]]] = field(default_factory=dict)
    """For each test system, the ``directories`` with the test controllers among them."""
    named_links: frozenset[frozenset[str]] = field(default=frozenset(), compare=False)
    """The pairs of sites that the design lists as a link, with or without any answer."""
    added_workloads: Mapping[str, Workload] = field(default_factory=dict, compare=False)
    """A workload for each added controller whose domain has none listed. Nothing judges these."""
    paid_updates: tuple[PaidUpdates, ...] = ()

    @cached_property
    def vm_owners(self) -> Mapping[str, Workload]:
        """The workloads of all machines on the hosts, the ``added_workloads`` among them."""
        return {**self.workloads, **self.added_workloads}

    def has_unlisted_controller(self, site: str) -> bool:
        """Return whether a site has a domain controller of no workload that the design lists."""
        added = (workload.site for workload in self.added_workloads.values())
        return self.sites[site].outside_controller or site in added

    def directories_for(self, workload: str) -> Mapping[str, tuple[str, ...]]:
        """Return the controller workloads of each site on which a workload may rely."""
        return self.test_directories.get(workload, self.directories)

    def directory_of(self, workload: Workload) -> tuple[str, ...]:
        """Return the controller workloads that serve a workload at its own site."""
        return self.directories_for(workload.name)[workload.site]

    def ground_of(self, subject: str, name: str, cluster: str) -> Ground:
        """Return why a ``site`` or ``workload`` is refused."""
        return (self.grounds_of_workloads if subject == "workload" else self.grounds)[name, cluster]

    def is_running_cluster_refused(self, site: str) -> bool:
        """Return whether standalone hosts only stand in for a site's cluster in operation."""
        ground, cluster = self.grounds.get((site, "")), self.clusters_at(site)[0]
        if ground is None or cluster.clustered or cluster.is_specified_as_new or cluster.hosts == 1:
            return False
        return (ground.topic, ground.option) == ("platform", "host-cluster")

    def parts_used_by_site(self, site: str) -> tuple[Part, ...]:
        """Return the parts that a site uses and pays for, wherever they are located."""
        return self._parts_by_site.get(site, ())

    def places_linked_to(self, place: PartLocation) -> Set[PartLocation]:
        """Return the places that have a link to the given place."""
        return self._linked_places.get(place, frozenset())

    def witness_of(self, owner: Cluster | Workload, site: str = "") -> Part | None:
        """Return the witness of a cluster or guest group; None if there is none within reach.

        A witness outside the design's sites counts only if ``site`` has a link to it. ``site``
        defaults to the owner's site. A witness on the hosts is a machine and not a part.
        """
        witness = self._witnesses_by_owner.get((isinstance(owner, Cluster), owner.name))
        if witness is None or witness.place.site:
            return witness
        return (
            witness
            if witness.place in self.places_linked_to(place_of_site(site or owner.site))
            else None
        )

    def replication_hops(self, workload: Workload) -> tuple[tuple[str, str], ...]:
        """Return the (source, target) sites of each hop of a workload's copies, in order."""
        second = self.clusters[workload.copy.target].site if workload.copy else workload.site
        third = workload.extension.site if workload.extension else ""
        hops = ((workload.site, second), (second, third or second))
        return tuple((source, target) for source, target in hops if source != target)

    def relevant_unknown_answers(self, workload: str, sites: Set[str]) -> tuple[AnswerKey, ...]:
        """Return the unknown answers that may settle an open choice for a workload, in order.

        These are the unknown answers of the workload and the sites. If there are none, return all
        unknown answers.
        """
        owners = [("workload", workload), *(("site", site) for site in sites)]
        indices = sorted(
            index
            for owner in owners
            for index in self._unknown_answer_indices_by_owner.get(owner, ())
        )
        return tuple(self.unknown[index] for index in indices) or self.unknown

    @cached_property
    def _unknown_answer_indices_by_owner(self) -> Mapping[tuple[str, str], list[int]]:
        indices: dict[tuple[str, str], list[int]] = {}
        for index, key in enumerate(self.unknown):
            indices.setdefault((key.entity, key.name), []).append(index)
        return indices

    @cached_property
    def workloads_by_alias(self) -> Mapping[tuple[str, str], Set[str]]:
        """The workloads that a name may mean, keyed by (name, site).

        The name is that of a workload, or the name, group or purpose of one of its VMs. An empty
        site stands for all sites.
        """
        known: dict[tuple[str, str], set[str]] = {}
        for name, workload in self.workloads.items():
            entity = self.entities[name]
            texts = {name, name_without_site_suffix(name, entity.named_after)}
            texts.update(text for vm in entity.machines for text in (vm.group, vm.purpose, vm.name))
            for text in texts:
                known.setdefault((text, ""), set()).add(name)
                known.setdefault((text, workload.site), set()).add(name)
        return known

    @cached_property
    def workloads_by_tier(self) -> Mapping[str, Set[str]]:
        """The workloads of each tier that has any."""
        tiers: dict[str, set[str]] = {}
        for name in self.workloads:
            if tier := self.entities[name].answers.get(TIER):
                tiers.setdefault(str(tier), set()).add(name)
        return tiers

    @cached_property
    def workloads_by_site(self) -> Mapping[str, Set[str]]:
        """The workloads of each site that has any."""
        sites: dict[str, set[str]] = {}
        for name, workload in self.workloads.items():
            sites.setdefault(workload.site, set()).add(name)
        return sites

    @cached_property
    def _parts_by_site(self) -> Mapping[str, tuple[Part, ...]]:
        parts: dict[str, list[Part]] = {}
        for part in self.infrastructure:
            parts.setdefault(part.site, []).append(part)
        return {site: tuple(site_parts) for site, site_parts in parts.items()}

    @cached_property
    def _linked_places(self) -> Mapping[PartLocation, Set[PartLocation]]:
        joined: dict[PartLocation, set[PartLocation]] = {}
        for part in self.infrastructure:
            if part.to:
                joined.setdefault(part.place, set()).add(part.to)
                joined.setdefault(part.to, set()).add(part.place)
        return joined

    @cached_property
    def _witnesses_by_owner(self) -> Mapping[tuple[bool, str], Part]:
        return {
            (bool(part.clusters), name): part
            for part in self.infrastructure
            if part.kind is PartKind.WITNESS and part.of != ALTERNATE
            for name in (*part.clusters, *part.workloads)
        }

    def choice(self, topic: str, name: str) -> Choice:
        """Return the option chosen on a topic for the named site or workload; raises KeyError."""
        return self.choices[topic, name]

    def clusters_at(self, site: str) -> tuple[Cluster, ...]:
        """Return the clusters of a site; raises KeyError for an unknown site."""
        name = self.sites[site].name
        return tuple(cluster for cluster in self.clusters.values() if cluster.site == name)

    def max_growth_percent_at(self, site: str) -> int:
        """Return the largest growth among the clusters of a site, in percent."""
        return max(cluster.growth_percent for cluster in self.clusters_at(site))

    @cached_property
    def has_any_copy_outside_its_site(self) -> bool:
        """Whether any workload has a copy beyond its own site."""
        return any(
            workload.offsite
            or (workload.copy and self.clusters[workload.copy.target].site != workload.site)
            for workload in self.workloads.values()
        )

    @cached_property
    def workloads_bound_by_site_loss_rpo(self) -> Set[str]:
        """The workloads with an RPO for site loss, and the providers that hold their data."""
        names: set[str] = set()
        for name, workload in reversed(list(self.workloads.items())):
            limits = (need.rpo for need in workload.requirements if need.event is Event.SITE)
            if name in names or next(limits, None) is not None:
                holders = (need.providers for need in self.dependencies[name] if need.holds_data)
                names.update((name,), *holders)
        return names

    @cached_property
    def sites_sending_copies(self) -> frozenset[str]:
        """The sites that send copies to another site."""
        return frozenset(
            source
            for workload in self.workloads.values()
            for source, _ in self.replication_hops(workload)
        )

    @property
    def is_all_stretched_without_remote_copies(self) -> bool:
        """Whether all clusters are stretched and no copy leaves its site.

        "Site loss" then means the loss of one location, since nothing survives the loss of both.
        """
        stretched = all(cluster.stretched for cluster in self.clusters.values())
        return stretched and not self.has_any_copy_outside_its_site

    def workloads_on(self, cluster: str) -> tuple[Workload, ...]:
        """Return the workloads with members on a cluster, reduced to those VMs and their copies."""
        return self._workloads_by_cluster[cluster]

    @cached_property
    def _workloads_by_cluster(self) -> Mapping[str, tuple[Workload, ...]]:
        def running_on(cluster: str) -> tuple[Workload, ...]:
            shares = (
                _merge_slices_on_cluster(self.workloads_split_by_cluster[name], cluster)
                for name in self._workload_names_by_cluster[cluster]
            )
            return tuple(share for share in shares if share and share.cluster == cluster)

        return {cluster: running_on(cluster) for cluster in self.clusters}

    @cached_property
    def workloads_split_by_cluster(self) -> Mapping[str, tuple[Workload, ...]]:
        """Each workload, split into slices that have one cluster and one copy target each.

        Independent machines and domain controllers are spread over clusters; most workloads have
        only one slice.
        """
        return {
            name: _split_workload_by_cluster(workload) for name, workload in self.workloads.items()
        }

    def machines_on(self, cluster: str) -> tuple[BlueprintVm, ...]:
        """Return every machine that a cluster runs or stores."""
        return self._machines_by_cluster[cluster]

    def machines_at(self, site: str) -> tuple[BlueprintVm, ...]:
        """Return every machine that a site runs or stores."""
        return tuple(
            vm for cluster in self.clusters_at(site) for vm in self.machines_on(cluster.name)
        )

    def controllers_of_site_domain(self, site: str, user: str = "") -> list[BlueprintVm]:
        """Return the running controllers of a site's domain, or those for the workload ``user``."""
        names = self.directories_for(user)[site]
        return [vm for name in names for vm in self._controller_vms_by_workload[name]]

    def with_neighbours(self, workload: Workload) -> list[Workload]:
        """Return a workload alone or, for a domain controller, all those of its site."""
        if workload.product != CONTROLLER:
            return [workload]
        here = (self.workloads[name] for name in self.workloads_by_site[workload.site])
        return [
            other for other in here if other.name in (workload.name, *self.directory_of(workload))
        ]

    def has_controller_for_domain(self, site: str, home: str, user: str = "") -> bool:
        """Return whether a controller of the domain of the site ``home`` runs at ``site``.

        A controller that is no part of the design counts for every domain.
        """
        here = self._controller_workloads_by_site.get(site, ())
        return self.has_unlisted_controller(site) or any(
            name in self.directories_for(user)[home] for name in here
        )

    def link_used_by_copy(self, copy: Copy) -> WanLink | None:
        """Return the link that a copy crosses; None for a copy within a site."""
        ends = frozenset(self.clusters[name].site for name in (copy.source, copy.target))
        return self.links.get(ends)

    @cached_property
    def _controller_vms_by_workload(self) -> Mapping[str, list[BlueprintVm]]:
        running = {
            name: [
                vm
                for vm in workload.machines_in_roles(Role.MEMBER, Role.STANDBY)
                if not vm.is_stopped_controller
            ]
            for name, workload in self.workloads.items()
            if workload.product == CONTROLLER
        }
        for machine in self.added_controllers:
            running.setdefault(machine.workload, []).append(machine)
        return running

    @cached_property
    def _controller_workloads_by_site(self) -> Mapping[str, set[str]]:
        names: dict[str, set[str]] = {}
        for name, machines in self._controller_vms_by_workload.items():
            for machine in machines:
                names.setdefault(self.clusters[machine.cluster].site, set()).add(name)
        return names

    @cached_property
    def _workload_names_by_cluster(self) -> Mapping[str, list[str]]:
        names: dict[str, list[str]] = {cluster: [] for cluster in self.clusters}
        for name, parts in self.workloads_split_by_cluster.items():
            for cluster in {part.cluster for part in parts}:
                names[cluster].append(name)
        return names

    @cached_property
    def _machines_by_cluster(self) -> Mapping[str, tuple[BlueprintVm, ...]]:
        placed: dict[str, list[BlueprintVm]] = {name: [] for name in self.clusters}
        for name in sorted(self.workloads):
            for machine in self.workloads[name].machines:
                placed[machine.cluster].append(machine)
        for machine in self.added_controllers:
            placed[machine.cluster].append(machine)
        return {name: tuple(machines) for name, machines in placed.items()}


def _merge_slices_on_cluster(slices: tuple[Workload, ...], cluster: str) -> Workload | None:
    """Return, as one workload, the slices that run on a cluster or are copied to it."""
    here = [part for part in slices if cluster in (part.cluster, part.copy and part.copy.target)]
    if len(here) > 1:
        return here[0].with_machines(tuple(vm for part in here for vm in part.machines))
    return here[0] if here else None


def _split_workload_by_cluster(workload: Workload) -> tuple[Workload, ...]:
    ends = (workload.cluster, workload.copy and workload.copy.target)
    if all(vm.cluster in ends or vm.role is Role.EXTENDED for vm in workload.machines):
        return (workload,)
    members = sum(vm.role is Role.MEMBER for vm in workload.machines)
    pairs: dict[int, list[BlueprintVm]] = {}
    for vm in workload.machines:
        # standbys are numbered on from the members, in the same order
        pairs.setdefault(vm.number % members, []).append(vm)
    routes: dict[tuple[str, ...], list[BlueprintVm]] = {}
    for pair in pairs.values():
        routes.setdefault(tuple(vm.cluster for vm in pair), []).extend(pair)
    return tuple(workload.with_machines(tuple(machines)) for machines in routes.values())
