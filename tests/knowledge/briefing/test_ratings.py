"""A method or variant has the same verdict in every output."""

import json
import random
import re
from dataclasses import replace

import pytest

from documents.chapters.choices import methods as methods_chapter
from documents.chapters.choices import variants as variants_chapter
from documents.summaries.methods import methods_json, methods_markdown
from documents.summaries.proposals import proposals_markdown
from documents.writing.context import Context
from documents.writing.markdown import MarkdownTable
from facts.design_file import load, parse
from knowledge.briefing.deciding_rules import main_methods_for_event
from knowledge.briefing.ratings import Rating, method_rating, variant_rating
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.model import Event
from knowledge.reasoning.advisor import advise
from knowledge.search.methods.table import method_table
from knowledge.search.proposals.variants import propose, recommended
from knowledge.text.catalogue import phrase
from knowledge.text.chains import explain_method
from knowledge.text.search.methods import method_row_texts
from tests.support.finished_designs import finished
from tests.support.long_proofs import thinned
from tests.support.paths import ROOT
from tests.support.random_systems import AS_OF, random_advice, random_systems

DESIGN = """
schema: 1
sites:
- {name: Head, host_release: 2025%s}
workloads:
- {name: ERP, site: Head, product: %s, processors: 4, memory: 16, disk_gb: 100,
   survive: {host: yes}, tolerated: {outage: %s}}
"""
CLUSTER = ", host_count: 3, shared_storage: {fc-san: yes}"


def advice_on(product, outage, site=CLUSTER):
    return finished(DESIGN % (site, product, outage), AS_OF, propose=True)


def table_of(advice, name):
    return method_table(advice, name, phrase("methods.new-site", "en"))


def rows_in_rationale(section, advice):
    blocks = [block for block in section(Context(advice, "en")) if isinstance(block, MarkdownTable)]
    return [row for block in blocks for row in block.rows[1:]]


@pytest.mark.release
def test_a_restart_that_may_be_too_slow_is_at_risk_and_json_keeps_its_value():
    advice = recommended(load(ROOT / "examples" / "reference-design-2022.yaml").design, AS_OF)
    restart = table_of(advice, "MAIL").method_row(Event.HOST, "host-cluster")
    assert method_rating(restart) is Rating.AT_RISK  # 2 to 7 min against a limit of 5
    assert re.search(
        r"\| Host cluster \|.*\| \*\*at risk\*\*", methods_markdown(advice, [("MAIL",)], "en")
    )
    (workload,) = json.loads(methods_json(advice, [("MAIL",)], "en"))["workloads"]
    verdicts = {row["method"]: row["verdict"] for row in workload["methods"]}
    assert verdicts["host-cluster"] == "discouraged"


@pytest.mark.parametrize(
    ("outage", "rating"),
    [("1 min", Rating.NOT_ENOUGH), ("4 min", Rating.AT_RISK), ("1 h", Rating.CHOSEN)],
)
def test_a_restart_of_2_to_6_minutes_is_rated_by_the_limit(outage, rating):
    table = table_of(advice_on("sql-server", outage), "ERP")
    assert method_rating(table.method_row(Event.HOST, "host-cluster")) is rating


@pytest.mark.slow
@pytest.mark.parametrize("outage", thinned(["1 min", "4 min", "30 min", "4 h"], 10))
@pytest.mark.parametrize("product", ["sql-server", "exchange", "ad-domain-controller", "other"])
def test_a_method_has_the_same_verdict_in_every_output(product, outage):
    advice = advice_on(product, outage)
    methods = {
        method_row_texts(method, "en").label.casefold(): method
        for method in table_of(advice, "ERP").ranked_methods(Event.HOST)
    }
    command = methods_markdown(advice, [("ERP",)], "en").casefold()
    rows = rows_in_rationale(methods_chapter.host_failure_methods_for_critical_systems, advice)
    assert rows
    for name, *_, result, _ in rows:
        # The command gives the same method a longer or a shorter name.
        additions = " alone$| with shared disks$|, with a domain controller outside it$"
        start = re.sub(additions, "", name.casefold())
        (label,) = (label for label in methods if label.startswith(start))
        word = result.word.casefold()
        line = next(line for line in command.splitlines() if label in line[: len(label) + 6])
        assert f"**{word}**" in line
        assert explain_method(advice, methods[label], "en").conclusion.endswith(f": {word}")


@pytest.mark.release
@pytest.mark.parametrize("seed", range(12))
def test_so_has_each_method_of_a_random_system(seed):
    advice = random_advice(seed)
    name = random.Random(seed).choice(advice.design.workloads).name
    table = table_of(advice, name)
    command = methods_markdown(advice, [(name,)], "en").replace("**", "").casefold()
    for event in (Event.HOST, Event.SITE):
        for method in main_methods_for_event(table, event):
            if method.is_unfit_for_workload:
                continue  # these share one line, without a verdict
            label = method_row_texts(method, "en").label.casefold()
            word = phrase(f"verdict.{method_rating(method)}", "en").casefold()
            assert re.search(rf"^[|-] {re.escape(label)}(: |.*\| ){word}\b", command, re.MULTILINE)
            assert explain_method(advice, method, "en").conclusion.casefold().endswith(f": {word}")


def test_a_restart_is_not_said_to_meet_its_limit_while_sizes_are_missing():
    def reason(text):
        table = table_of(recommended(parse(text).design, AS_OF), "ERP")
        return method_row_texts(table.method_row(Event.HOST, "host-cluster"), "en").reason

    sized = DESIGN % (f"{CLUSTER}, host_memory: 256", "other", "1 h")
    assert reason(sized) == "Meets RTO 1 h."
    assert reason(sized.replace("memory: 16, ", "")).startswith("It can meet RTO 1 h, but sizes")


@pytest.mark.release
@pytest.mark.parametrize("seed", range(12))
def test_no_method_is_said_to_meet_what_its_assessment_leaves_in_doubt(seed):
    design, source = random_systems(seed, 4), random.Random(seed)

    def partly_sized(workload):
        missing = source.choice(("memory", "disk_gb", ""))
        answers = {key: value for key, value in workload.answers.items() if key != missing}
        return replace(workload, answers=answers)

    advice = advise(replace(design, workloads=tuple(map(partly_sized, design.workloads))), AS_OF)
    for workload in design.workloads:
        table = table_of(advice, workload.name)
        for method in (*table.ranked_methods(Event.HOST), *table.ranked_methods(Event.SITE)):
            if re.match(r"Meets |It survives ", method_row_texts(method, "en").reason):
                rows = assessment_of(method.advice).rows
                subject = method.workload.name, method.event
                statuses = {row.status for row in rows if (row.workload, row.event) == subject}
                assert statuses == {"met"}, (workload.name, method.id)


def test_standalone_hosts_are_not_enough_for_a_limit_that_only_a_restart_keeps():
    proposal = propose(parse(DESIGN % ("", "other", "10 min")).design, AS_OF)
    ratings = [variant_rating(variant, proposal.variant).rating for variant in proposal.variants]
    assert ratings == [Rating.CHOSEN, Rating.POSSIBLE, Rating.NOT_ENOUGH]


@pytest.mark.slow
@pytest.mark.parametrize("outage", ["10 min", "30 min", "4 h"])
def test_a_variant_has_the_same_verdict_in_every_output(outage):
    proposal = propose(parse(DESIGN % ("", "other", outage)).design, AS_OF)
    command = re.findall(r"Decision\W+([\w ]+)", proposals_markdown(proposal.variants, "en"))
    rows = rows_in_rationale(variants_chapter.variant_comparison_section, proposal.advice)
    assert command == [row[-1].word.casefold() for row in rows]
