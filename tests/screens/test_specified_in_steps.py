"""Step 4 takes a guest cluster, and step 2 names an off-site backup that its box does not show."""

import pytest

from facts.design_file import parse
from knowledge.text.catalogue import LANGUAGES, phrase
from screens.session.design_edits import Place
from screens.session.open_tab import SITE_LOSS
from tests.support.screens.screen_driver import design_of, key, look_at, opened, plain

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


MAIL = """
schema: 1
sites:
- {name: Main, host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}}
- {name: Far, role: dr, host_release: 2025}
workloads:
- {name: Mail, site: Main, product: exchange, memory: 128, disk_gb: 200, survive: {site: yes}}
- {name: App, site: Main, product: other, memory: 8, disk_gb: 100, survive: {site: yes}}
"""


@pytest.mark.slow
def test_replica_is_asked_for_and_refused_for_exchange_alone():
    at = opened("en", parse(MAIL).design, "fixed", answers=False)
    before = design_of(at)
    replicas = key("en", "replicas", "site", "Main")
    at.multiselect(key=replicas).set_value(["Mail", "App"]).run()
    wishes = [workload.answers["wishes.second_copy"] for workload in design_of(at).workloads]
    assert wishes == ["hyper-v-replica"] * 2
    mail, app = (plain(part.value) for part in at.container(key="wish-replicas").markdown)
    assert all(words in mail for words in ("Mail", "Not adopted", "snapshots"))
    assert all(words in app for words in ("App", "Supported"))
    at.multiselect(key=replicas).set_value([]).run()
    assert design_of(at) == before


@pytest.mark.slow
@pytest.mark.parametrize("event", ["site-loss", "host-loss"])
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_dialog_for_an_exception_says_that_it_is_unsupported(language, event):
    at = opened(language, parse(MAIL).design, "why", answers=False, parts=[SITE_LOSS])
    look_at(at, Place("workload", ("Mail",)))
    at.button(key=f"method-open\nMail\n{event}\nhyper-v-replica").click().run()
    (exception,) = (button for button in at.button if str(button.key).startswith("override\n"))
    exception.click().run()
    (note,) = (plain(part.value) for part in at.container(key="offer-note").markdown)
    assert phrase("screens.override.unsupported", language) in note
    assert {"en": "snapshot", "ja": "スナップショット"}[language] in note
