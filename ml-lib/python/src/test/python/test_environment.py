"""The cloudpickle with which workers load a program's code."""

import subprocess
import sys

import cloudpickle
import pytest

from mobula._snapshot import CLOUDPICKLE_FILE, environment, reader


def test_the_copy_works_without_installed_packages(tmp_path):
    (tmp_path / "copy.zip").write_bytes(environment.files()[CLOUDPICKLE_FILE])
    load = "import pickle, sys; sys.path.append('copy.zip'); print(pickle.load(sys.stdin.buffer)())"
    command = [sys.executable, "-I", "-S", "-c", load]
    assert subprocess.check_output(command, cwd=tmp_path, input=cloudpickle.dumps(lambda: 7)) == b"7\n"


def test_an_old_version_is_named(monkeypatch):
    monkeypatch.setattr(cloudpickle, "__version__", "2.2.1")
    with pytest.raises(RuntimeError, match=r"has cloudpickle 2\.2\.1"):
        reader.require_cloudpickle()
