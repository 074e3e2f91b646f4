"""The advice on short design texts, for the tests of the rationale."""

from functools import partial

from facts.design_file import parse
from knowledge.search.proposals.variants import recommended
from tests.support.example_advice import AS_OF
from tests.support.finished_designs import finished

SITE = "schema: 1\nsites: [{name: S, %s}]\nworkloads:\n"
advised = partial(finished, as_of=AS_OF)

CLUSTER = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}%s"
SIZE = "memory: 6, processors: 2, disk_gb: 90"


def proposed(text):
    loaded = parse(f"schema: 1\n{text}")
    assert loaded.design, loaded.problems
    return recommended(loaded.design, AS_OF)
