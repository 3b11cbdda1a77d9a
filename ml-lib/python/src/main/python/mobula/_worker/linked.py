"""Guards the links by which a private copy of the project has its large files. `ProjectLayout` makes them in Java."""

import functools
import os
import shutil
import sys
from typing import Any

from mobula._worker.ignored import IgnoredFileError

_CHANGED, _NOT_SENT = "/mobula/changed-since-the-start", "/mobula/not-sent"
_EVENTS = frozenset(("open", "os.listdir", "os.scandir"))


def guard(folder: str, remedy: str) -> None:
    sys.addaudithook(functools.partial(_check, os.path.realpath(folder) + os.sep, remedy))


def _check(folder: str, remedy: str, event: str, arguments: tuple[Any, ...]) -> None:
    if event not in _EVENTS or not isinstance(arguments[0], str | bytes | os.PathLike):
        return
    path = os.path.abspath(os.fsdecode(arguments[0]))
    if not path.startswith(folder) or (target := os.path.realpath(path)).startswith(folder[:-1]):
        return
    flags = arguments[2] if event == "open" else os.O_RDONLY
    is_own_link = os.path.realpath(os.path.dirname(path)).startswith(folder[:-1])
    if flags & (os.O_WRONLY | os.O_RDWR) and is_own_link and (flags & os.O_CREAT or os.path.exists(target)):
        os.unlink(path)  # the write must not reach the file that others read
        if not flags & os.O_TRUNC and os.path.exists(target):
            shutil.copy2(target, path)
    elif target.startswith(_NOT_SENT):
        raise IgnoredFileError(f"The code looks for {path.removeprefix(folder)}, which this node lacks. {remedy}")
    elif target == _CHANGED:
        raise IgnoredFileError(
            f"The code reads {path.removeprefix(folder)}, which has changed since this work was started. Large and"
            " ignored files are not saved with the work. Start it again; give a deployment such a file in `files`"
        )
