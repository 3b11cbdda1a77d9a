"""The handle that calls the methods of a deployment."""

import functools
from collections.abc import Callable
from typing import Any


class DeploymentHandle:
    """Each method runs on one replica and returns its result. It raises MobulaError if the replica's method fails."""

    def __init__(self, call: Callable[..., Any]) -> None:
        self._call = call

    def __getattr__(self, method: str) -> Callable[..., Any]:
        if method.startswith("_"):
            raise AttributeError(f"A handle calls only public methods, and not {method}")
        return functools.partial(self._call, method)
