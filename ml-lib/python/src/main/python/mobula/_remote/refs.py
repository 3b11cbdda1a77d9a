"""Refs, and the functions that make and read them."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Callable, Generator
from typing import TYPE_CHECKING, Any, Generic, TypeVar, overload

from mobula._protocol import caller, packing
from mobula._protocol.connection import Connection, Reply
from mobula._protocol.messages import Get, Held, Question, Refusal
from mobula._protocol.packing import Inside
from mobula._remote import progress
from mobula._remote.code import Constant
from mobula._remote.program import current
from mobula._remote.values import pack

if TYPE_CHECKING:
    import asyncio
    from concurrent.futures import Future

T = TypeVar("T")
_MAX_SECONDS = 1e9
_MAX_KEEP_NANOS = 50_000_000


class ObjectRef(Constant, Generic[T]):
    """A value that exists or will exist in the cluster. It is freed with its last ref."""

    __slots__ = ("_held", "_id", "_method_call")

    def __init__(self, held: Held, known_id: tuple[str, int] | None = None, method_call: Held | None = None) -> None:
        self._held = held
        self._method_call = method_call
        """The call of an actor whose result, or one of whose results, this is."""
        self._id = known_id or (held.connection.id, held.number)

    def hex(self) -> str:
        return f"{self._id[0]}{self._id[1] % 2**64:016x}"

    def binary(self) -> bytes:
        return bytes.fromhex(self.hex())

    def future(self) -> Future[T]:
        """Its callbacks run on a thread of their own. It cannot be cancelled: use `cancel` with the ref."""
        from concurrent.futures import Future

        future: Future[T] = Future()
        future.set_running_or_notify_cancel()

        def complete(reply: Reply) -> None:
            try:
                waiting.close()
                value = connection.answer_in(reply)
            except BaseException as error:
                future.set_exception(error)
            else:
                future.set_result(value)

        connection = current()
        question = Get(connection.next_number(), None, None, [self._held])
        waiting = contextlib.ExitStack()
        waiting.enter_context(connection.waiting())  # a future does not tell when somebody begins to wait for it
        connection.ask_later(
            question, lambda reply: threading.Thread(target=complete, args=(reply,), daemon=True).start()
        )
        return future

    def as_future(self) -> asyncio.Future[T]:
        """A future of the current event loop. Cancelling it ends only the wait."""
        import asyncio  # slow to import

        return asyncio.wrap_future(self.future())

    def __await__(self) -> Generator[Any, None, T]:
        connection = current()
        with connection.waiting():
            question = Get(connection.next_number(), None, None, [self._held])
            value: T = yield from ask_async(connection, question).__await__()
        return value

    def __reduce__(self) -> tuple[Any, ...]:
        inside = {held: Inside(held) for held in (self._held, self._method_call) if held}
        return ObjectRef, (inside[self._held], self._id, self._method_call and inside[self._method_call])

    def __eq__(self, other: object) -> bool:
        return isinstance(other, ObjectRef) and self._id == other._id

    def __hash__(self) -> int:
        return hash(self._id)

    def __repr__(self) -> str:
        return f"ObjectRef({self.hex()})"


ObjectID = ObjectRef
"""Its name in older programs for Ray."""


class RefStream:
    """The base of `ObjectRefGenerator`, by which `get` knows one."""


Stream = TypeVar("Stream", bound=RefStream)


def put(value: T) -> ObjectRef[T]:
    """Stores a copy of the value, so that many tasks can read it."""
    if isinstance(value, ObjectRef):
        raise TypeError("put() got a ref. Pass that ref on, or put it in a list")
    return ObjectRef(pack(value, "The value").put(current()))


@overload
def get(object_refs: ObjectRef[T], *, timeout: float | None = None) -> T: ...
@overload
def get(object_refs: list[ObjectRef[T]], *, timeout: float | None = None) -> list[T]: ...
@overload
def get(object_refs: Stream, *, timeout: float | None = None) -> Stream: ...
def get(object_refs: Any, *, timeout: float | None = None) -> Any:
    """Waits for the value of a ref, or for the values of a list of refs. Any failure ends the wait."""
    is_list = isinstance(object_refs, list)
    refs = object_refs if is_list else [object_refs]
    for ref in refs:
        if not isinstance(ref, ObjectRef):
            if isinstance(object_refs, RefStream):  # so one loop reads both "dynamic" and "streaming" generators
                return object_refs
            raise ValueError(
                f"get() takes a ref or a list of refs, but got a value of type {type(ref).__name__}."
                " A ref that is an argument of a task arrives as its value"
            )
    connection = current()
    received = connection.values_in(_reply(connection, [ref._held for ref in refs], nanoseconds(timeout)))
    return [packing.load(value) for value in received] if is_list else packing.load(received[0])


def _reply(connection: Connection, refs: list[Held], limit: int | None) -> Reply:
    """A task keeps its CPUs for a moment if it has submitted none of the refs, because their values usually exist.

    Otherwise each task that reads a shared ref would let one more worker start.
    """
    holds_cpus = isinstance(connection, caller.WorkerConnection) and connection.call is not None
    if holds_cpus and limit is None and all(ref.number < 0 for ref in refs):
        reply = connection.reply_to(Get(connection.next_number(), None, _MAX_KEEP_NANOS, refs))
        if not (isinstance(reply, Refusal) and reply.code == "GET_TIMED_OUT"):
            return reply
    with connection.waiting():
        question = Get(connection.next_number(), caller.key_turn(), limit, refs)
        return progress.reply_to(connection, question, refs, len(refs))


def nanoseconds(timeout: float | None) -> int | None:
    if timeout is not None and not timeout >= 0:
        raise ValueError(f"timeout is {timeout}. Give seconds from 0 on, or None")
    return None if timeout is None else int(min(timeout, _MAX_SECONDS) * 1e9)


def loop_callback() -> tuple[Any, Callable[[Any], None]]:
    """A future of the running event loop, and a function by which any thread sets its result."""
    import asyncio  # slow to import

    loop = asyncio.get_running_loop()
    future = loop.create_future()

    def set_result(result: Any) -> None:
        if not future.done():
            future.set_result(result)

    def complete(result: Any) -> None:
        with contextlib.suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(set_result, result)

    return future, complete


async def ask_async(connection: Connection, question: Question) -> Any:
    future, complete = loop_callback()
    connection.ask_later(question, complete)
    try:
        reply = await future
    finally:
        connection.abandon(question)
    return connection.answer_in(reply)
