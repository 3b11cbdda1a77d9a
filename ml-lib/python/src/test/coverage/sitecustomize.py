"""Saves coverage data before each message to the JVM. Workers end by SIGKILL, so they cannot save it at their end."""

import socket
import sys
import threading

_send = socket.socket.sendall
_saving = threading.RLock()


def _save_and_send(connection: socket.socket, data: bytes, flags: int = 0) -> None:
    coverage = sys.modules.get("coverage")  # Other environments than that of the tests do not have it.
    measurement = coverage.Coverage.current() if coverage else None
    if measurement is not None:
        with _saving:
            measurement.save()
    _send(connection, data, flags)


socket.socket.sendall = _save_and_send
