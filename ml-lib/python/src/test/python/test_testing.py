"""Tests the fixture `mobula_kit` with the real engine."""

import importlib
import os
import subprocess
import sys
import threading
from datetime import date, datetime, timedelta, timezone

import pytest

import mobula
from mobula.testing import _mobula_jvm, mobula_kit  # noqa: F401 - an installed package has them as a plugin

pytestmark = pytest.mark.usefixtures("time_limit")

FLOWS = """
    import os, threading, uuid
    from datetime import timedelta
    import mobula

    def ask(model):
        raise NotImplementedError

    def grow(items):
        items.append(os.getpid())
        return tuple(items)

    RATE = 1

    def rate():
        return RATE

    def lock():
        return threading.Lock()

    def variables():
        return [os.environ["STAGE"], os.environ["PASSWORD"]]

    @mobula.workflow
    def release(w, model):
        for _ in range(3):
            w.options(gpus=8, retry=1, retry_delay=60).task("ask", ask, model)
            if answer := w.signal("approve", timeout=timedelta(days=1)):
                return answer
        return "no answer"

    @mobula.workflow
    def call(w, name, args=()):
        return w.task(name, globals()[name], *args), args

    @mobula.workflow
    def lengths(w, words):
        counts = w.map("count", words, len)
        w.sleep("rest", timedelta(days=30))
        return w.task("add", sum, counts), w.signal("go"), w.now()

    @mobula.workflow
    def period(w):
        start, end = w.interval()
        return w.task("hours", str, end - start), start.isoformat(), w.scheduled_for().isoformat()

    @mobula.workflow
    def unsteady(w):
        return w.task("tag", len, uuid.uuid4().hex)
"""


@pytest.fixture
def kit(request):
    return request.getfixturevalue("mobula_kit")


@pytest.fixture
def flows(project):
    project({"kit_flows.py": FLOWS})
    return importlib.import_module("kit_flows")


def test_values_are_pickled_for_other_processes(kit, flows):
    (day, pid), unchanged = kit.start(flows.call, "grow", [[date(2026, 3, 1)]]).result()
    assert unchanged == [[day]] == [[date(2026, 3, 1)]]
    assert pid != os.getpid()
    with pytest.raises(mobula.RunFailed, match="pickle") as failure:
        kit.start(flows.call, "lock").result()
    assert (failure.value.code, failure.value.step) == ("STEP_FAILED", "lock")


def test_a_workflow_reads_its_interval(kit, flows):
    with pytest.raises(mobula.RunFailed, match="has no interval"):
        kit.start(flows.period).result()
    start, end = "2026-03-29T00:00:00+01:00", "2026-03-30T00:00:00+02:00"
    kit.set_interval(datetime.fromisoformat(start), datetime.fromisoformat(end))
    assert list(kit.start(flows.period).result()) == ["23:00:00", start, end]


def test_the_test_moves_the_clock_and_sends_signals(kit, flows):
    asked = []
    kit.replace("ask", asked.append)
    ignored, approved = kit.start(flows.release, "old"), kit.start(flows.release, model="new")
    with pytest.raises(AssertionError, match=r"approve waits .* advance\(\)"):
        ignored.result()
    approved.signal("approve", {"share": 0.5})
    kit.advance(timedelta(days=3))
    assert (ignored.result(), approved.result()) == ("no answer", {"share": 0.5})
    assert sorted(asked) == ["new", "old", "old", "old"]
    assert kit.now() == datetime(2026, 1, 4, tzinfo=timezone.utc)


def test_a_replacement_that_raises_is_retried(kit, flows):
    kit.replace("ask", lambda model: {}[model])
    kit.keep_retry_pauses()
    run, cancelled = kit.start(flows.release, "m"), kit.start(flows.release, "m")
    assert run.steps() == [{"path": "ask", "state": "retrying", "attempts": 1}]
    cancelled.cancel()
    kit.advance(600)
    assert (run.state(), cancelled.state()) == ("failed", "cancelled")
    with pytest.raises(mobula.RunFailed, match="KeyError: 'm'"):
        run.result()


def test_a_step_that_exits_with_zero_runs_once_and_another_code_fails_it(kit):
    @mobula.workflow
    def nightly(w, code):
        return w.options(retry=1).task("send", lambda: sys.exit(code))

    good, bad = kit.start(nightly, 0), kit.start(nightly, 3)
    assert good.result() is None
    assert good.steps() == [{"path": "send", "state": "succeeded", "attempts": 1}]
    with pytest.raises(mobula.RunFailed, match="SystemExit: 3"):
        bad.result()


def test_crashes_repeat_no_step(kit, flows):
    seen = []
    kit.replace("count[1]/len", lambda word: seen.append(word) or 10)
    result = kit.run_with_crashes(flows.lengths, ["manta", "ray"], prepare=lambda run: run.signal("go"))
    assert result == (15, True, datetime(2026, 1, 31, tzinfo=timezone.utc))
    assert seen == ["ray"]


def test_crashes_find_code_that_differs_and_waits_without_an_end(kit, flows):
    with pytest.raises(AssertionError, match=r"does not do the same after a crash.*tag"):
        kit.run_with_crashes(flows.unsteady)
    with pytest.raises(AssertionError, match=r"go waits .* prepare"):
        kit.run_with_crashes(flows.lengths, [])


def test_a_workflow_of_the_test_starts_steps_and_catches_their_exceptions(kit):
    @mobula.workflow
    def pricing(w):
        double = w.start.task("double", lambda n: 2 * n, 4)
        best = w.sweep("search", "absent:fit", space={"x": {"uniform": [0, 1]}}, minimize="loss", trials=9)
        try:
            return w.options(retry=0).task("look", lambda key: key, "age")
        except KeyError as missing:
            return [double.result(), best["config"], *missing.args]

    kit.replace("search", lambda: {"config": {"x": 1}})
    kit.replace("look", {}.__getitem__)
    assert kit.run_with_crashes(pricing) == [8, {"x": 1}, "age"]


def test_a_failed_check_in_a_replacement_ends_the_kit(kit, flows):
    def ask(model):
        assert model == "expected"

    kit.replace("ask", ask)
    with pytest.raises(AssertionError, match="expected"):
        kit.start(flows.release, "other").state()
    with pytest.raises(RuntimeError, match="This kit has ended"):
        kit.now()


def test_tasks_get_variables_and_secrets(kit, flows):
    kit.set_secret("db", "swordfish")
    kit.configure(env={"STAGE": "test"}, secrets={"PASSWORD": "db"})
    run = kit.start(flows.call, "variables")
    assert (run.id, run.result()[0]) == ("call-1", ["test", "swordfish"])


def test_tasks_get_the_globals_that_the_test_has_changed(kit, flows):
    flows.RATE = 2
    assert kit.start(flows.call, "rate").result()[0] == 2


def test_mistakes_of_a_test_are_named(kit, flows):
    with pytest.raises(TypeError, match="not a workflow"):
        kit.start(flows.ask)
    with pytest.raises(TypeError, match=r"The input\['model'\]"):
        kit.start(flows.release, threading.Lock())
    with pytest.raises(TypeError, match="no function"):
        kit.replace("ask", 3)
    with pytest.raises(ValueError, match="cannot go back"):
        kit.advance(-1)
    kit.replace("ask", lambda _: kit.now())
    with pytest.raises(mobula.RunFailed, match="Replacements and other threads cannot use it"):
        kit.start(flows.release, "m").result()
    kit.replace("aks", print)
    with pytest.raises(AssertionError, match=r"No task has used the replacements \[aks\]"):
        kit.close()


def test_the_plugin_imports_nothing_else():
    code = "import sys, pytest, mobula; old = {*sys.modules}; import mobula.testing; print(*{*sys.modules} - old)"
    source = os.path.dirname(mobula.__path__[0])
    assert subprocess.check_output([sys.executable, "-B", "-c", code], cwd=source, text=True) == "mobula.testing\n"
