"""Finds the globals that a program has changed in its own modules since their import (ADR 141)."""

import contextlib
import copy
import functools
import gc
import importlib
import sys
import threading
from collections.abc import Iterator
from types import ModuleType
from typing import Any, NamedTuple

from mobula._settings import imports, outline
from mobula._settings.outline import MISSING, Outline, QuickCheck, is_own_class, is_refillable

AS_IMPORTED = object()
"""The value of a change that takes the earlier ones back."""
_COPIED_LEVELS = 3
_MAX_COPIED_ITEMS = 1000


class Place(NamedTuple):
    """A global, or an attribute of one of the module's classes. Stored code names this class."""

    module: str
    path: tuple[str, ...]

    def __str__(self) -> str:
        return ".".join((self.module, *self.path))

    def read(self) -> Any:
        return functools.reduce(getattr, self.path, importlib.import_module(self.module))


class Change:
    def __init__(self, place: Place, epoch: int, value: object, *, is_inside: bool) -> None:
        self.place, self.epoch, self.value = place, epoch, value
        self.is_inside = is_inside
        """Whether the place still has the object that the import has made."""
        self.made_by = ""
        """The outermost module whose import has made the change, if one has."""


class WatchedModule:
    def __init__(self, name: str, module: ModuleType) -> None:
        self._name, self._globals = name, vars(module)
        self._assigned: set[Place] = set()
        self._outlines, self._quick = self._look()
        self._code: dict[Place, object] = {
            place: one.value for place, one in self._outlines.items() if callable(one.value)
        }
        """A pickle only names code, so it could not undo a patch."""
        self.with_defaults = {key for key, value in list(self._globals.items()) if _is_default(value)}

    def objects(self) -> dict[int, Place]:
        """The globals that the import has made and whose identity matters, by their ids."""
        kept = ((place, one.value) for place, one in self._outlines.items() if place not in self._assigned)
        return {id(value): place for place, value in kept if type(value) is object or is_refillable(type(value))}

    def changes(self, epoch: int) -> Iterator[Change]:
        """Those since the last call."""
        if self._quick.holds():
            return
        before, absent = self._outlines, Outline(MISSING)
        self._outlines, self._quick = self._look()
        for place in before | self._outlines:
            old, new = before.get(place, absent), self._outlines.get(place, absent)
            if old.value is not new.value:
                self._assigned.add(place)
            is_of_new_class = len(place.path) > 1 and Place(self._name, place.path[:1]) in self._assigned
            is_restored = old.value is not new.value and self._code.get(place, self) is new.value
            if not (old.is_like(new) or is_of_new_class):
                yield Change(
                    place, epoch, AS_IMPORTED if is_restored else new.value, is_inside=place not in self._assigned
                )

    def _look(self) -> tuple[dict[Place, Outline], QuickCheck]:
        owners: dict[tuple[str, ...], Any] = {(): self._globals}
        for name, value in list(self._globals.items()):
            if self._is_own_class(value):
                owners[name,] = gc.get_referents(vars(value))[0]
        outlines = {
            Place(self._name, (*path, name)): Outline(value)
            for path, owner in owners.items()
            for name, value in list(owner.items())
            if not self._is_of_python(name, value)
        }
        return outlines, QuickCheck(list(owners.values()), list(outlines.values()))

    def _is_own_class(self, value: Any) -> bool:
        return issubclass(type(value), type) and value.__module__ == self._name

    def _is_of_python(self, name: str, value: object) -> bool:
        return (name.startswith("_") and name.endswith("_")) or value is sys.modules.get(f"{self._name}.{name}", self)


class ChangeLog:
    """An epoch ends with each outermost import. A module has seen the changes up to its own epoch. For any thread."""

    def __init__(self, early: list[str]) -> None:
        self._lock = threading.RLock()
        self._modules = {name: WatchedModule(name, sys.modules[name]) for name in early}
        self._early = early
        self._open: set[str] = set()
        self._epoch = 1
        self._changes: dict[tuple[Place, int], Change] = {}
        self._as_imported: dict[Place, tuple[Change, object]] = {}
        """The values that imports have seen, in case that the same objects change again, as a registry does."""
        self._objects: dict[int, Place] | None = None
        self.epochs = dict.fromkeys(early, 0)

    def begins(self, name: str) -> None:
        with self._lock:
            if not self._open:
                self._collect()
                for change in self._changes.values():
                    if change.epoch == self._epoch:
                        self._as_imported[change.place] = change, _copy(change.value, _COPIED_LEVELS)
            self._open.add(name)

    def ended(self, name: str) -> None:
        with self._lock:
            self._open.discard(name)
            if isinstance(module := sys.modules.get(name), ModuleType):
                self._modules[name], self.epochs[name] = WatchedModule(name, module), self._epoch
            self._objects = None
            if not self._open:
                self._epoch += 1
                self._collect(name)

    def all(self) -> list[Change]:
        """The oldest first."""
        with self._lock:
            while self._early:
                self._changes = {(one.place, 1): one for one in _unlike_literals(self._early.pop())} | self._changes
            self._collect()
            return list(self._changes.values())

    def objects(self) -> dict[int, Place]:
        """Each worker has its own twin of these objects, at the first place that has got them."""
        with self._lock:
            if self._objects is None:
                modules = reversed(self._modules.values())
                self._objects = {key: place for one in modules for key, place in one.objects().items()}
            return self._objects

    def _collect(self, made_by: str = "") -> None:
        for module in list(self._modules.values()):
            for change in module.changes(self._epoch):
                self._objects, change.made_by = None, made_by
                if change.place in self._as_imported:
                    earlier, seen = self._as_imported.pop(change.place)
                    earlier.value = seen
                self._changes[change.place, change.epoch] = change


def _is_default(value: Any) -> bool:
    """False for code, and for an empty value, with which a cache begins."""
    if base := next((one for one in (dict, list, set) if issubclass(type(value), one)), None):
        return base.__len__(value) > 0
    return bool(value) if type(value) in (*outline.SCALARS, bool) else not callable(value)


def _copy(value: Any, levels: int) -> object:
    """Leaves the objects of libraries alone, because they may be large."""
    kind = type(value)
    with contextlib.suppress(Exception):
        if levels and issubclass(kind, dict | list | set) and len(value) <= _MAX_COPIED_ITEMS:
            return {key: _copy(one, levels - 1) for key, one in value.items()} if kind is dict else copy.copy(value)
        if levels and is_own_class(kind) and not hasattr(kind, "__del__"):
            twin = object.__new__(kind)
            vars(twin).update({name: _copy(one, levels - 1) for name, one in vars(value).items()})
            return twin
    return value


def _unlike_literals(name: str) -> Iterator[Change]:
    """The program may have changed this module before it has imported Mobula. Only a line such as `RATE = 1` tells."""
    import ast  # slow to import, and few programs need it

    own = getattr(sys.modules.get(name), "__dict__", {})
    try:
        with open(own["__file__"], "rb") as file:
            body = ast.parse(file.read()).body
    except (KeyError, OSError, SyntaxError, ValueError):
        return
    nodes = (node for one in body if not isinstance(one, ast.FunctionDef | ast.ClassDef) for node in ast.walk(one))
    stored = [node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)]
    for statement in body:
        match statement:
            case ast.Assign([ast.Name(key)], value) | ast.AnnAssign(ast.Name(key), _, ast.expr() as value):
                try:
                    literal = ast.literal_eval(value)
                    differs = type(own[key]) is not type(literal) or own[key] != literal
                except (KeyError, TypeError, ValueError):
                    continue
                if differs and stored.count(key) == 1 and literal not in ([], {}) and not key.startswith("__"):
                    yield Change(Place(name, (key,)), 1, own[key], is_inside=isinstance(literal, dict | list))


log = imports.listener = ChangeLog(imports.watch())
