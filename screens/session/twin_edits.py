"""Keeps the names of copied workloads in step with their site; no Streamlit here."""

from __future__ import annotations

from dataclasses import replace
from itertools import chain, count

from facts.design import Design, Entity, same_name
from facts.twin_names import name_at, plain_name
from screens.session.dependency_edits import rename_workloads


def claim_name_at(name: str, site: str, taken: set[str]) -> str:
    """A name with that of a site added, numbered if it is ``taken``, which it then is."""
    plain = chain([name], (f"{number} {name}" for number in count(2)))
    free = next(it for form in plain if same_name(it := name_at(form, site)) not in taken)
    taken.add(same_name(free))
    return free


def following_site(design: Design, old: str, new: str) -> Design:
    """The design in which the names that were made from a site's name have its new one."""
    names = {
        workload.name: plain
        for workload in design.workloads
        if workload.named_after == old
        and (plain := plain_name(workload.name, old)) != workload.name
    }
    taken = {same_name(it.name) for it in design.workloads if it.name not in names}
    names = {name: claim_name_at(plain, new, taken) for name, plain in names.items()}
    workloads = (
        _following(workload, new, names.get(workload.name, workload.name))
        if workload.named_after == old
        else workload
        for workload in design.workloads
    )
    return rename_workloads(replace(design, workloads=tuple(workloads)), names)


def _following(workload: Entity, site: str, name: str) -> Entity:
    machines = tuple(
        vm
        if (plain := plain_name(vm.name, workload.named_after)) == vm.name
        else replace(vm, name=name_at(plain, site))
        for vm in workload.machines
    )
    return replace(
        workload,
        machines=machines,
        named_after=site,
        generated_name=name if workload.has_generated_name else "",
        role_name=name if workload.has_role_name else "",
    )
