"""Seeded designs with every kind of storage and witness, and with several clusters at a site."""

import random

from tests.support.designs.pictured_designs import SIZE

_STORAGE = ("s2d", "s2d", "virtual-san", "iscsi", "fc-san")
_PRODUCTS = (
    "product: other",
    "product: other, instances: 6",
    "product: file-server",
    "product: ad-domain-controller, instances: 2",
    "product: sql-server, sql_edition: enterprise, deployment: ag",
    "product: web-server, stateful: no, deployment: farm, instances: 2",
)
_PURPOSES = ("general", "DMZ", "Lab", "Finance", "Desktops", "Research")


def random_platforms(seed, clusters, systems=None):
    """Return the text of a design that has a site for each number of ``clusters``."""
    source = random.Random(seed)
    names = ("Main", "Far", "North", "South")[: len(clusters)]
    purposes = {name: _PURPOSES[:count] for name, count in zip(names, clusters, strict=True)}
    lines = ["sites:", *(f"- {{{_site(source, name, purposes[name])}}}" for name in names)]
    lines.append("workloads:")
    for number in range(systems or source.randint(1, 20)):
        site = source.choice(names)
        answers = f"name: System {number}, site: {site}, {source.choice(_PRODUCTS)}, {SIZE}"
        if len(purposes[site]) > 1:
            answers += f", cluster: {source.choice(purposes[site])}"
        if source.random() < 0.3:
            answers += f", tolerated: {{outage: {source.choice(('2 min', '1 h'))}}}"
        if len(names) > 1 and source.random() < 0.6:
            target = "Far" if site == "Main" else "Main"
            answers += f", survive: {{site: yes}}, second_copy: {{site: {target}}}"
        lines.append(f"- {{{answers}}}")
    return "\n".join(lines)


def _site(source, name, purposes):
    answers = f"name: {name}, host_release: 2025, host_cores: 16, host_memory: 400"
    answers += f", shared_storage: {{{source.choice(_STORAGE)}: yes}}"
    two_places = source.choice(("no", "no", "no", "yes"))
    answers += f", witness: {{azure: {source.choice(('yes', 'no'))}, two_places: {two_places}}}"
    if len(purposes) == 1:
        return f"{answers}, host_count: {source.choice((2, 4, 6))}"
    plan = "; ".join(f"{purpose}: {source.choice((2, 4, 6))}" for purpose in purposes)
    return f"{answers}, clusters: {{plan: '{plan}'}}"
