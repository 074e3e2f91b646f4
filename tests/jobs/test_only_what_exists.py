"""An existing estate is credited only with what runs, and is sold no layout that we assumed."""

import json
import random
import re
from pathlib import Path

import pytest
import yaml

from diagrams.network_model import HostNetworks
from facts.design_file import parse, write
from hyperv_ha_advisor import assess, choose, load, report
from knowledge.briefing.briefing import briefing_of
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import numbered_decisions, unmatched_replies
from knowledge.estate.assessment.causes import BY_COPY, Mechanism
from knowledge.plan.planning import plan_of
from knowledge.text.plan.minutes import design_with_plan

TESTS = Path(__file__).parent.parent
LAST_DAY, DAY_AFTER = "2027-01-12", "2027-01-13"


def data_of(name):
    text = (TESTS / "support/designs/existing" / f"{name}.yaml").read_text(encoding="utf-8")
    return yaml.load(text, yaml.BaseLoader)


def design_of(name, *, site=(), system=(), **top):
    """A design with other answers for its first site, its first system and itself."""
    data = data_of(name) | top
    data["sites"][0].update(site)
    data["workloads"][0].update(system)
    loaded = parse(json.dumps(data))
    assert not loaded.problems
    return loaded.design


def status(result):
    return briefing_of(result.advice).overall_status


def conditions(result):
    return [str(condition.kind) for condition in briefing_of(result.advice).conditions]


def steps(result):
    plan = plan_of(result.advice)
    return [
        {(at.label, at.question): value for at, value in step.best_fix.changed_answers.items()}
        for step in (plan.steps if plan else ())
    ]


def ordered(result, kind):
    return sum(item.count for item in result.assessment.order_items if item.kind == kind)


def answered(design, topic, choice):
    (key,) = (n.id for n in numbered_decisions(assess(design).advice) if n.decision.topic == topic)
    return parse(write(choose(design, key, choice))).design


def after_plan(result):
    return assess(design_with_plan(result.advice))


def listed(*powers):
    lines = (f"vm{number},2,8,80,{power}" for number, power in enumerate(powers))
    return "\n".join(["name,processors,memory_gb,disk_gb,power", *lines])


def test_a_partner_that_is_off_takes_nothing_over_until_it_is_started():
    before = assess(design_of("partner-off"))
    (row,) = (row for row in before.assessment.rows if not row.status.is_met)
    assert (row.status, row.achieved[1]) == ("not-met", 6 * 60)
    assert steps(before) == [{("DB", "partner_power"): "running"}]
    after = after_plan(before)
    assert (after.status, conditions(after)) == ("met", ["planned"])
    assert after.assessment.order_items == before.assessment.order_items


@pytest.mark.slow
@pytest.mark.parametrize(
    "system",
    [
        {"product": "web-server", "deployment": "farm"},
        {"product": "dhcp-server", "deployment": "dhcp-failover"},
        {"product": "sql-server", "deployment": "fci"},
    ],
    ids=lambda system: system["deployment"],
)
@pytest.mark.parametrize("powers", [("", "off"), ("off", "")], ids=["second", "first"])
def test_any_kind_of_partner_is_started(system, powers):
    system = system | {"tolerated": {"outage": "3 min"}}
    running = assess(design_of("cold-standby", system=system | {"machines": listed("", "")}))
    stopped = assess(design_of("cold-standby", system=system | {"machines": listed(*powers)}))
    assert (running.status, stopped.status == "met") == ("met", False)
    assert steps(stopped) == [{("Web", "partner_power"): "running"}]


@pytest.mark.slow
def test_a_secondary_that_is_off_is_no_standby():
    site = {"shared_storage": {"fc-san": "no"}, "wishes": {"platform": "standalone"}}
    system = {"product": "sql-server", "deployment": "log-shipping", "tolerated": {"outage": "4 h"}}
    results = [
        assess(design_of("all-off", site=site, system=system | {"machines": listed(*powers)}))
        for powers in (("", ""), ("", "off"), ("off", ""))
    ]
    assert [result.status for result in results] == ["met", "not-met", "not-met"]
    assert steps(results[2]) == [{("OldWeb", "partner_power"): "running"}]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "system"),
    [
        ("cold-standby", {}),
        ("cold-standby", {"machines": listed("", "", "off"), "tolerated": {"outage": "1 min"}}),
        ("all-off", {"tolerated": {"outage": "15 min"}}),
    ],
)
def test_nothing_is_started_without_need(name, system):
    result = assess(design_of(name, system=system))
    assert all(question != "partner_power" for step in steps(result) for _, question in step)
    assert result.status == "met"


def test_a_controller_that_is_off_is_a_miss_whose_fix_is_a_new_one():
    result = assess(design_of("controller-off"))
    assert result.status == "not-met"
    assert not result.assessment.order_items
    assert steps(result) == [{("AD", "instances"): 3}]


def test_a_controller_at_the_other_site_is_a_condition_and_is_not_ordered():
    result = assess(design_of("remote-controller"))
    assert (status(result), conditions(result)) == ("met-if", ["standby"])
    assert not result.assessment.order_items


@pytest.mark.slow
def test_a_confirmed_standby_exists_and_a_denied_one_is_a_row():
    design = design_of("remote-controller")
    assert "a running VM of AD at Reserve" in report(assess(design), "en")
    confirmed = assess(answered(design, "unstated-standby", "confirm"))
    assert (status(confirmed), confirmed.assessment.order_items) == ("met", ())
    denied = assess(answered(design, "unstated-standby", "deny"))
    assert (denied.status, conditions(denied), len(steps(denied))) == ("not-met", [], 1)
    fixed = after_plan(denied)
    assert (fixed.status, conditions(fixed)) == ("met", ["planned"])
    assert (ordered(fixed, "new-machine"), unmatched_replies(fixed.advice)) == (1, {})


@pytest.mark.slow
def test_a_standby_leaves_the_id_of_the_replication_alone():
    data = data_of("remote-controller")
    del data["workloads"][1]["wishes"]
    alone = data | {"workloads": data["workloads"][1:]}
    both, one = (
        {n.decision.topic: n.id for n in numbered_decisions(assess(design).advice)}
        for design in (parse(json.dumps(each)).design for each in (data, alone))
    )
    assert both["unstated-replication"] == one["unstated-replication"]
    assert "unstated-standby" in both


@pytest.mark.slow
@pytest.mark.parametrize(
    ("system", "expected"),
    [
        ({}, []),
        ({"wishes": {}}, []),
        ({"second_copy": {}}, []),
        ({"wishes": {}, "second_copy": {}}, ["standby"]),
    ],
)
def test_the_method_or_the_number_says_that_a_standby_exists(system, expected):
    result = assess(design_of("specified-group", system=system))
    assert (result.status, conditions(result)) == ("met", expected)
    assert ordered(result, "new-machine") == 0


@pytest.mark.slow
def test_denying_the_standby_of_a_group_buys_no_member_at_home():
    design = design_of("specified-group", system={"wishes": {}, "second_copy": {}})
    fixed = after_plan(assess(answered(design, "unstated-standby", "deny")))
    added = [item.site for item in fixed.assessment.order_items if item.kind == "new-machine"]
    assert (fixed.status, added) == ("met", ["Reserve"])


@pytest.mark.slow
def test_a_vm_that_a_fix_propose_add_or_a_new_site_brings_is_ordered_and_not_asked_about():
    adding = data_of("remote-controller")
    adding["sites"][1]["local_controller"] = "add"
    for result in (
        after_plan(assess(design_of("exchange-replica"))),
        assess(design_of("remote-controller", system={"deployment": "propose"})),
        assess(parse(json.dumps(adding)).design),
        assess(design_of("new-recovery-site")),
    ):
        assert "standby" not in conditions(result)
        assert ordered(result, "new-machine") > 0


@pytest.mark.slow
def test_signing_orders_no_standby_that_was_taken_to_exist():
    result = assess(design_of("remote-controller", site={"planned": {"host_count": 3}}))
    signed = assess(parse(write(approved(result.advice, "1.0", "2027-01-04"))).design)
    assert signed.assessment.order_items == result.assessment.order_items != ()
    assert conditions(signed) == ["planned", "standby"]


def test_confirming_the_adapters_writes_no_layout():
    design = design_of("four-ports", site={"host_installed_memory": 384})
    confirmed = answered(design, "unstated-networks", "confirm")
    assert confirmed.sites == design.sites
    assert status(assess(confirmed)) == "met"


@pytest.mark.slow
def test_the_confirmation_outlasts_the_description_of_one_network():
    confirmed = write(answered(design_of("four-ports"), "unstated-networks", "confirm"))
    described = "  adapters: 4\n  networks: {iscsi-host: {redundancy: mpio}}\n"
    assert "  adapters: 4\n" in confirmed
    result = assess(parse(confirmed.replace("  adapters: 4\n", described)).design)
    assert (conditions(result), unmatched_replies(result.advice)) == ([], {})


@pytest.mark.slow
@pytest.mark.parametrize("ports", [2, 3, 4, 6])
@pytest.mark.parametrize("speed", ["not-stated", "below-10", "from-10"])
def test_no_port_is_bought_for_a_layout_that_nobody_has_stated(ports, speed):
    site = {"adapters": ports, "adapters_speed": speed, "host_installed_memory": 384}
    result = assess(design_of("four-ports", site=site))
    assert (result.status, conditions(result), steps(result)) == ("met", ["networks"], [])


@pytest.mark.slow
def test_denied_redundancy_buys_second_paths_only_for_the_vms_and_their_storage():
    site = {"adapters": "as-needed", "host_installed_memory": 384}
    denied = answered(design_of("four-ports", site=site), "unstated-networks", "deny")
    single = {key for key, value in denied.site("Plant").answers.items() if value == "single-nic"}
    assert single == {"networks.guest-service.redundancy", "networks.iscsi-host.redundancy"}
    assert conditions(assess(denied)) == []
    assert ordered(assess(answered(denied, "single-switch", "two-paths")), "upgrade") == 2 * 3


@pytest.mark.slow
def test_a_second_port_and_the_ports_of_an_added_host_or_array_are_ordered():
    assert steps(assess(design_of("one-port"))) == [{("Works", "adapters"): 2}]
    added = assess(design_of("added-host"))
    assert ordered(added, "host-port") == 4
    assert "| 4 | 10 Gbps | iSCSI of the hosts (recommended) |" in report(added, appendices=True)
    assert ordered(assess(design_of("added-host", site={"adapters": 4})), "host-port") == 4
    site = {"adapters": 2, "shared_storage": {}, "planned": {"shared_storage": {"iscsi": "yes"}}}
    assert steps(assess(design_of("one-port", site=site))) == [{("Works", "adapters"): 4}]


@pytest.mark.slow
@pytest.mark.parametrize(("language", "mark"), [("en", "Not reported"), ("ja", "未確認")])
def test_only_described_ports_are_shown_and_the_other_networks_are_advice(language, mark):
    result = assess(design_of("one-iscsi-path"))
    section = report(result, language).partition("### 4.2")[2].partition("### 4.3")[0]
    rows = [line.split(" | ") for line in section.splitlines() if line.startswith("| ")][2:]
    assert [row[1] for row in rows] == [*[mark] * 4, "1"]
    drawn = HostNetworks(result.assessment.blueprint, "Plant", language)
    assert [port.networks for port in drawn.ports] == [("iscsi-host",)]
    assert drawn.port_number_text(drawn.ports[0]) == "–"
    assert all(box.detail for group in drawn.groups for box in group.networks)


def hosts_2016(assurance="not-stated", **changes):
    return design_of("hosts-2016", software_assurance={"windows": assurance}, **changes)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("assurance", "after"), [("not-stated", "met-if"), ("yes", "met-if"), ("no", "at-risk")]
)
def test_paid_updates_count_from_the_day_after_the_end_of_support(assurance, after):
    design = hosts_2016(assurance)
    assert [status(assess(design, day)) for day in (LAST_DAY, DAY_AFTER)] == ["met", after]


@pytest.mark.slow
def test_one_condition_names_release_and_date_and_its_id_ignores_the_vms():
    data = data_of("hosts-2016")
    guest = data["workloads"][0] | {"name": "Old", "guest_system": "2016"}
    branch = data["sites"][0] | {"name": "Branch", "host_release": "2022"}
    results = [
        assess(hosts_2016()),
        assess(hosts_2016(workloads=[*data["workloads"], guest])),
        assess(hosts_2016(sites=[*data["sites"], branch], workloads=[guest | {"site": "Branch"}])),
    ]
    ids = [
        [n.id for n in numbered_decisions(result.advice) if "paid-updates" in n.id]
        for result in results
    ]
    assert ids == [ids[0][:1]] * 3 != [[]] * 3
    text = report(results[0], "en")
    assert "Windows Server 2016, whose support ended on 12 January 2027" in text
    assert re.search(r"[Pp]aid security updates \(Windows Server 2016\)[^.]* not included", text)
    assert "paid security updates" not in report(assess(hosts_2016(), LAST_DAY)).split("## 2.")[0]
    assert status(assess(answered(hosts_2016(), "unstated-paid-updates", "confirm"))) == "met"


@pytest.mark.slow
@pytest.mark.parametrize("is_denied", [False, True])
def test_without_paid_updates_hosts_and_guests_have_to_be_upgraded(is_denied):
    design = hosts_2016("yes" if is_denied else "no", system={"guest_system": "2016"})
    before = assess(answered(design, "unstated-paid-updates", "deny") if is_denied else design)
    assert before.status == "at-risk"
    assert steps(before) == [
        {("Office", "host_release"): "2025"},
        {("Orders", "guest_system"): "2025"},
    ]
    after = after_plan(before)
    assert (after.status, conditions(after)) == ("met", ["planned"])
    assert not unmatched_replies(after.advice)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("system", "expected"),
    [
        ({}, ["paid-updates"]),
        ({"machines": listed("off", "")}, ["paid-updates"]),
        ({"machines": listed("off")}, []),
        ({"environment": "test"}, []),
    ],
)
def test_only_running_production_guests_need_paid_updates(system, expected):
    system = system | {"guest_system": "2016"}
    result = assess(hosts_2016(site={"host_release": "2022"}, system=system))
    assert conditions(result) == expected


@pytest.mark.slow
def test_sql_server_and_guests_at_a_new_site_stay_a_risk_and_are_not_in_the_order():
    old_guest = assess(design_of("old-guest-at-new-site"))
    assert status(old_guest) == "at-risk"  # it rules out Software Assurance, and so the updates
    assert "paid security updates (Windows Server 2016)" in report(old_guest)
    guessed = assess(design_of("guessed-sql-release"))
    assert status(guessed) == "met"
    assert "security updates (Microsoft SQL" not in report(guessed)
    system = {"product": "sql-server", "product_release": "2016", "guest_system": "2019"}
    specified = assess(hosts_2016("no", site={"host_release": "2022"}, system=system))
    assert status(specified) == "met"
    assert "Paid security updates (Microsoft SQL Server 2016) are not" in report(specified)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["sound-group", "sound-replica", "sound-three-hosts"])
def test_a_sound_estate_that_says_what_it_has_is_plainly_met(name):
    assert status(assess(design_of(name), "2027-02-01")) == "met"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stem", "day", "expected"),
    [
        ("partner-off", "2027-01-04", "not-met"),
        ("hosts-2016", DAY_AFTER, "at-risk"),
        ("remote-controller", "2027-01-04", "met"),
    ],
)
def test_a_design_that_1_10_signed_is_judged_anew_and_keeps_its_order(stem, day, expected):
    result = assess(load(TESTS / "released/1.10" / f"{stem}.signed.yaml"), day)
    signed = dict(result.advice.design.signed[-1].ordered)
    assert status(result) == expected
    assert ordered(result, "new-machine") == int(signed.get("new-machine// Reserve", 0))


_SYSTEMS = (
    {"product": "other"},
    {"product": "web-server", "deployment": "farm"},
    {"product": "dhcp-server", "deployment": "dhcp-failover"},
    {"product": "ad-domain-controller", "deployment": "multi-master"},
    {"product": "sql-server", "deployment": "ag", "sql_edition": "enterprise"},
)


def random_estate(draw):
    data = data_of("specified-group")
    for site in data["sites"]:
        if draw.random() < 0.2:
            del site[draw.choice(["host_cores", "host_installed_memory", "volume_gb"])]
    if draw.random() < 0.5:
        del data["sites"][1]["local_controller"]
    data["workloads"] = []
    for number, kind in enumerate(draw.sample(_SYSTEMS, 2)):
        system = kind | {"name": f"S{number}", "site": "Works", "disaster": {"outage": "4 h"}}
        is_group = "deployment" in kind
        system["tolerated"] = {"outage": draw.choice(["2 min", "1 h"]) if is_group else "1 h"}
        if draw.random() < 0.6:
            system["machines"] = listed("", draw.choice(["", "off"]))
        else:
            system |= {"instances": 2, "processors": 2, "memory": 8, "disk_gb": 80}
        if draw.random() < 0.5:
            system["wishes"] = {"second_copy": "application" if is_group else "hyper-v-replica"}
        data["workloads"].append(system)
    return parse(json.dumps(data)).design


def suppositions(result):
    """What the recoveries rely on although the design file neither has nor orders it."""
    design, assessment = result.advice.design, result.assessment
    added = {dict(item.details).get("workload") for item in assessment.order_items}
    for row in assessment.rows:
        for step in row.chain:
            system = design.workload(step.provider or row.workload)
            answers = system.answers
            is_remote = step.mechanism in BY_COPY or (
                step.mechanism is Mechanism.OTHER_CONTROLLER
                and row.event == "site-loss"
                and "local_controller" not in design.site("Reserve").answers
            )
            if is_remote and "wishes.second_copy" not in answers and system.name not in added:
                yield "copy", system.name
            is_started = answers.get("partner_power") == "running"
            running = [vm for vm in system.machines if is_started or not vm.power]
            count = len(running) if system.machines else answers["instances"]
            if step.mechanism is Mechanism.TAKEOVER and count < 2 and system.name not in added:
                yield "partner", system.name
    unchecked = {(skipped.check, skipped.subject) for skipped in assessment.unchecked}
    sizes = {"host_cores": "processors", "host_installed_memory": "memory", "volume_gb": "disk"}
    for site in design.sites:
        for question, check in sizes.items():
            if question not in site.answers and (check, site.name) not in unchecked:
                yield question, site.name


@pytest.mark.slow
def test_nothing_is_supposed_where_all_sites_exist():
    plainly_met = 0
    for seed in range(24):
        design = random_estate(random.Random(seed))
        result = assess(design)
        if seed % 2:  # the customer confirms what is asked, and takes the plan
            for topic in {"standby", "replication"}.intersection(conditions(result)):
                design = answered(design, f"unstated-{topic}", "confirm")
            result = assess(design)
            result = after_plan(result) if steps(result) else result
        if result.status == "met" and set(conditions(result)) <= {"planned"}:
            plainly_met += 1
            assert not [*suppositions(result)], seed
    assert plainly_met >= 6
