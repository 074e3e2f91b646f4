"""The report says whether the design carries its load: first in a line, then with the numbers."""

import re

import pytest

from documents.report import appendices, report
from knowledge.estate.assessment.evaluate import assessment_of
from tests.support.designs.report_designs import SITE, advised
from tests.support.outputs.rationale import chapter, explanations, findings, happens, rows

LOADED = """
schema: 1
sites:
  - {name: Main, host_release: 2022, host_count: 4, host_memory: %d, host_cores: 24,
     shared_storage: {fc-san: yes, iscsi: no, shared-sas: no, smb3: no, s2d: no}}
  - {name: DR, role: dr, host_release: 2022, host_count: 1, host_memory: 64}
links:
  - {between: [Main, DR], connected: yes, trust: same-domain, replica_mbps: %d}
workloads:
  - {name: APP, site: Main, product: other, guest_system: 2022, stateful: yes, cluster_aware: no,
     instances: 37, memory: 8, processors: 4, disk_gb: 200, survive: {host: yes, site: yes},
     disaster: {loss: 1 h, outage: 4 h},
     second_copy: {site: DR, changed_gb: 6, busy_hours: 8, back_to: up-to-24}}
"""


def problems(text):
    return " ".join(row["Issue"] for row in findings(text))


@pytest.mark.slow
@pytest.mark.parametrize(("memory", "left", "use"), [(128, 384, 78), (64, 192, 155)])
def test_the_verdict_stands_on_the_first_pages_with_the_remedy(memory, left, use):
    """37 machines of 8 GB take 296 GB; three hosts are left of four."""
    text = report(advised(LOADED % (memory, 1000)), "en")
    row = next(row for row in rows(text, "Resource") if row["Resource"] == "Memory, one host down")
    assert [*row.values()][2:] == ["296 GB", f"{left} GB", f"{use} %"]
    assert (f"Main has {left} GB of memory and needs 296" in problems(text)) == (memory == 64)
    # 13 machines on the fullest of three hosts take 104 GB, which is to be at most 94 %;
    # the next size that is sold, 128 GB, leaves 112
    advice = " ".join(row["Our recommendation"] for row in findings(text))
    assert ("each of the 4 hosts from 64 to 112 GB" in advice) == (memory == 64)


@pytest.mark.slow
def test_the_second_site_is_told_to_be_too_small_for_what_fails_over_there() -> None:
    text = report(advised(LOADED % (128, 1000)), "en")
    assert "When Main is lost, DR has 64 GB of memory and needs 296 GB." in problems(text)
    assert (
        happens(text, "Main is lost")["APP"].way
        == "Not met: not all VMs can start, for lack of capacity"
    )


@pytest.mark.release
def test_a_line_that_is_too_slow_is_told_with_the_one_that_would_do() -> None:
    """37 machines change 6 GB each in 8 hours, GB as Windows counts them: 66.2 Mbps."""
    for line in (20, 100):
        text = report(advised(LOADED % (128, line)), "en")
        *_, row = rows(text, "Resource")
        assert (row["Needed"], row["Available"]) == ("87 Mbps", f"{line} Mbps")
        assert (f"has {line} Mbps, and replication needs 87 Mbps" in problems(text)) == (line == 20)


@pytest.mark.slow
def test_without_figures_nothing_is_guessed() -> None:
    text = report(advised(LOADED.replace("memory: 8, ", "") % (128, 100)), "en")
    assert "We cannot yet say whether this design meets" in chapter(text, "1. Summary")
    assert "We cannot yet assess the requirement “memory when a host fails” for Main." in text
    assert "We still need this information: Memory of each VM" in problems(text)
    assert any("How much memory" in entry.subject for entry in explanations(text).values())
    assert not [row for row in rows(text, "Resource") if row["Resource"].startswith("Memory")]


@pytest.mark.slow
def test_the_appendix_leads_to_the_figures_of_the_chapter() -> None:
    advice = advised(LOADED % (128, 100))
    details = appendices(advice, "en")["details"]
    processors, _, disk, *_, line = rows(report(advice, "en"), "Resource")
    host = rows(details, "vCPUs per host")[0]
    assert processors["Available"].startswith(f"{3 * int(host['vCPUs per host'])} vCPUs")
    space = rows(details, "Virtual disks", "Needed")[0]
    *parts, total = (int(cell.split()[0].replace(",", "")) for cell in [*space.values()][1:])
    assert (parts[0], sum(parts)) == (37 * 200, total)
    assert space["Needed"].endswith(f"({disk['Needed']})")
    assert [row["Bandwidth needed"] for row in rows(details, "From", "To")] == [line["Needed"]]


@pytest.mark.slow
def test_a_method_names_only_what_the_design_has() -> None:
    copied = appendices(advised(LOADED % (128, 100)), "en")["details"]
    assert ("logs of Hyper-V Replica" in copied, "Exchange" in copied) == (True, False)
    mail = "  - {name: A, site: S, product: exchange, memory: 64, processors: 8, disk_gb: 300}"
    site = SITE % "host_release: 2025, host_count: 3, host_cores: 16, shared_storage: {iscsi: yes}"
    details = appendices(advised(site + mail), "en")["details"]
    assert re.search(r"Exchange supports up to 2 [^.]*\\\[\d+\\\]\.", details)
    assert [word for word in ("Replica", "Bandwidth", "SQL") if word in details] == []


@pytest.mark.release
def test_a_shortage_is_told_once_and_points_to_its_change() -> None:
    advice = advised(LOADED % (64, 100))
    assert assessment_of(advice).exit_status == 1
    text = report(advice, "en")
    assert "memory" not in chapter(text, "missed or cannot be assessed").lower()
    assert problems(text).count("of memory and needs 296") >= 2  # at each site
    assert "Not enough memory" not in text
    assert "No. 1" in chapter(text, "Capacity")


def test_a_method_is_ours_and_only_the_published_figure_has_a_footnote() -> None:
    details = appendices(advised(LOADED % (128, 1000)), "en")["details"]
    assert "The methods are our own" in details
    method, published = chapter(details, "for replication").split("The deployment planner")
    assert "\\[" not in method
    assert re.search(r"30 % growth by default \\\[\d+\\\]\.", published)


@pytest.mark.slow
def test_licence_arithmetic_has_no_footnotes_and_each_term_behind_it_has_one() -> None:
    text = appendices(advised(LOADED % (128, 1000)), "en")["details"]
    counts = rows(text, "Edition", "Core licences")
    assert [row["Core licences"] for row in counts] == ["4 × 24 = 96", "1 × 16 = 16"]
    assert not [cell for row in counts for cell in row.values() if "[" in cell]
    terms = text.split("rests on these terms:\n\n")[1].split("\n\n")[0].splitlines()
    assert len(set(terms)) == len(terms)
    assert all(one.count("\\[") == 1 for one in terms)
    assert "‡" in next(one for one in terms if "16 cores per server" in one)
    assert "‡" not in next(one for one in terms if "covers 2 VMs" in one)
