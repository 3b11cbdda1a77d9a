"""Runs the function of a task in pdb, on the terminal of `mobula runs debug`."""

import asyncio
import contextlib
import functools
import inspect
import os
import pdb
import shutil
import signal
import sys
import tempfile
import traceback
from types import FrameType
from typing import Any, NoReturn

from mobula._errors import TargetError
from mobula._worker import folders, hook

_PACKAGE = os.path.dirname(os.path.dirname(__file__))


class Quit(BaseException):
    """Unlike pdb's own exception, it passes an `except Exception` of the step, which would go on without a debugger."""


class _Pdb(pdb.Pdb):
    def __init__(self) -> None:
        super().__init__(skip=["mobula.*", "asyncio.*", "selectors"])

    def set_quit(self) -> NoReturn:
        super().set_quit()
        raise Quit("you have left the debugger")

    def stop_at_call_of(self, function: hook.Function) -> None:
        """Passes decorators. For a class or another callable object, it stops in the first frame."""
        code = getattr(inspect.unwrap(function), "__code__", None)

        def watch(frame: FrameType, event: str, argument: object) -> Any:
            if code is None or frame.f_code is code:
                self.set_trace(frame)
                self.botframe = frame.f_back  # `where` leaves out the frames of the worker
            return frame.f_trace

        sys.settrace(watch)


def install(command_pid: int) -> None:
    _take_terminal(command_pid)
    _copy_run_folder()
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))
    hook.installed = lambda function: functools.partial(_debug, function)


def _take_terminal(command_pid: int) -> None:
    """Commands may also come from a pipe. Then the output goes through Java, like that of any worker."""
    path = f"/proc/{command_pid}/fd/0"
    try:
        os.dup2(os.open(path, os.O_RDONLY | os.O_NOCTTY), 0)
        if os.isatty(0):
            os.dup2(os.open(path, os.O_WRONLY | os.O_NOCTTY), 1)
            os.dup2(1, 2)
    except OSError as error:
        raise TargetError(f"pdb needs Linux, and a terminal or a pipe that you own: {error}") from None


def _copy_run_folder() -> None:
    """If the run's workers were on this machine, the step sees their files, and a retry does not see its changes."""
    assert folders.current is not None
    home = tempfile.mkdtemp(prefix="debug-", dir=os.path.dirname(_PACKAGE))  # the parent process deletes that folder
    folders.use(shutil.copytree(folders.current, os.path.join(home, "files"), symlinks=True), folders.current)


def _debug(function: hook.Function, /, *args: object, **kwargs: object) -> object:
    try:
        _Pdb().stop_at_call_of(function)
        try:
            result = function(*args, **kwargs)
        finally:
            tracer = sys.gettrace()
            sys.settrace(None)
        return asyncio.run(_traced(result, tracer)) if inspect.iscoroutine(result) else result
    except Quit as left:
        raise left.with_traceback(None) from None
    except BaseException as error:
        _examine(error)
        raise error.with_traceback(None) from None  # the user has seen the traceback


async def _traced(coroutine: Any, tracer: Any) -> object:
    sys.settrace(tracer)
    try:
        return await coroutine
    finally:
        sys.settrace(None)


def _examine(error: BaseException) -> None:
    """Opens pdb in the frame that has raised the exception."""
    frames = error.__traceback__ and error.__traceback__.tb_next
    if frames is None:  # the arguments do not fit, or the function is built in
        return
    traceback.print_exception(type(error), error, frames)
    debugger = _Pdb()
    debugger.reset()
    with contextlib.suppress(Quit):
        debugger.interaction(None, frames)
