"""The contents of the advice in either language: labels, values, reasons and problems.

Nothing is decided here. Reasons stay data in the advice; these functions turn them into text.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from string import Formatter

from facts.answer_text import DurationError, format_duration_for_file
from facts.answers import ASSUMED
from facts.files import disk_space
from facts.made_up_names import in_language
from facts.problems import Problem
from facts.question_bank import NO_LIMIT, NOT_STATED, Question, Value, by_id, field_of
from facts.scalars import closest_spelling_match, join_first_words_for_message
from facts.sections.overrides import Override
from knowledge.advice import Fact, FindingOrTask, Reason
from knowledge.decisions import DECISIONS, FAILURES, MOVE_WITH_DISKS, RESTARTING
from knowledge.decisions import network_of as network_of
from knowledge.guidance import Guidance, guidance, sources
from knowledge.reasoning.premises import premise_of_field
from knowledge.rules import LEVELS, Conclusion
from knowledge.terms import ReasonStatus, Verdict
from knowledge.text.catalogue import fill_template, first_existing_phrase, phrase
from knowledge.text.releases import RELEASE_PLACEHOLDERS, format_iso_date
from knowledge.text.sentences import (
    capitalise_first_letter,
    comma_list,
    first_sentence,
    insert_before_final_full_stop,
    join_sentences,
)
from knowledge.text.setups import setup_text

_MANY_NETWORKS = 3


def option_label(topic: str, option: str, language: str) -> str:
    """Return an option as a noun phrase. A pair names both of its layers.

    ``none`` and ``unknown`` are accepted as options too.
    """
    if option in ("none", "unknown", ""):
        return phrase(f"option.{option or 'unknown'}", language)
    if topic == "pair":
        guest, host = option.split("+")
        return _pair_label(guest, host, language)
    return phrase(f"option.{DECISIONS[topic].family}.{option}", language)


def layer_label(option: str, language: str) -> str:
    """Return the label of a protection option, of either the host layer or the guest layer."""
    if option == MOVE_WITH_DISKS:
        return phrase("fields.move-with-disks", language)
    return option_label("host_layer" if option in RESTARTING else "guest_layer", option, language)


def decision_label(topic: str, language: str) -> str:
    """Return what is decided as a noun phrase, with the kind of network if it is about one."""
    family, _, about = topic.partition(".")
    if not about:
        return phrase(f"decision.{topic}", language)
    label = phrase(f"decision.{family}", language, network=phrase(f"network.{about}", language))
    return capitalise_first_letter(label)


def areas(topics: Iterable[str], language: str) -> tuple[str, ...]:
    """Return the labels of several decisions, without duplicates.

    A decision about a network is labelled with the name of the network. Three or more networks
    share one label, because otherwise a single fact about the hosts would be followed by two dozen
    decisions.
    """
    topics = list(topics)
    networks = {topic: network_of(topic) for topic in topics}
    together = len({value for value in networks.values() if value}) >= _MANY_NETWORKS
    named = []
    for topic, network in networks.items():
        if not network:
            named.append(decision_label(topic, language))
        else:
            name = phrase(f"network.{'all' if together else network}", language)
            named.append(capitalise_first_letter(name))
    return tuple(dict.fromkeys(named))


def network_asked(question: Question) -> tuple[str, str] | None:
    """Return the kind of network and the setting that a question asks about; else None."""
    first, *parts = question.id.split(".")
    return (parts[0], parts[1]) if first == "networks" else None


def _pair_label(guest: str, host: str, language: str) -> str:
    if (guest, host) == ("nothing", "nothing"):
        return phrase("option.pair.nothing", language)
    parts = []
    if guest != "nothing":
        parts.append(option_label("guest_layer", guest, language))
    if host != "nothing":
        restart = option_label("host_layer", host, language)
        parts.append(phrase("option.pair.host-cluster", language, how=restart))
    return " + ".join(parts)


def question_of(entity: str, question_id: str) -> Question:
    """Return a question of an entity such as ``site:Main``; raises KeyError if there is none."""
    return by_id(entity.split(":", 1)[0])[question_id]


def answer_text(question: Question, value: Value, language: str) -> str:
    """Return an answer as a reader would write it; a duration has its unit."""
    if value in ("unknown", "not_applicable"):
        return phrase(f"value.{value}", language)
    if isinstance(value, str):
        return (
            question.words[value][language]
            if value in question.words
            else in_language(value, language)
        )
    if question.kind == "duration":
        return duration_text(int(value), language)
    if value == NO_LIMIT:
        if question.may_be_left_out:
            return question.words[NOT_STATED][language]
        return phrase("value.as-needed", language)
    is_space = question.unit == disk_space.UNIT
    return disk_space.format_disk_space(int(value)) if is_space else f"{value:,}"


def product_release_name(question: str, value: Value, product: str, language: str) -> str:
    """Return a product's own name for the release in an answer; empty if the general one serves."""
    if question != "product_release":
        return ""
    return first_existing_phrase([f"lifecycle.release.{product}.{value}"], language)


def duration_text(seconds: int, language: str) -> str:
    """Return a duration with its unit, or the words for "no limit"."""
    if seconds == NO_LIMIT:
        return phrase("value.no-limit", language)
    try:
        amount, _, unit = format_duration_for_file(seconds).partition(" ")
    except DurationError:
        return str(seconds)
    return phrase(f"unit.{unit or 's'}", language, n=amount)


def fact_text(fact: Fact, language: str) -> str:
    """Return a fact as ``label: value``, with a mark if it was assumed."""
    assumed = fact.question and fact.origin == ASSUMED
    mark = f" ({phrase('origin.assumed', language)})" if assumed else ""
    return f"{fact_label(fact, language)}: {fact_value(fact, language)}{mark}"


def fact_value(fact: Fact, language: str) -> str:
    """Return the value of a fact as text, without its label."""
    question = question_of(fact.entity, fact.question) if fact.question else None
    if question and (isinstance(fact.value, int) or fact.value in question.words):
        return answer_text(question, fact.value, language)
    return derived_text(fact, language)


def fact_label(fact: Fact, language: str) -> str:
    """Return what a fact is about, as a noun phrase."""
    fallback = fact.field
    if fact.question:
        fallback = question_of(fact.entity, fact.question).label[language]
    return field_label(fact.field, fallback, language)


def field_label(field: str, fallback: str, language: str) -> str:
    """Return the label of a field of a site or workload; ``fallback`` if it has none."""
    if label := first_existing_phrase([f"fields.{field}"], language):
        return label
    for failure in FAILURES:
        if field == f"guests_meet_{field_of(failure)}":
            what = phrase(f"misses.{failure}", language)
            return phrase("fields.guests_meet", language, what=what)
    if premise := premise_of_field(field):
        return _premise_label(premise.pattern, language)
    if field.startswith("target_"):
        return phrase("fields.target", language, what=fallback)
    return fallback


def _premise_label(pattern: Conclusion, language: str) -> str:
    if pattern.kind == "Need":
        return phrase("fields.needs", language, what=phrase(f"need.{pattern['what']}", language))
    if pattern.kind == "Chosen":
        topic = pattern["decision"]
        option = option_label(topic, pattern["option"], language)
        return phrase(
            "fields.chosen", language, decision=decision_label(topic, language), option=option
        )
    what = phrase(f"misses.{pattern['failure']}", language)
    return phrase("fields.covers", language, option=layer_label(pattern["by"], language), what=what)


def derived_text(fact: Fact, language: str) -> str:
    """Return as text the value of a fact that is derived, or that stands in for an answer."""
    value = str(fact.value)
    stood_in_for = by_id("workload").get(fact.field)
    if stood_in_for and value in stood_in_for.words:
        return stood_in_for.words[value][language]
    kinds = ["value", "verdict"]
    if fact.field.endswith("_chosen"):
        kinds.append(f"option.{fact.field.removesuffix('_chosen')}")
    keys = (f"{kind}.{value}" for kind in (*kinds, "option.guest_layer"))
    return first_existing_phrase(keys, language) or value


def records_of(reason: Reason) -> tuple[Guidance, ...]:
    """Return the records that a reason cites."""
    return tuple(guidance()[key] for key in reason.guidance)


def guidance_text(record: Guidance, language: str) -> str:
    """Return the claim of a record, with a mark if it is our judgement or unconfirmed."""
    text = record.text[language]
    if record.certainty in ("judgement", "unconfirmed"):
        text = insert_before_final_full_stop(
            text, f"({phrase(f'certainty.{record.certainty}', language)})"
        )
    return text


def source_text(record: Guidance) -> tuple[tuple[str, str, str], ...]:
    """Return the title, section and URL of each source of a record."""
    known = sources()
    return tuple(
        (known[citation.source].title, citation.section, known[citation.source].url)
        for citation in record.sources
    )


def primary_text(record: Guidance) -> tuple[str, str, str] | None:
    """Return the title, section and URL of the primary source; None for our own judgement."""
    return source_text(record)[0] if record.primary else None


def worst_first(reasons: list[Reason]) -> list[Reason]:
    """Return objections sorted by level, the worst first; within a level, firm ones come first."""
    return sorted(
        reasons,
        key=lambda reason: (
            LEVELS.index(reason.slots["level"]),
            reason.status != ReasonStatus.FIRM,
            reason.id,
        ),
    )


def noted_name(noted: FindingOrTask, language: str) -> str:
    """Return the heading of a finding or task."""
    return phrase(f"{_finding_or_task_key_prefix(noted)}.{noted.id}.name", language)


def noted_text(noted: FindingOrTask, language: str, reasons: Mapping[str, Reason]) -> str:
    """Return the whole text of a finding or task: what it says, then its remedy if it has one."""
    parts = noted_effect(noted, language, reasons), noted_remedy(noted, language, reasons)
    return join_sentences(parts, language)


def noted_effect(noted: FindingOrTask, language: str, reasons: Mapping[str, Reason]) -> str:
    """Return what a finding or task says, without its remedy."""
    return _fill_finding_or_task_template(
        phrase(f"{_finding_or_task_key_prefix(noted)}.{noted.id}", language),
        noted,
        language,
        reasons,
    )


def noted_remedy(noted: FindingOrTask, language: str, reasons: Mapping[str, Reason]) -> str:
    """Return what to do about a finding; empty if its wording has no remedy."""
    template = first_existing_phrase(
        [f"{_finding_or_task_key_prefix(noted)}.{noted.id}.remedy"], language
    )
    return _fill_finding_or_task_template(template, noted, language, reasons)


def _fill_finding_or_task_template(
    template: str, noted: FindingOrTask, language: str, reasons: Mapping[str, Reason]
) -> str:
    """Return one text of a finding or task, with its placeholders filled in.

    A placeholder can name a field that the reasons read, a figure of the cited records, or one of
    ``RELEASE_PLACEHOLDERS``. ``option`` is the option concerned, and ``missed`` the requirements
    that it misses. ``guidance`` is the first sentence of the cited record, and ``drawback`` is its
    whole text.
    """
    own_reasons = [reasons[key] for key in noted.reasons]
    facts_by_field = {fact.field: fact for reason in own_reasons for fact in reason.facts}
    placeholders = dict.fromkeys(name for _, name, _, _ in Formatter().parse(template) if name)
    values: dict[str, str] = {}
    known = _option_and_override_placeholder_values(noted, language) | {
        name: f"{value:,}" for name, value in noted.figures
    }
    for name in placeholders:
        if name in known:
            values[name] = known[name]
        elif name in RELEASE_PLACEHOLDERS:
            values[name] = RELEASE_PLACEHOLDERS[name](own_reasons, language)
        elif name == "guidance":
            values[name] = first_sentence(records_of(own_reasons[0])[0].text[language], language)
        elif name == "drawback":
            values[name] = guidance_text(records_of(own_reasons[0])[0], language)
        elif name == "missed":
            missed = dict.fromkeys(reason.slots.get("misses", "") for reason in own_reasons)
            values[name] = missed_text(filter(None, missed), language)
        elif name == "verdict":
            values[name] = phrase(
                f"verdict.{_worst_verdict_of_firm_objections(own_reasons)}", language
            )
        elif name in facts_by_field:
            values[name] = _format_number_or_derived_value(facts_by_field[name], language)
        else:
            values[name] = _figure_from_cited_records(name, own_reasons)
    return fill_template(template, language, **values)


def _option_and_override_placeholder_values(noted: FindingOrTask, language: str) -> dict[str, str]:
    """Return the texts for the decision, option and override of a note, by placeholder name."""
    words = override_words(noted.override, language) if noted.override else {}
    if noted.option and noted.decision in DECISIONS:
        words["decision"] = decision_label(noted.decision, language)
        words["option"] = option_label(noted.decision, noted.option, language)
        words["setup"] = setup_text(noted.decision, noted.option, language)
    return words


def _figure_from_cited_records(key: str, reasons: Iterable[Reason]) -> str:
    """Return a named figure of the cited records as text. All that have it must agree on it."""
    records = (record for reason in reasons for record in records_of(reason))
    (value,) = {record.values[key] for record in records if key in record.values}
    return f"{value:,}" if isinstance(value, int) else value


def _worst_verdict_of_firm_objections(objections: Iterable[Reason]) -> str:
    """Return the verdict that the firm objections alone give an option."""
    levels = [reason.slots["level"] for reason in objections if reason.status == ReasonStatus.FIRM]
    return min(levels, key=LEVELS.index, default=Verdict.SUITABLE)


def override_words(one: Override, language: str) -> dict[str, str]:
    """Return the values of the placeholders in a text about an override."""
    topic = DECISIONS.get(one.decision)
    known = topic is not None and one.option in topic.options
    was = f"verdict.{one.verdict or 'undetermined'}"
    return {
        "decision": decision_label(one.decision, language) if topic else one.decision,
        "taken": option_label(one.decision, one.option, language) if known else one.option,
        "reason": one.reason,
        "by": one.decided_by,
        "until": format_iso_date(one.until, language)
        if one.until
        else phrase("value.no-end", language),
        "was": first_existing_phrase([was], language) or one.verdict,
        "expected": _suggested_keys_for_faulty_override(one),
    }


def _suggested_keys_for_faulty_override(override: Override) -> str:
    """Return the keys of a design file that a faulty override may have meant."""
    topic = DECISIONS.get(override.decision)
    if topic is None:
        return closest_spelling_match(
            override.decision, [*DECISIONS]
        ) or join_first_words_for_message(DECISIONS)
    if override.option not in topic.options:
        return ", ".join(topic.options)
    return f"{topic.topic} ({topic.subject})"


def missed_text(requirements: Iterable[str], language: str) -> str:
    """Return the requirements that an option misses, as a comma-separated list."""
    return comma_list((phrase(f"misses.{key}", language) for key in requirements), language)


def noted_texts(
    found: Iterable[FindingOrTask], language: str, reasons: Mapping[str, Reason]
) -> Mapping[str, tuple[FindingOrTask, ...]]:
    """Return findings or tasks grouped by their whole text."""
    by_text: dict[str, tuple[FindingOrTask, ...]] = {}
    for note in found:
        text = noted_text(note, language, reasons)
        by_text[text] = (*by_text.get(text, ()), note)
    return by_text


def _format_number_or_derived_value(fact: Fact, language: str) -> str:
    return f"{fact.value:,}" if isinstance(fact.value, int) else derived_text(fact, language)


def _finding_or_task_key_prefix(noted: FindingOrTask) -> str:
    return "finding" if noted.severity else "task"


def problem_text(problem: Problem, language: str) -> str:
    """Return what is wrong with an input, what was expected and what was found."""
    return phrase(
        f"problems.{problem.code}",
        language,
        expected=problem.expected,
        found=problem.found,
        path=problem.path,
        nearest=problem.nearest,
    )
