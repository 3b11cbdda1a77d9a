"""Globals of modules and environment variables that a task would miss. One script runs all cases."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from remote_tools import CLUSTER, LIMIT_SECONDS

import mobula

PATHS = os.pathsep.join(filter(None, [str(Path(mobula.__file__).parents[1]), os.environ.get("PYTHONPATH")]))

CONFIG = """
import functools, os, pathlib

RATE = 1
SIZE = 1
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

MAIN = """
import json, os, pathlib, sys, config, defaults, mobula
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
outcomes["reader is imported"] = "mobula._remote.settings_watch" in sys.modules
script = pathlib.Path(__file__)
script.write_text("# An edit moves all lines." + os.linesep + script.read_text())
rows = remote(lambda: config.LIMITS["rows"])
colour = remote(config.colour)
case("unchanged", lambda: get([rate.remote(), rows.remote(), colour.remote()]))
config.RATE = 7
config.LIMITS["rows"].append(2)
setattr(config, "size".upper(), 2)
config.DEPTH = defaults.WIDTH = 2
case("assigned", rate)
case("map", lambda: mobula.map([1], scale))
case("actor", Scaler)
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
case("set, again", colour)
case("named", colour.options(runtime_env={"env_vars": {"LATE_COLOUR": "red"}}))
case("machine", remote(lambda: os.getenv("HOME") != "/elsewhere"))
case("inherited", remote(lambda: os.environ.get("EARLY_COLOUR")))
case("overridden", remote(lambda: config and os.environ["EARLY_COLOUR"]))
print(json.dumps(outcomes))
"""


@pytest.fixture(scope="module")
def outcomes(tmp_path_factory):
    folder = tmp_path_factory.mktemp("project")
    (folder / "config.py").write_text(CONFIG)
    (folder / "defaults.py").write_text(DEFAULTS)
    (folder / "main.py").write_text(MAIN)
    variables = {name: value for name, value in os.environ.items() if not name.startswith("MOBULA_")}
    variables |= {"PYTHONPATH": PATHS, "EARLY_COLOUR": "blue"}
    variables["MOBULA_DIR"] = CLUSTER or str(tmp_path_factory.mktemp("mobula"))
    output = subprocess.check_output([sys.executable, folder / "main.py"], env=variables, timeout=LIMIT_SECONDS)
    return json.loads(output.splitlines()[-1])


@pytest.mark.parametrize(
    ("case", "setting"),
    [
        ("assigned", "config.RATE"),
        ("map", "config.RATE"),
        ("actor", "config.RATE"),
        ("inner", "config.LIMITS['rows']"),
        ("setattr", "config.SIZE"),
        ("declared", "config.RATE"),
        ("imported", "config.DEPTH"),
        ("star", "defaults.WIDTH"),
        ("set", "the environment variable LATE_COLOUR"),
        ("set, again", "the environment variable LATE_COLOUR"),
    ],
)
def test_code_that_would_miss_a_setting_is_refused(outcomes, case, setting):
    assert f"The code reads {setting}," in outcomes[case]
    assert "hunter2" not in outcomes[case]


@pytest.mark.parametrize(
    ("case", "result"),
    [
        ("unchanged", [1, [1], "none"]),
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
def test_correct_code_runs(outcomes, case, result):
    assert outcomes[case] == result


@pytest.mark.parametrize("case", ["inherited", "overridden"])
def test_a_worker_on_the_same_machine_has_the_variables_of_its_program(outcomes, case):
    assert outcomes[case] == "blue"


def test_no_source_is_read_for_code_that_names_no_setting(outcomes):
    assert not outcomes["reader is imported"]


def test_a_program_on_the_command_line_is_checked(tmp_path):
    program = """
import os, pathlib
from mobula._remote.settings import ProgramSettings
print(*ProgramSettings(pathlib.Path()).read_by([lambda: os.getenv("COLOUR")], set()).expected().variables)
"""
    variables = os.environ | {"PYTHONPATH": PATHS, "COLOUR": "red"}
    assert subprocess.check_output([sys.executable, "-c", program], env=variables, cwd=tmp_path) == b"COLOUR\n"
