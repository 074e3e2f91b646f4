"""Workloads that are alike to the rules may still differ in size."""

from facts.design import Design, Entity
from knowledge.estate.blueprint.model import Size
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise


def two_workloads(**second):
    usual = {"site": "A", "product": "other", "memory": 8, "processors": 2, "disk_gb": 50}
    site = Entity("A", {"host_release": "2022", "host_count": 2})
    return Design(sites=(site,), workloads=(Entity("V", usual), Entity("W", usual | second)))


def test_loads_follow_an_answer_that_no_rule_reads():
    before = advise(two_workloads(), "2026-11-22")
    assert blueprint_of(before).machines_at("A")[-1].size == Size(8, 2, 50)
    after = advise(two_workloads(processors=4, disk_gb=900), before.as_of, before)
    assert blueprint_of(after).machines_at("A")[-1].size == Size(8, 4, 900)
