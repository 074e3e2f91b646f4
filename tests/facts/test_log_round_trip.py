"""A design with any log is the same after saving and opening, and gives the same bytes again."""

from dataclasses import replace
from random import Random

import pytest

from facts.design import Design
from facts.design_file import IncrementalWriter, parse, write
from facts.sections.chosen_answers import ChosenAnswer
from facts.sections.covered_rows import CoveredRow
from facts.sections.decision_log import (
    AGREEMENTS,
    LANGUAGES_OF_LOG,
    DecisionOutcome,
    LogEntry,
    RowSubject,
)
from facts.sections.log_words import (
    SENTENCE_KEYS,
    TEXT_KEYS,
    LoggedSentence,
    OfferedOption,
    RowWords,
)
from facts.sections.own_words import ANSWERS, CustomerInput, Reply

TEXTS = (
    *("When a host fails, Main has 82 GB.", "メモリを 192 GB に増設する。", "long " * 18 + "text"),
    *(
        "no",
        "null",
        "~",
        "0",
        "1e3",
        "12:30",
        "a: b",
        "a #b",
        "- c",
        "[d]",
        "{n0}",
        "*e",
        "&f",
        "|",
    ),
    *("'g'", '"h"', "a\\b", "---", "**i** <b>", "🏥", "全角\u3000空白", "a, b"),
)
CHOICES = ("cure", "cure-2", "accept", "no")


def some(rng, make):
    return tuple(make(rng) for _ in range(rng.randrange(3)))


def text(rng):
    return rng.choice(TEXTS)


def names(rng):
    return tuple(sorted(set(some(rng, text))))


def sentence(rng):
    if rng.random() < 0.5:
        return LoggedSentence(text(rng))
    return LoggedSentence(text(rng), "witness-always-from-2012r2", rng.choice(["", text(rng)]))


def option(rng):
    return OfferedOption(rng.choice(CHOICES), text(rng), some(rng, sentence), rng.random() < 0.5)


def row_words(rng):
    texts = {key: rng.choice(["", text(rng)]) for key in TEXT_KEYS} | {"heading": text(rng)}
    sentences = {key: some(rng, sentence) for key in SENTENCE_KEYS}
    return RowWords(**texts, **sentences, options=some(rng, option))


def setting(rng):
    return ChosenAnswer("site", (text(rng),), "host_count", "3", rng.choice(["", "2"]))


def covered_row(rng):
    required = rng.choice([0, 60])
    return CoveredRow(workload=text(rng), event="host-loss", required=required, achieved=360)


def row(rng, number):
    entry = LogEntry(
        number,
        f"missed-{rng.getrandbits(32):08x}",
        RowSubject("memory", names(rng), names(rng)),
        asks=some(rng, lambda rng: replace(setting(rng), value="", replaced="")),
        words={language: row_words(rng) for language in LANGUAGES_OF_LOG},
    )
    reply = Reply(remark=rng.choice(["", text(rng)]))
    if rng.random() < 0.3:
        return entry, reply
    entry = replace(
        entry,
        outcome=rng.choice([*DecisionOutcome]),
        choice=rng.choice(CHOICES),
        recommended=rng.choice(["", *CHOICES]),
        agreement=rng.choice(AGREEMENTS),
        is_finding=rng.random() < 0.5,
        offered={key: f"{rng.getrandbits(32):08x}" for key in CHOICES[: rng.randrange(3)]},
        is_reconstructed=rng.random() < 0.5,
    )
    if rng.random() < 0.2:
        return replace(entry, superseded_by=number + 1), reply
    lists = ("changes", "side_changes", "held", "declined", "installed")
    return entry, replace(
        reply,
        answer=rng.choice(ANSWERS),
        choice=entry.choice,
        topic="missed",
        sites=names(rng),
        covers=some(rng, covered_row),
        is_done=rng.random() < 0.5,
        **{key: some(rng, setting) for key in lists},
    )


def without_contradiction(entry, reply):
    if not entry.outcome:
        return entry, reply
    agreed = {"outcome": DecisionOutcome.AGREED, "recommended": "cure", "agreement": "followed"}
    if reply.choice:
        reply = replace(reply, answer="accepted", choice="cure")
    return replace(entry, choice="cure", **agreed), reply


def design_with_log(rng, rows):
    replies = {entry.id: reply for entry, reply in rows if not reply.is_blank}
    replies["method-0a1b2c3d"] = Reply(remark=text(rng))
    words = CustomerInput(replies=replies, log=tuple(entry for entry, _ in rows))
    return Design(own_words=words)


@pytest.mark.parametrize("seed", range(12))
def test_a_design_with_a_log_is_saved_whole(seed):
    rng = Random(seed)
    rows = [without_contradiction(*row(rng, number)) for number in rng.sample(range(1, 9), 4)]
    design = design_with_log(rng, rows)

    saved = write(design)
    loaded = parse(saved)

    assert not loaded.problems
    assert loaded.design == design
    assert write(loaded.design) == IncrementalWriter().write(design) == saved


@pytest.mark.parametrize("seed", range(12))
def test_rows_that_contradict_themselves_are_saved_as_they_were_written(seed):
    rng = Random(seed)
    saved = write(design_with_log(rng, [row(rng, number) for number in range(1, 5)]))
    assert write(parse(saved).design) == saved
