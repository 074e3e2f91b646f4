"""Design files and inventories as Windows, spreadsheets and people save and type them."""

import pytest

from facts.design_file import parse
from facts.files.decoding import SHIFT_JIS, WESTERN, decode_file_content
from tests.support.inputs.bad_input import small

DESIGN = small(more="project: 基幹システム\nas_of: 2026-11-22\n")
GOOD = parse(DESIGN).design


def test_the_encodings_of_windows_give_the_same_design() -> None:
    marked = ("utf-8-sig", "utf-16")
    contents = {
        **{name: DESIGN.encode(name) for name in marked},
        "big end first": b"\xfe\xff" + DESIGN.encode("utf-16-be"),
        "no mark, little end": DESIGN.encode("utf-16-le"),
        "no mark, big end": DESIGN.encode("utf-16-be"),
    }
    assert {name: parse(one) for name, one in contents.items()} == {
        name: parse(DESIGN) for name in contents
    }


def test_a_guessed_encoding_is_told_with_the_first_place_that_hangs_on_it() -> None:
    loaded = parse(DESIGN.encode("cp932"))
    (notice,) = loaded.notices
    assert (loaded.design, loaded.problems) == (GOOD, ())
    assert (notice.code, notice.found) == ("encoding-guessed", SHIFT_JIS)
    assert (notice.line, notice.column) == (10, 10)


@pytest.mark.parametrize(
    ("text", "codec", "name"),
    [
        ("VM,場所\nソフト,東京\n", "cp932", SHIFT_JIS),
        ("name: 本社", "cp932", SHIFT_JIS),
        ("ｻｰﾊﾞｰ", "cp932", SHIFT_JIS),
        ("Zürich;Genève;Größe", "cp1252", WESTERN),
        ("café\n", "cp1252", WESTERN),
    ],
)
def test_a_code_page_is_recognised_by_its_letters(text: str, codec: str, name: str) -> None:
    found = decode_file_content(text.encode(codec))
    assert (found.text, found.encoding, found.guessed) == (text, name, True)


def test_case_width_and_hard_spaces_mean_nothing() -> None:
    typed = (
        DESIGN.replace("2022", "２０２２")
        .replace("host_count: 2", "Host_Count\u00a0: ２ ")
        .replace("product: other", "ｐｒｏｄｕｃｔ: OTHER\u3000")
    )
    assert typed.count("２０２２") == 1
    assert parse(typed).design == GOOD
    assert parse(DESIGN.replace(": ", ":\u00a0").replace("    ", "\u00a0" * 4)).design == GOOD
    assert parse(small(host_release="2008r2")).design == parse(small(host_release="2008R2")).design


@pytest.mark.parametrize(
    ("plain", "typed"),
    [
        ("host_count: 2", "host_count：2"),
        ("host_count: 2", "host_count\u3000：\u30002"),
        ("host_count: ", "host_count:\u3000"),
        ("    host_count", "\u3000\u3000host_count"),
        ("schema: 1", "ｓｃｈｅｍａ：１"),
    ],
)
def test_colons_and_spaces_of_a_japanese_keyboard_are_taken(plain: str, typed: str) -> None:
    assert plain in DESIGN
    assert parse(DESIGN.replace(plain, typed)).design == GOOD


def test_what_a_japanese_keyboard_types_stays_in_names() -> None:
    loaded = parse(
        DESIGN.replace("基幹システム", "基幹：東京\u3000本社").replace("schema:", "schema：")
    )
    assert loaded.design is not None
    assert loaded.design.answers["project"] == "基幹：東京\u3000本社"


@pytest.mark.parametrize(
    "written",
    [
        *("2026/11/22", "2026.11.22", "2026年11月22日", "２０２６／１１／２２", "22 Nov 2026"),
        *("22-nov-2026", "22 November 2026", "Nov. 22, 2026", "November 22 2026"),
        *("22/11/2026", "11/22/2026", "22.11.2026", "11-22-2026"),
    ],
)
def test_a_date_that_has_one_meaning_is_taken(written: str) -> None:
    assert parse(DESIGN.replace("2026-11-22", written)).design == GOOD
