"""A set of VMs has one name, which means exactly that set."""

import random

import pytest

from facts.design import Design, Entity
from facts.sections.machines import Machine
from knowledge.briefing.names import Form, display_name_for_workload_set, labels_for_workloads
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.estate.machine_sets import display_name_for_subjects, system_names_largest_first
from tests.support.random_systems import AS_OF

SITES, TIERS = ("Main", "North", "South"), ("High", "Low")


def workload(name, *machines, site="Main", tier="Low", generated=False, twin=False):
    answers = {"site": site, "product": "other", "tier": tier}
    if twin:
        name = f"{name} ({site})"
    entity = Entity(name, answers, machines, named_after=site if twin else "")
    return entity.named_by_advisor(name) if generated else entity


def built(*workloads, sites=SITES):
    places = tuple(Entity(name, {"host_release": "2025", "host_count": 1}) for name in sites)
    design = Design(sites=places, workloads=workloads, tiers=tuple(map(Entity, TIERS)))
    return blueprint_of(advise(design, AS_OF))


@pytest.fixture(scope="module")
def ten_systems():
    return built(
        *(workload(name, tier="High") for name in "ABCD"),
        workload("E", tier="High", site="North"),
        *(workload(name, site="North") for name in "FGHIJ"),
    )


@pytest.mark.parametrize(
    ("names", "english", "japanese"),
    [
        ("DCBA", "A, B, C and D", "A、B、C、D"),
        ("ABCDE", "the 5 VMs rated High", "区分「High」の 5 台"),
        ("EFGHIJ", "the 6 VMs at North", "North の 6 台"),
        ("EFGHI", "5 VMs including E and F", "E、F など 5 台"),
        ("ABCDEFGHI", "the 9 VMs other than J", "J 以外の 9 台"),
        ("ABCDEFGHIJ", "all 10 VMs", "全 10 台"),
    ],
)
def test_the_forms(ten_systems, names, english, japanese):
    assert display_name_for_subjects(ten_systems, names, "en") == english
    assert display_name_for_subjects(ten_systems, names, "ja") == japanese


def test_six_systems_are_listed_rather_than_named_by_the_other_three():
    blueprint = built(*(workload(name) for name in "ABCDEFGHI"))
    assert display_name_for_subjects(blueprint, "ABCDEF", "en") == "A, B, C, D, E and F"
    assert display_name_for_subjects(blueprint, "ABCDEFG", "en") == "the 7 VMs other than H and I"


def test_twins_share_a_name_and_each_has_its_site():
    twins = (workload("Till", site=site, twin=True) for site in SITES[1:])
    blueprint = built(workload("Till"), *twins)
    assert display_name_for_subjects(blueprint, blueprint.workloads, "en") == "Till"
    assert system_names_largest_first(blueprint, ["Till", "Till (North)"], "en") == [
        "Till (Main)",
        "Till (North)",
    ]


def test_the_parts_of_a_system_are_told_apart():
    blueprint = built(
        workload("ERP", Machine("ap1", group="ERP"), Machine("ap2", group="ERP"), generated=True),
        workload("ERP (Linux)", Machine("lx1", group="ERP"), generated=True),
        workload("db1", Machine("db1", group="ERP", purpose="ERP database"), generated=True),
    )
    names = {display_name_for_subjects(blueprint, [name], "en") for name in blueprint.workloads}
    assert names == {"ERP (ap1, ap2)", "ERP (Linux)", "ERP database"}
    assert display_name_for_subjects(blueprint, blueprint.workloads, "en") == "ERP"


@pytest.mark.parametrize(
    ("generated", "name"), [(True, "6 VMs including A and B"), (False, "Apps")]
)
def test_a_typed_name_stands_for_many_systems_and_a_generated_one_does_not(generated, name):
    machines = (Machine(f"vm{group}", group=group) for group in "ABCDEF")
    others = map(workload, ("Mail", "Print", "Shop", "Tills"))
    blueprint = built(workload("Apps", *machines, generated=generated), *others)
    assert display_name_for_subjects(blueprint, ["Apps"], "en") == name


def test_many_sites_are_counted():
    blueprint = built(workload("Mail", site="A"), sites="ABCDEFGHIJ")
    assert display_name_for_subjects(blueprint, "ABCDE", "en", "site") == "A, B, C, D and E"
    assert (
        display_name_for_subjects(blueprint, "BCDEFGHIJ", "en", "site")
        == "9 sites including B and C"
    )
    assert (
        display_name_for_subjects(blueprint, "ABCDEFGHIJ", "en", "site", start=True)
        == "All 10 sites"
    )


def random_workloads(source):
    """Yield typed, listed and copied workloads whose systems overlap."""
    for number in range(source.randint(1, 16)):
        machines = [
            Machine(
                f"vm{number}-{index}",
                group=source.choice(("", "ERP", "CRM", f"System {number}")),
                purpose=source.choice(("", "", "Web", f"Job {number}-{index}")),
            )
            for index in range(source.choice((0, 0, 1, 2, 7)))
        ]
        kind = {"tier": source.choice(TIERS), "generated": bool(machines) and source.random() < 0.7}
        home, *branches = source.sample(SITES, source.choice((1, 1, 1, 3)))
        yield workload(f"W{number}", *machines, site=home, **kind)
        for site in branches:
            yield workload(f"W{number}", *machines, site=site, twin=True, **kind)


def vms_of(workloads):
    return {(entity.name, vm) for entity in workloads for vm in entity.machines or [Machine("")]}


def meant_by(labels, workloads):
    """Return the VMs that a reader of the design would find under some labels."""
    return {
        (name, vm)
        for entity in workloads
        for name, vm in vms_of([entity])
        for label in labels
        if label.name in (name, name.split(" (")[0], vm.group, vm.purpose, vm.name)
        and is_in_part(label.part, entity, vm)
    }


def is_in_part(part, entity, vm):
    """Return whether a VM is at the site of a part, and has one of its purposes or names."""
    texts = {*part.split(", ")} - {""}
    details, own = texts - {*SITES}, {vm.purpose, vm.name, entity.name, entity.name.split(" (")[0]}
    return texts - details <= {entity.answers["site"]} and (not details or bool(details & own))


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_a_name_covers_exactly_its_set_and_counts_it(seed):
    source = random.Random(seed)
    workloads = list(random_workloads(source))
    blueprint = built(*workloads)
    groups = {
        value: [entity for entity in workloads if value in entity.answers.values()]
        for value in (*SITES, *TIERS)
    }
    samples = [source.sample(workloads, source.randint(1, len(workloads))) for _ in range(15)]
    singles = [[entity] for entity in workloads]
    for chosen in filter(None, [workloads, *groups.values(), *samples, *singles]):
        names, vms = [entity.name for entity in chosen], vms_of(chosen)
        name = display_name_for_workload_set(blueprint, names)
        assert name.count == len(vms)
        assert meant_by(labels_for_workloads(blueprint, names), workloads) == vms
        if name.form is Form.SYSTEMS:
            assert meant_by(name.labels, workloads) == vms
        elif name.form is Form.SOME:
            assert set() < meant_by(name.labels, workloads) <= vms
        elif name.form is Form.EXCEPT:
            assert vms_of(workloads) - meant_by(name.labels, workloads) == vms
        elif name.form is Form.ALL:
            assert vms_of(workloads) == vms
        else:
            assert vms_of(groups[name.labels[0].name]) == vms
    rows = {display_name_for_subjects(blueprint, [entity.name], "en") for entity in workloads}
    assert len(rows) == len(workloads)
    for entity in (entity for entity in workloads if entity.has_generated_name):
        systems = {vm.group for vm in entity.machines}
        if len(systems) == 1:
            names = system_names_largest_first(blueprint, [entity.name], "en")
            assert all(name.startswith(*systems) for name in names)


def test_vms_of_no_named_system_go_by_their_own_names_not_by_a_generated_one():
    machines = (Machine(f"vm{number}") for number in range(1, 7))
    others = map(workload, ("Mail", "Print", "Shop", "Tills"))
    blueprint = built(workload("VMs (Linux, DMZ)", *machines, generated=True), *others)
    assert (
        display_name_for_subjects(blueprint, ["VMs (Linux, DMZ)"], "en")
        == "6 VMs including vm1 and vm2"
    )


def test_a_part_of_a_system_begins_with_the_name_of_the_system():
    listed = {
        "web1": ("Shop", "IIS"),
        "db1": ("Shop", "PostgreSQL"),
        "job1": ("Shop", ""),
        "db2": ("Sales", "PostgreSQL"),
    }
    blueprint = built(
        *(
            workload(name, Machine(name, group=group, purpose=purpose), generated=True)
            for name, (group, purpose) in listed.items()
        )
    )
    names = [display_name_for_subjects(blueprint, [name], "en") for name in listed]
    assert names == ["Shop (IIS)", "Shop (PostgreSQL)", "Shop (job1)", "Sales"]
    assert display_name_for_subjects(blueprint, ["web1", "db1"], "en") == "Shop (PostgreSQL, IIS)"
