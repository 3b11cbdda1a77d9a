"""The types of the inputs, results and errors of a deployed class."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

_files: dict[str, str] = {}


class BadInput(ValueError):
    """Refuses a request: the client gets status 400 with this message."""

    __module__ = "mobula"


class Media(NamedTuple):
    """A body that is not JSON, such as `Media("image/png", data)`."""

    type: str
    data: bytes


class Part(NamedTuple):
    """One field or file of a form. The client chooses `file_name`, so do not use it as a path."""

    name: str
    file_name: str | None
    content: Media


class Form(NamedTuple):
    """The fields and files of an HTML form, in the order of the request."""

    parts: list[Part]

    def all(self, name: str) -> list[Part]:
        """Returns all parts with this name, for fields that may be missing or repeated."""
        return [part for part in self.parts if part.name == name]

    def file(self, name: str) -> Media:
        """Returns the content of a file. Raises `BadInput` if it is missing or repeated."""
        found = self.all(name)
        if len(found) != 1:
            raise BadInput(f'Field "{name}" is {"repeated" if found else "missing"}')
        return found[0].content

    def text(self, name: str) -> str:
        """Returns the text of a field. Raises `BadInput` if it is missing, repeated or not UTF-8."""
        try:
            return self.file(name).data.decode()
        except UnicodeDecodeError:
            raise BadInput(f'Field "{name}" is not text in UTF-8') from None


class WebRequest:
    """A whole HTTP request. The method of a `route` gets it in a parameter with this annotation.

    `target` is the path and the query as a client sends them. The names of `headers` are in lower case.
    """

    __module__ = "mobula"

    def __init__(
        self,
        method: str,
        target: str,
        *,
        path_parameters: Mapping[str, str] | None = None,
        headers: Mapping[str, str] | None = None,
        body: bytes = b"",
    ) -> None:
        self.method = method
        self.raw_path, _, self.raw_query = target.partition("?")
        self.path_parameters = dict(path_parameters or {})
        self.headers = {name.lower(): value for name, value in (headers or {}).items()}
        self.body = body

    def header(self, name: str) -> str | None:
        """Returns the value of a header, whose name may be in any case. Repeated values are joined with commas."""
        return self.headers.get(name.lower())

    def query(self) -> dict[str, list[str]]:
        """Returns the values of each parameter of the query. Raises `BadInput` if one is not UTF-8."""
        from urllib.parse import parse_qs

        try:
            return parse_qs(self.raw_query.encode("latin-1").decode(), keep_blank_values=True, errors="strict")
        except UnicodeError:
            raise BadInput("The query is not text in UTF-8") from None

    def json(self) -> Any:
        """Returns the body as `json.loads` reads it. Raises `BadInput` if it is not JSON."""
        import json

        def refuse(constant: str) -> None:
            raise ValueError(f"JSON has no {constant}")

        try:
            return json.loads(self.body, parse_constant=refuse)
        except (ValueError, RecursionError) as malformed:
            raise BadInput(f"The body is not JSON: {malformed}") from None

    def __repr__(self) -> str:
        """Leaves out the query and the headers, which may contain secrets."""
        return f"<WebRequest {self.method} {self.raw_path}>"


class WebResponse:
    """An answer with its own status and headers, such as `WebResponse(201, note, headers={"Location": path})`.

    The body is converted like any result, and `None` means no body. If the headers have a `Content-Type`, a `str` is
    sent as text. A header whose value is a list is repeated. A generator can yield a response as its first element.
    """

    __module__ = "mobula"

    def __init__(self, status: int, body: Any = None, *, headers: Mapping[str, str | list[str]] | None = None) -> None:
        if not isinstance(status, int) or not 200 <= status <= 599:
            raise ValueError(f"The status of an answer is {status!r}: it must be from 200 to 599")
        self.status = status
        self.body = body
        self.headers = dict(headers or {})

    def __repr__(self) -> str:
        return f"<WebResponse {self.status}>"


def deployment_file(name: str) -> str:
    """Returns the path of this replica's copy of a file or folder that the deployment lists under `files`."""
    if name not in _files:
        raise FileNotFoundError(f'The deployment has no file "{name}". Its files: {sorted(_files)}')
    return _files[name]
