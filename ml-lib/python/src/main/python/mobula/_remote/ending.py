"""Finds out how this program ends, for its page in the dashboard.

An end is a line for the JVM: the name of a `ProgramEnd.Outcome`, and then the cause. The cause never has the message
of an exception, which may hold a secret.
"""

import dis
import os
import sys
import threading
import traceback
from types import CodeType, FrameType
from typing import Any

UNKNOWN = "ENDED"
_SUCCEEDED = "SUCCEEDED"
_FREE_TOOL_IDS = (4, 3)
"""The ids of `sys.monitoring` that Python has not set aside for debuggers, coverage and profilers."""

_outermost: FrameType | None = None
"""The frame of the main thread with which the program ends."""
_by_exception: str | None = None


def watch() -> None:
    """Begins to watch for the end. At its exit, Python itself no longer knows the code of `sys.exit`."""
    global _outermost
    if _outermost is not None:
        return
    frame = sys._current_frames().get(threading.main_thread().ident or 0)
    while frame is not None and frame.f_back is not None:
        frame = frame.f_back
    if frame is None or frame.f_code.co_name not in ("<module>", "_run_module_as_main") or _is_interactive():
        return  # for example, a thread has outlived the main module
    _outermost = frame
    monitoring: Any = getattr(sys, "monitoring", None)  # since Python 3.12
    if monitoring is None:
        return
    last_code = frame.f_code

    def unwound(code: CodeType, _offset: int, error: BaseException) -> None:
        global _by_exception
        if code is last_code:
            _by_exception = _end_by(error)

    for tool in [tool for tool in _FREE_TOOL_IDS if monitoring.get_tool(tool) is None][:1]:
        monitoring.use_tool_id(tool, "mobula")
        monitoring.register_callback(tool, monitoring.events.PY_UNWIND, unwound)
        monitoring.set_events(tool, monitoring.events.PY_UNWIND)


def at_shutdown() -> str:
    """The end for a call of `shutdown()`. The program goes on, so it has not succeeded yet."""
    error = sys.exc_info()[1]
    end = UNKNOWN if error is None or isinstance(error, GeneratorExit) else _end_by(error)
    return UNKNOWN if end == _SUCCEEDED else end


def at_exit() -> str:
    global _outermost
    frame, _outermost = _outermost, None  # it would keep the program's globals alive
    if frame is None or _is_interactive():
        return UNKNOWN
    if dis.opname[frame.f_code.co_code[frame.f_lasti]] in ("RETURN_VALUE", "RETURN_CONST"):
        return _SUCCEEDED
    if _by_exception is not None:
        return _by_exception
    printed = getattr(sys, "last_traceback", None)
    return _end_by(sys.last_value) if printed and printed.tb_frame is frame and sys.last_value else UNKNOWN


def _is_interactive() -> bool:
    """A notebook or a prompt outlives the errors of its inputs, and has no outcome."""
    return hasattr(sys, "ps1") or bool(sys.flags.inspect)


def _end_by(error: BaseException) -> str:
    if isinstance(error, KeyboardInterrupt):
        return "CANCELLED it was interrupted"
    if isinstance(error, SystemExit):
        code = error.code if isinstance(error.code, int) else error.code is not None
        return f"FAILED it exited with code {int(code)}" if code else _SUCCEEDED
    places = [
        f" at {os.path.basename(frame.f_code.co_filename)}:{line}"
        for frame, line in traceback.walk_tb(error.__traceback__)
        if frame.f_globals.get("__name__") == "__main__"
    ]
    return f"FAILED it raised {type(error).__name__}{''.join(places[-1:])}"
