"""Finds the libraries that a parent process can import once for all later workers."""

import contextlib
import os
import sys
from collections.abc import Callable, Iterator

_FORKABLE = frozenset(("numpy", "scipy", "pandas", "sklearn", "pyarrow", "torch"))
"""Slow to import, and known to work after a fork."""

_OWN_VARIABLES = ("KMP_", "OPENBLAS_MAIN_FREE", "GOTOBLAS_MAIN_FREE", "TORCHINDUCTOR_")
"""These libraries set such variables themselves."""

listeners: list[Callable[[list[str]], None]] = []


@contextlib.contextmanager
def watching() -> Iterator[None]:
    """Reports the libraries that the block has imported, unless it has set variables that they may have read."""
    modules, variables, path = set(sys.modules), set(os.environ.items()), list(sys.path)
    yield
    changed = variables.symmetric_difference(os.environ.items())
    if sys.path[: len(path)] == path and all(name.startswith(_OWN_VARIABLES) for name, _ in changed):
        names = [name for name in list(sys.modules) if name not in modules and _is_forkable(name)]
        for listener in listeners if names else []:
            listener(names)


def _is_forkable(name: str) -> bool:
    package, _, part = name.partition(".")
    return package in _FORKABLE and "." not in part and not part.startswith("_")
