"""A VM that is named after its role is shown in the reader's language, and stays as stored."""

import re
from dataclasses import replace

import pytest

from documents.chapters.figures import dot_texts_by_drawing_name
from documents.hearing_sheet import hearing_sheet
from documents.report import in_one
from documents.writing.markdown import escape
from facts.design_file import parse, write
from facts.made_up_names import in_language
from facts.name_marks import with_consistent_marks
from facts.products import products_by_id
from facts.sections.decision_log import LogEntry
from facts.sections.log_words import with_each_text_changed
from hyperv_ha_advisor import assess, choose
from knowledge.text.catalogue import phrase
from knowledge.text.plan.renamed_log import log_with_new_names
from screens.session.design_edits import (
    Place,
    blank_design,
    with_copies_of_workload,
    with_new_workload,
    with_site_or_workload_renamed,
)
from screens.session.open_tab import TABS
from screens.session.role_edits import with_new_workload_for_product, with_workload_product_changed
from tests.support.screens.screen_driver import design_of, opened, show_tab, texts_on

CONTROLLER = "ad-domain-controller"
BEGUN_IN_JAPANESE = """schema: 2
sites:
- {name: HQ, host_release: 2025}
- {name: Far, role: dr, host_release: 2025}
links: [{between: [HQ, Far], replica_mbps: 2}]
workloads:
- {name: 業務サーバー, role_name: 業務サーバー, site: HQ, product: other, SIZE,
   survive: {site: yes}, disaster: {loss: 1 h, outage: 1 h}}
- {name: Web サーバー 2, role_name: Web サーバー 2, site: HQ, product: web-server, SIZE,
   depends_on: 業務サーバー}
""".replace("SIZE", "memory: 8, processors: 2, disk_gb: 500")


def with_roles(language, *products):
    design = blank_design(language)
    for product in products:
        design = with_new_workload_for_product(design, product, language)
    return design


def reopened(design):
    return parse(write(design)).design


def names_in(design, language):
    return [in_language(workload.name, language) for workload in design.workloads]


def renamed(design, old, new):
    place = Place("workload", (old,))
    return with_consistent_marks(with_site_or_workload_renamed(design, place, new))


def japanese_names(text):
    return re.findall(r".{0,30}サーバー.{0,30}", text)


def test_the_name_of_a_role_follows_the_language_and_the_file_keeps_it():
    design = with_roles("en", CONTROLLER, "file-server", CONTROLLER)
    expected = ["ドメイン コントローラー", "ファイル サーバー", "ドメイン コントローラー 2"]
    assert names_in(design, "ja") == names_in(reopened(design), "ja") == expected
    assert write(reopened(design)) == write(design)
    assert "name: Domain controller 2\n" in write(design)


def test_every_role_reads_the_same_whatever_language_it_was_added_in():
    english, japanese = (reopened(with_roles(each, *products_by_id())) for each in ("en", "ja"))
    assert names_in(japanese, "en") == [workload.name for workload in english.workloads]
    assert names_in(english, "ja") == [workload.name for workload in japanese.workloads]


def test_copies_new_roles_and_unnamed_workloads_follow_the_language():
    design = with_copies_of_workload(with_roles("en", "web-server"), "Web server", 1)
    design, _ = with_workload_product_changed(design, "Web server", "other", "en")
    design = with_consistent_marks(with_new_workload(design, "en"))
    assert names_in(design, "ja") == ["業務サーバー", "Web サーバー 2", "ワークロード 3"]


@pytest.mark.parametrize(
    "typed", [["Domain controller"], ["File server"], ["DC", "Domain controller"]]
)
def test_a_typed_name_is_not_translated_whatever_it_says(typed):
    design = with_roles("en", CONTROLLER)
    for name in typed:
        design = renamed(design, design.workloads[0].name, name)
    assert names_in(design, "ja") == names_in(reopened(design), "ja") == typed[-1:]


def test_a_name_in_a_file_that_no_role_gave_is_not_translated():
    design = parse(BEGUN_IN_JAPANESE.replace("role_name: 業務サーバー, ", "")).design
    assert names_in(design, "en") == ["業務サーバー", "Web server 2"]


def test_no_two_workloads_are_shown_under_one_name():
    design = with_new_workload_for_product(with_roles("en", "other"), "other", "ja")
    assert names_in(design, "en") == ["Application server", "Application server 2"]
    design = renamed(design, "業務サーバー 2", "業務サーバー")
    assert names_in(design, "ja") == ["Application server", "業務サーバー"]


@pytest.mark.parametrize(("site", "shown"), [("Site 1", "サイト 1"), ("*A*", r"\*A\*")])
def test_the_copy_for_a_branch_is_translated_and_a_typed_site_stays_text(site, shown):
    name = f"File server ({site})"
    design = parse(
        f"schema: 2\nsites: [{{name: '{site}', host_release: 2025}}]\nworkloads:\n"
        f"- {{name: '{name}', role_name: '{name}', named_after: '{site}', site: '{site}',"
        " product: file-server}"
    ).design
    assert in_language(escape(design.workloads[0].name), "ja") == f"ファイル サーバー ({shown})"
    design = with_site_or_workload_renamed(design, Place("site", (site,)), "Nara")
    assert names_in(reopened(design), "ja") == ["ファイル サーバー (Nara)"]


@pytest.mark.slow
def test_documents_and_decided_rows_have_the_names_in_the_language_of_the_reader():
    design = parse(BEGUN_IN_JAPANESE).design
    fix = assess(design).to_dict()["plan"]["changes"][0]  # the link of 2 Mbps is too slow
    saved = reopened(choose(design, fix["decision"], fix["choice"]))
    advice, stored = assess(saved).advice, write(saved)
    rationale = in_one(advice, "en")
    texts = [rationale, hearing_sheet("en", saved)]
    texts += dot_texts_by_drawing_name(advice, "en").values()
    assert japanese_names("\n".join(texts)) == []
    assert "| Depends on | Application server | Web server 2 |" in rationale
    assert write(saved) == stored

    # Release 2.0.0 wrote the stored name into the words of both languages.
    def worded(text: str) -> LogEntry:
        entry = next(each for each in saved.own_words.log if each.outcome)
        words = with_each_text_changed(entry.words["en"], lambda _: text)
        return replace(entry, words={"en": words})

    both = worded("業務サーバー, Application server")
    assert log_with_new_names([both], {saved.workloads[0].name: "ERP"}, ()) == (worded("ERP, ERP"),)


@pytest.mark.slow
def test_no_english_screen_has_the_name_of_a_role_in_japanese():
    design = parse(BEGUN_IN_JAPANESE).design
    at = opened("en", design, "machines", unfold=True, details=True)
    assert "Web server 2" in [field.value for field in at.text_input]
    assert phrase("screens.role.other", "en") in [field.value for field in at.text_input]
    found = []
    for screen in (screen for screens in TABS.values() for screen in screens):
        show_tab(at, screen)
        found += japanese_names("\n".join(texts_on(at)))
        at.session_state["all-answers-open"] = False
    assert list(dict.fromkeys(found)) == []
    assert write(design_of(at)) == write(design)
