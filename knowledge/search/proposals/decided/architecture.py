"""Which proposals make up an architecture, and what holds of a signed one after edits."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from facts.adopted_defaults import Default
from facts.adoption import SAFEGUARDS, holds_after_edit, may_be_adopted
from facts.design import Design
from facts.question_bank import Value, by_id
from facts.versions.adopted import has_adopted
from facts.versions.recorded_choices import (
    Owner,
)
from facts.versions.signed_versions import (
    binding_signed_design,
    proposals_replaced_since_signing,
    questions_of_withdrawn_choices,
)
from knowledge.estate.blueprint.backup import NEW_STORE, OWNED
from knowledge.estate.blueprint.model import CONTROLLER
from knowledge.search.proposals.open_points import (
    TWO_PLACES,
    is_unanswered,
)
from knowledge.search.proposals.signed_proposal import (
    SignedEntity,
    signed_entities,
)

_FURTHER_ARCHITECTURE = (
    *SAFEGUARDS,
    "replication_encryption",
    "wishes.second_copy",
    "s2d.media",
    "vsphere.method",
)
_FURTHER_VALUES = (
    ("adapters_speed", "from-25"),
    ("wishes.platform", "standalone"),
    ("wishes.guest_layer", "guest-nlb"),
)
_DEFINING = ("product", "instances", "deployment", "standing", "role", "host_release", TWO_PLACES)
"""Editing one of these makes a site or workload another one than was signed."""


def architecture_in(proposed: Mapping[str, Value]) -> dict[str, Value | None]:
    """Return the proposals that say what is built, as opposed to how large it is."""
    return {
        key: value
        for key, value in proposed.items()
        if may_be_adopted(key) or key in _FURTHER_ARCHITECTURE or (key, value) in _FURTHER_VALUES
    }


def signed_architecture(design: Design) -> dict[Owner, dict[str, Value | None]]:
    """Return the signed proposals of each owner, with None for each part that it does without.

    What a choice has replaced since is left out. What came with a choice that was withdrawn since
    is as the version before it had it, and is open again if that version did not decide it.
    """
    latest = dict(_architecture_of_latest_version(design))
    if withdrawn := questions_of_withdrawn_choices(design):
        earlier = signed_architecture(replace(design, signed=design.signed[:-1]))
        for owner, key in sorted(withdrawn):
            latest.get(owner, {}).pop(key, None)
            if key in earlier.get(owner, ()):
                latest.setdefault(owner, {})[key] = earlier[owner][key]
    return latest


def _architecture_of_latest_version(
    design: Design,
) -> Iterator[tuple[Owner, dict[str, Value | None]]]:
    if (signed := binding_signed_design(design)) is None:
        return
    optional = [*_parts_open_to_decision(design, signed)]
    entities = [*signed_entities(design, signed)]
    lacks_partner = any(map(_has_given_up_outside_controller, entities))
    joined = _sites_joined_since_signing(entities) if len(design.sites) < len(signed.sites) else ()
    replaced = proposals_replaced_since_signing(design)
    for paired in entities:
        site = paired.now.name if paired.kind == "site" else paired.now.answers.get("site")
        if site in joined or (lacks_partner and _is_lone_controller(paired.was.answers)):
            continue
        was, now = paired.was.answers, {**paired.now.answers, **paired.proposed}
        edited = {key for key in (*was, *now) if was.get(key) != now.get(key)}
        absent = _parts_signed_as_absent(paired, optional, edited)
        is_same = edited.isdisjoint(_DEFINING) and _has_same_members_and_overrides(paired)
        owner = paired.kind, (paired.now.name,) if paired.now.name else ()
        answers = {
            key: value
            for key, value in (dict.fromkeys(absent) | architecture_in(paired.proposed)).items()
            if is_same or key in SAFEGUARDS
            if (owner, key) not in replaced
            if holds_after_edit(key, edited, is_workload=paired.kind == "workload")
        }
        yield owner, answers


def _parts_signed_as_absent(
    paired: SignedEntity, optional: Iterable[str], edited: set[str]
) -> Iterator[str]:
    """Yield the parts that stay out. A repository that is ordered later gets its off-site copy."""
    for key in optional:
        is_open_again = key == NEW_STORE and OWNED in edited
        was_absent = key in by_id(paired.kind) and is_unanswered(paired.was.answers, key)
        if was_absent and not is_open_again:
            yield key


def _sites_joined_since_signing(entities: Iterable[SignedEntity]) -> set[str]:
    """Return the sites that now span a former site. That is another variant than the signed one."""
    return {
        entity.now.name
        for entity in entities
        if entity.was.answers.get(TWO_PLACES) != "yes"
        and "places.second_name" in entity.now.answers
    }


def _has_given_up_outside_controller(paired: SignedEntity) -> bool:
    was, now = (entity.answers.get("local_controller") for entity in (paired.was, paired.now))
    return was in ("server", "add") and now == "listed"


def _is_lone_controller(answers: Mapping[str, Value]) -> bool:
    return answers.get("product") == CONTROLLER and is_unanswered(answers, "deployment")


def _has_same_members_and_overrides(paired: SignedEntity) -> bool:
    was, now = (
        (
            len(entity.machines),
            [
                (override.decision, override.option)
                for override in entity.overrides
                if paired.kind == "workload" or override.decision in ("platform", "host_storage")
            ],
        )
        for entity in (paired.was, paired.now)
    )
    return was == now


def _parts_open_to_decision(design: Design, signed: Design) -> Iterator[str]:
    """Yield the parts that a signed design had a use for, so that their absence was signed too."""
    yield from ("deployment", NEW_STORE)
    if any(workload.answers.get("product") == CONTROLLER for workload in signed.workloads):
        yield "local_controller"
    if any(signed.workloads_copied_to(site.name) for site in signed.sites):
        yield "replication_encryption"
    if has_adopted(design, Default.NO_WITNESS_DEVICE):
        yield "existing.witness_device"
