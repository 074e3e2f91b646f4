"""A missing figure chooses no architecture, and a result claims no more than was specified."""

import pytest

from facts.design_file import parse
from facts.inventory.reading import read_text
from facts.inventory.to_design import to_design
from facts.inventory.workloads import propose
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess, report
from knowledge.search.proposals.variants import proposal_of
from knowledge.text.search.proposals import recommendation_intro_text, variant_cards

TODAY = "2027-02-01"
STORAGE = (Kind.DRIVE, Kind.ARRAY_CAPACITY, Kind.HOST_CAPACITY)


def imported(column, count=12):
    rows = (f"srv{n:02},4,16,{60 + 30 * (n % 5)},Windows Server 2022" for n in range(count))
    inventory = read_text("\n".join([f"Name,vCPU,Memory (GB),{column},OS", *rows]))
    return assess(to_design(propose(inventory), "en"), TODAY)


def storage_of(result):
    return [cluster["storage"] for cluster in result.to_dict()["clusters"]]


@pytest.mark.slow
@pytest.mark.parametrize("count", [12, 25, 40])
def test_used_space_alone_gives_the_same_storage_with_a_minimum_size(count):
    sized, used = imported("Disk (GB)", count), imported("Used storage (GB)", count)
    assert (storage_of(used), used.status) == (storage_of(sized), sized.status)
    for result, is_minimum in ((sized, False), (used, True)):
        items = [item for item in result.assessment.order_items if item.kind in STORAGE]
        assert {item.at_least for item in items} == {is_minimum}


@pytest.mark.slow
def test_the_summary_says_at_least_of_drives_that_rest_on_used_space():
    summary = report(imported("Used storage (GB)")).split("\n## 2.")[0]
    assert "at least" in next(line for line in summary.splitlines() if "drives" in line).lower()


@pytest.mark.parametrize("language", ["en", "ja"])
def test_a_proposal_says_that_no_target_is_specified(language):
    variants = proposal_of(imported("Disk (GB)").advice).variants
    words = "no RTO or RPO is specified" if language == "en" else "RTO と RPO は未指定"
    assert words in recommendation_intro_text(variants, 0, language)
    assert words in variant_cards(variants, language)[0].status_text


@pytest.mark.slow
@pytest.mark.parametrize(("assurance", "status"), [("no", "at-risk"), ("yes", "met"), ("", "met")])
def test_guests_without_updates_are_at_risk_at_a_new_site_too(assurance, status):
    """Support for Windows Server 2016 ends on 12 January 2027. Paid updates need the contract."""
    stated = f"software_assurance: {{windows: {assurance}}}" if assurance else ""
    design = parse(f"""
schema: 1
{stated}
sites: [{{name: Works, host_release: 2025}}]
workloads:
  - {{name: Apps, site: Works, product: other, guest_system: 2016, instances: 4, processors: 4,
     memory: 16, disk_gb: 150, tolerated: {{outage: 30 min}}}}
""").design
    data = assess(design, TODAY).to_dict()
    assert (data["status"], data["conditions"]) == (status, [])
    if status == "at-risk":
        assert data["plan"]["status"] == "met"
        assert "2016" in data["plan"]["changes"][0]["change"]
