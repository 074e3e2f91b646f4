"""The teams, switches, addresses and cluster networks that the scripts build."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator

from documents.handover.build.parameters import FILL_IN
from documents.handover.build.scope import ClusterScope, Values
from knowledge.decisions import GUEST_NETWORKS, HOST_NETWORKS
from knowledge.estate.blueprint.cable_plan import ADDRESS_EACH, Port, group_ports_by_path
from knowledge.reasoning.explain.shared_ports import (
    cluster_role_on_shared_ports,
    host_networks_grouped_by_address,
    shared_ports_by_network_kind,
)

_NAMES = {
    "guest-service": "Guests",
    "management": "Management",
    "csv": "Cluster",
    "live-migration": "Migration",
    "iscsi-host": "iSCSI",
    "iscsi-guest": "Guest iSCSI",
}
"""The name of each kind of network in Windows, whatever the language."""
_SHARED_SWITCH = "Converged"
_WEIGHTS = {"management": 10, "csv": 10, "live-migration": 40, "iscsi-host": 40}
"""Bandwidth weights, as in the task ``set-bandwidth-weights``."""
_WITH_HOST_ADAPTER = ("shared-switch", "host-switch")


class Networks:
    """The networks of one cluster."""

    def __init__(self, scope: ClusterScope) -> None:
        self.scope = scope
        self.shared = shared_ports_by_network_kind(scope.advice, scope.site)
        self.groups = host_networks_grouped_by_address(scope.advice, scope.site)
        self.weighted = scope.has_task("set-bandwidth-weights")

    def ports_grouped_by_address(self, kind: str) -> list[list[Port]]:
        """Return the ports of a network: one list for a team, or one for each separate path."""
        return group_ports_by_path(self.scope.ports_carrying_network(kind))

    def network_and_first_port_per_subnet(self) -> Iterator[tuple[str, int]]:
        """Yield the kind of network and the number of the first port for each host subnet."""
        for kind, *_ in self.groups:
            yield from ((kind, ports[0].number) for ports in self.ports_grouped_by_address(kind))

    def cluster_network_role(self, kind: str) -> str:
        """Return the role of a network in the cluster, or "" if no role fits."""
        if kind in self.shared:
            return cluster_role_on_shared_ports(self.scope.advice, self.scope.site, kind)
        return self.scope.built_option(f"network_role.{kind}")

    def networks_on_vendor_team_interfaces(self) -> list[str]:
        """Return the kinds of network whose interface a vendor's teaming tool creates and names."""
        ways = {kind: self._redundancy_and_virtual_switch(kind) for kind, *_ in self.groups}
        return [
            kind
            for kind, (team, switch) in ways.items()
            if team == "vendor-team" and switch != "shared-switch"
        ]

    def _bandwidth_weight_if_used(self, kind: str) -> int | None:
        carries_storage = kind == "csv" and self.scope.storage == "s2d"
        return _WEIGHTS["iscsi-host" if carries_storage else kind] if self.weighted else None

    def _vlan_id_from_design_or_sheet(self, kind: str, port: Port) -> int | None:
        port_vlan = self.scope.sheet_value_or_none("vlan", kind, port.number)
        common = self.scope.sheet_value_or_none("vlan", kind)
        vlan: int | None = port.vlan or (common if port_vlan is None else port_vlan)
        return vlan

    def _redundancy_and_virtual_switch(self, kind: str) -> tuple[str, str]:
        """Return the kinds of redundancy and of virtual switch that a network's ports have."""
        ports = self.scope.ports_carrying_network(kind)
        return (ports[0].redundancy, ports[0].virtual_switch) if ports else ("", "")

    def team_switch_and_vlan_values(self) -> Values:
        """Return the script values for teams, virtual switches, host adapters and guest VLANs."""
        teams: list[Values] = []
        switches: dict[str, Values] = {}
        adapters: list[Values] = []
        for kind, name in _NAMES.items():
            numbers = [port.number for port in self.scope.ports_carrying_network(kind)]
            redundancy, switch = self._redundancy_and_virtual_switch(kind)
            if not numbers:
                continue
            shared = switch == "shared-switch"
            team = _SHARED_SWITCH if shared else name
            if redundancy == "lbfo-team" and not (shared and _SHARED_SWITCH in switches):
                teams.append({"Name": f"{team} team", "Ports": numbers})
            if switch in ("own-switch", *_WITH_HOST_ADAPTER):
                for index, ports in enumerate(self.ports_grouped_by_address(kind), 1):
                    label = f"{team} {index}" if redundancy in ADDRESS_EACH else team
                    switches[label] = {
                        "Name": label,
                        "Ports": [port.number for port in ports],
                        "Team": f"{team} team" if redundancy == "lbfo-team" else None,
                        "Embedded": redundancy == "set",
                        "Weighted": shared and self.weighted,
                    }
            if switch in _WITH_HOST_ADAPTER and kind in HOST_NETWORKS:
                vlan, weight = (
                    self.scope.sheet_value_or_placeholder("vlan", kind),
                    self._bandwidth_weight_if_used(kind),
                )
                adapters.append({"Name": name, "Switch": team, "Vlan": vlan, "Weight": weight})
        return {
            "Teams": teams,
            "Switches": [*switches.values()],
            "HostAdapters": adapters,
            "GuestVlans": [
                {
                    "Network": _NAMES[kind],
                    "Port": port.number,
                    "Vlan": self._vlan_id_from_design_or_sheet(kind, port),
                }
                for kind in GUEST_NETWORKS
                for port in self.scope.ports_carrying_network(kind)
            ],
        }

    def host_address_values(self, host: int) -> Iterator[Values]:
        """Yield the values of each address of a host: on a port, team or virtual adapter."""
        for kind, *_ in self.groups:
            redundancy, switch = self._redundancy_and_virtual_switch(kind)
            alone = redundancy in ADDRESS_EACH
            interface: str | None = None if alone else f"{_NAMES[kind]} team"
            if switch in _WITH_HOST_ADAPTER:
                interface = f"vEthernet ({_NAMES[kind]})"
            elif redundancy == "vendor-team":
                interface = self.scope.sheet_value_or_placeholder("team-interface", kind)
            for index, ports in enumerate(self.ports_grouped_by_address(kind)):
                number, vlan = ports[0].number, self._vlan_id_from_design_or_sheet(kind, ports[0])
                routed = kind == "management" and not index
                # The priorities of DCB travel in the tag; other ports are access ports.
                storage = alone and kind == "csv" and self.scope.storage == "s2d"
                yield {
                    "Network": _NAMES[kind],
                    "Interface": interface,
                    "Port": number if alone else None,
                    "Address": self.scope.sheet_value_or_placeholder("address", host, kind, number),
                    "PrefixLength": self.scope.sheet_value_or_placeholder(
                        "prefix", host, kind, number
                    ),
                    "Gateway": self.scope.sheet_value_or_placeholder("gateway", host)
                    if routed
                    else None,
                    "Vlan": vlan,
                    "Tagged": bool(storage and vlan),
                }

    def cluster_network_values(self) -> Iterator[Values]:
        """Yield the script values for each subnet that has a role in the cluster.

        Storage and guest networks have no such role.
        """
        migration = (
            "live-migration" if self.scope.ports_carrying_network("live-migration") else "csv"
        )
        for together in self.groups:
            kind = together[0]
            role = self.cluster_network_role(kind)
            addresses = [
                address
                for address in self.host_address_values(1)
                if address["Network"] == _NAMES[kind]
            ]
            if not role.isdigit():
                continue
            for number, address in enumerate(addresses, 1):
                yield {
                    "Name": _NAMES[kind] if len(addresses) == 1 else f"{_NAMES[kind]} {number}",
                    "Subnet": _network_address_or_placeholder(address),
                    "Role": int(role),
                    "Migration": migration in together,
                }


def _network_address_or_placeholder(address: Values) -> str:
    """Return the network address of a host address, or ``FILL_IN`` if a value is missing."""
    stated = (address["Address"], address["PrefixLength"])
    if FILL_IN in stated:
        return FILL_IN
    result = ipaddress.ip_interface("{}/{}".format(*stated))
    return str(result.network.network_address)
