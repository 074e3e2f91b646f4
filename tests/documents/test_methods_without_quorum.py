"""Where a host failure can stop the cluster, methods are compared as if that were corrected."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report

AS_OF = "2027-01-05"
DESIGN = """
schema: 1
sites:
  - name: Office
    standing: yes
    host_release: 2022
    host_count: 2
    host_cores: 16
    host_installed_memory: {memory}
    shared_storage: {{iscsi: yes}}
    local_controller: outside
    wishes: {{witness: {witness}}}
workloads:
  - {{name: DB, site: Office, product: sql-server, processors: 4, memory: 96, disk_gb: 200,
     tolerated: {{outage: 15 min}}}}
"""
LEAD = "Without No. 1, a host failure can stop the whole cluster."


def design_with(witness="nothing", memory=256):
    return parse(DESIGN.format(witness=witness, memory=memory)).design


def summary_and_methods(design, language="en"):
    text = report(assess(design, AS_OF), language)
    return text.partition("\n## 2")[0], text.partition("### 3.1 ")[2].partition("### 3.2 ")[0]


@pytest.mark.slow
@pytest.mark.parametrize("memory", [256, 64])
def test_the_table_names_the_change_that_it_assumes_and_the_summary_stays_unmet(memory):
    summary, methods = summary_and_methods(design_with(memory=memory))
    assert "does not meet all requirements" in summary
    assert LEAD in methods
    assert "Stays down" not in methods
    assert ("assuming enough capacity" in methods) == (memory == 64)


@pytest.mark.slow
def test_the_japanese_caption_names_the_change():
    assert "No. 1 を実施した場合" in summary_and_methods(design_with(), "ja")[1]


@pytest.mark.slow
def test_a_cluster_with_a_witness_needs_no_such_assumption():
    assert "Without No." not in summary_and_methods(design_with(witness="disk"))[1]


@pytest.mark.release
def test_a_change_that_the_customer_has_declined_is_not_assumed():
    design = design_with()
    step = assess(design, AS_OF).to_dict()["plan"]["changes"][0]
    methods = summary_and_methods(choose(design, step["decision"], "accept", as_of=AS_OF))[1]
    assert "Without No." not in methods
    assert "Stays down" in methods
