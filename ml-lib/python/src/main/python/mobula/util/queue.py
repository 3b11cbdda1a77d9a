"""A queue that programs, tasks and actors share."""

import asyncio
import contextlib
from collections.abc import Awaitable, Iterable, Iterator, Mapping
from queue import Empty, Full
from typing import Any

import mobula
from mobula.exceptions import ActorDiedError

__all__ = ["Empty", "Full", "Queue"]

_MAX_CALLS = 1_000_000
"""Far above an actor's default, because waiting readers must leave room for the call of a writer."""


class Queue:
    """First in, first out. An actor holds the items: at most `maxsize`, or any number if that is 0."""

    def __init__(self, maxsize: int = 0, actor_options: Mapping[str, Any] | None = None) -> None:
        self.maxsize = maxsize
        kind = mobula.remote(_QueueActor, max_concurrency=_MAX_CALLS)
        self.actor: Any = kind.options(**(actor_options or {})).remote(maxsize)
        """None after `shutdown`."""

    @property
    def _actor(self) -> Any:
        if self.actor is None:
            raise ActorDiedError("ACTOR_DIED", "This queue was shut down")
        return self.actor

    def qsize(self) -> int:
        return int(mobula.get(self._actor.size.remote()))

    __len__ = size = qsize

    def empty(self) -> bool:
        return self.qsize() == 0

    def full(self) -> bool:
        return 0 < self.maxsize <= self.qsize()

    def put(self, item: Any, block: bool = True, timeout: float | None = None) -> None:
        """Raises Full if there is no room in time. An item that is a ref is replaced by its value."""
        with _cancelling(self._actor.put.remote(item, _seconds(block, timeout))) as call:
            _outcome(mobula.get(call), Full)

    async def put_async(self, item: Any, block: bool = True, timeout: float | None = None) -> None:
        with _cancelling(self._actor.put.remote(item, _seconds(block, timeout))) as call:
            _outcome(await call, Full)

    def put_nowait(self, item: Any) -> None:
        self.put(item, block=False)

    def put_nowait_batch(self, items: Iterable[Any]) -> None:
        """Adds all items, or adds none and raises Full."""
        _outcome(mobula.get(self._actor.put_all.remote(list(items))), Full)

    def get(self, block: bool = True, timeout: float | None = None) -> Any:
        """Raises Empty if no item comes in time. A timeout never loses an item, but an interrupted call can."""
        with _cancelling(self._actor.get.remote(_seconds(block, timeout))) as call:
            return _outcome(mobula.get(call), Empty)

    async def get_async(self, block: bool = True, timeout: float | None = None) -> Any:
        with _cancelling(self._actor.get.remote(_seconds(block, timeout))) as call:
            return _outcome(await call, Empty)

    def get_nowait(self) -> Any:
        return self.get(block=False)

    def get_nowait_batch(self, num_items: int) -> list[Any]:
        """Takes this many items, or takes none and raises Empty."""
        if not isinstance(num_items, int):
            raise TypeError(f"num_items is {num_items!r}, but must be a whole number")
        if num_items < 0:
            raise ValueError(f"num_items is {num_items}, but must not be negative")
        return list(_outcome(mobula.get(self._actor.get_all.remote(num_items)), Empty))

    def shutdown(self, force: bool = False, grace_period_s: float = 5) -> None:
        """Ends the actor. Without `force`, the calls that are waiting get the grace period to finish."""
        if self.actor is None:
            return
        if not force:
            mobula.wait([self._actor.drain.remote()], timeout=grace_period_s)
        mobula.kill(self._actor)
        self.actor = None


def _seconds(block: bool, timeout: float | None) -> float | None:
    if block and timeout is not None and not timeout >= 0:
        raise ValueError(f"timeout is {timeout}. Give seconds from 0 on, or None")
    return timeout if block else 0


def _outcome(answer: list[Any], refusal: type[Exception]) -> Any:
    if not answer:
        raise refusal
    return answer[0]


@contextlib.contextmanager
def _cancelling(call: mobula.ObjectRef[Any]) -> Iterator[mobula.ObjectRef[Any]]:
    """Without this, an interrupted `get` would stay in the actor and take the next item."""
    try:
        yield call
    except (KeyboardInterrupt, asyncio.CancelledError):
        mobula.cancel(call)
        raise


class _QueueActor:
    """A put or get answers with a list of its one result, or with an empty list if it has changed nothing."""

    def __init__(self, maxsize: int) -> None:
        self._items: asyncio.Queue[Any] = asyncio.Queue(maxsize)
        self._calls: set[Any] = set()

    def size(self) -> int:
        return self._items.qsize()

    def empty(self) -> bool:
        """Programs for Ray call it through `Queue.actor`."""
        return self._items.empty()

    async def put(self, item: Any, timeout: float | None) -> list[Any]:
        return self.put_all([item]) or await self._within(timeout, self._items.put(item))

    async def get(self, timeout: float | None) -> list[Any]:
        return [self._items.get_nowait()] if self.size() else await self._within(timeout, self._items.get())

    def put_all(self, items: list[Any]) -> list[Any]:
        if 0 < self._items.maxsize < self.size() + len(items):
            return []
        for item in items:
            self._items.put_nowait(item)
        return [None]

    def get_all(self, count: int) -> list[Any]:
        return [[self._items.get_nowait() for _ in range(count)]] if count <= self.size() else []

    async def drain(self) -> None:
        if self._calls:
            await asyncio.wait(self._calls)

    async def _within(self, timeout: float | None, operation: Awaitable[Any]) -> list[Any]:
        task = asyncio.ensure_future(operation)
        self._calls.add(asyncio.current_task())
        try:
            await asyncio.wait([task], timeout=timeout)
            return [task.result()] if task.done() else []
        finally:
            task.cancel()
            self._calls.remove(asyncio.current_task())
