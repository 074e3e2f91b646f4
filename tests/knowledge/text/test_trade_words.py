"""Readers get the words of their trade, not those of the code."""

import re

import pytest

from facts.question_bank import ENTITIES, by_id
from knowledge.text.catalogue import wording_catalogue

TRADE_WORDS = {
    r"\bhouse rules?\b|社内基準": "we advise against it",
    r"\btake-?overs?\b|(?<!datacenter )\bswitchovers?\b": "failover",
    r"\btolerated (outage|(data )?loss)": "RTO or RPO",
    r"\bWAN lines?\b|\bline to Azure": "WAN link",
    r"\bsecond cop(y|ies)\b": "replica",
    r"\b(first|initial) copy\b|初回のコピー": "initial replication",
    r"\bdestroyed data\b": "data corruption",
    r"\bkeeps? no data\b": "stateless",
    r"\breach(es)? back\b": "retention",
    r"\bbackup stores?\b|バックアップ保管先": "backup repository",
    r"\b(sites?|hosts?|clusters?) in operation\b": "existing",
    # What a source or an imported file says is "stated" in ordinary English.
    r"\b(un)?stated\b(?! by the source| more | in the file| / read)|記入なし": "specified",
    r"\bcan stop its VMs\b": "single point of failure",
    r"\bpictures?\b": "diagram",
    r"\bverdicts?\b": "result",
    r"\b(cures?|mend(s|ed)?|ways? out)\b": "fix",
    r"\brivals?\b": "alternative",
    r"\bverbs?\b": "command",
}
NO_PROSE = re.compile(r"\{[^}]*\}|`[^`]*`|--[a-z-]+")
"""Placeholders, code and options."""
ONLY_READ = "screens.workloads.also."
"""Spellings that are accepted in pasted tables and never shown."""


def entries():
    yield from (item for item in wording_catalogue().items() if not item[0].startswith(ONLY_READ))
    for entity in ENTITIES:
        for key, question in by_id(entity).items():
            texts = (question.label, question.title, question.help, *question.words.values())
            yield from ((key, text) for text in texts)


def prose(entry):
    if isinstance(entry, str):
        return NO_PROSE.sub("_", entry)
    return "\n".join(map(prose, entry.values()))


@pytest.mark.parametrize("private", TRADE_WORDS, ids=TRADE_WORDS.values())
def test_no_text_has_a_private_word(private):
    pattern = re.compile(private, re.IGNORECASE)
    keys = [key for key, entry in entries() if pattern.search(prose(entry))]
    assert not keys, f"write “{TRADE_WORDS[private]}” in {keys}"
