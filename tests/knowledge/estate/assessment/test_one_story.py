"""Findings and rows tell one story, however the same design is written down."""

import json
import random
from dataclasses import replace
from functools import cache

import pytest

from documents.explanations.why import why
from documents.handover.sarif import sarif_json
from documents.json_text import json_text
from facts.answers import ASSUMED
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.findings import findings_of
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.text.explanation import noted_text
from tests.support.designs.sized_designs import AS_OF, sized_design

pytestmark = pytest.mark.slow


SEEDS = range(30)
KINDS = (
    {},
    {},
    {"product": "web-server", "deployment": "farm"},
    {"product": "sql-server", "deployment": "ag", "product_release": 2022},
    {"product": "skype-for-business", "deployment": "pool"},
    {"product": "ad-domain-controller"},
    {"cluster_aware": "yes", "guest_storage": {"s2d": "yes"}, "survive": {"guest-system": "yes"}},
)
SHORTAGES = {
    "reserve-short": "host-loss",
    "reserve-in-pieces": "host-loss",
    "reserve-scattered": "host-loss",
    "place-without-room": "site-loss",
    "replicas-without-room": "site-loss",
}
UNSUPPORTED = (
    *("too-few-adapters", "one-adapter-alone", "s2d-takes-few-machines", "pool-too-small"),
    "machine-larger-than-a-host",
)


def random_parts(seed):
    pick = random.Random(seed).choice
    site = {
        "host_count": pick((2, 4, 6)),
        "host_memory": pick((96, 192, 512)),
        "growth_percent": pick((None, 30)),
        "spare_hosts": pick((None, None, 2)),
        "adapters": pick((None, None, 1, 2, 8)),
        "shared_storage": {"fc-san": None, "iscsi": "yes"},
    }
    parts, extra = {"A": site}, {}
    layout = pick(("one", "two", "stretched"))
    if layout == "stretched":
        site |= {"witness": {"two_places": "yes"}, "places": {"replication": "array"}}
        extra = {"survive": {"site": "yes"}}
    elif layout == "two":
        parts["B"] = {"host_count": pick((1, 2)), "host_memory": pick((64, 512))}
        extra = {"survive": {"site": "yes"}, "second_copy": {"site": "B", "changed_gb": 1}}
    for name in ("W0", "W1"):
        kind = pick(KINDS)
        size = {"instances": pick((2, 3, 5)), "memory": pick((8, 32, 64, 128)), "processors": 2}
        parts[name] = {**(kind or extra), **size}
    return parts


@cache
def advice_for(seed):
    return advise(sized_design(random_parts(seed)), AS_OF)


def rows(advice):
    return {(row.key, row.status, row.required, row.achieved) for row in assessment_of(advice).rows}


def findings(advice):
    return {(note.id, note.name, note.severity, note.figures) for note in findings_of(advice)}


def test_no_finding_contradicts_a_row():
    seen = set()
    for seed in SEEDS:
        advice = advice_for(seed)
        assessment = assessment_of(advice)
        missed = [row for row in assessment.rows if row.status in ("not-met", "at-risk")]
        short = {(row.cluster[0], row.event) for row in missed if row.measure == "memory"}
        told = {(note.name, SHORTAGES.get(note.id)) for note in findings_of(advice)}
        assert (("A", "host-loss") in told) == (("A", "host-loss") in short), seed
        for note in findings_of(advice):
            seen.add(note.id)
            assert "{" not in noted_text(note, "ja", advice.reasons)
            if note.id in SHORTAGES:
                assert (note.name, SHORTAGES[note.id]) in short, seed
            if note.id == "reserve-suffices":
                assert (note.name, "host-loss") not in short, seed
            if note.id in UNSUPPORTED:
                about = {
                    row.workload or row.cluster[0] for row in missed if row.measure == "support"
                }
                assert note.name in about, seed
            if note.severity == "critical":
                assert assessment.status == "not-met", seed
    assert seen >= {*SHORTAGES, *UNSUPPORTED, "reserve-suffices"} - {"reserve-scattered"}


def test_a_count_and_a_list_of_the_same_machines_give_the_same_result():
    for seed in SEEDS:
        parts, lists = random_parts(seed), {}
        for name in ("W0", "W1"):
            count, memory = parts[name]["instances"], parts[name]["memory"]
            lines = "".join(f"{name}N{number},2,{memory},100\n" for number in range(count))
            lists[name] = dict.fromkeys(("instances", "memory", "processors", "disk_gb"))
            lists[name]["machines"] = "name,processors,memory_gb,disk_gb\n" + lines
        listed = advise(sized_design(parts, lists), AS_OF)
        assert rows(listed) == rows(advice_for(seed)), seed
        assert findings(listed) == findings(advice_for(seed)), seed


def written_out(entity, answers, source):
    """The entity with half of its defaults stated."""
    defaults = {
        question: answer.value
        for question, answer in answers[entity.name].items()
        if answer.status == ASSUMED and answer.question.kind != "text" and source.random() < 0.5
    }
    return replace(entity, answers={**defaults, **entity.answers})


def test_writing_out_a_default_changes_no_row():
    for seed in SEEDS:
        advice, source = advice_for(seed), random.Random(seed)
        design, answers = advice.design, resolved_answers_of(advice)
        stated = replace(
            design,
            sites=tuple(written_out(site, answers.sites, source) for site in design.sites),
            workloads=tuple(
                written_out(workload, answers.workloads, source) for workload in design.workloads
            ),
        )
        assert rows(advise(stated, AS_OF)) == rows(advice), seed


def test_growth_counts_in_every_output_that_names_the_reserve():
    site = {"host_memory": 256, "growth_percent": 30}
    advice = advise(sized_design({"A": site, "APP": {"instances": 15, "memory": 32}}), AS_OF)
    ids = {finding["id"] for finding in json.loads(json_text(advice))["findings"]}
    log = json.loads(sarif_json(advice, "en", "design.yaml", ""))
    for told in (ids, {result["ruleId"] for result in log["runs"][0]["results"]}):
        assert "reserve-short" in told
        assert "reserve-suffices" not in told
    # 15 machines of 41.6 GB, on two hosts of 256 GB
    assert "625 GB of memory, but the other hosts have only 512" in why(
        advice, "en", noted=["reserve-short"]
    )


@pytest.mark.parametrize(("spare", "percent"), [(None, 75), (2, 50)])
def test_the_advised_load_follows_the_spare_hosts(spare, percent):
    advice = advise(sized_design({"A": {"host_count": 4, "spare_hosts": spare}, "APP": {}}), AS_OF)
    (note,) = (note for note in findings_of(advice) if note.id == "reserve-of-one-host")
    assert f"at or below {percent} %" in noted_text(note, "en", advice.reasons)
