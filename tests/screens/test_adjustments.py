"""What the advisor changes inside Streamlit, and whom it answers: also where a name is gone."""

from __future__ import annotations

import asyncio
import socket
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
import uvicorn
from starlette.responses import PlainTextResponse
from streamlit import config
from streamlit.runtime.app_session import AppSession
from streamlit.runtime.scriptrunner.script_runner import ScriptRunner
from streamlit.runtime.state.session_state import SessionState
from streamlit.web.server.starlette.starlette_websocket import is_host_allowed
from uvicorn.protocols.http.auto import AutoHTTPProtocol

from screens.streamlit_support import adjustments, tcp_no_delay
from screens.streamlit_support.allowed_hosts import admitted


@pytest.mark.parametrize(
    ("owner", "name"),
    [
        (ScriptRunner, "_maybe_handle_execution_control_request"),
        (SessionState, "filtered_state"),
        (AppSession, "_on_scriptrunner_event"),
        (AppSession, "flush_browser_queue"),
    ],
)
def test_a_name_that_streamlit_has_given_up_stops_nothing_and_is_told(
    owner: Any, name: str, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    for one, attribute in (
        (ScriptRunner, "_maybe_handle_execution_control_request"),
        (SessionState, "filtered_state"),
        (AppSession, "_on_scriptrunner_event"),
        (AppSession, "flush_browser_queue"),
        (AutoHTTPProtocol, "connection_made"),
    ):
        monkeypatch.setattr(one, attribute, one.__dict__[attribute])
    monkeypatch.delattr(owner, name)
    adjustments.install()
    assert len(caplog.records) == 1
    assert "differs from the release that was tested" in caplog.text


def test_what_the_server_writes_is_not_delayed(monkeypatch: pytest.MonkeyPatch) -> None:
    async def no_delay() -> int:
        config = uvicorn.Config(PlainTextResponse("here"), lifespan="off", log_config=None)
        server = uvicorn.Server(config)
        with socket.create_server(("127.0.0.1", 0)) as listening:  # no protocol, like Streamlit's
            serving = asyncio.create_task(server.serve([listening]))
            reader, writer = await asyncio.open_connection(*listening.getsockname())
            writer.write(b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
            await reader.readuntil(b"here")
            (connection,) = server.server_state.connections
            accepted = connection.transport.get_extra_info("socket")
            found = accepted.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY)
            writer.close()
            server.should_exit = True
            await serving
        return found

    monkeypatch.setattr(AutoHTTPProtocol, "connection_made", AutoHTTPProtocol.connection_made)
    tcp_no_delay.install()
    with ThreadPoolExecutor() as beside:  # Playwright may run a loop in this thread
        assert beside.submit(asyncio.run, no_delay()).result()


def test_pages_and_connections_are_refused_alike() -> None:
    hosts = [
        *("localhost", "localhost:8501", "LOCALHOST.", "127.0.0.1:80", "[::1]", "[::1]:8501"),
        *("::1", "evil.example", "a.example.com:443", "example.com", "user@localhost", ""),
        *("localhost:port", "localhost/path", "localhost?", "localhost#", "local host", None),
    ]
    usual = config.get_option("server.allowedHosts")
    try:
        for allowed in ([], ["localhost", "127.0.0.1", "::1"], ["*.example.com"], ["*"]):
            config.set_option("server.allowedHosts", allowed)
            differing = [one for one in hosts if admitted(one, allowed) != is_host_allowed(one)]
            assert differing == [], allowed
    finally:
        config.set_option("server.allowedHosts", usual)
    assert admitted("[::1]:8501", ["::1"])
    assert not admitted("evil.example", ["localhost"])
