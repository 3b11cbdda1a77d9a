"""Checks environment variables, and tells the settings of a program from the others."""

import re
from collections.abc import Mapping

from mobula._errors import MobulaError

_PREFIX = "MOBULA_"
_KNOWN = ("ADDRESS", "TOKEN", "PROJECT", "CONFIG", "DIR")
_LETTERS_PER_EDIT = 5
_OF_MACHINE = re.compile(
    r"PATH|HOME|USER|LOGNAME|SHELL|(OLD)?PWD|SHLVL|_|LANG|TZ|TMPDIR|DISPLAY|COLORTERM|WINDOWID|LINES|COLUMNS|PS1|STY"
    r"|LS_COLORS|CUDA_VISIBLE_DEVICES|(?i:(https?|no|all)_proxy)|(TERM|ITERM|TMUX|VIRTUAL_ENV).*"
    r"|(MOBULA|UV|LC|XDG|SSH|DBUS|JAVA|JDK|SSL_CERT|GNOME|VSCODE|PYCHARM|PYTEST|KMP)_.*"
)
_OF_NODE = re.compile(r"HOSTNAME|TZDIR|CUDA_DEVICE_ORDER|PYTHON.*|(LD|CONDA|SLURM|KUBERNETES)_.*|.*_NUM_THREADS")
"""Each node, or Mobula, gives a worker its own values of these variables."""


def travels(name: str) -> bool:
    """Whether the workers of a program should have its value of this variable."""
    return is_setting(name) and not _OF_NODE.fullmatch(name)


def is_setting(name: str) -> bool:
    """Whether a variable may be a setting of the program. The others describe the machine, the terminal or Mobula."""
    return not _OF_MACHINE.fullmatch(name)


def refuse_misspelt(environment: Mapping[str, str]) -> None:
    """For those that would choose the cluster, as `MisspeltVariables` does in Java.

    Other names with the prefix may be the user's own. Kubernetes sets those with an address for its services.
    """
    for name, value in sorted(environment.items()):
        if not name.startswith(_PREFIX) or value.startswith(("tcp://", "udp://")):
            continue
        if re.sub(r"_?\d", "", name.removeprefix(_PREFIX)) in _KNOWN:  # as MOBULA_ADDRESS2 for a second cluster
            continue
        for right in _KNOWN:
            is_close = _is_within(name.removeprefix(_PREFIX), right, len(right) // _LETTERS_PER_EDIT)
            if is_close and _PREFIX + right not in environment:
                raise MobulaError(
                    "CONFIG_INVALID",
                    f"{name} is no variable of Mobula. Did you mean {_PREFIX}{right}? If not, give it another name",
                )


def _is_within(one: str, other: str, edits: int) -> bool:
    """An edit adds, removes or replaces a letter, or swaps two neighbours."""
    if one == other or edits == 0:
        return one == other
    if one[:1] == other[:1]:
        return _is_within(one[1:], other[1:], edits)
    rests = [(one[1:], other), (one, other[1:]), (one[1:], other[1:])]
    if one[:2] == other[:2][::-1]:
        rests.append((one[2:], other[2:]))
    return any(_is_within(*rest, edits - 1) for rest in rests)


def check_named(env: Mapping[str, str], secrets: Mapping[str, str]) -> None:
    """Checks the variables and secrets that a program names for its workers."""
    for option, variables in (("env", env), ("secrets", secrets)):
        for name, value in variables.items():
            if not (isinstance(name, str) and isinstance(value, str)):
                raise TypeError(f"{option}[{name!r}] is a {type(value).__name__}. Names and values must be texts")
            if not name or "=" in name or "\0" in name + value:
                raise ValueError(f"{option}[{name!r}] cannot be a variable: it has no name, or has = or NUL in it")
    if both := env.keys() & secrets.keys():
        raise ValueError(f"Both env and secrets have {', '.join(sorted(both))}. Leave out one of them")
