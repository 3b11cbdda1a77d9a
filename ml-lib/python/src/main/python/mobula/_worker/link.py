"""The messages between a worker and Java.

A message is two 32-bit sizes, a head and a body in JSON, and the blobs that are not in shared memory. The head is
empty, or lists the blobs and the loans that have ended. The body is a list that begins with the message's kind.
"""

import json
import socket
import struct
from typing import Any

from mobula._worker import memory, sharing, values
from mobula._worker.errors import UnfitValue

_SIZES = struct.Struct(">II")
_MIN_SHARED_BYTES = 1 << 20

_to_json = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
_from_json = json.JSONDecoder().raw_decode


class Closed(BaseException):
    """Java has closed the connection."""


def decode(body: str, blobs: list[memory.Loan | bytearray]) -> Any:
    """The values in a body from Java."""
    if '"\\u0000"' not in body:
        return _from_json(body)[0]
    with sharing.Message() as parts:
        return json.loads(
            body, object_hook=lambda o: values.decode(o[values.TAG], blobs) if values.TAG in o else parts.linked(o)
        )


class Link:
    """Used by one thread at a time."""

    def __init__(self, connection: socket.socket) -> None:
        self._socket = connection
        self._reader = connection.makefile("rb")

    def read(self) -> Any:
        """The next body. If a value cannot be loaded, the whole message has been read all the same."""
        head_size, body_size = _SIZES.unpack(self._exactly(_SIZES.size))
        head = self._exactly(head_size)
        body = self._exactly(body_size).decode()
        blobs = [self._blob(blob) for blob in json.loads(head)] if head else []
        return decode(body, blobs)

    def _exactly(self, size: int) -> bytes:
        content = self._reader.read(size)
        if len(content) < size:
            raise Closed
        return content

    def _blob(self, described: int | list[Any]) -> memory.Loan | bytearray:
        if not isinstance(described, int):
            return memory.Loan(*described)
        blob = bytearray(described)
        if self._reader.readinto(blob) < described:
            raise Closed
        return blob

    def prepare(self, body: list[Any], blobs: list[list[memoryview]]) -> "Message":
        """Writes the large blobs to shared memory. The message no longer refers to their values."""
        try:
            message = Message(body)
        except ValueError as error:  # an integer with thousands of digits
            raise UnfitValue(f"An int is too long for Java ({error}). Return it in a tuple, or as hex()") from None
        result_type = values.pickled_type(body[1]) if body[0] == "result" else None
        for pieces in blobs:
            size = sum(piece.nbytes for piece in pieces)
            place = None
            if size >= _MIN_SHARED_BYTES:
                self.send(Message(["room", size, result_type]))
                place = self.read()
            if place:
                memory.write(place[1], place[2], pieces)
                message.blobs.append([place[0]])
            else:
                message.blobs.append(size)
                message.pieces += pieces
        return message

    def send(self, message: "Message") -> None:
        head = b""
        if message.blobs or memory.ended_loans:
            ended = [memory.ended_loans.popleft() for _ in range(len(memory.ended_loans))]
            head = _to_json([message.blobs, ended]).encode()
        self._socket.sendall(_SIZES.pack(len(head), len(message.body)) + head + message.body)
        if message.pieces:
            for piece in memory.batched(message.pieces):
                self._socket.sendall(piece)


class Message:
    """A message that is ready to be sent."""

    def __init__(self, body: list[Any]) -> None:
        self.body = _to_json(body).encode()
        self.blobs: list[int | list[int]] = []
        self.pieces: list[memoryview] = []


def load(body: memoryview, *blobs: memoryview) -> Any:
    """The pickles of Java's `DataPickles` name this function, and deployments store some of them."""
    return decode(bytes(body).decode(), [bytearray(blob) for blob in blobs])
