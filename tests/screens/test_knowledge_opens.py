"""The Knowledge view without a browser; `tests/browser/test_knowledge_view.py` has the rest."""

from screens.session.open_tab import RECORDS, knowledge_address
from tests.support.screens.screen_driver import markdown, opened, plain


def test_an_address_opens_its_record():
    at = opened("en", tab=knowledge_address(RECORDS, "replica-broker-per-clustered-site"))
    text = plain(markdown(at)) + "".join(html.proto.body for html in at.get("html"))
    assert "A cluster needs a Hyper-V Replica Broker" in text
