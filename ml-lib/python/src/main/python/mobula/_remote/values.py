"""Values with the refs and handles in them. The pickle names those by their positions, so the JVM can count them."""

from __future__ import annotations

import contextvars
import pickle
import threading
from collections.abc import Callable
from typing import Any, NamedTuple

from mobula._remote.connection import Connection, Held
from mobula._remote.messages import Incoming, Kind, Outgoing
from mobula._snapshot.by_value import Pickler
from mobula._worker import memory, pickles

_MIN_SHARED_BYTES = 1 << 20

_inside: contextvars.ContextVar[list[Held]] = contextvars.ContextVar("inside")
_mapping = threading.Lock()


class Inside:
    """Stands for a held object in the result of `__reduce__`."""

    def __init__(self, held: Held) -> None:
        self._held = held

    def __reduce__(self) -> tuple[Any, ...]:
        inside = _inside.get(None)
        if inside is None:
            raise pickle.PicklingError(
                "Only Mobula can pickle refs, actor handles and placement groups, because it counts their holders."
                " Pass them as arguments or results, or store the value of a ref"
            )
        inside.append(self._held)
        return _held_at, (len(inside) - 1,)


def _held_at(position: int) -> Held:
    """The factories of detached actors name this function."""
    return _inside.get()[position]


def cannot_travel(what: str, error: Exception) -> TypeError:
    return TypeError(f"{what} cannot travel: {error}. Create such an object inside the task or actor")


class Packed:
    """A pickled value. Its arrays are copied only when it is written."""

    def __init__(self, value: Any, what: str, pickler: Callable[..., pickle.Pickler] = Pickler) -> None:
        self.inside: list[Held] = []
        token = _inside.set(self.inside)
        try:
            self.pieces = pickles.Pickle(value, pickler_class=pickler).pieces()
        except (TypeError, pickle.PicklingError) as error:
            raise cannot_travel(what, error) from None
        finally:
            _inside.reset(token)
        self.size = sum([piece.nbytes for piece in self.pieces])

    def write(self, connection: Connection, message: Outgoing) -> Outgoing:
        message.numbers.append(len(self.inside))
        connection.name(message, *self.inside)
        place = self._write_to_store(connection, Kind.ROOM)
        message.numbers.append(place is not None)
        if place is None:
            message.blobs.append(b"".join(self.pieces))
            return message
        return connection.name(message, place)

    def as_object(self, connection: Connection) -> Outgoing:
        """The question that stores the value."""
        if not self.inside and (place := self._write_to_store(connection, Kind.BEGIN_PUT)):
            return connection.name(Outgoing(Kind.END_PUT), place)
        return self.write(connection, Outgoing(Kind.PUT))

    def _write_to_store(self, connection: Connection, question: Kind) -> Held | None:
        """None if the value is small, or the store has no place for it."""
        if self.size < _MIN_SHARED_BYTES:
            return None
        connection.send_drops()  # their places may be free then
        place = connection.ask(Outgoing(question, self.size), lambda answer: _Place.read(connection, answer))
        if place is None:
            return None
        with _mapping:
            memory.write(place.file, place.offset, self.pieces, connection.copy_threads)
        return place.held


def unmap_stores() -> None:
    """A mapping would keep the memory of an embedded node after its end."""
    with _mapping:
        memory.unmap_unused()


class _Place(memory.Place):
    def __init__(self, held: Held, file: str, offset: int, size: int) -> None:
        super().__init__(file, offset, size)
        self.held = held

    @staticmethod
    def read(connection: Connection, message: Incoming) -> _Place | None:
        if not message.number():
            return None
        return _Place(Held(connection, message.number()), message.text(), message.number(), message.number())


class Received(NamedTuple):
    """A value that has arrived. Load it once, because its arrays share these bytes."""

    inside: list[Held]
    content: bytearray | _Place

    @staticmethod
    def read(connection: Connection, message: Incoming) -> Received:
        inside = [Held(connection, message.number()) for _ in range(message.number())]
        return Received(inside, _Place.read(connection, message) or next(message.blobs))

    def load(self) -> Any:
        if isinstance(self.content, bytearray):
            view = memoryview(self.content)
        else:
            with _mapping:
                view = self.content.private()
        token = _inside.set(self.inside)
        try:
            return pickles.load(view)
        finally:
            _inside.reset(token)
