"""The line below a page that explains its symbols."""

from __future__ import annotations

from collections.abc import Collection

from diagrams import icons
from diagrams.canvas import INK, MUTED, PATHS, SIZE, STEEL, WHITE, WIDTH, Canvas, Rect, fitting
from diagrams.measure import width_of
from diagrams.picture import marks
from diagrams.picture.layout import LEGEND, MARGIN
from diagrams.picture.model import OFF, RUNNING, STANDBY, Texts
from diagrams.picture.verdicts import EXEMPT, LOST
from diagrams.picture.words import texts
from knowledge.estate.assessment.model import Status

_STATUSES = (Status.MET, Status.NOT_MET, Status.UNKNOWN, EXEMPT)
_LEGEND = (
    *(RUNNING, STANDBY, OFF, LOST, "takeover", "copy", "sync", *_STATUSES),
    *("stack", "broker", "licence", "via", "paths"),
)


def draw_legend(
    canvas: Canvas,
    language: str,
    shown: Collection[str],
    note: Texts = (),
    *,
    note_first: bool = False,
) -> None:
    """Shorter words where the line is full; what somebody has to do is always said."""
    meanings = {*shown, *[Status.NOT_MET] * (Status.AT_RISK in shown)}
    entries = {it: texts(f"legend.{it}", language) for it in _LEGEND if it in meanings}
    if Status.AT_RISK in shown and Status.NOT_MET not in shown:
        entries[Status.NOT_MET] = texts("legend.at-risk", language)
    x, end = MARGIN + 4.0, float(WIDTH - MARGIN)
    widths = [
        sum(_symbol_width(it) + 20 + width_of(words[form], SIZE) for it, words in entries.items())
        for form in (0, -1)
    ]
    kept = fitting(note, end - x - widths[1]) or note[-1] if note_first else ""
    end -= width_of(kept, SIZE)
    with canvas.part("legend"):
        for kind, words in entries.items():
            word = words[0 if MARGIN + widths[0] < end else -1]
            if x + _symbol_width(kind) + width_of(word, SIZE) + 12 < end:
                _symbol(canvas, kind, x, LEGEND)
                x += _symbol_width(kind)
                x += canvas.text((x, LEGEND), 300, word, MUTED) + 20
        words_of_note = kept or fitting(note, end - x)
        canvas.text((WIDTH - MARGIN, LEGEND), WIDTH, words_of_note, MUTED, align="right")


def _symbol_width(kind: str) -> float:
    return 30 if kind in (*_STATUSES, LOST, "licence") else 36 if kind == "via" else 50


def _symbol(canvas: Canvas, kind: str, x: float, y: float) -> None:
    match kind:
        case "paths":
            canvas.line([(x, y - 5), (x + 40, y - 5)], PATHS[0])
            canvas.line([(x, y + 5), (x + 40, y + 5)], PATHS[1])
        case "via":
            icons.switch_letter(canvas, x + 14, y, 0)
        case "broker":
            icons.broker(canvas, x + 22, y)
        case "lost":
            icons.cross(canvas, x + 12, y, 9)
        case "copy" | "sync" | "takeover":
            colour, pen = (INK, 6) if kind == "takeover" else (MUTED, 4)
            canvas.line([(x - 4, y), (x + 44, y)], colour, pen, 1.2, 9 * (kind == "copy"))
        case "licence":
            icons.licence(canvas, x + 11, y)
        case "stack":
            for step in (8, 4, 0):
                canvas.box(Rect(x + step, y - 13 + step, 32, 19), WHITE, STEEL, 1.5, "box")
        case _ if kind in _STATUSES:
            marks.status_mark(canvas, x + 12, y, kind)
        case _:
            fill = MUTED if kind == RUNNING else WHITE
            canvas.box(Rect(x, y - 11, 40, 22), fill, MUTED, dashed=kind == OFF)
