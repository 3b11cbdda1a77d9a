"""The connection of a worker, which takes calls from its JVM."""

import contextlib
import io
import os
import signal
import socket
import sys
import threading
from collections.abc import Callable
from queue import SimpleQueue
from typing import Any

from mobula._errors import MobulaError
from mobula._remote import connection, turns
from mobula._remote.connection import T
from mobula._remote.messages import Incoming, Kind, Outgoing
from mobula._remote.runner import Call, Runner


class Listener:
    def __init__(self, path: str, program: str, namespace: str) -> None:
        self._names = program, namespace
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.bind(path)
        self._socket.listen()

    def serve(self) -> None:
        """Returns when the JVM has closed the connection."""
        with self._socket:
            worker = connection.active = _WorkerConnection(self._socket.accept()[0], *self._names)
            os.unlink(self._socket.getsockname())
        sys.stdout, sys.stderr = _text_stream(worker, 1), _text_stream(worker, 2)
        signal.signal(signal.SIGINT, signal.default_int_handler)
        try:
            while worker.run_next():
                worker.flush()  # the arguments are gone by now
        finally:
            worker.close()


class _WorkerConnection(connection.TaskConnection):
    """The main thread reads its calls itself, which is fastest. The first question starts a reading thread."""

    def __init__(self, channel: socket.socket, program: str, namespace: str) -> None:
        super().__init__(channel, program, namespace)
        self.call = 0
        """The number of the call that the main thread runs."""
        self._runner = Runner(self)
        self._calls: SimpleQueue[Call | None] = SimpleQueue()
        self._has_reader = threading.Lock()
        self._is_writing = False

    def run_next(self) -> bool:
        while self._calls.empty() and not self._has_reader.locked() and self._reading.acquire(blocking=False):
            try:
                self._read()
            finally:
                self._reading.release()
        if (call := self._calls.get()) is None:
            return False
        self.call = 0 if call.key else call.number
        if future := self._runner.run_turn(call, call.key) if call.key else self._runner.run(call):
            future.add_done_callback(lambda _: self.flush())  # the result is gone by then
        self.call = 0
        return True

    def _take(self, message: Incoming) -> None:
        if message.kind == Kind.RUN:
            self._calls.put(self._runner.read(message))
        else:
            self._runner.stop(message.number())

    def _ended(self) -> None:
        super()._ended()
        self._calls.put(None)

    def ask(self, question: Outgoing, read: Callable[[Incoming], T]) -> T:
        return super().ask(turns.addressed(question), read)

    def _post(self, message: Outgoing) -> None:
        self._outbox.append(message.encode())
        if self._asked and self._has_reader.acquire(blocking=False):
            self._start_reader()
        self.flush()

    def flush(self) -> None:
        with self._writing:
            if self._is_writing:
                return  # a finalizer or a signal handler prints, and the loop below will send that
            self._is_writing = True
            try:
                while self._outbox or self.dropped:
                    self._write()
            finally:
                self._is_writing = False

    def _count_waits(self, change: int) -> None:
        with self._writing:
            self._waits += change
            if self.call and (change > 0 or not self._waits):
                self.send(Outgoing(Kind.BLOCKED if change > 0 else Kind.RESUMED, self.call))

    def close(self) -> None:
        with contextlib.suppress(OSError):
            self._socket.shutdown(socket.SHUT_RDWR)


class _Output(io.RawIOBase):
    """Sends printed lines through the connection, so that they reach the JVM before the result of their call."""

    def __init__(self, worker: _WorkerConnection, descriptor: int) -> None:
        self._worker = worker
        self.name = descriptor

    def write(self, content: Any) -> int:
        message = Outgoing(Kind.PRINTED, self._worker.call, self.name == 2)
        message.blobs.append(bytes(content))
        try:
            self._worker.send(message)
        except MobulaError:
            return os.write(self.name, content)
        return len(message.blobs[0])

    def writable(self) -> bool:
        return True

    def fileno(self) -> int:
        return self.name


def _text_stream(worker: _WorkerConnection, descriptor: int) -> "io.TextIOWrapper[Any]":
    buffer = io.BufferedWriter(_Output(worker, descriptor))
    return io.TextIOWrapper(buffer, "utf-8", "backslashreplace", line_buffering=True)
