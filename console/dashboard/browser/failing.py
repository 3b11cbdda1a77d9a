"""A program that fails in two places, and then waits until it is killed."""

import contextlib
import json
import time

import mobula


@mobula.remote
def read(row: dict[str, int]) -> int:
    return row["age"]


def parse(text: str) -> object:
    return json.loads(text)


@mobula.remote
def rest() -> None:
    time.sleep(3600)


for ref in [read.remote({"name": number}) for number in range(3)]:
    with contextlib.suppress(KeyError):
        mobula.get(ref)
with contextlib.suppress(ValueError):
    mobula.map(["1", "2", "{"], parse)
resting = rest.remote()
print("has failed twice", flush=True)
mobula.get(resting)
