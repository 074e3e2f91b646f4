"""Property 9: a remark changes neither the status nor the order list."""

from dataclasses import replace

from facts.design_file import parse, write
from facts.sections.own_words import Reply
from hyperv_ha_advisor import assess
from knowledge.customer_decisions.asking.decisions import decisions_besides_misses
from knowledge.tables.choices import trades_by_topic


def with_replies(design, replies):
    return replace(design, own_words=replace(design.own_words, replies=replies))


def outcome(design):
    result = assess(parse(write(design)).design).assessment
    return (
        result.status,
        result.rows,
        result.confirmed_conditions,
        result.denied_conditions,
        result.order_items,
    )


def check_remarks_change_nothing(design, more_ids=()):
    ids = [decision.id for decision in decisions_besides_misses(assess(design).advice)]
    # A remark outlives its decision, so a file may have one on any topic.
    lapsed = (f"{topic}-00000000" for topic in ("missed", "refused", *trades_by_topic()))
    stored = design.own_words.replies
    remarks = {
        key: replace(stored.get(key, Reply(subject="A decision")), remark="Ask finance")
        for key in (*ids, *lapsed, *stored, *more_ids)
    }
    assert outcome(with_replies(design, remarks)) == outcome(design)
