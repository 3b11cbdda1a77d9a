"""Turns a JSON body into the dataclasses and pydantic models that its annotation names."""

from __future__ import annotations

import collections.abc
import dataclasses
import datetime
import enum
import json
import re
import sys
import types
import typing
from collections.abc import Callable
from typing import Any

from mobula._names import signature_of
from mobula.serving import BadInput

# Takes a value and its place in the body, such as `.lines[0]`.
Converter = Callable[[Any, str], Any]

WANTED = {int: "a whole number", float: "a number", bool: "true or false", str: "text"}
_JSON = {**WANTED, list: "a list", dict: "an object", type(None): "null"}
_MAX_SHOWN_ERRORS = 10


def is_pydantic(wanted: Any) -> bool:
    """Whether this is a model or a dataclass of pydantic 2, which Mobula itself does not need."""
    return isinstance(wanted, type) and hasattr(wanted, "__pydantic_validator__")


def pydantic_adapter(wanted: Any) -> Any:
    return sys.modules["pydantic"].TypeAdapter(wanted)


def names_class(wanted: Any) -> bool:
    """Whether the annotation is or contains a dataclass or a pydantic model."""
    origin = typing.get_origin(wanted) or wanted
    is_model = is_pydantic(origin) or hasattr(origin, "parse_obj")  # pydantic 1, which is refused
    return is_model or dataclasses.is_dataclass(origin) or any(map(names_class, typing.get_args(wanted)))


class BodyConverter:
    """Raises `TypeError` at its creation for a type that JSON cannot fill, and `BadInput` for a bad body."""

    def __init__(self, wanted: Any) -> None:
        self._classes: dict[type, Converter] = {}
        self._root = self._converter(wanted if names_class(wanted) else Any)

    def convert(self, body: Any) -> Any:
        try:
            return self._root(body, "")
        except RecursionError:
            raise BadInput("The body is nested too deeply") from None

    def _converter(self, wanted: Any) -> Converter:
        origin, arguments = typing.get_origin(wanted) or wanted, typing.get_args(wanted)
        if wanted in (Any, object):
            return lambda value, _: value
        if is_pydantic(origin):
            return _of_pydantic(wanted)
        if isinstance(origin, type) and dataclasses.is_dataclass(origin):
            return self._classes.get(origin) or self._of_dataclass(origin)
        if isinstance(wanted, dataclasses.InitVar):
            return self._converter(wanted.type)
        if origin in (typing.Union, types.UnionType):
            return _first_of([self._converter(each) for each in arguments])
        if origin is typing.Literal or isinstance(origin, enum.EnumMeta):
            return _one_of(list(arguments or wanted))
        if origin in (list, collections.abc.Sequence):
            item = self._converter(arguments[0] if arguments else Any)
            return lambda value, at: [item(each, f"{at}[{i}]") for i, each in enumerate(_checked(value, list, at))]
        if origin in (dict, collections.abc.Mapping) and arguments[:1] in ((), (str,), (Any,)):
            item = self._converter(arguments[-1] if arguments else Any)
            return lambda value, at: {key: item(each, f"{at}.{key}") for key, each in _checked(value, dict, at).items()}
        if wanted in (datetime.date, datetime.datetime, datetime.time):
            return lambda value, at: _time(value, wanted, at)
        if wanted in _JSON:
            return lambda value, at: _checked(value, wanted, at)
        raise TypeError(f"A JSON body cannot fill the type {wanted}. Use a type of JSON, or a model of pydantic 2")

    def _of_dataclass(self, wanted: Any) -> Converter:
        def convert(value: Any, at: str) -> Any:
            for name in _checked(value, dict, at):
                if name not in fields:
                    raise _refusal(f"{at}.{name}", f"is unknown: {wanted.__name__} has [{', '.join(fields)}]")
            for name, parameter in parameters.items():
                if name not in value and parameter.default is parameter.empty:
                    raise _refusal(f"{at}.{name}", "is missing")
            given = {name: fields[name](each, f"{at}.{name}") for name, each in value.items()}
            try:
                return wanted(**given)
            except ValueError as refused:
                raise _refusal(at, f"does not fit: {refused}") from None

        self._classes[wanted] = convert  # before its fields, because a class may contain itself
        try:
            hints = typing.get_type_hints(wanted)
        except NameError as unknown:
            raise TypeError(f"A JSON body cannot fill {wanted.__name__}: {unknown}. Import it in its module") from None
        parameters = signature_of(wanted).parameters
        fields = {name: self._converter(hints.get(name, Any)) for name in parameters}
        return convert


def _refusal(at: str, reason: str) -> BadInput:
    return BadInput(f'Field "{at.removeprefix(".")}" {reason}' if at else f"The body {reason}")


def _checked(value: Any, wanted: type, at: str) -> Any:
    if wanted is float and type(value) in (int, float):
        if abs(value) > sys.float_info.max:
            raise _refusal(at, "does not fit: it is too large")
        return float(value)
    if type(value) is not wanted:
        raise _refusal(at, f"does not fit: it must be {_JSON[wanted]}")
    return value


def _time(value: Any, wanted: Any, at: str) -> Any:
    try:
        # Python 3.10 reads no "Z", and only fractions of three or six digits.
        text = re.sub(r"(?<=:\d\d\.)\d+", lambda digits: digits[0][:6].ljust(6, "0"), value)
        return wanted.fromisoformat(re.sub(r"(:[\d.]+)Z\Z", r"\1+00:00", text))
    except (TypeError, ValueError):
        raise _refusal(at, f"does not fit: it must be a {wanted.__name__} in ISO 8601") from None


def _first_of(choices: list[Converter]) -> Converter:
    def convert(value: Any, at: str) -> Any:
        refusals = []
        for choice in choices:
            try:
                return choice(value, at)
            except BadInput as refused:
                refusals.append(refused)
        raise refusals[0]

    return convert


def _one_of(choices: list[Any]) -> Converter:
    values = [each.value if isinstance(each, enum.Enum) else each for each in choices]

    def convert(value: Any, at: str) -> Any:
        for choice, known in zip(choices, values, strict=True):
            if value == known and isinstance(value, bool) == isinstance(known, bool):
                return choice
        raise _refusal(at, f"does not fit: it must be one of {values}")

    return convert


def _of_pydantic(wanted: Any) -> Converter:
    adapter = pydantic_adapter(wanted)

    def convert(value: Any, at: str) -> Any:
        try:
            return adapter.validate_json(json.dumps(value))  # a strict model takes a date as text only from JSON
        except sys.modules["pydantic"].ValidationError as refused:
            reasons = []
            for error in refused.errors()[:_MAX_SHOWN_ERRORS]:
                place = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in error["loc"])
                reasons.append(str(_refusal(at + place, f"does not fit: {error['msg']}")))
            raise BadInput(". ".join(reasons)) from None

    return convert
