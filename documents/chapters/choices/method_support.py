"""The vendor's statements on a method, for one product or for several that share a row."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from documents.chapters.choices.method_cases import MethodTrial
from documents.writing.context import Context
from documents.writing.markdown import escape
from knowledge.briefing.grouping import group_by_key
from knowledge.briefing.protection import has_wants_or_allows_guest_cluster_on_host_cluster
from knowledge.briefing.ratings import Rating, method_rating
from knowledge.customer_decisions.summary.references import numbers_refusing
from knowledge.estate.blueprint.model import HYPER_V_REPLICA, Event, Workload
from knowledge.guidance import guidance
from knowledge.rules import applies_to
from knowledge.search.methods.rows import vendor_support_for_method, workload_fact_values
from knowledge.tables.method_support import DISKS, VENDOR_CONFIRMS, Support, SupportLevel
from knowledge.text.catalogue import first_existing_phrase, join_with_catalogue_separators
from knowledge.text.search.support import support_condition_sentences, support_level_text

_NAMED_BY_THE_LABEL = ("sql-availability-group", "sql-failover-cluster-instance", "exchange-dag")
_WRITE_ORDER, _ALWAYS_ORDERED = "sql-write-order-flag", "sql-write-order-always-on"
_STANDALONE_ONLY, _MOVES_LIVE = "sql-replica-standalone-only", "sql-moves-live"
_WMI = "vhd-set-replica-through-wmi"
_NAMING_THE_PRODUCT = (
    _WRITE_ORDER,
    _STANDALONE_ONLY,
    _MOVES_LIVE,
    "dfs-member-is-not-replicated",
    "users-files-on-general-use-cluster",
)
"""The conditions whose sentence needs no "For …" among those of other products."""
_LEVEL = "level"


class _Statement(NamedTuple):
    """One sentence on support. ``key`` is its condition, ``DISKS``, or ``_LEVEL``."""

    key: str
    text: str
    is_always_kept: bool = False
    """Whether the hosts keep the order of writes that the sentence asks for."""


class _Said(NamedTuple):
    """The statements on some workloads, with the record that they cite."""

    names: Sequence[str]
    record: str | None
    statements: Sequence[_Statement]


def vendor_support_cell(context: Context, row: Sequence[Sequence[MethodTrial]]) -> str:
    """Return the conditions of a method for the cases of a row, and where it is excluded."""
    trials = [trial for tried in row for trial in tried]
    is_built = method_rating(trials[0].method) is not Rating.NOT_SUPPORTED
    excluded = [
        trial
        for trial in trials
        if is_built and method_rating(trial.method) is Rating.NOT_SUPPORTED
    ]
    kept = [trial for trial in trials if not any(trial is other for other in excluded)]
    disks = _shared_storage_statement(context, kept)
    said = [
        _Said(
            trial.case.names,
            trial.method.vendor_support.record,
            _statements_on_trial(context, trial, disks),
        )
        for trial in kept
    ]
    texts = list(_cited_sentences(context, said, has_subject=True))
    for method, case in excluded:
        support = method.vendor_support
        why = context.join_sentences(support_condition_sentences(support, context.language))
        records = [guidance()[support.record]] if support.record else []
        texts.append(context.with_citations(escape(why), *records))
        texts.append(context.text("why_design.excludes", whom=context.display_names(case.names)))
    return context.join_sentences(texts)


def replica_conditions_paragraph(context: Context) -> str:
    """Return the support for Hyper-V Replica of the products that use or request it, if any."""
    said = []
    for names in context.equal_workload_groups:
        workload = context.blueprint.workloads[names[0]]
        wish = context.advice.decision("second_copy", workload.name).wish
        if HYPER_V_REPLICA in (wish, workload.copy and workload.copy.kind):
            support = vendor_support_for_method(
                context.advice, workload.name, Event.SITE, HYPER_V_REPLICA
            )
            statements = _statements_on_replica(context, support, workload)
            said.append(_Said(names, support.record, statements))
    said.sort(key=lambda each: not any(key == _WRITE_ORDER for key, *_ in each.statements))
    text = context.join_sentences(_cited_sentences(context, said, has_subject=False))
    title = context.text("why_design.replica.conditions")
    return text and context.text("why_design.topic", title=title, text=text)


def _statements_on_replica(
    context: Context, support: Support, workload: Workload
) -> list[_Statement]:
    """Return the conditions. A plain yes or no comes first, in one statement with its reasons."""
    told = (VENDOR_CONFIRMS, _WMI)
    statements = list(_statements_on_conditions(context, support, workload, told))
    if statements and support.level in (SupportLevel.SUPPORTED, SupportLevel.NOT_SUPPORTED):
        texts = support_level_text(support, context.language), *(each.text for each in statements)
        return [_Statement(_LEVEL, context.join_sentences(texts))]
    return statements


def _statements_on_trial(
    context: Context, trial: MethodTrial, disks: _Statement
) -> list[_Statement]:
    """Return the level of support unless the result or the conditions imply it, then those."""
    method, case = trial
    support = method.vendor_support
    obvious = _NAMED_BY_THE_LABEL if method.workload else ()
    statements = [disks] if any(key.startswith(DISKS) for key in support.conditions) else []
    statements += _statements_on_conditions(context, support, case.table.workload, obvious)
    is_implied = support.level in (SupportLevel.SUPPORTED, SupportLevel.CONDITIONAL)
    if method_rating(method) is Rating.NOT_SUPPORTED:
        is_inferred = support.record and guidance()[support.record].certainty == "implied"
        is_explained = numbers_refusing(context.advice, case.names, option=method.id)
        is_implied = bool(is_explained or not is_inferred)
    if statements and is_implied:
        return statements
    return [_Statement(_LEVEL, support_level_text(support, context.language)), *statements]


def _statements_on_conditions(
    context: Context, support: Support, workload: Workload, told: Iterable[str]
) -> Iterator[_Statement]:
    """Yield the conditions other than shared storage and those that are ``told`` elsewhere."""
    is_standalone = workload.deployment == "standalone" and _WRITE_ORDER in support.conditions
    left_out = {*told, *([_STANDALONE_ONLY] if is_standalone else [])}
    for key in support.conditions:
        if key in left_out or key.startswith(DISKS):
            continue
        text = first_existing_phrase([f"why_design.support.{key}"], context.language)
        usual = support_condition_sentences(replace(support, conditions=(key,)), context.language)
        is_kept = is_standalone and key == _WRITE_ORDER and _keeps_write_order(context, workload)
        yield _Statement(key, text or escape(usual[0]), is_kept)


def _keeps_write_order(context: Context, workload: Workload) -> bool:
    facts = workload_fact_values(context.advice, workload.name)
    return applies_to(guidance()[_ALWAYS_ORDERED], "own", facts) == "yes"


def _shared_storage_statement(context: Context, trials: Sequence[MethodTrial]) -> _Statement:
    """Return the kinds of shared storage that all cases can use, then those that only some can.

    They are left to the section on two layers if the design has or wants a guest cluster.
    """
    users = group_by_key(
        (key, name)
        for method, case in trials
        for key in method.vendor_support.conditions
        if key.startswith(DISKS)
        for name in case.names
    )
    if not users or has_wants_or_allows_guest_cluster_on_host_cluster(context.advice):
        return _Statement(DISKS, context.text("why_design.needs-disks"))
    kinds = group_by_key((tuple(names), key) for key, names in users.items())
    everybody = {name for names in kinds for name in names}
    parts: list[str] = []
    for names in sorted(kinds, key=len, reverse=True):
        labels = (context.text(f"why_design.support.{key}") for key in kinds[names])
        text = join_with_catalogue_separators(labels, context.language, "why_design.support.or")
        if set(names) != everybody:
            key = "why_design.needs-disks.also" if parts else "why_design.needs-disks.for"
            text = context.text(key, whom=context.display_names(names), kinds=text)
        parts.append(text)
    listed = join_with_catalogue_separators(parts, context.language, *["why_design.clauses"] * 2)
    return _Statement(DISKS, context.text("why_design.needs-disks.of", kinds=listed))


def _cited_sentences(
    context: Context, said: Sequence[_Said], *, has_subject: bool
) -> Iterator[str]:
    """Yield each statement once, with its systems unless they are the known subject of the text.

    Neighbouring sentences from one record cite it once.
    """
    holders = group_by_key((statement, each) for each in said for statement in each.statements)
    plain = _Statement(_LEVEL, context.text("support.level.supported"))
    if live := next((statement for statement in holders if statement.key == _MOVES_LIVE), None):
        holders[live] += holders.pop(plain, ())  # its sentence begins with "Supported"

    def subject_and_records(statement: _Statement) -> tuple[str, tuple[str, ...]]:
        group = holders[statement]
        is_general = has_subject and len(group) == len(said)
        needs_names = not (is_general or statement.key in _NAMING_THE_PRODUCT)
        names = (name for each in group for name in each.names)
        records = dict.fromkeys(each.record for each in group if each.record)
        return context.display_names(names) if needs_names else "", tuple(records)

    for (whom, records), run in groupby(holders, subject_and_records):
        statements = list(run)
        text = context.join_sentences(dict.fromkeys(statement.text for statement in statements))
        text = context.with_citations(text, *(guidance()[record] for record in records))
        if any(statement.is_always_kept for statement in statements):
            kept = context.with_citations(
                context.text("why_design.write-order"), guidance()[_ALWAYS_ORDERED]
            )
            text = context.join_sentences([text, kept])
        yield context.text("why_design.for", whom=whom, text=text) if whom else text
