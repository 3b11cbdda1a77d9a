"""Gives a submitted script the errors that a worker has for the files and variables that have stayed with the user."""

import os
from pathlib import Path

from mobula._remote import variable_guard
from mobula._settings.variables import travels
from mobula._worker import appends, ignored


def guard(home: str) -> None:
    """`SubmittedFolder.Withheld` has written the list in Java."""
    remedy, *items = Path(home, "withheld").read_bytes().decode().split("\0")
    gap = items.index("")
    if gap > 0:
        appends.note_in(os.path.realpath(top := os.path.join(home, "files")))
        ignored.guard_paths(top, items[:gap], remedy)
    remedy = Path(home, "remedy-for-variables").read_bytes().decode()
    variable_guard.expect((), dict.fromkeys(filter(travels, filter(None, items[gap + 1 :])), ""), remedy)
