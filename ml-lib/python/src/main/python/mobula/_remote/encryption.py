"""Encrypts the pickles that lasting work stores, with the key of its project's secrets (ADR 141)."""

import pickle
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

from mobula._protocol import connection, packing
from mobula._protocol.connection import Connection
from mobula._protocol.messages import Held
from mobula._protocol.packing import Packed
from mobula._values import pickles

_MIN_SHARED_BYTES = 1 << 20
"""A larger array stays as it is, like a file of data, so that the workers of a node can share its memory."""
_MAX_PIECE_BYTES = 8 << 20
"""Bounds the part of a value that lies in the JVM's heap."""


class Encrypted(NamedTuple):
    """Loading its pickle gives the plain value."""

    pieces: list[pickle.PickleBuffer]
    shared: list[pickle.PickleBuffer]
    held: list[packing.Inside]

    def __reduce__(self) -> tuple[Any, ...]:
        return load, tuple(self)


def encrypt(plain: list[memoryview], ask: Callable[..., Any], inside: Sequence[Held] = ()) -> Encrypted:
    """Takes the pieces of a pickle, and the refs and handles in it."""
    stream, *arrays = pickles.parts_in(plain)
    private = [bytearray(array) if array.nbytes < _MIN_SHARED_BYTES else None for array in arrays]
    whole = pickle.dumps((pickle.PickleBuffer(stream), private), 5)
    pieces = (whole[at : at + _MAX_PIECE_BYTES] for at in range(0, len(whole), _MAX_PIECE_BYTES))
    return Encrypted(
        [pickle.PickleBuffer(ask("encrypt", piece)) for piece in pieces],
        [pickle.PickleBuffer(array) for array, copy in zip(arrays, private, strict=True) if copy is None],
        [packing.Inside(one) for one in inside],
    )


def encrypted(plain: Packed, opened: Connection) -> Packed:
    """Can take the place of the plain value for any worker that may use tasks."""
    return Packed(encrypt(plain.pieces, opened.ask, plain.inside), "An encrypted value", pickle.Pickler)


def load(
    pieces: Sequence[memoryview], shared: Sequence[memoryview], held: list[Held], ask: Callable[..., Any] | None = None
) -> Any:
    """Stored pickles name this function."""
    if ask is None:
        assert connection.active is not None
        ask = connection.active.ask
    stream, private = pickle.loads(b"".join(ask("decrypt", bytes(piece)) for piece in pieces))
    large = iter(shared)
    arrays = [memoryview(next(large) if one is None else one) for one in private]
    with packing.holding(held):
        return pickles.load_parts(memoryview(stream), arrays)
