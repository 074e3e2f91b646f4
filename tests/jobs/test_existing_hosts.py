"""Hosts and storage that exist are judged as they are: two sizes, reused hosts, and the limits."""

import io
import re
from dataclasses import replace
from zipfile import ZipFile

import pytest

from documents.bundle import bundle
from documents.report import report
from facts.design_file import parse, write
from facts.inventory.model import ListedHost
from facts.inventory.to_design import site_answers_from_hosts
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, choose, load
from knowledge.briefing.changes.hosts import drain_room
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.estate.capacity.host_placement import host_number_by_machine
from knowledge.estate.licensing import sql
from knowledge.search.comparison.estate import order_list_for_signature
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from tests.support.finished_designs import finished
from tests.support.outputs.rationale import chapter, findings
from tests.support.paths import ROOT

TODAY = "2027-01-04"
RELEASED = ROOT / "tests" / "released" / "1.10"
RUNNING = (
    "standing: yes, host_release: 2022, volume_gb: 14000, adapters: 6, switches: 2, "
    "adapters_speed: from-10, offsite: {backup: yes}, local_controller: outside, "
    "wishes: {witness: disk, network_pattern: storage-apart}"
)
ISCSI = "shared_storage: {iscsi: yes}, networks: {iscsi-host: {redundancy: mpio}}"
SMALLEST = "host_installed_memory: 256, host_cores: 16"
THREE = f"{RUNNING}, {ISCSI}, host_count: 3, {SMALLEST}"
FOUR = f"{RUNNING}, {ISCSI}, host_count: 4, {SMALLEST}"
REUSING = "host_release: 2025, shared_storage: {fc-san: yes}"


def text_of(site, vms=1, gb=32, more="", others=""):
    return f"""
schema: 1
as_of: {TODAY}
sites: [{{name: Plant, {site}}}]
workloads:
- {{name: Apps, site: Plant, product: other, instances: {vms}, processors: 4, memory: {gb},
   disk_gb: 200, tolerated: {{outage: 15 min}}{more}}}
{others}
"""


def judged(site, vms=1, gb=32, **more):
    return assessment_of(finished(text_of(site, vms, gb, **more), TODAY))


def proposed(site, vms=1, gb=32, **more):
    return finished(text_of(site, vms, gb, **more), TODAY, propose=True)


def left_after_a_failure(assessment, measure=Measure.MEMORY):
    (row,) = (row for row in assessment.rows if (row.event, row.measure) == (Event.HOST, measure))
    return row.achieved[0]


def ordered(assessment, kind):
    return [item for item in assessment.order_items if item.kind is kind]


def after_choice(advice, prefix, choice):
    design = replace(advice.design, proposed={})
    decisions = assess(design).to_dict()["customer_decisions"]
    key = next(decision["id"] for decision in decisions if decision["id"].startswith(prefix))
    return assess(parse(write(choose(design, key, choice))).design).advice


def conditions(advice):
    return [found["kind"] for found in assess(advice.design).to_dict()["conditions"]]


# A host keeps 6 % and 8 GB: 128, 256, 512 and 768 GB leave 112, 232, 473 and 713 for VMs.
@pytest.mark.parametrize(
    ("site", "vms", "left", "status"),
    [
        (f"{THREE}, larger_hosts: {{count: 1, memory: 512}}", 17, 2 * 232, "not-met"),
        (f"{FOUR}, larger_hosts: {{count: 2, memory: 512}}", 25, 2 * 232 + 473, "met"),
        (f"{FOUR.replace('256', '128')}, larger_hosts: {{count: 3, memory: 512}}", 25, 1058, "met"),
        (f"{FOUR}, larger_hosts: {{count: 2}}", 25, 3 * 232, "not-met"),
        (f"{FOUR}, larger_hosts: {{memory: 512}}", 25, 3 * 232, "not-met"),
        (f"{FOUR}, host_memory: 200, larger_hosts: {{count: 2, memory: 512}}", 9, 841, "met"),
    ],
)
def test_a_larger_host_fails_first(site, vms, left, status):
    assessment = judged(site, vms)
    assert (left_after_a_failure(assessment), assessment.status) == (left, status)


def test_two_spare_hosts_are_both_taken_from_the_larger_ones():
    assessment = judged(f"{FOUR}, spare_hosts: 2, larger_hosts: {{count: 2, memory: 512}}", 25)
    assert left_after_a_failure(assessment) == 2 * 232


def test_the_cores_of_the_remaining_larger_host_count():
    assessment = judged(f"{FOUR}, larger_hosts: {{count: 2, cores: 32}}")
    assert left_after_a_failure(assessment, Measure.PROCESSORS) == 2 * 62 + 126


@pytest.mark.parametrize(("larger", "status"), [(2, "met"), (1, "not-met")])
def test_a_vm_that_fits_only_a_larger_host_needs_a_second_one(larger, status):
    assessment = judged(f"{FOUR}, larger_hosts: {{count: {larger}, memory: 768}}", gb=320)
    assert assessment.status == status
    assert "machine-too-large" not in {row.reason for row in assessment.rows}


@pytest.mark.parametrize(
    ("larger", "cores", "at_least"),
    [("count: 2, cores: 32", 2 * 16 + 2 * 32, False), ("count: 2", 4 * 16, True)],
)
def test_licences_are_counted_host_by_host(larger, cores, at_least):
    site = f"{FOUR}, host_edition: datacenter, planned: {{host_release: 2025}}"
    assessment = judged(f"{site}, larger_hosts: {{{larger}}}")
    (licences,) = ordered(assessment, Kind.WINDOWS_LICENCE)
    assert (licences.count, licences.at_least) == (cores, at_least)


def test_sql_server_by_host_takes_the_cores_of_each_size():
    database = "- {name: DB, site: Plant, product: sql-server, processors: 8, memory: 32}"
    blueprint = judged(f"{FOUR}, larger_hosts: {{count: 1, cores: 32}}", others=database).blueprint
    ((name, instances),) = sql.paid_instances_by_cluster(blueprint).items()
    by_host = sql.licensing_by_host(blueprint, blueprint.clusters[name], instances, assurance=True)
    assert by_host.cores == {"enterprise": 3 * 16 + 32}


@pytest.mark.parametrize(("larger_gb", "upgraded"), [(512, 2), (384, 2), (320, 3)])
def test_a_planned_size_is_a_minimum(larger_gb, upgraded):
    larger = f"larger_hosts: {{count: 1, memory: {larger_gb}}}"
    assessment = judged(f"{THREE}, {larger}, planned: {{host_installed_memory: 384}}", 17)
    assert [item.count for item in ordered(assessment, Kind.UPGRADE)] == [upgraded]
    assert left_after_a_failure(assessment) == 2 * 352


def test_an_added_host_has_the_smaller_size():
    larger = "larger_hosts: {count: 1, memory: 512, cores: 32}"
    assessment = judged(f"{THREE}, {larger}, planned: {{host_count: 4}}", 17)
    (server,) = ordered(assessment, Kind.SERVER)
    assert (server.count, server.cores, server.size_gb) == (1, 16, 256)
    assert [item.count for item in ordered(assessment, Kind.WINDOWS_LICENCE)] == [16]


@pytest.mark.parametrize(
    "layout", ["clusters: {plan: 'general: 2; DMZ: 2'}", "witness: {two_places: yes}"]
)
def test_hosts_of_several_clusters_or_buildings_are_judged_by_the_smallest(layout):
    assessment = judged(f"{FOUR}, {layout}, larger_hosts: {{count: 2, memory: 512}}")
    clusters = assessment.blueprint.clusters.values()
    assert sum(cluster.total_vm_memory_gb for cluster in clusters) == 4 * 232
    assert "larger-hosts" in {skipped.check for skipped in assessment.unchecked}


@pytest.mark.parametrize(
    ("larger", "code"),
    [
        ("count: 1, memory: 128", "larger-hosts-smaller"),
        ("count: 1, memory: 512, cores: 8", "larger-hosts-smaller"),
        ("count: 3, memory: 512", "larger-hosts-too-many"),
    ],
)
def test_larger_hosts_that_contradict_the_others_are_refused(larger, code):
    problems = parse(text_of(f"{THREE}, larger_hosts: {{{larger}}}")).problems
    assert [problem.code for problem in problems] == [code]


def test_the_hand_over_knows_which_host_is_larger():
    larger = "larger_hosts: {count: 1, memory: 512}"
    advice = finished(text_of(f"{THREE}, {larger}, planned: {{host_installed_memory: 384}}"), TODAY)
    blueprint = assessment_of(advice).blueprint
    (cluster,) = blueprint.clusters.values()
    room = drain_room(advice.design, blueprint, cluster, joined=0, is_refitted=False)
    assert room.offered_gb == (232 + 473, 352 + 473, 2 * 352)
    alone = f"standing: yes, host_release: 2022, host_count: 2, {SMALLEST}, {larger}"
    blueprint = judged(f"{alone}, wishes: {{platform: standalone}}", gb=320).blueprint
    numbers = host_number_by_machine(blueprint, *blueprint.clusters.values())
    assert [number for vm, number in numbers.items() if not vm.is_replica] == [2]


@pytest.mark.slow
def test_only_the_smaller_hosts_are_upgraded_and_no_document_calls_the_hosts_equal():
    advice = proposed(f"{THREE}, larger_hosts: {{count: 1, memory: 512}}", 17)
    (row,) = (row for row in findings(report(advice, "en")) if "memory" in row["Issue"])
    assert "Plant" in row["Issue"]
    assert row["Our recommendation"] == (
        "Increase the memory of the 2 smaller hosts from 256 to 384 GB."
    )
    after = after_choice(advice, "missed", "cure")
    assert assessment_of(after).status == "met"
    assert [item.count for item in ordered(assessment_of(after), Kind.UPGRADE)] == [2]
    texts = {}
    with ZipFile(io.BytesIO(bundle(after, "en"))) as files:
        for name in files.namelist():
            content = files.read(name)
            if content.startswith(b"PK"):
                with ZipFile(io.BytesIO(content)) as inner:
                    content = b"".join(map(inner.read, inner.namelist()))
            texts[name] = content.decode("utf-8", "ignore")
    equal = re.compile(r"each (of the \d hosts has|host (at Plant )?from|16 cores)", re.IGNORECASE)
    assert [name for name, text in texts.items() if equal.search(text)] == []
    assert all("512" in text for text in texts.values() if "384 GB" in text and "16 cores" in text)


@pytest.mark.slow
def test_the_rationale_says_how_unequal_hosts_were_taken():
    equal, counted = (
        report(proposed(site), "en") for site in (THREE, f"{THREE}, larger_hosts: {{count: 1}}")
    )
    assert "The hosts of each cluster are of one size" in equal
    assert "all are judged by that size" in counted
    assert "are of one size" not in counted


def imported(sizes, **fields):
    hosts = [
        ListedHost(f"H{number}", cluster, cores=cores, memory_gb=gb, **fields)
        for number, (cluster, cores, gb) in enumerate(sizes)
    ]
    return site_answers_from_hosts("Plant", {"": "Plant"}, [], hosts)


@pytest.mark.parametrize(
    ("sizes", "larger"),
    [
        ([("A", 16, 256)] * 2 + [("A", 32, 512)] * 2, {"count": 2, "cores": 32, "memory": 512}),
        ([("A", 16, 256), ("A", 16, 384), ("A", 16, 512)], {"count": 2}),
        ([("A", 16, 512), ("A", 32, 256)], {"count": 2}),
        ([("A", 16, 256), ("A", 16, 512), ("B", 8, 128), ("B", 8, 128)], {"count": 1}),
        ([("A", 16, 256)] * 2 + [("B", 32, 512)] * 2, {}),
        ([("A", 16, 255.9), ("A", 16, 256)], {}),
    ],
)
def test_the_import_fills_in_a_second_size_and_counts_any_more(sizes, larger):
    answers = imported(sizes, release="2022")
    found = {key: value for key, value in answers.items() if key.startswith("larger_hosts.")}
    assert found == {f"larger_hosts.{key}": value for key, value in larger.items()}


@pytest.mark.parametrize(
    ("other", "alike"), [(("A", 16, 256), "yes"), (("A", 16, 512), "no"), (("B", 16, 256), "no")]
)
def test_the_import_marks_vsphere_hosts_that_are_not_alike(other, alike):
    assert imported([("A", 16, 256), other], vsphere=True).get("vsphere.alike", "yes") == alike


def reusing(hosts, gb, more=""):
    old = f"leaving: yes, hosts: {hosts}, host_memory: {gb}, reused: yes{more}"
    return f"{REUSING}, vsphere: {{{old}}}"


@pytest.mark.slow
def test_reused_hosts_have_their_real_memory_and_a_shortage_is_ordered():
    advice = proposed(reusing(3, 256), 14, 40)
    assessment = assessment_of(advice)
    assert (assessment.status, left_after_a_failure(assessment)) == ("not-met", 2 * 232)
    assert not ordered(assessment, Kind.SERVER)
    after = assessment_of(after_choice(advice, "missed", "cure"))
    (upgrade,) = ordered(after, Kind.UPGRADE)
    assert (after.status, upgrade.count, upgrade.change.today) == ("met", 3, 256)


@pytest.mark.slow
def test_reused_hosts_that_are_not_needed_are_free_and_unlicensed():
    advice = proposed(f"{reusing(8, 512)}, old_hosts: {{cores: 192}}", 30, 16)
    (cluster,) = assessment_of(advice).blueprint.clusters.values()
    (licences,) = ordered(assessment_of(advice), Kind.WINDOWS_LICENCE)
    assert (cluster.hosts, licences.count, conditions(advice)) == (3, 3 * 24, [])
    assert "The remaining vSphere hosts (5) are not used" in report(advice, "en")


@pytest.mark.parametrize(
    ("answers", "size"),
    [
        ("old_hosts: {cores: 36}", (12, 232)),
        ("old_hosts: {cores: 36}, host_cores: 24, host_installed_memory: 512", (24, 473)),
        ("old_hosts: {cores: 40}", (None, None)),  # three equal hosts cannot have 40 cores
    ],
)
def test_reused_hosts_have_their_real_size_unless_another_is_specified(answers, size):
    (cluster,) = judged(f"{reusing(3, 256)}, host_count: 3, {answers}").blueprint.clusters.values()
    assert (cluster.host.cores, cluster.host.memory_gb) == size


@pytest.mark.slow
def test_the_size_of_unequal_reused_hosts_is_a_condition_and_denying_it_orders_hosts():
    advice = proposed(reusing(3, 256, ", alike: no"), 14, 40)
    assert (assessment_of(advice).status, conditions(advice)) == ("met", ["servers"])
    assert ordered(assessment_of(after_choice(advice, "unstated-servers", "deny")), Kind.SERVER)


@pytest.mark.slow
def test_a_signed_order_for_reused_hosts_stays_and_is_reassessed():
    advice = assess(load(RELEASED / "reused-hosts.signed.yaml")).advice
    changes = changes_since_signing(advice, TODAY)
    assert ("overall", "met", "not-met") in changes.reassessed
    assert not changes.reordered
    assert not changes.answers


@pytest.mark.slow
@pytest.mark.parametrize("storage", ["", ", shared_storage: {iscsi: unknown, fc-san: unknown}"])
def test_a_running_cluster_is_sold_no_array_also_when_it_is_signed(storage):
    site = f"standing: yes, host_release: 2022, host_count: 3, {SMALLEST}, volume_gb: 9000{storage}"
    advice = proposed(site, 6)
    assert not ordered(assessment_of(advice), Kind.STORAGE_SYSTEM)
    assert "storage" in conditions(advice)
    version = signed(advice, "1.0", TODAY)
    reopened = recommended(parse(write(version)).design, TODAY)
    order = dict(order_list_for_signature(advice))
    assert dict(version.signed[-1].ordered) == order == dict(order_list_for_signature(reopened))
    assert not changes_since_signing(reopened, TODAY)


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["existing: {storage: no}", "shared_storage: {iscsi: propose}"])
def test_storage_that_is_asked_for_is_ordered(answer):
    advice = proposed(f"standing: yes, host_release: 2022, host_count: 3, {SMALLEST}, {answer}", 6)
    kinds = {item.kind for item in assessment_of(advice).order_items}
    assert kinds & {Kind.STORAGE_SYSTEM, Kind.DRIVE, Kind.HOST_CAPACITY}


@pytest.mark.slow
@pytest.mark.parametrize("storage", [", shared_storage: {fc-san: yes}", ""])
def test_a_disk_witness_stays_where_no_vm_needs_a_restart(storage):
    farm = f"""
schema: 1
sites: [{{name: Plant, {RUNNING}, host_count: 3, {SMALLEST}{storage}}}]
workloads:
- {{name: Web, site: Plant, product: web-server, deployment: farm, instances: 2, memory: 8,
   tolerated: {{outage: 1 min}}}}
"""
    assessment = assessment_of(finished(farm, TODAY, propose=not storage))
    (cluster,) = assessment.blueprint.clusters.values()
    assert cluster.witness.kind == "disk"
    assert "refused" not in {row.reason for row in assessment.rows}


@pytest.mark.slow
def test_fibre_channel_paths_are_not_printed_as_found():
    site = f"{RUNNING}, shared_storage: {{fc-san: yes}}, host_count: 3, {SMALLEST}"
    text = report(proposed(site), "en")
    limits = chapter(text, "Not checked")
    assert text.count("MPIO") == limits.count("MPIO") == 1
    assert "free space of single volumes" in limits


@pytest.mark.slow
def test_the_network_of_a_second_kind_of_storage_stays():
    advice = proposed(THREE.replace("{iscsi: yes}", "{iscsi: yes, fc-san: yes}"))
    text = report(advice, "en")
    assert assessment_of(advice).status == "met"
    assert "Findings and decisions" not in text
    assert "judged as if they were on FC-SAN" in chapter(text, "Not checked")


@pytest.mark.slow
@pytest.mark.parametrize("release", ["2022", "2025"])
@pytest.mark.parametrize("maintenance", ["yes", "no"])
def test_mixed_generations_name_compatibility_mode(release, maintenance):
    site = f"{THREE.replace('2022', release)}, host_processors: other-generations"
    advice = proposed(site, more=f", survive: {{maintenance: {maintenance}}}")
    assert conditions(advice) == ["compatibility-mode"] * (maintenance == "yes")
    assert "compatibility mode; switching it on needs each VM shut down" in report(advice, "en")


def test_the_collector_knows_both_spellings_of_fibre_channel():
    script = (ROOT / "facts" / "inventory" / "Export-HyperVInventory.ps1").read_text("utf-8")
    assert {"6", "Fibre Channel", "FibreChannel"} == {*re.findall(r"'([^']+)' = 'fc-san'", script)}


@pytest.mark.slow
@pytest.mark.parametrize(("hosts", "borrows"), [(3, True), (6, False)])
def test_summary_names_the_hosts_that_the_move_has_to_borrow(hosts, borrows):
    # 12 VMs of 32 GB take two hosts and a spare on vSphere; only further hosts can be freed
    text = report(proposed(reusing(hosts, 256), 12, 32), "en")
    assert ("to be borrowed for the move" in text.partition("\n## 2")[0]) == borrows
    assert ("more must be borrowed" in text) == borrows
