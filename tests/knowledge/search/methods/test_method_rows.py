"""A row is about its own event, a refusal says what would work, and a preference is no advice."""

import random
from dataclasses import replace

import pytest

from documents.report import in_one
from facts.design_file import parse, write
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Status
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_method import advice_after_fix, remedy_for_method
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point, changes_at_site, design_with_changes
from knowledge.search.methods.designs import is_guest_level_method
from knowledge.search.methods.table import METHODS, chosen_method
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import phrase
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import worded_refusals
from knowledge.text.plan.unblocking import method_fix_or_alternative_text
from knowledge.text.search.method_reasons import COMBINING
from knowledge.text.search.methods import method_row_texts
from tests.support.designs.method_designs import AS_OF, advice_on, on_a_san, random_design
from tests.support.each import each
from tests.support.knowledge.method_tables import HOST, SITE, table, use, verdicts
from tests.support.outputs.design_chapters import cited
from tests.support.outputs.rationale import chapter

pytestmark = pytest.mark.slow


NO_STORAGE = "shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}"


def with_a_second_site(*workloads):
    lines = "".join(f"\n- {{site: HQ, {workload}}}" for workload in workloads)
    return advice_on(
        "sites:\n- {name: HQ, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}\n"
        f"- {{name: DR, role: dr, host_release: 2025}}\nworkloads:{lines}"
    )


def alone(site, workload="product: sql-server"):
    return advice_on(f"sites: [{{name: S, {site}}}]\nworkloads: [{{name: W, site: S, {workload}}}]")


def after_the_remedy(methods, row):
    design = advice_after_fix(methods, remedy_for_method(methods, row).ways[0]).design
    return table(recommended(parse(write(design)).design, AS_OF))


URGENT = "tolerated: {outage: 1 min}, disaster: {outage: 4 h}"
WEB = f"name: W, product: web-server, stateful: no, {URGENT}"


def test_a_preferred_replica_leaves_the_farm_that_the_host_failure_needs():
    advice = with_a_second_site(WEB + ", wishes: {second_copy: hyper-v-replica}")
    web = blueprint_of(advice).workloads["W"]
    assert (web.guest_layer, web.copy.kind) == ("load-balancer", "hyper-v-replica")
    assert assessment_of(advice).status is Status.MET


def test_a_preferred_replica_gets_no_group_that_would_make_it_unsupported():
    wish = "wishes: {second_copy: hyper-v-replica}"
    advice = with_a_second_site(f"name: W, product: sql-server, {URGENT}, {wish}")
    database = blueprint_of(advice).workloads["W"]
    assert (database.deployment, database.copy.kind) == ("standalone", "hyper-v-replica")


@each("method", ("hyper-v-replica", "storage-replica"))
def test_a_copy_is_tried_beside_the_farm(method):
    row = table(with_a_second_site(WEB)).method_row(SITE, method)
    assert (row.is_viable, row.workload.guest_layer, row.conflict) == (True, "load-balancer", None)


def test_replica_beside_an_availability_group_is_refused_for_their_conflict():
    needs = f"name: W, product: sql-server, sql_edition: enterprise, {URGENT}"
    row = table(with_a_second_site(needs)).method_row(SITE, "hyper-v-replica")
    assert (row.verdict, row.conflict.chosen.id) == ("not-supported", "application")
    assert (row.miss, row.conflict.instead) == (None, None)
    assert "sql-replica-standalone-only" in [
        record.id for record in method_row_texts(row, "en").records
    ]


def test_the_host_cluster_keeps_an_availability_replica_at_the_other_site():
    group = "name: W, product: sql-server, deployment: ag, instances: 2, sql_edition: enterprise"
    row = table(with_a_second_site(group + ", disaster: {outage: 4 h}")).method_row(
        HOST, "host-cluster"
    )
    assert (row.is_viable, row.workload.copy.kind, row.conflict) == (True, "application", None)


def test_a_single_exchange_server_is_judged_by_its_restart_beside_the_remote_member():
    methods = table(with_a_second_site("name: W, product: exchange, disaster: {outage: 4 h}"))
    row = methods.method_row(HOST, "host-cluster")
    assert (row.verdict, row.outage_and_loss_seconds[0], row.can_replace_chosen) == (
        "discouraged",
        (120, 360),
        False,
    )
    assert "across the WAN link" in method_row_texts(row, "en").reason


def test_one_host_is_the_reason_against_its_cluster():
    row = table(alone("host_release: 2022, host_count: 1")).method_row(HOST, "host-cluster")
    assert "second host" in method_row_texts(row, "en").reason


def test_a_group_says_that_it_replaces_the_replica():
    methods = table(with_a_second_site("name: W, product: sql-server, disaster: {outage: 4 h}"))
    row = methods.method_row(HOST, "application")
    assert (row.is_viable, row.conflict.chosen.id) == (True, "hyper-v-replica")
    assert row.conflict.instead.id in ("application", "log-shipping")


def test_a_row_shows_its_own_time_and_names_the_slower_provider():
    advice = advice_on(
        "sites: [{name: S, host_release: 2025, host_count: 3, standing: yes,"
        " shared_storage: {iscsi: yes}}]\nworkloads:\n"
        "- {name: DC, site: S, product: ad-domain-controller}\n"
        "- {name: W, site: S, product: sql-server}"
    )
    group = table(advice).method_row(HOST, "application")
    assert (group.outage_and_loss_seconds[0], group.wait_for_provider.provider) == ((10, 60), "DC")
    assert "2 to 6 min" in method_row_texts(group, "en").wait
    controller = table(advice, "DC")
    assert controller.method_row(HOST, "host-cluster").chosen
    assert verdicts(controller, HOST)["application"] == "recommended"
    assert (
        "Not needed"
        not in method_row_texts(controller.method_row(HOST, "application"), "en").reason
    )


def test_a_guest_cluster_on_2012_without_storage_is_told_what_would_work():
    methods = table(alone(f"host_release: 2012, {NO_STORAGE}"))
    row = methods.method_row(HOST, "guest-cluster")
    kinds = [way.row.adds.shared_storage for way in remedy_for_method(methods, row).ways]
    assert (row.vendor_support.level, row.verdict) == ("conditional", "not-supported")
    assert kinds == ["iscsi", "virtual-fibre-channel", "smb3"]
    assert "2012 R2" in method_fix_or_alternative_text(methods, row, "en")
    assert after_the_remedy(methods, row).method_row(HOST, "guest-cluster").chosen


REFUSED = {
    "no shared storage": (f"host_release: 2022, host_count: 2, {NO_STORAGE}", HOST, "host-cluster"),
    "one host": ("host_release: 2022, host_count: 1", HOST, "hyper-v-replica"),
    "old hosts": ("host_release: 2008R2, host_count: 2", SITE, "hyper-v-replica"),
    "no Azure": ("host_release: 2022, offsite: {azure: no}", SITE, "azure-site-recovery"),
}


@pytest.mark.release
@each("case", REFUSED)
def test_the_button_of_a_refusal_leads_to_the_method(case):
    site, event, method = REFUSED[case]
    methods = table(alone(site, "product: other"))
    row = methods.method_row(event, method)
    assert (row.can_replace_chosen, row.chosen) == (False, False)
    after = after_the_remedy(methods, row).method_row(event, method)
    assert (after.chosen, after.is_viable) == (True, True)


def test_a_later_release_is_named_by_the_first_that_would_do():
    methods = table(alone("host_release: 2012, host_count: 2, shared_storage: {iscsi: yes}"))
    (way,) = remedy_for_method(methods, methods.method_row(SITE, "storage-replica")).ways
    # No new site gets 2016, whose support ends, and 2016 replicates with no later release.
    assert way.since == "2019"


def test_a_ban_by_the_vendor_points_to_a_method_that_works():
    methods = table(on_a_san("product: exchange"))
    remedy = remedy_for_method(methods, methods.method_row(SITE, "hyper-v-replica"))
    assert (remedy.ways, remedy.instead.id) == ((), "application")


def test_a_limit_is_offered_only_if_the_method_would_then_do():
    methods = table(on_a_san("product: file-server, tolerated: {outage: 90 s}"))
    restart, replica = (
        methods.method_row(HOST, key) for key in ("host-cluster", "hyper-v-replica")
    )
    assert (
        remedy_for_method(methods, restart).limit,
        remedy_for_method(methods, replica).limit,
    ) == (360, None)


@pytest.mark.parametrize(
    ("site", "workload", "expected", "absent"),
    [
        (", host_edition: datacenter", "gpu: whole, survive: {maintenance: yes}", "GPU", "quick"),
        ("", "tolerated: {outage: 0 s}", "6 min", "2 hosts"),
    ],
)
def test_the_reason_is_the_one_that_decides(site, workload, expected, absent):
    advice = on_a_san(f"product: other, {workload}", site=site)
    (refusal,) = worded_refusals(advice, "en")
    reason = method_row_texts(table(advice).method_row(HOST, "host-cluster"), "en").reason
    for text in (reason, refusal.because + fixes_text(advice, refusal, "en")):
        assert expected in text
        assert absent not in text


def test_checkpoints_of_a_guest_cluster_are_replaced_by_a_backup_in_the_guests():
    cluster = "product: file-server, deployment: clustered, guest_storage: {iscsi: yes}"
    (refusal,) = worded_refusals(on_a_san(cluster, site=", machine_backup: checkpoints"), "en")
    assert "inside the guests" in refusal.because


@pytest.mark.release
def test_both_views_on_combining_clusters_stand_whatever_the_house_rule():
    methods = table(on_a_san("product: sql-server"))
    row = methods.method_row(HOST, "guest-cluster")
    allowed = after_the_remedy(methods, row)
    assert (row.verdict, verdicts(allowed, HOST)["guest-cluster"]) == ("discouraged", "suitable")
    assert allowed.method_row(HOST, "host-cluster").chosen
    for shown in (methods, allowed):
        text = in_one(shown.advice, "en")
        views = chapter(text, phrase("rationale.section.combining", "en"))
        assert {guidance()[key].primary.source for key in COMBINING} <= cited(text, views)
        rule = "allow" if shown is allowed else "discourage"
        assert phrase(f"why_design.combining.{rule}", "en") in views


def test_only_what_is_not_meant_for_the_product_is_folded():
    methods = table(alone("host_release: 2025", "product: print-server"))
    folded = {
        row.id
        for event in METHODS
        for row in methods.ranked_methods(event)
        if row.is_unfit_for_workload
    }
    assert folded == {"application", "guest-nlb", "load-balancer", "log-shipping"}


def test_a_preference_is_chosen_and_the_recommendation_stays_with_its_price():
    pair = "product: dhcp-server, deployment: dhcp-failover, instances: 2, survive: {site: yes}"
    advice = with_a_second_site(f"name: W, {pair}, wishes: {{second_copy: hyper-v-replica}}")
    methods = table(advice)
    preferred = methods.method_row(SITE, "hyper-v-replica")
    assert (preferred.chosen, preferred.verdict) == (True, "suitable")
    assert verdicts(methods, SITE)["application"] == "recommended"
    assert "15 min to 1 h instead of 10 s to 1 min" in method_row_texts(preferred, "en").reason


def test_the_advice_recommends_live_migration_whatever_is_preferred():
    dag = "product: exchange, deployment: dag, instances: 2, wishes: {host_layer: restart-alone}"
    decision = on_a_san(dag).decision("host_layer", "W")
    assert (decision.chosen, decision.option("restart-alone").verdict) == (
        "restart-alone",
        "suitable",
    )
    assert decision.option("restart-and-live-migration").verdict == "recommended"


def recommendation(methods, event):
    return [row.id for row in methods.ranked_methods(event) if row.verdict == "recommended"]


def check_preferences(seed):
    """Property: a preference changes what is chosen, never what is recommended."""
    draw, advice = random.Random(seed), recommended(random_design(seed), AS_OF)
    methods = table(advice, "W0")
    for event in METHODS:
        usable = [
            row
            for row in methods.ranked_methods(event)
            if row.can_replace_chosen and row.servers == 1
        ]
        if usable and recommendation(methods, event):
            after = table(use(methods, draw.choice(usable)), "W0")
            # The advice follows the sites, and a method may bring a recovery site.
            if len(after.advice.design.sites) == len(advice.design.sites):
                assert recommendation(after, event) == recommendation(methods, event), event
    for topic in ("witness", "csv_file_system", "placement"):
        decision = advice.decision(topic, "Main")
        wish = (Point("site", ("Main",), f"wishes.{topic}"), draw.choice(decision.options).id)
        wished = advise(design_with_changes(advice.design, [wish]), AS_OF, advice).decision(
            topic, "Main"
        )
        assert [option.verdict for option in wished.options] == [
            option.verdict for option in decision.options
        ]


def check_other_event(seed):
    """Property: a method keeps the one for the other event, or names their conflict."""
    design = random_design(seed)
    first, *others = design.workloads
    needs = {"tolerated.outage": random.Random(seed).choice((60, 900)), "disaster.outage": 14_400}
    design = replace(design, workloads=(replace(first, answers=first.answers | needs), *others))
    methods = table(recommended(design, AS_OF), "W0")
    for event, other in ((HOST, SITE), (SITE, HOST)):
        present = chosen_method(methods.workload, other)
        for row in methods.ranked_methods(event):
            if row.remote_first:  # names the conflict in words of its own
                assert not row.can_replace_chosen, (event, row.id)
            elif row.workload and present and not row.conflict:
                kept = chosen_method(row.workload, other)
                adds_partners = present == "host-cluster" and is_guest_level_method(kept)
                assert kept == present or adds_partners, (event, row.id)


# 23: the preferred copy of Oracle brings another deployment; 28: Azure is discouraged for DHCP
@pytest.mark.release
@each("seed", [*range(4), 23, 28])
def test_preferences_leave_the_recommendation(seed):
    check_preferences(seed)


@pytest.mark.release
@each("seed", range(4))
def test_rows_keep_the_other_event(seed):
    check_other_event(seed)


@pytest.mark.release
@each("seed", range(4, 40))
def test_both_properties_hold_for_many_designs(seed):
    check_preferences(seed)
    check_other_event(seed)


def test_no_other_copy_is_recommended_because_the_directory_is_not_copied():
    design = design_with_changes(
        random_design(22), changes_at_site("Main", {"local_controller": "listed"})
    )
    methods = table(recommended(design, AS_OF), "W0")
    replica = methods.method_row(SITE, "hyper-v-replica")
    assert (replica.chosen, replica.miss.reason) == (True, "provider-is-down")
    assert recommendation(methods, SITE) == []


def test_an_old_product_is_told_to_upgrade_the_product_and_not_only_its_guest():
    methods = table(on_a_san("product: sql-server, guest_system: 2008R2"))
    row = methods.method_row(HOST, "application")
    (way,) = remedy_for_method(methods, row).ways
    assert way.changes[0][0].question == "product_release"
    assert method_row_texts(row, "en").label == "Availability group"


def test_controllers_at_two_sites_stay_a_pair_when_another_copy_is_tried():
    methods = table(with_a_second_site(f"name: W, product: ad-domain-controller, {URGENT}"))
    assert methods.method_row(HOST, "application").adds.machines == 1
    row = methods.method_row(SITE, "hyper-v-replica")
    assert (row.is_viable, row.conflict, row.adds.local_machines) == (True, None, 1)


def test_a_partner_beside_a_copy_is_counted_as_added():
    database = "name: W, product: oracle-database, disaster: {outage: 4 h}"
    assert table(with_a_second_site(database)).method_row(HOST, "application").adds.machines == 1


@each("method", ((HOST, "application"), (HOST, "guest-cluster"), (SITE, "log-shipping")))
def test_express_is_refused_by_its_edition_and_pointed_to_standard(method):
    methods = table(on_a_san("product: sql-server, sql_edition: express"))
    row = methods.method_row(*method)
    assert (row.vendor_support.level, row.verdict) == ("not-supported", "not-supported")
    assert [value for way in remedy_for_method(methods, row).ways for _, value in way.changes] == [
        "standard"
    ]


def test_a_replica_that_is_fast_enough_is_not_called_insufficient():
    row = table(on_a_san("product: other, tolerated: {outage: 4 h}")).method_row(
        HOST, "hyper-v-replica"
    )
    assert (row.verdict, row.can_replace_chosen) == ("discouraged", False)


def test_a_site_in_operation_is_recommended_the_method_that_cures_it():
    site = f"host_release: 2019, host_count: 2, standing: yes, {NO_STORAGE}"
    methods = table(alone(site, "product: dhcp-server, tolerated: {outage: 5 min}"))
    assert recommendation(methods, HOST) == ["application"]
    ways = remedy_for_method(methods, methods.method_row(HOST, "guest-cluster")).ways
    assert "smb3" not in [way.row.adds.shared_storage for way in ways]


def test_a_method_adds_the_parts_that_it_relies_on_and_the_owner_lacks():
    def added(site, event, method, workload="product: web-server, deployment: farm"):
        site = f"host_release: 2025, host_count: 4, shared_storage: {{fc-san: yes}}, {site}"
        row = table(alone(site, workload)).method_row(event, method)
        return sorted((part.kind, part.place.building) for part in row.adds.parts)

    assert added("", HOST, "load-balancer") == [("load-balancer", 0)]
    assert added("", HOST, "host-cluster") == []
    assert added("existing: {load_balancers: yes}", HOST, "load-balancer") == []
    assert added("", SITE, "azure-site-recovery") == [
        ("azure", 0),
        ("line", 0),
        ("load-balancer", 0),
    ]
    buildings = "witness: {two_places: yes}, places: {replication: array}, existing: {storage: yes}"
    assert added(buildings, SITE, "stretched-cluster", "product: other") == [
        *(("array", 2), ("line", 1)),
        *(("replication-licence", 1), ("replication-licence", 2), ("storage-switch", 2)),
    ]


def test_a_limit_for_a_host_failure_does_not_count_against_a_copy_of_the_site():
    site = f"host_release: 2019, host_count: 2, standing: yes, {NO_STORAGE}"
    methods = table(alone(site, "product: dhcp-server, tolerated: {outage: 5 min}"))
    assert {verdicts(methods, SITE)[key] for key in ("hyper-v-replica", "storage-replica")} == {
        "suitable"
    }


def test_disks_that_a_copy_leaves_out_are_the_reason_and_not_its_time():
    advice = on_a_san("product: other, disaster: {outage: 8 h}", site=", guests_use_iscsi: yes")
    reason = method_row_texts(table(advice).method_row(SITE, "hyper-v-replica"), "en").reason
    assert "iSCSI" in reason
    assert "RTO" not in reason


def test_the_new_site_of_a_guest_cluster_gets_the_cluster_that_its_replica_needs():
    methods = table(on_a_san("product: message-queuing, deployment: clustered"))
    assert methods.method_row(SITE, "hyper-v-replica").can_replace_chosen


def test_exchange_is_not_pointed_to_mirrored_arrays():
    methods = table(on_a_san("product: exchange"))
    assert not remedy_for_method(methods, methods.method_row(SITE, "stretched-cluster")).ways


def test_a_farm_in_two_buildings_gets_the_cluster_that_spans_them():
    site = "host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}"
    places = "witness: {two_places: yes}, places: {replication: array}"
    advice = alone(
        f"{site}, {places}", "product: web-server, deployment: farm, survive: {site: yes}"
    )
    assert table(advice).method_row(SITE, "stretched-cluster").chosen


def test_no_loss_on_a_host_failure_does_not_make_a_replica_insufficient_for_the_site():
    site = (
        f"host_release: 2019, host_count: 2, standing: yes, {NO_STORAGE}, offsite: {{backup: yes}}"
    )
    needs = "tolerated: {outage: 5 min, loss: 0}, survive: {site: yes}, disaster: {loss: 2 d}"
    row = table(alone(site, f"product: other, {needs}")).method_row(SITE, "hyper-v-replica")
    reason = method_row_texts(row, "en").reason
    assert reason.startswith("As the only replica it would also have to cover a host failure")
    assert "Meets RPO 2 d." in reason


def test_oracle_is_told_of_its_own_cluster():
    row = table(on_a_san("product: oracle-database")).method_row(HOST, "guest-cluster")
    assert (row.is_unfit_for_workload, "RAC" in method_row_texts(row, "en").reason) == (False, True)


def test_replication_by_the_arrays_adds_the_array_of_a_new_recovery_site():
    advice = with_a_second_site("name: W, product: other, disaster: {outage: 4 h}")
    parts = table(advice).method_row(SITE, "array-replication").adds.parts
    assert [part.site for part in parts if part.kind == "array"] == ["DR"]


def test_guests_too_old_for_a_vhd_set_share_the_iscsi_of_the_site():
    row = table(on_a_san("product: sql-server, guest_system: 2008R2")).method_row(
        HOST, "guest-cluster"
    )
    assert row.adds.shared_storage == "iscsi"


def test_an_excerpt_keeps_the_host_cluster_that_the_others_need(monkeypatch):
    monkeypatch.setattr("knowledge.search.trials.MAX_WHOLE_WORKLOADS", 1)
    methods = table(on_a_san("product: sql-server, guest_system: 2008R2"))
    row = methods.method_row(HOST, "guest-cluster")
    assert (methods.on_excerpt, row.is_guest_cluster_on_host_cluster, row.verdict) == (
        True,
        True,
        "discouraged",
    )
