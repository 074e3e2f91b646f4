"""The rules of the form: what the summary says, how machines are named, and what stays behind."""

import re
from dataclasses import replace
from functools import cache

import pytest

from documents.report import appendices, engineer_notes, report
from documents.summaries.imported_inventory import import_inventory_files
from facts import tiers
from facts.design import Entity
from facts.design_file import parse, write
from facts.inventory.scope import leave_out
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.proposals.variants import recommended
from knowledge.tables.warnings import consequences_by_finding
from knowledge.text.catalogue import LANGUAGES, phrase, wording_catalogue
from knowledge.text.estate.machine_sets import display_name_for_subjects
from knowledge.text.estate.verdict import design_verdict_with_sources
from tests.support.example_advice import AS_OF, designed
from tests.support.outputs.rationale import chapter, findings, happens, order, rows, tables
from tests.support.random_estates import TOPOLOGIES, random_estate

pytestmark = pytest.mark.slow


LEDGER = """Name,Purpose,OS,vCPU,Memory (GB),Disk (GB),Importance
RES-DB,Residents DB,Windows Server 2022,8,64,1000,High
RES-AP1,Residents AP,Windows Server 2022,4,16,200,High
RES-AP2,Residents AP,Windows Server 2022,4,16,200,High
TAX,Tax,Windows Server 2022,4,16,200,High
CARE,Care,Windows Server 2022,2,8,100,High
FAMILY,Family register,Windows Server 2022,2,8,100,High
HEALTH,Health,Windows Server 2022,2,8,100,High
GIS,Maps,Windows Server 2022,2,8,100,Low
LIB,Library,Windows Server 2022,2,8,100,Low
"""
TWO_BUILDINGS = {
    "host_release": "2025",
    "shared_storage.fc-san": "yes",
    "witness.two_places": "yes",
    "places.round_trip": "up-to-1",
    "existing.storage": "yes",
    "volume_gb": 10_000,
}
HIGH = {"survive.site": "yes", "tolerated.outage": 900, "disaster.outage": 3600}
OLD = ["Windows Server 2003"] * 7 + ["Windows Server 2012"] * 60 + ["Windows Server 2008 R2"] * 45
SCOPE = "Systems and recovery targets"
BRANCH = "- {name: Plant %s, host_release: 2025}\n"
AT_BRANCH = (
    "- {name: MES %s, site: Plant %s, product: other, memory: 8, processors: 2, disk_gb: 99}\n"
)


def design_of(content, **options):
    return parse(
        import_inventory_files([("list.csv", content.encode())], "en", **options).design
    ).design


@cache
def city(**site):
    design = design_of(LEDGER)
    design = replace(design, tiers=(Entity("High", HIGH), Entity("Low", {"survive.site": "no"})))
    low = [own.name for own in design.workloads if own.machines[0].name in ("GIS", "LIB")]
    design = tiers.assign_workloads_to_tier(
        design, [own.name for own in design.workloads], design.tiers[0]
    )
    design = tiers.assign_workloads_to_tier(design, low, design.tiers[1])
    sites = (replace(design.sites[0], answers={**TWO_BUILDINGS, **site}),)
    return recommended(replace(design, sites=sites), AS_OF)


@cache
def estate():
    systems = [*OLD, *["Windows Server 2022"] * 8]
    lines = (f"vm{number:03},{system},2,4,50,C1" for number, system in enumerate(systems))
    design = design_of("\n".join(["Name,OS,vCPU,Memory (GB),Disk (GB),Cluster", *lines]))
    unsupported = {
        own.name: names
        for own in design.workloads
        if (names := [vm.name for vm in own.machines if vm.guest_system == "2003"])
    }
    return recommended(leave_out(design, unsupported, "unsupported"), AS_OF)


@cache
def branches():
    text = "schema: 1\nsites:\n" + "".join(BRANCH % name for name in "ABCDEF")
    text += "workloads:\n" + "".join(AT_BRANCH % (name, name) for name in "ABCDEF")
    return recommended(parse(text).design, AS_OF)


def test_summary_holds_all_that_is_needed_to_decide_in_this_order():
    summary = chapter(report(city(), "en"), "1. Summary")
    parts = ["4 hosts", "9 virtual machines", "```mermaid", "| Failure |", "4 servers", "| Issue |"]
    places = [summary.index(part) for part in parts]
    assert places == sorted(places)


def test_each_system_has_the_limit_of_its_tier():
    lost = happens(report(city(), "en"), "one building is lost")
    unlimited = " ".join(whom for whom, row in lost.items() if row.target != "RTO 1 h")
    assert set(unlimited.split()) - {"and"} == {"Library", "Maps"}


def test_a_verdict_that_rests_on_a_purchase_and_a_vendor_says_so():
    text = report(city(), "en")
    lost = happens(text, "one building is lost").values()
    assert {row.way.endswith("(with conditions)") for row in lost if "1 h" in row.target} == {True}
    conditions = [row for row in findings(text) if row["Decision"] == "To confirm"]
    numbers = f"(No. {conditions[0]['No.']} to {conditions[-1]['No.']})"
    result = chapter(text, "1. Summary").split("**")[1]
    assert ("provided that" in result, numbers in result) == (True, True)
    asked = " ".join(row["Our recommendation"] for row in conditions)
    assert all(word in asked for word in ("second storage", "replicate", "witness"))
    assert assessment_of(city()).status == "met"
    on_screen = design_verdict_with_sources(assessment_of(city()), "en")
    assert all(word in on_screen for word in ("second storage", "mirror", "witness"))


@pytest.mark.release
def test_one_that_rests_on_nothing_is_plainly_met():
    text = report(recommended(designed("sized-small-firm-2025"), AS_OF), "en")
    summary = chapter(text, "1. Summary")
    assert summary.split("**")[1] == "This design meets all specified requirements."
    assert not re.search("with conditions|provided that|Not met|At risk|Unknown", summary)


def test_the_systems_of_the_ledger_are_named_and_every_machine_is_listed():
    text = report(city(), "en")
    high, low = rows(text, "Tier", "Systems")
    assert (high["VMs"], low["VMs"]) == ("7", "2")
    assert "Residents (3)" in high["Systems"]
    listed = {row["VM"]: row for row in rows(text, "VM", "Purpose")}
    assert len(listed) == 9
    assert [*listed["RES-DB"].values()][1:] == [
        *("Residents DB", "High", "Windows Server 2022", "8 / 64 / 1,000")
    ]


def test_a_part_of_a_system_is_not_called_by_the_name_of_the_whole():
    blueprint = blueprint_of(city())
    machines = "name,processors,memory_gb,disk_gb,purpose,group\\n%s,2,8,50,%s,ERP"
    line = '- {name: %s, site: S, product: other, machines: "%s"}\n'
    text = "schema: 1\nsites: [{name: S, host_release: 2025}]\nworkloads:\n"
    text += "".join(line % (name, machines % (name, f"ERP {name}")) for name in ("DB", "AP"))
    split = blueprint_of(recommended(parse(text).design, AS_OF))
    assert display_name_for_subjects(split, ["DB"], "en") == "ERP DB"
    assert display_name_for_subjects(split, ["DB", "AP"], "en") == "ERP"
    assert display_name_for_subjects(blueprint, blueprint.workloads, "ja") == "全 9 台"


@pytest.mark.release
def test_what_stays_behind_is_counted_in_summary_and_named_in_the_appendix():
    text = report(estate(), "en")
    assert re.search("runs 113 virtual machines.* leaves out 7 VMs", chapter(text, "1. Summary"))
    assert "Of the 120 VMs in the inventory, 113 are in scope" in chapter(text, SCOPE)
    assert "7 VMs" in chapter(text, "To arrange beforehand")
    *_, total = rows(text, "Operating system", "Not in scope")
    assert (total["In scope"], total["Not in scope"]) == ("113", "7")
    assert "14 vCPUs, 28 GB of memory and 350 GB" in text
    listed = rows(appendices(estate(), "en")["machines"], "VM")
    staying = [row["VM"] for row in listed if row["Runs on"].startswith("Left out")]
    assert (len(listed), staying) == (120, [f"vm{number:03}" for number in range(7)])
    assert rows(text, "VM") == []  # too many for the one file


def test_ended_support_is_counted_in_machines():
    text = report(estate(), "en")
    assert any("105 VMs" in row["Issue"] for row in findings(text))
    systems = rows(text, "Operating system", "Support")
    support = {row["Operating system"]: row["Support"] for row in systems}
    assert support["Windows Server 2012"].startswith("Ended on 10 October 2023")
    assert support["Windows Server 2022"].startswith("Supported")


@pytest.mark.release
def test_identical_sites_are_described_once():
    text = report(branches(), "en")
    (servers,) = (row for row in order(text) if row["Item"] == "Server")
    assert (servers["Quantity"], servers["Where"]) == ("12", "2 each at all 6 sites")
    assert [row["Resource"] for row in rows(text, "Resource")] == [
        *("Processors, one host down", "Memory, one host down", "Disk space")
    ]
    assert {row[1] for head, *body in tables(text) if "Recovery" in head for row in body} == {
        "All systems"
    }


@pytest.mark.release
def test_a_stopped_service_is_restarted_only_where_it_is_watched():
    advice = recommended(designed("reference-design-2022"), AS_OF)
    stopped = happens(engineer_notes(advice, "en"), "its service stops")
    assert stopped["PRINT"].way == "automatic restart"
    (unwatched,) = (effect for whom, effect in stopped.items() if "APP-MES" in whom)
    assert unwatched.way == "down until restarted by hand"
    effects = {row["Event"]: row["Effect"] for row in rows(report(advice, "en"), "Event", "Effect")}
    by_hand = effects["A service stops inside a VM"]
    assert ("APP-MES" in by_hand, "PRINT" in by_hand) == (True, False)


def test_prices_get_columns_and_ports_then_have_lines_of_their_own():
    plain = order(report(city(), "en"))
    assert "2 Fibre Channel ports" in plain[0]["Specification"]
    server = assessment_of(city()).order_items[0]
    design = replace(city().design, prices={server.price_code: 1000}, proposed={})
    priced = order(report(recommended(design, AS_OF), "en"))
    assert (priced[0]["Unit price"], priced[0]["Amount"]) == ("1,000", "4,000")
    assert [row["Quantity"] for row in priced if row["Item"] == "HBA port"] == ["8"]


@pytest.mark.release
def test_limits_that_come_with_a_tier_are_not_listed_as_unused_answers():
    text = "schema: 1\ntiers: [{name: Low, survive: {site: no}, disaster: {outage: 3 d}}]\n"
    text += "sites: [{name: S, host_release: 2025}]\n"
    text += "workloads: [{name: A, site: S, product: other, tier: Low%s}]"
    inherited, own = (
        chapter(report(recommended(parse(text % more).design, AS_OF), "en"), "Not checked")
        for more in ("", ", disaster: {outage: 2 d}")
    )
    assert ("not used" in inherited, "not used" in own) == (False, True)


def from_text(sites, *workloads):
    lines = "".join(f"- {{{workload}}}\n" for workload in workloads)
    return recommended(parse(f"schema: 1\nsites: [{sites}]\nworkloads:\n{lines}").design, AS_OF)


def test_machines_that_the_list_keeps_out_of_scope_stay_and_are_named():
    lines = [f"{line},{'No' if ',Low' in line else 'Yes'}" for line in LEDGER.splitlines()[1:]]
    design = design_of("\n".join([LEDGER.splitlines()[0] + ",In scope", *lines]))
    text = report(recommended(design, AS_OF), "en")
    assert "Maps and Library" in chapter(text, "To arrange beforehand")
    assert "Maps (GIS) and Library (LIB)" in chapter(text, SCOPE)


def test_remarks_on_machines_that_stay_or_retire_are_quoted_and_no_others_are_kept():
    size = "Windows Server 2022,2,8,100"
    design = design_of(
        "Name,Purpose,OS,vCPU,Memory (GB),Disk (GB),In scope,Notes\n"
        f"APP,Sales,{size},Yes,keep the password safe\n"
        f"TEL1,Telephony,{size},No,Stays on VMware until 2028\n"
        f"TEL2,Telephony,{size},No,Stays on VMware until 2028\n"
        f"OLD,Intranet,{size},Retire,To be retired in March\n"
        f"FAX,Fax,{size},No,login admin / hunter2\n"
    )
    assert ("password" in write(design), "hunter2" in write(design)) == (False, False)
    text = report(recommended(parse(write(design)).design, AS_OF), "en")
    scope = chapter(text, SCOPE)
    assert re.search(
        r"Telephony \(TEL1\) and Telephony \(TEL2\)[^;.]*Stays on VMware until 2028", scope
    )
    assert re.search(
        r"Intranet \(OLD\) as retired or retiring\. [^;.]*To be retired in March", scope
    )
    assert "until 2028" in next(row for row in rows(text, "VM") if row["VM"] == "TEL1")["Runs on"]


def test_a_remark_is_kept_beside_a_column_of_annotations():
    design = design_of(
        "VM,CPUs,Memory (GB),Disk (GB),Annotation,In scope,Remarks\n"
        "app01,2,8,100,Finance,Yes,\n"
        "tel01,4,12,110,Telephony,No,Stays on VMware until 2028\n"
        "fax01,4,12,110,Fax,No,login admin / hunter2\n"
    )
    assert [entry.remark for entry in design.left_out if entry.remark] == [
        "Stays on VMware until 2028"
    ]


@pytest.mark.release
def test_copies_at_two_sites_get_a_row_each_and_keep_the_growth_of_their_own():
    copied = "product: other, memory: 9, processors: 2, disk_gb: 80, survive: {site: yes}"
    advice = from_text(
        "{name: HQ, host_release: 2025, growth_percent: 20}, {name: Depot, host_release: 2025}",
        f"name: ERP, site: HQ, {copied}, second_copy: {{site: Depot}}",
        f"name: Scan, site: Depot, {copied}, second_copy: {{site: HQ}}",
    )
    text = report(advice, "en")
    targets = {row["Systems"]: row["Kept at"] for row in rows(text, "Replication")}
    assert targets == {"ERP": "Depot", "Scan": "HQ"}
    assert "20 % growth for the VMs of HQ. Replicas grow with their source." in text


@pytest.mark.release
def test_two_controllers_replicate_to_each_other_and_need_no_replica():
    controllers = "name: DC, site: S, product: ad-domain-controller, instances: 2"
    database = "name: DB, site: S, product: sql-server, tolerated: {outage: 1 min}"
    advice = from_text("{name: S, host_release: 2025}", controllers, database)
    local = "Protection within the site"
    (row,) = (row for row in rows(report(advice, "en"), local) if row["Systems"] == "DC")
    assert "Several domain controllers" in row[local]
    assert [*row] == ["Systems", local]  # nothing has a second copy


def test_machines_that_have_only_host_names_go_by_them():
    names = ["dc01", "dc02", "dc03", *(f"vm{number}" for number in range(9))]
    lines = (f"{name},Windows Server 2022,2,4,50" for name in names)
    design = design_of("\n".join(["Name,OS,vCPU,Memory (GB),Disk (GB)", *lines]))
    failed = happens(engineer_notes(recommended(design, AS_OF), "en"), "its service stops")
    assert failed["dc01, dc02 and dc03"].way == "automatic failover"


def test_machines_that_miss_one_limit_get_one_decision_with_each_cure():
    limit = "site: S, tolerated: {outage: 1 min}, product: "
    advice = from_text(
        "{name: S, host_release: 2025, host_count: 3, standing: yes, shared_storage: {iscsi: yes}}",
        f"name: DB, {limit} sql-server, product_release: 2022, deployment: standalone",
        f"name: DC, {limit} ad-domain-controller, deployment: standalone",
    )
    (missed,) = (row for row in findings(report(advice, "en")) if "RTO" in row["Issue"])
    assert re.search(r"\bDB\b.*availability group", missed["Our recommendation"])
    assert re.search(r"\bDC\b.*several domain controllers", missed["Our recommendation"])


@pytest.mark.release
def test_support_that_ends_within_a_year_has_to_be_arranged_for():
    """Windows Server 2016 is supported until 12 January 2027, and 2019 two years longer."""
    site, lab = "{name: S, host_release: 2025}", "name: Lab, site: S, product: other, guest_system:"
    soon, later = (report(from_text(site, f"{lab} {year}"), "en") for year in (2016, 2019))
    assert "2027. Upgrade Lab" in chapter(soon, "Main risks")
    assert "Upgrade Lab" not in later


@pytest.mark.release
def test_a_site_does_not_take_the_growth_of_a_controller_that_is_added_there():
    size = "memory: 8, processors: 2, disk_gb: 80"
    advice = from_text(
        "{name: HQ, host_release: 2025, growth_percent: 20}, {name: Depot, host_release: 2025}",
        f"name: DC, site: HQ, product: ad-domain-controller, {size}",
        f"name: Scan, site: Depot, product: other, survive: {{isolation: yes}}, {size}",
    )
    assert blueprint_of(advice).added_controllers
    assert re.findall(r"(\d+) % growth for the VMs of (\w+)\.", report(advice, "en")) == [
        ("20", "HQ")
    ]


def test_summary_says_that_sizes_are_only_typical():
    """APP-MES has the sizes with which a SQL Server starts, so somebody has typed them."""
    design = designed("reference-design-2022")
    by_role = tuple(replace(workload, typical_size=True) for workload in design.workloads)
    text = report(recommended(replace(design, workloads=by_role), AS_OF), "en")
    (sentence,) = re.findall(r"[^.]*typical values", chapter(text, "1. Summary"))
    assert ("PRINT" in sentence, "APP-MES" in sentence) == (True, False)


def test_several_domain_controllers_stand_in_for_each_other_whatever_fails():
    controller = "site: S, product: ad-domain-controller, instances: 1"
    advice = from_text("{name: S, host_release: 2025}", *(f"name: {n}, {controller}" for n in "AB"))
    stopped = happens(engineer_notes(advice, "en"), "its service stops")
    assert stopped["Both VMs"].way == "automatic failover"


def test_the_proposal_names_the_one_method_inside_the_guests():
    database = "name: DB, site: S, product: sql-server, tolerated: {outage: 1 min}"
    text = report(from_text("{name: S, host_release: 2025}", database), "en")
    assert "availability group" in chapter(text, "1. Summary").partition("###")[0]  # the diagram
    (row,) = rows(text, "Protection within the site")
    assert row["Protection within the site"].startswith("Availability group")


def test_the_appendix_of_answers_gives_no_size_for_machines_that_differ():
    assert "Memory of each" not in appendices(city(), "en")["answers"]


def samples():
    yield from (city(), estate(), branches(), recommended(designed("reference-design-2022"), AS_OF))
    for seed, topology in enumerate(TOPOLOGIES):
        yield recommended(random_estate(seed, 8, topology), AS_OF)


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_rationale_keeps_the_form(language):
    for advice in samples():
        text = report(advice, language)
        prose = re.sub(r"(?s)```.*?```|\[[^\]]*\]\(http\S+\)", "", text)
        # Only the failures in the summary and the networks of several sites have a sixth column.
        networks = chapter(text, phrase("rationale.section.networks", language))
        wide = [*tables(text.partition("\n## 2")[0]), *tables(networks)]
        assert [table[0] for table in tables(text) if len(table[0]) > 5 + (table in wide)] == []
        assert re.findall(r"(?i).{0,40}(?:workload|ワークロード|\d+ other|ほか \d+).*", prose) == []
        generated = (own.name for own in advice.design.workloads if "(" in own.name)
        assert [name for name in generated if name in prose] == []
        # A heading has text or a heading of the next level under it.
        assert re.findall(r"(?m)^(#+) (.*)\n\n(?=#+ )(?!\1# )", text) == []
        sections = set(re.findall(r"(?m)^#+ (\d+(?:\.\d+)?)\.? ", text))
        cited = re.findall(r"(?:section|chapter) (\d+(?:\.\d+)?)|(\d+(?:\.\d+)?) [節章]", prose)
        assert {"".join(numbers) for numbers in cited} <= sections
        captions = re.findall(r"(?m)^表 (\d+-\d+)　", text)
        assert set(re.findall(r"表 (\d+-\d+)", text)) == set(captions)
        assert bool(captions) == (language == "ja")


@pytest.mark.release
def test_no_requirement_that_is_missed_is_absent_from_summary():
    words = {"not-met": "Not met", "at-risk": "At risk", "unknown": "Unknown"}
    for advice in samples():
        expected = {words[row.status] for row in assessment_of(advice).rows if row.status in words}
        text = report(advice, "en")
        summary = chapter(text, "1. Summary")
        assert set(re.findall(r"\*\*(Not met|At risk|Unknown)\*\*", summary)) <= expected
        has_findings = "### Findings and decisions" in summary
        assert has_findings == bool(expected)
        assert findings(summary) or not expected


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_remedy_belongs_to_a_warning_that_also_says_what_can_happen(language):
    remedies = [key for key in wording_catalogue() if re.fullmatch(r"finding\..*\.remedy", key)]
    assert len(remedies) > len(consequences_by_finding()) / 2
    for key in remedies:
        finding = key.removesuffix(".remedy")
        assert finding.removeprefix("finding.") in consequences_by_finding()
        assert wording_catalogue()[finding][language].strip()
        assert wording_catalogue()[key][language].endswith((".", "。"))


@pytest.mark.release
def test_a_recovery_site_that_the_advisor_picked_is_named_as_a_proposal():
    design = parse("""
    schema: 1
    sites: [{name: HQ, host_release: 2025}, {name: North, host_release: 2025},
            {name: South, host_release: 2025}]
    workloads:
    - {name: ERP, site: HQ, product: other, disaster: {outage: 4 h}}
    - {name: Till, site: North, product: other}
    - {name: Shop, site: South, product: other}
    """).design
    advice = recommended(design, AS_OF)
    blueprint = blueprint_of(advice)
    target = blueprint.clusters[blueprint.workloads["ERP"].copy.target].site
    assert f"Recovering at {target} is our proposal" in report(advice, "en")


@pytest.mark.release
def test_direct_cables_and_a_running_controller_are_told_as_such():
    design = parse("""
    schema: 1
    sites: [{name: HQ, host_release: 2025, host_count: 2, shared_storage: {s2d: yes}},
            {name: DR, role: dr, host_release: 2025}]
    workloads:
    - {name: ERP, site: HQ, product: other, instances: 3, disaster: {outage: 4 h}}
    - {name: DC, site: HQ, product: ad-domain-controller, disaster: {outage: 4 h}}
    """).design
    text = report(recommended(design, AS_OF), "en")
    recovery_site = text.partition('subgraph s1["DR"]')[2].partition("\n  end")[0]
    assert "ERP<br/>3 VMs, off" in recovery_site
    assert "DC<br/>1 VM, automatic failover" in recovery_site
    ports = [row["Ports of each host"] for row in rows(text, "Network", "Ports of each host")]
    assert "2 × 10 Gbps, directly to the other host" in ports
