"""Runs the calls of one worker, one at a time."""

import os
import socket
import sys
import threading
import types
from typing import Any

from mobula._worker import errors, hook, libraries, sigterm, targets, values
from mobula._worker.link import Closed, Link, Message
from mobula._worker.open_files import OpenFiles

_lock = threading.Lock()
"""Held while a thread uses the link."""

_open_link: Link | None = None
"""The link, while a call runs and Java answers."""


def ask(kind: str, *arguments: Any) -> Any:
    """Asks the Java code that has made the running call, and waits for its answer. Raises `JavaError`."""
    encoder = values.Encoder()
    encoded = [encoder.encode(value, f"The value for '{kind}'") for value in arguments]
    encoder.join_with_first()
    with _lock:
        if _open_link is None:
            raise RuntimeError(f"'{kind}' works only while Mobula's call runs, and only in the process that it called")
        _open_link.send(_open_link.prepare(["ask", kind, encoded], encoder.blobs))
        outcome, *rest = _open_link.read()
    if outcome == "threw":
        raise errors.JavaError(*rest)
    return rest[0]


def _report_imports(names: list[str]) -> None:
    with _lock:
        if _open_link is not None:
            _open_link.send(Message(["imported", names]))


def _leave_link() -> None:
    global _lock, _open_link
    _lock, _open_link = threading.Lock(), None


class Calls:
    """The state of a worker between its calls."""

    def __init__(self, connection: socket.socket) -> None:
        self._link = Link(connection)
        self._pid = os.getpid()
        self._kept: Any = None
        self._loop: Any = None
        self._files = OpenFiles()
        self._resolved: dict[str, Any] = {}
        libraries.listeners.append(_report_imports)
        os.register_at_fork(after_in_child=_leave_link)

    def run(self) -> None:
        """Returns when Java has closed the connection."""
        while True:
            try:
                message = self._next()
            except Closed:
                return
            except BaseException as error:
                self._end_if_forked(error)
                message = Message(errors.describe(error))
            self._link.send(message)  # the arguments are gone by now, so it reports the end of their loans
            del message

    def _next(self) -> Message:
        global _open_link
        target, form, arguments, keywords = self._link.read()
        _open_link = self._link
        watch = sigterm.Watch()
        try:
            if self._kept is None:
                targets.restore_folder()
            result = self._function(target)(*arguments, **keywords)
            if isinstance(result, types.CoroutineType):
                result = self._await(result)
        finally:
            with _lock:
                _open_link = None
        self._end_if_forked(None)
        watch.die_if_in_doubt()
        self._files.flush()
        if form == "keep":
            self._kept = result
        if (result is None and form != "pickle") or form in ("keep", "drop"):
            return Message(["result", None])
        encoder = values.Encoder()
        wrapped = values.in_form(result, form)
        return self._link.prepare(["result", encoder.encode(wrapped, f"The result of {target}")], encoder.blobs)

    def _function(self, target: str) -> Any:
        if target.startswith("."):
            return targets.member(self._kept, target[1:], f"The class {type(self._kept).__name__}")
        if target not in self._resolved:
            found = targets.resolve(target)
            self._resolved[target] = found if target.startswith("mobula.") else hook.around(found)
        return self._resolved[target]

    def _await(self, coroutine: Any) -> Any:
        if self._loop is None:
            import asyncio  # slow to import, and rarely needed

            self._loop = asyncio.new_event_loop()
        return self._loop.run_until_complete(coroutine)

    def _end_if_forked(self, error: BaseException | None) -> None:
        """A child of `os.fork` that returns from the user's function must not answer in place of the worker."""
        if os.getpid() == self._pid:
            return
        if error is not None and not isinstance(error, SystemExit):
            sys.excepthook(type(error), error, error.__traceback__)
        code = error.code if isinstance(error, SystemExit) else error
        os._exit(code if isinstance(code, int) else int(code is not None))
