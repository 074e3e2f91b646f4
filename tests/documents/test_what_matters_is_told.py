"""What decides a purchase or a schedule is told, in one line each."""

import pytest

from hyperv_ha_advisor import report
from tests.support.designs.written_designs import decision_on, ordered, result_of, summary_chapter

SIZE = "processors: 2, memory: 8"
SOON = "disaster: {loss: 15 min, outage: 4 h}"
BACKED_UP = "restore: {loss: 1 d, outage: 3 d}"


def two_sites(*workloads, main="", second="role: dr", link=""):
    rows = "".join(f"\n  - {{{answers}}}" for answers in workloads)
    return f"""
sites:
  - {{name: Main, host_release: 2025, {main}}}
  - {{name: Second, host_release: 2025, {second}}}
links:
  - {{between: [Main, Second], {link}}}
workloads:{rows}
"""


def system(name, answers, *, site="Main", vms=1, gb=150):
    size = f"instances: {vms}, {SIZE}, disk_gb: {gb}"
    return f"name: {name}, site: {site}, product: other, {size}, {answers}"


# At 20 Mbps, 40,000 GB take 199 days, and 2,000 GB take 10.
@pytest.mark.slow
@pytest.mark.parametrize(("gb", "is_told"), [(40000, True), (2000, False)])
def test_summary_tells_a_first_copy_of_more_than_two_weeks(gb, is_told):
    files = system("Files", f"{SOON}, second_copy: {{changed_gb: 30}}", gb=gb)
    text = summary_chapter(result_of(two_sites(files, link="replica_mbps: 20")))
    assert ("Initial replication to Second takes" in text) is is_told
    assert ("199 d" in text) is is_told


def test_summary_tells_replication_to_azure():
    result = result_of(f"""
sites: [{{name: Main, host_release: 2025, offsite: {{azure: yes}}}}]
workloads: [{{{system("Apps", SOON, vms=4)}}}]
""")
    assert "Azure Site Recovery replicates 4 VMs at Main to Azure." in summary_chapter(result)
    assert "Azure へ複製する" in summary_chapter(result, "ja")


@pytest.mark.slow
@pytest.mark.parametrize(("rto", "is_told"), [("7 d", True), ("8 h", False)])
def test_summary_tells_when_a_restore_would_cost_clearly_less(rto, is_told):
    slow = f"tolerated: {{outage: 30 min}}, disaster: {{loss: 1 d, outage: {rto}}}, {BACKED_UP}"
    design = two_sites(system("Urgent", SOON, vms=8), system("Archive", slow, vms=64, gb=400))
    text = summary_chapter(result_of(design))
    assert ("Restoring Archive from an off-site backup" in text) is is_told


@pytest.mark.release
def test_a_replicated_vhd_set_is_said_to_need_wmi():
    files = f"""name: Files, site: Main, product: file-server, deployment: clustered, {SIZE},
        disk_gb: 500, guest_storage: {{vhd-set: yes}}, {SOON},
        wishes: {{guest_layer: guest-cluster, second_copy: hyper-v-replica}}"""
    cluster = "host_count: 2, shared_storage: {s2d: yes}"
    text = report(result_of(two_sites(files, main=cluster, second=f"role: dr, {cluster}")))
    assert "A VHD Set is replicated only through WMI" in text
    assert "WMI" not in report(result_of(two_sites(system("Apps", SOON))))


@pytest.mark.slow
def test_a_single_point_names_the_vms_that_a_host_failure_stops_too():
    # One host has no room for all six VMs, so only the controllers outlast a host failure.
    result = result_of(f"""
sites:
  - {{name: Main, standing: yes, host_release: 2022, host_count: 2, host_cores: 16,
     host_memory: 32, volume_gb: 9000, shared_storage: {{iscsi: yes}}}}
workloads:
  - {{name: AD, site: Main, product: ad-domain-controller, instances: 2, {SIZE}, disk_gb: 80}}
  - {{{system("Apps", "tolerated: {outage: 30 min}", vms=4)}}}
""")
    assert "| AD and Apps stay down until the repair. |" in report(result)


def effects_of_off_site_options(result):
    return {entry["id"]: entry["effect"] for entry in decision_on(result, "site-loss")["choices"]}


@pytest.mark.release
def test_the_off_site_decision_names_its_place_and_only_what_the_copy_holds():
    lab = system("Lab", "environment: test, survive: {site: no, corruption: no}")
    effects = effects_of_off_site_options(
        result_of(two_sites(system("Apps", f"{SOON}, {BACKED_UP}", vms=4), lab))
    )
    assert "It is kept at Second." in effects["copy-backup"]
    assert not any("Lab" in text for text in effects.values())


@pytest.mark.release
@pytest.mark.parametrize(("shop_vms", "holder"), [(1, "Main"), (12, "Second")])
def test_the_copy_does_not_go_to_a_tiny_branch(shop_vms, holder):
    apps = system("Apps", f"survive: {{site: no}}, {BACKED_UP}", vms=50, gb=400)
    tills = system("Tills", "tolerated: {outage: 4 h}", site="Second", vms=shop_vms)
    result = result_of(two_sites(apps, tills, second=""))
    # 20,000 GB are 22 TB. A copy at a third place is on the list of the site that sends it.
    assert ordered(result, holder)["backup-capacity"] == 22
    is_at_third_place = "third location" in effects_of_off_site_options(result)["copy-backup"]
    assert is_at_third_place is (holder == "Main")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("percent", "expected"),
    [(30, "with today's data and no growth"), (50, "which includes the planned growth")],
)
def test_one_daily_change_is_assumed_and_the_link_says_whether_it_includes_growth(
    percent, expected
):
    apps = system("Apps", f"{SOON}, {BACKED_UP}", gb=2650)
    text = report(result_of(two_sites(apps, main=f"growth_percent: {percent}")))
    assert f"We plan for its upper end, {expected}." in text
    assumptions = [
        line
        for line in text.splitlines()
        if "changes each day" in line or "a daily change of" in line
    ]
    assert len(assumptions) == 3  # the link, the backups and the list of assumptions
    assert all("1 to 10 %" in line for line in assumptions)
