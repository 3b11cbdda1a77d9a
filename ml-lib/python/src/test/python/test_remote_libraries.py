"""Sweeps, training runs, deployments and workflows that stand on tasks and actors."""

import decimal
import functools
import gc
import os
import shutil
import sqlite3
import sys
import threading
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import urlopen

import numpy as np
import optuna
import pytest
import remote_tools
from remote_tools import CLUSTER, Keeper, echo, note, noted, until

import mobula
from mobula import get, put
from mobula._settings import preview

pytestmark = pytest.mark.usefixtures("folder", "time_limit", "unnamed_cluster")

sweep = functools.partial(mobula.sweep, maximize="score", quiet=True)
once = functools.partial(sweep, space={"n": 1}, trials=1)
deploy = functools.partial(mobula.deploy, listen={"port": 0})


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """The project of one `init()`. The embedded node has one CPU, so a trial that waits must lend it."""
    folder = tmp_path_factory.mktemp("project")
    shutil.copy(remote_tools.__file__, folder)
    with pytest.MonkeyPatch.context() as patch:
        for name in [name for name in os.environ if name.startswith("MOBULA_")]:
            patch.delenv(name)
        patch.setenv("MOBULA_DIR", CLUSTER or str(tmp_path_factory.mktemp("mobula")))
        place = {"address": "auto"} if CLUSTER else {"num_cpus": 1}
        mobula.init(**place, runtime_env={"working_dir": str(folder), "env_vars": {"COLOUR": "blue"}})
    yield folder
    mobula.shutdown()


def test_trials_that_hold_all_cpus_use_the_values_tasks_and_actors_of_their_program():
    drawn, keeper = np.random.default_rng().random(5_000_000), Keeper.options(name="of-trials").remote()
    count = int(mobula.cluster_resources()["CPU"]) + 1

    def fit(config, offset):
        drawn[0] += offset  # only in this trial
        get(keeper.add.remote(config["n"]))
        get(mobula.get_actor("of-trials").add.remote(0))
        return {"score": get(echo.remote(drawn[0])), "colour": get(remote_tools.call.remote(os.getenv, "COLOUR"))}

    search = sweep("uses", fit, space={"n": {"range": [1, count]}}, search="grid", with_={"offset": put(7)})
    assert [one.metrics for one in search.trials] == [{"score": drawn[0] + 7, "colour": "blue"}] * count
    assert sorted(get(keeper.add.remote())) == [0] * count + list(range(1, count + 1))


def test_a_sweep_adds_trials_and_repeats_the_failed_ones(tmp_path):
    calls = tmp_path / "calls.txt"

    def fit(config):
        return {"score": 1 / (note(calls) - 1)}

    again = functools.partial(sweep, "more", fit, space={"x": {"uniform": [0, 1]}}, concurrency=1)
    first = again(trials=2)
    assert [one.status for one in first.trials] == ["FAILED", "COMPLETED"]
    assert "ZeroDivisionError" in first.trials[0].cause
    assert [one.value for one in again(trials=3).trials] == [None, 1, 1 / 2]
    last = again(trials=3, retry_failed=True)
    assert (last.id, [one.value for one in last.trials]) == (first.id, [1 / 3, 1, 1 / 2])


def test_a_sweep_whose_first_trials_fail_alike_gives_up(capsys):
    tries = mobula.by_key("tries").define(remote_tools.Account).of("all")
    with pytest.raises(mobula.MobulaError, match=r"(?s)AttributeError.*SWEEP_FAILED"):
        sweep("alike", lambda _: get(tries.add.remote(1)).typo, trials=50, concurrency=1, give_up_after=2)
    assert 2 <= get(tries.add.remote(0)) <= 3
    assert ".typo" in capsys.readouterr().err


def test_a_change_of_what_the_trials_reach_stops_the_sweep(folder):
    files = {"rate.txt": "2", "part_1.dat": "3", "bonus.py": "def of(): return 4"}
    for name, text in files.items():
        (folder / name).write_text(text)

    def fit(config, base):
        import bonus

        return {"score": base + bonus.of() + sum(int(Path(one).read_text()) for one in ("rate.txt", f"part_{1}.dat"))}

    def score(base, **options):
        return once("changes", fit, with_={"base": put(base)}, **options).best.value

    assert score(1) == 10
    (folder / "README.md").write_text("no trial reads this")
    assert score(1) == 10
    for name, text in files.items():
        (folder / name).write_text(text + "0")
        with pytest.raises(mobula.MobulaError, match=f'{name.removesuffix(".py")}.* if_changed="repeat"'):
            score(1)
        (folder / name).write_text(text)
    with pytest.raises(mobula.MobulaError, match="the argument base"):
        score(2)
    assert score(2, if_changed="repeat") == 11


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux tells which files are read")
def test_a_folder_that_changes_during_the_sweep_counts_unless_the_trials_only_write_there(folder):
    rows, scores = folder / "rows", folder / "scores"
    for place in rows, scores:
        place.mkdir()
        (place / "old.txt").write_text("1")
        os.utime(place / "old.txt", (1, 1))

    def write(place):
        (place / "new.txt").write_text("2")
        os.utime(place / "new.txt", (2, 2))

    def saving(_):
        write(scores)
        return {"score": 1}

    def edited(_):
        score = int(Path("rows/old.txt").read_text())
        write(rows)  # stands for an editor
        return {"score": score}

    assert (
        once("saving", saving).best.value == once("saving", saving).best.value == once("rewriting", edited).best.value
    )
    with pytest.raises(mobula.MobulaError, match="rows has changed"):
        once("rewriting", edited)


def test_the_results_are_those_of_optuna_itself():
    def objective(trial):
        x, n = trial.suggest_float("x", 0.01, 1, log=True), trial.suggest_int("n", 0, 10, step=2)
        trial.set_user_attr("kind", trial.suggest_categorical("kind", ["a", None]))
        trial.report(x, 0)
        if trial.number == 1:
            raise optuna.TrialPruned
        return x + n

    def facts(study):
        parts = "state", "value", "params", "distributions", "intermediate_values", "user_attrs"
        return study.direction, [[getattr(trial, part) for part in parts] for trial in study.trials]

    reference = optuna.create_study(direction="maximize", sampler=optuna.samplers.RandomSampler(3))
    reference.optimize(objective, 3)
    for _ in "run", "read from the disk":
        search = sweep("study", objective, sampler=optuna.samplers.RandomSampler(3), trials=3, concurrency=1)
        assert facts(search.to_optuna()) == facts(reference)
    assert list(search.to_dataframe()["config.n"]) == list(reference.trials_dataframe()["params_n"])
    assert list(search.to_dataframe()["config.kind"]) == [trial.params["kind"] for trial in reference.trials]
    assert search.best.config == reference.best_params


def test_the_checkpoint_of_an_earlier_report_is_given_only_by_its_own_name():
    def fit(config, trial):
        trial.report(score=1, checkpoint="first")
        trial.report(score=2)

    best = once("earlier", fit).best
    with pytest.raises(LookupError, match="value from report 2, but its checkpoint from report 1"):
        _ = best.checkpoint
    assert best.earlier_checkpoint == "first"


def test_a_checkpoint_can_be_a_folder(tmp_path):
    def fit(config):
        os.mkdir("out")
        Path("out/weights").write_text("7")
        return {"score": 1, "checkpoint": Path("out")}

    class Model:
        def __init__(self, folder):
            self.folder = folder

    search = once("folder", fit)
    with pytest.raises(TypeError, match="copy_checkpoint"):
        deploy("folder", Model, model=search)
    copy = mobula.copy_checkpoint(search.best.checkpoint, tmp_path / "copy")
    assert (copy / "weights").read_text() == "7"


def test_only_a_cluster_runs_a_detached_sweep():
    ref = put(5)
    detached = functools.partial(once, "detached", lambda _: {"score": get(ref)}, detached=True)
    if CLUSTER:
        assert detached().best.value == 5
    else:
        with pytest.raises(mobula.MobulaError, match="cluster"):
            detached()


def test_a_preview_runs_nothing(monkeypatch, tmp_path):
    monkeypatch.setenv(preview.VARIABLE, "true")
    monkeypatch.setattr(preview, "end", lambda lines: remote_tools.fail(SystemExit(*lines)))
    with pytest.raises(SystemExit, match="would run all its trials"):
        once("previewed", lambda _: {"score": note(tmp_path / "calls")})
    assert noted(tmp_path / "calls") == []


def test_mistakes_name_their_cause():
    lock, keeper = threading.Lock(), Keeper.remote()
    with pytest.raises(TypeError, match="trails"):
        once("wrong", lambda _: None, trails=3)
    with pytest.raises(ValueError, match="trial_timeout="):
        once("wrong", lambda _: None, trial_timeout="soon")
    with pytest.raises(TypeError, match="the argument lock"):
        once("wrong", lambda _, lock: None, with_={"lock": lock})
    with pytest.raises(TypeError, match="echo is remote"):
        once("wrong", echo)
    with pytest.raises(TypeError, match="handle of the actor Keeper, and this work outlives"):
        deploy("wrong", dict, with_={"keeper": keeper})
    with pytest.raises(mobula.MobulaError, match="no deployment wrong"):
        mobula.get_service("wrong")


def test_the_files_of_a_trial_stay_with_it_when_it_gets_another_number(tmp_path):
    def fit(config):
        Path("model").write_text(str(config["n"]))
        return {"score": 1 / config["n"]}

    for choices in [0, 2], [1, 0, 2]:
        search = sweep("files", fit, space={"n": {"choice": choices}}, search="grid", if_changed="repeat")
        copied = search.copy_files(tmp_path / str(len(choices)))
        assert [file.read_text() for file in copied] == [str(one.config["n"]) for one in search.trials]


def test_ranks_whose_checkpoints_differ_fail_in_a_training_run_and_in_a_trial():
    def loop(worker):
        worker.report(score=1, checkpoint="the same")
        worker.report(score=1, checkpoint=worker.rank)

    with pytest.raises(mobula.MobulaError, match="rank 1 has reported another checkpoint than rank 0"):
        mobula.train("shards", loop, workers=2, cpus=0.5)
    with pytest.raises(mobula.MobulaError, match="rank 1 has reported another checkpoint than rank 0"):
        once("shards", lambda _, trial: loop(trial), workers=2, cpus=0.5)


def test_a_trial_fails_instead_of_losing_the_part_of_a_rank():
    def save_folders(_, trial):
        folder = Path(f"of-rank-{trial.rank}")
        folder.mkdir()
        (folder / "weights").write_text(f"shard {trial.rank}" if has_shards else "the same")
        trial.report(score=1, checkpoint=folder)

    def add_shards(_, trial):
        trial.report(score=1)
        trial.add_checkpoint(trial.rank)

    has_shards = False
    once("equal-folders", save_folders, workers=2, cpus=0.5)
    has_shards = True
    with pytest.raises(mobula.MobulaError, match="rank 1 has reported another checkpoint than rank 0"):
        once("folders", save_folders, workers=2, cpus=0.5)
    with pytest.raises(mobula.MobulaError, match="Rank 1 cannot add a checkpoint"):
        once("added", add_shards, workers=2, cpus=0.5)


def test_a_rank_uses_refs_and_tasks():
    def loop(worker, rows):
        worker.report(total=get(echo.options(num_cpus=0).remote(sum(rows))), checkpoint=rows)  # a rank lends no CPU
        return worker.size

    result = mobula.train("ranks", loop, workers=1, with_={"rows": put([1, 2])})
    assert result == mobula.TrainResult(1, {"total": 3}, [1, 2], 1, 0)


def test_the_methods_of_a_replica_have_the_thread_of_its_constructor():
    class Prices:
        def __init__(self):
            decimal.getcontext().rounding = decimal.ROUND_HALF_UP
            self.database = sqlite3.connect(":memory:")

        def check_health(self):
            self.database.execute("select 1")

        def price(self):
            [text] = self.database.execute("select '2.665'").fetchone()
            return str(decimal.Decimal(text).quantize(decimal.Decimal("0.01")))

    service = mobula.deploy("prices", Prices, listen={"port": 0})
    try:
        assert [service.handle().price() for _ in range(2)] == ["2.67", "2.67"]
    finally:
        service.remove()


def test_a_deployment_keeps_the_values_of_refs_and_answers_other_work(tmp_path):
    class Scale:
        def __init__(self, model, offsets):
            self.factor, self.offset = model.sum(), get(offsets[0])

        def apply(self, x):
            return get(echo.remote(x)) * self.factor + self.offset

        def crash_once(self):
            return note(tmp_path / "calls") > 1 or os._exit(1)

        def call_itself(self):
            return mobula.get_service("scale").handle().apply(1)

    service = deploy("scale", Scale, model=put(np.ones(1_000_000)), with_={"offsets": [put(5)]})
    try:
        gc.collect()
        scale = service.handle()
        assert scale.crash_once()
        assert scale.apply(put(2)) == 2_000_005
        assert once("asks", lambda _: {"score": scale.apply(0)}).best.value == 5
        with pytest.raises(mobula.MobulaError, match=r"calls its own deployment.*self\.apply"):
            scale.call_itself()
        deploy("scale", Scale, model=np.ones(1), with_={"offsets": [put(0)]})
        assert scale.apply(2) == 2
        service.rollback()
        assert (scale.apply(0), service.status()["name"]) == (5, "scale")
    finally:
        service.remove()
    service.wait()


def test_a_route_that_asks_its_own_address_times_out_and_the_service_goes_on():
    class Mirror:
        def answer(self, depth: int = 0):
            return int(urlopen(f"{mobula.get_service('mirror').url()}/mirror").read()) if depth else 7

    service = deploy("mirror", Mirror, get={"/mirror": "answer"}, timeout="3s")
    try:
        assert status_of(f"{service.url()}/mirror?depth=1") == 504
        until(lambda: status_of(f"{service.url()}/mirror") == 200)
    finally:
        service.remove()


def status_of(url):
    try:
        answer = urlopen(url)
    except HTTPError as error:
        answer = error
    with answer:
        return answer.status


def test_a_run_waits_fails_and_continues_with_new_code():
    def started(divisor):
        @mobula.workflow
        def shares(w, total):
            w.signal("go")
            return w.options(retry=0).task("divide", lambda: get(echo.remote(total)) / divisor)

        return mobula.start_once("key", shares, put(6))

    run = started(0)
    with pytest.raises(TimeoutError):
        run.result(timeout=0)
    run.signal("go")
    with pytest.raises(mobula.RunFailed, match="ZeroDivisionError") as failure:
        run.result()
    assert failure.value.step == "divide"
    again = started(2)
    put(np.zeros(1 << 18))  # first tells the JVM of all dropped refs
    again.retry()
    assert (again.id, again.result(), again.state()) == (run.id, 3, "succeeded")
