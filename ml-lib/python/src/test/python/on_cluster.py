"""Sends generated values through a real cluster, and compares them with pickle. `PythonValuesProcessIT` runs this."""

import dataclasses
import datetime
import math
import pickle
import sys
from pathlib import Path

import numpy as np
from generated import TRICKY_TEXTS, Box, described, examples, nested, round_trip

import mobula

STEPS = """
name: steps
steps:
  make: {python: "on_cluster:make"}
  whole: {python: "on_cluster:describe_all", with: {values: "${{ steps.make.generated }}"}}
  apart:
    python: on_cluster:train_once
    with: {model: "${{ steps.make.model }}", optimizer: "${{ steps.make.optimizer }}", rate: "${{ steps.make.rate }}"}
result: ["${{ steps.whole }}", "${{ steps.apart }}"]
"""


@dataclasses.dataclass
class Settings:
    rate: float


def same(value):
    return value


def describe(value):
    return described(value)


def large():
    return np.arange(5_000_000.0)


def change(array):
    array[0] = 7
    return float(array[:2].sum())


def make():
    weights = np.zeros(1)
    generated = {str(n): value for n, value in enumerate(pickle.loads(Path("values.pickle").read_bytes()))}
    return {"generated": generated, "model": Box(weights), "optimizer": Box(weights), "rate": np.float32(0.5)}


def describe_all(values):
    return [described(value, as_data=True) for value in values.values()]


def train_once(model, optimizer, rate):
    optimizer.content += rate
    return model.content.tolist()


@mobula.workflow
def through_tasks(w, values: list, seed: int | None, count: int, depths: list, huge: float, settings, day, own):
    copies = w.map("same", values, same)
    array = w.task("large", large)
    return {
        "seen": w.map("describe", copies, describe),
        "changed": [w.task("change", change, array), float(array[0])],
        "inputs": (seed, count, depths, huge, settings, day, own),
        "deep": nested("… 5 more", 60),
        "data": {"type": "int", "bytes": {"base64": "AA=="}, "large": 10**800},
    }


def trial(config, values, prompt, nothing):
    metrics = {"score": 1, "seen": repr(config), "loss": math.nan, "done": True, "note": None}
    return metrics | {"checkpoint": (values, prompt, nothing)}


def loop(worker, **values):
    worker.report(loss=math.inf, checkpoint=values)
    return {"raw": [b"\xff"]}


class Model:
    def __init__(self, values):
        self.values = values

    def beside(self, value):
        return self.values, value


def check(actual, expected):
    check_lines(described(actual), described(round_trip(expected)))


def check_lines(actual, expected):
    for n, (got, wanted) in enumerate(zip(actual, expected, strict=True)):
        assert got == wanted, f"{got:.300} instead of {wanted:.300}, after {actual[max(0, n - 3) : n]!s:.300}"


def tasks(client):
    weights = [0.0]
    values = [*examples(20), [weights, weights], [[0.0], [0.0]]]  # the last two have one digest
    inputs = (None, np.int64(3), [2, None], 1.2345678901234568e16, Settings(0.5), datetime.date(2026, 1, 2), weights)
    run = client.start(through_tasks, values, *inputs)
    result = run.result()

    for n, value in enumerate(values):
        check_lines(result["seen"][n], described(round_trip(value)))
        check(run.step_result(f"same[{n}]/same"), value)
    check(result["inputs"], inputs)
    assert result["inputs"][4] == Settings(0.5)
    assert result["changed"] == [8, 0]
    assert result["deep"] == nested("… 5 more", 60)
    assert result["data"] == {"type": "int", "bytes": {"base64": "AA=="}, "large": 10**800}
    assert np.array_equal(run.step_result("large"), large())


def steps(client):
    # A result with very deep or cyclic data is one Python object, which no expression can open.
    lines = [(value, described(value, as_data=True)) for value in examples(40)]
    values = [value for value, text in lines if len(text) < 90 and "a cycle" not in text]
    Path("values.pickle").write_bytes(pickle.dumps(values, 5))
    Path("steps.yaml").write_text(STEPS)
    seen, weights = client.start_file("steps.yaml").result()

    for lines, value in zip(seen, values, strict=True):
        check_lines(lines, described(round_trip(value), as_data=True))
    assert weights == [0.5]


def sweep(client):
    values = examples(25)
    config = {"none": None, "flag": False, "list": [64, [None]], "pair": (64, 1e16), "map": {"b": {}, "a": 1e-7}}
    config |= {"long": "x" * 300, "texts": TRICKY_TEXTS, "float": 1.2345678901234568e16, "large": 2**70}
    space = {name: {"choice": [value]} for name, value in config.items()}
    arguments = {"values": values, "prompt": "Price: ${{ 1 + 1 }}", "nothing": None}
    search = mobula.sweep("values", trial, space=space, with_=arguments, trials=np.int64(1), maximize="score")
    [row] = client.run(search.id).trials()

    check(search.best.checkpoint, tuple(arguments.values()))
    for found in (vars(search.best), row):
        check(found["config"], config)
        check(found["metrics"], {"score": 1, "seen": repr(config), "loss": math.nan, "done": True, "note": None})


def training(client):
    weights = [0.0]
    arguments = {"weights": weights, "optimizer": Box(weights), "values": examples(25), "_größe": 2}
    result = mobula.train("values", loop, with_=arguments, workers=1)

    check(result.checkpoint, arguments)
    check([result.metrics, result.value], [{"loss": math.inf}, {"raw": [b"\xff"]}])


def serving(client):
    values, arguments = examples(25), examples(10)
    deployment = client.deploy("values", Model, model=values, listen={"port": 0})
    try:
        held, given = client.deployment("values", allow_pickle=True).handle().beside(arguments)
    finally:
        deployment.remove()

    check(held, values)
    check(given, arguments)


if __name__ == "__main__":
    globals()[sys.argv[1]](mobula.connect())
    print("equal")
