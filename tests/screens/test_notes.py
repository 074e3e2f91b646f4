"""Findings by severity, tasks as a list to tick, open questions to jump to, and assumptions."""

from __future__ import annotations

from dataclasses import replace

import pytest
from streamlit.testing.v1 import AppTest

from facts.question_bank import Value, by_id
from knowledge.search.changes import with_edited_answers
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.polite import to_polite_japanese
from screens.session.design_edits import Place
from screens.why.ending import NOTES
from tests.support.designs.one_site import one_site
from tests.support.screens.screen_driver import example, markdown, opened, plain


def section(at: AppTest, title: str) -> str:
    """The Markdown text that begins with a heading."""
    texts = [plain(element.value) for element in at.main.markdown]
    return next(text for text in texts if text.startswith(f"### {title}"))


def labels(at: AppTest) -> list[str]:
    return [plain(expander.label) for expander in at.main.expander]


HEADS = {"en": ("Problems and warnings", "Tasks"), "ja": ("指摘事項", "発注前の作業項目")}


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_findings_tasks_and_assumptions_are_listed(language: str) -> None:
    at = opened(language, example("fci-on-vhd-set-2019"), "architecture", details=True)
    shown = plain(markdown(at))
    warning = f"[{phrase('severity.warning', language)}]"
    combined = phrase("finding.combined-clustering.name", language)
    assert any(warning in label and combined in label and "SQL" in label for label in labels(at))
    assert to_polite_japanese(phrase("finding.combined-clustering", language)) in shown
    assert phrase("task.set-anti-affinity.name", language) in shown
    label = by_id("site")["shared_storage.iscsi"].label[language]
    assert f"Main - {label}: **{phrase('value.no', language).capitalize()}**" in shown


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "counted", "none"),
    [
        ("en", "1 warning", "No critical problems or warnings."),
        ("ja", "警告 1 件", "重大な指摘事項と警告はありません。"),
    ],
)
def test_grave_findings_are_counted(language: str, counted: str, none: str) -> None:
    title = HEADS[language][0]
    grave = opened(language, example("fci-on-vhd-set-2019"), "architecture", parts=[NOTES])
    assert section(grave, title).splitlines()[-1] == counted
    estate = example("reference-design-2022")
    # its one warning is about the availability group
    rest = tuple(
        workload for workload in estate.workloads if workload.answers.get("deployment") != "ag"
    )
    assert len(rest) < len(estate.workloads)
    # without that group no guest has iSCSI disks
    sites = tuple(with_edited_answers(site, {"guests_use_iscsi": None}) for site in estate.sites)
    calm = opened(
        language, replace(estate, sites=sites, workloads=rest), "architecture", parts=[NOTES]
    )
    assert section(calm, title).splitlines()[-1] == none


@pytest.mark.slow
def test_a_finding_about_many_is_told_once() -> None:
    names = [f"AD-{number}" for number in range(12)]
    single: dict[str, Value] = {
        "product": "ad-domain-controller",
        "deployment": "standalone",
        "instances": 1,
        "directory.outside": "no",
    }
    at = opened(
        "en", one_site(**{name: dict(single) for name in names}), "architecture", details=True
    )
    about = [
        label
        for label in labels(at)
        if "**A cluster failure stops every domain controller" in label
    ]
    assert len(about) == 1
    assert "12 VMs" in about[0]
    assert f"Applies to: {', '.join(sorted(names))}" in plain(markdown(at))


def test_the_grave_findings_stand_before_the_others() -> None:
    at = opened("en", example("planned-networks-2022"), "architecture", parts=[NOTES])
    findings = [
        label for label in labels(at) if "badge[Warning]" in label or "For information" in label
    ]
    assert len(findings) > 3
    assert "For information" in findings[-1]
    assert all("Warning" in label for label in findings[:-1])


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_tasks_read_as_a_list_with_commands_in_code(language: str) -> None:
    at = opened(language, example("reference-design-2022"), "architecture", parts=[NOTES])
    added = phrase("task.add-shared-volumes.name", language)
    assert "- \u2610 **" in section(at, HEADS[language][1])
    assert added not in plain(markdown(at))  # nothing that is ordered depends on it
    at.session_state["tasks\nlater"] = True
    listed = plain(markdown(at.run()))
    lines = [line for line in listed.splitlines() if line.startswith("- \u2610 **")]
    assert len(lines) == len(set(lines))
    joined = {"en": "(Okayama and Yokohama)", "ja": "(Okayama と Yokohama)"}[language]
    assert any(added in line and joined in line for line in lines)
    assert "`Add-ClusterSharedVolume`" in listed


def test_an_open_question_leads_to_the_question() -> None:
    at = opened("en", one_site({"host_trust": "unknown"}), "architecture", parts=[NOTES])
    button = next(button for button in at.main.button if button.key == "open\nsite\nhost_trust")
    button.click()
    at.run()
    assert not at.exception
    assert at.session_state["focus-site"] == Place("site", ("Main",))


def test_a_question_open_for_many_is_asked_once() -> None:
    unknown: dict[str, Value] = {"survive.site": "unknown"}
    at = opened(
        "ja",
        one_site(**{f"APP-{number}": unknown for number in range(8)}),
        "architecture",
        parts=[NOTES],
    )
    about = [button.key for button in at.main.button if button.key and "survive.site" in button.key]
    assert about == ["open\nworkload\nsurvive.site"]
    assert "全 8 台 - " in plain(markdown(at))


@pytest.mark.slow
def test_nothing_is_noted_about_what_has_no_recommendation_yet() -> None:
    design = one_site(APP={}, WEB={})
    waiting = {key: value for key, value in design.workloads[1].answers.items() if key != "product"}
    at = opened("en", one_site(APP={}), "architecture", parts=[NOTES])
    assert "WEB" not in plain(markdown(at))
    design = type(design)(
        sites=design.sites,
        workloads=(design.workloads[0], type(design.workloads[1])("WEB", waiting)),
    )
    at = opened("en", design, "architecture", details=True)
    texts = "\n".join([section(at, "Tasks"), *labels(at)])
    assert "WEB" not in plain(texts)
    assert "**WEB**: missing: Product" in plain(markdown(at))
