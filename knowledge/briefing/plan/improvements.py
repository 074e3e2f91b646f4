"""The last rows of the plan: changes that no requirement needs, each against a weak point."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from knowledge.advice import Advice
from knowledge.briefing.choices.named_choices import choices_of
from knowledge.briefing.choices.needed_steps import problems_of
from knowledge.briefing.choices.outcomes import advice_after_choice
from knowledge.briefing.choices.recommendations import rows_made_worse
from knowledge.briefing.choices.trade_options import build_trade
from knowledge.briefing.decision_kinds import Choice, Trade, TriedFix
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.differences import difference_between
from knowledge.search.proposals.variants import stated_design


@dataclass(frozen=True)
class Improvement:
    """The recommended choice of a trade, tried after all rows before it."""

    decision_id: str
    trade: Trade
    """The trade as the design raises it after those rows."""
    choice: Choice


def improvements_after(start: Advice, trades: Mapping[str, Trade]) -> tuple[Improvement, ...]:
    """Take some trades, by their ids, in turn. ``start`` is the design after the required fixes.

    A trade is left out if we do not recommend its change there, or that makes anything worse.
    """
    before, found = start, []
    for decision_id, listed in trades.items():
        blueprint = blueprint_of(before)
        if not (sites := [site for site in listed.sites if site in blueprint.sites]):
            continue
        names = [name for name in listed.workloads if name in blueprint.workloads]
        trade = build_trade(before, listed.topic, sites=sites, workloads=names)
        choice = choices_of(before, trade)[0]
        if choice.is_current or not choice.is_recommended:
            continue
        after = advice_after_choice(before, choice)
        if problems_of(after) - problems_of(before) or rows_made_worse(before, after):
            continue
        difference = difference_between(stated_design(before), stated_design(after))
        tried = TriedFix(before=before, after=after, difference=difference, settled=frozenset())
        found.append(Improvement(decision_id, trade, replace(choice, tried=tried)))
        before = after
    return tuple(found)
