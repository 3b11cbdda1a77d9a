"""The whole programs on Ray. Arguments: the program, its size, and the address of a cluster that `ray_side.py head` has started."""

import sys

import ray_settings  # noqa: F401

import ray

program, count, address = sys.argv[1], int(sys.argv[2]), sys.argv[3]
ray.init(address=address, _node_ip_address="127.0.0.1", logging_level="ERROR")


@ray.remote
def empty(item):
    return item


@ray.remote
class Counter:
    count = -1

    def next(self):
        self.count += 1
        return self.count


if program == "tasks":
    results = ray.get([empty.remote(item) for item in range(count)])
elif program == "in-turn":
    results = [ray.get(empty.remote(item)) for item in range(count)]
else:
    counter = Counter.remote()
    results = [ray.get(counter.next.remote()) for _ in range(count)]
assert results == list(range(count)), "The results are wrong"
