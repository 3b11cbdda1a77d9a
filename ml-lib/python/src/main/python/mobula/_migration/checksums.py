"""Reads the checksums of globals that work of release bab90e384 has stored in place of their values.

A worker compares them with the values of its import, so their form must stay.
"""

import argparse
import ast
import dataclasses
import enum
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

from mobula._settings.parts import name_of
from mobula._settings.start import checksum_of_text

_FILE = ".mobula-globals.json"

Expected = tuple[str, tuple[str, ...], str]
"""A module, a path that begins with one of its globals, and the checksum of the value there."""

_MISSING = ("missing",)
_MODULES_WITH_EXACT_REPR = ("datetime", "decimal", "fractions", "uuid")
_by_target: dict[str, list[Expected]] = {}


def expect_those_in(project: Path) -> None:
    if (file := project / _FILE).exists():
        _by_target.update(json.loads(file.read_bytes()))


def check_once(target: str, project: Path) -> None:
    """Call it after the import of the target."""
    if target in _by_target:
        refuse_other_values(_by_target[target], project.resolve())
        del _by_target[target]  # the code may change them later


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


def text_of(module: types.ModuleType, path: Sequence[str], folder: Path) -> str | None:
    """Equal in all processes for equal values. None for a value that cannot be compared, such as a connection."""
    try:
        return _text(part_of(vars(module).get(path[0], _MISSING), path[1:]), str(folder))
    except (TypeError, RecursionError):
        return None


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


def refuse_other_values(expected: Sequence[Expected], folder: Path) -> None:
    """Such work lacks the values, so it would silently run with those of the import."""
    for module, path, wanted in expected:
        text = text_of(importlib.import_module(module), path, folder)
        if text is None or checksum_of_text(text) != wanted:
            raise ValueError(
                f"The code reads {name_of(module, path)}, which had another value at the start of this work."
                " An earlier release has stored the work without that value. Start it again"
            )
