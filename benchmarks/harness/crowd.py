"""Many users at once: how long they wait, and what each of them costs the server in memory."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass

from benchmarks.harness import clicked_designs, servers
from benchmarks.harness.remote_user import RemoteUser
from screens.session.design_edits import places_of_kind
from tests.support.screens.widget_keys import key_of_place

EVERY_S = 5
_EXAMPLE = "reference-design-2022"
_QUESTIONS = tuple(
    f"survive.{failure}"
    for failure in ("guest-system", "service", "host", "site", "isolation", "maintenance")
)


@dataclass(frozen=True)
class Crowd:
    """What many users have met with; times in milliseconds."""

    times: Sequence[float]
    problems: Sequence[str]
    for_each: float
    """Megabytes that one more user takes; 0 where the system does not say."""


def at_once(users: int, seconds: int, *, processes: int = 1) -> Crowd:
    """Let so many users click every five seconds, each on a reference design of his own.

    They speak to the server as a page does, and paint nothing: users bring their own laptops, and
    twenty pages would take the cores from the server. Each changes at random which failures the
    first workload has to survive. Several processes stand behind Caddy.
    """
    place = places_of_kind(clicked_designs.reference(), "workload")[0]
    expander = clicked_designs.expander_key(place, _QUESTIONS[0])
    keys = [f"{key_of_place(place)}\n{question}\nen" for question in _QUESTIONS]
    with tempfile.TemporaryFile() as log, ExitStack() as stack:
        started = [
            stack.enter_context(servers.running(servers.ADVISOR, log=log)) for _ in range(processes)
        ]
        for server in started:  # the first click of a process reads what is imported late
            with _users(server.address, 1, expander) as alone:
                alone[0].keep_answering(keys, every_s=1, seconds=2)
        address = started[0].address
        if processes > 1:
            address = stack.enter_context(servers.behind_caddy(started))
        before = sum(server.megabytes() or 0 for server in started)
        with _users(address, users, expander) as everybody:
            waits = _use(everybody, keys, seconds)
            during = sum(server.megabytes() or 0 for server in started)
        log.seek(0)
        lines = log.read().decode("utf-8", "replace").splitlines()
    return Crowd(
        times=waits,
        problems=[line for line in lines if "Traceback" in line or "Error" in line],
        for_each=(during - before) / users,
    )


@contextmanager
def _users(address: str, count: int, expander: str) -> Iterator[list[RemoteUser]]:
    """Users with the reference design and an open expander; they leave at the end."""
    with ExitStack() as stack:
        users = [stack.enter_context(closing(RemoteUser(address, seed))) for seed in range(count)]
        for user in users:
            user.press(f"example-{_EXAMPLE}-welcome")
            user.press("all-answers")
            user.unfold(expander)
        yield users


def _use(users: Sequence[RemoteUser], keys: Sequence[str], seconds: int) -> list[float]:
    with ThreadPoolExecutor(len(users)) as threads:
        waits = threads.map(lambda user: user.keep_answering(keys, EVERY_S, seconds), users)
        return [one for of_user in waits for one in of_user]
