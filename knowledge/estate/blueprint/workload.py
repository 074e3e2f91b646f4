"""A workload of the blueprint, with its VMs, its copies and its requirements."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import ClassVar

from facts.kinds.copy_kinds import CopyKind, CopyTrait, Keeps, copy_kind_has_trait, copy_kinds_by_id
from facts.value_class import value_class
from knowledge.estate.blueprint.answer_key import AnswerKey
from knowledge.estate.blueprint.kinds import Event, Origin, Role
from knowledge.estate.blueprint.platform import Witness
from knowledge.estate.blueprint.size import Size
from knowledge.tables.cluster_software import uses_third_party_cluster_software
from knowledge.tables.recovery_classes import RecoveryClass

SITE_LINK = "site-links-replicate-every-three-hours"
NOTIFIED = "notified-directory-lags-up-to-a-minute"
"""The records on a site link without and with change notification."""
ARRAY_OF_DISKS = {"iscsi": "iscsi", "virtual-fibre-channel": "fc-san", "smb3": "smb3"}
"""The kind of array behind each kind of disk to which guests connect themselves."""
OWN_LUNS = ("pass-through", "virtual-fibre-channel", "iscsi")
_REPLICAS = (Role.REPLICA, Role.EXTENDED)


@value_class
class BlueprintVm:
    """One virtual machine; ``number`` counts within its workload, and a replica shares it.

    ``name`` is empty unless an inventory gives it. Machines with the same ``apart`` belong on
    different hosts. A machine that is not ``certain`` exists only for some values of an unknown
    answer.

    At a site in operation the machine was found on ``host``, perhaps ``unclustered`` and without a
    replica. ``doubts`` name what an import was unsure of. A machine that is ``only_paired`` is kept
    apart although no protection makes it stand in for the others.
    """

    workload: str
    number: int
    name: str
    cluster: str
    role: Role
    size: Size
    guest_system: str
    origin: Origin
    apart: str = ""
    certain: bool = True
    host: str = ""
    unclustered: bool = False
    doubts: tuple[str, ...] = ()
    only_paired: bool = False
    is_stopped_controller: bool = False
    """Whether it is a domain controller that is switched off, and so stands in for nothing."""
    is_stopped_partner: bool = False
    """Whether it is off at an existing site while another VM of its workload runs."""
    rules: tuple[str, ...] = ()
    """The anti-affinity rules that it has today. They may join VMs of several workloads."""
    is_generation_1: bool = False

    @property
    def groups_kept_apart(self) -> tuple[str, ...]:
        """The name of each group whose other machines belong on other hosts."""
        return tuple(filter(None, dict.fromkeys((self.apart, *self.rules))))

    @property
    def has_failover_partners(self) -> bool:
        """Whether the machine belongs to a group whose members stand in for each other."""
        return bool(self.apart) and not self.only_paired

    @property
    def is_replica(self) -> bool:
        """Whether the machine is a replica, which is off until its original is lost."""
        return self.role in _REPLICAS

    @property
    def has_unchecked_guest(self) -> bool:
        """Whether Hyper-V's support for the guest OS is not judged."""
        return self.guest_system in ("linux", "other")

    @property
    def is_added_by_design(self) -> bool:
        """Whether the design adds the machine, so that it has to be installed."""
        return self.origin is Origin.PROPOSED and not self.is_replica


@dataclass(frozen=True, slots=True)
class GuestGroup:
    """Machines that stand in for each other: ``fci``, ``ag``, ``dag``, ``cluster`` or ``farm``.

    ``members`` run on the workload's own cluster, so one that is off is not counted. A farm has no
    ``votes``; ``remote_votes`` are those of members at another site.
    """

    kind: str
    members: int
    votes: int
    remote_votes: int
    witness: Witness | None
    refuses_stated_witness: bool = False
    """Whether a witness is stated but not built, since a group on Linux cannot use one."""


@dataclass(frozen=True, slots=True)
class Copy:
    """The second copy of a workload, on the cluster ``target``.

    ``kind`` is an option of the decision ``second_copy``. An ``automatic`` copy takes over without
    an operator if it has quorum. ``changed_gb`` is per machine and day; if it is not stated,
    ``changed_percent`` of the disks change.

    The standbys are members of the workload's group only if ``joins_group`` is true: a server that
    restores shipped logs has no vote and needs no quorum.
    """

    kind: str
    source: str
    target: str
    synchronous: bool
    automatic: bool
    interval_s: int
    changed_gb: float | None
    busy_hours: int | None
    history_hours: int
    certain: bool
    changed_percent: float | None = None
    joins_group: bool = False

    @property
    def is_on_another_cluster(self) -> bool:
        """Whether the copy is outside the workload's own cluster."""
        return self.source != self.target

    @property
    def kind_entry(self) -> CopyKind:
        """The entry for this copy's kind in the table of copy kinds."""
        return copy_kinds_by_id()[self.kind]

    @property
    def is_stretched_cluster(self) -> bool:
        """Whether the host cluster itself keeps the copy, by spanning two locations."""
        return self.kind_entry.keeps is Keeps.CLUSTER

    @property
    def is_by_application(self) -> bool:
        """Whether the guest product makes the copy itself."""
        return self.has_trait(CopyTrait.BY_APPLICATION)

    @property
    def needs_interval_but_has_none(self) -> bool:
        """Whether the copy's lag depends on an interval that nobody has stated."""
        return bool(self.kind_entry.interval_question) and not self.interval_s

    def has_trait(self, trait: CopyTrait) -> bool:
        """Return whether the copy's kind has a trait."""
        return trait in self.kind_entry.traits


@dataclass(frozen=True, slots=True)
class ExtendedCopy:
    """A copy of the replicas at a third ``site``, which is empty if the design has none."""

    site: str
    interval_s: int


@dataclass(frozen=True, slots=True)
class OffsiteCopy:
    """A second copy that is not on the design's hosts: in Azure, or in a backup.

    For a backup, ``interval_s`` is its greatest age and ``lead_s`` the wait for replacement hosts.
    ``backup_interval_s`` is the interval of the backups that are copied, or 0 if none is stated.
    """

    kind: str
    interval_s: int | None
    restore_mb_s: int | None = None
    lead_s: int | None = None
    mbps: int | None = None
    changed_gb: float | None = None
    busy_hours: int | None = None
    disks_in_doubt: bool = False
    changed_percent: float | None = None
    backup_interval_s: int = 0
    is_backup_interval_unknown: bool = False
    sent_every_s: int | None = None
    history_hours: ClassVar[int] = 0
    certain: ClassVar[bool] = True

    @property
    def is_backup(self) -> bool:
        """Whether the copy has to be restored on replacement hosts."""
        return copy_kind_has_trait(self.kind, CopyTrait.BACKUP)

    @property
    def is_in_azure(self) -> bool:
        """Whether the copy's VMs start in Azure."""
        return copy_kind_has_trait(self.kind, CopyTrait.IN_AZURE)


@dataclass(frozen=True, slots=True)
class Schedule:
    """How often a product sends its changes, in seconds.

    The ``origin`` is given, proposed for what is still to be set up, or assumed for what runs
    today. An assumed interval is a condition of the result if ``needed_by`` names the question of
    an RPO that relies on it.
    """

    interval_s: int
    origin: Origin
    needed_by: str = ""


@dataclass(frozen=True, slots=True)
class Requirement:
    """An event that a workload has to survive, with limits in seconds."""

    event: Event
    origin: Origin
    rto: int | None = None
    rpo: int | None = None
    unknown: tuple[AnswerKey, ...] = ()
    back_to: int | None = None


@dataclass(frozen=True)
class Workload:
    """A workload with its machines and its protection.

    ``guests_cover`` and ``hosts_cover`` are the events that each layer reacts to. ``recovery`` has
    the published figures by decision. ``undecided``, ``unknown`` and ``origins`` mean the same as
    in ``Cluster``. ``measured`` are the outages in seconds that tests have shown. A workload that
    ``stays_in_one_place`` may not be spread over the two locations of a stretched cluster.
    """

    name: str
    site: str
    cluster: str
    product: str
    edition: str
    deployment: str
    guest_system: str
    gpu: str
    stateful: bool
    disks_bar_azure: bool
    needs_database: bool
    stays_in_one_place: bool
    outside_controller: bool
    guest_layer: str
    host_layer: str
    guests_cover: frozenset[Event]
    hosts_cover: frozenset[Event]
    recovery: Mapping[str, tuple[RecoveryClass, ...]]
    machines: tuple[BlueprintVm, ...]
    group: GuestGroup | None
    copy: Copy | None
    offsite: OffsiteCopy | None
    requirements: tuple[Requirement, ...]
    measured: Mapping[Event, int]
    origins: Mapping[str, Origin]
    undecided: tuple[str, ...]
    unknown: tuple[AnswerKey, ...]
    extension: ExtendedCopy | None = None
    direct_storage: str = ""
    """The kind of array to which its guests connect themselves."""
    usb_device: bool = False
    notifies_other_sites: bool = False
    """Whether these domain controllers use change notification on their site links."""
    log_shipping: Schedule | None = None
    """The schedule of the backup and copy jobs; None without log shipping, or if nobody knows."""
    site_link: Schedule | None = None
    """The schedule of these domain controllers' site links; None if all are at one site."""
    is_left_to_azure: bool = False
    """Whether Azure assigns the addresses in place of this DHCP server once its site is lost."""
    machine_version: str = ""
    """The configuration version that new VMs get for the older hosts of their replicas."""
    data_disks: str = "virtual-disks"
    """The kind of disk that each VM has for its own data, whatever a guest cluster shares."""

    @property
    def has_own_lun(self) -> bool:
        """Whether its VMs keep data on a LUN of their own, outside their virtual disks."""
        return self.data_disks in OWN_LUNS

    @property
    def attached_arrays(self) -> set[str]:
        """The kinds of array to which its guests connect, for shared disks or their own data."""
        return {self.direct_storage, ARRAY_OF_DISKS.get(self.data_disks, "")} - {""}

    @property
    def has_third_party_cluster_software(self) -> bool:
        """Whether another vendor's cluster software protects the product."""
        return uses_third_party_cluster_software(self.product, self.deployment)

    @property
    def is_dfs_member(self) -> bool:
        """Whether DFS Replication runs between its file servers, or to its standby."""
        if self.copy and self.copy.certain and self.copy.kind == "dfs-replication":
            return True
        return (self.product, self.deployment) == ("file-server", "multi-master")

    def count_fci_nodes(self) -> int:
        """Return the nodes of a failover cluster instance, also those that are off; else 0."""
        if self.group is None or self.group.kind != "fci":
            return 0
        return self.group.members + len(self.stopped_partners)

    def with_machines(self, machines: tuple[BlueprintVm, ...]) -> Workload:
        """Return this workload with other machines.

        The first member sets the workload's cluster, and the first replica or standby sets the
        target of its copy.
        """
        home = next(vm.cluster for vm in machines if vm.role is Role.MEMBER)
        copies = (vm.cluster for vm in machines if vm.role in (Role.REPLICA, Role.STANDBY))
        copy = self.copy and replace(self.copy, source=home, target=next(copies, home))
        return replace(self, machines=machines, cluster=home, copy=copy)

    def machines_in_roles(self, *roles: Role) -> tuple[BlueprintVm, ...]:
        """Return the machines in these roles, except machines that depend on unknown answers."""
        known = self._machines_by_roles_cache
        if roles not in known:
            known[roles] = tuple(vm for vm in self.machines if vm.role in roles and vm.certain)
        return known[roles]

    @cached_property
    def _machines_by_roles_cache(self) -> dict[tuple[Role, ...], tuple[BlueprintVm, ...]]:
        return {}

    @cached_property
    def roles(self) -> frozenset[Role]:
        """The roles that its machines have."""
        return frozenset(vm.role for vm in self.machines)

    @cached_property
    def stopped_partners(self) -> tuple[BlueprintVm, ...]:
        """The group members, standbys and domain controllers that are off and take nothing over."""
        has_partners = self.group or Role.STANDBY in self.roles
        return tuple(
            vm
            for vm in self.machines
            if (vm.is_stopped_partner and has_partners)
            or (vm.is_stopped_controller and not vm.is_replica)
        )

    @cached_property
    def stated_members(self) -> tuple[BlueprintVm, ...]:
        """The members that the customer has or asked for.

        If the design adds all members, the first one counts as stated.
        """
        members = self.machines_in_roles(Role.MEMBER)
        return tuple(vm for vm in members if not vm.is_added_by_design) or members[:1]

    @property
    def stated_machines(self) -> tuple[BlueprintVm, ...]:
        """The stated members, and the customer's VMs that serve as their standbys."""
        standbys = self.machines_in_roles(Role.STANDBY)
        return (*self.stated_members, *(vm for vm in standbys if not vm.is_added_by_design))

    @property
    def members_and_standbys_in_group(self) -> tuple[BlueprintVm, ...]:
        """The workload's members, with the standbys that belong to the same guest group."""
        if self.copy is not None and self.copy.joins_group:
            return self.machines_in_roles(Role.MEMBER, Role.STANDBY)
        return self.machines_in_roles(Role.MEMBER)
