"""Finds the `mobula` command."""

import shutil
import sys
from pathlib import Path

from mobula._errors import MobulaError


def launcher() -> list[str]:
    """The `mobula` script: that of the wheel, of the clone that holds this package, or else the one on PATH."""
    package = Path(__file__).resolve().parent
    for root in (package / "_dist", *package.parents[5:6]):
        if (root / "bin" / "common.sh").is_file():
            return ["bash", str(root / "mobula")]
    on_path = shutil.which("mobula")
    if on_path is None or Path(on_path) == Path(sys.argv[0]):
        raise MobulaError(
            "NO_CLUSTER",
            "This package has no `mobula` command. Install the wheel, or give connect() the URL of the control API",
        )
    return [on_path]
