"""One estate has one result, however it was typed."""

from collections import Counter
from dataclasses import replace
from random import Random

import pytest

from documents.report import report
from facts.design import Design, Entity, Link
from facts.hosts.memory import host_memory_gb_left_for_vms
from facts.planned.machines import machines_as_planned
from facts.planned.values import can_have_planned_value, is_known_value, with_planned_values_added
from facts.question_bank import all_questions, by_id, questions
from facts.sections.machines import Machine
from facts.sections.prices import Kind
from knowledge.briefing.briefing import briefing_of
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.planning.set_aside import ignored_answers_of_advice
from knowledge.reasoning.advisor import advise
from knowledge.reasoning.resolved_answers import resolved_answers_of
from knowledge.search.proposals.variants import recommended
from tests.support.designs.stated_designs import AS_OF, advice_on
from tests.support.inputs.allowed_values import allowed, asking

SIZE, TIMED = "planned-size", "planned-keeps-measurement"
RELEASE, MEMORY = "planned-release", "planned-installed-memory"
BEHIND, LINUX, SPLIT = "recovery-host-left-behind", "linux-in-list", "split-controllers"
ALONE = "deployment: standalone, instances: 1"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "edits", "status"),
    [
        (SIZE, {}, "not-met"),
        (SIZE, {"disk_gb: 12000": "disk_gb: 3000"}, "met"),
        (SIZE, {"disk_gb: 12000": "memory: 512"}, "not-met"),  # hosts of 256 GB
        (SIZE, {"disk_gb: 12000": "processors: 64"}, "not-met"),  # 48 threads
        (SIZE, {"disk_gb: 12000": "instances: 6"}, "not-met"),  # 6 x 2,000 GB
        (TIMED, {}, "not-met"),
        (TIMED, {ALONE: "memory: 48", "1 min": "30 s"}, "met"),  # the test still holds
        (TIMED, {"seconds: 20": "seconds: 150", "1 min": "3 min"}, "at-risk"),
        (RELEASE, {"2012R2": "2022"}, "met"),
        (MEMORY, {}, "met"),
        (MEMORY, {"memory: 512": "memory: 192"}, "not-met"),  # 172 GB for 224
        (BEHIND, {}, "at-risk"),
        (BEHIND, {"upgrade_to: 2025": "planned: {host_release: 2025}"}, "at-risk"),
        (BEHIND, {"role: dr,": "role: dr, upgrade_to: 2025,"}, "met"),
        (LINUX, {}, "not-met"),
        (LINUX, {"sql2,4,32,200,linux": "sql2,4,32,200,"}, "not-met"),
        (LINUX, {",linux": ",2022"}, "met"),
        (SPLIT, {}, "met"),
    ],
)
def test_status(name, edits, status):
    advice = advice_on(name, edits)
    assert assessment_of(advice).status == status
    if status == "met":  # a sound twin rests on nothing but its own plan
        assert {own.kind for own in briefing_of(advice).conditions} <= {"planned"}


@pytest.mark.slow
@pytest.mark.parametrize(("language", "words"), [("en", "what was tested"), ("ja", "測定時とは")])
def test_a_measurement_that_a_plan_voids_is_named_as_unused(language, words):
    assert words in report(advice_on(TIMED), language)
    assert not ignored_answers_of_advice(advice_on(TIMED, {ALONE: "memory: 48"}))


def releases(advice):
    answers = resolved_answers_of(advice).workloads["DB"]
    return answers["guest_system"].value, answers["product_release"].value


def test_a_plan_upgrades_only_what_it_names():
    today = releases(advice_on(RELEASE, {"planned: {host_release: 2025}, ": ""}))
    assert releases(advice_on(RELEASE)) == today
    guests = advice_on(RELEASE, {"memory: 8,": "memory: 8, planned: {guest_system: 2016},"})
    assert releases(guests) == ("2016", today[1])


@pytest.mark.slow
def test_a_planned_release_has_the_steps_of_an_upgrade():
    planned = advice_on(RELEASE, {"2012R2": "2016"})
    moved = advice_on(RELEASE, {"2012R2, planned: {host_release: 2025}": "2016, upgrade_to: 2025"})
    for advice in (planned, moved):
        assert "rolling-upgrade-2-nodes" in {task.id for task in advice.tasks}
        assert "2019, then Windows Server 2022, then Windows Server 2025" in report(advice, "en")


@pytest.mark.parametrize(("assured", "cores"), [("no", 3 * 24), ("yes", 0)])
def test_a_planned_release_needs_licences_without_assurance(assured, cores):
    advice = advice_on(RELEASE, {"sites:": f"software_assurance: {{windows: {assured}}}\nsites:"})
    order = assessment_of(advice).order_items
    assert sum(item.count for item in order if item.kind is Kind.WINDOWS_LICENCE) == cores


@pytest.mark.parametrize(
    ("planned", "disks", "used"),
    [(500, [500, 500, 900], [None, None, 50]), (150, [100, 150, 900], [50, None, 50])],
)
def test_a_plan_shrinks_only_the_vms_that_it_describes(planned, disks, used):
    listed = tuple(Machine(f"vm{size}", disk_gb=size, used_gb=50) for size in (100, 200, 900))
    workload = Entity("App", {"disk_gb": 200}, listed)
    machines = machines_as_planned(with_planned_values_added(workload, {"disk_gb": planned}))
    assert ([vm.disk_gb for vm in machines], [vm.used_gb for vm in machines]) == (disks, used)


def rows(advice, *, skip_answers_of=None):
    """What is judged, without the names of workloads and VMs."""
    return {
        (row.cluster, row.event, row.measure, row.status, row.required, row.achieved)
        for row in assessment_of(advice).rows
        if not (row.answers and row.workload == skip_answers_of)
    }


def ordered(advice):
    counts = Counter()
    for item in assessment_of(advice).order_items:
        counts[item.site, item.price_code] += item.count
    return counts


def with_answers(owner, answers):
    return replace(owner, answers={**owner.answers, **answers})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "limits"),
    [
        ("", ""),
        ("", ", survive: {service: yes}, tolerated: {outage: 1 min}"),
        (", offsite: {backup: yes}", ", disaster: {outage: 2 h}"),
        (", offsite: {azure: yes}", ", disaster: {outage: 2 h, loss: 1 h}"),
    ],
)
def test_two_workloads_of_controllers_get_the_order_of_one(site, limits):
    split = advice_on(SPLIT, {"name: Leeds": f"name: Leeds{site}", "80}": f"80{limits}}}"})
    first, _, mail = split.design.workloads
    joined = (with_answers(first, {"instances": 2}), mail)
    one = recommended(replace(split.design, workloads=joined, proposed={}), AS_OF)
    assert (rows(split), ordered(split)) == (rows(one), ordered(one))


SIZES = {"processors": 4, "memory": 16, "disk_gb": 200}
HOSTS = {"host_release": "2022", "host_count": 3, "host_cores": 24, "shared_storage.fc-san": "yes"}
SEEDS = [*range(12), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(12, 60))]


def draw_value(random, question):
    if question.kind == "count":
        return min(question.most, max(question.least, random.choice((1, 2, 4, 16, 400))))
    return random.choice([value for value in allowed(question) if is_known_value(value)])


def draw_answers(random, entity, *, without=()):
    bank = [item for item in questions(entity) if allowed(item) and item.id != "site"]
    answers = {}
    for question in random.sample(bank, min(5, len(bank) // 2)):
        answers |= asking(question, draw_value(random, question))
    return {key: value for key, value in answers.items() if not key.startswith(without)}


def draw_design(random, *, without=()):
    """A sound estate with some answers drawn from the whole question bank."""
    main = {**HOSTS, "standing": random.choice(("yes", "no")), "volume_gb": 9000}
    app = {"site": "Main", "product": random.choice(tuple(by_id("workload")["product"].words))}
    app |= {**SIZES, "guest_system": "2022", "tolerated.outage": 300}
    app |= random.choice(({}, {"survive.site": "yes", "second_copy.site": "DR"}))
    return Design(
        answers=draw_answers(random, "design"),
        sites=(
            Entity("Main", main | draw_answers(random, "site", without=without)),
            Entity("DR", {**HOSTS, "role": "dr"}),
        ),
        links=(Link(("DR", "Main"), draw_answers(random, "link")),),
        workloads=(Entity("App", app | draw_answers(random, "workload", without=without)),),
    )


def rows_with(design, entity, *owners):
    """The rows of a design whose first site, link or workload is replaced."""
    others = getattr(design, f"{entity}s")[1:]
    return rows(advise(replace(design, **{f"{entity}s": (*owners, *others)}), AS_OF))


def as_list(workload):
    """The workload with its sizes and its guest OS in the columns of two VMs."""
    answers = dict(workload.answers)
    sizes, system = [answers.pop(key) for key in SIZES], answers.pop("guest_system")
    del answers["instances"]
    machines = tuple(Machine(name, *sizes, guest_system=system) for name in ("a", "b"))
    return replace(workload, answers=answers, machines=machines)


@pytest.mark.slow
@pytest.mark.parametrize(
    "question", list(filter(can_have_planned_value, all_questions())), ids=lambda item: item.id
)
def test_a_planned_value_is_judged_as_that_value_stated(question):
    random, entity = Random(question.id), question.entity
    # A plan differs on purpose in what was measured, and in what today's figures imply.
    differing = ("measured.", "host_memory")
    if question.id == "shared_storage.iscsi":  # only added storage may lack its ports
        differing += ("adapters",)
    design = draw_design(random, without=differing)
    value = draw_value(random, question) if allowed(question) else "general: 2; SQL: 2"
    owner = getattr(design, f"{entity}s")[0]
    gates = {key: word for key, word in asking(question, value).items() if key != question.id}
    if question.id == "guest_system":
        gates["product_release"] = "2019"
    owner, change = with_answers(owner, gates), {question.id: value}
    stated = rows_with(design, entity, with_answers(owner, change))
    assert rows_with(design, entity, with_planned_values_added(owner, change)) == stated


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_a_column_is_judged_as_the_answer_of_the_workload(seed):
    random, bank = Random(seed), by_id("workload")
    # Listed VMs keep their sizes on purpose where the guests attach their shared disks themselves.
    design = draw_design(random, without=("guest_storage.",))
    # They may also bring a configuration version, which matters for a replica on an older release.
    release = {"host_release": design.sites[0].answers["host_release"]}
    design = replace(design, sites=tuple(with_answers(site, release) for site in design.sites))
    system = random.choice(("linux", draw_value(random, bank["guest_system"])))
    typed = with_answers(design.workloads[0], {"instances": 2, "guest_system": system})
    key = random.choice((*SIZES, "guest_system"))
    for plan in ({}, {key: draw_value(random, bank[key])}):
        one, other = (with_planned_values_added(form, plan) for form in (typed, as_list(typed)))
        assert rows_with(design, "workload", one) == rows_with(design, "workload", other)


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_installed_memory_is_judged_as_the_memory_that_it_leaves(seed):
    random = Random(seed)
    # The cache of hard disks takes installed memory too.
    design = draw_design(random, without=("host_memory", "host_installed_memory", "s2d.media"))
    site, size = design.sites[0], random.choice((32, 64, 512))
    installed = {"host_installed_memory": size}
    left = with_answers(site, {"host_memory": host_memory_gb_left_for_vms(size)})
    raised = with_planned_values_added(with_answers(site, {"host_memory": 16}), installed)
    for form in (with_answers(site, installed), raised):
        assert rows_with(design, "site", form) == rows_with(design, "site", left)


DIRECTORY = {"product": "ad-domain-controller", "deployment": "multi-master", "instances": 2}
COPIED = {"survive.site": "yes", "second_copy.site": "DR", "disaster.outage": 3600}
BUILDINGS = {"witness.two_places": "yes", "places.replication": "storage-replica"}


def check_split_directory(design):
    """Check that the two controllers of a design's workload get the same rows as two workloads."""
    one = advise(design, AS_OF)
    first = with_answers(design.workloads[0], {"instances": 1})
    second = dict(first.answers)
    copy = assessment_of(one).blueprint.workloads["App"].copy
    if copy and copy.is_by_application and copy.is_on_another_cluster:
        # A replica is made of each VM, but a partner is a further server. Naming its site twice
        # states two of them, which is another estate: see the last test.
        del second["second_copy.site"]
        if second.get("wishes.second_copy") != "application":
            second["wishes.second_copy"] = "none"  # without the site it would ask for a local copy
    split = advise(replace(design, workloads=(first, Entity("Second", second))), AS_OF)
    assert assessment_of(split).status == assessment_of(one).status
    # An objection to the partner replaces the rows on single answers, in the workload that has it.
    is_objected = any(
        row.workload and row.measure in ("support", "configuration") and not row.status.is_met
        for row in assessment_of(one).rows
    )
    assert rows(one) == rows(split, skip_answers_of="Second" if is_objected else None)


def directory_design(*, site, workload, link=None):
    """Two controllers as one workload; the other site has no recovery role to go by."""
    return Design(
        sites=(Entity("Main", {**HOSTS, "host_count": 4, **site}), Entity("DR", HOSTS)),
        links=(Link(("DR", "Main"), link or {}),),
        workloads=(Entity("App", {"site": "Main", **SIZES, **DIRECTORY, **workload}),),
    )


@pytest.mark.parametrize("seed", SEEDS)
def test_two_workloads_of_controllers_are_judged_as_one(seed):
    design = draw_design(Random(seed))
    both = with_answers(design.workloads[0], DIRECTORY)
    check_split_directory(replace(design, workloads=(both,)))


@pytest.mark.parametrize("site", [{}, BUILDINGS])
@pytest.mark.parametrize(
    "answers",
    [
        {"disaster.loss": 3600},
        {"survive.host": "no"},
        {"nodes_on_one_host": "never"},
        {"wishes.second_copy": "application"},
        {"wishes.second_copy": "hyper-v-replica"},
        {"second_copy.instances": 2},
    ],
)
def test_so_they_are_with_answers_on_their_copy_or_hosts(site, answers):
    check_split_directory(directory_design(site=site, workload=COPIED | answers))


@pytest.mark.parametrize(
    ("site", "wish"), [(BUILDINGS, {}), ({}, {"wishes.second_copy": "application"})]
)
def test_two_workloads_of_controllers_are_proposed_one_partner(site, wish):
    design = directory_design(site=site, workload={"survive.site": "yes", **wish})
    main, other = design.sites
    design = replace(design, sites=(main, with_answers(other, {"role": "dr"})))
    first = with_answers(design.workloads[0], {"instances": 1})
    split = recommended(replace(design, workloads=(first, replace(first, name="Second"))), AS_OF)
    one = recommended(design, AS_OF)
    assert len(assessment_of(split).blueprint.machines_at("DR")) == 1
    assert (rows(split), ordered(split)) == (rows(one), ordered(one))


def test_a_controller_counts_on_no_partner_behind_a_missing_line():
    design = directory_design(
        site={"offsite.backup": "yes"},
        workload={"survive.site": "yes", "second_copy.site": "DR", "instances": 1},
        link={"connected": "no"},
    )
    (first,) = design.workloads
    second = Entity("Second", {key: word for key, word in first.answers.items() if word != "DR"})
    advice = advise(replace(design, workloads=(first, second)), AS_OF)
    assert assessment_of(advice).blueprint.workloads["Second"].offsite.is_backup


@pytest.mark.parametrize("site", [{}, BUILDINGS])
def test_controllers_that_each_name_a_partner_are_one_workload_with_two_partners(site):
    design = directory_design(site=site, workload=COPIED)
    first = with_answers(design.workloads[0], {"instances": 1})
    both = with_answers(design.workloads[0], {"second_copy.instances": 2})
    split = rows_with(design, "workload", first, replace(first, name="Second"))
    assert split == rows_with(design, "workload", both)
