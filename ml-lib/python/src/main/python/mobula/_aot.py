"""Makes the AOT caches of a wheel usable after its installation (ADR 128).

A cache is used only while each jar has the file time of the training run, and installers do not keep file times. The
build of the wheel runs this file too, so it imports nothing of the package.
"""

import contextlib
import os
import shutil
import tempfile
import time
import zlib
from pathlib import Path

_SEAL = "dist/jars.seal"


def seal(root: Path) -> None:
    """Gives all jars one time, and notes it with their checksum. The build calls this before the training runs."""
    seconds = int(time.time())
    _set_times(root, seconds)
    (root / _SEAL).write_text(f"{seconds} {_checksum(root)}\n")


def prepared(root: Path) -> Path:
    """Restores the times of the jars, and returns the folder from which to start: `root`, or a copy if it is read-only.

    If that fails, or a jar has changed, the times stay wrong. The launcher then starts without the caches.
    """
    with contextlib.suppress(OSError, ValueError):
        seconds, checksum = map(int, (root / _SEAL).read_text().split())
        if _has_times(root, seconds):
            return root
        copy = _place_of_copy(root)
        if copy.is_absolute() and copy.is_dir():
            return copy
        if _checksum(root) != checksum:
            return root
        try:
            _set_times(root, seconds)
        except OSError:
            if copy.is_absolute():  # false for a user without a home folder
                _make_copy(root, copy, seconds)
                return copy
    return root


def _jars(root: Path) -> list[Path]:
    return sorted(root.glob("dist/lib/*.jar"))


def _timed_files(root: Path) -> list[Path]:
    """The jars, and the empty files in which bin/make-aot notes their times."""
    return [*root.glob("dist/lib/*.jar"), *root.glob("dist/cached-jars/*")]


def _has_times(root: Path, seconds: int) -> bool:
    return all(file.stat().st_mtime == seconds for file in _timed_files(root))


def _set_times(root: Path, seconds: int) -> None:
    for file in _timed_files(root):
        os.utime(file, (seconds, seconds))


def _checksum(root: Path) -> int:
    checksum = 0
    for jar in _jars(root):
        checksum = zlib.crc32(jar.read_bytes(), checksum)
    return checksum


def _place_of_copy(root: Path) -> Path:
    """A folder in the user's cache. Its name changes with the installation, and with any of its jars."""
    state = [(root / _SEAL).read_text(), *((str(jar), jar.stat().st_mtime_ns) for jar in _jars(root))]
    cache = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    return Path(cache, "mobula", "wheels", f"{zlib.crc32(repr(state).encode()):08x}")


def _make_copy(root: Path, copy: Path, seconds: int) -> None:
    """Copies the timed files and the launcher, which looks for the jars beside itself. All else becomes a link."""
    copy.parent.mkdir(0o700, parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=copy.parent) as scratch:
        draft = Path(scratch, "draft")
        for file in [root / "mobula", *_timed_files(root)]:
            target = draft / file.relative_to(root)
            target.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, target)
        for entry in [*root.glob("*"), *root.glob("dist/*")]:
            if not (link := draft / entry.relative_to(root)).exists():
                link.symlink_to(entry)
        _set_times(draft, seconds)
        draft.rename(copy)  # fails if another program was faster; only this start is slower then
