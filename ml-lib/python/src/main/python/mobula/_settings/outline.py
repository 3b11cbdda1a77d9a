"""Notices a change within a value, without copying or pickling it."""

import enum
import functools
import gc
import operator
import sys
import types
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from mobula._snapshot.module_path import is_own

MISSING = object()
SCALARS = (types.NoneType, int, float, str, bytes)
_MAX_PARTS = 2000
"""Bounds the time that each call spends on one value. Beyond it, only the length of a collection counts."""
_SAMPLE_OF_ARRAY = 256
_COLLECTIONS = (dict, list, set, tuple, deque)
_WITHOUT_PARTS = (*SCALARS, type, types.FunctionType, types.ModuleType)
_OF_PROCESS = ("builtins", "logging", "mobula", "os", "threading", "typing")
"""The objects of these packages hold no settings, and change by themselves."""


class Outline:
    """The objects in a value, as they are now. Two outlines are alike if the value has not changed between them."""

    def __init__(self, value: object) -> None:
        self.value = value
        self.holders: list[object] = []
        """The collections that refer to the parts."""
        self.probes: list[Callable[[], object]] = []
        self._parts = [value]
        seen: set[int] = set()
        for part in self._parts:
            if id(part) not in seen and not issubclass(type(part), _WITHOUT_PARTS):
                seen.add(id(part))
                self._parts += self._inside(part)
        self._probed = [probe() for probe in self.probes]

    def is_like(self, other: "Outline") -> bool:
        return _are_same(self._parts, other._parts) and self._probed == other._probed

    def _inside(self, part: Any) -> Iterable[object]:
        kind = type(part)  # a proxy would run code for isinstance
        package = str(kind.__module__).partition(".")[0]
        if base := next((one for one in _COLLECTIONS if issubclass(kind, one)), None):
            return self._items(part, base)
        if package == "numpy" and kind.__name__ == "ndarray":
            self.probes.append(lambda: part.flat[:: part.size // _SAMPLE_OF_ARRAY | 1].tobytes())
        elif package == "pandas" and hasattr(kind, "iloc"):
            self.probes.append(lambda: part.shape)
        elif package not in _OF_PROCESS and len(self._parts) < _MAX_PARTS:
            return self._fields(part, is_whole=issubclass(kind, Mapping) or is_own_class(kind))
        return ()

    def _items(self, collection: Any, base: Any) -> Iterable[object]:
        if len(self._parts) + base.__len__(collection) > _MAX_PARTS:
            self.probes.append(functools.partial(base.__len__, collection))
            return ()
        self.holders.append(collection)
        return [*base.__iter__(collection), *(dict.values(collection) if base is dict else ())]

    def _fields(self, part: object, *, is_whole: bool) -> Iterable[object]:
        """The private fields of a library's object are mostly caches."""
        try:
            fields = object.__getattribute__(part, "__dict__")
        except AttributeError:
            self.holders += [part] * is_whole
            return gc.get_referents(part) if is_whole else ()
        self.holders.append(fields)
        return [one for name, one in list(fields.items()) if is_whole or not str(name).startswith("_")]


class QuickCheck:
    """Tells within microseconds that many values are unchanged."""

    def __init__(self, holders: list[object], outlines: list[Outline]) -> None:
        self._holders = holders + [holder for one in outlines for holder in one.holders]
        self._probes = [probe for one in outlines for probe in one.probes]
        self._parts, self._probed = gc.get_referents(*self._holders), [probe() for probe in self._probes]

    def holds(self) -> bool:
        is_same = _are_same(self._parts, gc.get_referents(*self._holders))
        return is_same and self._probed == [probe() for probe in self._probes]


def is_own_class(kind: type) -> bool:
    file = getattr(sys.modules.get(kind.__module__), "__file__", None)
    return kind.__module__ == "__main__" or (file is not None and is_own(file))


def is_refillable(kind: type) -> bool:
    """Whether an object of this class can take the whole state of another, and keep its identity."""
    if issubclass(kind, (*_COLLECTIONS, *_WITHOUT_PARTS, enum.Enum)):
        return kind in (dict, list, set)
    return bool(kind.__dictoffset__) and (is_own_class(kind) or kind.__name__.endswith("Namespace"))


def _are_same(some: list[object], others: list[object]) -> bool:
    return len(some) == len(others) and all(map(operator.is_, some, others))
