"""Objects that take the place of values which have not reached a worker, and fail at their use."""

import functools
import sys
from typing import NoReturn

from mobula._snapshot.module_path import is_own

_OPERATIONS = (
    "getattr setattr call bool str format fspath int float index len iter next contains getitem setitem delitem hash"
    " enter aenter await aiter reduce_ex eq ne lt le gt ge neg add sub mul truediv floordiv mod pow matmul and or"
    " radd rsub rmul rtruediv rfloordiv rmod rpow rmatmul rand ror exit aexit"
)


def stand_in(message: str, *, can_be_pickled: bool = False) -> object:
    """Libraries may ask for its class and its `repr`, because some look at all objects of a module."""

    def fail(*_: object, **__: object) -> NoReturn:
        raise RuntimeError(message)  # no AttributeError, which `getattr` with a default would swallow

    def unless_of_user(answer: object) -> object:
        return fail() if is_own(sys._getframe(2).f_code.co_filename) else answer

    members: dict[str, object] = {f"__{name}__": fail for name in _OPERATIONS.split()}
    members["__class__"] = property(lambda self: unless_of_user(type(self)))
    members["__repr__"] = lambda _: unless_of_user(f"<{message}>")
    if can_be_pickled:
        members["__reduce_ex__"] = lambda *_: (functools.partial(stand_in, can_be_pickled=True), (message,))
    return type("ValueThatHasNotArrived", (), {"__slots__": (), "__module__": __name__, **members})()


def for_arguments(count: int, remedy: str) -> list[object]:
    """For `sys.argv[1:]`, which `multiprocessing` pickles for its children."""
    message = f"The code reads the program's command line, which this worker lacks. {remedy}"
    return [stand_in(message, can_be_pickled=True)] * count
