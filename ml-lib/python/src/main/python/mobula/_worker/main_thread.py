"""Lends a worker's main thread to the object that was created on it. Another thread then takes the worker's calls."""

import threading
from collections.abc import Callable
from queue import SimpleQueue
from typing import Any, Generic, TypeVar

from mobula._protocol import caller

T = TypeVar("T")


class _Work(Generic[T]):
    """Importing `Future` for this would delay the start of each worker."""

    def __init__(self, function: Callable[[], T]) -> None:
        self._function, self._call = function, caller.this_thread.call
        self._outcome: SimpleQueue[tuple[T] | BaseException] = SimpleQueue()

    def do(self) -> None:
        caller.this_thread.call = self._call
        try:
            self._outcome.put((self._function(),))
        except BaseException as error:
            self._outcome.put(error)

    def result(self) -> T:
        if isinstance(outcome := self._outcome.get(), BaseException):
            raise outcome
        return outcome[0]


class Reservation:
    """Create it on the main thread. It takes effect when the running call has ended."""

    def __init__(self) -> None:
        self._waiting: SimpleQueue[_Work[Any] | None] = SimpleQueue()
        reservations.append(self)

    def run(self, function: Callable[[], T]) -> T:
        """Lets the main thread call the function, as a part of this thread's call."""
        self._waiting.put(work := _Work(function))
        return work.result()

    def lend(self, take_calls: Callable[[], None]) -> None:
        """For the main thread. It returns or raises when `take_calls` does."""
        calls = _Work(take_calls)

        def take_all() -> None:
            calls.do()
            self._waiting.put(None)

        threading.Thread(target=take_all, name="mobula-calls", daemon=True).start()
        while work := self._waiting.get():
            work.do()
            del work  # its arguments must not wait for the next request
        calls.result()


reservations: list[Reservation] = []
