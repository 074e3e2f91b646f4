"""Step 4 takes a guest cluster, and step 2 names an off-site backup that its box does not show."""

import pytest

from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.support.screens.screen_driver import design_of, opened

DESIGN = """
schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}%s}
workloads:
- {name: DB, site: Main, product: sql-server, guest_system: 2022, memory: 16, disk_gb: 200}
- {name: Web, site: Main, product: other, guest_system: 2022, memory: 8, disk_gb: 100, stateful: no,
   wishes: {guest_layer: load-balancer}}
"""


def picker(at):
    return next(box for box in at.multiselect if "guest-clusters" in box.key)


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_guest_cluster_is_asked_for_and_withdrawn(language):
    at = opened(language, parse(DESIGN % "").design, "fixed", answers=False)
    before = design_of(at)
    picker(at).set_value(["DB"]).run()
    assert not at.exception
    assert design_of(at).workload("DB").answers["wishes.guest_layer"] == "guest-cluster"
    assert design_of(at).workload("Web") == before.workload("Web")
    picker(at).set_value([]).run()
    assert design_of(at) == before


@pytest.mark.parametrize(
    ("answers", "notes"),
    [
        ("", ["proposed"]),
        (", offsite: {new_store: second-site}", ["chosen"]),
        (", offsite: {backup: no}", []),
        (", offsite: {backup: yes}", []),
    ],
)
def test_a_clear_box_names_the_off_site_backup_of_the_design(answers, notes):
    at = opened("en", parse(DESIGN % answers).design, "locations", answers=False)
    assert not at.exception
    text = " ".join(part.value for part in at.markdown)
    origins = ("proposed", "chosen")
    assert [each for each in origins if phrase(f"screens.offsite.{each}", "en") in text] == notes
