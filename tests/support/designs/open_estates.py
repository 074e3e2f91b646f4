"""Estates of listed machines at a site A whose hosts are left to be sized."""

from dataclasses import replace

from facts.design import Design, Entity, Link
from facts.sections.machines import Machine
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise
from knowledge.search.changes import changes_at_site, design_with_changes
from tests.support.designs.sized_designs import AS_OF

SAN, S2D = {"shared_storage.fc-san": "yes"}, {"shared_storage.s2d": "yes"}


def machines(count, processors, memory_gb, disk_gb=None, source=""):
    """The figures of equal machines."""
    return [(processors, memory_gb, disk_gb, None, "", source)] * count


def estate(site, answers=None, **workloads):
    """A design; ``answers`` holds further ones by the name of the workload."""
    usual = {"site": "A", "product": "other", "guest_system": "2022", "survive.host": "yes"}
    return Design(
        sites=(Entity("A", {"host_release": "2025", **site}),),
        workloads=tuple(
            Entity(
                name,
                usual | (answers or {}).get(name, {}),
                tuple(Machine(f"{name}{n}", *size) for n, size in enumerate(sizes)),
            )
            for name, sizes in workloads.items()
        ),
    )


def proposed(design):
    """The result for the recommended variant."""
    return assess(design, AS_OF)


def judged(design, answers, site="A"):
    """The assessment with other answers about a site, and nothing proposed anew."""
    return assessment_of(advise(design_with_changes(design, changes_at_site(site, answers)), AS_OF))


def clusters(result):
    """Those of all sites."""
    return list(result.assessment.blueprint.clusters.values())


def with_recovery_site(answers, sizes, workload=None):
    """A design whose machines are copied from A to a site DR with these answers."""
    copied = {"survive.site": "yes", "second_copy.site": "DR", **(workload or {})}
    design = estate(SAN, {"APP": copied}, APP=sizes)
    recovery = Entity("DR", {"role": "dr", "host_release": "2025", **answers})
    return Design(sites=(*design.sites, recovery), workloads=design.workloads)


def with_second_site(design, answers, *workloads):
    """The design with a site B, which keeps a copy of everything at A."""
    copied = {"survive.site": "yes", "second_copy.site": "B"}
    return replace(
        design,
        sites=(*design.sites, Entity("B", {"host_release": "2025", **answers})),
        links=(Link(("A", "B"), {"replica_mbps": 10_000}),),
        workloads=(
            *(replace(own, answers={**own.answers, **copied}) for own in design.workloads),
            *workloads,
        ),
    )
