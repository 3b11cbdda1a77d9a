"""The command line of a program, for the work that it starts."""

import json
import sys
from pathlib import Path

from mobula._names import MAIN, is_interactive
from mobula._remote.program import current
from mobula._settings import start
from mobula._snapshot.digest import digest
from mobula._snapshot.module_path import is_installed

READERS = frozenset(("argv", "parse_args", "parse_known_args"))
"""The command line counts as a part of the code that has one of these words."""
VERSION = "the command line or a global of a module"
"""Saved work stores this name. `ScriptSource` knows it in Java, with the results of `version` that stand for none."""


def own() -> list[str]:
    """Empty if it is that of a tool, such as Jupyter or pytest."""
    main = sys.modules[MAIN]
    return [] if is_interactive(main) or is_installed(Path(getattr(main, "__file__", None) or "")) else sys.argv[1:]


def version(sent: list[str], *, is_read: bool) -> str:
    """Saved work compares it, so its form stays."""
    if not is_read:
        return digest(None)
    return digest(json.dumps({"command line": start.checksum_of_text(repr(sent))}).encode()) if sent else "empty"


def files(words: list[str], sent: list[str]) -> dict[str, bytes]:
    """Stands for the command line in the archive, which nodes unpack. Other arguments give another archive."""
    if not words:
        return {}
    mark = digest(bytes(current().ask("encrypt", ascii(sent).encode()))) if sent else ""
    withheld = [len(words), "A module in `preload` is imported without it"]
    return {start.FILE: json.dumps({"arguments": [], "globals": [], "mark": mark, "withheld": withheld}).encode()}
