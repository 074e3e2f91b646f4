"""Renames a site or workload on the real page."""

from dataclasses import replace

from facts.sections.own_words import CustomerInput, Reply
from knowledge.customer_decisions.log.replies import numbered_decisions
from tests.support.jobs.step_checks import fresh_advice, names_of
from tests.support.screens.shown_page import shown_page


def renamed_on_page(design, screen, old, new):
    with shown_page("en", design, screen) as page:
        page.send(next(one for one in page.at.text_input if one.value == old), string_value=new)
        page.assert_no_internal_error()
        assert new in names_of(page.design)
        return page.design


def with_all_decisions_answered(design, advice=None):
    decisions = numbered_decisions(advice or fresh_advice(design))
    replies = {one.id: Reply("accepted", f"remark {one.number}") for one in decisions}
    return replace(design, own_words=CustomerInput(replies=replies))
