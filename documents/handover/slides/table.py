"""A PowerPoint table, on as many slides as needed."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar

from pptx.oxml import parse_xml
from pptx.oxml.ns import nsdecls
from pptx.slide import Slide

from diagrams.canvas import HEIGHT, INK, MUTED, NAVY, PALE, WHITE, WIDTH, Canvas
from diagrams.measure import estimated_text_width, wrap_text_to_width
from documents.handover.slides.shapes import draw_canvas_on_slide, fill_xml, pixels_to_emu
from documents.handover.slides.text import text_runs_xml, write_speaker_notes

_LEFT, _TOP, _PADDING = 16, 62, 10
_TABLE_WIDTH, _WIDEST_COLUMN, _TALLEST_ROW = WIDTH - 2 * _LEFT, 520, 56
_MAX_ROWS = 14
_SIZES = (24, 22, 20, 18)
_NOTE_SIZE, _NOTE_HEIGHT = 20, 26
_Row = TypeVar("_Row")


@dataclass(frozen=True, slots=True)
class TableCell:
    """A cell of the PowerPoint table; its ``tail`` is never bold."""

    text: str = ""
    tail: str = ""
    ink: str = INK
    fill: str = WHITE
    bold: bool = True
    rule: str = PALE

    def unwrapped_width(self, size: int) -> float:
        """Return the width of the cell with its text on one line."""
        words = estimated_text_width(self.text, size, bold=self.bold) + estimated_text_width(
            self.tail, size
        )
        return words + 2 * _PADDING


class SlideTable(ABC, Generic[_Row]):
    """A table on as many slides as needed, which share the size of the text and the columns."""

    def __init__(self, rows: Sequence[_Row], language: str) -> None:
        self.rows, self.language = rows, language
        columns = list(zip(*self._header_and_body_rows(self.rows), strict=True))
        for size in _SIZES:
            widths = [_column_width(column, size) for column in columns]
            if sum(widths) <= _TABLE_WIDTH:
                break
        self.size = size
        self.widths = [width * _TABLE_WIDTH / sum(widths) for width in widths]
        self.room = (
            HEIGHT - _TOP - _NOTE_HEIGHT * (len(self._legend_and_note_lines(self.rows)) + 0.5)
        )

    def add_slides(self, new_slide: Callable[[], Slide], title: str) -> None:
        """Add the slides, numbered if there are several."""
        pages = list(self._split_rows_into_slides())
        for number, rows in enumerate(pages, 1):
            count = f" ({number}/{len(pages)})" if len(pages) > 1 else ""
            self._draw_table_on_slide(new_slide(), title + count, rows)

    def _split_rows_into_slides(self) -> Iterator[list[_Row]]:
        page: list[_Row] = []
        for row in self.rows:
            height = sum(map(self._row_height, self._header_and_body_rows([*page, row])))
            if page and (len(page) == _MAX_ROWS or height > self.room):
                yield page
                page = []
            page.append(row)
        yield page

    def _draw_table_on_slide(self, slide: Slide, title: str, rows: Sequence[_Row]) -> None:
        frame: Any = slide.shapes.add_table(
            1,
            len(self.widths),
            pixels_to_emu(_LEFT),
            pixels_to_emu(_TOP),
            pixels_to_emu(_TABLE_WIDTH),
            pixels_to_emu(self.room),
        )
        frame.name, frame.table.horz_banding = title, False
        for column, width in zip(frame.table.columns, self.widths, strict=True):
            column.width = pixels_to_emu(width)
        (table,) = frame.element.xpath(".//a:tbl")
        table.remove(table.tr_lst[0])
        canvas, top, lines = Canvas(), float(_TOP), list(self._header_and_body_rows(rows))
        spare = (self.room - sum(map(self._row_height, lines))) / len(rows)
        for number, boxes in enumerate(lines):
            height = self._row_height(boxes)
            if number:
                height = max(height, min(height + spare, _TALLEST_ROW))
            cells = "".join(map(self._cell_xml, boxes))
            table.append(
                parse_xml(f'<a:tr {nsdecls("a")} h="{pixels_to_emu(height)}">{cells}</a:tr>')
            )
            top += height
        frame.height = pixels_to_emu(top - _TOP)
        with canvas.part("title"):
            canvas.text((_LEFT, 30), _TABLE_WIDTH, title, size=32, bold=True)
        footer = self._legend_and_note_lines(rows)
        for number, line in enumerate(footer):
            place = _LEFT, top + _NOTE_HEIGHT * (number + 0.8)
            canvas.text(place, _TABLE_WIDTH, line, MUTED, size=_NOTE_SIZE)
        draw_canvas_on_slide(slide, canvas, self.language)
        write_speaker_notes(slide, "\n".join([title, *footer]), self.language)

    @abstractmethod
    def _header_and_body_rows(self, rows: Sequence[_Row]) -> Iterator[list[TableCell]]:
        """Yield the cells of the header, and those of the rows of one slide."""

    @abstractmethod
    def _notes(self, rows: Sequence[_Row]) -> list[str]:
        """Return what stands beneath the rows of one slide."""

    def _legend_and_note_lines(self, rows: Sequence[_Row]) -> list[str]:
        return wrap_text_to_width("    ".join(self._notes(rows)), _TABLE_WIDTH, _NOTE_SIZE)

    def _row_height(self, boxes: Sequence[TableCell]) -> float:
        lines = max(
            len(wrap_text_to_width(box.text + box.tail, width - 2 * _PADDING + 1, self.size))
            for box, width in zip(boxes, self.widths, strict=True)
        )
        return lines * self.size * 1.2 + 10

    def _cell_xml(self, box: TableCell) -> str:
        runs = text_runs_xml(box.text, self.size, box.ink, self.language, bold=box.bold)
        runs += text_runs_xml(box.tail, self.size, MUTED, self.language, bold=False)
        # without a size, an empty paragraph would make its row taller
        body = '<a:txBody><a:bodyPr/><a:p>{}<a:endParaRPr sz="800"/></a:p></a:txBody>'
        rules = "".join(
            f'<a:{side} w="{pixels_to_emu(pen)}">{fill_xml(ink)}</a:{side}>'
            for side, pen, ink in (("lnL", 4, WHITE), ("lnR", 4, WHITE), ("lnB", 1.5, box.rule))
        )
        margins = f'marL="{pixels_to_emu(_PADDING)}" marR="0" marT="0" marB="0"'
        look = f'<a:tcPr {margins} anchor="ctr">{rules}{fill_xml(box.fill)}</a:tcPr>'
        return f"<a:tc>{body.format(runs)}{look}</a:tc>"


def _column_width(column: Sequence[TableCell], size: int) -> float:
    """Return the width that a column's cells need; the heading may take two lines."""
    head, *cells = column
    widest = max(box.unwrapped_width(size) for box in set(cells))
    return min(max(widest, 0.7 * head.unwrapped_width(size)), _WIDEST_COLUMN)


def header_cells(headings: Iterable[str]) -> list[TableCell]:
    """Return the cells of a table's header."""
    return [TableCell(text, ink=WHITE, fill=NAVY, rule=WHITE) for text in headings]
