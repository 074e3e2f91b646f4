"""A reused storage system has to hold the vSphere VMs as well until the move is accepted."""

import pytest

from documents.report import report
from facts.design_file import parse
from knowledge.briefing.emphasis.room_for_move import arrays_that_may_lack_room_for_move
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.reasoning.advisor import advise

DESIGN = """
schema: 1
sites:
- {name: Office, host_release: 2025, host_count: 3, host_memory: 256, host_cores: 16,
   shared_storage: {iscsi: yes}, vsphere: {leaving: yes, hosts: 3, host_memory: 256}, %s}
workloads:
- {name: Apps, site: Office, product: other, processors: 4, memory: 8, %s}
"""
TYPED = "instances: 10, disk_gb: 1000"
WORDS, PROMISE = "if the vSphere VMs are on this storage system", "At every stage"


def advised(storage, vms=TYPED):
    loaded = parse(DESIGN % (storage, vms))
    assert loaded.design, loaded.problems
    return advise(loaded.design, "2027-01-04")


def kept(gb):
    return f"existing: {{storage: yes}}, volume_gb: {gb}"


def shortfalls(advice):
    return [room.shortfall_tb for room in arrays_that_may_lack_room_for_move(advice)]


def test_the_shortfall_is_what_both_sets_of_vms_need_beyond_the_storage_system():
    [more], [less] = shortfalls(advised(kept(16000))), shortfalls(advised(kept(18000)))
    assert more >= 4.3  # the disks alone: 2 x 10,000 - 16,000 GB
    assert more - less == pytest.approx(2.15, abs=0.1)  # 2,000 GB
    assert shortfalls(advised(kept(30000))) == []
    assert shortfalls(advised("volume_gb: 16000")) == [], "a new array holds no vSphere VMs"
    assert shortfalls(advised("existing: {storage: yes}")) == [None]


def test_a_vm_counts_with_its_used_space_if_that_is_known():
    listed = (
        'machines: "name,processors,memory_gb,disk_gb,used_gb\\na,4,8,5000,%s\\nb,4,8,5000,\\n"'
    )
    [full], [thin] = (shortfalls(advised(kept(15000), listed % used)) for used in ("", "1000"))
    assert full - thin == pytest.approx(4.3, abs=0.1)  # 4,000 GB


@pytest.mark.release
def test_the_summary_states_the_shortfall_and_nothing_else_changes():
    tight, roomy = advised(kept(16000)), advised(kept(30000))
    summary, _, rest = report(tight, "en").partition("\n## 2.")
    assert WORDS in summary
    assert PROMISE not in rest
    assert "TB 不足する" in report(tight, "ja").partition("\n## 2.")[0]
    assert WORDS not in report(roomy, "en")
    assert PROMISE in report(roomy, "en")
    assert assessment_of(tight).exit_status == assessment_of(roomy).exit_status
    ordered = [
        [(item.price_code, item.count) for item in assessment_of(one).order_items]
        for one in (tight, roomy)
    ]
    assert ordered[0] == ordered[1]
