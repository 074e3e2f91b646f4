"""The ways of matching rules that a user can choose; importing this loads no rule."""

import os

MASKS, RETE = "masks", "rete"
MATCHERS = (MASKS, RETE)
SETTING = "ADVISOR_MATCHER"


def default_matcher() -> str:
    """Return the matcher that the environment names, else the fast one.

    Raises ValueError for an unknown name.
    """
    name = os.environ.get(SETTING, "").strip() or MASKS
    if name not in MATCHERS:
        raise ValueError(f"{SETTING}: expected {' or '.join(MATCHERS)}, found {name!r}")
    return name
