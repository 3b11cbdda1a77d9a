"""Describes the steps with a body for Java's `StepRequest`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from mobula._client.reads import WorkflowGlobals
from mobula._flow import options
from mobula._flow.code_hash import code_hash, project_roots
from mobula._flow.digest import digest
from mobula._flow.options import Options
from mobula._flow.workflow import Workflow
from mobula._names import target_of
from mobula._worker import pickled

Code = Callable[..., object] | str
Arguments = tuple[tuple[object, ...], Mapping[str, object]]


class Request(NamedTuple):
    kind: str
    name: str
    facts: dict[str, object]
    values: Sequence[object]
    restore: Callable[[Any], Any] = lambda result: result
    """Turns the recorded result into the one that the workflow gets."""


class Requests(NamedTuple):
    """Makes the requests of steps with the given options."""

    given: Options
    changed: WorkflowGlobals | None

    def task(self, name: str, function: object, arguments: Arguments) -> Request:
        options.refuse(self.given, options.OF_MAP_ONLY, f"task {name}", "which only a map can use")
        return self._call("task", name, function, arguments, [])

    def map(self, name: str, items: Iterable[object], function: object, arguments: Arguments) -> Request:
        if isinstance(items, set | frozenset):
            raise TypeError(f"The items of the map {name} are a set, whose order differs between processes. Sort them")
        return self._call("map", name, function, arguments, list(items))

    def _call(self, kind: str, name: str, function: object, arguments: Arguments, items: list[object]) -> Request:
        if isinstance(function, Workflow):
            raise TypeError(f"The step {name} gets a workflow. Call it with `w` as its first argument instead")
        chosen = self.given
        target, roots = target_of(function), project_roots()
        call = {
            "target": target,
            "codeHash": code_hash(target, roots),
            "digest": digest((*arguments, *options.variables(chosen)), roots),
            "itemDigests": [digest(item, roots) for item in items],
        }
        may_share = bool(items) and arguments != ((), {})
        expected = self.changed.expected_by(target) if self.changed else []
        sent = (*arguments, expected) if expected else arguments
        values = [pickled(value, may_share) for value in (sent, *items)]
        return Request(kind, name, {"call": call, "options": options.for_java(chosen, f"{kind} {name}")}, values)
