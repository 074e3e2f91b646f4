"""Writes users' files: completely or not at all, and never over an input."""

from __future__ import annotations

import errno
import os
import shutil
from collections.abc import Iterable
from contextlib import suppress
from itertools import count
from pathlib import Path

_OPEN_STREAMS = ("/dev/stdout", "/dev/stderr", "/dev/fd/", "/proc/self/fd/")


class OutputIsInput(Exception):
    """The output would replace one of the files it was made from."""


def is_same_regular_file(first: Path, second: Path) -> bool:
    """Return whether two paths lead to one regular file, even by a symlink or in another case."""
    try:
        return first.is_file() and first.samefile(second)
    except (OSError, ValueError):
        return False


def is_other_than_regular_file(path: Path) -> bool:
    """Return whether a path names something other than a regular file, such as a device or pipe."""
    if path.as_posix().startswith(_OPEN_STREAMS):
        return True
    try:
        return path.exists() and not path.is_file()
    except (OSError, ValueError):
        return False


def is_locked(path: Path, error: Exception) -> bool:
    """Return whether an error suggests that another program, such as Excel, holds a file open.

    Windows reports that as denied access, although neither file nor folder is write-protected.
    """
    return (
        isinstance(error, OSError)
        and error.errno in (errno.EACCES, errno.EBUSY)
        and os.access(path, os.R_OK | os.W_OK)
        and os.access(path.resolve().parent, os.W_OK)
        and path.is_file()
    )


def write_file_atomically(
    path: Path, content: bytes, *, protect: Iterable[Path] = (), backup: bool = False
) -> Path | None:
    """Replace a file atomically, and return the path of its backup if one was kept.

    Raises OutputIsInput if the file is among ``protect``. After any error the old file is intact.
    """
    if any(is_same_regular_file(path, source) for source in protect):
        raise OutputIsInput(path)
    if is_other_than_regular_file(path):
        # Devices and pipes must not be replaced. A folder raises its own error here.
        path.write_bytes(content)
        return None
    target = Path(os.path.realpath(path)) if path.is_symlink() else path
    original = target if target.exists() else None
    if original and not os.access(original, os.W_OK):
        # A rename would get past the write protection.
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    backup_path = _path_for_backup(original) if backup and original else None
    new_backup = backup_path if backup_path and not backup_path.exists() else None
    if new_backup:
        _replace_through_temporary_file(new_backup, target.read_bytes(), target)
    try:
        _replace_through_temporary_file(target, content, original)
    except OSError:
        if new_backup:
            with suppress(OSError):
                new_backup.unlink()
        raise
    return backup_path


def _path_for_backup(path: Path) -> Path:
    """Return the first free name of NAME.bak, NAME.2.bak and so on.

    If an earlier backup has the same content, return its path instead.
    """
    numbers = count(2)
    candidate = path.with_name(f"{path.name}.bak")
    while os.path.lexists(candidate):
        if not is_same_regular_file(candidate, path) and _have_same_content(candidate, path):
            return candidate
        candidate = path.with_name(f"{path.name}.{next(numbers)}.bak")
    return candidate


def _have_same_content(first: Path, second: Path) -> bool:
    return first.is_file() and first.read_bytes() == second.read_bytes()


def _replace_through_temporary_file(
    target: Path, content: bytes, permissions_of: Path | None
) -> None:
    temporary = target.with_name(f".{os.urandom(6).hex()}.tmp")
    try:
        with temporary.open("xb") as file:
            if permissions_of:
                _try_to_copy_mode_and_owner(permissions_of, temporary)
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        temporary.replace(target)
    finally:
        with suppress(OSError):
            temporary.unlink()


def _try_to_copy_mode_and_owner(source: Path, destination: Path) -> None:
    # Some file systems have no modes or owners, and only root may give a file away.
    with suppress(OSError):
        shutil.copymode(source, destination)
        if hasattr(os, "chown"):
            status = source.stat()
            os.chown(destination, -1, status.st_gid)
            os.chown(destination, status.st_uid, -1)
