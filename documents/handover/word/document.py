"""Converts our Markdown to a Word document, optionally after a customer's template."""

from __future__ import annotations

import datetime
import io
from collections.abc import Iterable, Iterator, Mapping, Sequence

from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_TAB_ALIGNMENT, WD_TAB_LEADER
from docx.image.image import Image
from docx.oxml.ns import qn
from docx.shared import Cm, Length, Pt, RGBColor
from docx.text.paragraph import Paragraph
from markdown_it.token import Token

from documents.handover.word import colours, layout, parts
from documents.writing.archive import zipped_again
from documents.writing.plain_text import parsed

_FONTS = {"en": "Calibri", "ja": "Yu Gothic"}
_CODE = "Consolas"
_SMALL, _SMALLER = Pt(9), Pt(8)
_MANY_COLUMNS = 7
_LINE_HEIGHT, _LEADING = Pt(14), 3
_DARK = RGBColor(0x1F, 0x29, 0x33)
_MARGIN, _INDENT = Cm(2), Cm(0.6)
_TEXT = Pt(10)
_GAP, _BULLET_GAP = 6, 3
_MAX_PICTURE_HEIGHT = 0.68
"""Part of the page's height that a picture takes at most."""
_MAX_ENTRIES = 42
"""Entries that fit on the page of contents; the later texts lose their subheadings first."""
_BULLETS = ("List Bullet", "List Bullet 2")
_TASK = "[ ] "
_MAX_PROPERTY = 255
_MAX_UNBROKEN_ROWS = 3
"""Rows of a table that is not divided between pages."""


class WordDocument:
    """A Word document being written."""

    def __init__(self, title: str, date: str, language: str, template: bytes | None = None) -> None:
        """``date`` is stored as the creation date, so that the bytes do not depend on the clock."""
        self._document = parts.opened(template)
        self._without_template = template is None
        self._title, self._headings = title, 0
        self._language = language
        self._list_depth = 0
        self._new_page = False
        self._caption = ""
        self._table_style = parts.table_style(self._document)
        self._last: Paragraph | None = None
        self._styles: dict[str, str] = {}
        self._parsed: dict[str, list[Token]] = {}
        for name in ("Title", "Heading 1", "Heading 2", "Heading 3", "Caption"):
            parts.bring_style(self._document, name)
        if self._without_template:
            self._set_styles(language)
        about, made = self._document.core_properties, datetime.datetime.fromisoformat(date)
        about.title, about.created, about.modified = title[:_MAX_PROPERTY], made, made
        about.author = about.last_modified_by = about.comments = ""
        about.revision = 1

    def _set_styles(self, language: str) -> None:
        page = self._document.sections[0]
        page.page_width, page.page_height = Cm(21), Cm(29.7)
        page.left_margin = page.right_margin = page.top_margin = page.bottom_margin = _MARGIN
        page.header_distance = page.footer_distance = _MARGIN // 2
        for name in ("Normal", "Title", "Heading 1", "Heading 2", "Heading 3", "Caption"):
            looks = self._document.styles[name].element.get_or_add_rPr()
            fonts = looks.get_or_add_rFonts()
            fonts.attrib.clear()
            for script in ("ascii", "hAnsi", "eastAsia", "cs"):
                fonts.set(qn(f"w:{script}"), _FONTS[language if script == "eastAsia" else "en"])
            if name != "Normal":
                self._document.styles[name].font.color.rgb = _DARK
        self._document.styles["Caption"].paragraph_format.alignment = WD_ALIGN_PARAGRAPH.CENTER
        self._document.styles["Title"].font.size = Pt(20)
        normal = self._document.styles["Normal"]
        normal.font.size = _TEXT
        normal.paragraph_format.space_after = Pt(_GAP)
        # Yu Gothic brings a line gap of more than half its size
        normal.paragraph_format.line_spacing = _LINE_HEIGHT
        self._document.styles["Heading 1"].paragraph_format.space_before = Pt(16)
        for name in ("Heading 1", "Heading 2", "Heading 3"):
            self._document.styles[name].paragraph_format.line_spacing = 1.0
            self._document.styles[name].paragraph_format.space_after = Pt(4)
        # Latin words in Japanese text stay English, or they would be divided anywhere
        locale = parts.element("lang", val="en-US", eastAsia="ja-JP")
        normal.element.get_or_add_rPr().append(locale)

    def content(self) -> bytes:
        """The finished file."""
        target = io.BytesIO()
        self._document.save(target)
        return zipped_again(target.getvalue())

    # --- around the text ---

    def cover(self, markdown: str) -> None:
        """A page with the title and, one below the other, the cells of a title table."""
        if self._without_template:
            self._document.sections[0].different_first_page_header_footer = True
            self._document.add_paragraph().paragraph_format.space_after = Cm(7)
        tokens = iter(parsed(markdown))
        for token in tokens:
            if token.type == "heading_open":
                self._heading(next(tokens), 0)
            elif token.type == "paragraph_open":
                self._paragraph(next(tokens), {})
            elif token.type == "table_open":
                for label, value, *_ in zip(*_rows(tokens), strict=True):
                    line = self._document.add_paragraph()
                    line.paragraph_format.left_indent = Cm(4)
                    line.paragraph_format.first_line_indent = -Cm(4)
                    self._inline(line, label, bold=True)
                    line.add_run("\t")
                    self._inline(line, value)
        self.page_break()

    def header(self, left: str, right: str) -> None:
        """Lines above and below every page, unless a template has its own."""
        if not self._without_template:
            return
        page = self._document.sections[0]
        above, below = page.header.paragraphs[0], page.footer.paragraphs[0]
        for line in (above, below):
            if line.style is not None:
                # the style has a stop in the middle, which would come first
                self._document.styles[line.style.name].paragraph_format.tab_stops.clear_all()
            line.paragraph_format.tab_stops.add_tab_stop(self._width, WD_TAB_ALIGNMENT.RIGHT)
        above.add_run(f"{left}\t{right}")
        below.add_run("\t")
        parts.field(below, "PAGE", "1")
        below.add_run(" / ")
        parts.field(below, "NUMPAGES", "1")
        for line in (*above.runs, *below.runs):
            line.font.size = _SMALL

    @property
    def _width(self) -> Length:
        page = self._document.sections[-1]
        return Length(
            (page.page_width or Cm(21))
            - (page.left_margin or _MARGIN)
            - (page.right_margin or _MARGIN)
        )

    @property
    def _height(self) -> Length:
        page = self._document.sections[-1]
        return Length(
            (page.page_height or Cm(29.7))
            - (page.top_margin or _MARGIN)
            - (page.bottom_margin or _MARGIN)
        )

    def contents(self, title: str, texts: Sequence[tuple[str, int]]) -> None:
        """The headings of Markdown texts, each with the levels that it is moved down by.

        They lead to their places; the reader's program works out the page numbers. There is no
        TOC field around them, because LibreOffice leaves the numbers inside one as they are saved.
        """
        parts.update_fields_on_opening(self._document)
        top = self._document.add_paragraph()
        top.paragraph_format.page_break_before, self._new_page = self._new_page or None, False
        run = top.add_run(title)
        run.bold, run.font.size = True, Pt(13)
        self._parsed |= {markdown: parsed(markdown) for markdown, _ in texts}
        headings = [
            heading for text, down in texts for heading in _headings(self._parsed[text], down)
        ]
        numbered = enumerate(headings, 1)
        entries = [(number, text, level) for number, (text, level) in numbered if level < 3]
        first = len([*_headings(self._parsed[texts[0][0]], texts[0][1])])
        for last in (first, 0):
            if len(entries) > _MAX_ENTRIES:
                entries = [entry for entry in entries if entry[2] == 1 or entry[0] <= last]
        for number, text, level in entries:
            line = self._document.add_paragraph()
            line.paragraph_format.left_indent = Cm(0.7 * (level - 1))
            line.paragraph_format.space_after = Pt(2)
            stops = line.paragraph_format.tab_stops
            stops.add_tab_stop(self._width, WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.DOTS)
            parts.linked(line, text, place=_place(number)).bold = level == 1 or None
            line.add_run("\t")
            parts.field(line, rf"PAGEREF {_place(number)} \h", "–")

    # --- Markdown ---

    def page_break(self) -> None:
        """Start a new page at the next heading."""
        self._new_page = True

    def markdown(
        self, text: str, down: int = 0, pictures: Mapping[str, bytes] | None = None
    ) -> None:
        """Add a text; headings are moved ``down`` by as many levels, one at level 0 is the title.

        ``pictures`` are PNG files by the addresses under which the text names them.
        """
        tokens = iter(self._parsed.pop(text, []) or parsed(text))
        for token in tokens:
            match token.type:
                case "heading_open":
                    self._heading(next(tokens), int(token.tag[1:]) + down)
                case "paragraph_open":
                    self._paragraph(next(tokens), pictures or {})
                case "bullet_list_open":
                    self._list_depth += 1
                case "bullet_list_close":
                    self._list_depth -= 1
                case "fence" if token.info != "mermaid":
                    self._code(token.content)
                case "table_open":
                    self._table(_rows(tokens))

    def _styled(self, name: str) -> Paragraph:
        line = self._document.add_paragraph()
        self._give_style(line, name)
        return line

    def _give_style(self, line: Paragraph, name: str) -> None:
        """Set a style by its cached id; the library would search all styles each time."""
        if name not in self._styles:
            self._styles[name] = str(self._document.styles[name].style_id)
        line._p.style = self._styles[name]

    def _heading(self, inline: Token, level: int) -> None:
        if level == 0:
            self._inline(self._styled("Title"), inline)
            return
        line = self._styled(f"Heading {min(level, 3)}")
        line.paragraph_format.keep_with_next = True
        line.paragraph_format.page_break_before = self._new_page or None
        self._new_page, self._last = False, None
        self._headings += 1
        self._inline(line, inline)
        parts.bookmark(line, self._headings, _place(self._headings))

    def _paragraph(self, inline: Token, pictures: Mapping[str, bytes]) -> None:
        shown = [entry for entry in inline.children or () if entry.type == "image"]
        for image in shown:
            if content := pictures.get(str(image.attrs["src"])):
                self._picture(content, _plain_text(image))
        text, caption = _plain_text(inline), self._caption
        self._caption = _plain_text(shown[-1]) if shown else ""
        if shown or text == caption:  # a picture brings its caption
            return
        line = self._last = self._document.add_paragraph()
        if self._list_depth:
            self._bullet(line, inline)
        self._inline(line, inline)

    def _bullet(self, line: Paragraph, inline: Token) -> None:
        """A bullet of the style; of our own where a template has none, or where one is ticked."""
        line.paragraph_format.space_after = Pt(_BULLET_GAP)
        style = _BULLETS[min(self._list_depth, len(_BULLETS)) - 1]
        if not inline.content.startswith(_TASK) and style in self._document.styles:
            self._give_style(line, style)
            return
        line.paragraph_format.left_indent = Length(_INDENT * self._list_depth)
        line.paragraph_format.first_line_indent = -_INDENT
        line.paragraph_format.tab_stops.add_tab_stop(Length(_INDENT * self._list_depth))
        if not inline.content.startswith(_TASK):
            line.add_run("•\t")
            return
        line.add_run("☐\t")
        first = next(child for child in inline.children or () if child.type == "text")
        first.content = first.content.removeprefix(_TASK)

    def _inline(
        self, line: Paragraph, inline: Token, *, bold: bool = False, size: Length | None = None
    ) -> None:
        strong, address = bold, ""
        for token in inline.children or ():
            if token.type in ("strong_open", "strong_close"):
                strong = bold or token.type == "strong_open"
            elif token.type in ("link_open", "link_close"):
                address = str(token.attrs.get("href", ""))
            elif token.type == "softbreak":
                line.add_run(" ")
            elif text := token.content:
                run = parts.linked(line, text, address) if address else line.add_run(text)
                run.bold = strong or None
                if address:
                    run.font.underline = True
                if token.type == "code_inline":
                    run.font.name = _CODE
                if size:
                    run.font.size = size

    def _keep_previous_with_next(self) -> None:
        """Keep the previous paragraph on the page of the table or script that follows."""
        if self._last is not None:
            self._last.paragraph_format.keep_with_next = True
            self._last = None

    def _code(self, text: str) -> None:
        self._keep_previous_with_next()
        line = self._document.add_paragraph()
        line.paragraph_format.left_indent = Cm(0.5)
        line.paragraph_format.keep_together = text.count("\n") < 25
        parts.shade(line, "F5F7FA")
        run = line.add_run(text.rstrip("\n"))
        run.font.name, run.font.size = _CODE, Pt(8.5)

    def _picture(self, content: bytes, caption: str) -> None:
        """As wide as the text, and on the page of its caption."""
        image = Image.from_blob(content)
        width = min(
            self._width, self._height * _MAX_PICTURE_HEIGHT * image.px_width / image.px_height
        )
        line = self._document.add_paragraph()
        line.alignment = WD_ALIGN_PARAGRAPH.CENTER
        line.paragraph_format.keep_with_next = True
        line.paragraph_format.line_spacing = 1.0
        shape = line.add_run().add_picture(io.BytesIO(content), Length(int(width)))
        shape._inline.docPr.set("descr", caption)
        self._styled("Caption").add_run(caption)
        self._last = None

    def _table(self, rows: Sequence[Sequence[Token]]) -> None:
        self._keep_previous_with_next()
        texts = [[_plain_text(cell) for cell in cells] for cells in rows]
        size = _SMALLER if len(rows[0]) >= _MANY_COLUMNS else _SMALL
        widths = layout.column_shares(texts, size.pt, self._width.pt)
        fills = colours.fills(texts, self._language)
        table = parts.table_frame(widths, self._table_style)
        for number, cells in enumerate(rows):
            line = parts.row(head=number == 0)
            for inline, width, fill in zip(cells, widths, fills[number], strict=True):
                inside = Paragraph(parts.element("p"), self._document._body)
                inside.paragraph_format.space_after = Pt(1)
                inside.paragraph_format.line_spacing = Pt(size.pt + _LEADING)
                inside.paragraph_format.keep_with_next = (
                    not number or number < len(rows) - 1 <= _MAX_UNBROKEN_ROWS
                )
                self._inline(inside, inline, bold=number == 0, size=size)
                line.append(parts.cell(width, fill, inside))
            table.append(line)
        # a table at the end, or two in a row, need a paragraph below
        after = self._document.add_paragraph()
        after._p.addprevious(table)
        after.paragraph_format.space_after = Pt(2)
        after.paragraph_format.line_spacing = Pt(6)


def _place(number: int) -> str:
    # far from what Word has numbered in a template
    return f"_Toc{900_000_000 + number}"


def _headings(blocks: Iterable[Token], down: int) -> Iterator[tuple[str, int]]:
    """Every heading with its level in the document; its title is none."""
    tokens = iter(blocks)
    for token in tokens:
        if token.type == "heading_open":
            level = int(token.tag[1:]) + down
            text = _plain_text(next(tokens))
            if level:
                yield text, level


def _rows(tokens: Iterator[Token]) -> list[list[Token]]:
    result: list[list[Token]] = []
    for token in tokens:
        if token.type == "table_close":
            break
        if token.type == "tr_open":
            result.append([])
        elif token.type == "inline":
            result[-1].append(token)
    return result


def _plain_text(inline: Token) -> str:
    return "".join(child.content for child in inline.children or ())
