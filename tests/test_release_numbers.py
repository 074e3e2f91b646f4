"""Only the migration package names past releases, and few modules may call it."""

import io
import re
import tokenize
from functools import cache

import pytest

from tests.support.paths import ROOT

PARTS = ("facts", "knowledge", "diagrams", "documents", "screens", "cli", "hyperv_ha_advisor")
MIGRATION = "facts/migration/"
CALLERS = {
    # They read what was stored.
    "facts/design_builder.py",
    "facts/design_file.py",
    "facts/design_file_update.py",
    "facts/versions/adopted.py",
    "facts/versions/signed_versions.py",
    "documents/handover/parameters/layout.py",
    "documents/handover/parameters/reading.py",
    "documents/handover/questionnaire/values.py",
    "documents/schemas/design_schema.py",
    "screens/workloads/cells.py",
    "screens/workloads/paste_parser.py",
    # They match stored ids, which takes an assessment.
    "knowledge/customer_decisions/log/numbers.py",
    "knowledge/estate/assessment/answered_conditions.py",
    "knowledge/plan/earlier_ids.py",
    "knowledge/plan/planning.py",
}
_CHANGELOG = (ROOT / "CHANGELOG.md").read_text(encoding="utf-8")
_EARLIER = _CHANGELOG.partition("\n## Earlier releases\n")[2]
_LISTED = " ".join([*re.findall(r"(?m)^## \d.*", _CHANGELOG), _EARLIER])
# A bare 1.0 is a factor, or the name of a customer's version.
_RELEASES = {*re.findall(r"(\d+\.\d+)\.\d", _LISTED)} - {"1.0"} | {"1.0.0"}
_NUMBER = "|".join(release.replace(".", "[._]") for release in sorted(_RELEASES))
_ANY = re.compile(_NUMBER)
_RELEASE = re.compile(
    rf"(?<![\d.\\])(?<!YAML )(?<!experta )(?<!frozendict )(?:{_NUMBER})(?:[._]\d+)?"
    r"(?![._]?\d|E\+| ?(?:h|hours|[MGT]B|times)\b)"
)


@cache
def sources():
    paths = [path for part in PARTS for path in (ROOT / part).rglob("*.*")] + [*ROOT.glob("*.py")]
    return {
        name: path.read_text(encoding="utf-8")
        for path in paths
        if path.suffix in (".py", ".yaml", ".md", ".js")
        if not (name := path.relative_to(ROOT).as_posix()).startswith(MIGRATION)
        if name != "facts/advisor_version.py"
    }


def releases_named(name, text):
    """The release numbers in a file. Figures in code and the values in a table are not meant."""
    if not _ANY.search(text):
        return []
    if name.endswith(".py"):
        tokens = tokenize.generate_tokens(io.StringIO(text).readline)
        text = "\n".join(token.string for token in tokens if token.type != tokenize.NUMBER)
    elif name.endswith(".yaml"):
        text = "\n".join(re.findall(r"(?m)(?:^| )#.*", text))
    elif name.endswith(".md"):
        text = "\n".join(re.findall(r"(?i)(?:release|version|up to|since)s? \S+", text))
    return _RELEASE.findall(text)


@pytest.mark.parametrize(
    ("source", "found"),
    [
        ("x = 1  # as 1.7 did", ["1.7"]),
        ('"""Up to release 1.10."""', ["1.10"]),
        ("def signed_before_1_8(): ...", ["1_8"]),
        ('is_old = version == "1.12.0"', ["1.12.0"]),
        ("width = 1.5  # 1.2 TB in 1.5 hours, by YAML 1.1", []),
    ],
)
def test_a_release_is_recognised_in_comments_names_and_texts(source, found):
    assert releases_named("module.py", source + "\n") == found


def test_the_changelog_names_every_past_release():
    assert {"1.0.0", *(f"1.{minor}" for minor in range(1, 13))} <= _RELEASES


@pytest.mark.slow
def test_no_past_release_is_named_outside_the_migration_package():
    named = {name: releases_named(name, text) for name, text in sources().items()}
    assert len(named) > 1000
    assert {name: found for name, found in named.items() if found} == {}


@pytest.mark.slow
def test_no_further_module_calls_the_migration_package():
    assert {name for name, text in sources().items() if "from facts.migration" in text} <= CALLERS
