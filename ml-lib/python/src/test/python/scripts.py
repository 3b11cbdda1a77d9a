"""Runs whole programs, each in a process of its own."""

import os
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest
import remote_tools
from remote_tools import CLUSTER

import mobula

IMPORTS = "import os, sys, mobula\nfrom mobula import get, put\nfrom remote_tools import *\n"


@pytest.fixture
def start(tmp_path, monkeypatch):
    """Starts a script that has a module beside it, from another folder. `PIDS` is a file for notes."""
    folder = tmp_path / "project"
    folder.mkdir()
    shutil.copy(remote_tools.__file__, folder)
    monkeypatch.setenv("PYTHONPATH", str(Path(mobula.__file__).parents[1]), prepend=os.pathsep)
    monkeypatch.setenv("MOBULA_DIR", CLUSTER or str(tmp_path))
    programs = []

    def start(text, *before):
        (folder / "main.py").write_text(f"{IMPORTS}PIDS = Path({str(tmp_path / 'pids')!r})\n{textwrap.dedent(text)}")
        command = [sys.executable, "-u", *before, folder / "main.py"]
        programs.append(
            subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True, start_new_session=True)
        )
        return programs[-1]

    yield start
    for program in programs:
        with program:
            program.kill()


def lines(program):
    output = program.communicate()[0]
    assert program.returncode == 0
    return output.splitlines()
