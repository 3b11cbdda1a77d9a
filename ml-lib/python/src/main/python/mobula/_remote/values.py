"""Pickles values as remote functions need it: with the code of the main program, and with refs and handles."""

from collections.abc import Callable
from typing import Any

from mobula._protocol.packing import Packed, held_at
from mobula._snapshot.by_value import Pickler, serializers

_held_at = held_at
"""Pickles name it here."""


NUMBERS = frozenset((type(None), bool, int, float))
"""The types whose values need no more than the plain pickler."""


def pack(value: Any, what: str) -> Packed:
    return Packed(value, what, None if type(value) in NUMBERS else Pickler)


def register_serializer(cls: type, *, serializer: Callable[[Any], Any], deserializer: Callable[[Any], Any]) -> None:
    """Lets this process send the objects of a class as `serializer(object)`. The deserializer travels with them."""
    serializers[cls] = lambda part: (deserializer, (serializer(part),))


def deregister_serializer(cls: type) -> None:
    serializers.pop(cls, None)
