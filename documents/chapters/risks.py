"""Risks for the customer: what can happen here, to whom, and what to do."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from documents.writing.context import Context
from documents.writing.markdown import bullets, escape, heading, prose
from knowledge.advice import Noted
from knowledge.estate.assessment.findings import findings_of
from knowledge.estate.assessment.risks import risks_of, waits_for_hosts
from knowledge.terms import SERIOUS, Severity
from knowledge.text.estate.risks import is_certain, risk_title
from knowledge.text.explanation import noted_texts
from knowledge.text.search.sizings import overcommitment_text
from knowledge.text.sentences import taken_apart

MAX_RISKS = 10
MAX_CASES = 2
_COMMAND = re.compile(r" ?\([^()`]*(?:`[^`]*`[^()`]*)+\)")


def title(context: Context, group: Sequence[Noted]) -> str:
    """The name of a risk."""
    return prose(risk_title(context.advice, group, context.language))


def section(context: Context) -> Iterator[str]:
    """The table of risks."""
    rows = [
        [
            context.label(f"severity.{risk.severity}"),
            title(context, risk.findings),
            _whom(context, risk.findings),
            _text(context, risk.findings),
        ]
        for risk in risks_of(context.advice)
    ]
    if overcommitted := overcommitment_text(context.advice, context.language):
        names = (
            own.name for own in context.workloads if any(vm.size.stored for vm in own.machines)
        )
        labels = map(context.label, (f"severity.{Severity.WARNING}", "sizing.overcommitted.name"))
        rows.append([*labels, context.whom(names), escape(overcommitted)])
    serious = (finding for finding in findings_of(context.advice) if finding.severity in SERIOUS)
    waiting = [finding.name for finding in serious if waits_for_hosts(context.advice, finding)]
    if rows:
        head = context.columns("severity", "risk", "whom", "consequence")
        yield from context.short_table(context.text("report.summary.risks"), head, rows, MAX_RISKS)
    if waiting:
        yield context.text("rationale.risk.waiting", sites=context.names(waiting))
    elif not rows:
        yield context.text("rationale.risk.none")


def _whom(context: Context, group: Sequence[Noted]) -> str:
    certain = dict.fromkeys(
        finding.whom for finding in group if is_certain(context.advice, finding)
    )
    possible = [finding.whom for finding in group if finding.whom not in certain]
    parts = [context.whom(certain or possible, group[0].subject)]
    if certain and possible:
        parts.append(
            context.text("rationale.risk.possible", whom=context.whom(possible, group[0].subject))
        )
    return context.series(parts)


def _text(context: Context, group: Sequence[Noted]) -> str:
    """What holds for all who are concerned, then what differs among them."""
    language = context.language
    texts = noted_texts(group, language, context.advice.reasons)
    if group[0].override:  # the architect's own words stay whole
        return context.sentences(map(escape, texts))
    split = [taken_apart(_COMMAND.sub("", text), language) for text in texts]
    common = [sentence for sentence in split[0] if all(sentence in other for other in split)]
    parts = []
    for sentences, findings in zip(split, texts.values(), strict=True):
        if own := context.sentences(
            prose(sentence) for sentence in sentences if sentence not in common
        ):
            names = context.whom((finding.whom for finding in findings), findings[0].subject)
            parts.append(context.text("rationale.risk.for", names=names, said=own))
    if len(parts) > MAX_CASES and common[1:]:
        context.overflow += [heading(3, title(context, group)), bullets(parts)]
        parts = [context.text("rationale.risk.cases")]
    return context.sentences([*map(prose, common), *parts])
