"""Guards the links by which a private copy of the project has its large files. `ProjectData` makes them in Java."""

import functools
import os
import shutil
import stat
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from mobula._worker import presence
from mobula._worker.ignored import IgnoredFileError

_CHANGED, _NOT_SENT = "/mobula/changed-since-the-start", "/mobula/not-sent"
_TOO_LARGE = "/mobula/too-large"
_EVENTS = frozenset(("open", "os.listdir", "os.scandir", "os.mkdir"))


_shared: set[str] = set()


def guard(folder: str, remedy: str, shared_folders: Sequence[str] = ()) -> None:
    folder = os.path.realpath(folder) + os.sep
    _shared.update(folder + one for one in shared_folders)
    sys.addaudithook(functools.partial(_check, folder, remedy))
    os.lstat = functools.partial(_lstat, folder, os.lstat)
    presence.add(functools.partial(_kind_of, folder, remedy))


def _kind_of(folder: str, remedy: str, path: str) -> presence.Kind | None:
    """A file whose link leads nowhere exists, and reading it fails. The names within such a folder are unknown."""
    if _target(folder, path) not in (_NOT_SENT, _CHANGED):
        return None
    if path in _shared or not os.path.islink(path):
        _check(folder, remedy, "os.listdir", (path,))
    return "file"


def _lstat(folder: str, plain: Callable[..., os.stat_result], path: Any, **options: Any) -> os.stat_result:
    """Shows such a link as a file. Otherwise `resolve()` would leave the folder, and an archive would lack the data."""
    found = plain(path, **options)
    if stat.S_ISLNK(found.st_mode) and not any(options.values()) and _target(folder, path) and os.path.isfile(path):
        return os.stat(path)
    return found


def _target(folder: str, path: Any) -> str | None:
    """None unless the path is a link that leaves the folder, or lies in a folder that this node lacks."""
    parent, name = os.path.split(os.path.abspath(os.fsdecode(path)))
    if not f"{parent}/".startswith(folder):
        return None
    try:
        target = os.readlink(f"{parent}/{name}")
    except OSError:
        return None if os.path.isdir(parent) else _target(folder, parent)
    return target if os.path.isabs(target) and not target.startswith(folder) else None


def _unshare(folder: str, path: str) -> None:
    """Before a write into a folder that is one link, makes it a private folder with a link for each file."""
    for place in reversed([Path(path), *Path(path).parents]):
        if str(place) in _shared and (target := _target(folder, place)) and os.path.isdir(target):
            _shared.discard(str(place))
            place.unlink()
            shutil.copytree(target, place, symlinks=True, copy_function=os.symlink)


def _check(folder: str, remedy: str, event: str, arguments: tuple[Any, ...]) -> None:
    if event not in _EVENTS or not isinstance(arguments[0], str | bytes | os.PathLike):
        return
    if event == "os.mkdir" or (event == "open" and arguments[2] & (os.O_WRONLY | os.O_RDWR)):
        _unshare(folder, os.path.abspath(os.fsdecode(arguments[0])))
    if (target := _target(folder, arguments[0])) is None or (event == "os.mkdir" and target != _TOO_LARGE):
        return
    path = os.path.abspath(os.fsdecode(arguments[0]))
    flags = arguments[2] if event == "open" else os.O_RDONLY
    is_own_link = os.path.realpath(os.path.dirname(path)).startswith(folder[:-1])
    if target == _TOO_LARGE and not (flags & os.O_TRUNC and os.path.islink(path)):
        raise IgnoredFileError(
            f"The code uses {path.removeprefix(folder)}, but the project's data is too large for the copy in which"
            " this work runs. Read the original by its absolute path, such as Path(__file__).parent / NAME."
            " Name outputs and unneeded data in .mobulaignore"
        )
    if flags & (os.O_WRONLY | os.O_RDWR) and is_own_link and (flags & os.O_CREAT or os.path.exists(target)):
        os.unlink(path)  # the write must not reach the file that others read
        if not flags & os.O_TRUNC and os.path.exists(target):
            shutil.copy2(target, path)
    elif target == _NOT_SENT:
        raise IgnoredFileError(f"The code looks for {path.removeprefix(folder)}, which this node lacks. {remedy}")
    elif target == _CHANGED:
        raise IgnoredFileError(
            f"The code reads {path.removeprefix(folder)}, which has changed since this work was started. Large and"
            " ignored files are not saved with the work. Start it again; give a deployment such a file in `files`"
        )
