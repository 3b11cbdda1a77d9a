"""Whether the launcher of an installed wheel selects its AOT cache."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from mobula import _aot

JAR = "dist/lib/mobula-api.jar"


@pytest.fixture
def root(tmp_path, monkeypatch, pytestconfig):
    """The folder `_dist` as an installer leaves it, with a `java` that prints its arguments."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    root = tmp_path.resolve() / "installed"
    files = [JAR, "dist/cached-jars/mobula-api.jar", "dist/mobula-python.aot", "dist/java/bin/java", "bin/common.sh"]
    for name in files:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).touch(0o755)
    (root / "dist/java/bin/java").write_text('#!/bin/sh\necho "$@"')
    for script in ("mobula", "bin/common.sh"):
        shutil.copy(pytestconfig.rootpath / script, root / script)
    _aot.seal(root)
    for seconds, name in enumerate(files):
        os.utime(root / name, (seconds, seconds))
    return root


@pytest.fixture
def read_only(root, monkeypatch):
    """Permissions would not stop the owner of the files from setting their times."""

    def utime(file, times, original=os.utime):
        if root in Path(file).parents:
            raise PermissionError(file)
        original(file, times)

    monkeypatch.setattr(os, "utime", utime)


def uses_cache(root):
    command = ["bash", root / "mobula", "run", "io.mobula.python.remote.ProgramMain"]
    return f"-XX:AOTCache={root}/dist/mobula-python.aot" in subprocess.check_output(command, text=True)


def test_the_first_start_restores_the_times_and_adds_no_file(root, tmp_path):
    files = set(tmp_path.rglob("*"))
    assert not uses_cache(root)
    assert _aot.prepared(root) == root
    assert uses_cache(root)
    assert set(tmp_path.rglob("*")) == files


@pytest.mark.parametrize("changed", [JAR, "dist/lib/added.jar", "dist/jars.seal"])
def test_a_changed_installation_starts_without_the_cache(root, changed):
    (root / changed).write_text("changed")
    assert not uses_cache(_aot.prepared(root))


def test_a_read_only_installation_starts_from_one_copy_until_a_jar_changes(root, read_only, tmp_path):
    copy = _aot.prepared(root)
    assert uses_cache(copy.resolve())
    assert _aot.prepared(root) == copy
    assert list(tmp_path.glob("cache/mobula/wheels/*")) == [copy]

    (root / JAR).write_text("changed")
    assert _aot.prepared(root) == root


@pytest.mark.parametrize("cache", ["/dev/null", "relative"])
def test_a_read_only_installation_also_starts_without_a_cache_folder(root, read_only, monkeypatch, cache):
    monkeypatch.setenv("XDG_CACHE_HOME", cache)
    assert not uses_cache(_aot.prepared(root))
