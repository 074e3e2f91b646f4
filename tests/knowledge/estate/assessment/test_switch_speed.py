"""Ports that become faster get switches of that speed, unless the existing ones carry it."""

import pytest

from knowledge.briefing.briefing import briefing_of
from tests.support.designs.written_designs import (
    after_choice,
    conditions,
    decision_on,
    ordered,
    result_of,
    signed,
    summary_chapter,
)

TOPIC = "unstated-switch-speed"
SAN = "shared_storage: {fc-san: yes}, volume_gb: 30000"
POOL = "shared_storage: {s2d: yes}, s2d: {network: from-10, drives: 8, drive_gb: 7680}"


def works(answers):
    return f"""
sites:
  - {{name: Works, standing: yes, host_release: 2022, host_count: 3, host_cores: 24,
     host_installed_memory: 256, {answers},
     backup: {{hours: 24, kept_days: 30, restore_mb_s: 600, isolated: yes}}}}
workloads:
  - {{name: Files, site: Works, product: file-server, processors: 4, memory: 32, disk_gb: 12000,
     restore: {{outage: 8 h, loss: 1 d}}}}
"""


FASTER = f"{SAN}, adapters_speed: below-10, planned: {{adapters_speed: from-10}}"


def switches(result):
    return {code: count for code, count in ordered(result).items() if code.startswith("switch/")}


@pytest.mark.slow
def test_the_plan_for_faster_adapters_buys_their_switches():
    plan = result_of(works(f"{SAN}, adapters_speed: below-10")).to_dict()["plan"]
    bought = {item["code"]: item["quantity"] for item in plan["order"]}
    assert (plan["status"], bought["upgrade/adapters-speed"], bought["switch/10g"]) == ("met", 3, 2)


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        (FASTER, {"switch/10g": 2}),
        (f"{FASTER}, existing: {{switches: yes}}", {"switch/10g": 2}),
        (
            f"{SAN}, adapters_speed: from-10, planned: {{adapters_speed: from-25}}",
            {"switch/25g": 2},
        ),
        (f"{POOL}, planned: {{s2d: {{network: rdma-25}}}}", {"switch/25g": 2}),
        (f"{SAN}, adapters_speed: from-10, planned: {{adapters_speed: rdma}}", {}),
        (f"{SAN}, adapters_speed: from-10, planned: {{host_count: 4}}", {}),
    ],
)
def test_only_a_rise_in_speed_orders_switches(answers, expected):
    result = result_of(works(answers))
    assert switches(result) == expected
    assert "switch-speed" not in conditions(result)


@pytest.mark.release
def test_existing_switches_of_that_speed_are_a_confirmed_condition_with_a_way_back():
    offered = decision_on(result_of(works(FASTER)), TOPIC)["choices"]
    assert [(entry["id"], entry["recommended"]) for entry in offered] == [
        ("add", True),
        ("confirm", False),
    ]
    design = after_choice(works(FASTER), TOPIC, "confirm")
    for result in (result_of(design), result_of(signed(result_of(design)))):
        assert switches(result) == {}
        confirmed = briefing_of(result.advice).assessment.confirmed_conditions
        assert [(entry.kind, entry.sites) for entry in confirmed] == [("switch-speed", ("Works",))]
        assert "It is confirmed that the existing switches carry this speed" in summary_chapter(
            result
        )
    assert switches(result_of(after_choice(design, TOPIC, "add"))) == {"switch/10g": 2}
