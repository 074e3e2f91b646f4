"""Recognises the unanswered questions that the rest of a design already answers.

A question belongs here only if the advisor's result agrees with that answer. Otherwise leaving it
out would hide a wrong assumption.
"""

from __future__ import annotations

from facts.answers import GIVEN
from facts.design import Design, Entity
from facts.products import CONTROLLER
from facts.question_bank import stated_figure_or_none
from knowledge.advice import Advice
from knowledge.estate.planning.build import blueprint_of
from knowledge.search.changes import Point, resolved_answers_of_owner

_OF_SEVERAL_HOSTS = (
    *("host_trust", "host_processors", "host_partners", "resiliency_period"),
    *("live_migration.", "witness."),
)
_OF_SEVERAL_VMS = ("deployment", "farm.", "nodes_on_one_host", "shared_data_backup", "shares_load")
_WITNESSES_THAT_NEED = {"witness.azure": ("cloud",), "witness.share": ("file-share", "usb-share")}


def is_answered_by_design(advice: Advice, point: Point) -> bool:
    """Return whether other answers imply the answer to a question, or leave it no subject."""
    answer = resolved_answers_of_owner(advice, point.entity, point.names)[point.question]
    if answer.status == GIVEN or answer.follows_from:
        return True
    design = advice.design
    match point.entity:
        case "site":
            return _is_answered_for_site(advice, design.site(*point.names), point.question)
        case "workload":
            return _is_answered_for_workload(design, design.workload(*point.names), point.question)
        case "link":
            has_bandwidth = _states_figure(design.link(*point.names).answers.get("replica_mbps"))
            return point.question == "connected" and has_bandwidth
    return False


def _is_answered_for_site(advice: Advice, site: Entity, question: str) -> bool:
    if site.answers.get("host_count") == 1 and question.startswith(_OF_SEVERAL_HOSTS):
        return True
    if question in _WITNESSES_THAT_NEED:
        wish = site.answers.get("wishes.witness")
        clusters = blueprint_of(advice).clusters_at(site.name)
        built = {cluster.witness.kind for cluster in clusters if cluster.witness}
        return built == {wish} and wish not in _WITNESSES_THAT_NEED[question]
    return question == "guests_use_iscsi" and any(
        workload.answers.get("second_copy.data") == "iscsi"
        or blueprint_of(advice).choice("guest_storage", workload.name).option == "iscsi"
        for workload in advice.design.workloads_at(site.name)
    )


def _is_answered_for_workload(design: Design, workload: Entity, question: str) -> bool:
    answers = workload.answers
    home = design.site(str(answers["site"]))
    others = [site for site in design.sites if site is not home]
    survives_site = answers.get("survive.site") == "yes"
    match question:
        case "survive.host":
            targets = map(answers.get, ("tolerated.outage", "tolerated.loss"))
            return survives_site or any(map(_states_figure, targets))
        case "second_copy.site":
            recovery_sites = [site for site in others if site.answers.get("role") == "dr"]
            return answers.get("survive.site") == "no" or len(recovery_sites or others) <= 1
        case "second_copy.third_place":
            return len(others) <= 1
        case "second_copy.other_host":
            return _states_figure(home.answers.get("host_count"))
        case "directory.change_notification":
            return not others
        case "directory.outside":
            return any(
                other.answers.get("product") == CONTROLLER
                for site in others
                for other in design.workloads_at(site.name)
            )
        case "deployment" if answers.get("wishes.guest_layer", "none") != "none":
            return True
    return answers.get("instances") == 1 and question.startswith(_OF_SEVERAL_VMS)


def _states_figure(value: str | float | None) -> bool:
    return stated_figure_or_none(value) is not None
