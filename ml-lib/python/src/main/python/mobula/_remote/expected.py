"""A worker's check that it has the globals and environment variables of its program. `settings` is the other side."""

import os
from pathlib import Path
from typing import NamedTuple

from mobula._settings import checksums

named_variables: set[str] = set()
"""The variables that this worker has from `env_vars`. They may differ from the program's own."""


def checksum_of_variable(name: str) -> str | None:
    value = os.environ.get(name)
    return None if value is None else checksums.checksum_of_text(value)


def refusal_of_variables(checksums_in_program: dict[str, str]) -> str | None:
    for name, wanted in checksums_in_program.items():
        if name not in named_variables and checksum_of_variable(name) != wanted:
            return (
                f"The code reads the environment variable {name}, and this worker lacks the program's value. Pass"
                f' it as an argument, or send it with runtime_env={{"env_vars": {{"{name}": value}}}} in init() or'
                " options(). To use the node's value, remove the variable from the program"
            )
    return None


class ExpectedSettings(NamedTuple):
    """Has only short checksums of the values, which may be passwords."""

    folder: str
    globals: list[checksums.Expected]
    variables: dict[str, str]

    def refusal(self, own_folder: str | None) -> str | None:
        """Call it after the imports of the code, which may set both kinds of values."""
        # A path may lie in the program's folder or in this worker's copy.
        in_either = (checksums.unlike(self.globals, Path(one).resolve()) for one in (self.folder, own_folder) if one)
        changed = sorted(set.intersection(*map(set, in_either)))
        if refusal := refusal_of_variables(self.variables):
            return refusal
        if changed:
            return f"The code reads {', '.join(changed)}, which has another value in the program. {checksums.REMEDY}"
        return None
