"""The messages between a Python process and its JVM. Java's `Message` has the same records.

`MessageSocket` and `MessageCodec` in Java describe their bytes.
"""

import struct
import types
import typing
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from mobula._errors import MobulaError
from mobula._values import memory

if TYPE_CHECKING:
    from mobula._protocol.connection import Connection


class Held:
    """An object in the JVM, such as a ref. It stays there as long as this one exists."""

    __slots__ = ("connection", "has_ended", "number")

    def __init__(self, connection: "Connection", number: int) -> None:
        self.connection = connection
        self.number = number
        self.has_ended = False
        """Whether this is a ref that is known to have its value or its failure."""

    def __del__(self) -> None:
        self.connection.dropped.append(self.number)


class Loan(memory.Place):
    """A place in the JVM's store."""

    def __init__(self, held: Held, file: str, offset: int, size: int) -> None:
        super().__init__(file, offset, size)
        self.held = held


Blob = Loan | bytearray | list[memoryview]
"""The bytes of a blob arrive as one array, and leave in pieces."""


class Value(NamedTuple):
    """One pickle, or else data: JSON that names the blobs and the held objects by their positions."""

    held: list[Held]
    blobs: list[Blob]
    data: bytes | None

    def copy(self) -> "Value":
        """For a value whose arrays may change before it is sent."""
        blobs = [[memoryview(b"".join(blob))] if isinstance(blob, list) else blob for blob in self.blobs]
        return self._replace(blobs=list[Blob](blobs))


class Code(NamedTuple):
    """A pickled function or class. Only its first call in a worker has the value."""

    id: int
    value: Value | None
    replaces_others: bool


class Key(NamedTuple):
    text: str
    number: int
    """Differs each time the key wakes."""


# Orders. Python chooses the numbers of their results, and does not wait. A failure shows when a result is used.


class Submit(NamedTuple):
    results: list[Held]
    options: Held
    code: Held
    arguments: Value
    dependencies: list[Held]


class Call(NamedTuple):
    """Calls an actor. Several results are followed by the whole call."""

    results: list[Held]
    options: Held
    actor: Held
    arguments: Value
    dependencies: list[Held]


class Tell(NamedTuple):
    results: list[Held]
    name: str
    arguments: Value


class Drop(NamedTuple):
    objects: list[int]


# Questions. The Java thread that waits for the call `turn` answers as a part of that call.


class Get(NamedTuple):
    question: int
    turn: int | None
    nanos: int | None
    refs: list[Held]


class Ask(NamedTuple):
    question: int
    turn: int | None
    name: str
    arguments: Value


class Abandon(NamedTuple):
    question: int


# News of a worker.


class Waits(NamedTuple):
    call: int
    is_waiting: bool


class Returned(NamedTuple):
    call: int
    values: list[Value]


class Raised(NamedTuple):
    """An exception for a caller in Python."""

    call: int
    is_retried: bool
    summary: str
    pickle: bytes


class Failed(NamedTuple):
    """An exception for a caller in Java. Without a code, it is Java's own: the one with the number `cause`."""

    call: int
    code: str | None
    types: list[str]
    summary: str
    traceback: str
    cause: int | None


class Exited(NamedTuple):
    call: int


class Imported(NamedTuple):
    modules: list[str]


# From Java.


class Answer(NamedTuple):
    question: int
    values: list[Value]


class Refusal(NamedTuple):
    """A Java exception in place of an answer. It has a number if the call of a turn can fail with it."""

    question: int
    code: str
    message: str
    types: list[str]
    number: int | None
    raised: bytes | None


class Run(NamedTuple):
    """Calls the code, `module:name`, or a method. With a `form`, the caller is Java, and its values are data."""

    call: int
    code: Code | None
    name: str | None
    key: Key | None
    form: str | None
    is_concurrent: bool
    results: int
    values: list[Value]


class Stop(NamedTuple):
    call: int


class Printed(NamedTuple):
    is_error: bool
    text: bytes


Order = Submit | Call | Tell
Question = Get | Ask
End = Returned | Raised | Failed | Exited
Outgoing = Order | Drop | Question | Abandon | Waits | End | Imported
Incoming = Answer | Refusal | Run | Stop | Printed
KINDS: tuple[Any, ...] = typing.get_args(Outgoing) + typing.get_args(Incoming)

_HEAD = struct.Struct("<4q")
_HEAD_AND_QUESTION = struct.Struct("<5q")
_REPLIES = KINDS.index(Answer), KINDS.index(Refusal)
UNASKED = 0
"""Stands for the question of a message that is no reply."""


class _Writer:
    __slots__ = ("connection", "numbers", "pieces", "sizes")

    def __init__(self, connection: "Connection") -> None:
        self.connection = connection
        self.numbers: list[int] = []
        self.sizes: list[int] = []
        self.pieces: list[bytes | bytearray | memoryview] = []

    def number(self, number: int) -> None:
        self.numbers.append(number)

    def content(self, content: bytes) -> None:
        self.sizes.append(len(content))
        self.pieces.append(content)

    def text(self, text: str) -> None:
        self.content(text.encode(errors="backslashreplace"))

    def held(self, held: Held) -> None:
        if held.connection is not self.connection:
            raise MobulaError("REF_OF_OTHER_SESSION", "This ref or actor is from before shutdown(). Make it again")
        self.numbers.append(held.number)

    def blob(self, blob: Loan | list[memoryview]) -> None:
        if isinstance(blob, Loan):
            self.numbers.append(blob.held.number)
        else:
            self.numbers.append(0)
            self.sizes.append(sum(map(len, blob)))
            self.pieces += blob


class _Reader(NamedTuple):
    connection: "Connection"
    numbers: Iterator[int]
    contents: Iterator[bytearray]

    def number(self) -> int:
        return next(self.numbers)

    def content(self) -> bytearray:
        return next(self.contents)

    def text(self) -> str:
        return next(self.contents).decode()

    def held(self) -> Held:
        return Held(self.connection, next(self.numbers))

    def blob(self) -> Blob:
        if not (number := next(self.numbers)):
            return next(self.contents)
        return Loan(Held(self.connection, number), self.text(), next(self.numbers), next(self.numbers))


_Write = Callable[[_Writer, Any], None]
_Read = Callable[[_Reader], Any]
_PLAIN: dict[Any, tuple[_Write, _Read]] = {
    int: (_Writer.number, _Reader.number),
    bool: (_Writer.number, _Reader.number),
    bytes: (_Writer.content, _Reader.content),
    str: (_Writer.text, _Reader.text),
    Held: (_Writer.held, _Reader.held),
    Blob: (_Writer.blob, _Reader.blob),
}


def _codec(kind: Any) -> tuple[_Write, _Read]:
    if kind in _PLAIN:
        return _PLAIN[kind]
    if typing.get_origin(kind) is list:
        return _of_list(*_codec(*typing.get_args(kind)))
    if typing.get_origin(kind) in (types.UnionType, typing.Union):
        return _of_optional(*_codec(typing.get_args(kind)[0]))
    writes, reads = zip(*map(_codec, kind.__annotations__.values()), strict=True)

    def write(out: _Writer, record: tuple[Any, ...]) -> None:
        for at, field in enumerate(record):
            writes[at](out, field)

    return write, lambda source: tuple.__new__(kind, [read(source) for read in reads])


def _of_list(write_item: _Write, read_item: _Read) -> tuple[_Write, _Read]:
    def write(out: _Writer, items: list[Any]) -> None:
        out.numbers.append(len(items))
        for item in items:
            write_item(out, item)

    return write, lambda source: [read_item(source) for _ in range(count)] if (count := next(source.numbers)) else []


def _of_optional(write_value: _Write, read_value: _Read) -> tuple[_Write, _Read]:
    def write(out: _Writer, value: Any) -> None:
        out.numbers.append(value is not None)
        if value is not None:
            write_value(out, value)

    return write, lambda source: read_value(source) if next(source.numbers) else None


_WRITES = {kind: (number, _codec(kind)[0]) for number, kind in enumerate(KINDS)}
_READS = [_codec(kind)[1] for kind in KINDS]


def encode(message: Outgoing, connection: "Connection") -> bytes:
    kind, write = _WRITES[type(message)]
    out = _Writer(connection)
    write(out, message)
    numbers, sizes = out.numbers, out.sizes
    count = 4 + len(numbers) + len(sizes)
    head = struct.pack(f"<{count}q", 8 * count + sum(sizes), kind, len(numbers), len(sizes), *numbers, *sizes)
    return b"".join([head, *out.pieces])


def first_question(received: bytearray) -> int | None:
    """The question to which the first message replies. None if that message is not complete."""
    if len(received) < _HEAD_AND_QUESTION.size:
        return None
    size, kind, _, _, question = _HEAD_AND_QUESTION.unpack_from(received)
    return None if len(received) < size else question if kind in _REPLIES else UNASKED


def take_first(received: bytearray, connection: "Connection") -> Incoming:
    """Removes the first message, which must be complete."""
    _, kind, number_count, content_count = _HEAD.unpack_from(received)
    head = struct.unpack_from(f"<{number_count + content_count}q", received, _HEAD.size)
    at, contents = _HEAD.size + 8 * len(head), []
    for size in head[number_count:]:
        contents.append(received[at : at + size])
        at += size
    message: Incoming = _READS[kind](_Reader(connection, iter(head), iter(contents)))
    del received[:at]
    return message
