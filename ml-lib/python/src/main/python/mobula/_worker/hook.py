"""Lets pdb or a test come between a task and the user's function. `WorkerHook` in Java installs one of them."""

from collections.abc import Callable
from typing import Any

Function = Callable[..., Any]

installed: Callable[[Function], Function] | None = None


def around(function: Function) -> Function:
    """The function that the task calls in place of the user's."""
    return function if installed is None else installed(function)
