"""Servers to measure: the advisor's own and the bare one, each a process of its own."""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import IO
from urllib.parse import urlsplit

from start import child_environment

ROOT = Path(__file__).resolve().parents[2]
ADVISOR, BARE = "app.py", "benchmarks/harness/bare_app.py"
_PATIENCE_S = 180


@dataclass(frozen=True)
class Server:
    """A server that answers, its process, and when that was started (seconds since 1970)."""

    address: str
    process: subprocess.Popen[bytes]
    started: float

    def megabytes(self) -> float | None:
        """Memory that the process holds at present; None where the system does not say."""
        status = Path(f"/proc/{self.process.pid}/status")
        if not status.is_file():
            return None
        for line in status.read_text(encoding="utf-8").splitlines():
            if line.startswith("VmRSS:"):
                return int(line.split()[1]) / 1024
        return None

    def processor_seconds(self) -> float:
        """Processor time of the process so far; 0 where the system does not say."""
        stat = Path(f"/proc/{self.process.pid}/stat")
        if sys.platform == "win32" or not stat.is_file():
            return 0
        fields = stat.read_text(encoding="utf-8").rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


@contextmanager
def running(script: str, *arguments: str, log: IO[bytes] | None = None) -> Iterator[Server]:
    """Start a server and wait until it answers; it ends with the block.

    ``arguments`` go to Streamlit, those after ``--`` to the script; ``log`` takes what it prints.
    """
    port = free_port()
    command = [sys.executable, "-m", "streamlit", "run", script, "--server.headless", "true"]
    command += ["--server.port", str(port), "--logger.hideWelcomeMessage", "true", *arguments]
    started = time.time()
    output = log or subprocess.DEVNULL
    environ = child_environment(dict(os.environ))
    with subprocess.Popen(command, cwd=ROOT, env=environ, stdout=output, stderr=output) as process:
        try:
            wait_for(f"http://127.0.0.1:{port}/_stcore/health")
            yield Server(f"http://127.0.0.1:{port}/", process, started)
        finally:
            process.terminate()


@contextmanager
def behind_caddy(processes: Sequence[Server]) -> Iterator[str]:
    """Run Caddy on loopback with the project's file, in front of servers; yield its address."""
    port = free_port()
    with tempfile.TemporaryDirectory() as folder:
        environ = os.environ | {
            "ADVISOR_ADDRESS": "127.0.0.1",
            "ADVISOR_PORT": str(port),
            "ADVISOR_PROCESSES": " ".join(urlsplit(server.address).netloc for server in processes),
            "XDG_DATA_HOME": folder,
        }
        with subprocess.Popen(["caddy", "run"], cwd=ROOT, env=environ) as caddy:
            try:
                wait_for(f"http://127.0.0.1:{port}/_stcore/health")
                yield f"http://127.0.0.1:{port}/"
            finally:
                caddy.kill()


def free_port() -> int:
    """A port of the loopback address that nothing listens on."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return int(probe.getsockname()[1])


def wait_for(health: str, every_s: float = 0.005) -> None:
    """Wait until a server answers at this address."""
    end = time.monotonic() + _PATIENCE_S
    while True:
        try:
            with urllib.request.urlopen(health):
                return
        except OSError:
            if time.monotonic() > end:
                raise
            time.sleep(every_s)


@contextmanager
def bare(
    folder: Path, widgets: Mapping[str, int], picture: str, *, picture_follows: bool
) -> Iterator[Server]:
    """A bare app with so many widgets and that picture."""
    told = folder / "bare.json"
    what = {"widgets": widgets, "picture": picture, "picture_follows": picture_follows}
    told.write_text(json.dumps(what), encoding="utf-8", newline="\n")
    with running(BARE, "--", str(told)) as server:
        yield server
