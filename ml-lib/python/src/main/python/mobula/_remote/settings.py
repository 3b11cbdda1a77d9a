"""Finds the globals of modules and the environment variables that remote code reads. Neither travels (ADR 141)."""

import functools
import linecache
import os
import sys
import threading
from pathlib import Path
from types import CodeType, FunctionType, ModuleType
from typing import TYPE_CHECKING, Any, NamedTuple

from mobula._names import MAIN
from mobula._remote.code import variables_of

if TYPE_CHECKING:
    from mobula._remote.settings_watch import SettingsWatch, SourceReader

_MAX_WATCHES = 1024


class SentFunction(NamedTuple):
    code: CodeType
    module: str
    package: str
    modules: frozenset[tuple[str, str]]
    """Each variable that holds a module, with the name of that module."""

    @staticmethod
    def of(function: FunctionType) -> "SentFunction":
        modules = ((name, one.__name__) for name, _, one in variables_of([function]) if isinstance(one, ModuleType))
        own = function.__globals__
        return SentFunction(
            function.__code__, own.get("__name__", MAIN), own.get("__package__") or "", frozenset(modules)
        )


class ProgramSettings:
    """Reads the source of a function at most once, however often the program wraps or pickles it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._watch = functools.lru_cache(_MAX_WATCHES)(self._new_watch)
        self._lock = threading.RLock()
        linecache.getlines(getattr(sys.modules[MAIN], "__file__", None) or "")  # it may be edited while it runs

    def read_by(self, by_value: list[Any], by_name: set[tuple[str, str]]) -> "SettingsWatch | None":
        """Takes the code in a pickle. Returns None if it reads no setting."""
        functions = frozenset(SentFunction.of(one) for one in by_value if isinstance(one, FunctionType))
        with self._lock:
            return self._watch(functions, frozenset(by_name))

    def _new_watch(
        self, functions: frozenset[SentFunction], by_name: frozenset[tuple[str, str]]
    ) -> "SettingsWatch | None":
        names = {module for module, _ in by_name}
        for function in functions:
            names |= {function.package, *names_in(function.code), *(module for _, module in function.modules)}
        may_read = names & {"environ", "getenv"} or any(map(self._has_module, names - {""}))
        return self._reader.watch(functions, by_name) if may_read else None

    def _has_module(self, name: str) -> bool:
        top = name.partition(".")[0]
        return any(os.path.exists(f"{self.folder}/{root}{top}{end}") for root in ("", "src/") for end in ("/", ".py"))

    @functools.cached_property
    def _reader(self) -> "SourceReader":
        from mobula._remote.settings_watch import SourceReader  # slow to import, and most programs do not need it

        return SourceReader(self.folder)


def names_in(code: CodeType) -> set[str]:
    """The globals, outer variables, attributes and imports that the code names."""
    inner = (names_in(one) for one in code.co_consts if isinstance(one, CodeType))
    return set(code.co_names).union(code.co_freevars, *inner)
