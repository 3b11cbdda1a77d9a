"""Finds the globals of modules, the variables and the command line that code reads, for workers that import it anew."""

import json
import re
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from mobula._names import MAIN, is_interactive
from mobula._settings import checksums, start
from mobula._settings.reads import ARGUMENT_READERS, Comparison, Reads, comparison_of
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


class CodeSettings(NamedTuple):
    reads: Reads
    files: dict[str, bytes]
    """By these files, a worker gets the command line and checks its imports."""


def code_settings(
    target: str | None, folder: Path, snapshot: "Snapshot | None", step: StepStart | None
) -> CodeSettings:
    """The target is `module:name`, or None for a YAML file."""
    comparison = None if target is None else comparison_of(target, folder, snapshot.versions if snapshot else {})
    reads = Reads(set(), [], [], []) if comparison is None else comparison.now()
    reads.variables.update(snapshot.variables if snapshot else ())
    expected: dict[str, object] = {str(target): reads.expected} if reads.expected else {}
    of_start: dict[str, object] = {}
    if step is not None and comparison is not None:
        is_parsed_by_value = snapshot is not None and not snapshot.words.isdisjoint(ARGUMENT_READERS)
        is_sent = step.sends_unread_arguments or is_parsed_by_value or comparison.reads_arguments
        arguments = _arguments(comparison) if is_sent else []
        of_start = _start_facts(arguments, comparison, step)
        if arguments:
            covered = comparison.from_arguments()
            is_covered = covered and covered.isdisjoint(reads.doubtful)  # by the checksums of those globals
            counts = is_parsed_by_value or (comparison.reads_arguments and not is_covered)
            if counts and (own := _without_id(arguments, step.retried)):
                expected["command line"] = checksums.checksum_of_text(repr(own))
            reads.doubtful[:] = [name for name in reads.doubtful if name not in covered]
    return CodeSettings(reads, json_files({checksums.FILE: expected, start.FILE: of_start}))


def json_files(contents: Mapping[str, object]) -> dict[str, bytes]:
    """Leaves out the empty ones."""
    return {name: json.dumps(content, sort_keys=True).encode() for name, content in contents.items() if content}


def refusals_of_globals(reads: Reads) -> list[str]:
    """Prints a note for the globals that cannot be compared."""
    if reads.doubtful:
        note(f"The code reads {listed(reads.doubtful)}, which this program may have changed. {checksums.REMEDY}")
    if reads.changed:
        return [f"The code reads {listed(reads.changed)}, which this program has changed. {checksums.REMEDY}"]
    return []


def _arguments(comparison: Comparison) -> list[str]:
    """Empty if the command line is that of a tool, such as Jupyter or pytest."""
    main = sys.modules[MAIN]
    file = Path(getattr(main, "__file__", None) or "")
    if not (is_interactive(main) or is_installed(file)):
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


def listed(names: Sequence[str]) -> str:
    return ", ".join(names[:_MAX_NAMED]) + f" and {len(names) - _MAX_NAMED} more" * (len(names) > _MAX_NAMED)
