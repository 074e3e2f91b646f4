"""Renames a site or workload on the real page."""

from tests.support.jobs.step_checks import names_of
from tests.support.screens.shown_page import shown_page


def renamed_on_page(design, screen, old, new):
    with shown_page("en", design, screen) as page:
        page.send(next(one for one in page.at.text_input if one.value == old), string_value=new)
        page.assert_no_internal_error()
        assert new in names_of(page.design)
        return page.design
