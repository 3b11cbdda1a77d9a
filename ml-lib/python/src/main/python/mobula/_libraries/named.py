"""The variables and secrets that a call names for the workers of the work that it starts."""

import contextlib
import contextvars
import json
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from mobula._settings.variables import check_named

_FILE = ".mobula-program.json"
"""`ProgramSettings` reads it in Java."""


class Variables(NamedTuple):
    env: Mapping[str, str]
    secrets: Mapping[str, str]
    """The name of a secret for each variable."""

    def files(self, *, has_env: bool) -> dict[str, bytes]:
        """The variables of a program's work travel with its `env_vars` instead."""
        parts = {"env": self.env if has_env else {}, "secrets": self.secrets}
        named = {key: part for key, part in parts.items() if part}
        return {_FILE: json.dumps(named, sort_keys=True).encode()} if named else {}


NONE = Variables({}, {})
_present = contextvars.ContextVar("variables", default=NONE)


def checked(env: Mapping[str, str] | None, secrets: Mapping[str, str] | None) -> Variables:
    variables = Variables(dict(env or {}), dict(secrets or {}))
    check_named(*variables)
    return variables


def present() -> Variables:
    return _present.get()


@contextlib.contextmanager
def using(variables: Variables) -> Iterator[None]:
    """The work that this thread starts in this context gets them."""
    token = _present.set(variables)
    try:
        yield
    finally:
        _present.reset(token)
