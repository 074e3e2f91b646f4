"""A change is a loss only if a failure ends worse, and is told unless the method was a proposal."""

from dataclasses import replace
from itertools import permutations

import pytest

from facts.design_file import parse
from knowledge.briefing.change_preview import preview_change
from knowledge.estate.assessment.failures.ways import Incident, Way
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.comparison.protection import (
    incident_effects_by_workload,
    is_recovery_weaker,
    lost_protection,
)
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.text.catalogue import LANGUAGES, phrase
from knowledge.text.plan.refusals import worded_refusals
from tests.support.designs.sized_designs import AS_OF

SITES = """
schema: 1
sites:
  - {{name: A, host_release: 2025, host_count: 3, shared_storage: {{iscsi: yes}}{site}}}
  - {{name: B, host_release: 2025, host_count: 1, role: dr}}
workloads:
  - {{name: W, site: A, disk_gb: 100, memory: 8, processors: 2, {workload}}}
"""
FILES = "product: file-server, survive: {{site: yes}}, wishes: {{second_copy: {}}}"
DATABASE = "product: sql-server, survive: {site: no}"
URGENT = f"{DATABASE}, tolerated: {{outage: 1 min}}"


def advice_on(workload, site=""):
    return recommended(parse(SITES.format(workload=workload, site=site)).design, AS_OF)


def test_a_replica_in_place_of_dfs_replication_is_no_loss_but_the_reverse_is():
    dfs, replica = (
        advice_on(FILES.format(kind)) for kind in ("dfs-replication", "hyper-v-replica")
    )
    preview = preview_change(dfs, replica)
    assert not [loss for (loss, *_) in preview.losses if loss.event is Event.SITE]
    (copy,) = (line for line in preview.methods if line.method.about is Event.SITE)
    assert not copy.method.is_worse
    assert [loss.event for (loss, *_) in preview_change(replica, dfs).losses] == [Event.SITE]


@pytest.mark.parametrize(("old", "new"), [*permutations([way for way in Way if way.is_manual], 2)])
def test_between_manual_recoveries_the_figures_decide(old, new):
    effect = incident_effects_by_workload(advice_on(DATABASE), Incident.HOST)["W"]
    was = replace(effect, own_way=old, outage=(900, 3600), loss=(300, 600))
    now = replace(was, own_way=new)
    assert not is_recovery_weaker(was, now, other_method=True)
    assert is_recovery_weaker(was, replace(now, loss=(300, 601)), other_method=True)
    assert is_recovery_weaker(was, replace(now, own_way=Way.DOWN), other_method=True)
    if new.severity_rank > old.severity_rank:
        assert is_recovery_weaker(was, replace(now, outage=(900, 7200)), other_method=True)


def test_a_group_that_was_merely_proposed_is_not_told():
    before, after = advice_on(URGENT), advice_on(DATABASE)
    assert blueprint_of(before).workloads["W"].deployment == "ag"
    assert lost_protection(before, after), "it still counts in the ranking of fixes"
    assert not preview_change(before, after).losses


@pytest.mark.slow
def test_a_group_that_was_specified_or_adopted_is_told():
    taken = recommended(adopted(advice_on(URGENT).design), AS_OF)
    for before in (advice_on(f"{DATABASE}, deployment: ag"), taken):
        ((loss,),) = preview_change(before, advice_on(DATABASE)).losses
        assert (loss.effect_was.own_way, loss.effect_now.own_way) == (Way.TAKEOVER, Way.RESTART)


@pytest.mark.parametrize("site", ["", ", standing: yes"])
def test_a_restart_on_specified_or_existing_hosts_is_told(site):
    plain = "product: other, survive: {site: no, host: no, maintenance: no}"
    before = advice_on("product: other, survive: {site: no}", site)
    after = advice_on(f"{plain}, wishes: {{host_layer: nothing}}", site)
    ((loss,),) = preview_change(before, after).losses
    assert loss.effect_was.own_way is Way.RESTART


@pytest.mark.release
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_refused_method_is_not_named_as_its_own_next_best(language):
    text = """
schema: 1
sites: [{name: A, host_release: 2022, host_count: 2, wishes: {platform: standalone}}]
workloads:
  - {name: W, site: A, product: other, tolerated: {outage: 2 h, loss: 15 min},
     disaster: {outage: 5 d, loss: 2 d}, wishes: {second_copy: hyper-v-replica}}
"""
    refusals = worded_refusals(recommended(parse(text).design, AS_OF), language)
    (refusal,) = (one for one in refusals if one.about == ("second_copy", "hyper-v-replica"))
    lead = phrase("refusals.fallback", language, option="|", missed="").partition("|")[0]
    assert lead not in refusal.because
