"""Warns of a module that has changed since a call used it, because workers import a module only once."""

import contextlib
import os
import sys
import types
import warnings
import weakref
from collections.abc import Iterable

from mobula._names import MAIN
from mobula._remote.connection import Connection

_file_times: "weakref.WeakKeyDictionary[Connection, dict[str, int]]" = weakref.WeakKeyDictionary()


def of(values: Iterable[object]) -> set[types.ModuleType]:
    """The modules among the values, and those of the functions and classes."""
    found = (sys.modules.get(one.__module__) if isinstance(one, type | types.FunctionType) else one for one in values)
    return {one for one in found if isinstance(one, types.ModuleType) and one.__name__ != MAIN}


def warn_of_edits(connection: Connection, modules: Iterable[types.ModuleType]) -> None:
    known = _file_times.setdefault(connection, {})
    for file in filter(None, (vars(module).get("__file__") for module in modules)):
        with contextlib.suppress(OSError):
            time = os.stat(file).st_mtime_ns
            before, known[file] = known.get(file, time), time
            if before != time:
                message = f"{file} has changed, but workers may still run its old code. Call shutdown() and init()"
                warnings.warn(message, stacklevel=4)
