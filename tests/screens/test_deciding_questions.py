"""The steps ask what decides the design: roles, shared load, the line and the recovery site."""

import pytest

from facts import tiers
from facts.design_file import parse, write
from facts.question_bank import by_id
from hyperv_ha_advisor import assess
from knowledge.tables.typical_sizes import TYPICAL
from knowledge.text.catalogue import LANGUAGES
from screens.session.design_edits import (
    Place,
    blank_design,
    with_one_answer,
    with_site_or_workload_renamed,
)
from screens.session.open_design import EXAMPLES
from screens.session.role_edits import (
    servers_may_share_load,
    with_load_sharing_answered,
    with_new_workload_for_product,
    with_workload_product_changed,
)
from screens.session.tier_edits import with_default_tiers_if_none
from tests.support.designs.preset_designs import has_only_preset_sizes
from tests.support.designs.sized_designs import AS_OF
from tests.support.screens.screen_driver import answer, asking, design_of, example, key, opened

WEB = "Web server"


def with_roles(*products, language="en"):
    design = blank_design(language)
    for product in products:
        design = with_new_workload_for_product(design, product, language)
    return design


def stating(design, name, **answers):
    for question, value in answers.items():
        design = with_one_answer(
            design, Place("workload", (name,)), by_id("workload")[question], value
        )
    return design


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_product_brings_a_name_and_a_size(language):
    products = by_id("workload")["product"].words
    design = with_roles(*products, language=language)
    assert all(map(has_only_preset_sizes, design.workloads))
    assert not any(workload.name[-1].isdigit() for workload in design.workloads)
    assert len(parse(write(design)).design.workloads) == len(products)


def test_a_product_without_a_button_is_one_pick_away():
    at = opened("en", None, "machines", answers=False)
    answer(at, "add-product-en", "oracle-database")
    assert [workload.name for workload in design_of(at).workloads] == ["Oracle Database"]
    assert asking(at, "add-product-en").value is None


def test_name_and_size_follow_the_role_in_either_language():
    design = with_roles("exchange", "other", "other", language="ja")
    design, name = with_workload_product_changed(design, "業務サーバー 2", "exchange", "en")
    assert name == "Exchange Server 2"
    assert design.workload(name).answers == design.workload("Exchange Server").answers


def test_a_file_keeps_whether_a_name_came_with_the_role_or_was_typed():
    design = with_roles("other", "other")
    design = with_site_or_workload_renamed(
        design, Place("workload", ("Application server 2",)), "Application server 7"
    )
    design = parse(write(design)).design
    assert with_workload_product_changed(design, "Application server 7", "exchange", "en")[
        1
    ].endswith("server 7")
    design, name = with_workload_product_changed(design, "Application server", "exchange", "en")
    assert (
        with_workload_product_changed(parse(write(design)).design, name, "sql-server", "en")[1]
        == "SQL Server"
    )


def test_what_the_user_typed_outlives_a_change_of_role():
    design = stating(with_roles("other"), "Application server", memory=48)
    design = with_site_or_workload_renamed(
        design, Place("workload", ("Application server",)), "MAIL"
    )
    design, name = with_workload_product_changed(design, "MAIL", "exchange", "en")
    answers = design.workload("MAIL").answers
    assert (name, answers["memory"], answers["disk_gb"]) == ("MAIL", 48, TYPICAL["exchange"][2])


@pytest.mark.parametrize(
    ("product", "count", "asked"),
    [("web-server", 2, True), ("web-server", 1, False), ("sql-server", 2, False)],
)
def test_only_servers_that_could_share_the_load_are_asked(product, count, asked):
    design = with_roles(product)
    design = stating(design, design.workloads[0].name, instances=count)
    assert servers_may_share_load(design.workloads[0]) is asked


def test_servers_that_do_not_share_the_load_lose_their_load_balancer():
    design = stating(with_roles("web-server"), WEB, **{"wishes.guest_layer": "load-balancer"})
    assert (
        "wishes.guest_layer"
        in with_load_sharing_answered(design, WEB, shared=True).workload(WEB).answers
    )
    answers = with_load_sharing_answered(design, WEB, shared=False).workload(WEB).answers
    assert (answers["deployment"], answers.get("wishes.guest_layer")) == ("standalone", None)


def test_a_restart_meets_the_strictest_preset_tier():
    design = with_default_tiers_if_none(with_roles("other", "sql-server"), "en")
    design = stating(design, "Application server", depends_on="SQL Server")
    design = tiers.assign_workloads_to_tier(
        design, {"Application server", "SQL Server"}, design.tiers[0]
    )
    result = assess(design, AS_OF)
    assert result.status == "met"
    assert result.assessment.blueprint.workloads["SQL Server"].deployment == "standalone"


@pytest.mark.release
def test_a_recovery_site_that_must_survive_a_host_failure_gets_a_cluster():
    def recovery_hosts():
        (cluster,) = assess(design_of(at), AS_OF).assessment.blueprint.clusters_at("Branch")
        return cluster.hosts, cluster.clustered

    design = example("sized-small-firm-2025")
    at = opened("en", design, "locations", answers=False)
    box = "site\nBranch\nmain\nwishes.platform\nspare_hosts\nticked"
    assert recovery_hosts() == (1, False)
    at.checkbox(key=box).check().run()
    assert recovery_hosts() == (2, True)
    at.checkbox(key=box).uncheck().run()
    assert design_of(at) == design


@pytest.mark.slow
@pytest.mark.parametrize("query", ["load balanc", "負荷分散"])
def test_the_search_finds_load_balancing_whichever_workload_is_chosen(query):
    at = opened("en", with_roles("ad-domain-controller", "web-server"), "machines")
    answer(at, "question-search", query)
    answer(at, key("en", "deployment", "workload", WEB), "farm")
    assert design_of(at).workload(WEB).answers["deployment"] == "farm"


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_the_examples_on_the_start_page_have_sizes_and_no_empty_tier(path):
    design = example(path.stem)
    assert all(tiers.workloads_in_tier(design, tier) for tier in design.tiers)
    assert not tiers.workloads_in_tier(design, None)
    assert all(workload.machines or "memory" in workload.answers for workload in design.workloads)


def test_every_product_has_a_typical_size():
    """Without one, "Add another product" would not offer it."""
    assert set(by_id("workload")["product"].words) - set(TYPICAL) == set()
