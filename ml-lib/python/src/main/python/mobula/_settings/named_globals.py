"""Selects the changed globals that are a part of the sent code, and therefore need no consent (ADR 141).

A mistake gives no wrong result: a worker fails when it uses a global that was left out.
"""

import dis
import functools
import gc
import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from types import CodeType, FrameType, FunctionType, ModuleType
from typing import Any

from mobula._settings.changes import Change, Place
from mobula._settings.outline import SCALARS
from mobula._snapshot import sent_code
from mobula._snapshot.module_path import is_own

_MAX_PARTS = 2000
"""Of one object. Longer containers hold data, and no code."""


def among(changes: Sequence[Change], epochs: Mapping[str, int]) -> set[Place]:
    """Takes the changes and the epochs of a `ChangeLog`."""
    walk = _Walk(epochs, min(one.epoch for one in changes))
    walk.words.update(word for name in list(sent_code.names) for word in re.split("[.:]", name))
    walk.visit(list(sent_code.codes))
    walk.follow_names()
    return {one.place for one in changes if walk.reaches(one)}


class _Walk:
    """Follows the names in code to the globals of the user's modules, and from their values to further code."""

    def __init__(self, epochs: Mapping[str, int], first_change: int) -> None:
        self._epochs, self._first_change = dict(epochs), first_change
        self.words: set[str] = set()
        self._imported: set[str] = set()
        self._modules: set[str] = set()
        self._seen: dict[int, object] = {}

    def reaches(self, change: Change) -> bool:
        module, path = change.place
        if module in self._modules and self.words.issuperset(path[-1:]):
            return True
        return not issubclass(type(change.value), SCALARS) and id(change.value) in self._seen

    def follow_names(self) -> None:
        known = None
        while known != (known := (len(self.words), len(self._imported))):
            wanted = self.words | self._imported
            for name in self._epochs.keys() & sys.modules.keys():
                if name.rpartition(".")[2] in wanted:
                    self._enter(name)
                    own = vars(sys.modules[name])
                    self.visit([own[word] for word in self.words.intersection(own)])

    def _enter(self, module: str) -> None:
        """A worker repeats the import, which has read changed globals only if it came after the change."""
        if module not in self._modules:
            self._modules.add(module)
            imported, loaded = _names_of_import(module)
            self._imported |= imported
            self.words |= loaded if self._epochs[module] >= self._first_change else set()

    def visit(self, due: list[Any]) -> None:
        for value in due:
            if id(value) not in self._seen:
                self._seen[id(value)] = value
                due += self._parts_of(value)

    def _parts_of(self, value: Any) -> Iterable[object]:
        kind = type(value)
        if kind is CodeType:
            if not is_own(value.co_filename):
                return ()
            texts = (one for one in (*value.co_names, *value.co_consts) if type(one) is str and " " not in one)
            self.words.update(word for text in texts for word in re.split("[.:]", text))
            return (one for one in value.co_consts if type(one) is CodeType)
        if kind is FunctionType:
            self._imported.update(str(value.__globals__.get("__name__")).split("."))
            return value.__code__, value.__closure__, value.__defaults__, value.__kwdefaults__, vars(value)
        if issubclass(kind, ModuleType):
            self._imported.update(value.__name__.split(".") if kind is ModuleType else ())
            return ()
        if issubclass(kind, type):
            if value.__module__ not in self._epochs:
                return ()
            self._imported.update(value.__module__.split("."))
            return *value.__bases__, kind, *vars(value).values()
        return () if kind is FrameType else gc.get_referents(value)[:_MAX_PARTS]


@functools.cache
def _names_of_import(module: str) -> tuple[set[str], set[str]]:
    """The names that the top level of a module imports, and all that it reads."""
    try:
        steps = list(_steps_at_import(vars(sys.modules[module])["__loader__"].get_code(module)))
    except (AttributeError, ImportError, KeyError, OSError, SyntaxError):
        steps = []
    imported = {word for one in steps if one.opname.startswith("IMPORT_") for word in str(one.argval).split(".")}
    loaded = {one.argval for one in steps if one.opcode in dis.hasname and not one.opname.startswith("STORE_")}
    return imported, loaded


def _steps_at_import(code: CodeType) -> Iterator[dis.Instruction]:
    """Also those of the bodies of classes, and of comprehensions."""
    yield from dis.get_instructions(code)
    for inner in code.co_consts:
        if type(inner) is CodeType and (inner.co_name.endswith("comp>") or "__qualname__" in inner.co_names[:4]):
            yield from _steps_at_import(inner)
