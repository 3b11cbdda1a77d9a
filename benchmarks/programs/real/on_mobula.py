"""The real programs on the cluster of MOBULA_ADDRESS. Arguments: the program and its size."""

import sys
from pathlib import Path

import common

import mobula


def sweep_by_tuner(trees):
    space = {name: {"choice": values} for name, values in common.grid(trees).items()}
    client = mobula.connect(folder=Path(__file__).parent)
    run = client.sweep("boosting", "boosting:train", space=space, search="grid", minimize="loss", reuse_processes=True)
    run.result()
    return common.losses((trial["config"], trial["metrics"]) for trial in run.trials())


if __name__ == "__main__":
    program, size = sys.argv[1], int(sys.argv[2])
    if program == "xgboost-tuner":
        print("result", sweep_by_tuner(size))
    else:
        with mobula.init("auto"):
            print("result", common.WITH_REMOTE_CALLS[program](mobula, size))
