import os
import signal
import time
from pathlib import Path

import mobula

STAGE = os.environ.get("STAGE")


class Refused(Exception):
    def __init__(self, *, code):
        super().__init__(f"refused with {code}")
        self.code, self.reason = code, "closed"


def note(folder, name):
    with open(Path(folder, "notes"), "a") as notes:
        notes.write(f"{name}\n")
    if Path(folder, f"break-{name}").exists():
        raise KeyError(name)
    return name


def meet(own, other, folder):
    Path(folder, own).touch()
    while not Path(folder, other).exists():
        time.sleep(0.01)
    return own


def refuse():
    raise Refused(code=404)


def variables():
    return [STAGE, os.environ.get("TOKEN", "")[::-1]]


def leak():
    raise KeyError(os.environ["TOKEN"])


@mobula.remote(num_cpus=0.5, runtime_env={"env_vars": {"STAGE": "remote"}})
def square(number):
    return f"{os.environ['STAGE']} {number * number}"


def squares():
    return mobula.get([square.remote(number) for number in (2, 3)])


def die_once(folder):
    if not Path(folder, "died").exists():
        Path(folder, "died").touch()
        os.kill(os.getpid(), signal.SIGKILL)


@mobula.workflow
def together(w, folder):
    light = w.options(cpus=0)
    first = light.start.task("meet", meet, "a", "c", folder)
    second = light.start.map("all", ["b"], meet, "c", folder)
    die_once(folder)
    return [light.task("meet", meet, "c", "a", folder), second.result(), first.result(), first.result()]


@mobula.workflow
def branches(w, folder):
    once = w.options(retry=0)
    a, b, _ = (once.start.task(name, note, folder, name) for name in "abc")
    once.task("beside", note, folder, "beside")
    return a.result() + b.result() + once.task("after", note, folder, "after")


@mobula.workflow
def held(w, folder):
    started = [w.start.task("note", note, folder, number) for number in range(8)]
    slow = w.options(cpus=0).start.task("slow", meet, "slow", "go", folder)
    total = sum(step.result() for step in reversed(started))
    w.task("ready", meet, "ready", "ready", folder)
    return [total, slow.result()]


@mobula.workflow
def catches(w, folder):
    try:
        w.options(retry=0).task("ask", refuse)
    except Refused as failure:
        shown = w.task("show", getattr, failure, "reason")
        die_once(folder)
        return [isinstance(failure, mobula.StepFailed), failure.code, failure.cause.code, shown]


@mobula.workflow
def parses(w, folder):
    results = w.options(retry=0, concurrency=1, return_exceptions=True).map("parse", ["1", "x", "3"], int)
    return [result.step if isinstance(result, ValueError) else result for result in results]


@mobula.workflow
def cached(w, folder):
    saved = w.options(cache=3600, cache_files=[Path(folder, "data")], env={"STAGE": Path(folder, "stage").read_text()})
    return [saved.task("named", note, folder, "named"), saved.task("lambda", lambda: note(folder, "lambda"))]


def stage(folder, country):
    Path(folder, "staged").write_text(country)


def read_staged(folder):
    return note(folder, Path(folder, "staged").read_text())


@mobula.workflow
def staged(w, folder, country, way):
    if way == "task":
        w.task("stage", stage, folder, country)
    elif way == "start":
        w.start.task("stage", stage, folder, country).result()
    else:
        w.map("stage", [folder], stage, country)
    return w.options(cache=3600).task("read", read_staged, folder)


@mobula.workflow
def configured(w, folder):
    own = w.options(env={"STAGE": "prod"}, secrets={"TOKEN": "shop"})
    return [own.task("own", variables), w.task("plain", variables)]


@mobula.workflow
def leaks(w, folder):
    w.options(retry=0, secrets={"TOKEN": "shop"}).task("leak", leak)


@mobula.workflow
def remote(w, folder):
    whole = w.options(cpus=w.task("size", mobula.cluster_resources)["CPU"])  # it must lend them to its tasks
    return [w.task("step", square, 4), w.task("tasks", squares), whole.task("tasks", squares)]


@mobula.remote
def endless(folder):
    note(folder, os.getpid())
    meet("begun", "never", folder)


@mobula.workflow
def waits_for_task(w, folder):
    w.task("wait", lambda: mobula.get(endless.remote(folder)))
