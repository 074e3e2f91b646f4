"""A document goes out unedited: no equal ends, no internal names, nothing beyond Excel's limits."""

import io
import json
import random
import re
import zipfile

import pytest

from documents.handover.files import make_handover_file
from documents.handover.workbooks.filled_workbook import read_sheets
from documents.handover.workbooks.spreadsheet import INPUT, Book, Cell
from documents.report import appendices, report
from facts.question_bank import ENTITIES, questions
from knowledge.decisions import DECISIONS
from knowledge.estate.assessment.of_advice import drill
from knowledge.guidance import guidance
from knowledge.search.proposals.variants import Variant, recommended
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.estate.assessment import duration_range_text
from knowledge.text.search.proposals import descriptive_variant_name
from knowledge.text.sentences import capitalise_first_letter
from tests.support.designs.report_designs import SITE, advised
from tests.support.example_advice import AS_OF, designed
from tests.support.knowledge.scenario_files import advice_for, scenarios
from tests.support.outputs.cross_references import dangling
from tests.support.outputs.rationale import findings, happens

pytestmark = pytest.mark.slow


MAX_HEIGHT = 409
CLUSTER = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
TWO_SITES = """\
schema: 1
sites: [{name: Main, host_release: 2025, host_count: 3, shared_storage: {fc-san: yes}},
        {name: Spare, role: dr, host_release: 2025, host_count: 1}]
workloads:
"""
COPIED = "- {name: %s, site: Main, product: other,"
COPIED += " survive: {site: yes}, second_copy: {site: Spare}%s}\n"
EQUAL_ENDS = re.compile(r"(?<![\d,.])(\d[\d,.]*(?: [^\s\d～]+)?)(?: to |～)\1(?![,.]?\d)")
SAMPLE = random.Random(42).sample([scenario.name for scenario in scenarios()], 8)


def internal_names(text):
    names = {*guidance(), *DECISIONS, *(item.id for kind in ENTITIES for item in questions(kind))}
    names |= {option for decision in DECISIONS.values() for option in decision.options}
    prose = re.sub(r"(?s)```.*?```|\(https?:\S+\)", "", text).replace("\\", "")
    # a single hyphen makes ordinary words too
    words = re.findall(r"[a-z0-9]+(?:[-_.][a-z0-9]+)+", prose)
    return [word for word in words if word in names and re.search(r"[_.]|-.*-", word)]


def heights(content):
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        xml = b"".join(archive.read(name) for name in archive.namelist())
    return [float(height) for height in re.findall(rb'<row [^>]* ht="([\d.]+)"', xml)]


def fingerprints(advice, language):
    (run,) = json.loads(make_handover_file("sarif", advice, language))["runs"]
    return [result["partialFingerprints"]["finding/v1"] for result in run["results"]]


def test_the_checks_see_faults():
    assert EQUAL_ENDS.search("down 32 h to 32 h.")
    assert EQUAL_ENDS.search("停止 32 時間～32 時間")
    assert not EQUAL_ENDS.search("1 to 10 %, 5 min to 15 min")
    assert internal_names(r"host\_count, witness.share") == ["host_count", "witness.share"]


@pytest.mark.parametrize(("name", "language"), [*zip(SAMPLE, LANGUAGES * 4, strict=True)])
def test_a_report_is_for_its_reader(name, language):
    advice = advice_for(name)
    text = report(advice, language)
    assert EQUAL_ENDS.findall(text) == []
    assert internal_names(text) == []
    assert dangling(text) == []
    assert advice.knowledge_hash not in text
    prints = fingerprints(advice, language)
    assert len(set(prints)) == len(prints)


def test_the_knowledge_base_is_traceable_in_an_appendix():
    advice = advice_for(SAMPLE[0])
    assert advice.knowledge_hash in appendices(advice, "en")["sources"]


@pytest.mark.parametrize(
    ("span", "text"),
    [
        ((115_200, 115_200), "32 h"),
        ((112_000, 115_000), "32 h"),
        ((120, 360), "2 to 6 min"),
        ((900, 3600), "15 min to 1 h"),
        ((0, 300), "up to 5 min"),
        ((0, float("inf")), "no known maximum"),
    ],
)
def test_a_range_names_only_the_ends_that_say_something(span, text):
    assert duration_range_text(span, "en") == text


@pytest.mark.release
def test_two_findings_of_one_rule_keep_their_own_fingerprints_in_either_language():
    name = next(s.name for s in scenarios() if s.name.startswith("Azure Site Recovery takes plain"))
    prints = fingerprints(advice_for(name), "en")
    assert len(set(prints)) == len(prints) > 1
    assert fingerprints(advice_for(name), "ja") == prints


def test_servers_without_data_still_go_back_to_their_copy():
    limits = ", stateful: no, disaster: {outage: 4 h, loss: 1 h}"
    advice = advised(TWO_SITES + COPIED % ("WEB", limits))
    text = report(advice, "en")
    outcome = happens(text, "its site is lost")["WEB"]
    assert (outcome.loss, outcome.target) == ("None (stateless)", "RTO 4 h, RPO 1 h")
    assert "that are not yet on their replica" in text
    (lost,) = (item for item in drill(advice) if (item.id, item.site) == ("site", "Main"))
    assert lost.fates[0].stateless_image


def test_the_title_of_a_variant_names_both_sites():
    backup = "- {name: B, site: Spare, product: other}"
    variant = Variant("standalone", advised(TWO_SITES + COPIED % ("A", "") + backup))
    title = "Cluster on Fibre Channel SAN; recovery site: one standalone host"
    assert descriptive_variant_name(variant, "en") == title


def test_the_summary_asks_whether_to_accept_a_discouraged_option_that_is_built():
    workload = "  - {name: DB, site: S, product: sql-server, deployment: fci}"
    advice = recommended(advised(CLUSTER + workload).design, AS_OF)
    (row,) = (row for row in findings(report(advice, "en")) if "Two layers" in row["Issue"])
    assert row["Our recommendation"] == "Run DB on the host cluster alone."
    assert row["Decision"] == "Open"


@pytest.mark.release
def test_a_campus_cluster_is_not_called_stretched():
    advice = recommended(designed("sized-campus-2025"), AS_OF)
    text = report(advice, "en") + appendices(advice, "en")["options"]
    assert "(campus cluster)" in text
    assert "stretched cluster" not in text.lower()


@pytest.mark.parametrize("verb", ["tests", "parameters", "order", "hearing"])
def test_no_row_of_a_workbook_is_higher_than_excel_allows(verb):
    names = [f"application{number:03}" for number in range(100)]
    last = COPIED % ("PORTAL", f", depends_on: '{', '.join(names)}'")
    design = TWO_SITES + "".join(COPIED % (name, "") for name in names) + last
    assert max(heights(make_handover_file(verb, advised(design), "en"))) <= MAX_HEIGHT


@pytest.mark.parametrize("text", ["server, " * 5000, "カルテ、" * 900, "x" * 5000, "a\n" * 99])
def test_a_long_text_continues_in_further_rows(text):
    book = Book("", AS_OF, "en")
    columns = [("No.", 5), ("Text", 26), ("Result", 10)]
    book.add_table_sheet("T", columns, [[Cell(7), Cell(text), Cell("ok", INPUT)]])
    content = book.close_and_get_bytes()
    (sheet,) = read_sheets("t.xlsx", content)
    rows = [*sheet.rows.values()][2:]
    assert "".join(row[1] for row in rows).split() == text.split()
    assert {row[0] for row in rows} == {"7"}
    assert [row[2] for row in rows if 2 in row] == ["ok"]
    assert max(heights(content)) <= MAX_HEIGHT


@pytest.mark.parametrize(
    ("text", "expected"),
    [("host cluster", "Host cluster"), ("iSCSI ストレージ", "iSCSI ストレージ"), ("", "")],
)
def test_a_name_keeps_its_spelling_at_the_start_of_a_title(text, expected):
    assert capitalise_first_letter(text) == expected
