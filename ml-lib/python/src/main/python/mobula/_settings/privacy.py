"""Tells the changed globals that need no consent: those without a text, which could be a password (ADR 141)."""

import enum
import numbers
import sys
from collections.abc import Iterable
from types import ModuleType
from typing import Any

from mobula._names import MAIN, has_name
from mobula._settings.changes import AS_IMPORTED
from mobula._settings.outline import MISSING, is_own_class, is_refillable

_MAX_PARTS = 2000
"""A larger value is data, and no setting."""


def hides_nothing(value: object) -> bool:
    due = [value]
    for part in due:
        inside = _parts_of(part)
        if inside is None:
            return False
        due += inside
        if len(due) > _MAX_PARTS:  # also ends a cycle
            return False
    return True


def _parts_of(part: Any) -> Iterable[object] | None:
    """None for a text, and for an object that may hold one unseen."""
    kind = type(part)
    if issubclass(kind, numbers.Number) or part is None or part is MISSING or part is AS_IMPORTED or _is_code(part):
        return ()
    if issubclass(kind, enum.Enum):
        return [kind]
    if kind in (list, tuple, set, frozenset):
        return list(part)
    if kind is dict:
        keys = (key for key, one in list(part.items()) if not (type(key) is str and (_is_name(key) or _is_code(one))))
        return [*keys, *part.values()]
    has_only_fields = all(map(is_own_class, kind.__mro__[:-1])) or kind.__module__ in ("argparse", "types")
    is_plain = is_refillable(kind) and has_only_fields and not hasattr(kind, "__slots__")
    return [kind, *vars(part).values()] if is_plain else None


def _is_code(part: Any) -> bool:
    """Such a value travels as its name."""
    return type(part) is ModuleType or (callable(part) and has_name(part) and part.__module__ != MAIN)


def _is_name(key: str) -> bool:
    """Python interns the names that stand in code, but no text that a program has read."""
    return key.isidentifier() and sys.intern(key.encode().decode()) is key
