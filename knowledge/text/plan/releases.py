"""Releases by name, and what an upgrade of guests takes beyond the order. Nothing is escaped."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from facts.question_bank import Value, by_id
from facts.releases import WINDOWS_SERVER, release_sort_key
from knowledge.estate.blueprint.model import Blueprint
from knowledge.estate.blueprint.planned_change import PlannedChange
from knowledge.guidance import guidance
from knowledge.text.catalogue import phrase
from knowledge.text.estate.machine_sets import join_names_with_and
from knowledge.text.estate.refusal_grounds import SourcedText
from knowledge.text.estate.systems import product_or_server_kind_name
from knowledge.text.explanation import answer_text, product_release_name
from knowledge.text.releases import windows_release_name

_FAMILY = "Windows Server "


def windows_releases_text(releases: Iterable[str], language: str) -> str:
    """Return some releases, the oldest first, as in "Windows Server 2008 R2 and 2012"."""
    known = sorted({*releases} & {*WINDOWS_SERVER}, key=release_sort_key)
    if not known:
        return _FAMILY.strip()
    first, *others = known
    names = [windows_release_name(first, language), *map(release_number, others)]
    return join_names_with_and(names, language)


def release_number(release: str) -> str:
    """Return a release of Windows Server without that name, as in "2012 R2"."""
    return release.replace("R2", " R2")


def planned_upgrade_text(today: str, planned: str, language: str) -> str:
    """Return a present guest OS beside the planned one, as in "Windows Server 2012 → 2022"."""
    was, now = (windows_release_name(release, language) for release in (today, planned))
    if {today, planned} <= {*WINDOWS_SERVER}:
        now = release_number(planned)
    return phrase("planned.upgrade", language, was=was, now=now)


def planned_product_text(blueprint: Blueprint, change: PlannedChange, language: str) -> str:
    """Return the present release of a workload's product beside the planned one."""
    was, now = (
        product_with_release_name(blueprint, change.key.name, language, release=release)
        for release in (change.today, change.value)
    )
    return phrase("planned.upgrade", language, was=was, now=now)


def product_with_release_name(
    blueprint: Blueprint, name: str, language: str, *, release: Value | None = None
) -> str:
    """Return a workload's product with its own release or another, as in "SQL Server 2012"."""
    workload, question = blueprint.workloads[name], by_id("workload")["product_release"]
    product = product_or_server_kind_name([workload], language)
    word = str(release or blueprint.entities[name].answers.get(question.id))
    if word not in question.words:
        return product
    named = product_release_name(question.id, word, workload.product, language)
    return named or f"{product} {answer_text(question, word, language)}"


def upgrade_caveats(records: Iterable[str], language: str) -> Iterator[SourcedText]:
    """Yield what the order leaves out of some upgrades, each given by why it takes new VMs."""
    for record in dict.fromkeys(records):
        if record:
            yield SourcedText(phrase("plan.upgrade-new-vms", language), guidance()[record])
        else:
            yield SourcedText(phrase("plan.upgrade-work", language))
