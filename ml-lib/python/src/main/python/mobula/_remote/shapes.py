"""The fields and members that the user's classes had when a state was saved.

They are a text at the start of the state's pickle, which `pickle` itself drops. So every release reads such a state.
"""

import dis
import enum
import functools
import inspect
import json
import pickle
import re
import struct
import sys
from collections.abc import Iterable
from types import FunctionType
from typing import Any, cast

from mobula._names import MAIN, annotations_of
from mobula._snapshot import module_path

FROZEN_SLOTS = "object with frozen slots"
OWN_STATE = "object with __setstate__"
PYDANTIC = "pydantic model"

_START = pickle.PROTO + bytes([5]) + pickle.BINUNICODE
_LENGTH = struct.Struct("<I")
_NO_FIELD = re.compile("ClassVar|InitVar|KW_ONLY")


class Shape(dict[str, str]):
    """The type of each field, or the value of each member of an enum. A field that is only assigned has no type."""

    def __init__(self, layout: str = "", parts: Iterable[tuple[str, str]] = ()) -> None:
        super().__init__(parts)
        self.layout = layout
        """The way in which the class is pickled. Empty if it is unknown, or if the class is a library's."""

    def equals(self, other: "Shape") -> bool:
        """The order counts too."""
        return (self.layout, *self.items()) == (other.layout, *other.items())


def name_of(kind: type) -> str:
    return f"{kind.__module__}:{kind.__qualname__}"


def is_own(kind: type) -> bool:
    """A library is responsible for the pickles of its own classes."""
    if kind.__module__ == MAIN or kind.__module__ not in sys.modules:
        return True
    file = getattr(sys.modules[kind.__module__], "__file__", None)
    return file is not None and module_path.is_own(file)


def fields_of(kind: type) -> dict[str, Any]:
    """The fields that a class declares, with their annotations."""
    fields = dict.fromkeys(getattr(kind, "_fields", ()) if issubclass(kind, tuple) else ())
    for base in filter(is_own, reversed(kind.__mro__)):
        slots = vars(base).get("__slots__", ())
        fields |= dict.fromkeys([slots] if isinstance(slots, str) else slots) | annotations_of(base)
    return {
        name: hint for name, hint in fields.items() if not name.startswith("__") and not _NO_FIELD.search(str(hint))
    }


@functools.lru_cache(maxsize=1024)
def shape_of(kind: type) -> Shape:
    if not is_own(kind):
        return Shape()
    if issubclass(kind, enum.Enum):
        return Shape("enum", ((name, repr(member.value)) for name, member in kind.__members__.items()))
    types = {name: hint.__name__ if type(hint) is type else str(hint) for name, hint in fields_of(kind).items()}
    layout = _layout_of(kind)
    assigned = sorted(_assigned_by(kind) - types.keys()) if layout == "object" else []
    return Shape(layout, (types | dict.fromkeys(assigned, "")).items())


def _assigned_by(kind: type) -> set[str]:
    """The attributes that the methods of a class set, as in `self.points = 0`."""
    names: set[str] = set()
    for base in filter(is_own, kind.__mro__):
        for part in vars(base).values():
            method = part.fset if isinstance(part, property) else part
            if isinstance(method, FunctionType | classmethod | staticmethod):
                code = getattr(inspect.unwrap(cast(Any, method)), "__code__", None)
                steps = dis.get_instructions(code) if code else ()
                names.update(step.argval for step in steps if step.opname == "STORE_ATTR")
    return {name for name in names if not inspect.isdatadescriptor(inspect.getattr_static(kind, name, None))}


def _layout_of(kind: Any) -> str:
    """The layouts that begin with `object` can read each other's pickles."""
    if issubclass(kind, tuple) and hasattr(kind, "_fields"):
        return "named tuple"
    if not hasattr(kind, "__setstate__"):
        return "object with slots" if getattr(kind, "__slots__", ()) else "object"
    known = {"dataclasses": FROZEN_SLOTS, "pydantic.main": PYDANTIC}
    return known.get(getattr(kind.__setstate__, "__module__", ""), OWN_STATE)


def add_to(pickled: bytes, classes: Iterable[type]) -> bytes:
    shapes = {name_of(kind): [shape.layout, shape] for kind in classes if (shape := shape_of(kind)).layout}
    if not shapes:
        return pickled
    text = json.dumps(shapes, separators=(",", ":")).encode()
    return b"".join([_START, _LENGTH.pack(len(text)), text, pickle.POP, pickled])


def stored_in(saved: bytes) -> dict[str, Shape]:
    """By `name_of` each class. Empty for a pickle without shapes."""
    if not saved.startswith(_START):
        return {}
    begin = len(_START) + _LENGTH.size
    end = begin + _LENGTH.unpack_from(saved, len(_START))[0]
    stored = json.loads(saved[begin:end]) if saved[end : end + 1] == pickle.POP else {}
    return {name: Shape(layout, parts.items()) for name, (layout, parts) in stored.items()}
