"""Answers the calls of `mobula._worker.replaced`."""

import asyncio
import contextlib
import inspect
import pickle
import socket
import traceback
from collections.abc import Callable
from multiprocessing.connection import Connection

import cloudpickle

from mobula import _raised


class Replacements:
    """The functions that one test has put in place of steps."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.listener = socket.create_server(path, family=socket.AF_UNIX)
        self.functions: dict[str, Callable[..., object]] = {}

    def answer_one(self) -> None:
        """Call it when the listener is ready. A timeout or a cancel may end the worker at any moment."""
        with Connection(self.listener.accept()[0].detach()) as worker, contextlib.suppress(EOFError, OSError):
            worker.send(self._call(*worker.recv()))

    def _call(self, step: str, arguments: bytes) -> tuple[bool, bytes]:
        """Whether the function has raised an exception, and the pickle of that or of its result."""
        try:
            args, kwargs = pickle.loads(arguments)
            result = self.functions[step](*args, **kwargs)
            return False, cloudpickle.dumps(asyncio.run(result) if inspect.iscoroutine(result) else result)
        except AssertionError:  # a retry or an `except` of the workflow must not hide a failed check
            raise
        except Exception as error:
            traceback.print_exc()  # the pickle has no traceback
            return True, _raised.pickled(error, cloudpickle.dumps) or pickle.dumps(RuntimeError(repr(error)))
