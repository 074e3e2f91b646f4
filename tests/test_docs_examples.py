"""The worked examples of the manual: the figures on each page are those of its design."""

import json
import re
from pathlib import Path

import pytest

from advise import main

pytestmark = pytest.mark.slow


DOCS = Path(__file__).parents[1] / "docs"
SECONDS = {"s": 1, "min": 60, "h": 3600, "GB": 1}


def example_of(page, heading="An example"):
    """The text under a heading of the page, its design, and the cells of its first table."""
    text = (DOCS / page).read_text("utf-8").split(f"\n## {heading}\n")[1].split("\n#")[0]
    design = text.split("```")[1].removeprefix("yaml\n")
    lines = re.search(r"(?m)(^\|.*\n)+", text)[0].splitlines()[2:]
    return text, design, [[cell.strip(" `") for cell in line.split("|")[1:-1]] for line in lines]


def span(text):
    """The ends of ``2 to 6 min``, ``10 s to 1 min`` or ``32 GB``; times in seconds."""
    ends = re.findall(r"(\d+) (s|min|h|GB)?", text)
    values = [int(number) * SECONDS[unit or ends[-1][1]] for number, unit in ends]
    return [values[0], values[-1]]


@pytest.fixture
def run(tmp_path, capsys):
    def run_command(verb, design, *options):
        file = tmp_path / "design.yaml"
        file.write_text(design, encoding="utf-8")
        main([verb, str(file), *options])
        return json.loads(capsys.readouterr().out)

    return run_command


@pytest.mark.slow
def test_the_example_of_the_assessment(run):
    _, design, table = example_of("assessment.md")
    result = run("assess", design)
    rows = {(row["event"], row["measure"]): row for row in result["requirements"]}
    assert len(table) == 5
    for event, measure, required, achieved, status, _ in table:
        row = rows[event, measure]
        assert row["required"] == span(required)[0]
        assert (row["achieved"], row["status"]) == (span(achieved), status)
    assert result["status"] == "at-risk"
    assert [change["value"] for change in rows["host-loss", "rto"]["cure"]["changes"]] == [
        "10-seconds"
    ]
    for limit, status in (("6 min", "met"), ("1 min", "not-met")):
        changed = design.replace("rto: 5 min", f"rto: {limit}")
        assert run("assess", changed)["status"] == status


def test_the_example_of_sizing(run):
    text, design, _ = example_of("sizing-and-order.md")
    result = run("assess", design)
    (cluster,) = result["clusters"]
    rows = {row["measure"]: row for row in result["requirements"] if row["event"] == "host-loss"}
    resources = ("memory", "processors")
    assert [int(number) for number in re.findall(r"\*\*(\d+)", text)] == [
        cluster["hosts"],
        *(rows[resource]["required"] for resource in resources),
        cluster["memory_gb_per_host"],
        rows["processors"]["achieved"][0] / (cluster["hosts"] - 1),
        *(rows[resource]["achieved"][0] for resource in resources),
        *(cluster["utilisation_percent"][resource] for resource in resources),
        cluster["headroom_percent"],
    ]
    three_hosts = design.replace("growth_percent", "host_count: 3, growth_percent")
    assert run("assess", three_hosts)["status"] == "not-met"


@pytest.mark.slow
def test_the_example_of_methods(run):
    def host_methods(design):
        (workload,) = run("methods", design, "--json", "--lang", "en")["workloads"]
        return {row["label"]: row for row in workload["methods"] if row["event"] == "host-loss"}

    _, design, table = example_of("choices.md", "Protection methods")
    rows = host_methods(design)
    assert len(table) == 4
    in_json = {"chosen": "recommended", "possible": "suitable", "not enough": "insufficient"}
    for label, support, word, outage, _ in table:
        verdict = in_json.get(word, word)
        row = rows[label]
        assert (row["support"], row["verdict"], row["outage"]) == (support, verdict, span(outage))
    strict = host_methods(design.replace("rto: 10 min", "rto: 1 min"))
    assert strict["Host cluster"]["verdict"] == "insufficient"
    assert strict["Availability group"]["verdict"] == "recommended"


def test_the_example_of_the_order_list(tmp_path, capsys):
    _, design, _ = example_of("sizing-and-order.md")
    _, _, table = example_of("sizing-and-order.md", "The order list")
    file = tmp_path / "design.yaml"
    file.write_text(design, encoding="utf-8")
    main(["report", str(file), "--lang", "en"])
    section = capsys.readouterr().out.split(" Order list\n")[1].split("\n#")[0]
    ordered = [line[2:-2].split(" | ") for line in section.splitlines() if line.startswith("| ")]
    counted = [line for line in ordered[2:] if line[2] != "To be quoted"]
    for (item, shortened, quantity), line in zip(table, counted, strict=True):
        assert (item, quantity) == (line[0], line[2])
        assert shortened in line[1]
