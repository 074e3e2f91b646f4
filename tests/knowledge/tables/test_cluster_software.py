"""Microsoft's products under another vendor's cluster software. Model-labelled."""

import pytest

from documents.report import report
from facts.design_file import parse
from facts.products import Trait, product_ids_with_trait
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.search.proposals.answers.deployments import support_by_deployment
from knowledge.search.proposals.variants import recommended

AS_OF = "2026-12-28"
PRODUCTS = product_ids_with_trait(Trait.CLUSTER_SOFTWARE)


def design(product, deployment="vendor", limits="outage: 5 min"):
    return parse(f"""\
schema: 1
sites: [{{name: Main, host_release: 2025, host_count: 2, wishes: {{platform: standalone}}}}]
workloads:
- {{name: APP, site: Main, product: {product}, deployment: {deployment}, instances: 2,
   processors: 4, tolerated: {{{limits}}}}}
""").design


def status(given, measure=Measure.RTO):
    rows = assessment_of(recommended(given, AS_OF)).rows
    (row,) = (row for row in rows if row.event is Event.HOST and row.measure is measure)
    return row.status


@pytest.mark.slow
@pytest.mark.parametrize("product", PRODUCTS)
def test_it_takes_over_where_a_standalone_server_waits_for_an_operator(product):
    assert status(design(product)) == "met"
    assert status(design(product, "standalone")) == "not-met"


@pytest.mark.parametrize("product", PRODUCTS)
def test_it_is_never_proposed(product):
    given = design(product, "propose")
    assert "vendor" not in support_by_deployment(given, given.workloads[0])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("limits", "measure"), [("outage: 1 min", Measure.RTO), ("loss: 0 s", Measure.RPO)]
)
def test_it_does_not_borrow_the_figures_of_an_availability_group(limits, measure):
    assert status(design("sql-server", "ag", limits), measure) == "met"
    assert status(design("sql-server", "vendor", limits), measure) == "at-risk"


@pytest.mark.slow
def test_a_file_server_is_not_taken_for_dfs_replication():
    given = design("file-server", limits="loss: 5 min")
    assert status(given, Measure.RPO) == "met"
    assert "| APP | 他社製クラスター ソフトウェア" in report(recommended(given, AS_OF), "ja")


def test_software_assurance_covers_the_passive_sql_server():
    order = assessment_of(recommended(design("sql-server"), AS_OF)).order_items
    assert [item.count for item in order if item.kind is Kind.SQL_LICENCE] == [4]
