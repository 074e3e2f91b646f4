"""The guide names what is on the screen, and its pictures and pages exist."""

import re
from pathlib import Path

import pytest

from facts.made_up_names import made_up_name
from facts.question_bank import by_id
from knowledge.text.catalogue import phrase, wording_catalogue

DOCS = Path(__file__).parents[2] / "docs"
GUIDES = {"en": "guide.md", "ja": "guide.ja.md"}


def guide(language):
    return (DOCS / GUIDES[language]).read_text(encoding="utf-8")


@pytest.mark.parametrize("language", GUIDES)
def test_every_link_leads_to_a_file(language):
    targets = re.findall(r"\]\((?!https://)([^)#]+)", guide(language))
    assert f"screenshot.{language}.png" in targets
    assert [target for target in targets if not (DOCS / target).is_file()] == []


@pytest.mark.slow
@pytest.mark.parametrize("language", GUIDES)
def test_every_bold_label_is_a_text_of_the_screens(language):
    texts = [text[language] for text in wording_catalogue().values()]
    texts += [question.label[language] for question in by_id("site").values()]
    critical = made_up_name("critical", language)
    texts.append(phrase("screens.tier.move", language, tier=critical))
    steps = re.sub(r"^- \*\*.*?\*\*", "", guide(language), flags=re.MULTILINE)  # lead-ins
    labels = re.findall(r"\*\*(.+?)\*\*", steps)
    assert len(labels) > 30
    assert [label for label in labels if not any(text.startswith(label) for text in texts)] == []
