"""The files of an upload."""

import os
import subprocess
import zipfile

import pytest

import mobula
from mobula._client import listing
from mobula._client.archive import pack
from mobula._worker.flow import describe


def packed(folder, extra=None):
    with pack(folder, extra or {}) as file, zipfile.ZipFile(file) as content:
        return [(name, content.read(name).decode()) for name in content.namelist()]


def names(folder):
    return [name for name, _ in packed(folder) if not name.startswith(".mobula/upload/")]


def test_the_archive_has_the_files_that_git_keeps(project):
    lists = {".gitignore": "*.csv", ".git/info/exclude": "own"}
    folder = project(dict.fromkeys(["é.py", "tracked.csv", "other.csv", "own"], "") | lists)
    subprocess.run("git init -q && git add -f tracked.csv", shell=True, cwd=folder, check=True)
    assert names(folder) == [".gitignore", "tracked.csv", "é.py"]


def test_an_empty_folder_has_no_files(project):
    assert names(project({})) == []


def test_a_list_in_another_encoding_is_refused(project):
    folder = project({"a": ""})
    (folder / ".mobulaignore").write_text("a", "utf-16")
    with pytest.raises(mobula.MobulaError, match=r"\.mobulaignore is not in UTF-8"):
        names(folder)


def test_an_upload_works_after_the_death_of_its_jvm(project):
    assert names(project({"a": ""})) == ["a"]
    listing._jvm.process.kill()
    listing._jvm.process.wait()
    assert names(project({"b": ""})) == ["a", "b"]


def test_secrets_and_environments_stay_and_requirements_travel_whatever_the_rules_say(project):
    left = [".env", "lib/.env", "lib/__pycache__/a.pyc", "env/pyvenv.cfg", "env/a.py", "base/conda-meta/a", "big.pkl"]
    rules = {".gitignore": "*.pkl\n*.lock\n.*ignore", ".mobulaignore": "!small.pkl"}
    assert names(project(dict.fromkeys([*left, "small.pkl", "uv.lock"], "") | rules)) == ["small.pkl", "uv.lock"]


def test_a_project_that_its_repository_ignores_has_its_files(project):
    assert names(project({".git/HEAD": "", ".gitignore": "work/\n*.py", "work/ml/a.py": ""}) / "work/ml") == ["a.py"]


def test_links_are_followed_and_extra_files_replace_those_of_the_folder(project):
    root = project({"ml/input.json": "old", "shared/tools.py": "code"})
    (root / "ml/lib").symlink_to(root / "shared")
    (root / "ml/dangling").symlink_to(root / "gone")
    os.mkfifo(root / "ml/pipe")
    os.utime(root / "shared/tools.py", (0, 0))  # older than any date of a zip file

    expected = [("lib/tools.py", "code"), ("input.json", "new"), (".mobula/upload/chosen", "")]
    assert packed(root / "ml", {"input.json": b"new"}) == expected


def test_a_link_to_a_folder_around_it_is_refused(project):
    root = project({"lib/a.py": ""})
    (root / "lib/up").symlink_to(root)
    with pytest.raises(mobula.MobulaError, match="lib/up leads to a folder that contains it"):
        names(root)


def test_a_huge_folder_is_refused_with_its_largest_files(project):
    root = project({"data/a.bin": "", "data/b.bin": "", "fit.py": ""})
    os.truncate(root / "data/a.bin", 13 << 20)
    os.truncate(root / "data/b.bin", 500 << 20)
    with pytest.raises(mobula.MobulaError, match=r"data/b.bin \(500 MiB\), data/a.bin \(13 MiB\).* \.mobulaignore"):
        names(root)


def test_an_upload_has_the_suffixes_of_each_ignored_folder_that_can_be_read_whole(project):
    names = ["a/x.CSV", "a/in.d/y.json", "bare/x", "c.log", "linked/x.csv"]
    folder = project({".gitignore": "*/\n*.log"} | dict.fromkeys(names, ""))
    (folder / "linked/other").symlink_to(folder / "a")

    entries = dict(packed(folder))[".mobula/upload/ignored"].split("\0")
    assert entries == ["a//csv/d/json", "bare//", "c.log", "linked/"]


def test_an_upload_describes_the_files_and_requirements_that_stay_behind(project, capsys):
    ignores = {".gitignore": "data/\n*.log\n__pycache__", ".mobulaignore": "*.log", "data/a.csv": "", "a.log": ""}
    files = dict(packed(project(ignores | {"../.git/HEAD": "", "../requirements.txt": "numpy"})))

    assert (files[".mobula/upload/ignored"], files[".mobula/upload/requirements.txt"]) == ("data//csv", "numpy")
    [note] = capsys.readouterr().err.splitlines()
    assert "does not get data/, which Git ignores" in note


def test_a_missing_package_names_the_file_that_lists_the_packages(project):
    project({"needy.py": "import not_installed", "requirements.txt": "six"})
    assert "from the requirements.txt in or above" in describe("needy:flow")["mistake"]["message"]
