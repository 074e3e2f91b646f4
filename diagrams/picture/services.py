"""The workloads of a blueprint as the services of the picture."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import inf

from diagrams.picture.model import OFF, RUNNING, STANDBY, Copy, Member, Service, Texts, Witness
from diagrams.picture.words import texts
from knowledge.decisions import RESTARTING, SITE_RECOVERY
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
from knowledge.text.explanation import duration_text, option_label

_NAMED_BY_IMPORT = re.compile(r"(.+) \(\+(\d+)\)")
_QUALIFIED = re.compile(r"(.+?) \(.*\)")
_KINDS = {"ag": "database", "dag": "mail", "fci": "guest-cluster", "cluster": "guest-cluster"}
_BY_LAYER = {"guest-nlb": "nlb", "load-balancer": "balanced"}
_ONE_ACTIVE = ("database", "guest-cluster")
_PLACES = {Location.STORAGE: "storage", Location.SITE: "site", Location.HOSTS: "hosts"}


def services(blueprint: Blueprint, language: str) -> tuple[Service, ...]:
    """Every workload, the most critical first; the controllers of a cluster are one service."""
    directories: dict[tuple[str, str], int] = {}
    result: list[Service] = []
    for workload in sorted(blueprint.workloads.values(), key=_importance):
        for part in blueprint.parts[workload.name]:
            service = _service(blueprint, part, language)
            if part.product != CONTROLLER:
                result.append(service)
                continue
            route = service.copy.kind + service.copy.cluster if service.copy else ""
            key = (part.cluster, route + service.place)
            if key in directories:
                result[directories[key]] = _joined(result[directories[key]], service)
            else:
                directories[key] = len(result)
                result.append(service)
    for vm in blueprint.added_controllers:
        alone = replace(blueprint.workloads[vm.workload], group=None, copy=None, offsite=None)
        result.append(_service(blueprint, alone.with_machines((vm,)), language))
    return tuple(_as_directory(service, blueprint, language) for service in result)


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
    kind, title = _kind(workload), _title(workload.name, language)
    running = workload.machines_as(Role.MEMBER, Role.STANDBY)
    here = [vm for vm in running if vm.cluster == workload.cluster]
    disks = ""
    if kind == "guest-cluster" and (way := blueprint.choice("guest_storage", workload.name).option):
        disks = option_label("guest_storage", way, language)
    copy, offsite = _copy(workload, kind, len(here), language), _offsite(workload, language)
    return Service(
        kind,
        title,
        _method(workload, kind, len(here), language),
        (workload.name,),
        workload.cluster,
        tuple(_members(workload, kind, here, language)),
        copy or offsite,
        witness_of(workload.group.witness if workload.group else None, title[0], of_hosts=False),
        disks,
        offsite if copy else None,
    )


def _kind(workload: Workload) -> str:
    if workload.group and workload.group.kind in _KINDS:
        return _KINDS[workload.group.kind]
    if workload.group or workload.machines_as(Role.STANDBY):
        plain = "database" if workload.product == "sql-server" else "servers"
        return _BY_LAYER.get(workload.guest_layer, plain)
    managed = not any(vm.unclustered for vm in workload.machines)
    return "restart" if managed and workload.host_layer in RESTARTING else "unprotected"


def _method(workload: Workload, kind: str, members: int, language: str) -> Texts:
    """How it is protected on its own cluster; the mode of a remote replica belongs to its copy."""
    if workload.deployment == "ag" and workload.guest_layer == "application" and members > 1:
        return texts("method.ag-synchronous", language)
    key = f"method.{workload.deployment}" if kind in ("database", "servers") else ""
    return texts(key, language) or texts(f"method.{kind}", language)


def _title(name: str, language: str) -> Texts:
    """The workload's name, then a form without the details that an import appended."""
    if match := _NAMED_BY_IMPORT.fullmatch(name):
        return texts("and-more", language, name=match[1], count=int(match[2]))
    return (name, match[1]) if (match := _QUALIFIED.fullmatch(name)) else (name,)


def _members(
    workload: Workload, kind: str, machines: Sequence[Machine], language: str, first: int = 1
) -> Iterator[Member]:
    hosts = list(dict.fromkeys(vm.host for vm in machines if vm.host))
    active = workload.product == CONTROLLER or workload.deployment in ("multi-master", "scale-out")
    joined = workload.copy is not None and workload.copy.joins_group
    for number, vm in enumerate(machines, first):
        waits = vm.role is Role.STANDBY or (kind in _ONE_ACTIVE and number > 1)
        state = OFF if vm.copied else STANDBY if waits and not active else RUNNING
        role = "controller" if workload.product == CONTROLLER else "machine"
        if vm.copied:
            role = "replica"
        elif kind == "guest-cluster" and vm.role is Role.STANDBY and not joined:
            role = f"database.{state}"  # no node of the cluster
        elif kind in _ONE_ACTIVE and not active:
            role = f"{kind}.{state}"
        name = vm.name
        if not name and role in ("machine", "replica"):
            alone = len(workload.machines_as(Role.MEMBER, Role.STANDBY)) == 1
            name = workload.name if alone else f"{workload.name} {vm.number}"
        label = (*filter(None, [name]), *texts(f"member.{role}", language, number=number))
        yield Member(label, state, hosts.index(vm.host) if vm.host and not vm.copied else None)


def _offsite(workload: Workload, language: str) -> Copy | None:
    if (offsite := workload.offsite) is None:
        return None
    place = "azure" if offsite.kind == SITE_RECOVERY else "off-site"
    return Copy(offsite.kind, texts(f"copy.{offsite.kind}", language), (), place=place)


def _copy(workload: Workload, kind: str, members: int, language: str) -> Copy | None:
    copy = workload.copy
    certain = workload.machines_as(Role.MEMBER, Role.STANDBY, Role.REPLICA, Role.WITNESS)
    machines = [vm for vm in certain if vm.copied or vm.cluster != workload.cluster]
    if copy is None or not machines:
        return None
    own = copy.kind == "application"
    label = texts(f"copy.{workload.product}", language) if own else ()
    detail = texts("copy.synchronous" if copy.synchronous else "copy.asynchronous", language)
    if copy.interval_s:
        detail = texts("copy.interval", language, time=duration_text(copy.interval_s, language))
    return Copy(
        copy.kind,
        label or texts(f"copy.{copy.kind}", language),
        () if own and not workload.stateful else detail,
        copy.target,
        members=tuple(_members(workload, kind, machines, language, members + 1)),
        synchronous=copy.synchronous,
        mutual=own and workload.deployment == "multi-master",
    )


def _joined(service: Service, other: Service) -> Service:
    copy = service.copy
    if copy and other.copy:
        copy = replace(copy, members=copy.members + other.copy.members)
    return replace(
        service,
        workloads=service.workloads + other.workloads,
        members=service.members + other.members,
        copy=copy,
    )


def _as_directory(service: Service, blueprint: Blueprint, language: str) -> Service:
    """Controllers stand in for each other whatever their deployment is called."""
    if blueprint.workloads[service.workloads[0]].product != CONTROLLER:
        return service
    if len(blueprint.controllers_of(blueprint.clusters[service.cluster].site)) <= 1:
        return service
    members = tuple(
        replace(
            member, label=(*member.label[:-1], *texts("member.controller", language, number=number))
        )
        for number, member in enumerate(service.members, 1)
    )
    return replace(
        service,
        kind="directory",
        title=texts("directory", language),
        method=texts("method.directory", language, count=len(members)),
        members=members,
    )
