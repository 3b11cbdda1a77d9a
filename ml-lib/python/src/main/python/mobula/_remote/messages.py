"""The messages between this process and the JVM beside it. `MessageSocket` in Java describes their bytes."""

from __future__ import annotations

import enum
import struct
from io import BufferedIOBase

_HEAD = struct.Struct("<3q")


class Kind(enum.IntEnum):
    """Java has the same list. Objects are named by numbers, and a list begins with its count."""

    # Orders. Those that make objects begin with the list of their numbers.
    DROP = 0  # objects
    OPTIONS = enum.auto()  # JSON, perhaps a group
    CODE = enum.auto()  # id, value
    SUBMIT = enum.auto()  # options, code, arguments, list of refs
    CALL = enum.auto()  # options, actor, arguments, list of refs. Several results are followed by the whole call
    CANCEL = enum.auto()  # ref or stream, whether with children
    ABANDON = enum.auto()  # a question

    # Questions. Each begins with its number.
    ADDRESS = enum.auto()  # -> perhaps that of the cluster of the Mobula folder
    CONNECT = enum.auto()  # JSON
    ROOM = enum.auto()  # size -> perhaps a place
    PUT = enum.auto()  # value -> ref
    BEGIN_PUT = enum.auto()  # size of a value without refs -> perhaps a place
    END_PUT = enum.auto()  # that place -> ref
    GET = enum.auto()  # nanoseconds, list of refs -> values
    WAIT = enum.auto()  # nanoseconds, count, whether to fetch, list of refs -> positions
    NEXT = enum.auto()  # stream -> perhaps a ref, and whether it is the stream's failure
    START = enum.auto()  # options, code, arguments, list of refs -> actor, id
    FIND = enum.auto()  # namespace, name -> perhaps actor, id
    DESCRIBE = enum.auto()  # actor -> its description, unless Java has started it
    KILL = enum.auto()  # actor, whether it may restart
    RESERVE = enum.auto()  # JSON, value -> group, ref
    UNRESERVE = enum.auto()  # group
    NODES = enum.auto()  # -> JSON
    CONTEXT = enum.auto()  # -> JSON
    OWN_HANDLE = enum.auto()  # -> perhaps actor, id
    SYNC = enum.auto()
    AWAIT_OUTPUT = enum.auto()

    # Questions about actors by key. "Actors" are a namespace and a name.
    DEFINE_KEYS = enum.auto()  # actors, options, code, arguments, list of refs
    LIST_KEYS = enum.auto()  # actors, prefix -> a listing
    NEXT_KEYS = enum.auto()  # listing -> some keys; none at the end
    REMOVE_KEYS = enum.auto()  # actors
    CALL_KEY = enum.auto()  # actors, key, method, number of results, arguments, list of refs -> perhaps ref or stream
    DELETE_KEY = enum.auto()  # actors, key
    EXIT_KEY = enum.auto()
    SET_TIMER = enum.auto()  # name, nanoseconds; -1 cancels it

    # From a worker. Each begins with the number of its call.
    PRINTED = enum.auto()  # whether an error, text. A program gets it without a call
    BLOCKED = enum.auto()
    RESUMED = enum.auto()
    YIELDED = enum.auto()  # question, value -> whether to go on
    IN_TURN = enum.auto()  # question, its kind and its parts. The thread of the call answers it
    RETURNED = enum.auto()  # list of values
    RAISED = enum.auto()  # whether to retry, summary, pickle
    EXITED = enum.auto()

    # From Java.
    ANSWER = enum.auto()  # question, and its answer
    FAILURE = enum.auto()  # question, code, text, perhaps a pickle
    RUN = enum.auto()  # call, number of results, perhaps each of method, key, form and code, list of values
    STOP = enum.auto()  # call


class Outgoing:
    __slots__ = ("blobs", "kept", "kind", "numbers")

    def __init__(self, kind: Kind, *numbers: int) -> None:
        self.kind = kind
        self.numbers = list(numbers)
        self.blobs: list[bytes] = []
        self.kept: list[object] = []
        """Keeps the named objects from being dropped before this message is on its way."""

    def text(self, *texts: str) -> Outgoing:
        self.blobs += (text.encode(errors="backslashreplace") for text in texts)
        return self

    def encode(self) -> bytes:
        numbers, blobs = self.numbers, self.blobs
        count = 3 + len(numbers) + len(blobs)
        return b"".join(
            (struct.pack(f"<{count}q", self.kind, len(numbers), len(blobs), *numbers, *map(len, blobs)), *blobs)
        )


class Incoming:
    __slots__ = ("blobs", "kind", "numbers")

    def __init__(self, stream: BufferedIOBase) -> None:
        """Raises EOFError."""
        self.kind, numbers, blobs = _HEAD.unpack(_read(stream, _HEAD.size))
        head: tuple[int, ...] = struct.unpack(f"<{numbers + blobs}q", _read(stream, 8 * (numbers + blobs)))
        self.numbers = iter(head[:numbers])
        self.blobs = iter([_read(stream, size) for size in head[numbers:]])

    def number(self) -> int:
        return next(self.numbers)

    def text(self) -> str:
        return next(self.blobs).decode()


def _read(stream: BufferedIOBase, size: int) -> bytearray:
    content = bytearray(size)
    if stream.readinto(content) < size:
        raise EOFError
    return content
