"""Writes 300 MB of generated customers."""

from pathlib import Path

import numpy as np

Path("data").mkdir()
for region in range(3):
    rows = np.random.default_rng(region).normal(size=(1_250_000, 10))
    rows[:, -1] = rows[:, 0] - rows[:, 1] + rows[:, -1] / 4 > 0
    np.save(f"data/region-{region}.npy", rows)
