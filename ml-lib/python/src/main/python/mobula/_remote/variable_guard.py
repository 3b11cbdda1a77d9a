"""Stops a worker that reads an environment variable of which it lacks the program's value."""

import dis
import itertools
import os
import sys
import traceback
from collections.abc import Iterable, Iterator, Mapping
from types import CodeType
from typing import TYPE_CHECKING, Literal

from mobula._settings import defaults
from mobula._snapshot.module_path import is_own

Rule = Literal["program", "error", "note"]
"""The last two are for an upload: whether its code must not, or may, go on with the node's value."""

named: set[str] = set()
"""The variables that this worker has from the options of its work. They may differ from the program's own."""

_lacking: dict[str, str] = {}
"""As the argument `withheld` of `expect`."""
_settled: set[str] = set()
"""The variables that this worker has got, or that its own code has set. That code may also remove them."""
_remedy: str | None = None
_rule: Rule = "program"
_warned: set[str] = set()
_READERS = ("os", "collections.abc", __name__)

if TYPE_CHECKING:
    _Environ = os._Environ[str]
else:
    _Environ = os._Environ


class WithheldVariableError(ValueError):
    """No `KeyError`, because `os.getenv` would swallow that."""


def expect(offered: Iterable[str], withheld: Mapping[str, str], remedy: str | None, rule: Rule = "program") -> None:
    """A worker that has all values keeps the plain `os.environ`.

    Args:
        offered: the variables that the program has let travel. A node may still lack one, as if it has joined later.
        withheld: the others, as `defaults.origins` describes them. No value of the node counts for them.
    """
    global _lacking, _remedy, _rule
    _remedy, _rule = remedy, rule
    _settled.update(name for name in offered if name not in _settled and _is_present(name))
    _lacking = {name: withheld.get(name, "") for name in {*offered, *withheld} - _settled - named}
    if _lacking:
        defaults.stop_noting()
        os.environ.__class__ = _GuardedEnviron


def lacking() -> tuple[dict[str, str], str | None]:
    """The variables that this process lacks, and the remedy. Its own work must notice that lack too."""
    return _lacking, _remedy


def _is_present(name: str) -> bool:
    return os.fsencode(name) in os.environb


class _Listed(str):
    """A name from a listing of the node's variables, such as a copy for a child process."""

    __slots__ = ()

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)


class _GuardedEnviron(_Environ):
    def __getitem__(self, name: str) -> str:
        if name in _lacking and type(name) is not _Listed:
            _report(name)
        return super().__getitem__(name)

    def __iter__(self) -> Iterator[str]:
        return (_Listed(name) if name in _lacking else name for name in super().__iter__())

    def __setitem__(self, name: str, value: str) -> None:
        if _lacking.pop(name, None) is not None:
            _settled.add(name)
        super().__setitem__(name, value)

    def setdefault(self, key: str, value: str) -> str:
        if _lacking.get(key) == defaults.line_of(sys._getframe(1)):  # the program has its value from this line too
            self[key] = value
        return super().setdefault(key, value)


def _report(name: str) -> None:
    """A library may rightly use the node's own variable, such as `AWS_PROFILE`, unless the user's code names it."""
    frames = (frame for frame, _ in traceback.walk_stack(sys._getframe()))
    codes = [frame.f_code for frame in frames if frame.f_globals.get("__name__") not in _READERS]
    naming = [code for code in codes if name in code.co_consts]
    by_user = any(is_own(code.co_filename) for code in [*naming, *codes[:1]])
    text = f"{'The code' if by_user else 'A library'} reads the environment variable {name}"
    text += f", and this worker lacks the program's value. {_remedy_for(name)}"
    if by_user and (_rule == "program" or (_rule == "error" and not any(_sets(code, name) for code in naming))):
        raise WithheldVariableError(text)
    may_be_equal = _rule == "note" and _is_present(name)  # the user may have started the cluster from the same shell
    if name not in _warned and (by_user or not may_be_equal):
        _warned.add(name)
        print(f"mobula: {text}", file=sys.stderr)


def _remedy_for(name: str) -> str:
    if _rule != "program":
        return str(_remedy).replace("NAME", name)
    return (
        f"{_remedy}. Or send only this one" if _remedy else "Send it"
    ) + f' with runtime_env={{"env_vars": {{"{name}": value}}}}. To use the node\'s value, remove it from the program'


def _sets(code: CodeType, name: str) -> bool:
    """Code that supplies its own default has done so in the program too, so the program may have no other value."""
    pairs = itertools.pairwise(dis.get_instructions(code))
    return any(key.argval == name and action.opname == "STORE_SUBSCR" for key, action in pairs)
