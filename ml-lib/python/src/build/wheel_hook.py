"""Puts the launcher and the jars into the wheel, as `mobula/_dist`. On Linux, it adds Java and AOT caches (ADR 128)."""

import os
import platform
import re
import runpy
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from elftools.elf.elffile import ELFFile
from hatchling.builders.hooks.plugin.interface import BuildHookInterface

CLONE = Path(__file__).resolve().parents[4]
PACKAGE = CLONE / "ml-lib/python/src/main/python/mobula"

# Nodes run the Java code of any user, so the runtime lacks only tools, and the libraries for screens and sound.
TOOL_MODULES = re.compile(r"jdk\.(editpad|graal.*|hotspot\.agent|javadoc|jconsole|jdeps|jlink|jpackage|jshell|jstatd)")
DESKTOP_LIBRARIES = ("libawt_xawt.so", "libjawt.so", "libjsound.so", "libsplashscreen.so")
GLIBC_LIBRARIES = re.compile(r"(lib(c|dl|m|pthread|rt)|ld-linux.*)\.so\.\d+")

JAVA_NOTICE = """
The Java runtime in dist/java:

(GPL-2.0 with the Classpath Exception) OpenJDK. The folder dist/java/legal has the texts of all its licences.
jlink has made the runtime from this JDK:

"""


class DistHook(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":
            return  # the package then uses the launcher of its clone
        kind = os.environ.get("MOBULA_WHEEL")
        if kind and kind != "any":
            raise SystemExit(f"MOBULA_WHEEL is {kind!r}. Set it to 'any' for the wheel without Java, or unset it.")
        run("build the jars", CLONE / "bin/build-dist", "--no-caches")
        self._scratch = tempfile.TemporaryDirectory(prefix="mobula-wheel-")  # deleted when the build ends
        root = Path(self._scratch.name).resolve() / "mobula/_dist"
        add_jars(root)
        if not kind and sys.platform == "linux" and add_java(root):
            add_caches(root)
            build_data.update(pure_python=False, tag=f"py3-none-{platform_tag(root / 'dist/java')}")
        for file in filter(Path.is_file, root.rglob("*")):
            build_data["force_include"][str(file)] = f"mobula/_dist/{file.relative_to(root)}"


def add_jars(root: Path) -> None:
    shutil.copytree(CLONE / "dist/lib", root / "dist/lib")
    (root / "bin").mkdir()
    for script in ("mobula", "bin/common.sh", "bin/find-jdk", "bin/make-aot", "bin/warm.sh"):
        shutil.copy(CLONE / script, root / script)
    run("list the licences", CLONE / "bin/tool", "licences", root / "LICENCES.txt")


def add_java(root: Path) -> bool:
    """Returns false if this JDK cannot make a runtime. Some systems install the files for that separately."""
    jdk, runtime = Path(run("find a JDK", CLONE / "bin/find-jdk")), root / "dist/java"
    listed = run("list Java's modules", jdk / "bin/java", "--list-modules")
    modules = ",".join(name for name in re.findall(r"(\S+)@", listed) if not TOOL_MODULES.fullmatch(name))
    jlink = [jdk / "bin/jlink", "--add-modules", modules, "--no-header-files", "--no-man-pages", "--output", runtime]
    if subprocess.run(jlink).returncode:
        print(f"The jlink of {jdk} has failed, so this wheel needs a JDK where it is installed.", file=sys.stderr)
        shutil.rmtree(runtime, ignore_errors=True)
        return False
    for name in DESKTOP_LIBRARIES:
        (runtime / "lib" / name).unlink(missing_ok=True)
    run("archive Java's classes", runtime / "bin/java", "-Xshare:dump")  # for JVMs without an AOT cache
    for notice in jdk.glob("NOTICE"):
        shutil.copy(notice, runtime / "legal")
    origin = re.findall(r"(?m)^(?:IMPLEMENTOR|JAVA_RUNTIME_VERSION|SOURCE).*\n", (jdk / "release").read_text())
    with open(root / "LICENCES.txt", "a") as licences:
        licences.writelines([JAVA_NOTICE, *origin])
    return True


def add_caches(root: Path) -> None:
    """The training runs use the wheel's own runtime and jars, and none of the builder's settings."""
    runpy.run_path(str(PACKAGE / "_aot.py"))["seal"](root)
    shutil.copytree(PACKAGE, root.parent, dirs_exist_ok=True)
    program = shutil.copy(Path(__file__).with_name("common_work.py"), root.parents[1])  # it imports that copy
    variables = {name: value for name, value in os.environ.items() if not re.match("MOBULA_|.*JAVA_.*OPTIONS", name)}
    aim = "make the AOT caches, which MOBULA_WHEEL=any leaves out"
    run(aim, root / "bin/make-aot", sys.executable, program, env=variables)


def platform_tag(runtime: Path) -> str:
    """`manylinux` with the version of glibc that the runtime needs, or `linux` if it also needs other libraries."""
    binaries = [*runtime.glob("bin/*"), *runtime.rglob("*.so"), runtime / "lib/jspawnhelper"]
    libraries, versions = set(), set()
    for binary in binaries:
        with open(binary, "rb") as stream:
            elf = ELFFile(stream)
            for section in elf.iter_sections("SHT_DYNAMIC"):
                libraries.update(tag.needed for tag in section.iter_tags("DT_NEEDED"))
            for section in elf.iter_sections("SHT_GNU_verneed"):
                versions.update(version.name for _, needed in section.iter_versions() for version in needed)
    libraries -= {binary.name for binary in binaries}
    minors = [re.match(r"GLIBC_2\.(\d+)", version) for version in versions if version.startswith("GLIBC_")]
    if all(map(GLIBC_LIBRARIES.fullmatch, libraries)) and all(minors):
        return f"manylinux_2_{max(int(minor[1]) for minor in minors)}_{platform.machine()}"
    return f"linux_{platform.machine()}"


def run(aim: str, *command: str | Path, env: dict[str, str] | None = None) -> str:
    """Returns the output of the command. Ends the build if the command fails."""
    ended = subprocess.run(command, env=env, stdout=subprocess.PIPE, text=True, errors="replace")
    if ended.returncode:
        raise SystemExit(f"{ended.stdout}Could not {aim}. The lines above say why.")
    return ended.stdout.strip()
