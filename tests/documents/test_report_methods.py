"""The chapter "Why this design": designs, methods, combining clusters, and the loss of a site."""

import json
import re
from dataclasses import replace

import pytest

from documents.chapters.choices import method_cases
from documents.report import appendices, engineer_notes, in_one, report
from documents.summaries.imported_inventory import import_inventory_files
from documents.summaries.methods import methods_json
from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import recommended, variants_of
from knowledge.text.catalogue import phrase
from knowledge.text.search.proposals import descriptive_variant_name
from tests.support.designs.branch_design import branches
from tests.support.designs.method_designs import AS_OF, random_design
from tests.support.designs.report_designs import SITE, advised
from tests.support.each import each
from tests.support.example_advice import advised as example
from tests.support.example_advice import designed
from tests.support.outputs.design_chapters import LOCAL, cited, comparisons, protection
from tests.support.outputs.rationale import chapter, findings, rows

pytestmark = pytest.mark.slow


CLUSTER = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
SQL = "  - {name: DB, site: S, product: sql-server%s}\n"


def section(text, key):
    return chapter(text, phrase(f"rationale.section.{key}", "en"))


def site_loss(text):
    return chapter(text, "Backup and loss of the site")


def source(record):
    return guidance()[record].primary.source


def verdicts(table):
    return {method: re.split(r"[:.]| \(", row["verdict"])[0] for method, row in table.items()}


@pytest.mark.release
@each("seed", range(3))
def test_all_outputs_name_the_same_method(seed):
    design = random_design(seed)
    advice = recommended(replace(design, workloads=design.workloads[:1]), AS_OF)
    (table,) = json.loads(methods_json(advice, [("W0",)], "en"))["workloads"]
    built = assessment_of(advice).blueprint.workloads["W0"]
    chosen = {row["event"]: row for row in table["methods"] if row["chosen"]}
    restart = "hyper-v-replica" if built.host_layer == "nothing" else "host-cluster"
    in_guests = built.guest_layer != "nothing" and built.group.members > 1
    assert chosen["host-loss"]["method"] == (built.guest_layer if in_guests else restart)
    printed = [
        method.removesuffix(" alone").removesuffix(" with shared disks")
        for table in comparisons(in_one(advice, "en"))
        for method, row in table.items()
        if row["verdict"].startswith("Chosen")
    ]
    required = {need.event for need in built.requirements} | {"host-loss"}
    assert printed == [row["label"] for event, row in chosen.items() if event in required]


def test_the_designs_compared_have_their_quantities_and_one_is_chosen():
    sized = "  - {name: A, site: S, product: exchange, memory: 32, processors: 4, disk_gb: 200}"
    advice = recommended(advised(SITE % "host_release: 2025" + sized).design, AS_OF)
    table, variants = rows(report(advice, "en"), "Design", "Result"), variants_of(advice)
    names = [descriptive_variant_name(variant, "en") for variant in variants]
    assert [row["Design"] for row in table] == names
    for row, variant in zip(table, variants, strict=True):
        (cluster,) = assessment_of(variant.advice).blueprint.clusters.values()
        assert int(row["Hosts"]) == cluster.hosts
        assert row["Result"].startswith("Chosen") == (variant is variants[0])
        # Exchange may not be replicated, so nothing brings it back on standalone hosts
        assert row["Result"].startswith("Not enough") == (not cluster.clustered)
    assert table[0]["Relative cost"] == "100 %"
    assert all(re.fullmatch(r"About \d+ %", row["Relative cost"]) for row in table[1:])


@pytest.mark.parametrize(
    "site", ["host_count: 3, shared_storage: {iscsi: yes}", "host_memory: 512"]
)
def test_no_design_is_called_chosen_that_the_document_does_not_describe(site):
    advice = advised(SITE % f"host_release: 2025, {site}" + SQL % ", memory: 8, processors: 2")
    assert rows(report(advice, "en"), "Design", "Result") == []


@pytest.mark.release
def test_designs_that_would_read_alike_are_not_listed_twice():
    advice = recommended(parse("schema: 1\n" + branches(4)).design, AS_OF)
    table = rows(report(advice, "en"), "Relative cost")
    assert len(variants_of(advice)) == 1  # every pattern ends in the same standalone hosts
    assert table == []


def test_each_system_has_one_row_with_its_protection_and_its_copy():
    table = protection(report(example("reference-design-2022"), "en"))
    expected = {
        "AD": ("domain controllers", "domain controller"),
        "MAIL": ("DAG", "DAG"),
        "SQL-ERP": ("Availability group", "asynchronous"),
        "WEB-PORTAL": ("NLB", "None"),
        "APP-MES": ("Host cluster", "Hyper-V Replica every 5 min"),
        "BACKUP": ("Host cluster", "None"),
        "PRINT": ("Host cluster", "None"),
    }
    for name, (local, copy) in expected.items():
        (row,) = (row for row in table if name in row["Systems"])
        assert (local in row[LOCAL], copy in row["Replication to Okayama"]) == (True, True), name
    assert len(table) == len(expected) - 1


def test_many_combinations_are_listed_by_method(monkeypatch):
    monkeypatch.setattr("documents.chapters.choices.protection.MAX_ROWS", 3)
    table = rows(report(example("reference-design-2022"), "en"), "Failure", "Method", "Systems")
    for name, methods_used in {
        "WEB-PORTAL": ["Guest NLB", "None"],
        "APP-MES": ["Host cluster", "Hyper-V Replica"],
    }.items():
        assert [row["Method"] for row in table if name in row["Systems"]] == methods_used


def test_a_sentence_with_its_source_stands_for_a_table_of_one_row():
    text = report(advised(CLUSTER + SQL % "" + "  - {name: A, site: S, product: other}"), "en")
    assert protection(text) == []
    assert source("host-cluster-restarts-machines") in cited(text, section(text, "methods"))


def test_a_partner_is_explained_by_the_limit_that_a_restart_would_miss():
    text = report(advised(CLUSTER + SQL % ", deployment: ag, tolerated: {outage: 5 min}"), "en")
    (table,) = comparisons(text)
    assert table["Host cluster alone"]["outage"] == "6 min"
    assert phrase("why_design.partners.needed", "en", whom="DB", span="2 to 6 min") in text
    assert "RTO 5 min" in section(text, "scope").replace("\N{NO-BREAK SPACE}", " ")
    assert (verdicts(table)["Host cluster alone"], verdicts(table)["Availability group"]) == (
        "At risk",
        "Chosen",
    )
    assert cited(text, protection(text)[0][LOCAL]) == {source("sql-availability-group")}


def test_each_method_has_the_vendors_statement_with_its_source():
    text = in_one(example("reference-design-2022"), "en")
    sql, exchange, *_ = comparisons(text)
    assert verdicts(exchange)["Hyper-V Replica"] == "Not supported"
    assert "availability groups" in sql["Hyper-V Replica"]["support"]
    assert verdicts(sql)["Guest cluster with shared disks"] == "Discouraged"
    for row in (*sql.values(), *exchange.values()):
        assert re.search("upported|Needs|must", row["support"])
        assert cited(text, row["support"])


@pytest.mark.release
def test_the_machines_of_one_product_are_compared_once_and_a_release_is_excluded_by_name():
    systems = ["2012"] * 7 + ["2008 R2"] * 5
    lines = (f"sql{n:02},Windows Server {system},4,16,100" for n, system in enumerate(systems))
    content = "\n".join(
        ["Name,OS,vCPU,Memory (GB),Disk (GB)", *lines, "app,Windows Server 2022,2,8,50"]
    )
    design = parse(import_inventory_files([("list.csv", content.encode())], "en").design).design
    text = in_one(recommended(design, AS_OF), "en")
    (table,) = comparisons(text)
    assert "the 12 VMs other than app" in section(text, "methods")
    assert "5 VMs including sql07 and sql08" in table["Availability group"]["support"]
    assert "7 VMs including sql00 and sql01" in table["Availability group"]["verdict"]
    generated = (workload.name for workload in design.workloads if len(workload.machines) > 1)
    assert [name for name in generated if name in text] == []


def test_a_large_design_compares_one_product_and_has_no_search_for_remedies(monkeypatch):
    advice = advised(CLUSTER + SQL % "" + "  - {name: MAIL, site: S, product: exchange}")

    def own_methods():
        names = " ".join(name for table in comparisons(report(advice, "en")) for name in table)
        return ["Availability group" in names, "DAG" in names]

    assert own_methods() == [True, True]
    assert rows(engineer_notes(advice, "en"), "What would work")
    monkeypatch.setattr(method_cases, "MANY_WORKLOADS", 1)
    assert own_methods().count(True) == 1
    assert rows(engineer_notes(advice, "en"), "What would work") == []


def test_what_is_merely_unanswered_is_not_called_unsupported():
    for product, refused in (("other", False), ("print-server, guest_system: 2022", True)):
        advice = advised(CLUSTER + f"  - {{name: A, site: S, product: {product}}}")
        (table,) = comparisons(report(advice, "en"))
        assert (verdicts(table)["Guest cluster with shared disks"] == "Not supported") is refused


@pytest.mark.parametrize(
    ("site", "kinds"),
    [
        ("2008R2, shared_storage: {fc-san: yes}", ["iSCSI"]),
        ("2012R2, shared_storage: {iscsi: yes}", ["iSCSI", "SMB 3", "VHDX"]),
        ("2025, shared_storage: {fc-san: yes}", ["iSCSI", "Fibre Channel", "SMB 3", "VHD Set"]),
    ],
)
def test_only_storage_that_these_hosts_can_give_is_offered_for_a_guest_cluster(site, kinds):
    workload = "  - {name: A, site: S, product: other, tolerated: {outage: 1 min}}"
    text = in_one(advised(SITE % f"host_count: 3, host_release: {site}" + workload), "en")
    table = rows(text, "Shared storage", "Condition")
    assert all(kind in row["Shared storage"] for kind, row in zip(kinds, table, strict=True))
    assert all(cited(text, row["Condition"]) for row in table)


def test_a_guest_cluster_that_is_built_says_why_and_the_views_stand_once():
    text = report(example("fci-on-vhd-set-2019"), "en")
    (finding,) = (row for row in findings(text) if "guest cluster for SQL" in row["Issue"])
    assert "RTO when a host fails (2 min)" in finding["Our recommendation"]
    assert rows(text, "Shared storage", "Condition") == []
    assert chapter(text, "Why this design").count("wiki page of 2012") == 1


@pytest.mark.parametrize(
    "product", ["ad-domain-controller, deployment: multi-master", "sql-server, deployment: ag"]
)
def test_copies_within_one_site_are_not_said_to_be_elsewhere(product):
    workload = f"  - {{name: A, site: S, product: {product}, wishes: {{second_copy: application}}}}"
    text = site_loss(report(advised(CLUSTER + workload), "en"))
    assert f"**Loss of the site.** {phrase('why_design.copy.nothing.all', 'en')}" in text


@pytest.mark.release
def test_replica_is_not_held_out_where_the_hosts_or_the_product_rule_it_out():
    def told(design):
        return site_loss(report(advised(design), "en"))

    mail = "  - {name: MAIL, site: S, product: exchange}\n"
    offer, refusal = "would limit the data loss", "Replica cannot be used"
    assert offer in told(CLUSTER + SQL % "")
    assert "cannot be used for MAIL" in told(CLUSTER + SQL % "" + mail)
    for design in (CLUSTER + mail, CLUSTER.replace("2025", "2008R2") + SQL % ""):
        text = told(design)
        assert (offer in text, refusal in text) == (False, True)


@pytest.mark.release
def test_a_cluster_in_two_locations_holds_also_the_machines_that_need_not_survive():
    design = designed("sized-campus-2025")
    relaxed = [
        replace(own, answers={**own.answers, "survive.site": "no"}) if own.name == "Files" else own
        for own in design.workloads
    ]
    text = report(recommended(replace(design, workloads=tuple(relaxed)), AS_OF), "en")
    *named, row = protection(text)
    assert "Files" not in str(named)
    assert row["Systems"] == "All other systems"
    assert row["Replication"].endswith("(campus cluster)")


@pytest.mark.parametrize(("edition", "expected"), [("standard", True), ("enterprise", False)])
def test_a_cluster_instance_with_a_standby_says_why_it_is_no_availability_group(edition, expected):
    hosts = "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
    advice = advised(
        f"schema: 1\nsites: [{{name: S, {hosts}}}, {{name: DR, role: dr, {hosts}}}]\nworkloads:\n"
        f"  - {{name: A, site: S, product: sql-server, deployment: fci, sql_edition: {edition},"
        " guest_storage: {vhd-set: yes}, survive: {site: yes}, second_copy: {site: DR},"
        " wishes: {second_copy: application}}"
    )
    reason = phrase("why_design.saves-enterprise", "en", whom="A")
    assert (reason in appendices(advice, "en")["options"]) is expected


def test_a_wish_that_is_not_followed_is_named_with_its_reason():
    text = report(example("guest-cluster-wish-2008r2"), "en")
    (line,) = (line for line in section(text, "methods").splitlines() if "“guest cluster”" in line)
    assert source("guest-cluster-needs-shared-storage") in cited(text, line)


@pytest.mark.release
def test_servers_in_both_locations_are_named_beside_the_mirror():
    text = report(recommended(designed("sized-campus-2025"), AS_OF), "en")
    copies = {row["Systems"]: row["Replication"] for row in protection(text)}
    (database,) = (copy for whom, copy in copies.items() if "Records DB" in whom)
    assert database.startswith("A server in each location")
    assert copies["All other systems"].startswith("Mirror across both locations")


def test_an_exception_for_both_layers_is_stated_once():
    override = "{decision: pair, option: nothing+restart-and-live-migration"
    override += ", reason: Budget, decided_by: Sato}"
    design = parse(
        CLUSTER + SQL % f", tolerated: {{outage: 1 min}}, overrides: [{override}]"
    ).design
    text = report(recommended(design, AS_OF), "en")
    assert text.count("Approved exception: Budget") == 1


@pytest.mark.parametrize(
    ("language", "words"),
    [
        ("en", "a backup that is kept on site is lost together with that site"),
        ("ja", "バックアップは、それぞれのサイトの被災時に、サイトとともに失われる"),
    ],
)
def test_a_backup_at_the_lost_site_is_not_offered_for_a_disaster(language, words):
    without_copy = advise(designed("reference-design-2022"), AS_OF)
    assert words in report(without_copy, language)
