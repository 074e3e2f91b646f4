"""Renderers choose, word and place what the briefing has judged.

``.importlinter`` keeps the judging modules from them. These tests read their source for the
judgements that need no import. They go by names, so they catch slips and not every disguise.
"""

import ast
import re
from functools import cache
from pathlib import Path

import pytest

from documents.handover.build.plan import PARTLY_SCRIPTED
from facts.sections.prices import Kind
from knowledge.text.catalogue import wording_catalogue
from knowledge.text.estate.order import MINOR_KINDS

ROOT = Path(__file__).parent.parent
RENDERERS = ("screens", "documents", "diagrams", "knowledge/text")
SCAN, REASON, LIMIT, WORDING = "scans results", "tests a reason", "compares a limit", "tests a key"
VERDICT = "compares a status or a verdict"
FALLBACK = "falls back from a specific to a general wording of the same fact"
SIGNED = "a signature may hold words of another release"
LEFT_OUT = "the reason for which an import left out a VM is no judgement"
EXCEPTIONS = {
    SCAN: {
        "documents/schemas/assessment_json.py": "the JSON is the assessment itself",
        "documents/handover/sarif.py": "SARIF has a result for each row that is not met",
        "documents/explanations/why.py": "it prints the chain of rules behind each row",
    },
    REASON: {
        "documents/chapters/scope.py": LEFT_OUT,
        "documents/summaries/imported_inventory.py": LEFT_OUT,
        "screens/inventory/scope.py": LEFT_OUT,
    },
    LIMIT: {},
    VERDICT: {"documents/handover/sarif.py": "SARIF has a level for each status that is missed"},
    WORDING: {
        "knowledge/text/catalogue.py": "first_phrase is the plain fallback",
        "knowledge/text/fields.py": FALLBACK,
        "knowledge/text/plan/fixes.py": FALLBACK,
        "knowledge/text/reasons.py": FALLBACK,
        "screens/workloads/messages.py": FALLBACK,
        "screens/streamlit_support/entry_field.py": FALLBACK,
        "diagrams/network_model.py": "it collects the shorter forms of one label",
        "knowledge/text/search/order_changes.py": SIGNED,
        "knowledge/text/search/since_signed.py": SIGNED,
    },
}
RESULTS = re.compile(r"(assessment(_of\(.*\))?\.rows|\.fates|failure\.(worst_fate|harm_score))$")
JUDGED = re.compile(
    r"\b(Status|Verdict)\.[A-Z]|\b_?(BARRING|MISSED|REFUSED|UNDETERMINED)\b"
    r"|\.verdict$|\.slots(\['level'\]|\.get\('level'\))$"
)
# A single flag may choose a wording. Selecting, summing up or ranking by it is judging.
SELECTS = re.compile(r"\.(status|verdict|level|low|high)\.is_\w+\b")
RANKED = re.compile(r"\.status$|^Status\(")


def reads(node, *attributes):
    return isinstance(node, ast.Attribute) and node.attr in attributes


def judgements(source):
    """Yield the kind and the line of each judgement in some source code."""
    for node in ast.walk(ast.parse(source)):
        if reads(node, "rows", "fates", "worst_fate", "harm_score") and RESULTS.search(
            ast.unparse(node)
        ):
            yield SCAN, node.lineno
        elif reads(node, "startswith", "endswith") and reads(node.value, "reason", "rule"):
            yield REASON, node.lineno
        elif isinstance(node, ast.Compare):
            yield from ((kind, node.lineno) for kind in compared(node))
        elif branches_selects_or_ranks(node):
            yield VERDICT, node.lineno


def branches_selects_or_ranks(node):
    if isinstance(node, ast.Match):
        return JUDGED.search(ast.unparse(node.cases[0].pattern))
    if isinstance(node, ast.GeneratorExp | ast.ListComp | ast.SetComp | ast.DictComp):
        return SELECTS.search(ast.unparse(node))
    return reads(node, "rank") and RANKED.search(ast.unparse(node.value))


def compared(node):
    sides = node.left, *node.comparators
    if any(isinstance(side, ast.Constant) and side.value is None for side in sides):
        return
    if any(reads(side, "reason", "rule") for side in sides):
        yield REASON
    if any(reads(side, "required", "limit", "rto", "rpo") for side in sides):
        yield LIMIT
    if ast.unparse(sides[-1]) == "wording_catalogue()":
        yield WORDING
    if any(JUDGED.search(ast.unparse(side)) for side in sides):
        yield VERDICT


@cache
def found():
    return [
        (kind, path.relative_to(ROOT).as_posix(), line)
        for package in RENDERERS
        for path in sorted((ROOT / package).rglob("*.py"))
        for kind, line in judgements(path.read_text(encoding="utf-8"))
    ]


@pytest.mark.slow
def test_no_renderer_judges_again():
    slips = [
        f"{file}:{line} {kind}" for kind, file, line in found() if file not in EXCEPTIONS[kind]
    ]
    assert not slips, "Move these into knowledge/briefing:\n" + "\n".join(slips)


@pytest.mark.slow
def test_every_exception_is_still_needed():
    allowed = {(kind, file) for kind, files in EXCEPTIONS.items() for file in files}
    assert not allowed - {(kind, file) for kind, file, _ in found()}


@pytest.mark.parametrize(
    ("kind", "judging", "telling"),
    [
        (SCAN, "context.assessment.rows", "briefing.table.rows"),
        (SCAN, "assessment_of(state.advice()).rows", "miss.rows"),
        (SCAN, "failure.fates[0]", "briefing.after(failure)"),
        (SCAN, "failure.worst_fate", "cell.outage.worst"),
        (REASON, "row.reason in CAUSES", "phrase(row.reason)"),
        (REASON, "step.rule.startswith('host')", "phrase(step.rule)"),
        (LIMIT, "figure.worst > figure.limit", "figure.limit is None"),
        (WORDING, "key not in wording_catalogue()", "first_phrase(keys)"),
        (VERDICT, "row.status is Status.NOT_MET", "phrase(f'status.{row.status}')"),
        (VERDICT, "statuses <= {Status.MET, Status.AT_RISK}", "COLOURS[row.status]"),
        (VERDICT, "method.verdict == 'discouraged'", "method_rating(method) is Rating.CHOSEN"),
        (VERDICT, "option.high in BARRING", "answer.status == ASSUMED"),
        (VERDICT, "reason.slots['level'] == level", "reason.slots['decision'] == topic"),
        (VERDICT, "[row for row in rows if row.status.is_met]", "a if row.status.is_met else b"),
        (
            VERDICT,
            "any(option.verdict.is_barring for option in options)",
            "any(map(is_minor, options))",
        ),
        (VERDICT, "sorted(rows, key=lambda row: row.status.rank)", "band.standing.rank"),
        (VERDICT, "match level:\n case Verdict.SUITABLE: pass", "phrase(level)"),
    ],
)
def test_judging_is_told_from_telling(kind, judging, telling):
    assert list(judgements(judging)) == [(kind, 1)]
    assert not list(judgements(telling))


@pytest.mark.parametrize(
    ("prefix", "listed"),
    [
        # A witness is a minor item, but often the only one of a health check.
        ("order.brief.", set(Kind) - set(MINOR_KINDS) | {Kind.WITNESS}),
        ("handover.rest.", set(PARTLY_SCRIPTED)),
    ],
)
def test_what_the_code_lists_is_what_has_a_wording(prefix, listed):
    keys = (key.removeprefix(prefix) for key in wording_catalogue() if key.startswith(prefix))
    assert {key.removesuffix(".one") for key in keys} == listed
