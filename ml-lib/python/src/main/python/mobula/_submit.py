"""Gives the node of `mobula submit SCRIPT.py` this interpreter and its packages. `ScriptJobs` runs it in Java."""

import os
import shlex
import sys
from importlib import resources
from pathlib import Path
from typing import Any

import mobula
from mobula._launcher import ON_NODE
from mobula._snapshot import CLOUDPICKLE_FILE
from mobula._values import moved_paths
from mobula.util.scheduling_strategies import NodeAffinitySchedulingStrategy

_SITE = """import os, sys
sys.path.remove(os.path.dirname(__file__))
os.environ["PYTHONPATH"] = os.environ["PYTHONPATH"].partition(os.pathsep)[2]
from importlib import machinery, util
if hidden := machinery.PathFinder.find_spec(__name__):
    hidden.loader.exec_module(util.module_from_spec(hidden))
import mobula
"""
"""A `sitecustomize` that also guards a script without `import mobula`. It runs the one that it hides."""


def leave_interpreter(original: bytes, top: str, home: str) -> None:
    """Writes a script that starts Python as this worker was started. The path of the original must arrive unchanged."""
    for package in "mobula", "cloudpickle":
        _copy(resources.files(package), Path(home, "package", package))
    folders = map(moved_paths.there, os.environ["PYTHONPATH"].split(os.pathsep))
    moved = (f"{one}/".replace(f"{os.fsdecode(original)}/", f"{top}/", 1) for one in folders)
    path = os.pathsep.join([os.path.join(home, "package"), *(one for one in moved if CLOUDPICKLE_FILE not in one)])
    variables = {"PYTHONPATH": path, "PYTHONUNBUFFERED": "1", ON_NODE: "true"}
    variables |= {name: os.environ[name] for name in ["TZDIR"] if name in os.environ}
    if Path(home, "withheld").exists():
        variables["MOBULA_WITHHELD_IN"] = home
        (site := Path(home, "site")).mkdir()
        (site / "sitecustomize.py").write_text(_SITE)
        variables["PYTHONPATH"] = f"{site}{os.pathsep}{path}"
    Path(home, "python").write_text(
        f"export {shlex.join(f'{name}={value}' for name, value in variables.items())}\n"
        f'PATH={shlex.quote(os.path.dirname(sys.executable))}:$PATH exec {shlex.quote(sys.executable)} "$@"\n'
    )


def _copy(source: Any, target: Path) -> None:
    """The source may lie in a zip file."""
    if source.is_dir():
        target.mkdir(parents=True)
        for entry in source.iterdir():
            _copy(entry, target / entry.name)
    else:
        target.write_bytes(source.read_bytes())


def main(script: str, node: str, original: str, top: str, home: str) -> None:
    vars(sys.modules["__main__"]).update(__file__=script, __spec__=None)  # so init() finds the script's project
    sys.path[0] = os.path.dirname(script)
    there = NodeAffinitySchedulingStrategy(node, soft=False)
    task = mobula.remote(leave_interpreter).options(num_cpus=0, scheduling_strategy=there)
    mobula.get(task.remote(os.fsencode(original), top, home))


if __name__ == "__main__":
    main(*sys.argv[1:])
