"""Parts have a place and a state: they are ordered by the one, and lost with the other."""

import json
import random
from dataclasses import replace

import pytest

from documents.report import report
from documents.schemas.assessment_json import assessment_json
from knowledge.estate.assessment.evaluate import assessment_of, evaluate
from knowledge.estate.blueprint.parts import Ownership, PartKind
from knowledge.search.proposals.regrouping import designs_with_sites_joined
from knowledge.search.proposals.variants import recommended
from knowledge.text.estate.order import infrastructure_part_label, order_tables_by_site
from knowledge.text.plan.fixes import cure_or_hint_text
from tests.support.designs.sized_designs import AS_OF, design_text, sized_design
from tests.support.finished_designs import finished
from tests.support.outputs.design_chapters import LOCAL, protection
from tests.support.paths import ROOT

SITE_LOSS = {"survive": {"site": True}}
BUILDINGS = {
    "host_count": 4,
    "witness": {"two_places": True},
    "places": {"round_trip": "up-to-1", "replication": "array"},
}
POOL = {"shared_storage": {"fc-san": None, "s2d": True}, "volume_gb": None}
CAMPUS = {**BUILDINGS, **POOL, "places": {"round_trip": "up-to-1"}}
OWNED = {"existing": {"storage": True}}
WEB = {"product": "web-server", "deployment": "farm", "instances": 2}
FCI = {"product": "sql-server", "deployment": "fci", "instances": 2}
FCI_ON_ISCSI = {**FCI, "guest_storage": {"iscsi": True}, "wishes": {"guest_storage": "iscsi"}}
REPLICA = {**SITE_LOSS, "second_copy": {"site": "B"}, "wishes": {"second_copy": "hyper-v-replica"}}
EXTENDED = {
    **REPLICA,
    "instances": 4,
    "processors": 4,
    "second_copy": {"site": "B", "third_place": True, "changed_gb": 45, "busy_hours": 10},
}
TO_BE_SIZED = {
    "role": "dr",
    **dict.fromkeys(("host_count", "host_memory", "volume_gb", "shared_storage")),
}


def advised(parts, changes=None):
    return finished(design_text(parts, changes), AS_OF, propose=True)


def assessed(parts, changes=None):
    return assessment_of(advised(parts, changes))


def ordered(result, kind, of=None, site="A"):
    items = (item for item in result.order_items if (item.site, item.kind) == (site, kind))
    return sum(item.count for item in items if of in (None, item.of))


def placed(result, kind):
    parts = (part for part in result.blueprint.infrastructure if part.kind == kind)
    return [(part.place.site or part.place.area, part.place.building, part.state) for part in parts]


def notes(result, key, site="A", language="en"):
    (order,) = (order for order in order_tables_by_site(result, language) if order.site == site)
    return " ".join(
        step.text for _, steps in order.explanations for step in steps if step.key == key
    )


def missed(result):
    return {(row.event, row.reason) for row in result.rows if row.status != "met"}


@pytest.mark.parametrize(
    ("site", "second", "arrays", "switches", "licences"),
    [
        ({}, "new", 2, 4, 2),
        (OWNED, "new", 1, 2, 2),
        ({"existing": {"storage": True, "second_storage": True}}, "owned", 0, 0, 0),
        ({"existing": {"storage": True, "second_storage": "unknown"}}, "unknown", 0, 0, 0),
        ({"standing": True}, "owned", 0, 0, 0),
    ],
)
def test_owned_storage_is_one_device_in_one_building(site, second, arrays, switches, licences):
    result = assessed({"A": {**BUILDINGS, **site}, "APP": SITE_LOSS})
    assert placed(result, "array") == [("A", 1, "owned" if site else "new"), ("A", 2, second)]
    assert ordered(result, "storage-system") == arrays
    assert ordered(result, "switch", "fc") == switches
    assert ordered(result, "replication-licence") == licences
    assert ("(Fibre Channel, building 2)" in notes(result, "not-known")) == (second == "unknown")
    assert result.status == "met"


@pytest.mark.parametrize(("replication", "licences"), [("array", 2), ("storage-replica", 0)])
def test_only_arrays_that_mirror_themselves_need_a_licence(replication, licences):
    result = assessed(
        {"A": BUILDINGS, "APP": SITE_LOSS}, {"A": {"places": {"replication": replication}}}
    )
    assert ordered(result, "storage-system") == 2
    assert ordered(result, "replication-licence") == licences


@pytest.mark.parametrize(("annex", "arrays"), [(OWNED, 0), ({}, 1)])
def test_two_sites_that_are_joined_keep_their_arrays(annex, arrays):
    design = sized_design({"A": OWNED, "B": annex, "APP": REPLICA})
    _, one_site = next(designs_with_sites_joined(design, ("A", "B"), recommended(design, AS_OF)))
    assert ordered(assessment_of(recommended(one_site, AS_OF)), "storage-system") == arrays


def test_one_array_does_not_carry_two_buildings():
    result = assessed(
        {"A": BUILDINGS, "APP": SITE_LOSS}, {"A": {"places": {"replication": "none"}}}
    )
    assert placed(result, "array") == [("A", 1, "new")]
    assert result.status == "not-met"


@pytest.mark.parametrize("owned", [True, False])
def test_a_single_host_uses_the_array_that_its_owner_has(owned):
    site = {"host_count": 1, "existing": {"storage": owned}}
    result = assessed({"A": site, "APP": {"survive": {"host": False}}})
    assert placed(result, "array") == [("A", 0, "owned")] * owned
    assert ordered(result, "hba-port") == 2 * owned
    assert bool(ordered(result, "host-capacity")) != owned
    assert ("storage" in {failure.id for failure in result.platform_failures}) == owned


@pytest.mark.parametrize(
    ("site", "states", "count"),
    [
        (POOL, ["new"], 1),
        ({**POOL, "existing": {"guest_storage": True}}, ["owned"], 0),
        (OWNED, ["owned", "unknown"], 0),
        ({"shared_storage": {"fc-san": None, "iscsi": True}}, ["new"], 1),
    ],
)
def test_a_target_that_guests_use_is_a_part(site, states, count):
    result = assessed({"A": site, "DB": FCI_ON_ISCSI})
    assert [state for *_, state in placed(result, "array")] == states
    assert ordered(result, "storage-system", "iscsi") == count


@pytest.mark.parametrize(("database", "status"), [(FCI_ON_ISCSI, "not-met"), (FCI, "met")])
def test_the_target_of_a_guest_cluster_is_lost_with_its_building(database, status):
    result = assessed({"A": CAMPUS, "DB": {**database, **SITE_LOSS}})
    rows = [row for row in result.rows if (row.workload, row.event) == ("DB", "site-loss")]
    assert {row.status for row in rows} == {status}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "deployment", "count"),
    [
        ("sharepoint", "farm", 2),
        ("exchange", "dag", 2),
        ("remote-desktop-broker", "pool", 2),
        ("skype-for-business", "pool", 2),
        ("dynamics", "farm", 2),
        ("web-server", "farm", 2),
        ("sharepoint", "standalone", 0),
        ("sql-server", "ag", 0),
        ("remote-desktop-session-host", "pool", 0),
    ],
)
def test_a_load_balancer_belongs_to_the_method(product, deployment, count):
    result = assessed({"APP": {"product": product, "deployment": deployment}})
    assert ordered(result, "load-balancer") == count


def test_a_farm_takes_over_only_behind_its_load_balancer():
    portal = {"product": "sharepoint", "deployment": "farm", "tolerated": {"outage": "1 min"}}
    result = assessed({"PORTAL": portal})
    assert result.status == "met"
    assert without(result, PartKind.LOAD_BALANCER).status == "not-met"


@pytest.mark.parametrize(
    ("site", "state"),
    [({"standing": True}, "unknown"), ({"existing": {"load_balancers": True}}, "owned")],
)
def test_a_load_balancer_that_may_exist_is_not_ordered(site, state):
    result = assessed(
        {"A": site, "MAIL": {"product": "exchange", "deployment": "dag", "instances": 2}}
    )
    assert placed(result, "load-balancer") == [("A", 0, state)]
    assert not ordered(result, "load-balancer")


def test_each_building_has_a_load_balancer():
    result = assessed({"A": CAMPUS, "APP": SITE_LOSS, "WEB": {**WEB, **SITE_LOSS}})
    assert placed(result, "load-balancer") == [("A", 1, "new"), ("A", 2, "new")]
    assert result.status == "met"
    moved = [
        replace(part, place=replace(part.place, building=1))
        if part.kind == "load-balancer"
        else part
        for part in result.blueprint.infrastructure
    ]
    in_one = evaluate(replace(result.blueprint, infrastructure=tuple(moved)))
    assert {event for event, _ in missed(in_one)} == {"site-loss"}


@pytest.mark.parametrize(("mbps", "state"), [(200, "owned"), (None, "new"), ("unknown", "unknown")])
def test_azure_is_a_place_with_a_line(mbps, state):
    advice = advised({"A": {"offsite": {"azure": True, "azure_mbps": mbps}}, "APP": SITE_LOSS})
    parts = json.loads(assessment_json(advice, "en"))["parts"]
    found = {(part["kind"], (part["to"] or part["place"])["area"], part["state"]) for part in parts}
    assert {("azure", "azure", "new"), ("line", "azure", state)} <= found


@pytest.mark.release
def test_the_third_site_is_sized_licensed_and_ordered():
    advice = advised({"B": TO_BE_SIZED, "C": TO_BE_SIZED, "APP": EXTENDED})
    result = assessment_of(advice)
    assert [vm.role for vm in result.blueprint.machines_at("C")] == ["extended-replica"] * 4
    assert result.blueprint.clusters_at("C")[0].host.memory_gb >= 4 * 16
    licences = [
        item for item in result.order_items if (item.site, item.kind) == ("C", "windows-licence")
    ]
    assert [item.at_least for item in licences] == [False]
    assert ordered(result, "server", site="C") == 1
    # 4 × 45 GiB in 10 hours are 42.95 Mbps, and 55.8 with 30 % to grow
    assert [(line.source, line.target, line.line_needed) for line in result.lines] == [
        ("A", "B", 56),
        ("B", "C", 56),
    ]
    assert result.status == "met"
    assert "extended to C" in report(advice, "en")


def test_a_slow_line_to_the_third_site_is_missed_and_not_ordered_unasked():
    result = assessed({"B": {}, "C": {}, "APP": EXTENDED, "link": {"replica_mbps": 10}})
    slow = {dict(row.values)["target"] for row in result.rows if row.reason == "line-too-slow"}
    assert slow == {"B", "C"}
    assert [line.line_needed for line in result.lines if line.source == "B"] == [56]
    assert ordered(result, "line", site="B") == 0


@pytest.mark.parametrize(
    ("third", "reason"),
    [
        ({}, "no-third-site"),
        ({"C": {"host_release": 2012}}, "third-site-too-old"),
        ({"C": {"host_count": 1, "host_memory": 32}}, "memory-short"),
    ],
)
def test_a_third_copy_without_room_is_not_met(third, reason):
    result = assessed({"B": {}, **third, "APP": EXTENDED})
    assert reason in {reason for _, reason in missed(result)}
    assert result.exit_status == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "gpu", "count"),
    [
        ({"host_count": 4}, "whole", 16),  # three hosts are left, so four in each
        ({"host_count": 4, "spare_hosts": 2}, "whole", 20),
        ({"host_count": 1}, "whole", 10),
        ({"host_count": 4}, "shared", 4),
        ({"host_count": 4}, None, 0),
    ],
)
def test_gpus_are_listed_and_named_as_not_sized(site, gpu, count):
    advice = advised({"A": site, "RENDER": {"instances": 10, "gpu": gpu}})
    assert ordered(assessment_of(advice), "gpu") == count
    assert ("GPUs, which are not sized: RENDER" in report(advice, "en")) == bool(gpu)


@pytest.mark.slow
@pytest.mark.parametrize(("hosts", "restarts"), [(3, False), (4, True)])
def test_a_single_host_is_not_said_to_restart_its_machines(hosts, restarts):
    advice = advised({"A": {"host_count": hosts}, "APP": {}, "EDGE": {"cluster": "DMZ"}})
    text = report(advice, "en")
    unprotected = [row["Systems"] for row in protection(text) if "cluster" not in row[LOCAL]]
    assert unprotected == ([] if restarts else ["EDGE"])
    assert ("EDGE<br/>1 VM, restarts on another host" in text) == restarts
    assert "1 hosts" not in text


@pytest.mark.parametrize(
    ("server", "nodes", "witnesses"), [("sofs", 2, 1), ("general-use", 2, 1), ("nas", 0, 0)]
)
def test_the_nodes_of_a_file_server_are_sized_licensed_and_ordered(server, nodes, witnesses):
    site = {"shared_storage": {"fc-san": None, "smb3": True}, "smb3": {"server": server}}
    result = assessed({"A": site, "APP": {}})
    own = {
        item.kind: item.count
        for item in result.order_items
        if ("for-file-server", "") in item.details
    }
    assert ordered(result, "file-server") == nodes
    assert (own.get("windows-licence", 0), own.get("witness", 0)) == (nodes * 16, witnesses)
    assert (without(result, PartKind.FILE_SERVER).status == "not-met") == bool(nodes)
    assert not ordered(assessed({"A": site, "APP": {}}, {"A": OWNED}), "file-server")


@pytest.mark.parametrize(
    ("sites", "needs", "places"),
    [
        ({}, {}, [("A", 0)]),
        ({"A": CAMPUS}, SITE_LOSS, [("A", 1), ("A", 2)]),
        ({"B": {}}, REPLICA, [("A", 0), ("B", 0)]),
    ],
)
def test_a_usb_device_server_stands_wherever_its_machine_may_run(sites, needs, places):
    result = assessed({**sites, "APP": {**needs, "usb_device": True}})
    assert placed(result, "usb-server") == [(*place, "new") for place in places]
    assert sum(item.count for item in result.order_items if item.kind == "usb-server") == len(
        places
    )
    assert "each needs its own set of devices" in notes(result, "usb-server")


CONTROLLER = {"product": "ad-domain-controller", "processors": 2}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("third", "controller", "added", "reasons"),
    [
        ({}, {}, 1, set()),
        ({"local_controller": "outside"}, {}, 0, set()),
        ({}, {**REPLICA, "second_copy": {"site": "B", "third_place": True}}, 0, set()),
        ({"local_controller": "listed"}, {}, 0, {"third-site-without-controller"}),
    ],
)
def test_a_third_copy_has_a_domain_controller(third, controller, added, reasons):
    sites = {"B": TO_BE_SIZED, "C": TO_BE_SIZED | third}
    advice = advised({**sites, "AD": CONTROLLER | controller, "APP": EXTENDED})
    result = assessment_of(advice)
    assert ordered(result, "new-machine", site="C") == added
    assert result.blueprint.clusters_at("C")[0].host.memory_gb >= (4 + added) * 16
    assert {reason for _, reason in missed(result)} == reasons
    for row in (row for row in result.rows if row.status != "met"):
        assert "domain controller at C" in cure_or_hint_text(advice, row, "en")


GROUP = {"product": "sql-server", "deployment": "ag", "instances": 2}
FAST = {"tolerated": {"outage": "2 min"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("parts", "gone"),
    [
        ({"A": {"host_count": 2}, "APP": {}}, "witness"),
        (
            {
                "A": {"host_count": 2, "witness": {"azure": True}, "wishes": {"witness": "cloud"}},
                "APP": {},
            },
            "line",
        ),
        ({"DB": {**GROUP, **FAST, "guest_witness": "file-share"}}, "witness"),
        ({"DB": {**GROUP, **FAST, "guest_witness": "third-place"}}, "line"),
        ({"C": {}, "AD": CONTROLLER, "APP": {"site": "C"}}, "line"),
        ({"C": {}, "DB": {}, "APP": {"site": "C", "depends_on": ["DB"]}}, "line"),
    ],
)
def test_a_witness_and_a_line_without_copies_are_missed_when_removed(parts, gone):
    result = assessed(parts)
    assert result.status == "met"
    assert without(result, PartKind(gone)).status in ("at-risk", "not-met")


def test_the_schema_names_every_kind_of_part():
    schema = (ROOT / "docs/schemas/assessment.schema.json").read_text("utf-8")
    assert json.dumps(list(PartKind)) in schema


ITEMS = {
    "array": {"storage-system"},
    "storage-switch": {"switch"},
    "line": {"line", "campus-link"},
    "backup": {"backup-capacity"},
    "azure": {"azure-instance"},
}
BACKUP = {"backup": True, "backup_hours": 24, "restore_mb_s": 500, "lead_hours": 24}
LAYOUTS = (
    ({"A": BUILDINGS}, SITE_LOSS),
    ({"A": CAMPUS}, SITE_LOSS),
    ({"B": {}}, REPLICA),
    ({"B": {}}, {**REPLICA, "wishes": {"second_copy": "array-replication"}}),
    ({"B": {}, "link": {"replica_mbps": None}}, REPLICA),
    ({"A": {"offsite": {"azure": True, "azure_mbps": 1000}}}, SITE_LOSS),
    ({"A": {"offsite": BACKUP}}, SITE_LOSS),
)


def random_assessment(seed):
    source = random.Random(seed)
    sites, protection = LAYOUTS[seed % len(LAYOUTS)]
    answers = (None, True, False)
    existing = {key: source.choice(answers) for key in ("storage", "load_balancers", "switches")}
    farm = {**WEB, "instances": source.randint(2, 4), "wishes": {"guest_layer": "load-balancer"}}
    in_azure = "azure" in sites.get("A", {}).get("offsite", {})
    app = {"instances": source.randint(1, 5), "usb_device": seed % 2 == 0 and not in_azure}
    workloads = {"APP": app, "WEB": farm}
    needs = {**protection, "tolerated": {"outage": "10 min"}}
    changes = {"A": {"existing": existing}, **dict.fromkeys(workloads, needs)}
    return assessed({**sites, **workloads}, changes)


def without(result, *gone):
    kept = (part for part in result.blueprint.infrastructure if {part, part.kind}.isdisjoint(gone))
    return evaluate(replace(result.blueprint, infrastructure=tuple(kept)))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(14))
def test_every_part_is_accounted_for_and_missed_when_removed(seed):
    result = random_assessment(seed)
    assert result.status == "met"
    for part in result.blueprint.infrastructure:
        after = without(result, part)
        if part.state is Ownership.NEW:
            fewer = {item.kind for item in set(result.order_items) - set(after.order_items)}
            assert fewer & ITEMS.get(part.kind, {part.kind}), part
        elif part.to and part.to.site not in ("", part.site) and not part.of:
            assert (part.site, part.to.site) in {
                (it.source, it.target) for it in result.lines if it.line
            }
        else:
            key = "owned" if part.state is Ownership.OWNED else "not-known"
            for language in ("en", "ja"):
                assert infrastructure_part_label(part, language) in notes(
                    result, key, part.site, language
                )
        if part.kind in (PartKind.SMALL_SERVER, PartKind.WITNESS_NAS):
            continue  # the vote is that of the share, which is a part of its own
        if part.kind is PartKind.BACKUP and not part.workloads:
            assert after.status == "met", "no requirement relies on this copy"
        elif "witness" not in (part.kind, part.of):
            assert after.status == "not-met", part
        elif result.blueprint.clusters["A-1"].hosts % 2 == 0:  # else it has no vote
            assert {event for event, _ in missed(after)} == {"site-loss"}, part


@pytest.mark.slow
def test_the_array_of_a_second_building_that_is_only_planned_is_ordered():
    planned = {key: BUILDINGS[key] for key in ("witness", "places")}
    site = {"standing": True, "host_count": 4, "planned": planned}
    result = assessed({"A": site, "APP": SITE_LOSS})
    assert placed(result, "array") == [("A", 1, "owned"), ("A", 2, "new")]
    assert ordered(result, "storage-system") == 1
