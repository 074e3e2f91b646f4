"""What the diagram shows of each method, arrangement of sites and failure."""

from functools import cache
from xml.etree import ElementTree

import pytest
from pptx import Presentation

from diagrams.topology.diagram import Diagram
from diagrams.views import cached_diagram_of_advice
from documents.chapters.summary.topology import fenced_mermaid_flowchart
from documents.handover.drawio import drawio_xml
from documents.handover.slides.shapes import draw_canvas_on_slide
from tests.support.designs.branch_design import SIZE, branches
from tests.support.designs.pictured_designs import DESIGNS, REPLICA
from tests.support.example_advice import advised
from tests.support.outputs.diagram_checks import (
    assessed,
    check,
    inside,
    outline,
    parts,
    words,
    words_of,
)
from tests.support.random_systems import random_advice

MAIN = "name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
FAR = "name: Far, role: dr, host_release: 2025, host_count: 2, shared_storage: {iscsi: yes}"
APP = "name: APP, product: other"
FARM = (
    "name: Web, product: web-server, stateful: no, instances: 3, wishes: {guest_layer: guest-nlb}"
)
FCI = "name: DB, product: sql-server, deployment: fci"


@cache
def pictured(text):
    return Diagram(assessed(text), "en")


def design(*workloads, sites=(MAIN,)):
    lines = ["sites:", *(f"- {{{site}}}" for site in sites), "workloads:"]
    for workload in workloads:
        home = "" if workload.startswith("site:") else "site: Main, "
        lines.append(f"- {{{home}{workload}, {SIZE}}}")
    return pictured("\n".join(lines))


def after(picture, kind, site=""):
    played = (*picture.assessment.platform_failures, *picture.assessment.maintenance)
    return picture.draw_page_after_failure(
        next(one for one in played if one.id == kind and site in ("", one.site))
    )


def names(canvas, kind):
    return [part.name for part in parts(canvas, kind)]


def test_each_method_has_its_band_and_each_system_its_row():
    canvas = design(APP, "name: CRM, product: other", FARM, FCI).canvas()
    assert [words_of(band) for band in parts(canvas, "band")] == [
        ["DB", "guest cluster"],
        ["Web", "NLB farm"],
        ["APP", "restarts on another host"],
        ["CRM", "restarts on another host"],
    ]
    assert words(canvas, "chip") == [
        "active",
        "standby",
        "active",
        "active",
        "active",
        "1 VM",
        "1 VM",
    ]
    assert words(canvas, "shared-disk") == ["shared disk: VHD Set"]
    assert words(canvas, "aside")[-2:] == ["automatic restart", "down up to 6 min"]


@pytest.mark.parametrize(
    ("answers", "paths"),
    [("", 2), (", standing: yes, networks: {iscsi-host: {redundancy: single-nic}}", 1)],
)
def test_each_path_is_a_rail(answers, paths):
    canvas = design(APP, sites=[MAIN + answers]).canvas()
    assert (len(parts(canvas, "network-path")), len(parts(canvas, "storage-path"))) == (2, paths)


def test_a_system_with_only_a_backup_sends_no_replica():
    main = MAIN + ", offsite: {backup: yes, backup_hours: 24, restore_mb_s: 200, lead_hours: 8}"
    wiki = "name: Wiki, product: other, survive: {site: yes}, wishes: {second_copy: backup-restore}"
    canvas = design(f"{APP}, {REPLICA}", wiki, sites=[main, FAR]).canvas()
    assert words(canvas, "band")[::2] == ["APP", "APP", "Wiki", "Wiki"]
    assert words(canvas, "copy")[::2] == ["Hyper-V Replica", "Backup"]
    assert names(canvas, "broker") == ["Main-1", "Far-1"]


@pytest.mark.parametrize(
    ("limit", "headline", "marks"),
    [
        ("1 h", "Main runs 1 system on 3 hosts", []),
        (
            "30 s",
            "Not met: RTO of APP if a host fails\u2002(up to 6 min, target 30 s)",
            ["not-met"],
        ),
    ],
)
def test_only_exceptions_are_marked(limit, headline, marks):
    canvas = design(f"{APP}, tolerated: {{outage: {limit}}}").canvas()
    assert (words(canvas, "title"), names(canvas, "mark")) == ([headline], marks)
    assert ("No unmet requirement" in words(canvas, "legend")) == (not marks)


@pytest.mark.parametrize(("count", "is_short"), [(30, True), (10, False)])
def test_a_shortage_is_marked_on_its_cluster_and_does_not_stop_every_vm(count, is_short):
    """Two hosts of 100 GB are left for VMs of 8 GB."""
    picture = design(f"{APP}, instances: {count}", sites=[MAIN + ", host_memory: 100"])
    assert ("not-met" in names(picture.canvas(), "note")) == is_short
    assert names(after(picture, "host"), "chip") == ["active"]
    assert ("no room for all VMs" in words(after(picture, "host"), "band")) == is_short


def test_a_site_whose_loss_stops_others_says_so():
    picture = design(
        APP + ", survive: {site: no}",
        "site: Far, name: Till, product: other, depends_on: APP, survive: {site: no}",
        sites=[MAIN, FAR],
    )
    canvas = picture.canvas()
    hosts = sum(cluster.hosts for cluster in picture.briefing.blueprint.clusters.values())
    assert words(canvas, "title") == [f"{hosts} hosts at 2 sites run 2 systems"]
    assert words(canvas, "loss") == [
        "If this site is lost\u20021 system needs a restore, 1 system stays down",
        "1 at another site included",
        "If this site is lost\u20021 system needs a restore",
    ]
    assert names(canvas, "mark") == ["needs-site"]
    assert "Needs Main" in words(canvas, "legend")
    assert "unusable without APP" in words(after(picture, "site", "Main"), "band")


def test_more_than_eight_classes_continue_overleaf_and_misses_come_first():
    picture = cached_diagram_of_advice(random_advice(0, 20), "en")
    bands = picture.topology.bands
    first, *others = (
        [bands[key] for key in page.band_keys if bands[key].card == "Main-1"]
        for page in picture.pages
    )
    rest = [band for page in others for band in page]
    assert len(first) <= 8 < len(first) + len(rest)
    assert first[0].standing.rank <= min(band.standing.rank for band in rest)
    assert "overleaf" in names(picture.canvas(), "note")


def test_a_host_failure_shows_the_votes_and_the_member_that_takes_over():
    canvas = after(design(FCI, APP), "host")
    assert names(canvas, "chip") == ["lost", "active", "active"]
    assert len(parts(canvas, "takeover")) == 1
    assert words(canvas, "cluster")[0].endswith("keeps quorum: 2 of 3 votes")


def test_a_host_in_maintenance_is_drained_and_not_lost():
    canvas = after(design(APP), "host-in-maintenance")
    assert (words(canvas, "host")[-1], names(canvas, "cross")) == ("drained", ["host"])


def test_azure_takes_over_what_is_copied_and_nothing_else():
    picture = pictured(DESIGNS["azure"])
    assert words(picture.canvas(), "line") == ["200 Mbps"]
    assert names(picture.canvas(), "chip") == ["active", "off", "active"]
    lost = after(picture, "site")
    assert names(lost, "chip") == ["lost", "active", "lost"]
    assert words(lost, "title") == [
        "If Chicago is lost: 1 system recovers, 1 system needs a restore"
    ]
    assert words(lost, "copy") == ["Site Recovery", "interrupted"]


def test_two_buildings_mirror_an_owned_array_to_a_new_one():
    picture = pictured(DESIGNS["buildings"])
    assert words(picture.canvas(), "mirror") == ["Storage Replica", "synchronous"]
    assert words(picture.canvas(), "tag")[:2] == ["Existing", "New"]
    assert names(after(picture, "place"), "cross") == ["host", "host", "storage"]


def test_a_third_copy_leaves_from_the_second():
    picture = pictured(DESIGNS["chain"])
    assert [picture.page_title(index) for index in (0, 1)] == ["Tokyo – Osaka", "Osaka – Fukuoka"]
    assert words(picture.canvas(1), "copy")[0] == "Extended replica"


@pytest.mark.slow
@pytest.mark.parametrize("count", [8, pytest.param(60, marks=pytest.mark.release)])
def test_equal_sites_are_stacked_but_not_with_one_that_misses(count):
    picture = pictured(branches(count, strict=7))
    assert len(picture.pages) == 1
    assert [part.count for part in parts(picture.canvas(), "stack")] == [count // 2 - 1] * 2
    assert "S7" in words(picture.canvas(), "site")
    assert "S3" in words(after(picture, "site", "S3"), "site")
    check(picture.assessment, failures=count // 4)


@pytest.mark.slow
def test_copy_arrows_are_attached_at_both_ends_in_drawio_and_on_slides():
    advice = advised("reference-design-2022")
    cells = ElementTree.fromstring(drawio_xml(advice, "en"))[0].iter("mxCell")
    arrows = [cell for cell in cells if cell.get("edge") and cell.get("id").startswith("copy")]
    assert [cell.get(end)[:4] for cell in arrows for end in ("source", "target")] == ["band"] * 8
    deck = Presentation()
    slide = deck.slides.add_slide(deck.slide_layouts[5])
    draw_canvas_on_slide(slide, cached_diagram_of_advice(advice, "en").canvas(), "en")
    dashed = "//p:cxnSp[.//a:prstDash]"
    assert len(slide.element.xpath(dashed)) == 4
    assert len(slide.element.xpath(f"{dashed}[.//a:stCxn and .//a:endCxn]")) == 4


def test_free_rows_go_to_the_most_critical_systems_and_the_rest_share_one():
    limits = {"J": "10 min", "K": "1 h"}
    systems = [
        f"name: {name}, product: other, tolerated: {{outage: {limits.get(name, '8 h')}}}"
        for name in "ABCDEFGHIJK"
    ]
    picture = design(*systems)
    assert len(picture.pages) == 1
    assert words(picture.canvas(), "band")[::2] == [*"JKABCDE", "F, G, H, I"]
    assert str(picture.compact.bands[0].names).startswith("J, K, A")


def two_clusters(storage, *more):
    site = f"name: Main, host_release: 2025, shared_storage: {{{storage}: yes}}"
    database = "name: DB, product: sql-server, sql_edition: enterprise, deployment: ag"
    sites = [site + ", clusters: {databases: separate}" + "".join(more)]
    return design(database, f"{APP}, instances: 4", sites=sites)


def test_two_clusters_share_one_array_and_tell_of_their_site_once():
    picture = two_clusters("fc-san")
    canvas = picture.canvas()
    assert [len(parts(canvas, kind)) for kind in ("cluster", "storage", "loss")] == [2, 1, 1]
    assert words(canvas, "note").count("2 FC switches") == 1
    assert names(after(picture, "storage"), "cross") == ["storage", *["host-witness"] * 2]
    assert fenced_mermaid_flowchart(picture.briefing, "en").count("FC storage") == 1
    assert len(parts(two_clusters("s2d").canvas(), "storage")) == 2


@pytest.mark.slow
@pytest.mark.parametrize("more", ["", ", witness: {two_places: yes}"])
@pytest.mark.parametrize("storage", ["fc-san", "s2d"])
def test_a_failed_host_is_one_host_of_the_chosen_cluster(storage, more):
    picture = two_clusters(storage, more)
    check(picture.assessment)
    for failure in (
        failure for failure in picture.assessment.platform_failures if failure.id == "host"
    ):
        topology = picture.detail_topology_after_failure(failure)
        assert [key for key, card in topology.cards.items() if card.damage.lost] == [
            failure.cluster
        ]
        others = (band for band in topology.bands.values() if band.card != failure.cluster)
        assert {str(band.line) for band in others} == {"keeps running"}


def test_a_pool_that_goes_offline_is_crossed_although_the_cluster_has_quorum():
    """Of three hosts, a pool survives the loss of one."""
    site = "name: Main, host_release: 2025, host_count: 3, shared_storage: {s2d: yes}"
    picture = design(APP, sites=[site + ", witness: {azure: yes}"])
    canvas = after(picture, "host-in-maintenance")
    assert "keeps quorum" in words(canvas, "cluster")[0]
    assert words(canvas, "storage") == ["S2D pool\u2002pool offline"]
    assert "storage" in names(canvas, "cross")
    assert "storage" not in names(after(picture, "host"), "cross")


def test_guest_clusters_have_their_bands_and_disks_and_each_host_its_own_disks():
    site = "name: Main, host_release: 2025, host_count: 2, guests_use_iscsi: yes"
    disk = "instances: 2, guest_storage: {iscsi: yes}"
    shares = f"name: Shares, product: file-server, deployment: clustered, {disk}"
    picture = design(f"{FCI}, {disk}", shares, sites=[site + ", wishes: {platform: standalone}"])
    canvas = picture.canvas()
    bands, disks = parts(canvas, "band"), parts(canvas, "shared-disk")
    assert words(canvas, "chip") == ["active", "standby"] * 2
    assert [
        inside(outline(box), outline(band)) for box, band in zip(disks, bands, strict=True)
    ] == [True] * 2
    (array,) = parts(canvas, "guest-array")
    ends = [cable.elements[0].ends for cable in parts(canvas, "guest-cable")]
    assert ends == [(outline(box), array.elements[0].key) for box in disks]
    assert (len(parts(canvas, "local-disks")), parts(canvas, "pool-arrow")) == (2, [])
    check(picture.assessment)


def test_guest_clusters_stay_apart_when_the_rows_run_out():
    clusters = [FCI.replace("DB", f"DB{number}") for number in range(10)]
    bands = design(*clusters).topology.bands.values()
    assert all(len(band.workloads) == 1 or "separate" in str(band.line) for band in bands)
    assert sum(len(band.workloads) == 1 for band in bands) >= 7


@pytest.mark.slow
def test_a_long_note_ends_before_the_rails_and_a_witness_says_whom_it_serves():
    site = "name: Main, host_release: 2025, host_count: 8, shared_storage: {fc-san: yes}"
    picture = design(
        "name: Student records database, product: sql-server, deployment: ag",
        "name: Staff and student mailboxes, product: exchange, deployment: dag",
        "name: Course registration portal, product: web-server, stateful: no, deployment: farm",
        sites=[site],
    )
    check(picture.assessment)
    assert "Disk witness:\u2002for the hosts" in words(picture.canvas(), "note")


def shared_recovery_site():
    homes = [MAIN, MAIN.replace("Main", "South")]
    copied = "survive: {site: yes}, second_copy: {site: Far}"
    return design(
        f"name: AD, product: ad-domain-controller, {copied}",
        f"{APP}, {copied}",
        "name: Print, product: other",
        f"site: South, name: Pay, product: other, {copied}",
        sites=[*homes, FAR],
    )


def test_a_shared_recovery_site_stands_on_the_left_of_one_page():
    picture = shared_recovery_site()
    assert [picture.page_title(index) for index in range(len(picture.pages))] == [
        "Far – Main – South"
    ]


def test_the_controller_at_the_other_site_takes_over_from_an_only_one():
    picture = shared_recovery_site()
    failure = next(
        it for it in picture.assessment.platform_failures if (it.id, it.site) == ("host", "Main")
    )
    bands = [
        band
        for band in picture.detail_topology_after_failure(failure).bands.values()
        if "AD" in band.workloads
    ]
    assert [(len(band.machines), str(band.line)) for band in bands] == [
        (1, "automatic failover")
    ] * 2


@pytest.mark.slow
def test_the_clusters_of_a_site_share_one_line_one_speed_and_one_loss():
    main = "name: Main, host_release: 2025, shared_storage: {s2d: yes}"
    copied = f"product: other, {REPLICA}, second_copy: {{site: Far}}"
    picture = design(
        f"name: A, cluster: general, {copied}",
        f"name: B, cluster: DMZ, {copied}",
        *(f"site: Far, name: F{n}, product: web-server, instances: {n}" for n in (1, 2)),
        "site: Far, name: AD, product: ad-domain-controller",
        f"site: Far, {FCI}",
        sites=[main + ", clusters: {plan: 'general: 4; DMZ: 2'}", FAR],
    )
    check(picture.assessment)
    canvas = picture.canvas()
    assert picture.page_title(0).startswith("Far")
    assert (len(parts(canvas, "cluster")), words(canvas, "line")) == (3, ["10 Mbps", "shared"])
    assert {
        card.speed for card in picture.topology.cards.values() if card.link_end_name == "Main"
    } == {"25 GbE"}
    whole = "If the whole site (2 clusters) is lost"
    assert sum(line.startswith(whole) for line in words(canvas, "loss")) == 1


def test_the_loss_of_a_site_counts_those_elsewhere_that_wait_for_it():
    picture = design(
        f"{APP}, {REPLICA}",
        "site: Far, name: Till, product: other, depends_on: APP",
        "site: Far, name: Print, product: other",
        sites=[MAIN, FAR],
    )
    assert picture.topology.cards["Main-1"].loss == (
        "2 systems recover",
        "1 at another site included",
    )
    assert words(after(picture, "site", "Main"), "title") == ["If Main is lost: 2 systems recover"]
    cut_off = words(after(picture, "isolation", "Main"), "band")
    assert cut_off[cut_off.index("Print") + 1] == "keeps running"
    assert cut_off[cut_off.index("Till") + 1] == "not assessed for this failure"


def test_what_lies_on_a_lost_array_is_lost_with_it():
    on_the_array = {"storage", "host-witness", "shared-disk"}
    shares = design("name: Shares, product: file-server, deployment: clustered")
    assert "Disk witness:\u2002for the hosts, Shares" in words(shares.canvas(), "note")
    assert set(names(after(shares, "storage"), "cross")) == on_the_array
    assert names(after(shares, "host"), "cross") == ["host"]
    apart = pictured(DESIGNS["one site"])  # its guests have an array of their own
    assert "shared-disk" not in names(after(apart, "storage"), "cross")
    assert "shared-disk" in names(after(apart, "site"), "cross")


@pytest.mark.parametrize("hosts", [4, 7])
def test_a_skype_pool_stands_in_one_building_and_stops_with_it(hosts):
    site = f"name: Main, host_release: 2022, host_count: {hosts}, shared_storage: {{fc-san: yes}}"
    picture = design(
        "name: Skype, product: skype-for-business, deployment: pool, guest_system: 2022",
        sites=[site + ", witness: {two_places: yes, azure: yes}, places: {replication: array}"],
    )
    check(picture.assessment)
    for kind in ("place" if hosts == 4 else "smaller-place", "line", "storage"):
        canvas = after(picture, kind)
        assert (set(names(canvas, "chip")), parts(canvas, "takeover")) == ({"lost"}, [])
        assert words(canvas, "band") == ["Skype", "stays down"]


def test_a_vm_that_is_tied_to_a_host_stands_in_its_lane():
    site = "name: Main, host_release: 2025, host_count: 2, wishes: {platform: standalone}"
    canvas = design(APP + ", survive: {host: no}", sites=[site]).canvas()
    chip, host = outline(parts(canvas, "chip")[0]), outline(parts(canvas, "host")[0])
    assert host.left <= chip.left < chip.right <= host.right
    assert (words(canvas, "chip"), parts(canvas, "span")) == (["1 VM"], [])


def test_log_shipping_and_the_few_users_of_a_witness_are_named():
    picture = design(
        "name: Cargo, product: sql-server, deployment: log-shipping, survive: {site: yes}",
        "name: Warehouse DB, product: sql-server, deployment: ag",
        sites=[MAIN.replace("iscsi", "s2d") + ", witness: {azure: yes}", FAR],
    )
    assert words(picture.canvas(), "copy")[0] == "Log shipping"
    assert "Cloud witness in Azure:\u2002for the hosts, Warehouse DB" in words(
        picture.canvas(), "outside"
    )


def test_a_page_has_the_systems_of_a_site_together_and_names_only_its_own():
    copied = f"product: other, {REPLICA}, second_copy:"
    picture = design(
        f"name: APP, {copied} {{site: South}}, tolerated: {{outage: 30 s}}",
        f"name: CRM, {copied} {{site: South}}",
        FCI,
        FARM,
        f"site: South, name: Pay, {copied} {{site: Far}}",
        "site: South, name: Print, product: other",
        sites=[MAIN, MAIN.replace("Main", "South"), FAR],
    )
    first, second = picture.canvas(0), picture.canvas(1)
    assert {"Pay", "Print"} <= set(words(second, "band")) - set(words(first, "band"))
    assert ["APP" in words(canvas, "title")[0] for canvas in (first, second)] == [True, False]


def one_member_at_each_site(answers, round_trip="up-to-5"):
    witness = ", witness: {azure: yes}"
    return pictured(
        f"sites: [{{{MAIN}{witness}}}, {{{FAR}{witness}}}]\n"
        f"links: [{{between: [Main, Far], round_trip: {round_trip}, replica_mbps: 10000}}]\n"
        f"workloads: [{{name: DB, site: Main, {SIZE}, {answers}}}]"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "method"),
    [
        ("product: sql-server, disaster: {outage: 30 min, loss: 0}", "SQL availability group"),
        ("product: exchange, deployment: dag, instances: 1, survive: {site: yes}", "Exchange DAG"),
    ],
)
def test_one_member_at_each_site_is_a_group_whose_other_member_takes_over(answers, method):
    picture = one_member_at_each_site(answers)
    assert words(picture.canvas(), "band")[:2] == ["DB", method]
    assert words(picture.canvas(), "chip") == ["active", "standby"]
    for kind in ("host", "storage", "site"):
        canvas = after(picture, kind, "Main")
        assert names(canvas, "chip") == ["lost", "active"]
        assert words(canvas, "copy")[1] == "interrupted"
    check(picture.assessment)


def test_the_only_member_of_a_site_runs_again_if_its_hosts_restart_it():
    answers = "product: sql-server, deployment: ag-asynchronous, instances: 1, survive: {site: yes}"
    canvas = after(one_member_at_each_site(answers, round_trip="more"), "host", "Main")
    assert words(canvas, "band")[:2] == ["DB", "automatic restart"]
    assert (names(canvas, "chip"), words(canvas, "chip")[0]) == (["active", "standby"], "1 VM")
    assert words(canvas, "copy")[1] == "asynchronous"


def test_a_pool_is_drawn_in_its_hosts_and_an_array_beside_them():
    main = MAIN.replace("iscsi", "s2d") + ", witness: {azure: yes}"
    picture = design(f"{APP}, {REPLICA}", sites=[main, FAR])
    canvas = picture.canvas()
    assert names(canvas, "storage") == ["pool", "array"]
    assert (names(canvas, "local-disks"), len(parts(canvas, "pool-arrow"))) == (["Main-1"] * 3, 2)
    assert words(canvas, "outside") == ["Cloud witness in Azure:\u2002for the hosts"]
    assert names(after(picture, "disk", "Main"), "cross") == ["drives"]
    assert names(after(picture, "witness", "Main"), "cross") == ["host-witness"]
    assert "host-witness" not in names(after(picture, "site", "Main"), "cross")
    assert fenced_mermaid_flowchart(picture.briefing, "en").count("[(") == 1
    check(picture.assessment)


@pytest.mark.parametrize("copies", [2, 3])
def test_a_virtual_san_has_drives_in_the_hosts_that_hold_a_copy(copies):
    site = MAIN.replace("iscsi", "virtual-san") + f", virtual_san: {{copies: {copies}}}"
    canvas = design(APP, sites=[site]).canvas()
    assert (len(parts(canvas, "local-disks")), parts(canvas, "storage-path")) == (copies, [])


@pytest.mark.slow
def test_an_arbiter_at_a_third_place_stands_outside_and_one_in_a_building_inside():
    site = "name: Main, host_release: 2025, host_count: 4, shared_storage: {fc-san: yes}"
    site += ", offsite: {backup: no}"
    site += ", witness: {two_places: yes, azure: yes}, places: {replication: array-active"
    picture = design(APP, sites=[site + ", arbiter: third-place}"])
    assert sorted(names(picture.canvas(), "outside")) == ["arbiter", "host-witness"]
    check(picture.assessment)
    near = design(APP, sites=[site + ", arbiter: second}"]).canvas()
    assert (names(near, "outside"), "arbiter" in names(near, "note")) == (["host-witness"], True)
