"""A server with prepared answers. It checks each request and each answer against the OpenAPI document."""

import io
import json
import re
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl, urlsplit

import yaml

_PARTS = ("common", "cluster", "runs", "workflows", "definitions", "sweeps", "serving")
_TYPES = {"object": dict, "array": list, "string": str, "integer": int, "number": int | float, "boolean": bool}


class Request(NamedTuple):
    method: str
    path: str
    query: dict[str, str]
    body: bytes

    def files(self):
        with zipfile.ZipFile(io.BytesIO(self.body)) as archive:
            return {name: archive.read(name) for name in archive.namelist()}


class Raw(NamedTuple):
    """An answer that is sent unchecked. Status 0 closes the connection."""

    status: int
    body: bytes = b""
    headers: tuple[tuple[str, str], ...] = ()


def problem(status, code, detail):
    return Raw(status, json.dumps({"title": "Problem", "status": status, "code": code, "detail": detail}).encode())


class Document:
    def __init__(self, folder):
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        self._parts = [yaml.load((folder / f"{name}.yaml").read_bytes(), loader) for name in _PARTS]

    def operation(self, request):
        for part in self._parts:
            for template, methods in part.get("paths", {}).items():
                if re.fullmatch(re.sub(r"{\w+}", "[^/]+", template), "/api/v1" + request.path):
                    return methods[request.method.lower()]
        raise AssertionError("no such route")

    def check_request(self, request):
        operation = self.operation(request)
        known = {
            one["name"]: one for one in map(self._resolved, operation.get("parameters", [])) if one["in"] == "query"
        }
        assert {name for name in known if known[name].get("required")} <= request.query.keys()
        for name, text in request.query.items():
            schema = self._resolved(known[name]["schema"])
            self._check(json.loads(text) if schema["type"] in ("integer", "boolean") else text, schema)
        content = operation.get("requestBody", {}).get("content", {})
        assert bool(request.body) == bool(content)
        if "application/json" in content:
            body, schema = json.loads(request.body), self._resolved(content["application/json"]["schema"])
            assert set(schema.get("required", [])) <= body.keys()
            self._check(body, schema)

    def answer(self, request, fields):
        """The fields may be only those that matter to a test."""
        status, response = next(iter(self.operation(request)["responses"].items()))
        if status == "204":
            return Raw(204)
        self._check(fields, self._resolved(response)["content"]["application/json"]["schema"])
        return Raw(int(status), json.dumps(fields).encode())

    def _check(self, value, schema):
        schema = self._resolved(schema)
        if "type" in schema:
            kinds = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
            assert any(isinstance(value, _TYPES[kind]) for kind in kinds), f"{value!r} is no {kinds}"
        assert value in schema.get("enum", [value]), f"{value!r} is none of {schema['enum']}"
        if "minimum" in schema:
            assert schema["minimum"] <= value <= schema.get("maximum", value), f"{value} is out of range"
        if schema.get("type") == "array":
            for item in value:
                self._check(item, schema["items"])
        if schema.get("type") == "object":
            for name, item in value.items():
                others = schema.get("additionalProperties", False)
                self._check(item, schema["properties"][name] if others is False else others)

    def _resolved(self, node):
        if "$ref" not in node:
            return node
        section, name = node["$ref"].split("/")[-2:]
        return next(found for part in self._parts if (found := part["components"].get(section, {}).get(name)))


class ControlApi(HTTPServer):
    """`answers` has the answer for each path, or a list whose answers are given in turn; its last one stays."""

    def __init__(self, document):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.answers, self.requests, self.addresses, self.violations = {}, [], [], []
        self._document = document

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.002,)).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def to(self, path):
        return [request for request in self.requests if request.path == path]

    def respond(self, request):
        self.requests.append(request)
        answer = self.answers.get(request.path, {})
        if isinstance(answer, list):
            answer = answer.pop(0) if len(answer) > 1 else answer[0]
        try:
            self._document.check_request(request)
            return answer if isinstance(answer, Raw) else self._document.answer(request, answer)
        except (AssertionError, KeyError, ValueError) as error:
            self.violations.append(f"{request.method} {request.path} {request.query}: {error!r}")
            return problem(400, "BAD_REQUEST", self.violations[-1])


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.addresses.append(self.path)
        parts, body = urlsplit(self.path), self.rfile.read(int(self.headers.get("Content-Length", 0)))
        query = dict(parse_qsl(parts.query, keep_blank_values=True))
        request = Request(self.command, re.sub("^(/p/[^/]+)?/api/v1", "", parts.path), query, body)
        is_known = self.headers["Authorization"] == "Bearer secret"
        answer = self.server.respond(request) if is_known else problem(401, "TOKEN_INVALID", "Get a new one.")
        if answer.status:
            self.send_response(answer.status)
            for header in answer.headers:
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(answer.body)

    do_POST = do_DELETE = do_GET

    def log_message(self, *_):
        pass
