"""The function of a sweep, as docs/tune.md describes it."""

import numpy as np
import pytest
from java_side import Blob, Failure, PythonValue, stored

from mobula._values.metrics import plain_metrics
from mobula.tuning import Trial


@pytest.fixture
def run(java, project):
    def call(code, iteration=0, has_space=True, **keywords):
        project({"trials.py": f"import pathlib, mobula\n{code}"})
        facts = {"id": "trial-07", "attempt": 2, "repeat": 1, "iteration": iteration}
        java.call("mobula._worker.trial:run", "trials:train", {"rate": 0.5} if has_space else {}, facts, **keywords)
        return java.asks

    return call


def test_a_trial_continues_from_its_checkpoint_and_fetches_it_once(java, run):
    java.answer = lambda kind, *_: {"value": Blob("writable", stored([7]))} if kind == "checkpoint" else None
    code = """
def train(config, trial):
    for step in range(trial.iteration, 5):
        trial.checkpoint.append(step)
        trial.report({"valid/loss": config["rate"]}, at=trial.iteration, checkpoint=trial.checkpoint)
    """
    assert run(code, iteration=3) == [
        ("checkpoint",),
        ("report", {"valid/loss": 0.5, "at": 3}, PythonValue("list", [7, 3])),
        ("report", {"valid/loss": 0.5, "at": 4}, PythonValue("list", [7, 3, 4])),
    ]


def test_a_stop_passes_except_exception_and_leaves_time_for_a_checkpoint(java, run):
    java.answer = lambda *_: "paused"
    code = """
def train(config, trial):
    try:
        trial.report(loss=1)
    except Exception:
        trial.report(swallowed=True)
    except mobula.TrialStopped as stop:
        trial.add_checkpoint(str(stop))
    trial.report(too_late=True)
    """
    assert run(code) == [("report", {"loss": 1}), ("add_checkpoint", PythonValue("str", "paused"))]


@pytest.mark.parametrize(
    ("code", "keywords", "reports"),
    [
        ("train(config): return config", {}, [({"rate": 0.5},)]),
        ("train(config): return {'a': 1, 'checkpoint': 0}", {}, [({"a": 1}, PythonValue("int", 0))]),
        ("train(config, rows): return {'a': rows}", {"rows": 3}, [({"a": 3},)]),
        ("train(config, rows=4): return {'a': rows}", {}, [({"a": 4},)]),
        ("train(config, **more): return more", {"folder": 1}, [({"folder": 1},)]),
        ("train(config, t, rows): t.report(a=t.id, b=rows)", {"rows": 3}, [({"a": "trial-07", "b": 3},)]),
        ("train(config, trial=None): trial.report(a=trial.attempt, b=trial.repeat)", {}, [({"a": 2, "b": 1},)]),
        ("train(c, t): t.report(a=1); t.add_checkpoint(0); return {'a': 2}", {}, [({"a": 1},), ({"a": 2},)]),
    ],
)
def test_a_function_gets_what_its_signature_asks_for(run, code, keywords, reports):
    assert [ask[1:] for ask in run(f"def {code}", **keywords) if ask[0] == "report"] == reports


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("pass", "has reported nothing, and has returned NoneType"),
        ("return 0.9", "has reported nothing, and has returned float"),
        ("trial.report(a=1); return 0.9", "has returned float, which a sweep cannot use"),
        ("trial.report(0.9)", "Metrics need names"),
        ("trial.report(a=1, checkpoint=pathlib.Path('model'))", "The checkpoint model is no folder"),
    ],
)
def test_a_result_that_would_be_lost_fails_the_trial(run, body, message):
    with pytest.raises(Failure, match=message):
        run(f"def train(config, trial): {body}")


@pytest.mark.parametrize(
    ("code", "keywords", "message"),
    [
        ("class train: pass", [], "needs a plain function"),
        ("async def train(config): pass", [], "needs a plain function"),
        ("def train(config): yield", [], "needs a plain function"),
        ("def train(): pass", [], r"train\(\) cannot be called with \(config\)"),
        ("def train(config, trial, rows): pass", [], r"with \(config, trial\): missing .* 'rows'"),
        ("def train(config, trial): pass", ["rows"], r"with \(config, trial, rows=…\)"),
    ],
)
def test_a_function_that_no_trial_could_call_fails_the_check(java, project, code, keywords, message):
    project({"trials.py": code + "\ndef good(config, trial, rows): raise AssertionError"})
    with pytest.raises(Failure, match=message):
        java.call("mobula._worker.trial:check", "trials:train", keywords)
    assert java.call("mobula._worker.trial:check", "trials:good", ["rows"]) >= 0


def test_an_objective_suggests_reports_and_completes(java, run):
    java.answer = lambda kind, *_: {"drop": 0.2} if kind == "suggest" else None
    code = "def train(t): t.report(t.suggest_float('drop', 0, 0.35, step=0.1), 0); return t.params['drop'] * 2"
    assert run(code, has_space=False) == [
        ("suggest", "drop", {"uniform": [0, 0.3], "points": 4}),
        ("report", {"value": 0.2}),
        ("complete", {"value": 0.4}),
    ]


def test_an_objective_that_ignores_should_prune_ends_at_its_next_report(java, run):
    java.answer = lambda *_: "stopped"
    code = "def train(t): t.report(1, 0); assert t.should_prune(); t.report(2, 1); assert False"
    assert run(code, has_space=False) == [("report", {"value": 1})]


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("return 1, 2", "has returned tuple. Return one number"),
        ("trial.report(1, 0)", "has returned NoneType. Return one number"),
        ("trial.report(1, 3); trial.report(1, 3)", "Steps must grow"),
        ("trial.report({'a': 1}, 3)", "A step belongs to a single value"),
        ("trial.suggest_float('a', 1, 2, step=0.5, log=True)", "cannot be combined with log=True"),
        ("trial.suggest_int('a', 1, 9, step=2, log=True)", "cannot be combined with log=True"),
        ("trial.suggest_categorical('a', [len])", "must be a literal of Python"),
        ("trial.set_user_attr('value', 1); return 2", "has the metric 'value' twice"),
    ],
)
def test_a_wrong_call_of_an_objective_fails_its_trial(run, body, message):
    with pytest.raises(Failure, match=message):
        run(f"def train(trial): {body}", has_space=False)


def test_metrics_become_plain_values_with_dotted_names():
    metrics = {"a": np.float32(0.5), "b": np.ones((1, 1), int), "valid": {"ok": np.True_, "by": {"x": None}}, "c": "d"}
    assert repr(plain_metrics(metrics)) == repr({"a": 0.5, "b": 1, "valid.ok": True, "valid.by.x": None, "c": "d"})


@pytest.mark.parametrize(
    ("metrics", "message"),
    [
        ({1: 2}, "must be a str, not 1"),
        ({"a.b": 1, "a": {"b": 2}}, "has the metric 'a.b' twice"),
        ({"a": {"loss": np.ones((2, 1))}}, r"'a.loss' is a ndarray of shape \(2, 1\)"),
        ({"at": np.datetime64(1, "ns")}, "'at' is a datetime64"),
        ({"loss": [1]}, "'loss' is a list. Report a single number"),
        ({"loss": np.complex64(1)}, "'loss' is a complex64"),
    ],
)
def test_a_metric_that_is_not_one_value_with_one_name_is_refused(metrics, message):
    with pytest.raises((TypeError, ValueError), match=message):
        plain_metrics(metrics)


def test_a_metric_in_the_dict_and_in_a_keyword_is_refused():
    with pytest.raises(ValueError, match="has the metric 'a' twice"):
        Trial("trial-00", 1, 0, 0).report({"a": 1}, a=2)


def test_a_metric_may_be_repeated_with_the_same_value(run):
    assert run("def train(config, trial): trial.report({'a': 1, 'b': 2}, a=1)") == [("report", {"a": 1, "b": 2})]


def test_a_user_attribute_with_several_values_is_reported_as_json(run):
    code = """
import numpy as np
def train(trial):
    trial.set_user_attr("folds", np.array([0.5, 1]))
    trial.set_user_attr("net", {"layers": (np.int64(8), 4), "rate": np.float32(0.5)})
    return trial.user_attrs["folds"].mean()
    """
    [(_, metrics)] = run(code, has_space=False)
    assert metrics == {"value": 0.75, "folds": "[0.5, 1.0]", "net.layers": "[8, 4]", "net.rate": 0.5}
