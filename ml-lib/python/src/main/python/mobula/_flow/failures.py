"""Carries the exception of a task to its workflow."""

import pickle
from collections.abc import Mapping
from typing import Any

from mobula import _raised
from mobula._errors import StepFailed
from mobula._protocol.refusals import in_python_words
from mobula.exceptions import RayTaskError

NUMBER = "_number"
"""The attribute by which Java finds its own exception for a failure."""


def pack(error: BaseException) -> bytes:
    return _raised.pickled(error.cause if isinstance(error, RayTaskError) else error, pickle.dumps)


def read(answer: Mapping[str, Any]) -> BaseException:
    """A StepFailed, which is also of the class that the task has raised. A step's saved arguments may name this."""
    plain = StepFailed(answer["code"], in_python_words(answer["message"]), answer["step"], answer["types"])
    vars(plain)[NUMBER] = answer["number"]
    try:
        cause = pickle.loads(answer["raised"])
    except Exception:  # the failure has no pickle, or an edit has removed its class
        return plain
    plain.cause = cause
    if not _raised.keeps_its_class(cause):
        return plain
    methods = {"__str__": lambda _: str(plain), "__reduce__": lambda _: (read, (dict(sorted(answer.items())),))}
    both = _raised.of_both_classes(cause, StepFailed, vars(plain), methods)
    return plain if both is None else both
