"""Proposes change notification for new site links of Active Directory."""

from __future__ import annotations

from facts.design import Design
from knowledge.estate.blueprint.model import Blueprint, Origin
from knowledge.estate.blueprint.workload import NOTIFIED
from knowledge.estate.planning.stated.schedules import rpos_served_by_site_link
from knowledge.estate.planning.workloads import CHANGE_NOTIFICATION
from knowledge.guidance import figure
from knowledge.search.proposals.open_points import Proposed, is_unanswered


def propose_change_notification(design: Design, blueprint: Blueprint) -> Proposed:
    """Propose change notification where it meets an RPO below the shortest interval."""
    proposed: Proposed = {}
    for name, workload in blueprint.workloads.items():
        link = workload.site_link
        if link is None or link.origin is not Origin.PROPOSED:
            continue
        rpos = rpos_served_by_site_link(blueprint, workload).values()
        is_needed = any(figure(NOTIFIED, "longest_s") <= rpo < link.interval_s for rpo in rpos)
        if is_needed and is_unanswered(design.workload(name).answers, CHANGE_NOTIFICATION):
            proposed[f"workload:{name}"] = {CHANGE_NOTIFICATION: "yes"}
    return proposed
