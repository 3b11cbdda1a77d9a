"""Finds the settings that code reads besides its arguments, and that a worker would see with other values."""

import ast
import functools
import os
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator
from importlib.util import resolve_name
from pathlib import Path
from types import ModuleType
from typing import NamedTuple

from mobula._settings.checksums import Expected, checksum, name_of, part_of
from mobula._snapshot import Version, code_hash, reader

_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_DEFINITIONS = (*_FUNCTIONS, ast.ClassDef)
_IMPORTS = (ast.Import, ast.ImportFrom)
_CHANGES = {"add", "append", "clear", "discard", "extend", "insert", "pop", "remove", "setdefault", "sort", "update"}
ARGUMENT_READERS = {"argv", "parse_args", "parse_known_args"}
_ANY_NAME = "__dict__"
"""Stands for the computed name that `setattr` or `globals()` writes."""

Global = tuple[str, str]
"""A module and a name in it."""


class Reads(NamedTuple):
    variables: set[str]
    """The environment variables that the code names."""
    changed: list[str]
    """The globals that the main program has certainly changed."""
    doubtful: list[str]
    """The globals that it may have changed, and that cannot be compared."""
    expected: list[Expected]
    """The other globals that it may have changed: the module, the path and the checksum that a worker must find."""


def comparison_of(target: str, folder: Path, snapshot: dict[str, Version]) -> "Comparison":
    """Follows the names in the function `module:name` through the modules in the folder. Runs none of their code."""
    project = Project(folder)
    code, imports = _walks(project, target, snapshot)
    is_main_imported = project.main in project.imported_by(target.partition(":")[0])
    return Comparison(project, code, lambda: imports, project.written_by_main(is_imported=is_main_imported))


class Comparison:
    """Compares the globals that some code reads with those of a new import. Leaves out those that the code writes."""

    def __init__(
        self, project: "Project", code: "Walk", imports: Callable[[], "Walk"], written_by_main: set[Global]
    ) -> None:
        """`imports` may read the whole project, so it is called only for a suspect."""
        self._project, self._imports = project, functools.cache(imports)
        self.variables = {
            name for name in code.variables - code.own_variables if name not in self._imports().own_variables
        }
        self.paths = {
            one: sorted(code.read[one])
            for one in sorted(code.read.keys() - code.written)
            if project.modules[one[0]].by_name[one[1]] and (one[0], _ANY_NAME) not in code.written
        }
        self.reads_arguments, self._written_by_main = code.reads_arguments, written_by_main
        has_arguments = len(sys.argv) > 1
        self.set_by_program = {
            one for one in self.paths if one in written_by_main or (has_arguments and project.comes_from_arguments(one))
        }

    def loaded(self) -> list[tuple[str, tuple[str, ...], ModuleType | None]]:
        """The name of the module and the path of each read, with the module if this program has imported it."""
        return [(one[0], path, self._project.loaded(one)) for one, paths in self.paths.items() for path in paths]

    def from_arguments(self) -> set[str]:
        """The reads of globals that the import computes from the command line, and that the program leaves alone."""
        return {
            name_of(one[0], path) for one in self.set_by_program - self._written_by_main for path in self.paths[one]
        }

    def now(self) -> Reads:
        reads = Reads(set(self.variables), [], [], [])
        for one, paths in self.paths.items():
            if (own := self._project.loaded(one)) is None:
                continue
            is_set = one in self.set_by_program
            for path in paths:
                differs = self._project.differs(one, path)
                if differs is not None and (differs or is_set) and one in self._imports().written:
                    differs = None
                if differs:
                    (reads.changed if is_set else reads.doubtful).append(name_of(one[0], path))
                elif differs is None and is_set:
                    if (expected := checksum(own, path, self._project.folder)) is None:
                        reads.doubtful.append(name_of(one[0], path))
                    else:
                        reads.expected.append((one[0], path, expected))
        return reads


class WorkflowGlobals:
    """The globals that a workflow changes, in its function or in an import that a task's worker does not repeat."""

    def __init__(self, target: str, folder: Path) -> None:
        """Call it before the function runs."""
        self._project, self._folder = Project(folder), folder
        self._snapshot = reader.versions_in(folder)
        self._digests_at_start = self._digests(target)
        code, self._imports = _walks(self._project, target, self._snapshot)
        written = list(code.read) if reader.global_of(target) else code.written  # a snapshot has no source to search
        self._at_start = {(one, path): self._checksum(one, path) for one in written for path in code.read[one]}
        self._suspects: dict[str, list[tuple[Global, tuple[str, ...], bool]]] = {}

    def expected_by(self, task: str) -> list[Expected]:
        """The values that the task's worker must have. Raises ValueError if its snapshot has other values."""
        for name, digest in self._digests(task).items():
            if self._digests_at_start.setdefault(name, digest) != digest:
                raise ValueError(
                    f"The task reads {name}, which the workflow has changed. A task runs in another process, with the"
                    " globals of the upload. Pass the value as an argument"
                )
        if not self._at_start and not self._imports.written:
            return []  # reading the source of the task is slow
        if task not in self._suspects:
            code, imports = _walks(self._project, task, self._snapshot)
            by_import = self._imports.written - imports.written
            self._suspects[task] = [
                (one, path, one in by_import)
                for one in sorted(code.read.keys() - code.written)
                for path in sorted(code.read[one])
                if one in by_import or (one, path) in self._at_start
            ]
        return [
            (one[0], path, now)
            for one, path, is_by_import in self._suspects[task]
            if (now := self._checksum(one, path)) and (is_by_import or now != self._at_start[one, path])
        ]

    def _digests(self, target: str) -> dict[str, str]:
        """Describes the present values of the snapshot's globals that the target reads."""
        if reader.global_of(target) not in self._snapshot:
            return {}
        from mobula._snapshot.versions import Describer  # needs cloudpickle

        names = [name for used in reader.reached_by(target, self._snapshot) if (name := reader.global_of(used))]
        return {one: Describer(()).of_global(one, reader.main_globals().get(one)).digest for one in names}

    def _checksum(self, one: Global, path: tuple[str, ...]) -> str | None:
        module = self._project.loaded(one)
        return None if module is None else checksum(module, path, self._folder)


def _walks(project: "Project", target: str, snapshot: dict[str, Version]) -> tuple["Walk", "Walk"]:
    """The code of `module:name` in the project's files, and the code that the imports of their modules run."""
    code = Walk(project)
    used = [one.partition(":") for one in reader.reached_by(target, snapshot) if not reader.global_of(one)]
    for module, _, name in used:
        code.follow([*module.split("."), *name.split(".")])
    return code, project.walk_imports(*(module for module, _, _ in used))


class _Module:
    def __init__(self, name: str, file: Path) -> None:
        self.package = name if file.name == "__init__.py" else name.rpartition(".")[0]
        self.body: list[ast.stmt] = []
        self.guarded: list[ast.stmt] = []
        """The statements under `if __name__ == "__main__"`."""
        for statement in ast.parse(file.read_bytes()).body:
            if isinstance(statement, ast.If) and ast.unparse(statement.test) == "__name__ == '__main__'":
                self.guarded += statement.body
                self.body += statement.orelse
            else:
                self.body.append(statement)
        self.by_name: dict[str, list[ast.stmt]] = defaultdict(list)
        for statement in self.body:
            for bound in {statement.name} if isinstance(statement, _DEFINITIONS) else _bound_in(statement):
                self.by_name[bound].append(statement)

    @functools.cached_property
    def imports(self) -> list[str]:
        return [loaded for statement in self.body for _, _, loaded in _imports_in(statement, self.package)]


class Project:
    def __init__(self, folder: Path) -> None:
        self.folder = folder.resolve()
        self._roots = [self.folder / "src", self.folder, *code_hash.known_roots]
        self.modules: dict[str, _Module] = {}
        file = Path(getattr(sys.modules.get("__main__"), "__file__", None) or "/").resolve()
        inside = [file.relative_to(root) for root in self._roots if file.is_relative_to(root) and file.suffix == ".py"]
        self.main = ".".join(inside[0].with_suffix("").parts) if inside else None

    def read(self, name: str) -> _Module | None:
        """None for a module outside the project, and for one with a mistake, which the upload reports."""
        if name in self.modules:
            return self.modules[name]
        path = name.replace(".", "/")
        for file in (f"{root}/{end}" for root in self._roots for end in (f"{path}/__init__.py", f"{path}.py")):
            if name not in self.modules and path and "[" not in path and os.path.isfile(file):
                try:
                    self.modules[name] = _Module(name, Path(file))
                except (SyntaxError, ValueError):
                    break
        return self.modules.get(name)

    def imported_by(self, *first: str) -> list[str]:
        """The modules of the project that a worker may import with the first ones."""
        found: list[str] = []
        due = list(first)
        for path in due:
            for name in (".".join(path.split(".")[: end + 1]) for end in range(path.count(".") + 1)):
                if name not in found and (module := self.read(name)):
                    found.append(name)
                    due += module.imports
        return found

    def walk_imports(self, *first: str) -> "Walk":
        """The code that the import of these modules runs."""
        walk = Walk(self)
        for loaded in self.imported_by(*first):
            for statement in self.modules[loaded].body:
                for part in statement.decorator_list if isinstance(statement, _DEFINITIONS) else [statement]:
                    walk.scan(loaded, part)
        return walk

    def written_by_main(self, *, is_imported: bool) -> set[Global]:
        """The globals that the main program writes. If workers import its file, only the guarded part counts."""
        walk = Walk(self)
        if self.main is not None and (main := self.read(self.main)):
            statements = main.guarded + ([] if is_imported else main.body)
            run = ast.Module([statement for statement in statements if not isinstance(statement, _DEFINITIONS)], [])
            walk.scan(self.main, run, assigns=True)
        return walk.written

    def loaded(self, one: Global) -> ModuleType | None:
        """The module in this program, if it has the global."""
        loaded = sys.modules.get("__main__" if one[0] == self.main else one[0])
        file = getattr(getattr(loaded, "__loader__", None), "path", getattr(loaded, "__file__", None))
        is_own = file is not None and one[1] in vars(loaded) and Path(file).resolve().is_relative_to(self.folder)
        return loaded if is_own else None

    def is_number_or_text(self, one: Global) -> bool:
        """A write to such a global replaces it in this module, also if it was imported from another."""
        return isinstance(getattr(self.loaded(one), one[1], None), int | float | str)

    def differs(self, one: Global, path: tuple[str, ...]) -> bool | None:
        """Whether a part of a global now differs from the literal that defines it. None without such a definition."""
        match self.modules[one[0]].by_name[one[1]]:
            case [ast.Assign([ast.Name()], value) | ast.AnnAssign(ast.Name(), _, ast.expr() as value)]:
                try:
                    literal = part_of(ast.literal_eval(value), path[1:])
                    now = part_of(vars(self.loaded(one))[one[1]], path[1:])
                    return type(now) is not type(literal) or bool(now != literal)
                except (ValueError, TypeError):
                    return None
        return None

    def comes_from_arguments(self, one: Global) -> bool:
        """Whether the import computes the global from the command line."""
        walk = Walk(self)
        for statement in self.modules[one[0]].by_name[one[1]]:
            if not isinstance(statement, _DEFINITIONS):
                walk.scan(one[0], statement)
        return walk.reads_arguments


class Walk:
    """The globals and variables that some code, and all code that it names, reads and writes."""

    def __init__(self, project: Project) -> None:
        self._project = project
        self._followed: set[tuple[str, tuple[str, ...], bool]] = set()
        self._scanned: set[ast.AST] = set()
        self.read: dict[Global, set[tuple[str, ...]]] = defaultdict(set)
        """The paths by which each global is read. Each begins with its name."""
        self.reads_arguments = False
        self.written: set[Global] = set()
        self.variables: set[str] = set()
        self.own_variables: set[str] = set()

    def follow(self, path: list[str], *, writes: bool = False) -> None:
        for end in range(len(path) - 1, 0, -1):
            if self._project.read(module := ".".join(path[:end])):
                self._use(module, path[end:], writes)
                return

    def scan(self, module: str, node: ast.AST, *, assigns: bool = False) -> None:
        """`assigns` says that the assignments outside of functions are changes, and no definitions."""
        if node in self._scanned:
            return
        self._scanned.add(node)
        declared = {name for one in ast.walk(node) if isinstance(one, ast.Global) for name in one.names}
        bound, uses = _bound_in(node), list(_uses(node))
        changed = declared & (bound | {path[0] for path, _ in uses if len(path) > 1})  # `global` may only read
        self.written |= {(module, name) for name in changed | (bound if assigns else set())}
        local = bound - declared if isinstance(node, _DEFINITIONS) else set()
        imported = {name: path for name, path, _ in _imports_in(node, self._project.modules[module].package)}
        for one in ast.walk(node):
            self._note_variable(one)
            self.reads_arguments |= getattr(one, "attr", getattr(one, "id", "")) in ARGUMENT_READERS
        for path, writes in uses:
            if path[0] in imported:
                self.follow(imported[path[0]] + path[1:], writes=writes)
            elif path[0] not in local:
                self._use(module, path, writes)

    def scan_copy(self, body: ast.AST, package: str, modules: dict[str, str]) -> list[str]:
        """Scans a function that travels with its variables, of which only the modules stay behind.

        Returns the modules that a worker imports for it.
        """
        imports = list(_imports_in(body, package))
        origins = {name: module.split(".") for name, module in modules.items()}
        origins |= {name: path for name, path, _ in imports}
        for one in ast.walk(body):
            self._note_variable(one)
        for path, writes in _uses(body):
            if path[0] in origins:
                self.follow(origins[path[0]] + path[1:], writes=writes)
        return [*modules.values(), *(loaded for _, _, loaded in imports)]

    def _use(self, module: str, path: list[str], writes: bool) -> None:
        if (module, tuple(path[:8]), writes) in self._followed:  # the length ends a circle of imports
            return
        self._followed.add((module, tuple(path[:8]), writes))
        source = self._project.modules[module]
        statements = source.by_name[path[0]]
        self.read[module, path[0]].add(tuple(path))
        is_imported = any(isinstance(statement, _IMPORTS) for statement in statements)
        if writes and (not is_imported or self._project.is_number_or_text((module, path[0]))):
            self.written.add((module, path[0]))
        for star in () if statements else source.by_name["*"]:
            for name, origin, _ in _imports_in(star, source.package):
                if name == "*":
                    self.follow(origin[:-1] + path, writes=writes)
        for statement in statements:
            if not isinstance(statement, _DEFINITIONS):
                for name, origin, _ in _imports_in(statement, source.package):
                    if name == path[0]:
                        self.follow(origin + path[1:], writes=writes)
            self.scan(module, statement)

    def _note_variable(self, node: ast.AST) -> None:
        match node:
            case ast.Subscript(owner, ast.Constant(str(name)), context) if _path(owner)[-1:] == ["environ"]:
                (self.variables if isinstance(context, ast.Load) else self.own_variables).add(name)
            case ast.Compare(ast.Constant(str(name)), [_], [owner]) if _path(owner)[-1:] == ["environ"]:
                self.variables.add(name)
            case ast.Call(function, [ast.Constant(str(name)), *rest]):
                if _path(function)[-1:] == ["getenv"] or _path(function)[-2:] == ["environ", "get"]:
                    self.variables.add(name)
                elif _path(function)[-2:] == ["environ", "setdefault"] and not _overrides(name, rest):
                    self.own_variables.add(name)


def _overrides(variable: str, default: list[ast.expr]) -> bool:
    """Whether this program has the variable with another value than its literal default."""
    return any(isinstance(one, ast.Constant) and os.environ.get(variable) not in (None, one.value) for one in default)


def _imports_in(node: ast.AST, package: str) -> Iterator[tuple[str, list[str], str]]:
    """For each imported name: the name, the path for which it stands, and the path that the import loads."""
    due = [node]
    for one in due:
        due += (part for part in ast.iter_child_nodes(one) if not isinstance(part, ast.expr))
        if isinstance(one, ast.Import):
            for alias in one.names:
                path = alias.name.split(".")
                yield alias.asname or path[0], path if alias.asname else path[:1], alias.name
        elif isinstance(one, ast.ImportFrom) and one.level <= package.count(".") + bool(package):
            base = resolve_name("." * one.level + (one.module or ""), package)
            for alias in one.names:
                yield alias.asname or alias.name, [*base.split("."), alias.name], f"{base}.{alias.name}"


def _uses(code: ast.AST) -> Iterator[tuple[list[str], bool]]:
    """The longest paths in the code, and whether it changes them."""
    covered: set[ast.AST] = set()
    for node in ast.walk(code):  # gives a node before its parts
        path, writes = [], False
        match node:
            case ast.Call(ast.Attribute(owner, method)) if method in _CHANGES:
                path, writes = _path(owner), True
            case ast.Call(ast.Name("setattr"), [owner, ast.Constant(str(name)), _]) if _path(owner):
                path, writes = [*_path(owner), name], True
            case ast.Call(ast.Name("setattr"), [owner, *_]) if _path(owner):
                path, writes = [*_path(owner), _ANY_NAME], True
            case ast.Call(ast.Attribute(owner, "get") as method, [key, *_]) if _path(owner) and _key(key) != "[]":
                yield [*_path(owner), _key(key)], False
                covered.add(method)
            case ast.Attribute(owner, _, context) | ast.Subscript(owner, _, context):
                path, writes = _path(node), not isinstance(context, ast.Load)
                covered.add(owner)
            case ast.Name(name, ast.Load()):
                path = [name]
        if path and (writes or node not in covered):
            yield path, writes


def _path(node: ast.AST) -> list[str]:
    """`a.b[0][i]` gives `a`, `b`, `[0]` and `[]`. Empty unless it begins with a name."""
    match node:
        case ast.Name(name):
            return [name]
        case ast.Call(ast.Name("globals")):
            return [_ANY_NAME]
        case ast.Attribute(owner, name) if inner := _path(owner):
            return [*inner, name]
        case ast.Subscript(owner, key) if inner := _path(owner):
            return [*inner, _key(key)]
    return []


def _key(node: ast.AST) -> str:
    return repr([node.value] if isinstance(node, ast.Constant) and isinstance(node.value, str | int) else [])


def _bound_in(node: ast.AST) -> set[str]:
    names = set()
    for one in ast.walk(node):
        if isinstance(one, ast.Name) and not isinstance(one.ctx, ast.Load):
            names.add(one.id)
        elif isinstance(one, ast.arg):
            names.add(one.arg)
        elif isinstance(one, ast.alias):
            names.add(one.asname or one.name.partition(".")[0])
        elif isinstance(one, _DEFINITIONS) and one is not node:
            names.add(one.name)
    return names
