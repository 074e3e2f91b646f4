"""Sites and tiers that the advisor named are shown in the reader's language, and stay as stored."""

import io
import re
import zipfile
from functools import cache

import pytest

from documents.chapters.figures import dot_texts_by_drawing_name
from documents.handover.build.parameters import NOTHING
from documents.handover.files import make_handover_file
from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.workbook import questionnaire_workbook
from documents.handover.runbook.document import runbook
from documents.report import in_one
from facts.design_file import parse, write
from facts.made_up_names import in_language
from hyperv_ha_advisor import assess, choose
from knowledge.search.proposals.variants import recommended
from screens.session.branch_edits import with_empty_branch_added
from screens.session.design_edits import Place, with_site_or_workload_renamed
from screens.session.open_tab import TABS
from screens.workloads.cells import format_answer_as_cell, parse_cell_as_answer
from tests.support.screens.screen_driver import design_of, opened, show_tab, texts_on

BEGUN_IN_ENGLISH = """schema: 1
tiers:
- name: Critical
  assumed: {survive: {site: yes}, tolerated: {outage: 15 min}, disaster: {loss: 1 h, outage: 1 h}}
- {name: Standard, assumed: {survive: {site: no}, tolerated: {outage: 4 h}}}
- {name: Low priority, assumed: {survive: {site: no}, tolerated: {outage: 1 d}}}
sites:
- {name: Site 1, host_release: 2025}
- {name: DR site, role: dr, host_release: 2025}
links: [{between: [Site 1, DR site], replica_mbps: 2}]
workloads:
- {name: DB, site: Site 1, product: sql-server, sql_edition: standard, tier: Critical, SIZE}
- {name: AD, site: Site 1, product: ad-domain-controller, tier: Standard, SIZE}
- {name: App, site: Site 1, product: other, tier: Low priority, SIZE}
""".replace("SIZE", "memory: 8, processors: 2, disk_gb: 500")
IN_JAPANESE = {
    "Critical": "最重要",
    "name: Standard": "name: 標準",
    "tier: Standard": "tier: 標準",
    "Low priority": "低優先",
    "Site 1": "サイト 1",
    "DR site": "災害対策サイト",
}
BEGUN_IN_JAPANESE = re.sub(
    "|".join(IN_JAPANESE), lambda name: IN_JAPANESE[name[0]], BEGUN_IN_ENGLISH
)
FOREIGN = {
    "ja": (BEGUN_IN_ENGLISH, r"Site 1|DR site|(?<![-\w])Critical|Low priority"),
    "en": (BEGUN_IN_JAPANESE, r"サイト|最重要|標準|低優先"),
}


def names_in(design, language):
    return [in_language(each.name, language) for each in (*design.sites, *design.tiers)]


def foreign_names(text, language):
    return re.findall(rf".{{0,30}}(?:{FOREIGN[language][1]}).{{0,30}}", text)


@cache
def advice_for_readers_of(language):
    return recommended(parse(FOREIGN[language][0]).design, "2027-01-08")


def test_a_file_keeps_its_names_and_needs_no_marks_for_them():
    design = parse(BEGUN_IN_ENGLISH).design
    assert names_in(design, "ja") == ["サイト 1", "災害対策サイト", "最重要", "標準", "低優先"]
    assert "name: Site 1\n" in write(design)
    assert "generated_name" not in write(design)
    assert names_in(parse(BEGUN_IN_JAPANESE).design, "en") == names_in(design, "en")


def test_a_typed_name_is_not_translated_whatever_it_says():
    by_hand = "schema: 1\ntiers: [{name: Standard}]\nsites: [{name: DR site, host_release: 2025}]"
    assert names_in(parse(by_hand).design, "ja") == ["DR site", "Standard"]
    design = parse(BEGUN_IN_ENGLISH).design
    typed = with_site_or_workload_renamed(design, Place("site", ("DR site",)), "Branch 7")
    assert names_in(parse(write(typed)).design, "ja")[:2] == ["サイト 1", "Branch 7"]


def test_no_two_sites_are_shown_under_one_name():
    design = parse(BEGUN_IN_ENGLISH.replace("DR site", "サイト 1")).design
    assert names_in(design, "ja")[:2] == names_in(design, "en")[:2] == ["Site 1", "サイト 1"]
    design = parse("schema: 1\nsites: [{name: A, host_release: 2025}]").design
    design = with_empty_branch_added(with_empty_branch_added(design, "en"), "ja")
    assert names_in(parse(write(design)).design, "ja") == ["A", "拠点 1", "拠点 2"]


def test_the_table_of_workloads_reads_the_names_that_it_shows():
    design = parse(BEGUN_IN_ENGLISH).design
    sites = tuple(site.name for site in design.sites)
    assert format_answer_as_cell("site", design.workloads[0].answers["site"], "ja") == "サイト 1"
    assert parse_cell_as_answer("site", "災害対策サイト", "ja", sites) == "DR site"
    assert design.tier("低優先").name == "Low priority"


@pytest.mark.slow
@pytest.mark.parametrize("language", FOREIGN)
def test_no_document_has_a_made_up_name_in_the_other_language(language):
    advice = advice_for_readers_of(language)
    texts = [in_one(advice, language), runbook(advice, language, NOTHING)]
    texts += dot_texts_by_drawing_name(advice, language).values()
    for verb in ("order", "tests", "decisions"):
        with zipfile.ZipFile(io.BytesIO(make_handover_file(verb, advice, language))) as files:
            parts = (name for name in files.namelist() if name.endswith((".md", "Strings.xml")))
            texts += (files.read(name).decode() for name in parts)
    assert foreign_names("\n".join(texts), language) == []
    assert {"ja": "| 最重要 |", "en": "| Critical |"}[language] in texts[0]


@pytest.mark.slow
def test_scripts_and_the_questionnaire_keep_the_stored_names():
    advice = advice_for_readers_of("ja")
    with zipfile.ZipFile(io.BytesIO(make_handover_file("build", advice, "ja"))) as files:
        values = next(name for name in files.namelist() if name.endswith("values.json"))
        assert '"Name": "Site 1"' in files.read(values).decode()
    design = parse(BEGUN_IN_ENGLISH).design
    read = read_questionnaire("q.xlsx", questionnaire_workbook("ja", design), "ja")
    assert read.problems == ()
    assert ([site.name for site in read.design.sites], read.design.links) == (
        ["Site 1", "DR site"],
        design.links,
    )
    assert names_in(read.design, "ja")[:2] == ["サイト 1", "災害対策サイト"]


@pytest.mark.slow
def test_no_japanese_screen_has_a_made_up_name_in_english():
    design = parse(BEGUN_IN_ENGLISH).design
    at = opened("ja", design, "machines", unfold=True, details=True)
    found = foreign_names("\n".join(texts_on(at)), "ja")
    at.session_state["all-answers-open"] = False
    for screen in (screen for screens in TABS.values() for screen in screens):
        show_tab(at, screen)
        found += foreign_names("\n".join(texts_on(at)), "ja")
    assert list(dict.fromkeys(found)) == []
    assert write(design_of(at)) == write(design)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("screen", "shown", "typed"),
    [("needs", "標準", "Standard"), ("locations", "サイト 1", "Site 1")],
)
def test_typing_the_stored_name_keeps_it_in_every_language(screen, shown, typed):
    at = opened("ja", parse(BEGUN_IN_ENGLISH).design, screen, answers=False)
    next(field for field in at.text_input if field.value == shown).set_value(typed).run()
    assert typed in [field.value for field in at.text_input]
    assert typed in names_in(parse(write(design_of(at))).design, "ja")


@pytest.mark.slow
def test_a_row_that_was_decided_in_english_names_the_sites_in_japanese():
    design = parse(BEGUN_IN_ENGLISH).design
    fix = assess(design).to_dict()["plan"]["changes"][0]  # the link of 2 Mbps is too slow
    saved = parse(write(choose(design, fix["decision"], fix["choice"]))).design
    assert saved.own_words.log
    assert foreign_names(in_one(assess(saved).advice, "ja"), "ja") == []
