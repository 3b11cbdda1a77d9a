"""Ray's side of `mobula bench --peer ray`: runs what its first argument names, and prints a line for each repeat: "sample", the benchmark's name and the value, separated by tabs.

micro PATTERNS WARM_UP REPEATS SECONDS   Ray's own microbenchmarks, with arrays that have been written
actors                                   starts and calls actors: 20 at once, then one at a time by name
puts BYTES COUNT                         large puts into memory that the store has never used, then into used memory
first                                    one result; then waits for the end of its standard input
head                                     a cluster for ray_programs.py, until SIGTERM; prints its address
sweep TRIALS REPORTS ROUNDS              sweeps whose trials only report
serve PORT                               a deployment that only answers, until the end of its standard input
embeddings FOLDER PORT                   the same with the embedding model in this folder
fastapi_app PORT                         the same with the FastAPI application in the folder server
python PATTERNS WARM_UP REPEATS SECONDS  the code in the folder python, as PythonWork.java runs it
"""

import functools
import shutil
import signal
import sys
import tempfile
import time

import ray_settings  # noqa: F401

import numpy as np
import ray

# On this machine alone, and without the dashboard, which Mobula's node starts only at the first request.
ray.init = functools.partial(ray.init, _node_ip_address="127.0.0.1", include_dashboard=False)


def sample(name, value):
    print("sample", name, value, sep="\t", flush=True)


def micro(patterns, warm_up, repeats, seconds):
    import ray._private.ray_perf as perf

    wanted = [pattern.lower() for pattern in patterns.split("\n") if pattern]

    def timeit(name, step, multiplier=1):
        if wanted and not any(pattern in name.lower() for pattern in wanted):
            return [None]
        calls, start = 0, time.perf_counter()
        while time.perf_counter() - start < float(warm_up):
            step()
            calls += 1
        batch = calls // 10 + 1
        for _ in range(int(repeats)):
            calls, start = 0, time.perf_counter()
            while time.perf_counter() - start < float(seconds):
                for _ in range(batch):
                    step()
                calls += batch
            sample(name, multiplier * calls / (time.perf_counter() - start))
        return [None]

    class Written:
        """NumPy, but its zeros are ones: pages that nobody has written cost nothing to read."""

        int64 = np.int64

        @staticmethod
        def zeros(length, dtype):
            return np.ones(length, dtype)

    perf.timeit = timeit
    perf.np = Written
    perf.client_microbenchmark_main = lambda results: None  # Mobula has no second kind of client
    perf.main()


def actors():
    ray.init()

    @ray.remote(num_cpus=0)
    class Numbered:
        def __init__(self, number):
            self.value = number

        def number(self):
            return self.value

    count, names = 20, 5  # each actor is a process
    for name in "actor starts, cold", None, None, "actor starts, warm":
        time.sleep(2)  # lets processes finish starting or ending
        start = time.perf_counter()
        started = [Numbered.remote(i) for i in range(count)]
        assert ray.get([actor.number.remote() for actor in started]) == list(range(count))
        if name:
            sample(name, count / (time.perf_counter() - start))
        for actor in started:
            ray.kill(actor)
    time.sleep(2)
    started, start = [], time.perf_counter()
    for i in range(names):
        started.append(Numbered.options(name=f"actor-{i}", get_if_exists=True).remote(i))
        assert ray.get(started[-1].number.remote()) == i
    sample("actor starts by name", (time.perf_counter() - start) * 1000 / names)


def puts(size, count):
    ray.init(object_store_memory=int(size) * (int(count) + 2))
    array = np.ones(int(size) // 8, np.int64)
    time.sleep(5)  # lets the node finish starting its processes
    for name in "put gigabytes, fresh memory", "put gigabytes, used memory":
        start = time.perf_counter()
        refs = [ray.put(array) for _ in range(int(count))]
        sample(name, int(size) * int(count) / 1e9 / (time.perf_counter() - start))
        del refs
        time.sleep(2)  # until the store has heard that nobody needs them


def first():
    ray.init()

    @ray.remote
    def one():
        return 1

    assert ray.get(one.remote()) == 1
    print("first result", flush=True)
    sys.stdin.read()


def head():
    print("The server is ready at", ray.init().address_info["address"], flush=True)
    signal.pause()


def sweep(trials, reports, rounds):
    from ray import tune

    ray.init()

    def train(config):
        for step in range(int(reports)):
            tune.report({"x": config["x"], "step": step})

    folder = tempfile.mkdtemp(prefix="mobula-bench-ray-")
    for _ in range(int(rounds)):
        start = time.perf_counter()
        results = tune.Tuner(
            train,
            param_space={"x": tune.uniform(0, 1)},
            tune_config=tune.TuneConfig(num_samples=int(trials), metric="x", mode="max"),
            run_config=tune.RunConfig(verbose=0, storage_path=folder),
        ).fit()
        assert len(results) == int(trials) and not results.errors
        sample("sweep of 100 trials", time.perf_counter() - start)
        if time.perf_counter() - start > 30:
            break  # more rounds would take longer than all the rest
    shutil.rmtree(folder)


def serve(port):
    from ray import serve as library
    from starlette.requests import Request

    @library.deployment(max_ongoing_requests=64)
    class Echo:
        async def __call__(self, request: Request):
            return {"x": (await request.json())["x"]}

    ray.init()
    library.start(http_options={"host": "127.0.0.1", "port": int(port)})
    library.run(Echo.bind(), route_prefix="/noop")
    print("serving", flush=True)
    sys.stdin.read()


def embeddings(folder, port):
    import ray_embeddings

    ray.init()
    ray_embeddings.deploy(folder, int(port))
    sys.stdin.read()


def fastapi_app(port):
    from ray import serve as library

    from server import echo_app

    ray.cloudpickle.register_pickle_by_value(echo_app)

    @library.deployment(max_ongoing_requests=64, logging_config={"enable_access_log": False})
    @library.ingress(echo_app.app)
    class Echo:
        pass

    ray.init()
    library.start(http_options={"host": "127.0.0.1", "port": int(port)})
    library.run(Echo.bind(), route_prefix="/")
    print("serving", flush=True)
    sys.stdin.read()


def python(patterns, warm_up, repeats, seconds):
    import ray_python

    ray_python.measure(patterns.lower().split("\n"), float(warm_up), int(repeats), float(seconds), sample)


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
