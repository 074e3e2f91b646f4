"""What the server writes leaves at once.

asyncio turns Nagle's algorithm off only on sockets that name their protocol, which Streamlit's does
not. The body of each small file then waits until the browser has acknowledged its headers, on Linux
for 40 ms, and the first page takes a hundred files.
"""

from __future__ import annotations

import socket
from asyncio import Protocol, Transport
from contextlib import suppress
from typing import Any


def install() -> None:
    """Set ``TCP_NODELAY`` on each connection; a WebSocket begins as one of these.

    Raises ImportError or AttributeError where Streamlit's server has other names for this.
    """
    from uvicorn.protocols.http.auto import AutoHTTPProtocol

    protocol: Any = AutoHTTPProtocol
    accept = protocol.connection_made

    def connection_made(connection: Protocol, transport: Transport) -> None:
        with suppress(OSError):  # closed already
            transport.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        accept(connection, transport)

    protocol.connection_made = connection_made
