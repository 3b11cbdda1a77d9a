"""The JVM that the kits of one pytest session share. `KitMain` is its side in Java."""

import contextlib
import os
import socket
import threading
from multiprocessing.connection import wait
from typing import Any

from mobula._errors import UnfitValue
from mobula._protocol.child_jvm import ChildJvm, socket_folder
from mobula._protocol.connection import Connection, Reply
from mobula._protocol.messages import Ask, Refusal
from mobula.testing._replacements import Replacements

_OF_CLUSTERS = ("MOBULA_ADDRESS", "MOBULA_TOKEN", "MOBULA_JOB_TOKEN", "MOBULA_PROJECT", "MOBULA_DASHBOARD_PORT")
_ERRORS: dict[str, type[Exception]] = {
    "io.mobula.python.testing.KitMain$FailedCheck": AssertionError,
    "java.lang.IllegalArgumentException": ValueError,
}


class Jvm:
    """A test that is interrupted within a question ends the process. The next test starts another one."""

    def __init__(self) -> None:
        self._variables = {name: value for name, value in os.environ.items() if name not in _OF_CLUSTERS}
        self._resources = contextlib.ExitStack()
        self._asking = threading.Lock()
        self._is_running = False

    def start(self) -> None:
        """Does nothing if the process runs."""
        if self._is_running:
            return
        with contextlib.ExitStack() as resources:
            self.folder = resources.enter_context(socket_folder())
            jvm = ChildJvm(["io.mobula.python.testing.KitMain"], self._variables | {"MOBULA_DIR": self.folder})
            resources.callback(jvm.end)
            self.connection = resources.enter_context(contextlib.closing(Connection(jvm.channel, lambda _: None)))
            self._resources, self._is_running = resources.pop_all(), True

    def ask(self, replacements: Replacements, kind: str, *arguments: object) -> Any:
        """Waits for the answer, and meanwhile calls replacements on this thread."""
        __tracebackhide__ = True
        try:
            question = self.connection.question(kind, *arguments)
        except UnfitValue as unfit:
            raise TypeError(str(unfit).replace(f"The value for '{kind}'", "The input", 1)) from None
        if not self._asking.acquire(blocking=False):
            raise RuntimeError("The kit is waiting already. Replacements and other threads cannot use it or its runs")
        try:
            reply = self._await_reply(replacements, question)
        finally:
            self._asking.release()
        if reply is None:
            self.close()
            raise RuntimeError("Mobula's JVM has ended. The test's output may say why")
        if isinstance(reply, Refusal):
            raise _ERRORS.get(reply.types[0], RuntimeError)(reply.message)
        return self.connection.answer_in(reply)

    def _await_reply(self, replacements: Replacements, question: Ask) -> Reply:
        __tracebackhide__ = True
        replies: list[Reply] = []
        arrival, arrived = socket.socketpair()

        def take(reply: Reply) -> None:
            replies.append(reply)
            arrived.close()

        try:
            with arrival:
                self.connection.ask_later(question, take)
                while arrival not in wait([arrival, replacements.listener]):
                    replacements.answer_one()
        except BaseException:  # the JVM still works on the question
            self.close()
            raise
        return replies[0]

    def close(self) -> None:
        self._is_running = False
        self._resources.close()
