"""Ray's side of `mobula bench --only python`; PythonWork.java is Mobula's."""

import os
import sys
import tempfile
import time

import ray
from ray import tune


def measure(patterns, warm_up, repeats, seconds, sample):
    folder = os.path.join(os.path.dirname(__file__), "python")
    sys.path.insert(0, folder)
    os.environ.update(PYTHONPATH=folder, PYTHONDONTWRITEBYTECODE="1")
    import arrays
    import digits

    ray.init()

    def wanted(name):
        return any(pattern in name.lower() for pattern in patterns)

    def mean_seconds(step, least):
        start, count = time.perf_counter(), 0
        while count == 0 or time.perf_counter() - start < least:
            step()
            count += 1
        return (time.perf_counter() - start) / count

    def repeat(name, step, convert):
        if wanted(name):
            step(), step()  # these import the libraries
            mean_seconds(step, warm_up)
            for _ in range(repeats):
                sample(name, convert(mean_seconds(step, seconds)))

    empty, make, total = (ray.remote(function) for function in (arrays.empty, arrays.make, arrays.total))
    repeat("python tasks sync", lambda: ray.get(empty.remote()), lambda one: 1 / one)
    repeat("python tasks async", lambda: ray.get([empty.remote() for _ in range(1000)]), lambda one: 1000 / one)
    array = make.remote()
    repeat("python 100 MB in", lambda: ray.get(total.remote(array)), lambda one: one * 1000)
    repeat("python 100 MB out", lambda: ray.wait([make.remote()]), lambda one: one * 1000)

    model = ray.remote(digits.Model)
    repeat("python worker start", lambda: ray.get(model.remote().ready.remote()), lambda one: one * 1000)

    def sweep(trials, reuse):
        with tempfile.TemporaryDirectory(prefix="mobula-bench-ray-") as storage:
            results = tune.Tuner(
                digits.train,
                param_space={"alpha": tune.loguniform(1e-5, 1e-1)},
                tune_config=tune.TuneConfig(num_samples=trials, metric="accuracy", mode="max", reuse_actors=reuse),
                run_config=tune.RunConfig(verbose=0, storage_path=storage),
            ).fit()
            assert len(results) == trials and not results.errors

    divisor = 10 if repeats == 1 else 1  # --quick
    for name, trials, reuse in ("python sweep of 100 trials", 100, True), ("python sweep of 20 trials", 20, False):
        if wanted(name):
            sample(name, mean_seconds(lambda: sweep(trials // divisor, reuse), 0))
