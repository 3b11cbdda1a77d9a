"""The first argument of a workflow."""

import threading
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, timedelta, timezone
from typing import Any, Concatenate, NoReturn, ParamSpec, TypeVar

from mobula._client.reads import WorkflowGlobals
from mobula._errors import StepFailed
from mobula._flow.code_hash import code_hash, project_roots
from mobula._flow.digest import digest
from mobula._flow.workflow import Workflow
from mobula._names import target_of
from mobula._worker import ask, data, pickled

P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")

Seconds = float | timedelta

_OPTIONS = "retries retryDelayMillis timeoutMillis cpus gpus memoryBytes resources where concurrency".split()  # noqa: SIM905


class Steps:
    """The steps of a workflow. Each method returns when its step has ended.

    After a crash or a long wait the workflow's function runs again from its beginning, and each finished step returns
    its recorded result. So the code between steps must do the same each time.
    """

    def __init__(
        self, run_id: str, options: Mapping[str, object] | None = None, changed: WorkflowGlobals | None = None
    ) -> None:
        self.run_id = run_id
        self._options = dict(options or {})
        self._changed = changed
        self._thread = threading.get_ident()

    def options(
        self,
        *,
        retry: int | None = None,
        retry_delay: Seconds | None = None,
        timeout: Seconds | None = None,
        cpus: float | None = None,
        gpus: float | None = None,
        memory_bytes: int | None = None,
        resources: Mapping[str, float] | None = None,
        where: str | None = None,
        concurrency: int | None = None,
        retries: int | None = None,  # an earlier spelling of retry
    ) -> "Steps":
        """Returns steps with these options for each task: `w.options(gpus=1).task("fit", fit)`.

        By default a task has 3 retries, 1 CPU and no timeout, and a map runs up to 1,024 items at once.
        """
        self._check_thread()
        if retry is not None and retries is not None:
            raise ValueError("The option retries is an earlier spelling of retry. Give only retry")
        given = (
            retries if retry is None else retry,
            _millis(retry_delay),
            _millis(timeout),
            cpus,
            gpus,
            memory_bytes,
            resources,
            where,
            concurrency,
        )
        changes = {name: value for name, value in zip(_OPTIONS, given, strict=True) if value is not None}
        return Steps(self.run_id, self._options | changes, self._changed)

    def task(self, name: str, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Calls the function on a node, at least once. Raises StepFailed if no attempt succeeds."""
        if "concurrency" in self._options:
            raise ValueError(f"The task {name} has the option concurrency, which only a map can use")
        result: R = self._run("task", name, function, (args, kwargs), [])
        return result

    def map(
        self,
        name: str,
        items: Iterable[T],
        function: Callable[Concatenate[T, P], R],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> list[R]:
        """Runs `function(item, *args, **kwargs)` as a task for all items at once. The results have their order."""
        if isinstance(items, set | frozenset):
            raise TypeError(f"The items of the map {name} are a set, whose order differs between processes. Sort them")
        results: list[R] = self._run("map", name, function, (args, kwargs), list(items))
        return results

    def sleep(self, name: str, time: Seconds) -> None:
        """Waits without a process. A restart does not make the wait longer."""
        self._wait("sleep", name, time)

    def signal(self, name: str, timeout: Seconds | None = None) -> Any:
        """Waits for the next signal of this name, and returns its payload; None if the time is up first."""
        return self._wait("signal", name, timeout)

    def now(self) -> datetime:
        """The present time in UTC; in a replay, the time that this call returned before."""
        return datetime.fromtimestamp(0, timezone.utc) + timedelta(milliseconds=self._step("now", "now", {}))

    def random(self) -> float:
        """A random number from 0 to below 1; in a replay, the one that this call returned before."""
        return int(self._step("random", "random", {})) % 2**53 / 2**53

    def patched(self, change: str) -> bool:
        """Marks a change of the code: False in a run that has passed this place with older code, else True."""
        return bool(self._step("patched", change, {}))

    def __reduce__(self) -> NoReturn:
        raise TypeError("A task cannot start steps, so it cannot get `w`. Start them in the workflow's function")

    def _wait(self, kind: str, name: str, time: Seconds | None) -> Any:
        if self._options:
            raise ValueError(f"The {kind} {name} has options, which only tasks and maps can use")
        return self._step(kind, name, {"millis": _millis(time)})

    def _run(self, kind: str, name: str, function: object, arguments: tuple[object, object], items: list[Any]) -> Any:
        if isinstance(function, Workflow):
            raise TypeError(f"The step {name} gets a workflow. Call it with `w` as its first argument instead")
        target, roots = target_of(function), project_roots()
        call = {
            "target": target,
            "codeHash": code_hash(target, roots),
            "digest": digest(arguments, roots),
            "itemDigests": [digest(item, roots) for item in items],
        }
        may_share = bool(items) and arguments != ((), {})
        expected = self._changed.expected_by(target) if self._changed else []
        sent = (*arguments, expected) if expected else arguments
        return self._step(kind, name, {"call": call}, *(pickled(value, may_share) for value in (sent, *items)))

    def _step(self, kind: str, name: str, facts: Mapping[str, object], *values: object) -> Any:
        self._check_thread()
        options = dict.fromkeys(_OPTIONS) | self._options
        request = {"kind": kind, "name": name, "options": options, "millis": None, "call": None, **facts}
        answer = ask("step", data(request), *values)
        if "value" in answer:
            return answer["value"]
        failure = StepFailed(answer["code"], answer["message"], answer["step"], answer["types"])
        failure.__dict__["_number"] = answer["number"]
        raise failure

    def _check_thread(self) -> None:
        if threading.get_ident() != self._thread:
            raise RuntimeError("Only the workflow's own thread can start steps. Use w.map to run steps at once")


def _millis(time: Seconds | None) -> int | None:
    if time is None:
        return None
    return -(-(time if isinstance(time, timedelta) else timedelta(seconds=time)) // timedelta(milliseconds=1))
