"""A verdict names the technology whose absence it assumes. Model-labelled."""

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.search.proposals.variants import recommended
from tests.support.outputs.rationale import chapter, explanations, findings, rows

TWO_PLACES = """\
sites:
- {name: A, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes},
   witness: {two_places: yes}, places: {replication: array, round_trip: up-to-1},
   wishes: {witness: OPTION}}
workloads: [{name: W, site: A, product: other, disaster: {outage: 10 min}}]
"""
UNLIKE_SITES = """\
sites:
- {name: A, host_release: 2025, host_count: 2, shared_storage: {s2d: yes}}
- {name: B, role: dr, host_release: 2025, host_count: 1}
workloads:
- {name: W, site: A, product: file-server, disaster: {outage: 4 h}, wishes: {second_copy: OPTION}}
"""
NO_STORAGE = """\
sites:
- {name: A, host_release: 2025, host_edition: standard, host_count: 2,
   shared_storage: {s2d: no, iscsi: OPTION, fc-san: no, smb3: no, shared-sas: no},
   wishes: {platform: host-cluster}}
workloads: [{name: W, site: A, product: other}]
"""


def document(text, option):
    design = parse("schema: 1\n" + text.replace("OPTION", option)).design
    return report(recommended(design, "2026-12-28"), "en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "resting", "free", "words"),
    [
        (TWO_PLACES, "disk", "file-share", "not writable at both"),
        (UNLIKE_SITES, "storage-replica", "hyper-v-replica", "inside the guests"),
    ],
    ids=["array", "guests"],
)
def test_a_decision_or_a_risk_names_the_assumption_of_the_verdict(design, resting, free, words):
    texts = (document(design, option) for option in (resting, free))
    told = (str([findings(text), explanations(text), rows(text, "Risk")]) for text in texts)
    assert [words in text for text in told] == [True, False]


def test_a_cluster_without_storage_is_refused_without_regard_to_virtual_sans():
    refused, built = document(NO_STORAGE, "no"), document(NO_STORAGE, "yes")
    assert "virtual SANs and disk mirrors" in refused
    assert "virtual SANs and disk mirrors" not in built
    assert "Azure Local" not in chapter(built, "Not checked")
