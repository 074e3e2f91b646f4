"""Words the name of a set of VMs, whose form ``knowledge.briefing.names`` decides.

Names are inserted as typed, so the caller must escape them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from math import inf

from facts.made_up_names import in_language
from facts.tiers import QUESTION as TIER
from facts.visible_text import text_width_in_columns
from knowledge.briefing.names import (
    EXAMPLES,
    FEW,
    MAX_IN_CELL,
    Form,
    Label,
    display_name_for_workload_set,
    labels_for_workloads,
)
from knowledge.briefing.subjects.concerned import machines_lacking
from knowledge.estate.blueprint.machine_set import MachineSet
from knowledge.estate.blueprint.model import Blueprint, Workload
from knowledge.text.catalogue import join_with_catalogue_separators, key_for_count, phrase
from knowledge.text.estate.places import cluster_display_name
from knowledge.text.sentences import comma_list, join_phrases_for_table_cell

_PAIR, _BRIEF_WIDTH = 2, 20


def vm_count_text(count: int, language: str) -> str:
    """Return a number of VMs with its unit."""
    key = key_for_count("machine_sets.count", count)
    return phrase(key, language, count=f"{count:,}")


def join_names_with_and(names: Iterable[str], language: str) -> str:
    """Join names as a sentence lists them; empty if there are none."""
    names = list(names)
    last = "machine_sets.and" if len(names) > _PAIR else "machine_sets.pair"
    return join_with_catalogue_separators(names, language, last) if names else ""


def tier_name(blueprint: Blueprint, workload: Workload) -> str:
    """Return the tier of a workload; empty if it has none."""
    return str(blueprint.entities[workload.name].answers.get(TIER, ""))


def display_name_for_subjects(
    blueprint: Blueprint,
    names: Iterable[str],
    language: str,
    kind: str = "workload",
    *,
    start: bool = False,
) -> str:
    """Return one text that names some workloads, sites or single VMs.

    Without names, it names the design as a whole. ``kind`` says what the names refer to, because a
    site and a workload may have the same name.
    """
    unique = list(dict.fromkeys(filter(None, names)))
    if not unique:
        return phrase("entity.design", language)
    if kind == "workload" and all(name in blueprint.workloads for name in unique):
        workloads = [blueprint.workloads[name] for name in unique]
        return name_for_vms_of_workloads(blueprint, workloads, language, start=start)
    if kind == "machine" and len(unique) > FEW:
        return _examples_and_count_text(unique, vm_count_text(len(unique), language), language)
    if len(unique) > FEW and blueprint.sites.keys() >= set(unique):
        return _name_for_many_sites(blueprint, unique, language, start=start)
    # A name from the reply to a decision does not say that it is made up.
    unique = [blueprint.sites[name].name if name in blueprint.sites else name for name in unique]
    if kind == "site":
        unique = [_site_or_cluster_name(blueprint, name, language) for name in unique]
    if len(unique) > MAX_IN_CELL:
        return names_for_cell(unique, language)
    return join_names_with_and(unique, language)


def names_for_cell(names: Sequence[str], language: str, *, counted_as: str = "in-all") -> str:
    """List the names that fit into a table cell, with their total if some are left out."""
    listed = comma_list(names[:MAX_IN_CELL], language)
    if len(names) <= MAX_IN_CELL:
        return listed
    total = phrase(f"machine_sets.{counted_as}", language, count=f"{len(names):,}")
    return phrase("machine_sets.some", language, names=listed, count=total)


def name_for_vms_of_workloads(
    blueprint: Blueprint,
    workloads: Iterable[Workload],
    language: str,
    *,
    start: bool = False,
    counted: bool = False,
    brief: bool = False,
) -> str:
    """Return one text that names the VMs of some workloads.

    With ``start``, our own words are capitalised for the start of a cell or sentence. With
    ``counted``, a list of systems gets the number of its VMs, unless each system is one VM. For
    ``brief``, see ``name_for_workload_set``.
    """
    name = display_name_for_workload_set(
        blueprint, (workload.name for workload in workloads), brief=brief
    )
    labels = [system_label_text(label, language) for label in name.labels]
    names, count = join_names_with_and(labels, language), vm_count_text(name.count, language)
    if name.form is Form.SOME:
        return _examples_and_count_text(labels, count, language)
    if name.form is not Form.SYSTEMS:
        form = "both" if (name.form, name.count) == (Form.ALL, _PAIR) else name.form
        key = f"machine_sets.{form}.start" if start else f"machine_sets.{form}"
        return phrase(key, language, name=names, count=count)
    if counted and name.count > len(labels):
        return phrase("documents.join.of", language, what=names, who=count)
    return names


def name_for_machine_set(
    blueprint: Blueprint,
    concerned: MachineSet,
    language: str,
    *,
    start: bool = False,
    counted: bool = False,
) -> str:
    """Return one text that names whole workloads and single VMs.

    For ``start`` and ``counted``, see ``name_for_vms_of_workloads``.
    """
    parts = []
    if workloads := [blueprint.workloads[name] for name in concerned.workloads]:
        parts.append(
            name_for_vms_of_workloads(blueprint, workloads, language, start=start, counted=counted)
        )
    if concerned.machines:
        parts.append(display_name_for_subjects(blueprint, concerned.machines, language, "machine"))
    return join_phrases_for_table_cell(parts, language)


def name_or_vm_count(blueprint: Blueprint, concerned: MachineSet, name: str, language: str) -> str:
    """Return the name of some VMs, or their number if it lists several and is long."""
    workloads = [blueprint.workloads.get(workload) for workload in concerned.workloads]
    if len(workloads) + len(concerned.machines) < _PAIR or not all(workloads):
        return name
    count = sum(len(workload.stated_machines) for workload in workloads if workload)
    is_long = text_width_in_columns(name) > _BRIEF_WIDTH
    return vm_count_text(count + len(concerned.machines), language) if is_long else name


def name_for_vms_lacking(
    blueprint: Blueprint, subjects: Iterable[str], question: str, language: str
) -> str:
    """Name the single VMs that lack an answer; empty if its subjects lack it as a whole."""
    lacking = machines_lacking(blueprint, subjects, question)
    return name_for_machine_set(blueprint, lacking, language) if lacking.machines else ""


def system_names_largest_first(
    blueprint: Blueprint, workloads: Iterable[str], language: str
) -> list[str]:
    """Return the names of all systems of some workloads, the one with most VMs first."""
    labels = labels_for_workloads(blueprint, workloads)
    return [system_label_text(label, language) for label, _ in labels.most_common()]


def system_label_text(label: Label, language: str) -> str:
    """Return the name of one system, or of a part of it."""
    if not label.part:
        return in_language(label.name, language)
    return phrase("machine_sets.part", language, name=label.name, part=label.part)


def _examples_and_count_text(names: Sequence[str], count: str, language: str) -> str:
    first, second = names[:EXAMPLES]
    return phrase("machine_sets.including", language, first=first, second=second, count=count)


def _name_for_many_sites(
    blueprint: Blueprint, sites: Sequence[str], language: str, *, start: bool
) -> str:
    count = phrase("machine_sets.sites", language, count=len(sites))
    if len(sites) == len(blueprint.sites):
        key = "machine_sets.all.start" if start else "machine_sets.all"
        return phrase(key, language, count=count)
    if len(sites) > MAX_IN_CELL:
        return _examples_and_count_text(sites, count, language)
    return join_names_with_and(sites, language)


def _site_or_cluster_name(blueprint: Blueprint, name: str, language: str) -> str:
    """Return the name of a site, or of the one cluster of a site that a finding is about."""
    if name in blueprint.clusters and name not in blueprint.sites:
        return cluster_display_name(blueprint, name, language)
    return name


def system_names_with_vm_counts(systems: Iterable[str], language: str) -> str:
    """List the largest systems, with their VMs counted if several. The input has a name per VM."""
    counts = Counter(systems)
    return names_for_cell(
        [
            phrase("machine_sets.counted", language, name=name, count=count) if count > 1 else name
            for name, count in counts.most_common()
        ],
        language,
        counted_as="systems",
    )


def tier_sort_key(blueprint: Blueprint, workload: Workload) -> tuple[bool, float, str]:
    """Return a sort key: workloads with a tier first, then by shortest allowed outage."""
    limits = (need.rto for need in workload.requirements if need.rto is not None)
    tier = tier_name(blueprint, workload)
    return not tier, min(limits, default=inf), tier
