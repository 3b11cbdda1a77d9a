"""Checks that a value is JSON, so that it arrives as it was sent."""

import math


def check_json(value: object, place: str) -> None:
    """Raises TypeError with the place of a part that JSON lacks or would change."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            check_json(item, f"{place}[{index}]")
    elif isinstance(value, dict):
        for key, item in value.items():
            if not isinstance(key, str):
                raise TypeError(f"{place} has the key {key!r:.100}, and JSON has only text keys. Convert it with str()")
            check_json(item, f"{place}[{key!r}]")
    elif isinstance(value, float) and not math.isfinite(value):
        raise TypeError(f"{place} is {value}, which JSON lacks. Send None or a text")
    elif value is not None and not isinstance(value, str | int | float):
        raise TypeError(
            f"{place} is a {type(value).__name__}, which is not JSON. Use None, bool, int, float, str, list and dict"
        )
