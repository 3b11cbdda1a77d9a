"""Runs the requests of a replica on the user's object.

Java opens one connection for each request that runs at the same time, and each connection has a thread. A message is a
list of byte strings. Java cancels a request by closing its connection.
"""

from __future__ import annotations

import asyncio
import contextlib
import copy
import functools
import gc
import inspect
import json
import select
import socket
import struct
import threading
import weakref
from collections.abc import AsyncIterable, Awaitable, Iterable, Iterator, Mapping
from typing import Any

from mobula import serving
from mobula._worker import models, pickles, resolve
from mobula._worker.bindings import Binding, route_schema
from mobula._worker.errors import describe
from mobula._worker.routes import (
    Query,
    body_of,
    body_type,
    check_plain,
    check_streaming,
    check_takes_key,
    method_of,
    outline_of,
    read_body,
    warn_of_unconverted,
    warn_of_unfilled,
    write_result,
)

_LOOK_SECONDS = 0.1
_END = object()


class _Cancelled(BaseException):
    """Java has closed the connection."""


class _Connection:
    def __init__(self, accepted: socket.socket) -> None:
        self.socket = accepted
        self.reader = accepted.makefile("rb")

    def _read(self, size: int) -> bytes:
        try:
            data = self.reader.read(size)
        except OSError:
            raise _Cancelled from None
        if len(data) < size:
            raise _Cancelled
        return data

    def receive(self) -> list[bytes]:
        (count,) = struct.unpack(">i", self._read(4))
        return [self._read(size) for size in struct.unpack(f">{count}i", self._read(4 * count))]

    def send(self, pieces: list[bytes]) -> None:
        sizes = struct.pack(f">{len(pieces) + 1}i", len(pieces), *map(len, pieces))
        try:
            self.socket.sendall(b"".join([sizes, *pieces]))
        except OSError:
            raise _Cancelled from None

    def is_closed(self) -> bool:
        """Java sends nothing while it waits for an answer, so only the end can be read."""
        poll = select.poll()
        poll.register(self.socket, select.POLLIN)
        return bool(poll.poll(0))

    @contextlib.contextmanager
    def holding(self, room: threading.Semaphore) -> Iterator[None]:
        """Waits for room, unless the request is cancelled first."""
        while not room.acquire(timeout=_LOOK_SECONDS):
            if self.is_closed():
                raise _Cancelled
        try:
            if self.is_closed():
                raise _Cancelled
            yield
        finally:
            room.release()


class Replica:
    """Creates the user's object and checks its routes.

    A route has a method's name, a kind, a style, its HTTP method with its path, and the parameters of that path. The
    kind is `GET` or `POST`, or the `source` of a `Binding`.
    """

    def __init__(self, target: str, settings: dict[str, Any], address: str) -> None:
        serving._files.update(settings["files"])
        self._routes = settings["routes"]
        model = map(models.load, settings["folders"])
        self._create = functools.partial(resolve(target), *model, **json.loads(settings["arguments"]))
        self._of_keys: dict[bytes, Replica] = {}
        self._users = 0
        self._unused = threading.Condition()
        if settings.get("per_key"):
            check_takes_key(self._create)
            outline = outline_of(self._create.func)
            self._bind(outline, [route for route in self._routes if hasattr(outline, route[0])])
            self._model: Any = None
        else:
            self._bind(self._create(), self._routes)
        self._slots = threading.Semaphore(settings["max_ongoing"])
        self._turn = threading.Semaphore(1 if settings["takes_turns"] else settings["max_ongoing"])
        self._loop = asyncio.new_event_loop()
        self._closed = False
        self._address = address
        self._listener = socket.socket(socket.AF_UNIX)
        self._listener.bind(address)
        self._listener.listen(socket.SOMAXCONN)

    def _bind(self, model: Any, routes: list[list[Any]]) -> None:
        self._model = model
        self._bodies: dict[str, str] = {}
        self._queries: dict[str, Query] = {}
        self._bindings: dict[str, Binding] = {}
        self._schemas: dict[str, Any] = {}
        for route in routes:
            self._add_route(*route)

    def _add_route(self, name: str, kind: str, style: str, route: str, path: list[str]) -> None:
        method = method_of(self._model, name)
        if style != "STREAM":
            check_streaming(name, method)
        if kind in ("GET", "POST"):
            check_plain(name, method)
        if kind == "GET":
            self._queries[name] = Query(name, method)
            self._schemas[route] = route_schema(method, style, self._queries[name], None)
        elif kind == "POST":
            warn_of_unfilled(route, method)
            self._bodies[f"{style} {name}"] = body_of(name, method, batched=style == "BATCH")
            body = body_type(name, method, batched=style == "BATCH")
            warn_of_unconverted(route, body)
            self._schemas[route] = route_schema(method, style, None, body)
        else:
            binding = self._bindings[route] = Binding(name, method, kind, path)
            self._bodies[route] = binding.parts()
            self._schemas[route] = route_schema(method, style, binding.fields, binding.body_type())

    def bodies(self) -> dict[str, str]:
        """Returns the kind of body of each POST route by its style and method, and the parts of each other route."""
        return self._bodies

    def schemas(self) -> dict[str, Any]:
        return self._schemas

    def has_health_check(self) -> bool:
        return callable(getattr(self._model, "check_health", None))

    def serve(self) -> None:
        """Accepts connections until the user's object is closed."""
        threading.Thread(target=self._loop.run_forever, name="mobula-async", daemon=True).start()
        while not self._closed:
            connection = _Connection(self._listener.accept()[0])
            threading.Thread(target=self._answer_all, args=[connection], name="mobula-request", daemon=True).start()

    def _answer_all(self, connection: _Connection) -> None:
        with connection.socket, connection.reader, contextlib.suppress(_Cancelled):
            while True:
                connection.send(self._answer(connection, connection.receive()))

    def _answer(self, connection: _Connection, request: list[bytes]) -> list[bytes]:
        try:
            style, name, heads = json.loads(request[0])
            if style == "KEY":
                return self._answer_for_key(connection, request)
            if style == "LOAD":
                return self._load(request[1])
            if style == "DROP":
                return self._drop(connection, request[1])
            if style == "METRIC":
                return [b"DONE", *write_result(float(self._awaited(method_of(self._model, name)(), connection)))]
            if style in ("CHECK", "CLOSE"):
                return self._maintain(connection, style, name)
            # A cancelled method cannot be interrupted, so it keeps its slot although Java has given it up.
            with connection.holding(self._slots):
                return self._run(connection, style, name, heads, request[1:])
        except _Cancelled:
            raise
        except serving.BadInput as refused:
            return [b"REFUSED", str(refused).encode(errors="backslashreplace")]
        except BaseException as failure:
            types, summary, traceback = describe(failure)[2:5]
            texts = ["FAILED", " ".join(types), summary, traceback]
            return [text.encode(errors="backslashreplace") for text in texts]

    def _load(self, key: bytes) -> list[bytes]:
        """The copy shares the limits and the event loop. A load takes no turn, so that loaded keys keep answering."""
        of_key = copy.copy(self)
        of_key._bind(self._create(key=key.decode(), **copy.deepcopy(self._create.keywords)), self._routes)
        self._of_keys[key] = of_key
        return [b"DONE", *write_result(of_key.bodies()), *write_result(of_key.has_health_check())]

    def _drop(self, connection: _Connection, key: bytes) -> list[bytes]:
        with self._unused:
            of_key = self._of_keys.pop(key)
            # A cancelled method still runs, although Java counts its request as ended.
            self._unused.wait_for(lambda: not of_key._users)
        try:
            return of_key._maintain(connection, "DROP", "close")
        finally:
            # The next object may need the memory. A collection stops all requests, so it runs only if it can help.
            watch = weakref.ref(of_key._model) if type(of_key._model).__weakrefoffset__ else None
            of_key._model = None
            if watch is None or watch() is not None:
                gc.collect()

    def _answer_for_key(self, connection: _Connection, request: list[bytes]) -> list[bytes]:
        with self._unused:
            of_key = self._of_keys[request[1]]
            of_key._users += 1
        try:
            return of_key._answer(connection, request[2:])
        finally:
            with self._unused:
                of_key._users -= 1
                self._unused.notify_all()

    def _maintain(self, connection: _Connection, style: str, name: str) -> list[bytes]:
        try:
            if callable(method := getattr(self._model, name, None)):
                self._awaited(method(), connection)
            return [b"DONE"]
        finally:
            if style == "CLOSE":
                self._closed = True
                with socket.socket(socket.AF_UNIX) as waker:
                    waker.connect(self._address)

    def _run(self, connection: _Connection, style: str, name: str, heads: Any, contents: list[bytes]) -> list[bytes]:
        method = method_of(self._model, name)
        keywords: dict[str, Any] = {}
        if style == "CALL":
            arguments = heads
        elif style == "PICKLED":
            arguments, keywords = pickles.load(memoryview(bytearray(contents[0])))
        elif isinstance(heads, dict):
            arguments, keywords = [], self._queries[name].arguments(heads)
        elif isinstance(heads[0], str):
            arguments, keywords = [], self._bindings[heads[0]].arguments(heads[1], iter(contents))
        else:
            remaining = iter(contents)
            inputs = [read_body(self._bodies[f"{style} {name}"], each, remaining) for each in heads]
            arguments = [inputs if style == "BATCH" else inputs[0]]
        is_async = inspect.iscoroutinefunction(method) or inspect.isasyncgenfunction(method)
        with contextlib.nullcontext() if is_async else connection.holding(self._turn):
            result = method(*arguments, **keywords)
            if style == "BATCH" and inspect.isgenerator(result):
                result = list(result)
        result = self._awaited(result, connection)
        if style == "PICKLED":
            result = pickles.for_handle(result, f"The result of {name}")
        if style not in ("BATCH", "STREAM"):
            return [b"DONE", *write_result(result)]
        if style == "STREAM" and isinstance(result, serving.WebResponse):
            result = [result]
        is_many = isinstance(result, Iterable) or (style == "STREAM" and isinstance(result, AsyncIterable))
        if not is_many or isinstance(result, str | bytes | Mapping | serving.Media) or hasattr(result, "columns"):
            wanted = "a generator" if style == "STREAM" else "a list with one result for each input"
            raise TypeError(f"The method {name} returned a {type(result).__name__}. It must return {wanted}")
        if style == "BATCH":
            answers = [write_result(each) for each in result]
            if len(answers) != len(heads):
                raise ValueError(
                    f"The method {name} returned {len(answers)} results for a batch of {len(heads)}."
                    " It must return one for each input, in their order"
                )
            return [b"DONE", *(piece for answer in answers for piece in answer)]
        self._stream(connection, result)
        return [b"DONE"]

    def _stream(self, connection: _Connection, result: Any) -> None:
        """Computes an element only when Java has asked for it."""
        is_async = isinstance(result, AsyncIterable)
        elements: Any = aiter(result) if is_async else iter(result)
        try:
            while True:
                if is_async:
                    element = self._awaited(anext(elements, _END), connection)
                else:
                    with connection.holding(self._turn):
                        element = next(elements, _END)
                if element is _END:
                    return
                connection.send([b"MORE", *write_result(element)])
                connection.receive()
        finally:
            if close := getattr(elements, "aclose" if is_async else "close", None):
                with contextlib.nullcontext() if is_async else self._turn:
                    self._awaited(close(), None)

    def _awaited(self, result: Any, connection: _Connection | None) -> Any:
        if not inspect.isawaitable(result):
            return result
        value, failure = asyncio.run_coroutine_threadsafe(self._outcome(result, connection), self._loop).result()
        if failure is None:
            return value
        raise _Cancelled if connection and connection.is_closed() else failure

    async def _outcome(self, work: Awaitable[Any], connection: _Connection | None) -> tuple[Any, BaseException | None]:
        """Cancels the work when its connection closes. Catches everything, because SystemExit would end the loop."""
        task = asyncio.current_task()

        def cancel(closed: socket.socket) -> None:
            self._loop.remove_reader(closed)
            if task:
                task.cancel()

        if connection:
            self._loop.add_reader(connection.socket, cancel, connection.socket)
        try:
            return await work, None
        except BaseException as failure:
            return None, failure
        finally:
            if connection:
                self._loop.remove_reader(connection.socket)
