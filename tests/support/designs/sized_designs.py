"""Sized designs written as their differences from roomy hosts and a small workload."""

import json

from facts.design_file import parse

AS_OF = "2026-12-25"
SITES = ("A", "B", "C")
SITE = {
    "host_release": 2025,
    "host_count": 3,
    "host_memory": 512,
    "volume_gb": 20000,
    "shared_storage": {"fc-san": "yes"},
}
LINK = {"connected": "yes", "trust": "same-domain", "replica_mbps": 1000}
WORKLOAD = {
    "site": "A",
    "product": "other",
    "memory": 16,
    "disk_gb": 100,
    "survive": {"host": "yes"},
}


def merged(base, changes):
    """Nested mappings combined; None removes a key."""
    result = dict(base)
    for key, value in changes.items():
        if value is None:
            result.pop(key, None)
        elif isinstance(value, bool):
            result[key] = "yes" if value else "no"
        elif isinstance(value, dict):
            result[key] = merged(result.get(key, {}), value)
        else:
            result[key] = value
    return result


def design_text(parts, changes=None):
    """A design file. Keys are the sites A, B and C, ``link``, and the names of workloads."""
    defaults = {"A": SITE, "B": {**SITE, "role": "dr"}, "C": SITE, "link": LINK}
    names = {"A": {}, "link": {}, **parts, **(changes or {})}
    full = {name: defaults.get(name, WORKLOAD) for name in names}
    full = merged(merged(full, parts), changes or {})
    link = full.pop("link")
    sites = [{"name": name, **full.pop(name)} for name in SITES if name in full]
    links = [
        {"between": [first["name"], second["name"]], **link}
        for index, first in enumerate(sites)
        for second in sites[index + 1 :]
    ]
    workloads = [{"name": name, **answers} for name, answers in full.items()]
    return json.dumps({"schema": 1, "sites": sites, "links": links, "workloads": workloads})


def sized_design(parts, changes=None):
    """The same, read as an architect's file is."""
    loaded = parse(design_text(parts, changes))
    assert loaded.design is not None, loaded.problems
    return loaded.design
