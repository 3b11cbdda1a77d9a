"""How the options of a sweep become the keys of a step, and which ones are refused before any JVM is asked."""

import numpy as np
import pytest

import mobula
from mobula._flow import inputs


@mobula.workflow
def letters(w, words):
    pass


def test_a_space_takes_tuples_and_arrays_and_has_no_expressions():
    space = {"a_b": {"uniform": (0, 1)}, "b": {"choice": np.arange(2)}, "c": {"choice": [(np.int8(8),), "${{ 1 }}"]}}
    assert inputs.step_keys({"space": space, "trial_timeout": "1m"})[0] == {
        "trial-timeout": "1m",
        "space": {
            "a_b": {"uniform": [0, 1]},
            "b": {"choice": [0, 1]},
            "c": {"choice": [{"python-literal": "(8,)"}, "$${{ 1 }}"]},
        },
    }
    with pytest.raises(TypeError, match=r"^space\['a']\['choice']\[1] is <class .* Choose among names"):
        inputs.step_keys({"space": {"a": {"choice": [1, dict]}}})
    with pytest.raises(TypeError, match=r"^space\['width'] is a range"):
        inputs.step_keys({"space": {"width": range(9)}})


def test_a_deployment_takes_resources_and_variables_by_the_names_of_a_sweep():
    options = {"cpus": 2, "resources": {"disk": 1}, "gpus": 0.5, "memory": "1GiB", "env": {"A_B": "c"}}
    assert inputs.deployment_file(
        "d", "m:C", options | {"secrets": {"T": "t"}, "listen": {"without_tokens": True}}
    ) == {
        "deployments": {
            "d": {
                "python": "m:C",
                "resources": {"disk": 1, "cpu": 2, "gpu": 0.5, "memory": "1GiB"},
                "environment": {"A_B": "c"},
                "environment-secrets": {"T": "t"},
            }
        },
        "listen": {"without-tokens": True},
    }
    with pytest.raises(ValueError, match="cpus and resources both have an amount for cpu"):
        inputs.deployment_file("d", "m:C", {"cpus": 1, "resources": {"cpu": 2}})


@pytest.mark.parametrize(
    "values", [list(range(100_000)), [0] * 100_000, ["a" * (1 << 20)]], ids=["bytes", "values", "text"]
)
def test_a_choice_that_is_too_long_is_named(values):
    keys, _, _ = inputs.step_keys({"space": {"rate": 1, "gene": {"choice": values}}, "trials": 1})
    with pytest.raises(mobula.DefinitionError, match=r"^space\['gene'] is too long.*pass the list in with_"):
        inputs.options_file({"sweep": keys}, keys)


def test_a_sweep_names_its_own_keyword_for_each_one_of_optuna():
    with pytest.raises(TypeError, match=r"of direction, use maximize=.* of pruner, use a scheduler"):
        inputs.refuse_keywords_of_optuna({"direction": "maximize", "pruner": object()})


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: mobula.sweep("a", print), "either maximize="),
        (lambda: mobula.start(print), r"Put @mobula\.workflow before"),
        (lambda: mobula.start(letters), "missing a required argument: 'words'"),
        (lambda: mobula.schedule(letters, {"words": []}), "needs one of cron"),
        (lambda: mobula.schedule(letters, {}, every="1h"), "missing a required argument"),
        (lambda: mobula.schedule(letters, {"words": ("a",)}, every="1h"), "not JSON"),
    ],
)
def test_a_wrong_call_starts_nothing(call, message):
    with pytest.raises(TypeError, match=message):
        call()
