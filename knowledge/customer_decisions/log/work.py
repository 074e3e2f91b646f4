"""The work that a choice takes at an existing site, and marking it as done."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from facts.design import Design, Entity, Link
from facts.existing import is_existing_site
from facts.planned.owned import describes_something_owned
from facts.planned.values import (
    Owner,
    answers_of_today,
    can_have_planned_value,
    planned_values_by_question,
    with_planned_values_added,
)
from facts.question_bank import Value, by_id
from facts.recorded_values import recorded_text, recorded_value
from facts.sections.chosen_answers import PLANNED, POSITION, ChosenAnswer
from facts.sections.own_words import CustomerInput, Reply
from facts.versions.recorded_choices import (
    differing_answers,
    has_built_offsite_storage,
    has_finished_choice,
    orders_offsite_storage,
    owners_by_address,
)
from knowledge.advice import Advice
from knowledge.customer_decisions.log.delivery import figures_delivered, networks_replaced
from knowledge.estate.assessment.answered_conditions import CONFIRM, DENY, KEEP_DENIED
from knowledge.estate.blueprint.answer_key import AnswerKey
from knowledge.estate.blueprint.model import Role
from knowledge.estate.planning.azure_controller import USES_AZURE
from knowledge.estate.planning.build import blueprint_of
from knowledge.fixes.model import CustomerDecision
from knowledge.search.declared_changes import sites_of
from knowledge.search.proposals.decided.holding import proposals_of
from knowledge.search.proposals.variants import stated_design, trial_with_proposals
from knowledge.tables.choices import trades_by_topic

_OWNED_WHEN_DONE = "existing."
"""The answers which say that a part is still to be bought."""


def running_sites(advice: Advice) -> tuple[str, ...]:
    """Return the sites whose present hosts stay in operation."""
    blueprint = blueprint_of(advice)
    return tuple(
        site
        for site in blueprint.sites
        if (clusters := blueprint.clusters_at(site))
        and all(cluster.runs_today for cluster in clusters)
    )


def sites_of_decision(advice: Advice, decision: CustomerDecision) -> Sequence[str]:
    """Return the sites of a decision, or else those of its systems."""
    known = [name for name in decision.workloads if name in blueprint_of(advice).workloads]
    return decision.sites or sites_of(advice, known)


def is_at_running_site(advice: Advice, decision: CustomerDecision) -> bool:
    """Return whether a decision concerns hosts that are in operation."""
    running, sites = running_sites(advice), sites_of_decision(advice, decision)
    return bool(running) and (not sites or not {*running}.isdisjoint(sites))


def outstanding_settings(design: Design, reply: Reply) -> tuple[ChosenAnswer, ...]:
    """Return the settings of a choice that describe work; none if it is done or states a fact."""
    kinds = _settings_by_kind(design, reply)
    planned, new = kinds["planned"], kinds["new"]
    is_left = planned or (new and not kinds["reached"])
    return (*planned, *new, *kinds["other"]) if is_left and not reply.is_done else ()


def has_outstanding_work(design: Design, reply: Reply) -> bool:
    """Return whether a choice has changed the design in a way that is still to be carried out."""
    return bool(outstanding_settings(design, reply))


def replaces_equipment(design: Design, reply: Reply) -> bool:
    """Return whether a choice has ordered hosts or another part in place of what a site has."""
    existing = {(site.name,) for site in design.sites if is_existing_site(site.answers)}
    ordered = filter(_orders_part, reply.changes)
    return any(reply.choice == DENY or answer.names in existing for answer in ordered)


def _orders_part(answer: ChosenAnswer) -> bool:
    is_on_part = answer.entity == "site" and answer.question.startswith(_OWNED_WHEN_DONE)
    return is_on_part and answer.value == "no"


def is_work_done(design: Design, reply: Reply) -> bool:
    """Return whether a choice was marked as done, or today's values have reached its plan."""
    if reply.is_done:
        return True
    kinds = _settings_by_kind(design, reply)
    # A reply that does not know what it replaced set its answers without planning them.
    was_planned = bool(reply.replaced_choice) and not _states_facts(reply)
    return was_planned and bool(kinds["reached"]) and not kinds["planned"]


def is_shown_by_vm_list(advice: Advice, reply: Reply) -> bool:
    """Return whether the listed VMs already are as a choice plans them, such as on two hosts."""
    owners = owners_by_address(advice.design)
    return plans_nothing_any_more(advice, reply) and all(
        isinstance(owner := owners[answer.entity, answer.names], Entity) and bool(owner.machines)
        for answer in reply.changes
    )


def plans_nothing_any_more(advice: Advice, reply: Reply) -> bool:
    """Return whether all settings of a choice are still planned, but none takes any work."""
    owners, planned = owners_by_address(advice.design), blueprint_of(advice).planned
    return bool(reply.changes) and all(
        isinstance(owner := owners.get((answer.entity, answer.names)), Entity)
        and answer.question in planned_values_by_question(owner)
        and AnswerKey(answer.entity, owner.name, answer.question) not in planned
        for answer in reply.changes
    )


def _states_facts(reply: Reply) -> bool:
    trade = trades_by_topic().get(reply.topic)
    return reply.choice in (CONFIRM, DENY, KEEP_DENIED, *(trade.facts if trade else ()))


def _settings_by_kind(design: Design, reply: Reply) -> defaultdict[str, list[ChosenAnswer]]:
    owners, kinds = owners_by_address(design), defaultdict(list)
    for answer in reply.changes:
        if owner := owners.get((answer.entity, answer.names)):
            kinds[_kind_of_setting(design, owner, answer, reply)].append(answer)
    return kinds


def _kind_of_setting(
    design: Design, owner: Entity | Link, answer: ChosenAnswer, reply: Reply
) -> str:
    question = by_id(answer.entity).get(answer.question)
    if answer.entity == "design":  # such as encryption, which comes with the work
        return "other"
    if question is None:
        return "unknown"
    if question.id in planned_values_by_question(owner):
        return "planned"
    if orders_offsite_storage(answer):
        return "reached" if has_built_offsite_storage(design, owner.name) else "planned"
    if can_have_planned_value(question):
        if reply.replaced_choice and not answer.replaced:
            # A line counts as existing once its figure is stated, unless the choice stated it.
            earlier = {key: value for key, value in owner.answers.items() if key != question.id}
            owner = replace(owner, answers=earlier)
        return "reached" if describes_something_owned(design, owner, question) else "new"
    if question.is_fact:
        return "other"
    return "requirement" if question.change == "requirement" else "new"


def design_with_work_done(advice: Advice, reply_id: str) -> Design:
    """Return the design in which what a choice planned or ordered exists today."""
    design = stated_design(advice)
    reply, owners = design.own_words.replies[reply_id], owners_by_address(design)
    installed = [*_planned_values_installed(owners, reply), *_parts_delivered(advice, reply)]
    if not reply.has_changed_design:
        return _marked_as_done(design, reply_id, installed)
    design = replace(design, own_words=words_with_systems_in_azure(design.own_words, advice))
    while True:  # an entered figure can bring the next missing one to light
        done = _marked_as_done(design, reply_id, installed)
        delivered = trial_with_proposals(done, advice)
        figures = (*figures_delivered(advice, delivered), *networks_replaced(advice, delivered))
        if not (further := [figure for figure in figures if figure not in installed]):
            return done
        installed += further


def words_with_systems_in_azure(words: CustomerInput, advice: Advice) -> CustomerInput:
    """Return the own words in which each unfinished choice of Azure names the systems it covers.

    Every choice stores them, because the user may type the finished state and never mark it.
    """
    for reply_id, reply in tuple(words.replies.items()):
        sites = {answer.names[0] for answer in reply.changes if answer.question == USES_AZURE}
        present = (site.name for site in advice.design.sites if site.name in sites)
        if sites and not any(has_finished_choice(advice.design, at, USES_AZURE) for at in present):
            systems = tuple(_systems_sent_to_azure(advice, sites))
            words = words.with_reply(reply_id, replace(reply, in_azure=systems))
    return words


def _systems_sent_to_azure(advice: Advice, sites: Collection[str]) -> Iterator[tuple[str, int]]:
    for name, workload in blueprint_of(advice).workloads.items():
        if workload.site in sites and workload.offsite and workload.offsite.is_in_azure:
            yield name, len(workload.machines_in_roles(Role.MEMBER))


def _marked_as_done(design: Design, reply_id: str, installed: Sequence[ChosenAnswer]) -> Design:
    reply = design.own_words.replies[reply_id]
    values = [replace(answer, kind="") for answer in installed]
    words = design.own_words.with_reply(
        reply_id, replace(reply, is_done=True, installed=tuple(installed))
    )
    return replace(_with_todays_values(design, values), own_words=words)


def design_with_work_not_done(design: Design, reply_id: str) -> Design:
    """Return the design as it was before the mark. What the user has typed since then stays."""
    reply, owners = design.own_words.replies[reply_id], owners_by_address(design)
    values = [
        replace(answer, value=answer.replaced, replaced=answer.value)
        for answer in reply.installed
        if (owner := owners.get((answer.entity, answer.names)))
        if _todays_text(owner, answer) == answer.value
    ]
    words = design.own_words.with_reply(reply_id, replace(reply, is_done=False, installed=()))
    return replace(_with_todays_values(design, values), own_words=words)


def _todays_text(owner: Entity | Link, answer: ChosenAnswer) -> str:
    value = answers_of_today(owner).get(answer.question)
    return recorded_text(answer.entity, answer.question, value)


def _planned_values_installed(
    owners: Mapping[tuple[str, tuple[str, ...]], Entity | Link], reply: Reply
) -> Iterator[ChosenAnswer]:
    for answer in reply.changes:
        owner = owners.get((answer.entity, answer.names))
        if owner and answer.question in planned_values_by_question(owner):
            yield replace(answer, replaced=_todays_text(owner, answer), kind=PLANNED)


def _parts_delivered(advice: Advice, reply: Reply) -> Iterator[ChosenAnswer]:
    """Yield that the parts and sites which a choice ordered exist, in the proposed sizes."""
    for site in stated_design(advice).sites:
        address = "site", (site.name,)
        exists: dict[str, Value] = {}
        for answer in (*reply.changes, *reply.side_changes):
            if (answer.entity, answer.names) != address:
                continue
            if answer.kind == POSITION and answer.value:
                exists["standing"] = "yes"
            elif _orders_part(answer):
                exists[answer.question] = "yes"
        if exists:
            parts = {by_id("site")[key].states for key in exists}
            values = {
                key: value
                for key, value in proposals_of(advice.design, address).items()
                if "standing" in exists or by_id("site")[key].states in parts
            } | exists
            today = {key: site.answers.get(key) for key in values}
            yield from differing_answers(address, today, values)


def _with_todays_values(design: Design, settings: Sequence[ChosenAnswer]) -> Design:
    """Set today's value of each setting. One of the kind ``PLANNED`` plans what it replaces."""

    def changed(kind: str, names: Iterable[str], owner: Owner) -> Owner:
        today: dict[str, Value | None] = {**answers_of_today(owner)}
        plans = planned_values_by_question(owner)
        address = kind, tuple(sorted(names))
        at_owner = [one for one in settings if (one.entity, one.names) == address]
        for setting in at_owner:
            today[setting.question] = recorded_value(setting, setting.value)
            plan = recorded_value(setting, setting.replaced)
            if setting.kind == PLANNED and plan is not None:
                plans.setdefault(setting.question, plan)
        answers = {key: value for key, value in today.items() if value is not None}
        updated = with_planned_values_added(replace(owner, answers=answers, today={}), plans)
        return updated if at_owner else owner

    owners = owners_by_address(design)
    addresses = dict.fromkeys((setting.entity, setting.names) for setting in settings)
    new_links = [
        Link((names[0], names[1]))
        for kind, names in addresses
        if kind == "link" and (kind, names) not in owners
    ]
    links = (changed("link", link.between, link) for link in (*design.links, *new_links))
    return replace(
        design,
        answers=changed("design", (), Entity("", design.answers)).answers,
        sites=tuple(changed("site", [site.name], site) for site in design.sites),
        links=tuple(link for link in links if link.answers or link in design.links),
        workloads=tuple(changed("workload", [each.name], each) for each in design.workloads),
    )
