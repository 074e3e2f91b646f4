"""Commands that sign and compare versions of a design."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from cli.invocation import Invocation
from cli.judging import (
    advice_on_numbered_variant,
    advice_selected_by_options,
    parse_date_option,
    pinned_date_or_today,
    signed_variant_number_if_not_chosen,
    today,
)
from cli.model import Command, CommandOption, CommandOutput, Operand
from cli.options import DESIGN, JUDGING, MATCHER, RELEASE, VARIANT
from facts.design import Design
from facts.design_file import within_limits
from facts.scalars import MAX_NAME_LENGTH, ScalarProblem, validated_text
from facts.sections.signatures import MAX_SIGNATURES, signature_named
from facts.visible_text import spell_out_invisible_characters
from knowledge.text.catalogue import phrase

if TYPE_CHECKING:
    from knowledge.advice import Advice

NAME = CommandOption("--name", default="")
SIGNER = CommandOption("--signer", default="")
DATE = CommandOption("--date", metavar="DATE")


def _run_sign_command(call: Invocation) -> CommandOutput:
    from knowledge.customer_decisions.approval.approving import approved
    from knowledge.reasoning.advisor import advise
    from knowledge.text.releases import format_iso_date

    options, source = call.options, call.operands[0]
    if not options.name.strip():
        raise call.unusable_input_error("cli.name-missing")
    try:
        for name in (options.name, options.signer.strip()):
            validated_text(name, MAX_NAME_LENGTH)
    except ScalarProblem:
        raise call.unusable_input_error("cli.not-signed-name", most=MAX_NAME_LENGTH) from None
    design = call.load_design_and_print_notices()
    if len(design.signed) >= MAX_SIGNATURES:
        raise call.unusable_input_error("cli.not-signed-count", most=MAX_SIGNATURES)
    if earlier := signature_named(design.signed, options.name):
        raise call.unusable_input_error(
            "cli.signed-already",
            name=spell_out_invisible_characters(earlier.name),
            date=format_iso_date(earlier.date, call.language),
        )
    date = parse_date_option(call, "--date", options.date) or today()
    # What is signed is the proposal that the documents show, which follows a pinned date.
    shown = advice_selected_by_options(call, design, str(design.answers.get("as_of") or date))
    advice = advise(shown.design, date, shown)
    _print_review(call, shown)
    # --release and --variant go into the signed version; the answers in the file stay.
    design = replace(
        design, signed=approved(shown, options.name, date, options.signer.strip()).signed
    )
    if not within_limits(design):
        raise call.unusable_input_error("cli.not-signed")
    target = call.save_design(design, source, only_adds=True)
    if options.variant or options.release:
        call.print_to_stderr(phrase("cli.answers-unchanged", call.language))
    confirmation = phrase(
        "since_signed.signed",
        call.language,
        file=target,
        name=spell_out_invisible_characters(options.name),
        date=format_iso_date(date, call.language),
    )
    return CommandOutput(f"{confirmation}\n", advice, saved=True)


def _print_review(call: Invocation, advice: Advice) -> None:
    """Name the open rows, and the agreed purchases that nothing needs any more."""
    from knowledge.customer_decisions.log.as_found import needless_fixes
    from knowledge.customer_decisions.log.replies import open_decisions
    from knowledge.text.plan.row_text import text_of_row

    for key, rows in (("still-open", open_decisions(advice)), ("needless", needless_fixes(advice))):
        if lines := [text_of_row(advice, row, call.language).line for row in rows]:
            heading = phrase(f"deciding.{key}", call.language, count=len(lines))
            call.print_to_stderr(heading, *map(spell_out_invisible_characters, lines))


def _run_compare_command(call: Invocation) -> CommandOutput:
    design = call.load_design_and_print_notices()
    as_of = parse_date_option(call, "--as-of", call.options.as_of)
    changed = call.options.release or call.options.variant
    call.progress.stage = "judging"
    if len(call.operands) > 1:
        if changed:
            raise call.unusable_input_error("cli.compare-one")
        return _compare_two_design_files(call, design)
    if design.signed and not changed:
        # A date pinned in the design would hide what has expired since.
        return _compare_with_last_signed_version(call, design, as_of or today())
    if not (changed or as_of):
        raise call.unusable_input_error("cli.compare-with")
    return _compare_with_other_release_variant_or_date(
        call, design, as_of or pinned_date_or_today(design)
    )


def _compare_two_design_files(call: Invocation, design: Design) -> CommandOutput:
    from documents.summaries.comparison import comparison_markdown

    other = call.load_design_and_print_notices(call.operands[1])
    before, after = (
        advice_selected_by_options(call, design),
        advice_selected_by_options(call, other),
    )
    first, second = (spell_out_invisible_characters(Path(path).stem) for path in call.operands)
    return CommandOutput(comparison_markdown(before, after, (first, second), call.language), after)


def _compare_with_last_signed_version(call: Invocation, design: Design, date: str) -> CommandOutput:
    from documents.summaries import comparison
    from knowledge.search.comparison.signing import changes_since_signing
    from knowledge.search.proposals.variants import recommended

    advice = recommended(design, date)
    if number := signed_variant_number_if_not_chosen(advice):
        call.print_to_stderr(phrase("cli.signed-variant-compared", call.language, number=number))
        advice = advice_on_numbered_variant(call, advice, number)
    changes = changes_since_signing(advice, date)
    if changes is None:
        raise call.unusable_input_error("cli.signature-unreadable")
    return CommandOutput(comparison.changes_since_signing_markdown(changes, call.language), advice)


def _compare_with_other_release_variant_or_date(
    call: Invocation, design: Design, date: str
) -> CommandOutput:
    from documents.summaries.comparison import comparison_markdown
    from knowledge.search.comparison.next_release import (
        design_with_older_hosts_upgraded,
        migration_to_release,
    )
    from knowledge.search.proposals.variants import proposal_of, recommended, with_variant
    from knowledge.text.search.comparison import what_if_name
    from knowledge.text.search.proposals import numbered_variant_names

    release, number, language = call.options.release, call.options.variant, call.language
    upgraded = design_with_older_hosts_upgraded(design, release) if release else design
    if release and upgraded == design:
        call.print_warning("cli.release-no-effect", release=release)
    before = recommended(design, pinned_date_or_today(design))
    after = recommended(upgraded, date, before)
    variant_name = None
    if number:
        variant_names = numbered_variant_names(proposal_of(after).variants, language)
        if number > len(variant_names):
            raise call.unusable_input_error("cli.no-such-variant", count=len(variant_names))
        variant_name, after = variant_names[number - 1], with_variant(after, number)
    steps = migration_to_release(before, release) if release else None
    titles = (
        phrase("comparison.as-it-is", language),
        what_if_name(release, variant_name, date if call.options.as_of else None, language),
    )
    return CommandOutput(comparison_markdown(before, after, titles, language, steps), after)


COMMANDS = (
    Command(
        "sign",
        _run_sign_command,
        (DESIGN,),
        (NAME, SIGNER, DATE, RELEASE, VARIANT, MATCHER),
        suffix=".yaml",
    ),
    Command(
        "compare", _run_compare_command, (DESIGN, Operand("OTHER", "cli.help.other", "?")), JUDGING
    ),
)
