"""Works out the dependencies of each workload, both listed in the design and assumed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Set
from dataclasses import replace
from typing import NamedTuple

from facts.controllers import is_running_controller
from facts.dependencies import servers_assumed_as_dependencies, with_transitive_dependencies
from facts.design import Design
from facts.environments import TESTING, environment_of
from facts.products import Trait, has_trait
from facts.question_bank import UNKNOWN
from knowledge.estate.blueprint.model import (
    CONTROLLER,
    NOT_WINDOWS_SERVER,
    AnswerKey,
    Dependency,
    Origin,
    Role,
    Workload,
)

_SQL_SERVER = "sql-server"
_BROKER, _SESSION_HOST = "remote-desktop-broker", "remote-desktop-session-host"


def assumed_database_and_broker_products(product: str, *, needs_database: bool) -> tuple[str, ...]:
    """Return the products that a workload is assumed to need, besides the directory."""
    database = (_SQL_SERVER,) if needs_database else ()
    broker = (_BROKER,) if product == _SESSION_HOST else ()
    return (*database, *broker)


def are_connected_in_same_domain(design: Design, site: str, other: str) -> bool:
    """Return whether domain controllers at one site can serve the other site.

    The sites must be connected, and no answer may put them in different domains or leave that
    unknown. The result is true for the same site.
    """
    connected = design.link(site, other).answers.get("connected", "yes") == "yes"
    return connected and _trust_allows_same_domain(design, site, other)


class Directories(NamedTuple):
    """The controller workloads by site, as ``Blueprint.directories`` and ``test_directories``."""

    by_site: Mapping[str, tuple[str, ...]]
    by_test_system: Mapping[str, Mapping[str, tuple[str, ...]]]


def controller_workloads_by_site(
    design: Design, workloads: Mapping[str, Workload], sites: Mapping[str, str], adding: Set[str]
) -> Directories:
    """Return the running controller workloads that serve each site, local or at linked sites.

    A site that is ``adding`` a controller may join through any site where a controller runs.
    ``sites`` maps each cluster to its site. Test controllers serve only test systems.
    """
    running = [
        workload
        for name, workload in workloads.items()
        if workload.product == CONTROLLER and is_running_controller(design.workload(name))
    ]
    tests = _workload_names_in_test_environment(design).intersection(workloads)
    of_all = _controllers_by_site(design, running, sites, adding)
    in_production = [controller for controller in running if controller.name not in tests]
    if len(in_production) == len(running) or tests.issuperset(workloads):
        return Directories(of_all, {})
    by_site = _controllers_by_site(design, in_production, sites, adding)
    return Directories(by_site, dict.fromkeys(sorted(tests), of_all))


def _controllers_by_site(
    design: Design, controllers: Sequence[Workload], sites: Mapping[str, str], adding: Set[str]
) -> dict[str, tuple[str, ...]]:
    directories = {
        site.name: tuple(
            controller.name
            for controller in controllers
            if are_connected_in_same_domain(design, site.name, controller.site)
        )
        for site in design.sites
    }
    running = (
        vm for group in controllers for vm in group.machines_in_roles(Role.MEMBER, Role.STANDBY)
    )
    pending = sorted({sites[vm.cluster] for vm in running} | adding)
    alone = sorted(site for site in adding if not directories[site])
    while alone and pending:
        partner = pending.pop(0)
        for site in [site for site in alone if are_connected_in_same_domain(design, site, partner)]:
            homes = (group.site for group in controllers if group.name in directories[partner])
            if directories[partner] and all(
                _trust_allows_same_domain(design, site, home) for home in homes
            ):
                directories[site] = directories[partner]
                alone.remove(site)
                pending.append(site)
    return directories


def _trust_allows_same_domain(design: Design, site: str, other: str) -> bool:
    return design.link(site, other).answers.get("trust") in (None, "same-domain")


def unknown_domain_answers_by_site(
    design: Design, workloads: Mapping[str, Workload]
) -> dict[str, list[AnswerKey]]:
    """Return for each site the unknown answers on whether remote controllers share its domain."""
    served = sorted(
        {workload.site for workload in workloads.values() if workload.product == CONTROLLER}
    )
    return {
        site.name: [
            AnswerKey("link", link.name, question)
            for link in (design.link(site.name, other) for other in served if other != site.name)
            for question in ("connected", "trust")
            if link.answers.get(question) == UNKNOWN
        ]
        for site in design.sites
    }


def build_dependencies(
    design: Design,
    workloads: Mapping[str, Workload],
    listed: Mapping[str, Sequence[str]],
    directories: Directories,
) -> dict[str, tuple[Dependency, ...]]:
    """Return the listed and the assumed dependencies of every workload.

    A dependency is not assumed if it would close a cycle.
    """
    graph = {name: list(listed.get(name, ())) for name in workloads}
    result = {
        name: [
            _build_dependency(workloads[provider], (provider,), Origin.GIVEN)
            for provider in graph[name]
        ]
        for name in workloads
    }
    for name, dependency in _add_assumed_databases_and_brokers(design, workloads, graph):
        result[name].append(dependency)
    below = with_transitive_dependencies(
        graph, (name for name, workload in workloads.items() if workload.product == CONTROLLER)
    )
    for name, workload in workloads.items():
        if name in below:
            continue
        by_site = directories.by_test_system.get(name, directories.by_site)
        # naming one controller means its domain
        result[name] = [
            replace(dependency, providers=by_site[workloads[dependency.providers[0]].site])
            if dependency.kind == "directory"
            else dependency
            for dependency in result[name]
        ]
        if may_run_windows_server(workload):
            result[name].append(Dependency("directory", by_site[workload.site], Origin.ASSUMED))
    return {
        name: tuple(dependency for dependency in dependencies if dependency.providers)
        for name, dependencies in result.items()
    }


def _add_assumed_databases_and_brokers(
    design: Design, workloads: Mapping[str, Workload], graph: dict[str, list[str]]
) -> list[tuple[str, Dependency]]:
    """Return the databases and brokers that are needed but not named, and add them to ``graph``."""
    assumed = []
    for product in (_SQL_SERVER, _BROKER):
        servers = [
            design.workload(name) for name in workloads if workloads[name].product == product
        ]
        below = with_transitive_dependencies(graph, (server.name for server in servers))
        for name, workload in workloads.items():
            needs = product in assumed_database_and_broker_products(
                workload.product, needs_database=workload.needs_database
            )
            named = any(workloads[provider].product == product for provider in graph[name])
            if needs and servers and not named and name not in below:
                near = tuple(
                    servers_assumed_as_dependencies(design, design.workload(name), servers)
                )
                assumed.append((name, _build_dependency(workloads[near[0]], near, Origin.ASSUMED)))
                graph[name] += near
    return assumed


def _workload_names_in_test_environment(design: Design) -> set[str]:
    return {entity.name for entity in design.workloads if environment_of(design, entity) == TESTING}


def providers_by_workload(dependencies: Mapping[str, Sequence[Dependency]]) -> dict[str, list[str]]:
    """Return the names of the workloads on which each workload directly depends."""
    return {
        name: [provider for dependency in needed for provider in dependency.providers]
        for name, needed in dependencies.items()
    }


def workloads_serving_production(
    design: Design, dependencies: Mapping[str, Sequence[Dependency]]
) -> set[str]:
    """Return the workloads that may be in production, and all that they depend on."""
    graph = providers_by_workload(dependencies)
    return with_transitive_dependencies(
        graph, graph.keys() - _workload_names_in_test_environment(design)
    )


def may_run_windows_server(workload: Workload) -> bool:
    """Return whether any VM of a workload is assumed to run Windows Server and join the domain."""
    return any(vm.guest_system not in NOT_WINDOWS_SERVER for vm in workload.machines)


def _build_dependency(provider: Workload, names: tuple[str, ...], origin: Origin) -> Dependency:
    """Return the dependency on the workloads ``names``, which run the product of ``provider``.

    A database always counts as holding data. Another provider does only if the user named it and it
    is not an infrastructure product.
    """
    kind = _dependency_kind(provider)
    is_named = origin is Origin.GIVEN and not has_trait(provider.product, Trait.INFRASTRUCTURE)
    return Dependency(kind, names, origin, holds_data=is_named or kind == "database")


def _dependency_kind(provider: Workload) -> str:
    if provider.product == CONTROLLER:
        return "directory"
    return "database" if has_trait(provider.product, Trait.DATABASE) else "workload"
