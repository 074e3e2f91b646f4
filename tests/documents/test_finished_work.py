"""Work that is done after the signature is called done, and its purchase is not called dropped."""

from functools import cache

import pytest

from documents.chapters import changes
from documents.summaries.comparison import changes_since_signing_markdown
from documents.writing.context import Context
from facts.design_file import parse, write
from hyperv_ha_advisor import choose
from knowledge.customer_decisions.approval.approving import approved
from knowledge.customer_decisions.log.replies import listed_decisions
from knowledge.search.comparison.signing import changes_since_signing
from knowledge.search.proposals.variants import recommended
from knowledge.text.plan.minutes import design_with_plan
from screens.session.design_edits import Place, with_answers_at_place, with_site_or_workload_renamed
from tests.support.jobs.existing_cluster import (
    BACKUP,
    CONTROLLER,
    EXISTING_CLUSTER,
    MEMORY,
    PATHS,
    WITNESS,
)
from tests.support.outputs.rationale import tables

pytestmark = pytest.mark.slow

DATE, SITE = "2027-01-08", Place("site", ("Main",))
MEMORY_IS_DONE = "The work for “No. 2: Memory at Main” is done."
UPGRADE = "Upgrade (memory of each host from 96 to 192 GB)"


def reopened(design):
    return recommended(parse(write(design)).design, DATE)


def chosen(design, number, choice):
    (row,) = (row for row in listed_decisions(reopened(design)) if row.number == number)
    return choose(design, row.id, choice)


@cache
def signed():
    design = design_with_plan(reopened(parse(EXISTING_CLUSTER).design))
    for number, choice in ((BACKUP, "copy-backup"), (CONTROLLER, "small-server")):
        design = chosen(design, number, choice)
    return approved(reopened(design), "1.0", DATE)


def history(design, language="en"):
    """What the revision history says of the latest version."""
    (table,) = changes.revision_history_table(Context(reopened(design), language))
    return tables(table)[0][-1][2]


def changed(design):
    """The present cell of each item in the rationale's table of changes."""
    (table,) = tables("\n\n".join(changes.SECTION.write(Context(reopened(design), "en"))))
    return {item: now for _, item, _, now in table[1:]}


def compared(design):
    return changes_since_signing_markdown(changes_since_signing(reopened(design), DATE), "en")


def test_marked_work_is_done_and_the_other_upgrades_are_not_mentioned():
    design = chosen(signed(), MEMORY, "done")
    assert changed(design) == {UPGRADE: "Done", "No. 2: Memory at Main": "Done"}
    assert history(design).startswith(MEMORY_IS_DONE)
    assert "の対策を実施" in history(design, "ja")
    assert history(approved(reopened(design), "1.1", DATE)) == MEMORY_IS_DONE
    assert MEMORY_IS_DONE in compared(design)
    assert [[row[-1] for row in table[1:]] for table in tables(compared(design))] == [["Done"]] * 3


def test_all_that_was_bought_for_the_work_is_done():
    design = signed()
    for number in (WITNESS, MEMORY, PATHS, BACKUP, CONTROLLER):
        design = chosen(design, number, "done")
    assert {"Small server", "Off-site backup", UPGRADE} < changed(design).keys()
    assert {*changed(design).values()} == {"Done"}
    assert history(design).startswith("5 planned changes are done.")
    assert {row[-1] for table in tables(compared(design)) for row in table[1:]} == {"Done"}


@pytest.mark.parametrize("installed", [192, 256])
def test_installed_values_count_as_done(installed):
    design = with_answers_at_place(signed(), SITE, {"host_installed_memory": installed})
    assert changed(design)[UPGRADE] == changed(design)["No. 2: Memory at Main"] == "Done"
    assert history(design).startswith(MEMORY_IS_DONE)
    assert "dropped" not in compared(design)


def test_a_part_of_the_work_is_done_without_its_decision():
    design = with_answers_at_place(signed(), SITE, {"networks.iscsi-host.redundancy": "mpio"})
    assert changed(design) == {"Upgrade (a second network port in each host for iSCSI)": "Done"}
    assert "is done." in history(design)


def test_less_than_was_agreed_is_not_done():
    design = with_answers_at_place(signed(), SITE, {"host_installed_memory": 160})
    assert changed(design) == {UPGRADE: "2 (from 160 to 192 GB)"}
    assert "Now to buy: 2 × Upgrade, memory of each host from 160 to 192 GB." in compared(design)


def test_a_withdrawn_purchase_is_dropped_beside_one_that_is_done():
    design = chosen(chosen(signed(), MEMORY, "done"), CONTROLLER, "withdraw")
    assert (changed(design)[UPGRADE], changed(design)["Small server"]) == ("Done", "–")
    assert "Small server: dropped." in compared(design)


def test_work_is_done_at_a_site_that_was_renamed():
    design = with_site_or_workload_renamed(chosen(signed(), MEMORY, "done"), SITE, "Leeds")
    assert changed(design)[UPGRADE] == "Done"
    assert "dropped" not in compared(design)
