"""What stands on the floor of a frame besides the storage of its hosts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from diagrams.picture.model import ARRAYS, Cluster, Texts, Topology, Witness
from diagrams.picture.words import text, texts
from knowledge.estate.blueprint.parts import ALTERNATE, Ownership, Part, PartKind
from knowledge.text.estate.systems import system_names


@dataclass(frozen=True)
class FloorItem:
    """``count`` parts of one kind; ``icon`` is share, disk or cloud for witnesses."""

    kind: PartKind
    icon: str
    name: Texts
    note: Texts
    count: int
    state: Ownership | None = None
    witnesses: tuple[Witness, ...] = ()


def floor_items(topology: Topology, clusters: Sequence[Cluster], location: int) -> list[FloorItem]:
    """Witnesses that have no array to be drawn in, the storage of guests, USB servers and GPUs."""
    site, language = topology.site_of(clusters[0].name), topology.language
    items: list[FloorItem] = []
    if site.place:
        return items
    own = [witness for cluster in clusters for witness in topology.witnesses(cluster.name)]
    for place, icon in (("site", "share"), ("storage", "disk")):
        here = [witness for witness in own if witness.place == place and not location]
        if here and not (place == "storage" and clusters[0].storage in ARRAYS):
            items.append(witness_item(here, icon, language))
    if alternates := [it for it in site.parts(PartKind.WITNESS, location) if it.of == ALTERNATE]:
        items.append(_alternate_item(topology, alternates))
    of_guests = (part for part in site.parts(PartKind.ARRAY, location) if not part.clusters)
    for part in of_guests:
        name, note = texts(f"storage.{part.of}", language), texts("guest-array", language)
        items.append(FloorItem(part.kind, "array", name, note, 1, part.state))
    for part in site.parts(PartKind.STORAGE_SWITCH, location):
        if not part.clusters:
            name = texts("fabric", language, count=part.count)
            note = texts("guest-array", language)
            items.append(FloorItem(part.kind, "switch", name, note, part.count, part.state))
    items += [usb_item(part, language) for part in site.parts(PartKind.USB_SERVER, location)]
    names = {cluster.name for cluster in clusters}
    gpus = [part for part in site.parts(PartKind.GPU, location) if names & {*part.clusters}]
    if count := sum(part.count for part in gpus):
        name, note = texts("gpus", language, count=count), texts("gpus.note", language)
        items.append(FloorItem(PartKind.GPU, "gpu", name, note, count, gpus[0].state))
    return items


def _alternate_item(topology: Topology, parts: Sequence[Part]) -> FloorItem:
    """The shares that vote for a DAG once it has been switched over to their site."""
    blueprint, language = topology.blueprint, topology.language
    workloads = (blueprint.workloads[name] for part in parts for name in part.workloads)
    names = system_names(blueprint, workloads, language)
    note = (*(text("witness.for", language, names=name) for name in names), "DAG")
    return FloorItem(
        PartKind.WITNESS, "share", texts("witness.alternate", language), note, len(parts)
    )


def usb_item(part: Part, language: str) -> FloorItem:
    """A server that shares USB devices over the network."""
    name, note = texts("usb-server", language), texts("usb-server.note", language)
    return FloorItem(part.kind, "usb", name, note, part.count, part.state)


def witness_item(witnesses: Sequence[Witness], icon: str, language: str) -> FloorItem:
    """Witnesses in one place, with whom they serve."""
    count, place = len(witnesses), witnesses[0].place
    name = texts(f"witness.{place}", language)
    if place == "storage":
        name = (*texts("witness.disk", language, count=count), texts("witness.site", language)[-1])
    hosts = sum(witness.of_hosts for witness in witnesses)
    of_hosts = text("witness.the-hosts", language, count=hosts)
    owners = dict.fromkeys(of_hosts if it.of_hosts else it.owner for it in witnesses)
    named = texts("witness.for", language, names=text("comma", language).join(owners))
    note = (*named, *texts("witness.for-count", language, count=count), f"× {count}")
    return FloorItem(PartKind.WITNESS, icon, name, note, count, witnesses=tuple(witnesses))
