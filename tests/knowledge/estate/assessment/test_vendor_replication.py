"""VM replication by another vendor is judged by its stated interval. Model-labelled."""

import io
import zipfile

import pytest

from documents.handover.files import make_handover_file
from documents.report import in_one
from facts.design_file import parse
from hyperv_ha_advisor.api import assess
from knowledge.estate.blueprint.model import Event
from knowledge.search.methods.table import method_table

TWO_SITES = """\
schema: 1
as_of: 2026-12-29
sites:
- {name: Main, host_release: 2025, host_count: 3, host_cores: 16, host_memory: 256,
   shared_storage: {iscsi: yes}}
- {name: DR, role: dr, host_release: 2025, host_count: 2, host_cores: 16, host_memory: 256,
   shared_storage: {iscsi: yes}}
links: [{between: [Main, DR], replica_mbps: 100}]
workloads:
- name: App
  site: Main
  processors: 4
  memory: 32
  disk_gb: 500
"""
STATED = "wishes: {second_copy: vendor-replication}"
FILE_CLUSTER = "product: file-server\n  deployment: clustered\n  guest_storage: {vhd-set: yes}"


def design(interval, loss, *, product="product: other", wish=STATED):
    copy = f"changed_gb: 20, interval: {interval}" if interval else "changed_gb: 20"
    lines = (product, f"disaster: {{outage: 4 h, loss: {loss}}}", f"second_copy: {{{copy}}}", wish)
    return parse(TWO_SITES + "".join(f"  {line}\n" for line in lines)).design


def row_of(result, measure, event="site-loss"):
    rows = result.assessment.rows
    return next(row for row in rows if (row.event, row.measure) == (event, measure))


@pytest.mark.parametrize(
    ("interval", "loss", "status", "seconds"),
    [
        ("1 h", "30 min", "not-met", (3600, 7200)),
        ("15 min", "1 h", "met", (900, 1800)),
        ("20 min", "30 min", "at-risk", (1200, 2400)),
        ("10 s", "0", "not-met", (10, 20)),
    ],
)
def test_one_to_two_intervals_are_lost(interval, loss, status, seconds):
    result = assess(design(interval, loss))
    assert (result.status, row_of(result, "rpo").achieved) == (status, seconds)
    assert row_of(result, "rto").achieved == (15 * 60, 60 * 60)


@pytest.mark.parametrize("interval", ["", "not-stated", "unknown"])
def test_without_an_interval_only_the_loss_is_unknown(interval):
    result = assess(design(interval, "1 d"))
    loss = row_of(result, "rpo")
    assert (loss.status, loss.achieved) == ("unknown", None)
    assert [key.question for key in loss.missing] == ["second_copy.interval"]
    assert row_of(result, "rto").status == "met"


def test_a_vhd_set_is_left_behind():
    result = assess(design("15 min", "1 h", product=FILE_CLUSTER))
    assert (result.status, row_of(result, "rto").reason) == ("not-met", "shared-disks-not-copied")


@pytest.mark.slow
def test_software_is_ordered_and_nothing_of_hyper_v_replica_is_built():
    result = assess(design("15 min", "1 h"))
    assert {item.price_code: item.count for item in result.assessment.order_items}[
        "replication-software"
    ] == 1
    with zipfile.ZipFile(io.BytesIO(make_handover_file("build", result.advice, "en"))) as plan:
        text = "".join(
            plan.read(name).decode() for name in plan.namelist() if name.endswith(".ps1")
        )
        document = next(name for name in plan.namelist() if name.endswith(".docx"))
        with zipfile.ZipFile(io.BytesIO(plan.read(document))) as word:
            assert "guide, not by these scripts" in word.read("word/document.xml").decode()
    assert "Enable-VMReplication" not in text
    assert "Set-VMReplicationServer" not in text
    assert "Create the Hyper-V Replica Broker" not in in_one(result.advice, "en")
    assert result.assessment.blueprint.choice("replica_broker", "DR").option == "nothing"


@pytest.mark.slow
@pytest.mark.parametrize(("wish", "is_shown"), [(STATED, True), ("", False)])
def test_it_is_a_row_of_the_methods_only_where_it_is_stated(wish, is_shown):
    table = method_table(assess(design("", "1 h", wish=wish)).advice, "App", "New")
    shown = {
        method.id for event in (Event.HOST, Event.SITE) for method in table.ranked_methods(event)
    }
    assert ("vendor-replication" in shown) == is_shown


def test_a_tier_carries_the_interval():
    text = f"{TWO_SITES}  product: other\n  tier: Gold\n  {STATED}\n"
    tiers = "tiers: [{name: Gold, disaster: {loss: 1 h}, second_copy: {interval: 1 h}}]\n"
    result = assess(parse(text + tiers).design)
    assert row_of(result, "rpo").achieved == (3600, 7200)


@pytest.mark.slow
@pytest.mark.parametrize("wish", [STATED, "wishes: {second_copy: hyper-v-replica}"])
def test_the_vendors_confirmation_is_a_condition_of_its_copy_alone(wish):
    result = assess(design("5 min", "1 h", wish=wish))
    report = in_one(result.advice, "en")
    assert result.status == "met"
    assert ("the vendor confirms what its replication achieves" in report) == (wish == STATED)
    assert ("Confirm that the product can replicate and fail over" in report) == (wish == STATED)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["fc-san", "smb3"])
def test_guidance_on_shares_is_called_followed_only_on_a_share(kind):
    text = TWO_SITES.replace("iscsi", kind) + "  product: other\n"
    lines = in_one(assess(parse(text).design).advice, "en").splitlines()
    followed = [line for line in lines if line.startswith("- Followed")]
    assert any("SMB 3 file share" in line for line in followed) == (kind == "smb3")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "remedy"),
    [
        ("en", "create VMs with `New-VM -Version` in a version that both support"),
        ("ja", "両方が対応する構成バージョンを `New-VM -Version` に指定して"),
    ],
)
@pytest.mark.parametrize("release", ["2019", "2025"])
def test_older_hosts_at_the_target_are_told_with_the_remedy_for_new_vms(language, remedy, release):
    text = TWO_SITES.replace("dr, host_release: 2025", f"dr, host_release: {release}")
    lines = ("product: other", "disaster: {outage: 4 h}", "second_copy: {interval: 5 min}", STATED)
    result = assess(parse(text + "".join(f"  {line}\n" for line in lines)).design)
    assert (remedy in in_one(result.advice, language)) == (release == "2019")
