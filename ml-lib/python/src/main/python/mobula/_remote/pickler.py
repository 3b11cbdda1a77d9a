"""Cloudpickle, with two corrections. The factories of detached actors name the functions of this module."""

import functools
import io
import types
import weakref
from collections.abc import Callable
from typing import Any

import cloudpickle

_is_defined_here: "weakref.WeakKeyDictionary[type, bool]" = weakref.WeakKeyDictionary()


class Pickler(cloudpickle.Pickler):  # type: ignore[misc]
    def reducer_override(self, part: Any) -> Any:
        if type(part) is types.CodeType:  # cloudpickle drops the name of the file, which tracebacks need
            return _in_file, (part.co_filename, *self.dispatch_table[types.CodeType](part))
        reduced = super().reducer_override(part)
        match reduced:
            case (make, arguments, state, None, None, fill) if isinstance(part, type):
                _is_defined_here.setdefault(part, True)
                return make, arguments, state, None, None, functools.partial(_fill_class, fill)
        return reduced


def dumps(value: Any) -> bytes:
    stream = io.BytesIO()
    Pickler(stream).dump(value)
    return stream.getvalue()


def _in_file(file: str, make: Callable[..., types.CodeType], arguments: tuple[Any, ...]) -> types.CodeType:
    return make(*arguments).replace(co_filename=file)


def _fill_class(fill: Callable[[type, Any], object], kind: type, state: Any) -> None:
    """A class that comes back keeps its own methods. Their copies would read old copies of the globals."""
    if not _is_defined_here.setdefault(kind, False):
        fill(kind, state)
