"""A raised link is drawn at the speed that is ordered, and a backup copy at both of its ends."""

import pytest

from diagrams.dot import as_dot
from diagrams.topology.diagram import Diagram
from facts.sections.prices import Kind
from hyperv_ha_advisor import assess
from knowledge.estate.assessment.evaluate import Assessment, assessment_of
from tests.support.designs.pictured_designs import DESIGNS, REPLICA, SIZE
from tests.support.jobs.choosing import released
from tests.support.jobs.cures import advice_on, after_first_cure, text_of
from tests.support.outputs.diagram_checks import assessed, check, words


def two_sites(link: str = "replica_mbps: 100", main: str = "") -> Assessment:
    return assessed(f"""
sites:
- {{name: Works, host_release: 2025, host_count: 2, shared_storage: {{s2d: yes}}, {main}}}
- {{name: Depot, role: dr, host_release: 2025, host_count: 1}}
links: [{{between: [Works, Depot], {link}}}]
workloads: [{{name: ERP, site: Works, product: other, {SIZE}, {REPLICA}}}]
""")


def ordered_mbps(assessment: Assessment) -> list[int]:
    return [item.count for item in assessment.order_items if item.kind is Kind.LINE]


def drawn(assessment: Assessment, kind: str, language: str = "en") -> list[str]:
    texts = words(Diagram(assessment, language).canvas(), kind)
    return [text.replace("\u2002", " ") for text in texts]


@pytest.mark.parametrize(
    ("mbps", "speed"),
    [(105, "105 Mbps"), (1126, "1126 Mbps"), (2500, "2.5 Gbps"), (10000, "10 Gbps")],
)
def test_a_planned_speed_is_ordered_drawn_and_explained(mbps: int, speed: str) -> None:
    assessment = two_sites(f"replica_mbps: 100, planned: {{replica_mbps: {mbps}}}")
    assert ordered_mbps(assessment) == [mbps]
    for language, note in (("en", "Planned change: WAN link"), ("ja", "変更予定: 回線")):
        assert drawn(assessment, "line", language) == [speed]
        assert drawn(assessment, "note", language).count(f"{note} 100 → {mbps:,} Mbps") == 2


@pytest.mark.parametrize(("planned", "count"), [("", 0), (", planned: {switches: 2}", 1)])
def test_a_planned_second_switch_is_not_drawn_as_existing(planned: str, count: int) -> None:
    assessment = two_sites(main=f"standing: yes, switches: 1{planned}")
    assert drawn(assessment, "tag").count("Change planned") == count


def test_a_planned_speed_to_azure_is_drawn_and_explained() -> None:
    planned = "azure_mbps: 200}, planned: {offsite: {azure_mbps: 500}}"
    assessment = assessed(DESIGNS["azure"].replace("azure_mbps: 200}", planned))
    assert drawn(assessment, "line") == ["500 Mbps"]
    assert "Planned change: WAN link 200 → 500 Mbps" in drawn(assessment, "note")


@pytest.mark.release
def test_the_speed_of_a_fix_is_drawn() -> None:
    after = assessment_of(after_first_cure(advice_on(text_of("hospital-with-slow-line"))))
    assert ordered_mbps(after) == [200]
    assert drawn(after, "line") == ["200 Mbps"]
    assert "Planned change: WAN link 50 → 200 Mbps" in drawn(after, "note")


@pytest.mark.slow
def test_a_signed_upgrade_is_drawn_at_the_signed_speed() -> None:
    # The file specifies 30 Mbps, and its signed order has 51.
    assessment = assess(released("signed-raised-link")).assessment
    assert ordered_mbps(assessment) == [51]
    for language, note in (("en", "Approved upgrade: WAN link"), ("ja", "承認済みの増速: 回線")):
        assert drawn(assessment, "line", language) == ["51 Mbps"]
        assert f"{note} 30 → 51 Mbps" in drawn(assessment, "note", language)
    check(assessment, failures=3)


def test_each_site_names_its_own_planned_changes() -> None:
    assessment = two_sites(
        main="standing: yes, host_installed_memory: 64, planned: {host_installed_memory: 128}"
    )
    notes = [note for note in drawn(assessment, "note") if "planned" in note]
    assert notes == ["Changes are planned"]
    assert drawn(assessment, "line") == ["100 Mbps"]


def test_a_raised_link_keeps_its_speeds_among_other_changes() -> None:
    assessment = two_sites(
        "replica_mbps: 100, planned: {replica_mbps: 200}",
        "standing: yes, host_installed_memory: 64, planned: {host_installed_memory: 128}",
    )
    assert "Changes are planned: WAN link 100 → 200 Mbps etc." in drawn(assessment, "note")
    assert "変更予定あり: 回線 100 → 200 Mbps など" in drawn(assessment, "note", "ja")


def test_a_witness_and_its_device_are_one_place() -> None:
    assessment = assessed(f"""
sites:
- {{name: Works, host_release: 2025, host_count: 4, shared_storage: {{s2d: yes}},
   witness: {{two_places: yes, azure: no}}, places: {{round_trip: up-to-1}},
   local_controller: listed, existing: {{witness_device: no}}}}
workloads: [{{name: ERP, site: Works, product: other, {SIZE}}}]
""")
    for language, expected in (
        ("en", "Witness NAS at a third site"),
        ("ja", "第 3 の拠点のファイル共有監視 (NAS)"),
    ):
        places = [
            text
            for text in drawn(assessment, "outside", language)
            if "3" in text or "third" in text
        ]
        assert [text.partition(":")[0] for text in places] == [expected]
    check(assessment, failures=2)


@pytest.mark.parametrize(
    ("language", "source", "destination"),
    [
        ("en", "Backup copy at another site: Depot", "Holds the backups of: Works"),
        ("ja", "別サイトへのバックアップのコピー: Depot", "バックアップの受け入れ元: Works"),
    ],
)
def test_a_backup_copy_is_named_at_both_ends(language: str, source: str, destination: str) -> None:
    assessment = two_sites(main="offsite: {new_store: second-site}")
    assert {source, destination} <= set(drawn(assessment, "note", language))


@pytest.mark.parametrize("sources", [["A"], ["A", "B"]])
def test_the_destination_names_every_site_that_sends_it_backups(sources: list[str]) -> None:
    sites = "".join(
        f"- {{name: {name}, host_release: 2025, offsite: {{new_store: second-site}}}}\n"
        for name in sources
    )
    links = ", ".join(f"{{between: [{name}, Depot], replica_mbps: 100}}" for name in sources)
    workloads = ", ".join(
        f"{{name: Till {name}, site: {name}, product: other, {SIZE}, {REPLICA}}}"
        for name in sources
    )
    assessment = assessed(
        f"sites:\n{sites}- {{name: Depot, role: dr, host_release: 2025}}\n"
        f"links: [{links}]\nworkloads: [{workloads}]\n"
    )
    assert f"Holds the backups of: {', '.join(sources)}" in drawn(assessment, "note")


@pytest.mark.parametrize(("wish", "is_marked"), [("", True), (", wishes: {witness: disk}", False)])
def test_the_witness_of_an_existing_cluster_is_marked_until_it_is_observed(wish, is_marked):
    assessment = assessed(f"""
sites:
- {{name: Works, standing: yes, host_release: 2022, host_count: 2,
   shared_storage: {{iscsi: yes}}{wish}}}
workloads: [{{name: ERP, site: Works, product: other, {SIZE}}}]
""")
    assert ("Not observed" in as_dot(Diagram(assessment, "en").canvas())) == is_marked
