"""Work that has reached or passed its plan is done: in a file, in the browser and in a workbook."""

from dataclasses import replace

import pytest
import yaml

from documents.handover.questionnaire.reading import read_questionnaire
from documents.handover.questionnaire.words import answer_cell_text
from documents.handover.questionnaire.workbook import questionnaire_workbook
from facts.answer_text import parse_answer_text
from facts.design_file import parse, write
from facts.planned.values import planned_values_by_question
from facts.question_bank import by_id
from facts.sections.prices import Kind
from facts.versions.recorded_choices import design_agrees_with
from facts.versions.withdrawal import without_choice, without_overtyped_choices
from hyperv_ha_advisor import assess, choose
from knowledge.customer_decisions.log.progress import Progress
from knowledge.customer_decisions.log.replies import listed_decisions, numbered_decisions
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.search.comparison.signing import signed
from knowledge.text.plan.minutes import design_with_plan
from knowledge.text.plan.row_text import text_of_row
from knowledge.text.plan.rows import finding_rows
from screens.session.design_edits import Place, entity_or_link_at, with_answers_at_place
from tests.support.inputs.edited_workbook import EditedWorkbook
from tests.support.paths import ROOT
from tests.support.screens.screen_driver import opened as opened_page
from tests.support.screens.screen_driver import options_in, row_lines, row_with, text_in

SITE, LINK, VM = Place("site", ("A",)), Place("link", ("A", "B")), Place("workload", ("DB",))
SCALES = [  # four values in rising order; the second is not needed where there are only three
    (SITE, "host_installed_memory", "128", "160", "192", "256"),
    (SITE, "host_memory", "100", "120", "150", "200"),
    (SITE, "host_cores", "16", "20", "24", "32"),
    (SITE, "host_count", "2", "3", "4", "5"),
    (SITE, "volume_gb", "4000", "6000", "8381", "10000"),
    (SITE, "adapters", "2", "3", "4", "6"),
    (SITE, "adapters_speed", "below-10", None, "from-10", "from-25"),
    (SITE, "host_release", "2012R2", "2016", "2022", "2025"),
    (SITE, "backup.hours", "24", "12", "4", "2"),
    (SITE, "backup.kept_days", "7", "14", "30", "90"),
    (SITE, "clusters.plan", "general: 2", "general: 3", "general: 4", "general: 5"),
    (LINK, "replica_mbps", "30", "50", "100", "1000"),
    (VM, "guest_system", "2012R2", "2016", "2019", "2022-or-later"),
    (VM, "product_release", "2014", "2016", "2019", "2022"),
    (VM, "sql_edition", "express", None, "standard", "enterprise"),
    (VM, "second_copy.interval", "1 d", "8 h", "1 h", "15 min"),
    (VM, "wishes.replica_interval", "15-minutes", None, "5-minutes", "30-seconds"),
]
each_kind = pytest.mark.parametrize("scale", SCALES, ids=[scale[1] for scale in SCALES])


def nested(question, text):
    group, _, key = question.partition(".")
    return {group: {key: text} if key else text}


def opened(place, question, today, planned, *replies, existing="yes", also=None):
    """Return the design of a file with one plan. A reply is (replaced, value) and maybe a kind."""
    site = {"name": "A", "host_release": "2022", "standing": existing}
    link, vm = {"between": ["A", "B"]}, {"name": "DB", "site": "A", "product": "sql-server"}
    owner = {SITE: site, LINK: link, VM: vm}[place]
    owner |= (nested(question, today) if today else {}) | (also or {})
    owner |= {"planned": nested(question, planned)} if planned else {}
    address = {place.entity: [*place.names] if place is LINK else place.names[0]}
    decisions = {
        f"missed-{number}": {
            "answer": "accepted",
            "choice": "cure",
            "topic": "missed",
            "replaced_choice": "accept",
            "changes": [
                address
                | {"question": question}
                | dict(zip(("replaced", "value", "kind"), reply, strict=False))
            ],
        }
        for number, reply in enumerate(replies)
    }
    file = {"schema": "1", "decisions": decisions, "workloads": [vm]}
    file |= {"sites": [site, {"name": "B", "host_release": "2022"}]}
    loaded = parse(yaml.safe_dump(file | ({"links": [link]} if place is LINK else {})))
    assert not loaded.problems
    return loaded.design


def value_of(place, question, text):
    return parse_answer_text(by_id(place.entity)[question], text)


def typed(design, place, question, text):
    edited = with_answers_at_place(design, place, {question: value_of(place, question, text)})
    return without_overtyped_choices(design, edited)


def cases(scale):
    """Yield the value found, the plan, whether it has a reply, today's value, and whether done."""
    _, _, low, between, high, beyond = scale
    yield low, high, True, high, True
    yield low, high, True, beyond, True
    yield low, high, False, high, True
    yield low, high, False, beyond, False
    yield high, low, True, beyond, False
    yield high, low, True, low, True
    yield beyond, high, True, low, False
    if between:
        yield low, high, True, between, False


@each_kind
def test_a_plan_ends_by_the_same_rule_in_a_file_and_in_the_browser(scale):
    place, question = scale[:2]
    for found, planned, is_recorded, today, is_done in cases(scale):
        replies = [(found, planned)] if is_recorded else []
        design = opened(place, question, today, planned, *replies)
        owner = entity_or_link_at(design, place)
        assert owner.answers[question] == value_of(place, question, today if is_done else planned)
        assert bool(planned_values_by_question(owner)) != is_done
        before = opened(place, question, found, planned, *replies)
        assert typed(before, place, question, today) == design == parse(write(design)).design
        assert all(design_agrees_with(design, reply) for reply in design.own_words.replies.values())
        if is_recorded and is_done:
            as_found = entity_or_link_at(without_choice(design, "missed-0"), place)
            assert as_found.answers[question] == value_of(place, question, found)


def filled_in(design, question, value, language):
    book = EditedWorkbook(questionnaire_workbook(language, design))
    book.answer(question.id, answer_cell_text(question, value, language))
    result = read_questionnaire("h.xlsx", book.save(), language)
    assert not result.problems
    return result.design


@pytest.mark.slow
@pytest.mark.parametrize(("index", "language"), [(4, "en"), (7, "ja"), (11, "ja"), (16, "en")])
def test_a_workbook_ends_a_plan_as_the_file_does(index, language):
    place, question, low, _, high, beyond = SCALES[index]
    for replies in ([(low, high)], []):
        before = opened(place, question, low, high, *replies)
        value = value_of(place, question, beyond)
        read = filled_in(before, by_id(place.entity)[question], value, language)
        in_file = opened(place, question, beyond, high, *replies)
        assert entity_or_link_at(read, place) == entity_or_link_at(in_file, place)


@pytest.mark.parametrize(
    ("question", "found", "planned", "today", "is_done"),
    [
        ("host_memory", "100", "150", {"host_installed_memory": "256"}, True),
        (
            "host_memory",
            "100",
            "150",
            {"host_installed_memory": "256", "host_memory": "120"},
            False,
        ),
        ("host_installed_memory", "128", "192", {"host_memory": "200"}, True),
        ("host_installed_memory", "128", "192", {"host_memory": "150"}, False),
    ],
)
def test_memory_counts_under_either_key(question, found, planned, today, is_done):
    design = opened(SITE, question, None, planned, (found, planned), also=today)
    assert bool(design.site("A").today) != is_done
    assert design_agrees_with(design, design.own_words.replies["missed-0"])
    if is_done:
        assert without_choice(design, "missed-0") == opened(SITE, question, found, None)


def test_memory_for_vms_is_checked_against_what_was_installed():
    also = {"host_memory": "220"}  # more than the planned 192 GB would leave
    design = opened(SITE, "host_installed_memory", "256", "192", ("128", "192"), also=also)
    assert not design.site("A").today


@pytest.mark.parametrize(
    ("replies", "hosts"),
    [
        ([("2", "3", "planned")], 3),
        ([("4", "2"), ("2", "3", "planned")], 3),
        ([("2", "3"), ("4", "3")], 3),
        ([("2", "5"), ("5", "3", "planned")], 4),
    ],
)
def test_the_direction_is_that_from_the_estate_not_from_an_earlier_plan(replies, hosts):
    assert opened(SITE, "host_count", "4", "3", *replies).site("A").answers["host_count"] == hosts


def test_a_larger_size_for_hosts_still_to_be_bought_replaces_the_choice():
    design = opened(SITE, "host_cores", "32", None, ("16", "24"), existing="no")
    assert not design_agrees_with(design, design.own_words.replies["missed-0"])


def hospital():
    path = ROOT / "tests/support/designs/declined/installed-beyond-plan.yaml"
    return parse(path.read_text(encoding="utf-8")).design


def taken_rows(design):
    return [row for row in listed_decisions(assess(design).advice) if row.is_taken]


@pytest.mark.slow
def test_passed_changes_buy_nothing_and_keep_their_rows():
    design = hospital()
    advice = assess(design).advice
    rows = taken_rows(design)
    assert [row.progress for row in rows] == [Progress.DONE] * 4
    assert "from 4,000 GB to" in text_of_row(advice, rows[1], "en").change
    assert not assessment_of(advice).order_items
    for choice in ("accept", "withdraw"):  # either would overwrite the 10,000 GB
        with pytest.raises(ValueError, match="valid ids: cure"):
            choose(design, rows[1].id, choice)


@pytest.mark.slow
def test_a_finished_part_that_is_enlarged_again_starts_from_what_was_installed():
    design = with_answers_at_place(hospital(), Place("workload", ("画像参照",)), {"disk_gb": 8000})
    rows = finding_rows(assess(design).advice, "en")
    (row,) = (row for row in rows if row.change.startswith("Increase the disk space at 分院"))
    assert "from 10,000 GB to" in row.change
    applied = listed_decisions(assess(design_with_plan(assess(design).advice)).advice)
    assert applied[row.numbered.number - 1].progress is Progress.PLANNED


ESTATE = """schema: 1
as_of: 2027-01-04
sites:
- {name: A, standing: yes, host_release: 2022, host_count: 3, host_cores: 16, volume_gb: 9000,
   host_installed_memory: 192, shared_storage: {iscsi: yes}, wishes: {witness: disk},
   offsite: {backup: yes}}
workloads:
- {name: AD, site: A, product: ad-domain-controller, deployment: multi-master, instances: 2,
   processors: 2, memory: 4, disk_gb: 80}
- {name: F, site: A, product: file-server, processors: 4, memory: 16, disk_gb: 1000}
"""


def finished(design):
    sites, workloads = (
        tuple(replace(owner, today={}) for owner in owners)
        for owners in (design.sites, design.workloads)
    )
    return replace(design, sites=sites, workloads=workloads)


def kinds_ordered(design):
    return {item.kind for item in assessment_of(assess(design).advice).order_items}


@pytest.mark.slow
def test_work_beyond_a_signed_plan_leaves_the_signature_as_it_was():
    small = parse(ESTATE.replace("volume_gb: 9000", "volume_gb: 1000")).design
    design = signed(assess(design_with_plan(assess(small).advice)).advice, "1.0", "2027-01-04")
    assert kinds_ordered(design) == {Kind.UPGRADE}
    done = parse(write(typed(design, SITE, "volume_gb", "9000"))).design
    assert done.signed == design.signed
    assert not kinds_ordered(done)
    assert [row.progress for row in taken_rows(done)] == [Progress.DONE]


@pytest.mark.slow
def test_a_finished_offsite_backup_is_still_judged():
    text = ESTATE.replace("backup: yes", "backup: no")
    text = text.replace("disk_gb: 1000", "disk_gb: 1000, disaster: {outage: 7 d, loss: 2 d}")
    planned = design_with_plan(assess(parse(text).design).advice)
    assert kinds_ordered(planned) == {Kind.BACKUP_CAPACITY}
    assert assess(finished(planned)).status == assess(planned).status == "met"
    assert not kinds_ordered(finished(planned))


@pytest.mark.slow
@pytest.mark.parametrize("choice", ["small-server", "second-site"])
def test_a_finished_domain_controller_is_not_ordered(choice):
    second = """- {name: B, role: dr, standing: yes, host_release: 2022, host_count: 1,
   host_cores: 16, host_installed_memory: 96, volume_gb: 8000}
links:
- {between: [A, B], replica_mbps: 100}
workloads:"""
    replica = "disk_gb: 1000, second_copy: {site: B}, wishes: {second_copy: hyper-v-replica}"
    two_sites = ESTATE.replace("workloads:", second).replace("disk_gb: 1000", replica)
    two_sites = two_sites.replace("instances: 2,", "instances: 2, second_copy: {site: none},")
    design = parse(two_sites if choice == "second-site" else ESTATE).design
    decisions = numbered_decisions(assess(design).advice)
    (key,) = (each.id for each in decisions if each.decision.topic == "all-controllers-inside")
    planned = choose(design, key, choice)
    assert kinds_ordered(planned) & {Kind.SMALL_SERVER, Kind.NEW_MACHINE}
    assert not kinds_ordered(finished(planned))


@pytest.mark.slow
def test_the_overview_shows_a_done_row():
    at = opened_page("en", hospital(), "overview", answers=False)
    row = row_with(at, "4,000 GB")
    assert "Done" in row_lines(at)[row]
    options_in(at, row)
    assert "4,000 GB" in text_in(at, f"decision-{row}")
