"""The environment is asked where the Developer edition makes it matter."""

from facts.design_file import parse
from tests.support.screens.screen_driver import design_of, opened

DESIGN = """\
schema: 1
sites: [{name: A, host_release: 2025}]
workloads:
- {name: Live, site: A, product: sql-server, sql_edition: standard, memory: 8, processors: 4}
- {name: Lab, site: A, product: sql-server, sql_edition: developer, memory: 8, processors: 4}
"""


def test_a_developer_edition_is_marked_as_a_test_system_in_the_first_step():
    at = opened("en", parse(DESIGN).design, "machines", answers=False)
    (field,) = (widget for widget in (*at.radio, *at.selectbox) if "Environment" in widget.label)
    field.set_value("test").run()
    assert not at.exception
    assert design_of(at).workload("Lab").answers["environment"] == "test"
    assert "environment" not in design_of(at).workload("Live").answers
