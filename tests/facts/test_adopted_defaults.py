"""An old default holds in a design that was signed with it, and in no other."""

from dataclasses import replace

import pytest

from facts.adopted_defaults import Default
from facts.advisor_version import __version__
from facts.design_file import parse, write
from facts.versions.adopted import has_adopted
from hyperv_ha_advisor import assess, load
from knowledge.customer_decisions.approval.approving import approved
from knowledge.search.comparison.estate import order_list_for_signature
from screens.session.design_edits import Place, with_site_or_workload_renamed
from tests.support.paths import ROOT

RELEASED = ROOT / "tests/released"
WITNESS_SERVER = "1.7/signed-witness-server.yaml"


def order_of(design):
    return dict(order_list_for_signature(assess(design).advice))


def test_a_default_follows_its_site_through_saving_and_renaming():
    design = parse(write(load(RELEASED / WITNESS_SERVER))).design
    renamed = with_site_or_workload_renamed(design, Place("site", ("Main",)), "Works")
    assert has_adopted(renamed, Default.WITNESS_SERVER, "Works")
    assert not has_adopted(renamed, Default.WITNESS_SERVER, "Annex")
    assert not has_adopted(renamed, Default.LOAD_BALANCER, "Works")


def test_a_signature_that_names_its_release_is_never_taken_for_an_old_one():
    design = load(RELEASED / WITNESS_SERVER)
    design = replace(design, signed=(replace(design.signed[0], advisor_version=__version__),))
    assert not any(has_adopted(design, each, site) for each in Default for site in ("", "Main"))


def test_a_file_that_names_its_release_is_not_converted_again():
    text = (RELEASED / "1.11/reused-unequal.applied.signed.yaml").read_text(encoding="utf-8")
    assert parse(text).design.sites[0].today == {"host_installed_memory": 192}
    named = text.replace("schema: 1\n", "schema: 1\nadvisor_version: 1.13.0\n", 1)
    assert parse(named).design.sites[0].today == {}


@pytest.mark.slow
def test_signing_again_keeps_the_order_that_rests_on_a_default():
    design = load(RELEASED / WITNESS_SERVER)
    again = parse(write(approved(assess(design).advice, "2.0", "2027-02-01"))).design
    assert order_of(again) == order_of(design)
    assert order_of(again)["small-server// Main"] == "1"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "memory", "line"),
    [
        ("1.7/signed-large-iscsi-hosts.yaml", 48, "switch/10g/ Main"),
        ("1.7/signed-one-switch.yaml", 8, "switch/1g/ Main"),
        ("1.7/signed-stretched-pair.yaml", 8, "host-port/10g/ Main"),
    ],
)
def test_a_little_more_memory_leaves_what_rests_on_a_default_as_signed(name, memory, line):
    text = (RELEASED / name).read_text(encoding="utf-8")
    edited = text.replace(f" memory: {memory}", f" memory: {memory + 1}", 1)
    assert edited != text
    design = parse(edited).design
    assert order_of(design)[line] == dict(design.signed[-1].ordered)[line]
