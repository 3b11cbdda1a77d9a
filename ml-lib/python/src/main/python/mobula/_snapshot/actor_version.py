"""The version of an actor's class, which is equal in each run of one script, and in its workers."""

import dis
import inspect
import sys
from collections.abc import Iterator
from types import CodeType, FunctionType
from typing import NamedTuple

from mobula._snapshot.versions import Describer


class ActorVersion(NamedTuple):
    python: tuple[int, int]
    digest: str

    def differs_from(self, other: "ActorVersion") -> bool:
        """Another Python compiles the same source to other instructions."""
        return self.python == other.python and self.digest != other.digest


def version_of(kind: type) -> ActorVersion:
    """Counts the code of the class, and the code of its top package that it names. No value of a variable counts."""
    package = _package(kind)
    due: list[object] = [kind]
    codes: dict[str, CodeType] = {}
    for part in due:
        if isinstance(part, FunctionType):
            codes[f"{part.__module__}:{part.__qualname__}"] = part.__code__
        for used in _used_by(part):
            if isinstance(used, type | FunctionType) and _package(used) == package and used not in due:
                due.append(used)
    return ActorVersion(sys.version_info[:2], Describer(()).of(sorted(codes.items())).digest)


def _used_by(part: object) -> Iterator[object]:
    if isinstance(part, type):
        yield from part.__bases__
        members = (member.fget if isinstance(member, property) else member for member in vars(part).values())
        yield from (_unwrapped(member) for member in members)
    elif isinstance(part, FunctionType):
        yield from (_unwrapped(part.__globals__.get(name)) for name in _names(part.__code__))


def _unwrapped(value: object) -> object:
    """Looks only at functions, because other objects may compute any attribute."""
    if isinstance(value, staticmethod | classmethod):
        value = value.__func__
    return inspect.unwrap(value) if isinstance(value, FunctionType) else value


def _names(code: CodeType) -> Iterator[str]:
    yield from (one.argval for one in dis.get_instructions(code) if one.opname == "LOAD_GLOBAL")
    for inner in code.co_consts:
        if isinstance(inner, CodeType):
            yield from _names(inner)


def _package(part: type | FunctionType) -> str:
    return str(part.__module__).partition(".")[0]
