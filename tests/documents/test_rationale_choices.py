"""Section 2.1, chapter 3 and Appendix D: targets, the comparisons, and the section on backup."""

import re
from functools import cache
from pathlib import Path

import pytest

from documents.report import appendices, report
from facts.design_file import load, parse
from knowledge.search.proposals.variants import recommended

DATE = "2027-01-04"
HERE = Path(__file__).parent
DESIGNS = HERE / "choice_designs"


def path_of(name):
    example = HERE.parents[1] / "examples" / "health-check-2022.yaml"
    return example if name == "open-check" else DESIGNS / f"{name}.yaml"


@cache
def advice_on(name):
    return recommended(load(path_of(name)).design, DATE)


def plain(text):
    """Return a text without source numbers, and with ordinary spaces."""
    return re.sub(r" \\\[[\d, ]+\\\]", "", text).replace("\u00a0", " ")


@cache
def document(name, language="en"):
    return plain(report(advice_on(name), language))


def chapter(name, language="en"):
    return re.search(r"^## 3\..*?(?=^## 4\.)", document(name, language), re.DOTALL | re.MULTILINE)[
        0
    ]


def edited(name, old, new):
    text = path_of(name).read_text(encoding="utf-8")
    assert old in text
    return plain(report(recommended(parse(text.replace(old, new)).design, DATE), "en"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "language", "row"),
    [
        ("guest-cluster", "en", "Case management, Exchange | RTO 15 min | RTO 4 h, RPO 15 min |"),
        ("guest-cluster", "en", "| Local | 2 | Dictation, Printing | RTO 4 h | Not set |"),
        ("open-check", "en", "Reporting, Terminal | Must recover (assumed) | Not set |"),
        ("half-decided-check", "ja", "| 一般 | 6 | 認証基盤 (2 台)、"),
    ],
)
def test_each_tier_stands_beside_its_targets(name, language, row):
    assert row in document(name, language)


@pytest.mark.slow
def test_a_target_does_not_break_across_lines():
    assert "| RTO\u00a030\u00a0min | Not set |" in report(advice_on("small"), "en")


@pytest.mark.slow
def test_added_vms_are_counted_by_site():
    assert (
        "we add 5 VMs: one each for Case database and Exchange at Bristol, and one each for "
        "Active Directory, Case database and Exchange at Cardiff."
    ) in document("guest-cluster")
    assert "we add a domain controller on a small server (No. 2)." in document("small")


def test_designs_that_differ_at_one_site_count_its_hosts():
    text = chapter("guest-cluster")
    assert "| Design at Cardiff | Hosts at Cardiff | Relative cost | Result |" in text
    assert re.findall(r"\| (\d) \| ((?:About )?\d+ %) \|", text) == [
        ("1", "100 %"),
        ("2", "About 120 %"),
        ("3", "About 130 %"),
    ]


def test_a_recovery_cluster_that_is_priced_without_a_spare_host_says_so():
    assert "compared for Cardiff are sized without a spare host" in chapter("guest-cluster")
    assert "without a spare host" not in chapter("small")


def test_a_cheaper_design_is_at_risk_so_the_chosen_one_costs_least_of_the_rest():
    text = chapter("small")
    assert "| 100 % | **Chosen**: costs least of those that meet the requirements |" in text
    assert "| 1 h | About 70 % | **At risk**: may exceed the RTO |" in text


def test_equal_methods_share_a_row_and_keep_the_conditions_of_each_product():
    rows = [line for line in chapter("small").splitlines() if line.startswith("| Hyper-V Replica")]
    assert len(rows) == 1
    assert "| Files, Practice database | 1 h / 10 min | **At risk**" in rows[0]
    assert "SQL Server must be a standalone instance" in rows[0]
    assert "A file server must not be a writable member of DFS Replication" in rows[0]


def test_a_method_that_a_number_explains_refers_to_it():
    text = chapter("guest-cluster")
    assert "| Hyper-V Replica | Exchange | – | **Not supported** (No. 1) |" in text
    assert "| 100 s / none | **Chosen** on request (No. 2) |" in text
    assert "| Case database | 7 min / none | **Recommended** (No. 2) |" in text


def test_both_views_and_the_dag_are_in_the_section_on_two_layers():
    section = chapter("guest-cluster").partition("### 3.3 Two layers of clusters")[2]
    for fact in ("Microsoft recommends", "The wiki page of 2012", "The DAG of Exchange"):
        assert fact in section.partition("### 3.4")[0]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["small", "guest-cluster", "open-check", "half-decided-check"])
def test_every_design_says_that_only_a_backup_brings_data_back(name):
    assert "**Backup.** Only a backup brings back deleted" in chapter(name)
    assert "バックアップでしか復旧できない" in chapter(name, "ja")
    assert ("recovery points of Hyper-V Replica" in chapter(name)) is (name != "small")


def test_the_bandwidth_includes_the_copy_only_if_it_crosses_the_link_between_the_sites():
    included = "The bandwidth in section 5.1 includes this copy."
    assert included in chapter("guest-cluster")
    assert included not in chapter("small")
    assert "about 9 Mbps, which the order does not include" in chapter("small")


def test_a_slow_link_is_why_the_copy_avoids_the_recovery_site():
    # 47 Mbps of replication and 10 Mbps of backups
    assert "複製と合わせて 57 Mbps が必要になり、回線 (20 Mbps) が不足する" in chapter(
        "half-decided-check", "ja"
    )


def test_a_health_check_describes_today_and_names_the_numbers_that_change_it():
    text = chapter("half-decided-check", "ja")
    assert text.startswith("## 3. 保護方式の評価")
    assert "現状の浜松工場では不足している (No. 2)" in text
    assert "現状では、遠隔地にバックアップがない。No. 6 の実施後は、第 3 の拠点" in text
    assert "現状では目標を満たさない (No. 3、4)" in text
    assert "表の値は、No. 1、2、6 の実施後のものである" in text


def test_an_open_health_check_tells_the_method_in_use_and_the_conditions_of_its_replica():
    text = chapter("open-check")
    assert "| Host cluster alone | ERP DB, Files | 6 min / none | **In use**" in text
    assert "Both need spare capacity, which Depot lacks today (No. 1)." in text
    assert "Today this misses the targets (No. 2 and 3)." in text
    assert "**Conditions for Hyper-V Replica.** SQL Server must be a standalone instance" in text


ASKS = """site: Main, processors: 2, memory: 8, disk_gb: 100, survive: {site: yes},
   wishes: {second_copy: hyper-v-replica}"""
ASKING_FOR_REPLICA = f"""
schema: 2
sites: [{{name: Main, host_release: unknown}}, {{name: Far, role: dr, host_release: unknown}}]
workloads:
- {{name: Logon, product: ad-domain-controller, {ASKS}}}
- {{name: Mail, product: exchange, {ASKS}}}
- {{name: Orders, product: sql-server, deployment: ag, {ASKS}}}
- {{name: Portal, product: sharepoint, {ASKS}}}
"""


@pytest.mark.slow
def test_every_product_that_asks_for_hyper_v_replica_is_told_its_support():
    advice = recommended(parse(ASKING_FOR_REPLICA).design, DATE)
    english, japanese = (
        next(line for line in plain(report(advice, language)).splitlines() if title in line)
        for language, title in (("en", "**Conditions for Hyper-V"), ("ja", "サポート条件**"))
    )
    assert "For Logon: Supported. Hosts and guests need Windows Server 2012 or later" in english
    assert "For Mail: Treated as not supported." in english
    assert "For Portal: Not supported." in english
    assert "SQL Server must be a standalone instance" in english
    assert "Logon の場合: サポート対象。" in japanese
    assert "Mail の場合: サポート対象外とみなす。" in japanese


def test_a_domain_controller_at_another_site_is_not_placed_at_the_recovery_site():
    row = next(line for line in chapter("open-check").splitlines() if line.startswith("| AD |"))
    assert row.endswith("| No replica; a domain controller runs at another site |")


@pytest.mark.slow
def test_licences_and_best_cases_are_in_the_appendix():
    text = plain(appendices(advice_on("guest-cluster"), "en")["options"])
    assert "| One standalone host | Standard 464 |" in text
    assert "| Host cluster alone | Case database | 2 to 7 min / none |" in text
    assert "would need the Enterprise edition" in text


@pytest.mark.slow
def test_a_name_full_of_markup_stays_text():
    text = edited("open-check", "Colo", "Co*l_o*")
    assert "Replication to Co\\*l" in text
    assert "Co*l_o*" not in re.search(r"^## 3\..*?(?=^## 4\.)", text, re.DOTALL | re.MULTILINE)[0]


@pytest.mark.slow
def test_a_dhcp_server_with_a_target_is_not_said_to_have_none():
    text = plain(report(advice_on("azure-and-dhcp"), "en"))
    assert "DHCP need not be recovered, because Azure assigns the addresses" in text
    assert "As no target is set for this" not in text
