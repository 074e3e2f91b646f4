"""The proposed variants as cards, and on demand side by side in a table."""

from __future__ import annotations

from collections.abc import Sequence

import streamlit as st

from documents.writing.markdown import bullets, table
from knowledge.search.proposals.variants import Proposal, proposal_of
from knowledge.text.search.proposals import Card, Comparison, always_bought_text, cards, comparison
from knowledge.text.sentences import series
from screens.common.advice_index import Index
from screens.common.status import COLOURS
from screens.common.verdict_badge import badge
from screens.session import open_tab, state
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current, ui_text
from screens.streamlit_support.lazy_expander import details

_COUNTED = "warnings"
"""The row that shows only a count, because the findings have their own screen."""


def show(index: Index) -> None:
    """Show what each variant saves and gives up, with a button that adopts it."""
    proposal = proposal_of(index.advice)
    variants = proposal.variants
    with st.container(key="variants", gap="xsmall"):
        columns = st.columns(len(variants))
        for column, variant, card in zip(
            columns, variants, cards(variants, current()), strict=True
        ):
            first = variant is variants[0]
            with column.container(border=True, height="stretch", vertical_alignment="distribute"):
                st.markdown(_card(card, recommended=first), anchors=False)
                st.button(
                    ui_text("screens.variants.take"),
                    key=f"take\n{variant.key}",
                    on_click=_adopt,
                    args=(proposal, variants.index(variant) + 1),
                    type="primary" if first else "secondary",
                    width="stretch",
                )
        with details(ui_text("screens.variants.table"), "variants-table", compact=True) as expander:
            if expander.open:
                st.markdown(_table(comparison(variants, current())))


def _card(card: Card, *, recommended: bool) -> str:
    marks = [badge(ui_text("screens.variants.recommended"), "blue")] if recommended else []
    marks.append(badge(card.status_text, COLOURS[card.status]))
    parts = [f"## {escaped(card.name)}", " ".join(marks), bullets(map(escaped, card.builds))]
    sections = {
        "saves": card.saves,
        "gains": card.gains,
        "gives-up": card.gives_up,
        "takes": card.takes,
    }
    for key, lines in sections.items():
        if lines:
            parts += [f"**{ui_text(f'screens.variants.{key}')}**", bullets(map(escaped, lines))]
    return "\n\n".join(parts)


def _table(compared: Comparison) -> str:
    """The comparison as Markdown: the reason for the order first, then only what differs."""
    why, counted = (ui_text(f"proposals.row.{row}") for row in ("why", _COUNTED))
    names = [escaped(name) for name in compared.names]
    names[0] = ui_text("proposals.recommended", name=names[0])
    rows = []
    for label, cells in sorted(compared.rows, key=lambda row: row[0] != why):
        texts = [
            _count(cell) if label == counted else escaped(series(cell, current())) for cell in cells
        ]
        rows.append([f"**{escaped(label)}**", *texts])
    bought = escaped(always_bought_text(compared, current()))
    return "\n\n".join([table(["", *names], rows), *([bought] if bought else [])])


def _count(warnings: Sequence[str]) -> str:
    nothing = (ui_text("proposals.none"),)
    return nothing[0] if tuple(warnings) == nothing else str(len(warnings))


def _adopt(proposal: Proposal, number: int) -> None:
    """Adopt a variant; this can be undone."""
    state.commit_quietly(proposal.choose(number).given)
    open_tab.go_to(open_tab.FIRST)
