"""The vendor's statement on each method: true to its sources and to the rules. Model-labelled."""

import json
from functools import cache

import pytest

from facts.design_file import parse
from facts.question_bank import NOT_APPLICABLE, by_id
from knowledge.estate.blueprint.model import Event
from knowledge.guidance import guidance
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.rule_base import all_rules
from knowledge.rules import Tag
from knowledge.search.methods.table import METHODS
from knowledge.tables.method_support import DISKS, vendor_support
from knowledge.text.catalogue import LANGUAGES
from knowledge.text.search.support import (
    support_condition_sentences,
    support_level_and_conditions_text,
)

QUESTIONS = by_id("workload")
ROWS = [(method, event is Event.SITE) for event, methods in METHODS.items() for method in methods]
GUEST_LAYERS = ("application", "guest-cluster", "guest-nlb", "load-balancer")
PLATFORMS = [("2008R2", "2003"), ("2012", "2008R2"), ("2012", "2012"), ("2025", "2025")]
EVERY_PLATFORM = [
    (host, guest)
    for host in ("2008R2", "2012", "2012R2", "2016", "2019", "2022", "2025")
    for guest in ("2003", "2008R2", "2012", "2016", "2019", "2025", "linux")
]


def facts(product, host="2025", **others):
    known = {"deployment": "standalone", "product_release": host, "host_edition": "datacenter"}
    return {"product": product, "host_release": host, "guest_system": host, **known, **others}


def every_workload(host, guest):
    for product in QUESTIONS["product"].words:
        deployments = QUESTIONS["deployment"].choices_for["product"].get(product, [NOT_APPLICABLE])
        releases = (
            QUESTIONS["product_release"].choices_for["product"].get(product, [NOT_APPLICABLE])
        )
        for deployment in deployments:
            for release in releases:
                yield facts(
                    product,
                    host,
                    guest_system=guest,
                    deployment=deployment,
                    product_release=release,
                )


@cache
def statements(host, guest):
    return [
        (workload, method, remote, vendor_support(workload, method, remote=remote))
        for workload in every_workload(host, guest)
        for method, remote in ROWS
    ]


@pytest.mark.parametrize(
    ("product", "method", "remote", "level"),
    [
        ("sql-server", "hyper-v-replica", True, "conditional"),
        ("sql-server", "guest-cluster", False, "conditional"),
        ("sql-server", "host-cluster", False, "supported"),
        ("exchange", "hyper-v-replica", True, "not-supported"),
        ("exchange", "application", False, "supported"),
        ("exchange", "load-balancer", False, "conditional"),
        ("ad-domain-controller", "hyper-v-replica", True, "supported"),
        ("ad-domain-controller", "guest-cluster", False, "not-supported"),
        ("sharepoint", "hyper-v-replica", True, "not-supported"),
        ("sharepoint", "array-replication", True, "not-supported"),
        ("sharepoint", "azure-site-recovery", True, "supported"),
        ("sharepoint", "application", True, "supported"),
        ("skype-for-business", "hyper-v-replica", True, "not-supported"),
        ("remote-desktop-session-host", "guest-cluster", False, "not-documented"),
        ("oracle-database", "guest-cluster", False, "not-documented"),
        ("other", "hyper-v-replica", True, "conditional"),
    ],
)
def test_the_level_is_that_of_the_vendors_page(product, method, remote, level):
    assert vendor_support(facts(product), method, remote=remote).level == level


@pytest.mark.parametrize("deployment", ["standalone", "ag", "fci", "log-shipping"])
def test_replica_for_sql_server_is_answered_for_the_product(deployment):
    support = vendor_support(
        facts("sql-server", deployment=deployment), "hyper-v-replica", remote=True
    )
    alone, groups = support_condition_sentences(support, "en")
    assert "write order" in alone
    assert "Not with availability groups" in groups


@pytest.mark.parametrize(
    ("product", "host", "kinds"),
    [
        ("sql-server", "2008R2", ["iscsi"]),
        ("sql-server", "2012", ["iscsi", "virtual-fibre-channel", "smb3"]),
        ("file-server", "2012", ["iscsi", "virtual-fibre-channel"]),
        ("file-server", "2012R2", ["iscsi", "virtual-fibre-channel", "shared-vhdx"]),
        ("file-server", "2016", ["iscsi", "virtual-fibre-channel", "vhd-set", "s2d"]),
    ],
)
def test_a_guest_cluster_names_the_disks_of_its_release(product, host, kinds):
    conditions = vendor_support(facts(product, host), "guest-cluster", remote=False).conditions
    assert [key.removeprefix(DISKS) for key in conditions if key.startswith(DISKS)] == kinds


def test_replica_of_a_domain_controller_depends_on_its_guest():
    levels = [
        vendor_support(
            facts("ad-domain-controller", guest_system=guest), "hyper-v-replica", remote=True
        ).level
        for guest in ("2008R2", "2012", "unknown")
    ]
    assert levels == ["not-supported", "supported", "conditional"]


@pytest.mark.slow
@pytest.mark.parametrize(("host", "guest"), PLATFORMS)
def test_every_statement_is_short_and_as_sure_as_its_record(host, guest):
    for support in {support for *_, support in statements(host, guest)}:
        assert all(
            len(support_level_and_conditions_text(support, language)) <= 200
            for language in LANGUAGES
        ), support
        if support.level in ("supported", "not-supported"):
            assert guidance()[support.record].certainty in ("stated", "implied"), support


def judged(host, guest):
    """The advice on every workload, with a second site, Azure and an off-site backup at hand."""
    site = {"host_release": host, "host_count": 4, "shared_storage": {"fc-san": "yes"}}
    site["offsite"] = {"azure": "yes", "backup": "yes"}
    copied = {"site": "A", "survive": {"site": "yes"}, "second_copy": {"site": "B"}}
    workloads = [
        {"name": name_of(workload), **copied}
        | {
            key: workload[key]
            for key in ("product", "deployment", "product_release", "guest_system")
            if workload[key] != NOT_APPLICABLE
        }
        for workload in every_workload(host, guest)
    ]
    sites = [{"name": name, **site} for name in "AB"]
    text = json.dumps({"schema": 1, "sites": sites, "workloads": workloads})
    loaded = parse(text)
    assert loaded.design, loaded.problems
    return advise(loaded.design, "2026-12-25")


def name_of(workload):
    return "-".join(workload[key] for key in ("product", "deployment", "product_release"))


def contradictions(host, guest):
    advice = judged(host, guest)
    of_products = {rule.name for rule in all_rules() if rule.tag is Tag.PRODUCT}
    for workload, method, remote, support in statements(host, guest):
        if not remote and method not in GUEST_LAYERS:
            continue
        decision = advice.decision("second_copy" if remote else "guest_layer", name_of(workload))
        option = decision.option(method)
        banned = any(
            reason.rule in of_products and reason.slots["level"] == "not-supported"
            for reason in map(advice.reasons.get, option.objections)
        )
        refused = option.high in ("not-supported", "not-applicable")
        if (support.level == "not-supported" and not refused) or (
            banned and support.level in ("supported", "not-documented")
        ):
            yield name_of(workload), method, remote, support.level.value, option.high.value


@pytest.mark.release
@pytest.mark.parametrize(("host", "guest"), PLATFORMS[1::2])
def test_no_statement_contradicts_the_rules(host, guest):
    assert list(contradictions(host, guest)) == []


@pytest.mark.release
@pytest.mark.parametrize(("host", "guest"), EVERY_PLATFORM)
def test_no_statement_contradicts_the_rules_on_any_release(host, guest):
    assert list(contradictions(host, guest)) == []


@pytest.mark.parametrize(
    ("product", "method", "remote", "record"),
    [
        ("dns-server", "azure-site-recovery", True, "site-recovery-lists-the-product"),
        ("exchange", "azure-site-recovery", True, "exchange-listed-for-replica"),
        ("oracle-database", "host-cluster", False, "oracle-certifies-hyper-v"),
    ],
)
def test_a_vendor_that_names_the_product_is_cited(product, method, remote, record):
    support = vendor_support(facts(product), method, remote=remote)
    assert support.level in ("supported", "conditional")
    assert support.record == record
