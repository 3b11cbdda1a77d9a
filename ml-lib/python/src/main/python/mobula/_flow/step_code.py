"""Identifies the function of a step, whether it has a name or not."""

import functools
import inspect
from pathlib import Path
from typing import NamedTuple

from mobula._names import has_name, label_of, target_of
from mobula._snapshot.code_hash import code_hash, hash_of
from mobula._snapshot.reader import require_cloudpickle


class StepCode(NamedTuple):
    target: str
    """`module:name`. For a function that travels by value it is only a label, such as `:lambda`."""
    hash: str
    by_value: object
    """The function, which must be pickled with the arguments. None if the worker can resolve the target."""
    captured: str
    """The digest of the values that the function holds, to be appended to that of the arguments. It may be empty."""
    uses: list[str]
    """The named code that the task runs, for `ChangedGlobals`."""


def step_code(function: object, roots: tuple[Path, ...]) -> StepCode:
    """A lambda's source and globals count as its code, and the variables of its closure as arguments."""
    if not callable(function):
        raise TypeError(f"{function!r:.100} cannot be called. Give the function itself, and its arguments after it")
    if has_name(function):
        target = target_of(function)
        return StepCode(target, code_hash(target, roots), None, "", [target])
    require_cloudpickle()
    from mobula._snapshot.versions import Describer, captured_by

    if isinstance(function, functools.partial):
        inner = step_code(function.func, roots)
        held = Describer(roots).of((function.args, function.keywords, inner.captured))
        return StepCode(inner.target, inner.hash, function, hash_of(held, roots), inner.uses + held.uses)
    if inspect.isfunction(function):
        code, held = Describer(roots).of_body(function), Describer(roots).of(captured_by(function))
    else:
        code = held = Describer(roots).of(function)
    label = f":{label_of(function)}"
    return StepCode(label, hash_of(code, roots), function, hash_of(held, roots), code.uses + held.uses)
