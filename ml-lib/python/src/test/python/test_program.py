"""The settings of a program: those that travel with its code, and those that stay behind."""

import json
import logging
import sys
import types

import pytest

import mobula
from mobula._client import cluster
from mobula._settings import starter
from mobula._worker.flow import describe

STARTED = {"id": "job-1", "state": "succeeded", "run": "flow-1", "mistakes": [], "notes": [], "output": []}
FLOW = """
import mobula
@mobula.workflow
def flow(w): pass
if __name__ == "__main__":
    mobula.connect(**OPTIONS).start(flow)
"""


@pytest.fixture
def start(project, server, monkeypatch):
    """Runs a program as `python job.py` would, and returns the settings in its upload."""
    server.answers["/definitions"] = STARTED

    def start(**options):
        folder = project({"job.py": FLOW})
        program = types.ModuleType("__main__")
        vars(program).update(__file__=str(folder / "job.py"), OPTIONS=options)
        monkeypatch.setitem(sys.modules, "__main__", program)
        exec(FLOW, vars(program))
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


def test_a_named_variable_travels(start, started_by_another, monkeypatch, capsys):
    assert start() == {"interpreter": sys.executable}

    monkeypatch.setenv("STAGE", "prod")
    assert start(env={"STAGE": "prod"})["env"] == {"STAGE": "prod"}
    assert capsys.readouterr().err == ""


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
    start, started_by_another, monkeypatch, tmp_path
):
    (tmp_path / "supervisor.json").write_text('{"pid": 8}')
    monkeypatch.setenv("STAGE", "prod")

    assert start() == {}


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
    assert "does not get data/, which Git ignores" in note


def test_a_missing_package_names_the_file_that_lists_the_packages(project, monkeypatch):
    folder = project({"needy.py": "import not_installed", "requirements.txt": "six"})
    monkeypatch.chdir(folder)
    monkeypatch.syspath_prepend(folder)
    assert "from the requirements.txt in or above" in describe("needy:flow")["mistake"]["message"]
