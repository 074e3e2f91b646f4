"""What is refused says why and what would lift it: designs of architects, and the way they need."""

import pytest

from facts.design_file import parse
from facts.question_bank import by_id
from knowledge.advice import Advice
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import Point
from knowledge.search.proposals.variants import recommended
from knowledge.search.what_if.analysis import what_if_searches_of
from knowledge.search.what_if.search import ANY_OPTION
from knowledge.tables.worthwhile_answers import worthwhile_answers_table
from knowledge.text.plan.fixes import cure_or_hint_text
from knowledge.text.plan.refusal_fixes import fixes_text
from knowledge.text.plan.refusals import RefusalText, worded_refusals
from tests.support.finished_designs import finished

AS_OF = "2026-11-22"


def advised(site: str, workload: str) -> Advice:
    sites = f"[{{name: Main, {site}}}]"
    workloads = f"[{{name: APP, site: Main, {workload}}}]"
    return finished(f"schema: 1\nsites: {sites}\nworkloads: {workloads}", AS_OF)


SAN = "host_release: 2022, host_count: 3, shared_storage: {fc-san: yes}"
WAYS = {
    "an FCI without shared storage takes iSCSI inside the guests": (
        "host_release: 2008R2, host_count: 2, shared_storage: {fc-san: yes}",
        "product: sql-server, deployment: fci",
        "guest_layer/APP/guest-cluster",
        {"guest_storage.iscsi": "yes"},
    ),
    "a service behind a closed firewall is watched once that is open": (
        SAN,
        "product: sql-server, survive: {service: yes}, monitoring: {firewall: no}",
        "pair/APP/",
        {"monitoring.firewall": "yes"},
    ),
    "a pool on the Standard edition takes the Datacenter edition": (
        "host_release: 2022, host_edition: standard, host_count: 2, shared_storage: {s2d: yes}",
        "product: other",
        "platform/Main/",
        {"host_edition": "datacenter"},
    ),
    "machines on workgroup hosts of 2022 take a domain": (
        f"{SAN}, host_trust: workgroup",
        "product: other",
        "platform/Main/",
        {"host_trust": "same-domain"},
    ),
    "the loss of the only site without a loss of data takes a second place with storage": (
        "host_release: 2022, host_count: 4, shared_storage: {fc-san: yes}",
        "product: other, survive: {site: yes}, disaster: {loss: 0 s}",
        "second_copy/APP/",
        {"witness.two_places": "yes", "places.replication": "array"},
    ),
    "three hosts in two rooms take a fourth": (
        "host_release: 2025, host_edition: datacenter, host_count: 3, shared_storage: {s2d: yes},"
        " witness: {two_places: yes}",
        "product: print-server",
        "platform/Main/",
        {"host_count": 4},
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("site", "workload", "refused", "way"), WAYS.values(), ids=WAYS)
def test_the_plainest_way_out_comes_first(
    site: str, workload: str, refused: str, way: dict[str, str | int]
) -> None:
    advice = advised(site, workload)
    topic, name, option = refused.split("/")
    first = (
        what_if_searches_of(advice)
        .ways_out_for_option(advice.decision(topic, name), option or ANY_OPTION)
        .lifts[0]
    )
    assert {point.question: value for point, value in first.changes} == way
    assert assessment_of(advice).exit_status == 1


def told(advice: Advice) -> list[RefusalText]:
    return [*worded_refusals(advice, "en")]


@pytest.mark.slow
def test_too_many_hosts_for_a_pool_are_divided() -> None:
    workload = "product: other, wishes: {host_layer: restart-and-live-migration}"
    site = (
        "host_release: 2022, host_edition: datacenter, host_count: 17, shared_storage: {s2d: yes}"
    )
    advice = advised(site, workload)
    platform, machines = told(advice)
    assert "Form two clusters" in platform.because
    # the wish fails with the platform, which says what to do
    assert fixes_text(advice, machines, "en") == fixes_text(advice, platform, "en")


@pytest.mark.slow
def test_a_farm_is_refused_only_if_nlb_itself_was_wished_for() -> None:
    linux = "product: web-server, deployment: farm, guest_system: linux"
    dhcp = "product: web-server, deployment: farm, farm: {addresses: dhcp, clustered: yes}"
    assert told(advised(SAN, dhcp)) == told(advised(SAN, linux)) == []
    (refusal,) = told(advised(SAN, f"{linux}, wishes: {{guest_layer: guest-nlb}}"))
    assert "the preferred option, guest NLB," in refusal.what


@pytest.mark.slow
def test_no_way_out_takes_the_host_cluster_away() -> None:
    # with 17 hosts the pool and its cluster would be gone, and Replica would have a use
    site = "host_release: 2025, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}"
    advice = advised(site, "product: other")
    ways = (
        what_if_searches_of(advice)
        .ways_out_for_option(advice.decision("second_copy", "APP"), "hyper-v-replica")
        .lifts
    )
    assert "host_count" not in {point.question for way in ways for point, _ in way.changes}


@pytest.mark.slow
def test_a_discouraged_guest_cluster_is_lifted_by_another_house_rule() -> None:
    advice = advised(SAN, "product: other, cluster_aware: yes, guest_storage: {vhd-set: yes}")
    first = (
        what_if_searches_of(advice)
        .ways_out_for_option(advice.decision("guest_layer", "APP"), "guest-cluster")
        .lifts[0]
    )
    changes = {point.question: value for point, value in first.changes}
    assert changes == {"house_rules.combined_clustering": "allow"}


@pytest.mark.parametrize(("release", "closest"), [("2012", "5-minutes"), ("2012R2", "30-seconds")])
def test_where_no_loss_is_tolerated_the_shortest_frequency_comes_closest(
    release: str, closest: str
) -> None:
    loaded = parse(
        f"""
schema: 1
sites:
  - {{name: Main, host_release: {release}, host_count: 2, shared_storage: {{fc-san: yes}}}}
  - {{name: DR, role: dr, host_release: {release}, host_count: 1}}
workloads:
  - {{name: APP, site: Main, product: other, stateful: yes, cluster_aware: no,
     survive: {{site: yes}}, disaster: {{loss: 0}}, second_copy: {{site: DR}}}}
"""
    )
    assert loaded.design is not None, loaded.problems
    advice = advise(loaded.design, AS_OF)
    assert advice.decision("second_copy", "APP").fallback == "hyper-v-replica"
    assert advice.decision("replica_interval", "APP").fallback == closest


@pytest.mark.slow
def test_what_bars_the_storage_that_there_is_is_the_reason() -> None:
    standard = (
        "host_release: 2025, host_edition: standard, host_count: 2, shared_storage: {s2d: yes}"
    )
    (refusal,) = told(advised(standard, "product: other"))
    assert "only in the Datacenter edition" in refusal.because
    assert "The closest option is “standalone hosts”" in refusal.because


def test_answers_worth_a_change_are_answers() -> None:
    for entity, questions in worthwhile_answers_table().items():
        for question, wanted in questions.items():
            point = Point(entity, ("Main",), question)
            assert by_id(entity)[question].change, question
            assert isinstance(wanted, str) or {*wanted} <= {*point.values_to_try}, question


NO_ARRAYS = "shared_storage: {fc-san: no, iscsi: no, shared-sas: no, smb3: no}"
STANDARD = f"host_release: 2022, host_count: 3, host_edition: standard, {NO_ARRAYS}"
NO_LOSS = "product: other, tolerated: {loss: 0 s}"
POOL = "host_release: 2022, host_edition: datacenter, host_count: 2, shared_storage: {s2d: yes}"
FCI = "product: sql-server, deployment: fci"
# site, workload, part of the reason, parts of the remedy, what neither may mention
TOLD = {
    "a VHD Set on standalone hosts": (
        f"{SAN}, wishes: {{platform: standalone}}",
        "product: file-server, deployment: clustered, guest_storage: {vhd-set: yes}",
        "VHD Set needs a Hyper-V failover cluster",
        ["Build a cluster from the hosts"],
        "restarts",
    ),
    "no loss without arrays": (
        STANDARD,
        NO_LOSS,
        "no storage that the hosts could share",
        ["Storage Spaces Direct", "Datacenter edition"],
        "provide",
    ),
    "no loss without arrays on 2012": (
        STANDARD.replace("2022", "2012"),
        NO_LOSS,
        "host cluster",
        [
            "Storage Spaces Direct",
            "Datacenter edition",
            "hosts at Main from Windows Server 2012 to 2025",
        ],
        "provide",
    ),
    "no loss with every storage ruled out": (
        STANDARD.replace("smb3: no", "smb3: no, s2d: no"),
        NO_LOSS,
        "host cluster",
        ["Relax the RPO of APP from 0 to 1 min"],
        "pool the local drives",
    ),
    "a preferred pool on Standard": (
        f"{SAN}, host_edition: standard, wishes: {{host_storage: s2d}}",
        "product: other",
        "only in the Datacenter edition",
        ["Datacenter edition", "FC-SAN"],
        "needs shared storage",
    ),
    "a workgroup cluster of 2022": (
        f"{SAN}, host_trust: workgroup, wishes: {{platform: host-cluster}}",
        "product: other",
        "only from Windows Server 2025",
        ["one domain", "from Windows Server 2022 to 2025"],
        "shared storage",
    ),
    "a cloud witness without a way to Azure": (
        f"{SAN}, witness: {{azure: no}}, wishes: {{witness: cloud}}",
        "product: other",
        "must reach Azure Storage",
        ["disk witness"],
        "let the hosts",
    ),
    "a disk witness on a pool": (
        f"{POOL}, wishes: {{witness: disk}}",
        "product: other",
        "not supported with Storage Spaces Direct",
        ["file share witness"],
        "SAN",
    ),
    "a VHD Set on 2012 R2": (
        SAN.replace("2022", "2012R2"),
        f"{FCI}, guest_storage: {{vhd-set: yes}}",
        "VHD Set is available from Windows Server 2016",
        ["iSCSI"],
        "Storage Spaces Direct",
    ),
    "virtual Fibre Channel on 2008 R2": (
        SAN.replace("2022", "2008R2"),
        f"{FCI}, guest_storage: {{virtual-fibre-channel: yes, iscsi: no}}",
        "can share disks only over iSCSI",
        ["iSCSI"],
        "VHD",
    ),
    "Exchange in a guest cluster": (
        SAN,
        "product: exchange, deployment: standalone, wishes: {guest_layer: guest-cluster}",
        "not clustered on shared disks",
        ["with the host cluster alone"],
        "iSCSI",
    ),
    "the loss of the only site without Azure": (
        f"{SAN}, offsite: {{azure: no, backup: no}}, witness: {{two_places: no}}",
        "product: other, survive: {site: yes}",
        "at another location",
        ["Add a recovery site"],
        "Azure",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("site", "workload", "reason", "remedy", "never"), TOLD.values(), ids=TOLD)
def test_one_refusal_gives_the_reason_against_what_was_asked_and_a_remedy(
    site, workload, reason, remedy, never
):
    advice = advised(site, workload)
    (refusal,) = [item for item in told(advice) if "support" not in item.what.split()]
    assert reason in refusal.because
    ways = fixes_text(advice, refusal, "en")
    assert all(part in ways for part in remedy), ways
    assert never not in refusal.because + ways


@pytest.mark.slow
def test_a_cure_asks_for_no_storage_that_was_ruled_out():
    advice = advised(STANDARD, NO_LOSS)
    (row,) = [row for row in assessment_of(advice).rows if row.measure == "rpo"]
    changes = {key.question: value for key, value in cure_for_row(advice, row).changes}
    assert changes == {"shared_storage.s2d": "yes", "host_edition": "datacenter"}
    assert "Datacenter edition" in cure_or_hint_text(advice, row, "en")
    assert "記憶域スペース ダイレクト" in cure_or_hint_text(advice, row, "ja")


@pytest.mark.slow
def test_a_way_out_may_change_what_was_only_proposed():
    advice = recommended(advised(STANDARD, NO_LOSS).design, AS_OF)
    (refusal,) = told(advice)
    assert "Storage Spaces Direct" in fixes_text(advice, refusal, "en")
    assert "Datacenter edition" in fixes_text(advice, refusal, "en")
