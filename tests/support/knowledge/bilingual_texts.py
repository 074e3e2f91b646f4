"""Every text of the product, in Japanese and English."""

from collections.abc import Iterator

from facts.question_bank import all_questions
from knowledge.guidance import guidance
from knowledge.text.catalogue import wording_catalogue

TYPED = "screens.workloads.also."
"""What somebody may type for a heading or an answer; it is shown to nobody."""


def texts() -> Iterator[tuple[str, str, str]]:
    """Where a text stands, the Japanese and the English."""
    for key, entry in wording_catalogue().items():
        if not key.startswith(TYPED):
            yield f"wording/{key}", entry["ja"], entry["en"]
    for record in guidance().values():
        yield f"record/{record.id}", record.text["ja"], record.text["en"]
        if record.reasoning:
            yield f"reasoning/{record.id}", record.reasoning["ja"], record.reasoning["en"]
    for question in all_questions():
        place = f"question/{question.entity}/{question.id}"
        for part in ("label", "title", "help"):
            yield f"{place}/{part}", getattr(question, part)["ja"], getattr(question, part)["en"]
        for word, entry in question.words.items():
            yield f"{place}/{word}", entry["ja"], entry["en"]


ALL = list(texts())
