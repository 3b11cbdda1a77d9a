"""The connection of a workflow's task that uses remote functions. `StepPeer` is its other end."""

import contextlib
import os
import socket
import sys
import threading

from mobula._remote import connection
from mobula._remote.messages import Outgoing
from mobula._snapshot.reader import PYTHON
from mobula._worker import ask


class StepConnection(connection.TaskConnection):
    """Lasts for one attempt of the task."""

    def __init__(self, namespace: str | None) -> None:
        program = os.urandom(8).hex()
        settings = {"id": program, "namespace": namespace or program, "interpreter": sys.executable}
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(ask("socket"))
            listener.listen()
            ask("connect", settings | {"python": PYTHON})
            os.unlink(listener.getsockname())
            super().__init__(listener.accept()[0], program, settings["namespace"])
        self._counting = threading.Lock()
        self._reader = self._start_reader()

    def _post(self, message: Outgoing) -> None:
        self._outbox.append(message.encode())
        with self._writing:
            self._write()

    def _count_waits(self, change: int) -> None:
        with self._counting:
            was_waiting = self._waits > 0
            self._waits += change
            if self.end is None and was_waiting != (self._waits > 0):
                ask("resumed" if was_waiting else "blocked")

    def close(self) -> None:
        connection.active = None
        self.end = "The step that has made this ref or actor has ended"
        with self._socket, contextlib.suppress(OSError):
            self._socket.shutdown(socket.SHUT_WR)
            self._reader.join()
