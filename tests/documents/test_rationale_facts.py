"""Reasons, names, dates and units that a customer would check."""

import re
from dataclasses import replace

import pytest

from documents.report import appendices, in_one, report
from facts.design_file import parse, write
from facts.sections.left_out import LeftOut
from facts.sections.machines import Machine
from knowledge.reasoning.advisor import advise
from knowledge.search.proposals.variants import adopted, recommended, variants_of
from tests.support.designs.report_designs import CLUSTER, SITE, SIZE, advised
from tests.support.example_advice import AS_OF
from tests.support.example_advice import advised as example
from tests.support.outputs.rationale import chapter, findings, rows

pytestmark = pytest.mark.slow


APP = f"  - {{name: A, site: S, product: other, {SIZE}}}\n"
CONTROLLERS = f"  - {{name: DC, site: S, product: ad-domain-controller, instances: 2, {SIZE}}}"
NO_STORAGE = "shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}"


def why_standalone(advice):
    (row,) = (own for own in rows(report(advice, "en"), "Why") if own["Setting"] == "Hosts")
    return row["Why"]


@pytest.mark.release
def test_proposed_standalone_hosts_do_not_blame_missing_storage():
    first = recommended(parse(SITE % "host_release: 2025" + CONTROLLERS).design, AS_OF)
    (advice,) = (
        variant.advice
        for variant in variants_of(first)
        if variant.advice.decision("platform", "S").chosen == "standalone"
    )
    assert why_standalone(advice).startswith("No requirement here calls for a host cluster")
    taken = recommended(parse(write(adopted(advice.design))).design, AS_OF)
    assert why_standalone(taken).startswith("No requirement here calls for a host cluster")
    assert "have no shared storage" not in "".join(appendices(advice, "en").values())


def test_storage_that_is_stated_to_be_missing_stays_the_reason():
    advice = advised(SITE % f"host_release: 2025, host_count: 2, {NO_STORAGE}" + CONTROLLERS)
    assert "have no shared storage" in why_standalone(advice)


@pytest.mark.parametrize(("count", "named"), [(1, "Fax inbox (OLD0)."), (5, "Fax (5).")])
def test_a_few_machines_that_stay_are_named_and_more_by_their_system(count, named):
    machines = (Machine(f"OLD{n}", purpose="Fax inbox", group="Fax") for n in range(count))
    left_out = tuple(LeftOut(machine, "chosen", "S") for machine in machines)
    design = replace(parse(CLUSTER % "" + APP).design, left_out=left_out)
    assert f"present platform keeps {named}" in report(advise(design, AS_OF), "en")


@pytest.mark.parametrize(("power", "is_needed"), [("", True), ("off", False)])
def test_the_old_platform_is_kept_only_for_a_machine_that_runs(power, is_needed):
    left_out = (LeftOut(Machine("OLD", power=power), "chosen", "S"),)
    text = report(advise(replace(parse(CLUSTER % "" + APP).design, left_out=left_out), AS_OF), "en")
    assert ("keep the present platform" in text) == is_needed
    assert ("The present platform is needed" in text) == is_needed


def test_oracle_on_linux_cites_no_guide_for_windows():
    oracle = "  - {name: DB, site: S, product: oracle-database, guest_system: linux}"
    sources = chapter(report(advised(CLUSTER % "" + oracle), "en"), "Sources")
    assert "virtualization-matrix" in sources
    assert "for Microsoft Windows" not in sources


@pytest.mark.parametrize(
    ("as_of", "sentence"),
    [
        ("2026-12-01", "14 July 2026, paid security updates"),
        ("2026-03-01", "extended support until 14 July 2026"),
    ],
)
def test_the_risk_of_an_old_release_names_it_and_its_date(as_of, sentence):
    database = "  - {name: DB, site: S, product: sql-server, product_release: 2016}"
    text = report(advise(parse(CLUSTER % "" + database).design, as_of), "en")
    assert any(
        re.search(f"SQL Server 2016.*{sentence}", row["What can happen"])
        for row in rows(text, "Risk")
    )


def test_space_that_was_stated_in_gb_is_explained_beside_the_capacity():
    # 120,000 × 2^30 bytes are 128.8 × 10^12
    text = report(advised(CLUSTER % ", volume_gb: 120000" + APP), "en")
    assert "drive makers count: the specified 120,000 GB are 128.8 TB" in chapter(text, "Capacity")
    assert text.count("drive makers") == 1
    assert "drive makers" not in report(advised(CLUSTER % "" + APP), "en")


def test_a_risk_that_is_decided_in_summary_is_not_repeated():
    text = report(advised(CLUSTER % "" + CONTROLLERS), "en")
    (finding,) = (
        row for row in findings(text) if "on the cluster, nobody can sign" in row["Issue"]
    )
    assert not [row for row in rows(text, "What to do") if "domain controller" in row["Risk"]]
    pointer = rf"Section 2\.2 describes the risks? of No\. [^.]*\b{finding['No.']}\b"
    assert re.search(pointer, chapter(text, "Risks that remain"))


def test_typical_sizes_are_to_be_confirmed_in_summary_and_listed_as_an_assumption():
    sizes = "  - {name: A, site: S, product: other, processors: 2, memory: 8, disk_gb: 100"
    text = report(advised(CLUSTER % "" + sizes + ", typical_size: yes}"), "en")
    for title in ("1. Summary", "Assumptions to confirm"):
        assert chapter(text, title).count("typical values") == 1
    assert text.count("typical values") == 2


@pytest.mark.parametrize(
    ("host", "releases"),
    [
        ("2012R2", ["Any", "Any", "2012 and later", "2012 and later"]),
        ("2025", ["Any", "2012 and later", "2012 and later", "2016 and later"]),
    ],
)
def test_each_storage_for_a_guest_cluster_has_its_oldest_guest(host, releases):
    site = SITE % f"host_release: {host}, host_count: 3, shared_storage: {{fc-san: yes}}"
    urgent = "  - {name: A, site: S, product: other, tolerated: {outage: 1 min}}"
    table = rows(in_one(advised(site + urgent), "en"), "Shared storage", "Condition")
    assert [row["Windows Server of the guests"] for row in table] == releases


@pytest.mark.parametrize("standing", ["no", "yes"])
def test_hosts_are_described_beside_their_load_only_if_the_order_list_lacks_them(standing):
    advice = advised(CLUSTER % f", host_cores: 24, host_memory: 200, standing: {standing}" + APP)
    assert ("24 cores" in chapter(report(advice, "en"), "Capacity")) == (standing == "yes")
    (host,) = rows(appendices(advice, "en")["details"], "Cores per host")
    assert (host["Cores per host"], host["vCPUs per host"]) == ("24", "94")


def test_standalone_hosts_that_hold_their_machines_get_no_warning_of_a_restart():
    # 32 + 8 GB fit on each host, but not 32 GB beside both of 8 GB
    site = SITE % f"host_release: 2025, host_count: 2, host_memory: 44, {NO_STORAGE}"
    line = "  - {name: %s, site: S, product: other, memory: %s, survive: {host: no}}\n"
    sizes = {"A": 32, "B": 32, "C": 8, "D": 8}
    advice = advised(site + "".join(line % own for own in sizes.items()))
    assert chapter(report(advice, "en"), "Capacity").strip().endswith("are well distributed.")


def test_an_added_domain_controller_is_no_standby():
    names = {row["VM"] for row in rows(report(example("reference-design-2022"), "en"), "Runs on")}
    assert {"AD (new)", "MAIL (new standby)"} <= names


def test_the_sizes_of_another_role_are_not_called_typical():
    of_an_application = "typical_size: yes, processors: 2, memory: 8, disk_gb: 100"
    dc = f"  - {{name: DC, site: S, product: ad-domain-controller, {of_an_application}}}"
    text = report(advised(CLUSTER % "" + dc), "en")
    assert "typical values" not in chapter(text, "1. Summary")
    assert "uses typical values for the vCPUs." in text  # a controller starts with 2 as well


def test_the_scope_says_for_whom_machines_are_added():
    database = f"  - {{name: DB, site: S, product: sql-server, deployment: ag, {SIZE}}}"
    assert "we add 1 VM for DB." in report(advised(CLUSTER % "" + database), "en")


def test_the_old_platform_and_machines_listed_by_their_role_are_named_plainly():
    design = parse(CLUSTER % "" + APP + CONTROLLERS).design
    machines = tuple(Machine(f"dc{n}", 2, 6, 90, group="Domain controller") for n in (1, 2))
    workloads = (
        design.workload("A"),
        replace(design.workload("DC"), machines=machines, imported_name="DC"),
    )
    left_out = (LeftOut(Machine("vcsa01"), "platform", "S"),)
    text = report(advise(replace(design, workloads=workloads, left_out=left_out), AS_OF), "en")
    assert "vcsa01 manages the old platform and does not move" in text
    assert "| Domain controller |" in text


@pytest.mark.release
def test_a_campus_cluster_does_not_take_the_credit_for_a_group_on_it():
    design = parse(
        SITE
        % "host_release: 2025, witness: {two_places: yes}"
        + f"  - {{name: DB, site: S, product: sql-server, sql_edition: standard, {SIZE},"
        " tolerated: {outage: 1 min}, disaster: {loss: 0, outage: 15 min}}"
    ).design
    advice = recommended(design, AS_OF)
    text = report(advice, "en") + "".join(appendices(advice, "en").values())
    assert "(campus cluster) with availability group | 10 s to 1 min" in text
    assert "| Availability group (a further replica at another site) |" in text
    # 4 hosts with 2 ports of each speed, on 4 switches
    (switch,) = (row for row in text.splitlines() if row.startswith("| Switch |"))
    assert "At least 2 ports at 10 Gbps and 2 ports at 25 Gbps" in switch


@pytest.mark.release
def test_the_loss_of_transactions_applies_to_every_replicated_system():
    copied = f"site: S, {SIZE}, survive: {{site: yes}}, second_copy: {{site: Far}}"
    design = f"""schema: 1
sites:
  - {{name: S, host_release: 2025, host_count: 2, shared_storage: {{iscsi: yes}}}}
  - {{name: Far, role: dr, host_release: 2025, host_count: 1}}
workloads:
  - {{name: Ledger, product: sql-server, {copied}}}
  - {{name: Routes, product: other, {copied}}}
  - {{name: Local, product: other, site: S, {SIZE}}}
"""
    risks = rows(report(advise(parse(design).design, AS_OF), "en"), "Risk")
    (risk,) = (row for row in risks if row["Risk"].startswith("A database in a replicated VM"))
    # Routes may hold a database too, so the risk must not be narrowed to Ledger.
    assert not re.search("Ledger|Routes|Local|applies to", str(risk))


@pytest.mark.parametrize(("memory", "is_warned"), [(124, True), (110, False)])
def test_hosts_that_are_nearly_full_are_remarked_on(memory, is_warned):
    hosts = "host_release: 2025, host_count: 2, host_memory: 128, shared_storage: {iscsi: yes}"
    machine = f"  - {{name: A, site: S, product: other, memory: {memory}, processors: 2}}"
    text = report(advised(SITE % hosts + machine), "en")
    assert ("would be almost full" in text) == is_warned
