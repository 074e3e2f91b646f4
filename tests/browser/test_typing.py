"""What is typed without Enter reaches the design file, however the user leaves the field."""

from __future__ import annotations

import re
from collections.abc import Callable
from itertools import count, cycle
from pathlib import Path
from typing import NamedTuple

from playwright.sync_api import expect

from facts.answer_text import unit_name
from facts.design import Design
from facts.design_file import parse
from facts.question_bank import ENTITIES, questions
from screens.questionnaire.typed_answers import KINDS
from screens.session.open_tab import GRID, STEPS, TAB_OF
from screens.streamlit_support.page_script import css_class_of_widget
from screens.workloads.cells import COLUMNS
from tests.support.browser.draft_of import file_of
from tests.support.browser.driver import (
    OWN_NAMES,
    design_of,
    settle,
    sidebar,
    tab,
    unfold,
    upload,
    widget,
)
from tests.support.browser.user import User
from tests.support.designs.first_jobs import HEALTH_CHECK, OWNED_SERVERS

FIELDS = ".stTextInput input, .stTextArea textarea, .stNumberInput input"
KEY_CLASSES = """(fields) => fields.map((field) =>
  [...field.closest(".stElementContainer").classList].find((name) => name.startsWith("st-key-")))"""
NOT_IN_THE_DESIGN = ("st-key-question-search", "st-key-tier-search")
FOLDED = {"hand-over": ("cover", "own-words")}
DESIGN = HEALTH_CHECK.replace("survive: {site: no}", "survive: {site: no, corruption: yes}")


class Entry(NamedTuple):
    """A kind of field, what is typed into one, and how to find it in a design."""

    kind: tuple[object, ...]
    text: str
    is_in: Callable[[Design], bool]


def opened(open_page, tmp_path, text, language="en"):
    page, path = open_page("en", answers=False), tmp_path / "design.yaml"
    path.write_text(text, encoding="utf-8")
    upload(page, path)
    if language != "en":
        page.get_by_role("radio", name=OWN_NAMES[language]).click()
        settle(page)
    return User(page, language)


def type_without_enter(field, text):
    field.click()
    field.press("Control+a")
    field.page.keyboard.type(text)


def download(user, name):
    with user.page.expect_download() as waiting:
        widget(user.page, f"download-{name}").get_by_role("button").click()
    return Path(waiting.value.path()).read_text(encoding="utf-8")


def click_tab(user, name):
    user.page.get_by_role("tab", name=user.text(f"tabs.{name}"), exact=True).click()


WAYS = {
    "Next": lambda user: widget(user.page, "step-next").get_by_role("button").click(),
    "Tab": lambda user: user.page.keyboard.press("Tab"),
    "another tab": lambda user: click_tab(user, "order"),
    "a click elsewhere": lambda user: widget(user.page, "header").locator("h1").click(),
    "the browser's Back": lambda user: user.page.go_back(),
    "Enter": lambda user: user.page.keyboard.press("Control+Enter"),
}


def sample_answer(question, number):
    """Return a text that the question takes, and the value that it means."""
    if question.kind == "duration":
        return (
            (f"{number} days", number * 86400) if question.unit else (f"{number}h", number * 3600)
        )
    if question.kind == "count":
        value = min(question.least + (199 if question.unit else 2), question.most)
        return f"{value} {unit_name(question)}".strip(), value
    return ("2027/3/1", "2027-03-01") if question.kind == "date" else (f"Text {number}",) * 2


def entries_by_key_class(design, number):
    """Return an entry for every field that the question bank and the design could bring up."""
    owners = [("design", ("design",), lambda design: design)]
    for group, entity in (("sites", "site"), ("workloads", "workload"), ("tiers", "workload")):
        for index, owner in enumerate(getattr(design, group)):
            place = ("tier", str(index)) if group == "tiers" else (entity, owner.name)
            owners.append((entity, place, lambda d, g=group, i=index: getattr(d, g)[i]))
    entries, name = {}, f"Name {number}"
    for entity, place, owner_in in owners:
        renamed = Entry((place[0], "name"), name, lambda d, of=owner_in: of(d).name == name)
        for key in (("name",), ("namemain",), ("name", "en")):
            entries[css_class_of_widget("\n".join((*place, *key)))] = renamed
        for question in (one for one in questions(entity) if one.kind in KINDS):
            text, value = sample_answer(question, number)
            entry = Entry(
                (question.kind, bool(question.unit)),
                text,
                lambda d, of=owner_in, q=question, v=value: (
                    of(d).stated.get(q.id) == v if of(d) is not d else d.answers.get(q.id) == v
                ),
            )
            # these texts have a syntax of their own, or move the workload
            is_plain = question.kind != "text" or (question.default == "" and entity == "design")
            for scope in ((), ("main",)):
                key = "\n".join((*place, *scope, question.id, "en"))
                is_wanted = is_plain and question.id != "host_catalogue"
                entries[css_class_of_widget(key)] = entry if is_wanted else None
    return entries


def entry_for(key_class, known, number):
    """Return what to type into a field; a field that is unknown here fails the test."""
    if key_class.startswith("st-key-own-"):
        text = f"Remark {number}"
        return Entry(
            (key_class.split("-")[3],), text, lambda design: text in repr(design.own_words)
        )
    return None if key_class in NOT_IN_THE_DESIGN else known[key_class]


def open_screen(user, screen):
    if screen == "all answers":
        search = sidebar(user.page).locator(".st-key-question-search input")
        if not search.input_value():
            tab(user.page, "locations", "en")
            user.type(search, "e")  # every question has it
        return
    if not re.search(f"screen={screen}(&|$)", user.page.url):
        tab(user.page, screen, "en")
    rows = count(1)
    while screen == "overview" and not user.page.locator("[class*=st-key-own-remark]").count():
        user.open_row(next(rows))
    for part in FOLDED.get(screen, ()):
        if not widget(user.page, part).locator("details[open]").count():
            unfold(user.page, part)


def test_every_kind_of_field_keeps_its_text_however_it_is_left(open_page, tmp_path):
    user = opened(open_page, tmp_path, DESIGN)
    page, numbers, ways = user.page, count(11), cycle(WAYS)
    typed, used_ways, kinds = {}, set(), set()
    for screen in (*(name for name in TAB_OF if name != GRID), "all answers"):
        done = set() if screen in ("hand-over", "all answers") else kinds
        while True:
            open_screen(user, screen)
            area = sidebar(page) if screen == "all answers" else page.get_by_test_id("stMain")
            number = next(numbers)
            known = entries_by_key_class(parse(DESIGN).design, number)
            shown = area.locator(FIELDS).locator("visible=true")
            waiting = [
                (position, key_class, entry)
                for position, key_class in enumerate(shown.evaluate_all(KEY_CLASSES))
                if (entry := entry_for(key_class, known, number))
                and entry.kind not in done
                and not (screen == "all answers" and entry.kind[1] == "name")
            ]
            if not waiting:
                break
            position, key_class, entry = waiting[-1]
            type_without_enter(shown.nth(position), entry.text)
            if screen == "hand-over":
                way, text = "a download", download(user, "design")
            elif screen == "overview":
                assert entry.text in download(user, "rationale")
                way, text = "a download", file_of(page)
            else:
                is_step = screen in STEPS
                way = next(name for name in ways if is_step or name != "Next")
                WAYS[way](user)
                settle(page)
                text = file_of(page)
            expect(widget(page, "discard-entries")).to_have_count(0)
            assert entry.is_in(parse(text.encode()).design), f"{key_class} was left by {way}"
            done.add(entry.kind)
            used_ways.add(way)
            typed[re.sub("-main", "", key_class)] = entry
        kinds |= done
    in_bank = {(q.kind, bool(q.unit)) for e in ENTITIES for q in questions(e) if q.kind in KINDS}
    assert kinds >= in_bank | {("remark",), ("background",), ("tier", "name"), ("site", "name")}
    assert used_ways == {*WAYS, "a download"}
    saved = design_of(page, "en")
    assert [key for key, entry in typed.items() if not entry.is_in(saved)] == []


def test_a_hurried_user_is_stopped_by_a_bad_entry_and_loses_no_good_one(open_page):
    user = User(open_page("ja", answers=False), "ja")
    page = user.page
    user.press("start-steps")
    user.press("add-role-sql-server")
    type_without_enter(widget(page, "workload\nSQL Server\nnamemain").locator("input"), "ERP")
    user.field("workload", "SQL Server", "main", "memory").click()
    page.keyboard.press("Control+a")
    page.keyboard.type("128 GB", delay=150)
    settle(page)
    vms = user.field("workload", "SQL Server", "main", "instances")
    for text, way in (("80", "Next"), ("2.5", "another tab"), ("1,5", "the browser's Back")):
        type_without_enter(vms, text)
        WAYS[way](user)
        settle(page)
        expect(vms).to_have_value(text)
        message = page.get_by_test_id("stAlert")
        expect(message).to_contain_text(f"{user.text('column.instances')}: ERP")
        expect(message).to_contain_text(f"「{text}」は使用できません。1 - 64 の範囲の整数を")
        if way == "Next":
            assert message.bounding_box()["width"] > 600
    type_without_enter(vms, "2")
    user.next("locations")
    user.next("needs")
    outage, loss = (user.field("tier", "1", f"tolerated.{part}") for part in ("outage", "loss"))
    type_without_enter(outage, "2")
    user.press("tier-confirm-1")
    expect(widget(page, "tier-confirm-1")).to_be_visible()
    user.choose_usual(loss, loss.get_attribute("placeholder"))
    expect(outage).to_have_value("2")
    outage.click()
    page.keyboard.type("2分")
    user.next("fixed")
    (erp,) = design_of(page, "ja").workloads
    answers = [erp.stated.get(key) for key in ("memory", "instances", "tolerated.outage")]
    assert (erp.name, answers) == ("ERP", [128, 2, 120])
    assert "tolerated.loss" in erp.stated


def test_figures_and_cells_that_the_design_lacks_hold_the_user_back(open_page, tmp_path):
    user = opened(open_page, tmp_path, OWNED_SERVERS)
    page, downloads = user.page, []
    page.on("download", lambda file: downloads.append(file.suggested_filename))
    type_without_enter(user.open_row("servers at Yard").locator(FIELDS).first, "3")
    user.press("download-rationale")
    expect(widget(page, "entries-unsaved")).to_contain_text("“3”")
    type_without_enter(widget(page, "row-fields").locator(FIELDS).nth(1), "16")
    user.press("save-figures")
    assert not downloads
    tab(page, GRID, "en")
    for text, way, shown in (("80", "the browser's Back", "machines"), ("5", "Next", "locations")):
        page.locator(".dvn-scroller").click(position={"x": 60, "y": 52})
        page.keyboard.press("Home", delay=100)
        for _ in range(COLUMNS.index("instances")):
            page.keyboard.press("ArrowRight", delay=100)
        page.keyboard.press("Enter")
        page.locator(".gdg-input").fill(text)
        WAYS[way](user)
        settle(page)
        expect(widget(page, f"step-body-{shown}")).to_be_visible()
        expect(widget(page, "entries-refused")).to_have_count(int(shown == "machines"))
    design = design_of(page, "en")
    assert [design.sites[0].answers[key] for key in ("host_count", "host_cores")] == [3, 16]
    assert design.workloads[0].answers["instances"] == 5
