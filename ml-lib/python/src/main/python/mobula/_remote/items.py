"""Reads the items of a map. Each item and result is copied at once, because its maker may reuse the object."""

import contextvars
import io
import itertools
import math
import pickle
import threading
import time
import types
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from mobula._errors import MobulaError
from mobula._protocol.packing import Inside, cannot_travel
from mobula._remote.actors import ActorClass
from mobula._remote.code import Constant
from mobula._remote.functions import RemoteFunction
from mobula._remote.watch import VariableWatch
from mobula._snapshot.by_value import Pickler
from mobula._values import moved_paths

_OBJECT_BYTES = 48
_SHARED = (type, types.FunctionType, Constant, Inside)
_WATCHED = (type, types.FunctionType, RemoteFunction, ActorClass)

_shared: contextvars.ContextVar[list[Any]] = contextvars.ContextVar("shared")


def freeze(value: Any) -> tuple[Any, int]:
    """A form of the value that cannot change, and its rough size. Only a pickled value becomes a tuple."""
    kind = type(value)
    if kind is int:
        return value, _OBJECT_BYTES + value.bit_length() // 8
    if kind is float or kind is bool or value is None:
        return value, _OBJECT_BYTES
    if kind is str or kind is bytes:
        return value, _OBJECT_BYTES + len(value)
    stream = io.BytesIO()
    pickler = _SharingPickler(stream, 5)
    pickler.shared = []
    try:
        pickler.dump(value)
    except (TypeError, pickle.PicklingError) as error:
        raise cannot_travel(f"A {kind.__name__}", error) from None
    return (moved_paths.leaving(stream.getvalue()), pickler.shared), 3 * _OBJECT_BYTES + stream.tell()


def thaw(frozen: Any) -> Any:
    """A new copy of the value."""
    if type(frozen) is not tuple:
        return frozen
    token = _shared.set(frozen[1])
    try:
        return pickle.loads(moved_paths.arriving(memoryview(frozen[0])))
    finally:
        _shared.reset(token)


def code_of(frozen: list[Any]) -> list[Any]:
    """The distinct functions and classes that the frozen values share."""
    parts = {id(part): part for one in frozen if type(one) is tuple for part in one[1]}
    return [part for part in parts.values() if isinstance(part, _WATCHED)]


class _SharingPickler(Pickler):
    """Leaves code and refs to the pickle of the whole batch, which has each of them once."""

    shared: list[Any]

    def reducer_override(self, part: Any) -> Any:
        if part is _shared_at:
            return NotImplemented
        is_closure = isinstance(part, types.FunctionType) and part.__closure__  # its maker may assign its variables
        if is_closure or not isinstance(part, _SHARED):
            return super().reducer_override(part)
        self.shared.append(part)
        return _shared_at, (len(self.shared) - 1,)


def _shared_at(position: int) -> Any:
    return _shared.get()[position]


class Items(NamedTuple):
    first: int
    """The index in the whole input."""
    frozen: list[Any]
    size: int
    watch: VariableWatch
    """Has the code of these items that the watch of their source leaves out."""

    def slice(self, start: int, end: int) -> "Items":
        size = self.size * (end - start) // len(self.frozen)
        return Items(self.first + start, self.frozen[start:end], size, self.watch)


class Limit(NamedTuple):
    """A batch is due when it reaches one of these."""

    items: int
    size: int
    seconds: float


class Source:
    """Reads the input on the caller's thread, to which a cursor may be bound."""

    def __init__(self, items: Iterable[Any]) -> None:
        self._input = itertools.islice(items, None)  # calls __iter__ only once, because that may rewind the input
        self._lock = threading.Condition()
        self._limit = Limit(1, 1, 0)
        self._collected: list[Any] = []
        self._first = self._size = 0
        self._first_added = 0.0
        self._has_ended = False
        self._failure: BaseException | None = None
        self.watch = VariableWatch()
        self._watch_of_batch = VariableWatch()
        self._first_code_by_name: dict[str, Any] = {}

    def take(self, limit: Limit, on_change: Callable[[], None]) -> Items | None:
        """The next batch, if it is due. A later change of `seconds_until_due` is reported to `on_change`."""
        with self._lock:
            self._limit = limit
            if not self._has_ended:
                self._read(on_change)
            if self.seconds_until_due() > 0:
                return None
            items = Items(self._first, self._collected, self._size, self._watch_of_batch)
            self._watch_of_batch = VariableWatch()
            self._first, self._collected, self._size = self._first + len(self._collected), [], 0
            return items

    def seconds_until_due(self) -> float:
        if not self._collected:
            return math.inf
        if self._has_ended or self._is_full():
            return 0
        return self._first_added + self._limit.seconds - time.monotonic()

    def is_exhausted(self) -> bool:
        """Whether all items were taken. If the input has ended with an exception, this then raises it."""
        if not self._has_ended or self._collected:
            return False
        if self._failure is not None:
            raise self._failure
        return True

    def has_code(self) -> bool:
        """Whether any item so far has had a function or class."""
        return bool(self._first_code_by_name)

    def check_code(self, items: Items) -> None:
        """Call it after the items were pickled as a batch, because only that pickle copies their code."""
        with self._lock:
            changed = self.watch.changed() or items.watch.changed()
        if changed:
            raise MobulaError(
                "CAPTURE_CHANGED",
                f"The code of a map's items uses the variable '{changed}', which has changed during the map. The"
                " results would depend on the batches. Store the value in each item, and create all items before"
                " the map if that changes the variable",
            )

    def stop(self) -> None:
        with self._lock:
            self._has_ended = True
            self._lock.notify()

    def _read(self, on_change: Callable[[], None]) -> None:
        try:
            for item in self._input:
                self._add(item)
                if self.seconds_until_due() <= 0:
                    return
        except Exception as error:
            self._failure = error
        self.stop()

    def _add(self, item: Any) -> None:
        try:
            frozen, size = freeze(item)
            if type(frozen) is tuple and frozen[1]:
                self._watch_code(frozen[1])
        except TypeError as error:
            raise TypeError(f"Item {self._first + len(self._collected)} of a map: {error}") from None
        if not self._collected:
            self._first_added = time.monotonic()
        self._collected.append(frozen)
        self._size += size

    def _watch_code(self, shared: list[Any]) -> None:
        """An endless input may make a lambda for each item, so only the first of a name is kept for the whole map."""
        for part in shared:
            if isinstance(part, _WATCHED):
                is_first = self._first_code_by_name.setdefault(part.__name__, part) is part
                (self.watch if is_first else self._watch_of_batch).add(part)

    def _is_full(self) -> bool:
        return len(self._collected) >= self._limit.items or self._size >= self._limit.size


class ThreadSource(Source):
    """Reads on a thread of its own, so that an input that blocks holds back neither earlier items nor their results."""

    _reader: threading.Thread | None = None

    def _read(self, on_change: Callable[[], None]) -> None:
        self._lock.notify()
        if self._reader is None:
            run = contextvars.copy_context().run
            self._reader = threading.Thread(None, run, "mobula-map-input", (self._read_all, on_change), daemon=True)
            self._reader.start()

    def _read_all(self, on_change: Callable[[], None]) -> None:
        try:
            for item in self._input:
                with self._lock:
                    self._add(item)
                    if len(self._collected) == 1 or self._is_full():
                        on_change()
                        self._lock.wait_for(lambda: self._has_ended or not self._is_full())
                    if self._has_ended:
                        return
        except BaseException as error:
            self._failure = error
        self.stop()
        on_change()
