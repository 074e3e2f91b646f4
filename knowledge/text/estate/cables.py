"""The cable plan in words: a row for each port of each host."""

from __future__ import annotations

from dataclasses import dataclass

from knowledge.estate.assessment.ordering.installation import Device, Ports
from knowledge.estate.blueprint.cable_plan import Cable
from knowledge.estate.blueprint.model import Blueprint, Site
from knowledge.estate.blueprint.parts import THIRD_PLACE, Part, PartKind
from knowledge.text.catalogue import first_existing_phrase, phrase
from knowledge.text.estate.order import infrastructure_part_label
from knowledge.text.sentences import capitalise_first_letter, comma_list


@dataclass(frozen=True, slots=True)
class CableRow:
    """One cable. The fields that only the people on site can fill in are empty."""

    host: str
    port: str
    speed: str
    use: str
    other_end: str
    switch_port: str
    vlan: str


def cable_row(cable: Cable, site: Site, language: str, *, on_s2d: bool) -> CableRow:
    """Return the row of the cable plan for one cable."""
    port = cable.port
    used = [phrase(f"network.short.{kind}", language) for kind in port.networks]
    if on_s2d and "csv" in port.networks:
        used.insert(0, phrase("cables.s2d", language))
    if cable.host_at_other_end:
        other_end, switch_port = site.host_name(cable.host_at_other_end), str(port.number)
    else:
        letter = chr(ord("A") + port.switch - 1)
        other_end, switch_port = phrase("cables.switch", language, letter=letter), ""
    vlan = str(port.vlan) if port.vlan else ""
    return CableRow(
        host=site.host_name(cable.host),
        port=str(port.number),
        speed=phrase(f"cables.speed.{port.speed}", language),
        use=comma_list(used, language),
        other_end=other_end,
        switch_port=switch_port,
        vlan=phrase("cables.trunk", language) if "guest-service" in port.networks else vlan,
    )


def device_port_ends(device: Device, language: str) -> list[str]:
    """Return where the cable in each port of a device leads."""
    places = (divmod(index, device.sides) for index in range(device.ports.quantity))
    key = f"cables.{device.ports.leads_to}"
    return [
        phrase(key, language, letter=chr(ord("A") + side), number=server + 1)
        for server, side in places
    ]


def device_port_speed(ports: Ports, language: str) -> str:
    """Return the speed or type of a device's ports; empty if it is open."""
    return phrase(f"order.type.{ports.speed}", language) if ports.speed else ""


def new_part_title(blueprint: Blueprint, part: Part, language: str) -> str:
    """Return what the cable plan and the hand-over call a new part."""
    keys = (f"installation.name.{part.kind}.{part.of}", f"installation.name.{part.kind}")
    label = first_existing_phrase(keys, language)
    if not label or part.place.building:
        label = infrastructure_part_label(part, language, blueprint.sites[part.site])
    if part.place.site not in ("", part.site):
        label = phrase("installation.for-site", language, what=label, site=part.site)
    elif part.place == THIRD_PLACE and part.kind is not PartKind.BACKUP:
        label = phrase("installation.off-site-part", language, what=label)
    return capitalise_first_letter(label)
