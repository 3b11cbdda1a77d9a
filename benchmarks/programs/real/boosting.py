"""One trial of the sweep of XGBoost, on one core. Each process generates the rows once."""

import sys

import numpy as np

# XGBoost would spend seconds on importing scikit-learn, but only after another benchmark has installed it.
sys.modules["sklearn"] = None

import xgboost  # noqa: E402

TRAINING_ROWS, TEST_ROWS, FEATURES, BINS = 8000, 2000, 20, 64

_random = np.random.default_rng(0)
x = _random.normal(size=(TRAINING_ROWS + TEST_ROWS, FEATURES)).astype(np.float32)
y = x[:, 0] * x[:, 1] + np.abs(x[:, 2]) - x[:, 3] ** 2 + _random.normal(scale=0.5, size=len(x))


def train(config):
    rows = xgboost.QuantileDMatrix(x[:TRAINING_ROWS], y[:TRAINING_ROWS], max_bin=BINS, nthread=1)
    settings = {"max_depth": config["depth"], "eta": config["rate"], "max_bin": BINS, "nthread": 1}
    model = xgboost.train(settings, rows, config["trees"])
    return {"loss": float(np.mean((model.inplace_predict(x[TRAINING_ROWS:]) - y[TRAINING_ROWS:]) ** 2))}
