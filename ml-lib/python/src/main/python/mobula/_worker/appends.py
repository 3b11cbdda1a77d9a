"""Tells the node how this worker has opened the files of its copy. Once a file is closed, the kernel no longer knows.

The lines that all nodes append to a file are joined, and a whole new file replaces one that has stayed behind.
`WriteNotes` reads the notes in Java. Each is a link that is named after the file's path.
"""

import contextlib
import hashlib
import os
import sys
import uuid
from typing import Any


def note_in(copy: str) -> None:
    """Notes the appends to this copy, for the rest of this process. A link's target is the size before them."""
    top = copy + os.sep

    def note(event: str, arguments: tuple[Any, ...]) -> None:
        if event != "open" or not arguments[2] & (os.O_APPEND | os.O_TRUNC) or isinstance(arguments[0], int):
            return
        with contextlib.suppress(OSError):  # the note is there already, or was never made
            path = os.path.realpath(os.fsdecode(arguments[0]))
            if not path.startswith(top):
                return
            if arguments[2] & os.O_TRUNC:
                os.unlink(_note_of(top, path))
            else:
                os.symlink(str(os.path.getsize(path) if os.path.exists(path) else 0), _note_of(top, path))

    if os.path.isdir(f"{top}../appends"):
        sys.addaudithook(note)


def note_rewritten(top: str, path: str, is_rewritten: bool) -> None:
    """Notes whether the file is written without regard to a withheld version. The top ends with a slash."""
    with contextlib.suppress(OSError):  # the note is there already, or was never made
        if is_rewritten:
            os.symlink("0", _note_of(top, path) + ".whole")
        else:
            os.unlink(_note_of(top, path) + ".whole")


def _note_of(top: str, path: str) -> str:
    return f"{top}../appends/{name_for(path[len(top) :])}"


def name_for(relative: str) -> str:
    """Equal to Java's `UUID.nameUUIDFromBytes`."""
    return str(uuid.UUID(bytes=hashlib.md5(os.fsencode(relative), usedforsecurity=False).digest(), version=3))
