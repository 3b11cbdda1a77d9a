"""Writes the result of a route as its return annotation says, so that no undeclared field reaches a client."""

from __future__ import annotations

import dataclasses
import sys
import typing
from collections.abc import Callable, Iterable, Mapping
from typing import Any

from mobula._worker import hints
from mobula._worker.routes import Result, write_result
from mobula.serving import Media, WebResponse

Filter = Callable[[Any], Any]

_NOT_JSON = (WebResponse, Media, bytes, bytearray)


def _choices(hint: Any) -> tuple[Any, ...]:
    return typing.get_args(hint) if typing.get_origin(hint) in hints.UNIONS else (hint,)


def _union(choices: Iterable[Any]) -> Any:
    return typing.cast(Any, typing.Union)[tuple(choices) or Any]


def answer_type(name: str, method: hints.Method, style: str) -> Any:
    """Returns the annotation of one answer: that of an element, for a batch or a stream."""
    place = f"The result of {name}"
    result = hints.returned(place, method)
    hints.check_markers(place, result)
    if style == "SINGLE":
        return result
    many = [each for each in _choices(result) if each not in (WebResponse, type(None))]
    return _union(hints.element_of(place, each) for each in many)


class AnswerWriter:
    """Raises `TypeError` at its creation for an annotation that it cannot honour."""

    def __init__(self, name: str, method: hints.Method, style: str) -> None:
        self._name = name
        choices = _choices(answer_type(name, method, style))
        of_json = [each for each in choices if each not in _NOT_JSON]
        self._wanted = wanted = _union(of_json) if len(of_json) != 1 else of_json[0]
        self._filter: Filter | None = None
        if hints.uses_pydantic(wanted):
            self._filter = _of_pydantic(hints.pydantic_adapter(f"The result of {name}", wanted))
        elif hints.has_records(wanted):
            self._filter = _Records().filter(hints.without_markers(wanted), {})

    def write(self, result: Any) -> Result:
        """Like `write_result`. A response or bytes are sent as they are."""
        if self._filter and not isinstance(result, _NOT_JSON):
            try:
                result = self._filter(result)
            except _Misfit as misfit:
                raise TypeError(f"The result of {self._name} does not fit {self._wanted}: {misfit}") from None
        return write_result(result)


class _Misfit(Exception):
    """A result is not what its annotation says. The text has no values, because they may be private."""


def _of_pydantic(adapter: Any) -> Filter:
    def convert(value: Any) -> Any:
        try:
            valid = adapter.validate_python(value, from_attributes=True)
        except sys.modules["pydantic"].ValidationError as refused:
            first = refused.errors()[0]
            raise _Misfit(f"{first['msg']} at {list(first['loc'])}") from None
        return adapter.dump_python(valid, mode="json", by_alias=True)

    return convert


def _unchanged(value: Any) -> Any:
    return value


class _Records:
    """Keeps only the declared fields of dataclasses and `TypedDict`s. Other values pass, also arrays and tensors."""

    def __init__(self) -> None:
        self._known: list[tuple[Any, Filter]] = []

    def filter(self, wanted: Any, variables: dict[Any, Filter]) -> Filter:
        """`variables` has the filters for the type variables of the generic class around this annotation."""
        origin, arguments = typing.get_origin(wanted) or wanted, typing.get_args(wanted)
        if isinstance(wanted, typing.TypeVar):
            return variables.get(wanted, _unchanged)
        if origin is typing.Literal:
            return _unchanged
        inner = [self.filter(each, variables) for each in arguments if each is not ...]
        if hints.is_record(origin) or (hints.aliased(origin) is not None and hints.has_records(wanted)):
            return self._of_named(origin, inner)
        if all(each is _unchanged for each in inner):
            return _unchanged
        if origin in hints.UNIONS:
            return _of_union([typing.get_origin(each) or each for each in arguments], inner)
        if origin is typing.Final:
            return inner[0]
        if isinstance(origin, type) and issubclass(origin, Mapping):
            return lambda value: {key: inner[-1](each) for key, each in _as(Mapping, value).items()}
        if origin is tuple and ... not in arguments:
            return lambda value: _of_tuple(inner, _elements(value))
        if isinstance(origin, type) and issubclass(origin, Iterable):
            return lambda value: [inner[0](each) for each in _elements(value)]
        raise TypeError(f"A route cannot answer with the type {wanted}. Use a list, a dict, a tuple or a dataclass")

    def _of_named(self, origin: Any, arguments: list[Filter]) -> Filter:
        """The filter is known before its parts, because a class or an alias may contain itself."""
        for key, known in self._known:
            if key == (origin, arguments):
                return known
        self._known.append(((origin, arguments), lambda value: whole(value)))
        own = self._known[-1][1]
        variables = dict(zip(getattr(origin, "__parameters__", ()), arguments, strict=False))
        if hints.is_record(origin):
            whole = self._of_record(origin, variables)
        else:
            whole = self.filter(hints.without_markers(hints.aliased(origin)), variables)
        return own

    def _of_record(self, record: Any, variables: dict[Any, Filter]) -> Filter:
        declared = hints.fields_of(record)
        if not dataclasses.is_dataclass(record):
            keys = {name: self.filter(each, variables) for name, each in declared.items()}
            required = hints.required_keys(record)
            return lambda value: {
                name: item(_field(value, name)) for name, item in keys.items() if name in required or _has(value, name)
            }
        fields = [(each, self.filter(declared[each.name], variables)) for each in dataclasses.fields(record)]
        return lambda value: {each.name: item(_field_or_default(value, each)) for each, item in fields}


def _as(kind: Any, value: Any) -> Any:
    if not isinstance(value, kind):
        raise _Misfit(f"it has a {type(value).__name__} in the place of a {kind.__name__}")
    return value


def _elements(value: Any) -> list[Any]:
    if isinstance(value, str | Mapping):
        raise _Misfit(f"it has a {type(value).__name__} in the place of a list")
    return list(_as(Iterable, value))


def _of_tuple(items: list[Filter], values: list[Any]) -> list[Any]:
    if len(values) != len(items):
        raise _Misfit(f"it has {len(values)} elements in the place of {len(items)}")
    return [item(value) for item, value in zip(items, values, strict=True)]


def _has(value: Any, name: str) -> bool:
    if value is None or isinstance(value, str | int | float | list):
        raise _Misfit(f"it has a {type(value).__name__} in the place of an object")
    return name in value if isinstance(value, Mapping) else hasattr(value, name)


def _field(value: Any, name: str) -> Any:
    if not _has(value, name):
        raise _Misfit(f"a {type(value).__name__} lacks the field {name}")
    return value[name] if isinstance(value, Mapping) else getattr(value, name)


def _field_or_default(value: Any, field: dataclasses.Field[Any]) -> Any:
    if not _has(value, field.name):
        if field.default_factory is not dataclasses.MISSING:
            return field.default_factory()
        if field.default is not dataclasses.MISSING:
            return field.default
    return _field(value, field.name)


def _of_union(kinds: list[Any], filters: list[Filter]) -> Filter:
    """Prefers the choices that name the value's nearest class. Of several that fit, it takes the fullest result."""
    choices = list(zip(kinds, filters, strict=True))
    filtering = [item for item in filters if item is not _unchanged]

    def convert(value: Any) -> Any:
        nearest = next((each for each in (*type(value).__mro__, Any) if each in kinds), None)
        candidates = [item for kind, item in choices if kind is nearest] if nearest else filtering
        fitting, misfits = [], []
        for item in candidates:
            try:
                fitting.append(item(value))
            except _Misfit as misfit:
                misfits.append(misfit)
        if fitting:
            return max(fitting, key=lambda each: len(each) if isinstance(each, dict) else 0)
        has_fields = isinstance(value, Mapping | list | tuple) or dataclasses.is_dataclass(value)
        if value is None or has_fields or hints.is_pydantic(type(value)):
            raise misfits[0]
        return value  # such as an int for `float | Error`

    return convert
