"""No edit rebuilds a field, and no field passes from one site, VM or tier to another."""

import random
from dataclasses import replace

import pytest
import streamlit as st

from facts.design_file import parse
from knowledge.tables.typical_sizes import (
    COMMON,
    QUESTIONS,
    TYPICAL,
    size_questions_still_at_preset,
)
from screens.session import role_edits, selection, state
from screens.session.design_edits import (
    Place,
    blank_design,
    places_of_kind,
    with_answers_at_place,
    with_copies_of_workload,
    with_site_or_workload_renamed,
    without_site_or_workload,
)
from tests.support.designs.first_jobs import HEALTH_CHECK
from tests.support.screens.field_identities import field_identities
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    key,
    markdown,
    opened,
    options_in,
    row_with,
)

TWO_SITES = parse(b"""
schema: 2
sites:
- {name: Main, host_release: "2025"}
- {name: Far, role: dr, host_release: "2025"}
workloads:
- {name: WEB, site: Main, product: web-server, processors: 2, memory: 8, disk_gb: 100}
- {name: DB, site: Main, product: sql-server, processors: 2, memory: 8, disk_gb: 100}
""").design


def cell(question, first_name):
    return key("en", question, "workload", first_name, "main")


def with_roles(*products):
    design = blank_design("en")
    for product in products:
        design = role_edits.with_new_workload_for_product(design, product, "en")
    return design


def assert_no_field_is_rebuilt(at, field, text):
    before = field_identities(at)
    answer(at, field, text)
    after = field_identities(at)
    assert [name for name in before if after.get(name) != before[name]] == [], (field, text)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("screen", "entries"),
    [
        (
            "machines",
            [
                ("workload\nWEB\nnamemain", "Shop"),
                (cell("instances", "WEB"), "2"),  # brings up a question below its row
                ("site\nMain\nname", "Tokyo"),
            ],
        ),
        ("locations", [("site\nMain\nnamemain", "Far"), ("site\nMain\nnamemain", "Tokyo")]),
        ("needs", [("tier\n0\nname\nen", "Standard"), ("tier\n0\nname\nen", "Gold")]),
        ("fixed", [(key("en", "s2d.drives", "site", "Main", "main"), "3")]),
    ],
)
def test_an_entry_rebuilds_no_field(screen, entries):
    parts = ["link\nMain\nFar\nlink"]
    at = opened("en", TWO_SITES, screen, answers=screen == "machines", parts=parts)
    for field, text in entries:
        assert_no_field_is_rebuilt(at, field, text)


@pytest.mark.slow
def test_a_new_role_with_its_name_rebuilds_no_field():
    at = opened("en", with_roles("file-server"), "machines", answers=False)
    assert_no_field_is_rebuilt(at, cell("product", "File server"), "web-server")
    assert asking(at, "workload\nFile server\nnamemain").value == "Web server"


@pytest.mark.slow
def test_a_row_that_was_searched_for_stays_when_it_is_renamed():
    at = opened("en", with_roles("file-server", *["other"] * 8), "machines", answers=False)
    answer(at, "machines-search", "file")
    assert_no_field_is_rebuilt(at, "workload\nFile server\nnamemain", "FS1")


@pytest.mark.slow
def test_a_renaming_leaves_the_open_row_of_the_overview_and_its_remark():
    at = opened("en", parse(HEALTH_CHECK).design, "overview")
    options_in(at, row_with(at, "memory"))
    assert any(name.startswith("own-remark") for name in field_identities(at))
    assert_no_field_is_rebuilt(at, "site\nMill\nname", "Works")


@pytest.mark.parametrize("seed", range(5))
def test_a_key_belongs_to_one_vm_through_any_edits(seed, monkeypatch):
    """Each VM is told by its disk size, which no other VM of the session has."""
    monkeypatch.setattr(st, "session_state", {"design": TWO_SITES, "lang": "en"})
    chance, sizes, pairs, held = random.Random(seed), iter(range(1000, 9000)), set(), {}

    def marked(design, known=()):
        for place in places_of_kind(design, "workload"):
            if place not in known:
                design = with_answers_at_place(design, place, {"disk_gb": next(sizes)})
        return design

    state.switch_to_design(marked(TWO_SITES))
    for _ in range(40):
        design = state.design()
        places = places_of_kind(design, "workload")
        one, free = chance.choice(places), {"WEB", "DB", "A", "B"} - {p.names[0] for p in places}
        action = chance.choice(
            ["rename", "rename", "remove", "copy", "turn", "undo", "redo", "open"]
        )
        if action == "rename" and free:
            name = chance.choice(sorted(free))
            state.commit_edited_design(with_site_or_workload_renamed(design, one, name))
        elif action == "remove" and len(places) > 1:
            state.commit_edited_design(without_site_or_workload(design, one))
        elif action == "copy":
            state.commit_edited_design(
                marked(with_copies_of_workload(design, *one.names, 1), places)
            )
        elif action == "turn":
            state.commit_edited_design(replace(design, workloads=design.workloads[::-1]))
        elif action == "open":
            state.switch_to_design(marked(TWO_SITES))
        elif action == "redo":
            state.redo()
        elif action == "undo" and len(st.session_state["undo"]) > 1:
            state.undo()
        present = {each.answers["disk_gb"]: each.name for each in state.design().workloads}
        for size, name in present.items():
            held.setdefault(size, selection.identified(Place("workload", (name,))))
            pairs.add((size, selection.widget_key(Place("workload", (name,)))))
        for size, place in held.items():
            found = selection.resolve(state.design(), place)
            assert (found and found.names[0]) == present.get(size)
    assert len(pairs) == len(dict(pairs)) == len({name for _, name in pairs})


@pytest.mark.slow
def test_entries_and_clicks_that_arrive_together_reach_their_own_vm():
    at = opened("en", with_roles("file-server"), "machines", answers=False)
    asking(at, "workload\nFile server\nnamemain").set_value("FS1")
    asking(at, cell("memory", "File server")).set_value("24")
    at.button(key="workload\nFile server\nconfirm-sizes").click()
    at.button(key="add-role-file-server").click().run()
    first, second = design_of(at).workloads
    assert (first.name, first.answers["memory"]) == ("FS1", 24)
    assert size_questions_still_at_preset(first) == ()
    assert size_questions_still_at_preset(second) == QUESTIONS


@pytest.mark.slow
def test_a_tier_keeps_its_fields_when_one_before_it_is_removed():
    at = opened("en", with_roles("file-server"), "needs", answers=False)
    at.button(key="tier-add").click().run()
    last = design_of(at).tiers[3].name
    asking(at, key("en", "tolerated.outage", "tier", "3")).set_value("7 h")
    at.button(key="tier-remove-0").click().run()
    assert not at.exception
    assert design_of(at).tier(last).answers["tolerated.outage"] == 7 * 3600
    assert asking(at, "tier\n3\nname\nen").value == last


@pytest.mark.parametrize("old", COMMON)
def test_a_new_role_keeps_typed_and_confirmed_sizes(old):
    start = with_roles(old)
    place = places_of_kind(start, "workload")[0]
    confirmed = dict(zip(QUESTIONS, TYPICAL[old], strict=True))
    # A typed size may be the typical one of a role on the way.
    typed = [{"disk_gb": size} for size in sorted({777, *(TYPICAL[x][2] for x in COMMON)})]
    for stated in (confirmed, {"memory": 48}, *typed):
        design, name = with_answers_at_place(start, place, stated), place.names[0]
        for product in (*COMMON, old):
            design, name = role_edits.with_workload_product_changed(design, name, product, "en")
            assert stated.items() <= design.workload(name).answers.items(), (stated, product)
            assert stated.keys().isdisjoint(size_questions_still_at_preset(design.workload(name)))


@pytest.mark.slow
def test_adding_a_vm_takes_no_row_away():
    def names():
        return [field.value for field in at.text_input if field.key.endswith("namemain")]

    at = opened("en", with_roles(*["other"] * 8), "machines", answers=False)
    before = len(names())
    at.button(key="add-role-file-server").click().run()
    assert (before, len(names())) == (8, 9)
    at = opened("en", with_roles(*["other"] * 17), "machines", answers=False)
    first_page = names()
    at.button(key="add-role-file-server").click().run()
    assert names() == [*first_page, "File server"]
    answer(at, "machines-page", "2")
    assert [*first_page, *names()] == [workload.name for workload in design_of(at).workloads]


@pytest.mark.slow
def test_a_refused_entry_holds_nobody_back_while_its_field_is_hidden():
    at = opened("en", with_roles("file-server"), "needs", answers=False)
    box, field = (key("en", name, "tier", "1") for name in ("survive.site", "disaster.outage"))
    at.checkbox(key=box).check().run()
    answer(at, field, "soon")
    at.checkbox(key=box).uncheck().run()
    assert "keeps the previous value" in markdown(at)
    at.checkbox(key=box).check().run()
    assert asking(at, field).value == "soon"
    assert at.button(key="step-next").click().run().container(key="step-body-needs")
    at.checkbox(key=box).uncheck().run()
    assert at.button(key="step-next").click().run().container(key="step-body-fixed")
    assert "soon" not in markdown(at)
