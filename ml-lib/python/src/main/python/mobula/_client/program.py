"""Decides which settings of this program travel with its code, and names those that stay behind."""

import json
import logging
import os
import re
import sys
import sysconfig
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from mobula._client.archive import listed
from mobula._names import MAIN, is_interactive
from mobula._settings import checksums, start
from mobula._settings.reads import Comparison, Reads, comparison_of
from mobula._settings.starter import Starter, is_setting

if TYPE_CHECKING:
    from mobula._snapshot.writer import Snapshot

_FILE = ".mobula-program.json"
"""`ProgramSettings` reads it in Java."""

_VARIABLE_REMEDY = (
    'Send a value with connect(env={"NAME": value}). Store a password with `mobula secret set`,'
    ' and send it with connect(secrets={"NAME": "its-name"})'
)


class StepStart(NamedTuple):
    """The start of a sweep or a training run, whose workers get the program's command line."""

    is_sweep: bool
    retried: str | None
    """The id of the run that it continues."""


class Program(NamedTuple):
    env: Mapping[str, str]
    secrets: Mapping[str, str]
    starter: Starter | None
    """The program that has started the cluster with `connect()`. It may be this one."""

    def files_for(
        self, target: str | None, folder: Path, snapshot: "Snapshot | None", step: StepStart | None
    ) -> dict[str, bytes]:
        """The files with the settings, if there are any. The target is `module:name`, or None for a YAML file."""
        named = {*self.env, *self.secrets}
        if target is None and named:
            raise ValueError("A file names its own variables and secrets. Use a client without env and secrets for it")
        versions = snapshot.versions if snapshot else {}
        comparison = None if target is None else comparison_of(target, folder, versions)
        reads = Reads(set(), [], [], []) if comparison is None else comparison.now()
        reads.variables.update(snapshot.variables if snapshot else ())
        expected: dict[str, object] = {str(target): reads.expected} if reads.expected else {}
        of_start: dict[str, object] = {}
        if step is not None and comparison is not None:
            arguments = _arguments(comparison)
            of_start = _start_facts(arguments, comparison, step)
            if arguments:
                covered = comparison.from_arguments()
                is_covered = covered and covered.isdisjoint(reads.doubtful)  # by the checksums of those globals
                if comparison.reads_arguments and not is_covered and (own := _without_id(arguments, step.retried)):
                    expected["command line"] = checksums.checksum_of_text(repr(own))
                reads.doubtful[:] = [name for name in reads.doubtful if name not in covered]
        self._check_reads(reads, named)
        settings: dict[str, object] = {"env": dict(self.env), "secrets": dict(self.secrets)}
        if self.starter is not None:
            settings["unset"] = sorted((self.starter.differing() & self.starter.checksums.keys()) - named)
            # The hash of a file's project is in cache keys, so its settings have only what is needed.
            if target is not None or self.starter.interpreter != sys.executable:
                settings["interpreter"] = sys.executable
        if target is not None and logging.root.level < logging.WARNING:
            settings["logLevel"] = max(1, logging.root.level)
        settings = {key: value for key, value in settings.items() if value}
        files = {_FILE: settings, checksums.FILE: expected, start.FILE: of_start}
        return {name: json.dumps(content, sort_keys=True).encode() for name, content in files.items() if content}

    def _check_reads(self, reads: Reads, named: Collection[str]) -> None:
        own = {name for name in os.environ if is_setting(name) and name not in named}
        staying = own if self.starter is None else own & self.starter.differing()
        read = sorted(reads.variables & staying)
        refusals = []
        if reads.changed:
            refusals.append(
                f"The code reads {listed(reads.changed)}, which this program has changed. {checksums.REMEDY}"
            )
        if reads.doubtful:
            note(f"The code reads {listed(reads.doubtful)}, which this program may have changed. {checksums.REMEDY}")
        if read and self.starter is None:
            note(f"The code gets {listed(read)} from its node, and not from this program. {_VARIABLE_REMEDY}")
        elif read:
            refusals.append(
                f"The code reads the variable {listed(read)}, and the cluster was started without this program's value."
                f" {_VARIABLE_REMEDY}"
            )
        if refusals:
            raise ValueError("\n".join(refusals))
        if staying and self.starter is not None:
            note(f"The code does not get this program's variables {listed(sorted(staying))}. {_VARIABLE_REMEDY}")


def _arguments(comparison: Comparison) -> list[str]:
    """Empty if the command line is that of a tool, such as Jupyter or pytest."""
    main = sys.modules[MAIN]
    file = Path(getattr(main, "__file__", None) or "")
    is_installed = bool({"site-packages", "dist-packages"} & {*file.parts})
    if not (is_interactive(main) or is_installed or file.is_relative_to(sysconfig.get_path("stdlib"))):
        return sys.argv[1:]
    if comparison.reads_arguments and sys.argv[1:]:
        note("The code reads the command line, but gets only that of a script. Pass the values in with_")
    return []


def _start_facts(arguments: list[str], comparison: Comparison, step: StepStart) -> dict[str, object]:
    reads = comparison.loaded() if step.is_sweep else []
    globals_ = [(name, path, module and start.checksums_of(module, path)) for name, path, module in reads]
    globals_ = [one for one in globals_ if one[2] != start.NO_NUMBERS]
    return {"arguments": arguments, "globals": globals_} if arguments or globals_ else {}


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
