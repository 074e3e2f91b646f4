"""The commands that write the order list, and read the prices that were entered into it."""

from __future__ import annotations

from pathlib import Path

from cli.commands.handover import make_file_named_by_command
from cli.invocation import Invocation, UnusableInput
from cli.model import Command, CommandOutput, Operand
from cli.options import DESIGN, JUDGING
from facts.design_file import within_limits
from knowledge.text.catalogue import phrase


def _copy_workbook_prices_into_design(call: Invocation) -> CommandOutput:
    design = call.load_design_and_print_notices()
    from documents.handover.order.reading import read_prices_from_workbook

    source, workbook = call.operands
    quote = read_prices_from_workbook(
        Path(workbook).name, call.read_input_file(workbook), call.language
    )
    call.print_to_stderr(*quote.notices)
    if quote.errors:
        raise UnusableInput(*quote.errors)
    priced = quote.design_with_quoted_prices(design)
    if not within_limits(priced):
        raise call.unusable_input_error("order.read.too-many")
    call.save_design(priced, source, only_adds=not design.prices)
    confirmation = phrase("order.read.taken", call.language, count=len(quote.prices))
    return CommandOutput(f"{confirmation}\n", saved=True)


COMMANDS = (
    Command("order", make_file_named_by_command, (DESIGN,), JUDGING, suffix=".xlsx"),
    Command(
        "prices",
        _copy_workbook_prices_into_design,
        (DESIGN, Operand("WORKBOOK", "cli.help.priced-workbook")),
        suffix=".yaml",
    ),
)
