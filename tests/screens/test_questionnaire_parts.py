"""The parts of the questionnaire: what stands in them, how it is marked, that they stay open."""

from __future__ import annotations

from dataclasses import replace

import pytest
from streamlit.testing.v1.element_tree import Block, ButtonGroup, Markdown, Selectbox, TextInput

from facts.answers import NOT_ASKED, resolve
from facts.design import Design
from facts.question_bank import UNKNOWN, by_id
from knowledge.decisions import NETWORKS
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.questions import why_question_is_asked
from screens.questionnaire.sections import GROUPS, SEARCH
from screens.session.design_edits import Place
from tests.support.screens.screen_driver import (
    answer,
    asking,
    design_of,
    example,
    key,
    look_at,
    markdown,
    opened,
    plain,
)
from tests.support.screens.shown_page import shown_page
from tests.support.screens.widget_keys import key_of_place

SITE, SQL, PRINT = (
    Place("site", ("Main",)),
    Place("workload", ("SQL",)),
    Place("workload", ("PRINT",)),
)


def shown_in(expander: Block) -> list[str]:
    """Headings and ids of the questions in a part of the questionnaire, from the top."""
    return [
        str(element.value).strip("*")
        if isinstance(element, Markdown)
        else str(element.key).split("\n")[-2]
        for element in expander
        if isinstance(element, (Markdown, Selectbox, ButtonGroup, TextInput))
    ]


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_networks_of_a_site_are_asked_apart(language: str) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), unfold=True)
    begin = {"en": "Existing or planned networks", "ja": "既存または計画中のネットワーク"}
    networks = next(
        expander for expander in at.expander if expander.label.startswith(begin[language])
    )
    keys = shown_in(networks)
    asked = (
        "guests_use_iscsi",
        "adapters",
        "adapters_speed",
        "wishes.network_pattern",
        "live_migration.rdma",
    )
    assert keys[1:7] == [*asked, "backup_over_management"]
    assert [key for key in keys if key.endswith(".plan")] == [
        f"networks.{kind}.plan" for kind in NETWORKS
    ]
    assert not [key for key in keys if key.endswith((".redundancy", ".role", ".metric"))]
    names = {plain(element.label) for element in networks.selectbox}
    for kind in NETWORKS:
        name = phrase(f"network.{kind}", language)
        assert name[:1].upper() + name[1:] in names


@pytest.mark.release
def test_a_planned_network_asks_for_redundancy_role_and_metric() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), unfold=True)
    plan = key("en", "networks.csv.plan", "site", "Main")
    answer(at, plan, "own-network")
    answer(at, key("en", "networks.csv.redundancy", "site", "Main"), "set")
    answer(at, key("en", "networks.csv.role", "site", "Main"), "1")
    answer(at, key("en", "networks.csv.metric", "site", "Main"), "by-hand")
    site = design_of(at).sites[0].answers
    assert {name: value for name, value in site.items() if name.startswith("networks.")} == {
        "networks.csv.plan": "own-network",
        "networks.csv.redundancy": "set",
        "networks.csv.role": "1",
        "networks.csv.metric": "by-hand",
    }
    answer(at, plan, None)
    assert asking(at, key("en", "networks.csv.role", "site", "Main")), "the details imply the plan"
    answer(at, plan, "nothing")
    with pytest.raises(KeyError):
        asking(at, key("en", "networks.csv.role", "site", "Main"))
    assert design_of(at).sites[0].answers["networks.csv.role"] == "1", "kept for another day"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "layout", "monitoring"),
    [
        (
            "en",
            "Storage and placement of the VMs",
            "Monitoring of the VM",
        ),
        ("ja", "仮想マシンの保存先と配置", "仮想マシンの監視"),
    ],
)
def test_what_belongs_together_stands_under_one_heading(
    language: str, layout: str, monitoring: str
) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), unfold=True)
    parts = {expander.label: shown_in(expander)[1:] for expander in at.sidebar.expander}
    assert parts[layout][:4] == ["vmm", "stop_action", "wishes.placement", "wishes.disk_format"]
    assert parts[monitoring][:3] == ["wishes.monitoring", "monitoring.trust", "monitoring.firewall"]


def unknown_host_failure() -> Design:
    design = example("fci-on-vhd-set-2019")
    first, *others = design.workloads
    changed = replace(first, answers={**first.answers, "survive.host": UNKNOWN})
    return replace(design, workloads=(changed, *others))


@pytest.mark.release
@pytest.mark.parametrize(
    ("language", "assumed", "unknown", "required"),
    [
        ("en", "assumed: no target", "violet-badge[unknown]", "orange-badge[required]"),
        ("ja", "仮定: 目標なし", "violet-badge[不明]", "orange-badge[必須]"),
    ],
)
def test_assumed_unknown_and_missing_carry_a_word_each(
    language: str, assumed: str, unknown: str, required: str
) -> None:
    at = opened(language, unknown_host_failure(), unfold=True)
    host = asking(at, key(language, "survive.host", "workload", "SQL"))
    assert unknown in host.label
    loss = key(language, "tolerated.loss", "workload", "SQL")
    answer(at, loss, None)
    assert asking(at, loss).placeholder == assumed
    assert "badge" not in asking(at, loss).label
    product = key(language, "product", "workload", "SQL")
    assert "badge" not in asking(at, product).label, "given is plain"
    answer(at, product, None)
    assert required in asking(at, product).label
    answer(at, product, UNKNOWN)
    assert unknown in asking(at, product).label


@pytest.mark.slow
def test_no_wish_is_no_assumption() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"), unfold=True)
    wish = asking(at, key("en", "wishes.second_copy", "workload", "SQL"))
    assert wish.placeholder == "No preference"
    plan = asking(at, key("en", "networks.management.plan", "site", "Main"))
    assert plan.placeholder == "Not decided yet"


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_help_explains_and_gives_the_reason(language: str) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), unfold=True)
    checked = 0
    for widget in (*at.selectbox, *at.button_group, *at.text_input):
        *_, question, spoken = ["", "", *str(widget.key).split("\n")]
        entity = str(widget.key).split("\n", 1)[0]
        if spoken != language or entity not in ("design", "site", "workload"):
            continue
        text = plain(widget.help)
        assert by_id(entity)[question].help[language] in text
        assert text.endswith(why_question_is_asked(entity, question, language))
        checked += 1
    assert checked > 60


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "question", "reason"),
    [
        (
            "en",
            "**Persistent reservations of the iSCSI storage**",
            "Because “Shared iSCSI storage” is assumed to be “No”",
        ),
        (
            "ja",
            "**iSCSI ストレージの永続的な予約**",
            "「共有 iSCSI ストレージ」が「いいえ (仮定)」のため",
        ),
    ],
)
def test_what_is_not_asked_stands_at_the_end_with_its_reason(
    language: str, question: str, reason: str
) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"))
    assert question not in plain(markdown(at)), "closed, it is not worked out"
    at.session_state[f"{key_of_place(SITE)}\nnot-asked"] = True
    at.run()
    [entry] = [element for element in plain(markdown(at)).split("\n- ") if question in element]
    assert reason in entry


@pytest.mark.slow
def test_what_is_not_asked_is_counted_and_stays_open_when_the_count_changes() -> None:
    design = example("fci-on-vhd-set-2019")
    answers = resolve("site", design.sites[0].answers).values()
    count = sum(answer.status == NOT_ASKED for answer in answers)
    at = opened("en", design, unfold=True)
    at.session_state[f"{key_of_place(SITE)}\nnot-asked"] = True
    at.run()
    before = [expander.label for expander in at.sidebar.expander]
    assert f"Not asked ({count})" in before
    answer(at, key("en", "shared_storage.iscsi", "site", "Main"), "yes")
    assert f"Not asked ({count - 1})" in [expander.label for expander in at.sidebar.expander]
    text = plain(markdown(at))
    assert "**Persistent reservations of the shared SAS**" in text, "still open"
    assert asking(at, key("en", "host_edition", "site", "Main")).value == "datacenter"
    assert "**Persistent reservations of the iSCSI storage**" not in text


@pytest.mark.slow
def test_a_part_stays_open_from_one_workload_to_the_next() -> None:
    at = opened("en", example("fci-on-vhd-set-2019"))
    at.session_state[f"{key_of_place(SQL)}\nsurvive"] = True
    at.run()
    look_at(at, PRINT)
    assert asking(at, key("en", "survive.host", "workload", "PRINT")) is not None
    with pytest.raises(KeyError):
        asking(at, key("en", "vmm", "site", "Main"))


def test_the_groups_name_only_questions_that_exist_and_none_twice() -> None:
    for entity, groups in GROUPS.items():
        named = [name for names in groups.values() for name in names]
        assert len(named) == len(set(named))
        assert set(named) <= {*by_id(entity), *(name.partition(".")[0] for name in by_id(entity))}


@pytest.mark.slow
@pytest.mark.usefixtures("nothing_weighed")
def test_only_the_group_that_was_opened_last_is_built() -> None:
    fields = {
        "site\nMain\nlayout": key("en", "vmm", "site", "Main"),
        "workload\nSQL\nsurvive": key("en", "survive.host", "workload", "SQL"),
        "workload\nSQL\nsystem": key("en", "deployment", "workload", "SQL"),
    }
    with shown_page("en", example("fci-on-vhd-set-2019"), "locations") as page:
        page.send(page.control("all-answers"), trigger_value=True)
        for group, wanted in fields.items():
            page.send(page.control(group), bool_value=True)
            assert [field for field in fields.values() if page.control(field)] == [wanted]


@pytest.mark.slow
@pytest.mark.usefixtures("nothing_weighed")
def test_the_search_reaches_the_questions_of_all_closed_groups() -> None:
    def fields(at) -> set[str]:
        kinds = (Selectbox, ButtonGroup, TextInput)
        keys = {element.key for element in at.sidebar if isinstance(element, kinds)}
        return {key for key in keys if not key.endswith("\nname")}  # a name is no question

    design = example("fci-on-vhd-set-2019")
    everything = fields(opened("en", design, "locations", unfold=True))
    at = opened("en", design, "locations")
    assert len(everything - fields(at)) > 60
    answer(at, SEARCH, "e")  # a letter that every question has
    assert fields(at) >= everything
