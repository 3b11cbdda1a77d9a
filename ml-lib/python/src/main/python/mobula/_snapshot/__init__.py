"""Code that travels by value, because no worker can import it (ADR 125).

A snapshot has those globals of the program's `__main__` that the code needs. A worker loads them into
its own `__main__`, so a pickle names a class of a notebook in the same way in all processes.
"""

from typing import NamedTuple

# `SnapshotFiles` in Java also names these files.
VALUES_FILE = ".mobula-snapshot.pickle"

SOURCES_FILE = ".mobula-snapshot.txt"
"""For tracebacks: the name of each cell and the lines of its functions, all separated by NUL."""

VERSIONS_FILE = ".mobula-snapshot.json"
"""The `Version` of each global."""

CLOUDPICKLE_FILE = ".mobula-cloudpickle.zip"
"""The program's own cloudpickle. A project's packages may lack it, or have a version that cannot read its pickles."""

WORK = "the work"
"""The entry that uses all others, in the snapshot of work that a program has given to a library itself."""


class Version(NamedTuple):
    digest: str
    """Covers a value with its code, but only the names of the code that it uses."""
    uses: list[str]
    """Those names as `module:name`, if they belong to the project or the snapshot. `module:*` is a whole module."""
