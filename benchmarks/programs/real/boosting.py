"""One trial of the sweep of XGBoost, on one core. Each process generates the rows once."""

import numpy as np
import xgboost

TRAINING_ROWS, TEST_ROWS, FEATURES = 8000, 2000, 20

_random = np.random.default_rng(0)
x = _random.normal(size=(TRAINING_ROWS + TEST_ROWS, FEATURES)).astype(np.float32)
y = x[:, 0] * x[:, 1] + np.abs(x[:, 2]) - x[:, 3] ** 2 + _random.normal(scale=0.5, size=len(x))


def train(config):
    rows = xgboost.QuantileDMatrix(x[:TRAINING_ROWS], y[:TRAINING_ROWS], nthread=1)
    model = xgboost.train({"max_depth": config["depth"], "eta": config["rate"], "nthread": 1}, rows, config["trees"])
    return {"loss": float(np.mean((model.inplace_predict(x[TRAINING_ROWS:]) - y[TRAINING_ROWS:]) ** 2))}
