"""The chapter on the move from VMware vSphere."""

import re

import pytest

from documents.report import appendices, report
from knowledge.estate.assessment.of_advice import vsphere_migrations
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.designs.report_designs import advised
from tests.support.outputs.rationale import chapter, rows, tables

DESIGN = """schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 4, host_memory: 512%s}
workloads:
- {name: DC, site: Main, product: ad-domain-controller, deployment: multi-master, memory: 8,
   instances: 2}
- {name: ERP, site: Main, product: sql-server, deployment: fci, memory: 64, instances: 2}
- {name: Web, site: Main, product: other, guest_system: linux, memory: 8, instances: 40}
- {name: Old, site: Main, product: other, guest_system: 2008R2, memory: 8}
"""
LEAVING = DESIGN % ", vsphere: {leaving: yes, hosts: 5, host_memory: 384}"


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_move_is_planned_only_where_there_is_one_and_counts_machines(language):
    title = phrase("report.chapter.vsphere", language)
    assert title not in report(advised(DESIGN % ""), language)
    text = chapter(report(advised(LEAVING), language), title)
    (_, *others, converted), _ = tables(text)
    assert [row[:2] for row in others] == [
        [name, phrase(f"leaving.way.{way}", language)]
        for name, way in (("DC", "extended"), ("ERP", "rebuilt"))
    ]
    assert converted[0] == phrase("leaving.converted.others", language, count=41)  # Web and Old
    assert converted[1].startswith(phrase("leaving.way.not-stated", language))
    assert "VM Conversion" in text
    assert re.findall(r"(?m)^(\d)\. ", text) == ["1", "2", "3", "4"]


@pytest.mark.slow
def test_the_chapter_counts_the_waves_and_an_appendix_lists_them():
    advice = advised(LEAVING)
    ((site),) = vsphere_migrations(advice)
    waves = rows(appendices(advice, "en")["details"], "Wave", "What moves")
    assert sum(int(n) for row in waves for n in re.findall(r"(\d+) VM", row["What moves"])) == 45
    assert len(waves) == len(site.plan.waves)
    text = chapter(report(advice, "en"), phrase("report.chapter.vsphere", "en"))
    assert phrase("leaving.waves", "en", vms="45 VMs", hosts=5, waves=len(waves)) in text


@pytest.mark.release
def test_hosts_that_cannot_carry_the_move_are_not_passed_over():
    text = report(advised(LEAVING.replace("host_memory: 512", "host_memory: 64")), "en")
    assert phrase("leaving.no-plan", "en") in text
