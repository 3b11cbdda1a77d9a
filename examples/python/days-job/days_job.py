# %% Connect, and start a cluster if there is none. Each "# %%" begins a cell.
from dataclasses import dataclass

import numpy as np

import mobula

client = mobula.connect()

# %% Features: a task for each shop.
LAGS = 14


def features(shop):
    days = np.arange(400)
    sales = 100 + 30 * np.sin(days * 2 * np.pi / 7 + shop) + np.random.default_rng(shop).normal(0, 5, len(days))
    return np.lib.stride_tricks.sliding_window_view(sales, LAGS + 1)  # two weeks, and the day after them


@mobula.workflow
def prepare(w, shops: int):
    return np.vstack(w.map("features", range(shops), features))


table = client.start(prepare, shops=8).watch()


# %% Sweep.
@dataclass
class Ridge:
    weights: np.ndarray

    def predict(self, history):
        return np.asarray(history)[..., -len(self.weights) :] @ self.weights


def fit(config, table):
    train, test = np.array_split(table, 2)
    x, y = train[:, -1 - config["lags"] : -1], train[:, -1]
    model = Ridge(np.linalg.solve(x.T @ x + config["penalty"] * np.eye(config["lags"]), x.T @ y))
    return {"error": np.abs(model.predict(test[:, :-1]) - test[:, -1]).mean(), "checkpoint": model}


SEARCH = {"space": {"lags": {"choice": [7, 10, 14]}, "penalty": {"log-uniform": [1, 1e5]}}, "minimize": "error"}
search = mobula.sweep("ridge", fit, with_={"table": table}, trials=12, **SEARCH)
print(search.best)


# %% Serve the best model.
class Forecast:
    def __init__(self, model: Ridge):
        self.model = model

    def tomorrow(self, history):
        return self.model.predict(history)


service = mobula.deploy("forecast", Forecast, model=search, post={"/tomorrow": "tomorrow"})
service.handle().tomorrow(table[:3, :-1])


# %% Do all of it each night.
@mobula.workflow
def nightly(w, shops: int):
    best = w.sweep("ridge", fit, with_={"table": prepare(w, shops)}, trials=12, **SEARCH)
    return w.deploy("forecast", Forecast, model=best["checkpoint"], post={"/tomorrow": "tomorrow"})


mobula.schedule(nightly, {"shops": 8}, cron="30 2 * * *", zone="Europe/Berlin")
