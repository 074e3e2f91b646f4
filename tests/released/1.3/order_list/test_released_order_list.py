"""What the first release with signed order lists (9efec59) stored opens whole.

That release wrote every file in the folder from DESIGN, and listed its own questions.
"""

import json
from dataclasses import replace
from decimal import Decimal
from functools import cache
from pathlib import Path

import pytest

from documents.handover.parameters.reading import read_parameter_sheet
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.handover.questionnaire.reading import read_questionnaire
from facts.answer_text import format_answer_for_file, parse_answer_text
from facts.design import Design, Entity, Link
from facts.design_file import parse, write
from facts.question_bank import by_id
from facts.sections.left_out import LeftOut
from facts.sections.machines import Machine
from knowledge.estate.assessment.ordering.signed_order import parse_signed_item
from knowledge.search.changes import changes_at_site, design_with_changes
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.search.proposals.variants import recommended
from tests.support.inputs.edited_workbook import EditedWorkbook
from tests.support.outputs.stored_keys import value_keys
from tests.support.released_files import with_version

RELEASED = Path(__file__).parent
AS_OF = "2026-12-28"
POOL = {"shared_storage.s2d": "yes"}
MEASURED = Machine(
    *("ORD01", 8, 64, 900, 410.5),
    purpose="Orders, invoices",
    group="Sales",
    hypervisor="other",
    load_percent=37.5,
    load_kind="percentile",
    iops=1200,
    iops_kind="peak",
)
FAX = Machine("FAX01", 1, 2, 40, purpose="Fax gateway")
GOLD = {
    "survive.site": "yes",
    "tolerated.outage": 900,
    "disaster.loss": 900,
    "disaster.outage": 14400,
}
DESIGN = Design(
    {
        "project": "Aoba Foods",
        "as_of": AS_OF,
        "sizing.processors": "measured",
        "sizing.disks": "used",
    },
    sites=(
        Entity(
            "Main",
            {"host_release": "unknown", "growth_percent": 20},
            adopted={"host_release": "2025", **POOL},
        ),
        Entity("工場", {"host_release": "2025"}, adopted=POOL),
    ),
    links=(Link(("Main", "工場"), {"replica_mbps": 500}),),
    workloads=(
        Entity(
            "Orders", {"site": "Main", "product": "sql-server", "tier": "Gold", **GOLD}, (MEASURED,)
        ),
        Entity(
            "Line",
            {"site": "工場", "product": "file-server", "survive.isolation": "yes"},
            (Machine("LINE01", 2, 8, 200),),
        ),
    ),
    tiers=(Entity("Gold", GOLD),),
    prices={"switch/10g": Decimal("1250.50")},
    left_out=(LeftOut(FAX, "retired", "Main", "Fax", "file-server", "Gold", "3月に廃止"),),
)


def stored(name):
    return (RELEASED / name).read_text(encoding="utf-8")


@cache
def advice():
    return recommended(parse(stored("signed.yaml")).design, AS_OF)


def test_the_design_opens_whole_and_is_written_unchanged():
    loaded = parse(stored("signed.yaml"))
    assert not loaded.problems
    assert replace(loaded.design, signed=()) == DESIGN
    assert write(loaded.design) == with_version(stored("signed.yaml"))


def test_every_line_of_the_signed_order_list_is_understood():
    (signature,) = parse(stored("signed.yaml")).design.signed
    assert (signature.name, signature.signer, signature.date) == ("1.0", "Sato", AS_OF)
    assert [key for key, count in signature.ordered if not parse_signed_item(key, count)] == [
        "format"
    ]


@pytest.mark.slow
def test_the_untouched_design_has_the_answers_and_the_order_that_were_signed():
    since = changes_since_signing(advice(), AS_OF)
    assert not since.answers
    assert not since.calendar
    assert since.reordered == ()
    assert [key for key, _, now in since.reassessed if not now] == []


@pytest.mark.slow
def test_an_answer_that_changed_since_the_signature_is_named():
    design = design_with_changes(
        parse(stored("signed.yaml")).design, changes_at_site("Main", {"growth_percent": 25})
    )
    (change,) = changes_since_signing(recommended(design, AS_OF), AS_OF).answers.answers
    assert (change.name, change.was.value, change.now.value) == ("Main", 20, 25)


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_questionnaire_gives_every_answer_and_machine(language):
    content = (RELEASED / f"hearing.{language}.xlsx").read_bytes()
    result = read_questionnaire("hearing.xlsx", content, "en")
    assert not result.problems
    # A questionnaire has no prices, and holds what was adopted as answers.
    sites = tuple(Entity(site.name, {**site.answers, **site.adopted}) for site in DESIGN.sites)
    assert result.design == replace(DESIGN, sites=sites, prices={})


@pytest.mark.parametrize(("language", "sheet"), [("en", "Hosts"), ("ja", "ホスト")])
def test_the_parameter_sheet_gives_what_is_filled_in(language, sheet):
    content = (RELEASED / f"parameters.{language}.xlsx").read_bytes()
    assert value_keys(content) <= value_keys(parameter_sheet_xlsx(advice(), language))
    book = EditedWorkbook(content)
    row = [cells[0] for cells in book.sheets[sheet]].index("工場") + 1
    book.put(sheet, f"C{row}", "alpha")
    result = read_parameter_sheet("parameters.xlsx", book.save(), "en", advice())
    assert result.value(("工場", "host-name", "1")) == "alpha"
    assert result.problems == ()


def test_every_released_question_takes_its_released_words_and_bounds():
    for key, (kind, *values) in json.loads(stored("questions.json")).items():
        entity, question_id = key.split("/")
        question = by_id(entity)[question_id]
        assert question.kind == kind, key
        for text in map(str, values):
            assert format_answer_for_file(question, parse_answer_text(question, text)) == text, key
