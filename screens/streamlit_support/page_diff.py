"""After a click the browser is sent what differs from the page that it shows.

Streamlit sends every element with every run, and the browser drops what bears the id of an earlier
run. Here a short run goes by the id of the one before, so that equal elements can stay unsent; what
is gone is replaced by an empty element. In any doubt the run is sent whole, under its own id.
Streamlit documents none of this: ``tests/browser/test_page_diff.py`` compares both ways.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any
from weakref import WeakKeyDictionary

from streamlit.proto.ForwardMsg_pb2 import ForwardMsg

PATIENCE_S = 0.6
"""A run that takes longer is sent whole: only then does the browser grey out what is outdated."""
_TESTED_WITH = "1.67."
_STATELESS = ("button", "download_button")

DeltaPath = tuple[int, ...]


@dataclass
class _Page:
    """What a browser shows: the hash of each element and block (empty if unknown), and widgets."""

    run_id: str
    hashes: dict[DeltaPath, str]
    widgets: dict[str, DeltaPath]


@dataclass
class _Run:
    """A run of the whole script, and what it has shown so far."""

    opening: list[ForwardMsg]
    """What it has said besides elements, its beginning first."""
    begun: float
    nodes: dict[DeltaPath, ForwardMsg] = field(default_factory=dict)


class PageDiff:
    """Filters the messages of one connection."""

    def __init__(self) -> None:
        self._page: _Page | None = None
        self._run: _Run | None = None

    def to_send(self, lot: Sequence[ForwardMsg], now: float) -> list[ForwardMsg]:
        """What to send in place of some messages; ``now`` is in seconds."""
        late = self._run is not None and now - self._run.begun > PATIENCE_S
        sent = self._whole() if late or any(map(self._moves_widget, lot)) else []
        for message in lot:
            sent += self._in_place_of(message, now)
        return sent

    def _moves_widget(self, message: ForwardMsg) -> bool:
        """Such a widget keeps what is half typed into it only in a run with a new id."""
        places, path = self._page.widgets if self._page else {}, _path(message)
        return any(places.get(name, path) != path for name in _names(message))

    def _whole(self) -> list[ForwardMsg]:
        """Give up comparing; returns what the run has to say again under its own id."""
        page, self._page = self._page, None
        if page is None or self._run is None:
            return []
        nodes = self._run.nodes
        return [*self._run.opening, *(_repeated(nodes[path]) for path in sorted(nodes))]

    def _in_place_of(self, message: ForwardMsg, now: float) -> list[ForwardMsg]:
        match message.WhichOneof("type"), self._run:
            case "new_session", _:
                return [self._begin(message, now)]
            case "page_config_changed", _Run() as run:
                run.opening.append(message)
            case "session_status_changed", _Run() as run if self._page is not None:
                # "running" has every element rendered again, and shows nothing so soon
                run.opening.append(message)
                return []
            case "delta", _Run() as run if _is_untraceable(run, message):
                again, self._run = self._whole(), None
                return [*again, message]
            case "delta" | "ref_hash", _Run() as run:
                return [message] if self._is_news(run, message) else []
            case "script_finished", _Run() as run:
                return [*self._end(run, message), message]
        return [message]

    def _begin(self, message: ForwardMsg, now: float) -> ForwardMsg:
        of_fragment = bool(message.metadata.run.fragment_ids)
        if of_fragment or self._run is not None:
            self._page = None
        self._run = None if of_fragment else _Run([message], now)
        if self._page is None:
            return message
        renamed = deepcopy(message)
        renamed.metadata.run.script_run_id = self._page.run_id
        return renamed

    def _is_news(self, run: _Run, message: ForwardMsg) -> bool:
        path = _path(message)
        if path in run.nodes:
            for one in _below(path, [*run.nodes]):
                del run.nodes[one]
        run.nodes[path] = message
        if self._page is None:
            return True
        hashes = self._page.hashes
        if message.hash and hashes.get(path) == message.hash:
            # a large element stays in the browser's cache only while it is sent
            return message.metadata.cacheable or message.delta.new_element.has_one_shot_effect
        hashes |= dict.fromkeys(_below(path, [*hashes]), "") | {path: message.hash}
        return True

    def _end(self, run: _Run, message: ForwardMsg) -> list[ForwardMsg]:
        before, self._page, self._run = self._page, None, None
        if message.script_finished != ForwardMsg.FINISHED_SUCCESSFULLY:
            return []
        self._page = _Page(
            before.run_id if before else run.opening[0].metadata.run.script_run_id,
            {path: one.hash for path, one in run.nodes.items()},
            {name: path for path, one in run.nodes.items() for name in _names(one)},
        )
        return [*_removals(before, run)] if before else []


def _is_untraceable(run: _Run, message: ForwardMsg) -> bool:
    """Whether it is a spinner, a dialog, or a block that inherits from another of the same run."""
    delta, earlier = message.delta, run.nodes.get(_path(message))
    inherits = earlier is not None and all(
        one.HasField("add_block") for one in (delta, earlier.delta)
    )
    return inherits or delta.HasField("new_transient") or delta.add_block.HasField("dialog")


def _removals(before: _Page, run: _Run) -> Iterator[ForwardMsg]:
    """Messages that take away what the run has not shown again."""
    blocks = {path: one for path, one in run.nodes.items() if one.delta.HasField("add_block")}
    for path in sorted(before.hashes.keys() - run.nodes.keys()):
        above = path[:-1]
        if above in blocks and path[-1] == 0 and not blocks[above].delta.add_block.allow_empty:
            # made anew: a block of empty elements would leave a gap, one without any does not
            yield from (_empty(above), blocks.pop(above))
        elif above in blocks or len(above) == 1:
            yield _empty(path)


def _path(message: ForwardMsg) -> DeltaPath:
    return tuple(message.metadata.delta_path)


def _below(path: DeltaPath, among: Sequence[DeltaPath]) -> Iterator[DeltaPath]:
    return (one for one in among if one[: len(path)] == path)


def _names(message: ForwardMsg) -> set[str]:
    """What a widget is known by: its id and, as a large one may come without that, its hash."""
    element = message.delta.new_element
    kind = element.WhichOneof("type")
    widget = "" if kind is None or kind in _STATELESS else getattr(getattr(element, kind), "id", "")
    return {widget, message.ref_hash, message.hash if message.metadata.cacheable else ""} - {""}


def _empty(path: DeltaPath) -> ForwardMsg:
    message = ForwardMsg()
    message.delta.new_element.empty.SetInParent()
    message.metadata.delta_path[:] = path
    return message


def _repeated(message: ForwardMsg) -> ForwardMsg:
    """The same without setting its field once more, in which somebody may be typing by now."""
    if message.delta.new_element.has_one_shot_effect:
        message = deepcopy(message)
        message.delta.new_element.has_one_shot_effect = False
    return message


def install() -> None:
    """Filter what each connection of this process is sent.

    Raises ImportError or AttributeError where Streamlit is not the one that this was tested with.
    """
    import streamlit
    from streamlit.runtime import Runtime
    from streamlit.runtime.app_session import AppSession

    if not streamlit.__version__.startswith(_TESTED_WITH):
        raise ImportError("no name tells how the browser's part of another release behaves")
    sessions: Any = AppSession
    queued, client_of = sessions.flush_browser_queue, Runtime.get_client
    diffs: WeakKeyDictionary[object, PageDiff] = WeakKeyDictionary()

    def flush(session: Any) -> list[ForwardMsg]:
        lot: list[ForwardMsg] = queued(session)
        client = client_of(Runtime.instance(), session.id)
        if client is None:
            return lot
        if any(one.HasField("new_session") for one in lot):
            # the server looks here again then, even if the run has nothing to say
            session._event_loop.call_later(PATIENCE_S * 1.1, session._message_enqueued_callback)
        return diffs.setdefault(client, PageDiff()).to_send(lot, time.monotonic())

    sessions.flush_browser_queue = flush
