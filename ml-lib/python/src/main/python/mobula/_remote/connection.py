"""The connection of a program or a worker to its JVM."""

from __future__ import annotations

import collections
import contextlib
import io
import itertools
import os
import select
import socket
import threading
from collections.abc import Callable, Iterator
from queue import SimpleQueue
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from mobula._errors import MobulaError
from mobula._remote import failures
from mobula._remote.messages import Incoming, Kind, Outgoing

if TYPE_CHECKING:
    from mobula._remote.settings import ProgramSettings

T = TypeVar("T")

active: Connection | None = None


def current() -> Connection:
    """Calls `init()` if nobody has."""
    if active is not None:
        return active
    from mobula._remote.program import start_once

    return start_once()


class Held:
    """An object in the JVM, which stays there as long as this one exists."""

    __slots__ = ("connection", "number")

    def __init__(self, connection: Connection, number: int) -> None:
        self.connection = connection
        self.number = number

    def __del__(self) -> None:
        self.connection.dropped.append(self.number)


class Answer(Generic[T]):
    """A value, or the way to make the exception. Each reader gets an exception of its own."""

    def __init__(self, value: Any, failure: Callable[[], BaseException] | None = None) -> None:
        self._value: T = value
        self._failure = failure

    def get(self) -> T:
        if self._failure is not None:
            raise self._failure()
        return self._value


class _PolledInput(io.RawIOBase):
    """Waits in `poll`. Linux would wake a thread in `recv` each time the other end has read something."""

    def __init__(self, channel: socket.socket) -> None:
        self._channel = channel
        self._readable = select.poll()
        self._readable.register(channel, select.POLLIN)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        self._readable.poll()
        return self._channel.recv_into(buffer)


class Connection:
    """Any thread may send and ask. A subclass decides which threads read and write."""

    copy_threads = 1
    """The threads that copy a large value into the store. A worker leaves the other CPUs to other tasks."""

    settings: ProgramSettings | None = None
    """None in a worker, whose settings are those of its node."""

    def __init__(self, channel: socket.socket, program: str, namespace: str) -> None:
        self.program = program
        self.namespace = namespace
        self.id = os.urandom(12).hex()
        self.dropped: collections.deque[int] = collections.deque()
        """The numbers of the objects whose end the JVM has not been told."""
        self.end: str | None = None
        self._outbox: collections.deque[bytes] = collections.deque()
        self._socket = channel
        self._stream = io.BufferedReader(_PolledInput(channel))
        self._numbers = itertools.count(1)
        self._asked: dict[int, tuple[Callable[[Incoming], Any], Callable[[Answer[Any]], object]]] = {}
        self._reading = threading.Lock()

    def name(self, message: Outgoing, *objects: Held) -> Outgoing:
        """Adds the numbers of the objects to the message."""
        for held in objects:
            if held.connection is not self:
                raise MobulaError("REF_OF_OTHER_SESSION", "This ref or actor is from before shutdown(). Make it again")
            message.numbers.append(held.number)
        message.kept += objects
        return message

    def send(self, message: Outgoing) -> None:
        if self.end is not None:
            raise self._closed()
        self._post(message)

    def _post(self, message: Outgoing) -> None:
        raise NotImplementedError

    def order(self, message: Outgoing, count: int = 1) -> list[Held]:
        """Lets the JVM make objects. A failure shows when they are used."""
        made = [Held(self, next(self._numbers)) for _ in range(count)]
        message.numbers[:0] = count, *[held.number for held in made]
        self.send(message)
        return made

    def ask_later(self, question: Outgoing, read: Callable[[Incoming], T], take: Callable[[Answer[T]], object]) -> int:
        """Both functions run on the reading thread, and must not block. Returns the question's number."""
        number = next(self._numbers)
        question.numbers.insert(int(question.kind in (Kind.YIELDED, Kind.IN_TURN)), number)
        self._asked[number] = read, take
        self.send(question)
        return number

    def ask(self, question: Outgoing, read: Callable[[Incoming], T]) -> T:
        answers: SimpleQueue[Answer[T]] = SimpleQueue()
        number = self.ask_later(question, read, answers.put)
        try:
            answer = answers.get()
        except BaseException:
            self.abandon(number)
            raise
        return answer.get()

    def confirm(self, question: Outgoing) -> None:
        self.ask(question, lambda _: None)

    def abandon(self, question: int) -> None:
        with contextlib.suppress(MobulaError):
            if question in self._asked:
                self.send(Outgoing(Kind.ABANDON, question))

    def send_drops(self) -> None:
        """Tells of the dropped objects before the next message, and not some time later."""
        if drops := self._take_drops():
            self.send(drops)

    def _take_drops(self) -> Outgoing | None:
        numbers = []
        with contextlib.suppress(IndexError):  # another thread has taken the last one
            while self.dropped:
                numbers.append(self.dropped.popleft())
        return Outgoing(Kind.DROP, *numbers) if numbers else None

    def waiting(self) -> contextlib.AbstractContextManager[None]:
        """Surrounds a wait for other work."""
        return contextlib.nullcontext()

    def _write(self) -> None:
        """Writes the outbox and the drops. One thread at a time."""
        # The drops are taken first, so that none overtakes a message that names its object.
        drops = self._take_drops() if self.dropped else None
        batch = [self._outbox.popleft() for _ in range(len(self._outbox))]
        with contextlib.suppress(OSError):  # the reader reports the end
            self._socket.sendall(b"".join([*batch, drops.encode()] if drops else batch))

    def _start_reader(self) -> threading.Thread:
        connection = self

        class Reader(threading.Thread):
            """ipykernel 6 changes the inherited `run`, to show all output in the cell that has started the thread."""

            def run(self) -> None:
                connection._reading.acquire()
                while connection._read():
                    pass

        reader = Reader(name="mobula-reader", daemon=True)
        reader.start()
        return reader

    def _read(self) -> bool:
        """Handles one message. Returns False at the end of the connection."""
        try:
            message = Incoming(self._stream)
        except (EOFError, OSError):
            self._ended()
            return False
        if message.kind == Kind.ANSWER:
            read, take = self._asked.pop(message.number())
            take(Answer(read(message)))
        elif message.kind == Kind.FAILURE:
            self._asked.pop(message.number())[1](Answer(None, failures.read(message)))
        else:
            self._take(message)
        return True

    def _take(self, message: Incoming) -> None:
        raise NotImplementedError

    def _ended(self) -> None:
        self.end = self.end or "Mobula's JVM has ended. Call shutdown(), and then init() again"
        self._stream.close()
        while self._asked:
            self._asked.popitem()[1][1](Answer(None, self._closed))

    def _closed(self) -> MobulaError:
        return MobulaError("SESSION_CLOSED", str(self.end))

    def forked(self) -> None:
        """Runs in the child, which must neither use the connection nor keep it open."""
        self.end = (
            "A forked process cannot use Mobula. Use tasks in place of multiprocessing, or its start method spawn"
        )
        if self._socket.fileno() >= 0:
            os.close(self._socket.detach())


class TaskConnection(Connection):
    """The connection of a process that holds CPUs. It lends them while any of its threads waits."""

    def __init__(self, channel: socket.socket, program: str, namespace: str) -> None:
        super().__init__(channel, program, namespace)
        self._writing = threading.RLock()
        self._waits = 0

    @contextlib.contextmanager
    def waiting(self) -> Iterator[None]:
        self._count_waits(1)
        try:
            yield
        finally:
            self._count_waits(-1)

    def _count_waits(self, change: int) -> None:
        """Adds to `_waits`, and tells the JVM."""
        raise NotImplementedError


os.register_at_fork(after_in_child=lambda: active.forked() if active else None)
