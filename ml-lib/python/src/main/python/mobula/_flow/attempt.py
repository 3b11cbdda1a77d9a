"""The attempt of a workflow's task that this worker runs."""

import contextlib
from collections.abc import Iterator

from mobula._flow import failures
from mobula._worker import ask

current: contextlib.ExitStack | None = None
"""Is closed at the end of the attempt."""


@contextlib.contextmanager
def running() -> Iterator[None]:
    """Sends an exception to Java as a pickle, before it fails the call as usual."""
    global current
    try:
        with contextlib.ExitStack() as current:
            yield
    except Exception as error:
        with contextlib.suppress(RuntimeError):  # in a forked process
            ask("raised", failures.pack(error))
        raise
    finally:
        current = None
