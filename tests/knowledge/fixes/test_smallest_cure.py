"""The cure is the smallest change that works, and every output gives the same one."""

import random

import pytest

from documents.report import report
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.for_check.cures import cure_for_row, cures_for_row
from knowledge.fixes.for_method import advice_after_fix, fix_of_house_rule
from knowledge.search.changes import design_with_changes
from knowledge.search.proposals.variants import adopted, recommended
from knowledge.text.plan.fixes import cure_or_hint_text
from knowledge.text.plan.unblocking import method_fix_or_alternative_text
from tests.support.designs.method_designs import AS_OF, SAN, estate
from tests.support.each import each
from tests.support.jobs.cures import misses
from tests.support.knowledge.method_tables import HOST, SITE, table

FILES = "product: file-server, tolerated: {loss: 0, outage: 2 min}"
NO_CHANGE = "found no change"


def missed_rto(advice):
    return next(row for row in misses(advice) if row.measure == "rto")


def applied(advice, cure, alike=()):
    design = advice.design
    if cure.method:
        design = cure.method.design("Recovery", alike)
    elif cure.one_cluster:
        design = cure.one_cluster.design
    return recommended(design_with_changes(adopted(design), cure.changes), AS_OF, advice)


def questions(cure):
    return [point.question for point, _ in cure.changes]


@pytest.mark.slow
@each("other", ["host_release: 2025", SAN])
def test_a_copied_file_server_gets_a_guest_cluster_and_keeps_its_replica(other):
    workload = f"{FILES}, disaster: {{loss: 15 min, outage: 4 h}}"
    line = "links: [{between: [Main, DR], replica_mbps: 100}]"
    advice = estate(workload, f"{SAN}, standing: yes", other, line)
    cure = cure_for_row(advice, missed_rto(advice))
    after = applied(advice, cure)
    built = blueprint_of(after).workloads["W"]
    assert (built.guest_layer, built.copy.kind) == ("guest-cluster", "hyper-v-replica")
    assert (questions(cure), misses(after)) == ([], [])
    text, methods = cure_or_hint_text(advice, missed_rto(advice), "en"), table(advice)
    assert ("Configure the hosts at DR as a cluster" in text) is (other != SAN)
    row = methods.method_row(HOST, "host-cluster")
    way_out = method_fix_or_alternative_text(methods, row, "en")
    assert "guest cluster" in way_out
    assert ("Configure the hosts at DR as a cluster" in way_out) is (other != SAN)
    assert way_out.partition(". ")[0] in report(advice, "en")


@pytest.mark.slow
@each("count", [2, 21])
def test_a_method_cures_all_workloads_that_are_alike(count):
    names = [f"W{number:02}" for number in range(count)]
    advice = estate(
        "product: other, cluster_aware: generic, deployment: standalone, "
        "tolerated: {outage: 2 min}",
        names=names,
    )
    cure = cure_for_row(advice, missed_rto(advice))
    assert "vendor" in cure_or_hint_text(advice, missed_rto(advice), "en")
    assert misses(applied(advice, cure, names[1:])) == []
    alone = recommended(
        design_with_changes(advice.design, cure.method.changed_answers_unless_restructuring()),
        AS_OF,
        advice,
    )
    assert {row.workload for row in misses(alone)} == set(names[1:])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "limit", "shortened"),
    [("2025", 200, True), ("2016", 130, True), ("2025", 129, False), ("2012R2", 200, False)],
)
def test_a_short_resiliency_period_cures_where_it_leaves_time_to_restart(release, limit, shortened):
    advice = estate(
        f"product: other, tolerated: {{outage: {limit} s}}", SAN.replace("2025", release)
    )
    cure = cure_for_row(advice, missed_rto(advice))
    assert ("resiliency_period" in questions(cure)) is (release != "2012R2")
    assert cure.is_concession is not shortened
    assert not [row for row in misses(applied(advice, cure)) if row.workload]


@pytest.mark.slow
def test_the_document_gives_the_resiliency_period_as_decision_and_as_remedy_of_the_risk():
    text = report(estate("product: other, tolerated: {outage: 200 s}"), "en")
    assert "from 240 to 10 seconds" in text
    assert NO_CHANGE not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "limit", "joins"),
    [("", 10, True), ("", 3, True), ("round_trip: more", 10, False)],
)
def test_a_stretched_cluster_is_an_option_unless_the_line_is_known_to_be_long(line, limit, joins):
    workload = f"product: other, disaster: {{loss: 0, outage: {limit} min}}"
    advice = estate(workload, other=SAN, more=f"links: [{{between: [Main, DR], {line}}}]")
    assert not cure_for_row(advice, missed_rto(advice)).one_cluster
    cure = cures_for_row(advice, missed_rto(advice))[-1]
    assert bool(cure.one_cluster) is joins
    if joins:
        assert [value for _, value in cure.presumes] == ["up-to-5"]
        assert not cure.is_concession
        assert misses(applied(advice, cure)) == []


@pytest.mark.parametrize(
    ("rule", "site", "clustered"),
    [
        ("allow", SAN, True),
        ("allow", "host_release: 2025", True),
        ("allow", f"{SAN}, wishes: {{platform: standalone}}", False),
        ("discourage", SAN, False),
    ],
)
def test_allowing_both_clusters_builds_both(rule, site, clustered):
    workload = "product: sql-server, deployment: fci, guest_storage: {iscsi: yes}"
    built = blueprint_of(
        estate(workload, site, more=f"house_rules: {{combined_clustering: {rule}}}")
    )
    assert built.workloads["W"].guest_layer == "guest-cluster"
    assert built.clusters_at("Main")[0].clustered is clustered


@pytest.mark.parametrize(("limit", "layer"), [("2 min", "guest-cluster"), ("1 h", "nothing")])
def test_the_button_that_allows_both_takes_a_guest_cluster_that_is_needed(limit, layer):
    methods = table(estate(FILES.replace("2 min", limit), f"{SAN}, standing: yes"))
    after = advice_after_fix(methods, fix_of_house_rule(methods.method_row(HOST, "guest-cluster")))
    assert after.design.answers["house_rules.combined_clustering"] == "allow"
    assert blueprint_of(after).workloads["W"].guest_layer == layer


def random_estate(seed):
    draw = random.Random(seed)
    products = ("other", "file-server", "sql-server", "web-server", "print-server", "exchange")
    workload = f"product: {draw.choice(products)}, instances: {draw.choice((1, 1, 3))}"
    workload += f", tolerated: {{outage: {draw.choice((1, 2, 4, 30))} min}}"
    if draw.random() < 0.7:
        loss, outage = draw.choice(("0", "6 min", "1 h")), draw.choice(("10 min", "1 h", "4 h"))
        workload += f", disaster: {{loss: {loss}, outage: {outage}}}"
        workload += draw.choice(("", "", ", wishes: {second_copy: backup-restore}"))
    main = draw.choice((SAN, SAN.replace("iscsi", "s2d"), "host_release: 2019, host_count: 2"))
    main += draw.choice(("", ", standing: yes"))
    other = draw.choice(("", SAN, "host_release: 2025", "host_release: 2025, host_count: 1"))
    line = "links: [{between: [Main, DR], replica_mbps: 500}]" if other else ""
    return estate(workload, main, other, line, ["W", *"XYZ"[: draw.choice((0, 0, 1, 3))]])


def check_cures(seed):
    """Check the cure of each miss that a row would meet, and return their number."""
    advice, checked = random_estate(seed), 0
    methods = table(advice)
    for miss in misses(advice):
        if miss.workload != "W" or miss.event not in (HOST, SITE):
            continue
        rows = [
            row
            for row in methods.ranked_methods(miss.event)
            if row.is_viable and row.can_replace_chosen
            # No fix presumes that an unknown application can run in a cluster.
            if (methods.workload.product, row.id) != ("other", "guest-cluster")
        ]
        if not rows:
            continue
        cure = cure_for_row(advice, miss)
        assert cure, (seed, miss.key)
        assert not cure.is_concession, (seed, miss.key)
        assert cure.effort <= min(row.change_effort for row in rows), (seed, miss.key)
        assert miss.key not in {row.key for row in misses(applied(advice, cure))}, seed
        checked += 1
    return checked


@pytest.mark.slow
def test_the_cure_is_a_row_that_would_do_or_a_smaller_change():
    assert sum(map(check_cures, range(8))) >= 4


@pytest.mark.release
def test_the_cure_is_such_a_row_or_smaller_in_many_designs():
    assert sum(map(check_cures, range(8, 100))) >= 40
