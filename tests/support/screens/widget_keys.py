"""How a test finds the widgets of a site, workload or link."""

from __future__ import annotations

from screens.session.design_edits import Place


def key_of_place(first_named: Place) -> str:
    """Return how the keys of a place's widgets begin, given the names that it had at first.

    A renaming leaves the keys as they are. A later bearer of a name, in this design or another, is
    known as "Name #2".
    """
    return "\n".join((first_named.entity, *first_named.names))
