"""Compares the globals of a program with those of a worker's new import.

The client stores a checksum of each global that its main program may have changed. The worker imports the code anyway,
so the comparison runs none of the user's code a second time.
"""

import argparse
import ast
import dataclasses
import enum
import functools
import hashlib
import importlib
import inspect
import json
import os
import sys
import types
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

FILE = ".mobula-globals.json"
REMEDY = "Workers import the module anew, without the main program and its arguments. Pass the value as an argument"

Expected = tuple[str, tuple[str, ...], str]
"""A module, a path that begins with one of its globals, and the checksum of the value there."""

_MISSING = ("missing",)
_MODULES_WITH_EXACT_REPR = ("datetime", "decimal", "fractions", "uuid")
_CHECKSUM_DIGITS = 4
"""So short that the checksum does not give away a password."""


def part_of(value: Any, path: Sequence[str]) -> Any:
    """Follows attributes, and keys such as `['rate']`, as far as that runs no code."""
    for step in path:
        if step.startswith("["):
            if step == "[]" or not isinstance(value, dict):
                break
            value = dict.get(value, ast.literal_eval(step)[0], _MISSING)
        else:
            inner = inspect.getattr_static(value, step, _MISSING)
            if inner is _MISSING or hasattr(type(inner), "__get__"):
                break
            value = inner
    return value


def checksum(module: types.ModuleType, path: Sequence[str], folder: Path) -> str | None:
    """Equal in all processes for equal values. None for a value that cannot be compared, such as a connection."""
    try:
        text = _text(part_of(vars(module).get(path[0], _MISSING), path[1:]), str(folder))
    except (TypeError, RecursionError):
        return None
    return checksum_of_text(text)


def checksum_of_text(text: str) -> str:
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:_CHECKSUM_DIGITS]


def _text(value: Any, folder: str) -> str:
    kind = type(value)
    if isinstance(value, enum.Enum):
        return f"{kind.__name__}.{value.name}"
    if isinstance(value, str | os.PathLike):
        return _without_folder(os.fsdecode(value), folder)
    if kind in (type(None), bool, int, float, complex, bytes, range) or kind.__module__ in _MODULES_WITH_EXACT_REPR:
        return repr(value)
    if kind.__module__ == "numpy" and hasattr(value, "tobytes") and not value.dtype.hasobject:
        return f"{value.dtype} {value.shape} {hashlib.sha256(value.tobytes()).hexdigest()}"
    if isinstance(value, list | tuple):
        return f"{kind.__name__}[{','.join(_text(item, folder) for item in value)}]"
    if isinstance(value, dict | set | frozenset):
        items = value.items() if isinstance(value, dict) else value
        return f"{{{','.join(sorted(_text(item, folder) for item in items))}}}"
    if isinstance(value, types.FunctionType):
        return value.__qualname__
    return f"{value.__name__ if isinstance(value, type) else kind.__name__}{_text(_fields(value, folder), folder)}"


def _without_folder(text: str, folder: str) -> str:
    """A worker has the project in another folder."""
    real = os.path.realpath(text) if os.path.isabs(text) and "\0" not in text else text
    return repr(real if real.startswith(folder) else text).replace(folder, "")


def _fields(value: Any, folder: str) -> Mapping[str, Any]:
    if isinstance(value, type):
        own = vars(value).items() if _is_in(folder, value) else ()
        return {name: one for name, one in own if name[0] != "_" and not hasattr(type(one), "__get__")}
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name, _MISSING) for field in dataclasses.fields(value)}
    if isinstance(value, types.SimpleNamespace | argparse.Namespace) or _is_in(folder, type(value)):
        return dict(vars(value))
    raise TypeError("not comparable")


def _is_in(folder: str, kind: type) -> bool:
    file = getattr(sys.modules.get(kind.__module__), "__file__", None)
    return file is not None and Path(file).resolve().is_relative_to(folder) and "site-packages" not in file


def name_of(module: str, path: Sequence[str]) -> str:
    return module + "".join(step if step.startswith("[") else f".{step}" for step in path if step != "[]")


@functools.cache
def differing(target: str, file: str | None) -> list[str]:
    """The globals that the target reads, and that have another value here than in the program that has sent it.

    The file is that of the target's module. Only the first call compares, because the code may change them later.
    """
    folders = Path(file).resolve().parents[: target.partition(":")[0].count(".") + 3] if file else ()
    folder = next((one for one in folders if (one / FILE).is_file()), None)
    return [] if folder is None else unlike(json.loads((folder / FILE).read_bytes()).get(target, []), folder)


def unlike(expected: Sequence[Expected], folder: Path) -> list[str]:
    """The names of the globals that have another value in this process."""
    return [
        name_of(module, path)
        for module, path, wanted in expected
        if checksum(importlib.import_module(module), path, folder) != wanted
    ]
