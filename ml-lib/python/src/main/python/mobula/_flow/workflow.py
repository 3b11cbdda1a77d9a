"""The decorator that makes a function a workflow."""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Concatenate, Generic, ParamSpec, TypeVar

from mobula._names import signature_of
from mobula._values.plain import is_json

if TYPE_CHECKING:
    from mobula._flow.steps import Steps

P = ParamSpec("P")
R = TypeVar("R")

_NO_STEPS: Any = object()
_INPUT_TYPES: tuple[type, ...] = (str, int, float, bool, list, dict)
"""In the place of `w`, these are a mistake. Any other object may be the stand-in of a test."""
_TYPES = {"str": "TEXT", "int": "INTEGER", "float": "NUMBER", "bool": "BOOLEAN", "list": "LIST", "dict": "OBJECT"}


class Workflow(Generic[P, R]):
    """A function whose progress is on disk. `mobula.start` starts it, and another workflow can call it with its `w`."""

    def __init__(self, function: Callable[Concatenate[Steps, P], R]) -> None:
        if not inspect.isfunction(function):
            raise TypeError(f"A workflow must be a function, and {function!r:.100} is none. Define it with `def`")
        name = function.__name__
        if inspect.iscoroutinefunction(function) or inspect.isgeneratorfunction(function):
            raise TypeError(
                f"The workflow {name} must be a plain function. Remove `async` or `yield`; w.map runs steps at once"
            )
        parameters = list(signature_of(function).parameters.values())
        if not parameters or any(p.kind not in (p.POSITIONAL_OR_KEYWORD, p.KEYWORD_ONLY) for p in parameters[1:]):
            raise TypeError(f"The workflow {name} must take `w` and then inputs with names, as in `def {name}(w, day)`")
        self._function: Callable[Concatenate[Steps, P], R] = function
        self.signature = inspect.Signature(parameters[1:])
        functools.update_wrapper(self, function)

    def __call__(self, w: Steps = _NO_STEPS, /, *args: P.args, **kwargs: P.kwargs) -> R:
        if w is _NO_STEPS or type(w) in _INPUT_TYPES:
            name = self._function.__name__
            raise TypeError(
                f"{name} is a workflow. Start it with mobula.start({name}, …), or call {name}(w, …) in another workflow"
            )
        return self._function(w, *args, **kwargs)

    def input(self, *args: P.args, **kwargs: P.kwargs) -> dict[str, Any]:
        """The arguments by the names of their parameters."""
        return dict(self.signature.bind(*args, **kwargs).arguments)


def inputs_of(workflow: Workflow[..., Any]) -> list[dict[str, object]]:
    """Its parameters, each as a `PythonFlow.Input` in Java."""
    return [_input(parameter) for parameter in workflow.signature.parameters.values()]


def _input(parameter: inspect.Parameter) -> dict[str, object]:
    annotation = parameter.annotation
    text = annotation if isinstance(annotation, str) else getattr(annotation, "__name__", "")
    is_required = parameter.default is parameter.empty
    fallback = parameter.default if is_json(parameter.default) else None
    kind = "ANY" if "|" in text else _TYPES.get(text.partition("[")[0], "ANY")
    return {"name": parameter.name, "type": kind, "required": is_required, "fallback": fallback}


def require_workflow(value: object) -> None:
    if not isinstance(value, Workflow):
        raise TypeError(f"{value!r:.100} is not a workflow. Put @mobula.workflow before its definition")


def workflow(function: Callable[Concatenate[Steps, P], R]) -> Workflow[P, R]:
    """Makes a function durable: its run continues after a crash, and repeats no step that has finished.

    The function gets `Steps`, and then its inputs.
    """
    return Workflow(function)
