"""The functions of PythonSweepTest."""

import os
import signal

import numpy as np

import mobula

os.environ["MLFLOW_DISABLE_TELEMETRY"] = "true"
calls = 0


def climb(config, trial, steps=4, crash=False):
    global calls
    calls += 1
    height = trial.checkpoint if trial.iteration else np.zeros(50_000)
    for step in range(trial.iteration, steps):
        if crash and step == 2 and trial.attempt == 1:
            os.kill(os.getpid(), signal.SIGKILL)
        height += config["rate"]
        trial.report(height=height[0], step=np.int32(step), calls=calls, checkpoint=height)


def from_zero(config, trial):
    for step in range(4):
        trial.report(height=config["rate"] * step + config["rate"], checkpoint=step)


def stateless(config, trial):
    for step in range(trial.iteration, 4):
        trial.report(height=config["rate"] * (step + 1), checkpoint=step)


def forgetful(config, trial):
    height = 0
    for _ in range(trial.iteration, 4):
        height += config["rate"]
        trial.report(height=height, checkpoint=height)


def top(checkpoint):
    return checkpoint[-1]


def returns(config):
    height = float("nan") if config["rate"] is None else np.float32(config["rate"])
    return {"height": height, "valid": {"loss": np.array([0.5])}, "checkpoint": [config["rate"]]}


def appends(config):
    assert os.path.exists("trials.py")
    with open("best", "a") as best:
        best.write("x" * config["rate"])
    return {"height": os.path.getsize("best")}


def saves_late(config, trial):
    try:
        while True:
            trial.report({"height": config["rate"]})
    except mobula.TrialStopped:
        trial.add_checkpoint([trial.iteration])
        raise


def wrong(config, trial):
    match config["rate"]:
        case "name":
            trial.report(heigth=1, loss=2)
        case "array":
            trial.report(height=np.zeros(3))
        case "key":
            config["age"]
        case "score":
            trial.report(height=1)
            return 2.0


def shows_variables(config):
    return {"height": config["rate"], "run": os.environ["MLFLOW_RUN_ID"], "key": len(os.environ["KEY"])}


def logs(config, trial):
    import mlflow
    from sklearn.linear_model import LinearRegression

    mlflow.log_params(config)
    mlflow.log_text("remark", "remark.txt")
    if config["rate"] < 2e-4:
        mlflow.sklearn.autolog(log_models=False)
        LinearRegression().fit([[0], [1]], [0, 1])
    with mlflow.active_run():
        for step in range(3):
            mlflow.log_metric("loss", 1 / (step + 1), step=step, synchronous=False)
            trial.report(height=config["rate"])


def tensors(config):
    import torch

    return {"height": (torch.ones(2, requires_grad=True) * config["rate"]).sum()}
