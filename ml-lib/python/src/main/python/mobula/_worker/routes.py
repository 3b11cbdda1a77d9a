"""Converts requests to the arguments of a replica's methods, and their results to answers."""

from __future__ import annotations

import dataclasses
import datetime
import enum
import functools
import inspect
import json
import math
import re
import sys
import types
import typing
from collections import Counter
from collections.abc import Collection
from typing import Any

from mobula._names import signature_of
from mobula._values.values import has_times, is_numpy
from mobula._worker.bodies import WANTED
from mobula._worker.hints import Method, Parameter, is_pydantic, pydantic_adapter, uses_pydantic
from mobula._worker.json_bodies import parse_json
from mobula.serving import BadInput, Form, Media, Part, WebResponse

BODIES = {Media: "MEDIA", bytes: "BYTES", Form: "FORM"}
_TRUTHS = {"true": True, "false": False}
_CHARSET = re.compile(r';\s*charset="?([^";\s]*)', re.IGNORECASE)
_CONVERTED_KEY = re.compile(r'"(?:[-0-9][-+.e0-9]*|true|false|null)":')
GATHERING = (inspect.Parameter.VAR_POSITIONAL, inspect.Parameter.VAR_KEYWORD)

Result = dict[str, Any]
"""One answer, with the fields that Java's `Replies` reads."""


def method_of(model: object, name: str) -> Method:
    method = getattr(model, name, None)
    if callable(method):
        return typing.cast(Method, method)
    known = [each for each, value in inspect.getmembers(type(model)) if callable(value) and each[0] != "_"]
    raise AttributeError(f"{type(model).__name__} has no method {name}. Its methods: {', '.join(known) or 'none'}")


def check_takes_key(create: functools.partial[Any]) -> None:
    """Refuses a class that could not be created for a key."""
    name = getattr(create.func, "__name__", "The target")
    if "key" in create.keywords:
        raise TypeError("With object-per-key, the argument key is that of the request. Remove it from `with`")
    try:
        signature_of(create.func).bind(*create.args, **create.keywords, key="")
    except TypeError as misfit:
        raise TypeError(f"With object-per-key, {name} is called with the further argument key: {misfit}") from None


def outline_of(target: object) -> object:
    """Returns a stand-in with the signatures of a class's methods. An object may have further methods."""
    outline = types.SimpleNamespace()
    for name in dir(target) if isinstance(target, type) else []:
        if inspect.isfunction(function := inspect.getattr_static(target, name, None)) and name[:2] != "__":
            setattr(outline, name, types.MethodType(function, outline))
    return outline


def check_streaming(name: str, method: Method) -> None:
    """Refuses a generator on a route that does not stream."""
    if inspect.isgeneratorfunction(method) or inspect.isasyncgenfunction(method):
        raise TypeError(f"The method {name} is a generator: list it under post-stream, get-stream or route-stream")


def parameters_of(name: str, method: Method) -> list[Parameter]:
    return [Parameter(name, method, each) for each in signature_of(method).parameters.values()]


def is_scalar(parameter: Parameter) -> bool:
    """Whether the annotation, or else the default, is that of a text, a number or a boolean."""
    return (parameter.type if parameter.is_annotated else type(parameter.default())) in tuple(WANTED)


def read_body(kind: str, parts: list[dict[str, Any]]) -> Any:
    """Returns the input of one request. A body that is no form has a single part."""
    if kind == "FORM":
        return Form([Part(each["name"], each["fileName"], Media(each["type"], each["data"])) for each in parts])
    data = parts[0]["data"]
    return Media(parts[0]["type"], data) if kind == "MEDIA" else data if kind == "BYTES" else parse_json(data)


class _QueryParameter:
    """Converts the texts of one parameter."""

    def __init__(self, owner: str, parameter: Parameter) -> None:
        self.parameter = parameter
        wanted = parameter.type if parameter.is_annotated else _type_of(parameter.default())
        self.is_list = (typing.get_origin(wanted) or wanted) is list
        self.element = next(iter(typing.get_args(wanted)), str) if self.is_list else wanted
        self._is_open = parameter.kind is inspect.Parameter.VAR_KEYWORD and wanted in (Any, object, str | list[str])
        self._is_open |= parameter.kind is inspect.Parameter.VAR_KEYWORD and not parameter.is_annotated
        if self._is_open:
            self.element = str
        if self.element not in WANTED or parameter.kind is inspect.Parameter.POSITIONAL_ONLY:
            raise TypeError(
                f"A query cannot fill the parameter {parameter.name} of {owner}: "
                "it must be a keyword of type str, int, float or bool, or a list of one of these"
            )
        self.hint = parameter.hint if parameter.is_annotated else parameter.marked(wanted)
        self._adapter = pydantic_adapter(parameter.place, self.hint) if uses_pydantic(self.hint) else None

    def convert(self, name: str, given: str | list[str]) -> Any:
        if self._is_open:
            return given
        texts = given if isinstance(given, list) else [given]
        if len(texts) > 1 and not self.is_list:
            raise BadInput(f'Parameter "{name}" is repeated')
        if self._adapter is None:
            values = [_converted(name, text, self.element) for text in texts]
            return values if self.is_list else values[0]
        try:
            return self._adapter.validate_python(texts if self.is_list else texts[0])
        except sys.modules["pydantic"].ValidationError as refused:
            raise BadInput(f'Parameter "{name}" does not fit: {refused.errors()[0]["msg"]}') from None


class Query:
    """Converts the parameters of a query to keyword arguments, by the annotations of a method."""

    def __init__(self, name: str, method: Method, skipped: Collection[str] = ()) -> None:
        parameters = parameters_of(name, method)
        named = [each for each in parameters if each.kind not in GATHERING and each.name not in skipped]
        others = [_QueryParameter(name, each) for each in parameters if each.kind is inspect.Parameter.VAR_KEYWORD]
        self._reserved = {"self", *skipped}
        self._others = others[0] if others else None
        self.takes_others = bool(others)
        self.named = {each.name: _QueryParameter(name, each) for each in named}

    def takes(self, name: str) -> bool:
        return name in self.named or (self.takes_others and name not in self._reserved)

    def arguments(self, query: dict[str, str | list[str]], filled: str | None = None) -> dict[str, Any]:
        """`filled` names a parameter that has another source in this request."""
        arguments = {}
        for name, given in query.items():
            taker = self.named.get(name, self._others)
            if taker is None or not self.takes(name):
                raise BadInput(f'Parameter "{name}" is unknown: the route has [{", ".join(self.named)}]')
            arguments[name] = taker.convert(name, given)
        for name, each in self.named.items():
            if name in arguments or name == filled:
                continue
            if each.parameter.has_field_default():
                arguments[name] = each.parameter.default()
            elif each.parameter.is_required:
                if not each.is_list:
                    raise BadInput(f'Parameter "{name}" is missing')
                arguments[name] = each.convert(name, [])
        return arguments


def _type_of(default: Any) -> Any:
    """The type of a parameter without an annotation."""
    if type(default) is list:
        element = type(default[0]) if default else str
        return types.GenericAlias(list, element if element in WANTED else str)
    return type(default) if type(default) in WANTED else str


def _converted(name: str, text: str, wanted: type) -> Any:
    if wanted is str:
        return text
    if wanted is bool and text in _TRUTHS:
        return _TRUTHS[text]
    if wanted is int and re.fullmatch(r"-?[0-9]{1,1000}", text):
        return int(text)
    is_decimal = re.fullmatch(r"-?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][-+]?[0-9]+)?", text)
    if wanted is float and is_decimal and math.isfinite(float(text)):
        return float(text)
    raise BadInput(f'Parameter "{name}" does not fit: it must be {WANTED[wanted]}')


def _plain(value: Any) -> Any:
    if isinstance(value, datetime.date | datetime.time):
        return value.isoformat() if value == value else None  # pandas' NaT differs from itself
    if (is_numpy(value, "ndarray") or is_numpy(value, "generic")) and has_times(value.dtype):
        return _times(value)
    if _is_pandas(value, "Series"):
        return _labelled(value)
    if hasattr(value, "tolist"):
        return value.tolist()
    if dataclasses.is_dataclass(value):
        return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
    if is_pydantic(type(value)):
        return value.model_dump(mode="json", by_alias=True)
    if isinstance(value, enum.Enum):
        return value.value
    if _is_pandas(value, "DataFrame"):
        raise TypeError('it contains a DataFrame. Convert it, for example with to_dict("records")')
    raise TypeError(f"it contains an object of type {type(value).__name__}")


def _is_pandas(value: Any, name: str) -> bool:
    return any(each.__name__ == name and each.__module__.startswith("pandas") for each in type(value).__mro__)


def _labelled(series: Any) -> dict[Any, Any]:
    """Its labels tell what each value means, also after sorting or filtering."""
    if series.index.nlevels > 1 or not series.index.is_unique:
        raise TypeError("it contains a Series whose labels repeat or have several levels. Convert it, as with tolist()")
    labels = series.index.tolist()
    keys = (each if isinstance(each, str | int | float | None) else _plain(each) for each in labels)
    return dict(zip(keys, series.tolist(), strict=True))


def _times(value: Any) -> Any:
    if value.dtype.kind == "m":
        raise TypeError("it contains a timedelta64. Divide it by a unit, such as numpy.timedelta64(1, 's')")
    if value.ndim:
        return list(value)
    if value.dtype.names:
        return [value[name] for name in value.dtype.names]
    return None if str(value) in ("NaT", "--") else str(value)  # "--" is a masked value


_ENCODER = json.JSONEncoder(ensure_ascii=False, allow_nan=False, separators=(",", ":"), default=_plain)


def _check_keys(pairs: list[tuple[str, Any]]) -> None:
    if len(dict(pairs)) < len(pairs):
        [(key, _)] = Counter(key for key, _ in pairs).most_common(1)
        raise ValueError(f'two keys of a dict have the text "{key}"')


_KEY_CHECKER = json.JSONDecoder(object_pairs_hook=_check_keys, parse_float=len)  # len skips the conversion


def _json(result: Any) -> str:
    """Only a key that was no text can repeat another one, so most answers are not read again."""
    text = _ENCODER.encode(result)
    if _CONVERTED_KEY.search(text):
        _KEY_CHECKER.decode(text)
    return text


def _type_of_utf_8(media_type: str) -> str:
    """Returns the `Content-Type` for a body in UTF-8, by the rule of Java's `WebResponse`."""
    charset = _CHARSET.search(media_type)
    if charset and charset[1].lower() not in ("utf-8", "utf8"):
        raise ValueError(f"Text is sent as UTF-8, but the Content-Type names {charset[1]}. Encode the body to bytes")
    needs_charset = not charset and media_type.strip().lower().startswith("text/")
    return f"{media_type.rstrip('; ')}; charset=utf-8" if needs_charset else media_type


def _write_response(response: WebResponse) -> Result:
    is_text = not isinstance(response.body, bytes | bytearray | Media | None)
    headers = []
    for name, given in response.headers.items():
        for value in given if isinstance(given, list) else [given]:
            if not isinstance(name, str) or not isinstance(value, str):
                raise TypeError(f"The name and the value of the header {name!r} must be of type str")
            sent = _type_of_utf_8(value) if is_text and name.lower() == "content-type" else value
            headers.append([_plain_text(name), _plain_text(sent)])
    if isinstance(response.body, WebResponse):
        raise TypeError("The body of a WebResponse is a WebResponse")
    has_type = any(name.lower() == "content-type" for name, _ in headers)
    if response.body is None:
        body = None
    elif has_type and isinstance(response.body, str):
        body = response.body.encode()
    else:
        written = write_result(response.body)
        body = written["json" if "json" in written else "body"]
        if not has_type:
            headers.append(["Content-Type", written.get("mediaType", "application/json")])
    return {"status": int(response.status), "headers": headers, "body": body}


def _plain_text(text: str) -> str:
    """Java would get the object of a subclass, such as the member of an enum, as a pickle."""
    return str.__str__(text)


def write_result(result: Any) -> Result:
    if isinstance(result, WebResponse):
        return _write_response(result)
    if isinstance(result, bytes | bytearray):
        result = Media("application/octet-stream", bytes(result))
    if isinstance(result, Media):
        return {"mediaType": _plain_text(result.type), "body": bytes(memoryview(result.data))}
    try:
        return {"json": _json(result).encode(errors="backslashreplace")}
    except (TypeError, ValueError) as unfit:
        raise TypeError(f"The answer cannot be written as JSON: {unfit}") from None
