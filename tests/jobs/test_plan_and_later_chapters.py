"""The chapters after the summary neither contradict the plan nor repeat themselves."""

import pytest

from documents.report import report
from knowledge.estate.assessment.risks import risks_of
from knowledge.estate.blueprint.model import Event
from knowledge.plan.planning import plan_of
from knowledge.search.methods.table import method_table
from knowledge.terms import Verdict
from tests.support.jobs.plans import HEALTH_CHECK, advice_on_faulty

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("event", [Event.HOST, Event.SITE])
@pytest.mark.parametrize("name", ["Files", "ERP DB", "Print"])
def test_lack_of_memory_recommends_no_method_that_the_plan_does_not_take(name, event):
    advice = advice_on_faulty(HEALTH_CHECK)
    rows = method_table(advice, name, "New").ranked_methods(event)
    planned = method_table(plan_of(advice).after, name, "New").ranked_methods(event)
    recommended = {row.id for row in rows if row.verdict is Verdict.RECOMMENDED}
    assert recommended <= {row.id for row in planned if row.chosen}


def test_too_few_ports_are_one_risk():
    kinds = {risk.kind for risk in risks_of(advice_on_faulty(HEALTH_CHECK))}
    assert kinds & {"too-few-adapters", "wish-discouraged"} == {"too-few-adapters"}


def test_existing_sql_server_licences_are_one_assumption():
    text = report(advice_on_faulty(HEALTH_CHECK), "en")
    assert text.count("SQL Server licences cover") == 1
    assert "SQL Server licences, together with" not in text
