"""The trials of a client's sweep import the script anew: its command line, and the globals that they read."""

import ast
import json
import os
import subprocess
import sys
import types
from pathlib import Path

import pytest

import mobula

STARTED = {"id": "job-1", "state": "succeeded", "run": "fit-1", "mistakes": [], "notes": [], "output": []}
SCRIPT = """
import argparse, logging, random, sys, tempfile, time
import numpy as np
import mobula
def options():
    parser = argparse.ArgumentParser()
    parser.add_argument("--epochs", type=int, default=1)
    parser.add_argument("--retry")
    parser.add_argument("--verbose", action="store_true")
    return parser.parse_args()
{top}
def objective(trial):
    return {value}
if __name__ == "__main__":
    {main}
    mobula.connect().sweep("fit", objective, **OPTIONS)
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


@pytest.fixture
def upload(project, server, monkeypatch):
    """Runs a script as `python job.py ARGUMENTS` would, and returns the files of its upload."""
    server.answers["/definitions"] = STARTED
    project({".mobulaproject": "send = variables"})

    def upload(value, top="", arguments="", main="pass", file="job.py", **options):
        text = SCRIPT.format(value=value, top=top, main=main)
        program = types.ModuleType("__main__")
        vars(program).update(__file__=str(project({file: text}) / file), OPTIONS=options)
        monkeypatch.setitem(sys.modules, "__main__", program)
        monkeypatch.setattr(sys, "argv", [file, *arguments.split()])
        exec(text, vars(program))
        return server.to("/definitions")[-1].files()

    return upload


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


def code_of(files):
    """The files that a saved sweep compares."""
    no_code = {".mobula-start.json", ".mobula-settings.pickle", ".mobula-input.json", "mobula-client.yaml"}
    return {name: files[name] for name in files.keys() - no_code}


@pytest.mark.parametrize(
    ("value", "top"),
    [("options().epochs", ""), ("args.epochs", "args = options()"), ("ROWS.size", "ROWS = np.zeros(options().epochs)")],
)
def test_a_trial_sees_the_command_line(upload, in_worker, capsys, value, top):
    worker = in_worker(upload(value, top, "--epochs 50"))
    assert (worker.stdout, worker.stderr, capsys.readouterr().err) == ("50\n", "", "")


@pytest.mark.parametrize(
    ("value", "top", "later", "is_same"),
    [
        ("1", "", "--epochs 3 --verbose --retry fit-1", True),
        ("args.epochs", "args = options()", "--epochs 2 --verbose --retry fit-1", True),
        ("options().epochs", "", "--epochs 2 --retry fit-1", True),
        ("options().epochs", "", "--retry=fit-1 --epochs 2", True),
        ("args.epochs", "args = options()", "--epochs 3 --retry fit-1", False),
        ("options().epochs", "", "--epochs 3 --retry fit-1", False),
        ("RANDOM.random()", "RANDOM = random.Random(options().epochs)", "--epochs 3 --retry fit-1", False),
    ],
)
def test_only_arguments_that_trials_read_change_the_code_of_a_retry(upload, value, top, later, is_same):
    first = upload(value, top, "--epochs 2")
    assert (code_of(upload(value, top, later, retry_run="fit-1")) == code_of(first)) == is_same


def test_a_command_line_needs_consent(upload, in_worker, project):
    project({".mobulaproject": "send = ignored-files"})
    files = upload("args.epochs", "args = options()", "--epochs 50 --retry hunter2")
    assert ".mobula-globals.json" not in files and not any(b"hunter2" in content for content in files.values())
    assert "send = variables" in in_worker(files).stderr


def test_the_command_line_of_a_tool_stays_behind(project, server, monkeypatch, capsys):
    server.answers["/definitions"] = STARTED
    folder = project({"job.py": SCRIPT.format(value="options().epochs", top="", main="pass")})
    tool = types.ModuleType("__main__")
    vars(tool).update(__file__=str(Path(pytest.__file__).with_name("__main__.py")))
    monkeypatch.setitem(sys.modules, "__main__", tool)
    monkeypatch.setattr(sys, "argv", ["pytest", "-q"])

    mobula.connect(folder=folder).sweep("fit", "job:objective")

    assert json.loads(server.to("/definitions")[-1].files()[".mobula-start.json"])["arguments"] == []
    assert "The code reads the command line, but gets only that of a script" in capsys.readouterr().err


@pytest.mark.parametrize(
    "top",
    [
        "X, y = np.random.rand(2000, 20), 1",
        "X = [(random.random(), 1) for _ in range(100)]",
        "X = {'train': np.random.permutation(50), 'name': 'a'}",
        "import pandas; X = pandas.DataFrame({'a': range(99), 'b': 'text'}).sample(frac=1)",
    ],
)
def test_data_that_each_import_draws_anew_stops_the_sweep(upload, in_worker, top):
    worker = in_worker(upload("X", top))
    assert "would get another value of job.X. So the trials could not be compared" in worker.stderr
    assert "mobula.sweep" in worker.stderr and worker.returncode != 0


@pytest.mark.parametrize(("seed", "is_stopped"), [("None", True), ("1", False)])
def test_a_module_that_the_program_has_not_imported_is_checked_too(project, server, in_worker, seed, is_stopped):
    server.answers["/definitions"] = STARTED
    top = f"X = np.random.default_rng({seed}).random(9)"
    mobula.connect(folder=project({"job.py": SCRIPT.format(value="X", top=top, main="pass")})).sweep(
        "fit", "job:objective"
    )

    assert ("another value of job.X" in in_worker(server.to("/definitions")[-1].files()).stderr) == is_stopped


@pytest.mark.parametrize(("seed", "imports"), [("None", 5), ("1", 3)])
def test_data_on_which_two_workers_agree_needs_no_further_import(project, server, in_worker, tmp_path, seed, imports):
    server.answers["/definitions"] = STARTED
    top = f"X = np.random.default_rng({seed}).random(9)\nprint(file=open({str(tmp_path / 'imports')!r}, 'a'))"
    mobula.connect(folder=project({"job.py": SCRIPT.format(value="X", top=top, main="pass")})).sweep(
        "fit", "job:objective"
    )
    files = server.to("/definitions")[-1].files()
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
def test_a_global_that_differs_harmlessly_does_not_stop_it(upload, in_worker, top, is_named):
    worker = in_worker(upload("X", top))
    assert worker.returncode == 0, worker.stderr
    assert is_named in (None, "gets another value of job.X" in worker.stderr)
