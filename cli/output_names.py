"""Refuses a name for -o, before any work, if it promises another format or has no folder."""

from __future__ import annotations

import errno
import os
from collections.abc import Iterable
from pathlib import Path

from cli.invocation import Invocation
from cli.model import Command
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import phrase

_PLAIN_TEXT = ".txt"
_OTHER_SUFFIXES = {
    ".md": (".markdown",),
    ".yaml": (".yml",),
    ".sarif": (".json",),
    ".drawio": (".xml",),
}
"""Further suffixes that are true of a format."""
_SUFFIXES_BY_HINT = {
    "document": ".pdf .xps .html .htm .mht .doc .docm .dot .dotx .odt .rtf",
    "table": ".csv .tsv .xls .xlsm .xlsb .xltx .ods",
    "slides": ".ppt .pptm .pps .ppsx .potx .odp",
    "picture": ".png .svg .jpg .jpeg .gif .bmp .tif .tiff .webp .emf .vsd .vsdx",
    "script": ".ps1 .bat .cmd",
    "archive": ".7z .gz .tgz .tar .rar .lzh",
}
"""Well-known formats that no command writes, by the hint that says how to get them."""
_HINTS = {suffix: hint for hint, names in _SUFFIXES_BY_HINT.items() for suffix in names.split()}


def check_output_name(call: Invocation, verb: Command, commands: Iterable[Command]) -> None:
    """Raise UnusableInput if the suffix of -o belongs to another format. An unknown one passes."""
    # Windows drops dots and spaces at the end of a name.
    path = Path((call.options.output or "").rstrip(". "))
    suffix = path.suffix.lower()
    written = ".json" if call.options.json else verb.suffix
    if suffix in _suffixes_of(written) or (suffix == _PLAIN_TEXT and not verb.is_binary):
        return
    writers = [command.name for command in commands if suffix in _suffixes_of(command.suffix)]
    if not (writers or suffix in _HINTS or suffix == _PLAIN_TEXT):
        return
    hint = ""
    if suffix == ".json" and any(option.dest == "json" for option in verb.options):
        hint = phrase("cli.format.json", call.language)
    elif writers:
        hint = phrase("cli.format.other", call.language, suffix=suffix, verbs=", ".join(writers))
    elif suffix in _HINTS:
        hint = phrase(f"cli.format.{_HINTS[suffix]}", call.language, suffix=suffix)
    error = call.unusable_input_error(
        "cli.format.refused",
        command=verb.name,
        suffix=suffix,
        name=spell_out_invisible_characters(str(path.with_suffix(written))),
    )
    error.args += (hint,) if hint else ()
    raise error


def check_output_folder(call: Invocation) -> None:
    """Raise UnusableInput if the folder of -o is missing, or if -o is itself a folder."""
    if not (name := call.options.output):
        return
    path = Path(name)
    try:
        if path.is_dir():
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
        has_folder = path.parent.is_dir()
    except OSError as error:
        raise call.error_for_failed_file_operation("cli.unwritable", name, error) from None
    if not has_folder:
        file, folder = map(spell_out_invisible_characters, (name, str(path.parent)))
        raise call.unusable_input_error("cli.no-folder", file=file, folder=folder)


def _suffixes_of(written: str) -> tuple[str, ...]:
    return written, *_OTHER_SUFFIXES.get(written, ())
