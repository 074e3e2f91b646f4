"""The kinds of decision that a customer has to take before ordering."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from facts.question_bank import Value
from facts.sections.own_words import id_from_topic_and_facts
from knowledge.estate.assessment.conditions import Condition
from knowledge.estate.assessment.model import Row
from knowledge.estate.assessment.risks import Risk
from knowledge.estate.blueprint.model import AnswerKey
from knowledge.search.changes import Change, Point
from knowledge.search.cures import Cure
from knowledge.tables.choices import Recommendation

Edit = tuple[Point, Value | None]
"""A changed answer; None removes it."""
ACCEPT = "accept"
"""The choice of living with a miss, an open question or a risk."""


@dataclass(frozen=True, kw_only=True)
class Decision:
    """One cause that the customer has to settle, which also settles its ``findings``.

    The ``facts`` say who and what is at stake, in values that JSON can hold.
    """

    topic: str
    facts: tuple[object, ...] = ()
    sites: tuple[str, ...] = ()
    workloads: tuple[str, ...] = ()
    findings: frozenset[str] = frozenset()
    is_postponed: bool = False
    """Whether its choices are beyond the budget, and searched only when the user asks."""
    whole: Decision | None = None
    """The decision of which this is a part. Release 1.7 asked it as one, so its id stays valid."""

    @property
    def id(self) -> str:
        """The id under which a new reply is stored."""
        return id_from_topic_and_facts(self.topic, self.facts)

    @property
    def current(self) -> str:
        """The id of the choice that is the design as it stands."""
        return ACCEPT


@dataclass(frozen=True)
class Remedy:
    """The missed rows of similar workloads and their smallest cure, if a cure was found.

    ``cured_along`` means that the cure of an earlier remedy also cures these rows.
    """

    rows: tuple[Row, ...]
    cure: Cure | None
    cured_along: bool = False
    is_postponed: bool = False
    is_usual: bool = False
    """Whether it takes the usual cure of its rows, even where we advise another."""

    @property
    def plain_changes(self) -> tuple[Change, ...]:
        """The answers that a plain cure changes; empty for any other."""
        return self.cure.changes if self.cure and self.cure.is_plain else ()


@dataclass(frozen=True)
class Choice:
    """One way to settle a decision: the cures of its ``remedies``, and then its ``changes``.

    A choice that ``asks`` for answers is taken by giving them. One that ``states_facts`` says how
    things are; any other change to something that the customer owns becomes a plan.
    """

    id: str
    is_current: bool = False
    is_recommended: bool = False
    changes: tuple[Edit, ...] = ()
    remedies: tuple[Remedy, ...] = ()
    asks: tuple[Point, ...] = ()
    states_facts: bool = False
    narrowed_sites: tuple[str, ...] = ()
    """The sites that survive only the loss of one building after its ``changes``."""
    reason: Recommendation | None = None
    """Why a choice of a trade is recommended."""
    needed_for: Row | None = None
    """The requirement that the option which we usually recommend would miss."""
    is_acceptable: bool = False
    """Whether we have no objection to the choice, even where we recommend another."""
    withdraws: str = ""
    """The id of the record whose choice is taken back first."""
    raised: Decision | None = None
    """The decision as the design raises it after that."""

    @property
    def changed_answers(self) -> dict[Point, Value | None]:
        """The answers that the choice sets, without those that another method brings."""
        cures = (remedy.cure for remedy in self.remedies if remedy.cure)
        return dict([*(change for cure in cures for change in cure.changes), *self.changes])

    @property
    def is_concession(self) -> bool:
        """Whether the choice lowers a requirement."""
        return (
            bool(self.narrowed_sites)
            or any(remedy.cure and remedy.cure.is_concession for remedy in self.remedies)
            or any(point.question_definition.change == "requirement" for point, _ in self.changes)
        )


@dataclass(frozen=True)
class Refused(Decision):
    """Sites or workloads that cannot be built as stated, all for the same obstacles."""

    names: tuple[str, ...]
    remedies: tuple[Remedy, ...]
    """The recoveries that they miss because no option is acceptable."""
    obstacles: tuple[tuple[str, str], ...]
    """Each topic with its refused option."""
    settles: tuple[Refused | Missed, ...] = ()
    """The refusals and misses that its recommended way out removes as well."""


@dataclass(frozen=True)
class Missed(Decision):
    """Requirements that share a cure, or systems that miss the same requirements."""

    remedies: tuple[Remedy, ...]
    named: tuple[Remedy, ...]
    """The remedies to mention; a shortage in normal operation is not repeated for failures."""
    fault: Risk | None = None
    """The one risk that the rows report, if it says more than their measures do."""


@dataclass(frozen=True)
class Unanswered(Decision):
    """A question whose answer the design needs; without ``names`` it is about the whole design."""

    keys: tuple[AnswerKey, ...]
    names: tuple[str, ...]


@dataclass(frozen=True)
class Conditional(Decision):
    """A condition of the verdict, which is assumed, confirmed or denied."""

    condition: Condition
    choice: str
    reply_id: str = ""

    @property
    def current(self) -> str:
        """The id of the choice that is the design as it stands."""
        return self.choice

    def is_part_of(self, conditions: Iterable[Condition]) -> bool:
        """Tell whether this asks about one of the conditions, which may cover further sites."""
        alike = (own for own in conditions if own.proviso is self.condition.proviso)
        return any(site in own.sites for own in alike for site in self.sites)


@dataclass(frozen=True)
class Trade(Decision):
    """A trade of cost against risk. With one choice, it is any decision whose cause has gone."""

    choices: tuple[Choice, ...]

    @property
    def current(self) -> str:
        """The id of the choice that is the design as it stands; ``ACCEPT`` if its sites differ."""
        return next((choice.id for choice in self.choices if choice.is_current), ACCEPT)

    @property
    def alternatives(self) -> list[Choice]:
        """The choices that change the design."""
        return [choice for choice in self.choices if not choice.is_current]
