"""What the client uploads, and which requests it makes."""

import datetime
import importlib
import json
import os
import sys
import time

import numpy as np
import pytest
from control_api import Raw, problem

import mobula
from mobula._values import pickles

FLOWS = """
import mobula
@mobula.workflow
def letters(w, words, *, scale=1): pass
def loop(worker): pass
class Model: pass
"""
STARTED = {"id": "job-1", "state": "succeeded", "run": "letters-1", "mistakes": [], "notes": [], "output": []}


@pytest.fixture
def flows(project, server):
    project({"shop/__init__.py": "", "shop/flows.py": FLOWS, "files/daily.yaml": "name: daily"})
    server.answers["/definitions"] = STARTED
    return importlib.import_module("shop.flows")


@pytest.mark.parametrize(
    ("call", "query", "input"),
    [
        (lambda c, f: c.start(f, ["é"], scale=2), {"action": "start", "quick": "true"}, {"words": ["é"], "scale": 2}),
        (lambda c, f: c.start_once("a&b", f, words=[]), {"action": "start", "key": "a&b"}, {"words": []}),
        (lambda c, f: c.retry("a-1", f), {"action": "start", "retry": "a-1"}, None),
        (lambda c, f: c.retry("a-1", f, from_step="b"), {"action": "start", "retry": "a-1", "from": "b"}, None),
        (
            lambda c, f: c.retry("a-1", f, if_changed="keep"),
            {"action": "start", "retry": "a-1", "ifChanged": "keep"},
            None,
        ),
        (lambda c, f: c.register(f), {"action": "register"}, None),
    ],
    ids=["start", "start_once", "retry", "retry from", "retry if changed", "register"],
)
def test_a_function_is_uploaded_with_the_folder_of_its_package(server, flows, call, query, input):
    call(mobula.connect(), flows.letters)

    [upload] = server.to("/definitions")
    files = upload.files()
    assert upload.query == query | {"file": "shop.flows:letters"}
    assert json.loads(files.pop(".mobula-input.json", "null")) == input
    assert files.pop(".mobula/upload/chosen") == b""
    assert sorted(files) == [".mobula-settings.pickle", "files/daily.yaml", "shop/__init__.py", "shop/flows.py"]


def test_a_retry_names_its_own_arguments_and_no_options_of_a_command(server, flows, capsys):
    server.answers["/definitions"] = STARTED | {"notes": ["To run it again, retry with --from fit[1]/load."]}
    mobula.connect().retry("a-1", flows.letters)
    assert capsys.readouterr().err == "mobula: To run it again, retry with from_step='fit[1]/load'.\n"

    server.answers["/definitions"] = STARTED | {"state": "failed", "code": "X", "message": "Add `--from STEP` to run"}
    with pytest.raises(mobula.DefinitionError, match="Add `from_step='STEP'` to run"):
        mobula.connect().retry("a-1", flows.letters)


def test_a_preview_prints_the_answer_for_the_first_start_and_ends_the_program(server, flows, monkeypatch, capsys):
    monkeypatch.setenv("MOBULA_PREVIEW", "true")
    monkeypatch.setattr(os, "_exit", sys.exit)
    server.answers["/definitions"] = STARTED | {"notes": ["A retry of run a-1 would:", "  a: run"]}
    with pytest.raises(SystemExit, match="0"):
        mobula.connect().sweep("a", flows.loop, retry_run="a-1")

    assert [upload.query["action"] for upload in server.to("/definitions")] == ["preview"]
    assert capsys.readouterr().out == "A retry of run a-1 would:\n  a: run\n"


def test_a_sweep_and_a_training_run_take_a_key(server, flows):
    client = mobula.connect()
    client.sweep("a", flows.loop, key="first")
    client.train("b", flows.loop, key="second")
    with pytest.raises(TypeError, match="only one"):
        client.sweep("a", flows.loop, key="first", retry_run="a-1")

    assert [upload.query["key"] for upload in server.to("/definitions")] == ["first", "second"]


def test_a_preview_refuses_other_changes(server, flows, monkeypatch):
    monkeypatch.setenv("MOBULA_PREVIEW", "true")
    with pytest.raises(RuntimeError, match="cannot show its effect"):
        mobula.connect().register(flows.letters)
    with pytest.raises(RuntimeError, match="cannot show its effect"):
        mobula.connect().start_registered("letters")
    assert server.to("/definitions") == []


def test_a_model_outside_the_uploaded_folder_is_refused(server, flows):
    with pytest.raises(ValueError, match="only that folder is uploaded"):
        mobula.connect().deploy("m", flows.Model, model="./../models/v1.joblib")
    assert server.to("/definitions") == []


def test_wrong_arguments_of_a_workflow_upload_nothing(server, flows):
    with pytest.raises(TypeError, match="missing a required argument: 'words'"):
        mobula.connect().start(flows.letters, scale=2)
    assert server.to("/definitions") == []


@pytest.mark.parametrize(("folder", "name"), [(None, "daily.yaml"), (".", "files/daily.yaml")])
def test_a_file_is_named_by_its_path_in_the_uploaded_folder(server, flows, folder, name):
    client = mobula.connect(folder=folder)
    assert client.start_file("files/daily.yaml", key="k").id == "letters-1"
    client.deploy_file("files/daily.yaml")

    start, deploy = server.to("/definitions")
    assert start.query == {"action": "start", "file": name, "key": "k"}
    assert deploy.query == {"action": "deploy", "file": name}
    assert start.files()[name] == deploy.files()[name] == b"name: daily"


def test_a_file_outside_the_uploaded_folder_is_refused_with_the_argument_to_change(flows):
    with pytest.raises(ValueError, match=r"daily.yaml is not in the uploaded folder .*shop\. .*connect\(folder="):
        mobula.connect(folder="shop").start_file("files/daily.yaml")


def test_a_long_upload_says_what_it_waits_for_and_then_prints_its_notes(server, flows, monkeypatch, capsys):
    running = {"id": "job-1", "state": "running", "output": ["Resolving", "Building"]}
    done = STARTED | {"notes": ["A warning"], "output": ["A warning", "Started letters-1"]}
    server.answers |= {"/definitions": running, "/definitions/job-1": [running, done]}
    monkeypatch.setattr(time, "monotonic", lambda: 20 * len(server.to("/definitions/job-1")))

    assert mobula.connect().start_file("files/daily.yaml").id == "letters-1"
    assert capsys.readouterr().err.splitlines() == [
        "mobula: Waiting for job-1 to start daily.yaml. Its last line: Building",
        "mobula: A warning",
    ]


@pytest.mark.parametrize(
    ("facts", "message"),
    [
        ({"message": "No uv."}, "No uv. [X]"),
        ({"mistakes": [{"file": "a", "line": 1, "column": 2, "message": "b"}], "message": "c"}, "a:1:2: b\nc [X]"),
        ({}, "Resolving\nKilled [X]"),
    ],
)
def test_a_refused_upload_shows_its_output_only_if_it_has_no_other_reason(server, flows, facts, message):
    server.answers["/definitions"] = {"state": "failed", "code": "X", "mistakes": [], "output": ["Resolving", "Killed"]}
    server.answers["/definitions"] |= facts
    with pytest.raises(mobula.DefinitionError) as caught:
        mobula.connect().register(flows.letters)
    assert str(caught.value) == message


@pytest.mark.parametrize(("name", "step"), [("line-2", "line-2"), ("line.v2", "train")])
def test_a_training_run_is_the_one_step_of_a_workflow(server, flows, name, step):
    mobula.connect().train(name, flows.loop, with_={"max_epochs": 2})

    files = server.requests[-1].files()
    assert json.loads(files[".mobula-input.json"]) == {"max_epochs": 2}
    assert json.loads(files["mobula-client.yaml"]) == {
        "name": name,
        "inputs": {"max_epochs": {"type": "any", "default": None}},
        "steps": {step: {"train": {"python": "shop.flows:loop", "with": {"max_epochs": "${{ input.max_epochs }}"}}}},
        "result": "${{ steps." + step + " }}",
    }


@pytest.mark.parametrize(
    ("listeners", "listen", "expected"),
    [([], None, {"port": 8000}), (["http://left"], None, None), (["http://left"], {"port": 9000}, {"port": 9000})],
)
def test_a_deploy_opens_a_listener_only_if_there_is_none_or_one_is_named(server, flows, listeners, listen, expected):
    server.answers["/serving"] = {"listeners": listeners}

    assert mobula.connect().deploy("digits", flows.Model, listen=listen, max_ongoing=1).name == "digits"

    file = json.loads(server.to("/definitions")[0].files()["mobula-client.yaml"])
    assert file.pop("listen", None) == expected
    assert file == {"deployments": {"digits": {"python": "shop.flows:Model", "max-ongoing": 1}}}


def test_the_model_of_a_run_stays_on_the_cluster_and_an_object_is_uploaded(server, flows):
    server.answers |= {"/run-events": {"next": 0}, "/runs/a": {"run": {"state": "succeeded"}}}
    client = mobula.connect()
    for model in (client.run("a"), {"run": "b"}):
        client.deploy("m", flows.Model, listen={"port": 0}, model=model)

    of_run, of_object = (upload.files() for upload in server.to("/definitions"))
    assert json.loads(of_run["mobula-client.yaml"])["deployments"]["m"]["model"] == {"run": "a"}
    assert server.to("/runs/a/value/exact") == []
    assert pickles.load(memoryview(of_object["model.mobula-value"])) == {"run": "b"}


def test_a_schedule_registers_the_function_with_a_trigger(server, flows):
    mobula.connect().schedule(flows.letters, {"words": ["${{ 1 }}"]}, cron="@daily", start_paused=True)

    [upload] = server.to("/definitions")
    assert upload.query == {"action": "register", "file": "shop.flows:letters"}
    assert json.loads(upload.files()[".mobula/schedule.yaml"]) == {
        "triggers": {"schedule": {"cron": "@daily", "start-paused": True}},
        "input": '{"words": ["${{ 1 }}"]}',
    }


@pytest.mark.parametrize(
    ("input", "options", "message"),
    [
        ({"words": []}, {}, "needs one of cron"),
        ({}, {"every": "1h"}, "missing a required argument"),
        ({"words": ("a",)}, {"every": "1h"}, "not JSON"),
    ],
)
def test_a_wrong_schedule_is_refused(flows, input, options, message):
    with pytest.raises(TypeError, match=message):
        mobula.connect().schedule(flows.letters, input, **options)


def test_a_handle_sends_and_gets_pickles_if_they_are_allowed(server):
    server.answers["/deployments/a/call"] = Raw(200, pickles.for_handle({1}, "The result"))
    handle = mobula.connect().deployment("a", allow_pickle=True).handle(key="north")
    assert handle.predict(b"x", method=2) == {1}

    [call] = server.to("/deployments/a/call")
    assert call.query == {"method": "predict", "key": "north"}
    assert pickles.load(memoryview(call.body)) == ((b"x",), {"method": 2})
    assert not hasattr(handle, "_repr_html_")
    with pytest.raises(ValueError, match="Split the call"):
        handle.predict(np.zeros(3 << 20))
    with pytest.raises(mobula.MobulaError, match="allow_pickle=True"):
        mobula.connect().deployment("a").handle()


def test_a_deployment_has_the_url_of_the_newest_listener(server):
    server.answers["/deployments/digits"] = {"listeners": ["http://old:1/", "http://new:2/"]}
    deployment = mobula.connect().deployment("digits")
    assert deployment.url() == "http://new:2"

    server.answers["/deployments/digits"] = {"listeners": []}
    with pytest.raises(mobula.MobulaError, match="No listener serves digits"):
        deployment.url()


@pytest.mark.parametrize(
    ("call", "expected"),
    [
        (lambda c: c.deployment("a/b").rollback(), ("POST", "/deployments/a%2Fb/rollback", {}, None)),
        (lambda c: c.deployment("a").promote(), ("POST", "/deployments/a/promote", {"percent": "100"}, None)),
        (lambda c: c.deployment("a").promote(40), ("POST", "/deployments/a/promote", {"percent": "40"}, None)),
        (lambda c: c.deployment("a").remove(), ("DELETE", "/deployments/a", {}, None)),
        (lambda c: c.run("a").cancel(), ("POST", "/runs/a/cancel", {}, None)),
        (lambda c: c.run("a").retry(), ("POST", "/runs/a/retry", {}, None)),
        (lambda c: c.run("a").retry(from_step="b[1]/c"), ("POST", "/runs/a/retry", {"from": "b[1]/c"}, None)),
        (lambda c: c.run("a").signal("go"), ("POST", "/runs/a/signal", {}, {"name": "go", "payload": True})),
        (
            lambda c: c.run("a").signal("go", None, id="1"),
            ("POST", "/runs/a/signal", {}, {"name": "go", "payload": None, "id": "1"}),
        ),
        (
            lambda c: c.start_registered("n", [1], key="k"),
            ("POST", "/workflows/n/runs", {}, {"input": [1], "key": "k"}),
        ),
    ],
)
def test_each_change_is_one_request_of_the_control_api(server, call, expected):
    server.answers["/workflows/n/runs"] = {"id": "n-1"}
    call(mobula.connect())
    changes = [(*one[:3], json.loads(one.body or "null")) for one in server.requests if one.method != "GET"]
    assert changes == [expected]


@pytest.mark.parametrize(
    ("options", "query", "input"),
    [
        ({"if_changed": "repeat", "with_": {"epochs": 2}}, {"ifChanged": "repeat"}, {"epochs": 2}),
        ({"if_changed": "stop", "retry_failed": True}, {}, None),
        ({}, {}, None),
    ],
)
def test_a_retry_of_a_sweep_names_its_step_and_always_sends_its_input(server, flows, options, query, input):
    mobula.connect().sweep("line.v2", flows.loop, retry_run="line.v2-1", **options)

    [upload] = server.to("/definitions")
    assert (
        upload.query == {"action": "start", "file": "mobula-client.yaml", "retry": "line.v2-1", "from": "sweep"} | query
    )
    assert json.loads(upload.files()[".mobula-input.json"]) == input


def test_failed_trials_can_run_again_only_in_a_named_run(flows):
    with pytest.raises(TypeError, match="Pass it as retry_run"):
        mobula.connect().sweep("a", flows.loop, retry_failed=True)


@pytest.mark.parametrize(
    "values", [list(range(100_000)), [0] * 100_000, ["a" * (1 << 20)]], ids=["bytes", "values", "text"]
)
def test_a_choice_that_is_too_long_is_named(server, flows, values):
    with pytest.raises(mobula.DefinitionError, match=r"^space\['gene'] is too long.*pass the list in with_"):
        mobula.connect().sweep("a", flows.loop, space={"rate": 1, "gene": {"choice": values}}, trials=1)
    assert server.to("/definitions") == []


def test_a_sweep_is_a_workflow_file_and_its_mistakes_come_back(server, tmp_path):
    mistake = {"file": "a.yaml", "line": 2, "column": 3, "message": "wrong"}
    outcome = {"state": "failed", "code": "DEFINITION_INVALID", "mistakes": [mistake], "output": ["a.yaml:2:3: wrong"]}
    server.answers["/definitions"] = outcome
    (tmp_path / "code").mkdir()

    with pytest.raises(mobula.DefinitionError) as caught:
        mobula.connect(folder=tmp_path / "code").sweep("digits", "digits:train", max_failures=1, space={"a_b": [1]})

    assert caught.value.mistakes == [("a.yaml", 2, 3, "wrong")]
    file = json.loads(server.requests[-1].files()["mobula-client.yaml"])
    assert file["steps"]["digits"]["sweep"] == {"python": "digits:train", "max-failures": 1, "space": {"a_b": [1]}}


def test_a_mistake_in_a_keyword_comes_first_and_is_quoted(server, tmp_path):
    mistake = {"file": "mobula-client.yaml", "line": 6, "column": 15, "message": "wrong"}
    output = ["uv: Resolved 10 packages", "mobula-client.yaml:6:15: wrong"]
    server.answers["/definitions"] = {"state": "failed", "code": "X", "mistakes": [mistake], "output": output}
    client = mobula.connect(folder=tmp_path)

    with pytest.raises(mobula.DefinitionError, match=r'^At "python": "digits:trian": wrong'):
        client.sweep("digits", "digits:trian")
    with pytest.raises(TypeError, match=r"^space\['width'] is a range"):
        client.sweep("digits", "digits:train", space={"width": range(9)})


@pytest.mark.parametrize("value", [(1, 2), {1: 2}, float("nan"), b""])
def test_an_input_that_json_would_change_is_refused(server, value):
    with pytest.raises(TypeError, match=r"The input\['rows']\[0]"):
        mobula.connect().start_registered("nightly", {"rows": [value]})


def test_the_input_of_a_file_takes_tuples_dates_and_numbers_of_numpy(server, flows):
    given = {"sizes": (np.int64(1), None), "day": datetime.date(2026, 1, 2)}
    mobula.connect().start_file("files/daily.yaml", given)
    assert json.loads(server.requests[-1].files()[".mobula-input.json"]) == {"sizes": [1, None], "day": "2026-01-02"}


def test_a_space_takes_tuples_and_arrays_and_has_no_expressions(server, flows):
    space = {"a": {"uniform": (0, 1)}, "b": {"choice": np.arange(2)}, "c": {"choice": [(np.int8(8),), "${{ 1 }}"]}}
    mobula.connect().sweep("a", flows.loop, space=space)

    assert json.loads(server.requests[-1].files()["mobula-client.yaml"])["steps"]["a"]["sweep"]["space"] == {
        "a": {"uniform": [0, 1]},
        "b": {"choice": [0, 1]},
        "c": {"choice": [{"python-literal": "(8,)"}, "$${{ 1 }}"]},
    }
    with pytest.raises(TypeError, match=r"^space\['a']\['choice']\[1] is <class .* Choose among names"):
        mobula.connect().sweep("a", flows.loop, space={"a": {"choice": [1, flows.Model]}})


def test_a_sweep_names_its_own_keyword_for_each_one_of_optuna(flows):
    with pytest.raises(TypeError, match=r"of direction, use maximize=.* of pruner, use a scheduler"):
        mobula.connect().sweep("a", flows.loop, direction="maximize", pruner=object())


def test_start_asks_for_the_decorator(flows):
    with pytest.raises(TypeError, match=r"Put @mobula\.workflow before"):
        mobula.connect().start(flows.loop)


def test_a_start_takes_a_job_on_a_cluster_without_quick_starts(server, flows):
    server.answers["/definitions"] = [problem(400, "REQUEST_INVALID", "The operation has no parameter quick"), STARTED]
    assert mobula.connect().start(flows.letters, ["a"]).id == STARTED["run"]
    assert ["quick" in request.query for request in server.to("/definitions")] == [True, False]
