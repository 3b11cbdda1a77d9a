"""The JVM that the kits of one pytest session share. `KitMain` is its side in Java."""

import contextlib
import os
import threading
from multiprocessing.connection import wait
from typing import Any

from mobula._child_jvm import ChildJvm, socket_folder
from mobula._worker import values
from mobula._worker.errors import UnfitValue
from mobula._worker.link import Closed, Link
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
            # A worker would print to the second connection.
            jvm = ChildJvm(["io.mobula.python.testing.KitMain"], 2, self._variables | {"MOBULA_DIR": self.folder})
            resources.callback(jvm.end)
            self._messages, _ = map(resources.enter_context, jvm.channels)
            self._link = Link(self._messages)
            self._resources, self._is_running = resources.pop_all(), True

    def ask(self, replacements: Replacements, kind: str, *arguments: object) -> Any:
        """Waits for the answer, and meanwhile calls replacements on this thread."""
        __tracebackhide__ = True
        encoder = values.Encoder()
        try:
            encoded = [encoder.encode(argument, "The input") for argument in arguments]
        except UnfitValue as unfit:
            raise TypeError(str(unfit)) from None
        if not self._asking.acquire(blocking=False):
            raise RuntimeError("The kit is waiting already. Replacements and other threads cannot use it or its runs")
        try:
            self._await_answer(replacements, ["ask", kind, encoded], encoder.blobs)
            outcome, *rest = self._link.read()
        except Closed:
            self.close()
            raise RuntimeError("Mobula's JVM has ended. The test's output may say why") from None
        finally:
            self._asking.release()
        if outcome == "threw":
            _, types, message = rest
            raise _ERRORS.get(types[0], RuntimeError)(message)
        return rest[0]

    def _await_answer(self, replacements: Replacements, question: list[Any], blobs: list[list[memoryview]]) -> None:
        __tracebackhide__ = True
        try:
            self._link.send(self._link.prepare(question, blobs))
            while self._messages not in wait([self._messages, replacements.listener]):
                replacements.answer_one()
        except BaseException:  # the next question would get this one's answer
            self.close()
            raise

    def close(self) -> None:
        self._is_running = False
        self._resources.close()
