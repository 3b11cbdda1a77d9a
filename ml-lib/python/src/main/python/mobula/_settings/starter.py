"""Tells the settings of a program from the other environment variables."""

import re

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
