"""What a run of the script shows goes to the browser in a few lots, not element by element.

Streamlit sends what it has every 5 ms, and the browser goes through the whole page for each lot,
which takes more time than the advice. Nothing is dropped here, and elements keep their order.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Sequence
from functools import partial, wraps
from typing import Any

_LONGEST_S = 0.4
"""Nothing is held back for longer: what is there is shown, and a search tells its progress."""
_SENDING_S = 0.00003
"""What the server takes for one message, of which most need not be sent (``page_diff``)."""
_run = threading.local()

Event = Callable[[], None]


class Batch:
    """Events that are held back until ``flush``, or until the oldest has waited long enough."""

    def __init__(self, send: Callable[[Sequence[Event]], None], seconds: float) -> None:
        self._send, self._seconds = send, seconds
        self._held: list[Event] = []
        self._lock = threading.Lock()
        self._timer: threading.Timer | None = None

    def add(self, event: Event) -> None:
        """Hold one more."""
        with self._lock:
            self._held.append(event)
            if self._timer is None:
                self._timer = threading.Timer(self._seconds, self.flush)
                self._timer.start()

    def flush(self) -> int:
        """Send what is held; returns how many events that were."""
        with self._lock:
            held, self._held = self._held, []
            if self._timer is not None:
                self._timer.cancel()
                self._timer = None
                self._send(held)
            return len(held)


def install() -> None:
    """Have each run of this process hold its messages back until it ends, however it does.

    Raises ImportError or AttributeError where Streamlit has other names for what this needs.
    """
    from streamlit.runtime.app_session import AppSession
    from streamlit.runtime.scriptrunner import ScriptRunnerEvent

    sessions: Any = AppSession
    soon = sessions._call_soon_on_event_loop
    handle = sessions._handle_scriptrunner_event_on_event_loop

    def hold(session: AppSession, sender: object, event: object, **details: object) -> None:
        batch: Batch | None = getattr(_run, "batch", None)
        happen = partial(handle, session, sender, event, **details)
        if batch is None:
            soon(session, happen)
        else:
            batch.add(happen)
            if event is not ScriptRunnerEvent.ENQUEUE_FORWARD_MSG:
                batch.flush()
                _run.batch = None
        if event is ScriptRunnerEvent.SCRIPT_STARTED:
            _run.batch = Batch(lambda held: soon(session, partial(_call_each, held)), _LONGEST_S)

    sessions._on_scriptrunner_event = wraps(sessions._on_scriptrunner_event)(hold)


def _call_each(events: Sequence[Event]) -> None:
    for event in events:
        event()


def flush() -> None:
    """Send what this run has shown so far, for the browser to work on while the rest is made."""
    batch: Batch | None = getattr(_run, "batch", None)
    if batch is not None:
        # beside a busy thread the server would wait for the interpreter after every message
        time.sleep(batch.flush() * _SENDING_S)
