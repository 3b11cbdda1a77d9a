"""Finds a module that has changed since a call used it, because workers import a module only once."""

import contextlib
import functools
import os
import sys
import types
import warnings
import weakref
from collections.abc import Iterable

from mobula._names import MAIN
from mobula._protocol.connection import Connection

_first_uses: "weakref.WeakKeyDictionary[Connection, dict[str, tuple[int, object]]]" = weakref.WeakKeyDictionary()
"""For each file, its time and the spec of its module. A reload gives the module a new spec."""


def of(values: Iterable[object]) -> set[types.ModuleType]:
    """The modules among the values, and those of the functions and classes."""
    values = (one.func if isinstance(one, functools.partial) else one for one in values)
    found = (sys.modules.get(one.__module__) if isinstance(one, type | types.FunctionType) else one for one in values)
    return {one for one in found if isinstance(one, types.ModuleType) and one.__name__ != MAIN}


def check_unchanged(connection: Connection, modules: Iterable[types.ModuleType]) -> None:
    """An edit without a reload only warns: it may be meant for the next program, and must not end a long one."""
    known = _first_uses.setdefault(connection, {})
    for module in modules:
        with contextlib.suppress(OSError):
            file, spec = vars(module).get("__file__") or "", vars(module).get("__spec__")
            time = os.stat(file).st_mtime_ns
            first_time, first_spec = known.setdefault(file, (time, spec))
            if time == first_time:
                continue
            message = f"{file} has changed, but workers may still run its old code. Call shutdown() and init()"
            if spec is not first_spec:
                raise RuntimeError(message)
            warnings.warn(message, stacklevel=4)
