"""The real programs on the cluster of MOBULA_ADDRESS. Arguments: the program and its size."""

import sys
import uuid

import common

import mobula


def sweep_by_tuner(trees):
    space = {name: {"choice": values} for name, values in common.grid(trees).items()}
    name = f"boosting-{uuid.uuid4().hex}"  # a saved sweep would run no trial
    options = {"space": space, "search": "grid", "minimize": "loss", "reuse_processes": True, "quiet": True}
    return common.losses((trial.config, trial.metrics) for trial in mobula.sweep(name, "boosting:train", **options).trials)


if __name__ == "__main__":
    program, size = sys.argv[1], int(sys.argv[2])
    with mobula.init("auto"):
        if program == "xgboost-tuner":
            print("result", sweep_by_tuner(size))
        else:
            print("result", common.WITH_REMOTE_CALLS[program](mobula, size))
