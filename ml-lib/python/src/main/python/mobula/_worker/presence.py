"""Lets `os.path.exists` and its kin know of the paths that a node lacks. A plain no would let code skip its data."""

import functools
import os
import sys
from collections.abc import Callable
from pathlib import Path
from types import FrameType
from typing import Any, Literal

Kind = Literal["file", "folder"]
Finder = Callable[[str], Kind | None]
"""Says what an absolute path is on the user's machine, or raises an error if that is unknown."""

_ANY: tuple[Kind, ...] = ("file", "folder")
_TESTS: tuple[tuple[object, str, tuple[Kind, ...]], ...] = (
    (os.path, "exists", _ANY),
    (os.path, "lexists", _ANY),
    (os.path, "isfile", ("file",)),
    (os.path, "isdir", ("folder",)),
    (Path, "exists", _ANY),
    (Path, "is_file", ("file",)),
    (Path, "is_dir", ("folder",)),
)

_finders: list[Finder] = []


def add(finder: Finder) -> None:
    """The finder is asked about each path that the user's code does not find, for the rest of this process."""
    if not _finders:
        for owner, name, kinds in _TESTS:
            setattr(owner, name, _knowing(getattr(owner, name), kinds))
            if owner is os.path:  # pickle looks for the function in the module that defines it
                setattr(sys.modules[getattr(owner, name).__module__], name, getattr(owner, name))
    _finders.append(finder)


def is_users_code(frame: FrameType) -> bool:
    """Libraries probe for many files that they can do without, such as `.env`."""
    package = str(frame.f_globals.get("__name__")).partition(".")[0]
    file = frame.f_code.co_filename
    if package == "mobula" or "/site-packages/" in file or "/dist-packages/" in file:
        return False
    return not (package in sys.stdlib_module_names and file.startswith(("<", os.path.dirname(os.__file__))))


def _knowing(plain: Callable[..., bool], kinds: tuple[Kind, ...]) -> Callable[..., bool]:
    @functools.wraps(plain)
    def test(*arguments: Any, **options: Any) -> bool:
        if plain(*arguments, **options):
            return True
        caller = sys._getframe().f_back
        if not arguments or caller is None or not is_users_code(caller):
            return False
        try:
            path = os.path.abspath(os.fsdecode(arguments[0]))
        except (OSError, TypeError):  # the working folder is gone, or it is a descriptor
            return False
        return not os.path.exists(path) and any(finder(path) in kinds for finder in _finders)

    return test
