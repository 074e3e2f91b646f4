"""Small designs whose recovery targets are hard to reach, so that they need a plan."""

import random

import yaml

from facts.design_file import parse

MAIN = {"name": "Main", "host_release": 2025}
RECOVERY = {"name": "DR", "role": "dr", "host_release": 2025}
SIZE = {"site": "Main", "processors": 4, "memory": 16, "disk_gb": 1000}


def design_of(sites, workloads, links=()):
    content = {"schema": 1, "as_of": "2027-01-03", "sites": sites, "workloads": workloads}
    dumper = type("Dumper", (yaml.SafeDumper,), {"ignore_aliases": lambda *_: True})
    return parse(yaml.dump(content | {"links": [*links]}, Dumper=dumper)).design


def troubled_design(seed):
    """Return one to three systems with hard targets, on hosts that are mostly still to propose."""
    source = random.Random(seed)
    main, links = dict(MAIN), []
    if source.random() < 0.3:
        main |= {"standing": "yes", "host_count": 2, "host_memory": 48, "host_cores": 16}
        main |= {"shared_storage": {"iscsi": "yes"}, "switches": source.choice((1, 2))}
    if source.random() < 0.7:
        links = [{"between": ["Main", "DR"], "replica_mbps": source.choice((5, 100))}]
        links[0]["round_trip"] = "more"
    workloads = []
    for number in range(source.randint(1, 3)):
        product = source.choice(("file-server", "sql-server", "other", "web-server"))
        workload = {"name": f"System {number}", "product": product, **SIZE}
        workload["memory"] = source.choice((8, 32, 96))
        workload["tolerated"] = {"outage": source.choice(("1 min", "5 min", "1 h"))}
        workload["disaster"] = {
            "outage": source.choice(("15 min", "4 h")),
            "loss": source.choice((0, "15 min") if number else (0,)),
        }
        workloads.append(workload)
    return design_of([main, RECOVERY] if links else [main], workloads, links)
