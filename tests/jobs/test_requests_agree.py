"""Step 4 and the result agree on whether a request is possible."""

import random

import pytest

from facts.design_file import parse
from knowledge.briefing.request_outcomes import RequestAnswerKind, outcome_of_method_request
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Status
from knowledge.search.proposals.variants import recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.request_outcomes import request_outcome_sentences

REQUESTS = [("guest_layer", "guest-cluster"), ("second_copy", "hyper-v-replica")]
PRODUCTS = [
    *(f"sql-server, sql_edition: {each}" for each in ("standard", "enterprise", "web", "express")),
    *("file-server", "exchange", "other", "ad-domain-controller", "dhcp-server", "web-server"),
]
IMPOSSIBLE = {RequestAnswerKind.REFUSED, RequestAnswerKind.KEPT_UNFIT, RequestAnswerKind.NOT_MET}


def random_request(seed):
    """Return a design whose system has no fault of its own, and what is requested for it."""
    pick = random.Random(seed).choice
    topic, option = pick(REQUESTS)
    release, storage = pick(["2019", "2022", "2025"]), pick(["iscsi", "fc-san", "s2d", "smb3"])
    text = f"""schema: 1
sites:
- {{name: A, host_release: {release}, host_count: 4, shared_storage: {{{storage}: yes}}}}
- {{name: B, role: dr, host_release: {release}}}
workloads:
- {{name: W, site: A, product: {pick(PRODUCTS)}, instances: {pick([1, 2, 3, 4])}, memory: 8,
   processors: 2, disk_gb: 100, wishes: {{{topic}: {option}}}}}
"""
    return parse(text).design, topic, option


@pytest.mark.slow
def test_a_request_is_called_possible_unless_the_result_has_a_fault_in_its_setup():
    seen = set()
    for seed in range(40):
        design, topic, option = random_request(seed)
        advice = recommended(design, "2027-01-08")
        answer = outcome_of_method_request(advice, "W", topic, option)
        is_faulty = any(
            row.workload == "W" and row.status is Status.NOT_MET
            for row in assessment_of(advice).rows
            if row.measure in (Measure.SUPPORT, Measure.CONFIGURATION)
        )
        assert (answer.outcome in IMPOSSIBLE) == is_faulty, seed
        if answer.outcome in IMPOSSIBLE:
            assert answer.causes or answer.faults, seed
            assert all(request_outcome_sentences(advice, "W", topic, answer, x) for x in LANGUAGES)
        seen.add(answer.outcome)
    assert seen >= {
        RequestAnswerKind.REFUSED,
        RequestAnswerKind.NOT_MET,
        RequestAnswerKind.CONDITIONAL,
    }
