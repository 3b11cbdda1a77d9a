"""Notes the code that a program pickles, in functions, arguments and stored values alike."""

import functools
from types import CodeType, FunctionType, ModuleType
from typing import Any

_NAMED = (type, FunctionType, type(functools.cache(len)))

is_noting = False
codes: set[CodeType] = set()
"""The code that has travelled by value."""
names: set[str] = set()
"""The dotted names of the modules, functions and classes."""


def note(part: Any) -> None:
    kind = type(part)
    if kind is CodeType:
        codes.add(part)
    elif issubclass(kind, _NAMED):
        names.add(f"{part.__module__}.{getattr(part, '__qualname__', '')}")
    elif kind is ModuleType:
        names.add(part.__name__)
