"""Without shared storage: a replica for the host failure and an off-site backup for the site."""

import pytest

from diagrams.views import cached_diagram_of_advice
from documents.report import report
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.assessment.model import Measure, Status
from knowledge.estate.blueprint.model import Event
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.explain.obstacles import obstacles_to_design
from knowledge.reasoning.explain.unfollowed import displaced_wishes_and_overrides
from knowledge.search.changes import Point
from knowledge.search.methods.table import MethodTable, chosen_method
from knowledge.search.proposals.variants import recommended
from knowledge.search.trials import advice_after
from knowledge.text.search.methods import method_row_texts
from tests.support.finished_designs import finished
from tests.support.jobs.cures import design_with_method

AS_OF = "2026-12-26"
HOST, SITE = Event.HOST, Event.SITE
REPLICA, BACKUP, AZURE = "hyper-v-replica", "backup-restore", "azure-site-recovery"
MINUTE, HOUR = 60, 3600
RESTORE = "backup: yes, backup_hours: 24, restore_mb_s: 100, lead_hours: 8"
WITH_AZURE = f"{RESTORE}, azure: yes, azure_mbps: 500"


def advice_on(wish="", offsite=WITH_AZURE, outage="2 h", loss="1 d", hosts=2, site=""):
    wishes = f", wishes: {{second_copy: {wish}}}" if wish else ""
    text = f"""schema: 1
sites:
- {{name: S, host_release: 2022, host_count: {hosts}, standing: yes, offsite: {{{offsite}}},
   shared_storage: {{fc-san: no, iscsi: no, shared-sas: no, smb3: no, s2d: no}}{site}}}
workloads:
- {{name: FS, site: S, product: file-server, deployment: standalone, disk_gb: 1000,
   survive: {{site: yes}}, tolerated: {{loss: 15 min, outage: {outage}}},
   disaster: {{loss: {loss}, outage: 3 d}}{wishes}}}
"""
    return finished(text, AS_OF, propose=True)


def built(advice):
    workload = blueprint_of(advice).workloads["FS"]
    return chosen_method(workload, HOST), chosen_method(workload, SITE)


@pytest.mark.parametrize("wish", ["", REPLICA, BACKUP])
def test_each_event_is_judged_by_its_own_copy(wish):
    advice = advice_on(wish)
    assert built(advice) == (REPLICA, BACKUP)
    assert not obstacles_to_design(advice)
    assert not displaced_wishes_and_overrides(advice)
    rows = {
        (event, measure): assessment_of(advice).recovery_row("FS", event, measure)
        for event in (HOST, SITE)
        for measure in (Measure.RTO, Measure.RPO)
    }
    assert {row.status for row in rows.values()} == {Status.MET}
    assert rows[HOST, Measure.RTO].achieved == (15 * MINUTE, HOUR)
    assert rows[HOST, Measure.RPO].achieved == (5 * MINUTE, 10 * MINUTE)
    assert rows[SITE, Measure.RPO].achieved == (24 * HOUR, 24 * HOUR)
    # 1,000 GiB at 100 MB/s; the replica is not restored
    assert rows[SITE, Measure.RTO].achieved[0] == 8 * HOUR + 10_738 + 15 * MINUTE


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({"wish": AZURE}, ("", AZURE)),
        ({"outage": "10 min"}, (REPLICA, BACKUP)),  # Azure would be no faster
        ({"loss": "4 h"}, ("", AZURE)),  # the backup is a day old
        ({"loss": "4 h", "wish": BACKUP}, (REPLICA, BACKUP)),
        ({"loss": "4 h", "offsite": RESTORE}, (REPLICA, BACKUP)),
        ({"loss": "15 min"}, ("", AZURE)),  # no backup is that recent
        ({"offsite": "backup: no"}, (REPLICA, "")),
        ({"offsite": RESTORE, "hosts": 1}, ("", BACKUP)),
        ({"offsite": RESTORE, "site": ", machine_backup: none"}, (REPLICA, "")),
    ],
)
def test_neighbours(answers, expected):
    assert built(advice_on(**answers)) == expected


def test_an_unknown_backup_leaves_the_choice_open():
    unknown = [(Point("site", ("S",), "offsite.backup"), "unknown")]
    advice = advice_after(advice_on(), unknown)
    decision = advice.decision("second_copy", "FS")
    assert not decision.chosen
    assert {REPLICA, AZURE} <= set(decision.racing)
    assert assessment_of(advice).recovery_row("FS", SITE, Measure.RTO).status is Status.UNKNOWN


@pytest.mark.parametrize(("event", "method"), [(HOST, REPLICA), (SITE, BACKUP)])
def test_either_row_leads_from_azure_to_both(event, method):
    table = MethodTable(advice_on(AZURE), "FS", "DR")
    row = table.method_row(event, method)
    assert row.is_viable
    assert (row.workload.copy.kind, row.workload.offsite.kind) == (REPLICA, BACKUP)
    assert built(recommended(design_with_method(table, row), AS_OF)) == (REPLICA, BACKUP)


def test_site_recovery_conflicts_with_the_replica():
    row = MethodTable(advice_on(), "FS", "DR").method_row(SITE, AZURE)
    assert row.conflict.chosen.id == REPLICA
    assert row.conflict.instead.id == AZURE  # it is back within the 2 h of a host failure
    assert "site-recovery-is-not-chained" in [
        record.id for record in method_row_texts(row, "en").records
    ]


def test_both_are_described_drawn_and_set_up():
    advice = advice_on()
    home, backup = cached_diagram_of_advice(advice, "en").topology.bands.values()
    assert (home.local.kind, backup.card) == (REPLICA, "/off-site")
    assert "copy-by-backup-restore" in {task.id for task in advice.tasks}
    assert "and an off-site backup" in report(advice, "en")
