"""Trials import their module anew, so they compare its data with that of the program."""

import ast
import json
import os
import subprocess
import sys
import types
from pathlib import Path

import pytest

import mobula
from mobula._settings import start

MODULE = """
import logging, random, tempfile, time
import numpy as np
{top}
def objective(trial):
    return X
"""
WORKER = """
import os, sys
from mobula._settings import start
from mobula._worker import trial
start.restore(os.getcwd())
"""
CHECK = """
trial.check("job:objective", [])
print(sys.modules["job"].objective(None))
"""


def files_of(top, *, is_imported=True):
    """The module, and what a program says of its global X."""
    text, module = MODULE.format(top=top), types.ModuleType("__main__")
    exec(text if is_imported else "", vars(module))
    checksums = start.checksums_of(module, ["X"]) if is_imported else None
    described = [] if checksums == start.NO_NUMBERS else [("job", ["X"], checksums)]
    return {"job.py": text.encode(), start.FILE: json.dumps({"arguments": [], "globals": described}).encode()}


@pytest.fixture
def in_worker(tmp_path):
    def in_worker(files, code=CHECK):
        for name, content in files.items():
            (tmp_path / "worker" / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / "worker" / name).write_bytes(content)
        environment = os.environ | {"PYTHONPATH": str(Path(mobula.__file__).parent.parent)}
        return subprocess.run(
            [sys.executable, "-c", WORKER + code],
            cwd=tmp_path / "worker",
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )

    return in_worker


@pytest.mark.parametrize(
    "top",
    [
        "X, y = np.random.rand(2000, 20), 1",
        "X = [(random.random(), 1) for _ in range(100)]",
        "X = {'train': np.random.permutation(50), 'name': 'a'}",
        "import pandas; X = pandas.DataFrame({'a': range(99), 'b': 'text'}).sample(frac=1)",
    ],
)
def test_data_that_each_import_draws_anew_stops_the_sweep(in_worker, top):
    worker = in_worker(files_of(top))
    assert "would get another value of job.X. So the trials could not be compared" in worker.stderr
    assert "mobula.sweep" in worker.stderr and worker.returncode != 0


@pytest.mark.parametrize(("seed", "is_stopped"), [("None", True), ("1", False)])
def test_a_module_that_the_program_has_not_imported_is_checked_too(in_worker, seed, is_stopped):
    top = f"X = np.random.default_rng({seed}).random(9)"

    assert ("another value of job.X" in in_worker(files_of(top, is_imported=False)).stderr) == is_stopped


@pytest.mark.parametrize(("seed", "imports"), [("None", 5), ("1", 3)])
def test_data_on_which_two_workers_agree_needs_no_further_import(in_worker, tmp_path, seed, imports):
    top = f"X = np.random.default_rng({seed}).random(9)\nprint(file=open({str(tmp_path / 'imports')!r}, 'a'))"
    files = files_of(top, is_imported=False)
    load = "print(repr([trial.load('job:objective'), trial.load('job:objective')]))"
    (first, again), (second, _) = (ast.literal_eval(in_worker(files, load).stdout) for _ in range(2))
    assert first and again == [], "a process that has imported the module before proves nothing"

    checked = in_worker(files, f"trial.check('job:objective', [], {[one for one in first if one in second]})")

    assert ("another value of job.X" in checked.stderr) == (seed == "None")
    assert len((tmp_path / "imports").read_text()) == imports


@pytest.mark.parametrize(
    ("top", "is_named"),
    [
        ("X = np.random.default_rng(1).random(5000)", False),
        (
            "X = logging.getLogger('a'), tempfile.TemporaryDirectory().name, np.random.default_rng(), random.Random()",
            False,
        ),
        ("X = time.time()", True),
        ("X = {'start': time.time(), 'rows': np.arange(50)}", True),
        ("class Net:\n  def __init__(self): self.weights = np.random.rand(9)\nX = Net()", True),
        ("X = np.arange(50) + 1e-12 * (__name__ == '__main__')", True),
        ("X = np.array([ord(letter) for letter in set('abcdefghijklmnop')])", None),
    ],
)
def test_a_global_that_differs_harmlessly_does_not_stop_it(in_worker, top, is_named):
    worker = in_worker(files_of(top))
    assert worker.returncode == 0, worker.stderr
    assert is_named in (None, "gets another value of job.X" in worker.stderr)
