"""The four steps and the result screen, without a browser."""

import pytest

from facts.design import Design
from facts.design_file import parse, write
from facts.host_catalogue import BUILT_IN
from knowledge.text.catalogue import LANGUAGES
from screens.session.design_edits import Place, with_site_or_workload_renamed
from screens.session.open_tab import TAB_OF
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    example,
    key,
    markdown,
    opened,
    options_in,
    plain,
    row_lines,
    show_tab,
    text_in,
)

LISTED = parse("""\
schema: 1
sites:
- {name: A, host_release: 2025, host_count: 3, host_memory: 100, shared_storage: {iscsi: yes}}
workloads:
- name: DB1 + DB2
  site: A
  product: sql-server
  machines: |
    name,processors,memory_gb,disk_gb
    DB1,2,40,100
    DB2,2,40,100
- {name: ERP, site: A, product: other, memory: 20, depends_on: DB1 + DB2, tolerated: {outage: 2 h}}
""").design


def press(at, *keys):
    for name in keys:
        at.button(key=name).click().run()
        assert not at.exception
    return at


def at_needs():
    return press(opened("en", LISTED, "locations", answers=False), "step-next")


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_looking_at_every_screen_and_row_changes_nothing(language):
    design = example("fci-on-vhd-set-2019")
    at = opened(language, design, "overview", unfold=True)
    for row in row_lines(at):
        options_in(at, row)
    for screen in TAB_OF:
        show_tab(at, screen)
    assert design_of(at) == design


def test_machines_start_in_the_middle_tier_unless_they_state_needs():
    design = design_of(press(at_needs(), "tier-confirm-1"))
    assert design.workload("DB1 + DB2").answers["tier"] == "Standard"
    assert design.workload("ERP") == LISTED.workload("ERP")


def click_needs(at):
    at.button_group(key="screens-questions-en").set_value("needs").run()
    assert not at.exception
    return at


@pytest.mark.slow
def test_tiers_come_with_a_second_location_and_not_with_opening_their_step():
    at = click_needs(opened("en", LISTED, "locations", answers=False))
    assert design_of(at) == LISTED
    assert design_of(at_needs()) == LISTED
    clicked, walked = (
        press(opened("en", LISTED, "locations", answers=False), "add-distant-site") for _ in "ab"
    )
    assert design_of(click_needs(clicked)) == design_of(press(walked, "step-next"))
    assert design_of(clicked).workload("DB1 + DB2").answers["tier"] == "Standard"
    assert markdown(clicked).count("These targets apply to no VM.") == 2


def test_a_single_machine_moves_and_is_still_depended_on():
    at = at_needs()
    at.multiselect(key="tier-machines").set_value(["DB1"]).run()
    press(at, "tier-move-0")
    answer(at, key("en", "tolerated.outage", "tier", "0"), "30 s")
    design = design_of(at)
    outages = {workload.name: workload.answers["tolerated.outage"] for workload in design.workloads}
    assert outages == {"DB1": 30, "DB2": 14400, "ERP": 7200}
    assert set(design.workload("ERP").answers["depends_on"].split(", ")) == {"DB1", "DB2"}
    assert parse(write(design)).design == design


def search_machines(text):
    design = parse("""\
schema: 1
sites: [{name: A, host_release: 2025}, {name: B, role: dr, host_release: 2025}]
workloads:
- {name: Microsoft SQL Server 2019 Standard (Windows Server 2019), site: A, product: sql-server}
- name: TEST01 (+2)
  site: A
  product: other
  machines: |
    name,processors,memory_gb,disk_gb
    TEST01,2,4,100
    ｔｅｓｔ02,2,4,100
    PROD01,2,4,100
- name: 電子カルテ
  site: A
  product: other
  machines: |
    name,processors,memory_gb,disk_gb
    EMR01,2,4,100
""").design
    at = press(opened("en", design, "locations", answers=False), "step-next")
    return at.text_input(key="tier-search").set_value(text).run()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "expected"),
    [("ＴＥＳＴ", "2. TEST01, ｔｅｓｔ02"), ("ｶﾙﾃ", "1. EMR01"), ("emr", "1. EMR01")],
)
def test_the_search_is_literal_and_says_what_will_move(text, expected):
    shown = plain(markdown(search_machines(text))).replace("**", "")
    assert f"VMs to move: {expected}" in shown


@pytest.mark.slow
def test_lost_protection_is_said_before_and_after_a_move():
    at = search_machines("test")
    assert "In Low priority, 2 of them would lose disaster protection" in plain(markdown(at))
    warning = plain(press(at, "tier-move-2").warning[0].value)
    assert "loss of a building or site (2)" in warning
    assert "when a host fails (2)" in warning
    assert "PROD01" not in warning


@pytest.mark.slow
@pytest.mark.parametrize(
    ("field", "entry"), [("name", "standard"), ("name", ""), ("tolerated.loss", "soon")]
)
def test_a_bad_entry_leaves_the_tier_as_it_was(field, entry):
    at = at_needs()
    before = design_of(at)
    answer(at, key("en", field, "tier", "0"), entry)
    assert at.error
    assert asking(at, key("en", field, "tier", "0")).value == entry
    assert design_of(at) == before


@pytest.mark.slow
def test_a_site_added_later_inherits_the_release_and_is_used():
    design = design_of(press(at_needs(), "step-back", "add-distant-site"))
    assert design.sites[1].answers == {"role": "dr", "host_release": "2025"}
    assert design.workloads[0].answers["survive.site"] == "yes"


@pytest.mark.slow
def test_the_fourth_step_opens_on_the_main_site():
    at = press(at_needs(), "step-back", "add-branch", "step-next", "step-next")
    assert at.selectbox(key="focusmain\nsite\nen").value == Place("site", ("A",))


def test_follow_up_questions_are_three_and_stay_when_answered():
    at = opened("en", LISTED, "follow-up", answers=False)

    def fields():
        widgets = (*at.text_input, *at.selectbox, *at.button_group)
        return [widget.key for widget in widgets if "\nmain\n" in widget.key]

    before = fields()
    assert len(before) == 3
    answer(at, key("en", "processors", "workload", "ERP", "main"), "2")
    assert fields() == before


@pytest.mark.slow
def test_an_answer_beside_the_overview_changes_its_rows_and_is_put_in_words():
    at = opened("en", LISTED, "overview")
    answer(at, key("en", "host_count", "site", "A"), "5")
    assert "5 servers" in text_in(at, "order-and-risks")
    at.session_state["changes"] = True
    assert "hosts at A 3 → 5" in plain(markdown(at.run()))
    # 100 GB on the four hosts of 100 GB that a failure leaves
    assert "Memory 25 %" in text_in(at, "recommendation")


@pytest.mark.slow
def test_the_search_finds_a_question_in_a_closed_part():
    at = opened("ja", LISTED, "machines")
    answer(at, "question-search", "ｒｐｏ")
    answer(at, key("ja", "tolerated.loss", "workload", "DB1 + DB2"), "30 s")
    assert design_of(at).workloads[0].answers["tolerated.loss"] == 30
    with pytest.raises(KeyError):
        asking(at, key("ja", "host_count", "site", "A"))


@pytest.mark.slow
def test_azure_takes_the_place_of_a_second_site():
    at = press(at_needs(), "step-back")
    at.checkbox(key="site\nA\nmain\noffsite.azure\nticked").check().run()
    answer(at, key("en", "offsite.azure_mbps", "site", "A", "main"), "500")
    show_tab(at, "overview")
    assert "Azure" in text_in(at, "order-and-risks")
    assert "Azure" in at.session_state["picture-last"].minified_svg_text


@pytest.mark.slow
def test_names_stay_text_in_rows_bars_and_drawing():
    name = "<i>&[x](y)"
    design = with_site_or_workload_renamed(
        design_of(press(at_needs(), "step-back", "add-distant-site")), Place("site", ("A",)), name
    )
    at = opened("en", design, "overview", answers=False)
    assert name in text_in(at, "recommendation")
    drawing = at.session_state["picture-last"].minified_svg_text
    assert "&lt;i&gt;" in drawing
    assert name not in "".join(
        (markdown(at), drawing, *(html.proto.body for html in at.get("html")))
    )


def test_a_host_catalogue_is_checked_kept_and_taken_back():
    at = opened("en", LISTED, "fixed", answers=False, details=True)
    field = "host-models-file"
    at.file_uploader(key=field).set_value(("a.yaml", b"- {name: R1}", "text/plain")).run()
    assert at.error
    assert design_of(at) == LISTED
    at.file_uploader(key=field).set_value(("b.yaml", BUILT_IN.read_bytes(), "text/plain")).run()
    assert "cores_per_socket" in design_of(at).answers["host_catalogue"]
    assert design_of(press(at, "host-models-reset")) == LISTED


@pytest.mark.slow
@pytest.mark.parametrize("design", [None, Design(), Design(sites=LISTED.sites)])
def test_every_screen_opens_without_machines(design):
    at = opened("en", design, "machines", answers=False)
    for screen in (*TAB_OF, "machines"):
        show_tab(at, screen)
    assert [
        workload.name for workload in design_of(press(at, "add-role-sql-server")).workloads
    ] == ["SQL Server"]


@pytest.mark.slow
def test_storage_that_its_details_imply_is_shown_and_can_be_left_open_again():
    design = parse(
        "schema: 1\nsites: [{name: A, host_release: 2025, s2d: {drives: 6}}]\n"
        "workloads: [{name: APP, site: A, product: other}]"
    ).design
    at = opened("en", design, "fixed", answers=False)

    def storage():
        return next(box for box in at.selectbox if "\nstorage\n" in (box.key or ""))

    assert storage().value == "s2d"
    storage().set_value("propose").run()
    assert storage().value == "propose"
    assert design_of(at).sites[0].answers["s2d.drives"] == 6


@pytest.mark.slow
def test_the_fourth_step_asks_for_the_installed_memory_and_refuses_a_contradiction():
    installed, for_machines = (
        key("en", question, "site", "A", "main")
        for question in ("host_installed_memory", "host_memory")
    )
    at = opened("en", LISTED, "fixed", answers=False)
    answer(at, installed, "96")  # leaves 82 GB, and the design states 100
    assert design_of(at) == LISTED
    assert "installed memory leaves at most 82 GB" in plain(at.error[0].value)
    at.text_input(key=for_machines).set_value("").run()
    answer(at, installed, "128")
    assert design_of(at).site("A").answers["host_installed_memory"] == 128
    assert for_machines not in [field.key for field in at.text_input]
