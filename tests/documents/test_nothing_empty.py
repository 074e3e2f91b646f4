"""The rationale leaves out what says nothing about its design."""

import re

import pytest

from documents.report import engineer_notes, report
from knowledge.text.catalogue import phrase
from tests.support.designs.report_designs import SITE, advised
from tests.support.example_advice import advised as example
from tests.support.long_proofs import thinned
from tests.support.outputs.rationale import chapter, rows, tables
from tests.support.random_systems import random_advice

SYSTEM = "  - {name: %s, site: S, product: other, memory: 8, processors: 2, disk_gb: 90%s}\n"


def two_systems(needs="", document=report):
    hosts = "host_release: 2025, host_count: 3, volume_gb: 1000, shared_storage: {iscsi: yes}"
    return document(
        advised(SITE % hosts + SYSTEM % ("Sales", needs) + SYSTEM % ("Stock", "")), "en"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("needs", "has_status"), [("", False), (", survive: {service: yes}", True)]
)
def test_the_other_failures_have_a_status_only_if_one_is_required(needs, has_status):
    ((head, *_),) = tables(chapter(two_systems(needs, engineer_notes), "What each failure does"))
    assert ("Status" in head) is has_status


def test_all_systems_are_not_listed_again_in_each_row():
    section = chapter(two_systems(document=engineer_notes), "What each failure does")
    assert {row["System"] for row in rows(section, "System")} == {"Both VMs"}
    assert "Sales" not in section


def test_no_product_that_the_design_lacks_is_called_unchecked():
    assert not re.search("Azure|Replica|vendor", chapter(two_systems(), "Not checked"))


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(4), 4))
def test_no_status_is_empty_no_answer_raw_and_each_use_one_figure(seed):
    text = report(random_advice(seed, 1 + 2 * seed), "en").partition("## 2. ")[2]
    for head, *body in tables(text):
        columns = dict(zip(head, zip(*body, strict=True), strict=True))
        assert set(columns.get("Status", ["absent"])) != {"–"}
        assert {"Yes", "No"}.isdisjoint(columns.get("Value", ()))
        assert all(cell.count("%") <= 1 for cell in columns.get("Use", ()))


@pytest.mark.slow
def test_systems_that_cannot_wait_for_a_restart_share_one_sentence():
    text = report(example("reference-design-2022"), "ja")
    section = chapter(text, phrase("rationale.section.methods", "ja"))
    assert section.count("先のサーバーも稼働させ") == 1
