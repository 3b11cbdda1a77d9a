"""Finds the `mobula` command."""

import os
import shutil
import sys
from pathlib import Path

from mobula import _aot
from mobula._errors import MobulaError

ON_NODE = "MOBULA_SUBMITTED_SCRIPT"
"""Set for a submitted script. Its node has no `mobula` script, but gives it Java with Mobula's class path."""


def java() -> list[str]:
    """The command that takes the options of a JVM and one of Mobula's main classes."""
    if os.environ.get(ON_NODE):
        flags = "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-XX:+UseSerialGC"
        return [f"{os.environ['JAVA_HOME']}/bin/java", *flags, "-cp", os.environ["CLASSPATH"]]
    return [*launcher(), "run"]


def launcher() -> list[str]:
    """The `mobula` script: that of the wheel, of the clone that holds this package, or else the one on PATH."""
    package = Path(__file__).resolve().parent
    if (dist := _joined_parts(package) or package / "_dist").is_dir():
        return _with_uv(["bash", str(_aot.prepared(dist) / "mobula")])
    for root in package.parents[5:6]:
        if (root / "bin" / "common.sh").is_file():
            return ["bash", str(root / "mobula")]
    on_path = shutil.which("mobula")
    if on_path is None or Path(on_path) == Path(sys.argv[0]):
        raise MobulaError("NO_CLUSTER", "This package has no `mobula` command. Install the wheel, or put it on PATH")
    return [on_path]


def _joined_parts(package: Path) -> Path | None:
    """The folder that the wheels of a split build share, in place of `_dist`. Each part leaves a file with its name."""
    listed = package / "_parts.txt"
    if not listed.exists():
        return None
    parts = [package.parent / path for path in listed.read_text().split()]
    if missing := ", ".join(part.name for part in parts if not part.exists()):
        raise MobulaError(
            "NO_CLUSTER",
            f"These parts of Mobula in {package.parent} are missing or from another build: {missing}."
            " Install all wheels of one build there, with `pip install --force-reinstall`",
        )
    return parts[0].parent


def _with_uv(command: list[str]) -> list[str]:
    """Ends PATH with the uv that came with the wheel, and with a Python outside a virtual environment, for uv."""
    try:
        from uv import find_uv_bin

        folders = f"{Path(find_uv_bin()).parent}:{sys.base_prefix}/bin"
    except (ImportError, FileNotFoundError):  # the work that needs uv says how to install it
        return command
    return ["bash", "-c", 'PATH=$PATH:$0 exec "$@"', folders, *command]
