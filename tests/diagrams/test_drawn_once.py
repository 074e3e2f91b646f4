"""The diagram shows a system once however many copies it sends, and a site's role once."""

from dataclasses import replace

import pytest

from diagrams.topology.content.cards import main_and_recovery_labels_by_site
from diagrams.topology.content.words import Words
from diagrams.topology.diagram import Diagram
from facts.made_up_names import MadeUpName
from tests.support.designs.pictured_designs import SIZE
from tests.support.outputs.diagram_checks import assessed, check, outline, parts, words

REPLICA = "survive: {site: yes}, wishes: {second_copy: hyper-v-replica}"
TWO_SITES = "sites: [{name: %s, host_release: 2025}, {name: %s, role: dr, host_release: 2025}]\n"


@pytest.mark.slow
def test_a_controller_with_a_replica_and_a_partner_is_one_band_with_two_arrows():
    assessment = assessed(f"""{TWO_SITES % ("Works", "Far")}
workloads:
- {{name: Logon, site: Works, product: ad-domain-controller, {SIZE}, {REPLICA},
   disaster: {{loss: 1 h, outage: 4 h}}}}
""")
    canvas = Diagram(assessment, "en").canvas()
    bands = [outline(part) for part in parts(canvas, "band")]
    (home,) = (rect for rect in bands if rect.left == min(each.left for each in bands))
    arrows = [part.elements[0] for part in parts(canvas, "copy")]
    assert [arrow.ends[0] for arrow in arrows] == [home, home]
    assert all(home.top < arrow.points[0][1] < home.bottom for arrow in arrows)
    assert {"Hyper-V Replica", "AD replication"} <= set(words(canvas, "copy"))
    check(assessment, failures=5)


@pytest.mark.slow
def test_a_band_that_must_be_drawn_again_has_no_vms_the_second_time():
    hosts = "host_count: 1, host_release: 2025, local_controller: add"
    assessment = assessed(f"""
sites:
- {{name: Works, host_count: 3, host_release: 2025, shared_storage: {{iscsi: yes}}}}
- {{name: Quay, {hosts}}}
- {{name: Depot, {hosts}, host_cores: 32}}
links: [{{between: [Works, Quay], replica_mbps: 50}}, {{between: [Works, Depot], replica_mbps: 50}}]
workloads:
- {{name: Logon, site: Works, product: ad-domain-controller, instances: 2, {SIZE}}}
- {{name: Stock, site: Works, product: other, second_copy: {{site: Quay}}, {SIZE}, {REPLICA}}}
- {{name: Sales, site: Works, product: other, second_copy: {{site: Depot}}, {SIZE}, {REPLICA}}}
""")
    canvas = Diagram(assessment, "en").canvas()
    assert words(canvas, "band").count("Logon (as above)") == 1
    assert words(canvas, "same-vms") == ["no further VMs"]
    check(assessment, failures=5)


@pytest.fixture(scope="module")
def blueprint():
    workloads = f"workloads: [{{name: Stock, site: Works, product: other, {SIZE}, {REPLICA}}}]"
    return assessed(TWO_SITES % ("Works", "Far") + workloads).blueprint


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "language", "label"),
    [
        (MadeUpName("DR site"), "ja", None),
        (MadeUpName("DR site"), "en", None),
        (MadeUpName("災害対策サイト"), "en", None),
        (MadeUpName("Recovery site 2"), "ja", None),
        ("大阪災害対策サイト", "ja", None),
        ("Osaka Recovery Site", "en", None),
        ("Osaka", "en", "recovery site"),
        (MadeUpName("Site 2"), "ja", "災害対策サイト"),
    ],
)
def test_a_site_is_not_labelled_with_what_its_name_says(blueprint, name, language, label):
    sites = {"Works": blueprint.sites["Works"], name: blueprint.sites["Far"]}
    renamed = replace(blueprint, sites=sites)
    assert main_and_recovery_labels_by_site(renamed, Words(renamed, language)).get(name) == label
