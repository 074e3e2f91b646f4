"""What is left unsent, and when a run is sent whole."""

import random

import pytest
import streamlit
from streamlit.proto.ForwardMsg_pb2 import ForwardMsg

from screens.streamlit_support.page_diff import PATIENCE_S, PageDiff, install

END = ForwardMsg(script_finished=ForwardMsg.FINISHED_SUCCESSFULLY)
BROKEN_OFF = ForwardMsg(script_finished=ForwardMsg.FINISHED_EARLY_FOR_RERUN)
RUNNING = ForwardMsg(session_status_changed={"script_is_running": True})
LATE = 2 * PATIENCE_S


def start(name, *fragments):
    run = {"script_run_id": name, "fragment_ids": fragments}
    return ForwardMsg(new_session={}, metadata={"run": run})


def node(path, **delta):
    return ForwardMsg(hash=repr(delta), delta=delta, metadata={"delta_path": (0, *path)})


def text(body, *path):
    return node(path, new_element={"markdown": {"body": body}})


def field(*path, sets=False):
    return node(path, new_element={"text_input": {"id": "name"}, "has_one_shot_effect": sets})


def showing(*nodes):
    diff, first = PageDiff(), [start("1"), RUNNING, *nodes, END]
    assert diff.to_send(first, 0) == first
    return diff


def test_only_what_differs_is_sent():
    diff = showing(text("a", 0), text("b", 1))
    sent = diff.to_send([start("2"), RUNNING, text("a", 0), text("c", 1), END], 0)
    assert sent == [start("1"), text("c", 1), END]


def test_a_long_run_is_sent_whole_and_sets_a_field_once():
    diff = showing(text("a", 0), field(1, sets=True))
    sent = diff.to_send([start("2"), RUNNING, text("a", 0), field(1, sets=True)], 0)
    assert sent == [start("1"), field(1, sets=True)]
    *again, last = diff.to_send([], LATE)
    assert again == [start("2"), RUNNING, text("a", 0)]
    assert (last.hash, last.delta) == (field(1, sets=True).hash, field(1).delta)


def test_a_field_is_not_pushed_aside_before_the_run_has_its_own_id():
    diff = showing(field(0))
    diff.to_send([start("2")], 0)
    assert diff.to_send([text("a", 0), field(1)], 0) == [start("2"), text("a", 0), field(1)]


@pytest.mark.parametrize(
    "between",
    [
        [start("2", "fragment"), text("b", 0)],
        [start("2"), BROKEN_OFF],
        [start("2")],
        [start("2"), text("a", 0), node([1], new_transient={}), END],
        [start("2"), text("a", 0), node([1], add_block={"dialog": {}}), END],
        [start("2"), node([0], add_block={}), text("b", 0, 0), node([0], add_block={}), END],
    ],
)
def test_where_the_page_is_not_known_the_next_run_is_whole(between):
    diff, following = showing(text("a", 0)), [start("3"), text("a", 0), END]
    diff.to_send(between, 0)
    assert diff.to_send(following, 0) == following


def test_another_release_of_streamlit_is_left_alone(monkeypatch):
    monkeypatch.setattr(streamlit, "__version__", "1.670.0")
    with pytest.raises(ImportError):
        install()


class Browser:
    """The tree of Streamlit's front end: a block inherits from one of its kind."""

    def __init__(self):
        self.nodes, self.run = {}, ""

    def receive(self, message):
        path = tuple(message.metadata.delta_path)
        if message.HasField("new_session"):
            self.run = message.metadata.run.script_run_id
        elif message == END:
            self.nodes = {at: one for at, one in self.nodes.items() if one[1] == self.run}
        elif path:
            assert len(path) == 2 or self.nodes[path[:-1]][2], "not in a block"
            assert path[-1] == 0 or (*path[:-1], path[-1] - 1) in self.nodes, "a hole"
            kind = message.delta.add_block.WhichOneof("type")
            if path in self.nodes and self.nodes[path][2] != kind:
                self.nodes = {at: one for at, one in self.nodes.items() if at[: len(path)] != path}
            self.nodes[path] = (message.hash, self.run, kind)


def random_page(chance, above=()):
    for place in range(chance.randrange(4)):
        path = (*above, place)
        if chance.random() < 0.1:
            yield text("placeholder", *path)
        if len(path) < 3 and chance.random() < 0.6:
            kind = chance.choice(["flex_container", "expandable"])
            yield node(path, add_block={kind: {}, "allow_empty": chance.random() < 0.3})
            yield from random_page(chance, path)
        else:
            yield text(chance.choice("ab"), *path)


def test_the_browser_ends_up_with_what_the_run_has_shown():
    chance, diff, browser = random.Random(1), PageDiff(), Browser()
    for number in range(1000):
        page = [*random_page(chance)]
        cut, broken = chance.randint(0, len(page)), chance.random() < 0.1
        sent = diff.to_send([start(str(number)), *page[:cut]], 0)
        rest = [BROKEN_OFF] if broken else [*page[cut:], END]
        for one in sent + diff.to_send(rest, chance.choice([0, 0, 0, LATE])):
            browser.receive(one)
        shown = {path: one[0] for path, one in browser.nodes.items() if one[0]}
        assert broken or shown == {tuple(one.metadata.delta_path): one.hash for one in page}
