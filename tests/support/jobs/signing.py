"""Signs a design and opens the saved file; the places that tests then edit."""

from facts.design_file import parse, write
from knowledge.search.comparison.signing import signed
from screens.session.design_edits import Place


def signed_and_reopened(advice, name="1.0"):
    return parse(write(signed(advice, name, advice.as_of))).design


MAIN, APPS = Place("site", ("Main",)), Place("workload", ("Apps",))
