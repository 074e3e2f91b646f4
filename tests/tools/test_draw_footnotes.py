"""The sample of footnotes is seeded and holds each statement once."""

from tools.draw_footnotes import Footnote, draw, footnotes

REPORT = r"""
It has 3 hosts. Mirrors are fast \[1\]. Disks are not \[1, 2\].
1. [One](https://example.org/1), 2025
# Appendix A
| x | A share will do \[2\]. |
2. [Two](https://example.org/2), 2025
"""


def test_a_mark_belongs_to_the_sentence_before_it():
    assert [(note.statement, len(note.urls), note.main_text) for note in footnotes(REPORT)] == [
        ("Mirrors are fast", 1, True),
        ("Disks are not", 2, True),
        ("A share will do", 1, False),
    ]


def test_twenty_come_from_the_main_text_and_ten_from_the_rest():
    notes = [Footnote("x" * size, "", ("url",), size <= 25) for size in range(1, 100)] * 2
    sample = draw(notes, 1)
    assert [note.main_text for note in sample] == [True] * 20 + [False] * 10
    assert len(set(sample)) == 30
    assert sample == draw(notes, 1) != draw(notes, 2)
