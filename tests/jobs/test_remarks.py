"""A remark changes neither status nor order, also after saving and opening."""

import pytest

from facts.design_file import parse
from facts.sections.own_words import DECLINED, Reply, id_from_topic_and_facts
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.answered_conditions import (
    asked_conditions,
    condition_facts,
    condition_topic,
)
from tests.support.jobs.choosing import released
from tests.support.jobs.remarks import check_remarks_change_nothing, outcome, with_replies

POOL = """schema: 1
as_of: 2027-01-01
sites:
- {name: Main, host_release: 2025, host_count: 3, shared_storage: {s2d: yes}}
- {name: DR, role: dr, host_release: 2025}
workloads:
- {name: Apps, site: Main, product: other, instances: 60, memory: 8, processors: 2, disk_gb: 1000,
   survive: {site: yes}, disaster: {loss: 1 h, outage: 8 h}}
"""
TWO_CAMPUSES = """schema: 1
as_of: 2027-01-01
sites:
- {name: A, host_release: 2025, witness: {two_places: yes}}
- {name: B, host_release: 2025, witness: {two_places: yes}}
workloads:
- {name: Apps, site: A, product: other, survive: {site: yes}}
- {name: Web, site: B, product: other, survive: {site: yes}}
"""


def test_a_remark_on_spare_hosts_buys_no_array():
    check_remarks_change_nothing(parse(POOL).design)


@pytest.mark.slow
def test_a_remark_on_the_switch_neither_buys_nor_drops_a_host():
    kept = released("needless/idle-host.kept")
    check_remarks_change_nothing(kept)
    check_remarks_change_nothing(with_replies(kept, {}))


@pytest.mark.slow
def test_a_remark_for_one_site_lifts_no_denial_for_all():
    design = parse(TWO_CAMPUSES).design
    result = assess(design)
    asked = [*asked_conditions(result.advice, result.assessment.rows, result.assessment.unchecked)]
    whole = next(own.whole for own in asked if len(own.whole.sites) == 2)
    facts = condition_facts(result.advice, whole)
    key = id_from_topic_and_facts(condition_topic(whole.kind), facts)
    denied = with_replies(design, {key: Reply(answer=DECLINED)})
    assert outcome(denied) != outcome(design)
    check_remarks_change_nothing(denied, [own.reply_id for own in asked])
