"""Requests to the control API."""

import http.client
import json
import ssl
import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import IO, Any
from urllib.parse import quote, urlencode, urlsplit

from mobula._errors import MobulaError
from mobula._settings import preview
from mobula._values.plain import json_bytes

WAIT_MILLIS = 20_000
"""The longest wait of one request for a change."""

SERVER_IS_AWAY = ("CONNECTION_REFUSED", "CONNECTION_TIMED_OUT", "UNAVAILABLE")
"""The codes of failures that may pass."""

_TIMEOUT_SECONDS = 150  # above the server's limit for an operation
_READ_PAUSES_SECONDS = (0.5, 1, 2, 4, 8, 15)  # together longer than the restart of a node


def path_of(*parts: str) -> str:
    return "".join("/" + quote(part, safe="") for part in parts)


class Api:
    """Uses no proxy and follows no redirect, so the token goes only to this server. For any thread."""

    stays_because = "it holds the token of this program"
    """Keeps it out of a snapshot."""

    def __init__(self, url: str, token: str, ca: Path | None, reopen: Callable[[], str] | None = None) -> None:
        """`reopen` is for a URL that leads into an SSH tunnel. It opens the tunnel again, and returns its URL."""
        self._reopen = reopen
        self.url = url.rstrip("/")
        self._parts = urlsplit(self.url)
        self._token = token
        self._tls = ssl.create_default_context(cafile=ca) if self._parts.scheme == "https" else None

    def get(self, path: str, **query: object) -> Any:
        return json.loads(self.download(path, **query)[1])

    def pages(self, path: str, **query: object) -> Iterator[Any]:
        """The items of all pages."""
        page = self.get(path, **query)
        yield from page["items"]
        while "nextCursor" in page:
            page = self.get(path, cursor=page["nextCursor"], **query)
            yield from page["items"]

    def download(self, path: str, **query: object) -> tuple[str, bytes]:
        """The header Content-Disposition and the body. Tries again while the server is away for a moment."""
        for pause in _READ_PAUSES_SECONDS:
            try:
                return self.request("GET", path, query)
            except MobulaError as error:
                if error.code not in SERVER_IS_AWAY:
                    raise
                time.sleep(pause)
        return self.request("GET", path, query)

    def change(
        self, method: str, path: str, body: Mapping[str, object] | IO[bytes] | None = None, **query: object
    ) -> Any:
        """Never tries again, because the first try may have had its effect."""
        if query.get("action") != "preview":
            preview.refuse_change()
        return json.loads(self.request(method, path, query, body)[1] or "null")

    def request(
        self, method: str, path: str, query: Mapping[str, object], body: Mapping[str, object] | IO[bytes] | None = None
    ) -> tuple[str, bytes]:
        headers = {"Authorization": f"Bearer {self._token}"}
        data: bytes | IO[bytes] | None = None
        if isinstance(body, Mapping):
            data, headers["Content-Type"] = json_bytes(body), "application/json"
        elif body is not None:
            data, headers["Content-Type"] = body, "application/octet-stream"
            headers["Content-Length"] = str(body.seek(0, 2))
            body.seek(0)
        parameters = urlencode({name: value for name, value in query.items() if value is not None})
        connection = self._connection()
        try:
            connection = self._connected(connection)
            connection.request(method, f"{self._parts.path}/api/v1{path}?{parameters}".rstrip("?"), data, headers)
            answer = connection.getresponse()
            content = answer.read()
        except ssl.SSLCertVerificationError as error:
            remedy = "Set MOBULA_CA to the file tls/ca.crt of the cluster's folder"
            raise MobulaError("TLS_REFUSED", f"{self.url}: {error.verify_message}. {remedy}") from None
        except (OSError, http.client.HTTPException) as error:
            remedy = "Check the address, its http or https, and `mobula status`" + (
                "" if method == "GET" else "; the change may have been made"
            )
            raise MobulaError("CONNECTION_REFUSED", f"{self.url} does not answer: {error!r:.200}. {remedy}") from None
        finally:
            connection.close()
        if answer.status >= 300:
            raise self._problem(answer, content)
        return answer.getheader("Content-Disposition", ""), content

    def _connected(self, connection: http.client.HTTPConnection) -> http.client.HTTPConnection:
        """Replaces the connection if its tunnel has ended. Nothing was sent yet, so that is safe for a change too."""
        try:
            connection.connect()
            return connection
        except OSError:
            if self._reopen is None:
                raise
        connection.close()
        self._parts = self._parts._replace(netloc=urlsplit(self._reopen()).netloc)
        self.url = self._parts.geturl()
        return self._connection()

    def _connection(self) -> http.client.HTTPConnection:
        if self._tls is None:
            return http.client.HTTPConnection(self._parts.netloc, timeout=_TIMEOUT_SECONDS)
        return http.client.HTTPSConnection(self._parts.netloc, timeout=_TIMEOUT_SECONDS, context=self._tls)

    def _problem(self, answer: http.client.HTTPResponse, content: bytes) -> MobulaError:
        try:
            problem = json.loads(content)
            return MobulaError(problem["code"], problem["detail"])
        except (ValueError, KeyError, TypeError):
            message = (
                f"{self.url} has answered {answer.status} {answer.reason}, and not as Mobula does. Check the address"
            )
            return MobulaError("UNAVAILABLE" if answer.status >= 500 else "NOT_FOUND", message)
