"""The methods for each workload side by side; a row expands to its rules and can be adopted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from html import escape

import streamlit as st

from facts.visible_text import visible
from knowledge.briefing.ratings import method_rating
from knowledge.estate.blueprint.model import Event
from knowledge.guidance import Guidance
from knowledge.search.cures import cure_of
from knowledge.search.methods.table import (
    MAIN_COPIES,
    METHODS,
    Method,
    MethodTable,
    alike,
    method_table,
)
from knowledge.search.methods.unblocking import advice_after_way, house_rule_way, remedy_of
from knowledge.text.chains import method_chain
from knowledge.text.search.methods import (
    MethodText,
    caveats,
    event_title,
    method_text,
    monitoring_note,
    not_applicable_text,
)
from knowledge.text.search.unblocking import remedy_text, way_words
from knowledge.text.sentences import capitalised, sentences
from screens.common.advice_index import Index, current_index
from screens.common.reasons import primary_link
from screens.common.summary_text import whom, workload_title
from screens.common.verdict_badge import verdict_badge
from screens.common.why_chain import show_chain
from screens.results import cure, picture_panel
from screens.results.change_dialog import Offer, offer_button
from screens.results.details.why_tree import show_rules_of
from screens.streamlit_support.escape_markdown import escaped, prose, small
from screens.streamlit_support.language import current, ui_text
from screens.streamlit_support.lazy_expander import details

MAX_SHOWN, SHOWN_OF_MANY = 4, 2
"""Tables shown at once; each one judges several trial designs after every answer."""
_OPEN_ROW = "method-open-row"
_WIDTHS = {"verdict": 4.4, "outage": 3.6, "loss": 3.6, "inside": 4.6}
_LABEL_WIDTH, _BUTTON_WIDTH = 5.6, 3.4


def show() -> None:
    """Show the tables of the most critical workloads, and of any other on request."""
    index = current_index()
    silent = {name for kind, name in index.silent if kind == "workload"}
    groups = [names for names in alike(index.advice) if silent.isdisjoint(names)]
    if not groups:
        st.info(ui_text("methods.no-workloads"))
        return
    tables, beside = st.columns([5, 4], gap="small")
    with beside:
        picture_panel.show()
    with tables.container(key="methods", gap="small"):
        group_of = {name: names for names in groups for name in names}
        picked, shown = None, groups[:SHOWN_OF_MANY] if len(groups) > MAX_SHOWN else groups
        if len(group_of) > len(shown):
            picked = st.selectbox(
                ui_text("methods.screen.workload"),
                sorted(group_of),
                index=None,
                format_func=visible,
                placeholder=ui_text("methods.screen.choose"),
                key="method-workload",
                width=420,
            )
        if picked:
            _show_workload(index, picked, group_of[picked])
            return
        for names in shown:
            _show_workload(index, names[0], names)


def _show_workload(index: Index, name: str, names: Sequence[str]) -> None:
    table = method_table(index.advice, name, ui_text("methods.new-site"))
    with st.container(border=True, gap="xsmall"):
        st.markdown(f"## {workload_title(name)}", anchors=False)
        if others := [other for other in names if other != name]:
            st.markdown(small(ui_text("methods.same-for", names=whom(others))))
        _show_table(index, table, Event.HOST, table.methods(Event.HOST))
        notes = [monitoring_note(table, current())[0], *caveats(table, current())]
        st.markdown(small(prose(sentences(notes, current()))))
        main = table.methods(Event.SITE, MAIN_COPIES)
        _show_table(index, table, Event.SITE, main)
        with details(ui_text("methods.screen.more"), f"methods\n{name}", compact=True) as expander:
            if expander.open:
                shown = {method.id for method in main}
                rest = [method for method in METHODS[Event.SITE] if method not in shown]
                rows = table.methods(Event.SITE, rest)
                _show_rows(index, table, [method for method in rows if method.id not in shown])


def _columns(event: Event) -> list[str]:
    """Support, reason and what is added stand below their row, to leave room for the picture."""
    return [column for column in _WIDTHS if column != "inside" or event is Event.HOST]


def _widths(event: Event) -> list[float]:
    widths = {column: _WIDTHS[column] for column in _columns(event)}
    widths["loss"] += sum(_WIDTHS.values()) - sum(widths.values())  # the buttons stay in line
    return [_LABEL_WIDTH, *widths.values(), _BUTTON_WIDTH]


def _show_table(index: Index, table: MethodTable, event: Event, methods: Sequence[Method]) -> None:
    titles = [
        event_title(table, event, current()),
        *(ui_text(f"methods.screen.column.{key}") for key in _columns(event)),
    ]
    with st.container(gap=None):
        head = st.container(key=f"method-head-{table.name}\n{event}")
        for cell, title in zip(head.columns(_widths(event), gap="xsmall"), titles, strict=False):
            cell.markdown(small(f"**{title}**"))
        _show_rows(index, table, methods)


def _show_rows(index: Index, table: MethodTable, methods: Sequence[Method]) -> None:
    for method in methods:
        if not method.cannot_apply:
            _show_row(index, table, method)
    folded = [method for method in methods if method.cannot_apply]
    if text := not_applicable_text(folded, current()):
        st.markdown(small(prose(text)))


def _show_row(index: Index, table: MethodTable, method: Method) -> None:
    words, key = method_text(method, current()), f"{table.name}\n{method.event}\n{method.id}"
    is_open = st.session_state.get(_OPEN_ROW) == key
    figures = {"outage": words.outage, "loss": words.loss, "inside": words.inside}
    row_key = f"method-row-chosen-{key}" if method.chosen else f"method-row-{key}"
    with st.container(key=row_key, gap=None):
        first, verdict, *middle, last = st.columns(
            _widths(method.event), gap="xsmall", vertical_alignment="center"
        )
        first.button(
            f"**{escaped(words.label)}**" if method.chosen else escaped(words.label),
            key=f"method-open\n{key}",
            type="tertiary",
            wrap=True,
            icon=":material/expand_more:" if is_open else ":material/chevron_right:",
            on_click=st.session_state.__setitem__,
            args=(_OPEN_ROW, "" if is_open else key),
        )
        verdict.markdown(verdict_badge(method_rating(method)))
        for cell, (column, text) in zip(middle, figures.items(), strict=False):
            if text:
                title = escape(ui_text(f"methods.screen.column.{column}"))
                cell.html(f'<p class="method-figure"><b>{title}</b> {escape(text)}</p>')
        with last:
            _show_action(table, method, words, key)
        st.markdown("  \n".join(_lines(table, method, words)))
        _show_remedy(index, table, method, key)
        if is_open:
            with st.container(border=True, gap="xsmall"):
                show_chain(method_chain(index.advice, method, current()))
                show_rules_of(index, method, key)


def _lines(table: MethodTable, method: Method, words: MethodText) -> Iterator[str]:
    """What the vendor says, how the method fares here, and what would work."""
    lines = {
        "support": _cited(words.support, [words.support_record]),
        "verdict": "" if words.support_decides else _cited(words.reason, words.records),
        "wait": prose(words.wait),
        "remedy": "" if house_rule_way(method) else prose(remedy_text(table, method, current())),
        "adds": escaped(words.adds),
    }
    for column, text in lines.items():
        if text:
            yield f"**{ui_text(f'methods.column.{column}')}**: {text}"


def _cited(text: str, records: Iterable[Guidance | None]) -> str:
    links = dict.fromkeys(primary_link(record.id) for record in records if record)
    return " ".join((prose(text), *links))


def _show_remedy(index: Index, table: MethodTable, method: Method, key: str) -> None:
    """A button for the first way that makes the method work."""
    if (miss := table.missed_by(method)) and (found := cure_of(table.advice, miss)):
        cure.show_button(index, [miss], found, f"method-remedy\n{key}")
    way = next(iter(remedy_of(table, method).ways), None)
    if way is None:
        return
    if house_rule_way(method):
        label = what = ui_text("methods.screen.allow")
    else:
        action = escaped(capitalised(way_words(way, current(), exact=True)))
        label = ui_text("methods.screen.change-and-use", action=action)
        what = f"{action}. {_use_text(table, method_text(way.row, current()))}"
    offer = Offer(what, lambda: advice_after_way(table, way))
    offer_button(label, f"method-remedy\n{key}", offer, icon=":material/build:", wrap=True)


def _use_text(table: MethodTable, words: MethodText) -> str:
    name = workload_title(table.name)
    return ui_text("screens.offer.method", name=name, method=escaped(words.label))


def _show_action(table: MethodTable, method: Method, words: MethodText, key: str) -> None:
    if method.chosen:
        st.markdown(f":material/check: **{ui_text('methods.chosen')}**")
    elif method.usable:
        what = _use_text(table, words)
        if method.servers > 1:
            what += f" {ui_text('methods.divides', count=method.servers)}"
        offer = Offer(what, lambda: table.advice_with(method))
        label = ui_text("methods.screen.use")
        offer_button(label, f"method-use\n{key}", offer, help=what, width="stretch")
