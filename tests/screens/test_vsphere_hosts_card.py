"""The vSphere hosts stand at the top of step 4, with the choice whether to reuse them."""

import pytest

from facts.design_file import parse
from facts.existing import keeps_servers, reuses_vsphere_hosts
from tests.support.screens.screen_driver import answer, asking, design_of, key, opened, text_in

DESIGN = """
schema: 1
sites:
- {name: Main, host_release: 2025, old_hosts: {cores: 128},
   vsphere: {leaving: yes, hosts: 4, host_memory: 384%s}%s}
workloads:
- {name: App, site: Main, product: other, memory: 8, disk_gb: 100}
"""
CHOICE = key("en", "vsphere.reused", "site", "Main", "main")


def step_four(vsphere="", site="", language="en"):
    return opened(language, parse(DESIGN % (vsphere, site)).design, "fixed", answers=False)


@pytest.mark.parametrize(
    ("language", "vsphere", "words"),
    [
        ("en", "", "4 hosts with 32 cores and 384 GB of memory per host"),
        ("ja", "", "4 台 (1 台あたり 32 コア、メモリ 384 GB)"),
        ("en", ", alike: no", "4 hosts with at least 384 GB of memory per host"),
    ],
)
def test_the_card_has_their_number_and_size(language, vsphere, words):
    assert words in text_in(step_four(vsphere, language=language), "vsphere-hosts")


@pytest.mark.slow
def test_reuse_fills_the_sizes_and_can_be_withdrawn():
    at = step_four()
    before = design_of(at)
    assert asking(at, CHOICE).value == "replace"
    answer(at, CHOICE, "reuse")
    assert reuses_vsphere_hosts(design_of(at).site("Main"))
    memory = asking(at, key("en", "host_installed_memory", "site", "Main", "main"))
    assert memory.placeholder == "384 (reused hosts)"
    answer(at, CHOICE, "replace")
    assert design_of(at) == before


def test_buying_new_hosts_also_ends_a_reuse_that_was_given_as_existing_servers():
    at = step_four(site=", existing: {servers: yes}")
    assert asking(at, CHOICE).value == "reuse"
    answer(at, CHOICE, "replace")
    assert not keeps_servers(design_of(at).site("Main"))


def test_nothing_is_said_to_be_bought_where_other_servers_exist():
    choice = asking(step_four(", reused: no", ", existing: {servers: yes}"), CHOICE)
    assert choice.options == ["Reuse these hosts", "Use other existing servers"]
    assert choice.value == "replace"


@pytest.mark.slow
def test_the_method_and_the_speed_of_the_move_are_asked_with_the_hosts():
    at = step_four()
    answer(at, key("en", "vsphere.method", "site", "Main", "main"), "backup")
    answer(at, key("en", "vsphere.copy_mbps", "site", "Main", "main"), "2500")
    answers = design_of(at).site("Main").answers
    assert (answers["vsphere.method"], answers["vsphere.copy_mbps"]) == ("backup", 2500)
