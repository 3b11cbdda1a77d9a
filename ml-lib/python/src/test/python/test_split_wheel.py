"""Splits small wheels with the real package, and installs them with pip and uv."""

import importlib.util
import os
import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import cloudpickle
import pytest
from uv import find_uv_bin

import mobula
from mobula._snapshot import installation

spec = importlib.util.spec_from_file_location("split_wheel", Path(__file__).parents[2] / "build/split_wheel.py")
splitting = importlib.util.module_from_spec(spec)
spec.loader.exec_module(splitting)

PACKAGE = Path(mobula.__file__).parent
LAUNCHER = 'cd "${0%/*}/dist" && java/bin/java && cat lib/*.jar *.aot'
PARTS = ["mobula-part-libraries", "mobula-part-java", "mobula-part-caches"]


def whole_wheel(folder, version, build):
    """Its command prints the text `build` from the runtime, from two jars and from a cache."""
    line = f"{build}\n"
    texts = {
        "mobula": LAUNCHER,
        "LICENCES.txt": "",
        "dist/java/bin/java": f"#!/bin/sh\necho {line}",
        f"dist/lib/mobula-api-{version}.jar": line,
        "dist/lib/netty.jar": line,
        "dist/mobula-node.aot": line,
    }
    info = f"mobula-{version}.dist-info/"
    files = {f"mobula/{file.relative_to(PACKAGE)}": splitting.File(file.read_bytes()) for file in PACKAGE.rglob("*.py")}
    files |= {splitting.DIST + path: splitting.File(text.encode(), 0o100755) for path, text in texts.items()}
    metadata = f'Metadata-Version: 2.1\nName: mobula\nVersion: {version}\nRequires-Dist: other; os_name == "none"\n'
    files[info + "METADATA"] = splitting.File(metadata.encode())
    folder.mkdir()
    wheel = folder / f"mobula-{version}-py3-none-any.whl"
    splitting.write(wheel, info, files, splitting.File(b"Wheel-Version: 1.0\nRoot-Is-Purelib: true\n"))
    return wheel


@pytest.fixture
def split(tmp_path):
    def wheels(version, build):
        return splitting.split(whole_wheel(tmp_path / build, version, build), tmp_path / build)

    return wheels


class Environment:
    def __init__(self, folder, installer):
        self.folder, self.installer, self.python = folder, installer, folder / "bin/python"
        subprocess.run([sys.executable, "-m", "venv", "--without-pip", folder], check=True)
        (self.packages,) = folder.glob("lib/*/site-packages")
        (self.packages / "cloudpickle").symlink_to(Path(cloudpickle.__file__).parent)

    def pip(self, *words):
        pip = [sys.executable, "-m", "pip", "--python", self.python, "--no-input", *words]
        uv = [find_uv_bin(), "--no-cache", "pip", *words, "--python", self.python]
        subprocess.run(pip if self.installer == "pip" else uv, check=True, env=os.environ | {"PIP_YES": "1"})

    def install(self, *words):
        self.pip("install", "--no-index", *(["--no-compile"] if self.installer == "pip" else []), *words)

    def run(self):
        ended = subprocess.run([self.python, "-IBm", "mobula"], capture_output=True, text=True)
        return ended.stderr if ended.returncode else ended.stdout.split()


@pytest.fixture(params=["pip", "uv"])
def environment(request, tmp_path):
    return Environment(tmp_path / "venv", request.param)


def test_one_installation_brings_all_parts_also_in_place_of_a_whole_wheel(environment, split, tmp_path):
    environment.install(whole_wheel(tmp_path / "first", "1.0", "first"))
    assert environment.run() == ["first"] * 4

    environment.install("--upgrade", "--find-links", split("2.0", "second")[0].parent, "mobula")
    assert environment.run() == ["second"] * 4

    environment.install(*split("3.0", "third"))
    assert environment.run() == ["third"] * 4
    assert len(list(environment.packages.rglob("*.jar"))) == 2

    environment.install(whole_wheel(tmp_path / "fourth", "4.0", "fourth"))
    environment.pip("uninstall", *PARTS)
    assert environment.run() == ["fourth"] * 4


def test_a_missing_part_or_one_of_another_build_stops_the_command(environment, split):
    environment.install(*split("1.0", "first"))
    environment.pip("uninstall", "mobula-part-caches")
    environment.install("--force-reinstall", split("1.0", "second")[1])
    assert "are missing or from another build: mobula-part-libraries, mobula-part-caches." in environment.run()


def test_a_wheel_above_the_limit_fails_the_build(split, tmp_path, monkeypatch):
    largest = max(wheel.stat().st_size for wheel in split("1.0", "fits"))
    monkeypatch.setattr(splitting, "MAX_WHEEL_BYTES", largest // 2)
    with pytest.raises(SystemExit, match=r"mobula-1\.0-py3-none-any\.whl has [\d,]+ bytes, and PyPI takes at most"):
        split("1.0", "large")
    assert len(list((tmp_path / "large").iterdir())) == 1


def test_no_part_travels_to_the_nodes_with_a_programs_packages(split, tmp_path):
    packages = tmp_path / "site-packages"
    for wheel in split("1.0", "first"):
        with ZipFile(wheel) as archive:
            archive.extractall(packages)
    (packages / "mobula_extras").mkdir()
    installation.collect([packages], tmp_path / "copy")
    assert os.listdir(tmp_path / "copy/packages/00/site-packages") == ["mobula_extras"]
