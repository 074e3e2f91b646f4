"""How many machines were found, how many the design plans for, and why the others stay."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.markdown import bullets, heading
from facts.left_out import CHOSEN, UNSUPPORTED
from knowledge.estate.planning.scope import is_desktop_estate, scope_of

_DECIDED = (CHOSEN, UNSUPPORTED)
"""The customer's own servers, whose names the report gives in full."""


def paragraph(context: Context) -> Iterator[str]:
    """Nothing where every machine is an ordinary one of the design."""
    scope, texts = scope_of(context.advice.design), []
    if scope.left_out:
        reasons = (
            context.text(
                "scope.reason",
                reason=context.label(f"inventory.reason.{reason}"),
                count=f"{len(names):,}",
                names=context.whom(names, "machine") if reason in _DECIDED else context.few(names),
            )
            for reason, names in scope.left_out.items()
        )
        counts = {name: f"{getattr(scope, name):,}" for name in ("found", "planned", "staying")}
        texts.append(context.text("scope.counts", **counts, reasons=context.series(reasons)))
    if is_desktop_estate(scope.desktops, scope.planned):
        texts.append(context.text("scope.desktops", count=f"{scope.desktops:,}"))
    if texts:
        yield context.sentences(texts)


def appendix(context: Context) -> Iterator[str]:
    """Every machine that is left out, by reason."""
    if left_out := scope_of(context.advice.design).left_out:
        yield heading(2, context.text("scope.title"))
        yield bullets(
            context.text(
                "rationale.list",
                label=context.label(f"inventory.reason.{reason}"),
                names=context.names(names),
            )
            for reason, names in left_out.items()
        )
