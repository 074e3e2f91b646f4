"""The link upgrades that were accepted and signed in release 1.6.

That release ordered a faster link without planning its speed, so only the signature shows it.
"""

from __future__ import annotations

from dataclasses import replace

from facts.design import Design
from facts.sections.own_words import ACCEPTED, topic_of_id
from facts.sections.signatures import Signature
from facts.versions.signed_versions import design_stored_in_signature, site_as_last_signed

_SPEED = "replica_mbps"


def has_accepted_upgrade(design: Design, site: str, other: str) -> bool:
    """Tell whether the signed order replaces a link, and nobody has changed its speed since."""
    if not (design.signed and _has_fix_accepted_in_1_6(design)):
        return False
    signature = design.signed[-1]
    signed = design_stored_in_signature(signature)
    ends = [end.name for name in (site, other) if (end := site_as_last_signed(design, name))]
    if signed is None or len(ends) != len((site, other)):
        return False
    was, now = signed.link(*ends), design.link(site, other)
    was_too_slow = any(
        "/bandwidth/" in key and key.endswith(f", {was.name}") and not result.startswith("met")
        for key, result in signature.assessed
    )
    was_ordered = any(f"line// {end}" in dict(signature.ordered) for end in ends)
    is_same = was.answers.get(_SPEED) == now.answers.get(_SPEED) and _SPEED not in now.today
    return was_too_slow and was_ordered and is_same


def with_accepted_upgrades(design: Design, signatures: tuple[Signature, ...]) -> Design:
    """Return a design that is judged apart from its signatures, with the one its order needs."""
    return replace(design, signed=signatures[-1:]) if _has_fix_accepted_in_1_6(design) else design


def _has_fix_accepted_in_1_6(design: Design) -> bool:
    return any(
        topic_of_id(key) == "missed" and reply.answer == ACCEPTED and not reply.choice
        for key, reply in design.own_words.replies.items()
    )
