"""Updates what a site says of its hosts from a newer inventory, except what the user changed.

The design keeps the hosts of the last import, so the answers that it gave can be told from others.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from facts.cluster_plan import QUESTION as CLUSTER_PLAN
from facts.design import Design, Entity
from facts.existing import is_existing_site, replaces_hosts
from facts.hosts.larger import LARGER_HOSTS
from facts.hosts.listed import LISTED, HostSize, listed_hosts
from facts.hosts.memory import MEMORY_QUESTIONS
from facts.inventory.changes import InventoryChange, with_missing_answers_filled
from facts.inventory.coverage import Coverage
from facts.inventory.model import ListedHost, ListedMachine
from facts.inventory.site_matching import place_key
from facts.inventory.to_design import site_answers_from_hosts, size_of_host
from facts.question_bank import UNKNOWN, Value, by_id

_Answers = Mapping[str, Value]
_ALL_CORES = "old_hosts.cores"
_OF_VSPHERE = ("vsphere.hosts", "vsphere.host_memory", "vsphere.alike", _ALL_CORES)
_OF_HYPER_V = ("host_count", "host_cores", *MEMORY_QUESTIONS, *LARGER_HOSTS, CLUSTER_PLAN)
_NEVER_TYPED = ("old_hosts.busy_cores", LISTED)
_OF_ALL_HOSTS = (*_OF_VSPHERE, "old_hosts.busy_cores")


def sites_with_hosts_updated(
    design: Design,
    sites: Mapping[str, str],
    listed: Sequence[ListedMachine],
    coverage: Coverage,
    changes: list[InventoryChange],
) -> Iterator[Entity]:
    """Yield the sites with what the inventory says of their hosts, and add to ``changes``."""
    for site in design.sites:
        machines = [replace(vm, site="") for vm in listed if sites[vm.site] == site.name]
        stated = _answers_from_listed_hosts(site, machines, coverage, changes)
        updated, others = _with_hosts_updated(site, stated)
        values = ((key, site.answers.get(key), updated.answers.get(key)) for key in by_id("site"))
        changes += (
            InventoryChange("followed", key, site.name, ((key, old, new),))
            for key, old, new in values
            if old != new
        )
        yield with_missing_answers_filled(updated, others, changes)


def _answers_from_listed_hosts(
    site: Entity,
    machines: Sequence[ListedMachine],
    coverage: Coverage,
    changes: list[InventoryChange],
) -> _Answers:
    """Return the answers that the files give, together with the hosts that they do not cover.

    That works for Hyper-V hosts. For hosts that are to be replaced, a part of a site gives none.
    """
    hosts, is_partial = coverage.hosts[site.name], bool(coverage.unlisted_machines(site.name))
    is_running = any(host.is_existing_hyper_v_host for host in hosts)
    has_others = any(not host.is_existing_hyper_v_host for host in hosts)
    if is_partial and (has_others or not is_running):
        given = Counter(map(_cluster_and_size, hosts))
        if given - Counter(_stored_hosts(site)) and not is_existing_site(site.answers):
            changes.append(InventoryChange("hosts-kept", site.name))
        return {}
    may_lack_hosts = is_partial or any(host.hyper_v for host in hosts)
    unlisted = (
        coverage.unlisted_hosts(site) if may_lack_hosts and is_existing_site(site.answers) else []
    )
    hosts = [*hosts, *unlisted]
    if Counter(map(_cluster_and_size, hosts)) == (stored := Counter(_stored_hosts(site))):
        # the order of the files must not change the text of an answer
        order = {host: rank for rank, host in enumerate(stored)}
        hosts.sort(key=lambda host: order[_cluster_and_size(host)])
    stated = site_answers_from_hosts(
        site.name, {"": site.name}, machines, [replace(host, site="") for host in hosts]
    )
    if is_partial or unlisted:
        stated |= {key: site.answers[key] for key in _OF_ALL_HOSTS if key in site.answers}
    if unlisted:
        changes.append(InventoryChange("hosts-unlisted", site.name))
        del stated["host_release"]
    return stated


def _cluster_and_size(host: ListedHost) -> tuple[str, HostSize]:
    return place_key(host.cluster), size_of_host(host)


def _stored_hosts(site: Entity) -> list[tuple[str, HostSize]]:
    return [(place_key(cluster), size) for cluster, size in listed_hosts(site.answers)]


def _with_hosts_updated(site: Entity, stated: _Answers) -> tuple[Entity, dict[str, Value]]:
    """Return the updated site, and other answers of the inventory, which overrule none."""
    answers, others = dict(site.answers), dict[str, Value]()
    before = _answers_of_last_import(site, is_hyper_v="standing" in stated)
    for keys in _questions_that_change_together(site, stated):
        is_untouched = all(answers.get(key) in (None, before.get(key)) for key in keys)
        if is_untouched or keys == _NEVER_TYPED:
            answers = {key: value for key, value in answers.items() if key not in keys}
            answers |= {key: stated[key] for key in keys if key in stated}
        else:
            new = (key for key in keys if key in stated and stated[key] != before.get(key))
            others |= {key: stated[key] for key in new}
    release = ["host_release"] if _keeps_hyper_v_hosts(site) else []
    for key in ("vsphere.leaving", "vsphere.hosts", *release):
        if stated.get(key, UNKNOWN) not in (UNKNOWN, before.get(key)):
            others[key] = stated[key]
    return replace(site, answers=answers), others


def _keeps_hyper_v_hosts(site: Entity) -> bool:
    return is_existing_site(site.answers) and not replaces_hosts(site.answers)


def _questions_that_change_together(site: Entity, stated: _Answers) -> Iterator[tuple[str, ...]]:
    """Yield the questions that an inventory answers. One that says less than the last is ignored.

    The sizes of Hyper-V hosts could contradict each other, so all of them follow or none.
    """
    has_sizes = any(any(size) for _, size in listed_hosts(stated))
    had_sizes = any(any(size) for _, size in listed_hosts(site.answers)) or any(
        key in site.answers for key in (_ALL_CORES, "vsphere.host_memory")
    )
    if not (LISTED in stated or _ALL_CORES in stated) or (had_sizes and not has_sizes):
        return
    yield _NEVER_TYPED
    yield from ((key,) for key in _OF_VSPHERE)
    if "standing" in stated and _keeps_hyper_v_hosts(site):
        yield _OF_HYPER_V


def _answers_of_last_import(site: Entity, *, is_hyper_v: bool) -> _Answers:
    """Return the answers that the hosts of the last import gave.

    Earlier releases did not keep those hosts, and a site on Hyper-V keeps no others. There, the
    total of the cores shows that the answers on the replaced hosts come from an import.
    """
    is_listed = LISTED in site.answers
    is_imported = _ALL_CORES in site.answers and (is_hyper_v or not is_listed)
    replaced = {
        key: site.answers[key] for key in _OF_VSPHERE if is_imported and key in site.answers
    }
    hosts = [
        ListedHost(
            str(number),
            cluster,
            cores=size.cores,
            memory_gb=size.memory_gb,
            vsphere=not is_hyper_v,
            hyper_v=is_hyper_v,
        )
        for number, (cluster, size) in enumerate(listed_hosts(site.answers))
    ]
    return replaced | site_answers_from_hosts(site.name, {"": site.name}, [], hosts)
