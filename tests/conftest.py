"""What all tests share: their options, and what they must not leave to each other."""

import gc
import sys
from collections.abc import Generator, Iterator
from types import ModuleType

import pytest
from hypothesis import settings

from knowledge.reasoning.advisor import forget
from tests.support import each, finished_designs
from tests.support.long_proofs import FULL

# a failed `assert` of a shared check shows its values, as in a test
for package in ("browser", "designs", "inputs", "jobs", "knowledge", "outputs", "screens", "walk"):
    pytest.register_assert_rewrite(f"tests.support.{package}")
pytest.register_assert_rewrite("tests.support.released_files")

# one commit is judged alike each time; the long form goes looking for new examples
settings.register_profile("same-every-time", derandomize=True, deadline=None)
settings.register_profile("looking", deadline=None)
settings.load_profile("looking" if FULL else "same-every-time")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--only", default="", help="check only subjects with this in their name")
    parser.addoption("--no-skips", action="store_true", help="let a test fail if it is skipped")


def pytest_configure(config: pytest.Config) -> None:
    gc.set_threshold(50_000, 10, 10)  # with the freezing below, this saves a sixth of the time
    each.only = config.getoption("--only")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """With ``--only``, keep the tests that check many subjects."""
    if each.only:
        items[:] = [item for item in items if hasattr(getattr(item, "function", None), "about")]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(
    item: pytest.Item,
) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """A test that CI skips is run by nothing, so there a skip is a failure."""
    report = yield
    if report.skipped and item.config.getoption("--no-skips") and not hasattr(report, "wasxfail"):
        report.outcome = "failed"
        report.longrepr = f"skipped, but CI has to run it: {report.longrepr}"
    return report


def pytest_collection_finish() -> None:
    """Do not look for garbage in what was imported."""
    gc.collect()
    gc.freeze()


def pytest_sessionfinish() -> None:
    """Spare pytest and Python their last searches for garbage in all that tests have shared."""
    gc.freeze()


@pytest.fixture(autouse=True, scope="module")
def survivors_frozen() -> Iterator[None]:
    """What a module's tests leave in caches stays to the end, so it is not searched again."""
    yield
    gc.collect()
    gc.freeze()


@pytest.fixture(scope="session")
def full() -> bool:
    """Whether the long properties are wanted."""
    return FULL


@pytest.fixture
def nothing_weighed() -> Iterator[None]:
    """On the page, open questions sorted by the decisions on them, as beyond its budget.

    What each answer would settle takes dozens of results, which is most of the time of a page.
    """
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("screens.questionnaire.progress._BUDGET", 0)
        yield


@pytest.fixture
def no_page_as_main(monkeypatch: pytest.MonkeyPatch) -> None:
    """AppTest leaves the page as the main module; a process begun now would run it, and fail."""
    monkeypatch.setitem(sys.modules, "__main__", ModuleType("__main__"))


@pytest.fixture(autouse=True)
def nothing_remembered_of_patches(request: pytest.FixtureRequest) -> Iterator[None]:
    """Forget runs of the rules around a test that may replace what they follow from.

    Tests of other rooms replace only what lies above the rules.
    """
    near = request.node.nodeid.startswith(("tests/knowledge/", "tests/tools/"))
    patched = near and "monkeypatch" in request.fixturenames
    finished_designs.shared = "monkeypatch" not in request.fixturenames
    if patched:
        forget()
    yield
    finished_designs.shared = True
    if patched:
        forget()
