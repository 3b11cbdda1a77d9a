"""Retries, registrations and schedules of a program's workflows, also through a client."""

import os
import pickle
import shutil
import threading
import uuid
from datetime import datetime, timedelta, timezone

import pytest
import remote_tools
from remote_tools import CLUSTER, note, noted, until

import mobula

pytestmark = pytest.mark.usefixtures("folder", "time_limit", "unnamed_cluster")
on_cluster = pytest.mark.skipif(not CLUSTER, reason="only a cluster has a control API")


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("project")
    shutil.copy(remote_tools.__file__, folder)
    with pytest.MonkeyPatch.context() as patch:
        for name in [name for name in os.environ if name.startswith("MOBULA_")]:
            patch.delenv(name)
        patch.setenv("MOBULA_DIR", CLUSTER or str(tmp_path_factory.mktemp("mobula")))
        mobula.init(**({"address": "auto"} if CLUSTER else {"num_cpus": 1}), runtime_env={"working_dir": str(folder)})
    yield folder
    mobula.shutdown()


@pytest.fixture(autouse=True)
def folder_of_cluster(own_environment, monkeypatch):
    if CLUSTER:
        monkeypatch.setenv("MOBULA_DIR", CLUSTER)


def test_a_retry_takes_the_present_code_and_keeps_finished_steps_and_the_input():
    given = {"total": 6, "pair": (1e16, None), "rate": 2.0, "rows": [{"large": 10**30}]}

    def with_divisor(divisor):
        @mobula.workflow
        def halves(w, total: int, pair, rate: float, rows):
            mark = w.task("mark", lambda: uuid.uuid4().hex)
            return mark, w.options(retry=0).task("divide", lambda: total / divisor), repr([pair, rate, rows])

        return halves

    failed = mobula.start(with_divisor(0), **given)
    with pytest.raises(mobula.RunFailed, match="ZeroDivisionError"):
        failed.watch()
    run = mobula.retry(failed.id, with_divisor(2))
    mark, *rest = run.result()
    assert (type(run), run.id, rest) == (mobula.Run, failed.id, [3, repr([*given.values()][1:])])
    assert mobula.retry(run, with_divisor(3), from_step="divide").result()[:2] == (mark, 2)
    with pytest.raises(ValueError, match="halves has no run 'other-1'"):
        mobula.retry("other-1", with_divisor(2))
    with pytest.raises(ValueError, match="so if_changed has no effect"):
        mobula.retry(run, with_divisor(2), if_changed="repeat", from_step="divide")


def test_a_run_whose_step_has_other_arguments_names_the_remedy_of_python():
    def with_rate(rate):
        @mobula.workflow
        def rated(w):
            return w.task("same", abs, rate), w.options(retry=0).task("divide", divmod, 1, rate)

        return rated

    run = mobula.start(with_rate(0))
    with pytest.raises(mobula.RunFailed, match=r"mobula\.retry\(run, workflow\)"):
        run.result()
    with pytest.raises(mobula.RunFailed, match=r'(?s)same.*retry\(from_step="same"\)') as failure:
        mobula.retry(run, with_rate(2)).result()
    assert failure.value.code == "STEP_CODE_CHANGED"


def test_a_schedule_starts_the_code_of_its_program_with_its_input(tmp_path):
    calls = tmp_path / "calls"

    @mobula.workflow
    def soon(w, word: str, rate: float = 1):
        w.task("note", lambda: (word, repr(rate)) == ("${{ 1 }}", "2.0") and note(calls))

    with pytest.raises(ValueError, match="cron="):
        mobula.schedule(soon, {"word": "a"}, cron="61 * * * *")
    with pytest.raises(ValueError, match="word"):
        mobula.schedule(soon, {"word": [1]}, every="1h")
    time = datetime.now(timezone.utc).replace(microsecond=0) + timedelta(seconds=5)
    mobula.schedule(soon, {"word": "${{ 1 }}", "rate": 2.0}, once=time)
    mobula.register(soon)
    until(lambda: noted(calls))


def test_an_input_that_cannot_be_pickled_starts_no_run():
    @mobula.workflow
    def locked(w, model):
        pass

    with pytest.raises(TypeError, match="lock"):
        mobula.start(locked, [threading.Lock()])


def test_a_stored_service_is_a_deployment():
    stored = (
        b"ccopyreg\n_reconstructor\n(cmobula._libraries.services\nService\nc__builtin__\nobject\nNtR(dVname\nVa\nsb."
    )
    assert pickle.loads(stored) == mobula.Deployment("a")
    with pytest.raises(mobula.MobulaError, match="no deployment a"):
        pickle.loads(stored).status()


@pytest.mark.skipif(bool(CLUSTER), reason="the program must be embedded")
def test_an_embedded_program_starts_nothing_through_a_client(server):
    @mobula.workflow
    def local(w):
        pass

    with pytest.raises(RuntimeError, match=r"runs without a cluster.*mobula\.shutdown"):
        mobula.connect().start(local)
    with pytest.raises(mobula.MobulaError, match="needs the control API"):
        mobula.start(local).step_result("a")


@on_cluster
def test_a_client_gives_its_variables_and_secrets_to_its_own_work_only(folder):
    @mobula.workflow
    def staged(w):
        return w.task("look", lambda: [os.getenv("STAGE"), len(os.getenv("PASSWORD", ""))])

    client = mobula.connect(env={"STAGE": "prod"}, secrets={"PASSWORD": "of-client"})
    client._api.change("PUT", "/secrets/of-client", {"value": "swordfish"})
    run = client.start(staged)
    assert run.watch() == run.step_result("look") == ["prod", 9]
    assert mobula.start(staged).result() == [None, 0]
    with pytest.raises(RuntimeError, match="has another folder"):
        mobula.connect(folder=folder.parent).start(staged)


@on_cluster
def test_a_sweep_without_a_function_is_asked_and_told():
    run = mobula.start_sweep("oven", maximize="strength", trials=2, search="tpe", trial_timeout="2h")
    told = []
    while trial := run.ask():
        told.append(trial.suggest_float("celsius", 150, 250))
        run.tell(trial, told[-1])
    assert [one["config"]["celsius"] for one in run.trials()] == sorted(told, reverse=True) and len(told) == 2
