"""How a failure spreads through members, votes, providers and clusters."""

from dataclasses import replace

import pytest

from documents.explanations.why import why
from facts.design_file import parse
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import evaluate
from knowledge.estate.assessment.failures.consequences import rules_fired_by_facts
from knowledge.estate.assessment.failures.outcomes import _conclusion_from_facts
from knowledge.text.estate.assessment import reasoning_step_text
from knowledge.text.explanation import problem_text
from tests.support.designs.sized_designs import AS_OF, design_text, sized_design

DATABASE = {"product": "sql-server", "deployment": "ag", "instances": 2, "guest_witness": "nothing"}
FARM = {
    "product": "web-server",
    "deployment": "farm",
    "stateful": "no",
    "instances": 2,
    "depends_on": "DB",
    "tolerated": {"outage": "1 min"},
}


def row_of(assessment, workload, event):
    return next(row for row in assessment.rows if (row.workload, row.event) == (workload, event))


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_chain_leads_from_a_host_to_the_requirement_of_a_dependant(language):
    result = assess(sized_design({"DB": DATABASE, "WEB": FARM}), AS_OF)
    chain = row_of(result.assessment, "WEB", "host-loss").chain[-5:]
    assert [(step.provider, step.rule) for step in chain] == [
        ("DB", "member-stops"),
        ("DB", "quorum-is-lost"),
        ("DB", "restart"),
        ("", "waits-for-provider"),
        ("", "too-late"),
    ]
    assert dict(chain[1].values) == {"left": 1, "before": 2}
    rest = why(result.advice, language, "requirements/WEB")
    for step in chain:
        _, sentence, rest = rest.partition(reasoning_step_text(step, language))
        assert sentence, step


def test_the_engine_runs_once_for_like_workloads():
    runs = []
    for count in (1, 12):
        farms = {f"WEB{number}": FARM for number in range(count)}
        blueprint = assess(sized_design({"DB": DATABASE, **farms}), AS_OF).assessment.blueprint
        rules_fired_by_facts.cache_clear()
        _conclusion_from_facts.cache_clear()
        evaluate(blueprint)
        runs.append(rules_fired_by_facts.cache_info().misses)
    assert runs[0] == runs[1] > 0


@pytest.mark.parametrize(
    ("provider", "named"), [("WEB", "DB → WEB"), ("DB", "DB → DB"), ("ERP", "ERP")]
)
def test_cycles_and_unknown_providers_are_named(provider, named):
    (problem,) = parse(design_text({"DB": {"depends_on": provider}, "WEB": FARM})).problems
    assert all(named in problem_text(problem, language) for language in ("en", "ja"))


@pytest.mark.parametrize(("hosts", "status"), [(3, "met"), (1, "not-met")])
def test_two_clusters_of_a_site_lose_hosts_apart_and_the_site_together(hosts, status):
    local = {"survive": {"site": "no"}}
    parts = {
        "B": {"host_count": hosts, "offsite": {"backup": "no"}},
        "DB": {**local, "site": "B"},
        "APP": {**local, "depends_on": "DB"},
        "FILES": {"survive": {"site": "yes"}, "second_copy": {"site": "B"}},
    }
    apart = assess(sized_design(parts), AS_OF).assessment
    assert row_of(apart, "FILES", "site-loss").status == "met"
    blueprint = apart.blueprint
    together = evaluate(
        replace(
            blueprint,
            sites={"A": blueprint.sites["A"]},
            links={},
            clusters={name: replace(item, site="A") for name, item in blueprint.clusters.items()},
            workloads={name: replace(item, site="A") for name, item in blueprint.workloads.items()},
        )
    )
    assert row_of(together, "APP", "host-loss").status == status
    assert row_of(together, "FILES", "host-loss").status == "met"
    assert row_of(together, "FILES", "site-loss").status == "not-met"
    assert [item.count for item in together.order_items if item.kind == "server"] == [3 + hosts]
