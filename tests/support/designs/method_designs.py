"""Designs around one workload W, whose methods and cures are compared."""

import random

from facts.design import Design, Entity
from facts.question_bank import by_id
from tests.support.finished_designs import finished

AS_OF = "2026-12-26"
PRODUCTS = tuple(by_id("workload")["product"].words)


def advice_on(text):
    return finished(f"schema: 1\n{text}", AS_OF, propose=True)


def on_a_san(workload, release="2025", site=""):
    return advice_on(
        f"sites: [{{name: Main, host_release: {release}, host_count: 3,"
        f" shared_storage: {{iscsi: yes}}{site}}}]\n"
        "workloads:\n- {name: Other, site: Main, product: other, guest_system: linux}\n"
        f"- {{name: W, site: Main, {workload}}}"
    )


def random_design(seed):
    draw = random.Random(seed)
    site = {"host_release": draw.choice(("2016", "2019", "2022", "2025"))}
    if draw.random() < 0.6:
        storage = draw.choice(("iscsi", "fc-san", "s2d"))
        site |= {"host_count": draw.randint(2, 5), f"shared_storage.{storage}": "yes"}
    sites = [Entity("Main", site)]
    if draw.random() < 0.5:
        sites.append(Entity("DR", {"role": "dr", "host_release": site["host_release"]}))
    workloads = []
    for number, product in enumerate(draw.sample(PRODUCTS, 3)):
        answers = {"site": "Main", "product": product}
        optional = {
            "instances": draw.randint(1, 3),
            "memory": draw.choice((8, 64)),
            "tolerated.outage": draw.choice((120, 900, 14_400)),
            "survive.site": draw.choice(("yes", "no")),
        }
        answers |= {key: value for key, value in optional.items() if draw.random() < 0.4}
        workloads.append(Entity(f"W{number}", answers))
    return Design(sites=tuple(sites), workloads=tuple(workloads))


SAN = "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
SIZE = "processors: 2, memory: 8, disk_gb: 100"


def estate(workload, main=SAN, other="", more="", names=("W",)):
    sites = f"{{name: Main, {main}}}"
    if other:
        sites += f", {{name: DR, role: dr, {other}}}"
    workloads = ", ".join(f"{{name: {name}, site: Main, {SIZE}, {workload}}}" for name in names)
    return advice_on(f"sites: [{sites}]\nworkloads: [{workloads}]\n{more}")
