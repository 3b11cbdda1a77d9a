"""The choices of a sweep that JSON lacks, such as `(64, 64)`. They travel as source text, which pages can show."""

import ast
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from mobula._values.plain import number_of, to_json

_KEY = "python-literal"


def written(choice: object, place: str) -> Any:
    """The choice as JSON. Raises TypeError if it cannot arrive equal."""
    with suppress(TypeError):
        plain = to_json(choice, place)
        if not _is_literal(plain):
            return plain
    choice = _without_numpy(choice)
    with suppress(ValueError, SyntaxError):
        if ast.literal_eval(repr(choice)) == choice:
            return {_KEY: repr(choice)}
    raise TypeError(
        f"{place} is {choice!r:.100}, and a choice must be a literal of Python."
        " Choose among names, and look the value up in the function"
    )


def restored(config: Mapping[str, Any]) -> dict[str, Any]:
    return {name: ast.literal_eval(value[_KEY]) if _is_literal(value) else value for name, value in config.items()}


def _is_literal(value: object) -> bool:
    return isinstance(value, dict) and value.keys() == {_KEY}


def _without_numpy(value: Any) -> Any:
    if type(value) is dict:
        return {_without_numpy(key): _without_numpy(item) for key, item in value.items()}
    return type(value)(map(_without_numpy, value)) if type(value) in (list, tuple, set) else number_of(value)
