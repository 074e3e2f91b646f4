"""Azure Local is refused with what comes nearest to it."""

import pytest

from facts.design_file import parse
from knowledge.text.explanation import problem_text


def message(release, language):
    loaded = parse(f"schema: 1\nsites: [{{name: A, host_release: {release}}}]\n")
    assert loaded.design is None
    return problem_text(loaded.problems[0], language)


@pytest.mark.parametrize("release", ["azure-local", "Azure Local 2510", "Azure Stack HCI", "23H2"])
@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_nearest_design_is_named(release, language):
    assert "host_release: 2025" in message(release, language)


def test_another_unknown_release_gets_the_list():
    assert "Azure Local" not in message("2030", "en")
