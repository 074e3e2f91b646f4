"""The warm-up makes ready what the first page needs, and then the rest."""

import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


# in a process of its own: it must not have been made ready by other tests
_MADE_READY = """
import asyncio, gc, sys, threading
usual = sys.getswitchinterval()
from screens import warm_up
assert "knowledge.reasoning.advisor" not in sys.modules  # the server comes up first
assert "screens.session.state" not in sys.modules
import screens.page
assert not {"documents.report", "diagrams.views", "xlsxwriter"} & sys.modules.keys()

async def serve():
    async with warm_up.warm_up_on_server_start(None):
        (thread,) = [one for one in threading.enumerate() if one.name == "warm-up"]
        assert thread.daemon  # Ctrl+C does not wait for it
        warm_up.first_page_shown.set()
        thread.join()
asyncio.run(serve())

assert sys.getswitchinterval() < usual
assert gc.get_freeze_count() > 10 * len(gc.get_objects())
assert {"screens.page", "screens.results.drawings", "documents.report"} <= sys.modules.keys()

from facts.design_file import load
from knowledge.reasoning.advisor import advise, runners
from pathlib import Path
engines = {stage: runner.reasoner._idle[:] for stage, runner in runners().items()}
assert all(len(idle) == 1 for idle in engines.values())
advise(load(Path("examples/reference-design-2022.yaml")).design, "2026-11-22")
assert {stage: runner.reasoner._idle[:] for stage, runner in runners().items()} == engines
warm_up.preload_screens_and_rules()
assert {stage: runner.reasoner._idle[:] for stage, runner in runners().items()} == engines
print("ready")
"""


@pytest.mark.release
def test_all_is_made_ready_beside_the_server_and_once() -> None:
    done = subprocess.run(
        [sys.executable, "-c", _MADE_READY],
        cwd=ROOT,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    assert done.stdout.endswith("ready\n"), done.stderr
