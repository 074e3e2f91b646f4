"""Why a site has its hosts, storage and witness, and how much of them is in use."""

from __future__ import annotations

from collections.abc import Iterator

import streamlit as st

from facts.cluster_plan import cluster_names_by_site
from facts.visible_text import spell_out_invisible_characters
from knowledge.briefing import checks
from knowledge.briefing.briefing import Briefing, briefing_of
from knowledge.briefing.deciding_rules import SITE_TOPICS, system_with_strictest_host_outage_limit
from knowledge.briefing.display_status import DisplayStatus
from knowledge.briefing.key_figures import loads_of
from knowledge.estate.assessment.grouping import group_rows_differing_only_in_workload
from knowledge.text.briefing.key_figures import load_texts
from knowledge.text.deciding_rules import explain_site_platform
from knowledge.text.estate.assessment import (
    achieved_value_text,
    required_value_text,
    row_event_label,
)
from knowledge.text.estate.places import cluster_display_name
from screens.common.advice_index import Index
from screens.common.status import status_badge
from screens.common.summary_text import row_reason_markdown
from screens.results.details.decision import show_decision_with_options
from screens.results.html_parts import html_text
from screens.session.design_edits import Place
from screens.session.selection import widget_key
from screens.streamlit_support.escape_markdown import escaped
from screens.streamlit_support.language import current_language, ui_text
from screens.why import ending, head, rule_cards


def show_site_explanation(index: Index, place: Place) -> None:
    """Show the page of the Why tab that explains a site."""
    site = place.names[0]
    judged = _index_for_user_selected_cluster(index, site)
    why = explain_site_platform(judged.advice, site, current_language())
    head.show_why_page_header(
        why, system_with_strictest_host_outage_limit(index.advice, site), of_several=True
    )
    with st.container(key="judgements", gap="xsmall"):
        for decision in judged.shown_decisions_by_subject.get(("site", site), ()):
            if decision.topic in SITE_TOPICS:
                show_decision_with_options(judged, decision)
    rule_cards.show_deciding_rule_cards(why.rules, "site")
    _show_load_of_site_clusters(briefing_of(index.advice), site)
    ending.show_requirements_risks_and_other_decisions(index, place, judged)


def _index_for_user_selected_cluster(index: Index, site: str) -> Index:
    """Let the user pick a cluster and return its index, if the site's clusters differ.

    Otherwise return ``index`` itself.
    """
    names = [
        name
        for name in cluster_names_by_site(index.advice.design).get(site, ())
        if name in index.advice.clusters
    ]
    if not names:
        return index
    label, key = ui_text("screens.row.cluster"), f"cluster\n{widget_key(Place('site', (site,)))}"
    name = st.selectbox(
        label, names, format_func=spell_out_invisible_characters, key=key, width=400
    )
    return Index(index.design, index.advice.of_cluster(name))


def _show_load_of_site_clusters(briefing: Briefing, site: str) -> None:
    with st.container(key="site-load", gap="xsmall"):
        for cluster in briefing.blueprint.clusters_at(site):
            name = escaped(
                cluster_display_name(briefing.blueprint, cluster.name, current_language())
            )
            st.markdown(f"### {ui_text('screens.why.load', name=name)}", anchors=False)
            st.html(_load_bars_html(briefing, cluster.name))
            if lines := dict.fromkeys(_unmet_capacity_lines(briefing, cluster.name)):
                st.markdown("  \n".join(lines))


def _load_bars_html(briefing: Briefing, cluster: str) -> str:
    """Return a bar for each resource, in the worst case that the cluster has to handle."""
    bars = []
    for load in (load for load in loads_of(briefing) if load.cluster == cluster):
        name, used, case = map(html_text, load_texts(load, briefing.blueprint, current_language()))
        width = min(load.usage.percent_used, 100)
        bars.append(
            f"<div>{name} <b>{used}</b><div class='bar {load.standing}'>"
            f"<div style='width:{width}%'></div></div><small>{case}</small></div>"
        )
    return f"<div class='load-bars'>{''.join(bars) or ui_text('overview.load.unknown')}</div>"


def _unmet_capacity_lines(briefing: Briefing, cluster: str) -> Iterator[str]:
    """Yield a line with demand and supply for each capacity requirement that is not met.

    The requirements section further down the page lists the others.
    """
    language = current_language()
    for row, *_ in group_rows_differing_only_in_workload(
        checks.rows_not_met(checks.cluster_load_rows(briefing, cluster))
    ):
        event = row_event_label(row, briefing.blueprint, language)
        figures = escaped(
            f"{required_value_text(row, language)} / {achieved_value_text(row, language)}"
        )
        mark = status_badge(DisplayStatus(row.status))
        yield f"{mark} **{event}**: {figures} – {row_reason_markdown(row)}"
