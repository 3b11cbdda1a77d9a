"""Finds the data that code names, so that a saved sweep or training run notices its changes (ADR 107)."""

import glob
import os
import re
import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

_MAX_PATH_CHARS = 300
_SUFFIX = re.compile(r"\.[A-Za-z][A-Za-z0-9]{0,9}$")
_PLACEHOLDER = re.compile(r"\{[^{}]*\}|%\d*[sd]")
_NO_DATA = re.compile(r"/(proc|sys|dev)(/.*)?|.*\.(py|ipynb)")


def named_paths(texts: Iterable[str], folder: Path) -> list[str]:
    """The absolute paths that the texts may stand for in code that runs in a copy of the folder."""
    entries = {*os.listdir(folder), os.curdir}
    too_wide = {*map(str, (folder, *folder.parents)), tempfile.gettempdir(), os.path.expanduser("~")}
    usable = (text for text in texts if len(text) <= _MAX_PATH_CHARS and text.isprintable())
    found = {os.path.normpath(folder / path) for text in usable for path in _meanings(text, folder, entries)}
    return sorted(path for path in found - too_wide if not _NO_DATA.fullmatch(path))


def _meanings(text: str, folder: Path, entries: set[str]) -> Iterator[str]:
    path = os.path.expanduser(text) if text.startswith("~/") else text
    pattern = f"*{path}" if path[:1] in "._-" and "/" not in path else _PLACEHOLDER.sub("*", path)
    if "*" in pattern and _SUFFIX.search(pattern):  # a pattern, a format, or the end of an f-string
        yield from glob.glob(pattern, root_dir=folder)
    if os.path.isabs(path) or path.partition("/")[0] in entries:
        # A file that is missing now is an output. Any other text may be the beginning of a path.
        is_whole = os.path.exists(folder / path) or ("*" not in pattern and _SUFFIX.search(path))
        yield path if is_whole else os.path.dirname(pattern.partition("*")[0])
