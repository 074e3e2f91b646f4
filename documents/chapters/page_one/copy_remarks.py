"""What a reader of page one alone has to know about the copies, in one sentence each."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from knowledge.estate.capacity.synchronous_writes import synchronous_workloads_by_route


def remarks_on_copies(context: Context) -> Iterator[str]:
    """Yield the sentences that apply to the design, in Markdown."""
    routes = synchronous_workloads_by_route(context.blueprint)
    if waiting := [workload.name for alike in routes.values() for workload in alike]:
        yield context.text("front_page.synchronous", whom=context.display_names(waiting))
