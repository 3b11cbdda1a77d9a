"""The program of `mobula bench --only remote`. Its first argument is the system: mobula or ray.

SYSTEM first                                    prints a line when it has its first result
SYSTEM rates PATTERNS WARM_UP REPEATS SECONDS   prints a line for each repeat, as ray_side.py does
"""

import os
import sys
import time

if sys.argv[1] == "ray":
    import ray_settings

    os.environ.update(ray_settings.WITHOUT_MONITORING)
    import ray

    SETTINGS = {"_node_ip_address": "127.0.0.1", "include_dashboard": False}
else:
    import mobula as ray

    SETTINGS = {}


@ray.remote
def empty():
    pass


@ray.remote
class Actor:
    def empty(self):
        pass


def first():
    assert ray.get(empty.remote()) is None
    print("first result", flush=True)


def mean_seconds(step, least):
    start, count = time.perf_counter(), 0
    while count == 0 or time.perf_counter() - start < least:
        step()
        count += 1
    return (time.perf_counter() - start) / count


def rates(patterns, warm_up, repeats, seconds):
    import numpy as np  # here, so that it does not delay the first result

    def repeat(name, step, convert):
        if any(pattern in name.lower() for pattern in patterns.lower().split("\n")):
            step()  # starts the workers
            mean_seconds(step, float(warm_up))
            for _ in range(int(repeats)):
                print("sample", name, convert(mean_seconds(step, float(seconds))), sep="\t", flush=True)

    repeat("remote tasks async", lambda: ray.get([empty.remote() for _ in range(1000)]), lambda one: 1000 / one)
    repeat("remote tasks sync", lambda: ray.get(empty.remote()), lambda one: 1 / one)
    actor = Actor.remote()
    repeat("remote actor calls sync", lambda: ray.get(actor.empty.remote()), lambda one: 1 / one)

    array = np.ones(100_000_000 // 8, np.int64)

    def put_and_get():
        assert ray.get(ray.put(array)).sum() == len(array)

    repeat("remote put of 100 MB", lambda: ray.put(array), lambda one: one * 1000)
    repeat("remote put and get of 100 MB", put_and_get, lambda one: one * 1000)


if __name__ == "__main__":
    with ray.init("local", **SETTINGS):
        globals()[sys.argv[2]](*sys.argv[3:])
