"""What the design adds but we cannot count, and costs for which a price is missing."""

import json
from dataclasses import replace
from decimal import Decimal

import jsonschema
import pytest

from documents.handover.order.reading import read_prices_from_workbook
from documents.handover.order.workbook import order_workbook
from facts.design_file import parse
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.briefing.choice_effects import effect_between, order_change_between
from knowledge.briefing.to_be_quoted import Quoted, items_to_be_quoted
from knowledge.estate.assessment.ordering.cost import compare_order_costs
from knowledge.estate.assessment.ordering.item import Item
from knowledge.text.briefing.assumption_list import assumption_list_entries
from knowledge.text.catalogue import LANGUAGES, wording_catalogue
from knowledge.text.plan.choice_effects import cost_text, order_change_text, purchase_sentences
from knowledge.text.search.costs import cost_ratio_text
from tests.support.outputs.rationale import chapter, order
from tests.support.outputs.workbook_cells import cells_of
from tests.support.paths import ROOT

NEW = {"name": "Main", "host_release": 2025}
EXISTING = {
    **NEW,
    "standing": "yes",
    "host_release": 2022,
    "host_count": 2,
    "host_cores": 16,
    "host_installed_memory": 256,
    "volume_gb": 4000,
    "shared_storage": {"iscsi": "yes"},
}
APP = {"name": "App", "site": "Main", "product": "other", "processors": 4, "memory": 16}
APP["disk_gb"] = 200
RESTORED = APP | {"restore": {"rto": "1 d", "rpo": "1 d"}}
LINUX = {"guest_system": "linux"}
BACKUP = {"backup-software", "backup-server"}
LICENCES = "application-licences"


def assessed(site, workload, **more):
    whole = {"schema": 1, "as_of": "2027-01-08", "sites": [site], "workloads": [workload]}
    return assess(parse(json.dumps(whole | more)).design)


def test_every_kind_has_a_name_and_a_specification():
    keys = {f"order.quoted.{kind}{part}" for kind in Quoted for part in ("", ".for")}
    assert keys <= wording_catalogue().keys()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "workload", "kinds"),
    [
        (NEW, RESTORED, {*BACKUP, "windows-cals", LICENCES}),
        (NEW, RESTORED | LINUX, {*BACKUP, LICENCES}),
        (NEW | {"existing": {"backup": "yes"}}, RESTORED | LINUX, {LICENCES}),
        (NEW | {"machine_backup": "none"}, APP | LINUX, {LICENCES}),
        (EXISTING, RESTORED, set()),
        (
            EXISTING,
            APP | {"backup": {"server": "yes"}, "planned": {"backup": {"server": "no"}}},
            {"backup-server"},
        ),
        (
            EXISTING,
            APP | {"guest_system": 2019, "planned": {"guest_system": 2022}},
            {"windows-cals"},
        ),
        (
            EXISTING,
            APP | {"product": "exchange", "planned": {"deployment": "dag"}},
            {LICENCES},
        ),
        (
            NEW | {"existing": {"backup": "yes"}},
            APP | {"product": "remote-desktop-session-host"},
            {"windows-cals", "rds-cals"},
        ),
    ],
)
def test_only_what_the_design_adds_is_to_be_quoted(site, workload, kinds):
    assert {item.kind for item in items_to_be_quoted(assessed(site, workload).advice)} == kinds


@pytest.mark.slow
@pytest.mark.parametrize("product", ["exchange", "sharepoint", "oracle-database", "other"])
@pytest.mark.parametrize(
    ("site", "is_new"),
    [(NEW, True), (EXISTING, False), (NEW | {"vsphere": {"leaving": "yes"}}, False)],
)
def test_an_application_is_either_quoted_or_said_to_be_licensed(site, is_new, product):
    result = assessed(site, APP | {"product": product, "instances": 2, "survive": {"site": "no"}})
    quoted = [item.machines for item in items_to_be_quoted(result.advice) if item.kind == LICENCES]
    assert quoted == ([2] if is_new else [])
    assumed = " ".join(assumption_list_entries(result.advice, "en"))
    assert ("The existing application licences" in assumed) != is_new
    assert "no licences" not in assumed


@pytest.mark.slow
def test_a_release_out_of_support_has_something_to_order():
    result = assessed(EXISTING | {"host_release": 2016}, APP, as_of="2027-02-01")
    (item,) = items_to_be_quoted(result.advice)
    assert (item.kind, item.site, item.release) == (Quoted.PAID_UPDATES, "Main", "2016")
    assert "othing to order" not in report(result, "en")


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_every_output_has_the_rows_and_no_total_counts_them(language):
    prices = dict.fromkeys(Kind, 100)
    result = assessed(NEW, RESTORED, prices=prices)
    total = 100 * sum(item.count for item in result.assessment.order_items)
    mark = {"en": "To be quoted", "ja": "要見積"}[language]

    data = result.to_dict(language)
    schema = json.loads((ROOT / "docs/schemas/assessment.schema.json").read_text(encoding="utf-8"))
    jsonschema.validate(data, schema)
    kinds = [(row["kind"], row["site"]) for row in data["to_be_quoted"]]
    assert kinds == [
        ("backup-software", "Main"),
        ("backup-server", None),
        ("windows-cals", None),
        (LICENCES, None),
    ]

    text = report(result, language)
    assert text.count(f"| {mark} | – | – |") == 4
    assert f"{total:,}" in text

    book = order_workbook(result.advice, language)
    rows = next(iter(cells_of(book).values()))
    assert [row[1] for row in rows if mark in row] == [
        row["description"] for row in data["to_be_quoted"]
    ]
    quote = read_prices_from_workbook("order.xlsx", book, language)
    assert (quote.errors, quote.notices) == ([], [])


@pytest.mark.slow
def test_summary_names_them_and_does_not_call_them_left_out():
    text = report(assessed(NEW, RESTORED), "en")
    assert "To be quoted: backup software, backup server, Windows" in chapter(text, "To buy")
    assert "ackup software is not included" not in text
    (row,) = (row for row in order(text) if row["Item"] == "Backup software")
    assert (row["Specification"], row["Quantity"]) == ("For one VM on Hyper-V", "To be quoted")


def drives(size_gb):
    return Item("Main", Kind.DRIVE, 8, "flash", model=f"{size_gb}gb", size_gb=size_gb)


@pytest.mark.parametrize(
    ("priced", "text"),
    [
        (
            ["server", "drive/flash/3840gb"],
            "not known, as there is no price for “Capacity drive, 1,920 GB”",
        ),
        (["server", "drive"], "about the same as now, a close call"),
    ],
)
def test_a_missing_price_is_named_in_place_of_a_ratio(priced, text):
    servers = Item("Main", Kind.SERVER, 2, cores=16, size_gb=256)
    prices = dict.fromkeys(priced, Decimal(100))
    cost = compare_order_costs([servers, drives(1920)], [servers, drives(3840)], prices)
    assert cost_ratio_text(cost, "now", "en") == text


@pytest.mark.slow
@pytest.mark.parametrize("has_prices", [True, False])
def test_smaller_drives_without_a_price_get_no_percentage(has_prices):
    site = NEW | {"shared_storage": {"s2d": "yes"}, "host_count": 2}
    large, small = (
        assessed(site | {"s2d": {"drives": 4, "drive_gb": gb}}, APP) for gb in (7680, 1920)
    )
    if has_prices:
        prices = {item.price_code: Decimal(100) for item in large.assessment.order_items}
        large, small = (
            assess(replace(each.advice.design, proposed={}, prices=prices))
            for each in (large, small)
        )
    effect = effect_between(large.advice, small.advice)
    texts = (
        cost_text(order_change_between(large.advice, small.advice), "en"),
        order_change_text(effect, "en"),
        " ".join(purchase_sentences(effect, "en")),
    )
    for text in texts:
        assert ("%" in text, "no price for “Capacity drive, 1,920 GB”" in text) == (
            not has_prices,
            has_prices,
        )
