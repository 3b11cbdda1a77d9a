"""Reads the source of remote code for its settings, and notices when the program changes one."""

import ast
import functools
import itertools
import linecache
import operator
import os
import sys
import warnings
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from types import CodeType, FunctionType, ModuleType, NoneType
from typing import Any

from mobula._names import MAIN
from mobula._remote.code import is_constant
from mobula._remote.expected import ExpectedSettings, checksum_of_variable
from mobula._remote.settings import SentFunction, names_in
from mobula._settings.checksums import REMEDY, checksum, name_of, part_of
from mobula._settings.reads import Comparison, Global, Project, Walk
from mobula._settings.starter import travels

_MAX_WATCHED_PARTS = 64
"""Bounds the time that a call spends on one global."""
_WITHOUT_PARTS = (NoneType, int, float, str, FunctionType, ModuleType)


class SettingsWatch:
    """The settings that one function or class reads. Any thread may use it."""

    def __init__(self, folder: Path, comparison: Comparison) -> None:
        self._folder = folder
        self._comparison = comparison
        self._variables = sorted(comparison.variables)
        self._names: dict[str, list[str]] = defaultdict(list)
        for module, name in comparison.paths:
            self._names[module].append(name)
        self._last: tuple[list[object], list[str | None], ExpectedSettings] | None = None

    def expected(self) -> ExpectedSettings:
        """The same object while no setting changes. Raises ValueError if a worker would certainly miss a change."""
        parts, values = self._parts(), [os.environ.get(name) for name in self._variables]
        if self._last:
            old_parts, old_values, expected = self._last
            if values == old_values and len(parts) == len(old_parts) and all(map(operator.is_, parts, old_parts)):
                return expected
        expected = self._compare()
        self._last = parts, values, expected
        return expected

    def _parts(self) -> list[object]:
        parts: list[object] = []
        for module, names in self._names.items():
            parts += map(_globals_of(module).get, names)
        for module, name in self._comparison.set_by_program:
            parts += _first_parts(_globals_of(module).get(name))
        return parts

    def _compare(self) -> ExpectedSettings:
        reads = self._comparison.now()
        if reads.changed:
            raise ValueError(f"The code reads {', '.join(reads.changed)}, which this program has changed. {REMEDY}")
        for (module, name), paths in self._comparison.paths.items():
            for path in paths:
                if (shown := name_of(module, path)) not in reads.doubtful or module not in sys.modules:
                    continue
                # A changeable value may be a cache that the code fills under another name.
                is_assigned = is_constant(part_of(_globals_of(module).get(name), path[1:]))
                if is_assigned and (wanted := checksum(sys.modules[module], path, self._folder)):
                    reads.expected.append((module, path, wanted))
                else:
                    warnings.warn(
                        f"The code reads {shown}, which this program may have changed. {REMEDY}", stacklevel=1
                    )
        variables = {name: wanted for name in self._variables if (wanted := checksum_of_variable(name))}
        return ExpectedSettings(str(self._folder), reads.expected, variables)


class SourceReader:
    """Finds the settings in the source of a program. One thread at a time may use it."""

    def __init__(self, folder: Path) -> None:
        self._project = Project(folder)

    def watch(self, functions: Iterable[SentFunction], by_name: Iterable[tuple[str, str]]) -> SettingsWatch | None:
        project, walk, imported = self._project, Walk(self._project), []
        for module, name in by_name:
            walk.follow(f"{module}.{name}".split("."))
        for function in functions:
            if function.module == MAIN or project.read(function.module):
                for part in _body_of(function.code):
                    imported += walk.scan_copy(part, function.package, dict(function.modules))
        walk.variables = set(filter(travels, walk.variables))
        if not walk.read and not walk.variables:
            return None
        imports = functools.partial(project.walk_imports, *{*imported, *(module for module, _ in walk.read)})
        comparison = Comparison(project, walk, imports, self._written_by_main if walk.read else set())
        return SettingsWatch(project.folder, comparison)

    @functools.cached_property
    def _written_by_main(self) -> set[Global]:
        return self._project.written_by_main(is_imported=False)


def _globals_of(module: str) -> dict[str, Any]:
    return getattr(sys.modules.get(module), "__dict__", {})


def _first_parts(value: object) -> list[object]:
    """The value and the objects in it, the outer ones first."""
    parts = [value]
    for part in parts:
        if not isinstance(part, _WITHOUT_PARTS):
            if isinstance(part, list | tuple | set):
                inner: Iterable[object] = part
            else:
                inner = (part if isinstance(part, dict) else getattr(part, "__dict__", {})).values()
            parts += itertools.islice(inner, _MAX_WATCHED_PARTS - len(parts))
    return parts


def _body_of(code: CodeType) -> list[ast.AST]:
    """Empty without a source. Leaves out decorators and defaults, which the program has evaluated."""
    bodies = _bodies_in(_source_of(code.co_filename)).get((code.co_name, code.co_firstlineno), [])
    if len(bodies) < 2:
        return bodies
    names = names_in(code)  # they tell the lambdas of one line apart
    return [body for body in bodies if {one.attr for one in ast.walk(body) if isinstance(one, ast.Attribute)} <= names]


def _source_of(file: str) -> str:
    if file == "<string>" and sys.argv[:1] == ["-c"]:
        return dict(itertools.pairwise(sys.orig_argv)).get("-c", "")
    return "".join(linecache.getlines(file))


@functools.lru_cache(maxsize=32)
def _bodies_in(source: str) -> dict[tuple[str, int], list[ast.AST]]:
    """The bodies of all functions, by their names and first lines."""
    bodies: dict[tuple[str, int], list[ast.AST]] = defaultdict(list)
    try:
        tree = ast.parse(source)
    except (SyntaxError, ValueError):  # the file is being edited
        return {}
    for node in ast.walk(tree):
        if isinstance(node, ast.Lambda):
            bodies["<lambda>", node.lineno].append(node.body)
        elif isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            line = min((one.lineno for one in node.decorator_list), default=node.lineno)
            bodies[node.name, line].append(ast.Module(node.body, []))
    return bodies
