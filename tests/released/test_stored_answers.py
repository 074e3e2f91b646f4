"""The answers that a release was the first to store come out of its design and its workbooks."""

from pathlib import Path

import pytest

from documents.handover.questionnaire.reading import read_questionnaire
from facts.design_file import parse
from facts.versions.signed_versions import design_stored_in_signature
from hyperv_ha_advisor import assess, load
from knowledge.search.comparison.signing import changes_since_signing

RELEASED = Path(__file__).parent
HOUR, DAY = 3600, 86400
BACKUP = {
    "backup.hours": 12,
    "backup.kept_days": 35,
    "backup.restore_mb_s": 200,
    "backup.isolated": "yes",
}
RESTORE = {
    "survive.corruption": "yes",
    "restore.loss": DAY,
    "restore.outage": 8 * HOUR,
    "restore.back_to": 30 * DAY,
}
VIRTUAL_SAN = {
    "shared_storage.virtual-san": "yes",
    "virtual_san.arbiter": "outside",
    "virtual_san.memory": 16,
}
COPY = {"wishes.second_copy": "vendor-replication", "second_copy.interval": HOUR}
REPLIES = {
    ("accepted", "DC03 runs there."),
    ("", "Ask purchasing."),
    ("accepted", "保守契約あり"),
    ("declined", "A second host follows next year."),
    ("accepted", ""),
}


def assert_answers_of_1_4(design):
    assert design.site("本院").answers == {"host_release": "2025", **BACKUP}
    assert RESTORE.items() <= design.workload("Charts").answers.items()
    assert design.workload("Trial").answers["environment"] == "test"
    assert design.workload("Trial").answers["survive.corruption"] == "no"


def assert_answers_of_1_5(design):
    assert VIRTUAL_SAN.items() <= design.site("本社").answers.items()
    assert design.link("本社", "Far").answers == {"round_trip": "more", "replica_mbps": 120}
    assert COPY.items() <= design.workload("Apps").answers.items()
    assert design.workload("Apps").answers["restore.outage"] == 8 * HOUR
    assert design.workload("Portal").answers["shares_load"] == "yes"
    assert [vm.pair for vm in design.workload("Web").machines] == ["web", "web", ""]


def assert_answers_of_1_6(design):
    site, link = design.site("本社"), design.link("本社", "Far")
    assert site.today == {"host_installed_memory": 256}
    assert site.answers["host_installed_memory"] == 512
    assert site.answers["volume_gb"] == 40 * 10**12 // 2**30
    assert (link.today["replica_mbps"], link.answers["replica_mbps"]) == (20, 200)
    assert design.workload("Apps").answers["restore.back_to"] == 365 * DAY
    assert design.workload("Orders").answers["disk_gb"] == 1024
    assert design.answers["reviewer"] == "Lead"


CHECKS = {"1.4": assert_answers_of_1_4, "1.5": assert_answers_of_1_5, "1.6": assert_answers_of_1_6}


@pytest.mark.parametrize("release", CHECKS)
def test_the_design_has_every_answer(release):
    CHECKS[release](load(RELEASED / release / "signed.yaml"))


@pytest.mark.parametrize("language", ["en", "ja"])
@pytest.mark.parametrize("release", CHECKS)
def test_the_questionnaire_gives_every_answer(release, language):
    content = (RELEASED / release / f"hearing.{language}.xlsx").read_bytes()
    result = read_questionnaire("hearing.xlsx", content, "en")
    assert not result.problems
    CHECKS[release](result.design)


@pytest.mark.slow
@pytest.mark.parametrize("release", CHECKS)
def test_the_signed_answers_order_and_restores_still_hold(release):
    design = load(RELEASED / release / "signed.yaml")
    date = design.signed[-1].date
    since = changes_since_signing(assess(design, date).advice, date)
    assert not since.answers
    assert [key for key, _, now in since.reordered if not now] == []
    if release == "1.4":
        assert [key for key, _, _ in since.reassessed if key.startswith("corruption")] == []


def test_a_preset_of_1_4_is_still_marked_as_assumed():
    charts = load(RELEASED / "1.4/signed.yaml").workload("Charts")
    assert charts.answers["tolerated.outage"] == 900
    assert charts.is_assumed("tolerated.outage")


def test_a_design_of_1_6_and_its_signed_version_keep_the_words_of_the_customer():
    loaded = parse((RELEASED / "1.6/signed.yaml").read_bytes())
    assert not loaded.notices
    for design in (loaded.design, design_stored_in_signature(loaded.design.signed[0])):
        assert_answers_of_1_6(design)
        words = design.own_words
        assert words.background.endswith("ends in March.\n受注システムは止められない。")
        assert {(reply.answer, reply.remark) for reply in words.replies.values()} == REPLIES


def test_a_design_of_1_3_keeps_its_signature():
    assert [signature.name for signature in load(RELEASED / "1.3/signed.yaml").signed] == ["1.0"]


def test_a_questionnaire_of_1_3_keeps_measured_times_and_the_daily_change():
    answers = read_questionnaire(
        "measured.xlsx", (RELEASED / "1.3/measured.xlsx").read_bytes(), "ja"
    )
    assert answers.design.workload("ERP").answers["measured.host_seconds"] == 200
    assert answers.design.workload("ERP").answers["measured.site_minutes"] == 40
    assert answers.design.site("Main").answers["daily_change_percent"] == 3
