"""A folded band claims no more than it holds, and has the same name at both ends of its arrow."""

import pytest

from diagrams.topology.content.words import Words
from diagrams.topology.diagram import Diagram
from diagrams.topology.layout.slots import band_names_in_one_or_two_lines
from tests.support.designs.pictured_designs import REPLICA, SIZE
from tests.support.each import each
from tests.support.outputs.diagram_checks import assessed, outline, parts, words, words_of

HOSTS = "host_release: 2025, host_cores: 32, host_memory: 400, shared_storage: {iscsi: yes}"
LONG = [f"Add-on {number} of the sales and marketing team" for number in range(12)]
FARM = "product: web-server, stateful: no, instances: 2, wishes: {guest_layer: guest-nlb}"


def replicated(names, *, further="", critical=0):
    """Return replicated systems of one tier, after some ``critical`` ones that take free rows."""
    tiers = dict.fromkeys(map("Core {}".format, range(critical)), "Gold")
    systems = "".join(
        f"- {{name: {name}, tier: {tier}, site: Works, product: other, {SIZE}, {REPLICA}}}\n"
        for name, tier in (tiers | dict.fromkeys(names, "Basic")).items()
    )
    return assessed(f"""
sites: [{{name: Works, host_count: 3, {HOSTS}}}, {{name: Quay, role: dr, host_count: 2, {HOSTS}}}]
tiers: [{{name: Gold, tolerated: {{outage: 1 h}}}}, {{name: Basic, tolerated: {{outage: 8 h}}}}]
workloads:
{systems}{further}""")


@pytest.mark.parametrize(
    ("further", "english", "japanese"),
    [
        ("", "Basic (12 systems)", "Basic (12 件)"),
        (
            f"- {{name: Portal, tier: Basic, site: Works, {FARM}, {SIZE}}}",
            "Some Basic VMs (12 systems)",
            "「Basic」の一部 (12 件)",
        ),
    ],
    ids=["whole", "part"],
)
def test_the_bare_name_of_a_tier_stands_only_for_all_of_it(further, english, japanese):
    """The critical systems and the portal take seven of the eight rows."""
    assessment = replicated(LONG, further=further, critical=6 if further else 7)
    for language, expected in (("en", english), ("ja", japanese)):
        bands = Diagram(assessment, language).topology.bands.values()
        assert {band.names.by_tier[0] for band in bands if LONG[0] in band.workloads} == {expected}


def test_a_tier_with_vms_on_another_cluster_is_a_part():
    blueprint = replicated(LONG[:2]).blueprint
    wording = Words(blueprint, "en")
    for homes, expected in ((set(blueprint.clusters), "Basic"), (set(), "Some Basic VMs")):
        assert wording.band_label("names", LONG[:2], LONG[:2], homes).by_tier[-1] == expected


@pytest.mark.slow
@each("letters", range(2, 7))
def test_both_ends_of_an_arrow_are_named_by_tier_or_neither_is(letters):
    """As the names grow, they first fit on both cards, then only on the wider one, then on none."""
    names = [f"{'帳票管理会計'[:letters]}{number}" for number in range(3)]
    picture = Diagram(replicated(names, critical=7), "ja")
    canvas = picture.canvas()
    drawn = {outline(part): words_of(part)[0] for part in parts(canvas, "band")}
    for row in picture.pages[0].rows:
        left, right = (drawn[rect] for rect in row.rects)
        if "Basic" in left + right or "Gold" in left + right:
            assert left == right


def test_names_that_fit_on_one_card_are_counted_on_the_other():
    names = ["文書共有", "会計DB", "印刷機"]
    shown = words(Diagram(replicated(names, critical=7), "ja").canvas(), "band")
    assert sum(all(name in text for name in names) for text in shown) == 1
    assert sum("ほか" in text for text in shown) == 1
    assert not any("Basic" in text for text in shown)


def test_a_band_names_all_its_tiers_or_else_its_systems():
    blueprint, names = replicated(LONG[:3], critical=2).blueprint, ["Core 0", *LONG[:2]]
    label = Words(blueprint, "en").band_label("names", names, names, set(blueprint.clusters))
    assert all("Gold" in text and "Basic" in text for text in (*label.by_tier, label.tiers))
    assert band_names_in_one_or_two_lines(label, 240, may_wrap=False) == ["Core 0 +2 more"]
