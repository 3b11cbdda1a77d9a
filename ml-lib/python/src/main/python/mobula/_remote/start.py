"""Java's first call to a worker for remote functions. It imports nothing that the node may lack."""

import importlib.util
import sys

from mobula._snapshot.reader import refuse_old_cloudpickle
from mobula._worker.errors import TargetError


def listen(path: str, python: str, program: str, namespace: str) -> object:
    """Returns the object whose method `serve` Java calls next."""
    own = "{}.{}".format(*sys.version_info)
    if own != python:
        raise TargetError(
            f"The program runs in Python {python}, but this node's {sys.executable} is {own}, and pickled functions"
            " need the same version. Install it on the nodes, or name it in the project's .python-version"
        )
    if importlib.util.find_spec("cloudpickle") is None:
        raise TargetError(f"This node's {sys.executable} lacks cloudpickle. Install it, or add it to the requirements")
    refuse_old_cloudpickle()
    from mobula._remote.worker import Listener

    return Listener(path, program, namespace)
