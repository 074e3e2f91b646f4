"""What a finding denies is not met, and no default overrules a stated answer. Model-labelled."""

import pytest

from hyperv_ha_advisor import assess
from knowledge.decisions import WHOLE_MACHINES
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.set_aside import ignored_answers_of_design
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.text.estate.verdict import design_verdict_with_sources
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.sized_designs import AS_OF, sized_design

STANDING = {"standing": "yes", "host_release": 2022}
ISCSI = {"shared_storage": {"fc-san": None, "iscsi": "yes"}}
S2D = {
    "shared_storage": {"fc-san": None, "s2d": "yes"},
    "s2d": {"drives": 6, "drive_gb": 1920},
    "volume_gb": None,
}
STRETCHED = {
    "host_count": 4,
    "host_edition": "datacenter",
    "witness": {"two_places": "yes", "azure": "yes"},
    "places": {"replication": "storage-replica", "replicated_tb": 1},
}
TEN_DISKS = {"instances": 10, "disk_gb": 500, "disaster": {"loss": 0, "outage": "15 min"}}
REPLICATED = {
    "guest_system": 2019,
    "instances": 8,
    "disaster": {"loss": "15 min", "outage": "4 h"},
    "second_copy": {"site": "B", "changed_gb": 5},
}
OLDER_TARGET = {
    "A": {"standing": "yes"},
    "B": {"standing": "yes", "host_release": 2019},
    "APP": {**REPLICATED, "wishes": {"second_copy": "hyper-v-replica"}},
}
GUEST_S2D = {
    "cluster_aware": "yes",
    "guest_storage": {"s2d": "yes"},
    "survive": {"guest-system": "yes"},
}
POOL = {"product": "skype-for-business", "deployment": "pool", "guest_system": 2019}
ON_FIBRE_CHANNEL = {
    "product": "sql-server",
    "deployment": "fci",
    "wishes": {"host_layer": "restart-and-live-migration"},
    "guest_storage": {"virtual-fibre-channel": "yes"},
}
GENERIC_ROLE = {
    "cluster_aware": "generic",
    "survive": {"service": "yes"},
    "wishes": {"guest_layer": "guest-cluster"},
}
FARM = {"stateful": "no", "instances": 2, "wishes": {"guest_layer": "guest-nlb"}}


def listed(count):
    return "name,processors,memory_gb,disk_gb\n" + "".join(
        f"VM{n},2,16,100\n" for n in range(count)
    )


# name: design, the row that is missed, the smallest change that makes it met
CASES = {
    "S2D on slow adapters": (
        {"A": {**STANDING, **S2D, "adapters": 4, "adapters_speed": "below-10"}, "APP": {}},
        ("normal-operation", "not-met", "refused"),
        {"A": {"adapters_speed": "from-10"}},
    ),
    "an iSCSI cluster on one port": (
        {"A": {**STANDING, **ISCSI, "adapters": 1, "adapters_speed": "below-10"}, "APP": {}},
        ("normal-operation", "not-met", "one-adapter-alone"),
        {"A": {"adapters": 10}},
    ),
    "an iSCSI cluster on two ports": (
        {"A": {**ISCSI, "adapters": 2}, "APP": {}},
        ("normal-operation", "at-risk", "too-few-adapters"),
        {"A": {"adapters": 4}},
    ),
    "separate networks on four ports": (
        {"A": {**ISCSI, "adapters": 4, "wishes": {"network_pattern": "separate"}}, "APP": {}},
        ("normal-operation", "not-met", "too-few-adapters"),
        {"A": {"wishes": None}},
    ),
    "a fifth of the disks replicated": (
        {"A": STRETCHED, "APP": TEN_DISKS},
        ("site-loss", "not-met", "part-replicated"),
        {"A": {"places": {"replicated_tb": 5}}},
    ),
    "replicated volumes without room to grow": (
        {"A": {**STRETCHED, "growth_percent": 20}, "APP": {**TEN_DISKS, "disk_gb": 100}},
        ("site-loss", "at-risk", "part-replicated"),
        {"A": {"growth_percent": None}},
    ),
    "running machines replicated to older hosts": (
        OLDER_TARGET,
        ("site-loss", "at-risk", "replica-on-an-older-release"),
        {"B": {"host_release": 2025}},
    ),
    "S2D in five guests": (
        {"A": {"host_count": 6}, "APP": {**GUEST_S2D, "instances": 5}},
        ("normal-operation", "not-met", "s2d-takes-few-machines"),
        {"APP": {"instances": 3}},
    ),
    "S2D in five listed guests": (
        {"A": {"host_count": 6}, "APP": {**GUEST_S2D, "machines": listed(5)}},
        ("normal-operation", "not-met", "s2d-takes-few-machines"),
        {"APP": {"machines": listed(3)}},
    ),
    "a Skype pool of two": (
        {"SFB": {**POOL, "instances": 2}},
        ("normal-operation", "not-met", "pool-too-small"),
        {"SFB": {"instances": 3}},
    ),
    "an availability group of one": (
        {"DB": {"product": "sql-server", "deployment": "ag", "instances": 1}},
        ("normal-operation", "at-risk", "one-machine-of-several"),
        {"DB": {"instances": 2}},
    ),
    "a farm beyond NLB": (
        {"WEB": {**FARM, "instances": 33}},
        ("normal-operation", "at-risk", "farm-too-large-for-nlb"),
        {"WEB": {"instances": 32}},
    ),
    "a generic role against a failed service": (
        {"APP": {**GUEST_S2D, **GENERIC_ROLE}},
        ("service-failure", "at-risk", "generic-role-sees-little"),
        {"APP": {"cluster_aware": "yes"}},
    ),
    "a product on a guest OS that is only assumed": (
        {"MAIL": {"product": "exchange", "product_release": 2025}, "A": {"host_release": 2016}},
        ("normal-operation", "unknown", "answer-missing"),
        {"MAIL": {"guest_system": 2019}},
    ),
    "live migration between domains": (
        {"A": {"host_trust": "trusted"}, "APP": {"survive": {"maintenance": "yes"}}},
        ("maintenance", "at-risk", "live-migration-between-domains"),
        {"A": {"host_trust": "same-domain"}},
    ),
}


def missed(assessment):
    rows = (row for row in assessment.rows if row.status != "met")
    return [(row.event, row.status, row.reason) for row in rows]


@pytest.mark.slow
@pytest.mark.parametrize("name", CASES)
def test_what_is_denied_is_missed_and_its_neighbour_is_met(name):
    parts, row, change = CASES[name]
    result = assess(sized_design(parts), AS_OF)
    assert row in missed(result.assessment)
    assert (result.status, result.exit_status) == (row[1], row[1] == "not-met")
    assert missed(assess(sized_design(parts, change), AS_OF).assessment) == []


def test_an_unreplicated_disk_is_lost_and_the_cure_is_no_longer_limit():
    advice = advise(
        sized_design({"A": STRETCHED, "APP": {**TEN_DISKS, "survive": {"site": "yes"}}}), AS_OF
    )
    assessment = assessment_of(advice)
    loss = assessment.recovery_row("APP", Event.SITE, Measure.RPO)
    assert (loss.status, loss.achieved) == ("not-met", None)
    assert "5,000 GB, but the replicated volumes hold only 1,024" in design_verdict_with_sources(
        assessment, "en"
    )
    assert cure_or_hint_text(advice, loss, "en") == "Replicate volumes that hold all these disks."


def test_maintenance_does_not_rely_on_a_live_migration_that_is_unsupported():
    design = sized_design({"DB": {**ON_FIBRE_CHANNEL, "survive": {"maintenance": "yes"}}})
    row = ("maintenance", "at-risk", "no-live-migration-with-alua")
    assert row in missed(assess(design, AS_OF).assessment)


def test_an_unknown_number_of_ports_is_asked_for():
    assessment = assess(sized_design({"A": {"adapters": "unknown"}, "APP": {}}), AS_OF).assessment
    assert assessment.status == "unknown"
    assert {key.question for row in assessment.rows for key in row.missing} == {"adapters"}


def test_a_skype_pool_of_open_size_gets_three_servers():
    assessment = assessment_of(advise(sized_design({"SFB": POOL}), AS_OF))
    assert assessment.blueprint.workloads["SFB"].group.members == 3


@pytest.mark.parametrize(
    ("stated", "question", "value", "denied"),
    [
        ({"host_release": 2019, "upgrade_to": 2022}, "standing", "yes", {"standing": "no"}),
        (
            {"places": {"replication": "array"}},
            "witness.two_places",
            "yes",
            {"witness": {"two_places": "no"}},
        ),
        ({"offsite": {"backup_hours": 24}}, "offsite.backup", "yes", {"offsite": {"backup": "no"}}),
        ({"offsite": {"azure_mbps": 100}}, "offsite.azure", "yes", {"offsite": {"azure": "no"}}),
        (
            {**S2D, "adapters_speed": "below-10"},
            "s2d.network",
            "below-10",
            {"s2d": {"network": "from-10"}},
        ),
    ],
)
def test_only_another_stated_answer_sets_a_stated_one_aside(stated, question, value, denied):
    design = sized_design({"A": stated, "APP": {}})
    assert resolved_answers_of(advise(design, AS_OF)).sites["A"][question].value == value
    assert ignored_answers_of_design(design) == ()
    assert (
        len(ignored_answers_of_design(sized_design({"A": stated, "APP": {}}, {"A": denied}))) == 1
    )


@pytest.mark.slow
@pytest.mark.parametrize("standing", ["yes", "no"])
@pytest.mark.parametrize("copy", [*WHOLE_MACHINES, "backup-restore"])
@pytest.mark.parametrize("target", ["2012", "2012R2", "2019", "2022"])
def test_only_a_vm_built_for_older_hosts_is_sure_to_start_there(target, copy, standing):
    offsite = {"backup": "yes", "backup_hours": 24, "lead_hours": 2, "restore_mb_s": 200}
    workload = {
        "guest_system": "2012R2",
        "disaster": {"loss": "2 d", "outage": "3 d"},
        "second_copy": {"site": "B", "changed_gb": 5},
        "wishes": {"second_copy": copy},
    }
    sites = {"A": {"standing": standing, "offsite": offsite}, "B": {"host_release": target}}
    assessment = assessment_of(advise(sized_design({**sites, "APP": workload}), AS_OF))
    is_new_replica = standing == "no" and copy in WHOLE_MACHINES
    version = {"2019": "9.0", "2022": "10.0"}.get(target, "") if is_new_replica else ""
    assert assessment.blueprint.workloads["APP"].machine_version == version
    assert (assessment.recovery_row("APP", Event.SITE, Measure.RTO).status == "met") == bool(
        version
    )
