"""Tells the node which files of its copy this worker appends to, so that the lines of all nodes are joined.

Once a file is closed, the kernel no longer knows how it was opened. So a note tells `KnownLogs` in Java:
a link that is named after the file's path, and whose target is the size at which the appending began.
"""

import contextlib
import hashlib
import os
import sys
from typing import Any


def note_in(copy: str) -> None:
    """Notes the appends to the files of this copy, for the rest of this process."""
    top, notes = copy + os.sep, os.path.join(os.path.dirname(copy), "appends")

    def note(event: str, arguments: tuple[Any, ...]) -> None:
        if event != "open" or not arguments[2] & (os.O_APPEND | os.O_TRUNC) or isinstance(arguments[0], int):
            return
        with contextlib.suppress(OSError):  # the note is there already, or was never made
            path = os.path.realpath(os.fsdecode(arguments[0]))
            if not path.startswith(top):
                return
            link = os.path.join(notes, hashlib.sha256(os.fsencode(path[len(top) :])).hexdigest())
            if arguments[2] & os.O_TRUNC:
                os.unlink(link)
            else:
                os.symlink(str(os.path.getsize(path) if os.path.exists(path) else 0), link)

    if os.path.isdir(notes):
        sys.addaudithook(note)
