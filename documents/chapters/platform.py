"""The decisions about sites, each with its reason and its runner-up."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial

from documents.chapters import options
from documents.writing.context import Context
from documents.writing.markdown import escape
from knowledge.advice import DecisionTaken
from knowledge.decisions import DECISIONS
from knowledge.estate.blueprint.model import Event, Location
from knowledge.reasoning.advisor import facts_of
from knowledge.reasoning.decisive import decisive
from knowledge.reasoning.explain.obstacles import may_be_in_force
from knowledge.reasoning.explain.overridden import override_of
from knowledge.search.proposals.variants import variants_of
from knowledge.text.estate.places import building_names
from knowledge.text.fields import in_words
from knowledge.text.search import trade_offs
from knowledge.text.search.proposals import name_of

MAIN = ("platform", "host_storage", "witness")


def decisions(context: Context, topics: Iterable[str]) -> Iterator[str]:
    """A paragraph for each decision, with its runner-up."""
    return paragraphs(context, topics, _reason)


def paragraphs(
    context: Context, topics: Iterable[str], reason: Callable[[Context, DecisionTaken], str]
) -> Iterator[str]:
    """A paragraph for each decision that ``reason`` has words for; those decided alike share it."""
    for topic in topics:
        alike: dict[tuple[str, str], list[str]] = {}
        for decision, names in context.decided:
            if decision.topic != topic or not may_be_in_force(context.advice, decision):
                continue
            describe = partial(_outcome_and_reason, reason, topic, decision.name)
            of_site = decision.subject == "site"
            cases = (
                context.by_cluster(decision.name, describe)
                if of_site
                else {describe(context): [*names]}
            )
            for (outcome, why), concerned in cases.items():
                if why:
                    alike.setdefault((outcome, why), []).extend(concerned)
        for (outcome, why), subjects in alike.items():
            title = context.text("rationale.decided", what=context.topic(topic), option=outcome)
            whom = context.whom(subjects, DECISIONS[topic].subject)
            yield context.text("rationale.decision", title=title, whom=whom, why=why)


def _outcome_and_reason(
    reason: Callable[[Context, DecisionTaken], str], topic: str, name: str, context: Context
) -> tuple[str, str]:
    decision = context.advice.decision(topic, name)
    why = reason(context, decision) if decision.chosen else _undecided(context, decision)
    return context.outcome(decision), context.as_found(decision) or why


def _reason(context: Context, decision: DecisionTaken) -> str:
    if not override_of(context.advice, decision):
        if decision.topic == "host_storage":
            return context.sentences(_storage(context, decision))
        if decision.topic == "witness" and decision.chosen != "nothing":
            return context.sentences(_witness(context, decision))
        if decision.topic == "platform" and (parts := list(_platform(context, decision))):
            return context.sentences([*parts, options.reservation(context, decision)])
    parts = [options.why_taken(context, decision), options.runner_up_text(context, decision)]
    return context.sentences(parts) or context.text("rationale.only-option")


def _undecided(context: Context, decision: DecisionTaken) -> str:
    """Why no option is chosen; the title has already named the decision."""
    if decision.provisional:
        labels = (context.option(decision.topic, rival) for rival in decision.contenders)
        rivals = context.text("documents.join.or").join(labels)
        state = context.text(
            "rationale.open.between" if rivals else "rationale.open", rivals=rivals
        )
        return context.sentences([state, context.still_open(decision)])
    state = context.text(
        "rationale.no-option.closest" if decision.fallback else "rationale.no-option"
    )
    return context.sentences([state, options.runner_up_text(context, decision)])


def _witness(context: Context, decision: DecisionTaken) -> Iterator[str]:
    clusters = context.blueprint.clusters_at(decision.name)
    if any(cluster.stretched for cluster in clusters):
        site = context.blueprint.sites[decision.name]
        if any(site.buildings):
            first, second = map(escape, building_names(site, context.language))
            yield context.text("rationale.buildings", first=first, second=second)
        yield context.text("rationale.witness.need.stretched")
    else:
        two = facts_of(context.advice, "site", decision.name)["host_count"].value == 2
        yield context.text("rationale.witness.need.two" if two else "rationale.witness.need")
    wished = decision.option(decision.chosen).wished
    yield context.text("rationale.as-wished" if wished else f"rationale.witness.{decision.chosen}")
    yield options.reservation(context, decision)
    yield options.runner_up_text(context, decision)
    offline = context.answers.sites[decision.name]["witness.azure"].value == "no"
    at_the_site = clusters[0].witness and clusters[0].witness.location is Location.SITE
    if clusters[0].runs_alone and at_the_site:
        yield context.text("rationale.witness.at-the-site")
    elif offline and decision.chosen in ("file-share", "usb-share") and not wished:
        yield context.text("rationale.witness.no-azure")
    if (reason := options.best_merit(context, decision)) and decisive(reason).primary:
        yield context.text(
            "rationale.source.choice", marks=context.citations.marks([decisive(reason)])
        )


def _platform(context: Context, decision: DecisionTaken) -> Iterator[str]:
    if decision.chosen == "standalone":
        if context.answers.sites[decision.name]["host_count"].value == 1:
            yield context.text("rationale.platform.single")
        elif not any(workload.site == decision.name for workload in context.workloads):
            yield context.text("rationale.platform.copies-only")
        return
    protected = [
        workload.name
        for workload in context.blueprint.workloads.values()
        if workload.site == decision.name
        and Event.HOST in workload.hosts_cover
        and any(requirement.event is Event.HOST for requirement in workload.requirements)
    ]
    if protected:
        yield context.text("rationale.platform.needed", whom=context.whom(protected))
        yield context.text(
            "rationale.runner-up",
            option=context.option("platform", "standalone"),
            why=context.text("choices.drawback.platform.standalone"),
        )
    elif not any(workload.site == decision.name for workload in context.workloads):
        clusters = context.blueprint.clusters_at(decision.name)
        if any(context.blueprint.machines_on(cluster.name) for cluster in clusters):
            yield context.text("rationale.platform.recovery")


def _storage(context: Context, decision: DecisionTaken) -> Iterator[str]:
    proposals = context.advice.design.proposed.get(f"site:{decision.name}", {})
    proposed = f"shared_storage.{decision.chosen}" in proposals
    yield context.text("rationale.storage.proposed" if proposed else "rationale.storage.stated")
    yield context.text(f"rationale.storage.{decision.chosen}")
    yield options.reservation(context, decision)
    if options.runner_up(context, decision):
        yield options.runner_up_text(context, decision)
    elif proposed:
        yield _other_variant(context, decision)


def _other_variant(context: Context, decision: DecisionTaken) -> str:
    """The best compared design with other storage at this site, and what it is worse in."""
    compared, language = variants_of(context.advice), context.language
    for other in compared[1:]:
        if other.condition:
            continue
        if other.advice.decision("host_storage", decision.name).chosen == decision.chosen:
            continue
        losses = {
            "lacks": trade_offs.advantages(compared[0], other, language),
            "costs": trade_offs.extra_cost(other, compared[0], language),
        }
        for key, differences in losses.items():
            if what := _listed(context, differences):
                why = context.text(f"rationale.variant.{key}", what=what)
                savings = trade_offs.extra_cost(compared[0], other, language)
                if saved := _listed(context, savings):
                    why = context.sentences(
                        [why, context.text("rationale.variant.saves", what=saved)]
                    )
                return context.text(
                    "rationale.runner-up", option=escape(name_of(other, language)), why=why
                )
    return ""


def _listed(context: Context, phrases: Iterable[str]) -> str:
    texts = [*map(escape, phrases)]
    return in_words(texts, context.language, "and") if texts else ""
