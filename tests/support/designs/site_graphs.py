"""Designs whose sites copy to each other in any pattern."""

import random

from tests.support.designs.branch_design import SIZE

_COPIES = {"azure": "azure-site-recovery", "backup": "backup-restore"}


def copying(count: int, routes: list[tuple[int, int | str]], strict: tuple[int, ...] = ()) -> str:
    """A workload for each route; those of the ``strict`` sites ask for more than they get."""
    offsite = {
        "azure": "azure: yes, azure_mbps: 200",
        "backup": "backup: yes, backup_hours: 12, restore_mb_s: 200, lead_hours: 1",
    }
    lines = ["sites:"]
    for site in range(count):
        places = ", ".join(words for place, words in offsite.items() if (site, place) in routes)
        lines.append(
            f"- {{name: S{site}, host_release: 2025, host_count: {1 + site % 2},"
            f" offsite: {{{places}}}}}"
        )
    lines.append("workloads:")
    for number, (source, target) in enumerate(routes):
        where = "" if target in _COPIES else f", second_copy: {{site: S{target}}}"
        lines.append(
            f"- {{name: W{number}, site: S{source}, product: other, {SIZE}{where},"
            f" wishes: {{second_copy: {_COPIES.get(target, 'hyper-v-replica')}}},"
            " survive: {site: yes, host: no},"
            f" disaster: {{outage: {5 if source in strict else 480} min}}}}"
        )
    return "\n".join(lines)


def random_copying(seed: int, count: int) -> str:
    """Each site copies to up to three others, to Azure or to a backup."""
    lot = random.Random(seed)
    routes = [
        (source, target)
        for source in range(count)
        for target in lot.sample([*range(count), *_COPIES], lot.choice((0, 1, 1, 2, 3)))
        if target != source
    ]
    return copying(count, routes or [(0, 1)], tuple(lot.sample(range(count), seed % 3)))
