"""The menu of failures offers exactly those that a picture can play."""

import pytest

from facts.design_file import parse
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.text.estate.failures import failure_label
from tests.support.knowledge.scenario_files import dated_advice

DESIGN = """schema: 1
sites:
- {{name: Main, host_release: 2025, host_count: 3, shared_storage: {{iscsi: yes}}}}
- {{name: Branch, host_release: 2025, host_count: 1}}
- {{name: Empty, host_release: 2025, host_count: 1}}
workloads:
- {{name: APP, site: Main, product: other, survive: {{maintenance: {maintenance}}}}}
- {{name: FILES, site: Branch, product: file-server, survive: {{maintenance: no}}}}
"""


def entries(failures):
    return [
        (failure.id, failure.site_or_cluster_name, failure_label(failure, "en"))
        for failure in failures
    ]


@pytest.mark.parametrize("maintenance", ["yes", "no"])
def test_the_menu_and_the_played_failures_agree(maintenance):
    assessment = assessment_of(dated_advice(parse(DESIGN.format(maintenance=maintenance)).design))
    menu = assessment.playable_failures_without_fates
    assert entries(menu) == entries(assessment.playable_failures)
    assert {failure.site for failure in menu} == {"Main", "Branch"}
    assert any(failure.id == "maintenance" for failure in menu) == (maintenance == "yes")
    assert all(failure.fates for failure in assessment.playable_failures)


def test_one_failure_played_alone_is_the_same_as_among_all():
    assessment = assessment_of(dated_advice(parse(DESIGN.format(maintenance="yes")).design))
    alone = [
        assessment.failure_with_fates_by_cluster(entry)
        for entry in assessment.playable_failures_without_fates
    ]
    assert alone == [{failure.cluster: failure} for failure in assessment.playable_failures]
