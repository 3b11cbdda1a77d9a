"""How the client waits for a run, and reads its results, logs and metrics."""

import json
import pickle
import time

import numpy as np
import pytest
from control_api import Raw
from java_side import TAG, stored

import mobula

RUNNING = {"run": {"state": "running", "workflow": "nightly", "kind": "workflow"}}
SUCCEEDED = {"run": {"state": "succeeded"}}
SEVEN = Raw(200, b"7\n")


@pytest.fixture
def run(server):
    server.answers |= {"/run-events": {"next": 0}, "/runs/a": SUCCEEDED, "/runs/a/value/exact": SEVEN}
    return mobula.connect().run("a")


def offer(server, value, blobs=b""):
    server.answers["/runs/a/value/exact"] = Raw(200, json.dumps(value).encode() + b"\n" + blobs)


def offer_pickle(server, kind, content):
    offer(server, {"best": [{TAG: ["pickle", 1, len(content), kind]}]}, b"-" + content)


def log(*texts, offset=0, more=False, ended=False):
    entries = [{"step": "fit", "kind": "output", "text": text} for text in texts]
    return {"entries": entries, "nextOffset": offset, "more": more, "ended": ended}


def test_a_wait_takes_its_place_in_the_feed_before_it_looks_at_the_run(server, run):
    server.answers |= {"/runs/a": [RUNNING, RUNNING, SUCCEEDED], "/run-events": [{"next": n} for n in (4, 9, 10)]}
    server.requests.clear()

    assert run.result() == 7

    assert [request.path for request in server.requests] == ["/run-events", "/runs/a"] * 3 + ["/runs/a/value/exact"]
    waits = [request.query for request in server.to("/run-events")[1:]]
    assert [(wait["after"], wait["workflow"]) for wait in waits] == [("4", "nightly"), ("9", "nightly")]


@pytest.mark.parametrize("wait", [mobula.Run.result, mobula.Run.watch])
def test_a_wait_that_loses_the_cluster_says_how_to_wait_again(server, run, monkeypatch, wait):
    monkeypatch.setattr(time, "sleep", lambda _: None)
    server.answers |= dict.fromkeys(["/run-events", "/runs/a/logs"], Raw(503, b""))
    with pytest.raises(mobula.MobulaError, match=r"The run is saved.*client\.run\('a'\)\.watch\(\)") as raised:
        wait(run)
    assert raised.value.code == "UNAVAILABLE"


def test_a_sweep_within_a_step_names_the_run_that_has_its_result(server, run, capsys):
    offer(server, None)
    assert (run.result(), capsys.readouterr().err) == (None, "")
    server.answers["/runs/a"] = {"run": {"state": "succeeded", "parent": "wave-1"}}
    assert run.result() is None
    assert "client.run('wave-1', allow_pickle=True)" in capsys.readouterr().err


def test_a_timeout_limits_the_last_wait_and_leaves_the_run_alone(server, run, monkeypatch):
    def waited_millis():
        return sum(int(request.query.get("waitMillis", 0)) for request in server.requests)

    server.answers["/runs/a"] = RUNNING
    monkeypatch.setattr(time, "monotonic", lambda: 1000 + waited_millis() / 1000)

    with pytest.raises(TimeoutError, match=r"has not ended in 45.5 s, and continues"):
        run.result(timeout=45.5)
    assert waited_millis() == 45_500
    assert {request.method for request in server.requests} == {"GET"}


@pytest.mark.parametrize(
    ("reason", "code", "remedy"),
    [
        ("threw", "STEP_FAILED", "Run.logs()"),
        ("timedOut", "STEP_TIMED_OUT", "Run.logs()"),
        ("lost", "STEP_LOST", "Run.logs()"),
        ("unknown", "STEP_OUTCOME_UNKNOWN", "Run.logs()"),
        ("codeChanged", "STEP_CODE_CHANGED", "from_step='fit'"),
    ],
)
def test_a_failure_has_the_step_and_a_code_of_the_manual(server, run, pytestconfig, reason, code, remedy):
    failure = {"step": "fit", "reason": reason, "message": "No age"}
    server.answers["/runs/a"] = {"run": {"state": "failed"}, "failure": failure, "actions": []}

    with pytest.raises(mobula.RunFailed, match="Run a has failed in step fit: No age") as caught:
        run.result()

    copy = pickle.loads(pickle.dumps(caught.value))
    assert (type(copy), copy.code, copy.step) == (mobula.RunFailed, code, "fit")
    assert remedy in str(copy) and f"`{code}`" in (pytestconfig.rootpath / "docs/errors.md").read_text("utf-8")


def test_a_result_has_its_bytes_and_texts_that_look_like_gaps(server, run):
    offer(server, [{TAG: ["bytes", 1, 2]}, {TAG: ["dict", [[TAG, 1]]]}, "… 5 more", float("inf")], b"a\n\xff")
    assert run.step_result("score[2]/score") == [b"\n\xff", {TAG: 1}, "… 5 more", float("inf")]
    assert server.requests[-1].query == {"step": "score[2]/score"}


def test_a_pickle_is_loaded_only_for_an_own_or_a_trusted_run(server, run, project):
    offer_pickle(server, "numpy.ndarray", stored(np.arange(2)))
    server.answers["/definitions"] = {"state": "succeeded", "run": "a", "notes": []}
    server.answers["/workflows/nightly/runs"] = {"id": "a"}
    client = mobula.connect()

    for foreign in (run, client.start_registered("nightly")):
        with pytest.raises(mobula.MobulaError, match=r"of a has a pickled numpy.ndarray.* allow_pickle=True"):
            foreign.result()
    own = client.start_file(project({"a.yaml": ""}) / "a.yaml")
    for trusted in (client.run("a", allow_pickle=True), own):
        [best] = trusted.result()["best"]
        assert best.tolist() == [0, 1] and best.flags.writeable


def test_a_result_that_needs_a_missing_package_says_so(server, run):
    offer_pickle(server, "absent.Model", stored(np.ones(1)).replace(b"numpy", b"nompy"))
    with pytest.raises(mobula.MobulaError, match=r"has a pickled absent.Model.* Install the package here"):
        mobula.connect().run("a", allow_pickle=True).result()


def test_steps_come_from_all_pages(server, run):
    pages = [
        {"items": [{"path": "a"}], "nextCursor": "x+y"},
        {"items": [], "nextCursor": "z"},
        {"items": [{"path": "b"}]},
    ]
    server.answers["/runs/a/steps"] = pages
    assert run.steps() == [{"path": "a"}, {"path": "b"}]
    assert [request.query.get("cursor") for request in server.to("/runs/a/steps")] == [None, "x+y", "z"]


@pytest.mark.parametrize(("follow", "texts", "offsets"), [(False, "abc", "02"), (True, "abcd", "0233")])
def test_logs_end_with_the_entries_so_far_unless_they_are_followed(server, run, follow, texts, offsets):
    parts = [log("a", "b", offset=2, more=True), log("c", offset=3), log(offset=3), log("d", ended=True)]
    server.answers["/runs/a/logs"] = parts

    assert list(run.logs(follow=follow, step="fit")) == [("fit", "output", text) for text in texts]

    queries = [request.query for request in server.to("/runs/a/logs")]
    assert "".join(query["offset"] for query in queries) == offsets
    assert {(query["step"], query["waitMillis"] != "0") for query in queries} == {("fit", follow)}


def test_watch_prints_each_state_of_the_progress_once(server, run, monkeypatch, capsys):
    states = [{"running": 2}, {"running": 2}, {"succeeded": 1, "cached": 1}]
    server.answers |= {
        "/runs/a/logs": [log("one\ntwo"), log(), log(ended=True)],
        "/runs/a/progress": [{"names": [{"name": "fit", "states": counts}]} for counts in states],
        "/sweeps": {"items": [{"run": {"id": "sweep.b-1"}, "done": 3, "size": 9, "metrics": {"loss": 0.5}}]},
        "/training": {"items": [{"run": {"id": "train.c-1"}, "metrics": {}}]},
    }
    monkeypatch.setattr(time, "monotonic", lambda: 5 * len(server.to("/runs/a/logs")))

    assert run.watch() == 7
    assert capsys.readouterr().err.splitlines() == [
        "(fit) one",
        "(fit) two",
        "a fit: 2 running",
        'sweep.b-1: 3 of 9 trials, {"loss": 0.5}',
        "train.c-1: step 0",
        "a fit: 1 succeeded, 1 cached",
    ]


@pytest.mark.parametrize(("kind", "owner"), [("workflow", "child-1"), ("sweep", "a"), ("training", "a")])
def test_trials_and_curves_belong_to_the_run_or_to_its_newest_child(server, run, kind, owner):
    children = {"items": [{"run": {"id": "child-1"}}]}
    server.answers |= {
        "/runs/a": {"run": {"kind": kind}},
        "/sweeps": children,
        "/training": children,
        f"/sweeps/{owner}/trials": {"items": [{"id": "trial-07"}]},
        f"/training/{owner}/curves": {"curves": [{"name": "loss", "steps": [1, 5], "values": [0.9, 0.2]}]},
    }
    assert kind == "training" or run.trials() == [{"id": "trial-07"}]
    assert kind == "sweep" or run.curves() == {"loss": {1: 0.9, 5: 0.2}}


def test_trials_have_their_exact_values_or_are_refused(server, run):
    trial = {"id": "trial-07", "config": {"depth": "None"}, "metrics": {"loss": 0.5}}
    exact = {"configJson": '{"depth": null, "layers": {"python-literal": "(8, 8)"}}'}
    server.answers["/runs/a"] = {"run": {"kind": "sweep"}}
    server.answers["/sweeps/a/trials"] = [{"items": [trial | exact]}, {"items": [trial | {"incomplete": True}]}]

    assert run.trials() == [trial | {"config": {"depth": None, "layers": (8, 8)}}]
    with pytest.raises(mobula.MobulaError, match="of trial-07 contain a secret or have more than"):
        run.trials()


def test_a_run_without_a_sweep_has_no_trials(server, run):
    server.answers |= {"/runs/a": RUNNING, "/sweeps": {"items": []}}
    with pytest.raises(mobula.MobulaError, match="No step of run a has started"):
        run.trials()
    assert server.requests[-1].query["parent"] == "a"


def test_watch_prints_no_frames_of_java(server, capsys):
    failure = {"step": "fit", "kind": "failure", "text": "No metric\n\tat Scorer.read(Scorer.java:50)"}
    output = {"step": "fit", "kind": "output", "text": "\tat home"}
    server.answers |= {
        "/runs/a/logs": {"entries": [output, failure], "ended": True},
        "/runs/a/progress": {"names": []},
        "/sweeps": {"items": []},
        "/training": {"items": []},
        "/run-events": {"next": 0},
        "/runs/a": {"run": {"state": "failed"}, "actions": ["retry"]},
    }

    with pytest.raises(mobula.RunFailed):
        mobula.connect().run("a").watch()
    assert capsys.readouterr().err == "(fit) \tat home\n(fit) No metric\n"


@pytest.mark.parametrize("state", ["failed", "cancelled"])
@pytest.mark.parametrize(
    ("run", "actions", "advice"),
    [
        ({}, ["retry"], "Client.retry() with changed code"),
        ({"parent": "nightly-1"}, ["delete"], "Retry the run nightly-1"),
        ({}, ["delete"], "Start its program again"),
    ],
)
def test_a_failure_recommends_only_a_retry_that_the_run_allows(server, state, run, actions, advice):
    server.answers |= {"/run-events": {"next": 0}, "/runs/a": {"run": {"state": state, **run}, "actions": actions}}

    with pytest.raises(mobula.RunFailed) as caught:
        mobula.connect().run("a").result()
    assert advice in str(caught.value)
    assert ("retry()" in str(caught.value)) == ("retry" in actions)


@pytest.mark.parametrize(
    "retry",
    [
        lambda client, run: run.retry() or run,
        lambda client, run: client.retry(run, "a.yaml"),
    ],
)
def test_watch_begins_at_the_retry_and_prints_a_repeated_traceback_once(server, run, project, capsys, retry):
    project({"a.yaml": ""})
    text = "KeyError\n  line 3\n\tat a.Java.frame()"
    failures = log(ended=True) | {"entries": [{"step": "fit", "kind": "failure", "text": text}] * 2}
    server.answers |= {
        "/definitions": {"state": "succeeded", "run": "a", "notes": []},
        "/runs/a/logs": [log("old", offset=2, more=True), log("old", offset=5, ended=True), failures],
        "/runs/a/progress": {"names": []},
        "/sweeps": {"items": []},
        "/training": {"items": []},
    }

    retry(mobula.connect(), run).watch()

    assert [request.query["offset"] for request in server.to("/runs/a/logs")] == ["0", "2", "5"]
    assert capsys.readouterr().err == "(fit) KeyError\n(fit)   line 3\n(fit) KeyError (traceback as above)\n"
