"""The rule for `sys.exit` in a task, a step, a trial or a rank: code 0 returns None, and other codes fail."""

import signal
import traceback
from collections.abc import Callable
from types import CoroutineType
from typing import Any

from mobula._protocol import connection
from mobula._protocol.caller import WorkerConnection


def call(function: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Any:
    """Calls the user's function, and runs it to its end if it is async."""
    try:
        result = function(*args, **kwargs)
        if not isinstance(result, CoroutineType):
            return result
        import asyncio  # slow to import

        return asyncio.run(result)
    except SystemExit as end:
        if not is_success(end):
            raise
        return None


def is_success(end: SystemExit) -> bool:
    return (end.code is None or (isinstance(end.code, int) and end.code == 0)) and not is_for_process(end)


def is_for_process(end: SystemExit) -> bool:
    """Whether it ends a forked child, or comes from the handler of a signal. The function's work is not done then."""
    if isinstance(connection.active, WorkerConnection) and connection.active.is_forked:
        return True
    handlers = [getattr(signal.getsignal(number), "__code__", None) for number in signal.valid_signals()]
    return any(frame.f_code in handlers for frame, _ in traceback.walk_tb(end.__traceback__))
