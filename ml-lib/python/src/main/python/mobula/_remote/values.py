"""Pickles values as remote functions need it: with the code of the main program, and with refs and handles."""

from typing import Any

from mobula._protocol.packing import Packed, held_at
from mobula._snapshot.by_value import Pickler

_held_at = held_at
"""Pickles of earlier releases name it here."""


NUMBERS = frozenset((type(None), bool, int, float))
"""The types whose values need no more than the plain pickler."""


def pack(value: Any, what: str) -> Packed:
    return Packed(value, what, None if type(value) in NUMBERS else Pickler)
