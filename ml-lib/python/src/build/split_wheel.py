"""Splits the whole wheel into wheels that PyPI accepts (ADR 128). It takes the wheel, then the folder for the results.

The files of `mobula/_dist` move to a folder that is named after this build. So the wheels of two builds share no file,
and an installer can neither mix them, nor remove a new file with an old wheel.
"""

import base64
import csv
import hashlib
import io
import re
import shutil
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

MAX_WHEEL_BYTES = 100_000_000
DIST = "mobula/_dist/"


class Part(NamedTuple):
    name: str
    summary: str
    paths: str
    """A pattern for its files in `DIST`."""


PARTS = [
    Part("mobula-part-libraries", "The Java libraries of the package mobula", r"dist/lib/(?!mobula-).*"),
    Part("mobula-part-java", "The Java runtime of the package mobula", r"dist/java/.*"),
    Part(
        "mobula-part-caches", "The AOT caches for the nodes of the package mobula", r"dist/mobula-(node|executor)\.aot"
    ),
]
"""Other files stay in `mobula`. A build without Java also has all parts, because uv expects that all wheels of one
version have the same dependencies."""


class File(NamedTuple):
    content: bytes
    mode: int = 0o100644


def split(whole: Path, folder: Path) -> list[Path]:
    """Writes no wheel if one of them is too large."""
    _, version, tag = whole.stem.split("-", 2)
    with ZipFile(whole) as archive:
        files = {one.filename: File(archive.read(one), one.external_attr >> 16) for one in archive.infolist()}
    info = f"mobula-{version}.dist-info/"
    root = f"mobula.parts/{hashlib.sha256(files.pop(info + 'RECORD').content).hexdigest()[:12]}/"
    files = {path.replace(DIST, root): file for path, file in files.items()}
    # Some systems install pure and other wheels into different folders, so all parts must be of one kind.
    wheel_file = File(f"Wheel-Version: 1.0\nGenerator: mobula\nRoot-Is-Purelib: true\nTag: {tag}\n".encode())

    wheels: dict[str, dict[str, File]] = {"mobula": files}
    for part in PARTS:
        name = part.name.replace("-", "_")
        metadata = f"Metadata-Version: 2.1\nName: {part.name}\nVersion: {version}\nSummary: {part.summary}\n"
        own = [path for path in files if re.fullmatch(re.escape(root) + part.paths, path)]
        wheels[name] = {
            **{path: files.pop(path) for path in own},
            root + part.name: File(b""),  # tells the launcher that this part is installed
            f"{name}-{version}.dist-info/LICENCES.txt": files[root + "LICENCES.txt"],
            f"{name}-{version}.dist-info/METADATA": File(metadata.encode()),
        }
    required = "".join(f"\nRequires-Dist: {part.name}=={version}" for part in PARTS)
    metadata = files[info + "METADATA"].content.decode().replace("\nRequires-Dist:", required + "\nRequires-Dist:", 1)
    files[info + "METADATA"] = File(metadata.encode())
    files["mobula/_parts.txt"] = File("".join(f"{root}{part.name}\n" for part in PARTS).encode())

    with tempfile.TemporaryDirectory(prefix="mobula-wheels-") as scratch:
        drafts = [Path(scratch, f"{name}-{version}-{tag}.whl") for name in wheels]
        for draft, (name, contents) in zip(drafts, wheels.items(), strict=True):
            write(draft, f"{name}-{version}.dist-info/", contents, wheel_file)
        require_small(drafts)
        return [Path(shutil.move(draft, folder / draft.name)) for draft in drafts]


def write(wheel: Path, info: str, files: dict[str, File], wheel_file: File) -> None:
    files = {**files, info + "WHEEL": wheel_file}
    record = io.StringIO()
    rows = [(path, f"sha256={digest(file.content)}", len(file.content)) for path, file in files.items()]
    csv.writer(record, lineterminator="\n").writerows([*rows, (info + "RECORD", "", "")])
    files[info + "RECORD"] = File(record.getvalue().encode())
    with ZipFile(wheel, "w") as archive:
        for path in sorted(files, key=lambda path: path.startswith(info)):
            entry = ZipInfo(path)
            entry.external_attr = files[path].mode << 16
            archive.writestr(entry, files[path].content, ZIP_DEFLATED)


def digest(content: bytes) -> str:
    return base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")


def require_small(wheels: Iterable[Path]) -> None:
    for wheel in wheels:
        if (size := wheel.stat().st_size) > MAX_WHEEL_BYTES:
            raise SystemExit(
                f"{wheel.name} has {size:,} bytes, and PyPI takes at most {MAX_WHEEL_BYTES:,}."
                f" Move files to another part in {__file__}."
            )


if __name__ == "__main__":
    print(*split(Path(sys.argv[1]), Path(sys.argv[2])), sep="\n")
