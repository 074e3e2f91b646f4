"""Proposes which workloads survive the loss of their site, and where their copies go."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from itertools import permutations

from facts.answers import departs, site_answers, workload_answers
from facts.controllers import is_controller_for
from facts.dependencies import resolve_dependencies
from facts.design import Design, Entity
from facts.question_bank import UNKNOWN, Value
from facts.versions.signed_versions import binding_signed_design, signed_entities_by_present_name
from knowledge.decisions import OFFSITE
from knowledge.estate.blueprint.model import CONTROLLER, NOT_WINDOWS_SERVER
from knowledge.estate.planning.dependencies import (
    are_connected_in_same_domain,
    assumed_database_and_broker_products,
)
from knowledge.estate.planning.reader import stated_number_or_none
from knowledge.reasoning.inference.domain_controllers import LOCAL_CONTROLLER
from knowledge.search.proposals.open_points import (
    TWO_PLACES,
    Proposed,
    answers_with_proposals,
    leaves_architecture_open,
    may_be_new_site,
    with_proposed_answers,
)
from knowledge.tables import product_support

SURVIVE, TARGET = "survive.site", "second_copy.site"
_WISH = "wishes.second_copy"
_LIMITS = ("disaster.loss", "disaster.outage")
_OF_THE_COPY = ("second_copy.back_to", "second_copy.third_place", "second_copy.instances")
_OWN_WAYS = (TWO_PLACES, "offsite.azure")
"""The questions whose "yes" lets workloads survive their site without a second site."""


def propose_copies_for_site_loss(design: Design) -> Proposed:
    """Propose which workloads survive the loss of their site, and where their copies go.

    Copies go to the recovery site if there is exactly one. While the architecture is open, they may
    go to any other site.

    A workload must survive its site if it has a limit for a disaster, or if a dependant must. A
    provider whose site is left open goes where its first dependant recovers.
    """
    is_open, planner = leaves_architecture_open(design), _CopyPlanner(design)
    targets = _copy_site_by_workload(design, planner, is_open=is_open)
    proposed: Proposed = {}
    for name, target in targets.items():
        workload = design.workload(name)
        spared = planner.has_peer_controller_at(
            workload, target
        ) and not has_stated_copy_preferences(workload)
        needed = target not in ("", "none") and not spared
        answers = {SURVIVE: "yes"} | ({TARGET: target} if needed else {})
        given = workload.answers
        if missing := {key: value for key, value in answers.items() if key not in given}:
            proposed[f"workload:{name}"] = dict(missing)
    return proposed


def with_database_copies_for_proposed_deployments(design: Design) -> Design:
    """Add the copies that become necessary because a proposed deployment needs a database."""
    brought = (
        _needs_database(answers_with_proposals(design, "workload", workload))
        and not _needs_database(workload.answers)
        for workload in design.workloads
        if "deployment" in design.proposed.get(f"workload:{workload.name}", {})
    )
    if not any(brought):
        return design
    settled = {  # a controller may have left its copy to a neighbour
        f"workload:{workload.name}"
        for workload in design.workloads
        if workload.answers.get("product") == CONTROLLER
        and answers_with_proposals(design, "workload", workload).get(SURVIVE) == "yes"
    }
    copies = [
        proposal
        for proposal in propose_copies_for_site_loss(design).items()
        if proposal[0] not in settled
    ]
    return with_proposed_answers(
        design, {name: {**answers, **design.proposed.get(name, {})} for name, answers in copies}
    )


def _needs_database(answers: Mapping[str, Value]) -> bool:
    return product_support.needs_database(answers.get("product"), answers.get("deployment"))


def _copy_site_by_workload(
    design: Design, planner: _CopyPlanner, *, is_open: bool
) -> dict[str, str]:
    """Return the site of the copy, if any, for each workload that must survive its site."""
    targets: dict[str, str] = {}
    for workload in design.workloads:
        default = planner.default_copy_site(workload)
        if _must_survive_site_loss(workload) or (
            default and planner.is_copied_by_default(workload, default)
        ):
            targets[workload.name] = default or (
                planner.best_connected_copy_site(workload) if is_open else ""
            )
    pending = [
        name
        for name, target in targets.items()
        if is_open or planner.must_protect_providers_too(design.workload(name), target)
    ]
    # The last is taken first: a provider follows a stated site, then a proposed one, then a backup.
    pending.sort(key=lambda name: (TARGET in design.workload(name).answers, bool(targets[name])))
    movable = {name for name in pending if is_copy_site_open(design.workload(name))}
    while pending:
        dependant = design.workload(pending.pop())
        target = str(dependant.answers.get(TARGET, targets[dependant.name]))
        for provider in planner.providers_lost_with_site(dependant, target):
            if provider.name not in targets and SURVIVE not in provider.answers:
                targets[provider.name] = target if is_copy_site_open(provider) else ""
                pending.append(provider.name)
            elif provider.name in movable and planner.may_copy_provider_to_target(
                provider, dependant, target
            ):
                movable.remove(provider.name)
                targets[provider.name] = target
                pending.append(provider.name)
    return targets


def _must_survive_site_loss(workload: Entity) -> bool:
    limited = any(
        stated_number_or_none(workload.answers.get(limit, "")) is not None for limit in _LIMITS
    )
    limited |= any(
        departs("workload", workload.answers, key) and workload.answers[key] != UNKNOWN
        for key in _OF_THE_COPY
    )
    return workload.answers.get(SURVIVE, "yes" if limited else "no") == "yes"


def has_stated_copy_preferences(workload: Entity) -> bool:
    """Return whether an answer or override says how the workload's copy is to be kept."""
    stated = any(departs("workload", workload.answers, key) for key in (_WISH, *_OF_THE_COPY))
    return stated or any(override.decision == "second_copy" for override in workload.overrides)


def is_copy_site_open(workload: Entity) -> bool:
    """Return whether the site for a workload's copy is left to be proposed."""
    wanted = [
        workload.answers.get(_WISH),
        *(override.option for override in workload.overrides),
    ]
    return TARGET not in workload.answers and not any(option in OFFSITE for option in wanted)


def _workloads_signed_as_restored(design: Design) -> set[str]:
    """Return the workloads that were signed with only a requested backup for today's targets."""
    if (signed := binding_signed_design(design)) is None:
        return set()
    sites = signed_entities_by_present_name(signed.sites, design.sites)
    with_backup = {
        site.name
        for site in design.sites
        if site.name in sites
        if all(
            site_answers(compared).get("offsite.backup") == "yes"
            for compared in (site, sites[site.name])
        )
    }
    workloads = signed_entities_by_present_name(signed.workloads, design.workloads)
    return {
        now.name
        for now in design.workloads
        if _home_site_name(now) in with_backup and (was := workloads.get(now.name))
        if _must_survive_site_loss(was) and TARGET not in was.answers
        if all(was.answers.get(key) == now.answers.get(key) for key in (*_LIMITS, _WISH))
    }


class _CopyPlanner:
    """Chooses the site for each workload's copy, and finds the providers that must go with it."""

    def __init__(self, design: Design) -> None:
        self._design, self._is_open = design, leaves_architecture_open(design)
        self._listed, _ = resolve_dependencies(design.workloads)
        self._by_product: dict[tuple[str, str], list[Entity]] = {}
        for workload in design.workloads:
            key = (str(workload.answers.get("product")), _home_site_name(workload))
            self._by_product.setdefault(key, []).append(workload)
        self._with_own_controller = {
            site.name for site in design.sites if site.answers.get(LOCAL_CONTROLLER) == "outside"
        }
        self._linked_sites: dict[str, list[str]] = {}
        for link in design.links:
            if stated_number_or_none(link.answers.get("replica_mbps", "")):
                for site, other in permutations(link.between):
                    self._linked_sites.setdefault(site, []).append(other)
        self._machines: Counter[str] = Counter()
        for workload in design.workloads:
            count = (
                len(workload.machines)
                or stated_number_or_none(workload.answers.get("instances", ""))
                or 1
            )
            self._machines[_home_site_name(workload)] += count
        self._signed_as_restored = _workloads_signed_as_restored(design)
        # once somebody has said which workloads are to survive, the others are taken not to
        self._is_selective = any(map(_must_survive_site_loss, design.workloads))

    def must_protect_providers_too(self, workload: Entity, target: str) -> bool:
        """Return whether the providers of a workload are protected together with it.

        They are at a site whose hosts are still to be bought. A site in operation gets no further
        copies. There they are protected only if the workload is restored from the off-site backup,
        which holds every VM.
        """
        homes = [site for site in self._design.sites if site.name == _home_site_name(workload)]
        is_restored = not target and TARGET not in workload.answers
        has_backup = any(site_answers(site).get("offsite.backup") == "yes" for site in homes)
        return any(map(may_be_new_site, homes)) or (is_restored and has_backup)

    def default_copy_site(self, workload: Entity) -> str:
        """Return the site for a workload's copy if there is exactly one recovery site.

        That is the recovery site itself. In a new design, a branch that is linked only to the head
        office copies to the head office instead. The name is empty without such a recovery site, or
        if the place of the copy is already decided.
        """
        sites = [
            site
            for site in self._sites_other_than_home(workload)
            if site.answers.get("role") == "dr"
        ]
        if len(sites) != 1 or not is_copy_site_open(workload):
            return ""
        return (
            self._hub_toward_recovery_site(_home_site_name(workload), sites[0].name)
            or sites[0].name
        )

    def _hub_toward_recovery_site(self, site: str, recovery_site: str) -> str:
        """Return the hub through which a site reaches the recovery site, or an empty string.

        A hub is the site's only neighbour, and is itself linked to the recovery site. Only links
        with a stated bandwidth count. There is no hub unless the architecture is open.
        """
        hub, *others = self._linked_sites.get(site) or [""]
        is_hub = not others and recovery_site in self._linked_sites.get(hub, ())
        return hub if is_hub and self._is_open else ""

    def is_copied_by_default(self, workload: Entity, target: str) -> bool:
        """Return whether a workload gets a copy at the recovery site without asking for it."""
        if workload.answers.get(SURVIVE) == "no" or self._is_selective:
            return False
        return not self.has_peer_controller_at(workload, target)

    def may_copy_provider_to_target(self, provider: Entity, dependant: Entity, target: str) -> bool:
        """Return whether the copy of a provider belongs at the site where a dependant recovers."""
        if all(site.name != target for site in self._sites_other_than_home(provider)):
            return False
        return provider.answers.get("product") != CONTROLLER or (
            dependant.answers.get("product") != CONTROLLER
            and are_connected_in_same_domain(self._design, _home_site_name(provider), target)
        )

    def has_peer_controller_at(self, workload: Entity, target: str) -> bool:
        """Return whether a workload is a controller whose domain already has one at the target."""
        is_controller = workload.answers.get("product") == CONTROLLER
        return is_controller and self._has_controller_at(workload, target)

    def best_connected_copy_site(self, workload: Entity) -> str:
        """Return the best connected site for a workload's copy.

        A recovery site is preferred, then the fastest link, then the largest site. The name is
        empty if the place of the copy is decided, or if the home site has a second building or
        Azure. An off-site backup replaces no replica, unless the design was signed that way.
        """
        sites = {site.name: site for site in self._design.sites}
        home = sites.get(_home_site_name(workload))
        if home is None or not is_copy_site_open(workload):
            return ""
        if any(site_answers(home).get(question) == "yes" for question in _OWN_WAYS):
            return ""
        if workload.name in self._signed_as_restored:
            return ""
        ranked = [
            (
                site.answers.get("role") != "dr",
                -(stated_number_or_none(link.get("replica_mbps", "")) or 0),
                -self._machines[name],
                position,
                name,
            )
            for position, (name, site) in enumerate(sites.items())
            if name != home.name
            and (link := self._link_answers(home.name, name)).get("connected") != "no"
        ]
        return min(ranked)[-1] if ranked else ""

    def providers_lost_with_site(self, workload: Entity, target: str) -> Iterator[Entity]:
        """Yield the workloads that a workload needs and would lose together with its site."""
        home, answers = _home_site_name(workload), workload_answers(workload)
        listed = [self._design.workload(name) for name in self._listed.get(workload.name, ())]
        products = {provider.answers.get("product") for provider in listed}
        for provider in listed:
            if _home_site_name(provider) == home and provider.answers.get("product") != CONTROLLER:
                yield provider
        needs_database = _needs_database(answers_with_proposals(self._design, "workload", workload))
        for needed in assumed_database_and_broker_products(
            str(answers.get("product")), needs_database=needs_database
        ):
            if needed not in products:
                yield from self._by_product.get((needed, home), ())
        in_domain = answers.get("guest_system") not in NOT_WINDOWS_SERVER or CONTROLLER in products
        controllers = self._controllers_for(workload, home)
        surviving = [
            controller for controller in controllers if _must_survive_site_loss(controller)
        ]
        if in_domain and (surviving or not self._has_controller_at(workload, target)):
            yield from (surviving or controllers)[:1]

    def _sites_other_than_home(self, workload: Entity) -> list[Entity]:
        return [site for site in self._design.sites if site.name != _home_site_name(workload)]

    def _link_answers(self, site: str, other: str) -> Mapping[str, Value]:
        return self._design.link(site, other).answers

    def _controllers_for(self, workload: Entity, site: str) -> list[Entity]:
        listed = self._by_product.get((CONTROLLER, site), ())
        return [other for other in listed if is_controller_for(self._design, other, user=workload)]

    def _has_controller_at(self, workload: Entity, site: str) -> bool:
        """Return whether a controller that can serve a workload already runs at a site."""
        runs_there = site in self._with_own_controller or self._controllers_for(workload, site)
        trust = self._link_answers(_home_site_name(workload), site).get("trust", "same-domain")
        return bool(runs_there) and trust == "same-domain"


def _home_site_name(workload: Entity) -> str:
    return str(workload.answers.get("site", ""))
