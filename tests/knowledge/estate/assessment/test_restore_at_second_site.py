"""A restore at the second site is checked there: its routes, its ports and its backup server."""

import pytest

from hyperv_ha_advisor import report
from tests.support.designs.written_designs import misses, ordered, result_of, summary_chapter

SIZE = "processors: 4, memory: 16, disk_gb: 300"
RESTORED = "wishes: {second_copy: backup-restore}"


def three_sites(connected):
    return f"""
sites:
  - {{name: Works, host_release: 2025, offsite: {{backup: yes, new_store: second-site}}}}
  - {{name: Depot, role: dr, host_release: 2025, local_controller: outside}}
  - {{name: Colo, role: dr, host_release: 2025, local_controller: outside}}
links:
  - {{between: [Works, Depot], replica_mbps: 500}}
  - {{between: [Works, Colo], replica_mbps: 100}}
  - {{between: [Depot, Colo], connected: {connected}}}
workloads:
  - {{name: DB, site: Works, product: sql-server, {SIZE}, disaster: {{outage: 4 h, loss: 1 h}},
     second_copy: {{site: Colo}}}}
  - {{name: Files, site: Works, product: file-server, {SIZE}, disaster: {{outage: 4 h, loss: 1 h}},
     second_copy: {{site: Depot}}}}
  - {{name: ERP, site: Works, product: other, {SIZE}, depends_on: DB,
     disaster: {{outage: 2 d, loss: 1 d}}, {RESTORED}}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("connected", "expected"), [("no", {("not-met", "provider-unreachable")}), ("yes", set())]
)
def test_a_restored_system_needs_a_route_to_its_database(connected, expected):
    assert misses(result_of(three_sites(connected))) == expected


def large_restore(*, ports="from-10", hours=12, others=""):
    return f"""
sites:
  - {{name: Works, host_release: 2025, offsite: {{backup: yes, new_store: second-site,
     restore_mb_s: 3000, lead_hours: 2, backup_hours: 24}}}}
  - {{name: Reserve, role: dr, host_release: 2025, adapters_speed: {ports},
     local_controller: outside}}
links:
  - {{between: [Works, Reserve], replica_mbps: 1000}}
workloads:
  - {{name: Images, site: Works, product: file-server, processors: 4, memory: 16, disk_gb: 60000,
     disaster: {{outage: {hours} h, loss: 1 d}}, {RESTORED}, second_copy: {{changed_gb: 200}}}}
{others}
"""


@pytest.mark.slow
def test_a_restore_that_needs_more_than_the_ports_is_at_risk_until_they_are_faster():
    # 64 TB take 18 h at the 1,000 MB/s of a 10 Gbps port, and 7 h at 25 Gbps.
    result = result_of(large_restore())
    assert misses(result) == {("at-risk", "stated-rate-exceeds-the-ports")}
    plan = result.to_dict()["plan"]
    assert (plan["status"], "switch/25g" in {entry["code"] for entry in plan["order"]}) == (
        "met",
        True,
    )


@pytest.mark.parametrize("changes", [{"ports": "from-25"}, {"hours": 24}])
def test_ports_that_restore_in_time_raise_no_alarm(changes):
    assert misses(result_of(large_restore(**changes))) == set()


@pytest.mark.slow
def test_the_backup_server_has_to_survive_the_site():
    server = f"  - {{name: Backup, site: Works, product: other, {SIZE}, backup: {{server: yes}}}}"
    result = result_of(large_restore(hours=24, others=server))
    assert "outside the site if it has to restore after a disaster" in summary_chapter(result)
    assert "a backup server that is not lost with Works" in report(result)


def web_on_a_group(*, wish=""):
    slow = "disaster: {loss: 1 d, outage: 3 d}"
    return f"""
sites:
  - {{name: Main, host_release: 2025, witness: {{azure: yes}}, offsite: {{azure: yes}}}}
workloads:
  - {{name: DB, site: Main, product: sql-server, {SIZE}, tolerated: {{loss: 0, outage: 2 min}},
     {slow}}}
  - {{name: Web, site: Main, product: web-server, stateful: no, {SIZE}, depends_on: [DB],
     tolerated: {{outage: 2 min}}, {slow}, {wish}}}
  - {{name: Apps, site: Main, product: other, {SIZE}, disaster: {{loss: 1 h, outage: 4 h}}}}
"""


def methods(result):
    return {
        name: entry.offsite.kind for name, entry in result.assessment.blueprint.workloads.items()
    }


@pytest.mark.slow
def test_systems_recover_where_their_database_does():
    result = result_of(web_on_a_group())
    restore, azure = "backup-restore", "azure-site-recovery"
    assert methods(result) == {"DB": restore, "Web": restore, "Apps": azure}
    assert (result.status, "load-balancer/azure" in ordered(result)) == ("met", False)
    asked = result_of(web_on_a_group(wish=f"wishes: {{second_copy: {azure}}}"))
    assert methods(asked)["Web"] == azure
