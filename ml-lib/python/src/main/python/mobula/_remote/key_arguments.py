"""Lets the arguments of a key's call travel like a state, because another version or program may receive them.

Objects of the user's classes then get the key's own version of their class. All other objects travel as in any call.
"""

import io
import operator
import pickle
from collections.abc import Callable
from typing import Any

from mobula._remote import shapes, state, state_readers
from mobula._remote.refs import ObjectRef

_Parts = dict[tuple[str, str], Any]
_WITHOUT_OBJECTS = (str, bytes, int, float, bool, type(None), ObjectRef)


def wrapped(values: list[Any]) -> list[Any] | None:
    """Values that turn into the given ones when a key loads them. None if these contain no class of the user's."""
    chosen = {place: value for place, value in enumerate(values) if type(value) not in _WITHOUT_OBJECTS}
    if not chosen:
        return None
    stream = io.BytesIO()
    pickler = _OwnObjectsPickler(stream)
    try:
        pickler.dump(chosen)
    except Exception:  # the usual pickler says why, or knows a way
        return None
    if not pickler.classes:
        return None
    whole = _Call(_read, shapes.add_to(stream.getvalue(), pickler.classes), pickler.parts)
    return [_Call(operator.getitem, whole, place) if place in chosen else value for place, value in enumerate(values)]


def _read(pickled: bytes, parts: _Parts) -> Any:
    """Saved sends name this function."""

    def find(module: str, name: str) -> Any:
        own = state.own_version_of(module, name)
        return parts[module, name] if own is None else own

    return state_readers.read(pickled, find).value


class _Call:
    """It is loaded as the result of a call."""

    def __init__(self, function: Callable[..., Any], *arguments: Any) -> None:
        self._call = function, arguments

    def __reduce__(self) -> Any:
        return self._call


class _OwnObjectsPickler(pickle.Pickler):
    """Pickles the user's objects and the collections around them. It names each class and other object as a part."""

    def __init__(self, stream: io.BytesIO) -> None:
        super().__init__(stream, 5)
        self.classes: list[type] = []
        self.parts: _Parts = {}

    def reducer_override(self, part: Any) -> Any:
        name = "", str(len(self.parts))
        if not isinstance(part, type):
            if part is state._named or type(part).__module__ == "collections" or shapes.is_own(type(part)):
                return NotImplemented
        elif shapes.is_own(part) and (part.__module__, part.__qualname__) not in self.parts:
            name = part.__module__, part.__qualname__
            self.classes.append(part)
        self.parts[name] = part
        return state._named, name
