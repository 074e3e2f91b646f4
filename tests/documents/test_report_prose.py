"""The main text reads as written for this design and for the customer."""

import re
from collections import Counter
from itertools import pairwise

import pytest

from documents.chapters.options import all_options_not_chosen_table
from documents.report import appendices, engineer_notes, report
from documents.writing.context import Context
from facts.design_file import parse
from hyperv_ha_advisor import api
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.risks import risks_of
from knowledge.guidance import guidance
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.verdict import design_verdict_with_sources
from knowledge.text.sentences import split_into_sentences
from tests.support.designs.report_designs import SITE, advised
from tests.support.example_advice import advised as example
from tests.support.knowledge.scenario_files import dated_advice, scenarios
from tests.support.outputs.rationale import chapter, explanations, findings, happens, rows
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


PARTS = 96
CLUSTER = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
FAULTS = {
    "stock phrase": r"Possibly:|more advantages|simpler or more common|other ways:"
    r"|this speaks for|would not meet the requirement \(|\b1 (?:hosts|VMs|ports)"
    r"|\(undetermined\)|closest option and.*restart already meets"
    r"|more favourable|it is the house rule|Not followed:|前掲|利点が多い|より単純または一般的",
    "identifier": r"\b[a-z]+\\?_[a-z]+|\{\w+\}|\bNone\b(?! )|\b(?:site|workload):\w",
    "command": r"advise\.py|\b(?:Set|Get|New|Add|Enable|Test|Update)-[A-Z]\w+",
    "doubled phrase": r"\b([A-Za-z]{3,}(?: [a-z]+){0,4});? \1\b(?![-:])|[.。]{2}"
    r"|^\*\*([^*:]+): [^*]+\*\* \([^()]*\)[.。] ?\2:",
    "empty reason": r"^(?!\| \*\*(?:Total|合計|[^|]+\*\*[ |]+$)).+\| +\|"
    r"|not taken\. ?$|: [.。]|\(\)",
    "tool's word": r"(?i)workload|ワークロード|and \d+ (?:more(?! that we add)|other)",
}


def faults(text, language):
    """Faults of the numbered chapters; a first cell is blank where it repeats the one above."""
    chapters = (part for part in text.split("\n## ") if re.match(r"\d+\b", part))
    body = re.sub(r"(?s)```.*?```", "", "\n".join(chapters))
    for line in body.splitlines():
        for kind, pattern in FAULTS.items():
            if match := re.search(pattern, line):
                yield kind, line[max(0, match.start() - 40) : match.end() + 40]
        for word in re.findall(r"[a-z0-9]+(?:-[a-z0-9]+){2,}", line):
            if word in guidance():
                yield "identifier", word
        sentences = split_into_sentences(line, language)
        yield from (("doubled sentence", a) for a, b in pairwise(sentences) if a == b)
        for cell in re.split(r" \| | Or: |(?<=。)または、", line):  # each choice has its effect
            counts = Counter(split_into_sentences(cell, language))
            yield from (("repeated sentence", text) for text, count in counts.items() if count > 1)


def options_not_taken(advice, language):
    """The table of alternatives, framed like the chapters of a report."""
    context = Context(advice, language)
    return "\n".join(["", "## 1", *all_options_not_chosen_table(context)])


@pytest.mark.release
@pytest.mark.parametrize(
    "part", [0, *(pytest.param(part, marks=pytest.mark.release) for part in range(1, PARTS))]
)
def test_no_scenario_reads_as_assembled(part):
    problems = {}
    for scenario in scenarios()[part::PARTS]:
        advice = dated_advice(scenario.design)
        for language in LANGUAGES:
            text = report(advice, language)
            problems |= dict.fromkeys(faults(text, language), scenario.name)
            problems |= dict.fromkeys(
                faults(options_not_taken(advice, language), language), scenario.name
            )
    assert not problems, list(problems.items())


@pytest.mark.parametrize(
    "line",
    ["| iSCSI |   |", "manual failover; manual failover", "host\\_count", "Possibly: iSCSI."],
)
def test_the_check_sees_faults(line):
    assert list(faults(f"title\n## 1\n{line}\n## 2\n## 3", "en"))


def test_a_finding_on_a_site_and_on_a_workload_gives_a_risk_for_each():
    name = "A cluster of 2008 R2 takes 16 nodes, so 17 hosts are too many for one."
    (scenario,) = (scenario for scenario in scenarios() if scenario.name == name)
    advice = dated_advice(scenario.design)
    fallbacks = (risk for risk in risks_of(advice) if risk.kind == "best-reachable")
    assert {risk.subject: risk.affected_names for risk in fallbacks} == {
        "site": ("Main",),
        "workload": ("APP",),
    }
    assert "Section 2.2 describes the risks" in chapter(report(advice, "en"), "Risks that remain")


def test_a_refused_wish_gets_every_objection():
    advice = advised(
        CLUSTER + "  - {name: API, site: S, product: other, stateful: no, instances: 2,"
        " farm: {addresses: several-subnets, clustered: yes, mode: mixed},"
        " wishes: {guest_layer: guest-nlb}}"
    )
    rationale = report(advice, "en")
    text = findings(rationale)[0]["Issue"] + explanations(rationale)[1].text
    for objection in ("subnet", "failover cluster", "multicast"):
        assert objection in text


def test_a_witness_is_offered_and_no_third_host_in_its_place():
    site = "host_release: 2022, host_count: 2, shared_storage: {s2d: yes}"
    advice = advised(
        SITE % f"{site}, witness: {{share: none, azure: no}}"
        + "  - {name: A, site: S, product: other, survive: {host: yes}}"
    )
    text = report(advice, "en")
    assert "witness share" in findings(text)[0]["Our recommendation"]
    assert {"witness share" in option for option in explanations(text)[1].options} == {True}


@pytest.mark.parametrize(("language", "rest"), [("en", "in doubt: 2"), ("ja", "要件が 2 件")])
def test_the_verdict_names_all_who_share_a_miss_and_counts_the_other_misses(language, rest):
    line = "  - {name: %s, site: S, product: other, instances: %d, tolerated: {outage: %d min}}\n"
    design = CLUSTER + line % ("FEW", 1, 3) + line % ("MANY", 9, 4)
    text = design_verdict_with_sources(assessment_of(advised(design)), language)
    assert ("FEW" in text, "MANY" in text, rest in text) == (True, True, False)
    outdated = "  - {name: OLD, site: S, product: other, guest_system: 2012}"
    text = design_verdict_with_sources(assessment_of(advised(design + outdated)), language)
    assert rest.replace("2", "1") in text
    unknown = "\n  - {name: DB, site: S, product: sql-server, product_release: unknown}"
    assert rest in design_verdict_with_sources(
        assessment_of(advised(design + outdated + unknown)), language
    )


def test_commands_are_for_the_engineer():
    advice = example("reference-design-2022")
    assert "`AntiAffinityClassNames" in engineer_notes(advice, "en")
    customer = "".join([report(advice, "en"), *appendices(advice, "en").values()])
    without_sources = re.sub(r"(?m)^\d+\. \[.*", "", customer)  # some pages are named after one
    assert not re.search(FAULTS["command"], without_sources)


@pytest.mark.release
def test_equal_results_share_a_row_with_the_strictest_limit_and_a_miss_keeps_its_own():
    line = "  - {name: W%d, site: S, product: other, tolerated: {outage: %d min}}\n"
    advice = advised(CLUSTER + "".join(line % (number, number) for number in (1, *range(10, 35))))
    text = report(advice, "en")
    assert {whom: (row.target, row.way) for whom, row in happens(text, "a host fails").items()} == {
        "W1": ("RTO 1 min", "Not met: automatic restart within 6 min; no data loss"),
        "All other systems": ("RTO 10 min", "Automatic restart within 6 min; no data loss"),
    }
    targets = rows(text.replace("\N{NO-BREAK SPACE}", " "), "Target for a host failure")
    own = {row["Systems"]: row["Target for a host failure"] for row in targets}
    assert all(own[f"W{number}"] == f"RTO {number} min" for number in range(10, 35))


def proposed_report(name):
    return api.report(api.assess(api.load(ROOT / "examples" / f"{name}.yaml")), "en")


@pytest.mark.release
def test_a_campus_is_judged_by_the_loss_of_one_location():
    text = proposed_report("sized-campus-2025")
    summary = chapter(text, "1. Summary")
    assert not happens(summary, "its site is lost")
    lost = happens(summary, "one building is lost")
    (database,) = (row for whom, row in lost.items() if "Records DB" in whom)
    assert (database.outage, database.target.partition(",")[0]) == ("1 min", "RTO 5 min")


@pytest.mark.release
def test_what_is_proposed_is_not_called_assumed():
    text = proposed_report("sized-small-firm-2025")
    absent = ["hosts (assumed)", "Shared FC-SAN", "In this design, the trust", "Office-1"]
    assert [part for part in absent if part in text] == []


def test_the_summary_asks_for_a_figure_that_a_verdict_waits_for():
    advice = advised(
        SITE % "host_release: 2025, host_count: 2, volume_gb: 4000, shared_storage: {iscsi: yes}"
        + "  - {name: SIZED, site: S, product: other, disk_gb: 100}\n"
        + "  - {name: OPEN, site: S, product: other}\n"
    )
    questions = (row["Issue"] for row in findings(report(advice, "en")))
    assert any(re.search("We still need.*Disks.*OPEN", question) for question in questions)


def test_growth_that_nobody_stated_is_an_assumption():
    workload = "  - {name: A, site: S, product: other, memory: 8}"
    assert "will not grow" in chapter(report(advised(CLUSTER + workload), "en"), "to confirm")
    grown = CLUSTER.replace("host_count: 3", "host_count: 3, growth_percent: 10")
    assert "will not grow" not in report(advised(grown + workload), "en")


@pytest.mark.release
def test_a_proposed_requirement_is_marked_as_assumed():
    design = """schema: 1
sites: [{name: S, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
workloads:
  - {name: STATED, site: S, product: other, memory: 8, survive: {host: yes, site: no}}
  - {name: SILENT, site: S, product: other, memory: 8, survive: {host: yes}}
"""
    text = report(recommended(advised(design).design, "2026-12-25"), "en")
    lost = happens(text, "its site is lost")
    assert lost["SILENT"].target == "Must recover (assumed)"
    assert (lost["STATED"].target, lost["STATED"].outage) == ("Not set", "Not assessed")
    assert "For SILENT, recovery from the loss of the site" in chapter(text, "to confirm")


def test_an_unknown_release_does_not_fill_the_risks_with_those_of_every_release():
    site = "host_release: unknown, host_count: 2, shared_storage: {fc-san: yes}"
    advice = advised(SITE % site + "  - {name: A, site: S, product: other}")
    text = chapter(report(advice, "en"), "Risks that remain")
    assert "The risks at S cannot be listed in full" in text
    # only releases before 2016 lack load balancing
    assert "Load can stay uneven" not in text
    assert "Load can stay uneven" in engineer_notes(advice, "en")


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_notes_name_some_of_many_vms_and_count_them(language):
    line = "  - {name: %s%d, site: S, product: other, guest_system: %s}\n"
    kinds = (("LINUX", "linux"), ("WIN", "2025"))
    workloads = "".join(line % (name, n, system) for name, system in kinds for n in range(6))
    text = engineer_notes(advised(CLUSTER + workloads), language)
    assert re.search(r"6 VMs including LINUX0 and LINUX1|LINUX0、LINUX1 など 6 台", text)
    assert "LINUX3" not in text


def test_a_site_keeps_its_spelling_among_several_events():
    advice = advised("""\
schema: 1
sites: [{name: Mill, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}},
        {name: Harbour, host_release: 2025, host_count: 1}]
links: [{between: [Mill, Harbour], replica_mbps: 300}]
workloads:
- {name: Directory, site: Mill, product: ad-domain-controller, deployment: multi-master,
   instances: 2, survive: {host: yes, site: yes}, second_copy: {site: Harbour}}
""")
    assert rows(report(advice, "en"), "Failure")[-1]["Failure"] == "Loss of Mill"


@pytest.mark.release
def test_the_risks_of_a_cure_that_two_systems_share_are_told_once_for_both():
    name = "Hyper-V Replica came with 2012, so neither end may be older."
    (scenario,) = (one for one in scenarios() if one.name == name)
    text = report(dated_advice(scenario.design), "en")
    (cure,) = (
        entry.options[0] for entry in explanations(text).values() if "FROM OLD" in entry.options[0]
    )
    assert cure.startswith("Recommended")
    assert cure.count("New risk") == 1
    assert "TO OLD" in cure


@pytest.mark.parametrize("hosts", [2, 3, 4])
def test_the_ports_of_a_file_server_are_not_ordered_with_the_hosts(hosts):
    site = f"{{name: Main, host_release: 2022, host_count: {hosts}, shared_storage: {{smb3: yes}}}}"
    text = f"schema: 1\nsites: [{site}]\nworkloads: [{{name: APP, site: Main, product: other}}]"
    lines = report(dated_advice(parse(text).design), "en").splitlines()
    (server,) = (line for line in lines if line.startswith("| Server |"))
    assert server.count("ports") == 1
    # two nodes with two paths each, to the hosts and to their disks
    ports = [line for line in lines if re.match(r"\| [^|]*port.*file server.*\| 4\b", line)]
    assert len(ports) == 2
