"""What the client uploads, and which requests it makes. `test_remote_workflows.py` starts Python code."""

import datetime
import json
import os
import sys
import time

import numpy as np
import pytest
from control_api import Raw, problem

import mobula
from mobula._errors import MobulaError
from mobula._remote import program
from mobula._values import pickles

FILE = "files/daily.yaml"
STARTED = {"id": "job-1", "state": "succeeded", "run": "letters-1", "mistakes": [], "notes": [], "output": []}


@pytest.fixture
def flows(project, server):
    project({"shop/__init__.py": "", FILE: "name: daily"})
    server.answers["/definitions"] = STARTED


@pytest.mark.parametrize(
    ("call", "query"),
    [
        (lambda c: c.retry("a-1", FILE), {"action": "start", "retry": "a-1"}),
        (lambda c: c.retry("a-1", FILE, from_step="b"), {"action": "start", "retry": "a-1", "from": "b"}),
        (lambda c: c.retry("a-1", FILE, if_changed="keep"), {"action": "start", "retry": "a-1", "ifChanged": "keep"}),
        (lambda c: c.register(FILE), {"action": "register"}),
    ],
    ids=["retry", "retry from", "retry if changed", "register"],
)
def test_an_upload_has_the_folder_of_its_file_and_nothing_of_the_program(server, flows, call, query):
    call(mobula.connect())

    [upload] = server.to("/definitions")
    assert upload.query == query | {"file": "daily.yaml"}
    assert sorted(upload.files()) == [".mobula/upload/chosen", "daily.yaml"]


def test_a_preview_prints_the_answer_for_the_first_start_and_ends_the_program(server, flows, monkeypatch, capsys):
    monkeypatch.setenv("MOBULA_PREVIEW", "true")
    monkeypatch.setattr(os, "_exit", sys.exit)
    server.answers["/definitions"] = STARTED | {"notes": ["A retry of run a-1 would:", "  a: run"]}
    with pytest.raises(SystemExit, match="0"):
        mobula.connect().retry("a-1", FILE)

    assert [upload.query["action"] for upload in server.to("/definitions")] == ["preview"]
    assert capsys.readouterr().out == "A retry of run a-1 would:\n  a: run\n"


def test_a_preview_refuses_other_changes(server, flows, monkeypatch):
    monkeypatch.setenv("MOBULA_PREVIEW", "true")
    with pytest.raises(RuntimeError, match="cannot show its effect"):
        mobula.connect().register(FILE)
    with pytest.raises(RuntimeError, match="cannot show its effect"):
        mobula.connect().start_registered("letters")
    assert server.to("/definitions") == []


def test_settings_that_could_have_no_effect_are_refused(flows):
    with pytest.raises(TypeError, match=r"env\['N'] is a int"):
        mobula.connect(env={"N": 1})
    with pytest.raises(ValueError, match="Both env and secrets have N"):
        mobula.connect(env={"N": "1"}, secrets={"N": "n"})
    with pytest.raises(ValueError, match="A file names its own variables"):
        mobula.connect(env={"N": "1"}).start_file(FILE)


def test_python_code_is_not_uploaded_if_only_the_control_api_answers(server, monkeypatch):
    def refuse(selection, _folder):
        raise MobulaError("CONNECTION_REFUSED", f"{selection.address} does not answer")

    monkeypatch.setattr(program, "init_for", refuse)
    server.answers["/nodes"] = {"items": [{"address": "left:7463"}, {"address": "right:7463"}]}
    with pytest.raises(MobulaError, match=r"(?s)^left:7463,right:7463 does not.*submit the script"):
        mobula.connect().start(mobula.workflow(lambda w: None))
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
        mobula.connect().register(FILE)
    assert str(caught.value) == message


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
        mobula.connect().deployment("a").handle().predict()
    assert len(server.to("/deployments/a/call")) == 1


def test_a_deployment_has_the_url_of_the_newest_listener(server):
    server.answers["/deployments/digits"] = {"listeners": ["http://old:1/", "http://new:2/"]}
    deployment = mobula.connect().deployment("digits")
    assert deployment.url() == "http://new:2"

    server.answers["/deployments/digits"] = {"listeners": []}
    with pytest.raises(mobula.MobulaError, match="No listener serves digits"):
        deployment.url()

    server.answers["/deployments/digits"] = problem(404, "NOT_FOUND", "It is gone.")
    deployment.wait()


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


@pytest.mark.parametrize("value", [(1, 2), {1: 2}, float("nan"), b""])
def test_an_input_that_json_would_change_is_refused(server, value):
    with pytest.raises(TypeError, match=r"The input\['rows']\[0]"):
        mobula.connect().start_registered("nightly", {"rows": [value]})


def test_the_input_of_a_file_takes_tuples_dates_and_numbers_of_numpy(server, flows):
    given = {"sizes": (np.int64(1), None), "day": datetime.date(2026, 1, 2)}
    mobula.connect().start_file("files/daily.yaml", given)
    assert json.loads(server.requests[-1].files()[".mobula-input.json"]) == {"sizes": [1, None], "day": "2026-01-02"}
