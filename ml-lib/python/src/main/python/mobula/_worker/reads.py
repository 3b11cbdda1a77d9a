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

from mobula._protocol.caller import ask

_MAX_PARTS = 100_000
_MAX_PATHS = 2_000
_MAX_CHARS = 10_000
_NUMBERS = frozenset((type(None), bool, int, float, bytes))
_MENTION = re.compile(r"(?:^|[\s='\"])/|://")
"""An absolute path or an address, also within a query or a command."""

_returned: list[str] = []


def name_paths(value: object) -> None:
    """Call it before the step uses the paths in the value."""
    if texts := sorted(islice(_texts(value), _MAX_PATHS)):
        ask("paths", *texts)


def note_result(value: object) -> None:
    _returned[:] = islice((text for text in _texts(value) if text.startswith("/")), _MAX_PATHS)


def report() -> dict[str, list[str]]:
    """The modules are those outside Python's own library and outside installed packages."""
    modules, packages = set(), set()
    for name, module in list(sys.modules.items()):
        file = _variables(module).get("__file__")
        if not isinstance(file, str) or not os.path.isabs(file) or name.partition(".")[0] in ("mobula", "__main__"):
            continue
        owners = _owners_of(file)
        packages.update(owners or ())
        if owners is None:
            modules.add(file)
    returned, _returned[:] = list(_returned), []
    return {"modules": sorted(modules), "packages": sorted(packages), "returned": returned}


def _texts(value: object) -> Iterator[str]:
    due, seen, room = deque([value]), set(), _MAX_PARTS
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
