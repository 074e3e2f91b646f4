"""One run of a command: its arguments, its messages, and the files it reads and writes."""

from __future__ import annotations

import os
import sys
from argparse import Namespace
from pathlib import Path
from typing import TYPE_CHECKING

from cli.own_output import is_own_output, remember_output
from cli.progress import ProgressReporter
from documents.writing.picture_checksum import has_valid_checksum
from facts.design_file import load, write
from facts.design_file_update import updated_file
from facts.files.decoding import MAX_INPUT_BYTES
from facts.files.safe_write import (
    OutputIsInput,
    is_locked,
    is_other_than_regular_file,
    is_same_regular_file,
    write_file_atomically,
)
from facts.host_catalogue import design_with_host_catalogue, parse_catalogue
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import phrase

if TYPE_CHECKING:
    from facts.design import Design
    from facts.problems import Problem

_IMPORTED_SUFFIXES = (".xlsx", ".xlsm", ".csv", ".tsv")


class UnusableInput(Exception):
    """Ends the command with exit status 2; the arguments are the lines of the message."""


class Invocation:
    """The context of a command. Every file read through it is protected from being overwritten."""

    def __init__(self, verb: str, operands: list[str], options: Namespace, language: str) -> None:
        self.verb = verb
        self.operands = operands
        self.options = options
        self.language = language
        self.progress = ProgressReporter(verb, language)
        self._inputs: list[Path] = []

    def unusable_input_error(self, key: str, **values: object) -> UnusableInput:
        """Return, without raising it, the UnusableInput with the message of a wording key."""
        return UnusableInput(phrase(key, self.language, **values))

    def error_for_failed_file_operation(
        self, key: str, path: str, error: OSError | ValueError
    ) -> UnusableInput:
        """Return the exception for a failed file operation, with the system's explanation."""
        reason = getattr(error, "strerror", None) or str(error)
        return self.unusable_input_error(
            "cli.locked" if is_locked(Path(path), error) else key,
            file=spell_out_invisible_characters(path),
            reason=spell_out_invisible_characters(reason),
        )

    def print_to_stderr(self, *lines: str) -> None:
        """Print lines on standard error."""
        sys.stderr.write("".join(f"{line}\n" for line in lines))

    def print_warning(self, key: str, **values: object) -> None:
        """Print the warning of a wording key on standard error."""
        self.print_to_stderr(
            phrase("cli.warning", self.language, text=phrase(key, self.language, **values))
        )

    def read_input_file(self, path: str) -> bytes:
        """Return the content of an input file. A file over the size limit is refused unread."""
        self._inputs.append(Path(path))
        try:
            with Path(path).open("rb") as file:
                # a device or a pipe reports no size
                too_large = os.fstat(file.fileno()).st_size > MAX_INPUT_BYTES
                content = b"" if too_large else file.read(MAX_INPUT_BYTES + 1)
        except (OSError, ValueError) as error:
            raise self.error_for_failed_file_operation("cli.unreadable", path, error) from None
        if too_large or len(content) > MAX_INPUT_BYTES:
            raise self.unusable_input_error(
                "cli.too-large",
                file=spell_out_invisible_characters(path),
                limit=MAX_INPUT_BYTES // 10**6,
            )
        return content

    def read_design_and_notices(self, path: str) -> tuple[Design, tuple[Problem, ...]]:
        """Return a design with the models of --catalogue, and notices on what was guessed."""
        self._inputs.append(Path(path))
        loaded = load(Path(path))
        if loaded.design is None:
            lines = self._format_problems_as_lines(path, loaded.problems)
            if Path(path).suffix.lower() in _IMPORTED_SUFFIXES:
                lines = [
                    phrase(
                        "cli.import-first", self.language, file=spell_out_invisible_characters(path)
                    )
                ]
            raise UnusableInput(*lines)
        design = loaded.design
        if file := self.options.catalogue:
            models, problems = parse_catalogue(self.read_input_file(file))
            if problems:
                raise UnusableInput(*self._format_problems_as_lines(file, problems))
            design = design_with_host_catalogue(design, models)
        return design, loaded.notices

    def load_design_and_print_notices(self, path: str | None = None) -> Design:
        """Return a design, by default that of the first operand. Notices go to standard error."""
        if path is None and not self.operands:
            raise self.unusable_input_error("cli.design-missing", command=self.verb)
        path = self.operands[0] if path is None else path
        design, notices = self.read_design_and_notices(path)
        if notices:
            self.print_to_stderr(*self._format_problems_as_lines(path, notices))
        return design

    def write_output_file(
        self, path: str, content: str | bytes, *, updates: str = "", only_adds: bool = False
    ) -> None:
        """Write a file safely, and keep a copy of the old one if it may hold somebody's work.

        ``updates`` names the design of which the content is a new version; it may be replaced.
        If the content ``only_adds`` to that design, replacing it needs no copy.
        """
        data = content.encode("utf-8") if isinstance(content, str) else content
        protect = [
            source for source in self._inputs if not is_same_regular_file(source, Path(updates))
        ]
        file = spell_out_invisible_characters(path)
        is_kept = only_adds and is_same_regular_file(Path(path), Path(updates))
        try:
            backup = not is_kept and self._may_hold_work(Path(path), data, is_update=bool(updates))
            copy = write_file_atomically(Path(path), data, protect=protect, backup=backup)
        except OutputIsInput:
            raise self.unusable_input_error("cli.output-is-input", file=file) from None
        except (OSError, ValueError) as error:
            raise self.error_for_failed_file_operation("cli.unwritable", path, error) from None
        # A new version of a design holds answers and signatures that no command makes again.
        if not updates:
            remember_output(Path(path), self.verb, data)
        if copy:
            self.print_to_stderr(
                phrase(
                    "cli.backup",
                    self.language,
                    file=file,
                    backup=spell_out_invisible_characters(str(copy)),
                )
            )

    def save_design(self, design: Design, source: str, *, only_adds: bool = False) -> str:
        """Write a new version of a design file over it, or to -o, and return the name to show.

        If the version ``only_adds`` to the file, replacing that needs no copy.
        """
        target: str = self.options.output or source
        if content := updated_file(self.read_input_file(source), design):
            self.write_output_file(target, content, updates=source, only_adds=only_adds)
        else:
            self.write_output_file(target, write(design), updates=source)
            self.print_warning("cli.rewritten")
        return spell_out_invisible_characters(target)

    def _may_hold_work(self, path: Path, new: bytes, *, is_update: bool) -> bool:
        if is_other_than_regular_file(path) or not path.exists():
            return False
        old = path.read_bytes()
        if new == old:
            return False
        return is_update or not (has_valid_checksum(old) or is_own_output(path, self.verb, old))

    def _format_problems_as_lines(self, path: str, problems: tuple[Problem, ...]) -> list[str]:
        from documents.summaries.design_check import decoding_notice_lines

        return list(decoding_notice_lines(path, problems, self.language))
