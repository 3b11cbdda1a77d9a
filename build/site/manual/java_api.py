"""The parts of the reference that need a JDK and Mobula's jars: Javadoc, the commands' help, the files' schema."""

import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from manual import workflow_keys
from manual.sources import GeneratedPage

_SIGNATURES = "build/signatures/src/test/api/signatures.txt"
_TOP_LEVEL_CLASS = re.compile(r"^class \S+ (io/mobula/[\w/]+) ", re.MULTILINE)

JAVADOC_PAGE = GeneratedPage(
    "Java API",
    "java-api.md",
    '# Java API\n\nThe <a href="javadoc/index.html">Javadoc</a> has the public classes of all modules. '
    "[Compatibility](compatibility.md) says what later versions promise about them.\n",
)


@dataclass(frozen=True)
class Java:
    root: Path
    home: Path
    class_path: str

    def commands_page(self) -> GeneratedPage:
        text = "# Options of all commands\n\nThis is the `--help` of each command. [The `mobula` command](cli.md) "
        text += "explains them.\n\n" + self._run(str(self.root / "build/site/CommandHelp.java"))
        return GeneratedPage("Options of all commands", "command-help.md", text)

    def workflow_keys_page(self) -> GeneratedPage:
        """Asks the command for the schema, because the kinds of step define their keys in Java."""
        return workflow_keys.page(json.loads(self._run("io.mobula.cli.Main", "workflow", "schema")))

    def write_javadoc(self, folder: Path) -> None:
        command = [str(self.home / "bin/javadoc"), "-quiet", "-Xdoclint:none", "-notimestamp", "--no-fonts"]
        command += ["-encoding", "UTF-8", "-windowtitle", "Mobula", "-doctitle", "Mobula", "-d", str(folder)]
        # The libraries of the optional modules, such as PyTorch, are too large to download for their names.
        command += ["--ignore-source-errors", "-cp", self.class_path, *map(str, public_sources(self.root))]
        javadoc = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if not (folder / "index.html").is_file():
            raise SystemExit(f"{javadoc.stdout}mobula: javadoc has failed.")

    def _run(self, *program: str) -> str:
        command = [str(self.home / "bin/java"), "-XX:TieredStopAtLevel=1", "-Dstdout.encoding=UTF-8"]
        return subprocess.check_output([*command, "-cp", self.class_path, *program], encoding="utf-8")


def public_sources(root: Path) -> list[Path]:
    """Returns the sources of the classes that `PublicApiTest` protects, and the guides of their packages."""
    classes = set(_TOP_LEVEL_CLASS.findall((root / _SIGNATURES).read_text(encoding="utf-8")))
    names = classes | {name.rpartition("/")[0] + "/package-info" for name in classes}
    modules = sorted([*root.glob("*/src/main/java"), *root.glob("*/*/src/main/java")])
    files = ([module / f"{name}.java" for module in modules] for name in sorted(names))
    return [found for places in files if (found := next(filter(Path.is_file, places), None))]
