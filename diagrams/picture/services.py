"""The workloads of a blueprint as the services of the picture."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import inf

from diagrams.picture.model import (
    OFF,
    RUNNING,
    STANDBY,
    Copy,
    Member,
    Service,
    Texts,
    Witness,
    state_of,
)
from diagrams.picture.verdicts import names_of
from diagrams.picture.words import texts
from knowledge.decisions import RESTARTING, SITE_RECOVERY
from knowledge.estate.assessment.model import Status
from knowledge.estate.blueprint import model
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    Blueprint,
    Event,
    Location,
    Machine,
    Role,
    Workload,
)
from knowledge.estate.planning.offsite import HOUR_S
from knowledge.text.estate.systems import is_named, system_names
from knowledge.text.explanation import duration_text, option_label

_KINDS = {"ag": "database", "dag": "mail", "fci": "guest-cluster", "cluster": "guest-cluster"}
_BY_LAYER = {"guest-nlb": "nlb", "load-balancer": "balanced"}
_ONE_ACTIVE = ("database", "guest-cluster")
_PLACES = {Location.STORAGE: "storage", Location.SITE: "site", Location.HOSTS: "hosts"}


def services(
    blueprint: Blueprint, language: str, missed: Mapping[str, Status]
) -> tuple[Service, ...]:
    """Every workload, those that have ``missed`` a requirement and the most critical first.

    The controllers of a cluster are one service. So are the separate machines of one system, or of
    one kind where nobody has named them, if they are protected alike.
    """
    alike: dict[object, list[Service]] = {}
    workloads = sorted(blueprint.workloads.values(), key=_importance)
    for workload in sorted(
        workloads, key=lambda workload: missed.get(workload.name, Status.MET).rank
    ):
        for part in blueprint.parts[workload.name]:
            service = _service(blueprint, part, language)
            copies = (service.copy, service.backup, service.relay and service.relay.copy)
            route = (part.cluster, *(copy and replace(copy, members=()) for copy in copies))
            key: object = (route, service.title[-1], service.kind)
            if is_named(blueprint, part):
                key = (route, service.title[0], service.kind, missed.get(workload.name))
            if part.product == CONTROLLER:
                key = route
            elif service.is_group:
                key = len(alike)
            alike.setdefault(key, []).append(service)
    joined = (_joined(blueprint, same, language) for same in alike.values())
    before = _controllers_before(blueprint)
    return (
        *(_as_directory(service, blueprint, before, language) for service in joined),
        *(_added_controller(vm, before, language) for vm in blueprint.added_controllers),
    )


def witness_of(witness: model.Witness | None, owner: str, *, of_hosts: bool) -> Witness | None:
    """A witness with the place where it stands."""
    if witness is None:
        return None
    outside = "azure" if witness.kind == "cloud" else "third-place"
    return Witness(witness.kind, _PLACES.get(witness.location, outside), owner, of_hosts)


def _importance(workload: Workload) -> tuple[object, ...]:
    limits = {need.event: need.rto for need in workload.requirements if need.rto is not None}
    return (
        limits.get(Event.HOST, inf),
        limits.get(Event.SITE, inf),
        workload.copy is None and workload.offsite is None,
        workload.product == "other",
        -max(vm.size.memory or 0 for vm in workload.machines),
        workload.name,
    )


def _service(blueprint: Blueprint, workload: Workload, language: str) -> Service:
    kind, title = _kind(workload), system_names(blueprint, [workload], language)
    running = workload.machines_as(Role.MEMBER, Role.STANDBY)
    here = [vm for vm in running if vm.cluster == workload.cluster]
    disks = ""
    if kind == "guest-cluster" and (way := blueprint.choice("guest_storage", workload.name).option):
        disks = option_label("guest_storage", way, language)
    copy, offsite = _copy(workload, kind, len(here), language), _offsite(workload, language)
    relay = _relay(workload, title, copy, language)
    return Service(
        kind,
        title,
        _method(blueprint, workload, kind, len(here), language),
        (workload.name,),
        workload.cluster,
        tuple(_members(workload, kind, here, language)),
        copy or offsite,
        witness_of(workload.group.witness if workload.group else None, title[0], of_hosts=False),
        disks,
        offsite if copy else None,
        relay,
        (workload,),
    )


def _kind(workload: Workload) -> str:
    if workload.group and workload.group.kind in _KINDS:
        return _KINDS[workload.group.kind]
    if workload.group or workload.machines_as(Role.STANDBY):
        plain = "database" if workload.product == "sql-server" else "servers"
        return _BY_LAYER.get(workload.guest_layer, plain)
    managed = not any(vm.unclustered for vm in workload.machines)
    return "restart" if managed and workload.host_layer in RESTARTING else "unprotected"


def _method(
    blueprint: Blueprint, workload: Workload, kind: str, members: int, language: str
) -> Texts:
    """How it is protected on its own cluster; the mode of a remote replica belongs to its copy."""
    if workload.deployment == "ag" and workload.guest_layer == "application" and members > 1:
        stretched = blueprint.clusters[workload.cluster].stretched
        return texts("method.ag-stretched" if stretched else "method.ag-synchronous", language)
    if members == 1 and workload.copy and workload.copy.kind == "log-shipping":
        return texts("method.log-shipping", language)
    if members == 1 and kind == "servers":  # its partner is at another site
        return texts(
            "method." + ("restart" if workload.host_layer in RESTARTING else "unprotected"),
            language,
        )
    key = f"method.{workload.deployment}" if kind in ("database", "servers") else ""
    return texts(key, language) or texts(f"method.{kind}", language)


def _members(
    workload: Workload, kind: str, machines: Sequence[Machine], language: str, first: int = 1
) -> Iterator[Member]:
    hosts = list(dict.fromkeys(vm.host for vm in machines if vm.host))
    active = workload.product == CONTROLLER or workload.deployment in ("multi-master", "scale-out")
    joined = workload.copy is not None and workload.copy.joins_group
    is_node = joined and workload.deployment != "fci"
    for number, vm in enumerate(machines, first):
        waits = vm.role is Role.STANDBY or (kind in _ONE_ACTIVE and number > 1)
        state = OFF if vm.copied else STANDBY if waits and not active else RUNNING
        role = "controller" if workload.product == CONTROLLER else "machine"
        if vm.copied:
            role = "replica"
        elif kind == "guest-cluster" and vm.role is Role.STANDBY and not is_node:
            kind, role = "database", f"database.{state}"
        elif kind in _ONE_ACTIVE and not active:
            role = f"{kind}.{state}"
        name = vm.name
        if not name and role in ("machine", "replica"):
            alone = len(workload.machines_as(Role.MEMBER, Role.STANDBY)) == 1
            name = workload.name if alone else f"{workload.name} {vm.number}"
        label = (*filter(None, [name]), *texts(f"member.{role}", language, number=number))
        promoted = texts(f"member.{kind}.{RUNNING}", language) if state == STANDBY else ()
        host = hosts.index(vm.host) if vm.host and not vm.copied else None
        yield Member(label, state, host, promoted and (*filter(None, [name]), *promoted))


def _offsite(workload: Workload, language: str) -> Copy | None:
    if (offsite := workload.offsite) is None:
        return None
    place = "azure" if offsite.kind == SITE_RECOVERY else "off-site"
    label, detail = texts(f"copy.{offsite.kind}", language), every(offsite.interval_s, language)
    count = len(workload.machines_as(Role.MEMBER))
    members = (Member(texts("member.replica", language), OFF),) * count
    return Copy(offsite.kind, label, detail, place=place, members=members)


def every(interval_s: int | None, language: str) -> Texts:
    """How often a copy is made; empty if that is not known."""
    if not interval_s:
        return ()
    if not interval_s % HOUR_S:
        return texts("copy.hours", language, count=interval_s // HOUR_S)
    return texts("copy.interval", language, time=duration_text(interval_s, language))


def _relay(workload: Workload, title: Texts, copy: Copy | None, language: str) -> Service | None:
    machines = workload.machines_as(Role.EXTENDED)
    if not (copy and machines and workload.extension):
        return None
    onward = Copy(
        copy.kind,
        texts("copy.extended", language),
        every(workload.extension.interval_s, language),
        machines[0].cluster,
        members=tuple(_members(workload, "replica", machines, language)),
    )
    method, names = texts("received.off", language), (workload.name,)
    return Service(
        "replica", title, method, names, copy.cluster, copy.members, onward, parts=(workload,)
    )


def _copy(workload: Workload, kind: str, members: int, language: str) -> Copy | None:
    copy = workload.copy
    certain = workload.machines_as(Role.MEMBER, Role.STANDBY, Role.REPLICA, Role.WITNESS)
    machines = [vm for vm in certain if vm.copied or vm.cluster != workload.cluster]
    if copy is None or not machines:
        return None
    own = copy.kind == "application"
    names = (workload.deployment, workload.product) * own
    label = next(filter(None, (texts(f"copy.{name}", language) for name in names)), ())
    detail = texts("copy.synchronous" if copy.synchronous else "copy.asynchronous", language)
    detail = every(copy.interval_s, language) or detail
    return Copy(
        copy.kind,
        label or texts(f"copy.{copy.kind}", language),
        () if own and not workload.stateful else detail,
        copy.target,
        members=tuple(_members(workload, kind, machines, language, members + 1)),
        synchronous=copy.synchronous,
        mutual=own and workload.deployment == "multi-master",
    )


def _joined(blueprint: Blueprint, alike: Sequence[Service], language: str) -> Service:
    if not alike[1:]:
        return alike[0]

    def together(copies: Sequence[Copy]) -> Copy | None:
        members = tuple(member for copy in copies for member in copy.members)
        return replace(copies[0], members=members) if copies else None

    parts = tuple(part for service in alike for part in service.parts)
    relays = [service.relay for service in alike if service.relay]
    return replace(
        alike[0],
        title=system_names(blueprint, parts, language),
        workloads=tuple(part.name for part in parts),
        members=tuple(
            replace(member, host=None) for service in alike for member in service.members
        ),
        copy=together([service.copy for service in alike if service.copy]),
        backup=together([service.backup for service in alike if service.backup]),
        relay=_joined(blueprint, relays, language) if relays else None,
        parts=parts,
    )


def _added_controller(machine: Machine, before: Mapping[str, int], language: str) -> Service:
    """It has no requirements; its fate is told under the name of its model's workload."""
    number = before.get(machine.workload, 0) + machine.number
    member = Member(texts("member.controller", language, number=number), RUNNING)
    method = texts("method.added-controller", language)
    return Service(
        "directory",
        texts("directory", language),
        method,
        (machine.workload,),
        machine.cluster,
        (member,),
    )


def _controllers_before(blueprint: Blueprint) -> dict[str, int]:
    """For each workload those of its domain at larger sites, so that no two have one number."""
    sizes = Counter(it.site for it in blueprint.workloads.values() for _ in it.own_machines)
    before: dict[str, int] = {}
    for site, names in blueprint.directories.items():
        if before.keys().isdisjoint(names):
            counts, total = Counter(vm.workload for vm in blueprint.controllers_of(site)), 0
            for name in sorted(names, key=lambda it: -sizes[blueprint.workloads[it].site]):
                before[name], total = total, total + counts[name]
    return before


def _numbered(members: Sequence[Member], before: int, language: str) -> tuple[Member, ...]:
    return tuple(
        replace(it, label=(*it.label[:-1], *texts("member.controller", language, number=number)))
        for number, it in enumerate(members, before + 1)
    )


def _as_directory(
    service: Service, blueprint: Blueprint, earlier: Mapping[str, int], language: str
) -> Service:
    """Controllers stand in for each other whatever their deployment is called."""
    if blueprint.workloads[service.workloads[0]].product != CONTROLLER:
        return service
    if len(blueprint.controllers_of(blueprint.clusters[service.cluster].site)) <= 1:
        return service
    before, copy = min(earlier.get(name, 0) for name in service.workloads), service.copy
    if copy and state_of(copy.members) == RUNNING:
        after = before + len(service.members)
        copy = replace(copy, members=_numbered(copy.members, after, language))
    return replace(
        service,
        kind="directory",
        title=names_of(blueprint, service.parts, language),
        method=texts("method.directory", language, count=len(service.members)),
        members=_numbered(service.members, before, language),
        copy=copy,
    )
