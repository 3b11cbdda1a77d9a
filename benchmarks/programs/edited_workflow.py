"""The rows of `mobula bench --only remote` that start a workflow after an edit. Its argument is the number of repeats.

For each repeat, it prints the seconds until the start and until the result, in the form of remote_functions.py.
"""

import importlib
import sys
import tempfile
import time
from pathlib import Path

import mobula

FLOWS = """
import mobula

def answer():
    return {}

@mobula.workflow
def edited(w):
    return w.task("answer", answer)
"""


def measure(folder, repeats):
    """Round 0 warms up the cluster."""
    sys.path.insert(0, folder)
    for number in range(repeats + 1):
        answer = time.time_ns()  # no cache has this code
        Path(folder, "flows.py").write_text(FLOWS.format(answer))
        sys.modules.pop("flows", None)
        flows = importlib.import_module("flows")
        began = time.perf_counter()
        run = mobula.start(flows.edited)
        started = time.perf_counter()
        assert run.result() == answer
        if number > 0:
            print("start", started - began, sep="\t")
            print("result", time.perf_counter() - began, sep="\t", flush=True)


if __name__ == "__main__":
    sys.dont_write_bytecode = True  # Python would miss a second edit within one second
    with tempfile.TemporaryDirectory() as project:
        mobula.init("auto", runtime_env={"working_dir": project})
        measure(project, int(sys.argv[1]))
