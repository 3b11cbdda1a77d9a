"""The side of Mobula that runs in a worker process. Not for users.

Java calls a function by its name, `module:name`. A role, such as a trial or a replica, is such a function: it gets
the user's target as an argument, and talks back with `ask`.
"""

from mobula._worker.calls import ask
from mobula._worker.errors import JavaError
from mobula._worker.targets import resolve
from mobula._worker.values import data, pickled

__all__ = ["JavaError", "ask", "data", "pickled", "resolve"]
