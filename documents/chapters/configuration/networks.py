"""The networks of the hosts: how the traffic is divided, and the table of networks."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from functools import partial
from typing import TypeVar

from documents.chapters import options
from documents.chapters.configuration import setting_rows
from documents.writing.context import Context
from documents.writing.grouping import group_by_key
from documents.writing.markdown import bullets
from facts.kinds.storage_kinds import Link, storage_kind_ids_connected_by
from facts.question_bank import NO_LIMIT
from knowledge.advice import DecisionTaken
from knowledge.decisions import CONVERGING
from knowledge.estate.assessment.checks.owned_equipment import has_unchecked_storage_paths
from knowledge.estate.blueprint.model import Cluster
from knowledge.estate.blueprint.storage_traffic import host_ports_to_smb_storage
from knowledge.estate.planning.storage_parts import virtual_san_mirror_ports_per_host
from knowledge.guidance import figure
from knowledge.reasoning.decisive import strongest_cited_record
from knowledge.reasoning.explain.shared_ports import (
    OWN,
    PATTERN,
    cluster_role_on_shared_ports,
    networks_that_may_have_own_ports,
    shared_port_groups,
    shared_ports_by_network_kind,
)
from knowledge.search.proposals.answers.tiny_sites import ORDINARY, SPEED, TINY_SITE
from knowledge.search.proposals.candidates import SMALL_ESTATE
from knowledge.search.proposals.completion import RDMA
from knowledge.search.proposals.open_points import proposed_answers_for
from knowledge.text.catalogue import first_existing_phrase
from knowledge.text.sentences import capitalise_first_letter

_T = TypeVar("_T", bound=Hashable)
_Describe = Callable[[Context, str], Iterator[_T]]
_CABLED = storage_kind_ids_connected_by(Link.FC, Link.SAS)
"""Kinds of storage that hosts reach over separate cables: Fibre Channel and SAS."""
_ASPECTS = ("network_redundancy", "virtual_switch", "network_role")


def host_networks_section(context: Context) -> Iterator[str]:
    """Yield remarks on the ports of the hosts, the table of networks, and their caveats."""
    yield from options.remarks_grouped_by_subject(
        context,
        _entries_by_site_or_cluster(context, _sentences_on_network_pattern_and_ports),
        "site",
    )
    yield from _networks_table(context)
    yield bullets(
        context.text("settings.remark", whom=whom, text=text) if whom else text
        for text, whom in _distinct_entries_with_site_names(context, _caveats_on_single_networks)
    )


def _networks_table(context: Context) -> Iterator[str]:
    rows = list(_network_rows_of_all_sites(context))
    head = context.column_headings(
        "network", "ports", "redundancy", "switch", "role", area="settings"
    )
    if rows:
        used = 4 if all(row[4] == "–" for row in rows) else 5
        title = context.text("settings.title.networks")
        yield from context.table_with_caption(title, head[:used], [row[:used] for row in rows])


def _network_rows_of_all_sites(context: Context) -> Iterator[list[str]]:
    """Yield each network once for all sites at which it differs in nothing but its ports."""
    by_site = _entries_by_site_or_cluster(context, _network_rows_of_site)
    alike = group_by_key(
        ((name, *settings), (ports, site))
        for site, rows in by_site.items()
        for name, ports, *settings in rows
    )
    for (name, *settings), places in alike.items():
        sites, by_ports = [site for _, site in places], group_by_key(places)
        whom = context.display_names(sites, "site") if len(sites) < len(by_site) else ""
        cell = context.join_with_strong_separator(
            context.with_subject_in_parentheses(
                ports, context.display_names(sites, "site") if len(by_ports) > 1 else ""
            )
            for ports, sites in by_ports.items()
        )
        yield [context.with_subject_in_parentheses(name, whom), cell, *settings]


def _entries_by_site_or_cluster(
    context: Context, describe: _Describe[_T]
) -> dict[str, tuple[_T, ...]]:
    """Return what ``describe`` yields for each site, or for its clusters where those differ."""

    def entries(site: str, own: Context) -> tuple[_T, ...]:
        return tuple(describe(own, site))

    return {
        name: described
        for site in context.sites
        for described, names in context.group_clusters_by_description(
            site, partial(entries, site)
        ).items()
        for name in names
    }


def _distinct_entries_with_site_names(
    context: Context, describe: _Describe[_T]
) -> Iterator[tuple[_T, str]]:
    """Yield each entry once with the sites that have it. The text is empty if all sites do."""
    by_name = _entries_by_site_or_cluster(context, describe)
    for entry, names in group_by_key(
        (entry, name) for name in by_name for entry in by_name[name]
    ).items():
        yield entry, context.display_names(names, "site") if len(names) < len(by_name) else ""


def _sentences_on_network_pattern_and_ports(context: Context, site: str) -> Iterator[str]:
    choice, decision = context.blueprint.choice, context.advice.decision(PATTERN, site)
    pattern = choice(PATTERN, site).settled_option
    cluster = context.blueprint.clusters_at(site)[0]
    is_described = set(CONVERGING).isdisjoint(cluster.undescribed_networks)
    if is_described and pattern and choice("platform", site).settled_option == "host-cluster":
        lacking = [
            kind
            for kind in CONVERGING
            if choice(f"network.{kind}", site).settled_option == "nothing"
        ]
        if pattern == "separate" and lacking:
            yield context.text(
                "settings.networks.partly-separate", kinds=_format_network_names(context, lacking)
            )
        else:
            yield _cite_source_of_chosen_option(
                context, context.text(f"settings.networks.{pattern}"), decision
            )
    if is_described or cluster.host.lacks_ports:
        yield _sentence_on_needed_adapter_count(context, site)
    if cluster.undescribed_networks:
        yield context.escaped_phrase("assessment.recommended.networks")
    if mirror := virtual_san_mirror_ports_per_host(cluster):
        yield context.text("settings.ports.mirror", count=mirror)
    if is_described and (for_share := len(host_ports_to_smb_storage(cluster))):
        yield context.text("settings.ports.smb", count=for_share)
    if direct := sum(not port.switch for port in cluster.described_ports):
        yield context.text("settings.ports.direct", count=direct)
    yield _reason_for_proposed_port_speed(context, site)
    if not cluster.host.lacks_ports:  # that is the drawback, and is said above
        yield from options.caveats_on_decision(context, decision)
    yield from setting_rows.cited_details_of_setting(context, "networks", "site", site, "why")


def _reason_for_proposed_port_speed(context: Context, site: str) -> str:
    """Return the rule behind a proposed speed, since a small change of load can change it."""
    if proposed_answers_for(context.advice.design, "site", site).get(SPEED) == ORDINARY:
        return context.text("settings.ports.ordinary", machines=figure(TINY_SITE, "machines"))
    limits = {"hosts": figure(RDMA, "hosts"), "gb": figure(SMALL_ESTATE, "memory_gb")}
    ports = (port for cluster in context.blueprint.clusters_at(site) for port in cluster.host.ports)
    if {port.speed for port in ports} >= {"from-25", "rdma-25"}:
        return context.text("settings.ports.fast.s2d-and-vms", **limits)
    for question, key in (("s2d.network", "s2d"), ("adapters_speed", "iscsi")):
        if context.advice.is_proposed("site", site, question):
            return context.text(f"settings.ports.fast.{key}", **limits)
    return ""


def _caveats_on_single_networks(context: Context, site: str) -> Iterator[str]:
    """Yield a text for each network that is not as planned or has a drawback."""
    undescribed = context.blueprint.clusters_at(site)[0].undescribed_networks
    for kind in networks_that_may_have_own_ports(context.advice, site):
        for family in () if kind in undescribed else ("network", *_ASPECTS):
            decision = context.advice.decision(f"{family}.{kind}", site)
            texts = (
                options.caveats_on_decision(context, decision)
                if decision.in_force and decision.chosen
                else ()
            )
            if text := context.join_sentences(texts):
                yield context.text(
                    "settings.about", what=context.topic_name(decision.topic), text=text
                )


def _cite_source_of_chosen_option(context: Context, text: str, decision: DecisionTaken) -> str:
    """Return the text, citing the published page that backs the chosen option if there is one."""
    taken = decision.chosen and context.built_choice(decision).option == decision.chosen
    reason = options.first_firm_merit_of_chosen_option(context, decision) if taken else None
    return (
        context.with_citations(text, strongest_cited_record(reason))
        if reason and strongest_cited_record(reason).primary
        else text
    )


def _sentence_on_needed_adapter_count(context: Context, site: str) -> str:
    least, most = context.blueprint.sites[site].adapters
    there = context.answers.sites[site]["adapters"].value
    if there == NO_LIMIT or not isinstance(there, int):
        key = "needed"
    else:
        key = "enough" if there >= most else "too-few" if there < least else "open"
    needed = context.count_range_text(least, most)
    return context.text(f"settings.ports.{key}", needed=needed, there=there)


def _network_rows_of_site(context: Context, site: str) -> Iterator[tuple[str, ...]]:
    """Yield a row for each network that is or may be needed.

    Networks that share ports and have the same role share a row.
    """
    advice, cluster = context.advice, context.blueprint.clusters_at(site)[0]
    for group in shared_port_groups(advice, site):
        roles = group_by_key(
            ((cluster_role_on_shared_ports(advice, site, kind), kind in group.open), kind)
            for kind in group.kinds
        )
        for place, ((role, is_open), kinds) in enumerate(roles.items()):
            name = _format_network_names(context, kinds)
            if cluster.storage.kind == "s2d" and "csv" in kinds:
                name = context.join_distinct_with_commas(["S2D", name])
            name = _marked_if_recommended(context, site, kinds, name)
            repeated = place > 0 and "guest-service" in group.kinds
            yield (
                context.text("report.foremost", option=name) if is_open else name,
                context.text("settings.ports.shared")
                if repeated
                else _port_count_and_speed_cell(context, site, kinds[0]),
                context.text("settings.set")
                if repeated and group.redundancy == "set"
                else _short_option_label(context, "network_redundancy", group.redundancy),
                _short_option_label(context, "virtual_switch", group.switch),
                _short_option_label(context, "network_role", role)
                if role and cluster.clustered
                else "–",
            )
    shared = shared_ports_by_network_kind(advice, site)
    for kind in networks_that_may_have_own_ports(advice, site):
        decision = advice.decision(f"network.{kind}", site)
        if kind not in shared and OWN in (*decision.racing, context.built_choice(decision).option):
            cells = [
                _built_option_cell(context, advice.decision(f"{key}.{kind}", site))
                for key in _ASPECTS[:2]
            ]
            of_role = advice.decision(f"network_role.{kind}", site)
            name = _marked_if_recommended(
                context, site, [kind], _format_network_names(context, [kind])
            )
            yield (
                options.mark_label_if_open_or_closest(context, name, decision),
                _port_count_and_speed_cell(context, site, kind),
                *cells,
                _built_option_cell(context, of_role) if cluster.clustered else "–",
            )
    yield from _storage_network_rows(context, cluster)


def _storage_network_rows(context: Context, cluster: Cluster) -> Iterator[tuple[str, ...]]:
    if cluster.storage.kind in _CABLED:
        mpio = _short_option_label(context, "network_redundancy", "mpio")
        if has_unchecked_storage_paths(context.blueprint, cluster.site):
            mpio = context.text("scope.unchecked")
        ports = context.text(f"settings.ports.{cluster.storage.kind}")
        none = _short_option_label(context, "virtual_switch", "no-switch")
        yield context.text("settings.networks.storage"), ports, mpio, none, "–"
    if mirror := virtual_san_mirror_ports_per_host(cluster):
        ports = context.text("settings.ports.at-least", count=mirror)
        by_vendor = context.text("settings.networks.by-vendor")
        yield context.text("settings.networks.mirror"), ports, by_vendor, by_vendor, "–"


def _marked_if_recommended(context: Context, site: str, kinds: Sequence[str], name: str) -> str:
    undescribed = context.blueprint.clusters_at(site)[0].undescribed_networks
    is_advice = set(kinds).issubset(undescribed)
    return context.text("proposals.recommended", name=name) if is_advice else name


def _format_network_names(context: Context, kinds: Sequence[str]) -> str:
    return capitalise_first_letter(
        context.join_distinct_with_commas(
            context.text(f"settings.network.{kind}") for kind in kinds
        )
    )


def _port_count_and_speed_cell(context: Context, site: str, kind: str) -> str:
    cluster = context.blueprint.clusters_at(site)[0]
    ports = [port for port in cluster.described_ports if kind in port.networks]
    if not ports or ports[0].speed in ("", "not-stated", "unknown"):
        return str(len(ports) or "–")
    return f"{len(ports)} × {context.text(f'cables.speed.{ports[0].speed}')}"


def _short_option_label(context: Context, family: str, option: str) -> str:
    keys = (f"settings.option.{family}.{option}", f"option.{family}.{option}")
    return capitalise_first_letter(first_existing_phrase(keys, context.language))


def _built_option_cell(context: Context, decision: DecisionTaken) -> str:
    option = context.built_choice(decision).option
    if not option:
        return capitalise_first_letter(context.escaped_phrase("option.none"))
    label = _short_option_label(context, decision.topic.partition(".")[0], option)
    return _cite_source_of_chosen_option(
        context, options.mark_label_if_open_or_closest(context, label, decision), decision
    )
