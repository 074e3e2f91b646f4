"""A plan for the networks is compared with the networks as built. Model-labelled."""

import json
from random import Random

from facts.design_file import parse
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.explain.unfollowed import RequestedOption

USUAL = {
    "guest-service": {"plan": "own-network", "redundancy": "set", "role": "absent"},
    "csv": {"plan": "own-network", "redundancy": "separate-segments", "role": "1"},
}


def blueprint_with(networks, adapters=4):
    design = parse(f"""\
schema: 1
sites:
- {{name: Clinic, host_release: 2022, host_count: 3, shared_storage: {{s2d: yes}},
   s2d: {{network: rdma-25, media: all-flash}}, adapters: {adapters},
   networks: {json.dumps(networks)}}}
workloads: [{{name: Records, site: Clinic, product: other}}]
""").design
    return blueprint_of(advise(design, "2026-12-28"))


def not_followed(networks, adapters=4):
    return {plan.decision for plan in blueprint_with(networks, adapters).unfollowed}


def test_the_usual_layout_of_a_small_s2d_cluster_is_followed():
    assert not_followed(USUAL) == set()


def test_every_part_of_that_plan_is_followed():
    random = Random(0)
    for _ in range(8):
        part = {
            kind: {key: plan[key] for key in ("plan", random.choice([*plan]))}
            for kind, plan in random.sample([*USUAL.items()], random.randint(1, 2))
        }
        assert not_followed(part) == set(), part


def test_on_two_ports_only_the_roles_and_the_team_are_followed():
    expected = {"network.guest-service", "network.csv", "network_redundancy.csv"}
    assert not_followed(USUAL, adapters=2) == expected


def test_a_discouraged_role_on_shared_ports_is_built_and_objected_to():
    blueprint = blueprint_with(USUAL | {"csv": USUAL["csv"] | {"role": "3"}})
    assert not blueprint.unfollowed
    assert blueprint.discouraged_wishes == (RequestedOption("Clinic", "network_role.csv", "3"),)


def test_two_dedicated_networks_cannot_share_their_ports():
    plan = USUAL | {"live-migration": {"plan": "own-network"}}
    assert not_followed(plan) == {"network.csv", "network.live-migration"}
