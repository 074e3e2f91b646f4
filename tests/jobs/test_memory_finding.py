"""A finding on a lack of memory says what is short, and holds nothing else against an option."""

import pytest

from facts.design_file import parse
from hyperv_ha_advisor import assess, choose, report
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.designs.design_files import rows_of

SIZE = "site: Main, processors: 2, disk_gb: 100"
OLD = f"- {{name: Old, product: other, guest_system: 2012R2, memory: 4, {SIZE}}}"


def design(host_memory=120, rpo="0", storage="shared_storage: {iscsi: yes}", further=""):
    """The VMs need 256 GB, and two hosts of 120 GB offer 240."""
    loaded = parse(f"""
schema: 2
as_of: 2027-01-08
sites:
- {{name: Main, host_release: 2025, host_count: 3, host_memory: {host_memory}, {storage}}}
workloads:
- {{name: DC, product: ad-domain-controller, deployment: multi-master, instances: 2, memory: 8,
    tolerated: {{rto: 15 min, rpo: {rpo}}}, {SIZE}}}
- {{name: App, product: other, instances: 10, memory: 24, tolerated: {{rto: 2 h}}, {SIZE}}}
{further}""")
    assert not loaded.problems
    return loaded.design


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ({}, ("at-risk", "no-room")),
        ({"host_memory": 256}, ("met", "changes-arrive-later")),
        ({"rpo": "5 min"}, ("met", "copy-lags")),
        ({"storage": "wishes: {platform: standalone}"}, ("at-risk", "copy-lags")),
    ],
    ids=["short", "roomy", "within-the-rpo", "no-restart-anyway"],
)
def test_changes_that_a_controller_loses_only_for_lack_of_room_have_that_cause(given, expected):
    row = rows_of(assess(design(**given)), "host-loss", "rpo")["DC"]

    assert (row.status, row.reason) == expected


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_lack_of_memory_is_not_blamed_on_a_replica(language):
    text = report(assess(design()), language)

    assert phrase("findings.memory.remaining.no-room", language) in text
    assert phrase("assessment.reason.copy-lags", language) not in text


@pytest.mark.slow
def test_a_risk_accepted_elsewhere_is_no_drawback_of_an_alternative():
    given = design(further=OLD)
    rows = assess(given).to_dict()["customer_decisions"]
    [old] = (row["id"] for row in rows if "2012 R2" in str(row["choices"]))
    text = report(assess(choose(given, old, "accept")), "en")

    assert "Alternative: increase" in text
    assert phrase("findings.after.result.at-risk", "en") not in text
