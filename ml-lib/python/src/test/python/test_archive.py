"""The files of an upload."""

import os
import subprocess
import zipfile

import pytest

import mobula
from mobula._client import archive
from mobula._client.archive import pack

NAMES = [
    *["m.log", "top", "x1.txt", "w1.txt", "#1", "!a", "a b", "end ", "[a", "é.txt", "a+b"],
    *["s/keep.log", "s/top", "s/data/f", "t/data", "a/z", "a/b/c/z", "deep/e/f"],
]


def packed(folder, extra=None):
    with pack(folder, extra or {}) as file, zipfile.ZipFile(file) as content:
        return [(name, content.read(name).decode()) for name in content.namelist()]


def names(folder):
    return [name for name, _ in packed(folder) if not name.startswith(".mobula/upload/")]


@pytest.fixture(scope="module")
def repository(tmp_path_factory):
    folder = tmp_path_factory.mktemp("repository")
    for name in NAMES:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).touch()
    subprocess.run(["git", "init", "-q"], cwd=folder, check=True)
    return folder


@pytest.mark.parametrize(
    "rules",
    [
        "*.log\n!keep.log\n/top\ndata/\na/**/z\n[x-y]?.txt\n\\#1\ndeep/**",
        "#1\n\n\\!a\na b  \nend\\ \na+b",
        "\ufefftop\r\né.*\r\n",
        "[!x]1.txt\n[z-a]*.log",
        "[[:lower:]][[:digit:]].txt\n[[:punct:]t][![:alpha:]]\na[[:space:]]b\n[[:nothing:]]*",
        "/a[!x]z\n/s[+-9]top",
        "**/c\ns/*\n!s/data",
        "s/\n!s/top\na*z\n/*/data",
        "*\n!*/\n!z",
    ],
)
@pytest.mark.parametrize("part", [".", "a"])
def test_the_archive_has_the_files_that_git_keeps(repository, rules, part):
    (repository / ".gitignore").write_bytes(rules.encode())
    listing = ["git", "ls-files", "-z", "--others", "--exclude-per-directory=.gitignore"]
    kept = subprocess.check_output(listing, cwd=repository / part, encoding="utf-8").split("\0")[:-1]
    assert names(repository / part) == sorted(kept)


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

    assert packed(root / "ml", {"input.json": b"new"}) == [("lib/tools.py", "code"), ("input.json", "new")]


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


def test_too_many_files_are_refused_and_not_cut(project, monkeypatch):
    monkeypatch.setattr(archive, "_MAX_FILES", 2)
    assert names(project({"a": "", "b": ""})) == ["a", "b"]
    with pytest.raises(mobula.MobulaError, match="more than 2 files"):
        names(project({"c": "", "d": ""}))


def test_an_upload_has_the_suffixes_of_each_ignored_folder_that_can_be_read_whole(project, monkeypatch):
    monkeypatch.setattr(archive, "_MAX_FILES", 3)
    names = ["a/x.CSV", "a/in.d/y.json", "bare/x", "c.log", "linked/x.csv", *(f"many/{n}.csv" for n in range(4))]
    folder = project({".gitignore": "*/\n*.log"} | dict.fromkeys(names, ""))
    (folder / "linked/other").symlink_to(folder / "a")

    with archive.pack(folder, {}) as file:
        entries = zipfile.ZipFile(file).read(".mobula/upload/ignored").decode().split("\0")
    assert entries == ["a//csv/d/json", "bare//", "c.log", "linked/", "many/"]
