"""Counts until it has moved. It saves only when it is asked to."""

import subprocess
import time


def note(trace, word):
    with open(f"{trace}/trace", "a") as file:
        print(word, file=file)


def rank(worker, trace):
    saved = worker.checkpoint
    if saved is not None:
        return saved == worker.iteration
    note(trace, "counts")
    while True:
        time.sleep(0.2)
        worker.report(score=0, checkpoint=worker.iteration + 1 if worker.should_checkpoint() else None)


def trial(config, trial):
    return {"score": int(rank(trial, config["trace"]))}


def with_child(config, trial):
    """Its child process dies of the signal, like the workers of a data loader."""
    if trial.checkpoint is None:
        trial.report(score=0, checkpoint=1)
        child = subprocess.Popen(["sleep", "600"])
        note(config["trace"], "counts")
        raise RuntimeError(f"the child has ended with {child.wait()}")
    return {"score": 1}
