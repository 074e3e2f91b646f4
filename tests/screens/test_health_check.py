"""A health check has its own way in, and step 4 asks an existing site for facts."""

import pytest

from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session import draft_format
from screens.session.design_edits import blank_design, is_blank_design
from screens.session.existing_sites import with_all_sites_marked
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    intact_draft,
    key,
    markdown,
    opened,
    plain,
    show_tab,
    uploaded,
)

DESIGN = """
schema: 1
sites:
- {name: Main, standing: yes, host_release: 2022, host_count: 3, %s}
workloads:
- {name: App, site: Main, product: other, guest_system: 2022, memory: 8, disk_gb: 100}
"""
ISCSI = "shared_storage: {iscsi: yes}"
PATHS = "networks.iscsi-host.redundancy"
STORAGE = key("en", "storage", "site", "Main")
EXISTS = "site\nMain\nmain\nstanding\nticked"
LIST = b"Name,CPUs,Memory (GB),Disk (GB),Site\napp01,2,8,100,North\napp02,2,8,100,South\n"


def step_four(answers=ISCSI, language="en"):
    return opened(language, parse(DESIGN % answers).design, "fixed", answers=False)


def field(question, language="en"):
    return key(language, question, "site", "Main", "main")


def site_answers(at):
    return design_of(at).sites[0].answers


@pytest.mark.parametrize("language", LANGUAGES)
def test_each_way_in_decides_whether_the_site_exists(language):
    at = opened(language, tab="overview", answers=False)
    at.button(key="start-check").click().run()
    assert phrase("screens.step.machines.existing", language) in markdown(at)
    assert site_answers(at)["standing"] == "yes"
    assert at.button(key="step-next").disabled, "there is no VM yet"
    show_tab(at, "overview")  # the browser's Back button
    at.button(key="start-steps").click().run()
    assert design_of(at) == blank_design(language)


def test_a_health_check_without_vms_is_kept_as_a_draft():
    design = with_all_sites_marked(blank_design("en"), is_existing=True)
    restored = intact_draft(draft_format.design_as_draft_text(design))
    assert restored == design
    assert is_blank_design(restored)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("button", "ticked", "standing"),
    [("start-check", None, "yes"), ("start-steps", True, "yes"), ("start-check", False, None)],
)
def test_an_import_marks_its_sites(button, ticked, standing):
    at = opened("en", tab="overview", answers=False)
    at.button(key=button).click().run()
    uploaded(at, LIST, "list.csv")
    if ticked is not None:
        at.checkbox(key="inventory-health-check").set_value(ticked).run()
    at.button(key="inventory-take").click().run()
    assert [site.answers.get("standing") for site in design_of(at).sites] == [standing] * 2


@pytest.mark.slow
def test_marking_a_site_makes_its_storage_unknown_and_can_be_taken_back():
    new = parse((DESIGN % "host_cores: 16").replace("standing: yes, ", "")).design
    at = opened("en", new, "fixed", answers=False)
    assert at.main.checkbox[0].key == EXISTS
    at.checkbox(key=EXISTS).check().run()
    assert asking(at, STORAGE).value == "unknown"
    assert site_answers(at)["shared_storage.iscsi"] == "unknown"
    assert asking(at, field("volume_gb")) is not None
    assert not [box for box in at.text_input if "s2d" in box.key]
    at.checkbox(key=EXISTS).uncheck().run()
    assert design_of(at) == new


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "value"),
    [
        (PATHS, "single-nic"),
        ("switches", 1),
        ("wishes.witness", "nothing"),
        ("machine_backup", "none"),
    ],
)
def test_a_fault_is_entered_and_not_known_removes_it(question, value):
    at = step_four()
    before = design_of(at)
    assert asking(at, field(question)).value == ""
    answer(at, field(question), value)
    assert site_answers(at) == {**before.sites[0].answers, question: value}
    answer(at, field(question), "")
    assert design_of(at) == before


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_no_fact_shows_a_proposal(language):
    design = (DESIGN % ISCSI).replace("host_release: 2022, host_count: 3", "host_release: unknown")
    at = opened(language, parse(design).design, "fixed", answers=False)
    for question in ("host_count", "host_release", "host_cores", "host_installed_memory"):
        shown = asking(at, field(question, language))
        assert not shown.value
        assert shown.placeholder == phrase("screens.existing.not-known", language)


@pytest.mark.slow
def test_hosts_that_are_to_be_replaced_show_their_proposal():
    at = step_four(ISCSI + ", existing: {servers: no}")
    assert asking(at, field("host_cores")).placeholder != "Not known"


@pytest.mark.slow
def test_a_cloud_witness_in_use_is_not_refused_for_lack_of_azure():
    at = step_four()
    answer(at, field("wishes.witness"), "cloud")
    assert at.session_state["advice"].decision("witness", "Main").chosen == "cloud"


@pytest.mark.slow
def test_iscsi_paths_go_with_the_iscsi_storage_and_a_rare_answer_is_shown():
    at = step_four(ISCSI + ", networks: {iscsi-host: {redundancy: lbfo-team}}")
    assert asking(at, field(PATHS)).value == "lbfo-team"
    answer(at, STORAGE, "fc-san")
    assert PATHS not in site_answers(at)
    assert not [buttons for buttons in at.radio if PATHS in buttons.key]


@pytest.mark.slow
def test_all_answers_does_not_call_an_existing_witness_a_preference():
    text = (DESIGN % (ISCSI + ", wishes: {witness: nothing}")).replace("count: 3", "count: 2")
    at = opened("en", parse(text).design, "machines", parts=["site\nMain\nwitness"])
    assert "refer" not in asking(at, key("en", "wishes.witness", "site", "Main")).label
    assert "We recommend “disk witness” instead." in plain(markdown(at))
