"""Spreads calls over a set of actors."""

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from mobula import ObjectRef, get, wait

_Call = Callable[[Any, Any], Any]


class ActorPool:
    """Gives each value to an idle actor. An actor is busy until its result is taken. Not for several threads."""

    def __init__(self, actors: Iterable[Any]) -> None:
        self._idle = list(actors)
        self._waiting: deque[tuple[_Call, Any]] = deque()
        self._busy: dict[ObjectRef[Any], tuple[Any, Any]] = {}
        """The actor of each call and all its refs, by its first ref, in the order of submission."""

    def map(self, fn: _Call, values: Iterable[Any]) -> Iterator[Any]:
        """Submits all values, and gives the results in their order. Drops the results of earlier submissions."""
        self._submit_all(fn, values)
        return (self.get_next() for _ in iter(self.has_next, False))

    def map_unordered(self, fn: _Call, values: Iterable[Any]) -> Iterator[Any]:
        """Like `map`, but gives each result when it is ready. So a slow call does not hold up the other actors."""
        self._submit_all(fn, values)
        return (self.get_next_unordered() for _ in iter(self.has_next, False))

    def submit(self, fn: _Call, value: Any) -> None:
        """Calls `fn(actor, value)` when an actor is idle. It must return the ref of a call of that actor."""
        self._waiting.append((fn, value))
        self._start_waiting()

    def has_next(self) -> bool:
        return bool(self._busy or self._waiting)

    def get_next(self, timeout: float | None = None, ignore_if_timedout: bool = False) -> Any:
        """The oldest submission's result. With `ignore_if_timedout`, a TimeoutError also drops that submission."""
        return self._take(self._started()[:1], timeout, ignore_if_timedout)

    def get_next_unordered(self, timeout: float | None = None, ignore_if_timedout: bool = False) -> Any:
        """Any result that is ready. With `ignore_if_timedout`, a TimeoutError also drops the oldest submission."""
        return self._take(self._started(), timeout, ignore_if_timedout)

    def has_free(self) -> bool:
        return bool(self._idle) and not self._waiting

    def pop_idle(self) -> Any:
        """Takes an idle actor out of the pool. Returns None if all are busy."""
        return self._idle.pop() if self.has_free() else None

    def push(self, actor: Any) -> None:
        if actor in self._idle or any(actor == busy for busy, _ in self._busy.values()):
            raise ValueError(f"{actor} is in this pool already")
        self._idle.append(actor)
        self._start_waiting()

    def _submit_all(self, fn: _Call, values: Iterable[Any]) -> None:
        values = list(values)  # they may be the results of an earlier map of this pool
        while self.has_next():
            self._release(self._started()[0])
        for value in values:
            self.submit(fn, value)

    def _start_waiting(self) -> None:
        while self._idle and self._waiting:
            fn, value = self._waiting.popleft()
            refs = fn(self._idle[-1], value)
            first = refs[0] if isinstance(refs, list) and refs else refs
            if not isinstance(first, ObjectRef) or first in self._busy:
                raise TypeError("fn must return a new ref, as in: lambda actor, value: actor.work.remote(value)")
            self._busy[first] = self._idle.pop(), refs

    def _started(self) -> list[ObjectRef[Any]]:
        if not self.has_next():
            raise StopIteration("The pool has no more results")
        self._start_waiting()
        if not self._busy:
            raise RuntimeError("The pool has work, but no actor. Add one with push()")
        return list(self._busy)

    def _take(self, refs: list[ObjectRef[Any]], timeout: float | None, drops: bool) -> Any:
        ready, _ = wait(refs, timeout=timeout)
        if ready:
            return get(self._release(ready[0]))
        if drops:
            self._release(refs[0])
        raise TimeoutError(f"The pool has no result after {timeout} s")

    def _release(self, first: ObjectRef[Any]) -> Any:
        actor, refs = self._busy.pop(first)
        self._idle.append(actor)
        self._start_waiting()
        return refs
