"""The sites and systems from which the tests of fixes build their designs."""

import json

from facts.design_file import parse

AD = "ad-domain-controller"
RESTART = {"survive": {"maintenance": True}, "tolerated": {"outage": "15 min"}}
EXISTING = {"host_release": 2022, "standing": True, "host_count": 1, "host_installed_memory": 192}
MAIN, DR = (
    {"name": "Main", "host_release": 2025},
    {"name": "DR", "role": "dr", "host_release": 2025},
)
LINK = {"between": ["Main", "DR"]}


def design_of(sites, workloads, links=()):
    parts = {"sites": sites, "workloads": workloads, "links": list(links)}
    return parse(json.dumps({"schema": 1, "as_of": "2027-01-01", **parts})).design


def system(name, product, processors, memory, disk_gb, **more):
    sizes = {"processors": processors, "memory": memory, "disk_gb": disk_gb}
    return {"name": name, "site": "Main", "product": product, **sizes, **more}
