"""The table of methods against the records, and against the design that a row leads to."""

import random

import pytest

from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.planning.build import blueprint_of
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import facts_of
from knowledge.search.methods import designs as method_designs
from knowledge.search.methods.table import (
    MAIN_COPIES,
    METHODS,
    chosen_method,
    workloads_sharing_tables,
)
from knowledge.search.proposals.variants import recommended
from knowledge.tables import product_support
from knowledge.tables.cluster_software import deployments_to_consider
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import worded_refusals
from knowledge.text.search.methods import (
    method_row_texts,
    methods_table_caveats,
    response_to_failure_inside_guest,
)
from tests.support.designs.method_designs import AS_OF, PRODUCTS, advice_on, on_a_san, random_design
from tests.support.each import each
from tests.support.knowledge.method_tables import HOST, SITE, table, use, verdicts
from tests.support.long_proofs import thinned

RELEASES = ("2008R2", "2012", "2019", "2025")


def assert_row_comes_true(methods, method):
    after = use(methods, method)
    blueprint, assessment = blueprint_of(after), assessment_of(after)
    before = blueprint_of(methods.advice).workloads
    names = [name for name in blueprint.workloads if name == methods.name or name not in before]
    assert {chosen_method(blueprint.workloads[name], method.event) for name in names} == {method.id}
    assert not [obstacle for obstacle in blueprint.obstacles if obstacle.name in names] or [
        obstacle
        for obstacle in blueprint_of(methods.advice).obstacles
        if obstacle.name == methods.name
    ], (method.id, method.event, blueprint.obstacles)
    for measure, row in ((Measure.RTO, method.outage), (Measure.RPO, method.loss)):
        shown = row.achieved
        achieved = [assessment.recovery_row(name, method.event, measure).achieved for name in names]
        assert shown in achieved, (method.id, method.event)
    again = table(after, names[0]).method_row(method.event, method.id)
    assert again.chosen
    assert again.adds.machines * len(names) == method.adds.machines, (method.id, method.event)


def test_sql_server_on_a_san_has_the_methods_of_the_guidance():
    methods = table(on_a_san("product: sql-server"))
    assert verdicts(methods, HOST) == {
        "host-cluster": "recommended",
        "application": "suitable",
        "guest-cluster": "discouraged",
        "hyper-v-replica": "discouraged",
        "guest-nlb": "not-applicable",
        "load-balancer": "not-applicable",
    }
    restart, cluster, replica = (
        methods.method_row(HOST, name)
        for name in ("host-cluster", "guest-cluster", "hyper-v-replica")
    )
    assert restart.chosen
    assert (restart.adds.machines, cluster.adds.machines, replica.adds.replicas) == (0, 1, 1)
    assert cluster.adds.shared_storage == "vhd-set"
    assert (
        cluster.outage_and_loss_seconds[0][1]
        < restart.outage_and_loss_seconds[0][1]
        < replica.outage_and_loss_seconds[0][0]
    )
    assert (cluster.outage_and_loss_seconds[1], replica.outage_and_loss_seconds[1]) == (
        (0, 0),
        (300, 600),
    )
    inside = [*map(response_to_failure_inside_guest, (restart, cluster, replica))]
    assert inside == ["restart-system", "takeover", "nothing"]


def test_services_are_promised_a_restart_only_where_the_design_watches_them():
    methods = table(on_a_san("product: sql-server, survive: {service: yes}"))
    assert response_to_failure_inside_guest(methods.method_row(HOST, "host-cluster")) == "restart"


@pytest.mark.slow
def test_exchange_gets_a_dag_but_no_replica_without_any_second_site():
    methods = table(on_a_san("product: exchange"))
    assert verdicts(methods, HOST)["application"] == "suitable"
    assert verdicts(methods, SITE)["hyper-v-replica"] == "not-supported"
    dag = methods.method_row(SITE, "application")
    assert (dag.verdict, dag.adds.site, dag.adds.machines) == ("suitable", True, 1)


def test_a_stated_deployment_does_not_hide_the_other_methods():
    methods = table(on_a_san("product: sql-server, deployment: ag, instances: 2"))
    assert verdicts(methods, HOST)["guest-cluster"] == "discouraged"
    after = use(methods, methods.method_row(HOST, "host-cluster"))
    assert len(blueprint_of(after).workloads["W"].machines) == 1


def test_a_method_that_misses_the_limit_is_insufficient_and_says_which():
    methods = table(on_a_san("product: file-server, tolerated: {outage: 90 s}"))
    restart = methods.method_row(HOST, "host-cluster")
    assert (restart.verdict, restart.can_replace_chosen) == ("insufficient", False)
    assert "90 s" in method_row_texts(restart, "en").reason


@each("method", ("azure-site-recovery", "backup-restore"))
def test_an_off_site_copy_that_is_too_slow_is_insufficient(method):
    advice = on_a_san("product: other, survive: {site: yes}, disaster: {outage: 5 min}")
    row = table(advice).method_row(SITE, method)
    assert (row.verdict, row.can_replace_chosen) == ("insufficient", False)


def test_a_partner_for_which_the_stated_hosts_have_no_room_is_insufficient():
    # after a host failure 2 x 64 GB are left, and two of 60 GB with a third of 20 GB do not fit
    advice = advice_on(
        "sites: [{name: Main, host_release: 2025, host_count: 3, host_memory: 64,"
        " shared_storage: {iscsi: yes}}]\nworkloads:\n"
        "- {name: Other, site: Main, product: other, memory: 20}\n"
        "- {name: W, site: Main, product: sql-server, memory: 60}"
    )
    group = table(advice).method_row(HOST, "application")
    assert (group.verdict, group.miss.measure) == ("insufficient", Measure.MEMORY)


def test_an_edition_without_the_feature_rules_the_method_out():
    methods = table(on_a_san("product: sql-server, sql_edition: express"))
    assert verdicts(methods, HOST)["application"] == "not-supported"


def test_a_third_windows_machine_adds_a_set_of_standard_licences_to_each_host():
    advice = advice_on(
        "sites: [{name: Main, host_release: 2025, host_count: 3, host_cores: 16,"
        " host_edition: standard, shared_storage: {iscsi: yes}}]\nworkloads:\n"
        "- {name: Other, site: Main, product: other}\n"
        "- {name: W, site: Main, product: exchange}"
    )
    licences = table(advice).method_row(HOST, "application").adds.licences
    assert [(licence.of, licence.count) for licence in licences] == [("standard", 3 * 16)]


def test_unrelated_database_servers_each_get_a_partner_of_their_own():
    advice = on_a_san("product: sql-server, instances: 3}\n- {name: APP, site: Main,"
                      " product: other, depends_on: W")  # fmt: skip
    methods = table(advice)
    group = methods.method_row(HOST, "application")
    assert (group.servers, group.adds.machines) == (3, 3)
    blueprint = blueprint_of(use(methods, group))
    assert [blueprint.workloads[name].group.members for name in ("W", "W 2", "W 3")] == [2, 2, 2]
    assert len(blueprint.dependencies["APP"]) == 3


def listed_servers(count, system="2025"):
    rows = "\\n".join(
        f"DB{number},{4 + 4 * (number % 2)},{16 + number},100" for number in range(count)
    )
    return (
        f"product: sql-server, sql_edition: enterprise, guest_system: {system},"
        f' machines: "name,processors,memory_gb,disk_gb\\n{rows}"'
    )


@pytest.mark.slow
@pytest.mark.parametrize("event", [HOST, SITE])
def test_of_many_servers_one_is_tried_and_the_row_is_that_of_all(event, monkeypatch):
    advice = on_a_san(listed_servers(6), site=", host_cores: 16, host_edition: standard")
    methods = table(advice)
    sampled = methods.method_row(event, "application")
    assert len(sampled.advice.design.workloads) == 2
    assert (sampled.servers, sampled.adds.machines) == (6, 6)
    assert any("largest" in caveat for caveat in methods_table_caveats(methods, HOST, "en"))
    assert sampled.adds.licences or event is HOST  # there a passive partner may be covered
    assert_row_comes_true(methods, sampled)
    monkeypatch.setattr(method_designs, "MAX_SERVERS_TRIED", 6)
    whole = table(advice).method_row(event, "application")
    assert not whole.sampled
    assert (sampled.verdict, sampled.outage_and_loss_seconds, sampled.adds) == (
        whole.verdict,
        whole.outage_and_loss_seconds,
        whole.adds,
    )


def test_a_fault_that_the_servers_already_have_does_not_count_against_their_partners():
    group = table(on_a_san(listed_servers(2, "2012"), "2019")).method_row(HOST, "application")
    assert (group.servers, group.verdict) == (2, "suitable")


def test_a_new_site_is_not_refused_for_the_limits_of_a_single_host():
    advice = advice_on(
        "sites: [{name: Main, host_release: 2025}]\nworkloads:\n"
        "- {name: W, site: Main, product: other, instances: 64, processors: 48, memory: 8}"
    )
    assert table(advice).method_row(SITE, "hyper-v-replica").verdict == "suitable"


@pytest.mark.release
@each("answers", ("", ", deployment: clustered", ", deployment: multi-master"))
def test_a_file_server_has_one_row_for_dfs_replication(answers):
    methods = table(on_a_san(f"product: file-server{answers}"))
    for wanted in ((), MAIN_COPIES):
        rows = [
            row
            for row in methods.ranked_methods(SITE, wanted)
            if "DFS" in method_row_texts(row, "en").label
        ]
        assert [(row.verdict, row.adds.witness) for row in rows] == [("suitable", False)]


@pytest.mark.release
def test_a_guest_cluster_on_2008_r2_with_fibre_channel_is_told_that_it_takes_iscsi():
    advice = advice_on(
        "sites: [{name: Main, host_release: 2008R2, host_count: 3, shared_storage: {fc-san: yes}}]"
        "\nworkloads:\n- {name: W, site: Main, product: sql-server, deployment: fci,"
        " guest_storage: {iscsi: no}}"
    )
    assert (
        "only over iSCSI"
        in method_row_texts(table(advice).method_row(HOST, "guest-cluster"), "en").reason
    )
    refusal = next(refusal for refusal in worded_refusals(advice, "en") if refusal.names == ("W",))
    assert "only over iSCSI" in refusal.because
    assert "Run W as a standalone server." in fixes_text(advice, refusal, "en")
    assert "Connect the guests of W to an iSCSI target." in fixes_text(advice, refusal, "en")
    assert "Storage Spaces Direct" not in refusal.because + fixes_text(advice, refusal, "en")


def test_a_guest_cluster_is_not_refused_for_a_storage_that_nobody_named():
    methods = table(on_a_san("product: sql-server, guest_system: 2008R2"))
    row = methods.method_row(HOST, "guest-cluster")
    assert "VHD" not in method_row_texts(row, "en").reason


@pytest.mark.slow
def test_exchange_with_hyper_v_replica_is_pointed_to_a_dag_before_azure():
    advice = advice_on(
        "sites:\n- {name: Main, host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}}\n"
        "- {name: DR, role: dr, host_release: 2022, host_count: 2}\nworkloads:\n"
        "- {name: W, site: Main, product: exchange, survive: {site: yes},"
        " second_copy: {site: DR}, wishes: {second_copy: hyper-v-replica}}"
    )
    (refusal,) = worded_refusals(advice, "en")
    assert "DAG" in fixes_text(advice, refusal, "en").partition("Azure")[0]


def test_a_site_in_operation_gets_no_deployment_because_another_site_is_open():
    needs = "product: sql-server, tolerated: {outage: 90 s}"
    advice = advice_on(
        "sites:\n- {name: Old, standing: yes, host_release: 2022, host_count: 3,"
        " shared_storage: {fc-san: yes}}\n- {name: New, host_release: 2025}\nworkloads:\n"
        f"- {{name: Running, site: Old, {needs}}}\n- {{name: Planned, site: New, {needs}}}\n"
        f"- {{name: Asked, site: Old, deployment: propose, {needs}}}"
    )
    grouped = {name for name, workload in blueprint_of(advice).workloads.items() if workload.group}
    assert grouped == {"Planned", "Asked"}


@pytest.mark.slow
def test_a_copy_takes_along_what_the_workload_needs_and_nothing_else():
    advice = advice_on(
        "sites: [{name: Main, host_release: 2025}]\nworkloads:\n"
        "- {name: AD, site: Main, product: ad-domain-controller, survive: {site: no}}\n"
        "- {name: Test, site: Main, product: other}\n"
        "- {name: W, site: Main, product: file-server}"
    )
    methods = table(advice)
    workloads = blueprint_of(use(methods, methods.method_row(SITE, "hyper-v-replica"))).workloads
    assert {name for name, workload in workloads.items() if workload.copy} == {"AD", "W"}


def test_workloads_alike_share_a_table_and_the_most_urgent_comes_first():
    advice = on_a_san(
        "product: web-server}\n- {name: W2, site: Main, product: web-server}\n"
        "- {name: Z, site: Main, product: other, tolerated: {outage: 1 h}"
    )
    assert workloads_sharing_tables(advice) == [("Z",), ("W", "W2"), ("Other",)]


@pytest.mark.parametrize("product", ["sql-server", "exchange", "oracle-database"])
def test_at_equal_limits_a_database_comes_before_a_larger_web_server(product):
    web_server = "{name: A, site: Main, product: web-server, memory: 64"
    advice = on_a_san(f"product: {product}, memory: 16}}\n- {web_server}")
    assert workloads_sharing_tables(advice) == [("W",), ("A",), ("Other",)]


def published(advice, deployment, option):
    """What the first row of the support table that applies says, read without the rules."""
    facts = {key: fact.value for key, fact in facts_of(advice, "workload", "W").items()}
    return product_support.support_fields_for_workload(
        {**facts, "deployment": deployment}, guidance()
    )[product_support.support_field_name(option)]


def check_product(product, release):
    # A controller outside the cluster would be the partner of a lone one.
    advice = on_a_san(f"product: {product}", release, ", local_controller: listed")
    methods = table(advice)
    deployments = deployments_to_consider(product, "standalone") or ["none"]
    for option in ("application", "guest-cluster", "guest-nlb"):
        sayings = {published(advice, deployment, option) for deployment in deployments}
        verdict = methods.method_row(HOST, option).verdict
        if (product, option) == ("ad-domain-controller", "application"):
            assert verdict == "recommended"  # a lone controller is proposed a partner
        elif sayings & {"recommended", "supported"} and product != "other":
            assert verdict in ("suitable", "discouraged"), option
        elif "not-supported" in sayings and "discouraged" not in sayings:
            # a deployment that takes this option, and of which nothing is said, is still possible
            possible = any(
                published(advice, deployment, "settled-layer") == option
                and published(advice, deployment, option) == "silent"
                for deployment in deployments
            )
            assert (verdict == "not-supported") != possible, option
    replica = methods.method_row(SITE, "hyper-v-replica").verdict
    says = published(advice, "standalone", "hyper-v-replica")
    if release == "2008R2" or says == "not-supported":
        assert replica == "not-supported"
    else:
        assert replica == ("discouraged" if says == "discouraged" else "suitable")
    for event in METHODS:
        for method in methods.ranked_methods(event):
            assert all(method_row_texts(method, language).reason for language in ("en", "ja"))
            if method.can_replace_chosen:
                assert_row_comes_true(methods, method)


@pytest.mark.release
@pytest.mark.parametrize("release", thinned(RELEASES, 3))
@each("product", ("sql-server", "exchange", "web-server"))
def test_every_row_agrees_with_the_records_and_comes_true_for_the_main_products(release, product):
    check_product(product, release)


@pytest.mark.release
@pytest.mark.parametrize("release", RELEASES)
@each("product", PRODUCTS)
def test_every_row_agrees_with_the_records_and_comes_true_for_every_product(release, product):
    check_product(product, release)


def check_random(seed):
    methods = table(recommended(random_design(seed), AS_OF), "W0")
    usable = [
        method
        for event in METHODS
        for method in methods.ranked_methods(event)
        if method.can_replace_chosen
    ]
    for method in random.Random(seed).sample(usable, min(3, len(usable))):
        assert_row_comes_true(methods, method)


@pytest.mark.release
@each("seed", range(3))
def test_rows_of_random_designs_come_true(seed):
    check_random(seed)


@pytest.mark.release
@each("seed", range(3, 30))
def test_rows_of_many_random_designs_come_true(seed):
    check_random(seed)


def test_as_many_machines_as_needed_is_judged_like_no_answer():
    stated, unstated = on_a_san("product: other, instances: as-needed"), on_a_san("product: other")
    assert verdicts(table(stated), HOST) == verdicts(table(unstated), HOST)


def test_a_measured_time_holds_for_the_chosen_method_alone():
    methods = table(on_a_san("product: sql-server, measured: {host_seconds: 200}"))
    assert methods.method_row(HOST, "host-cluster").outage.achieved == (200, 200)
    assert methods.method_row(HOST, "application").outage.achieved == (10, 60)


@each("method", ("azure-site-recovery", "backup-restore"))
def test_the_table_and_the_details_agree_on_an_off_site_copy(method):
    for outage, verdict in (("5 min", {"insufficient"}), ("2 d", {"suitable", "recommended"})):
        needs = f"product: other, survive: {{site: yes}}, disaster: {{outage: {outage}}}"
        advice = on_a_san(needs, site=", offsite: {azure: yes, backup: yes}")
        assert advice.decision("second_copy", "W").option(method).verdict in verdict


def with_a_remote_copy(edition):
    return table(
        advice_on(
            "sites: [{name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}},"
            " {name: DR, role: dr, host_release: 2025, host_count: 1}]\nworkloads:\n"
            f"- {{name: W, site: Main, product: sql-server, sql_edition: {edition},"
            " tolerated: {outage: 2 min}, disaster: {outage: 4 h}}"
        )
    )


def test_standard_edition_gets_two_local_replicas_and_ships_its_logs():
    group = with_a_remote_copy("standard").method_row(HOST, "application")
    assert (group.is_viable, group.outage_and_loss_seconds[0], group.adds.machines) == (
        True,
        (10, 60),
        1,
    )
    assert group.workload.copy.kind == "log-shipping"


@pytest.mark.slow
def test_a_discouraged_cluster_is_not_called_the_only_way_where_a_group_would_do():
    needs = "sql_edition: enterprise, deployment: fci, tolerated: {outage: 2 min}"
    fci = table(on_a_san(f"product: sql-server, {needs}")).method_row(HOST, "guest-cluster")
    assert method_row_texts(fci, "en").reason.startswith("Meets RTO 2 min.")
    assert with_a_remote_copy("enterprise").method_row(HOST, "application").is_viable
