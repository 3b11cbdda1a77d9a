"""The parts of a notebook's run that need no papermill."""

import json
import os
import sys

import pytest

from mobula._worker import notebook

STARTED = {"papermill": {"start_time": "2026-01-02T03:04:05"}}
WAITING = {"papermill": {"start_time": None}}


@pytest.fixture(autouse=True)
def variables(monkeypatch):
    monkeypatch.setattr(os, "environ", {"JUPYTER_PATH": "/of/the/user"})


@pytest.mark.parametrize(("spec", "name"), [({}, "python3"), ({"name": "My Env/1", "language": "python"}, "my_env_1")])
def test_this_interpreter_is_the_kernel_whichever_the_author_had(tmp_path, spec, name):
    assert notebook.install_kernel({"metadata": {"kernelspec": spec}}, tmp_path) == name
    assert json.loads((tmp_path / "kernels" / name / "kernel.json").read_text())["argv"][0] == sys.executable
    assert os.environ["JUPYTER_PATH"] == f"{tmp_path}:/of/the/user"


def test_a_notebook_in_another_language_keeps_its_kernel(tmp_path):
    assert notebook.install_kernel({"metadata": {"kernelspec": {"name": "ir", "language": "R"}}}, tmp_path) is None
    assert list(tmp_path.iterdir()) == []


def test_a_failure_names_the_cell_as_its_author_counts_it(tmp_path, capsys):
    cells = [{"tags": ["papermill-error-cell-tag"]}, {}, STARTED, STARTED | {"tags": ["injected-parameters"]}]
    cells += [STARTED, WAITING]
    (tmp_path / "out.ipynb").write_text(json.dumps({"cells": [{"metadata": cell} for cell in cells]}))
    error = Exception()
    error.ename, error.evalue, error.traceback = "KeyError", "'age'\nmore", ["\x1b[0;31mKeyError\x1b[0m", "'age'"]

    assert notebook.report("a.ipynb", error, tmp_path / "out.ipynb") == "KeyError: 'age' (in cell 3 of a.ipynb)"
    assert capsys.readouterr().err == "KeyError\n'age'\n"


def test_a_failure_before_the_first_cell_names_only_the_notebook(tmp_path):
    assert notebook.report("a.ipynb", OSError("no kernel"), tmp_path / "out.ipynb") == "OSError: no kernel (in a.ipynb)"


def test_a_missing_papermill_is_named_with_the_remedy(tmp_path, monkeypatch):
    monkeypatch.setitem(sys.modules, "papermill", None)
    assert "Add papermill and ipykernel to the requirements" in notebook.run("a.ipynb", tmp_path)
