"""The browser tells how a stored value was read, and its fields read sizes as a file does."""

import json

import pytest

from facts.design_file import parse
from screens.session import draft_format
from tests.support.inputs.earlier_values import stored
from tests.support.screens.screen_driver import answer, design_of, key, opened, plain, uploaded

ZERO = stored("interval-zero-signed-by-1.5")


@pytest.mark.slow
def test_a_file_with_an_interval_of_zero_opens_with_a_notice():
    at = opened("en", answers=False)
    uploaded(at, ZERO.encode())
    assert design_of(at) == parse(ZERO).design
    assert any("is treated as not specified" in plain(warning.value) for warning in at.warning)


@pytest.mark.slow
def test_a_fault_in_the_log_is_shown_when_the_file_opens():
    text = ZERO + "log:\n- {id: a, number: 1, about: {matter: memory, sites: [Leeds]}}\n"
    at = opened("ja", answers=False)
    uploaded(at, text.encode())
    assert design_of(at) == parse(text).design
    assert any("Leeds は設計に存在しない" in plain(warning.value) for warning in at.warning)


def test_a_draft_has_the_notice_too():
    draft = draft_format.read(json.dumps({"file": ZERO, "unanswered": []}))
    assert draft.design == parse(ZERO).design
    assert [notice.path for notice in draft.notices] == ["second_copy.interval"]


@pytest.mark.slow
def test_a_field_reads_a_unit_or_names_the_cause():
    at = opened("en", parse(ZERO).design, unfold=True)
    field = key("en", "disk_gb", "workload", "Orders")
    answer(at, field, "1,5 TB")
    answer(at, field, "2.000 GB")
    assert design_of(at).workload("Orders").answers["disk_gb"] == 1536
    assert any("2 GB or 2000 GB" in plain(error.value) for error in at.error)
