"""The report: what it says first, how long it may get, and that nothing said to it is lost."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cache

import pytest
from markdown_it import MarkdownIt

from documents.report import APPENDICES, appendices, engineer_notes, in_one, report
from documents.writing.markdown import escape, visible_single_line
from facts.answers import GIVEN
from facts.design import Design, Entity
from facts.design_file import parse
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.set_aside import (
    ignored_answers_of_advice,
    unused_array_mirror_answer_keys,
)
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.text.explanation import answer_text
from knowledge.text.plan.refusals import worded_refusals
from tests.support.designs.odd_names import HOSTILE
from tests.support.designs.report_designs import SITE, advised
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example
from tests.support.outputs.rationale import chapter, explanations, findings, rows
from tests.support.random_designs import asked_places, random_design, unknown_at

LONGEST = {"ja": 25_000, "en": 36_000}
"""Characters; the same content takes about 1.4 times as many in English."""
LONGEST_APPENDICES = 60_000
ESTATE = """
schema: 1
sites:
  - {name: Main, host_release: 2022, host_count: 4, shared_storage: {fc-san: yes, iscsi: yes}}
  - {name: DR, role: dr, host_release: 2019, host_count: 2, host_edition: datacenter,
     shared_storage: {s2d: yes}}
links:
  - {between: [Main, DR], trust: trusted}
workloads:
  - {name: FCI, site: Main, product: sql-server, product_release: 2019, deployment: fci,
     survive: {service: yes, site: yes}, tolerated: {loss: 0, outage: 5 min},
     disaster: {loss: 1 h, outage: 8 h}, second_copy: {site: DR},
     guest_storage: {vhd-set: yes, iscsi: yes}}
  - {name: AG, site: Main, product: sql-server, product_release: 2022, deployment: ag,
     survive: {service: yes, maintenance: yes}, tolerated: {outage: 1 min}}
  - {name: MAIL, site: Main, product: exchange, product_release: 2019, deployment: dag,
     survive: {site: yes}, second_copy: {site: DR}}
  - {name: WEB, site: Main, product: other, stateful: no, survive: {maintenance: yes},
     wishes: {guest_layer: guest-nlb}}
  - {name: APP, site: Main, product: other, stateful: yes, cluster_aware: %s,
     survive: {site: yes}, disaster: {loss: 15 min, outage: 4 h}, second_copy: {site: DR}}
  - {name: DC, site: DR, product: ad-domain-controller, deployment: multi-master}
"""


@pytest.mark.slow
@pytest.mark.parametrize("language", ["ja", "en"])
@pytest.mark.parametrize("design", ["reference", "yes", "unknown"])
def test_two_sites_and_six_workloads_stay_readable(design: str, language: str) -> None:
    reference = design == "reference"
    advice = example("reference-design-2022") if reference else advised(ESTATE % design)
    assert len(report(advice, language)) <= LONGEST[language]
    beside = appendices(advice, language)
    assert tuple(beside) == APPENDICES
    if reference:
        assert sum(map(len, beside.values())) <= LONGEST_APPENDICES


@pytest.mark.slow
def test_the_summary_comes_first_and_stands_by_itself() -> None:
    text = report(example("fci-on-vhd-set-2019"), "en")
    assert re.findall(r"^## (.*)$", text, re.MULTILINE) == [
        *("1. Summary", "2. Requirements and decisions", "3. Why this design", "4. Settings"),
        *("5. Sizing and order list", "6. Risks and assumptions"),
        *("Approval", "Appendix: VMs", "Sources"),
    ]
    opening = chapter(text, "1. Summary").partition("```")[0]
    for fact in ("3 hosts", "Windows Server 2019", "meets all specified requirements"):
        assert fact in opening
    assert any("Two layers of clusters" in row["Issue"] for row in findings(text))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("host", "machine", "said"),
    [
        ({}, {}, "Whether it carries the load is not confirmed"),
        (
            {"host_memory": 256, "host_cores": 8},
            {"memory": 8, "processors": 4},
            "passes our checks",
        ),
        ({"host_memory": 256, "host_cores": 2}, {"memory": 8, "processors": 64}, "does not meet"),
    ],
)
def test_the_first_sentence_claims_no_more_than_capacity_bears_out(host, machine, said):
    site = Entity(
        "S", {"host_release": "2022", "host_count": 2, "shared_storage.fc-san": "yes"} | host
    )
    workload = Entity(
        "A", {"site": "S", "product": "print-server", "survive.host": "yes"} | machine
    )
    advice = advise(Design(sites=(site,), workloads=(workload,)), "2026-11-22")
    assert said in chapter(report(advice, "en"), "1. Summary").partition("###")[0]


REFUSED = {
    # a stretched cluster was wished for, and there is no shared storage that it could stand on
    "stretched": (
        SITE % "host_release: 2019, host_count: 2, witness: {two_places: yes},"
        " places: {replication: storage-replica}, shared_storage: {fc-san: no}"
        + "  - {name: A, site: S, product: other, wishes: {second_copy: stretched-cluster}}\n",
        (
            "“stretched cluster”. A host cluster needs",
            "needs shared storage",
            "provide shared iSCSI storage",
        ),
    ),
    # machines on a workgroup cluster take Windows Server 2025
    "workgroup": (
        SITE % "host_release: 2022, host_count: 2, host_trust: workgroup,"
        " shared_storage: {fc-san: yes}" + "  - {name: A, site: S, product: other,"
        " wishes: {host_layer: restart-and-live-migration}}\n",
        (
            "“restart and live migration”. cannot form a cluster. .* only from Windows Server 2025",
            "workgroup cluster",
            "to one domain",
        ),
    ),
    "no storage for a guest cluster": (
        SITE
        % "host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}"
        + "  - {name: A, site: S, product: other, cluster_aware: yes,"
        " guest_storage: {vhd-set: no}, wishes: {guest_layer: guest-cluster}}\n",
        (
            "as a guest cluster. .* need shared storage",
            "none is available to them",
            "to an iSCSI target",
        ),
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", REFUSED)
def test_a_refusal_stands_first_with_its_reason_and_the_way_out(name: str) -> None:
    text, said = REFUSED[name]
    advice = advised(text)
    assert assessment_of(advice).exit_status == 1
    text = report(advice, "en")
    what, because, way_out = said
    refused, detail = findings(text)[0], explanations(text)[1]
    opening = chapter(text, "1. Summary").partition("###")[0]
    fault, _, reason = what.partition(". ")
    assert f"{fault} (No. 1)" in opening
    assert re.search(rf"{fault}.*{reason}.*\[\d+", refused["Issue"])
    assert because in refused["Issue"]
    assert any(way_out.lower() in option.lower() for option in detail.options)


@pytest.mark.release
def test_a_placeholder_that_a_design_leaves_open_stops_no_report() -> None:
    text = SITE % (
        "host_release: 2025, host_count: 3, shared_storage: {s2d: yes}, witness: {two_places: yes}"
    )
    advice = advised(text + "  - {name: P, site: S, product: print-server}\n")
    assert all(in_one(advice, language) for language in ("ja", "en"))


@pytest.mark.slow
def test_workloads_told_alike_are_told_once() -> None:
    names = [f"APP{number:02}" for number in range(30)]
    lines = [f"  - {{name: {one}, site: S, product: print-server}}\n" for one in names]
    site = SITE % "host_release: 2022, host_count: 2, shared_storage: {fc-san: yes}"
    advice = advised(site + "".join(lines))
    text = report(advice, "en")
    assert "APP29" not in text.partition("## 3. ")[2].partition("## Appendix")[0]
    answers = appendices(advice, "en")["machines"]
    assert all(one in answers for one in names)


@pytest.mark.release
def test_every_source_cited_is_listed_once() -> None:
    text = in_one(advised(ESTATE % "yes"), "en")
    listed = re.findall(r"^(\d+)\. \[.+\]\(https?://", text, re.MULTILINE)
    assert listed == [str(number) for number in range(1, len(listed) + 1)]
    cited = {
        number for group in re.findall(r"\\\[([\d, ]+)\\\]", text) for number in group.split(", ")
    }
    assert cited <= set(listed)


def test_figures_are_numbered_and_embedded_by_their_relative_address() -> None:
    advice = example("two-workgroup-hosts-2022")
    views = {one: f"diagrams/{one}.svg" for one in ("physical", "network", "replication")}
    assert re.findall(r"!\[.*", report(advice, "ja", drawings=views)) == [
        "![図 1-1　物理構成図](diagrams/physical.svg)"
    ]
    assert re.findall(r"!\[.*", appendices(advice, "ja", drawings=views)["drawings"]) == [
        "![図 G-1　ネットワーク構成図](diagrams/network.svg)",
        "![図 G-2　レプリケーション構成図](diagrams/replication.svg)",
    ]
    assert "![" not in report(advice, "ja")


@pytest.mark.slow
def test_tasks_stand_in_working_order() -> None:
    tasks = engineer_notes(example("reference-design-2022"), "en")
    order = ["Create a virtual switch", "Validate the cluster", "Add the LUNs as CSV", "Rehearse"]
    places = [tasks.index(one) for one in order]
    assert places == sorted(places)


# --- whatever the design ---


def given_answers(advice: Advice) -> Iterator[str]:
    """Every written answer that counts, as its row of the appendix begins, with its value."""
    answers, design = resolved_answers_of(advice), advice.design
    is_campus = assessment_of(advice).blueprint.is_all_stretched_without_remote_copies
    unused = {(key.name, key.question) for key in unused_array_mirror_answer_keys(advice)}
    for owner, resolved in (
        (design, answers.design),
        *((site, answers.sites[site.name]) for site in design.sites),
        *((workload, answers.workloads[workload.name]) for workload in design.workloads),
    ):
        for one in resolved.values():
            told = one.question.kind == "word" and not one.question.id.startswith("networks.")
            told = told and one.question.id not in ("guest_system", "product")  # in Appendix A
            told = told and (getattr(owner, "name", ""), one.question.id) not in unused
            # an answer that others imply has the status of a given one
            if one.status == GIVEN and told and one.question.id in owner.answers:
                label = one.question.label["en"]
                if is_campus and one.question.id == "survive.site":
                    label = "Survive the loss of one location"
                yield f"{label}\t{answer_text(one.question, owner.answers[one.question.id], 'en')}"


SEEDS = range(8)
NOT_MET = {"en": ("does not meet",), "ja": ("満たしていない", "満たせない")}
STORAGE = {"iscsi": "iSCSI", "fc-san": "Fibre", "s2d": "Spaces", "smb3": "SMB", "shared-sas": "SAS"}


@cache
def at_random(seed: int) -> Advice:
    design = random_design(seed)
    return advise(unknown_at(design, asked_places(design)[seed::9]) if seed % 2 else design, AS_OF)


@pytest.mark.release
@pytest.mark.parametrize("language", ["ja", "en"])
def test_any_design_is_told_and_nothing_said_is_lost(language: str) -> None:
    wrong = []
    for seed in SEEDS:
        advice = at_random(seed)
        text = in_one(advice, language)
        if re.search(r"\{\w+\}|[\x00-\x03]", text):
            wrong.append((seed, "placeholder"))
        is_refused = any(words in text.split("**")[1] for words in NOT_MET[language])
        if is_refused != (assessment_of(advice).exit_status == 1):
            wrong.append((seed, "exit status"))
        for one in ignored_answers_of_advice(advice):
            value = answer_text(one.question, one.value, language)
            if escape(value) not in text or escape(one.question.label[language]) not in text:
                wrong.append((seed, one.question.id))
        if language == "en":
            stated = rows(appendices(advice, language)["answers"], "Item", "Specified")
            cells = {(row["Item"], row["Specified"]) for row in stated}
            for label, value in (one.split("\t") for one in given_answers(advice)):
                if (label, value) not in cells:
                    wrong.append((seed, label))
    assert wrong == []


@pytest.mark.release
def test_the_summary_names_nothing_that_is_not_taken() -> None:
    wrong = []
    for seed in SEEDS:
        advice = at_random(seed)
        summary = chapter(report(advice, "en"), "1. Summary")
        (opening,) = re.findall(r"(?m)^(.*)The platform runs", summary)
        clusters = assessment_of(advice).blueprint.clusters.values()
        built = {cluster.storage.kind for cluster in clusters if cluster.clustered}
        named = (kind for kind in STORAGE if STORAGE[kind] in opening)
        wrong += [(seed, kind) for kind in named if kind not in built]
    assert wrong == []


@pytest.mark.release
def test_every_refusal_has_a_reason() -> None:
    wrong = [
        (seed, one.what)
        for seed in SEEDS
        for one in worded_refusals(at_random(seed), "en")
        if not one.because
    ]
    assert wrong == []


@pytest.mark.release
def test_hostile_names_stay_text_everywhere() -> None:
    named = {f"W{number}": name for number, name in enumerate(HOSTILE)}
    lines = [f"  - {{name: {key}, site: SITE, product: print-server}}" for key in named]
    text = "schema: 1\nsites: [{name: SITE, host_release: 2022, host_count: 2}]\nworkloads:\n"
    design = parse(text + "\n".join(lines)).design
    assert design is not None
    site, title = "![s](x)|<b>", "<img src=x>|`"
    hostile = Design(
        answers={"project": title, "customer": title, "author": title, "version": title},
        sites=tuple(replace(one, name=site) for one in design.sites),
        workloads=tuple(
            replace(one, name=named[one.name], answers={**one.answers, "site": site})
            for one in design.workloads
        ),
    )
    reader = MarkdownIt("gfm-like", {"linkify": False})
    for language in ("ja", "en"):
        told = in_one(advise(hostile, AS_OF), language)
        kinds = {child.type for token in reader.parse(told) for child in token.children or [token]}
        assert not kinds & {"html_inline", "html_block", "image", "code_block"}
        assert [token.info for token in reader.parse(told) if token.type == "fence"] == ["mermaid"]
        shown = reader.render(told)
        for name in [site, title, *HOSTILE]:
            plain = (
                visible_single_line(name)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
            )
            assert plain.replace('"', "&quot;") in shown, name
            assert escape(name) in told, name
        for row in re.findall(r"(?:^\|.*\n)+", told, re.MULTILINE):
            widths = {len(re.findall(r"(?<!\\)\|", line)) for line in row.splitlines()}
            assert len(widths) == 1
