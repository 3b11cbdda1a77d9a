"""Runs a notebook with papermill. Java copies this script into a folder, and passes all files through that folder.

It runs by itself, so it must not import the package `mobula`.
"""

import importlib
import json
import os
import re
import shutil
import sys
import traceback
from pathlib import Path
from typing import Any

ADDED_CELLS = {"injected-parameters", "papermill-error-cell-tag"}
COLORS = re.compile(r"\x1b\[[0-9;]*m")
MAX_SOCKET_PATH = 90
MAX_MESSAGE_CHARS = 1_000


def install_kernel(notebook: Any, scratch: Path) -> str | None:
    """Makes this interpreter the kernel of a Python notebook, whichever kernel its author had."""
    spec = notebook.get("metadata", {}).get("kernelspec", {})
    if spec.get("language", "python") != "python":
        return None
    name = re.sub(r"[^a-z0-9_-]", "_", spec.get("name", "").lower()) or "python3"
    kernel = scratch / "kernels" / name
    kernel.mkdir(parents=True)
    argv = [sys.executable, "-m", "ipykernel_launcher", "-f", "{connection_file}"]
    (kernel / "kernel.json").write_text(json.dumps({"argv": argv, "display_name": name, "language": "python"}))
    os.environ["JUPYTER_PATH"] = os.pathsep.join(filter(None, [str(scratch), os.environ.get("JUPYTER_PATH")]))
    os.environ["IPYTHONDIR"] = str(scratch / "ipython")
    return name


def failed_cell(executed: Path) -> int | None:
    """The number of the last cell that has started, counted from 1 among all cells that the author sees."""
    cells = json.loads(executed.read_bytes())["cells"] if executed.exists() else []
    own = [cell["metadata"] for cell in cells if not ADDED_CELLS & set(cell["metadata"].get("tags", []))]
    started = [number for number, metadata in enumerate(own, 1) if metadata.get("papermill", {}).get("start_time")]
    return max(started, default=None)


def report(path: str, error: Exception, executed: Path) -> str:
    """Prints the traceback to the step's log, and returns one line for its failure."""
    cell = failed_cell(executed)
    name, text = getattr(error, "ename", type(error).__name__), getattr(error, "evalue", str(error))
    trace = getattr(error, "traceback", None) or traceback.format_exception_only(error)
    print(COLORS.sub("", "\n".join(trace)), file=sys.stderr)
    place = path if cell is None else f"cell {cell} of {path}"
    first_line = text.partition("\n")[0]
    return f"{name}: {first_line[:MAX_MESSAGE_CHARS]} (in {place})"


def run(path: str, scratch: Path) -> str | None:
    """Returns the message of a failure."""
    try:
        papermill = importlib.import_module("papermill")
        config = importlib.import_module("traitlets.config").Config()
        kernel = install_kernel(json.loads((scratch / "project" / path).read_bytes()), scratch)
        if kernel:
            importlib.import_module("ipykernel")
    except ModuleNotFoundError as missing:
        return f"{missing} in {sys.executable}. Add papermill and ipykernel to the requirements of the project"
    shutil.copytree(scratch / "project", ".", dirs_exist_ok=True)
    if len(os.fsencode(scratch)) < MAX_SOCKET_PATH:  # Kernels that start together could choose the same TCP port.
        config.KernelManager.update(transport="ipc", ip=str(scratch / "k"))
    executed = scratch / "executed.ipynb"
    try:
        papermill.execute_notebook(
            "./" + path.replace("{", "{{").replace("}", "}}"),
            str(executed),
            json.loads((scratch / "parameters.json").read_bytes()),
            kernel_name=kernel,
            language="python" if kernel else None,
            progress_bar=False,
            stdout_file=sys.stdout,
            stderr_file=sys.stderr,
            config=config,
        )
    except Exception as error:
        return report(path, error, executed)
    return None


if __name__ == "__main__":
    folder = Path(__file__).parent
    if failure := run(sys.argv[1], folder):
        (folder / "failure.txt").write_bytes(failure.encode(errors="replace"))
        sys.exit(1)
