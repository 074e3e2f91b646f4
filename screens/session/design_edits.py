"""Edits as pure functions from design to design; no Streamlit here."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from itertools import combinations

from facts.design import Design, Entity, Link
from facts.design_builder import MAX_SITES, MAX_WORKLOADS
from facts.design_file import Problem, parse, write
from facts.inventory.scope import with_machines_recorded_as_left_out
from facts.made_up_names import derived_name, made_up_name, made_up_workload_name, spellings
from facts.planned.edits import design_with_still_valid_plans_restored, design_with_todays_values
from facts.planned.values import (
    Owner,
    answers_of_today,
    planned_values_by_question,
    with_planned_values_added,
    without_plan_for_question,
)
from facts.question_bank import UNKNOWN, Question, Value, by_id, questions
from facts.scalars import MAX_NAME_LENGTH, ScalarProblem, validated_name
from knowledge.search.changes import Point, design_with_changes, with_edited_answers
from knowledge.text.catalogue import LANGUAGES
from screens.session.dependency_edits import rename_or_remove_workloads
from screens.session.twin_edits import with_site_name_updated_in_copied_names


@dataclass(frozen=True)
class Place:
    """What a question is about: the whole design, a site, a workload, or a link between sites.

    A place that a widget holds on to also has the ``identities`` of what it names
    (``selection.identified``), by which it is found after a renaming.
    """

    entity: str
    names: tuple[str, ...] = ()
    identities: tuple[str, ...] = field(default=(), compare=False)

    def answer_address(self, question: str) -> Point:
        """Return the address of this place's answer to a question."""
        return Point(self.entity, self.names, question)


WHOLE = Place("design")
COPY_SITE, EXISTING = "second_copy.site", "standing"
_MAX_DIGITS = 9
"""At most this many trailing digits of a name count as its number."""


def blank_design(language: str) -> Design:
    """Return a design with one site and one workload, and no answers."""
    site = made_up_name("site", language, 1)
    name = made_up_workload_name(None, language)
    return Design(sites=(Entity(site),), workloads=(Entity(name, {"site": site}, role_name=name),))


def is_blank_design(design: Design) -> bool:
    """Return whether nothing is entered yet, except perhaps that this is a health check."""
    return is_blank_health_check(design) or any(
        design == blank_design(language) for language in LANGUAGES
    )


def is_blank_health_check(design: Design) -> bool:
    """Return whether the design is a blank one whose site is marked as existing."""
    answers = {EXISTING: "yes", **unknown_storage_answers()}
    return any(
        design == replace(blank, sites=(replace(blank.sites[0], answers=answers),))
        for blank in map(blank_design, LANGUAGES)
    )


def unknown_storage_answers() -> dict[str, Value]:
    """Return the answers which say that nobody knows the kind of a site's storage."""
    return {
        question.id: UNKNOWN
        for question in questions("site")
        if question.id.startswith("shared_storage.") and question.may_be_proposed
    }


def is_placeholder_workload(workload: Entity) -> bool:
    """Return whether this is the untouched workload of a blank design."""
    names = (blank_design(language).workloads[0].name for language in LANGUAGES)
    return set(workload.answers) <= {"site"} and workload.name in names


def with_host_release_unknown_if_unanswered(site: Entity) -> Entity:
    """Return the site with "unknown" as its host release, unless a release is answered.

    The advisor then proposes a release.
    """
    return replace(site, answers={"host_release": UNKNOWN, **site.answers})


def place_from_name_in_advice(design: Design, entity: str, name: str) -> Place:
    """Return the place that has this name in the advice. A link's name holds both sites.

    An empty name means the whole design. Raises StopIteration if there is no such link.
    """
    if entity == "link":
        places = link_places_for_all_site_pairs(design)
        return next(place for place in places if design.link(*place.names).name == name)
    return Place(entity, (name,)) if name else WHOLE


def entity_or_link_at(design: Design, place: Place) -> Entity | Link:
    """Return the site, workload or link at a place.

    Raises KeyError for an unknown site or workload.
    """
    if place.entity == "link":
        return design.link(*place.names)
    return (design.site if place.entity == "site" else design.workload)(*place.names)


def todays_answers_at(design: Design, place: Place) -> Mapping[str, Value]:
    """Return the answers at a place. An answer that is planned to change has today's value."""
    if place == WHOLE:
        return design.answers
    return answers_of_today(entity_or_link_at(design, place))


def planned_answers_at(design: Design, place: Place) -> Mapping[str, Value]:
    """Return the planned values at a place, by question id."""
    return {} if place == WHOLE else planned_values_by_question(entity_or_link_at(design, place))


def without_planned_change(design: Design, place: Place, question: str) -> Design:
    """Return the design with one planned answer set back to today's value."""
    if question not in planned_answers_at(design, place):
        return design
    name = entity_or_link_at(design, place).name

    def reset_at_place(kind: str, owners: tuple[Owner, ...]) -> tuple[Owner, ...]:
        return tuple(
            without_plan_for_question(owner, question)
            if (kind, owner.name) == (place.entity, name)
            else owner
            for owner in owners
        )

    return replace(
        design,
        sites=reset_at_place("site", design.sites),
        links=tuple(link for link in reset_at_place("link", design.links) if link.answers),
        workloads=reset_at_place("workload", design.workloads),
    )


def with_one_answer(
    design: Design, place: Place, question: Question, value: Value | None
) -> Design:
    """Return the design with one answer set, or removed if the value is None."""
    return with_answers_at_place(design, place, {question.id: value})


def with_answers_at_place(
    design: Design, place: Place, edits: Mapping[str, Value | None]
) -> Design:
    """Return the design with answers set by question id; None removes an answer."""
    return with_todays_answers_changed(
        design, ((place.answer_address(key), value) for key, value in edits.items())
    )


def with_todays_answers_changed(
    design: Design, changes: Iterable[tuple[Point, Value | None]]
) -> Design:
    """Return the design with today's values of some answers changed; None removes an answer.

    A planned value stays until the work is done. Links without answers are
    dropped. So is the site of a second copy, if the workload itself runs there.
    """
    design = design_with_still_valid_plans_restored(
        design_with_changes(design_with_todays_values(design), changes), design
    )
    workloads = map(_without_second_copy_at_home_site, design.workloads)
    links = (link for link in design.links if link.answers)
    return replace(design, links=tuple(links), workloads=tuple(workloads))


def _without_second_copy_at_home_site(workload: Entity) -> Entity:
    site = workload.answers.get("site")
    if site is None or site not in (workload.answers.get(COPY_SITE), workload.today.get(COPY_SITE)):
        return workload
    workload = without_plan_for_question(workload, COPY_SITE)
    is_at_home = workload.answers.get(COPY_SITE) == site
    return with_edited_answers(workload, {COPY_SITE: None}) if is_at_home else workload


def with_new_site(design: Design, language: str) -> Design:
    """Return the design with one more site, unless it has the maximum number of sites."""
    if len(design.sites) >= MAX_SITES:
        return design
    name = name_numbered_if_taken(
        made_up_name("site", language, len(design.sites) + 1), design.sites
    )
    return replace(design, sites=(*design.sites, Entity(name)))


def with_new_workload(design: Design, language: str) -> Design:
    """Return the design with one more workload, unless it has the maximum number of them."""
    if len(design.workloads) >= MAX_WORKLOADS:
        return design
    name = name_numbered_if_taken(
        made_up_workload_name(None, language, len(design.workloads) + 1), design.workloads
    )
    new = Entity(name, {"site": design.sites[0].name}, role_name=name)
    return replace(design, workloads=(*design.workloads, new))


def with_copies_of_workload(design: Design, like: str, count: int) -> Design:
    """Return the design with ``count`` numbered copies of the workload ``like``, right after it.

    Copies beyond the limit of workloads are not added. Raises KeyError if there is no such
    workload.
    """
    original = design.workload(like)
    fitting = max(0, min(count, MAX_WORKLOADS - len(design.workloads)))
    taken = {spelling for workload in design.workloads for spelling in spellings(workload.name)}
    copies = tuple(
        Entity(
            name,
            original.answers,
            role_name=name if original.has_role_name else "",
            assumed=original.assumed,
            typical_size=original.typical_size,
            today=original.today,
        )
        for name in next_free_numbered_names(like, fitting, taken)
    )
    place = design.workloads.index(original) + 1
    workloads = (*design.workloads[:place], *copies, *design.workloads[place:])
    return replace(design, workloads=workloads)


def next_free_numbered_names(name: str, count: int, taken: Collection[str]) -> list[str]:
    """Return the next ``count`` free numbered names: ``SQL-01`` is followed by ``SQL-02``.

    A name without a number counts as number 1. ``taken`` holds the names in use, normalised by
    ``same_name``.
    """
    digits = name[len(name.rstrip("0123456789")) :][-_MAX_DIGITS:]
    stem, digits = (name[: -len(digits)], digits) if digits else (f"{name} ", "1")
    names: list[str] = []
    number = int(digits)
    while len(names) < count:
        number += 1
        end = str(number).zfill(len(digits))
        candidate_name = derived_name(name, stem[: MAX_NAME_LENGTH - len(end)] + end)
        if spellings(candidate_name).isdisjoint(taken):
            names.append(candidate_name)
    return names


def name_numbered_if_taken(name: str, entities: Iterable[Entity]) -> str:
    """Return the name itself or, if one of the entities has it, the next free numbered name."""
    taken = {spelling for entity in entities for spelling in spellings(entity.name)}
    return next_free_numbered_names(name, 1, taken)[0] if spellings(name) & taken else name


def with_site_or_workload_renamed(design: Design, place: Place, name: str) -> Design:
    """Return the design with a site or workload renamed, wherever it is referred to."""
    old = place.names[0]
    if place.entity == "workload":
        return rename_or_remove_workloads(design, {old: name})
    sites = tuple(
        site.renamed_in(design, name) if site.name == old else site for site in design.sites
    )
    design = _replace_site_references(replace(design, sites=sites), old, name)
    return with_site_name_updated_in_copied_names(design, old, name)


def _replace_site_references(design: Design, old: str, new: str | None) -> Design:
    """Replace the references to a site in links and workloads, or drop them if ``new`` is None."""
    links = []
    for link in design.links:
        first, second = (new if name == old else name for name in link.between)
        if first is not None and second is not None:
            links.append(replace(link, between=(first, second)))
    bank = by_id("workload")

    def with_new_name(values: Mapping[str, Value]) -> dict[str, Value]:
        named = {
            path: new if bank[path].kind == "site" and value == old else value
            for path, value in values.items()
        }
        cluster = str(values.get("cluster", ""))
        if new and values.get("site") == old and cluster.startswith(f"{old}-"):
            named["cluster"] = new + cluster.removeprefix(
                old
            )  # clusters are named after their site
        return {path: value for path, value in named.items() if value is not None}

    workloads = (
        with_planned_values_added(
            replace(workload, answers=with_new_name(answers_of_today(workload)), today={}),
            with_new_name(planned_values_by_question(workload)),
        )
        for workload in design.workloads
    )
    left_out = (replace(vm, site=new or "") if vm.site == old else vm for vm in design.left_out)
    return replace(design, links=tuple(links), workloads=tuple(workloads), left_out=tuple(left_out))


def problem_with_new_name(design: Design, place: Place, name: str) -> Problem | None:
    """Return why a site or workload cannot have this name, or None if it can.

    The rules of the design file apply.
    """
    if name == place.names[0]:
        return None
    try:
        validated_name(name)
    except ScalarProblem as problem:
        return Problem(problem.code, 1, 1, problem.expected, name)
    candidate = with_site_or_workload_renamed(design, place, name)
    # Put it last in the file, so that a duplicate name is reported for it, not for the other.
    sites, workloads = (
        tuple(sorted(entities, key=lambda entity: entity.name == name))
        for entities in (candidate.sites, candidate.workloads)
    )
    loaded = parse(
        write(
            with_missing_required_answers_filled(
                replace(candidate, sites=sites, workloads=workloads)
            )
        )
    )
    # a name that is taken also confuses the dependencies on it
    return min(loaded.problems, key=lambda problem: problem.code != "duplicate-name", default=None)


def without_site_or_workload(design: Design, place: Place) -> Design:
    """Return the design without a site or workload, and without the references to it."""
    name = place.names[0]
    if place.entity == "workload":
        removed = (workload for workload in design.workloads if workload.name == name)
        return with_machines_recorded_as_left_out(
            rename_or_remove_workloads(design, {name: None}), removed
        )
    sites = tuple(site for site in design.sites if site.name != name)
    return with_a_main_site(_replace_site_references(replace(design, sites=sites), name, None))


def with_a_main_site(design: Design) -> Design:
    """Return the design with its first site as the main one, if it has only recovery sites."""
    if {site.answers.get("role") for site in design.sites} != {"dr"}:
        return design
    first = Place("site", (design.sites[0].name,))
    return with_answers_at_place(
        without_planned_change(design, first, "role"), first, {"role": None}
    )


def workload_names_at_site(design: Design, site: str) -> tuple[str, ...]:
    """Return the names of the workloads that run at a site."""
    return tuple(workload.name for workload in design.workloads_at(site))


def unanswered_required_questions(design: Design) -> tuple[tuple[Place, Question], ...]:
    """Return the required questions that are not answered yet, each with its place."""
    unanswered: list[tuple[Place, Question]] = []
    for entity, members in (("site", design.sites), ("workload", design.workloads)):
        required = [question for question in questions(entity) if question.required]
        unanswered += (
            (Place(entity, (member.name,)), question)
            for member in members
            for question in required
            if question.id not in member.answers
        )
    return tuple(unanswered)


def site_and_workload_places(design: Design) -> tuple[Place, ...]:
    """Return the place of every site and every workload."""
    return (*places_of_kind(design, "site"), *places_of_kind(design, "workload"))


def places_of_kind(design: Design, entity: str) -> tuple[Place, ...]:
    """Return every place of one kind: ``site``, ``workload`` or ``link``."""
    if entity == "link":
        return link_places_for_all_site_pairs(design)
    named = design.sites if entity == "site" else design.workloads
    return tuple(Place(entity, (member.name,)) for member in named)


def link_places_for_all_site_pairs(design: Design) -> tuple[Place, ...]:
    """Return a link place for every pair of sites, whether or not they have a link."""
    names = [site.name for site in design.sites]
    return tuple(Place("link", pair) for pair in combinations(names, 2))


def with_missing_required_answers_filled(design: Design) -> Design:
    """Return the design with "unknown" for each required answer that is missing.

    A question that does not allow "unknown" gets the name of the first site.
    """
    changes = [
        (
            place.answer_address(question.id),
            UNKNOWN if question.may_be_unknown else design.sites[0].name,
        )
        for place, question in unanswered_required_questions(design)
    ]
    return with_todays_answers_changed(design, changes) if changes else design
