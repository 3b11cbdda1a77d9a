"""`wait` and `cancel`, which take both refs and generators."""

import contextlib
import time
from collections.abc import Callable
from queue import Empty, SimpleQueue
from typing import Any, TypeVar

from mobula._remote.connection import Connection, current
from mobula._remote.generators import ObjectRefGenerator
from mobula._remote.messages import Incoming, Kind, Outgoing
from mobula._remote.refs import ObjectRef, nanoseconds

Work = TypeVar("Work", bound=ObjectRef[Any] | ObjectRefGenerator)


def wait(
    ray_waitables: list[Work], *, num_returns: int = 1, timeout: float | None = None, fetch_local: bool = True
) -> tuple[list[Work], list[Work]]:
    """Returns at most `num_returns` that are ready, and the others, both in the given order.

    A failed ref is ready, and so is a generator whose next ref is there. With `fetch_local`, the values of the ready
    refs begin to move to this machine.
    """
    work = ray_waitables
    if not isinstance(work, list) or not all(isinstance(one, ObjectRef | ObjectRefGenerator) for one in work):
        raise TypeError("wait() takes a list of refs and remote generators")
    if not work:
        return [], []
    if len(set(work)) < len(work):
        raise ValueError("wait() got one ref twice")
    if not 0 < num_returns <= len(work):
        raise ValueError(f"num_returns is {num_returns}, but must be from 1 to the length of the list, {len(work)}")
    connection = current()
    with connection.waiting():
        if any(isinstance(one, ObjectRefGenerator) for one in work):
            positions = _with_generators(connection, work, num_returns, timeout, fetch_local)
        else:
            positions = connection.ask(_question(connection, work, num_returns, timeout, fetch_local), _positions)
    ready = dict.fromkeys(sorted(positions)[:num_returns])
    return [work[at] for at in ready], [one for at, one in enumerate(work) if at not in ready]


def when_ready(ref: ObjectRef[Any], action: Callable[[], None]) -> None:
    """The action runs on the connection's thread, and must not block."""
    connection = current()
    connection.ask_later(_question(connection, [ref], 1, None, False), _positions, lambda _: action())


def _question(connection: Connection, refs: list[Any], count: int, timeout: float | None, fetches: bool) -> Outgoing:
    question = Outgoing(Kind.WAIT, nanoseconds(timeout), count, fetches, len(refs))
    return connection.name(question, *[ref._held for ref in refs])


def _positions(answer: Incoming) -> list[int]:
    return list(answer.numbers)


def _with_generators(
    connection: Connection, work: list[Any], count: int, timeout: float | None, fetches: bool
) -> list[int]:
    end = None if timeout is None else time.monotonic() + nanoseconds(timeout) / 1e9
    places = [at for at, one in enumerate(work) if isinstance(one, ObjectRef)]
    refs = [work[at] for at in places]
    generators = {at: one for at, one in enumerate(work) if isinstance(one, ObjectRefGenerator)}
    while True:
        news: SimpleQueue[object] = SimpleQueue()
        with contextlib.ExitStack() as watches:
            ended = connection.ask(_question(connection, refs, len(refs), 0, fetches), _positions) if refs else []
            ready = [places[at] for at in ended] + [at for at, one in generators.items() if one._watch(news.put)]
            for generator in generators.values():
                watches.callback(generator._unwatch, news.put)
            left = None if end is None else max(0, end - time.monotonic())
            if len(ready) >= count or left == 0:
                return ready
            if len(ended) < len(refs):
                question = _question(connection, refs, len(ended) + 1, None, False)
                watches.callback(connection.abandon, connection.ask_later(question, _positions, news.put))
            with contextlib.suppress(Empty):
                news.get(timeout=left)


def cancel(ray_waitable: ObjectRef[Any] | ObjectRefGenerator, *, force: bool = False, recursive: bool = True) -> None:
    """Cancels a task or a call, and with `recursive` the tasks that a task has submitted.

    A running function gets a `KeyboardInterrupt`, and its process is killed a second later. So every cancel has the
    effect of `force`. A running method goes on, unless it is a coroutine.
    """
    if isinstance(ray_waitable, ObjectRefGenerator):
        if not recursive:
            raise ValueError("Mobula does not have recursive=False for generators")
        ray_waitable._is_cancelled = True
        work = ray_waitable._held
    elif isinstance(ray_waitable, ObjectRef):
        if force and ray_waitable._method_call:
            raise ValueError("force=True cannot end the call of an actor. kill() ends the whole actor")
        work = ray_waitable._method_call or ray_waitable._held
    else:
        raise TypeError(f"cancel() takes a ref or a remote generator, not a {type(ray_waitable).__name__}")
    connection = current()
    order = connection.name(Outgoing(Kind.CANCEL), work)
    order.numbers.append(recursive)
    connection.send(order)
