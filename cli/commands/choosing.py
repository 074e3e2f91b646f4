"""The command that lists the decisions, and records a choice."""

from __future__ import annotations

from typing import TYPE_CHECKING

from cli.invocation import Invocation
from cli.judging import advice_selected_by_options
from cli.model import Command, CommandOption, CommandOutput, Operand
from cli.options import AS_OF, DESIGN, MATCHER
from facts.design_file import within_limits
from facts.scalars import MAX_TEXT_LENGTH, ScalarProblem, to_half_width_stripped
from facts.sections.own_words import normalize_remark_to_one_line
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import phrase

if TYPE_CHECKING:
    from knowledge.advice import Advice
    from knowledge.customer_decisions.choosing import RowChoice

REMARK = CommandOption("--remark", default="", metavar="TEXT")
_NUMBER = Operand("NUMBER", "cli.help.row-number", "?", is_file=False)
_CHOICE = Operand("CHOICE", "cli.help.choice", "?", is_file=False)


def _run_choose_command(call: Invocation) -> CommandOutput:
    from documents.summaries.choices import choices_text
    from knowledge.search.proposals.variants import recommended
    from knowledge.text.plan.minutes import OptionGone, design_with_choice

    source, *picked = call.operands
    # -o names the design to save, so the list never goes there.
    if len(picked) == 1 or ((call.options.remark or call.options.output) and not picked):
        raise call.unusable_input_error("cli.choose.incomplete")
    try:
        remark = normalize_remark_to_one_line(call.options.remark)
    except ScalarProblem:
        raise call.unusable_input_error("cli.choose.remark", most=MAX_TEXT_LENGTH) from None
    advice = advice_selected_by_options(call)
    if not picked:
        return CommandOutput(choices_text(advice, call.language), advice)
    row, choice = _step_named(call, advice, *map(to_half_width_stripped, picked))
    try:
        design = design_with_choice(advice, row, choice, remark=remark)
    except OptionGone:
        raise call.unusable_input_error("cli.choose.gone", number=row.number) from None
    if not within_limits(design):
        raise call.unusable_input_error("cli.choose.too-large")
    target = call.save_design(design, source)
    after = recommended(design, advice.as_of, advice)
    saved = phrase("cli.choose.saved", call.language, file=target)
    return CommandOutput(
        f"{saved}\n\n{choices_text(after, call.language, row.number)}", after, saved=True
    )


def _step_named(call: Invocation, advice: Advice, number: str, choice_id: str) -> RowChoice:
    from knowledge.customer_decisions.finding_choices import choices_to_take
    from knowledge.customer_decisions.log.replies import listed_decisions

    rows = {str(row.number): row for row in listed_decisions(advice) if row.is_open or row.is_made}
    if number not in rows:
        found, expected = spell_out_invisible_characters(number), ", ".join(rows) or "–"
        raise call.unusable_input_error("cli.choose.no-row", found=found, expected=expected)
    row, choices = choices_to_take(advice, rows[number], choice_id)
    if choice_id not in choices:
        found, expected = spell_out_invisible_characters(choice_id), ", ".join(choices)
        raise call.unusable_input_error(
            "cli.choose.no-choice", number=number, found=found, expected=expected
        )
    if asks := choices[choice_id].asks:
        keys = ", ".join(dict.fromkeys(point.question for point in asks))
        raise call.unusable_input_error("cli.choose.asks", number=number, keys=keys)
    return row, choices[choice_id]


COMMANDS = (
    Command(
        "choose",
        _run_choose_command,
        (DESIGN, _NUMBER, _CHOICE),
        (REMARK, AS_OF, MATCHER),
        suffix=".yaml",
    ),
)
