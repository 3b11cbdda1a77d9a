"""Gives the node of `mobula submit SCRIPT.py` this interpreter and its packages. `ScriptJobs` runs it in Java."""

import os
import shlex
import shutil
import sys
from pathlib import Path

import mobula
from mobula._launcher import ON_NODE
from mobula._values import moved_paths
from mobula.util.scheduling_strategies import NodeAffinitySchedulingStrategy


def leave_interpreter(original: bytes, top: str, home: str) -> None:
    """Writes a script that starts Python as this worker was started. The path of the original must arrive unchanged."""
    shutil.copytree(Path(mobula.__file__).parent, Path(home, "package", "mobula"))
    folders = map(moved_paths.there, os.environ["PYTHONPATH"].split(os.pathsep))
    moved = (f"{one}/".replace(f"{os.fsdecode(original)}/", f"{top}/", 1) for one in folders)
    variables = {name: os.environ[name] for name in ("LD_LIBRARY_PATH", "PYTHONNOUSERSITE") if name in os.environ}
    variables["PYTHONPATH"] = os.pathsep.join([os.path.join(home, "package"), *moved])
    variables |= {"PYTHONUNBUFFERED": "1", ON_NODE: "true"}
    Path(home, "python").write_text(
        f"export {shlex.join(f'{name}={value}' for name, value in variables.items())}\n"
        f'PATH={shlex.quote(os.path.dirname(sys.executable))}:$PATH exec {shlex.quote(sys.executable)} "$@"\n'
    )


def main(script: str, node: str, original: str, top: str, home: str) -> None:
    vars(sys.modules["__main__"]).update(__file__=script, __spec__=None)  # so init() finds the script's project
    sys.path[0] = os.path.dirname(script)
    there = NodeAffinitySchedulingStrategy(node, soft=False)
    task = mobula.remote(leave_interpreter).options(num_cpus=0, scheduling_strategy=there)
    mobula.get(task.remote(os.fsencode(original), top, home))


if __name__ == "__main__":
    main(*sys.argv[1:])
