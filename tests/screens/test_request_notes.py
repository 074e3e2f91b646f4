"""Step 4 answers each request under its field, without the search for the plan."""

from dataclasses import replace

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.plan import planning
from screens.session.design_edits import Place, without_site_or_workload
from tests.support.screens.screen_driver import design_of, opened, plain

CLUSTER = "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
FAR = "- {name: Far, role: dr, host_release: 2025}\n"
GUEST_CLUSTER = "wishes: {guest_layer: guest-cluster}"
REPLICA = "wishes: {second_copy: hyper-v-replica}, survive: {site: yes}"


def step_four(*workloads, site=CLUSTER, far="", language="en"):
    lines = "".join(f"- {{site: Main, memory: 16, disk_gb: 100, {each}}}\n" for each in workloads)
    text = f"schema: 1\nsites:\n- {{name: Main, {site}}}\n{far}workloads:\n{lines}"
    return opened(language, parse(text).design, "fixed", answers=False)


def notes(at, container):
    return [plain(part.value) for part in at.container(key=container).markdown]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "supported", "refused"),
    [
        (
            "en",
            ("Supported with conditions", "standalone instance", "write order"),
            ("Not adopted", "snapshots", "uses instead: a member of the database availability"),
        ),
        (
            "ja",
            ("条件付きでサポート対象", "単体構成", "書き込み順序の保持が必要です。"),
            ("不採用", "スナップショット", "代わりにデータベース可用性グループ"),
        ),
    ],
)
def test_replica_has_conditions_for_sql_server_and_is_refused_for_exchange(
    language, supported, refused
):
    at = step_four(
        f"name: DB, product: sql-server, {REPLICA}",
        f"name: Mail, product: exchange, {REPLICA}",
        far=FAR,
        language=language,
    )
    database, mail = notes(at, "wish-replicas")
    assert [words for words in ("**DB**", *supported) if words not in database] == []
    assert [words for words in ("**Mail**", *refused) if words not in mail] == []


def test_a_guest_cluster_that_no_target_needs_is_advised_against_with_both_views():
    at = step_four(f"name: Files, product: file-server, {GUEST_CLUSTER}")
    (note,) = notes(at, "wish-guest-clusters")
    assert "Possible, but we advise against it" in note
    assert "no recovery target needs them" in note
    assert "Microsoft recommends the combination [" in note  # the source is for this clause only
    assert "a VHD Set as its shared storage" in note


def test_a_japanese_clause_before_its_source_is_polite():
    at = step_four(f"name: Files, product: file-server, {GUEST_CLUSTER}", language="ja")
    (note,) = notes(at, "wish-guest-clusters")
    assert "併用を推奨していますが [" in note
    assert "運用の簡素さを優先します。" in note


def test_a_guest_cluster_that_a_target_needs_is_supported():
    """A restart takes at least two minutes."""
    at = step_four(
        f"name: Files, product: file-server, tolerated: {{outage: 90 s}}, {GUEST_CLUSTER}"
    )
    (note,) = notes(at, "wish-guest-clusters")
    assert "Supported with conditions" in note
    assert "advise against" not in note
    assert "no recovery target" not in note


def test_a_guest_cluster_without_shared_disks_is_refused_for_a_restart():
    at = step_four(
        f"name: DB, product: sql-server, {GUEST_CLUSTER}",
        site="host_release: 2008R2, host_count: 2, shared_storage: {shared-sas: yes}",
    )
    (note,) = notes(at, "wish-guest-clusters")
    assert all(words in note for words in ("Not adopted", "only over iSCSI", "a restart on"))


def test_systems_with_the_same_answer_share_a_note():
    at = step_four(*(f"name: {name}, product: other, {REPLICA}" for name in "AB"), far=FAR)
    (note,) = notes(at, "wish-replicas")
    assert "A" in note.partition("\n")[0]
    assert "B" in note.partition("\n")[0]


@pytest.mark.parametrize(("release", "is_refused"), [("2012", True), ("2025", False)])
def test_s2d_is_refused_under_its_field_before_2016(release, is_refused):
    site = f"host_release: {release}, host_count: 3, shared_storage: {{s2d: yes}}"
    text = " ".join(notes(step_four("name: A, product: other", site=site), "site-cards"))
    assert ("available from Windows Server 2016" in text) == is_refused


@pytest.mark.slow
def test_no_plan_is_searched(monkeypatch):
    def refuse(*_):
        raise AssertionError("the plan was searched")

    monkeypatch.setattr(planning, "Plan", refuse)
    at = step_four(
        f"name: Mail, product: exchange, {REPLICA}",
        f"name: Files, product: file-server, {GUEST_CLUSTER}",
        far=FAR,
    )
    assert notes(at, "wish-replicas")
    assert notes(at, "wish-guest-clusters")


def test_three_standard_nodes_are_not_called_possible_and_a_refusal_is_told_once():
    sql = "product: sql-server, sql_edition: standard, instances: 3"
    both = "wishes: {guest_layer: guest-cluster, second_copy: hyper-v-replica}"
    at = step_four(
        f"name: DB, {sql}, {GUEST_CLUSTER}",
        f"name: App, product: other, instances: 1, {both}",
        far=FAR,
    )
    note, refusal = notes(at, "wish-guest-clusters")
    assert "Not adopted" in refusal
    assert "Not possible as specified" in note
    assert "3 members; this edition of SQL Server allows 2" in note
    assert "Not possible" not in notes(at, "wish-replicas")[0]


@pytest.mark.parametrize(
    ("language", "cause"), [("en", "“Count” in step 1 is 1"), ("ja", "ステップ 1 の「台数: 1」")]
)
def test_a_refusal_names_the_answer_that_causes_it(language, cause):
    system = f"name: DB, product: sql-server, instances: 1, {GUEST_CLUSTER}"
    assert cause in notes(step_four(system, language=language), "wish-guest-clusters")[0]


@pytest.mark.slow
@pytest.mark.parametrize(("product", "ratio"), [("other", 4), ("exchange", 2)])
def test_the_assumed_vcpus_per_core_are_those_of_the_rationale(product, ratio):
    at = step_four(f"name: A, product: {product}, processors: 4")
    field = next(each for each in at.text_input if "vcpu_per" in each.key)
    assert field.placeholder == f"assumed: {ratio}"
    assert f"at {ratio} vCPUs per core" in report(at.session_state["advice"], "en")


@pytest.mark.slow
def test_removing_the_main_site_makes_the_distant_site_the_main_one():
    at = step_four("name: A, product: other", far=FAR)
    design = without_site_or_workload(design_of(at), Place("site", ("Main",)))
    assert [site.answers.get("role") for site in design.sites] == [None]
    at = opened("en", replace(design, sites=design_of(at).sites[1:]), "locations", answers=False)
    at.button(key="make-main-site").click().run()
    assert [site.answers.get("role") for site in design_of(at).sites] == [None]
