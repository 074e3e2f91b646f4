"""Other vendors' products are stated in the step on what is fixed."""

import pytest

from facts.design_file import parse
from tests.support.screens.screen_driver import design_of, opened

DESIGN = """\
schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 4, shared_storage: {iscsi: yes},
   witness: {two_places: yes}, places: {replication: array-active}}
workloads: [{name: App, site: Main, product: other}]
"""


def keys(at):
    widgets = (*at.selectbox, *at.button_group, *at.text_input, *at.radio)
    return "\n".join(widget.key or "" for widget in widgets)


def test_choosing_a_system_states_the_copy_and_asks_for_its_interval():
    at = opened("en", parse(DESIGN).design, "fixed", details=True, answers=False)
    assert "places.arbiter" in keys(at)
    assert "second_copy.interval" not in keys(at)
    next(box for box in at.multiselect if "vendor-systems" in box.key).set_value(["App"]).run()
    assert not at.exception
    assert design_of(at).workload("App").answers["wishes.second_copy"] == "vendor-replication"
    assert "second_copy.interval" in keys(at)


@pytest.mark.slow
def test_choosing_a_virtual_san_asks_for_its_figures():
    at = opened("en", parse(DESIGN).design, "fixed", answers=False)
    assert "virtual_san.memory" not in keys(at)
    next(box for box in at.selectbox if "\nstorage\n" in box.key).set_value("virtual-san").run()
    assert not at.exception
    assert design_of(at).site("Main").answers["shared_storage.virtual-san"] == "yes"
    assert "virtual_san.memory" in keys(at)
