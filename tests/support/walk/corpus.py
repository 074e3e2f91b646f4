"""The designs that the walk goes through, by name."""

import random
from dataclasses import replace

from facts.design import Entity
from hyperv_ha_advisor import assess, load
from knowledge.search.proposals.variants import adopted
from tests.support.designs.hard_targets import troubled_design
from tests.support.jobs.choosing import ordinary_design
from tests.support.jobs.plans import with_drawn_faults
from tests.support.jobs.signing import signed_copy, signed_with_first_workload_only
from tests.support.jobs.starts import design_with_random_answers
from tests.support.knowledge.specified_proposals import open_estate
from tests.support.long_proofs import NEW_SEED
from tests.support.paths import ROOT

AS_OF = "2027-01-01"
"""The date of a design that names none, so that no result depends on the day of the run."""


def _ordinary(seed):
    return ordinary_design(random.Random(seed))


def _open_platform(seed):
    """A design file allows 64 VMs in a workload that does not list them."""
    design = open_estate(seed)
    apps = design.workload("Apps")
    fewer = replace(apps, answers={**apps.answers, "instances": min(apps.answers["instances"], 64)})
    return replace(
        design, workloads=tuple(fewer if one is apps else one for one in design.workloads)
    )


def _with_empty_site(design):
    return replace(design, sites=(*design.sites, Entity("Annex", {"host_release": "2025"})))


GENERATORS = {
    "ordinary": _ordinary,
    "adopted": lambda seed: adopted(assess(_ordinary(seed)).advice.design),
    "signed": lambda seed: signed_copy(_ordinary(seed)),
    "grown-after-signing": lambda seed: signed_with_first_workload_only(_ordinary(seed)),
    "any-answers": lambda seed: design_with_random_answers(random.Random(seed), 6 + seed % 2 * 6),
    "open-platform": _open_platform,
    "empty-site": lambda seed: _with_empty_site(_open_platform(seed)),
    "hard-targets": troubled_design,
    "health-check": with_drawn_faults,
}
"""Each makes a design from a seed. ``ordinary-3`` names the first one's design for the seed 3."""

_DESIGNS = "tests/support/designs"
STORED = {
    path.stem: path
    for pattern in (
        "examples/*.yaml",
        "tests/jobs/choices/*.yaml",
        "tests/jobs/designs/*.yaml",
        "tests/jobs/ordinary/*.yaml",
        *(f"{_DESIGNS}/{folder}/*.yaml" for folder in ("faults", "meetings", "refusals")),
        f"{_DESIGNS}/existing/exchange-replica.yaml",
        f"{_DESIGNS}/existing/hosts-2016.yaml",
        f"{_DESIGNS}/declined/single-file-server.yaml",
        f"{_DESIGNS}/cures/hospital-with-standard-edition.yaml",
        f"{_DESIGNS}/cures/owned-storage-too-small.yaml",
        *(
            f"tests/released/1.7/{stem}.yaml"
            for stem in ("second-host", "existing-cluster", "two-layers")
        ),
    )
    for path in sorted(ROOT.glob(pattern))
}

IN_CI = (
    *("health-check-2022", "witness-and-memory", "one-host-and-maintenance", "exchange-replica"),
    *("no-second-site", "signing-swaps-the-storage", "two-layers", "vhd-on-2022"),
    *("ordinary-0", "grown-after-signing-1", "open-platform-1", "hard-targets-2"),
)
"""New and existing sites, refused requests, targets that are out of reach, and a signed order."""

NEW = tuple(f"{kind}-{NEW_SEED}" for kind in GENERATORS)
ALL = tuple(dict.fromkeys((*IN_CI, *STORED, *(f"{kind}-3" for kind in GENERATORS), *NEW)))


def design_named(name):
    if name in STORED:
        design = load(STORED[name])
    else:
        kind, _, seed = name.rpartition("-")
        design = GENERATORS[kind](int(seed))
    return design if design.signed else replace(design, answers={"as_of": AS_OF, **design.answers})
