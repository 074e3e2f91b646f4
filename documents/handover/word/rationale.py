"""The design rationale as a Word document: the report, its drawings and its appendices."""

from __future__ import annotations

from collections.abc import Mapping

from diagrams.rendering import render
from documents.chapters.figures import drawings_of
from documents.handover.word.document import WordDocument
from documents.report import appendices, report
from documents.writing.plain_text import plain
from knowledge.advice import Advice
from knowledge.text.catalogue import phrase


def rationale(
    advice: Advice,
    language: str,
    *,
    template: bytes | None = None,
    drawings: Mapping[str, bytes] | None = None,
) -> bytes:
    """The document (DOCX), below what a template holds.

    ``drawings`` are PNG files by the names of the views; without them they are drawn here.
    Raises ``UnusableTemplate``.
    """
    pictures = _drawn(advice, language) if drawings is None else drawings
    addresses = {view: view for view in pictures}
    text = report(advice, language, drawings=addresses)
    further = appendices(advice, language, drawings=addresses).values()
    title = plain(text.partition("\n")[0].removeprefix("# "))
    document = WordDocument(title, advice.as_of, language, template)
    document.header(title, advice.as_of)
    head, _, body = text.partition("\n## ")
    body = f"## {body}"
    document.cover(head)
    parts = [(body, -1), *((appendix, 0) for appendix in further)]
    document.contents(phrase("handover.contents", language), parts)
    document.page_break()
    for part, down in parts:
        document.markdown(part, down, pictures)
    return document.content()


def _drawn(advice: Advice, language: str) -> dict[str, bytes]:
    dots = drawings_of(advice, language)
    return {view: picture for view, dot in dots.items() if (picture := render(dot, "png"))}
