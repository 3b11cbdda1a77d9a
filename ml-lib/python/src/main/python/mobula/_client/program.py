"""Decides which settings of this program travel with its code, and names those that stay behind."""

import logging
import os
import sys
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from mobula._libraries.settings import StepStart, code_settings, json_files, listed, note, refusals_of_globals
from mobula._settings.reads import Reads
from mobula._settings.starter import Starter, is_setting

if TYPE_CHECKING:
    from mobula._snapshot.writer import Snapshot

_FILE = ".mobula-program.json"
"""`ProgramSettings` reads it in Java."""

_VARIABLE_REMEDY = (
    'Send a value with connect(env={"NAME": value}). Store a password with `mobula secret set`,'
    ' and send it with connect(secrets={"NAME": "its-name"})'
)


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
        found = code_settings(target, folder, snapshot, step)
        self._check_reads(found.reads, named)
        settings: dict[str, object] = {"env": dict(self.env), "secrets": dict(self.secrets)}
        if self.starter is not None:
            settings["unset"] = sorted((self.starter.differing() & self.starter.checksums.keys()) - named)
            # The hash of a file's project is in cache keys, so its settings have only what is needed.
            if target is not None or self.starter.interpreter != sys.executable:
                settings["interpreter"] = sys.executable
        if target is not None and logging.root.level < logging.WARNING:
            settings["logLevel"] = max(1, logging.root.level)
        settings = {key: value for key, value in settings.items() if value}
        return json_files({_FILE: settings}) | found.files

    def _check_reads(self, reads: Reads, named: Collection[str]) -> None:
        own = {name for name in os.environ if is_setting(name) and name not in named}
        staying = own if self.starter is None else own & self.starter.differing()
        read = sorted(reads.variables & staying)
        refusals = refusals_of_globals(reads)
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
