"""Globals of modules and environment variables reach the tasks. One script runs all cases."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from remote_tools import CLUSTER, LIMIT_SECONDS

import mobula
from mobula._remote import variable_guard
from mobula._settings import defaults

PATHS = os.pathsep.join(filter(None, [str(Path(mobula.__file__).parents[1]), os.environ.get("PYTHONPATH")]))

CONFIG = """
import functools, os, pathlib

RATE = 1
SIZE = 1
EARLY = 1
LIMITS = dict(rows=[1])
PID = os.getpid()
DATA = pathlib.Path(__file__).parent / "data"
SEEN = {}
SQUARES = {}
MODEL = None
from defaults import DEPTH
from defaults import *
os.environ.setdefault("EARLY_COLOUR", "grey")

def declared():
    global RATE
    return RATE

def override(**values):
    globals().update(values)

@functools.cache
def scale(number):
    return number * RATE

def colour():
    return os.getenv("LATE_COLOUR", "none")

def cached(number):
    global MODEL
    MODEL = MODEL or 2
    squares = SQUARES
    return squares.setdefault(number, number**MODEL)
"""

DEFAULTS = """
DEPTH = 1
WIDTH = 1

def width():
    return WIDTH
"""

TASKS = """
import dataclasses, mobula

@dataclasses.dataclass
class Options:
    epochs: int = 1
    SEED = 1

OPTIONS = Options()
NAMES = []
UNSET = object()
CHOICES = {"depth": UNSET}
VERSION, MODEL = 1, None

def model():
    global MODEL
    MODEL = MODEL or VERSION
    return MODEL
TABLE = LOCK = None

def epochs(options=OPTIONS):
    return options.epochs, options.SEED

def register(name):
    assert name not in NAMES
    NAMES.append(name)
"""

PLUGIN = """
import tasks
from config import RATE
tasks.register(__name__)
"""

MAIN = """
import json, os, pathlib, sys, threading, config, defaults
config.EARLY = 2
import tasks, mobula, numpy
from config import scale
from mobula import get, remote

def case(name, work):
    try:
        result = work.remote() if hasattr(work, "remote") else work()
        outcomes[name] = get(result) if isinstance(result, mobula.ObjectRef) else result
    except Exception as error:
        outcomes[name] = str(error)

@remote
def rate():
    import config as own
    return own.RATE

@remote
def remember():
    config.SEEN[2] = 2
    return config.SEEN[2]

@remote
class Scaler:
    def scale(self):
        return config.scale(2)

outcomes = {}
get(remote(lambda: os.getpid()).remote())
script = pathlib.Path(__file__)
script.write_text("# An edit moves all lines." + os.linesep + script.read_text())
rows = remote(lambda: config.LIMITS["rows"])
colour = remote(config.colour)
case("unchanged", lambda: get([rate.remote(), rows.remote(), colour.remote()]))
import before
config.RATE = 5
import between
config.RATE = 7
config.LIMITS["rows"].append(2)
setattr(config, "size".upper(), 2)
config.DEPTH = defaults.WIDTH = 2
tasks.OPTIONS.epochs, tasks.Options.SEED = 50, 3
tasks.TABLE, tasks.LOCK = numpy.ones(1_000_000), threading.Lock()
case("assigned", rate)
case("early", remote(lambda: config.EARLY))
case("order of imports", remote(lambda: [before.RATE, between.RATE, config.RATE, tasks.NAMES]))
case("object", lambda: remote(lambda function: function()).remote(tasks.epochs))
case("large", remote(lambda: [tasks.TABLE.sum(), tasks.LOCK]))
case("nested", remote(lambda: get(rate.remote())))
case("own process", remote(lambda mine=os.getpid(): config.PID != mine))
from tasks import CHOICES
CHOICES["width"] = 1
case("marker", remote(lambda: tasks.CHOICES["depth"] is tasks.UNSET))
case("alias", remote(lambda: CHOICES.update(width=2) or tasks.CHOICES["width"]))
model, real = remote(lambda: tasks.model()), tasks.model
case("first model", model)
tasks.model = lambda: 0
case("mock", model)
tasks.VERSION, tasks.model = 2, real
case("second model", model)
case("map", lambda: mobula.map([1], scale))
case("actor", lambda: get(Scaler.remote().scale.remote()))
case("inner", rows)
case("setattr", remote(lambda: config.SIZE))
case("declared", remote(config.declared))
case("imported", remote(lambda: config.DEPTH))
case("star", remote(lambda: config.width()))
case("own setattr", remote(lambda name="RATE": setattr(config, name, 1) or config.RATE))
case("own globals", remote(lambda: config.override(RATE=1) or config.RATE))
case("argument", lambda: remote(lambda one: one * bool(config.PID)).remote(config.RATE))
case("default", remote(lambda one=config.RATE: one))
config.RATE = 1
config.DATA = config.DATA
case("restored", rate)
case("path", remote(lambda: config.DATA.name))
config.SEEN[1] = config.cached(2)
case("caches", lambda: get([remember.remote(), remote(config.cached).remote(3)]))

os.environ.update(LATE_COLOUR="hunter2", HOME="/elsewhere")
case("set", colour)
case("named", colour.options(runtime_env={"env_vars": {"LATE_COLOUR": "red"}}))
case("machine", remote(lambda: os.getenv("HOME") != "/elsewhere"))
case("inherited", remote(lambda: os.environ.get("EARLY_COLOUR")))
case("overridden", remote(lambda: config and os.environ["EARLY_COLOUR"]))
del os.environ["LATE_COLOUR"]
case("removed", colour)
print(json.dumps(outcomes))
"""


@pytest.fixture(scope="module")
def outcomes(tmp_path_factory):
    folder = tmp_path_factory.mktemp("project")
    modules = {"config": CONFIG, "defaults": DEFAULTS, "tasks": TASKS, "before": PLUGIN, "between": PLUGIN}
    for name, text in (modules | {"main": MAIN}).items():
        (folder / f"{name}.py").write_text(text)
    variables = {name: value for name, value in os.environ.items() if not name.startswith("MOBULA_")}
    variables |= {"PYTHONPATH": PATHS, "EARLY_COLOUR": "blue"}
    variables["MOBULA_DIR"] = CLUSTER or str(tmp_path_factory.mktemp("mobula"))
    output = subprocess.check_output([sys.executable, folder / "main.py"], env=variables, timeout=LIMIT_SECONDS)
    return json.loads(output.splitlines()[-1])


@pytest.mark.parametrize(
    ("case", "result"),
    [
        ("unchanged", [1, [1], "none"]),
        ("assigned", 7),
        ("early", 2),
        ("order of imports", [1, 5, 7, ["before", "between"]]),
        ("object", [50, 3]),
        ("large", [1_000_000, None]),
        ("nested", 7),
        ("own process", True),
        ("marker", True),
        ("alias", 2),
        ("first model", 1),
        ("mock", 0),
        ("second model", 2),
        ("map", [7]),
        ("actor", 14),
        ("inner", [1, 2]),
        ("setattr", 2),
        ("declared", 7),
        ("imported", 2),
        ("star", 2),
        ("set", "hunter2"),
        ("removed", "none"),
        ("argument", 7),
        ("default", 7),
        ("own setattr", 1),
        ("own globals", 1),
        ("restored", 1),
        ("path", "data"),
        ("caches", [2, 9]),
        ("named", "red"),
        ("machine", True),
    ],
)
def test_a_task_sees_what_a_plain_call_would(outcomes, case, result):
    assert outcomes[case] == result


@pytest.mark.parametrize("case", ["inherited", "overridden"])
def test_a_worker_on_the_same_machine_has_the_variables_of_its_program(outcomes, case):
    assert outcomes[case] == "blue"


def test_only_a_read_of_a_variable_that_has_stayed_behind_fails(monkeypatch, request):
    def number(name):
        return int(os.environ.get(name, 5))

    def with_default():
        return os.environ.setdefault("BY_DEFAULT", "50"), defaults.line_of(sys._getframe())

    request.addfinalizer(lambda: variable_guard.expect((), {}, None))
    monkeypatch.setenv("SENT", "50")
    monkeypatch.setenv("OF_NODE", "7")
    monkeypatch.setenv("BY_DEFAULT", "")
    line = with_default()[1]
    monkeypatch.delenv("BY_DEFAULT")
    variable_guard.expect(["SENT", "NOT_HERE"], {"ROUNDS": "", "OF_NODE": "", "BY_DEFAULT": line}, "Agree")
    with pytest.raises(ValueError, match="variable BY_DEFAULT"):
        os.environ.setdefault("BY_DEFAULT", "50")
    assert (number("SENT"), number("OTHER"), with_default()[0]) == (50, 5, "50")
    assert "ROUNDS" not in os.environ.copy() and {**os.environ}["OF_NODE"] == "7"
    for name in "ROUNDS", "OF_NODE", "NOT_HERE":
        with pytest.raises(ValueError, match=f"variable {name}.* Agree"):
            number(name)
