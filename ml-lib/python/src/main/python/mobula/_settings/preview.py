"""Under `mobula preview`, the first start ends the program with an answer, as `DryStart` does in Java."""

import os
import sys
from collections.abc import Iterable
from typing import NoReturn

VARIABLE = "MOBULA_PREVIEW"


def is_on() -> bool:
    return os.environ.get(VARIABLE) == "true"


def refuse_change() -> None:
    if is_on():
        raise RuntimeError(
            "This call would change the cluster, and `mobula preview` cannot show its effect. Leave out the call,"
            " or give `mobula preview` the run, the workflow or its file in place of this program"
        )


def end(lines: Iterable[str]) -> NoReturn:
    """Raises nothing, because the code after a start needs its result, and must not clean up."""
    print(*lines, sep="\n", flush=True)
    sys.stderr.flush()
    os._exit(0)
