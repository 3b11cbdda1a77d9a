"""The paths that a step names, and the packages of its modules."""

import dataclasses
import functools
import os
from pathlib import Path

import pytest

from mobula._worker import reads


@dataclasses.dataclass(slots=True)
class Settings:
    source: object


def test_paths_are_found_within_containers_objects_and_closures():
    held = "/in/closure"
    circle = ["/in/list", "plain text", "a/b", 3]
    circle.append(circle)
    value = {
        "~/key": Settings(Path("/in/slot")),
        "q": "from '/in/query'",
        "f": functools.partial(lambda: held),
        1: circle,
    }
    assert set(reads._texts(value)) == {"/in/closure", "/in/list", "/in/slot", "~/key", "from '/in/query'"}


def test_a_module_belongs_to_the_package_that_has_its_name_or_lists_it(tmp_path):
    site = tmp_path / "site-packages"
    for name in ("rates-1.0.dist-info", "py_yaml-6.0.dist-info"):
        (site / name).mkdir(parents=True)
    (site / "py_yaml-6.0.dist-info/RECORD").write_text("yaml/__init__.py,,\n")
    assert reads._owners_of(f"{site}/rates.py") == (f"{site}/rates-1.0.dist-info",)
    assert reads._owners_of(f"{site}/yaml/inner/x.py") == (f"{site}/py_yaml-6.0.dist-info",)
    assert reads._owners_of(f"{site}/copied.py") is None
    assert reads._owners_of(dataclasses.__file__) == ()


def test_a_file_that_changes_after_it_was_read_is_reported_as_edited(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reads, "_used", set())
    monkeypatch.setattr(reads, "_stamps", {})
    monkeypatch.setattr(reads, "top", lambda: str(tmp_path))
    edited, same = tmp_path / "edited.csv", tmp_path / "same.csv"
    for file in (edited, same):
        file.write_text("old")
        _open(file)
    edited.write_text("longer")

    assert reads.report()["edited"] == [str(edited)]


def _open(file: Path) -> None:
    reads._note("open", (str(file), "r", os.O_RDONLY))
