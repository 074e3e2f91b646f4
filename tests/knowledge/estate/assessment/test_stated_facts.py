"""A stated fact is judged, and an unstated running setting is a condition; each has a twin."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.assumption_kinds import AssumedAnswer
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.briefing import briefing_of
from knowledge.briefing.failures.single_points import single_points_of_failure
from tests.support.designs.design_files import FOLDER, is_plainly_met, rows_of
from tests.support.outputs.rationale import chapter

RUNNING, POOL, JOB = "running-settings", "pool-volume", "owned-job"
REPLICA = "second_copy: hyper-v-replica"
UNENCRYPTED = {"replication_encryption: yes\n": ""}
RELAXED = {**UNENCRYPTED, "loss: 5 min": "loss: 30 min"}


def judged(name, replacements=None):
    (path,) = (FOLDER / "fact_designs").glob(f"{name}*.yaml")
    text = path.read_text(encoding="utf-8")
    for old, new in (replacements or {}).items():
        assert old in text
        text = text.replace(old, new)
    loaded = parse(text)
    assert loaded.design is not None, loaded.problems
    return assess(loaded.design)


def misses(result):
    return {(row.measure, row.status) for row in result.assessment.rows if row.status != "met"}


def summary_chapter(result, language="en"):
    return report(result, language).split("\n## 2")[0]


def after_choice(result, choice):
    decisions = result.to_dict()["customer_decisions"]
    decision = next(own for own in decisions if choice in {it["id"] for it in own["choices"]})
    return assess(choose(result.advice.design, decision["id"], choice))


def planned(result):
    changes = result.assessment.blueprint.planned.values()
    return {change.key.question: change.today for change in changes}


@pytest.mark.slow
def test_the_settings_that_a_running_replica_needs_are_a_condition():
    result = judged(RUNNING)
    (condition,) = briefing_of(result.advice).conditions
    assert {fact.value for fact in condition.presumed} == {"30-seconds", "certificate"}
    assert "provided that the replication of App is set up" in summary_chapter(result)
    assert "certificates over HTTPS" in chapter(report(result), "Replication at A")
    assert "証明書" in chapter(report(result, "ja"), "の詳細")
    assert is_plainly_met(after_choice(result, "confirm"))


@pytest.mark.parametrize(
    "changes",
    [
        RELAXED,  # two of the longest intervals fit
        {REPLICA: f"{REPLICA}, replica_interval: 30-seconds, replica_authentication: certificate"},
        {"role: dr, standing: yes": "role: dr"},
        {"loss: 5 min": "loss: 1 h", "replica_mbps": "trust: untrusted, replica_mbps"},
    ],
)
def test_settings_that_are_stated_new_or_without_a_weaker_option_are_no_condition(changes):
    assert is_plainly_met(judged(RUNNING, changes))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "english", "japanese"),
    [
        ({"name: A,": "name: A, volumes: {encryption: yes},"}, "BitLocker at A", "BitLocker"),
        (
            {"disaster:": "second_copy: {back_to: up-to-24}, disaster:"},
            "points of App",
            "回復ポイント",
        ),
    ],
)
def test_a_setting_that_no_question_asks_is_confirmed_or_denied(changes, english, japanese):
    result = judged(RUNNING, RELAXED | changes)
    assert [own.kind for own in briefing_of(result.advice).conditions] == ["settings"]
    assert english in summary_chapter(result)
    assert japanese in summary_chapter(result, "ja")
    assert is_plainly_met(after_choice(result, "confirm"))
    assert after_choice(result, "deny").status == "not-met"


@pytest.mark.slow
def test_the_encryption_of_another_running_copy_is_a_condition():
    job = {f"wishes: {{{REPLICA}}}": "second_copy: {interval: 1 min}"}
    assert "the encryption of the running replication" in summary_chapter(judged(RUNNING, job))


@pytest.mark.slow
def test_the_volumes_of_a_running_pool_have_to_hold_the_vms():
    result = judged(POOL)
    assert misses(result) == {("disk", "not-met")}
    cured = after_choice(result, "cure")
    assert (cured.status, planned(cured)) == ("met", {"volume_gb": 2000})
    roomy = {"volume_gb: 2000": "volume_gb: 9000"}
    assert is_plainly_met(judged(POOL, roomy))
    assert ("disk", "not-met") in misses(judged(POOL, roomy | {"3840": "480"}))


@pytest.mark.release
def test_the_job_of_an_owned_product_is_judged():
    result = judged(JOB)
    row = rows_of(result, "site-loss", "rpo")["App"]
    assert (row.status, row.achieved) == ("not-met", (86400, 2 * 86400))
    assert "does not meet" in summary_chapter(result)
    assert judged(JOB, {"24 h": "15 min"}).status == "met"
    assert is_plainly_met(judged(JOB, {"disaster:": f"wishes: {{{REPLICA}}}, disaster:"}))


def test_the_job_of_a_tier_is_judged():
    tier = {
        "sites:": "tiers: [{name: T, second_copy: {interval: 24 h}}]\nsites:",
        f"wishes: {{{REPLICA}}}": "tier: T",
    }
    assert ("rpo", "not-met") in misses(judged(RUNNING, RELAXED | tier))


def test_a_running_replica_is_not_credited_beside_a_longer_interval():
    daily = {"disaster:": "second_copy: {interval: 24 h}, disaster:"}
    assert misses(judged(RUNNING, RELAXED | daily)) == {("stated-answer", "unknown")}


@pytest.mark.release
def test_storage_in_the_guests_is_not_taken_to_be_replicated():
    result = judged("guest-storage")
    assert misses(result) == {("stated-answer", "unknown")}
    assert "no guest cluster is built" in summary_chapter(result)
    assert "No guest connects to iSCSI" not in report(result, "en")
    inside = {"disaster:": "second_copy: {data: virtual-disks}, disaster:"}
    assert is_plainly_met(judged("guest-storage", inside))


@pytest.mark.slow
def test_devices_count_with_every_product():
    assert judged("device").status == "not-met"  # a whole GPU is not clustered before 2025
    dongle = judged("device", {"gpu: whole, ": ""})
    assert is_plainly_met(dongle)
    assert "usb-server" in {item.kind for item in dongle.assessment.order_items}


@pytest.mark.parametrize("switches", [1, 2])
def test_the_only_switch_of_a_running_cluster_stops_its_vms(switches):
    result = judged("one-switch", {"switches: 1": f"switches: {switches}"})
    parts = {point.part for point in single_points_of_failure(result.advice)}
    assert ("switch" in parts) == (switches == 1)
    assert is_plainly_met(result)  # nothing requires that a switch may fail


@pytest.mark.release
def test_the_row_of_a_running_replica_has_its_stated_interval():
    result = judged("row-of-replaced")
    row = rows_of(result, "site-loss", "rpo")["Apps"]
    assert (row.status, row.achieved) == ("not-met", (900, 1800))
    assert planned(after_choice(result, "cure")) == {"wishes.replica_interval": "15-minutes"}
    assert is_plainly_met(judged("row-of-replaced", {"15-minutes": "5-minutes"}))


@pytest.mark.slow
def test_a_running_replica_with_kerberos_is_not_called_encrypted():
    stated = f"{REPLICA}, replica_interval: 30-seconds, replica_authentication: kerberos"
    result = judged(RUNNING, {REPLICA: stated})
    assert ("encrypted-replication", "not-met") in misses(result)
    assert planned(after_choice(result, "cure")) == {"wishes.replica_authentication": "kerberos"}


def test_nodes_that_are_listed_on_one_host_are_not_apart():
    assert misses(judged("nodes-apart")) == {("nodes-apart", "not-met"), ("rto", "not-met")}
    assert is_plainly_met(judged("nodes-apart", {"sql2,4,32,200,hv1": "sql2,4,32,200,hv2"}))


@pytest.mark.parametrize(("used", "is_assumed"), [(5000, False), (50, True)])
def test_data_outside_the_disks_ends_the_assumption_on_iscsi(used, is_assumed):
    table = f'machines: "name,processors,memory_gb,disk_gb,used_gb\\nNAS,2,8,100,{used}"'
    result = judged(RUNNING, {"processors: 4, memory: 32, disk_gb: 500": table})
    statements = {own.statement for own in assumptions_for(result.advice)}
    assert (AssumedAnswer("guests_use_iscsi", "no") in statements) == is_assumed


@pytest.mark.slow
@pytest.mark.parametrize(("mbps", "is_short"), [(1, True), (200, False)])
def test_backups_avoid_a_link_that_is_too_slow(mbps, is_short):
    changes = {
        "replica_mbps: 200": f"replica_mbps: {mbps}",
        "second_copy: {interval: 24 h}, disaster:": "survive: {site: no}, restore:",
        "outage: 4 h, loss: 1 h": "outage: 1 d, loss: 1 d",
    }
    result = judged(JOB, changes)  # 5 % of 500 GB a day take about 2 Mbps
    assert is_plainly_met(result)
    (copy,) = (part for part in result.assessment.blueprint.infrastructure if part.kind == "backup")
    assert (copy.place.area == "third-place") == is_short
    assert "line" not in {item.kind for item in result.assessment.order_items}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "words"), [("en", "over this WAN link"), ("ja", "この回線では")]
)
def test_the_speed_of_a_line_without_copies_is_named_as_unused(language, words):
    local = {f"wishes: {{{REPLICA}}}, disaster:": "survive: {site: no}, tolerated:"}
    assert words in report(judged(RUNNING, local), language)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("loss", "second_site_runs", "is_condition"),
    [("1 h", "yes", True), ("3 h", "yes", False), ("1 h", "no", False)],
)
def test_a_running_site_link_is_a_condition_if_its_default_is_too_slow(
    loss, second_site_runs, is_condition
):
    hosts = "host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}"
    text = f"""
    schema: 1
    sites:
    - {{name: A, standing: yes, {hosts}}}
    - {{name: B, standing: {second_site_runs}, {hosts}}}
    workloads:
    - {{name: DC1, site: A, product: ad-domain-controller, disaster: {{loss: {loss}}}}}
    - {{name: DC2, site: B, product: ad-domain-controller}}
    """
    conditions = assess(parse(text).design).to_dict()["conditions"]
    assert ("site link interval of 15 minutes" in str(conditions)) == is_condition
