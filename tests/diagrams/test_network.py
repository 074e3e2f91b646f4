"""The drawing of one host's networks."""

from collections import defaultdict
from dataclasses import replace
from functools import cache
from itertools import combinations
from xml.etree import ElementTree

import pytest

from diagrams.canvas import HEIGHT, SIZE, WIDTH, Stroke, Text
from diagrams.dot import as_dot
from diagrams.network import draw_host_network_page, network_page_alternative_text
from diagrams.rendering import render
from documents.handover.build.manual_steps import manual_step_texts
from documents.handover.build.values import values_of_all_clusters
from documents.writing.context import Context
from facts.design import Design, Entity
from facts.sections.prices import Kind
from knowledge.estate.assessment.evaluate import assessment_of
from knowledge.estate.blueprint.cable_plan import Port
from knowledge.estate.blueprint.choices import Choice, Firmness
from knowledge.estate.planning.build import blueprint_of
from knowledge.reasoning.advisor import advise
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.example_advice import AS_OF, advised
from tests.support.random_designs import random_design

S2D = {"host_release": "2025", "shared_storage.s2d": "yes", "wishes.host_storage": "s2d"}
TEAMS = {
    f"networks.{kind}.{question}": answer
    for kind in ("guest-service", "management", "csv")
    for question, answer in (("plan", "own-network"), ("redundancy", "set"))
}
STRETCHED = {"witness.two_places": "yes", "places.replication": "storage-replica"}
SITES = {
    "converged": {**S2D, "s2d.network": "rdma-25", "wishes.network_pattern": "converged"},
    "switchless": {**S2D, "host_count": 2, "s2d.network": "rdma-25"},
    "twelve": {"host_release": "2008R2", "shared_storage.iscsi": "yes", "guests_use_iscsi": "yes"},
    "fibre": {"shared_storage.fc-san": "yes", "adapters_speed": "from-10"},
    "teams": {"shared_storage.s2d": "yes", "adapters": 6, **TEAMS},
    "sas": {"shared_storage.shared-sas": "yes", "adapters_speed": "below-10"},
    "direct": {**S2D, "host_count": 2, "s2d.network": "rdma-25", "guests_use_iscsi": "yes"},
    "share": {"shared_storage.smb3": "yes", "guests_use_iscsi": "yes"},
    "share-on-one-switch": {
        "shared_storage.smb3": "yes",
        "existing.switches": "yes",
        "switches": 1,
    },
    "guests": {"shared_storage.iscsi": "yes", "guests_use_iscsi": "yes"},
    "stretched": {"shared_storage.fc-san": "yes", "guests_use_iscsi": "yes", **STRETCHED},
    "stretched-iscsi": {"shared_storage.iscsi": "yes", **STRETCHED},
    "single": {"host_count": 1, "wishes.platform": "standalone"},
    "unknown": dict.fromkeys(
        ("adapters", "adapters_speed", "guests_use_iscsi", "shared_storage.iscsi"), "unknown"
    ),
}


@cache
def advice_of(case, site="Main"):
    if isinstance(case, int):
        return advise(random_design(case, workloads=1), AS_OF)
    if case == "mistakes":
        return advised("planned-networks-2022")
    answers = {"host_release": "2022", "host_count": 4, "host_edition": "datacenter"}
    answers |= {"wishes.platform": "host-cluster", **SITES[case]}
    workload = Entity("APP", {"site": site, "product": "other"})
    return advise(Design({}, (Entity(site, answers),), (), (workload,)), AS_OF)


def planned(case, site="Main"):
    return blueprint_of(advice_of(case, site))


def texts(canvas, kind=None):
    parts = [part for part in canvas.parts if kind in (None, part.kind)]
    return [text for part in parts for text in part.elements if isinstance(text, Text)]


def names(canvas, kind):
    return [part.name for part in canvas.parts if part.kind == kind]


def overlap(first, second):
    across = min(first.right, second.right) - max(first.left, second.left)
    return across > 0 and min(first.bottom, second.bottom) > max(first.top, second.top)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("case", [*SITES, "mistakes", *range(12)])
def test_every_port_is_drawn_once_and_all_text_is_legible(case, language):
    blueprint = planned(case)
    for site in blueprint.sites:
        canvas = draw_host_network_page(blueprint, site, language)
        lines = network_page_alternative_text(blueprint, site, language).split("\n")
        ports = blueprint.clusters_at(site)[0].described_ports
        # A gap in the numbers would count the ports that nobody has described.
        has_gap = [port.number for port in ports] != [*range(1, len(ports) + 1)]
        numbers = ["–" if has_gap else str(port.number) for port in ports]
        assert names(canvas, "port") == numbers
        switches = len({port.switch for port in ports} - {0})
        if not ports:  # those for a file server are drawn even if no other is settled
            switches = sum(
                line.startswith(phrase("network_picture.port", language, number="+"))
                for line in lines
            )
        assert len(names(canvas, "switch")) == switches
        starts = tuple(phrase("network_picture.port", language, number=n) + ":" for n in numbers)
        told = [line for line in lines if line.startswith(starts)]
        assert len(told) == len(ports)
        for port, start in zip(ports, starts, strict=True):
            alike = " ".join(line for line in told if line.startswith(start))
            for kind in port.networks:
                assert names(canvas, "network").count(kind) == 1
                assert phrase(f"network.short.{kind}", language) in alike
        for text in texts(canvas):
            assert text.size >= SIZE
            assert "…" not in text.text
            assert 0 <= text.rect.left < text.rect.right <= WIDTH
            assert 0 <= text.rect.top < text.rect.bottom <= HEIGHT
        for first, second in combinations(texts(canvas), 2):
            assert not overlap(first.rect, second.rect), (first.text, second.text)


@pytest.mark.parametrize(
    ("case", "kind", "expected"),
    [
        ("converged", "team", ["set"]),
        ("converged", "storage", ["s2d"]),
        ("switchless", "partner", [""]),
        ("twelve", "port", [str(number) for number in range(1, 13)]),
        ("twelve", "storage", ["iscsi"]),
        ("fibre", "storage-path", ["fc-san"] * 2),
        ("teams", "virtual-switch", ["own-switch", "host-switch", "host-switch"]),
        ("share", "storage", ["smb3", "iscsi"]),
        ("single", "storage", ["local"]),
    ],
)
def test_a_design_shows_its_parts(case, kind, expected):
    assert names(draw_host_network_page(planned(case), "Main", "en"), kind) == expected


def ports_below(canvas, kind):
    """For each virtual switch or team, the ports that its lines lead to, also through a team."""
    onward = defaultdict(list)
    for line in (line for part in canvas.parts for line in part.elements):
        if isinstance(line, Stroke) and line.ends:
            onward[line.ends[0]].append(line.ends[1])

    def reached(key):
        return (
            [key.number]
            if isinstance(key, Port)
            else [n for end in onward[key] for n in reached(end)]
        )

    parts = (part for part in canvas.parts if part.kind == kind and part.name != "mpio")
    return [(part.name, reached(part.elements[0].key)) for part in parts]


@pytest.mark.parametrize("case", [*SITES, "mistakes", *range(12)])
def test_the_drawing_shows_what_the_build_plan_builds(case):
    advice = advice_of(case)
    for cluster in values_of_all_clusters(Context(advice, "en")):
        canvas = draw_host_network_page(
            cluster.own.blueprint, cluster.site, "en", [cluster.cluster.name]
        )
        if cluster.cluster.undescribed_networks:  # only the build plan has recommended ports
            assert len(names(canvas, "port")) < len(cluster.cluster.host.ports)
            assert len(names(canvas, "port")) == len(cluster.cluster.described_ports)
            continue
        built, steps = cluster.all_script_values(), " ".join(manual_step_texts(cluster))
        switches = [ports for _, ports in ports_below(canvas, "virtual-switch")]
        assert switches == [switch["Ports"] for switch in built["Switches"]]
        teams = ports_below(canvas, "team")
        assert [ports for way, ports in teams if way == "lbfo-team"] == [
            team["Ports"] for team in built["Teams"]
        ]
        embedded = [switch["Ports"] for switch in built["Switches"] if switch["Embedded"]]
        assert embedded == [ports for way, ports in teams if way == "set" and ports in switches]
        assert len(names(canvas, "port")) == len(built["Adapters"])
        assert len(names(canvas, "further-port")) == 2 * ("connect 2 ports" in steps)
        assert ("storage-replica" in names(canvas, "storage")) == ("NetworkConstraint" in steps)


def test_guests_reach_iscsi_over_a_virtual_switch_for_each_port():
    canvas = draw_host_network_page(planned("guests"), "Main", "en")
    assert ports_below(canvas, "virtual-switch")[1:] == [("own-switch", [5]), ("own-switch", [6])]
    assert names(canvas, "team") == ["set", "mpio"]  # the hosts' own
    assert "MPIO in the guests" in [text.text for text in texts(canvas, "network")]


def test_smb_storage_has_two_more_ports_which_are_ordered():
    canvas = draw_host_network_page(planned("share"), "Main", "en")
    assert "smb-storage" in names(canvas, "network")
    assert len(names(canvas, "further-port")) == 2
    order = assessment_of(advice_of("share")).order_items
    # four hosts, each with two ports for the switch, two for guests' iSCSI and two for SMB
    of_hosts = (item for item in order if ("for-file-server", "") not in item.details)
    assert sum(item.count for item in of_hosts if item.kind is Kind.HOST_PORT) == 4 * 6


@pytest.mark.parametrize(("case", "switches"), [("share", 2), ("share-on-one-switch", 1)])
def test_smb_storage_is_cabled_to_the_switches_that_the_site_has(case, switches):
    canvas = draw_host_network_page(planned(case), "Main", "en")
    assert len(names(canvas, "further-port")) == 2
    assert len(names(canvas, "switch")) == switches


def test_storage_replica_runs_on_the_same_network_in_drawing_and_plan():
    lines = network_page_alternative_text(planned("stretched"), "Main", "en").split("\n")
    (carrier,) = (line for line in lines if "also carries Storage Replica" in line)
    assert carrier.startswith("CSV and cluster:")
    assert "Storage Replica: other building; switch A, switch B".casefold() in map(
        str.casefold, lines
    )
    (cluster,) = values_of_all_clusters(Context(advice_of("stretched"), "en"))
    assert "“CSV and cluster” (ports: 1, 2)" in " ".join(manual_step_texts(cluster))


def test_storage_replica_to_another_site_takes_the_routed_network_at_both_ends():
    answers = {"host_release": "2022", "host_count": 2, "host_edition": "datacenter"}
    answers |= {"shared_storage.fc-san": "yes", "wishes.platform": "host-cluster"}
    sites = (Entity("Main", answers), Entity("Far", answers | {"role": "dr"}))
    workload = {"site": "Main", "product": "other", "survive.site": "yes"}
    workload |= {"second_copy.site": "Far", "wishes.second_copy": "storage-replica"}
    advice = advise(Design({}, sites, (), (Entity("APP", workload),)), AS_OF)
    for cluster, partner in zip(
        values_of_all_clusters(Context(advice, "en")), ("Far", "Main"), strict=True
    ):
        text = network_page_alternative_text(blueprint_of(advice), cluster.site, "en")
        assert f"Storage Replica: {partner};" in text
        assert "Storage Replica to the network “Management”" in " ".join(manual_step_texts(cluster))


def test_what_is_open_or_refused_is_marked():
    assert "still open" in [
        text.text for text in texts(draw_host_network_page(planned("unknown"), "Main", "en"))
    ]
    assert "Management: role 3" in network_page_alternative_text(planned("converged"), "Main", "en")
    assert "still open" not in network_page_alternative_text(planned("converged"), "Main", "en")
    lines = network_page_alternative_text(planned("mistakes"), "Nagoya", "en").split("\n")
    assert any(line.startswith("Guest service") and "followed: LBFO team" in line for line in lines)
    assert any(line.startswith("Management") and "Discouraged: Single" in line for line in lines)
    assert "Too few ports: each host has 8" in lines[1]


def test_storage_that_is_only_closest_says_so():
    blueprint = planned("fibre")
    closest = {("host_storage", "Main"): Choice("fc-san", Firmness.CLOSEST)}
    blueprint = replace(blueprint, choices={**blueprint.choices, **closest})
    shown = [
        text.text for text in texts(draw_host_network_page(blueprint, "Main", "en"), "storage")
    ]
    assert shown == ["FC storage", "only closest"]


@pytest.mark.parametrize("site", ['<b>&amp;"\\N', "</td><script>x</script>", "{count}", "名" * 100])
def test_a_hostile_site_name_stays_text(site):
    blueprint = planned("single", site)
    svg = render(as_dot(draw_host_network_page(blueprint, site, "ja")), "svg")
    shown = [node.text for node in ElementTree.fromstring(svg).iter() if node.tag.endswith("text")]
    assert any(text.startswith(site[:30]) for text in shown)
    assert site in network_page_alternative_text(blueprint, site, "ja")
