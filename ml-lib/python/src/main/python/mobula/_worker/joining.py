"""Java's first call to a worker of a Python program. It imports nothing that the node may lack."""

import importlib.util
import os
import signal
import sys

from mobula._errors import TargetError
from mobula._protocol import connection
from mobula._remote import variable_guard
from mobula._snapshot.reader import refuse_old_cloudpickle
from mobula._values import moved_paths
from mobula._worker import processes


def join(python: str, program: str, namespace: str, named_variables: list[str]) -> None:
    own = "{}.{}".format(*sys.version_info)
    interpreter = f"{sys.executable} on the host {os.uname().nodename}"
    if own != python:
        raise TargetError(
            f"The program runs in Python {python}, but {interpreter} is {own}, and pickled functions"
            " need the same version. Install it on the nodes, or name it in the project's .python-version"
        )
    if importlib.util.find_spec("cloudpickle") is None:
        raise TargetError(
            f"{interpreter} lacks cloudpickle. List the program's packages in a requirements.txt beside it,"
            " or install them and cloudpickle on every node"
        )
    refuse_old_cloudpickle()
    variable_guard.named.update(named_variables)
    assert connection.active is not None
    connection.active.program, connection.active.namespace = program, namespace
    processes.split_output()
    signal.signal(signal.SIGINT, signal.default_int_handler)


def set_arguments(arguments: list[str]) -> None:
    sys.argv[1:] = map(moved_paths.here, arguments)
