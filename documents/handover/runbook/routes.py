"""A procedure between two clusters, written out with their names."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from textwrap import indent
from typing import NamedTuple

from documents.handover.build.parameters import FILL_IN, Parameters
from documents.handover.build.replication import Replication, replica_server_full_names
from documents.handover.build.scope import ClusterScope
from documents.handover.build.steps import powershell_string_literal
from documents.handover.runbook.procedures import BY_PRODUCT, Step, procedure_id
from documents.writing.context import Context
from documents.writing.grouping import group_by_key
from documents.writing.markdown import escape, visible_single_line
from facts.kinds.copy_kinds import Keeps, copy_kind_ids_that_keep, copy_kinds_by_id
from knowledge.briefing.briefing import Briefing
from knowledge.estate.assessment.failures.ways import Incident
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Blueprint, Role, Workload


class Route(NamedTuple):
    """A procedure and its clusters. ``target`` is the source if no other cluster has the copy."""

    procedure: str
    source: str
    target: str
    uses_certificate: bool = False

    def leaves_site(self, blueprint: Blueprint) -> bool:
        """Return whether the copy is kept away from the site of the source."""
        sites = {blueprint.clusters[name].site for name in (self.source, self.target)}
        return len(sites) > 1 or self.procedure in copy_kind_ids_that_keep(Keeps.OFF_SITE)


def routes_of(briefing: Briefing, workload: Workload) -> Iterator[Route]:
    """Yield a route to each copy of a workload that runs on one cluster."""
    blueprint, home, copy = briefing.blueprint, workload.cluster, workload.copy
    if blueprint.clusters[home].stretched and not (copy and copy.is_stretched_cluster):
        yield Route("stretched-cluster", home, home)
    if copy:
        certificate = (
            copy.kind == HYPER_V_REPLICA
            and blueprint.choice("replica_authentication", workload.name).option == "certificate"
        )
        yield Route(procedure_id(workload, copy), home, copy.target, certificate)
    recovery = briefing.recoveries_by_workload(Incident.SITE).get(workload.name)
    if workload.offsite:
        yield Route(workload.offsite.kind, home, home)
    elif recovery and recovery.cell.restored_loss:
        yield Route("backup-restore", home, home)


def numbered(steps: Sequence[str]) -> str:
    """Return a numbered Markdown list whose entries may have several blocks."""
    return "\n".join(
        f"{number}. {indent(step, ' ' * len(f'{number}. ')).lstrip()}"
        for number, step in enumerate(steps, 1)
    )


class RouteWriter:
    """Writes the steps of one route for the workloads that take it."""

    def __init__(
        self,
        context: Context,
        route: Route,
        workloads: Sequence[Workload],
        *,
        stages: Mapping[str, int],
        parameters: Parameters,
    ) -> None:
        self.context, self.text, self.route = context, context.text, route
        self.workloads, self.stages = workloads, stages
        self.ends = {
            "source": ClusterScope(context, route.source, parameters),
            "target": ClusterScope(context, route.target, parameters),
        }

    def title(self, arrow: str) -> str:
        """Return the method, and its source and target with an arrow between them."""
        key = self.route.procedure
        method = (
            self.text(f"runbook.method.{key}")
            if key in (*BY_PRODUCT, "stretched-cluster")
            else copy_kinds_by_id()[key].name[self.context.language]
        )
        ends = dict.fromkeys(escape(scope.label) for scope in self.ends.values())
        return self.context.with_subject_in_parentheses(method, f" {arrow} ".join(ends))

    def step_list(self, steps: Sequence[Step]) -> str:
        """Return the steps as a numbered list."""
        return numbered(["\n".join(self._step_lines(step)) for step in steps])

    def _step_lines(self, step: Step) -> Iterator[str]:
        places = {end: escape(self._place(end)) for end in self.ends}
        text = self.text(f"runbook.step.{step.key}", **places)
        yield self.text("runbook.loses-data", step=text) if step.loses_data else text
        blocks = list(self._selections()) if step.selects_vms else []
        if step.commands:
            literals = self._literals("source") | self._literals("target")
            blocks.append(step.commands.format(**literals))
        # Names are quoted and never begin a line, so they cannot end the block.
        yield from (f"```{step.syntax}\n{block}\n```" for block in blocks)

    def _place(self, end: str) -> str:
        is_local = self.route.source == self.route.target
        return self.text(f"runbook.local.{end}") if is_local else self.ends[end].label

    def _literals(self, end: str) -> dict[str, str]:
        """Return the arguments that describe one end; unknown ones are placeholders."""
        scope, place = self.ends[end], self._place(end)

        def literal(kind: str, value: object = FILL_IN) -> str:
            blank = self.text(f"runbook.blank.{kind}", name=place)
            return _quoted(f"<{blank}>" if value == FILL_IN else str(value))

        server, *others = replica_server_full_names(scope)
        thumbprint = FILL_IN if others else Replication(scope).certificate_thumbprint()
        certificate = f" -CertificateThumbprint {literal('thumbprint', thumbprint)}"
        return {
            end: literal("cluster", scope.sheet_value_or_placeholder("cluster-name")),
            f"{end}_group": literal("group"),
            f"{end}_ad": literal("ad"),
            f"{end}_server": literal("server", FILL_IN if others else server),
            f"{end}_certificate": certificate if self.route.uses_certificate else "",
        }

    def _selections(self) -> Iterator[str]:
        """Yield a command for each stage. Unlike ``-Name``, ``-in`` expands no wildcards."""
        stages = group_by_key(
            (self.stages[workload.name], name)
            for workload in self.workloads
            for name in self._vm_names(workload)
        )
        for stage, names in stages.items():
            listed = ", ".join(map(_quoted, dict.fromkeys(names)))
            label = self.text("runbook.column.stage")
            yield f"$vms = Get-VM | Where-Object Name -in {listed}  # {label} {stage}\n$vms"

    def _vm_names(self, workload: Workload) -> Iterator[str]:
        blank = self.text("runbook.blank.vms", name=workload.name)
        for vm in workload.machines:
            if vm.role is Role.REPLICA:
                name = self.ends["source"].vm_name_or_placeholder(vm)
                yield f"<{blank}>" if name == FILL_IN else name


def _quoted(text: str) -> str:
    return powershell_string_literal(visible_single_line(text))
