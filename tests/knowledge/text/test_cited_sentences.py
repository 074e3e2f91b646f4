"""The table that says which sentence of a record explains a refusal."""

from knowledge.guidance import guidance
from knowledge.reasoning.rule_base import rules_by_name
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from knowledge.text.sentences import split_into_sentences


def test_every_entry_names_a_sentence_that_exists() -> None:
    keys = [key for key in wording_catalogue() if key.startswith("cited_sentence.")]
    assert keys
    for key in keys:
        name = key.split(".")[1]
        records = [name] if name in guidance() else rules_by_name()[name].records
        for language in LANGUAGES:
            texts = [guidance()[record].text[language] for record in records]
            count = max(len(split_into_sentences(text, language)) for text in texts)
            assert 1 <= int(wording_catalogue()[key][language]) <= count, key
