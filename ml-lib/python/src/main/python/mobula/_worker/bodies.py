"""Turns a JSON body into the type that its annotation names."""

from __future__ import annotations

import collections.abc
import dataclasses
import datetime
import enum
import inspect
import json
import math
import re
import sys
import typing
from collections.abc import Callable
from typing import Any

from mobula._names import signature_of
from mobula._worker import hints
from mobula.serving import BadInput

# Takes a value and its place in the body, such as `.lines[0]`.
Converter = Callable[[Any, str], Any]

WANTED = {int: "a whole number", float: "a number", bool: "true or false", str: "text"}
_JSON = {**WANTED, list: "a list", dict: "an object", type(None): "null"}
_UNCHECKED = (Any, object, inspect.Parameter.empty)
_LISTS = (list, collections.abc.Sequence, collections.abc.Collection, collections.abc.Iterable)
_MAX_SHOWN_ERRORS = 10


class BodyConverter:
    """Raises `TypeError` at its creation for a type that JSON cannot fill, and `BadInput` for a bad body."""

    def __init__(self, place: str, wanted: Any, *, is_json: bool) -> None:
        self._classes: dict[Any, Converter] = {}
        if hints.uses_pydantic(wanted):
            self._root = _of_pydantic(hints.pydantic_adapter(place, wanted), is_json=is_json)
        else:
            self._root = self._converter(hints.without_markers(wanted) if is_json else Any)

    def convert(self, body: Any) -> Any:
        try:
            return self._root(body, "")
        except RecursionError:
            raise BadInput("The body is nested too deeply") from None

    def _converter(self, wanted: Any) -> Converter:
        origin, arguments = typing.get_origin(wanted) or wanted, typing.get_args(wanted)
        if wanted in _UNCHECKED:
            return lambda value, _: value
        if isinstance(origin, type) and dataclasses.is_dataclass(origin):
            return self._classes.get(origin) or self._of_dataclass(origin)
        if hasattr(origin, "__required_keys__"):
            return self._classes.get(origin) or self._of_typed_dict(origin)
        if isinstance(wanted, dataclasses.InitVar):
            return self._converter(wanted.type)
        if origin in hints.UNIONS:
            return _first_of([self._converter(each) for each in arguments])
        if origin is typing.Literal or isinstance(origin, enum.EnumMeta):
            return _one_of(list(arguments or wanted))
        if origin in _LISTS:
            return self._of_list(arguments[0] if arguments else Any)
        if origin is tuple:
            return self._of_tuple(arguments or (Any, ...))
        if origin in (dict, collections.abc.Mapping) and arguments[:1] in ((), (str,), (Any,)):
            item = self._converter(arguments[-1] if arguments else Any)
            return lambda value, at: {key: item(each, f"{at}.{key}") for key, each in _checked(value, dict, at).items()}
        if wanted in (datetime.date, datetime.datetime, datetime.time):
            return lambda value, at: _time(value, wanted, at)
        if wanted in _JSON:
            return lambda value, at: _checked(value, wanted, at)
        raise TypeError(
            f"A JSON body cannot fill the type {wanted}. Use a type of JSON, a dataclass or a model of pydantic 2,"
            " or remove the annotation"
        )

    def _of_list(self, element: Any) -> Converter:
        item = self._converter(element)

        def convert(value: Any, at: str) -> Any:
            _checked(value, list, at)
            if element in _UNCHECKED or (element in _JSON and _are_all(value, element)):
                return value
            return [item(each, f"{at}[{i}]") for i, each in enumerate(value)]

        return convert

    def _of_tuple(self, elements: tuple[Any, ...]) -> Converter:
        if elements[-1] is ...:
            as_list = self._of_list(elements[0])
            return lambda value, at: tuple(as_list(value, at))
        items = [self._converter(each) for each in elements]

        def convert(value: Any, at: str) -> Any:
            if len(_checked(value, list, at)) != len(items):
                raise _refusal(at, f"does not fit: it must be a list of {len(items)}")
            return tuple(item(value[i], f"{at}[{i}]") for i, item in enumerate(items))

        return convert

    def _of_typed_dict(self, wanted: Any) -> Converter:
        self._classes[wanted] = lambda value, at: _given(wanted, fields, required, value=value, at=at)
        fields = {name: self._converter(each) for name, each in hints.fields_of(wanted).items()}
        required = hints.required_keys(wanted)
        return self._classes[wanted]

    def _of_dataclass(self, wanted: Any) -> Converter:
        def convert(value: Any, at: str) -> Any:
            given = _given(wanted, fields, required, value=value, at=at)
            try:
                return wanted(**given)
            except ValueError as refused:
                raise _refusal(at, f"does not fit: {refused}") from None

        self._classes[wanted] = convert  # before its fields, because a class may contain itself
        known = hints.fields_of(wanted)
        parameters = signature_of(wanted).parameters
        fields = {name: self._converter(known.get(name, Any)) for name in parameters}
        required = [name for name, each in parameters.items() if each.default is each.empty]
        return convert


def _given(wanted: Any, fields: dict[str, Converter], required: list[str], *, value: Any, at: str) -> dict[str, Any]:
    for name in _checked(value, dict, at):
        if name not in fields:
            raise _refusal(f"{at}.{name}", f"is unknown: {wanted.__name__} has [{', '.join(fields)}]")
    for name in required:
        if name not in value:
            raise _refusal(f"{at}.{name}", "is missing")
    return {name: fields[name](each, f"{at}.{name}") for name, each in value.items()}


def _are_all(values: list[Any], wanted: Any) -> bool:
    """Checks a long list of numbers without a call of Python's code for each."""
    return set(map(type, values)) == {wanted} and (wanted is not float or all(map(math.isfinite, values)))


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


def _of_pydantic(adapter: Any, *, is_json: bool) -> Converter:
    def convert(value: Any, _: str) -> Any:
        try:
            # A strict model takes a date as text only from JSON.
            return adapter.validate_json(json.dumps(value)) if is_json else adapter.validate_python(value)
        except sys.modules["pydantic"].ValidationError as refused:
            reasons = []
            for error in refused.errors()[:_MAX_SHOWN_ERRORS]:
                place = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in error["loc"])
                reasons.append(str(_refusal(place, f"does not fit: {error['msg']}")))
            raise BadInput(". ".join(reasons)) from None

    return convert
