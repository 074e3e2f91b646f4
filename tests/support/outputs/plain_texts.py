"""The verdict and the diagram as plain text."""

from diagrams.views import VIEWS
from knowledge.text.estate.verdict import design_status_sentences
from knowledge.text.sentences import join_sentences


def design_status_text(briefing, language):
    """The status of a design with its conditions or its first miss, without sources."""
    sentences = design_status_sentences(briefing, language)
    return join_sentences((sentence.text for sentence in sentences), language)


def first_page_alternative_text(advice, language, view=VIEWS["physical"]):
    """The first page of a view, with a line for each thing that it shows."""
    return view.pages(advice, language)[0].words()
