"""The calls of the keys that share a worker. A turn is one call of a key, on a thread of its own."""

import sys
import threading
import weakref
from collections.abc import Callable
from typing import Any, NamedTuple

from mobula._remote import calls, state
from mobula._remote.messages import Kind, Outgoing

_OF_TURN = frozenset((Kind.CALL_KEY, Kind.DELETE_KEY, Kind.EXIT_KEY, Kind.SET_TIMER, Kind.CONTEXT, Kind.GET))
"""The questions that Java must see as a part of the key's call. By `GET` it finds keys that wait for each other."""


class Key(NamedTuple):
    text: str
    number: int
    """Differs each time the key wakes."""


class Turn(NamedTuple):
    call: int
    keys: "AwakeKeys"


class _OfThread(threading.local):
    turn: Turn | None = None


this_thread = _OfThread()


def addressed(question: Outgoing) -> Outgoing:
    """The question, with the number of this thread's turn if it belongs to that."""
    if (turn := this_thread.turn) is not None and question.kind in _OF_TURN:
        question.numbers[:0] = turn.call, question.kind
        question.kind = Kind.IN_TURN
    return question


class AwakeKeys:
    def __init__(self) -> None:
        from concurrent.futures import ThreadPoolExecutor  # slow to import

        self.objects: dict[Key, Any] = {}
        self.kind: Any = None
        self._loading = threading.Lock()
        self._locks: weakref.WeakValueDictionary[str, threading.Lock] = weakref.WeakValueDictionary()
        self._threads = ThreadPoolExecutor(sys.maxsize, "mobula-key")  # Java limits the calls

    def submit(self, key: Key, call: int, work: Callable[[], None]) -> Any:
        """Runs on the main thread. Java does not wait for a cancelled method, so the key's next call waits here."""
        lock = self._locks.setdefault(key.text, threading.Lock())

        def run() -> None:
            this_thread.turn = Turn(call, self)
            with lock:
                work()

        return self._threads.submit(run)

    def wake(self, key: Key, load: Callable[[], Any], arguments: calls.Arguments) -> None:
        with self._loading:
            if self.kind is None:
                state.use_classes_of(load())
                self.kind = load()
        self.objects[key] = self.kind(key.text, *arguments.positional, **arguments.named)

    def sleep(self, key: Key) -> None:
        self.objects.pop(key, None)  # its constructor may have failed
