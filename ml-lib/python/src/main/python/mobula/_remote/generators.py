"""The results of a remote generator."""

from __future__ import annotations

import functools
import threading
from collections.abc import Callable
from queue import SimpleQueue
from typing import Any

from mobula._protocol.connection import Connection, Reply
from mobula._protocol.messages import Held
from mobula._remote.refs import ObjectRef, RefStream, loop_callback
from mobula._remote.values import pack
from mobula.exceptions import TaskCancelledError

_Next = Callable[[], "tuple[ObjectRef[Any], bool] | None"]
"""Returns a ref, and whether it has the generator's failure. None is the end."""


class ObjectRefGenerator(RefStream):
    """Gives a ref for each yielded value. If the generator fails, the last ref has its exception.

    It also works with `async for` and `wait`. The task runs ahead of its reader by at most 100,000 values or 256 MiB.
    The option `_generator_backpressure_num_objects` lowers that count.

    With `num_returns="dynamic"`, a call returns one ref instead, whose value has the refs of all yielded values.
    """

    def __init__(self, held: Held) -> None:
        self._held = held
        self._lock = threading.Lock()
        self._next: _Next | None = None
        self._listeners: set[Callable[[Any], object]] = set()
        self._is_asked = False
        self._is_cancelled = False
        self._completed: ObjectRef[None] | None = None

    def next_ready(self) -> bool:
        """Whether `next` would return at once. False after the generator was read to its end."""
        return not self.is_finished() and self._watch(None)

    def is_finished(self) -> bool:
        """Whether the generator is known to have no further ref."""
        with self._lock:
            return self._next is _nothing

    def completed(self) -> ObjectRef[None]:
        """A ref that ends with the task, and has its exception if it fails."""
        if self._completed is None:
            self._completed = ObjectRef(self._held.connection.ask("completed", self._held, pack(None, "None")))
        return self._completed

    def _watch(self, listener: Callable[[Any], object] | None) -> bool:
        """Calls the listener when the next ref is there. Returns True instead if it is there already."""
        with self._lock:
            if self._next is not None:
                return True
            if listener is not None:
                self._listeners.add(listener)
            was_asked, self._is_asked = self._is_asked, True
        if not was_asked:
            connection = self._held.connection
            try:
                connection.ask_later(connection.question("next", self._held), self._arrived)
            except Exception:
                self._is_asked = False
                raise
        return False

    def _unwatch(self, listener: Callable[[Any], object]) -> None:
        with self._lock:
            self._listeners.discard(listener)

    def _arrived(self, reply: Reply) -> None:
        with self._lock:
            self._next, self._is_asked = functools.partial(_element_in, self._held.connection, reply), False
            listeners, self._listeners = self._listeners, set()
        for listener in listeners:
            listener(None)

    def _take(self, end: type[Exception]) -> ObjectRef[Any] | None:
        """None if the next ref is not there."""
        with self._lock:
            if self._next is None:
                return None
            found = self._next()
            self._next = _nothing if found is None or found[1] else None
            if found is None:
                if self._is_cancelled:
                    raise TaskCancelledError("TASK_CANCELLED", "The generator was cancelled")
                raise end
            return found[0]

    def __iter__(self) -> ObjectRefGenerator:
        return self

    def __next__(self) -> ObjectRef[Any]:
        while (ref := self._take(StopIteration)) is None:
            arrival: SimpleQueue[None] = SimpleQueue()
            with self._held.connection.waiting():
                if not self._watch(arrival.put):
                    arrival.get()
        return ref

    def __aiter__(self) -> ObjectRefGenerator:
        return self

    async def __anext__(self) -> ObjectRef[Any]:
        while (ref := self._take(StopAsyncIteration)) is None:
            arrival, complete = loop_callback()
            with self._held.connection.waiting():
                if not self._watch(complete):
                    await arrival
        return ref

    def __reduce__(self) -> tuple[Any, ...]:
        raise TypeError("only the caller of a remote generator can read it, but the refs that it gives can travel")


def _nothing() -> None:
    """Follows the last ref."""


def _element_in(connection: Connection, reply: Reply) -> tuple[ObjectRef[Any], bool] | None:
    found = connection.answer_in(reply)
    return found and (ObjectRef(found["ref"]), found["isFailure"])
