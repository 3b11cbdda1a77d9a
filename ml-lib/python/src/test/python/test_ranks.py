"""A function or a script as one rank of a training run."""

import sys
import time

import pytest
from java_side import Failure, PythonValue

import mobula


@pytest.fixture(autouse=True)
def rank(monkeypatch):
    for name, value in {"RANK": "2", "WORLD_SIZE": "4", "LOCAL_RANK": "0"}.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(mobula.Worker, "_current", None)
    monkeypatch.setattr(sys, "argv", [])


def test_a_loop_knows_its_rank_and_counts_its_reports(java, project):
    code = """
    def loop(worker, scale):
        worker.report(loss=scale * worker.checkpoint)
        worker.report(loss=worker.checkpoint, checkpoint=0)
        return [worker.rank, worker.size, worker.local_rank, worker.iteration]
    """
    project({"loops.py": code})
    java.answer = lambda kind, *_: 3 if kind == "checkpoint" else None

    assert java.call("mobula._worker.rank:run_function", "loops:loop", {"scale": 2}, 10) == [2, 4, 0, 12]
    assert java.asks == [("checkpoint",), ("report", {"loss": 6}), ("report", {"loss": 3}, PythonValue("int", 0))]


@pytest.mark.parametrize("end", ["", "sys.exit()", "sys.exit(0)"])
def test_a_script_runs_as_under_python_itself(java, project, end):
    report = "mobula.current_worker().report(name=__name__, words=' '.join(sys.argv[1:]), size=beside.SIZE)"
    project({"bin/fit.py": f"import sys, mobula, beside\n{report}\n{end}", "bin/beside.py": "SIZE = 3"})
    assert mobula.current_worker() is None

    java.call("mobula._worker.rank:run_script", "bin/fit.py", ["--rate", "1"], 0)

    assert java.asks == [("report", {"name": "__main__", "words": "--rate 1", "size": 3})]


@pytest.mark.parametrize(("script", "message"), [("fit.py", "SystemExit: 2"), ("other.py", "has no script other.py")])
def test_a_script_that_fails_or_is_missing_fails_its_rank(java, project, script, message):
    project({"fit.py": "raise SystemExit(2)"})
    with pytest.raises(Failure, match=message):
        java.call("mobula._worker.rank:run_script", script, [], 0)


@pytest.mark.parametrize(
    ("size", "first", "waits"),
    [
        (4, "ConnectionResetError()", True),
        (4, "EOFError()", True),
        (4, "type('DistNetworkError', (RuntimeError,), {})()", True),
        (4, "RuntimeError('Connection closed by peer')", True),
        (4, "RuntimeError('shapes differ')", False),
        (4, "ValueError('Connection closed by peer')", False),
        (1, "ConnectionResetError()", False),
    ],
)
def test_a_rank_with_a_broken_connection_lets_its_peer_fail_first(java, project, monkeypatch, size, first, waits):
    project({"loops.py": f"def loop(worker):\n try: raise {first}\n finally: raise BrokenPipeError('in the cleanup')"})
    pauses = []
    monkeypatch.setattr(time, "sleep", pauses.append)
    monkeypatch.setenv("WORLD_SIZE", str(size))

    with pytest.raises(Failure, match="in the cleanup"):
        java.call("mobula._worker.rank:run_function", "loops:loop", {}, 0)
    assert bool(pauses) == waits
