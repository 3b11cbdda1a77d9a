"""Tells `WorkerReads` in Java which paths, modules and packages a step has used."""

import functools
import os
import re
import sys
import sysconfig
from collections import deque
from collections.abc import Iterable, Iterator
from itertools import islice
from types import FunctionType, ModuleType
from typing import Any

from mobula._protocol import connection
from mobula._protocol.caller import ask
from mobula._snapshot import digest
from mobula._worker import presence

_MAX_PARTS = 100_000
_MAX_PATHS = 10_001
_MAX_CHARS = 10_000
_NUMBERS = frozenset((type(None), bool, int, float, bytes))
_MENTION = re.compile(r"(?:^|[\s='\"])~?/|://")
"""An absolute path or an address, also within a query or a command."""
_NO_DATA = re.compile(r"/(etc|run|var/run|usr/(local/)?share)/.*|.*/(\.[^/]*|__pycache__|(site|dist)-packages)/.*")
"""Settings and tokens of the system, caches and logins in hidden folders, and the files of packages."""
_EVENTS = frozenset(("open", "os.listdir", "os.scandir"))
_OWN_MODULES = ("mobula", "__main__", "__mp_main__")

_used: set[tuple[str, str]] = set()
"""The paths of the present call, each with its use: read, written, appended or listed."""
_stamps: dict[str, tuple[int, int] | None] = {}
"""The size and the time that each file had when the present call first read it."""
_is_hooked = False


def top() -> str:
    return (connection.active.project_top if connection.active else None) or os.getcwd()


def begin(arguments: object) -> None:
    """Call it before the step's code is imported."""
    global _is_hooked
    _used.clear()
    _stamps.clear()
    if not _is_hooked:
        _is_hooked = True
        sys.addaudithook(_note)
    if texts := sorted(islice(_texts(arguments), _MAX_PATHS)):
        ask("paths", *texts)


def note_result(value: object) -> None:
    for text in islice(_texts(value), _MAX_PATHS):
        if text.startswith("/") and (text, "read") not in _used:
            _used.add((text, "written"))


def _note(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in _EVENTS or len(_used) >= _MAX_PATHS or not isinstance(arguments[0] or ".", str | os.PathLike):
        return
    caller = presence.past_wrapper(sys._getframe().f_back)
    if caller is None or str(caller.f_globals.get("__name__")).startswith(("importlib", "_frozen", "mobula.")):
        return
    try:
        path = os.path.abspath(os.fsdecode(arguments[0] or "."))
    except (OSError, ValueError):
        return
    if event != "open":
        _used.add((path, "listed"))
        return
    flags = arguments[2]
    if flags & (os.O_WRONLY | os.O_RDWR):
        _used.add((path, "appended" if flags & os.O_APPEND else "written"))
    if not flags & (os.O_WRONLY | os.O_TRUNC):
        _used.add((path, "read"))
        if path not in _stamps:
            _stamps[path] = _stamp(path)


def _stamp(path: str) -> tuple[int, int] | None:
    try:
        facts = os.stat(path)
    except (OSError, ValueError):
        return None
    return facts.st_size, facts.st_mtime_ns


def report() -> dict[str, list[str]]:
    """The modules are those outside Python's own library and outside installed packages."""
    used = set(_used)
    modules, packages = _imported(len(sys.modules))
    tops = [top(), *digest.tops]
    found: dict[str, list[str]] = {"read": [], "written": [], "appended": [], "listed": []}
    for path, use in sorted(used):
        is_data = path.startswith(tuple(tops)) or not (_NO_DATA.fullmatch(path) or path.startswith(_own_library()))
        is_input = not (path.endswith(".py") or os.path.isdir(path))
        is_log = (path, "written") not in used
        if is_data and path.isprintable() and (use != "read" or is_input) and (use != "appended" or is_log):
            found[use].append(path)
    stamps = [(_stamps.get(path), _stamp(path), path) for path in found["read"]]
    edited = [path for before, after, path in stamps if before and after and before != after]
    return {"tops": tops, "modules": modules, "packages": packages, "edited": edited, **found}


@functools.lru_cache(maxsize=1)
def _imported(_count_of_modules: int) -> tuple[list[str], list[str]]:
    modules: set[str] = set()
    packages: set[str] = set()
    for name, module in list(sys.modules.items()):
        file = _variables(module).get("__file__")
        if not isinstance(file, str) or not os.path.isabs(file) or name.partition(".")[0] in _OWN_MODULES:
            continue
        owners = _owners_of(file)
        packages.update(owners or ())
        if owners is None:
            modules.add(file)
    return sorted(modules), sorted(packages)


def _texts(value: object) -> Iterator[str]:
    due, room = deque([value]), _MAX_PARTS
    seen: set[str | int] = set()
    while due:
        part = due.popleft()
        if isinstance(part, str | os.PathLike):
            text = os.fsdecode(part)
            if len(text) < _MAX_CHARS and _MENTION.search(text) and text.isprintable() and text not in seen:
                seen.add(text)
                yield text
        elif type(part) not in _NUMBERS and id(part) not in seen:
            seen.add(id(part))
            inner = list(islice(_parts(part), room))
            room -= len(inner)
            due += inner


def _parts(value: object) -> Iterable[object]:
    """Runs no code of the value."""
    kind = type(value)
    for plain in (list, tuple, set, frozenset):
        if issubclass(kind, plain):
            return plain.__iter__(value)  # type: ignore[arg-type]
    if isinstance(value, dict):
        return [*dict.keys(value), *dict.values(value)]
    if isinstance(value, functools.partial):
        return value.func, value.args, value.keywords
    if isinstance(value, FunctionType):
        return value.__defaults__, value.__kwdefaults__, *map(_content, value.__closure__ or ())
    if isinstance(value, type | ModuleType):
        return ()
    slots = [one for base in kind.__mro__ for one in vars(base).values() if type(one).__name__ == "member_descriptor"]
    return *_variables(value).values(), *(_slot(slot, value) for slot in slots)


def _content(cell: object) -> object:
    try:
        return cell.cell_contents  # type: ignore[attr-defined]
    except ValueError:
        return None


def _slot(slot: object, owner: object) -> object:
    try:
        return slot.__get__(owner)  # type: ignore[attr-defined]
    except AttributeError:
        return None


def _variables(value: object) -> dict[str, object]:
    try:
        found = object.__getattribute__(value, "__dict__")  # getattr would load a lazy module
    except AttributeError:
        return {}
    return found if isinstance(found, dict) else {}


@functools.cache
def _owners_of(file: str) -> tuple[str, ...] | None:
    """The metadata folders of the packages with this file. Empty for Python's own library, and None for other code."""
    folder, separator, rest = _split(file)
    if separator:
        return _owners(folder + separator, re.split(r"[./]", rest.lstrip("/"))[0]) or None
    return () if file.startswith(_own_library()) else None


def _split(file: str) -> tuple[str, str, str]:
    return max((file.rpartition(name) for name in ("/site-packages", "/dist-packages")), key=lambda parts: parts[0])


@functools.cache
def _own_library() -> tuple[str, ...]:
    return tuple(os.path.join(path, "") for path in (os.path.dirname(os.__file__), sysconfig.get_path("stdlib")))


@functools.cache
def _owners(folder: str, top: str) -> tuple[str, ...]:
    """Most packages have the name of their module. Only for the others are the lists of files read."""
    installed = _installed(folder)
    named = [one for one in installed if re.split(r"[-.]", one)[0].lower() == top.lower()]
    return tuple(f"{folder}/{one}" for one in named or [one for one in installed if top in _tops(f"{folder}/{one}")])


@functools.cache
def _installed(folder: str) -> list[str]:
    try:
        return sorted(name for name in os.listdir(folder) if name.endswith((".dist-info", ".egg-info")))
    except OSError:
        return []


@functools.cache
def _tops(metadata: str) -> frozenset[str]:
    for name in ("top_level.txt", "RECORD"):
        try:
            with open(f"{metadata}/{name}", encoding="utf-8", errors="replace") as lines:
                return frozenset(re.findall(r"(?m)^\w+", lines.read()))
        except OSError:
            continue
    return frozenset()
