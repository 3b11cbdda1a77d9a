"""Packs the files of a project's folder that travel."""

import os
import sys
import tempfile
import zipfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from mobula._client.listing import list_files
from mobula._errors import MobulaError

_MAX_BYTES = 512 << 20
_DESCRIPTION = ".mobula/upload"
"""The folder of an upload that describes what has stayed behind. `UploadDescription` reads it in Java."""


@contextmanager
def pack(folder: Path, extra: Mapping[str, bytes]) -> Iterator[IO[bytes]]:
    """A temporary zip file with the folder's files and the extra ones. Names the ignored files."""
    folder = folder.resolve(strict=True)
    listing = list_files(folder)
    _check_size(folder, listing.files)
    added = {**extra, f"{_DESCRIPTION}/chosen": b""}
    added |= {f"{_DESCRIPTION}/{file.name}": file.read_bytes() for file in map(Path, listing.above)}
    if listing.ignored:
        added[f"{_DESCRIPTION}/ignored"] = os.fsencode("\0".join(listing.ignored))
    for note in listing.notes:
        print(f"mobula: {note}", file=sys.stderr)
    with tempfile.TemporaryFile() as file:
        with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED, compresslevel=1, strict_timestamps=False) as archive:
            for name in sorted(set(listing.files) - added.keys()):
                archive.write(folder / name, name)
            for name, content in added.items():
                archive.writestr(name, content)
        yield file


def _check_size(folder: Path, names: list[str]) -> None:
    sizes = {name: (folder / name).stat().st_size for name in names}
    if sum(sizes.values()) > _MAX_BYTES:
        largest = ", ".join(
            f"{name} ({sizes[name] >> 20:,} MiB)" for name in sorted(sizes, key=lambda name: -sizes[name])[:5]
        )
        raise MobulaError(
            "PYTHON_PROJECT_INVALID",
            f"Could not pack the project {folder}: it has more than {_MAX_BYTES >> 20} MiB. Its largest files are"
            f" {largest}. Give the code a folder of its own, or name what to leave out in a file .mobulaignore."
            " The command `mobula workflow run` takes larger folders",
        )
