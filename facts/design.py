"""The design: everything an architect has answered, and nothing else.

It holds given and unknown answers in the user's order, and the presets of its tiers.
``facts.answers`` adds the defaults.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from facts.made_up_names import MadeUpName, joined_name, spellings
from facts.question_bank import Value
from facts.sections.left_out import LeftOut
from facts.sections.machines import Machine
from facts.sections.overrides import Override
from facts.sections.own_words import CustomerInput
from facts.sections.prices import Prices
from facts.sections.signatures import Signature
from facts.visible_text import normalise_for_comparison

SCHEMA = 2
SIZES = ("processors", "memory", "disk_gb")
WHOLE_DESIGN = "design:"
"""The key in ``Design.proposed`` of the answers about the design as a whole."""


@dataclass(frozen=True)
class Entity:
    """A site or a workload: its name as the architect wrote it, and its answers by question id.

    ``machines`` are a workload's machines from an inventory. ``overrides`` are options chosen
    regardless of their verdict. ``adopted`` are proposals that the user took (``facts.adoption``).
    ``generated_name`` is the name that the advisor made up, and ``imported_name`` the one that an
    import made from the system of the machines. Any other is the user's.
    ``named_after`` is the site whose name was added to those of a copied workload and its machines.
    ``role_name`` is the name that a workload got from its role, such as "File server 2", or the
    "Workload 1" that it got without one. Readers see it in their language.
    ``assumed`` are the presets of a tier that nobody has confirmed; they are among the answers.
    ``typical_size`` says that a workload's sizes came with its role.
    ``today`` has the present value, or None, of each answer that is planned (``facts.planned``).
    ``specified`` has the user's answers while a search counts decided proposals among ``answers``.
    ``former_name`` is the name before the first renaming in a signed design. It never changes, so
    it identifies the entity in every signed version.
    """

    name: str
    answers: Mapping[str, Value] = field(default_factory=dict)
    machines: tuple[Machine, ...] = ()
    overrides: tuple[Override, ...] = ()
    adopted: Mapping[str, Value] = field(default_factory=dict)
    generated_name: str = field(default="", compare=False)
    named_after: str = field(default="", compare=False)
    role_name: str = field(default="", compare=False)
    assumed: Mapping[str, Value] = field(default_factory=dict)
    typical_size: bool = False
    today: Mapping[str, Value | None] = field(default_factory=dict)
    imported_name: str = field(default="", compare=False)
    specified: Mapping[str, Value] | None = None
    former_name: str = ""

    @property
    def as_specified(self) -> Entity:
        """The entity without decided proposals, which shows what the user left to the advisor."""
        if self.specified is None:
            return self
        return replace(self, answers=self.specified, specified=None)

    def is_assumed(self, question: str) -> bool:
        """Return whether the answer to a question is a preset that nobody has confirmed."""
        return question in self.assumed and self.assumed[question] == self.answers.get(question)

    @property
    def stated(self) -> Mapping[str, Value]:
        """The answers without the unconfirmed presets."""
        if not self.assumed:
            return self.answers
        return {key: value for key, value in self.answers.items() if not self.is_assumed(key)}

    def confirming(self, questions: Collection[str]) -> Entity:
        """Return a copy in which the answers to these questions are the user's, not presets."""
        if not self.assumed and not self.typical_size:
            return self
        assumed = {key: value for key, value in self.assumed.items() if key not in questions}
        typical = self.typical_size and not any(key in questions for key in SIZES)
        return replace(self, assumed=assumed, typical_size=typical)

    @property
    def has_generated_name(self) -> bool:
        """Whether the advisor made up the name, which then means nothing to the customer."""
        return bool(self.name) and self.name == self.generated_name

    @property
    def has_typed_name(self) -> bool:
        """Whether the user gave the name, which then wins over what an inventory says."""
        return self.name not in (self.generated_name, self.imported_name)

    @property
    def has_role_name(self) -> bool:
        """Whether the workload still has the default name of its role, such as "File server"."""
        return bool(self.name) and self.name == self.role_name

    def renamed_in(self, design: Design, name: str) -> Entity:
        """Return the entity under this name, so that the design's signatures still cover it."""
        if name == self.name:
            is_typed = isinstance(self.name, MadeUpName) and not isinstance(name, MadeUpName)
            return replace(self, name=name, role_name="" if is_typed else self.role_name)
        former_name = (self.former_name or self.name) if design.signed else ""
        role_name = "" if self.has_role_name else self.role_name
        return replace(self, name=name, former_name=former_name, role_name=role_name)

    def named_by_advisor(self, name: str) -> Entity:
        """Return a copy with this name, marked as made up by the advisor."""
        return replace(self, name=name, generated_name=name)


@dataclass(frozen=True)
class Link:
    """The answers about the WAN connection between two sites, which may be in either order.

    ``today`` has the same meaning as in ``Entity``.
    """

    between: tuple[str, str]
    answers: Mapping[str, Value] = field(default_factory=dict)
    today: Mapping[str, Value | None] = field(default_factory=dict)

    @property
    def name(self) -> str:
        """The two site names, sorted."""
        return joined_name(sorted(self.between))


@dataclass(frozen=True)
class Design:
    """All answers. Equal designs give equal advice, whatever the order of sites and workloads.

    Only a proposal that has to choose between equally suitable sites takes the one listed first.

    ``proposed`` holds the advisor's answers to open questions, by entity (``site:Main``). They take
    precedence over defaults and are never written to a file.

    ``signed`` are the versions that somebody signed, the latest one last. ``left_out`` are
    the machines of an inventory that belong to no workload, so that nothing is sized for them.
    """

    answers: Mapping[str, Value] = field(default_factory=dict)
    sites: tuple[Entity, ...] = ()
    links: tuple[Link, ...] = ()
    workloads: tuple[Entity, ...] = ()
    proposed: Mapping[str, Mapping[str, Value]] = field(default_factory=dict)
    signed: tuple[Signature, ...] = ()
    tiers: tuple[Entity, ...] = ()
    prices: Prices = field(default_factory=dict)
    left_out: tuple[LeftOut, ...] = ()
    own_words: CustomerInput = field(default_factory=CustomerInput)

    def tier(self, name: str) -> Entity | None:
        """Return the tier that is stored or shown under that name (``facts.tiers``), or None."""
        return self._tiers_by_normalised_name.get(same_name(name))

    def site(self, name: str) -> Entity:
        """Return the site of that name; raises KeyError when there is none."""
        return (
            self._sites_by_name.get(name)
            or self._entities_by_kind_and_normalised_name["site", same_name(name)]
        )

    def site_position(self, name: str) -> int:
        """Return where a site is listed; unlike its name, that may decide a tie."""
        return [site.name for site in self.sites].index(self.site(name).name)

    def workload(self, name: str) -> Entity:
        """Return the workload of that name; raises KeyError when there is none."""
        return (
            self._workloads_by_name.get(name)
            or self._entities_by_kind_and_normalised_name["workload", same_name(name)]
        )

    def workloads_at(self, site: str) -> Sequence[Entity]:
        """Return the workloads that run at a site."""
        return self._workloads_by_home_or_copy_site.get(("site", site), ())

    def workloads_copied_to(self, site: str) -> Sequence[Entity]:
        """Return the workloads whose second copy is stated or proposed for a site."""
        return self._workloads_by_home_or_copy_site.get(("second_copy.site", site), ())

    def link(self, one: str, other: str) -> Link:
        """Return the link between two sites; a link without answers if the design has none."""
        ends = (one, other) if one <= other else (other, one)
        keys = frozenset(
            [self._normalised_site_names.get(name) or same_name(name) for name in ends]
        )
        return self._links_by_site_pair.get(keys) or Link(ends)

    @cached_property
    def _normalised_site_names(self) -> Mapping[str, str]:
        """The ``same_name`` key of each site name.

        It is cached because searches look up every pair of sites, and normalising a name is the
        slowest step.
        """
        return {site.name: same_name(site.name) for site in self.sites}

    @cached_property
    def _workloads_by_home_or_copy_site(
        self,
    ) -> Mapping[tuple[str, Value | None], Sequence[Entity]]:
        found: dict[tuple[str, Value | None], list[Entity]] = {}
        for workload in self.workloads:
            proposed = self.proposed.get(f"workload:{workload.name}", {})
            for question in ("site", "second_copy.site"):
                site = proposed.get(question, workload.answers.get(question))
                found.setdefault((question, site), []).append(workload)
        return found

    @cached_property
    def _tiers_by_normalised_name(self) -> Mapping[str, Entity]:
        return {key: tier for tier in self.tiers for key in spellings(tier.name)}

    # Reversed, so that the first of two equal names wins; the loader refuses such designs.
    @cached_property
    def _sites_by_name(self) -> Mapping[str, Entity]:
        return {site.name: site for site in reversed(self.sites)}

    @cached_property
    def _workloads_by_name(self) -> Mapping[str, Entity]:
        return {workload.name: workload for workload in reversed(self.workloads)}

    @cached_property
    def _entities_by_kind_and_normalised_name(self) -> Mapping[tuple[str, str], Entity]:
        kinds = {"site": self.sites, "workload": self.workloads}
        return {
            (kind, same_name(entity.name)): entity
            for kind in kinds
            for entity in reversed(kinds[kind])
        }

    @cached_property
    def _links_by_site_pair(self) -> Mapping[frozenset[str], Link]:
        return {frozenset(map(same_name, link.between)): link for link in reversed(self.links)}


def same_name(name: str) -> str:
    """Return the key by which names are compared: it ignores case, width and spacing."""
    return normalise_for_comparison(name)
