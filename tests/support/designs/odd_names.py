"""Names that a document has to show as text, and a design made of any names."""

from facts.design import Design, Entity
from facts.sections.machines import Machine

HOSTILE = [
    "<script>alert(1)</script>",
    "a|b",
    "![x](http://example.com/x)",
    "`code`",
    "\\N",
    "{0} {name}",
    "\"quoted\" 'too'",
    "\u202eflipped\u200f",
]


def with_names(names: tuple[str, ...]) -> Design:
    """Sites, workloads and machines of these names."""
    machine = Machine(names[0], 4, 16.5, None)
    sites = tuple(Entity(one, {"host_release": "2022"}) for one in names)
    answers = {"site": names[0], "product": "other", "second_copy.site": names[1]}
    workloads = tuple(Entity(one, answers, (machine, Machine(one))) for one in names)
    return Design({"project": names[0]}, sites, (), workloads)
