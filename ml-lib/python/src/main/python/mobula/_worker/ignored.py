"""Stops code that looks for ignored files which were kept out of the project. It would silently find nothing.

`IgnoredList` lists them in Java. A project without that list pays nothing.
"""

import contextlib
import functools
import os
import sys
from collections.abc import Callable, Iterator, Sequence
from fnmatch import fnmatchcase
from types import FrameType
from typing import Any

from mobula._values.moved_paths import is_placeholder
from mobula._worker import presence, unseen

_FILES = (".mobula-left-out", ".mobula-ignored")
"""The second is the name in release `bab90e384`."""
_LISTINGS = ("os.listdir", "os.scandir")
_EVENTS = frozenset((*_LISTINGS, "open", "glob.glob/2", "pathlib.Path.glob", "pathlib.Path.rglob"))
_REMOVALS = {"os.remove": 1, "os.rmdir": 1, "os.rename": 2}
"""With the position of the argument `dir_fd`."""

_paths: dict[str, dict[tuple[str, ...], dict[str, str]]] = {}
"""For each copy of the project: the ignored paths, by the names of their folder and by their own name."""

_suffixes: dict[str, set[str]] = {}
"""The suffixes of the names that an ignored folder had at any depth, if they are known."""

_absent: set[str] = set()
"""Patterns such as `/copy/data/*.py`. Lists of release `bab90e384` name the suffixes that a folder lacks instead."""

_cleared: set[str] = set()
"""The paths that the code has removed, and so would be gone on the user's machine too."""

_claimed: set[str] = set()
"""The ignored paths of which the code was told that they exist."""

_versions: dict[str, tuple[int, int]] = {}
"""For each copy that follows a program: the inode and the time of the list that `Placeholders` last wrote in Java."""

_noted: set[str] = set()
_remedy: str | None = None


class IgnoredFileError(RuntimeError):
    """Not an `OSError`, because `glob` and `os.walk` swallow those."""


def guard(folder: str) -> None:
    """Watches a copy of the project for the rest of this process."""
    for name in _FILES:
        with contextlib.suppress(FileNotFoundError), open(os.path.join(folder, name), "rb") as file:
            if not _paths:
                os.listdir = functools.partial(_list_with_ignored_files, os.listdir)
            guard_paths(folder, os.fsdecode(file.read()).split("\0"), None)


def guard_paths(folder: str, entries: list[str], remedy: str | None) -> None:
    """The remedy says how to give consent. A project that was packed without its program has none."""
    global _remedy
    _remedy = remedy
    if not _paths:
        sys.addaudithook(_check)
        presence.add(_kind_of)
    _take(folder, entries)
    if remedy:
        if not _versions:
            unseen.watch(_withheld_at, _refuse_unless_cleared)
        _versions[folder] = 0, 0


def _follow_lists() -> None:
    """The program may ignore further files, and a node learns the names in a folder to which work has written."""
    for folder, known in _versions.items():
        with contextlib.suppress(OSError):  # nobody watches the copy
            status = os.stat(name := f"{os.path.dirname(folder)}/placeholders")
            if (status.st_ino, status.st_mtime_ns) != known:
                with open(name, "rb") as file:
                    _take(folder, list(filter(None, os.fsdecode(file.read()).split("\0"))))
                _versions[folder] = status.st_ino, status.st_mtime_ns


def _take(folder: str, entries: list[str]) -> None:
    for spelling in (folder, os.path.realpath(folder)):
        by_folder: dict[tuple[str, ...], dict[str, str]] = {}
        _absent.update(spelling + entry for entry in entries if entry.startswith("/"))
        for entry in (entry for entry in entries if not entry.startswith("/")):
            path, has_suffixes, suffixes = entry.partition("//")
            if has_suffixes:
                path += "/"
                _suffixes[f"{spelling}/{path}"] = {f".{one}" for one in suffixes.split("/")}
            *parents, name = path.rstrip("/").split("/")
            by_folder.setdefault(tuple(parents), {})[name] = path
        _paths[spelling + os.sep] = by_folder


def _check(event: str, arguments: tuple[Any, ...]) -> None:
    if _versions:
        unseen.check(event, arguments)
    if event == "shutil.rmtree":
        with contextlib.suppress(OSError, TypeError):
            _cleared.add(os.path.realpath(os.fsdecode(arguments[0])))
    if event in _REMOVALS and arguments[_REMOVALS[event]] == -1:
        _note_removal(arguments[0])
    if event not in _EVENTS or isinstance(arguments[0], int):
        return
    if event == "open" and (arguments[2] & (os.O_CREAT | os.O_WRONLY) or unseen.is_showing()):
        return
    try:
        wanted = _behind_links(os.path.abspath(_wanted(event, arguments)))
    except OSError:
        return  # the working folder is gone
    if _versions and wanted.endswith("/func_code.py"):
        return  # joblib then computes again. See `CachedCalls` in Java
    for parts, path, folder in _candidates(event, wanted):
        names = path.rstrip("/").split("/")
        is_inside = parts[: len(names)] == names
        if event == "open" or event in _LISTINGS:
            is_beside = event != "open" and parts == names[:-1] and _is_called_by_project(sys._getframe(1))
            is_reached = is_beside or is_inside
        else:
            is_beside = parts == [*names[:-1], "*"]
            is_reached = _reaches(parts, names, path.endswith("/") and _may_have_suffix(folder + path, wanted))
        is_missing = is_reached and not os.path.lexists(folder + path)  # the run may have made it anew
        is_missing |= is_inside and (is_placeholder(folder + path) or _lacks_in_claimed(folder + path, wanted))
        searches = is_inside and event != "open" and (event not in _LISTINGS or _is_called_by_project(sys._getframe(1)))
        if is_missing and is_beside and not _remedy and _holds_code(folder, names[:-1]):
            _note_gap(path)
        elif is_missing or (searches and not _is_watched(folder) and _is_empty_stand_in(folder + path)):
            raise _not_sent(folder, path, "lists the folder of" if is_beside else "looks for")


def _not_sent(top: str, path: str, deed: str = "looks for") -> IgnoredFileError:
    if _versions and (not path.endswith("/") or _is_watched(top)):
        unseen.show_to_kernel(top + path)  # so the work fails even if the code catches the error
    return IgnoredFileError(f"The code {deed} {path}, which was not sent{_advice(path)}")


def _behind_links(wanted: str) -> str:
    """A link of the project may lead to a path that has stayed behind."""
    if not wanted.startswith(tuple(_paths)) or "\0" in wanted:
        return wanted
    if os.path.exists(wanted) and not is_placeholder(wanted):
        return wanted
    real = os.path.realpath(wanted)
    return real if real.startswith(tuple(_paths)) else wanted


def _withheld_at(wanted: str) -> unseen.Withheld | None:
    """The withheld path that is this one, or contains it."""
    wanted = _behind_links(wanted)
    for parts, path, folder in _candidates("open", wanted):
        names = path.rstrip("/").split("/")
        if parts[: len(names)] == names:
            return unseen.Withheld(folder, path, wanted)
    return None


def _refuse_unless_cleared(found: unseen.Withheld, deed: str) -> None:
    if not _was_cleared(found.wanted):
        raise _not_sent(found.top, found.path, deed)


def _kind_of(wanted: str) -> presence.Kind | None:
    """An ignored folder is made, because code that has found it may write there. The names within it are unknown."""
    wanted = _behind_links(wanted)
    for parts, path, folder in _candidates("open", wanted):
        names = path.rstrip("/").split("/")
        if parts[: len(names)] != names or _was_cleared(wanted):
            continue
        if parts != names:
            if path.endswith("/") and _may_have_suffix(folder + path, wanted):
                raise _not_sent(folder, path)
        elif not path.endswith("/"):
            _claimed.add(folder + path)
            return "file"
        else:
            _claimed.add(folder + path)
            os.makedirs(wanted, exist_ok=True)
            return "folder"
    return None


def _was_cleared(path: str) -> bool:
    names = os.path.realpath(path).split(os.sep)
    return any(os.sep.join(names[:depth]) in _cleared for depth in range(len(names), 1, -1))


def _lacks_in_claimed(place: str, wanted: str) -> bool:
    is_pattern = any(sign in wanted for sign in "*?[")
    return place in _claimed and not is_pattern and not os.path.lexists(wanted) and not _was_cleared(wanted)


def _note_removal(removed: Any) -> None:
    with contextlib.suppress(OSError, TypeError):
        wanted = os.path.abspath(os.fsdecode(removed))
        for _, path, folder in _candidates("open", wanted):
            if wanted == folder + path and _lacks_in_claimed(wanted, wanted):
                raise _not_sent(folder, path)
            if f"{wanted}/".startswith(f"{folder}{path.rstrip('/')}/") and not os.path.islink(wanted):
                _cleared.add(os.path.realpath(wanted))


def _holds_code(top: str, names: list[str]) -> bool:
    """Logs and results lie in such a folder, so a listing of it rarely means them."""
    folder = os.path.join(top, *names)
    return not names or folder in sys.path or os.path.exists(f"{folder}/__init__.py")


def _note_gap(path: str) -> None:
    if (parent := os.path.dirname(path.rstrip("/"))) not in _noted:
        _noted.add(parent)
        print(f"mobula: The code lists the folder of {path}, which was not sent{_advice(path)}", file=sys.stderr)


def _list_with_ignored_files(plain: Callable[[Any], list[Any]], path: Any = None) -> list[Any]:
    """So the code fails if it opens one of them, and not if it only wants the other files."""
    found = plain(path)
    if isinstance(path or "", str | os.PathLike) and _is_called_by_project(sys._getframe(1)):
        for parts, ignored, top in _candidates("os.listdir", os.path.abspath(os.fsdecode(path or "."))):
            *parents, name = ignored.split("/")
            if name and parents == parts and not os.path.lexists(top + ignored):
                found.append(name)
    return found


def _advice(path: str) -> str:
    lines = f"In .mobulaignore, the line !/{path} sends it, and the line /{path} lets the code run without it"
    if _remedy:
        return f". {lines}, but then nothing written there comes back. {_remedy}"
    return f" because Git ignores it or it may be private. {lines}"


def _is_watched(top: str) -> bool:
    """Whether Java watches the ignored folders, and so would blame the work for our listing. See `OwnListings`."""
    return os.path.isdir(f"{top}../listings")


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


def _candidates(event: str, wanted: str) -> Iterator[tuple[list[str], str, str]]:
    """The names of the wanted path within its copy, each ignored path that it may reach, and that copy."""
    if _versions and (wanted + os.sep).startswith(tuple(_paths)):
        _follow_lists()
    for folder, by_folder in _paths.items():
        if (wanted + os.sep).startswith(folder):
            parts = [part for part in wanted[len(folder) :].split(os.sep) if part]
            if event == "open" or event in _LISTINGS:
                paths = [by_folder.get(tuple(parts[:depth]), {}).get(name) for depth, name in enumerate(parts)]
                paths += by_folder.get(tuple(parts), {}).values()
            else:
                paths = [path for by_name in by_folder.values() for path in by_name.values()]
            yield from ((parts, path, folder) for path in paths if path)


def _may_have_suffix(folder: str, pattern: str) -> bool:
    suffix = os.path.splitext(pattern)[1].lower()
    if folder in _suffixes and suffix[1:].isalnum():
        return suffix in _suffixes[folder]
    return f"{folder}*{suffix}" not in _absent


def _reaches(pattern: Sequence[str], names: Sequence[str], is_folder: bool) -> bool:
    """Whether the pattern matches the path, or may match something in that folder."""
    if not names or not pattern:
        return not names and (is_folder or not pattern)
    if pattern[0] == "**":
        return _reaches(pattern[1:], names, is_folder) or _reaches(pattern, names[1:], is_folder)
    return fnmatchcase(names[0], pattern[0]) and _reaches(pattern[1:], names[1:], is_folder)


def _is_called_by_project(frame: FrameType | None) -> bool:
    """Imports, globs and libraries also list folders, but look for something else there."""
    frame = presence.past_wrapper(frame)
    while frame is not None and frame.f_globals.get("__name__", "").partition(".")[0] in ("os", "pathlib"):
        if frame.f_code.co_name not in ("walk", "_walk", "iterdir", "_scandir"):
            return False
        frame = frame.f_back
    return frame is not None and frame.f_code.co_filename.startswith(tuple(_paths))
