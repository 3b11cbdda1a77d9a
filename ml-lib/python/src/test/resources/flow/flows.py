import os
import random
import signal
import threading
from pathlib import Path

import mobula

FACTOR = 1


def note(folder, text):
    with open(Path(folder, "notes"), "a") as notes:
        notes.write(f"{text}\n")


def scale(number, by=2):
    return number * by * FACTOR


def fail(folder):
    note(folder, "attempt")
    return {}["age"]


def count(folder, number):
    note(folder, number)
    if number == 3 and Path(folder, "hold").exists():
        threading.Event().wait()
    return number


@mobula.workflow
def everything(w, folder, numbers):
    try:
        w.options(retry=1).task("fail", fail, folder)
    except mobula.StepFailed as failure:
        caught = [failure.code, failure.step, "LookupError" in failure.types]
    w.sleep("pause", 0.001)
    doubled = w.options(concurrency=2, cpus=0.5).map("double", numbers, scale)
    pair = w.task("pair", scale, (1.5, "a"))
    return [
        caught,
        doubled,
        pair == (1.5, "a", 1.5, "a"),
        w.signal("never", 0),
        0 <= w.random() < 1,
        w.now().year > 2000,
    ]


@mobula.workflow
def five(w, folder):
    return sum(w.task("count", count, folder, number) for number in range(1, 6))


@mobula.workflow
def waits(w, folder):
    first = w.task("first", scale, 21)
    note(folder, os.getpid())
    return [first, w.signal("go")]


@mobula.workflow
def dies_once(w, folder):
    first = w.task("first", count, folder, 1)
    if not Path(folder, "died").exists():
        Path(folder, "died").touch()
        os.kill(os.getpid(), signal.SIGKILL)
    return first


@mobula.workflow
def draws(w):
    w.task("draw", scale, random.random())
    os.kill(os.getpid(), signal.SIGKILL)


@mobula.workflow
def strays(w, folder, replay):
    if Path(folder, "died").exists():
        return eval(replay)
    w.sleep("first", 0)
    Path(folder, "died").touch()
    os.kill(os.getpid(), signal.SIGKILL)


@mobula.workflow
def always_dies(w):
    os.kill(os.getpid(), signal.SIGKILL)


def hang():
    threading.Event().wait()


@mobula.workflow
def times_out(w):
    try:
        w.options(retry=0, timeout=0.05).task("hang", hang)
    except mobula.StepFailed as failure:
        return [w.patched("new"), failure.code, failure.types]


@mobula.workflow
def uncaught(w, folder):
    w.options(retry=0).task("fail", fail, folder)
