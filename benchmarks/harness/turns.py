"""Runs programs in turns on one processor, and takes the processor time of each. Needs Linux."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from start import child_environment


@dataclass(frozen=True)
class Run:
    """The processor time of a program, and what it printed."""

    seconds: float
    output: bytes


def in_turns(*programs: tuple[Sequence[str], Path]) -> list[Run]:
    """Start commands together, each in its folder. Raises RuntimeError if one of them fails."""
    if sys.platform != "linux":
        raise RuntimeError("only Linux can hold programs on one processor")
    allowed, environment = os.sched_getaffinity(0), child_environment(dict(os.environ))
    with ExitStack() as stack:
        stack.callback(os.sched_setaffinity, 0, allowed)
        os.sched_setaffinity(0, {min(allowed)})  # the programs inherit it
        started = []
        for command, folder in programs:
            output, errors = (stack.enter_context(tempfile.TemporaryFile()) for _ in range(2))
            process = subprocess.Popen(
                command, cwd=folder, env=environment, stdout=output, stderr=errors
            )
            started.append((stack.enter_context(process), output, errors))
        runs = []
        for process, output, errors in started:
            _, status, usage = os.wait4(process.pid, 0)
            output.seek(0)
            errors.seek(0)
            messages = errors.read().decode("utf-8", "replace")
            # 1 says that something of the design does not hold, or that Python has crashed
            if os.waitstatus_to_exitcode(status) not in (0, 1) or "Traceback" in messages:
                raise RuntimeError(messages)
            runs.append(Run(usage.ru_utime + usage.ru_stime, output.read()))
        return runs
