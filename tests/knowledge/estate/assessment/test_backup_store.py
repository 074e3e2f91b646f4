"""A required restore gets a proposed backup, which is judged like a stated one and ordered.

The expected figures are worked out by hand; a GB is 1,073.74 MB.
"""

import random
from dataclasses import replace

import pytest

from facts.design import Design
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.build import blueprint_of
from knowledge.estate.planning.set_aside import ignored_answers_of_design
from knowledge.fixes.for_check.cures import cure_for_row
from knowledge.reasoning.advisor import advise
from knowledge.search.trials import advice_after
from tests.support.designs.backup_designs import (
    BACKUP,
    DAY,
    HOUR,
    NEEDS,
    advised,
    answered,
    entity,
    missed,
    rows,
)
from tests.support.each import each
from tests.support.random_systems import AS_OF, random_systems

OPEN = dict.fromkeys(BACKUP)
OWNED = {"existing.backup": "yes"}
SQL = {"product": "sql-server", "disk_gb": 300}
DC = {"product": "ad-domain-controller", "instances": 2, "disk_gb": 50}
UNKNOWN = dict.fromkeys(("rto", "rpo", "retention", "isolated-backup"), "unknown")


def backup(advice, site="A"):
    return blueprint_of(advice).sites[site].backup


def stores(advice):
    order = assessment_of(advice).order_items
    return {item.site: item for item in order if item.kind == "backup-store"}


def cure(advice, measure, name="APP"):
    changes = cure_for_row(advice, rows(advice, name)[measure]).changes
    assert missed(advice_after(advice, changes), name) == {}
    return {(point.label, point.question): value for point, value in changes}


def test_the_open_figures_follow_from_the_limits():
    """4,294,968 MB in 7 hours are 170.4 MB/s, or 213 with the margin. 4.295 * 4.1 / 1.6 = 11.01."""
    advice = advised(OPEN)
    proposed = backup(advice)
    assert (proposed.interval_s, proposed.kept_s, proposed.restore_mb_s) == (DAY, 30 * DAY, 220)
    assert proposed.proposed == set(BACKUP)
    assert missed(advice) == {}
    assert stores(advice)["A"].count == 12


@pytest.mark.parametrize("site", [OWNED, {"standing": "yes"}, {"existing.backup": "unknown"}])
def test_the_figures_of_a_store_that_is_not_new_are_asked_for(site):
    advice = advised(OPEN | site)
    assert missed(advice) == UNKNOWN
    assert stores(advice) == {}


def test_a_site_in_operation_may_buy_a_store():
    assert missed(advised(OPEN | {"standing": "yes", "existing.backup": "no"})) == {}


def test_no_verdict_is_firm_while_it_is_unknown_whether_log_backups_are_proposed():
    advice = advised({"existing.backup": "unknown"}, SQL | {"restore.loss": 900})
    assert [key.question for key in rows(advice)["rpo"].missing] == ["existing.backup"]
    assert missed(advice)["rpo"] == "unknown"


@pytest.mark.parametrize("method", ["none", "checkpoints", "server-backup"])
def test_a_method_without_a_store_gets_no_proposal(method):
    advice = advised(OPEN | {"machine_backup": method})
    assert (stores(advice), backup(advice).proposed) == ({}, set())


def test_a_requirement_without_a_limit_orders_nothing():
    advice = advised(OPEN, dict.fromkeys(NEEDS) | {"survive.corruption": "yes"})
    assert (stores(advice), missed(advice)) == ({}, {})
    assert backup(advice).is_isolation_presumed


@pytest.mark.parametrize(
    ("site", "app", "hours"),
    [
        ({}, {"restore.loss": 7 * DAY}, 24),
        ({}, {"restore.loss": 5400}, 1),
        ({}, {"restore.loss": 1800}, 1),
        ({}, {"restore.loss": HOUR, "stateful": "no"}, 24),
        ({"offsite.backup": "yes", "offsite.backup_hours": 6}, {}, 6),
    ],
)
def test_the_interval_is_the_shortest_that_is_needed_in_whole_hours(site, app, hours):
    assert backup(advised(OPEN | site, app)).interval_s == hours * HOUR


def test_a_new_store_replaces_the_figures_of_the_off_site_copy_and_leaves_its_capacity():
    offsite = {"offsite.backup": "yes", "offsite.restore_mb_s": 10, "offsite.lead_hours": 48}
    advice = advised(OPEN | offsite, {"survive.site": "yes"})
    assert missed(advice) == {}
    order = {item.kind: item.count for item in assessment_of(advice).order_items}
    assert (order["backup-store"], order["backup-capacity"]) == (12, 5)


@pytest.mark.parametrize("app", [{"disk_gb": None}, {"restore.outage": HOUR}])
def test_no_throughput_is_derived_without_sizes_or_time(app):
    advice = advised(OPEN, app)
    assert (backup(advice).restore_mb_s, missed(advice)) == (None, {"rto": "unknown"})
    assert stores(advice)["A"].at_least == ("disk_gb" in app)


def test_a_throughput_beyond_what_is_usual_is_at_risk():
    """One hour is left for 4,294,968 MB: 1,193 MB/s, or 1,492 with the margin."""
    advice = advised(OPEN, {"restore.outage": 2 * HOUR})
    assert (backup(advice).restore_mb_s, missed(advice)) == (1500, {"rto": "at-risk"})
    assert ("store-ports", 25) in stores(advice)["A"].details
    assert cure_for_row(advice, rows(advice)["rto"]) is None


def test_slow_ports_put_a_fast_restore_at_risk():
    advice = advised(OPEN | {"adapters_speed": "below-10"})
    assert missed(advice) == {"rto": "at-risk"}
    assert cure(advice, "rto") == {("A", "adapters_speed"): "from-10"}
    assert missed(advised(OPEN | {"adapters_speed": "below-10"}, {"disk_gb": 400})) == {}


def test_old_backups_are_kept_only_of_those_that_ask_and_their_providers():
    """APP and DB are 1.074 TB each: 4.35 and 12 fulls. DC and REST are 4.402 TB: 4.35. / 1.6."""
    app = {"restore.back_to": 365 * DAY, "depends_on": "DB", "disk_gb": 1000}
    advice = advised(OPEN, app, DB={"disk_gb": 1000}, DC=DC, REST={})
    assert backup(advice).kept_s == 35 * DAY
    assert backup(advice).kept_longer_s == dict.fromkeys(("APP", "DB"), 365 * DAY)
    assert missed(advice) == {}
    assert stores(advice)["A"].count == 34


def test_a_stated_retention_holds_for_all():
    """8.59 TB * (4.35 + 12 monthly and 2 yearly fulls) / 1.6 = 98.5."""
    assert stores(advised({"backup.kept_days": 400}, REST={}))["A"].count == 99


def test_what_needs_no_restore_takes_no_room_and_does_not_come_back():
    waived = {"survive.corruption": "no"}
    advice = advised(OPEN, REST=waived)
    assert stores(advice)["A"].count == 12
    assert not assessment_of(advice).restores.may_have_usable_backup("REST")
    assert stores(advised(OPEN, {"depends_on": "REST"}, REST=waived))["A"].count == 23


def test_a_provider_gets_a_store_at_its_own_site():
    advice = advised(OPEN, {"depends_on": "DB"}, far=OPEN, DB={"site": "B"})
    assert (set(stores(advice)), missed(advice)) == ({"A", "B"}, {})


@pytest.mark.parametrize(
    ("site", "app", "terabytes"),
    [({"daily_change_percent": 20}, {}, 26), ({}, {"second_copy.changed_gb": 800}, 26)],
)
def test_a_stated_daily_change_sizes_the_store(site, app, terabytes):
    """4.295 * (2.25 + 0.2 * 37) / 1.6 = 25.9."""
    advice = advised(OPEN | site, app)
    assert stores(advice)["A"].count == terabytes
    assert ignored_answers_of_design(advice.design) == ()


def test_the_store_takes_two_switch_ports():
    def ports(advice):
        order = assessment_of(advice).order_items
        return sum(item.count for item in order if item.kind == "switch-port")

    sized = {"memory": 16, "processors": 4}
    assert ports(advised({}, sized)) - ports(advised(OWNED, sized)) == 2


@pytest.mark.parametrize(
    ("limit", "minutes", "status"),
    [(4 * HOUR, 15, "met"), (600, 10, "met"), (300, 5, "met"), (60, 5, "not-met")],
)
def test_sql_server_gets_log_backups_instead_of_a_shorter_interval(limit, minutes, status):
    advice = advised(OPEN, SQL | {"restore.loss": limit})
    assert backup(advice).interval_s == DAY
    loss = rows(advice)["rpo"]
    assert (loss.achieved, loss.status) == ((minutes * 60,) * 2, status)


def test_replay_delays_a_database_and_its_dependants():
    """A tenth of 300 GB takes 645 s at 50 MB/s; 400 GB take 2,148 s at 200 MB/s."""
    app = {"depends_on": "DB", "disk_gb": 100}
    advice = advised({}, app, DB=SQL | {"backup.log_minutes": 15})
    assert rows(advice)["rto"].achieved[1] == 1611 + HOUR + 645 > 2148 + HOUR
    assert rows(advice)["rpo"].achieved == (DAY, DAY)


def test_a_stateless_dependant_loses_what_its_database_loses():
    app = {"stateful": "no", "restore.loss": 900, "depends_on": "DB"}
    advice = advised(OPEN, app, DB=SQL)
    assert backup(advice).logs["DB"].interval_s == 900
    assert missed(advice) == {}


@pytest.mark.parametrize(
    ("site", "product", "minutes"),
    [(OWNED, "sql-server", 15), ({}, "oracle-database", 15), ({}, "exchange", 30)],
)
def test_log_backups_are_the_cure_where_they_are_not_proposed(site, product, minutes):
    advice = advised(site, {"product": product, "disk_gb": 300, "restore.loss": 1800})
    assert missed(advice) == {"rpo": "not-met"}
    assert cure(advice, "rpo") == {("APP", "backup.log_minutes"): minutes}


def test_the_interval_of_the_site_is_the_cure_if_others_need_it_too():
    tight = {"restore.loss": 4 * HOUR}
    assert cure(advised(OWNED, SQL | tight, REST=tight), "rpo") == {("A", "backup.hours"): 4}


@pytest.mark.parametrize(
    ("app", "statuses"),
    [
        ({"product": "exchange", "backup.log_minutes": 15}, {"rpo": "at-risk"}),
        ({"product": "file-server", "backup.log_minutes": 15}, {"rpo": "not-met"}),
        (SQL | {"backup.log_minutes": 30}, {"rpo": "not-met"}),
        (SQL | {"backup.log_minutes": "unknown"}, {"rpo": "unknown", "rto": "unknown"}),
    ],
)
def test_a_stated_log_interval_counts_only_as_far_as_it_can(app, statuses):
    assert missed(advised({}, {"disk_gb": 300, "restore.loss": 900} | app)) == statuses


def test_a_backup_server_on_the_hosts_puts_the_restore_times_of_its_site_at_risk():
    server = {"backup.server": "yes", "disk_gb": 100}
    advice = advised(far={}, BK=server, FAR=NEEDS | {"site": "B"})
    assert (missed(advice), missed(advice, "FAR")) == ({"rto": "at-risk"}, {})
    assert cure(advice, "rto") == {("BK", "backup.server"): "no"}


def limited(seed):
    source = random.Random(seed)

    def limits(_):
        return {
            "disk_gb": source.choice((40, 200, 900)),
            "restore.loss": source.choice((HOUR, 5 * HOUR, DAY, 7 * DAY)),
            "restore.outage": source.choice((8 * HOUR, DAY, 3 * DAY)),
            "restore.back_to": source.choice((None, DAY, 30 * DAY, 100 * DAY)),
        }

    new = {"existing.backup": "no", "machine_backup": "in-guests", "growth_percent": 30}
    return answered(random_systems(seed), lambda _: new, limits)


@pytest.mark.slow
@each("seed", range(12))
def test_a_proposed_backup_meets_the_limits_from_which_it_was_derived(seed):
    assessment = assessment_of(advise(limited(seed), AS_OF))
    found = [row for row in assessment.rows if row.event == "corruption"]
    restores = assessment.restores
    assert found
    for row in found:
        if not any(
            restores.denials_of_restore(name, row.measure)
            for name in restores.needed_restores_by_workload[row.workload]
        ):
            assert row.status == "met", row


@pytest.mark.slow
@each("seed", range(6))
def test_more_data_or_longer_retention_never_makes_a_store_smaller(seed):
    design, source = limited(seed), random.Random(seed)

    def more(key, amounts):
        def raised(answers):
            return {key: answers[key] + source.choice(amounts)} if key in answers else {}

        return answered(design, lambda _: {}, raised)

    before = stores(advise(design, AS_OF))
    for larger in (more("disk_gb", (0, 500)), more("restore.back_to", (0, 5 * DAY, 300 * DAY))):
        after = stores(advise(larger, AS_OF))
        assert all(after[site].count >= item.count for site, item in before.items())


def test_no_longer_stated_retention_makes_a_store_smaller():
    days = (1, 34, 35, 36, 60, 61, 360, 365, 366, 730, 731, 3650)
    sizes = [stores(advised({"backup.kept_days": kept}))["A"].count for kept in days]
    assert sizes == sorted(sizes)


@pytest.mark.slow
@each("seed", range(6))
def test_without_a_limit_the_state_of_the_store_changes_nothing(seed):
    def result(design: Design):
        assessment = assessment_of(advise(design, AS_OF))
        return assessment.rows, assessment.order_items, assessment.blueprint.infrastructure

    design = random_systems(seed)
    # An off-site backup counts as existing together with the store, so it is existing in both.
    existing = {"offsite.new_store": "none"}
    design = replace(
        design, sites=tuple(entity(own.name, own.answers | existing) for own in design.sites)
    )
    owned = tuple(entity(site.name, site.answers | OWNED) for site in design.sites)
    assert result(design) == result(replace(design, sites=owned))
    assert stores(advise(design, AS_OF)) == {}
