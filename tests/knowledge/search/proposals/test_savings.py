"""Nothing dear is proposed without need, and one stated answer refuses each proposal."""

from dataclasses import replace
from pathlib import Path

import pytest

from documents.report import report
from facts.design_file import parse, write
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Role
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import adopted, proposal_of, propose, recommended, taken

AS_OF = "2026-12-31"
FOLDER = Path(__file__).parent / "savings"
NAMES = sorted(path.stem for path in FOLDER.glob("*.yaml"))


def design(name, old="", new=""):
    text = (FOLDER / f"{name}.yaml").read_text(encoding="utf-8")
    assert old in text
    return parse(text.replace(old, new)).design


def assessed(*edit):
    return assessment_of(recommended(design(*edit), AS_OF))


def ordered(result, kind):
    return {(item.site, item.of): item.count for item in result.order_items if item.kind == kind}


def order(advice):
    return [
        (item.kind, item.site, item.of, item.count) for item in assessment_of(advice).order_items
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "edition"),
    [
        ("", "", "standard"),
        ("sql-server,", "sql-server, deployment: ag,", "standard"),
        ("sql-server,", "sql-server, sql_edition: enterprise,", "enterprise"),
        (
            "sql-server,",
            "sql-server, deployment: ag, wishes: {second_copy: application},",
            "enterprise",
        ),
        ("memory: 32", "memory: 512", "enterprise"),
    ],
)
def test_an_open_edition_is_standard_where_that_will_do(old, new, edition):
    result = assessed("sql-enterprise", old, new)
    assert result.status == "met"
    assert ordered(result, "sql-licence") == {("Main", edition): 4}


@pytest.mark.release
def test_only_the_database_that_log_shipping_would_fail_keeps_its_third_replica():
    given = design("sql-enterprise")
    database = given.workload("DB")
    strict = replace(database, name="Strict", answers={**database.answers, "disaster.loss": 300})
    advice = recommended(replace(given, workloads=(*given.workloads, strict)), AS_OF)
    workloads = assessment_of(advice).blueprint.workloads
    assert [workloads[name].copy.kind for name in ("DB", "Strict")] == [
        "log-shipping",
        "application",
    ]
    assert "one database" in report(advice, "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "standbys", "balancers"),
    [("", 1, 2), (" second_copy: {instances: 2},", 2, 3), (" instances: 2,", 2, 3)],
)
def test_one_web_server_has_one_standby_without_a_balancer(answer, standbys, balancers):
    result = assessed("three-balancers", "web-server,", f"web-server,{answer}")
    assert result.status == "met"
    assert len(result.blueprint.workloads["Web"].machines_in_roles(Role.STANDBY)) == standbys
    assert sum(ordered(result, "load-balancer").values()) == balancers


@pytest.mark.slow
def test_a_passive_exchange_vm_gets_a_small_host():
    result = assessed("passive-exchange")
    _, lone = result.blueprint.clusters_at("Recovery")
    assert (result.status, lone.hosts, lone.clustered, lone.storage.kind) == (
        "met",
        1,
        False,
        "local",
    )
    # 422 vCPUs at 4 a core, with a reserve of 10 %, need 118 cores; a host is licensed from 16
    licences = ordered(result, "windows-licence")
    assert (licences["Recovery", "datacenter"], licences["Recovery", "standard"]) == (128, 16)


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["host_count: 4", "spare_hosts: 1"])
def test_stated_hosts_keep_the_passive_vm_in_a_cluster(answer):
    result = assessed("passive-exchange", "role: dr,", f"role: dr, {answer},")
    assert result.status == "met"
    assert all(cluster.clustered for cluster in result.blueprint.clusters.values())


@pytest.mark.slow
def test_a_single_host_beside_a_cluster_is_refused_for_active_vms():
    plan = 'shared_storage: {iscsi: yes}, clusters: {plan: "general: 5; Exchange: 1"},'
    result = assessed("passive-exchange", "name: Main,", f"name: Main, {plan}")
    assert result.status == "not-met"
    assert "too-few-hosts" in {row.reason for row in result.rows}


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "hosts"), [("", 4), (" host_count: 3,", 3)])
def test_four_hosts_take_the_licences_of_three(answer, hosts):
    result = assessed("three-big-hosts", "name: Main,", f"name: Main,{answer}")
    assert [cluster.hosts for cluster in result.blueprint.clusters.values()] == [hosts]
    assert ordered(result, "windows-licence") == {
        ("Main", "datacenter"): 3 * 64
    }  # the witness server


@pytest.mark.slow
def test_the_stretched_cluster_is_chosen_where_it_alone_meets_the_limits():
    advice = recommended(design("near-sites"), AS_OF)
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    assert (assessment_of(advice).status, cluster.stretched) == ("met", True)
    proposal = proposal_of(advice)
    assert (proposal.given, proposal.chosen) == (design("near-sites"), 1)
    assert assessment_of(proposal.choose(2).advice).status == "at-risk"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("azure: yes", "azure: yes, two_places: no"),
        (", witness: {azure: yes}", ""),
        ("round_trip: up-to-5, ", ""),
        ("10000", "100"),
        ("30 min", "4 h"),
        (
            "dr, host_release: 2025, witness: {azure: yes}",
            "dr, host_release: 2025, witness: {azure: no}",
        ),
        ("product: other,", "product: other, wishes: {second_copy: storage-replica},"),
    ],
)
def test_other_near_sites_stay_apart(old, new):
    assert list(assessed("near-sites", old, new).blueprint.sites) == ["Main", "Recovery"]


def test_sites_that_were_signed_apart_stay_apart():
    apart = propose(design("near-sites"), AS_OF).variants[1].advice
    assert order(recommended(signed(apart, "1", AS_OF), AS_OF)) == order(apart)


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_adopting_and_signing_keep_the_order(name):
    advice = recommended(design(name), AS_OF)
    approved = replace(design(name), signed=signed(advice, "1", AS_OF).signed)
    for kept in (adopted(advice.design), taken(advice.design), approved):
        again = recommended(parse(write(kept)).design, AS_OF, advice)
        assert order(again) == order(advice)
    assert proposal_of(again).is_signed
    assert len(proposal_of(again).variants) == len(proposal_of(advice).variants)
    assert not changes_since_signing(again, AS_OF)
