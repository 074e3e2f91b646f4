"""Keeps users' data out of the logs.

An exception's message often quotes a value, such as the name of a workload. So only its type and
its traceback are logged.
"""

from __future__ import annotations

import logging
import sys
import threading
import traceback
from collections.abc import Iterator
from types import TracebackType

from streamlit import config

_LOGGER = logging.getLogger(__name__)
_default_factory = logging.getLogRecordFactory()


def install_log_redaction() -> None:
    """Redact every log of this process, and the exceptions that Python would print itself."""
    logging.setLogRecordFactory(_make_redacted_log_record)
    # With rich installed, Streamlit would print exceptions itself, with their messages. The option
    # is hidden, but needs no fallback: ``config.set_option`` only warns of one that has gone.
    config.set_option("logger.enableRich", False)
    threading.excepthook = lambda failed: _log_uncaught_exception(
        "A thread has failed", failed.exc_type, failed.exc_value, failed.exc_traceback
    )
    sys.unraisablehook = lambda failed: _log_uncaught_exception(
        "Something that nobody waits for has failed",
        failed.exc_type,
        failed.exc_value,
        failed.exc_traceback,
    )


def _log_uncaught_exception(
    what: str,
    kind: type[BaseException],
    error: BaseException | None,
    trace: TracebackType | None,
) -> None:
    if not issubclass(kind, SystemExit):
        _LOGGER.error(what, exc_info=(kind, error or kind(), trace))


def _make_redacted_log_record(*args: object, **values: object) -> logging.LogRecord:
    record = _default_factory(*args, **values)
    logged = record.exc_info[1] if record.exc_info else None
    if logged is not None:
        record.exc_text = traceback_without_messages(logged)  # formatters take it as it is
    errors = [
        *_exceptions_in_log_arguments(record.args),
        *_exception_and_its_causes(logged),
        *_exception_and_its_causes(sys.exc_info()[1]),
    ]
    if errors:
        record.msg, record.args = (
            _first_line_without_exception_messages(record.getMessage(), errors),
            (),
        )
    return record


def _exceptions_in_log_arguments(args: object) -> Iterator[BaseException]:
    values = args.values() if isinstance(args, dict) else args if isinstance(args, tuple) else ()
    return (value for value in values if isinstance(value, BaseException))


def _exception_and_its_causes(error: BaseException | None) -> Iterator[BaseException]:
    seen: set[int] = set()
    while error is not None and id(error) not in seen:
        yield error
        seen.add(id(error))
        error = error.__cause__ or error.__context__


def _first_line_without_exception_messages(text: str, errors: list[BaseException]) -> str:
    """Return the first line of a message, with each exception's text replaced by its type.

    Further lines are dropped because asyncio appends whole tasks to its messages.
    """
    for error in errors:
        for quoted in (repr(error), str(error)):
            if quoted:
                text = text.replace(quoted, type(error).__name__)
    return text.partition("\n")[0]


def traceback_without_messages(error: BaseException) -> str:
    """Return the traceback of an exception and of its causes, without their messages."""
    earlier = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
    before = f"{traceback_without_messages(earlier)}\n\nled to:\n\n" if earlier is not None else ""
    lines = "".join(traceback.format_tb(error.__traceback__))
    return f"{before}Traceback (most recent call last):\n{lines}{type(error).__name__}"
