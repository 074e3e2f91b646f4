"""Opens the Why tab and the rows of its table of methods."""

from tests.support.browser.driver import widget


def row(user, name, event, method):
    opener = widget(user.page, f"method-open\n{name}\n{event}\n{method}")
    return user.page.locator('[class*="st-key-method-row-"]').filter(has=opener)


def open_why(user):
    user.click(user.page.get_by_role("tab", name=user.text("tabs.why"), exact=True))


def opened_row(user, name, event, method):
    user.press(f"method-open\n{name}\n{event}\n{method}")
    return row(user, name, event, method)
