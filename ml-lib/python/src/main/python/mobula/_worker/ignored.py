"""Stops code that looks for files which `.gitignore` has kept out of the project. It would silently find nothing.

`IgnoredPaths` lists them in Java. A project without that list pays nothing.
"""

import contextlib
import os
import sys
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from types import FrameType
from typing import Any

_FILE = ".mobula-ignored"
_LISTINGS = ("os.listdir", "os.scandir")
_EVENTS = frozenset((*_LISTINGS, "open", "glob.glob/2", "pathlib.Path.glob", "pathlib.Path.rglob"))

_paths: dict[str, list[str]] = {}
"""The ignored paths for each copy of the project. That of a folder ends with a slash."""

_absent: set[str] = set()
"""Patterns such as `/copy/data/*.py`: that ignored folder had no name with the suffix, at any depth."""

_cleared: set[str] = set()
"""The folders that the code has removed, and so would be empty on the user's machine too."""

_remedy: str | None = None


class IgnoredFileError(RuntimeError):
    """Not an `OSError`, because `glob` and `os.walk` swallow those."""


def guard(folder: str) -> None:
    """Watches a copy of the project for the rest of this process."""
    try:
        with open(os.path.join(folder, _FILE), "rb") as file:
            paths = os.fsdecode(file.read()).split("\0")
    except FileNotFoundError:
        return
    guard_paths(folder, paths, None)


def guard_paths(folder: str, paths: list[str], remedy: str | None) -> None:
    """Without a remedy, the error names the line of `.mobulaignore` that sends a path."""
    global _remedy
    _remedy = remedy
    if not _paths:
        sys.addaudithook(_check)
    for spelling in (folder, os.path.realpath(folder)):
        _paths[spelling + os.sep] = [path for path in paths if not path.startswith("/")]
        _absent.update(spelling + path for path in paths if path.startswith("/"))


def _check(event: str, arguments: tuple[Any, ...]) -> None:
    if event == "shutil.rmtree":
        with contextlib.suppress(OSError, TypeError):
            _cleared.add(os.path.realpath(os.fsdecode(arguments[0])))
    if event not in _EVENTS or isinstance(arguments[0], int):
        return
    if event == "open" and arguments[2] & (os.O_CREAT | os.O_WRONLY):
        return
    try:
        wanted = os.path.abspath(_wanted(event, arguments))
    except OSError:
        return  # the working folder is gone
    for parts, path, folder in _candidates(wanted):
        names = path.rstrip("/").split("/")
        is_inside = parts[: len(names)] == names
        if event == "open" or event in _LISTINGS:
            is_beside = event != "open" and parts == names[:-1] and _is_called_by_project(sys._getframe(1))
            is_reached = is_beside or is_inside
        else:
            lacks_suffix = f"{folder}{path}*{os.path.splitext(wanted)[1].lower()}" in _absent
            is_reached = _reaches(parts, names, path.endswith("/") and not lacks_suffix)
        is_missing = is_reached and not os.path.lexists(folder + path)  # the run may have made it anew
        searches = is_inside and event != "open" and (event not in _LISTINGS or _is_called_by_project(sys._getframe(1)))
        if is_missing or (searches and _is_empty_stand_in(folder + path)):
            raise IgnoredFileError(f"The code looks for {path}, which was not sent{_advice(path)}")


def _advice(path: str) -> str:
    without = f"the line /{path} lets the code run without it"
    if _remedy:
        return f". {_remedy}. In .mobulaignore, {without}"
    return f" because .gitignore names it. In .mobulaignore, the line !/{path} sends it, and {without}"


def _is_empty_stand_in(folder: str) -> bool:
    """Whether the folder is only there because of a call such as `makedirs(folder, exist_ok=True)`."""
    if not os.path.isdir(folder) or os.path.realpath(folder) in _cleared:
        return False
    descriptor = os.open(folder, os.O_RDONLY)  # listing the path would call the hook again
    try:
        with os.scandir(descriptor) as entries:
            return next(entries, None) is None
    finally:
        os.close(descriptor)


def _wanted(event: str, arguments: tuple[Any, ...]) -> str:
    """The path or the pattern of an audit event."""
    first = os.fsdecode(arguments[0] or ".")
    if event == "glob.glob/2":
        return os.path.join(os.fsdecode(arguments[2] or "."), first if arguments[1] else first.replace("**", "*"))
    if event.startswith("pathlib"):
        return os.path.join(first, *["**"] * event.endswith("rglob"), arguments[1])
    return first


def _candidates(wanted: str) -> Iterator[tuple[list[str], str, str]]:
    """The names of the wanted path within its copy of the project, each ignored path, and that copy."""
    for folder, paths in _paths.items():
        if (wanted + os.sep).startswith(folder):
            parts = [part for part in wanted[len(folder) :].split(os.sep) if part]
            yield from ((parts, path, folder) for path in paths)


def _reaches(pattern: Sequence[str], names: Sequence[str], is_folder: bool) -> bool:
    """Whether the pattern matches the path, or may match something in that folder."""
    if not names or not pattern:
        return not names and (is_folder or not pattern)
    if pattern[0] == "**":
        return _reaches(pattern[1:], names, is_folder) or _reaches(pattern, names[1:], is_folder)
    return fnmatchcase(names[0], pattern[0]) and _reaches(pattern[1:], names[1:], is_folder)


def _is_called_by_project(frame: FrameType | None) -> bool:
    """Imports, globs and libraries also list folders, but look for something else there."""
    while frame is not None and frame.f_globals.get("__name__", "").partition(".")[0] in ("os", "pathlib"):
        if frame.f_code.co_name not in ("walk", "_walk", "iterdir", "_scandir"):
            return False
        frame = frame.f_back
    return frame is not None and frame.f_code.co_filename.startswith(tuple(_paths))
