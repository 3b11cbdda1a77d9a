"""A JVM that this program starts, and that ends with it."""

import contextlib
import os
import socket
import subprocess
import tempfile
from collections.abc import Mapping, Sequence

from mobula._errors import MobulaError
from mobula._launcher import java

MAX_EXIT_SECONDS = 30
_MAX_SOCKET_FOLDER_CHARS = 55


def socket_folder() -> "tempfile.TemporaryDirectory[str]":
    """A private folder whose path is short enough for a socket."""
    parent = tempfile.gettempdir() if len(tempfile.gettempdir()) <= _MAX_SOCKET_FOLDER_CHARS else "/tmp"
    return tempfile.TemporaryDirectory(prefix="mobula-", dir=parent)


class ChildJvm:
    """Its main class gets the path of a socket, connects to it, and ends with its standard input."""

    def __init__(self, main: Sequence[str], variables: Mapping[str, str] | None = None) -> None:
        with socket_folder() as folder, socket.socket(socket.AF_UNIX) as listener:
            path = os.path.join(folder, "socket")
            listener.bind(path)
            listener.listen()
            listener.settimeout(0.1)
            # In a session of its own, it does not get the Ctrl-C that is meant for a wait or for pdb.
            self.process = subprocess.Popen(
                [*java(), *main, path], stdin=subprocess.PIPE, env=variables, start_new_session=True
            )
            self.channel = self._accept(listener)

    def _accept(self, listener: socket.socket) -> socket.socket:
        while (code := self.process.poll()) is None:
            with contextlib.suppress(TimeoutError):
                channel = listener.accept()[0]
                channel.settimeout(None)
                return channel
        raise MobulaError(
            "PYTHON_START_FAILED", f"Mobula's JVM has ended with exit code {code}. `mobula version` shows why"
        )

    def end(self, last_words: str = "") -> None:
        """Writes the words to its input. Leaves the channel open, because it may still have the last messages."""
        try:
            self.process.communicate(last_words.encode(errors="replace"), timeout=MAX_EXIT_SECONDS)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
