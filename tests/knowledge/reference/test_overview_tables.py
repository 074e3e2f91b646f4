"""The opening tables of the knowledge base, against ``methods`` and the wiki page."""

import pytest

from facts.design import Design, Entity
from facts.question_bank import NOT_APPLICABLE
from facts.releases import HOST_RELEASES
from knowledge.decisions import DECISIONS
from knowledge.estate.blueprint.model import Event
from knowledge.reference import overviews
from knowledge.reference.search import product_names
from knowledge.search.methods.table import MethodTable
from knowledge.search.proposals.variants import recommended
from knowledge.tables.method_support import DISKS


def methods(product, release, house_rule="discourage"):
    site = {
        "host_release": release,
        "host_edition": "datacenter",
        "wishes.platform": "host-cluster",
    }
    workload = {"site": "Main", "product": product, "guest_system": release}
    if (version := overviews.product_release(product, release)) != NOT_APPLICABLE:
        workload["product_release"] = version
    answers = {"house_rules.combined_clustering": house_rule}
    design = Design(answers, (Entity("Main", site),), (), (Entity("App", workload),))
    return MethodTable(recommended(design, "2026-12-22"), "App", "DR")


def check_product(product, release):
    table = methods(product, release)
    for column in overviews.METHOD_COLUMNS.values():
        row = table.method_row(Event.SITE if column.is_for_site_loss else Event.HOST, column.method)
        shown = overviews.vendor_support_for_method(product, column, release)
        assert shown == row.vendor_support, (product, column)


@pytest.mark.slow
def test_a_product_has_the_support_that_methods_gives():
    check_product("exchange", "2025")


@pytest.mark.release
@pytest.mark.parametrize("release", HOST_RELEASES)
def test_every_product_has_the_support_that_methods_gives(release):
    for product in product_names():
        check_product(product, release)


def usable(release):
    cells = (
        overviews.guest_storage_verdict_cell(kind, release)
        for kind in DECISIONS["guest_storage"].options
    )
    return {
        cell.option for cell in cells if cell.verdict in ("discouraged", "suitable", "recommended")
    }


@pytest.mark.release
@pytest.mark.parametrize("release", HOST_RELEASES)
def test_the_shared_storage_is_that_which_methods_names(release):
    support = methods("sql-server", release).method_row(Event.HOST, "guest-cluster").vendor_support
    named = {key for key in support.conditions if key.startswith(DISKS)}
    if DISKS + "vhd-set" in named:  # the row leaves out what a VHD Set supersedes
        assert overviews.guest_storage_verdict_cell("shared-vhdx", release).verdict == "discouraged"
        named.add(DISKS + "shared-vhdx")
    assert {DISKS + kind for kind in usable(release)} == named


def test_the_shared_storage_grows_with_the_release():
    assert usable("2008R2") == {"iscsi"}
    assert usable("2012") == {"iscsi", "virtual-fibre-channel", "smb3"}
    assert "alua" in overviews.guest_storage_verdict_cell("virtual-fibre-channel", "2025").record


@pytest.mark.parametrize("release", HOST_RELEASES)
def test_the_networks_are_those_of_the_wiki_page(release):
    team = ("vendor-team", "lbfo-team", "set")
    expected = {
        "guest-service": (team, "own-switch", "absent"),
        "management": (team, "no-switch", "3"),
        "csv": (("separate-segments",), "no-switch", "1"),
        "live-migration": (("separate-segments",), "no-switch", "1"),
        "iscsi-host": (("mpio",), "no-switch", "0"),
        "iscsi-guest": (("mpio",), "own-switch", "absent"),
    }
    for network, (redundancies, *others) in expected.items():
        redundancy, *shown = (
            overviews.chosen_network_setting_cell(network, setting, release).option
            for setting in overviews.NETWORK_SETTINGS
        )
        assert redundancy in redundancies, network
        assert shown == others, network


@pytest.mark.slow
@pytest.mark.parametrize("house_rule", ["discourage", "allow"])
def test_combining_is_discouraged_only_by_the_house_rule(house_rule):
    table = methods("sql-server", "2025", house_rule)
    verdicts = [
        overviews.combined_clustering_verdict_cell(house_rule, release).verdict
        for release in HOST_RELEASES
    ]
    verdicts.append(table.method_row(Event.HOST, "guest-cluster").verdict)
    expected = {"discouraged"} if house_rule == "discourage" else {"suitable", "recommended"}
    assert set(verdicts) <= expected
