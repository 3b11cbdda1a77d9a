"""The role of a step `python:` in a workflow file."""

import inspect
import os
from typing import Any

from mobula._worker import hook, ignored
from mobula._worker.targets import resolve


def run(target: str, folder: str, arguments: dict[str, Any]) -> Any:
    """Calls the function in the step's own copy of the project's folder."""
    os.chdir(folder)
    ignored.guard(folder)
    result = hook.around(resolve(target))(**arguments)
    if inspect.iscoroutine(result):
        import asyncio

        return asyncio.run(result)
    return result
