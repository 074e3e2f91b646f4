"""Parses the arguments and renders the help.

One parser knows the options of all commands, as options may stand before the command and between
operands, which subparsers do not allow. The command's declaration then decides what applies.
"""

from __future__ import annotations

import glob
import os
import sys
from argparse import ArgumentError, ArgumentParser
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from cli.commands import COMMANDS
from cli.invocation import Invocation
from cli.model import Command, CommandOption
from cli.options import COMMON
from cli.output_names import check_output_folder, check_output_name
from cli.overview import overview_text
from facts.system_language import system_language
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import LANGUAGES, phrase

_COMMAND_OPTIONS = tuple(
    dict.fromkeys(option for verb in COMMANDS.values() for option in verb.options)
)
_ABBREVIATED_FIRST = (
    "--all",
    "--appendices",
    "--as-of",
    "--date",
    "--decision",
    "--finding",
    "--help",
    "--lang",
    "--name",
    "--option",
    "--output",
    "--parameters",
    "--release",
    "--template",
    "--variant",
    "--without-off",
)
"""Abbreviations of these stay valid when a newer option begins alike: --v is --variant."""


def requested_or_system_language(arguments: list[str]) -> str:
    """Return the language that --lang asks for, or else that of the system."""
    parser = ArgumentParser(add_help=False, exit_on_error=False)
    parser.add_argument("--lang")
    try:
        requested = parser.parse_known_args(arguments)[0].lang
    except ArgumentError:
        requested = None
    if requested in LANGUAGES:
        return str(requested)
    return system_language()


def parse_command_line(arguments: list[str], language: str) -> tuple[Command, Invocation]:
    """Return the command to run and its invocation.

    Help, the version and usage errors raise SystemExit, as in argparse.
    """
    parser = ArgumentParser(add_help=False, usage="%(prog)s COMMAND [FILE ...] [options]")
    parser.add_argument("words", nargs="*")
    _add_options_to_parser(parser, (*COMMON, *_COMMAND_OPTIONS), language)
    options = parser.parse_intermixed_args(_expand_abbreviated_flags(arguments))
    words = [argument for argument in options.words if argument]
    if options.version:
        from hyperv_ha_advisor import __version__

        print(f"hyperv-ha-advisor {__version__}")
        parser.exit()
    if words[:1] == ["help"]:
        options.help, words = True, words[1:]
    if words and words[0] not in COMMANDS:
        values = {
            "found": spell_out_invisible_characters(words[0]),
            "expected": ", ".join(COMMANDS),
        }
        parser.error(phrase("cli.no-such-verb", language, **values))
    if not words:
        with suppress(OSError):  # a reader such as `head` may stop early
            stream = sys.stdout if options.help else sys.stderr
            print(overview_text(parser.prog, language), file=stream)
        parser.exit(0 if options.help else 2)
    verb = COMMANDS[words[0]]
    if options.help:
        _parser_for_command_help(verb, language).print_help()
        parser.exit()
    call = Invocation(
        verb.name, _expand_wildcards_in_file_operands(verb, words[1:]), options, language
    )
    _check_number_of_operands(verb, call)
    _refuse_or_reset_options_command_lacks(verb, call, parser)
    check_output_name(call, verb, COMMANDS.values())
    check_output_folder(call)
    return verb, call


def _expand_abbreviated_flags(arguments: list[str]) -> list[str]:
    flags = {option.flag for option in (*COMMON, *_COMMAND_OPTIONS)}
    expanded = []
    for argument in arguments:
        flag, equals, value = argument.partition("=")
        matches = [name for name in _ABBREVIATED_FIRST if name.startswith(flag)]
        abbreviated = len(matches) == 1 and flag not in flags
        expanded.append(matches[0] + equals + value if abbreviated else argument)
    return expanded


def _expand_wildcards_in_file_operands(verb: Command, operands: list[str]) -> list[str]:
    """Expand * and ? in file names, which the shells of Windows leave to the program."""
    if verb.operands and not any(operand.is_file for operand in verb.operands):
        return operands
    expanded: list[str] = []
    for index, operand in enumerate(operands):
        is_file = index >= len(verb.operands) or verb.operands[index].is_file
        matches = []
        if is_file and set(operand) & {"*", "?"} and not os.path.lexists(operand):
            # Brackets are ordinary characters on Windows; Path.glob takes no absolute pattern.
            matches = sorted(glob.glob(operand.replace("[", "[[]")))  # noqa: PTH207
        # Excel keeps a hidden lock file beside every open workbook.
        expanded += [path for path in matches if not Path(path).name.startswith("~$")] or [operand]
    return expanded


def _check_number_of_operands(verb: Command, call: Invocation) -> None:
    if not call.operands and verb.operands and verb.operands[0].nargs not in ("?", "*"):
        key = "cli.files-missing" if verb.operands[0].nargs else "cli.design-missing"
        raise call.unusable_input_error(key, command=verb.name)
    for operand in verb.operands[len(call.operands) :]:
        if operand.nargs is None:
            what = phrase(operand.help_key, call.language)
            raise call.unusable_input_error("cli.operand-missing", command=verb.name, what=what)
    surplus = call.operands[len(verb.operands) :]
    if surplus and not any(operand.nargs in ("*", "+") for operand in verb.operands):
        text = spell_out_invisible_characters(", ".join(surplus))
        if len(call.operands) <= 2 and _only_warns_about_stray_arguments(call):
            call.print_warning("cli.no-effect", option=text, command=verb.name)
        elif len(call.operands) > 2 or os.path.lexists(surplus[0]):
            raise call.unusable_input_error("cli.too-many-operands", command=verb.name, found=text)
        else:
            raise call.unusable_input_error("cli.decision-unwanted", found=text)


def _refuse_or_reset_options_command_lacks(
    verb: Command, call: Invocation, parser: ArgumentParser
) -> None:
    """Refuse each option that the command does not take, or warn and reset it to its default.

    Also refuse a command with binary output if -o is missing.
    """
    for option in _COMMAND_OPTIONS:
        value = getattr(call.options, option.dest)
        default = parser.get_default(option.dest)
        if option in verb.options or value == default:
            continue
        if option.refusal_key and value and not _only_warns_about_stray_arguments(call):
            text = ", ".join(value) if isinstance(value, list) else str(value)
            raise call.unusable_input_error(
                option.refusal_key, found=spell_out_invisible_characters(text)
            )
        call.print_warning("cli.no-effect", option=option.flag, command=call.verb)
        setattr(call.options, option.dest, default)
    if verb.is_binary and not call.options.output:
        raise call.unusable_input_error("cli.needs-file", command=call.verb)


def _only_warns_about_stray_arguments(call: Invocation) -> bool:
    """Return whether this command only warns about stray arguments. Existing scripts pass some."""
    blank_questions = call.verb == "ask" and bool(call.options.all)
    return blank_questions or call.verb in ("schema", "import", "compare", "sign", "hearing")


def _add_options_to_parser(
    parser: ArgumentParser, options: Iterable[CommandOption], language: str
) -> None:
    for option in options:
        text = phrase(option.help_key, language).replace("%", "%%")
        parser.add_argument(*option.flags, help=text, **option.settings)


def _parser_for_command_help(verb: Command, language: str) -> ArgumentParser:
    parser = ArgumentParser(add_help=False, description=phrase(f"cli.verb.{verb.name}", language))
    parser.prog += f" {verb.name}"
    for operand in verb.operands:
        text = phrase(operand.help_key, language)
        parser.add_argument(operand.metavar, help=text).nargs = operand.nargs
    _add_options_to_parser(parser, (*verb.options, *COMMON), language)
    return parser
