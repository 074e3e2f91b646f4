"""The title block and the first page: the verdict, what is built, and what to decide."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from math import inf

from documents.chapters import protection, requirements, risks, scope
from documents.chapters.purchase import purchases
from documents.writing.context import Context
from documents.writing.grouping import grouped
from documents.writing.markdown import bullets, escape, heading, prose, table
from facts.question_bank import by_id
from knowledge.estate.assessment.denials import is_denied
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Row, Status
from knowledge.estate.assessment.risks import MAX_NAMED, risks_of
from knowledge.estate.blueprint.model import AnswerKey, Cluster, Event
from knowledge.search.proposals.regrouping import TWO_SITES
from knowledge.search.proposals.variants import variants_of
from knowledge.text.catalogue import listed
from knowledge.text.estate.assessment import event_key, span_text, verdict_text
from knowledge.text.search.refusals import Refusal, refusals
from knowledge.text.search.trade_offs import conditions

_TITLES = ("project", "customer", "author", "version")
MAX_ITEMS = 8
_PROPOSED = {
    **dict.fromkeys(("host_count", "host_cores", "host_memory", "clusters"), "hosts"),
    **dict.fromkeys(("shared_storage", "s2d", "volume_gb"), "storage"),
    "witness": "witness",
    "survive": "needs",
    **dict.fromkeys(("deployment", "instances", "guest_witness", "guest_storage"), "redundancy"),
    **dict.fromkeys(("second_copy", "offsite"), "copies"),
}
"""What a proposed answer is about, by the first part of its question's id."""


def title(context: Context) -> str:
    """The title: the project's name, if it has one."""
    project, name = str(context.answers.design["project"].value), context.text("report.title")
    if not project:
        return name
    return context.text("report.title.project", project=escape(project), name=name)


def title_block(context: Context, draft: str = "") -> str:
    """What is judged, by whom and as of when, as far as that is stated."""
    values = {key: str(context.answers.design[key].value) for key in _TITLES}
    values |= {"version": draft or values["version"], "as_of": context.advice.as_of}
    stated = {key: value for key, value in values.items() if value}
    head = [context.question(by_id("design")[key]) for key in stated]
    return table(head, [[*map(escape, stated.values())]])


def summary(context: Context) -> Iterator[str]:
    """What somebody who reads nothing else has to know."""
    yield escape(verdict_text(context.assessment, context.language))
    yield from scope.paragraph(context)
    yield from _refused(context)
    yield from requirements.section(context)
    built = context.text("report.summary.built")
    yield heading(3, built)
    yield bullets(_sites(context))
    alike = grouped(
        (protection.summary_labels(context, workload), workload.name)
        for workload in context.workloads
    )
    if rows := [[context.whom(names), *labels] for labels, names in alike.items()]:
        head = context.columns("workload", "local", "remote")
        yield from context.short_table(built, head, rows, MAX_ITEMS)
    orders = [context.text("rationale.to-order", what=line) for line in purchases(context)]
    yield bullets(
        [
            *_outages(context, Event.HOST),
            *_outages(context, Event.SITE),
            *_outages(context, Event.ISOLATION),
            *orders,
        ]
    )
    to_decide = context.text("report.summary.to-do")
    yield heading(3, to_decide)
    yield from context.shortened(to_decide, list(_to_decide(context)), MAX_ITEMS, bullets)


def _outages(context: Context, event: Event) -> Iterator[str]:
    """How long each workload is down; nothing where none has to survive the event."""
    names = (workload.name for workload in context.workloads)
    rows = {name: context.rows.get((name, event), ()) for name in names}
    if any(rows.values()):
        alike = grouped((_outage(context, own), name) for name, own in rows.items())
        what = context.series(context.for_each(alike))
        yield context.text(f"rationale.outage.{event_key(event, context.blueprint)}", what=what)


def _outage(context: Context, rows: Sequence[Row]) -> str:
    """The range of the outage in the rows of one workload and event, or why there is none."""
    if not rows:
        return context.text("rationale.outage.not-required")
    outages = [row for row in rows if row.measure in (Measure.SURVIVAL, Measure.RTO)]
    spans = [row.achieved or (0, inf) for row in outages]
    longest = max((high for _, high in spans), default=inf)
    if longest < inf and not any(row.status is Status.UNKNOWN for row in outages):
        return span_text((min(low for low, _ in spans), longest), context.language)
    unknown = any(row.status is Status.UNKNOWN for row in rows)
    return context.text("rationale.outage.unknown" if unknown else "rationale.outage.unbounded")


def _to_decide(context: Context) -> Iterator[str]:
    yield from requirements.cures(context)
    yield from (context.text("rationale.decide.answer", what=text) for text in _unanswered(context))
    yield from _risks(context)
    asked = {key for answers in context.advice.design.proposed.values() for key in answers}
    if asked:
        kinds = {_PROPOSED.get(key.partition(".")[0], "other") for key in asked}
        order = dict.fromkeys([*_PROPOSED.values(), "other"])
        what = context.join(
            context.text(f"rationale.proposed.{kind}") for kind in order if kind in kinds
        )
        yield context.text("rationale.decide.proposed", what=what)
    for variant in variants_of(context.advice)[:1]:
        if needed := context.series(conditions(variant, context.language)):
            yield context.text("rationale.decide.provide", what=escape(needed))
    for variant in variants_of(context.advice):
        if variant.condition == TWO_SITES:
            status = context.text(f"proposals.status.{assessment_of(variant.advice).status}")
            yield context.text("rationale.decide.replica-building", status=status)
    yield context.text("rationale.decide.approve")


def _risks(context: Context) -> Iterator[str]:
    if ranked := risks_of(context.advice):
        titles = (risks.title(context, risk.findings) for risk in ranked[:MAX_NAMED])
        quoted = [context.text("rule_words.quoted", text=title) for title in titles]
        what = listed(quoted, context.language, "rule_words.list.and")
        key = "risks" if ranked[MAX_NAMED:] else "few-risks" if ranked[1:] else "risk"
        yield context.text(f"rationale.decide.{key}", count=len(ranked), what=what)


def proposed(context: Context) -> Iterator[str]:
    """What was left open and is proposed here; equipment that is not proposed is left out."""
    alike: dict[tuple[str, str, str], list[str]] = {}
    for entity, answers in sorted(context.advice.design.proposed.items()):
        kind, _, name = entity.partition(":")
        for key, value in answers.items():
            if value == "no" or (key == "witness.share" and not _has_share(context, name)):
                continue
            question = by_id(kind)[key]
            label = context.question(question)
            if key == "instances":  # asked as a limit, proposed as a number
                label = context.text("rationale.proposed.instances")
            alike.setdefault((kind, label, context.answer(question, value)), []).append(name)
    if rows := [[context.whom(names, kind), *cells] for (kind, *cells), names in alike.items()]:
        yield table(context.columns("whom", "item", "proposed"), rows)


def _has_share(context: Context, site: str) -> bool:
    return context.blueprint.choice("witness", site).option in ("file-share", "usb-share")


def _refused(context: Context) -> Iterator[str]:
    """Each "no" with its reason and what would lift it."""
    lines = []
    for refusal in refusals(context.advice, context.language):
        text = _refusal_title(context, refusal)
        way = refusal.way_out and context.text(
            "report.refusal.way-out", said=prose(refusal.way_out)
        )
        lines.append(context.sentences([text, prose(refusal.because), way]))
    if lines:
        title = context.text("report.summary.impossible")
        yield heading(3, title)
        yield from context.shortened(title, lines, MAX_ITEMS, bullets)


def other_solutions(context: Context) -> Iterator[str]:
    """The costlier ways to lift each refusal."""
    for refusal in refusals(context.advice, context.language):
        if refusal.other_ways:
            yield _refusal_title(context, refusal)
            yield bullets(map(escape, refusal.other_ways))


def _refusal_title(context: Context, refusal: Refusal) -> str:
    names = context.whom(refusal.names)
    return context.text("report.refusal", names=names, what=prose(refusal.what))


def _sites(context: Context) -> Iterator[str]:
    for text, sites in grouped((_site(context, site), site) for site in context.sites).items():
        clusters = (cluster for site in sites for cluster in context.blueprint.clusters_at(site))
        names = context.join(_hosts(context, cluster) for cluster in clusters)
        yield context.text("report.summary.line", name=names, said=text)


def _hosts(context: Context, cluster: Cluster) -> str:
    release = context.answers.sites[cluster.site]["host_release"]
    return context.text(
        "report.summary.site.single" if cluster.hosts == 1 else "report.summary.site",
        name=escape(cluster.label),
        count=cluster.hosts or "?",
        release=context.answer(release.question, release.value),
    )


def _site(context: Context, name: str) -> str:
    platform = context.advice.decision("platform", name)
    texts = []
    if context.built(platform).settled == "host-cluster":
        storage = context.outcome(context.advice.decision("host_storage", name))
        texts.append(context.text("report.summary.host-cluster", storage=storage))
        for option, whom in context.by_cluster(name, partial(_witness_of, name)).items():
            if option:
                named = option if whom == [name] else context.of(option, context.names(whom))
                texts.append(context.text("report.summary.witness", option=named))
        if any(cluster.stretched for cluster in context.blueprint.clusters_at(name)):
            texts.append(context.text("rationale.stretched"))
    elif context.built(platform).settled:
        texts.append(context.text("report.summary.standalone"))
    else:
        texts.append(context.undecided(platform))
    unobserved = context.blueprint.clusters_at(name)[0].unobserved
    texts += [context.label(f"assessment.recommended.{part}") for part in unobserved]
    texts.append(protection.fallback_gap(context, platform))
    return context.sentences(texts)


def _witness_of(site: str, context: Context) -> str:
    witness = context.advice.decision("witness", site)
    built = witness.shown and context.built(witness).settled not in ("", "nothing")
    return context.outcome(witness) if built else ""


def _unanswered(context: Context) -> Iterator[str]:
    """Open questions and figures that a verdict waits for, each once with all whom it concerns."""
    rows = context.assessment.rows
    waiting = (row for row in rows if row.status is Status.UNKNOWN or is_denied(row))
    missing = [key for row in waiting for key in row.missing]
    asked: dict[str, list[str]] = {}
    open_keys = [AnswerKey(q.entity, q.name, q.question) for q in context.advice.open_questions]
    for answer in (*open_keys, *missing):
        title = prose(by_id(answer.entity)[answer.question].title[context.language])
        asked.setdefault(title, []).extend([answer.name] if answer.name else [])
    for title, names in asked.items():
        yield context.of(title, context.whom(names)) if names else title
