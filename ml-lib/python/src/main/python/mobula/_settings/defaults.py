"""Notes the variables that a program has from `os.environ.setdefault`. A worker may run the same line in its stead."""

import os
import sys
from collections.abc import Iterable
from types import FrameType

_defaults: dict[str, tuple[str, str]] = {}
"""The value and the line of each."""


def line_of(frame: FrameType) -> str:
    return f"{os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}"


def origins(names: Iterable[str]) -> dict[str, str]:
    """For each variable, the line that has supplied it as a default, or an empty text."""
    present = {name: line for name, (value, line) in _defaults.items() if os.environ.get(name) == value}
    return {name: present.get(name, "") for name in sorted(names)}


def _setdefault(key: str, value: str) -> str:
    if key not in os.environ:
        os.environ[key] = value
        _defaults[key] = value, line_of(sys._getframe(1))
    return os.environ[key]


def stop_noting() -> None:
    vars(os.environ).pop("setdefault", None)


vars(os.environ)["setdefault"] = _setdefault
