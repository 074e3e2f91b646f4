"""Texts: one for every code and both languages, the same placeholders, Japanese by the glossary."""

import ast
import re

import pytest

from facts import dependencies
from facts.files.own_yaml import read_bundled_yaml
from facts.question_bank import ENTITIES, questions
from knowledge.decisions import DECISIONS, FAILURES
from knowledge.reasoning.inference import overrides
from knowledge.reasoning.premises import premise_of_field
from knowledge.reasoning.rule_base import all_rules, reasoners_by_stage
from knowledge.rules import Conclusion
from knowledge.text.catalogue import LANGUAGES, key_for_count, phrase, wording_catalogue
from tests.support.knowledge.bilingual_texts import ALL
from tests.support.paths import ROOT

ROOMS = ("facts", "knowledge", "diagrams", "documents", "screens", "cli")


def test_an_entry_holds_texts_and_nothing_else() -> None:
    """A comma in a text without quotes would end it."""
    wording = (ROOT / "knowledge" / "wording").rglob("*.yaml")
    found = {one for path in wording for entry in read_bundled_yaml(path).values() for one in entry}
    assert found == {*LANGUAGES, "name", "remedy"}


def placeholders(text: str) -> list[str]:
    return sorted(re.findall(r"\{(\w*)\}", text))


def test_placeholders_are_the_same_in_both_languages() -> None:
    wrong = [
        key
        for key, entry in wording_catalogue().items()
        if len({tuple(placeholders(entry[language])) for language in LANGUAGES}) > 1
    ]
    assert wrong == []


PIECES = (
    *(f"wording/{one}." for one in ("documents", "screens", "cli", "report")),
    "wording/picture.comma",
    "wording/description.join",
)
"""Texts that others are joined to, so that they may begin or end with a space."""


@pytest.mark.parametrize("language", LANGUAGES)
def test_no_text_is_blank_or_framed_by_spaces(language: str) -> None:
    for place, ja, en in ALL:
        text = ja if language == "ja" else en
        assert text, place
        assert text == text.strip() or place.startswith(PIECES), place
        assert "  " not in text.strip() or place.startswith(PIECES), place


JAPANESE = "ぁ-んァ-ヺー一-龠々〆"
STYLE = {
    "full-width digits or letters": r"[０-９Ａ-Ｚａ-ｚ]",
    "full-width parentheses or punctuation": r"[（），．：；！？～](?<!～)",
    "no space between Japanese and Latin": rf"[{JAPANESE}][A-Za-z0-9`(]|[A-Za-z0-9`)][{JAPANESE}]",
    "space beside Japanese punctuation": r" [、。」]|[、。「] ",
    "a word without its long vowel": (
        r"サーバ(?!ー)|ユーザ(?!ー)|コンピュータ(?!ー)|コントローラ(?!ー)|フォルダ(?!ー)"
        r"|ブローカ(?!ー)|アダプタ(?!ー)|マネージャ(?!ー)|クラスタ(?!ー|リ)|メンバ(?!ー)"
    ),
    "a long vowel too much": r"メモリー|プロセッサー|セキュリティー|トポロジー|ディレクトリー",
    "another spelling": r"フェイルオ|フェールオーバ(?!ー)|ライブ移行|ライブマイグレ|デフォルト",
    "bare role": r"(?<!コント)ロール(?!ア|バック|アウト)",
    "stacked modality": r"かもしれない|と思われ|することができ|を行うことが",
    "kanji where hiragana is wanted": r"出来る|全て|及び|又は|下さい|為に|することが可能",
    "another term for a host failure": r"ホストの?故障",
    "withdrawn word": r"却下|死活監視|ウィットネス(?!\))",
}


@pytest.mark.slow
@pytest.mark.parametrize("rule", STYLE)
def test_japanese_keeps_to_the_style(rule: str) -> None:
    wrong = [f"{place}: {ja}" for place, ja, _ in ALL if re.search(STYLE[rule], ja)]
    assert wrong == []


def test_a_witness_is_never_bare_monitoring() -> None:
    named = r"(クォーラム|ディスク|ファイル共有|クラウド|動的|ミラーリング)監視"
    for place, ja, en in ALL:
        if "witness" in en.lower():
            assert re.search(named, ja), place
            assert not re.search(r"監視", re.sub(named, "", ja)), place


def test_deprecated_is_not_discouraged() -> None:
    """非推奨 is Microsoft's word for a feature; what we advise against is 推奨しない."""
    for place, ja, en in ALL:
        if "非推奨" in ja.replace("非推奨ではなく", ""):
            assert "deprecat" in en.lower(), place


@pytest.mark.parametrize(
    ("prefix", "never"),
    [
        ("record/", r"(です|ます|ません|でした|ました|ください)[。、]"),
        ("reasoning/", r"(です|ます|ません|でした|ました|ください)[。、]"),
        ("wording/finding.", r"(です|ます|ません|でした|ました|ください)[。、]"),
        ("wording/task.", r"(です|ます|ません|でした|ました|ください)[。、]"),
        ("wording/problems.", r"(である|できない|した|する)。"),
        ("question/", r"(である|できない|した|する)。"),
    ],
)
def test_each_surface_has_one_voice(prefix: str, never: str) -> None:
    found = [place for place, ja, _ in ALL if place.startswith(prefix)]
    assert found
    wrong = [place for place, ja, _ in ALL if place.startswith(prefix) and re.search(never, ja)]
    assert wrong == []


def test_english_holds_no_japanese_and_the_other_way_round() -> None:
    for place, ja, en in ALL:
        shown = en.replace("[日本語]", "")  # the way to the Japanese page
        assert not re.search(f"[{JAPANESE}]", shown) or place.startswith("wording/screens."), place
        assert ja != en or re.search(r"[A-Za-z0-9{]", ja) or not re.search(r"\w", ja), place


def words_of(conclusion: Conclusion) -> set[str]:
    if conclusion.kind in ("Finding", "Task"):
        key = f"{conclusion.kind.lower()}.{conclusion['id']}"
        return {key, f"{key}.name"}
    return {f"misses.{conclusion['misses']}"} if conclusion["misses"] else set()


FINDINGS = (
    *("reserve-of-one-host", "reserve-suffices", "reserve-scattered", "reserve-in-pieces"),
    *("reserve-short", "place-without-room", "replicas-without-room", "machine-of-generation-2"),
    *("too-many-machines", "machine-larger-than-a-host", "machine-beyond-the-release"),
)
TASKS = ("add-reserve", "set-priority-of-dispensable-machines")
"""These follow from the assessment, not from a rule."""


def test_whatever_is_concluded_has_words_and_whatever_has_words_is_concluded() -> None:
    needed = {key for rule in all_rules() for one in rule.then for key in words_of(one)}
    # what is fallen back on follows from the verdicts, and overrides are told, without a rule
    for name in (
        "best-reachable",
        "wish-discouraged",
        "refused-for-a-cluster",
        *(overrides.TAKEN, overrides.RAN_OUT, overrides.GROUND_CHANGED, overrides.WITHOUT_EFFECT),
        *(overrides.UNKNOWN_OPTION, overrides.AGAINST_DEPLOYMENT),
        *FINDINGS,
    ):
        needed |= {f"finding.{name}", f"finding.{name}.name"}
    needed |= {f"task.{name}{part}" for name in TASKS for part in ("", ".name")}
    keys = (key.removesuffix(".remedy") for key in wording_catalogue())
    worded = {key for key in keys if key.startswith(("finding.", "task.", "misses."))}
    assert needed - worded == set()
    # the failures are also named where nothing misses them
    assert worded - needed - {f"misses.{failure}" for failure in FAILURES} == set()


def test_options_and_decisions_have_words() -> None:
    needed = {f"decision.{one.family}" for one in DECISIONS.values()}
    for topic, decision in DECISIONS.items():
        if topic != "pair":
            needed |= {f"option.{decision.family}.{option}" for option in decision.options}
    worded = {key for key in wording_catalogue() if key.startswith(("decision.", "option."))}
    assert needed <= worded
    others = {"option.none", "option.unknown", "option.pair.nothing", "option.pair.host-cluster"}
    assert worded - needed == others


def test_fields_that_no_question_answers_have_words() -> None:
    answered = {question.field for entity in ENTITIES for question in questions(entity)}
    for reasoner in reasoners_by_stage().values():
        for field in reasoner.fields - answered:
            suffixes = tuple("_" + failure.replace("-", "_") for failure in FAILURES)
            composed = (
                field.endswith(suffixes) or field.startswith("target_") or premise_of_field(field)
            )
            assert f"fields.{field}" in wording_catalogue() or composed, field


RAISING = (
    "warn",
    "with_notice",
    "Problem",
    "report_problem",
    "_record_problem_within_limit",
    "ScalarProblem",
    "MachineProblem",
    "Unreadable",
    "_Fault",
    "report",
)


def raised_codes() -> set[str]:
    """Every code of a problem that facts can raise, read from the source."""
    found: set[str] = set()
    for path in (ROOT / "facts").rglob("*.py"):
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Call):
                called = getattr(node.func, "attr", getattr(node.func, "id", ""))
                position = 1 if called == "_at" else 0 if called in RAISING else None
                if position is not None and len(node.args) > position:
                    found |= constants(node.args[position])
    return found - {""}


def constants(node: ast.expr) -> set[str]:
    if isinstance(node, ast.IfExp):
        return constants(node.body) | constants(node.orelse)
    if isinstance(node, ast.Tuple) and node.elts:
        return constants(node.elts[0])
    return {node.value} if isinstance(node, ast.Constant) and isinstance(node.value, str) else set()


@pytest.mark.slow
def test_every_problem_that_facts_raise_has_words() -> None:
    worded = {
        key.removeprefix("problems.") for key in wording_catalogue() if key.startswith("problems.")
    }
    codes = raised_codes() | {dependencies.UNKNOWN_NAME, dependencies.CYCLE}
    assert len(codes) > 25
    assert codes - worded == set()
    elsewhere = "\n".join(
        path.read_text(encoding="utf-8")
        for room in ("cli", "screens", "documents", "diagrams")
        for path in (ROOT / room).rglob("*.py")
    )
    assert {code for code in worded - codes if f'"{code}"' not in elsewhere} == set()


@pytest.mark.parametrize(
    ("key", "count", "expected"),
    [
        ("machine_sets.count", 1, "1 VM"),
        ("machine_sets.count", 0, "0 VMs"),
        ("screens.lead.hosts", 1, "1 host"),
        ("screens.lead.hosts", 2, "2 hosts"),
    ],
)
def test_a_count_chooses_the_singular_or_the_plural(key, count, expected) -> None:
    assert phrase(key_for_count(key, count), "en", count=count) == expected


LOOKUPS = ("phrase", "ui_text", "text", "key_for_count")


@pytest.mark.slow
def test_no_key_is_used_that_has_no_words() -> None:
    """Keys that stand in the code as they are; those put together are met by the other tests."""
    used = {}
    for room in ROOMS:
        for path in (ROOT / room).rglob("*.py"):
            for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
                if not isinstance(node, ast.Call) or not node.args:
                    continue
                called = getattr(node.func, "attr", getattr(node.func, "id", ""))
                for key in constants(node.args[0]) if called in LOOKUPS else ():
                    if re.fullmatch(r"[\w-]+(\.[\w-]+)+", key):
                        used[key] = f"{path}:{node.lineno}"
    assert len(used) > 500  # fails if the lookups are renamed
    # the drawings look their texts up without the name of the file
    known = {
        key.removeprefix(start).removesuffix(end)
        for key in wording_catalogue()
        for end in ("", ".many")
        for start in ("picture.", "network_picture.")
    }
    assert {key: place for key, place in used.items() if key not in known} == {}


def test_the_code_uses_every_wording_file() -> None:
    paths = (path for room in ROOMS for path in (ROOT / room).rglob("*.py"))
    code = "\n".join(path.read_text(encoding="utf-8") for path in paths)
    areas = {path.stem for path in (ROOT / "knowledge/wording").iterdir()} - {"labels", "notes"}
    assert len(areas) > 20
    assert [area for area in sorted(areas) if f'"{area}.' not in code] == []
