"""The real programs on Ray. Arguments: the program, its size, and the address from `ray_side.py head`."""

import os
import sys

import ray_settings  # noqa: F401

import common
import ray


def sweep_by_tuner(trees):
    os.environ["TUNE_DISABLE_AUTO_CALLBACK_LOGGERS"] = "1"
    from ray import tune

    results = tune.Tuner(
        common.train,
        param_space={name: tune.grid_search(values) for name, values in common.grid(trees).items()},
        tune_config=tune.TuneConfig(metric="loss", mode="min", reuse_actors=True),
        run_config=tune.RunConfig(verbose=0, storage_path=os.path.abspath("sweeps")),
    ).fit()
    return common.losses((result.config, result.metrics) for result in results)


if __name__ == "__main__":
    program, size, address = sys.argv[1], int(sys.argv[2]), sys.argv[3]
    ray.init(address=address, _node_ip_address="127.0.0.1", logging_level="ERROR")
    if program == "xgboost-tuner":
        print("result", sweep_by_tuner(size))
    else:
        print("result", common.WITH_REMOTE_CALLS[program](ray, size))
