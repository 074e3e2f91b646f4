"""The rationale says which version it is and what changed since the signed one."""

from dataclasses import replace
from functools import cache

import pytest

from documents.chapters import changes
from documents.report import report
from documents.writing.context import Context
from documents.writing.plain_text import strip_markdown_formatting
from facts.design_file import parse, write
from facts.sections.left_out import LeftOut
from knowledge.reasoning.advisor import advise
from knowledge.search.comparison.signing import changes_since_signing, signed
from knowledge.search.proposals.variants import recommended
from screens.session.design_edits import Place, with_answers_at_place, with_site_or_workload_renamed
from tests.support.paths import ROOT

SIGNED_ON, TODAY = "2026-12-04", "2026-12-26"


def design(desktops=4, hosts=3, memory=32, head="", open_sizes=False):
    machines = "".join(f"    RDSH{n:02},8,{memory},150,Desktops\n" for n in range(1, desktops + 1))
    sizes = "" if open_sizes else "host_cores: 32, host_memory: 400, "
    loaded = parse(f"""schema: 1
customer: A City
{head}
sites:
- {{name: Main, host_release: 2022, host_count: {hosts}, {sizes}shared_storage: {{iscsi: yes}}}}
workloads:
- name: Ledger
  site: Main
  product: other
  guest_system: 2022
  memory: 16
  processors: 4
  disk_gb: 100
  survive: {{host: yes}}
- name: Group 1
  generated_name: Group 1
  site: Main
  product: other
  guest_system: 2022
  instances: {min(desktops, 64)}
  machines: |
    name,processors,memory_gb,disk_gb,purpose
{machines}""")
    assert loaded.design, loaded.problems
    return loaded.design


def sign(unsigned, name="1.0"):
    return parse(write(signed(recommended(unsigned, SIGNED_ON), name, SIGNED_ON, "Sato"))).design


@cache
def first():
    return sign(design())


def revised(later, earlier=None):
    return replace(later, signed=(earlier or first()).signed)


def context_of(own, language="en", date=TODAY):
    return Context(recommended(own, date), language)


def cells(blocks):
    return [
        [strip_markdown_formatting(cell).strip() for cell in row]
        for row in list(blocks)[-1].rows[1:]
    ]


def section(context):
    """The opening sentences, and the rows by their areas."""
    lead, *blocks = changes.SECTION.write(context)
    areas, area = {}, ""
    for name, *row in cells(blocks):
        areas.setdefault(area := name or area, []).append(row)
    return lead, areas


def test_before_a_signature_only_japanese_has_a_revision_table():
    english, japanese = (
        context_of(design(head="version: '0.9'"), tongue) for tongue in ("en", "ja")
    )
    assert (
        strip_markdown_formatting(changes.byline(english))
        == "For A City | Version 0.9, not yet approved | 26 December 2026"
    )
    assert not list(changes.revision_history_table(english))
    assert cells(changes.revision_history_table(japanese)) == [["0.9", TODAY, "初版", "承認待ち"]]
    assert not changes.SECTION.applies(english)


def test_an_unchanged_design_stays_the_approved_version():
    context = context_of(first())
    assert "Version 1.0, approved" in strip_markdown_formatting(changes.byline(context))
    assert not list(changes.revision_history_table(context))
    assert cells(changes.revision_history_table(context, always=True)) == [
        ["1.0", SIGNED_ON, "First issue.", "Approved by Sato"]
    ]
    assert not changes.SECTION.applies(context)


def test_added_machines_are_named_by_their_system_with_demand_and_order():
    earlier = sign(design(desktops=9, memory=48, open_sizes=True))
    context = context_of(
        revised(design(15, memory=48, head="version: '1.1'", open_sizes=True), earlier)
    )
    lead, areas = section(context)
    assert areas["Scope"] == [["Desktops", "9 VMs", "15 VMs (6 VMs added)"]]
    # 4 + 9 × 8 vCPUs and 16 + 9 × 48 GB, then six machines more
    assert [row[1:] for row in areas["VM sizes"][:2]] == [
        ["76 vCPUs", "124 vCPUs"],
        ["448 GB", "736 GB"],
    ]
    (server,) = (row for row in areas["To buy"] if row[0] == "Server")
    assert "GB of memory" in server[1] != server[2]
    assert "Conditions" not in areas
    assert "the results" in lead.partition("Unchanged")[2]
    version, _, summary, state = cells(changes.revision_history_table(context))[-1]
    assert (version, state) == ("1.1", "Not yet approved")
    assert "6 VMs of Desktops" in summary


@pytest.mark.parametrize("language", ["en", "ja"])
def test_every_version_has_a_summary(language):
    second = sign(revised(design(desktops=6)), "1.1")
    rows = cells(
        changes.revision_history_table(context_of(revised(design(6, hosts=4), second), language))
    )
    assert [row[0] for row in rows[:2]] == ["1.0", "1.1"]
    assert "Desktops" in rows[1][2]
    assert "Desktops" not in rows[2][2]
    assert "1.1" in rows[2][0]
    assert {"en": "the order list", "ja": "調達品"}[language] in rows[2][2]


def test_a_changed_condition_is_named_and_leaves_only_the_sizes_unchanged():
    context = context_of(revised(design(hosts=4)))
    summary = cells(changes.revision_history_table(context))[-1][2]
    assert summary.startswith("Number of hosts: from 3 to 4. This changes the order list")
    assert "“" not in summary
    unchanged = section(context)[0].partition("Unchanged")[2]
    assert "the present size of the VMs" in unchanged
    assert "demand" not in unchanged


def test_a_changed_answer_shows_its_verdicts_and_order_lines():
    _, areas = section(context_of(revised(design(hosts=1))))
    assert ["Number of hosts", "3", "1"] in areas["Conditions"]
    assert areas["Results"][0] == ["Overall result", "met", "not met"]
    assert ["Server", "3", "1"] in areas["To buy"]
    assert "Scope" not in areas
    assert "Group 1" not in str(areas)


def test_machines_that_are_left_out_are_not_called_removed():
    gone = [LeftOut(vm, "chosen") for vm in design().workloads[1].machines[3:]]
    _, areas = section(context_of(revised(replace(design(3), left_out=tuple(gone)))))
    assert [row[1:] for row in areas["Scope"]] == [
        ["4 VMs", "3 VMs (RDSH04 left out)"],
        ["0 VMs", "1 VM"],
    ]


@pytest.mark.slow
def test_hundreds_of_resized_machines_take_one_row():
    earlier = sign(design(700, hosts=16, memory=2, open_sizes=True))
    _, areas = section(context_of(revised(design(700, 16, memory=4, open_sizes=True), earlier)))
    assert [row[1:] for row in areas["Scope"]] == [["1,400 GB of memory", "2,800 GB of memory"]]
    assert sum(map(len, areas.values())) < 15


def test_a_size_that_is_withdrawn_is_not_called_zero():
    ledger, group = design().workloads
    answers = {key: value for key, value in ledger.answers.items() if key != "disk_gb"}
    later = replace(design(), workloads=(replace(ledger, answers=answers), group))
    _, areas = section(context_of(revised(later)))
    assert areas["Scope"] == [["Size of Ledger", "100 GB of disk", "not specified"]]


def test_machines_that_are_only_grouped_otherwise_are_no_change():
    ledger, group = design().workloads
    halves = (
        replace(group, name=name, machines=own, answers={**group.answers, "instances": 2})
        for name, own in (("A", group.machines[:2]), ("B", group.machines[2:]))
    )
    assert not changes.SECTION.applies(
        context_of(revised(replace(design(), workloads=(ledger, *halves))))
    )


def test_the_calendar_is_named_as_the_cause():
    # the support of Windows Server 2022 ends in October 2031
    context = context_of(first(), date="2032-01-01")
    lead, areas = section(context)
    assert "Version 1.0, reassessed" in strip_markdown_formatting(changes.byline(context))
    assert set(areas) == {"Results", "Risks"}
    assert all("a date has passed" in row[2] for rows in areas.values() for row in rows)
    assert "the order list" in lead.partition("Unchanged")[2]


@pytest.mark.parametrize(
    ("language", "role"),
    [
        ("en", "Approver of version 1.0, before the reassessment"),
        ("ja", "承認 (再判定前の第 1.0 版)"),
    ],
)
def test_a_reassessed_version_says_who_approved_which_version_and_when(language, role):
    context = context_of(first(), language, "2032-01-01")
    assert cells(changes.approval_signature_table(context))[-1] == [role, "Sato", SIGNED_ON, ""]


def test_a_risk_that_disappears_is_no_reassessment_but_is_told_beside_an_edit():
    (version,) = first().signed
    advised = (*version.advised, ("device-must-sign/site:Main", "warning"))
    earlier = replace(first(), signed=(replace(version, advised=advised),))
    assert changes.is_approved(context_of(earlier))
    edited = context_of(revised(design(hosts=4), earlier))
    assert any("newer guidance" in now for _, _, now in section(edited)[1]["Risks"])
    assert cells(changes.approval_signature_table(edited))[-1] == ["Approver", "", "", ""]


@cache
def two_sites():
    text = """schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
- {name: DR, role: dr, host_release: 2025, host_count: 1}
links:
- {between: [Main, DR], replica_mbps: 100}
workloads:
- {name: Apps, site: Main, product: other, instances: 12, tolerated: {outage: 15 min}}
- {name: Web, site: Main, product: other, depends_on: Apps, survive: {site: yes}}
"""
    return sign(parse(text).design)


def renamed(own, kind, *steps):
    for old, new in steps:
        own = with_site_or_workload_renamed(own, Place(kind, (old,)), new)
    return parse(write(own)).design


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "steps"),
    [
        ("workload", [("Apps", "Tills")]),
        ("workload", [("Apps", "X"), ("Web", "Apps"), ("X", "Web")]),
        ("site", [("Main", "Aachen")]),
    ],
)
def test_renaming_hides_no_edit(kind, steps):
    edited = two_sites()
    for place, answers in (
        (Place("workload", ("Apps",)), {"tolerated.outage": 8 * 3600}),
        (Place("site", ("Main",)), {"host_count": 4}),
        (Place("link", ("DR", "Main")), {"replica_mbps": 50}),
    ):
        edited = with_answers_at_place(edited, place, answers)
    plain, with_new_name = (
        {
            area: sorted(row[1:] for row in rows)
            for area, rows in section(context_of(own))[1].items()
        }
        for own in (edited, renamed(edited, kind, *steps))
    )
    assert len(plain["Conditions"]) == 3
    assert [steps[0][0], steps[-1][1]] in with_new_name.pop("Scope")
    assert with_new_name == plain


def test_renaming_a_system_on_which_another_depends_keeps_the_approval():
    assert changes.is_approved(context_of(renamed(two_sites(), "workload", ("Apps", "Tills"))))


@pytest.mark.slow
def test_a_name_that_is_used_again_hides_no_added_or_removed_system():
    def compared(own):
        return changes_since_signing(recommended(own, TODAY), TODAY).answers

    apps, _ = two_sites().workloads
    later = renamed(two_sites(), "workload", ("Apps", "Tills"))
    grown = compared(replace(later, workloads=(*later.workloads, apps)))
    assert grown.added == (("workload", "Apps"),)
    assert "Tills" not in {own.name for own in grown.answers}
    shrunk = renamed(replace(two_sites(), workloads=(apps,)), "workload", ("Apps", "Web"))
    assert len(compared(shrunk).removed) == 1


@pytest.mark.slow
def test_newer_knowledge_is_compared_with_what_was_signed():
    (version,) = first().signed
    ordered = tuple(
        (key, "2" if key.startswith("server/") else count) for key, count in version.ordered
    )
    version = replace(
        version, ordered=ordered, assessed=(("overall", "at-risk"), *version.assessed[1:])
    )
    context = context_of(replace(first(), signed=(version,)))
    assert section(context)[1] == {
        "Results": [
            ["Overall result", "at risk", "met (newer guidance)"],
            ["Condition “Shortfall in the signed order” (Main)", "–", "Applies (newer guidance)"],
        ]
    }
    assert "The signed order for Main lacks 1 server." in report(context.advice, "en")
    assert len(changes_since_signing(context.advice, TODAY).reordered) == 1


def test_a_signature_without_order_lines_says_that_they_are_worked_out_again():
    earlier = replace(first(), signed=(replace(first().signed[0], ordered=()),))
    lead, areas = section(context_of(parse(write(revised(design(hosts=4), earlier))).design))
    assert "worked out again" in lead
    assert ["Server", "3", "4"] in areas["To buy"]


def test_the_oldest_signatures_claim_nothing_that_they_did_not_record():
    path = ROOT / "tests/released/1.1/signed.yaml"
    lead, areas = section(context_of(parse(path.read_bytes()).design))
    assert "did not record" in lead
    assert "the results" not in lead
    assert [row[1:] for row in areas["Conditions"]] == [["8", "16"]]


def test_an_unreadable_signature_is_said_to_be_so():
    broken = replace(first(), signed=(replace(first().signed[0], design="["),) * 2)
    context = Context(advise(broken, TODAY), "en")
    assert all(
        "cannot be read" in row[2] for row in cells(changes.revision_history_table(context))[1:]
    )
    assert not changes.SECTION.applies(context)
