"""A function or a script as one rank of a training run."""

import copy
import pickle
import sys
import time
import types

import numpy as np
import pytest
from java_side import Failure, PythonValue

import mobula
from mobula._values import pickles
from mobula._values.rank_states import checksum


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
    with_checkpoint = ("report", {"loss": 3}, PythonValue("int", 0), checksum(0))
    assert java.asks == [("checkpoint",), ("report", {"loss": 6}), with_checkpoint]


def test_a_folder_is_not_saved_as_its_name(tmp_path):
    with pytest.raises(TypeError, match="cannot save a folder"):
        mobula.Worker(0).report(loss=1, checkpoint=tmp_path)


def test_states_are_compared_by_their_contents():
    def state(weight, mean):
        made = types.SimpleNamespace(weights=[np.full(3, weight)], layers={"norm.running_mean": mean}, names={"a", "b"})
        made.owner = made
        return made

    assert checksum(state(1.0, 0.1)) == checksum(state(1.0, 0.2)) != checksum(state(2.0, 0.1))
    assert checksum({"a": 1, "b": "x"}) == checksum({"b": "x", "a": 1}) != checksum({"a": 10, "b": "x"})


def test_models_of_pytorch_are_compared_by_their_weights():
    torch = pytest.importorskip("torch")
    first = torch.nn.Sequential(torch.nn.Linear(2, 2), torch.nn.BatchNorm1d(2))
    second = copy.deepcopy(first)
    for model in (first, second):
        model(torch.randn(4, 2))
    assert checksum(first) == checksum(second)
    assert checksum(first.state_dict()) == checksum(second.state_dict())
    second[0].weight.data += 1
    assert checksum(first.state_dict()) != checksum(second.state_dict())


def test_a_checkpoint_of_a_missing_gpu_is_loaded_onto_the_cpu(monkeypatch):
    torch = pytest.importorskip("torch")
    monkeypatch.setattr(torch.serialization, "location_tag", lambda _: "cuda:99")
    saved = pickle.dumps({"weights": torch.arange(3)}, 5)
    with pytest.raises(RuntimeError, match="CUDA"):
        pickle.loads(saved)
    assert pickles.load(pickles.of_stream(saved))["weights"].tolist() == [0, 1, 2]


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
    with pytest.raises(Failure, match=message) as failure:
        java.call("mobula._worker.rank:run_script", script, [], 0)
    assert "exits.py" not in failure.value.traceback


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
