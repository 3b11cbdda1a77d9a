"""The modules, variables and files that count for a saved sweep of a script."""

import importlib
import os

import pytest

from mobula._libraries.surroundings import surroundings
from mobula._settings import start
from mobula._snapshot.code_hash import names_in
from mobula._snapshot.module_path import own_roots
from mobula._snapshot.writer import Snapshot


def around(function, folder):
    texts = set()
    snapshot = Snapshot(
        folder, lambda one: texts.add(os.fspath(one)) if isinstance(one, str | os.PathLike) else None, own_roots()
    )
    snapshot.add(function)
    return surroundings(snapshot, texts)


@pytest.mark.parametrize(
    ("file", "text", "counts"),
    [
        ("shop/rates.py", "import far\nprint(2)\ndef rate(): return 1", True),
        ("shop/rates.py", "import far\ndef rate(): return 1\nprint(1)", True),
        ("shop/rates.py", "import far\nprint(1)  # a comment\ndef rate(): return 1", False),
        ("shop/__init__.py", "print()", True),
        ("../shared/far.py", "print()", True),
        ("plugin.py", "print()", True),
        ("unused.py", "print()", False),
    ],
)
def test_each_statement_of_a_used_module_counts(project, monkeypatch, file, text, counts):
    def fit():
        from shop.rates import rate

        return rate(), importlib.import_module("plugin")

    empty = dict.fromkeys(["shop/__init__.py", "../shared/far.py", "plugin.py", "unused.py"], "")
    folder = project(empty | {"shop/rates.py": "import far\nprint(1)\ndef rate(): return 1"})
    monkeypatch.syspath_prepend(folder.parent / "shared")
    before = around(fit, folder).versions
    project({file: text})
    assert (around(fit, folder).versions != before) == counts


def test_paths_come_from_the_code_its_modules_and_its_variables(project, monkeypatch):
    named = ["a.csv", "day1.npy", "images/1.png", "shop/table.txt", "of-variable.txt", "../outer.txt", "child.py"]
    folder = project(dict.fromkeys([*named, "results.csv"], "1") | {"shop/io.py": "NAME = 'table.txt'"})
    monkeypatch.setenv("DATA", "of-variable.txt")
    variable, root = "DATA", folder.parent

    def fit(n):
        from shop.io import NAME

        return NAME, "a.csv", "day*.npy", f"images/{n}", os.environ[variable], root / "outer.txt", "child.py", "/", "."

    found = around(fit, folder)
    assert found.paths() == sorted(os.path.normpath(folder / name.removesuffix("/1.png")) for name in named)
    assert "the variable DATA" in found.versions


def test_a_named_folder_that_has_a_used_module_counts_with_its_other_files(project):
    folder = project({"data/load.py": "", "data/unused.py": "", "data/day/1.csv": "1"})

    def fit():
        from data import load

        return load, os.listdir("data")

    assert around(fit, folder).paths() == [str(folder / "data/day/1.csv")]


@pytest.mark.parametrize(("target", "is_read"), [("job:fit", False), ("job:tuned", True), ("options:*", False)])
def test_the_command_line_counts_only_for_code_that_reaches_its_reader(project, target, is_read):
    options = "import sys\nRATE = 1\nWORDS = sys.argv[1:]\nDEPTH = len(WORDS)"
    job = "import options\ndef fit(): return options.RATE\ndef tuned(): return options.DEPTH"
    assert ("argv" in names_in([target], (project({"options.py": options, "job.py": job}),)).words) == is_read


def test_trials_get_checksums_of_the_programs_globals_only_with_consent(project):
    project({"login.py": "PIN = int('4711')"})
    checksums = start.checksums_of(importlib.import_module("login"), ["PIN"])
    assert start.describe([("login", "PIN")], has_consent=True) == [("login", ["PIN"], checksums)]
    assert start.describe([("login", "PIN")], has_consent=False) == [("login", ["PIN"], None)]
