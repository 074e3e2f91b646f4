"""Groups workloads into cases, so that one trial of each method stands for several of them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from documents.chapters.choices.protection import has_safeguard
from documents.writing.context import Context
from documents.writing.grouping import group_by_key
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.checks import workload_statuses_in_event
from knowledge.briefing.protection import Safeguard, protections_by_workload
from knowledge.estate.blueprint.model import CONTROLLER, Event, Requirement, Workload
from knowledge.search.methods.designs import chosen_method
from knowledge.search.methods.rows import vendor_support_for_method
from knowledge.search.methods.table import METHODS, Method, MethodTable, method_table_to_read


class Case(NamedTuple):
    """Workloads for which every method has the same result, and one method table for them all.

    The table is that of the workload that is slowest to restart.
    """

    names: list[str]
    table: MethodTable


class Trial(NamedTuple):
    """One method, as it was tried on one case."""

    method: Method
    case: Case


def requirement_for_event(workload: Workload, event: Event) -> Requirement | None:
    """Return the workload's requirement for an event, or None if it has none."""
    return next((need for need in workload.requirements if need.event is event), None)


def is_method_comparison_informative(context: Context, workload: Workload, event: Event) -> bool:
    """Return whether the workload has an outage limit and its methods differ in outage.

    They do not differ if a server at another site takes over anyway.
    """
    need, copy = requirement_for_event(workload, event), workload.copy
    relieved = has_safeguard(context, workload, Safeguard.PEERS) or (
        copy and copy.is_on_another_cluster and copy.automatic
    )
    if workload.product == CONTROLLER:
        homes = {vm.cluster for vm in context.blueprint.controllers_of_site_domain(workload.site)}
        relieved = relieved or homes != {workload.cluster}
    return need is not None and need.rto is not None and not relieved


def group_strictest_workloads_into_cases(
    context: Context, workloads: Sequence[Workload], event: Event, most: int
) -> list[Case]:
    """Return up to ``most`` cases for the workloads that are like the first, strictest one.

    They have the same limits, method and deployment as that workload.
    """

    def terms(workload: Workload) -> object:
        need = requirement_for_event(workload, event)
        return need and (need.rto, need.rpo), chosen_method(workload, event), workload.deployment

    def situation(workload: Workload) -> object:
        return (
            *(
                vendor_support_for_method(context.advice, workload.name, event, method)
                for method in METHODS[event]
            ),
            *(chosen_method(workload, any_event) for any_event in METHODS),
            workload_statuses_in_event(briefing_of(context.advice), workload.name, event),
            workload.stateful,
            context.blueprint.clusters[workload.cluster].clustered,
        )

    strictest = (workload for workload in workloads if terms(workload) == terms(workloads[0]))
    protections, cases = protections_by_workload(context.advice), []
    for group in [
        *group_by_key((situation(workload), workload) for workload in strictest).values()
    ][:most]:
        slowest = max(
            group,
            key=lambda workload: (
                protections[workload.name].restart[1],
                _memory_of_largest_vm(workload),
            ),
        )
        table = method_table_to_read(context.advice, slowest.name, context.text("methods.new-site"))
        cases.append(Case([workload.name for workload in group], table))
    return cases


def _memory_of_largest_vm(workload: Workload) -> float:
    return max(vm.size.memory or 0 for vm in workload.machines)
