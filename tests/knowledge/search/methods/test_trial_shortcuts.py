"""The short cuts of the methods table offer what a whole new proposal would."""

import pytest

from knowledge.fixes.for_method import fixes_for_method
from knowledge.search.methods import kept_proposals, table
from knowledge.search.proposals.open_points import sites_with_open_platform
from knowledge.search.proposals.variants import recommended
from tests.support.knowledge.scenario_files import AS_OF, scenarios

pytestmark = pytest.mark.slow


PARTS = 60


def offered(design):
    methods = table.MethodTable(recommended(design, AS_OF), design.workloads[0].name, "Recovery")
    return {
        (event, row.id): (
            row.verdict,
            row.outage_and_loss_seconds,
            [
                (way.changes, way.row.verdict, way.row.outage_and_loss_seconds)
                for way in fixes_for_method(methods, row)
            ],
        )
        for event in table.METHODS
        for row in methods.ranked_methods(event)
    }


@pytest.mark.release
@pytest.mark.parametrize(
    "part", [0, *(pytest.param(part, marks=pytest.mark.release) for part in range(1, 4))]
)
def test_rows_and_ways_out_are_the_same_without_the_short_cuts(part, monkeypatch):
    stated = [
        one
        for one in scenarios()
        if one.design.workloads and not sites_with_open_platform(one.design)
    ]
    sample = stated[part::PARTS]
    quickly = [offered(scenario.design) for scenario in sample]
    assert any(ways for rows in quickly for *_, ways in rows.values())
    monkeypatch.setattr(table, "had_site_proposals_or_platform_is_open", lambda *_: True)
    monkeypatch.setattr(
        kept_proposals, "workloads_or_providers_have_protection_to_try", lambda *_: True
    )
    for scenario, rows in zip(sample, quickly, strict=True):
        assert rows == offered(scenario.design), scenario.name
