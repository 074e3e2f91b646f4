"""The main text reads as written for this design and for the customer."""

import re
from collections import Counter
from itertools import pairwise

import pytest

from documents.chapters.options import MAIN, alternatives
from documents.report import appendices, engineer_notes, report
from documents.writing.context import Context
from hyperv_ha_advisor import api
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.guidance import guidance
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.assessment import verdict_text
from knowledge.text.search.refusals import refusals
from knowledge.text.sentences import taken_apart
from tests.documents.test_report import SITE, advised, chapter, example
from tests.support.example_advice import ROOT
from tests.support.scenario_files import dated_advice, scenarios

PARTS = 96
CLUSTER = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
FAULTS = {
    "stock phrase": r"As above|Possibly:|more advantages|simpler or more common|other ways:"
    r"|this speaks for|would not meet the requirement \(|\b1 (?:hosts|virtual machines)"
    r"|\(undetermined\)|closest option and.*restart already meets"
    r"|more favourable|it is the house rule|Not followed:|前掲|利点が多い|より単純または一般的",
    "identifier": r"\b[a-z]+\\?_[a-z]+|\{\w+\}|\bNone\b(?! )|\b(?:site|workload):\w",
    "command": r"advise\.py|\b(?:Set|Get|New|Add|Enable|Test|Update)-[A-Z]\w+",
    "doubled phrase": r"\b([A-Za-z]{3,}(?: [a-z]+){0,4});? \1\b(?![-:])|[.。]{2}"
    r"|^\*\*([^*:]+): [^*]+\*\* \([^()]*\)[.。] ?\2:",
    "empty reason": r"\| +\||^\*\*[^*]+\*\* \([^()]*\)[.。] ?$|was not taken\. ?$|: [.。]|\(\)",
}


def faults(text, language):
    """Faults of the chapters before the approval, whose cells are blank on purpose."""
    body = re.sub(r"(?s)```.*?```", "", "\n".join(text.split("\n## ")[1:-2]))
    for line in body.splitlines():
        for kind, pattern in FAULTS.items():
            if match := re.search(pattern, line):
                yield kind, line[max(0, match.start() - 40) : match.end() + 40]
        for word in re.findall(r"[a-z0-9]+(?:-[a-z0-9]+){2,}", line):
            if word in guidance():
                yield "identifier", word
        sentences = taken_apart(line, language)
        yield from (("doubled sentence", a) for a, b in pairwise(sentences) if a == b)
        if line.startswith("**"):  # the reason of one decision
            counts = Counter(sentences)
            yield from (("repeated sentence", text) for text, count in counts.items() if count > 1)


def decisions(advice, language):
    """The table of alternatives, framed like the chapters of a report."""
    context = Context(advice, language)
    return "\n## ".join(["", *alternatives(context, MAIN), "", ""])


@pytest.mark.usefixtures("nothing_searched")
@pytest.mark.parametrize(
    "part", [0, *(pytest.param(part, marks=pytest.mark.slow) for part in range(1, PARTS))]
)
def test_no_scenario_reads_as_assembled(part):
    problems = {}
    for scenario in scenarios()[part::PARTS]:
        advice = dated_advice(scenario.design)
        for language in LANGUAGES:
            text = report(advice, language)
            problems |= dict.fromkeys(faults(text, language), scenario.name)
            problems |= dict.fromkeys(faults(decisions(advice, language), language), scenario.name)
    assert problems == {}


@pytest.mark.parametrize(
    "line", ["| iSCSI |   |", "manual failover; manual failover", "host\\_count", "As above."]
)
def test_the_check_sees_faults(line):
    assert list(faults(f"title\n## 1\n{line}\n## 2\n## 3", "en"))


def test_a_reason_gives_fact_consequence_with_its_source():
    workload = (
        "{name: ERP, site: S, product: sql-server, deployment: ag, tolerated: {outage: 5 min}}"
    )
    text = chapter(report(advised(f"{CLUSTER}  - {workload}"), "en"), "Protection within the site")
    order = ["Availability group", "within 5 min", "6 min) can take too long", "take over \\["]
    places = [text.index(part) for part in order]
    assert places == sorted(places)


def test_a_refused_wish_gets_every_objection():
    advice = advised(
        CLUSTER + "  - {name: API, site: S, product: other, stateful: no, instances: 2,"
        " farm: {addresses: several-subnets, clustered: yes, mode: mixed},"
        " wishes: {guest_layer: guest-nlb}}"
    )
    text = chapter(report(advice, "en"), "What cannot be built as stated")
    for objection in ("subnet", "failover cluster", "multicast"):
        assert objection in text


def test_a_witness_is_offered_before_a_third_host():
    site = "host_release: 2022, host_count: 2, shared_storage: {s2d: yes}"
    advice = advised(
        SITE % f"{site}, witness: {{share: none, azure: no}}"
        + "  - {name: A, site: S, product: other, survive: {host: yes}}"
    )
    way_out = next(item.way_out for item in refusals(advice, "en") if item.other_ways)
    assert "share" in way_out
    assert "Number of hosts" in appendices(advice, "en")["options"]


def test_what_is_merely_unanswered_is_not_called_unsupported():
    advice = advised(CLUSTER + "  - {name: A, site: S, product: other}")
    (row,) = re.findall(r"(?m)^\| Guest cluster \|.*", report(advice, "en"))
    assert "not supported" not in row
    advice = advised(CLUSTER + "  - {name: A, site: S, product: print-server, guest_system: 2022}")
    assert "- Guest cluster: **not supported**" in report(advice, "en")


@pytest.mark.parametrize(("language", "rest"), [("en", "One other"), ("ja", "要件が 1 件")])
def test_the_verdict_names_the_widest_miss_and_counts_the_rest(language, rest):
    line = "  - {name: %s, site: S, product: other, instances: %d, tolerated: {outage: %d min}}\n"
    advice = advised(CLUSTER + line % ("FEW", 1, 3) + line % ("MANY", 9, 4))
    text = verdict_text(assessment_of(advice), language)
    assert "MANY" in text
    assert "FEW" not in text
    assert rest in text


def test_japanese_names_the_switchover_time_within_the_site_only():
    table = chapter(report(example("reference-design-2022"), "ja"), "2. 要件の充足状況")
    assert "| ホスト障害 | 目標復旧時間 (RTO) 15 分" in table
    assert "| Yokohama の被災 | RTO 4 時間" in table


def test_commands_are_for_the_engineer():
    advice = example("reference-design-2022")
    assert "`AntiAffinityClassNames" in engineer_notes(advice, "en")
    customer = "".join([report(advice, "en"), *appendices(advice, "en").values()])
    without_sources = re.sub(r"(?m)^- \[\d+\] .*", "", customer)  # some pages are named after one
    assert not re.search(FAULTS["command"], without_sources)


@pytest.mark.usefixtures("nothing_searched")
def test_long_tables_continue_at_the_end():
    line = "  - {name: W%d, site: S, product: other, tolerated: {outage: %d min}}\n"
    advice = advised(CLUSTER + "".join(line % (number, number) for number in range(10, 45)))
    text = report(advice, "en")
    main, rest = (
        chapter(text, title) for title in ("2. Required and achieved", "continued tables")
    )
    assert "20 of 35 entries" in main
    assert all(f"| RTO {number} min |" in main + rest for number in range(10, 45))


@pytest.mark.parametrize(
    ("name", "present", "absent"),
    [
        # limits and outages of a campus are about one location, and no limit meets a longer outage
        (
            "sized-campus-2025",
            [
                "When one of the two locations is lost, service must be back within 5 min",
                "**Outage when one of the two locations is lost**",
            ],
            [
                "site or location is lost",
                "When the site is lost",
                "10 s to 6 min",
                "needs a second server that runs",
            ],
        ),
        # the proposal is no assumption, and the witness has a reason of its own
        (
            "sized-small-firm-2025",
            ["One of two hosts is no majority", "**Outage when a site or location is lost**"],
            ["hosts (assumed)", "Shared FC-SAN", "In this design, the trust", "Office-1"],
        ),
    ],
)
def test_proposed_designs_are_explained_in_their_own_terms(name, present, absent):
    path = ROOT / "examples" / f"{name}.yaml"
    text = api.report(api.assess(api.load(path)), "en")
    assert [part for part in present if part not in text] == []
    assert [part for part in absent if part in text] == []


@pytest.mark.usefixtures("nothing_searched")
def test_the_summary_asks_for_a_figure_that_a_verdict_waits_for():
    advice = advised(
        SITE % "host_release: 2025, host_count: 2, volume_gb: 4000, shared_storage: {iscsi: yes}"
        + "  - {name: SIZED, site: S, product: other, disk_gb: 100}\n"
        + "  - {name: OPEN, site: S, product: other}\n"
    )
    assert re.search(
        r"\*\*Answer\*\*: .*disks.* \(OPEN\)", chapter(report(advice, "en"), "To decide")
    )


@pytest.mark.usefixtures("nothing_searched")
def test_growth_that_nobody_stated_is_an_assumption():
    workload = "  - {name: A, site: S, product: other, memory: 8}"
    assert "| S | The load will not grow. |" in report(advised(CLUSTER + workload), "en")
    grown = CLUSTER.replace("host_count: 3", "host_count: 3, growth_percent: 10")
    assert "will not grow" not in report(advised(grown + workload), "en")


@pytest.mark.usefixtures("nothing_searched")
def test_no_decision_gives_a_reason_twice():
    design = chapter(report(example("reference-design-2022"), "en"), "Design and main decisions")
    for row in re.findall(r"(?m)^\*\*.*", design):
        sentences = taken_apart(row, "en")
        assert len(sentences) == len(set(sentences)), row
        assert "In this design, the storage" not in row


def test_a_proposed_requirement_is_the_first_assumption():
    design = """schema: 1
sites: [{name: S, host_release: 2025}, {name: DR, role: dr, host_release: 2025}]
workloads:
  - {name: STATED, site: S, product: other, memory: 8, survive: {host: yes, site: no}}
  - {name: SILENT, site: S, product: other, memory: 8, survive: {host: yes}}
"""
    text = report(recommended(advised(design).design, "2026-12-25"), "en")
    rows = re.findall(r"(?m)^\| .*", chapter(text, "Assumptions to confirm"))
    assert rows[2].startswith("| SILENT | Service has to survive the loss of the site")
    assert "what has to survive the loss of the site" in chapter(text, "To decide")


@pytest.mark.usefixtures("nothing_searched")
def test_an_unknown_release_does_not_fill_the_risks_with_those_of_every_release():
    site = "host_release: unknown, host_count: 2, shared_storage: {fc-san: yes}"
    advice = advised(SITE % site + "  - {name: A, site: S, product: other}")
    text = chapter(report(advice, "en"), "Residual risks")
    assert "The risks at S cannot be listed in full" in text
    # only releases before 2016 lack load balancing
    assert "Load can stay uneven" not in text
    assert "Load can stay uneven" in engineer_notes(advice, "en")


@pytest.mark.usefixtures("nothing_searched")
@pytest.mark.parametrize(
    ("language", "label"),
    [("en", "LINUX0, LINUX1 and 4 other workloads"), ("ja", "LINUX0、LINUX1 ほか 4 件")],
)
def test_the_notes_name_many_workloads_once(language, label):
    line = "  - {name: %s%d, site: S, product: other, guest_system: %s}\n"
    kinds = (("LINUX", "linux"), ("WIN", "2025"))
    workloads = "".join(line % (name, n, system) for name, system in kinds for n in range(6))
    text = engineer_notes(advised(CLUSTER + workloads), language)
    tasks, _, lists = text.rpartition(f"{label}**")
    assert "LINUX3" in lists
    assert label in tasks
    assert not re.search(r"(?m)^- \[ \].*LINUX3", tasks)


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
    table = chapter(report(advice, "en"), "2. Required and achieved")
    assert "| A host fails; Mill is lost |" in table
