"""The settings of a program: those that travel with its code, and those that are refused or named."""

import json
import logging
import os
import re
import subprocess
import sys
import textwrap
import types
from pathlib import Path

import pytest

import mobula
from mobula._client import cluster
from mobula._settings import starter
from mobula._worker.flow import describe

STARTED = {"id": "job-1", "state": "succeeded", "run": "flow-1", "mistakes": [], "notes": [], "output": []}
FLOW = """
import os, mobula, config
from config import LIMITS
{top}
def task():
    {task}
@mobula.workflow
def flow(w): return w.task("task", task)
if __name__ == "__main__":
    {main}
    mobula.connect(**OPTIONS).start(flow)
"""


@pytest.fixture
def start(project, server, monkeypatch):
    """Runs a program as `python job.py` would, and returns the settings in its upload."""
    server.answers["/definitions"] = STARTED

    def start(task="pass", top="", main="pass", **options):
        text = FLOW.format(task=task, top=textwrap.dedent(top), main=main)
        folder = project({"job.py": text, "config.py": "RATE = 0.1\nLIMITS = {'rows': 1}"})
        program = types.ModuleType("__main__")
        vars(program).update(__file__=str(folder / "job.py"), OPTIONS=options)
        monkeypatch.setitem(sys.modules, "__main__", program)
        exec(text, vars(program))
        return json.loads(server.to("/definitions")[-1].files().get(".mobula-program.json", "{}"))

    return start


@pytest.fixture
def started_by_another(server, tmp_path, monkeypatch):
    """The cluster is one that `connect()` has started in a program with STAGE=dev and a password."""
    monkeypatch.setenv("STAGE", "dev")
    monkeypatch.setenv("DB_PASSWORD", "made-up")
    (tmp_path / "supervisor.json").write_text('{"pid": 7}')
    starter.record(tmp_path)
    monkeypatch.delenv("MOBULA_ADDRESS")
    monkeypatch.setattr(cluster, "_url", lambda *_: server.url)


@pytest.mark.parametrize(
    ("name", "top", "task", "main"),
    [
        ("job.RATE", "RATE = 0.1", "return RATE", "RATE = 0.5"),
        ("job.RATE", "RATE = 0.1\ndef helper(): return RATE", "return helper()", "RATE = 0.5"),
        ("job.RATE", "RATE: float = 0.1\ndef parse():\n  global RATE; RATE = 1", "return RATE", "parse()"),
        ("config.RATE", "", "return config.RATE", "config.RATE = 0.5"),
        ("config.RATE", "", "from config import RATE; return RATE", "config.RATE = 0.5"),
        ("config.LIMITS['rows']", "", "return LIMITS['rows']", "LIMITS.update(rows=2)"),
        ("config.LIMITS", "", "return [LIMITS[key] for key in ['rows']]", "LIMITS.update(rows=2)"),
        ("config.RATE", "", "return config.RATE", "import config as other; other.RATE = 0.5"),
    ],
)
def test_a_global_that_the_main_program_has_changed_is_refused(start, server, name, top, task, main):
    with pytest.raises(ValueError, match=re.escape(f"reads {name}, which this program has changed")):
        start(task, top, main)
    assert server.to("/definitions") == []


@pytest.mark.parametrize(
    ("top", "task", "main"),
    [
        ("RATE = 0.1", "return 1", "RATE = 0.5"),
        ("RATE = 0.1", "return RATE", "RATE = 0.1"),
        ("rate = 0.1", "rate = 2; return rate", "rate = 0.5"),
        ("SEEN = {}", "SEEN[1] = 2; return SEEN", "task()"),
        ("MODEL = None", "global MODEL; MODEL = MODEL or 1", "task()"),
        ("ALL = []\ndef known(f): ALL.append(f)\n@known\ndef other(): pass", "return ALL", "pass"),
        ("config.RATE = 0.5", "return config.RATE", "pass"),
        ("", "return LIMITS['rows'], LIMITS.get('columns')", "LIMITS['verbose'] = True"),
        ("", "return os.environ['HOME'], os.getenv('NOT_SET_ANYWHERE')", "os.getenv('STAGE')"),
    ],
)
def test_code_that_a_worker_runs_alike_starts_without_a_word(start, monkeypatch, capsys, top, task, main):
    monkeypatch.setenv("STAGE", "prod")
    assert start(task, top, main) == {}
    assert capsys.readouterr().err == ""


def test_a_change_that_cannot_be_proved_is_named(start, capsys):
    start("return LOCK", "import threading\nLOCK = threading.Lock()", "LOCK = threading.RLock()")
    assert "reads job.LOCK, which this program may have changed" in capsys.readouterr().err


SETTINGS = """
import dataclasses, pathlib
@dataclasses.dataclass
class Settings:
    rate: float = 0.1
    verbose: bool = False
    data: pathlib.Path = pathlib.Path(__file__).parent / "data"
settings = Settings()
"""
PARSER = """
import argparse
parser = argparse.ArgumentParser()
parser.add_argument("--rate", default="0.1")
parser.add_argument("--out", default="a")
args, _ = parser.parse_known_args()
"""


@pytest.mark.parametrize(
    ("name", "top", "task", "main"),
    [
        ("job.RATE", "RATE = 1 / 10", "return RATE", "RATE = 0.5"),
        ("job.Settings.rate", "class Settings: rate = 0.1", "return Settings.rate", "Settings.rate = 0.5"),
        ("job.settings.rate", SETTINGS, "return settings.rate", "settings.rate = 0.5"),
        ("job.settings", SETTINGS, "return str(settings)", "settings.rate = 0.5"),
        ("job.ALL['a']", "ALL = {}\nALL['a'] = 1", "return ALL['a']", "ALL['a'] = 2"),
        ("job.one", "def one(): pass\ndef two(): pass", "return one()", "one = two"),
        ("job.args.rate", PARSER, "return args.rate", "pass"),
        ("job.RATE", "import sys\nRATE = sys.argv[2] if sys.argv[2:] else 0.1", "return RATE", "pass"),
        (None, "RATE = 1 / 10", "return RATE", "RATE = 0.1"),
        (None, SETTINGS, "return settings.rate", "settings.verbose = True"),
        (None, SETTINGS, "return str(settings)", "settings.rate = 0.1"),
        (None, PARSER + "import time\nSTART = time.time()", "return args.out, START", "pass"),
    ],
)
def test_a_worker_refuses_a_global_that_its_import_has_made_otherwise(
    start, server, monkeypatch, tmp_path, capsys, name, top, task, main
):
    monkeypatch.setattr(sys, "argv", ["job.py", "--rate", "0.5"])
    start(task, top, main)
    assert capsys.readouterr().err == ""
    copy = tmp_path / "worker"
    for file, content in server.to("/definitions")[-1].files().items():
        (copy / file).parent.mkdir(parents=True, exist_ok=True)
        (copy / file).write_bytes(content)

    worker = subprocess.run(
        [sys.executable, "-c", "from mobula._worker.targets import resolve; resolve('job:flow')"],
        cwd=copy,
        env=os.environ | {"PYTHONPATH": str(Path(mobula.__file__).parent.parent)},
        capture_output=True,
        text=True,
        check=False,
    )

    if name is None:
        assert (worker.returncode, worker.stderr) == (0, "")
    else:
        assert f"reads {name}, which has another value in the program" in worker.stderr


@pytest.mark.parametrize(
    ("top", "task"),
    [("", "return os.environ.get('STAGE')"), ("STAGE = os.environ['STAGE']", "return STAGE")],
)
def test_a_variable_with_the_value_of_another_program_is_refused(start, started_by_another, monkeypatch, top, task):
    assert start(task, top) == {"interpreter": sys.executable}

    monkeypatch.setenv("STAGE", "prod")
    with pytest.raises(ValueError, match=r"reads the variable STAGE.*connect\(env="):
        start(task, top)
    assert start(task, top, env={"STAGE": "prod"})["env"] == {"STAGE": "prod"}


def test_one_refusal_names_all_settings_that_stay(start, started_by_another, monkeypatch):
    monkeypatch.setenv("STAGE", "prod")
    with pytest.raises(ValueError, match=r"job\.RATE.*\n.*STAGE"):
        start("return RATE, os.getenv('STAGE')", "RATE = 0.1", "RATE = 0.5")


def test_the_variables_of_another_program_are_removed_and_no_value_is_stored(
    start, started_by_another, monkeypatch, tmp_path, capsys
):
    monkeypatch.delenv("DB_PASSWORD")
    monkeypatch.setenv("STAGE", "prod")

    settings = start(secrets={"KEY": "shop-key"})

    assert (settings["unset"], settings["secrets"]) == (["DB_PASSWORD", "STAGE"], {"KEY": "shop-key"})
    assert "does not get this program's variables STAGE." in capsys.readouterr().err
    assert "made-up" not in (tmp_path / "starter.json").read_text()


def test_a_cluster_that_was_started_by_hand_has_the_variables_of_its_nodes(
    start, started_by_another, monkeypatch, tmp_path, capsys
):
    (tmp_path / "supervisor.json").write_text('{"pid": 8}')
    monkeypatch.setenv("STAGE", "prod")

    assert start("return os.getenv('STAGE')") == {}
    assert "gets STAGE from its node" in capsys.readouterr().err


def test_the_level_of_logging_travels(start, caplog):
    caplog.set_level(logging.INFO)
    assert start() == {"logLevel": logging.INFO}


def test_settings_that_could_have_no_effect_are_refused(server, project):
    with pytest.raises(TypeError, match=r"env\['N'] is a int"):
        mobula.connect(env={"N": 1})
    with pytest.raises(ValueError, match="Both env and secrets have N"):
        mobula.connect(env={"N": "1"}, secrets={"N": "n"})
    with pytest.raises(ValueError, match="A file names its own variables"):
        mobula.connect(env={"N": "1"}).start_file(project({"a.yaml": ""}) / "a.yaml")


def test_an_upload_describes_the_files_and_requirements_that_stay_behind(start, server, project, capsys):
    ignores = {".gitignore": "data/\n*.log\n__pycache__", ".mobulaignore": "*.log", "data/a.csv": "", "a.log": ""}
    project(ignores | {"../.git/HEAD": "", "../requirements.txt": "numpy"})

    start()

    files = server.to("/definitions")[-1].files()
    assert (files[".mobula/upload/ignored"], files[".mobula/upload/requirements.txt"]) == (b"data//csv", b"numpy")
    [note] = capsys.readouterr().err.splitlines()
    assert "does not get data/, which .gitignore names" in note


def test_a_missing_package_names_the_file_that_lists_the_packages(project, monkeypatch):
    folder = project({"needy.py": "import not_installed", "requirements.txt": "six"})
    monkeypatch.chdir(folder)
    monkeypatch.syspath_prepend(folder)
    assert "from the requirements.txt in or above" in describe("needy:flow")["mistake"]["message"]
