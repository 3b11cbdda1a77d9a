"""Whole scripts that use the libraries. Their functions and classes belong to `__main__`."""

import os

import pytest
from remote_tools import CLUSTER
from scripts import lines

pytestmark = pytest.mark.usefixtures("time_limit", "unnamed_cluster")


def test_one_script_sweeps_with_tasks_and_serves_with_keys(start, pytestconfig, tmp_path):
    script = (pytestconfig.rootpath / "examples/python/curve/curve.py").read_text()
    assert script in (pytestconfig.rootpath / "docs/python-libraries.md").read_text()
    output = lines(start(script))
    assert "best: {'degree': 3}" in output
    assert output[-3:] == [
        "north {'y': 4.0, 'request': 1}",
        "south {'y': 4.0, 'request': 1}",
        "north {'y': 4.0, 'request': 2}",
    ]
    assert not (tmp_path / "token").exists()  # no cluster was started


SWEEP = """
    import dataclasses

    @dataclasses.dataclass
    class Model:
        size: int

    words = put({"manta", "ray", "skate"})

    def fit(config):
        note(PIDS)
        return {"size": config["n"], "checkpoint": Model(config["n"] * len(get(words)))}

    def size_of(model):
        note(PIDS)
        return model.size + len(get(words)) + int(sys.argv[1])

    sys.argv.append("10")

    @mobula.workflow
    def doubled(w, model):
        size = w.task("note", size_of, model)
        w.signal("go")
        return Model(2 * size)

    search = mobula.sweep("again", fit, space={"n": {"choice": CHOICES}}, search="grid", maximize="size", quiet=True)
    search.to_dataframe().to_csv(Path(__file__).with_name("results.csv"))
    print(search.id, search.best.checkpoint == Model(3 * CHOICES[-1]), len(noted(PIDS)))
    run = mobula.start_once("only", doubled, put(Model(4)))
    until(lambda: "go" in [step["path"] for step in run.steps()])
"""


def test_a_later_start_of_the_script_continues_its_sweep_and_its_run(start):
    assert lines(start(SWEEP.replace("CHOICES", "[1, 2]"))) == ["sweep.again-1 True 2"]
    ending = "    run.signal('go')\n    print(run.result() == Model(34), len(noted(PIDS)))"
    assert lines(start(SWEEP.replace("CHOICES", "[1, 2, 3]") + ending)) == ["sweep.again-1 True 4", "True 4"]


def test_a_trial_starts_a_sweep_of_other_code(start):
    script = """
        ONE = {"space": {"n": {"choice": [3]}}, "search": "grid", "maximize": "score", "quiet": True}

        def outer(given):
            def inner(config):
                return {"score": given["n"] * config["n"]}

            return {"score": mobula.sweep("inner", inner, **ONE).best.metrics["score"] + 1}

        print(int(mobula.sweep("outer", outer, **ONE).best.metrics["score"]))
    """
    assert lines(start(script)) == ["10"]


@pytest.mark.skipif(bool(CLUSTER) or os.geteuid() != 0, reason="mounts a /dev/shm of its own")
def test_large_values_arrive_whole_after_another_program_has_filled_shared_memory(start):
    script = """
        import numpy as np

        mobula.init(object_store_memory=100 << 20)
        os.system("cat /dev/zero >/dev/shm/other")
        print(os.statvfs("/dev/shm").f_bavail, get(call.remote(np.negative, put(np.ones(4_000_000)))).sum())
    """
    small = ["unshare", "--mount", "sh", "-c", 'mount -t tmpfs -o size=128m shm /dev/shm && exec "$@"', "sh"]
    again = f"import os, sys; os.execvp('unshare', [*{small!r}, sys.executable, sys.argv[1]])"
    assert lines(start(script, "-c", again)) == ["0 -4000000.0"]
