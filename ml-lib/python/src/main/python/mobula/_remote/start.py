"""Java's first call to a worker for remote functions. It imports nothing that the node may lack."""

import importlib.util
import os
import sys

from mobula._remote import expected
from mobula._snapshot.reader import refuse_old_cloudpickle
from mobula._worker.errors import TargetError


def listen(path: str, python: str, program: str, namespace: str, named_variables: list[str]) -> object:
    """Returns the object whose method `serve` Java calls next."""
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
    from mobula._remote.worker import Listener

    expected.named_variables.update(named_variables)
    return Listener(path, program, namespace)
