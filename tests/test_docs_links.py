"""Every link between the pages of the manual and the notes beside the code has its target."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[1]
PACKAGES = ("facts", "knowledge", "diagrams", "documents", "screens")
PATTERNS = (
    "README.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "docs/*.md",
    *(f"{package}/**/*.md" for package in PACKAGES),
)


def anchors(page):
    headings = re.findall(r"^#+ (.+)", page.read_text("utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_links(page):
    for link in re.findall(r"\]\((?!https?:)([^)]+)\)", page.read_text("utf-8")):
        name, _, anchor = link.partition("#")
        target = page.parent / (name or page.name)
        if not target.exists() or (anchor and anchor not in anchors(target)):
            yield f"{page.relative_to(ROOT)}: {link}"


def test_every_link_leads_to_a_file_and_its_heading():
    pages = [page for pattern in PATTERNS for page in ROOT.glob(pattern)]
    assert ROOT / "docs" / "guide.md" in pages
    assert [link for page in pages for link in broken_links(page)] == []
