"""The content of the network view for one host of a site, worded from the blueprint."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from operator import attrgetter

from facts.kinds.storage_kinds import StorageLink, storage_kind_ids_connected_by
from facts.made_up_names import in_language
from facts.question_bank import by_id
from facts.releases import is_release
from knowledge.decisions import CONVERGING, NETWORKS
from knowledge.estate.assessment.checks.owned_equipment import has_unchecked_storage_paths
from knowledge.estate.blueprint.cable_plan import Port, group_ports_by_path
from knowledge.estate.blueprint.choices import Choice, Firmness
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.storage_traffic import (
    SMB_STORAGE,
    host_ports_to_smb_storage,
    storage_replica_path,
)
from knowledge.estate.planning.storage_parts import virtual_san_mirror_ports_per_host
from knowledge.reasoning.explain.shared_ports import OWN, PATTERN
from knowledge.reasoning.explain.unfollowed import RequestedOption
from knowledge.text.catalogue import key_for_count, phrase, wording_catalogue
from knowledge.text.estate.places import cluster_display_name
from knowledge.text.explanation import option_label
from knowledge.text.sentences import comma_list

_OVER_ISCSI = storage_kind_ids_connected_by(StorageLink.ISCSI)
ATTACHED = storage_kind_ids_connected_by(StorageLink.FC, StorageLink.SAS)
"""Storage on adapters of its own, which are not among the numbered ports."""
INSIDE = ("s2d", "local")
VOLUME_PARTNER = "storage-replica"
"""The box for the hosts to which volumes are replicated."""


@dataclass(frozen=True, slots=True)
class Box:
    """A network, virtual switch, team or storage; ``warning`` is about the user's plan.

    A ``note`` says what else a network carries, or where its paths are joined.
    """

    kind: str
    name: str
    detail: str = ""
    firmness: Firmness = Firmness.FIRM
    remark: str = ""
    warning: tuple[str, ...] = ()
    note: str = ""


@dataclass(frozen=True, slots=True)
class NetworkGroup:
    """Networks that use the same ports. If there are no ``ports``, ``team`` holds the reason."""

    networks: tuple[Box, ...]
    switch: Box | None
    team: Box
    ports: tuple[Port, ...]

    @property
    def has_virtual_switch_per_port(self) -> bool:
        """Whether each port has a virtual switch of its own, so that no team joins them."""
        return self.switch is not None and len(group_ports_by_path(self.ports)) > 1


class HostNetworks:
    """The networks of one typical host of a site, or of the clusters that ``names`` lists."""

    def __init__(
        self, blueprint: Blueprint, site: str, language: str, names: Sequence[str] = ()
    ) -> None:
        self.blueprint, self.site, self.language = blueprint, site, language
        clusters = [blueprint.clusters[name] for name in names] or blueprint.clusters_at(site)
        self.cluster, counts = clusters[0], [cluster.hosts or 0 for cluster in clusters]
        self.host_count = sum(counts) if all(counts) else 0
        self.title = self.join_non_empty_with_commas(
            cluster_display_name(blueprint, name, language) for name in names
        ) or in_language(site, language)
        self.name = blueprint.sites[site].host_name(self.cluster.hosts_in_earlier_clusters + 1)
        self.ports = self.cluster.described_ports
        release = self.cluster.host.release
        words = by_id("site")["host_release"].words
        self.release = words[release][language] if is_release(release) else ""
        self.shared: dict[str, Choice] = {}
        for kind, needed, role in blueprint.sites[site].shared_networks:
            self.shared[f"network.{kind}"] = Choice(OWN, Firmness.FIRM if needed else Firmness.OPEN)
            firmness = Firmness.FIRM if role else Firmness.OPEN
            self.shared[f"network_role.{kind}"] = Choice(role, firmness)
        self.smb_ports, self.replica = (
            host_ports_to_smb_storage(self.cluster),
            storage_replica_path(blueprint, self.cluster),
        )
        self.groups = (
            *self._network_groups_with_ports(),
            *self._network_groups_without_ports(),
            *self._smb_storage_group_if_any(),
        )
        self.storage = self._box_for_host_storage()

    def wordings_from_longest_to_shortest(self, key: str, /, **values: object) -> tuple[str, ...]:
        """Return a text of the network view and then its shorter forms; empty for no such key."""
        key = f"network_picture.{key}"
        if isinstance(count := values.get("count"), int):
            key = key_for_count(key, count)
        keys = (key + suffix for suffix in ("", ".2", ".3"))
        return tuple(
            phrase(key, self.language, **values) for key in keys if key in wording_catalogue()
        )

    def text(self, key: str, /, **values: object) -> str:
        """Return the longest form of the text that the network view has under a wording key."""
        return self.wordings_from_longest_to_shortest(key, **values)[0]

    def join_non_empty_with_commas(self, texts: Iterable[str]) -> str:
        """Join the texts that are not empty with commas."""
        return comma_list(filter(None, texts), self.language)

    def firmness_label_unless_firm(self, box: Box) -> str:
        """Return the label that says how uncertain a box's choice is; empty for a firm choice."""
        return "" if box.firmness is Firmness.FIRM else self.text(box.firmness)

    def port_number_text(self, port: Port) -> str:
        """Return the number of a port, unless it would count ports that nobody has described."""
        if not port.number:
            return "+"
        return str(port.number) if self.ports[-1].number == len(self.ports) else "–"

    def port_speed_text(self, port: Port) -> str:
        """Return the speed of a port in words."""
        return self.text(f"speed.{port.speed}")

    def vlan_or_trunk_text(self, port: Port) -> str:
        """Return the VLAN of a port, or that it is a trunk; empty if that is not known yet."""
        if "guest-service" in port.networks:
            return phrase("cables.trunk", self.language)
        return self.text("vlan", number=port.vlan) if port.vlan else ""

    def label_of_cables_far_end(self, switch: int) -> str:
        """Return the name of physical switch 1 or 2, or for 0 of the directly cabled host."""
        if switch:
            return phrase("cables.switch", self.language, letter="AB"[switch - 1])
        partner = self.blueprint.sites[self.site].host_name(
            self.cluster.hosts_in_earlier_clusters + 2
        )
        return self.text("direct", host=partner)

    @property
    def network_design_headline(self) -> str:
        """One sentence that sums up how the host's networks use its ports."""
        if self.cluster.undescribed_networks:
            return self.text("headline.undescribed")
        if any(group.team.firmness is Firmness.OPEN for group in self.groups):
            return self.text("headline.open")
        if not self.ports:
            return self.text("headline.none")
        alone = all(len(port.networks) == 1 for port in self.ports)
        pattern = "separate" if alone else self._site_choice_for_topic(PATTERN).option
        if pattern == "storage-apart" and not self.cluster.clustered:
            pattern = "converged"
        if pattern == "converged" and self.ports[-1].networks[0] not in CONVERGING:
            pattern = "converged-but-iscsi"
        text = self.text(f"headline.{pattern}", ports=self.text("ports", count=len(self.ports)))
        if mirror := virtual_san_mirror_ports_per_host(self.cluster):
            return self.text("headline.mirror", headline=text, count=mirror)
        more = len(self.smb_ports)
        return self.text("headline.smb", headline=text, count=more) if more else text

    @property
    def hosts(self) -> str:
        """The label with the number of hosts that the drawn one represents."""
        count = self.host_count
        return self.text("hosts", count=count) if count else self.text("hosts.unknown")

    @property
    def too_few_ports_warning(self) -> str:
        """A warning if the hosts have fewer ports than they need, or else an empty text."""
        count = self.blueprint.sites[self.site].stated_adapters
        return self.text("too-few", count=count) if self.cluster.host.lacks_ports else ""

    @property
    def missing_networks_note_wordings(self) -> tuple[str, ...]:
        """A note that names the traffic for which the hosts have no network, longest form first."""
        needed = self._required_traffic_kinds - {
            box.kind for group in self.groups for box in group.networks
        }
        names = self.join_non_empty_with_commas(
            self._short_network_name(kind) for kind in NETWORKS if kind in needed
        )
        return self.wordings_from_longest_to_shortest("without", names=names) if names else ()

    @property
    def remark_on_storage_paths(self) -> str:
        """A remark if nobody has confirmed that the drawn paths exist; otherwise empty."""
        is_unchecked = has_unchecked_storage_paths(self.blueprint, self.site)
        return self.text("paths-unchecked") if is_unchecked else ""

    @property
    def cabled_switch_numbers(self) -> list[int]:
        """The physical switches that cables lead to, counted from 1."""
        return sorted({port.switch for port in (*self.ports, *self.smb_ports)} - {0})

    @property
    def storage_behind_switches(self) -> list[tuple[Box, list[int]]]:
        """The storage behind the physical switches, each with the switches on its paths.

        The partner hosts of Storage Replica are included.
        """
        kind = self.storage.kind if self.storage else ""
        iscsi = sorted({port.switch for port in self.ports if port.networks[0] not in CONVERGING})
        result = []
        if self.storage and kind in storage_kind_ids_connected_by(
            StorageLink.ISCSI, StorageLink.SMB
        ):
            result.append(
                (self.storage, (kind in _OVER_ISCSI and iscsi) or self.cabled_switch_numbers)
            )
        if iscsi and kind not in _OVER_ISCSI:
            guests = all("iscsi-host" not in port.networks for port in self.ports)
            name = self.text("storage.guests" if guests else "storage.iscsi")
            result.append((Box("iscsi", name), iscsi))
        if self.replica:
            places = [self.text("replica.building")] if self.replica.other_building else []
            partner = Box(
                VOLUME_PARTNER,
                self.text("replica"),
                self.join_non_empty_with_commas((*places, *self.replica.sites)),
            )
            result.append((partner, sorted({port.switch for port in self.replica.ports} - {0})))
        return result

    @property
    def _required_traffic_kinds(self) -> set[str]:
        kinds = CONVERGING if self.cluster.clustered else ("guest-service", "management")
        if self.cluster.storage.kind in _OVER_ISCSI:
            return {*kinds, "iscsi-host"}
        return set(kinds)

    def _site_choice_for_topic(self, topic: str) -> Choice:
        return self.shared.get(topic) or self.blueprint.choice(topic, self.site)

    def _short_network_name(self, kind: str) -> str:
        return phrase(f"network.short.{kind}", self.language)

    def _network_groups_with_ports(self) -> Iterator[NetworkGroup]:
        for kinds, alike in groupby(self.ports, attrgetter("networks")):
            ports, topics = (
                tuple(alike),
                (f"network_redundancy.{kinds[0]}", f"virtual_switch.{kinds[0]}"),
            )
            shared = f"network.{kinds[0]}" in self.shared
            team, switch = (
                self._site_choice_for_topic(PATTERN if shared else topic).firmness
                for topic in topics
            )
            way = ports[0].redundancy
            group = NetworkGroup(
                tuple(map(self._box_for_network, kinds)),
                self._box_for_virtual_switch(Choice(ports[0].virtual_switch, switch)),
                Box(way, self.text(f"team.{way}"), firmness=team),
                ports,
            )
            if group.has_virtual_switch_per_port:
                name = (
                    self.text("mpio-in-guests")
                    if kinds == ("iscsi-guest",) and way == "mpio"
                    else group.team.name
                )
                note = self.join_non_empty_with_commas(
                    (name, self.firmness_label_unless_firm(group.team))
                )
                networks = tuple(
                    replace(box, note=self.join_non_empty_with_commas((note, box.note)))
                    for box in group.networks
                )
                group = replace(group, networks=networks)
            yield group

    def _smb_storage_group_if_any(self) -> Iterator[NetworkGroup]:
        if self.smb_ports:
            firmness = self._site_choice_for_topic("host_storage").firmness
            network = Box(SMB_STORAGE, self.text("smb-storage"), self.text("role.0"), firmness)
            yield NetworkGroup((network,), None, Box("smb", self.text("team.smb")), self.smb_ports)

    def _network_groups_without_ports(self) -> Iterator[NetworkGroup]:
        """Yield the groups of networks that the hosts need or may need, and that have no ports."""
        pattern_open = self._site_choice_for_topic(PATTERN).firmness is Firmness.OPEN
        drawn = {kind for port in self.ports for kind in port.networks}
        if advised := [kind for kind in self.cluster.undescribed_networks if kind not in drawn]:
            reason = Box("", self.text("no-ports.undescribed"), firmness=Firmness.OPEN)
            yield NetworkGroup(tuple(map(self._box_for_network, advised)), None, reason, ())
        kinds: dict[Firmness, list[str]] = {}
        for kind in NETWORKS:
            network_choice = self._site_choice_for_topic(f"network.{kind}")
            is_open = network_choice.firmness is Firmness.OPEN or (
                pattern_open and kind in CONVERGING
            )
            connected = any(kind in port.networks for port in self.cluster.host.ports)
            if (
                not connected
                and network_choice.settled_option != "nothing"
                and (is_open or kind in self._required_traffic_kinds)
            ):
                kinds.setdefault(Firmness.OPEN if is_open else Firmness.NONE, []).append(kind)
        for firmness, alike in kinds.items():
            reason = Box("", self.text(f"no-ports.{firmness}"), firmness=firmness)
            yield NetworkGroup(tuple(map(self._box_for_network, alike)), None, reason, ())

    def _box_for_network(self, kind: str) -> Box:
        remarks = []
        if kind == "csv":
            if self.cluster.storage.kind == "s2d":
                remarks.append(self.text("with-s2d"))
            if self._site_choice_for_topic("csv_metric").settled_option == "by-hand":
                remarks.append(self.text("metric"))
        return Box(
            kind=kind,
            name=self._short_network_name(kind),
            detail=self._cluster_network_role_text(kind) if self.cluster.clustered else "",
            firmness=self._site_choice_for_topic(f"network.{kind}").firmness,
            remark=self.join_non_empty_with_commas(remarks),
            warning=self._refused_or_discouraged_plan_warning(kind),
            note=self.text("with-replica") if self.replica and self.replica.network == kind else "",
        )

    def _cluster_network_role_text(self, kind: str) -> str:
        role = self._site_choice_for_topic(f"network_role.{kind}")
        if role.firmness in (Firmness.OPEN, Firmness.NONE):
            return self.text(f"role.{role.firmness}")
        if role.firmness is Firmness.CLOSEST:
            return self.join_non_empty_with_commas(
                (self.text("closest"), self.text(f"role.{role.option}"))
            )
        return self.text(f"role.{role.option}")

    def _refused_or_discouraged_plan_warning(self, kind: str) -> tuple[str, ...]:
        """Return a warning if the user's plan for a network is not built, or is discouraged.

        The warning comes in several forms, the longest first.
        """
        refused = [
            RequestedOption(plan.name, plan.decision.partition("/")[0], plan.option)
            for plans in (self.blueprint.obstacles, self.blueprint.unfollowed)
            for plan in plans
            if plan.option
        ]
        for key, wishes in (
            ("refused", refused),
            ("discouraged", self.blueprint.discouraged_wishes),
        ):
            named = self.join_non_empty_with_commas(
                self._label_of_planned_option(wish.decision, wish.option)
                for wish in sorted(set(wishes))
                if wish.name == self.site and wish.decision.partition(".")[2] == kind
                if key != "refused"
                or self._site_choice_for_topic(wish.decision).option != wish.option
            )
            if named:
                return self.wordings_from_longest_to_shortest(key, plans=named)
        return ()

    def _label_of_planned_option(self, topic: str, option: str) -> str:
        if topic.startswith("network_redundancy."):
            return self.text(f"team.{option}")
        if option.isdigit():
            return self.text("plan.role", option=option)
        return option_label(topic, option, self.language)

    def _box_for_virtual_switch(self, choice: Choice) -> Box | None:
        if choice.option in ("", "no-switch"):
            return None
        detail = self.text(f"switch.{choice.option}")
        return Box(choice.option, self.text("switch"), detail, choice.firmness)

    def _box_for_host_storage(self) -> Box | None:
        kind = self.cluster.storage.array_kind or self.cluster.storage.kind
        names = self.wordings_from_longest_to_shortest(f"storage.{kind}")
        if not names:
            return None
        topic = "host_storage" if self.cluster.clustered else "platform"
        detail = "".join(self.wordings_from_longest_to_shortest(f"disks.{kind}"))
        return Box(kind, names[0], detail, self._site_choice_for_topic(topic).firmness)
