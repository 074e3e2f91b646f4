"""Messages are held back, and none is lost or overtaken."""

import queue

import pytest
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


class Session(list):
    """Stands for Streamlit's, with events that have names."""

    def handle(self, _sender, _event, name):
        self.append(name)

    def after(self, event, name):
        AppSession._on_scriptrunner_event(self, None, event, name=name)
        sent, self[:] = self[:], []
        return sent


@pytest.mark.parametrize("end", [Event.SCRIPT_STOPPED_WITH_SUCCESS, Event.SCRIPT_STOPPED_FOR_RERUN])
def test_a_run_is_sent_in_lots_and_whole_however_it_ends(end, monkeypatch):
    for name in ("_on_scriptrunner_event", "_handle_scriptrunner_event_on_event_loop"):
        monkeypatch.setattr(AppSession, name, Session.handle)
    monkeypatch.setattr(AppSession, "_call_soon_on_event_loop", lambda _, callback: callback())
    monkeypatch.setattr(batch_messages, "_LONGEST_S", 30)
    batch_messages.install()
    session = Session()
    assert session.after(Event.SCRIPT_STARTED, "start") == ["start"]
    assert session.after(Event.ENQUEUE_FORWARD_MSG, "questions") == []
    batch_messages.flush()
    assert session.after(Event.ENQUEUE_FORWARD_MSG, "advice") == ["questions"]
    assert session.after(end, "end") == ["advice", "end"]
    assert session.after(Event.SCRIPT_STARTED, "start") == ["start"]
    assert session.after(end, "end") == ["end"]
    assert session.after(Event.SHUTDOWN, "gone") == ["gone"]
