"""The faster links that an earlier release ordered, once signed.

Releases 1.6 and 1.7 ordered a faster link without storing its speed; only the signature shows it.
"""

from __future__ import annotations

from facts.design import Design
from facts.sections.own_words import ACCEPTED, topic_of_id
from facts.sections.prices import Kind
from facts.versions.earlier_defaults import quantity_in_earlier_order, was_signed_before_1_8
from facts.versions.signed_versions import design_stored_in_signature, site_as_last_signed

_SPEED = "replica_mbps"


def has_accepted_upgrade(design: Design, site: str, other: str) -> bool:
    """Tell whether the signed order replaces a link, and nobody has changed its speed since."""
    if not any(quantity_in_earlier_order(design, Kind.LINE, end) for end in (site, other)):
        return False
    signature = design.signed[-1]
    signed = design_stored_in_signature(signature)
    ends = [end.name for name in (site, other) if (end := site_as_last_signed(design, name))]
    if signed is None or len(ends) != len((site, other)):
        return False
    was, now = signed.link(*ends), design.link(site, other)
    was_too_slow = _has_fix_accepted_in_1_6(design) and any(
        "/bandwidth/" in key and key.endswith(f", {was.name}") and not result.startswith("met")
        for key, result in signature.assessed
    )
    was_raised_for_backup = any(
        signed.site(end).answers.get("offsite.new_store") == "second-site" for end in ends
    )
    is_same = was.answers.get(_SPEED) == now.answers.get(_SPEED) and _SPEED not in now.today
    return is_same and (was_too_slow or (was_raised_for_backup and was_signed_before_1_8(design)))


def _has_fix_accepted_in_1_6(design: Design) -> bool:
    return any(
        topic_of_id(key) == "missed" and reply.answer == ACCEPTED and not reply.choice
        for key, reply in design.own_words.replies.items()
    )
