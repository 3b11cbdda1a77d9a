"""Decides which settings of this program travel with its code, and names those that stay behind."""

import argparse
import logging
import os
import pickle
import re
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from mobula._libraries.settings import CodeReads, StepStart, json_files, listed, note
from mobula._remote import received_settings, stored_changes
from mobula._remote.stored_changes import OF_PROGRAM, StoredChange
from mobula._settings import changes, defaults, main_part, parts
from mobula._settings.reads import Global, Walk
from mobula._settings.selection import Selected, Selector
from mobula._settings.starter import Starter, is_setting, travels

if TYPE_CHECKING:
    from mobula._snapshot.writer import Snapshot

_FILE = ".mobula-program.json"
"""`ProgramSettings` reads it in Java."""

_MAX_VALUE_BYTES = 16 << 20

_VARIABLE_REMEDY = (
    'Send a value with connect(env={"NAME": value}). Store a password with `mobula secret set`,'
    ' and send it with connect(secrets={"NAME": "its-name"})'
)
_CONSENT_REMEDY = "To send it, put the line 'send = variables' into the project's .mobulaproject"
_UNREAD_REMEDY = "It travels only with code that names sys.argv or parse_args. Pass the values as arguments"


class Program(NamedTuple):
    env: Mapping[str, str]
    secrets: Mapping[str, str]
    starter: Starter | None
    """The program that has started the cluster with `connect()`. It may be this one."""
    is_local: bool = False
    """Whether the cluster is on this machine."""

    def files_for(
        self, target: str | None, folder: Path, snapshot: "Snapshot | None", step: StepStart
    ) -> dict[str, bytes]:
        """The files with the settings, if there are any. The target is `module:name`, or None for a YAML file."""
        named = {*self.env, *self.secrets}
        if target is None and named:
            raise ValueError("A file names its own variables and secrets. Use a client without env and secrets for it")
        settings: dict[str, object] = {"env": dict(self.env), "secrets": dict(self.secrets)}
        if self.starter is not None:
            settings["unset"] = sorted((self.starter.differing() & self.starter.checksums.keys()) - named)
            # The hash of a file's project is in cache keys, so its settings have only what is needed.
            if target is not None or self.starter.interpreter != sys.executable:
                settings["interpreter"] = sys.executable
        if target is not None and logging.root.level < logging.WARNING:
            settings["logLevel"] = max(1, logging.root.level)
        files = json_files({_FILE: {key: value for key, value in settings.items() if value}})
        staying = {name for name in os.environ if is_setting(name) and name not in named}
        if self.starter is not None and (staying := staying & self.starter.differing()):
            note(f"The code does not get this program's variables {listed(sorted(staying))}. {_VARIABLE_REMEDY}")
        return (
            files if target is None else files | self._files_of_code(CodeReads(target, folder, snapshot), step, staying)
        )

    def _files_of_code(self, reads: CodeReads, step: StepStart, staying: set[str]) -> dict[str, bytes]:
        arguments = [] if _only_reads_options(reads, step) else reads.arguments(step)
        of_start: dict[str, object] = {"arguments": arguments} if arguments else {}
        is_read = reads.is_parsed_by_value or reads.code.reads_arguments or reads.imports.reads_arguments
        if arguments and not is_read:
            of_start = {"withheld": [len(arguments), _UNREAD_REMEDY]}
        elif arguments and not self._may_send_arguments(reads.project.folder):
            of_start = {"withheld": [len(arguments), _CONSENT_REMEDY]}
            reads.withhold_arguments()
        selector = _selector(reads)
        selected = {one.place: one for one in _changed_globals(reads, selector, has_arguments=bool(arguments))}
        versions = [version for one in selected.values() for version in _with_epochs(one)]
        sent = stored_changes.pack(versions, reads.project.folder, list(reads.project.modules), _MAX_VALUE_BYTES)
        if names := [parts.name_of(*one.place) for one in sent if not one.problem]:
            note(f"This program's values of {listed(list(dict.fromkeys(names)))} are stored with the code")
        epochs = {name: epoch for name, epoch in changes.log.epochs.items() if name in reads.project.modules}
        unnamed = selector.unnamed((name, key) for name, one in selector.watched.items() for key in one.with_defaults)
        settings = received_settings.NONE._replace(
            changes=sent + stored_changes.withhold(unnamed, OF_PROGRAM),
            epochs=epochs | ({reads.project.main: 0} if reads.project.main else {}),
            withheld=defaults.origins(filter(travels, staying)),
            remedy=_VARIABLE_REMEDY,
            rule="note" if self.starter is None else "error",
        )

        def counts(one: StoredChange) -> bool:
            """The sweep of an earlier release has saved only the checksum of a value that may be the default."""
            has_checksum = (one.place.module, one.place.path[0]) in reads.with_checksums
            return selected[one.place].is_certain or not (step.sends_unread_arguments and has_checksum)

        digests = [(parts.name_of(*one.place), one.digest) for one in filter(counts, sent)]
        files = reads.files(step, arguments if "arguments" in of_start else [], of_start, digests)
        return files | {received_settings.FILE: pickle.dumps(settings, 5)}

    def _may_send_arguments(self, folder: Path) -> bool:
        """`Consent` reads the same line in Java. Any other text counts as a refusal."""
        if self.is_local and os.environ.get("MOBULA_FILES") != "copy":
            return True
        file = next(filter(Path.is_file, (one / ".mobulaproject" for one in (folder, *folder.parents))), None)
        lines = re.findall(r"^\s*send\s*=([^#\n]*)", file.read_text("utf-8-sig", "replace") if file else "", re.M)
        return "variables" in map(str.strip, "".join(lines[-1:]).split(","))


def _only_reads_options(reads: CodeReads, step: StepStart) -> bool:
    """Whether single options can travel in place of the command line, which may have a password."""
    values = [getattr(reads.project.loaded(one), one[1], None) for one in reads.from_arguments]
    are_options = bool(values) and all(isinstance(value, argparse.Namespace) for value in values)
    return are_options and not (step.sends_unread_arguments or reads.is_parsed_by_value)


def _changed_globals(reads: CodeReads, selector: Selector, *, has_arguments: bool) -> Iterator[Selected]:
    for one in [] if has_arguments else sorted(reads.from_arguments):
        if module := reads.project.loaded(one):
            for part in (parts.find(module, path) for path in sorted(reads.code.read[one])):
                yield Selected(changes.Place(one[0], part.path), part.value, True, True, False)
    for found in selector.select(reads.code.read):
        name, path = found.place  # a script often makes an equal value again, which must not discard saved trials
        differs = name != reads.project.main or reads.project.difference((name, path[0]), path).has_changed
        yield found if differs else found._replace(is_certain=False)


def _selector(reads: CodeReads) -> Selector:
    unseen = {one for one in reads.code.read if changes.log.epochs.get(one[0]) == 0}
    later = {(one.place.module, one.place.path[0]) for one in changes.log.all() if not one.is_of_import}
    top_of_script = Walk(reads.project)
    top_of_script.scan_imports(name for name in reads.imports.imported if name == reads.project.main)
    script = {reads.project.main: main_part.watched} if reads.project.main and main_part.watched else {}
    written = reads.main.written if reads.main else {}  # watching misses a write into an object such as a tensor
    unseen |= {one for one, paths in written.items() if one[0] in script and max(map(len, paths)) > 1}

    def is_repeated(one: Global, path: parts.Steps) -> bool:
        return one[0] not in script and (top_of_script if one in later else reads.imports).writes(one, path)

    watched = changes.log.watched() | script
    return Selector(reads.project, reads.code, reads.imports, reads.main, watched, is_repeated, unseen)


def _with_epochs(selected: Selected) -> list[tuple[Selected, int]]:
    """A module that was imported after a change has seen that value, as with `from config import RATE`."""
    module, path = selected.place
    logged = [one for one in changes.log.all() if one.place.module == module and parts.overlap(one.place.path, path)]
    earlier = [one for one in logged[:-1] if one.place == selected.place and one.value is not changes.AS_IMPORTED]
    last = selected, logged[-1].epoch if logged else OF_PROGRAM
    return [*((selected._replace(value=one.value), one.epoch) for one in earlier), last]
