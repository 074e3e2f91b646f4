"""The summary says of an existing estate only what is true, and each cause has its own row."""

import re

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.briefing.assumptions import assumptions_for
from knowledge.briefing.change_preview import preview_change
from knowledge.briefing.choice_effects import effect_between
from knowledge.briefing.failures.single_points import SinglePoint
from knowledge.customer_decisions.summary.findings import findings_of
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.reasoning.advisor import advise
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.row_text import decisions_in_words
from knowledge.text.plan.rows import finding_rows
from tests.support.jobs.findings import assert_findings_stay
from tests.support.jobs.plans import after_plan, edited, reopened

HOSTS = "standing: yes, host_release: 2022, host_cores: 24, host_installed_memory: 256"
ON_ARRAY = f"{HOSTS}, host_count: 3, volume_gb: 20000, shared_storage: {{fc-san: yes}}"
ON_POOL = (
    f"{HOSTS}, host_count: 2, shared_storage: {{s2d: yes}}, s2d: {{drives: 6, drive_gb: 3840}}"
)
RECOVERY_SITE = (
    f"{{name: Colo, role: dr, {HOSTS}, host_count: 1, volume_gb: 20000, local_controller: outside}}"
)
SIZE = "processors: 4, memory: 16, disk_gb: 300"
APP = f"name: App, product: other, {SIZE}"


def design_of(site, *workloads, other_site=""):
    sites = ", ".join(filter(None, [f"{{name: Mill, {site}}}", other_site]))
    systems = ", ".join(f"{{site: Mill, {workload}}}" for workload in workloads or [APP])
    return parse(f"schema: 1\nas_of: 2027-01-03\nsites: [{sites}]\nworkloads: [{systems}]").design


def summary_chapter(result):
    return re.split(r"\n## ", report(result, "en"))[1]


def opening(result):
    return next(line for line in summary_chapter(result).splitlines() if line.startswith("**"))


def applied(design):
    draft = assess(design)
    result = reopened(design_with_plan(draft.advice))
    assert_findings_stay(draft.advice, result.advice)
    return result


@pytest.mark.slow
def test_of_two_refusals_at_one_site_one_can_be_mended_and_the_other_accepted():
    faults = "witness: {azure: yes}, wishes: {witness: nothing}, machine_backup: checkpoints"
    design = design_of(f"{ON_POOL}, {faults}")
    witness, backup = finding_rows(assess(design).advice, "en")
    assert (witness.change, backup.change) == (
        "Use a cloud witness at Mill.",
        "Back up the VMs of Mill from the hosts.",
    )
    result = applied(choose(design, backup.numbered.id, "accept"))
    mended, accepted = findings_of(result.advice)
    assert mended.numbered.is_taken
    assert accepted.is_accepted_risk
    assert result.advice.design.site("Mill").answers["machine_backup"] == "checkpoints"


@pytest.mark.slow
@pytest.mark.parametrize("backup", ["", ", offsite: {backup: no}"])
def test_a_lone_site_that_can_wait_gets_an_offsite_backup(backup):
    workload = f"{APP}, survive: {{site: yes}}, disaster: {{outage: 7 d, loss: 2 d}}"
    result = applied(design_of(f"{ON_ARRAY}, local_controller: outside{backup}", workload))
    blueprint = result.assessment.blueprint
    assert result.assessment.status.is_met
    assert blueprint.workloads["App"].offsite.is_backup
    assert [*blueprint.sites] == ["Mill"]


@pytest.mark.slow
@pytest.mark.parametrize("targets", ["outage: 7 d, loss: 1 h", "outage: 8 h, loss: 2 d"])
def test_no_restore_is_recommended_for_a_target_of_hours(targets):
    workload = f"{APP}, survive: {{site: yes}}, disaster: {{{targets}}}"
    result = applied(design_of(f"{ON_ARRAY}, local_controller: outside", workload))
    app = result.assessment.blueprint.workloads["App"]
    assert app.copy or app.offsite.is_in_azure


@pytest.mark.slow
def test_a_new_site_that_can_wait_gets_no_replica_beside_the_backup_that_we_advise_anyway():
    workload = f"{APP}, survive: {{site: yes}}, disaster: {{outage: 7 d, loss: 2 d}}"
    design = design_of("host_release: 2025, offsite: {backup: no}", workload)
    result = applied(design)
    assert result.assessment.status.is_met
    assert result.assessment.blueprint.workloads["App"].offsite.is_backup
    (row,) = finding_rows(assess(design).advice, "en")
    _, other = row.numbered.decision.fixes
    assert not other.is_concession
    assert other.after.design.site("Mill").answers["offsite.backup"] == "no"


@pytest.mark.slow
def test_exchange_gets_a_dag_member_rather_than_a_restore_that_cannot_be_judged():
    mail = (
        f"name: Mail, product: exchange, {SIZE}, survive: {{site: yes}}, "
        "second_copy: {site: Colo}, disaster: {outage: 8 h, loss: 1 h}, "
        "wishes: {second_copy: hyper-v-replica}"
    )
    site = f"{ON_ARRAY}, local_controller: outside, offsite: {{backup: yes}}"
    result = applied(design_of(site, mail, other_site=RECOVERY_SITE))
    assert result.assessment.blueprint.workloads["Mail"].copy.kind == "application"
    assert "no longer be protected" not in summary_chapter(result)  # the host cluster stays


@pytest.mark.slow
@pytest.mark.parametrize(("disk_gb", "needs_proof"), [(3000, False), (14000, True)])
def test_a_restore_beyond_1000_mb_a_second_has_to_be_proved(disk_gb, needs_proof):
    files = (
        f"name: Files, product: file-server, processors: 4, memory: 16, disk_gb: {disk_gb}, "
        "survive: {corruption: yes}, restore: {outage: 4 h}"
    )
    design = design_of("host_release: 2025, backup: {restore_mb_s: 100}", files)
    (row,) = (
        row for row in finding_rows(assess(design).advice, "en") if "throughput" in row.change
    )
    assert ("timed restore" in row.change) == needs_proof


@pytest.mark.slow
def test_a_witness_share_that_has_to_move_is_not_called_existing():
    site = f"{ON_POOL}, witness: {{share: same-cluster}}, wishes: {{witness: file-share}}"
    result = applied(design_of(site))
    (witness,) = (
        part
        for part in result.assessment.blueprint.parts_used_by_site("Mill")
        if part.kind is PartKind.WITNESS
    )
    assert witness.state is Ownership.NEW
    (row,) = re.findall(r"^\| Quorum witness \|.*", report(result, "en"), re.MULTILINE)
    assert "existing" not in row


@pytest.mark.slow
def test_the_opening_counts_replicated_vms_as_the_order_does():
    controller = f"name: AD, product: ad-domain-controller, {SIZE}"
    app = f"{APP}, survive: {{site: yes}}, wishes: {{second_copy: azure-site-recovery}}"
    text = summary_chapter(
        assess(design_of("host_release: 2025, offsite: {azure: yes}", controller, app))
    )
    (told,) = re.findall(r"Site Recovery replicates (\d+) VM", text)
    assert re.findall(r"Site Recovery for (\d+) VM", text) == [told]


@pytest.mark.slow
def test_the_opening_does_not_say_that_the_stand_in_for_a_refused_copy_runs():
    files = (
        f"name: Files, product: file-server, {SIZE}, survive: {{site: yes}}, "
        "second_copy: {site: Colo, data: iscsi}, wishes: {second_copy: hyper-v-replica}"
    )
    text = summary_chapter(assess(design_of(ON_ARRAY, files, other_site=RECOVERY_SITE)))
    text = text.partition("\n#")[0]
    assert "can be recovered at Colo" not in text
    assert "runs failover servers" not in text
    assert "Replication to Colo covers" not in text


@pytest.mark.slow
def test_a_row_stays_when_its_fix_spares_a_proposed_host():
    files = f"name: Files, product: file-server, {SIZE}, disaster: {{loss: 1 min, outage: 4 h}}"
    result = applied(design_of("role: dr, host_release: 2025", files))
    assert result.assessment.status.is_met


def test_an_existing_cloud_witness_shows_that_azure_is_reachable():
    cloud = f"{ON_POOL}, wishes: {{witness: cloud}}"
    assert not assess(design_of(cloud)).assessment.blueprint.obstacles
    for site in (f"{cloud}, witness: {{azure: no}}", cloud.replace("standing: yes, ", "")):
        assert assess(design_of(site)).assessment.blueprint.obstacles


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "is_assumed"),
    [
        (ON_ARRAY, False),
        (ON_ARRAY.replace("host_count: 3, ", ""), True),
        (ON_ARRAY.replace("fc-san: yes", "fc-san: unknown, iscsi: unknown"), True),
    ],
)
def test_hosts_or_storage_that_nobody_has_described_are_called_assumed(site, is_assumed):
    text = summary_chapter(assess(design_of(site))).partition("\n#")[0]
    assert ("so we assume" in text, "We assessed" in text) == (is_assumed, not is_assumed)


@pytest.mark.slow
def test_an_unknown_backup_is_not_assumed_to_be_none():
    text = report(assess(design_of(f"{ON_ARRAY}, machine_backup: unknown")), "en")
    assert re.findall(r"No backup is planned( \(\w+)?", text) == [" (possible"]


@pytest.mark.slow
def test_an_accepted_single_path_is_told_by_its_row_and_not_by_the_opening():
    paths = "iscsi: yes}, networks: {iscsi-host: {redundancy: single-nic}"
    design = design_of(ON_ARRAY.replace("fc-san: yes", paths))
    (row,) = finding_rows(assess(design).advice, "en")
    result = assess(choose(design, row.numbered.id, row.numbered.decision.current))
    assert "advise against" not in summary_chapter(result).partition("\n#")[0]
    text = report(result, "en")
    assert "A configuration that we advise against" not in text
    assert "| **Declined** |" in summary_chapter(result)
    assert "These risks are in addition to the findings in section 2.2." in text


def test_two_domain_controllers_are_not_assumed_to_do_without_replication():
    controllers = f"name: AD, product: ad-domain-controller, instances: 2, {SIZE}"
    files = f"name: Files, product: file-server, {SIZE}"
    assert assumed_for(design_of(ON_ARRAY, controllers, files), "deployment") == {"Files"}


@pytest.mark.slow
@pytest.mark.parametrize(("owned", "names"), [("", {"Mill"}), (", existing: {storage: no}", set())])
def test_that_there_is_no_storage_is_assumed_only_until_the_user_says_so(owned, names):
    assert assumed_for(design_of(f"host_release: 2025{owned}"), "shared_storage.") == names


def assumed_for(design, question):
    return {
        name
        for assumption in assumptions_for(assess(design).advice)
        if getattr(assumption.statement, "question", "").startswith(question)
        for name in assumption.names
    }


@pytest.mark.slow
def test_dropping_a_requested_guest_cluster_plans_no_change_to_a_standalone_server():
    database = (
        "name: Orders, product: sql-server, wishes: {guest_layer: guest-cluster}, "
        'tolerated: {outage: 1 h}, machines: "name,processors,memory_gb,disk_gb\\nsql01,4,16,300"'
    )
    design = design_of("host_release: 2025", database)
    decisions = assess(design).to_dict()["customer_decisions"]
    (layers,) = (each["id"] for each in decisions if each["id"].startswith("combined-clustering"))
    result = assess(choose(design, layers, "hosts-only"))
    assert not result.assessment.blueprint.planned
    assert opening(result).startswith("**This design meets all specified requirements.**")


@pytest.mark.slow
def test_the_second_exchange_server_and_the_alternate_witness_have_their_reasons():
    mail = (
        f"name: Mail, product: exchange, {SIZE}, tolerated: {{outage: 4 h}}, "
        "disaster: {outage: 4 h, loss: 1 h}"
    )
    colo = "{name: Colo, role: dr, host_release: 2025}"
    text = report(assess(design_of("host_release: 2025", mail, APP, other_site=colo)), "en")
    assert "would move all mailboxes across the WAN link" in text
    assert "an alternate witness at Colo" in text


@pytest.mark.slow
def test_a_size_for_a_lighter_load_follows_the_change_that_lightens_it():
    """Only the RPO of 0 gives Drawings a second file server, whose disks need room."""
    design = parse("""
        schema: 1
        sites:
        - {name: Mill, host_release: 2025, host_count: 2, host_memory: 256, host_cores: 32,
           shared_storage: {iscsi: yes}, volume_gb: 1500, local_controller: outside}
        - {name: Colo, role: dr, host_release: 2025, local_controller: outside}
        links: [{between: [Mill, Colo], round_trip: more, replica_mbps: 5}]
        workloads:
        - {name: Files, site: Mill, product: file-server, processors: 2, memory: 16, disk_gb: 1000,
           tolerated: {outage: 5 min}, disaster: {loss: 1 h, outage: 4 h}}
        - {name: Drawings, site: Mill, product: file-server, processors: 4, memory: 16,
           disk_gb: 100, tolerated: {outage: 5 min}, disaster: {loss: 0, outage: 4 h}}
    """).design
    rows = finding_rows(assess(design).advice, "en")
    (relaxed,), (disk,) = (
        [row for row in rows if row.change.startswith(words)]
        for words in ("Relax", "Increase the disk space")
    )
    assert relaxed.numbered.number < disk.numbered.number
    assert relaxed.problem.startswith("When Mill is lost, Drawings")
    assert "disk space" not in relaxed.problem
    needed, ordered = re.search(
        r"needs ([\d,]+) GB.* to ([\d,]+) GB", disk.problem + disk.change
    ).groups()
    assert int(needed.replace(",", "")) <= int(ordered.replace(",", ""))
    alone = assess(choose(design, disk.numbered.id, "cure")).assessment
    assert all(row.status.is_met for row in alone.rows if row.measure == "disk")


@pytest.mark.slow
def test_a_fix_is_not_blamed_for_what_it_brings_to_light():
    """Without a witness the cluster stops, which hides the lack of memory and the lone array."""
    site = f"{HOSTS}, host_count: 2, volume_gb: 8000, shared_storage: {{iscsi: yes}}"
    large = "name: App, product: other, instances: 3, processors: 4, memory: 96, disk_gb: 300"
    design = design_of(
        f"{site}, wishes: {{witness: nothing}}, local_controller: outside",
        f"{large}, tolerated: {{outage: 15 min}}",
    )
    witness, memory, *_ = decisions_in_words(assess(design).advice, "en")
    assert witness.choices[0].consequence == "This removes the problem."
    assert not any("New risk" in choice.consequence for choice in witness.choices)
    assert memory.choices[0].consequence.startswith("Host failure: automatic restart")
    found, mended = assess(design).advice, after_plan(design).advice
    for preview in (preview_change(found, mended), preview_change(mended, found)):
        assert not any(isinstance(line.about.risk.cause, SinglePoint) for line in preview.risks)


@pytest.mark.slow
@pytest.mark.parametrize("memory_gb", [200, 16])
def test_a_new_single_point_is_told_even_if_another_site_lacks_room(memory_gb):
    """Two hosts of 256 GB have no room for both VMs of 200 GB after a failure."""
    barn = f"{{name: Barn, {HOSTS}, host_count: 2, shared_storage: {{fc-san: yes}}}}"
    large = f"name: Large, product: other, instances: 2, memory: {memory_gb}"

    def advice_with(switches):
        design = design_of(f"{ON_ARRAY}, switches: {switches}", APP, large, other_site=barn)
        return assess(edited(design, "Large\n  site: Mill", "Large\n  site: Barn")).advice

    effect = effect_between(advice_with(switches=2), advice_with(switches=1))
    assert ("single-switch", ("Mill",)) in [
        (risk.kind, risk.affected_names) for risk in effect.new_risks
    ]


@pytest.mark.slow
def test_without_proposals_an_option_has_only_its_own_effect():
    design = design_of(
        "host_release: 2022, host_count: 2, witness: {two_places: yes},"
        " places: {replication: storage-replica}, shared_storage: {fc-san: no}",
        f"{APP}, wishes: {{second_copy: stretched-cluster}}",
    )
    texts = decisions_in_words(advise(design, "2027-01-03"), "en")
    (backup,) = (text for text in texts if text.row.decision.topic == "site-loss")
    assert "off-site storage" in backup.choices[0].order
    assert not any(
        "iSCSI" in choice.effect or "switch" in choice.effect for choice in backup.choices
    )
