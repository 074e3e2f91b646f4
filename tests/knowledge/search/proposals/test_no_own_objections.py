"""The advisor proposes nothing that it then objects to."""

from random import Random

import pytest

from hyperv_ha_advisor import report
from knowledge.estate.assessment.conditions import conditions_on_unstated_facts
from tests.support.designs.design_files import (
    assess_file,
    is_met_with_a_controller_in_azure,
    rows_of,
)

AZURE, CONTROLLER = "dhcp-tier-in-azure", "added-recovery-controller"


def built(result, name):
    return result.assessment.blueprint.workloads[name]


def asks_for_dhcp(result):
    found = conditions_on_unstated_facts(result.assessment.blueprint, ())
    return any(own.kind == "dhcp" for own in found)


@pytest.mark.parametrize("seed", range(3))
def test_dhcp_does_not_follow_its_tier_to_azure(seed):
    pick = Random(seed).choice
    changes = {
        "All": {"disaster": {"outage": pick(["4 h", "3 d"]), "loss": pick(["1 h", "1 d"])}},
        "DHCP": {"deployment": pick([None, "standalone", "dhcp-failover"])},
        "Apps": {"depends_on": "DHCP"},
    }
    result = assess_file(AZURE, changes if seed else {})
    assert is_met_with_a_controller_in_azure(result)
    assert (built(result, "DHCP").offsite, built(result, "DHCP").copy) == (None, None)
    assert rows_of(result, "site-loss", "rto")["DHCP"].reason == "azure-assigns-addresses"


def test_a_disaster_target_of_its_own_is_judged():
    result = assess_file(AZURE, {"DHCP": {"disaster": {"outage": "8 h"}}})
    assert rows_of(result, "site-loss", "rto")["DHCP"].status == "at-risk"


@pytest.mark.slow
def test_vms_that_are_restored_outside_azure_need_dhcp():
    changes = {
        "Main": {"offsite": {"backup": "yes"}},
        "All": {"disaster": {"outage": "7 d", "loss": "3 d"}},
        "Apps": {"wishes": {"second_copy": "backup-restore"}},
        "DCs": {"wishes": {"second_copy": "azure-site-recovery"}},
    }
    assert asks_for_dhcp(assess_file(AZURE, changes))
    changes["DCs"] = changes["Apps"]
    assert built(assess_file(AZURE, changes), "DHCP").offsite.is_backup


@pytest.mark.slow
def test_dhcp_for_a_surviving_site_is_a_condition():
    result = assess_file("dhcp-and-a-branch")
    assert (result.status, asks_for_dhcp(result)) == ("met", True)


def test_dhcp_is_a_condition_where_the_only_host_fails_over_to_azure():
    result = assess_file(
        AZURE, {"Main": {"host_count": 1}, "All": {"tolerated": {"outage": "8 h"}}}
    )
    assert (result.status, asks_for_dhcp(result)) == ("met", True)


@pytest.mark.slow
@pytest.mark.parametrize("site", [{"host_count": 2}, {}])
def test_no_larger_hosts_are_ordered_for_dhcp(site):
    # With a controller in Azure, a cluster needs no small server and is no longer much dearer.
    site = {**site, "offsite": {"controller": "no"}}
    result = assess_file(AZURE, {"Main": site, "All": {"tolerated": {"outage": "8 h"}}})
    assert (result.status, built(result, "DHCP").deployment) == ("met", "dhcp-failover")
    # The VMs have 64 GB, and each host carries half of them.
    assert result.advice.design.proposed["site:Main"]["host_memory"] < 64


@pytest.mark.release
def test_the_row_of_dhcp_says_what_is_lost():
    text = report(assess_file(AZURE))
    assert "Leases are not carried over" in text
    assert "no upper bound" not in text.lower()


@pytest.mark.slow
def test_leases_count_only_against_an_rpo_of_their_own():
    result = assess_file("dhcp-in-top-tier")
    assert (result.status, built(result, "DHCP").deployment) == ("met", "dhcp-failover")
    own = {"deployment": "dhcp-failover", "tolerated": {"loss": "5 s"}}
    result = assess_file("dhcp-in-top-tier", {"DHCP": own})
    assert rows_of(result, "host-loss", "rpo")["DHCP"].status == "at-risk"


@pytest.mark.parametrize(("release", "version"), [(2019, "9.0"), (2022, "10.0"), (2025, "")])
def test_new_vms_get_the_version_of_older_replica_hosts(release, version):
    result = assess_file("older-recovery-hosts", {"DR": {"host_release": release}})
    assert built(result, "Apps").machine_version == version
    assert rows_of(result, "site-loss", "rto")["Apps"].status == "met"


def test_vms_from_hyper_v_keep_their_version_on_new_hosts():
    apps = dict.fromkeys(("instances", "processors", "memory", "disk_gb"))
    apps["machines"] = "name,processors,memory_gb,disk_gb,host\nVM1,2,8,100,HV1\n"
    result = assess_file("older-recovery-hosts", {"Apps": apps})
    assert rows_of(result, "site-loss", "rto")["Apps"].reason == "replica-on-an-older-release"


@pytest.mark.parametrize(
    ("controller", "wish"), [("add", None), ("server", None), ("add", "hyper-v-replica")]
)
def test_a_running_controller_replaces_the_proposed_replicas(controller, wish):
    changes = {"Recovery": {"local_controller": controller}}
    if wish:
        changes["DC"] = {"wishes": {"second_copy": wish}}
    result = assess_file(CONTROLLER, changes)
    assert (result.status, bool(built(result, "DC").copy)) == ("met", bool(wish))
    assert rows_of(result, "site-loss", "rpo")["DC"].achieved[1] == 15 * 60


def test_directory_replication_meets_the_rpo_that_the_replicas_met():
    result = assess_file(CONTROLLER, {"Standard": {"disaster": {"loss": "10 min"}}})
    assert rows_of(result, "site-loss", "rpo")["DC"].status == "met"
