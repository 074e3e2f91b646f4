"""Which networks of a site share the ports of its hosts under the chosen pattern."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from facts.releases import is_release, order
from knowledge.advice import Advice
from knowledge.decisions import CONVERGING, HOST_NETWORKS, PORT_GROUPS
from knowledge.guidance import guidance
from knowledge.reasoning.resolved_answers import answers_of
from knowledge.terms import Verdict
from knowledge.verdicts import UNDETERMINED, VERDICTS

PATTERN = "network_pattern"
OWN = "own-network"


@dataclass(frozen=True)
class SharedPorts:
    """Ports of each host that several kinds of networks share, and how they stand in for another.

    ``redundancy`` and ``switch`` are options of the decisions that a network on ports of its own
    has for this. Of the kinds that are ``open`` it is not settled whether the hosts need them.
    """

    kinds: tuple[str, ...]
    redundancy: str
    switch: str
    open: frozenset[str] = frozenset()


def shared_ports(advice: Advice, site: str) -> tuple[SharedPorts, ...]:
    """Groups of networks on the same ports, those of the virtual switch first."""
    chosen = advice.decision(PATTERN, site).chosen
    release = str(answers_of(advice).sites[site]["host_release"].value)
    ways = ((team_below(release), "shared-switch"), ("separate-segments", "no-switch"))
    # what would need a network of its own elsewhere has its place here
    needed = {
        kind: advice.decision(f"network.{kind}", site).option(OWN).verdict for kind in CONVERGING
    }
    unsure = frozenset(kind for kind, verdict in needed.items() if verdict == UNDETERMINED)
    groups = [
        tuple(kind for kind in kinds if needed[kind] != Verdict.NOT_APPLICABLE)
        for kinds in PORT_GROUPS.get(chosen, ())
    ]
    return tuple(
        SharedPorts(kinds, *way, unsure.intersection(kinds))
        for kinds, way in zip(groups, ways, strict=False)
        if kinds
    )


def sure_networks(advice: Advice, site: str) -> set[str]:
    """The kinds of networks that a site surely has, on shared ports or on their own."""
    shared = {kind for kind, group in sharing(advice, site).items() if kind not in group.open}
    return shared | {
        kind
        for kind in may_be_on_their_own(advice, site)
        if advice.decision(f"network.{kind}", site).chosen == OWN
    }


def role_on_shared_ports(advice: Advice, site: str, kind: str) -> str:
    """The role in the cluster that fits a network on shared ports; empty while that is open."""
    options = advice.decision(f"network_role.{kind}", site).options
    if any(option.verdict == UNDETERMINED for option in options):
        return ""
    return max(options, key=lambda option: VERDICTS.index(option.verdict)).id


def sharing(advice: Advice, site: str) -> Mapping[str, SharedPorts]:
    """Each kind of network that shares ports, with the group that it belongs to."""
    return {kind: group for group in shared_ports(advice, site) for kind in group.kinds}


def address_groups(advice: Advice, site: str) -> tuple[tuple[str, ...], ...]:
    """Kinds of networks of the hosts, those together that use the same addresses.

    Networks on shared ports without a virtual switch do; on a switch each has an adapter.
    """
    shared = sharing(advice, site)
    result: dict[str, tuple[str, ...]] = {}
    for kind in HOST_NETWORKS:
        group = shared.get(kind)
        together = (kind,) if group is None or group.switch == "shared-switch" else group.kinds
        result.setdefault(together[0], together)
    return tuple(result.values())


def may_be_on_their_own(advice: Advice, site: str) -> tuple[str, ...]:
    """Kinds of networks that the pattern does not put on shared ports for sure."""
    return tuple(
        decision.topic.partition(".")[2]
        for decision in advice.decisions
        if decision.name == site and decision.topic.startswith("network.") and decision.shown
    )


def team_below(release: str) -> str:
    """How the adapters below the switch are joined on a release; SET where that is unknown."""
    from_release = str(guidance()["set-from-2016"].values["from_release"])
    early = is_release(release) and order(release) < order(from_release)
    return "lbfo-team" if early else "set"
