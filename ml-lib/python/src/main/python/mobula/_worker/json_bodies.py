"""Parses the JSON of a request as strictly as Java's routes do."""

import json
import math
from typing import Any


class MalformedJson(Exception):
    """Java words the refusal, so that clients of both languages get the same message."""


def _without_repeats(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    fields = dict(pairs)
    if len(fields) < len(pairs):
        raise ValueError("a field is repeated")
    return fields


def _finite(text: str) -> float:
    number = float(text)
    if not math.isfinite(number):
        raise ValueError("a number is not finite")
    return number


_QUICK = json.JSONDecoder(object_pairs_hook=_without_repeats, parse_constant=_finite)
_CHECKING = json.JSONDecoder(object_pairs_hook=_without_repeats, parse_constant=_finite, parse_float=_finite)
_SHAPES = bytes.maketrans(b"123456789E", b"000000000e")
_LONG_NUMBER = b"0" * 200


def _may_overflow(body: bytes) -> bool:
    """A check of each float would be slow. Only one with a long exponent, or with very many digits, needs it."""
    shape = body.translate(_SHAPES, b"+\0")
    return b"e000" in shape or _LONG_NUMBER in shape


def parse_json(body: bytes) -> Any:
    """Raises `MalformedJson` also for a repeated field, a number that is not finite, and a body that is null."""
    try:
        value = (_CHECKING if _may_overflow(body) else _QUICK).decode(body.decode(json.detect_encoding(body)))
    except (ValueError, RecursionError) as malformed:
        raise MalformedJson(f"Malformed JSON: {malformed}") from None
    if value is None:
        raise MalformedJson("The body is null")
    return value
