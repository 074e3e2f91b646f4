"""What hides or turns the line is spelt out; what belongs to the spelling of a language stays."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from facts.design import same_name
from facts.visible_text import (
    _PLAIN,
    MAX_EXCERPT_LENGTH,
    display_form_per_character,
    excerpt_for_message,
    spell_out_invisible_characters,
)
from tests.support.inputs.hostile_texts import HARMFUL


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("ab\u202etxt.exe", "ab[U+202E]txt.exe"),
        ("\u2066a\u2069", "[U+2066]a[U+2069]"),
        ("a\u200bb\ufeffc\u00add", "a[U+200B]b[U+FEFF]c[U+00AD]d"),
        ("\ud800", "[U+D800]"),
        ("a\x00\x07\x7f", "a[U+0000][U+0007][U+007F]"),
        ("\uffff\ufdd0\U0001fffe", "[U+FFFF][U+FDD0][U+1FFFE]"),
        ("\u3164\u2800", "[U+3164][U+2800]"),
        ("one\u2028two\tthree", "one two three"),
        # a joiner that joins nothing
        ("S\u200dQL", "S[U+200D]QL"),
        ("\u200d", "[U+200D]"),
        ("\U0001f468\u200d", "\U0001f468[U+200D]"),
        # marks without a letter, and more than a letter can carry
        ("\u0338a", "[U+0338]a"),
        ("a \u0301", "a [U+0301]"),
        ("e" + "\u0301" * 8, "e" + "\u0301" * 6 + "[U+0301]" * 2),
    ],
)
def test_it_is_spelt_out(text: str, shown: str) -> None:
    assert spell_out_invisible_characters(text) == shown


@pytest.mark.parametrize(
    "text",
    [
        *("基幹システム", "カ\u3099", "葛\U000e0100城市", "全角\u3000空白", "𠮷野家", "e\u0301"),
        *("שלום", "مرحبا", "می\u200cخواهم", "क\u094d\u200dष", "Tiếng Việt", "Ω"),
        *(
            "\U0001f468\u200d\U0001f469\u200d\U0001f467",
            "❤\ufe0f\u200d\U0001f525",
            "🇯🇵",
            "👩🏽\u200d💻",
        ),
        *("<script>", "a|b", "\\N", "{x}", "“quoted”", "\ue000"),
    ],
)
def test_it_stays(text: str) -> None:
    assert spell_out_invisible_characters(text) == text


@given(st.text(st.characters(exclude_categories=()), max_size=200))
def test_nothing_harmful_is_left(text: str) -> None:
    assert not HARMFUL.search(spell_out_invisible_characters(text))
    assert len(display_form_per_character(text)) == len(text)
    assert spell_out_invisible_characters(
        spell_out_invisible_characters(text)
    ) == spell_out_invisible_characters(text)
    assert len(excerpt_for_message(text)) <= MAX_EXCERPT_LENGTH
    assert excerpt_for_message(text) == spell_out_invisible_characters(text) or excerpt_for_message(
        text
    ).endswith("…")


@pytest.mark.slow
def test_no_single_character_is_left_harmful() -> None:
    assert not HARMFUL.search(spell_out_invisible_characters("a".join(map(chr, range(0x10000)))))


@pytest.mark.parametrize(
    ("first", "last"),
    # Default_Ignorable_Code_Point in Unicode's DerivedCoreProperties.txt, without the variation
    # selectors that choose the form of a kanji or an emoji
    [
        *((0xAD, 0xAD), (0x34F, 0x34F), (0x61C, 0x61C), (0x115F, 0x1160), (0x17B4, 0x17B5)),
        *((0x180B, 0x180F), (0x200B, 0x200F), (0x202A, 0x202E), (0x2060, 0x206F)),
        *((0x3164, 0x3164), (0xFEFF, 0xFEFF), (0xFFA0, 0xFFA0), (0xFFF0, 0xFFF8)),
        *((0x1BCA0, 0x1BCA3), (0x1D173, 0x1D17A), (0xE0000, 0xE00FF), (0xE01F0, 0xE0FFF)),
    ],
)
def test_every_ignorable_code_point_is_spelt_out(first: int, last: int) -> None:
    for point in range(first, last + 1):
        assert spell_out_invisible_characters(f"a{chr(point)}b") == f"a[U+{point:04X}]b"


@pytest.mark.slow
@given(st.text(max_size=60))
def test_a_name_is_the_same_in_any_spacing(text: str) -> None:
    assert same_name(f" {text}\u3000") == same_name(text)
    assert same_name(text.replace(" ", "\u00a0")) == same_name(text)


def test_what_is_hidden_makes_a_difference_that_can_be_seen() -> None:
    assert same_name("SQL") == same_name("ｓｑｌ ") == same_name("𝐒𝐐𝐋")
    assert same_name("Straße  ﬁn") == same_name("STRASSE FIN")
    assert same_name("SQL") != same_name("SQL\u200b")


@pytest.mark.slow
def test_the_short_way_leaves_alone_what_the_long_way_leaves_alone() -> None:
    for point in range(0x20, 0x10000):
        character = chr(point)
        assert (
            spell_out_invisible_characters(f"a{character}")
            == spell_out_invisible_characters(f"\U0001f600a{character}")[1:]
        )


def test_an_excerpt_is_cut_only_beyond_its_limit() -> None:
    assert excerpt_for_message("a" * 60) == "a" * 60
    assert excerpt_for_message("a" * 61) == "a" * 59 + "…"


@pytest.mark.slow
def test_what_passes_as_plain_would_also_pass_the_full_check() -> None:
    plain = [chr(point) for point in range(0x10000) if _PLAIN.fullmatch(chr(point))]
    # the accented letter forces the full check
    assert all(
        display_form_per_character(f"{sign * 8}\u0101") == [*sign * 8, "\u0101"] for sign in plain
    )
