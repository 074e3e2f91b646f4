"""The report alone is a complete design: each topic where it applies, and no pointer outside."""

import re

import pytest

from documents.chapters.settings import DETAILS
from documents.report import in_one, report
from knowledge.guidance import guidance
from knowledge.reasoning.rule_base import all_rules
from knowledge.text.catalogue import LANGUAGES, phrase
from tests.conftest import FULL
from tests.documents.test_report import SITE, advised, chapter, example
from tests.support.example_advice import ROOT
from tests.support.scenario_files import dated_advice, scenarios

REFERENCE, FCI, OLD = "reference-design-2022", "fci-on-vhd-set-2019", "guest-cluster-wish-2008r2"
TOPICS = [
    (
        REFERENCE,
        r"\| Guest service \|.*\(SET\).*\| virtual switch for the guests only",
        r"\| ゲスト サービス用 \|.*\(SET\).*\| ゲスト専用の仮想スイッチ",
    ),
    (REFERENCE, r"\| Management \|.*\| role 3", r"\| 管理用 \|.*\| 役割 3"),
    (REFERENCE, r"\| Host iSCSI \|.*MPIO.*\| role 0", r"\|.*iSCSI.*MPIO.*\| 役割 0"),
    (REFERENCE, r"one CSV for each host.*LUN \\\[", r"CSV はホスト 1 台につき.*LUN.*\\\["),
    (REFERENCE, r"virtual disks: VHDX.*\\\[", r"形式: VHDX.*\\\["),
    (REFERENCE, "no room is set aside for memory files", "メモリ ファイルの容量は見込まない"),
    (FCI, "leave room for the memory files", "メモリ ファイルの容量を確保"),
    (OLD, r"\(\.BIN\).*\\\[", r"\(\.BIN\).*\\\["),
    (OLD, "lowest metric", "メトリックを最小"),
    (FCI, r"guest cluster: VHD Set.*\\\[", r"ストレージ: VHD セット.*\\\["),
    (FCI, r"apart\*\* \(SQL\).*anti-affinity", r"分散配置\*\* \(対象: SQL\).*アンチアフィニティ"),
    (
        REFERENCE,
        r"\(PRINT\).*Heartbeat.*domain.*firewall.*recovery options",
        r"PRINT\).*ハートビート.*ドメイン.*ファイアウォール.*回復オプション",
    ),
    (REFERENCE, r"Replica Broker.*\(Yokohama, Okayama\)", r"ブローカー.*Yokohama、Okayama\)"),
    (REFERENCE, "authentication: certificates", "認証: 証明書"),
    (
        REFERENCE,
        r"\(APP-MES\).*A planned failover.*no data is lost.*An unplanned failover loses",
        r"APP-MES\).*計画フェールオーバーでは.*失われず.*計画外フェールオーバーでは.*失われる",
    ),
]


@pytest.mark.parametrize("language", LANGUAGES)
def test_each_topic_of_the_guidance_stands_in_the_main_text(language):
    texts = {name: report(example(name), language) for name in (REFERENCE, FCI, OLD)}
    wanted = [(name, en if language == "en" else ja) for name, en, ja in TOPICS]
    assert [pattern for name, pattern in wanted if not re.search(pattern, texts[name])] == []


@pytest.mark.usefixtures("nothing_searched")
@pytest.mark.parametrize(
    ("site", "absent"),
    [
        (
            "host_release: 2008R2, host_count: 3, shared_storage: {iscsi: yes}",
            ["VHDX", "Replica", "failover loses", "SET", "watch services", "no room is set aside"],
        ),
        ("host_release: 2025, host_count: 1", ["CSV", "MPIO", "Heartbeat", "kept apart", "Broker"]),
        ("host_release: 2022, host_count: 3, shared_storage: {smb3: yes}", ["one CSV", "MPIO"]),
        ("host_release: 2022, host_count: 3, shared_storage: {s2d: yes}", ["LUN", ".BIN", "NTFS"]),
    ],
)
def test_what_does_not_apply_is_left_out(site, absent):
    workload = "  - {name: A, site: S, product: ad-domain-controller, instances: 2}"
    text = report(advised(SITE % f"{site}, stop_action: shut-down" + workload), "en")
    titles = re.findall(r"(?m)^### 3\.\d+ ((?:Networks|Volumes|Shared disks|Hyper-V).*)", text)
    settings = "".join(chapter(text, title) for title in titles)
    assert "Format of virtual disks" in settings
    assert [word for word in absent if word in settings] == []


def test_only_a_clustered_site_gets_a_broker():
    advice = advised(
        "schema: 1\nsites:\n"
        "  - {name: Main, host_release: 2012, host_count: 2, shared_storage: {iscsi: yes}}\n"
        "  - {name: DR, role: dr, host_release: 2012, host_count: 1}\n"
        "workloads:\n  - {name: A, site: Main, product: other, survive: {site: yes},"
        " second_copy: {site: DR}, wishes: {second_copy: hyper-v-replica}}"
    )
    text = chapter(report(advice, "en"), " Hyper-V Replica")
    assert re.findall(r"Broker.*?\*\* \((.*?)\)", text) == ["Main"]
    assert "Kerberos" in text
    assert "port 80" in text


def test_each_detail_follows_from_a_rule_and_is_worded():
    concluded = {
        conclusion["id"]
        for rule in all_rules()
        for conclusion in rule.then
        if conclusion.kind in ("Task", "Finding")
    }
    for note, record in (pair for pairs in DETAILS.values() for pair in pairs):
        assert note in concluded
        for language in LANGUAGES:
            assert phrase(f"rationale.detail.{record}", language, **guidance()[record].values)


def dangling(text):
    """What the text refers to without containing it."""
    letters = set(re.findall(r"(?:Appendix|付録) ?([A-Z])", text))
    chapters = ("Lists and continued tables", "一覧と表の続き")
    titles = ("otes for the engineer", "補足資料", "ppendices", *chapters)
    headings = "\n".join(re.findall(r"(?m)^#.*", text))
    return [
        *re.findall(r"(?:[Ll]ist|一覧) ([A-Z]?\d+)", text),
        *(letters - set(re.findall(r"(?:Appendix|付録) ([A-Z])", headings))),
        *(title for title in titles if title in text and title not in headings and not letters),
    ]


@pytest.mark.usefixtures("nothing_searched")
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_report_refers_to_nothing_that_it_does_not_contain(language):
    assert dangling("See Appendix C and list 2.") == ["2", "C"]
    line = "  - {name: W%d, site: S, product: other, tolerated: {outage: %d min}}\n"
    many = SITE % "host_release: 2025, host_count: 3, shared_storage: {iscsi: yes}"
    many += "".join(line % (number, max(number, 5)) for number in range(30))
    advices = [
        advised(many),
        *(example(path.stem) for path in sorted((ROOT / "examples").glob("*.yaml"))),
        *(dated_advice(scenario.design) for scenario in scenarios()[:: 40 if FULL else 200]),
    ]
    assert [found for advice in advices if (found := dangling(report(advice, language)))] == []
    assert dangling(in_one(advices[0], language)) == []
