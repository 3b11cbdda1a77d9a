"""Decides which values travel as JSON, and converts values for places that take only JSON."""

import datetime
import json
import math
import os
import re
from collections import defaultdict
from typing import Any

from mobula._values import values

_MAX_DEPTH = 98
_MAX_INTEGER_BITS = 3_000
_SURROGATE = re.compile("[\ud800-\udfff]")
_NOT_IN_YAML = re.compile("[\x7f-\xa0\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")
_TEXT_OR_WHOLE_FLOAT = re.compile(r'"(?:[^"\\]|\\.)*"|(\d\.\d{16})e\+16')


def for_python(value: object) -> object:
    """Wraps a value so that it arrives like its pickle. The parts that JSON keeps exactly stay readable on pages."""
    return _wrapped(value, is_exact=True)


def for_any_language(value: object) -> object:
    """Like `for_python`, but Java can also read NumPy's floats, and lists and dicts that occur twice."""
    return _wrapped(value, is_exact=False)


def _wrapped(value: object, is_exact: bool) -> object:
    if type(value) is not dict or not all(map(_is_key, value)):
        return value if _is_json(value, set() if is_exact else None, 0) else values.pickled(value)
    pickled, holders = set(), defaultdict(list)
    for key, item in value.items():
        containers: set[int] = set()
        if not _is_json(item, containers if is_exact else None, 1):
            pickled.add(key)
        for container in containers:
            holders[container].append(key)
    return values.mixed(value, pickled.union(*(keys for keys in holders.values() if len(keys) > 1)))


def is_json(value: object) -> bool:
    return _is_json(value, None, 0)


def _is_json(value: Any, containers: set[int] | None, depth: int) -> bool:
    """With `containers`, which gets the lists and dicts, each must occur only once."""
    kind = type(value)
    if kind is str:
        return value.isascii() or not _SURROGATE.search(value)
    if kind is int:
        return bool(value.bit_length() <= _MAX_INTEGER_BITS)
    if kind is float or (containers is None and values.is_numpy(value, "float64")):
        return math.isfinite(value)
    if kind is not list and kind is not dict:
        return value is None or kind is bool or (containers is None and values.is_numpy(value, "str_"))
    if depth >= _MAX_DEPTH or (kind is dict and not all(map(_is_key, value))):
        return False
    if containers is not None:
        if id(value) in containers:
            return False
        containers.add(id(value))
    return all(_is_json(item, containers, depth + 1) for item in (value.values() if kind is dict else value))


def _is_key(key: object) -> bool:
    return type(key) is str and key != values.TAG and _is_json(key, None, 0)


def to_json(value: object, place: str, *, converts: bool = False) -> Any:
    """An equal value of JSON's types. Raises TypeError with the place of a part that has none.

    Args:
        converts: the value is for a workflow file, which takes a tuple as a list, and a date or a path as a text.
    """
    value = number_of(value)
    if isinstance(value, list) or (converts and isinstance(value, tuple)):
        return [to_json(item, f"{place}[{index}]", converts=converts) for index, item in enumerate(value)]
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                raise TypeError(f"{place} has the key {key!r:.100}, and JSON has only text keys. Convert it with str()")
        return {key: to_json(item, f"{place}[{key!r}]", converts=converts) for key, item in value.items()}
    if converts and isinstance(value, datetime.date | os.PathLike):
        return value.isoformat() if isinstance(value, datetime.date) else os.fspath(value)
    if isinstance(value, float) and not math.isfinite(value):
        raise TypeError(f"{place} is {value}, which JSON lacks. Send None or a text")
    if value is not None and not isinstance(value, str | int | float):
        raise TypeError(
            f"{place} is a {type(value).__name__}, which is not JSON. Use None, bool, int, float, str, list and dict"
        )
    return value


def number_of(value: Any) -> Any:
    """Python's own number or text for one of NumPy. Any other value stays."""
    return value.item() if values.is_numpy(value, "generic") and value.dtype.kind in "biufU" else value


def json_bytes(value: object, indent: int | None = None) -> bytes:
    """JSON that is YAML too."""
    text = json.dumps(value, indent=indent, ensure_ascii=False)
    if "e+16" in text:  # without a digit after the point, Java would take such a float for an integer
        text = _TEXT_OR_WHOLE_FLOAT.sub(lambda found: f"{found[1]}0e+16" if found[1] else found[0], text)
    return _NOT_IN_YAML.sub(lambda found: f"\\u{ord(found[0]):04x}", text).encode()
