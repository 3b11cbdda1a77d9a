"""Wrote 0.5.0-lab.zip. Its functions are stored there, and a test starts them again, so they must not change."""

import os
import sys
import threading
from pathlib import Path

import settings

import mobula


def hold():
    """Keeps work open until the cluster is killed. Only the nodes that write the data have the variable."""
    if "LAB_HOLDS_WORK" in os.environ:
        threading.Event().wait()


def place():
    return "before" if "LAB_HOLDS_WORK" in os.environ else "after"


def fit(config):
    Path("notes.txt").write_text(f"slope {config['slope']} {place()}")
    return {"error": abs(config["slope"] - 2), "checkpoint": {"slope": config["slope"], "made": place()}}


def fit_folder(config, trial):
    _ = trial.checkpoint
    Path("model").mkdir()
    Path("model/weights.txt").write_text(f"depth {config['depth']} {place()}")
    trial.report(error=config["depth"], checkpoint=Path("model"))


def fit_slowly(config, trial):
    places = trial.checkpoint or []
    for epoch in range(trial.iteration, 4):
        if epoch == 2:
            hold()
        places = [*places, place()]
        trial.report(error=config["rate"] / (epoch + 1), checkpoint=places)


def loop(worker):
    for epoch in range(worker.iteration, 2):
        worker.report(epoch=epoch, checkpoint={"epoch": epoch, "made": place()})


class Line:
    def __init__(self, model):
        self.slope = model["slope"]

    def predict(self, request):
        return f"{self.slope * request['x']} {settings.UNIT} {Path('label.txt').read_text()}"


class Sample(mobula.Restorable):
    def __init__(self, key):
        self.events = []

    def take(self):
        self.events.append("taken")
        Path("sample.txt").write_text("written by a key")
        mobula.get_runtime_context().set_timer("thaw", 1)

    def on_timer(self, name):
        hold()
        self.events.append(name)

    def history(self):
        return self.events

    def snapshot(self):
        return self.events

    def restore(self, state):
        self.events = state


def measure():
    Path("measured.txt").write_text("written by a step")
    return place()


def describe(measured, count):
    return f"{measured} {place()} {count} {settings.UNIT} {os.environ['LAB_ROOM']} {sys.argv[1:]}"


@mobula.workflow
def study(w):
    w.signal("begin")  # comes after the program's end
    measured = w.task("measure", measure)
    return w.task("describe", describe, measured, w.signal("count"))


def sweep_lines():
    return mobula.sweep("lines", fit, space={"slope": {"range": [1, 3]}}, search="grid", minimize="error")


def sweep_folders():
    return mobula.sweep("folders", fit_folder, space={"depth": {"choice": [4, 5]}}, search="grid", minimize="error")


def sweep_slowly():
    return mobula.sweep("slow", fit_slowly, space={"rate": {"choice": [8]}}, search="grid", minimize="error")


def train():
    return mobula.train("ranks", loop, workers=2)


def start_lasting_work():
    sweep_folders()
    train()
    mobula.deploy("line", Line, model=sweep_lines().best.checkpoint, post={"/y": "predict"}, listen={"port": 0})
    mobula.get(mobula.by_key("samples").define(Sample).of("first").take.remote())
    mobula.start(study)


def print_results():
    lines = sweep_lines()
    print("lines:", [trial.checkpoint for trial in sorted(lines.trials, key=lambda trial: trial.config["slope"])])
    lines.best.copy_files("best")
    print("notes:", Path("best/notes.txt").read_text())
    mobula.copy_checkpoint(sweep_folders().best.checkpoint, "folder")
    print("folder:", Path("folder/weights.txt").read_text())
    print("slow:", sweep_slowly().best.checkpoint)
    print("ranks:", train().checkpoint)
    print("sample:", mobula.get(mobula.by_key("samples").of("first").history.remote()))


mobula.init(namespace="default")
settings.UNIT = "cm"
os.environ["LAB_ROOM"] = "cellar"
{"start": start_lasting_work, "hold": sweep_slowly, "print": print_results}[sys.stdin.read().strip()]()
