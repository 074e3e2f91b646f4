"""The question bank: what is asked, of what kind, when, and what is assumed without an answer."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Mapping
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from facts.files.own_yaml import read_bundled_yaml
from facts.kinds.copy_kinds import CopyKind, CopyTrait, copy_kind_ids_with_trait, copy_kinds_by_id
from facts.kinds.storage_kinds import StorageKind, storage_kinds_by_id
from facts.once import Once
from facts.products import Trait, product_ids_with_trait, products_by_id
from facts.questions.release_ranges import question_with_release_ranges_expanded
from facts.releases import RELEASE_RANGES

UNKNOWN = "unknown"
NOT_APPLICABLE = "not_applicable"
NO_LIMIT = 2**31 - 1
"""Seconds that stand for "no limit" and machines that stand for "as many as needed"."""
PROPOSE = "propose"
"""Asks the advisor for a proposal; equivalent to no answer."""
NOT_STATED = "not-stated"
"""The default of an optional number, such as an amount of memory. It is not an assumption."""

ENTITIES = ("design", "site", "link", "workload")
KINDS = ("text", "date", "word", "count", "duration", "site")
_FOLDER = Path(__file__).parent / "questions"
_FILES = {
    "design": ("design", "design_order", "design_sizing"),
    "site": (
        "site",
        "site_storage",
        "site_volumes",
        "site_networks",
        "site_capacity",
        "site_offsite",
        "site_backup",
        "site_vsphere",
        "site_order",
    ),
    "link": ("link", "link_capacity"),
    "workload": (
        "workload",
        "workload_needs",
        "workload_restore",
        "workload_storage",
        "workload_farm",
        "workload_copy",
        "workload_wishes",
        "workload_capacity",
        "workload_groups",
        "workload_order",
    ),
}
"""The question files of each entity, in the order of asking."""

_FIELD_OF_KEY = {
    "unknown": "may_be_unknown",
    "propose": "may_be_proposed",
    "open": "is_open",
    "fixed": "is_fixed",
}
"""The keys of a question file that differ from the names of their fields."""
CHANGES = ("settings", "house-rule", "purchase", "release", "requirement")
"""The effort of changing an answer; ``requirement`` means giving up a requirement."""

REQUIREMENT, PREFERENCE = "requirement", "preference"
PARTS = (
    "servers",
    "storage",
    "network",
    "witness",
    "line",
    "copy",
    "backup",
    "directory",
    "licences",
    "site",
    "workload",
    "document",
)
"""What a fact can describe. ``copy`` is the second copy, and ``document`` the rationale."""

_OF_OTHER_VENDORS = "copy-of-another-vendor"
"""An ``ask_when`` that holds where such a kind of second copy is stated."""

_FORMERLY_NOT_STATED = ("Not stated", "記入なし")
"""The labels of NOT_STATED that stored workbooks may still have."""

Text = Mapping[str, str]
Value = str | int | float
_Words = Mapping[str, tuple[str, ...]]


@dataclasses.dataclass(frozen=True)
class Question:
    """One question as the bank states it; ``id`` is also the path of its key in the design file.

    An answer ``states`` a ``requirement``, a ``preference``, or a fact about one of PARTS.

    ``formerly`` holds earlier labels of the words, which filled sheets may still use. ``synonyms``
    are equivalent words of which only one fits the other answers. ``default_for`` maps another
    answer to candidate defaults; the first that fits is assumed. ``change`` is one of CHANGES, or
    empty if the answer cannot be changed, like the product. A ``rare`` question is asked last,
    because its default nearly always holds. If it ``is_open``, the advisor may propose a missing
    answer, so stating the default differs from omitting it. An answer that
    ``counts_unasked`` is used although ``ask_when`` does not hold. A number may be written with
    its ``unit``: ``min``, ``h``, ``d``, ``MB/s``, or one of ``facts.files.sizes``. With ``d``,
    months and years are read too. A count with a ``least_fraction`` may have two decimals, and
    may be as small as that. A whole answer is always an ``int``.
    """

    id: str
    entity: str
    kind: str
    label: Text
    title: Text
    help: Text
    words: Mapping[str, Text] = dataclasses.field(default_factory=dict)
    formerly: _Words = dataclasses.field(default_factory=dict)
    choices_for: Mapping[str, _Words] = dataclasses.field(default_factory=dict)
    default: Value | None = None
    default_from: str | None = None
    default_for: Mapping[str, _Words] = dataclasses.field(default_factory=dict)
    required: bool = False
    may_be_unknown: bool = True
    may_be_proposed: bool = False
    is_open: bool = False
    ask_when: tuple[_Words, ...] = ()
    counts_unasked: bool = False
    least: int = 0
    most: int = NO_LIMIT
    least_fraction: float = 0
    change: str = ""
    rare: bool = False
    synonyms: tuple[tuple[str, ...], ...] = ()
    unit: str = ""
    states: str = ""
    counts_if_owned: str = ""
    """The question on owning a part; a figure of an owned part is used even if it is not asked."""
    former_names: tuple[str, ...] = ()
    """Labels and titles of earlier releases, which stored tables and workbooks still contain."""
    is_fixed: bool = False
    """Whether no fix may change or presume the answer, such as the distance between two sites."""

    @property
    def is_requirement(self) -> bool:
        """Whether the design has to meet the answer."""
        return self.states == REQUIREMENT

    @property
    def is_fact(self) -> bool:
        """Whether the answer describes something that exists, not a requirement or preference."""
        return self.states in PARTS

    @property
    def smallest(self) -> float:
        """The smallest number that is accepted as an answer."""
        return self.least_fraction or self.least

    @cached_property
    def field(self) -> str:
        """Name of the field that carries the answer in the facts of the rules."""
        return field_of(self.id)

    @property
    def asked_by(self) -> set[str]:
        """The ids of the questions that decide whether this question is asked."""
        return {other for condition in self.ask_when for other in condition}

    @property
    def before(self) -> set[str]:
        """The ids of the questions that this one's condition, choices or default depend on."""
        return {*self.choices_for, *self.default_for, *self.asked_by}

    @property
    def may_be_left_out(self) -> bool:
        """Whether the question is optional: without an answer, no default is assumed."""
        return NOT_STATED in self.words

    def choices(self, answers: Mapping[str, Value]) -> tuple[str, ...]:
        """Return the options that fit the other answers, in order, without ``unknown``."""
        return tuple(word for word in self.words if self.fits(word, answers) != "no")

    def exact_choices(self, answers: Mapping[str, Value]) -> tuple[str, ...]:
        """Return the fitting options that settle the question, so no ranges of releases."""
        return tuple(word for word in self.choices(answers) if word not in RELEASE_RANGES)

    def meaning(self, word: Value, answers: Mapping[str, Value]) -> Value:
        """Return the option itself, or its synonym if only the synonym fits the other answers."""
        words = next((words for words in self.synonyms if word in words), ())
        return next((same for same in (word, *words) if self.fits(same, answers) != "no"), word)

    def fits(self, word: Value, answers: Mapping[str, Value]) -> str:
        """Return ``yes``, ``no`` or ``unknown``: whether an option fits the other answers."""
        outcomes = {"yes"}
        for other, table in self.choices_for.items():
            if answers.get(other) == UNKNOWN:
                outcomes |= {"yes" if word in fitting else UNKNOWN for fitting in table.values()}
            elif word not in table.get(str(answers.get(other)), (word,)):
                outcomes.add("no")
        return "no" if "no" in outcomes else UNKNOWN if UNKNOWN in outcomes else "yes"


def stated_figure_or_none(value: Value | None) -> float | None:
    """Return an answer that may have decimals if it is a stated number, otherwise None."""
    return value if isinstance(value, int | float) and value != NO_LIMIT else None


@cache
def field_of(question_id: str) -> str:
    """Return the name of the fact field for a question id or other dotted name."""
    return question_id.replace(".", "_").replace("-", "_")


def _question_from_yaml_entry(entity: str, raw: Mapping[str, Any]) -> Question:
    values = {
        _FIELD_OF_KEY.get(key, key): _convert_lists_to_tuples(value) for key, value in raw.items()
    }
    if unexpected := values.keys() - Question.__annotations__.keys():
        raise ValueError(f"question {raw.get('id')}: unexpected keys {sorted(unexpected)}")
    kind = raw["kind"]
    if kind not in KINDS:
        raise ValueError(f"question {raw['id']}: unknown kind {kind}")
    if raw.get("states") not in (REQUIREMENT, PREFERENCE, *PARTS):
        raise ValueError(f"question {raw['id']}: states neither requirement, preference nor part")
    if raw.get("change", CHANGES[0]) not in CHANGES:
        raise ValueError(f"question {raw['id']}: unknown change {raw['change']}")
    if isinstance(raw.get("ask_when"), dict):
        values["ask_when"] = (values["ask_when"],)
    if NOT_STATED in raw.get("words", ()):
        values["formerly"] = {NOT_STATED: _FORMERLY_NOT_STATED, **values.get("formerly", {})}
    if raw.get("propose"):
        values["is_open"] = True
    if kind in ("duration", "count") and raw.get("default") in ("any", "as-needed", NOT_STATED):
        values["default"] = NO_LIMIT
    if kind in ("text", "date"):
        values["default"] = ""
        values.setdefault("may_be_unknown", False)
    return Question(entity=entity, **values)


def _question_keys_from_product_table(question_id: str) -> dict[str, Any]:
    """Return the keys of a question that the table of products supplies."""
    if question_id == "product":
        return {"words": {key: product.name for key, product in products_by_id().items()}}
    if question_id == "deployment":
        choices = {
            key: product.deployments
            for key, product in products_by_id().items()
            if product.deployments
        }
        return {"choices_for": {"product": choices}, "ask_when": {"product": list(choices)}}
    if question_id == "backup.log_minutes":
        return {"ask_when": {"product": list(product_ids_with_trait(Trait.TRANSACTION_LOG))}}
    return {}


def _question_keys_from_kind_tables(raw: Mapping[str, Any]) -> dict[str, Any]:
    """Return the keys of a question that the tables of copy and storage kinds supply.

    The kinds are listed after the question's first option.
    """
    tables: Mapping[str, Mapping[str, CopyKind | StorageKind]] = {
        "wishes.second_copy": copy_kinds_by_id(),
        "wishes.host_storage": storage_kinds_by_id(),
    }
    if raw.get("ask_when") == _OF_OTHER_VENDORS:
        return {
            "ask_when": {
                "wishes.second_copy": list(copy_kind_ids_with_trait(CopyTrait.OTHER_VENDOR))
            }
        }
    kinds = tables.get(raw["id"])
    if kinds is None:
        return {}
    listed = sorted(kinds, key=lambda key: kinds[key].listed)
    first, *others = raw["words"].items()
    return {"words": dict([first, *((key, kinds[key].name) for key in listed), *others])}


def _convert_lists_to_tuples(data: Any) -> Any:
    if isinstance(data, dict):
        return {key: _convert_lists_to_tuples(value) for key, value in data.items()}
    return tuple(map(_convert_lists_to_tuples, data)) if isinstance(data, list) else data


def questions(entity: str) -> tuple[Question, ...]:
    """Return all questions for one kind of entity, in the order in which they are asked."""
    if entity not in ENTITIES:
        raise ValueError(f"no such entity: {entity}")
    return _questions_by_entity_kind()[entity]


@Once
def _questions_by_entity_kind() -> Mapping[str, tuple[Question, ...]]:
    return {entity: _load_questions_from_files(entity) for entity in ENTITIES}


def _load_questions_from_files(entity: str) -> tuple[Question, ...]:
    bank = tuple(
        _question_from_yaml_entry(
            entity,
            question_with_release_ranges_expanded(raw)
            | _question_keys_from_product_table(raw["id"])
            | _question_keys_from_kind_tables(raw),
        )
        for name in _FILES[entity]
        for raw in read_bundled_yaml(_FOLDER / f"{name}.yaml")
    )
    earlier: set[str] = set()
    for question in bank:
        if later := question.before - earlier:
            raise ValueError(f"question {question.id} reads later ones: {sorted(later)}")
        earlier.add(question.id)
    return bank


@cache
def by_id(entity: str) -> Mapping[str, Question]:
    """Return the questions for one kind of entity, keyed by their ids."""
    return {question.id: question for question in questions(entity)}


def all_questions() -> Iterable[Question]:
    """Yield every question of the bank, entity by entity."""
    for entity in ENTITIES:
        yield from questions(entity)
