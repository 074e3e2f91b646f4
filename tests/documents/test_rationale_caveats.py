"""What the rationale must add, or say only once, so that a figure does not mislead."""

import pytest

from documents.report import appendices, report
from facts.design import Design, Entity
from facts.design_file import parse
from facts.sections.machines import Machine
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from knowledge.text.estate.assessment import duration_range_text
from tests.support.designs.report_designs import CLUSTER, SITE, SIZE, advised
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example
from tests.support.outputs.design_chapters import comparisons
from tests.support.outputs.rationale import chapter, findings, rows

pytestmark = pytest.mark.slow


PROVISIONAL = phrase("front_page.buy.provisional", "en")
TWO_MAY_DO = phrase("front_page.buy.fewer", "en", hosts=2, gb=256)
BRANCH = f"""schema: 1
sites: [{{name: Office, local_controller: listed, host_release: 2025}},
  {{name: Depot, host_release: 2025}}]
workloads:
  - {{name: DC, site: Office, product: ad-domain-controller, instances: 2, {SIZE}}}
  - {{name: Stock, site: Depot, product: other, {SIZE}, survive: {{isolation: %s}}}}
"""


def proposed(design):
    return report(recommended(parse(design).design, AS_OF), "en")


@pytest.mark.parametrize(
    ("site", "workload", "is_provisional", "may_be_two"),
    [
        ("", "instances: 2", True, True),
        ("", "instances: 13", True, False),
        ("", SIZE, False, False),
        (", host_count: 3", "instances: 2", False, False),
    ],
)
def test_hosts_proposed_without_sizes_are_provisional(site, workload, is_provisional, may_be_two):
    machines = f"  - {{name: A, site: S, product: other, {workload}}}"
    summary = chapter(proposed(SITE % f"host_release: 2025{site}" + machines), "1. Summary")
    assert (PROVISIONAL in summary, TWO_MAY_DO in summary) == (is_provisional, may_be_two)


def test_a_guest_that_the_hosts_refuse_is_not_counted_again_as_out_of_support():
    machines = "".join(
        f"  - {{name: {name}, site: S, product: other, guest_system: {system}, {SIZE}}}\n"
        for name, system in (("Scanner", 2003), ("Archive", 2012))
    )
    text = report(advised(CLUSTER % "" + machines), "en")
    problems = [row["Issue"] for row in findings(text)]
    (refused,) = (problem for problem in problems if "Scanner" in problem)
    (outdated,) = (problem for problem in problems if "Archive" in problem)
    assert ("Support has ended" in refused, "Support has ended" in outdated) == (False, True)


@pytest.mark.release
@pytest.mark.parametrize("is_required", [True, False])
def test_running_alone_names_its_premise_and_the_controller_that_it_takes(is_required):
    text = proposed(BRANCH % ("yes" if is_required else "no"))
    assert (phrase("limits.self-contained", "en").removesuffix(".") in text) == is_required
    assert ("and 1 more that we add" in chapter(text, "1. Summary")) == is_required
    reason = "sign in while a WAN link or cluster is down, we add a domain controller at Depot"
    assert (reason in text) == is_required


def test_one_choice_of_storage_is_one_stated_answer():
    storage = "shared_storage: {fc-san: yes, iscsi: no, shared-sas: no, smb3: no, s2d: no}"
    machine = f"  - {{name: A, site: S, product: other, {SIZE}}}"
    advice = advised(SITE % f"host_release: 2025, host_count: 2, {storage}" + machine)
    stated = rows("\n\n".join(appendices(advice, "en").values()), "Specified")
    assert [row["Specified"] for row in stated if row["Specified"] in ("Yes", "No")] == ["Yes"]


@pytest.mark.parametrize(("volume_gb", "is_remarked"), [(1400, True), (4000, False)])
def test_storage_that_is_nearly_allotted_is_remarked_on(volume_gb, is_remarked):
    # 1,000 GB, a little working space and 20 % free come to between 1,330 and 1,400 GB
    machine = """  - {name: A, site: S, product: other, memory: 6, processors: 2, disk_gb: 100,
     instances: 10}"""
    text = report(advised(CLUSTER % f", volume_gb: {volume_gb}" + machine), "en")
    assert (phrase("load.nearly-full.disk", "en", sites="S") in text) == is_remarked


@pytest.mark.parametrize(("outage", "has_standby"), [("1 min", True), ("4 h", False)])
def test_the_order_says_why_a_standby_needs_no_sql_licence(outage, has_standby):
    server = f"""  - {{name: DB, site: S, product: sql-server, sql_edition: standard, {SIZE},
     tolerated: {{outage: {outage}}}}}"""
    order = rows(proposed(CLUSTER % "" + server), "Specification")
    (licence,) = (row for row in order if row["Item"].startswith("SQL Server"))
    assert ("standby" in licence["Specification"]) == has_standby


def test_the_appendix_counts_every_witness_share_and_summary_buys_none():
    advice = example("reference-design-2022")
    witnesses = rows(appendices(advice, "en")["details"], "To configure")
    shares = (row for row in witnesses if row["To configure"].startswith("File share"))
    # one each for the DAG and the availability group, and the DAG's alternate
    assert sum(int(row["Quantity"]) for row in shares) == 3
    assert "share" not in chapter(report(advice, "en"), "To buy")


@pytest.mark.release
def test_methods_for_like_servers_show_the_restart_of_the_slowest():
    hosts = "host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}"
    server = "product: file-server, processors: 2, disk_gb: 90, tolerated: {outage: 4 h}"
    crowd = "".join(
        f"  - {{name: App {n}, site: Busy, product: other, instances: 60, {SIZE}}}\n"
        for n in range(4)
    )
    design = f"""schema: 1
sites: [{{name: Busy, {hosts}}}, {{name: Quiet, {hosts}}}]
workloads:
  - {{name: Large, site: Quiet, memory: 16, {server}}}
  - {{name: Small, site: Busy, memory: 8, {server}}}
{crowd}"""
    advice = advised(design)
    quiet, busy = (
        assessment_of(advice).recovery_row(name, Event.HOST, Measure.RTO).achieved
        for name in ("Large", "Small")
    )
    assert quiet < busy
    (methods,) = comparisons(report(advice, "en"))
    assert methods["Host cluster alone"]["outage"] == duration_range_text((busy[1], busy[1]), "en")
    times = chapter(appendices(advice, "en")["options"], "from the best case to the worst")
    (restart,) = (row for row in rows(times, "Method") if row["Method"] == "Host cluster alone")
    assert [*restart.values()][-1].startswith(duration_range_text(busy, "en"))


@pytest.mark.release
def test_a_number_that_two_sites_share_is_not_read_as_their_sum():
    advice = recommended(
        parse(BRANCH.replace("2025}", "2025, host_count: 2}") % "no").design, AS_OF
    )
    stated = rows(appendices(advice, "en")["answers"], "Specified")
    assert {row["Applies to"] for row in stated if row["Specified"] == "2"} == {
        "Office and Depot (each)"
    }


@pytest.mark.parametrize(("memory", "is_fast"), [(400, True), (100, False)])
def test_a_proposed_faster_network_has_its_reason(memory, is_fast):
    machine = f"  - {{name: A, site: S, product: other, processors: 4, memory: {memory}}}"
    networks = proposed(SITE % "host_release: 2025, shared_storage: {s2d: yes}" + machine)
    assert (phrase("settings.ports.fast.s2d-and-vms", "en", gb=256) in networks) == is_fast


@pytest.mark.parametrize(("outage", "words"), [("1 min", "takes too"), ("5 min", "can take too")])
def test_a_restart_that_cannot_keep_the_limit_is_not_hedged(outage, words):
    server = (
        f"  - {{name: DB, site: S, product: sql-server, {SIZE}, tolerated: {{outage: {outage}}}}}"
    )
    assert f"(2 to 6 min) {words} long" in proposed(CLUSTER % "" + server)


def listed_databases(name, system, **answers):
    machines = tuple(Machine(f"{name}{number}", 2, 8, 100) for number in range(13))
    answers |= {"site": "S", "product": "sql-server", "guest_system": system}
    return Entity(name, answers, machines).named_by_advisor(name)


@pytest.mark.release
@pytest.mark.parametrize("system_tells_apart", [True, False])
def test_assumptions_about_two_sets_of_one_size_keep_their_own_rows(system_tells_apart):
    systems = ("2012", "2016")
    workloads = [listed_databases(f"a{system}-", system) for system in systems]
    if not system_tells_apart:
        workloads += (listed_databases(f"b{it}-", it, product_release="2016") for it in systems)
    design = Design(sites=(Entity("S", {"host_release": "2025"}),), workloads=tuple(workloads))
    assumed = rows(appendices(recommended(design, AS_OF), "en")["answers"], "We assume")
    releases = [row for row in assumed if "SQL Server 20" in row["We assume"]]
    assert [row["We assume"].count("SQL Server 20") for row in releases] == [1, 1]
    for system, row in zip(systems, releases, strict=True):
        assert row["Applies to"] == f"13 VMs including a{system}-0 and a{system}-1"
