"""The client's calls for a running sweep, and the study behind a sampler."""

import json
import math

import optuna
import pytest

import mobula
from mobula._flow import samplers
from mobula._worker.sampler import Study

TRIAL = {"number": 3, "id": "trial-03", "config": {"layers": {"python-literal": "(8, 8)"}}, "ended": False}


@pytest.fixture
def run(server):
    server.answers["/runs/a"] = {"run": {"kind": "sweep", "state": "running"}}
    return mobula.connect().run("a")


def test_a_trial_is_added_asked_for_and_told(server, run):
    server.answers["/sweeps/a/requests"] = [*[{"trial": TRIAL}] * 4, {}]

    assert run.add_trial({"layers": (8, 8)}) == "trial-03"
    trial = run.ask()
    assert trial.suggest_categorical("layers", [(8, 8)]) == (8, 8)
    run.tell(trial.number, {"loss": math.nan})

    assert json.loads(server.requests[-1].body) == {"action": "tell", "trial": 3, "metrics": {"loss": "NaN"}}
    assert run.ask() is None


@pytest.mark.parametrize(("value", "state"), [(None, None), (1, "pruned"), (None, "done")])
def test_tell_needs_a_value_or_a_state(run, value, state):
    with pytest.raises(ValueError, match="either a value, or the state"):
        run.tell(3, value, state=state)


def test_only_a_folder_is_copied_and_only_into_an_empty_one(run, tmp_path):
    with pytest.raises(TypeError, match="is no folder, but a list"):
        run.copy_checkpoint([1], tmp_path)
    with pytest.raises(FileExistsError):
        run.copy_checkpoint({"sweep": "a", "trial": 0, "hash": "0", "parts": 1, "bytes": 1}, tmp_path)


def test_a_new_study_keeps_recorded_values_that_its_sampler_would_not_choose(java):
    entry = samplers.written(optuna.samplers.TPESampler(n_startup_trials=1, multivariate=True))
    study = Study(entry["python"], entry["with"], [False])
    same = {"state": "COMPLETE", "domains": {"x": {"uniform": [0, 9]}}, "fixed": {}, "curve": []}

    assert not study.is_exhausted([same | {"number": n, "config": {"x": n}, "scores": [-n]} for n in range(3)])
    assert [(trial.params["x"], trial.value) for trial in study._study.trials] == [(0, 0), (1, 1), (2, 2)]
