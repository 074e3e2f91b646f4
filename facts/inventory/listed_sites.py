"""Gives every machine of an inventory a site, if some of them state one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from facts.inventory.model import ListedMachine
from facts.visible_text import normalise_for_comparison


def with_sites_unified_and_filled_in(machines: Sequence[ListedMachine]) -> Sequence[ListedMachine]:
    """Return the machines with one spelling for each site, and with missing sites filled in.

    A machine without a site takes that of its host, its cluster or the row above, or else the
    largest site.
    """
    located = [machine for machine in machines if machine.site and machine.left_out != "total"]
    if not located:
        return machines
    counts = Counter(machine.site for machine in located)
    spellings: dict[str, str] = {}
    sites = {
        site: spellings.setdefault(normalise_for_comparison(site).strip(" .,。、"), site)
        for site in counts
    }
    by_host = {machine.host: machine.site for machine in located if machine.host}
    by_cluster: dict[str, str] = {}
    for machine in located:
        unique = by_cluster.get(machine.cluster, machine.site) == machine.site
        by_cluster[machine.cluster] = machine.site if machine.cluster and unique else ""
    largest = max(counts, key=counts.__getitem__)
    above: dict[str, str] = {}
    placed = []
    for machine in machines:
        if machine.site in sites:
            site = above[machine.table] = sites[machine.site]
        else:
            neighbour = by_host.get(machine.host) or by_cluster.get(machine.cluster)
            site = sites[neighbour or above.get(machine.table, largest)]
        same = site == machine.site
        placed.append(
            machine if same else replace(machine, site=site, site_assumed=not machine.site)
        )
    return placed
