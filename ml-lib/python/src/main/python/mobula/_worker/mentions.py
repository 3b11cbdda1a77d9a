"""The texts in the code of a step. They name the files that native code reads, or that the code only tests for."""

import ast
import functools
import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from mobula._snapshot.code_hash import whole_modules

_LOOKUPS = {"getattr", "globals", "vars", "locals", "eval", "exec", "__dict__", "getmembers", "attrgetter"}
_LOOKUPS |= {"methodcaller", "pickle", "cloudpickle", "joblib", "dill", "hydra", "pydoc", "pkgutil", "runpy"}
"""With these, code finds a definition whose name it does not mention."""
_PLAIN_CALL = re.compile(
    r"(.*\.)?(workflow|remote|cache|lru_cache|dataclass|Path|join|dirname|resolve|timedelta|date(time)?|dict|set)(\(.*)?"
)
"""Other decorators may register their function, and other calls may read a file."""


class Mentions(NamedTuple):
    modules: list[str]
    """The files that the step may import or run, also in a child process. Their paths begin at the first root."""
    texts: set[str]
    words: set[str]

    def file_names(self) -> set[str]:
        return {name for text in self.texts for name in re.split(r"[/\s'\"=]", text) if "." in name}


@functools.cache
def of(target: str, roots: tuple[Path, ...]) -> Mentions:
    """Leaves out the definitions that the step does not mention, because they name the outputs of other steps."""
    module, _, name = target.partition(":")
    found, names, scripts = Mentions([], set(), set(name.split("."))), {module}, set[Path]()
    unused: dict[ast.stmt, str] = {}
    files: set[Path] = set()
    while True:
        for file, statements in whole_modules(sorted(names), roots).values():
            unused.update((one, _defined_by(one)) for one in statements if file not in files)
            files.add(file)
        while used := [one for one, name in unused.items() if _is_used(name, found.words)]:
            for statement in used:
                del unused[statement]
                _add(statement, found)
        if not (further := _scripts(found, {*roots, *(file.parent for file in files)}) - scripts):
            return found._replace(modules=sorted(os.path.relpath(file, roots[0]) for file in files | scripts))
        scripts |= further
        for script in further:
            with suppress(SyntaxError, ValueError):
                _add(tree := ast.parse(script.read_bytes()), found)
                names.update(_imports(tree, os.path.relpath(script.parent, roots[0]).replace(os.sep, ".")))


def _is_used(defined: str, words: set[str]) -> bool:
    return not defined or defined in words or bool(words & _LOOKUPS)


def _defined_by(statement: ast.stmt) -> str:
    """Empty for a statement that does more than define one name."""
    match statement:
        case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef(bases=[], keywords=[]):
            name, calls = statement.name, statement.decorator_list
        case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
            calls = [node.func for node in ast.walk(statement) if isinstance(node, ast.Call)]
        case _:
            return ""
    is_plain = not name.startswith("__") and all(_PLAIN_CALL.fullmatch(ast.unparse(call)) for call in calls)
    return name if is_plain else ""


def _add(tree: ast.AST, found: Mentions) -> None:
    pieces: set[ast.AST] = set()
    for node in ast.walk(tree):
        text = None
        match node:
            case ast.Name(id=word) | ast.Attribute(attr=word) | ast.alias(name=word, asname=str()):
                found.words.update(word.split("."))
            case ast.ImportFrom(module=str(word)) | ast.Import(names=[ast.alias(name=word), *_]):
                found.words.update(word.split("."))
            case ast.JoinedStr(values=values):
                pieces.update(values)
                text = "".join(str(one.value) if isinstance(one, ast.Constant) else "{}" for one in values)
            case ast.Constant(value=str(value)) if node not in pieces:
                text = value
        if text:
            found.texts.add(text.encode(errors="replace").decode())
            found.words.update(re.findall(r"\w+", text))


def _scripts(found: Mentions, folders: set[Path]) -> set[Path]:
    """The files that texts name, as `tools/load.py` or `-m tools.load`. A listing could meet withheld files."""
    paths = {path for text in found.texts for path in re.split(r"[\s'\"=;]", text) if path.endswith(".py")}
    plain = [text for text in found.texts if re.fullmatch(r"\w[\w./-]{0,200}", text)]
    paths |= {f"{folder}/{path}" for folder in plain for path in paths}
    if "subprocess" in found.words:
        paths.update(text.replace(".", "/") + end for text in plain for end in (".py", "/__main__.py"))
    files = (os.path.normpath(f"{folder}/{path}") for folder in folders for path in paths)
    return {Path(file) for file in files if os.path.isfile(file)}


def _imports(script: ast.AST, folder: str) -> Iterator[str]:
    """A script also imports from its own folder."""
    for node in ast.walk(script):
        if isinstance(node, ast.Import | ast.ImportFrom):
            for alias in node.names:
                name = f"{getattr(node, 'module', None) or ''}.{alias.name}".lstrip(".")
                yield from (name, f"{folder}.{name}".lstrip("."))
