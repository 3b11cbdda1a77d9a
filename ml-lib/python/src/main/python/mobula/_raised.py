"""Carries a user's exception to another process, where it is raised as its own class. Runs store the name of `make`."""

import contextlib
import os
import pickle
import traceback
import types
from collections.abc import Callable
from typing import Any


def pickled(error: BaseException, dumps: Callable[[object], bytes]) -> bytes:
    """Empty if the exception cannot be pickled."""
    with contextlib.suppress(Exception):
        plain = dumps(error)
        # Pickle calls the constructor with `args`, which fails or changes the text for many classes.
        if str(pickle.loads(plain)) == str(error):
            return plain
    with contextlib.suppress(Exception):
        return dumps(_WithoutConstructor(error))
    return b""


class _WithoutConstructor:
    def __init__(self, error: BaseException) -> None:
        self._error = error

    def __reduce__(self) -> tuple[Any, ...]:
        return make, (type(self._error), self._error.args, _attributes(self._error))


def _attributes(error: BaseException) -> dict[str, Any]:
    """Also those that are not in its `__dict__`, such as `errno`."""
    members = (item for kind in type(error).__mro__ for item in vars(kind).items())
    names = [name for name, member in members if isinstance(member, types.MemberDescriptorType)]
    return {name: value for name in names if (value := getattr(error, name, None)) is not None} | vars(error)


def make(kind: type[BaseException], args: tuple[Any, ...], attributes: dict[str, Any]) -> BaseException:
    error = kind.__new__(kind, *args)
    for name, value in {"args": args, **attributes}.items():
        with contextlib.suppress(AttributeError):  # `__new__` has set those that are read-only
            BaseException.__setattr__(error, name, value)  # also for a frozen dataclass
    return error


def keeps_its_class(cause: BaseException) -> bool:
    """A StopIteration would silently end the loop in which the caller gets its results."""
    return isinstance(cause, Exception) and not isinstance(cause, StopIteration | StopAsyncIteration)


def of_both_classes(
    cause: BaseException, own: type[Exception], attributes: dict[str, Any], methods: dict[str, Any]
) -> BaseException | None:
    """A copy of the cause that is also of Mobula's own class. None if the class of the cause allows no subclass."""
    kind = type(cause)
    bases = (own,) if issubclass(own, kind) else (kind, own)
    # As members of the class, the names hide the properties of the cause.
    members = dict.fromkeys(attributes) | methods | {"__module__": kind.__module__, "__qualname__": kind.__qualname__}
    try:
        return make(type(kind.__name__, bases, members), cause.args, _attributes(cause) | attributes)
    except TypeError:
        return None


def summary(error: BaseException) -> str:
    """For example `KeyError: 'age'`."""
    try:
        text = str(error)
    except Exception:
        text = "(its text cannot be printed)"
    return type(error).__name__ + (": " + text if text else "")


def type_name(kind: type) -> str:
    """The name under which users know a class, such as `mobula.BadInput` or `ValueError`."""
    module = "mobula" if kind.__module__.startswith("mobula._") else kind.__module__
    return kind.__qualname__ if module == "builtins" else f"{module}.{kind.__qualname__}"


def without_own_frames(error: BaseException) -> traceback.TracebackException:
    """The traceback without the frames of this package and of the import machinery, also in its causes."""
    first = traceback.TracebackException.from_exception(error)
    report: traceback.TracebackException | None = first
    while report is not None:
        report.stack[:] = [frame for frame in report.stack if not _is_machinery(frame.filename)]
        report = report.__cause__ or report.__context__
    return first


def _is_machinery(file: str) -> bool:
    private = os.path.join(os.path.dirname(__file__), "_")
    return file.startswith((private, "<frozen importlib", "<frozen runpy")) or file.endswith("/importlib/__init__.py")


def line_of_user(report: traceback.TracebackException) -> traceback.FrameSummary | None:
    """The innermost frame outside the standard library and the installed packages, or else the outermost frame."""
    standard = (os.path.join(os.path.dirname(os.__file__), ""), "<frozen ", "<string>")
    for frame in reversed(report.stack):
        # Compiled extensions name their sources by relative paths.
        is_library = frame.filename.startswith(standard) or frame.filename.endswith((".pyx", ".pxi"))
        if not is_library and "-packages/" not in frame.filename:
            return frame
    return report.stack[0] if report.stack else None
