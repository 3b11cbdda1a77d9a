"""Finds the globals of modules and the command line that code reads, for workers that import it anew."""

import json
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from mobula._names import MAIN, is_interactive
from mobula._settings import checksums, start
from mobula._settings.outline import UNKNOWN
from mobula._settings.parts import ANY_NAME
from mobula._settings.reads import ARGUMENT_READERS, Global, Project
from mobula._snapshot.module_path import is_installed

if TYPE_CHECKING:
    from mobula._snapshot.writer import Snapshot

_MAX_NAMED = 20


class StepStart(NamedTuple):
    """The start of work whose workers get the program's command line."""

    is_sweep: bool
    retried: str | None
    """The id of the run that it continues."""
    sends_unread_arguments: bool = True
    """False if the command line should travel only with code that reads it, because it is a part of cache keys."""


OTHER_WORK = StepStart(is_sweep=False, retried=None, sends_unread_arguments=False)


class CodeReads:
    """The reads of the function `module:name`. It runs none of the code."""

    def __init__(self, target: str, folder: Path, snapshot: "Snapshot | None") -> None:
        self._target, self.project = target, Project(folder)
        self.code, self.imports = self.project.walks(target, snapshot.versions if snapshot else {})
        self.main = self.project.walk_main(self.code, self.imports)
        self.is_parsed_by_value = snapshot is not None and not snapshot.words.isdisjoint(ARGUMENT_READERS)
        self._paths = {
            one: sorted(self.code.read[one])
            for one in sorted(self.code.read.keys() - self.code.written.keys())
            if self.project.modules[one[0]].by_name[one[1]] and (one[0], ANY_NAME) not in self.code.written
        }
        written = self._paths.keys() & (self.main.written if self.main else ())
        self.from_arguments = {one for one in self._paths if sys.argv[1:] and self.project.comes_from_arguments(one)}
        """The globals that the import computes from the command line."""
        self._covers_arguments = self.from_arguments - written
        self.with_checksums: set[Global] = set()
        """The globals for which `checksums.FILE` tells different values apart."""
        self._checksums = [entry for one in sorted(written | self.from_arguments) for entry in self._checksums_of(one)]

    def _checksums_of(self, one: Global) -> list[checksums.Expected]:
        if (module := self.project.loaded(one)) is None:
            return []
        is_changed_by_import = one in self.imports.written
        paths = [
            path for path in self._paths[one] if is_changed_by_import or self.project.difference(one, path) == UNKNOWN
        ]
        texts = {path: checksums.text_of(module, path, self.project.folder) for path in paths}
        if texts and all(text and not re.search("<lambda>|<locals>", text) for text in texts.values()):
            self.with_checksums.add(one)
        return [(one[0], path, start.checksum_of_text(text)) for path, text in texts.items() if text]

    def withhold_arguments(self) -> None:
        """Drops the checksums of the globals that come from the command line."""
        self._checksums = [one for one in self._checksums if (one[0], one[1][0]) not in self.from_arguments]

    def arguments(self, step: StepStart) -> list[str]:
        """The command line for the workers. Empty if it is that of a tool, such as Jupyter or pytest."""
        if not (step.sends_unread_arguments or self.is_parsed_by_value or self.code.reads_arguments):
            return []
        main = sys.modules[MAIN]
        if not (is_interactive(main) or is_installed(Path(getattr(main, "__file__", None) or ""))):
            return sys.argv[1:]
        if self.code.reads_arguments and sys.argv[1:]:
            note("The code reads the command line, but gets only that of a script. Pass the values as arguments")
        return []

    def files(
        self, step: StepStart, arguments: list[str], of_start: Mapping[str, object], digests: Sequence[object] = ()
    ) -> dict[str, bytes]:
        """The file that counts as code has the digests of the sent values. The other has the entries for `start`."""
        counted: dict[str, object] = {self._target: self._checksums, "sent values": digests}
        is_covered = self._covers_arguments and self._covers_arguments <= self.with_checksums
        counts = self.is_parsed_by_value or (self.code.reads_arguments and not is_covered)
        if counts and (own := _without_id(arguments, step.retried)):
            counted["command line"] = start.checksum_of_text(repr(own))
        reads = [(one, path) for one, paths in self._paths.items() for path in paths] if step.is_sweep else []
        loaded = [(one[0], path, self.project.loaded(one)) for one, path in reads]
        data = [(name, path, module and start.checksums_of(module, path)) for name, path, module in loaded]
        data = [one for one in data if one[2] != start.NO_NUMBERS]
        of_start = {"arguments": [], "globals": data, **of_start} if of_start or data else {}
        return json_files({checksums.FILE: {key: one for key, one in counted.items() if one}, start.FILE: of_start})


def json_files(contents: Mapping[str, object]) -> dict[str, bytes]:
    """Leaves out the empty ones."""
    return {name: json.dumps(content, sort_keys=True).encode() for name, content in contents.items() if content}


def _without_id(arguments: list[str], id: str | None) -> list[str]:
    """Leaves out `--retry fit-1` and `--retry=fit-1`, which only a later start of a script can have."""
    kept: list[str] = []
    for word in arguments:
        if re.sub(r"^-[^=]*=", "", word) != id:
            kept.append(word)
        elif word == id and kept and kept[-1].startswith("-"):
            kept.pop()
    return kept


def note(text: str) -> None:
    print(f"mobula: {text}", file=sys.stderr, flush=True)


def listed(names: Sequence[str]) -> str:
    return ", ".join(names[:_MAX_NAMED]) + f" and {len(names) - _MAX_NAMED} more" * (len(names) > _MAX_NAMED)
