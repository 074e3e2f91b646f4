"""Who wrote which version for whom, what changed since the signature, and who approves it."""

from __future__ import annotations

from collections.abc import Iterator

from documents.writing.context import Context
from documents.writing.markdown import escape, table
from documents.writing.outline import Section
from knowledge.search.comparison.signing import Since, since_signed
from knowledge.text.search.since_signed import draft_name, heading_words, in_brief

_ROLES = ("author", "reviewer", "approver")


def _date(context: Context) -> str:
    # A date pinned in the design may lie before its signatures.
    return max([context.advice.as_of, *(version.date for version in context.advice.design.signed)])


def _since(context: Context) -> Since | None:
    return since_signed(context.advice, _date(context))


def byline(context: Context) -> str:
    """The line below the title."""
    values = [str(context.answers.design[key].value) for key in ("customer", "author", "version")]
    return " \\| ".join(map(escape, filter(None, [*values, context.advice.as_of])))


def revisions(context: Context) -> Iterator[str]:
    """The table of versions."""
    since, date = _since(context), _date(context)
    rows = [
        [escape(signature.name), signature.date, escape(signature.signer) or " ", " "]
        for signature in context.advice.design.signed
    ]
    if since and (draft := draft_name(since, context.language)):
        rows.append([escape(draft), date, " ", " "])
    if rows:
        yield table(context.columns("version", "date", "name", "change"), rows)


def approval(context: Context) -> Iterator[str]:
    """The table to sign."""
    columns = context.columns("role", "name", "date", "signature")
    yield table(columns, [[context.text(f"report.role.{role}"), " ", " ", " "] for role in _ROLES])


def _changes(context: Context) -> Iterator[str]:
    if (since := _since(context)) is not None:
        title, text = (words(since, context.language) for words in (heading_words, in_brief))
        yield context.sentences([f"**{escape(title)}**", escape(text)])


SECTION = Section("changes", _changes, _since)
