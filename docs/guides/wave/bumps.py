import math
import pickle
import random
import time
from pathlib import Path

import mobula


def train(config, trial):
    """Trains one model. It starts from its checkpoint if it has one, and saves one with each report."""
    heights = trial.checkpoint or [0.0] * config["bumps"]
    for epoch in range(trial.iteration, 9):
        draw = random.Random(epoch)
        for x in [draw.random() for _ in range(200)]:
            step = config["rate"] * miss(config, heights, x)
            heights = [height - step * bump(config, i, x) for i, height in enumerate(heights)]
        time.sleep(0.1)  # stands for real work
        error = math.hypot(*(miss(config, heights, x / 100) for x in range(100))) / 10
        trial.report(error=error, checkpoint=heights)


def miss(config, heights, x):
    return sum(height * bump(config, i, x) for i, height in enumerate(heights)) - math.sin(4 * math.pi * x)


def bump(config, i, x):
    return math.exp(-(((x - i / (config["bumps"] - 1)) / config["width"]) ** 2))


if __name__ == "__main__":
    search = mobula.sweep(
        "wave",
        train,
        space={
            "bumps": {"range": [2, 20]},
            "width": {"log-uniform": [0.02, 0.5]},
            "rate": {"log-uniform": [0.001, 0.3]},
        },
        minimize="error",
        trials=27,
        scheduler={"asha": 9, "reduction": 3},  # keeps the best third after 1 and after 3 epochs
        seed=1,
        detached=True,
    )
    Path("best.pkl").write_bytes(pickle.dumps(search.best.checkpoint))
    print(f"{search.best.id} has an error of {search.best.value:.4f}")
