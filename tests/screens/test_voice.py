"""Japanese screens speak です・ます throughout, and each thing has one name."""

import re

import pytest

from knowledge.text.polite import STOP, to_polite_japanese
from screens.session.open_tab import TAB_OF
from tests.support.knowledge.bilingual_texts import ALL
from tests.support.screens.screen_driver import example, opened, plain, show_tab

PLAIN_FORM = re.compile(
    rf".{{0,8}}(?:[うくぐつぬぶむるだ]|(?<![まで])す|(?<!くださ)い|(?<![まで]し)た){STOP}"
)
CLAUSES = ("wording/remedies.", "wording/inquiry.cure", "wording/rule_words.", "wording/refusals.")
"""Texts that get their full stop from the sentence that they are put into."""


def plain_forms(text):
    return PLAIN_FORM.findall(re.sub("「[^「」]*」", "「」", text))


@pytest.mark.slow
def test_every_sentence_has_its_polite_form():
    texts = (f"{ja}。" if place.startswith(CLAUSES) else ja for place, ja, _ in ALL)
    assert [ending for text in texts for ending in plain_forms(to_polite_japanese(text))] == []


@pytest.mark.slow
def test_what_is_polite_already_stays_as_it_is():
    spoken = [to_polite_japanese(ja) for _, ja, _ in ALL]
    assert [text for text in spoken if to_polite_japanese(text) != text] == []
    assert (
        to_polite_japanese("反映しました。開けませんでした。") == "反映しました。開けませんでした。"
    )


@pytest.mark.parametrize(
    ("written", "spoken"),
    [
        ("VHD セットを割り当てる。", "VHD セットを割り当てます。"),
        ("容量は足りる。保守は含まない。", "容量は足ります。保守は含みません。"),
        ("要件を満たす。RTO が未達である。", "要件を満たします。RTO が未達です。"),
        ("構成できない (原因: なし)。", "構成できません (原因: なし)。"),
        ("必要であるが、構築できない。", "必要ですが、構築できません。"),
        ("余裕がない。台数が少ない。", "余裕がありません。台数が少ないです。"),
        ("1 時間に緩和することを合意する。", "1 時間に緩和することをお客様と合意してください。"),
        ("理由は「予算がない。」である。", "理由は「予算がない。」です。"),
        ("運用します。知らない語は走る。", "運用します。知らない語は走る。"),
    ],
)
def test_forms_are_looked_up_and_never_guessed(written, spoken):
    assert to_polite_japanese(written) == spoken


def shown(at):
    """The texts of the screen. A document on it keeps its own written form."""
    elements = (*at.markdown, *at.caption, *at.warning, *at.info, *at.error)
    document = (
        at.container(key="document").markdown if at.session_state["tab"] == "hand-over" else ()
    )
    written = {element.value for element in document}
    texts = (element.value for element in elements if element.value not in written)
    return [*texts, *(box.label for box in at.expander)]


@pytest.mark.release
@pytest.mark.parametrize(
    "stem",
    [pytest.param("reference-design-2022", marks=pytest.mark.release), "two-workgroup-hosts-2022"],
)
def test_no_screen_mixes_forms_of_speech_and_each_result_offers_the_download(stem):
    at, mixed = opened("ja", example(stem), details=True, answers=False), {}
    for screen in TAB_OF:
        show_tab(at, screen)
        offered = any(button.key == "download-rationale" for button in at.get("download_button"))
        assert offered == (TAB_OF[screen] in ("overview", "why", "order")), screen
        if found := [ending for text in shown(at) for ending in plain_forms(plain(text))]:
            mixed[screen] = found
    assert mixed == {}


@pytest.mark.parametrize(
    "other_names",
    [
        "許容停止時間|サービス切替時間|許容できる停止時間|復旧時間目標",
        "許容データ損失|許容できるデータ損失|目標復旧ポイント",
        "設計根拠|(?<!基本)設計書|レポート(の表題|のプレビュー|とファイル|に記載| \\()",
        "ストレージ装置(間の|の|による)(非?同期)?(レプリケーション|複製)|筐体間の複製",
    ],
    ids=["RTO", "RPO", "the document", "array mirroring"],
)
def test_each_thing_has_one_japanese_name(other_names):
    assert [place for place, ja, _ in ALL if re.search(other_names, ja)] == []
