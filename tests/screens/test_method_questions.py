"""The steps ask what decides between the methods, and answers land at the site that they name."""

import pytest

from knowledge.estate.planning.build import blueprint_of
from knowledge.search.methods.questions import (
    workloads_stating_or_affected_by_need,
    workloads_to_ask_about_shared_disks,
)
from knowledge.search.proposals.variants import recommended
from screens.session.branch_edits import with_empty_branch_added
from screens.session.design_edits import Place
from tests.support.designs.head_office import APP, CLUSTER, design_with
from tests.support.designs.sized_designs import AS_OF
from tests.support.screens.screen_driver import design_of, look_at, markdown, opened, plain

FCI = "{name: DB, site: HQ, product: sql-server, deployment: fci}"


@pytest.mark.parametrize(("hosts", "asked"), [(CLUSTER, []), ("host_count: 1", ["APP"])])
def test_patching_is_asked_unless_the_vm_moves_away_in_any_case(hosts, asked):
    app = APP if hosts == CLUSTER else APP.replace("}", ", survive: {host: no}}")
    advice = recommended(design_with(app, hosts=hosts), AS_OF)
    assert workloads_stating_or_affected_by_need(advice, "survive.maintenance") == asked


def test_a_guest_cluster_is_asked_about_disks_and_a_single_vm_about_detection():
    advice = recommended(design_with(APP, FCI), AS_OF)
    assert workloads_stating_or_affected_by_need(advice, "survive.service") == ["APP"]
    assert workloads_to_ask_about_shared_disks(advice) == ["DB"]


def test_no_shared_disks_are_asked_for_a_vm_that_could_be_clustered_but_is_not():
    app = "{name: APP, site: HQ, product: other, cluster_aware: generic}"
    assert workloads_to_ask_about_shared_disks(recommended(design_with(app), AS_OF)) == []
    wished = app.replace("}", ", wishes: {guest_layer: guest-cluster}}")
    assert workloads_to_ask_about_shared_disks(recommended(design_with(wished), AS_OF)) == ["APP"]


@pytest.mark.slow
def test_answers_change_what_is_built_and_can_be_taken_back():
    def built():
        blueprint = blueprint_of(at.session_state["advice"])
        return blueprint.choice("monitoring", "APP"), blueprint.choice("guest_storage", "DB").option

    design = design_with(APP, FCI)
    at = opened("ja", design, "follow-up", answers=False)
    assert design_of(at) == design
    monitoring, disks = built()
    answers = {
        "deciding-survive.service-ja": "APP",
        "workload\nDB\nshared-disks\nja": "guest_storage.iscsi",
    }
    for key, value in answers.items():
        at.multiselect(key=key).set_value([value]).run()
    assert built()[0] != monitoring
    assert (disks, built()[1]) == ("vhd-set", "iscsi")
    for key in answers:
        at.multiselect(key=key).set_value([]).run()
    assert design_of(at) == design


@pytest.mark.slow
def test_a_branch_is_named_above_its_backup_and_keeps_the_vms_added_there():
    design = with_empty_branch_added(with_empty_branch_added(design_with(APP), "en"), "en")
    at = opened("en", design, "locations", answers=False)
    look_at(at, Place("site", ("Branch 2",)))
    assert "### Branch 2: Recovery without" in plain(markdown(at))
    at.button(key="branch-machines").click().run()
    at.button(key="add-role-file-server").click().run()
    at.selectbox(key="add-at-en").set_value("HQ").run()
    at.button(key="add-role-web-server").click().run()
    sites = [workload.answers["site"] for workload in design_of(at).workloads]
    assert sites == ["HQ", "Branch 2", "HQ"]
