"""Messages are held back, and none is lost or overtaken."""

import queue

import pytest
from streamlit.proto.ForwardMsg_pb2 import ForwardMsg
from streamlit.runtime.app_session import AppSession
from streamlit.runtime.scriptrunner import ScriptRunnerEvent as Event

from screens.streamlit_support import batch_messages


def test_what_has_waited_long_enough_is_sent_without_being_asked():
    sent = queue.Queue()
    batch = batch_messages.Batch(sent.put, 0.01)
    for one in "ab":
        batch.add(one)
        assert sent.get(timeout=30) == [one]
    assert batch.flush() == 0
    assert sent.empty()


class Session:
    """Stands for Streamlit's, with messages that are named by their hashes."""

    def __init__(self):
        self.queue = []

    def _call_soon_on_event_loop(self, callback):
        callback()

    def _enqueue_forward_msg(self, message):
        self.queue.append(message)

    def flush_browser_queue(self):
        taken, self.queue = self.queue, []
        return taken

    def handle(self, _sender, event, name):
        self.queue.append(ForwardMsg(hash=name))
        if event is Event.SCRIPT_STARTED:
            status = {"script_is_running": True}
            self.queue.append(ForwardMsg(hash="running", session_status_changed=status))

    def after(self, event, name):
        AppSession._on_scriptrunner_event(self, None, event, name=name)
        return [one.hash for one in self.flush_browser_queue()]


@pytest.mark.parametrize("end", [Event.SCRIPT_STOPPED_WITH_SUCCESS, Event.SCRIPT_STOPPED_FOR_RERUN])
def test_a_run_is_sent_in_lots_and_whole_however_it_ends(end, monkeypatch):
    for name in ("_on_scriptrunner_event", "_handle_scriptrunner_event_on_event_loop"):
        monkeypatch.setattr(AppSession, name, Session.handle)
    monkeypatch.setattr(batch_messages, "_LONGEST_S", 30)
    batch_messages.install()
    session = Session()
    assert session.after(Event.SCRIPT_STARTED, "start") == ["start"]
    assert session.after(Event.ENQUEUE_FORWARD_MSG, "questions") == []
    batch_messages.flush()
    assert session.after(Event.ENQUEUE_FORWARD_MSG, "advice") == ["questions", "running"]
    assert session.after(end, "end") == ["advice", "end"]
    assert session.after(Event.SCRIPT_STARTED, "start") == ["start"]
    assert session.after(end, "end") == ["running", "end"]
