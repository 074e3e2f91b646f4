"""The first file of the bundle: who reads which of the others."""

from __future__ import annotations

from collections.abc import Iterable
from fnmatch import fnmatchcase

from documents.writing.context import Context
from documents.writing.markdown import escape, heading, join_blocks, link, table

_ROWS = (
    ("customer", "design", ("design.docx", "design.md")),
    ("customer", "slides", ("design.pptx", "diagrams/")),
    ("reseller", "order", ("order-list.xlsx",)),
    ("engineer", "sheet", ("parameter-sheet.xlsx",)),
    ("engineer", "plan", ("build-plan/",)),
    ("engineer", "tests", ("acceptance-tests.xlsx",)),
    ("engineer", "notes", ("engineer-notes.md", "appendices/")),
    ("operator", "runbook", ("runbook.md",)),
    ("architect", "source", ("design.yaml", "hearing-sheet.xlsx", "design.drawio")),
    ("architect", "records", ("decisions/", "advice.json", "findings.sarif")),
    ("architect", "notices", ("*-notice.txt",)),
)


def bundle_readme(context: Context, paths: Iterable[str]) -> str:
    """Return Markdown that lists the top-level files and folders among ``paths`` by reader."""
    present = sorted({"".join(path.partition("/")[:2]) for path in paths})
    text, rows = context.text, []
    for reader, use, patterns in _ROWS:
        names = (name for pattern in patterns for name in present if fnmatchcase(name, pattern))
        if links := ", ".join(link(name, name) for name in names):
            rows.append([text(f"handover.readme.{reader}"), links, text(f"handover.readme.{use}")])
    project = escape(str(context.answers.design["project"].value))
    return join_blocks(
        [
            heading(1, context.with_subject_in_parentheses(text("handover.readme"), project)),
            table(context.column_headings("reader", "file", "use", area="handover.readme"), rows),
            text("handover.readme.parameters"),
        ]
    )
