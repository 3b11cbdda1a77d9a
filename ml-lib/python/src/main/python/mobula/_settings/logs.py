"""The level of the program's log, which its workers take over."""

import sys

_DEFAULT_LEVEL = 30


def level() -> int:
    return sys.modules["logging"].root.level if "logging" in sys.modules else _DEFAULT_LEVEL


def set_level(wanted: int) -> None:
    """Shows the lines of `logging` that the program would show. Adds no handler, so `basicConfig` still works."""
    if wanted >= _DEFAULT_LEVEL:
        return
    import logging  # slow to import

    logging.root.setLevel(max(1, wanted))
    if logging.lastResort is not None:
        logging.lastResort.setLevel(max(1, wanted))
        logging.lastResort.setFormatter(logging.Formatter(logging.BASIC_FORMAT))
