"""Draws a whole page: headline, cards, bands, arrows, links and the footer."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from diagrams import icons
from diagrams.canvas import CLEAR, EDGE, MUTED, RAIL, STEEL, WIDTH, Canvas, Rect, Shape, Stroke
from diagrams.measure import estimated_text_width
from diagrams.topology.content.model import (
    LOST,
    NEEDS_SITE,
    Band,
    DrawnLink,
    PageHeadline,
    Topology,
    VmState,
)
from diagrams.topology.content.row_names import band_as_repeat, bands_told_apart
from diagrams.topology.content.siblings import cards_without_repeated_site_details
from diagrams.topology.content.words import ListWording, Words
from diagrams.topology.drawing import marks
from diagrams.topology.drawing.bands import bands_folded_alike, draw_band, ink_and_fill_of_band
from diagrams.topology.drawing.cards import (
    RAIL_LEVEL,
    draw_card_outline_and_head,
    draw_overview_cluster_card,
    draw_overview_site_frame,
)
from diagrams.topology.drawing.equipment import (
    draw_cables_from_shared_disks_to_guest_array,
    draw_notes_and_site_loss_footer,
    draw_off_site_equipment_below_card,
)
from diagrams.topology.drawing.storage import (
    POOL,
    draw_arrays_and_mirror,
    draw_overview_storage_cables,
    draw_storage_of_card,
)
from diagrams.topology.layout.frames import Frame
from diagrams.topology.layout.page import Page, PlacedCard, PlacedRow
from diagrams.topology.layout.slots import (
    ASIDE,
    ASIDE_ROOM,
    CORRIDOR,
    FOOTER,
    HEADLINE,
    ICON,
    LEFT,
    MARGIN,
    NAME,
    SMALL,
    TITLE,
    label_text_with_names_that_fit,
)
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.grouping import group_by_key

_EQUIPMENT = (
    "network-path",
    "storage-path",
    "users",
    "host",
    "storage",
    "local-disks",
    "pool-arrow",
)
_NEEDED_ROOM = 220
_SOURCE_ROOM, _SOURCE_GAP = 420, 24
"""What a long headline leaves to its source, and the space between them."""


def draw_headline(canvas: Canvas, headline: PageHeadline, page_number: str = "") -> None:
    """Draw the headline with its mark, and the number of the page."""
    left, right = MARGIN, float(WIDTH - MARGIN)
    right -= canvas.text((right, 32), 200, page_number, MUTED, size=SMALL, align="right") + 12
    if headline.mark:
        with canvas.part("title-mark", headline.mark):
            marks.draw_status_mark(canvas, left + 14, 30, headline.mark)
        left += 38
    if headline.rule:
        _draw_headline_with_broken_rule(canvas, headline, left, right)
        return
    with canvas.part("title"):
        text = label_text_with_names_that_fit(headline.label, right - left, HEADLINE, bold=True)
        canvas.text((left, 29), right - left, text, size=HEADLINE, bold=True, tail=headline.detail)


def _draw_headline_with_broken_rule(
    canvas: Canvas, headline: PageHeadline, left: float, right: float
) -> None:
    """Draw a headline in two lines: the miss beside the source, and the rule below them."""
    source = min(estimated_text_width(headline.source, SMALL) + _SOURCE_GAP, _SOURCE_ROOM)
    *_, shortest = str(headline.label), *headline.label.texts_with_ever_fewer_names()
    # The source gives way to a whole name.
    needed = estimated_text_width(shortest, TITLE, bold=True)
    room = min(right - left, max(right - left - source, needed))
    with canvas.part("title"):
        text = label_text_with_names_that_fit(headline.label, room, TITLE, bold=True)
        used = canvas.text((left, 17), room, text, size=TITLE, bold=True)
    with canvas.part("rule"):
        canvas.text((left, 44), right - left, headline.rule, size=SMALL)
        room = right - left - used - _SOURCE_GAP
        canvas.text((right, 18), room, headline.source, MUTED, size=SMALL, align="right")


def draw_page_body(canvas: Canvas, topology: Topology, page: Page, words: Words) -> None:
    """Draw the cards of a page with all that is on and between them, but no headline or footer."""
    if page.sites:
        _draw_overview(canvas, topology, page, words)
        return
    sites: set[str] = set()
    cards = cards_without_repeated_site_details(
        (topology.cards[placed.key] for placed in page.cards), words
    )
    for card, placed in zip(cards, page.cards, strict=True):
        draw_card_outline_and_head(
            canvas, card, placed, words, has_switches=card.link_end_name not in sites
        )
        sites.add(card.link_end_name)
        if card.hosts:
            draw_storage_of_card(canvas, card, placed, words)
            draw_notes_and_site_loss_footer(canvas, card, placed, words)
            draw_off_site_equipment_below_card(canvas, card, placed)
    hub, *partners = page.cards
    links = topology.links_from_hub_by_partner_card(hub.key, (partner.key for partner in partners))
    for partner in partners:
        if partner.key in links:
            _draw_link_between_cards(canvas, topology, hub, partner, links[partner.key])
    if all(
        partner.rect.top > hub.rect.top + 160 or not partner.frame.short for partner in partners
    ):
        _draw_users_and_their_connector(canvas, topology, page.cards, words)
    disks = _draw_bands_and_arrows(canvas, topology, page, words)
    for card, placed in zip(cards, page.cards, strict=True):
        if card.key in disks:
            draw_cables_from_shared_disks_to_guest_array(
                canvas, card, placed, disks[card.key], words
            )


def _draw_overview(canvas: Canvas, topology: Topology, page: Page, words: Words) -> None:
    for placed in (*page.sites, *page.cards):
        card = topology.cards[placed.key]
        assert card.summary is not None
        if placed in page.sites:
            draw_overview_site_frame(canvas, card, card.summary, placed, words)
        else:
            draw_overview_cluster_card(canvas, card, card.summary, placed, words)
            draw_storage_of_card(canvas, card, placed, words)
        draw_notes_and_site_loss_footer(canvas, card, placed, words)
    for placed in page.sites:
        if users := [
            other_card
            for other_card in page.cards
            if topology.cards[other_card.key].storage_on == placed.key
        ]:
            draw_overview_storage_cables(canvas, topology.cards[placed.key], placed, users)
            draw_arrays_and_mirror(canvas, topology.cards[placed.key], placed)
    left, right = page.sites
    if link := topology.link_between_cards(left.key, right.key):
        _draw_link_between_cards(canvas, topology, left, right, link)
    _draw_users_and_their_connector(canvas, topology, page.sites, words)
    _draw_bands_and_arrows(canvas, topology, page, words)


def _draw_bands_and_arrows(
    canvas: Canvas, topology: Topology, page: Page, words: Words
) -> dict[str, dict[str, Rect]]:
    """Draw the bands and their arrows; return the shared disks of each card by workload."""
    frames = {placed.key: placed.frame for placed in page.cards}
    disks: dict[str, dict[str, Rect]] = {}
    outlines = page.band_outline_by_place_in_row()
    undrawn = _named_bands_by_outline(topology, page, frames, outlines, words)
    for row in page.rows:
        for rect in map(outlines.__getitem__, row.rects):
            if (band := undrawn.pop(rect, None)) is None:
                continue
            card, frame = topology.cards[band.card], frames[band.card]
            if disk := draw_band(canvas, band, rect, card, frame, words):
                disks.setdefault(card.key, {}).update(dict.fromkeys(band.workloads, disk))
        if len(row.bands) > 1:
            _draw_copy_arrow_of_row(canvas, topology, row, outlines)
    return disks


def _named_bands_by_outline(
    topology: Topology,
    page: Page,
    frames: Mapping[str, Frame],
    outlines: Mapping[Rect, Rect],
    words: Words,
) -> dict[Rect, Band]:
    """Return the bands of a page, named so that rows differ and the ends of an arrow agree."""
    bands = bands_told_apart((topology.bands[key] for key in page.band_keys), words)
    ends: list[tuple[Band, Rect, Frame]] = []
    seen: set[int] = set()
    keys = {
        outlines[rect]: key
        for row in page.rows
        for key, rect in zip(row.bands, row.rects, strict=True)
    }
    for rect, key in keys.items():
        band = band_as_repeat(bands[key], words) if key in seen else bands[key]
        seen.add(key)
        ends.append((band, rect, frames[band.card]))
    return {
        rect: band
        for alike in group_by_key(((end[0].home, end[0].workloads), end) for end in ends).values()
        for (_, rect, _), band in zip(alike, bands_folded_alike(alike), strict=True)
    }


def draw_recovery_texts_beside_bands(
    canvas: Canvas, page: Page, heading: str, texts: Mapping[int, tuple[ListWording, str]]
) -> None:
    """Draw how each band recovers from one failure, and how long that takes.

    The texts go to the right of the card, so the page must have only one card.
    """
    y = page.cards[0].rect.top + page.cards[0].frame.head - 19
    canvas.text((ASIDE, y), ASIDE_ROOM, heading, size=NAME, bold=True)
    for row in page.rows:
        if row.bands[0] in texts:
            (way, time), rect = texts[row.bands[0]], row.rects[0]
            left, room, y = ASIDE + 14, ASIDE_ROOM - 14, rect.centre[1]
            with canvas.part("aside", str(row.bands[0])):
                canvas.draw_stroke(
                    [(ASIDE + 2, rect.top + 4), (ASIDE + 2, rect.bottom - 4)], EDGE, 4
                )
                canvas.text(
                    (left, y - 12 if time else y),
                    room,
                    label_text_with_names_that_fit(way, room),
                    size=SMALL,
                )
                canvas.text((left, y + 13), room, time, size=NAME, bold=True)


def draw_legend_and_remark(
    canvas: Canvas, standing: str, remark: str, words: Words, needed: Collection[str] = ()
) -> None:
    """Draw the footer: a legend of the marks on the page, and a remark.

    ``standing`` is the status of the whole design, which joins the legend if it is given.
    ``needed`` are the sites that the marked bands depend on. If there is only one, the legend names
    it.
    """
    shown = {part.name for part in canvas.parts if part.kind in ("mark", "title-mark")} | {standing}
    if any(
        part.kind == "cross" or (part.kind, part.name) == ("chip", VmState.LOST)
        for part in canvas.parts
    ):
        shown.add(LOST)
    has_broker = any(part.kind == "broker" for part in canvas.parts)
    x = float(MARGIN + 4)
    with canvas.part("legend"):
        for kind in (*DisplayStatus, NEEDS_SITE, LOST):
            if kind in shown:
                marks.draw_status_mark(canvas, x + 12, FOOTER, kind)
                text = words.text(f"mark.{kind}")
                if kind == NEEDS_SITE and len(needed) == 1:
                    text = label_text_with_names_that_fit(
                        words.label_for_wording_key("mark.needs-site.named", needed), _NEEDED_ROOM
                    )
                x += ICON + canvas.text((x + ICON, FOOTER), 400, text, MUTED, size=SMALL) + 14
        if has_broker:
            icons.draw_replica_broker(canvas, x + 18, FOOTER)
            x += 42 + canvas.text((x + 42, FOOTER), 400, words.text("broker"), MUTED, size=SMALL)
    end = WIDTH - MARGIN
    canvas.text((end, FOOTER), end - x, remark, MUTED, size=SMALL, align="right")


def fade_equipment(canvas: Canvas) -> None:
    """Make cables and equipment paler, so that the copies stand out. Texts keep their colour."""
    for part in canvas.parts:
        if part.kind in _EQUIPMENT and (part.kind, part.name) != ("storage", POOL):  # white letters
            for number, element in enumerate(part.elements):
                if isinstance(element, Shape):
                    fill, stroke = _paler_colour(element.fill), _paler_colour(element.stroke)
                    part.elements[number] = replace(element, fill=fill, stroke=stroke)
                elif isinstance(element, Stroke):
                    part.elements[number] = replace(element, colour=_paler_colour(element.colour))


def _paler_colour(colour: str) -> str:
    if not colour.startswith("#"):
        return colour
    return "#" + "".join(f"{(value + 2 * 255) // 3:02X}" for value in bytes.fromhex(colour[1:]))


def _draw_copy_arrow_of_row(
    canvas: Canvas, topology: Topology, row: PlacedRow, outlines: Mapping[Rect, Rect]
) -> None:
    arrow, (source, target) = topology.arrows[row.bands[1]], row.rects
    y = (source.centre[1] + target.centre[1]) / 2
    start, end = (
        (source.right, target.left) if source.left < target.left else (source.left, target.right)
    )
    with canvas.part("copy", str(arrow.target)):
        marks.draw_labelled_copy_arrow(
            canvas,
            ((start, y), (end, y)),
            (outlines[source], outlines[target]),
            (arrow.method, arrow.interval),
            STEEL if arrow.interrupted else ink_and_fill_of_band(topology.bands[arrow.target])[0],
            solid=arrow.synchronous and not arrow.interrupted,
            mutual=arrow.mutual,
        )


def _draw_link_between_cards(
    canvas: Canvas, topology: Topology, hub: PlacedCard, partner: PlacedCard, link: DrawnLink
) -> None:
    x, y = LEFT.right + CORRIDOR / 2, partner.rect.top + RAIL_LEVEL
    ends = ("card", hub.key), ("card", partner.key)
    line = canvas.draw_stroke([(hub.rect.right, y), (partner.rect.left, y)], STEEL, 2.5, ends=ends)
    if topology.cards[hub.key].link_end_name == topology.cards[partner.key].link_end_name:
        canvas.text((x, y - 16), 116, link.speed, size=SMALL, bold=True, align="centre", on=line)
        return
    with canvas.part("line", partner.key):
        icons.draw_cloud(canvas, x, y - 10, 1.2)
        plate = canvas.draw_shape_centred_at((x, y), (116, 24), CLEAR)
        canvas.text((x, y - 1), 116, link.speed, size=SMALL, bold=True, align="centre", on=plate)
        canvas.text((x - 3, y - 24), 80, link.remark, MUTED, size=SMALL, align="centre", on=plate)
    if link.standing.needs_attention:
        with canvas.part("mark", link.standing):
            marks.draw_status_mark(canvas, x + 54, y - 28, link.standing)
    for placed, across in ((hub, -78), (partner, 78)):
        if topology.cards[placed.key].damage.failure == "isolation":
            marks.draw_failure_cross_as_part(canvas, x + across, y, 11, "line")


def _draw_users_and_their_connector(
    canvas: Canvas, topology: Topology, cards: Sequence[PlacedCard], words: Words
) -> None:
    """Draw the users below the link to the first partner, or else beside the left card."""
    hub, *partners = cards
    x, y = hub.rect.right + 66, hub.rect.top + RAIL_LEVEL
    if (
        partners
        and partners[0].rect.top < y
        and topology.link_between_cards(hub.key, partners[0].key)
    ):
        y = partners[0].rect.top + RAIL_LEVEL + 62
        is_lan = (
            topology.cards[hub.key].link_end_name == topology.cards[partners[0].key].link_end_name
        )
        canvas.draw_stroke(
            [(x, y - (62 if is_lan else 39)), (x, y - 18)], STEEL, 2.5, ends=(RAIL, "users")
        )
    else:
        canvas.draw_stroke(
            [(hub.rect.right, y), (x - 34, y)], STEEL, 2.5, ends=(("card", hub.key), "users")
        )
    with canvas.part("users", key="users"):
        icons.draw_three_users(canvas, x, y)
        canvas.text((x + 42, y + 8), 80, words.text("users"), MUTED, size=SMALL)
