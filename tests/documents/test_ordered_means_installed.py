"""What is ordered is cabled, built and tested, and each interval behind an RPO is set."""

import random
from dataclasses import replace

import pytest

from documents.handover.acceptance_tests import acceptance_test_workbook
from documents.handover.build.sequence import all_steps_in_working_order
from documents.handover.build.values import values_of_all_clusters
from documents.handover.order.workbook import order_workbook
from documents.handover.parameters.sheet import parameter_sheet_xlsx
from documents.writing.context import Context
from documents.writing.markdown import escape
from facts.kinds.copy_kinds import copy_kinds_by_id
from knowledge.estate.assessment.ordering.hardware import hardware_items_for_site
from knowledge.estate.assessment.ordering.installation import INSTALLATIONS
from knowledge.estate.assessment.ordering.prices import items_to_buy
from knowledge.estate.blueprint.parts import Duty, Ownership, PartKind
from knowledge.text.catalogue import phrase
from knowledge.text.estate.cables import new_part_title
from knowledge.text.estate.order_lines import worded_order_items
from knowledge.text.explanation import duration_text
from tests.support.finished_designs import finished
from tests.support.long_proofs import thinned
from tests.support.outputs.workbook_cells import cells_of

SIZE = {"site": "Port", "tier": "Gold", "processors": 2, "memory": 8, "disk_gb": 200}
DIRECTORY = {"name": "Directory", "product": "ad-domain-controller"}
LEDGER = {"name": "Ledger", "product": "sql-server", "wishes": {"second_copy": "log-shipping"}}
PORTAL = {"name": "Portal", "product": "web-server", "tolerated": {"outage": "2 min"}}
TOOLS = {"name": "Tools", "product": "other", "instances": 6}
STOCK = {"name": "Stock", "product": "sql-server", "restore": {"loss": "30 min"}}


def estate(*workloads, storage="s2d", loss="", language="en"):
    tier = {"name": "Gold", "restore": {"loss": "1 d"}}
    main = {"name": "Port", "host_release": 2025, "host_count": 3}
    design = {"schema": 1, "tiers": [tier], "workloads": [SIZE | own for own in workloads]}
    design["sites"] = [main | {"shared_storage": {storage: "yes"}}]
    if loss:
        tier |= {"survive": {"site": "yes"}, "disaster": {"loss": loss, "outage": "4 h"}}
        design["sites"].append({"name": "Hill", "role": "dr", "host_release": 2025})
        design["links"] = [{"between": ["Port", "Hill"]}]
    return Context(finished(design, "2027-01-01", propose=True), language)


def seeded_estate(seed):
    source = random.Random(seed)
    return estate(
        DIRECTORY,
        *source.sample([LEDGER, PORTAL, TOOLS, STOCK], 3),
        storage=("s2d", "iscsi", "fc-san", "smb3", "shared-sas")[seed % 5],
        loss=source.choice(["", "15 min", "1 h"]),
        language=source.choice(["en", "ja"]),
    )


def steps(context):
    values = {own: own.all_script_values() for own in values_of_all_clusters(context)}
    return [f"{entry.title}\n{entry.text}" for entry in all_steps_in_working_order(values)]


def sheet_rows(context, name):
    sheets = cells_of(parameter_sheet_xlsx(context.advice, context.language))
    return sheets[context.text(f"installation.sheet.{name}")]


def intervals(context):
    """The subject and seconds of every schedule in the blueprint."""
    for site in context.blueprint.sites.values():
        yield context.text("installation.vm-backup"), site.backup.interval_s
        yield from ((name, logs.interval_s) for name, logs in site.backup.logs.items())
        if copy := site.backup.offsite:
            yield context.text("installation.backup-copy"), copy.interval_s
    for own in context.workloads:
        schedules = filter(None, (own.site_link, own.log_shipping, own.copy, own.extension))
        yield from ((own.name, schedule.interval_s) for schedule in schedules)


def test_every_kind_of_part_and_copy_has_a_step_and_a_test():
    assert set(INSTALLATIONS) == {*PartKind, *(kind.keeps for kind in copy_kinds_by_id().values())}
    for kind in INSTALLATIONS.keys() - {PartKind.WITNESS}:
        keys = [f"step.{duty}" for duty in Duty] if kind is PartKind.SMALL_SERVER else ["step"]
        assert INSTALLATIONS[kind].due
        assert all(
            phrase(f"installation.{kind}.{key}", "ja") for key in (*keys, "test", "expected")
        )


@pytest.mark.slow
@pytest.mark.parametrize("seed", thinned(range(5), 2))
def test_ordered_means_installed(seed):
    context = seeded_estate(seed)
    plan, devices, jobs = steps(context), *(sheet_rows(context, it) for it in ("devices", "jobs"))
    tests = str(cells_of(acceptance_test_workbook(context.advice, context.language)))
    for part in context.blueprint.infrastructure:
        if part.state is Ownership.NEW and part.kind is not PartKind.WITNESS:
            title = new_part_title(context.blueprint, part, context.language)
            assert title in tests
            assert any(step.startswith(escape(title)) for step in plan)
            if INSTALLATIONS[part.kind].ports:
                ports = {row[2] for row in devices if row[1].startswith(title)}
                is_cabled = part.place.site and part.kind is not PartKind.STORAGE_SWITCH
                assert ports - {"—"} if is_cabled else ports
    for subject, seconds in intervals(context):
        if seconds:
            value = duration_text(seconds, context.language)
            assert any(subject in step and f": {value}" in step for step in plan)
            assert any(subject in str(row) and value in row for row in jobs)


@pytest.mark.parametrize("seed", range(3))
def test_the_reseller_gets_the_specification_of_the_rationale(seed):
    context = seeded_estate(seed)
    blueprint, language = context.blueprint, context.language
    rows = next(iter(cells_of(order_workbook(context.advice, language)).values()))
    priced = replace(blueprint, terms=replace(blueprint.terms, prices={"server": 1}))
    for _, name, text in worded_order_items(
        priced, items_to_buy(context.assessment.order_items, {}), language
    ):
        assert any(row[1].startswith(name) and row[1].endswith(text) for row in rows)


@pytest.mark.parametrize("storage", ["s2d", "iscsi"])
def test_the_order_is_complete_enough_to_quote(storage):
    book = order_workbook(estate(DIRECTORY, TOOLS, storage=storage).advice, "en")
    text = str(cells_of(book)["Order list"])
    assert ("pass-through" in text) == ("power-loss" in text) == (storage == "s2d")
    assert ("redundant controllers" in text) == (storage == "iscsi")
    assert "Cables, racks, power" in str(cells_of(book))
    assert "2 mirrored SSDs of 480 GB, 2 × 1 Gbps ports" in text


@pytest.mark.parametrize("loss", ["15 min", ""])
def test_a_second_site_gets_its_site_link_content_dns_and_issuer(loss):
    context = estate(DIRECTORY, PORTAL, TOOLS, loss=loss)
    plan = steps(context)
    assert any("site link" in it and "Interval: 15 min" in it for it in plan) == bool(loss)
    for words in ("copy the content", "DNS switch"):
        assert any(words in step and "Portal" in step for step in plan) == bool(loss)
    assert ("certification authority" in str(sheet_rows(context, "jobs"))) == bool(loss)
    assert "immutable" in str(plan)


def test_a_small_server_takes_two_ports_unless_an_earlier_release_signed_without_them():
    context = estate(DIRECTORY, TOOLS, storage="iscsi")

    def ports(signed):
        blueprint = replace(context.blueprint, signed_switch_ports={"Port": signed})
        items = hardware_items_for_site(blueprint, "Port", context.assessment.capacities)
        return {"1g": 0} | {item.of: item.count for item in items if item.kind == "switch-port"}

    present = ports({})
    former = present | {"1g": present["1g"] - 2}
    assert ports(former) == former
    assert ports(former | {"10g": 1}) == present
