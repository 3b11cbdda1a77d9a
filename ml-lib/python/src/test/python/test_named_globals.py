"""Without consent, only the changed globals that the sent code names travel. One script runs all cases."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

import mobula
from mobula._settings import stand_ins

CONFIG = """
import functools
RATE = TOKEN = DEPTH = None
LIMITS, MODELS = {}, {}
HEADERS = {"token": TOKEN}

class Database:
    PASSWORD = SIZE = None

class Model:
    def predict(self):
        return RATE

def register(function):
    return MODELS.setdefault(function.__name__, function)

@register
def linear():
    return RATE

@functools.cache
def scale():
    return RATE

def limits(given=LIMITS):
    return given

def log_in():
    return TOKEN
"""

MAIN = """
import json, sys, mobula, config
from mobula._remote.values import pack
from mobula._settings import changes, named_globals
from mobula._snapshot import sent_code

config.RATE, config.TOKEN, config.DEPTH, config.Database.PASSWORD, config.Database.SIZE = 2, "a", 3, "b", 4
config.LIMITS["rows"] = config.log_in()
import late

def imports():
    from config import RATE
    return RATE

def named(value):
    sent_code.is_noting, sent_code.codes, sent_code.names = True, set(), set()
    pack(eval(value), "It")
    return sorted(place.path[-1] for place in named_globals.among(changes.log.all(), changes.log.epochs))

print(json.dumps({case: named(case) for case in sys.argv[1:]}))
"""

CASES = {
    "lambda: 1": [],
    "lambda: config.HEADERS": [],
    "lambda: config.RATE": ["RATE"],
    "lambda: getattr(config, 'RATE')": ["RATE"],
    "lambda: config.MODELS['first']()": ["RATE"],
    "lambda: config.Database.SIZE": ["SIZE"],
    "lambda: late.twice()": ["DEPTH"],
    "imports": ["RATE"],
    "config.scale": ["RATE"],
    "config.limits": ["LIMITS"],
    "[config.Model()]": ["RATE"],
    "mobula.remote(config.log_in)": ["TOKEN"],
}


@pytest.fixture(scope="module")
def outcomes(tmp_path_factory):
    folder = tmp_path_factory.mktemp("project")
    late = "from config import DEPTH as LEVELS\ndef twice(): return 2 * LEVELS"
    for name, text in {"config": CONFIG, "late": late, "main": MAIN}.items():
        (folder / f"{name}.py").write_text(text)
    variables = os.environ | {"PYTHONPATH": str(Path(mobula.__file__).parents[1])}
    return json.loads(subprocess.check_output([sys.executable, folder / "main.py", *CASES], env=variables))


@pytest.mark.parametrize("sent", CASES)
def test_sent_code_takes_along_the_globals_that_it_names(outcomes, sent):
    assert outcomes[sent] == CASES[sent]


@pytest.mark.parametrize("use", [str, repr, int, open, lambda one: isinstance(one, str), lambda one: one in ["a"]])
def test_the_use_of_a_withheld_value_names_the_remedy(use):
    with pytest.raises(RuntimeError, match="Agree"):
        use(*stand_ins.for_arguments(1, "Agree"))
