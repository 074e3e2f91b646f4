"""The summary leaves no purchase of an open recommendation unmentioned."""

import random
import re
from dataclasses import replace

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.customer_decisions.log.replies import open_decisions
from knowledge.customer_decisions.minutes.options import options_of
from knowledge.customer_decisions.summary.states import states_of
from tests.support.jobs.choosing import about, ordered, ordinary_design, taken
from tests.support.outputs.rationale import chapter, shown_text

pytestmark = pytest.mark.slow
HEALTH_CHECK = """
schema: 1
as_of: 2027-01-05
sites:
- {name: Mill, standing: yes, host_release: 2022, host_count: 3, host_cores: 16,
   host_installed_memory: 64, shared_storage: {fc-san: yes}, offsite: {backup: no}}
workloads:
- {name: Apps, site: Mill, product: other, instances: 10, processors: 2, memory: 16, disk_gb: 200,
   tolerated: {outage: 1 h}}
"""


def summary_of(design):
    return shown_text(chapter(report(assess(design)), "Summary"))


def test_an_open_off_site_backup_is_named_among_the_further_purchases_until_it_is_decided():
    design = parse(HEALTH_CHECK).design
    number, agreed = about(design, "site-loss").number, taken(design, "site-loss", "copy-backup")
    tb = ordered(agreed, "backup-capacity", "Mill")
    assert tb >= 2  # ten disks of 200 GB
    assert f"If No. {number} is agreed, add {tb} TB of off-site backup." in summary_of(design)
    assert "is agreed, add" not in summary_of(agreed)
    assert "is agreed, add" not in summary_of(taken(design, "site-loss", "keep-local"))


def main_items(design):
    kinds = ("server", "small-server", "backup-capacity", "switch", "storage-system")
    items = assess(design).assessment.order_items
    return [(item.site, item.kind, item.count) for item in items if item.kind in kinds]


@pytest.mark.release
@pytest.mark.parametrize("seed", range(4))
def test_each_open_recommendation_that_buys_equipment_is_in_a_list_or_named(seed):
    design = ordinary_design(random.Random(seed))
    main, *others = design.sites
    local = {**main.answers, "offsite.backup": "no", "local_controller": "listed"}
    design = replace(design, sites=(replace(main, answers=local), *others))
    result, summary = assess(design), summary_of(design)
    named = re.findall(r"If No\. (\d+) is agreed|change that No\. (.+?) would make", summary)
    mentioned = {int(number) for number in re.findall(r"\d+", str(named))}
    mentioned.update(states_of(result.advice)[-1].numbers)
    buying = {
        numbered.number
        for numbered in open_decisions(result.advice)
        for option in options_of(result.advice, numbered)[:1]
        if option.is_recommended and not (option.is_current or option.asks)
        if main_items(choose(design, numbered.id, option.id)) != main_items(design)
    }
    assert buying
    assert buying <= mentioned


@pytest.mark.parametrize(("assurance", "is_named"), [("yes", True), ("no", False)])
def test_licences_that_are_counted_with_software_assurance_say_so(assurance, is_named):
    text = f"""
schema: 1
as_of: 2027-01-05
software_assurance: {{sql: {assurance}}}
sites: [{{name: Mill, host_release: 2025}}]
workloads: [{{name: DB, site: Mill, product: sql-server, processors: 4, memory: 16, disk_gb: 200}}]
"""
    (line,) = re.findall(r"Core licences: .*", report(assess(parse(text).design)))
    assert "of SQL Server" in line
    assert line.endswith("with Software Assurance") == is_named
