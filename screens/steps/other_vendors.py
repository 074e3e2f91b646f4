"""Asks about other vendors' replication. The advisor judges it but never proposes it."""

from __future__ import annotations

from facts.tiers import COPY_INTERVAL
from screens.common.summary_text import place_title
from screens.questionnaire.questionnaire import show_place_selector
from screens.session import state
from screens.session.design_edits import Place
from screens.steps.fields import PLAIN, show_applicable_fields_in_grid, show_question_field
from screens.steps.wish_pickers import Wish, show_system_picker
from screens.streamlit_support.language import ui_text

# At a site in operation, an interval that stayed behind would describe the job again.
_BY_VENDOR = Wish(
    "vendor-systems", "wishes.second_copy", "vendor-replication", details=(COPY_INTERVAL,)
)
_MIRROR = ("places.replication", "places.arbiter")


def show_vendor_replication_questions(site: Place) -> None:
    """Ask about the mirror between a site's buildings, and which systems a product replicates."""
    show_applicable_fields_in_grid(site, _MIRROR, 2)
    places = show_system_picker(
        site,
        _BY_VENDOR,
        ui_text("screens.vendors.systems"),
        placeholder=ui_text("screens.deciding.none"),
    )
    if places and (place := show_place_selector(state.design(), "workload", "main", places)):
        label = ui_text("screens.vendors.interval", name=place_title(place))
        show_question_field(place, COPY_INTERVAL, label, PLAIN)
