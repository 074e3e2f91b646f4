"""Orders that release 1.9 signed stay, where today's advisor would order otherwise."""

from pathlib import Path

import pytest

from hyperv_ha_advisor import assess, choose, load, report
from knowledge.search.comparison.estate import order_list_for_signature
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    ordered,
    result_of,
    signed,
)


def signed_design(name):
    return load(Path(__file__).with_name(f"{name}.signed.yaml"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "status", "condition", "is_reassessed"),
    [
        ("faster-ports", "met", "switch-speed", True),
        ("synchronous-link", "met", "peak-writes", True),
        ("test-controller", "not-met", None, True),
        ("site-recovery", "met", "azure-controller", False),
        ("copy-at-a-shop", "met", None, False),
        ("web-in-azure", "met", "restore-hosts", False),
        ("large-pool-hosts", "met", None, False),
    ],
)
def test_the_order_stays_and_a_changed_result_is_told(name, status, condition, is_reassessed):
    design = signed_design(name)
    result, as_signed = result_of(design), dict(design.signed[-1].ordered)
    assert dict(order_list_for_signature(result.advice)) == as_signed
    assert dict(signed(result, "1.1").signed[-1].ordered) == as_signed
    assert result.status == status
    assert condition in conditions(result) if condition else not conditions(result)
    assert ("reassessed since its approval" in report(result)) is is_reassessed


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "topic", "item"),
    [
        ("faster-ports", "switch-speed", "switch/10g"),
        ("site-recovery", "azure-controller", "azure-controller"),
    ],
)
def test_the_customer_can_add_what_the_signed_order_lacks(name, topic, item):
    result = result_of(after_choice(signed_design(name), f"unstated-{topic}", "add"))
    assert (item in ordered(result), topic in conditions(result)) == (True, False)


def servers_at_colo(result):
    return dict(order_list_for_signature(result.advice))["server//1x16c/64gb Colo"]


@pytest.mark.slow
def test_a_plan_that_was_open_at_signing_is_that_of_the_draft_again():
    """Once it was signed, that release built a cluster at Colo for the proposed guest cluster."""
    design = signed_design("drawings.open")
    assert dict(order_list_for_signature(assess(design).advice)) == dict(design.signed[-1].ordered)
    after = assess(choose(design, "missed-0a151ed0", "concede"))
    assert (after.status, servers_at_colo(after)) == ("met", "1")


@pytest.mark.slow
def test_a_fix_that_was_taken_after_signing_keeps_its_hardware():
    after = assess(load(Path(__file__).with_name("drawings.signed.then-applied.yaml")))
    assert (after.status, servers_at_colo(after)) == ("met", "2")
