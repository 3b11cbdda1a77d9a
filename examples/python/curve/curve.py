"""Tunes a model with tasks, serves the best one, and counts the requests of each user in an actor."""

import json
from urllib.request import urlopen

import numpy as np

import mobula

FOLDS = 3
x = np.linspace(-3, 3, 100_000)
data = mobula.put((x, x**3 - 2 * x + np.random.default_rng(0).normal(size=len(x))))


@mobula.remote
def error_of_fold(data, degree, fold):
    x, y = data
    is_test = np.arange(len(x)) % FOLDS == fold
    model = np.polynomial.Polynomial.fit(x[~is_test], y[~is_test], degree)
    return np.mean((model(x[is_test]) - y[is_test]) ** 2)


def fit(config):  # a trial, which starts a task for each fold
    errors = mobula.get([error_of_fold.remote(data, config["degree"], fold) for fold in range(FOLDS)])
    return {"error": np.mean(errors), "checkpoint": np.polynomial.Polynomial.fit(*mobula.get(data), config["degree"])}


class Visitor(mobula.Restorable):  # an actor for each user, whose state is saved
    def __init__(self, user):
        self.requests = 0

    def count(self):
        self.requests += 1
        return self.requests

    def snapshot(self):
        return self.requests

    def restore(self, state):
        self.requests = state


class Curve:  # a deployment
    def __init__(self, model):
        self.model = model

    def predict(self, user: str, x: float):
        return {"y": round(self.model(x), 1), "request": mobula.get(visitors.of(user).count.remote())}


search = mobula.sweep("curve", fit, space={"degree": {"range": [1, 3]}}, search="grid", minimize="error")
print("best:", search.best.config)

visitors = mobula.by_key("visitors").define(Visitor)
service = mobula.deploy("curve", Curve, model=search.best.checkpoint, get={"/y": "predict"}, listen={"port": 0})
for user in "north", "south", "north":
    with urlopen(f"{service.url()}/y?user={user}&x=2") as answer:
        print(user, json.load(answer))
service.remove()
