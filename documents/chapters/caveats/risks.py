"""The risks that remain: what can happen, and what to do."""

from __future__ import annotations

from collections.abc import Iterator

from documents.chapters.caveats import risk_texts
from documents.chapters.decisions import numbers_text
from documents.writing.context import Context
from documents.writing.markdown import escape, prose
from knowledge.briefing.decisions import decisions_for
from knowledge.estate.assessment.findings import findings_of
from knowledge.estate.assessment.risks import Risk, lasting_risks, waits_for_hosts
from knowledge.reasoning.decisive import decisive
from knowledge.terms import SERIOUS, Severity
from knowledge.text.briefing.risks import concerned_text
from knowledge.text.estate.risks import risk_title
from knowledge.text.search.sizing_comparison import overcommitment_text
from knowledge.text.sentences import before_stop, taken_apart


def section(context: Context) -> Iterator[str]:
    """The table of risks, the gravest first."""
    rows = [_row(context, risk) for risk in lasting_risks(context.advice)]
    if overcommitted := overcommitment_text(context.advice, context.language):
        names = (
            own.name for own in context.workloads if any(vm.size.stored for vm in own.machines)
        )
        name, whom = context.label("sizing.overcommitted.name"), context.whom(names, start=True)
        *effect, remedy = taken_apart(escape(overcommitted), context.language)
        rows.append([name, whom, context.sentences(effect), remedy])
    serious = (finding for finding in findings_of(context.advice) if finding.severity in SERIOUS)
    waiting = [finding.name for finding in serious if waits_for_hosts(context.advice, finding)]
    if rows:
        if context.has_captions:
            yield context.introduce("limits.risks")
        head = context.columns("risk", "whom", "effect", "remedy", area="limits")
        yield from context.table_for_some(context.text("rationale.section.risks"), head, rows, 1)
    if waiting:
        yield context.text("rationale.risk.waiting", sites=context.whom(waiting, "site"))
    elif not rows:
        yield context.see(context.text("rationale.risk.none"), "failures")


def _row(context: Context, risk: Risk) -> list[str]:
    name = prose(risk_title(context.advice, risk.findings, context.language))
    whom = ""
    if not risk.is_general:
        whom = escape(concerned_text(context.advice, risk, context.language, start=True))
    if risk.severity is Severity.CRITICAL:
        name = context.status("bad", context.text("limits.critical"), name)
    effect, remedy = risk_texts.texts(context, risk)
    records = (decisive(reason) for reason in context.reasons(risk.findings[0].reasons[:1]))
    stated = [record for record in records if record.primary and record.certainty == "stated"]
    effect = context.cite(effect, *stated)
    numbered = enumerate(decisions_for(context.advice), 1)
    if deciding := [number for number, decision in numbered if risk.kind in decision.findings]:
        reference = numbers_text(context, deciding)
        # without a remedy of its own, it has the cures of the decision, too long to repeat
        see = context.text("limits.see-decision", decisions=reference)
        remedy = before_stop(remedy, f"({reference})") if remedy else see
    return [name, whom, effect, remedy or "–"]
