"""Fills the parameters of a method from a whole request, and describes routes in JSON Schema."""

from __future__ import annotations

import dataclasses
import inspect
import json
import typing
from typing import Any

from mobula._names import signature_of
from mobula._worker import hints
from mobula._worker.answers import answer_type
from mobula._worker.bodies import BodyConverter
from mobula._worker.hints import Method, Parameter
from mobula._worker.routes import BODIES, GATHERING, Query, is_scalar, parameters_of, read_body
from mobula.serving import BadInput, Form, Media, WebRequest, WebResponse

_TYPES = {str: "string", int: "integer", float: "number", bool: "boolean", type(None): "null"}
_FORMS = ("multipart/form-data", "application/x-www-form-urlencoded")


class Binding:
    """Gives each parameter of a method its source: the request, the path, the query or the body.

    `source` is that of the parameters which the path does not name: `QUERY`, `BODY`, or `REQUEST` if there is none.
    The method of a batch has one parameter, for the list of the bodies.
    """

    def __init__(self, name: str, method: Method, source: str, path: list[str], *, batched: bool = False) -> None:
        named = [each for each in parameters_of(name, method) if each.kind not in GATHERING]
        self._requests = [each.name for each in named if each.type is WebRequest]
        others = [each for each in named if each.name not in self._requests and each.name not in path]
        for each in named:
            if each.source and each.name not in (path if each.source == "Path" else [it.name for it in others]):
                raise TypeError(f"{each.place} has the marker {each.source}, but another source. Remove the marker")
        unmarked = [each for each in others if not each.source]
        self._body = next((each for each in unmarked if source == "BODY" and not is_scalar(each)), None)
        of_query = [each for each in others if each is not self._body]
        unfilled = [each for each in unmarked if each in of_query and source != "QUERY" and not is_scalar(each)]
        if source == "REQUEST" and not self._requests:
            raise TypeError(f"The method {name} answers all HTTP methods, so it needs a parameter of type WebRequest")
        for each in named:
            if each.kind is inspect.Parameter.POSITIONAL_ONLY or (each in unfilled and each.is_required):
                raise TypeError(
                    f"A request cannot fill the parameter {each.name} of {name}: it must be a keyword, and be named"
                    " in the path, be a WebRequest, be the one parameter for the body, be a str, int, float or bool,"
                    " or have a default"
                )
        filled = [each for each in named if each.is_required or each.name in (*path, *self._requests)]
        if batched and (not self._body or any(each is not self._body for each in filled)):
            raise TypeError(f"The method {name}{signature_of(method)} must take one argument: the list of the bodies")
        self._batched = batched
        skipped = [*self._requests, *([self._body.name] if self._body else [])]
        self.fields = Query(name, method, skipped)
        wants_query = bool(others or not self._requests or self.fields.takes_others)
        self._reads_query = wants_query if source == "QUERY" else bool(of_query) or self.fields.takes_others
        # A method that takes only texts and numbers may get the first one as the body.
        is_spare = source == "BODY" and not self._body and not self._requests
        self._scalar = next(iter(unmarked), None) if is_spare else None
        self._body_type = self._body.type if self._body else None
        taker = self._body or self._scalar
        wanted = taker.hint if taker else Any
        if self._scalar:
            wanted = self.fields.named[self._scalar.name].hint
        if taker and batched:
            wanted = hints.element_of(taker.place, hints.without_none(wanted))
            self._body_type = hints.without_markers(wanted)
        self._body_kind = BODIES.get(self._body_type, "JSON") if isinstance(self._body_type, type) else "JSON"
        self._converter = BodyConverter(taker.place if taker else name, wanted, is_json=self._body_kind == "JSON")

    def parts(self) -> dict[str, Any]:
        """Says which parts of a request Java must send."""
        return {
            "request": bool(self._requests),
            "query": bool(self._reads_query or self._body),
            "body": self._body_kind if self._body or self._scalar else None,
            "isBodyOptional": bool(self._scalar),
        }

    def arguments(self, given: dict[str, Any]) -> dict[str, Any]:
        """`given` has the parameters of the `path`, and the parts that `parts` names."""
        taker = self._body or (self._scalar if "body" in given else None)
        body = read_body(self._body_kind, given["body"]) if taker else None
        arguments = self.fields.arguments(self._fields(given, taker), filled=taker.name if taker else None)
        if taker:
            if self._body_kind == "JSON" and isinstance(body, dict):
                _check_same(given["path"], {name: _text(body[name]) for name in given["path"] if name in body})
            arguments[taker.name] = self._converter.convert(body)
        if self._requests:
            arguments.update(dict.fromkeys(self._requests, _web_request(given["request"], given["path"])))
        return arguments

    def _fields(self, given: dict[str, Any], body: Parameter | None) -> dict[str, Any]:
        """Returns the texts for the parameters that the query and the path fill."""
        fields: dict[str, Any] = given.get("query", {})
        if body and body.name in fields and not self._requests:
            raise BadInput(f'Parameter "{body.name}" is the body of this request. Remove it from the query')
        if self._batched:
            if name := next(filter(self.fields.takes, fields), None):
                raise BadInput(f'Parameter "{name}" cannot be set, because this route joins requests to batches')
            return {}
        if not self._reads_query:
            fields = {}
        elif self._requests:  # the method can read the other parameters from its request
            fields = {name: value for name, value in fields.items() if self.fields.takes(name)}
        of_path = {name: value for name, value in given["path"].items() if self.fields.takes(name)}
        _check_same(of_path, fields)
        return fields | of_path

    def batch(self, bodies: list[dict[str, Any]]) -> dict[str, Any]:
        """Joins the results of `arguments` for several requests."""
        assert self._body is not None
        return bodies[0] | {self._body.name: [each[self._body.name] for each in bodies]}

    def body_type(self) -> Any:
        """Returns the annotation of the body, or None if the method reads none."""
        return self._body_type if self._body else bytes if self._requests else None


def _web_request(whole: dict[str, Any], path: dict[str, str]) -> WebRequest:
    headers = {name: ("; " if name == "cookie" else ", ").join(values) for name, values in whole["headers"].items()}
    target = f"{whole['rawPath']}?{whole['rawQuery']}" if whole["rawQuery"] else whole["rawPath"]
    return WebRequest(whole["method"], target, path_parameters=path, headers=headers, body=whole["body"])


def _text(value: Any) -> str:
    return value if isinstance(value, str) else json.dumps(value)


def _check_same(path: dict[str, str], others: dict[str, Any]) -> None:
    for name, value in path.items():
        if others.get(name, value) != value:
            raise BadInput(f'The path gives "{name}" a value, and the request gives it another one')


def route_schema(method: Method, style: str, fields: Query | None, body: Any) -> dict[str, Any]:
    """Returns Java's `RouteSchema`. `body` is the annotation of one body, or None if the method reads none."""
    result = hints.without_markers(answer_type("a route", method, style))
    if style == "SINGLE":
        result = hints.without_none(result)
    choices = typing.get_args(result) if typing.get_origin(result) in hints.UNIONS else [result]
    is_open = any(each in (Any, WebResponse) for each in choices)
    parameters = fields.named.items() if fields else {}.items()
    return {
        "description": inspect.getdoc(method),
        "parameters": {
            name: {"type": "array", "items": _schema(each.element)} if each.is_list else _schema(each.element)
            for name, each in parameters
        },
        "required": [name for name, each in parameters if each.parameter.is_required and not each.is_list],
        "body": {} if body is None else _content(body),
        "result": {} if is_open else _content(result),
    }


def _content(wanted: Any) -> dict[str, Any]:
    if wanted is Form:
        return {form: {"type": "object"} for form in _FORMS}
    return {"*/*": {}} if wanted in (Media, bytes) else {"application/json": _schema(wanted)}


def _schema(wanted: Any, outer: tuple[Any, ...] = ()) -> dict[str, Any]:
    """An annotation that JSON Schema cannot express allows every value, and so does a class inside itself."""
    origin, arguments = typing.get_origin(wanted) or wanted, typing.get_args(wanted)
    if origin in hints.UNIONS:
        return {"anyOf": [_schema(each, outer) for each in arguments]}
    if not isinstance(origin, type) or origin in outer:
        return {}
    if origin in _TYPES:
        return {"type": _TYPES[origin]}
    if hints.is_pydantic(origin):
        return _pydantic_schema(wanted)
    if origin is list:
        return {"type": "array", "items": _schema(arguments[0], outer) if arguments else {}}
    if origin is dict:
        return {"type": "object", "additionalProperties": _schema(arguments[-1], outer) if arguments else {}}
    if not dataclasses.is_dataclass(origin) and not typing.is_typeddict(origin):
        return {}
    try:
        fields = typing.get_type_hints(origin)
    except (NameError, AttributeError, TypeError, SyntaxError):
        return {"type": "object"}
    return {"type": "object", "properties": {name: _schema(each, (*outer, origin)) for name, each in fields.items()}}


def _pydantic_schema(model: Any) -> dict[str, Any]:
    """Replaces the references of pydantic's schema, which would point to nothing within an OpenAPI document."""
    try:
        schema = hints.pydantic_adapter("A schema", model).json_schema()
    except Exception:  # a model need not have a schema, and may write its own
        return {}
    definitions = {f"#/$defs/{name}": each for name, each in schema.pop("$defs", {}).items()}

    def inlined(part: Any, outer: tuple[str, ...]) -> Any:
        if isinstance(part, list):
            return [inlined(each, outer) for each in part]
        if not isinstance(part, dict):
            return part
        result = {key: inlined(each, outer) for key, each in part.items()}
        if "oneOf" in result:  # a class inside itself allows every value, so several choices may fit
            result["anyOf"] = result.pop("oneOf")
            result.pop("discriminator", None)
        if str(result.get("$ref")) in definitions and (target := result.pop("$ref")) not in outer:
            return inlined(definitions[target], (*outer, target)) | result
        return result

    return dict(inlined(schema, ()))
