"""The first argument of a workflow."""

import itertools
import threading
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta, timezone
from os import PathLike
from typing import Any, Concatenate, Generic, Literal, NoReturn, ParamSpec, TypeVar

from mobula._flow import failures, options, parameters
from mobula._flow.changed_globals import ChangedGlobals
from mobula._flow.options import Options, Seconds
from mobula._flow.parameters import Code
from mobula._flow.requests import Request, Requests
from mobula._names import with_parameters_of
from mobula._protocol.caller import ask
from mobula._values.values import data

P = ParamSpec("P")
R = TypeVar("R")
T = TypeVar("T")
_INHERITED: Any = ...


class Steps:
    """The steps of a workflow. Each method returns when its step has ended, and those of `w.start` at once.

    After a crash or a long wait the workflow's function runs again from its beginning, and each finished step returns
    its recorded result. So the code between steps must do the same each time.

    The run's log leaves out the lines that such a replay prints again.
    """

    def __init__(self, run_id: str, options: Options | None = None, changed: ChangedGlobals | None = None) -> None:
        self.run_id = run_id
        self._options = dict(options or {})
        self._changed = changed
        self._thread = threading.get_ident()
        self._handles = itertools.count()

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
        return_exceptions: bool | None = None,
        cache: Seconds | Literal[False] | None = _INHERITED,
        cache_keys: Sequence[str] | None = None,
        cache_files: Sequence[str | PathLike[str]] | None = None,
        env: Mapping[str, str] | None = None,
        secrets: Mapping[str, str] | None = None,
    ) -> "Steps":
        """Returns steps with these options for each task: `w.options(gpus=1).task("fit", fit)`.

        By default a task has 3 retries, 1 CPU and no timeout, and a map runs up to 1,024 items at once.

        Args:
            return_exceptions: a map runs all items, and has the exception in the place of each one that fails.
            cache: for how long any run reuses the result, if its code, files, arguments and variables are equal.
                None or False turns off the cache of these steps.
            cache_keys: further texts that must be equal, such as the version of a table.
            cache_files: the absolute paths of files or folders that count, although no argument names them.
            env: environment variables. They are stored with the run, so they must hold no password.
            secrets: for each further variable, the name of a secret from `mobula secret set`.
        """
        named = {name: value for name, value in locals().items() if name != "self" and value is not _INHERITED}
        earlier = self._options
        if cache is None or cache is False:
            del named["cache"]
            earlier = {name: value for name, value in earlier.items() if not name.startswith("cache")}
        given = options.checked(named)
        self._check_thread()
        changed = Steps(self.run_id, options.merged(earlier, given), self._changed)
        changed._handles = self._handles
        return changed

    @property
    def start(self) -> "StepStarter":
        """Starts a step without waiting for it: `fit = w.start.task("fit", train)`, and later `fit.result()`."""
        return StepStarter(self)

    def task(self, name: str, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Calls the function on a node, at least once. If no attempt succeeds, raises its exception as a StepFailed."""
        result: R = self._run(self._requests().task(name, function, (args, kwargs)))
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
        results: list[R] = self._run(self._requests().map(name, items, function, (args, kwargs)))
        return results

    @with_parameters_of(parameters.of_sweep)
    def sweep(self, name: str, function: Code, /, **keywords: object) -> dict[str, Any]:
        """Runs a sweep with the keywords of `mobula.sweep`. Returns the best `config`, `metrics` and `checkpoint`."""
        return dict(self._run(self._requests().sweep(name, function, keywords)))

    @with_parameters_of(parameters.of_train)
    def train(self, name: str, function: Code, /, **keywords: object) -> dict[str, Any]:
        """Trains with the keywords of `mobula.train`. Returns the last `metrics` and `checkpoint`."""
        return dict(self._run(self._requests().train(name, function, keywords)))

    @with_parameters_of(parameters.of_deploy)
    def deploy(self, name: str, cls: Code, /, **keywords: object) -> dict[str, Any]:
        """Deploys a class with the keywords of `mobula.deploy`. Returns its `version` and `url` when it serves."""
        return dict(self._run(self._requests().deploy(name, cls, keywords)))

    def sleep(self, name: str, time: Seconds) -> None:
        """Waits without a process. A restart does not make the wait longer."""
        self._wait("sleep", name, time)

    def signal(self, name: str, timeout: Seconds | None = None) -> Any:
        """Waits for the next signal of this name, and returns its payload; None if the time is up first."""
        return self._wait("signal", name, timeout)

    def now(self) -> datetime:
        """The present time in UTC; in a replay, the time that this call returned before."""
        return _time(self._step("now", "now", {}), 0)

    def scheduled_for(self) -> datetime:
        """The time of the schedule or the backfill that the run stands for; without one, the time of its start."""
        return _time(*self._step("scheduled_for", "scheduled_for", {}))

    def interval(self) -> tuple[datetime, datetime]:
        """The start and the end of the period whose data the run processes. A run without a schedule fails here.

        A scheduled run has the period since the schedule's time before. A run that is started by hand has the last
        complete period. Each time has the offset of the schedule's zone at that time.
        """
        start, end = self._step("interval", "interval", {})
        return _time(*start), _time(*end)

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
        return self._step(kind, name, {"millis": options.millis(time)})

    def _requests(self) -> Requests:
        return Requests(self._options, self._changed)

    def _run(self, request: Request) -> Any:
        return request.restore(self._step(request.kind, request.name, request.facts, *request.values))

    def _start(self, request: Request) -> "StartedStep[Any]":
        name, restore, handle = request.name, request.restore, {"handle": next(self._handles)}
        self._step(request.kind, name, request.facts | handle, *request.values)
        return StartedStep(name, lambda: restore(self._step("result", name, handle)))

    def _step(self, kind: str, name: str, facts: Mapping[str, object], *values: object) -> Any:
        self._check_thread()
        absent = {"options": options.for_java({}, name), "millis": None, "call": None, "handle": None}
        answer = ask("step", data({"kind": kind, "name": name, **absent, **facts}), *values)
        if "items" in answer:
            return [item["value"] if "value" in item else failures.read(item) for item in answer["items"]]
        if "value" in answer:
            return answer["value"]
        raise failures.read(answer)

    def _check_thread(self) -> None:
        if threading.get_ident() != self._thread:
            raise RuntimeError("Only the workflow's own thread can start steps. Use w.map or w.start to run several")


def _time(millis: int, offset_seconds: int) -> datetime:
    return datetime.fromtimestamp(0, timezone(timedelta(seconds=offset_seconds))) + timedelta(milliseconds=millis)


class StartedStep(Generic[R]):
    """A step that runs beside its workflow. If the workflow never asks for its result, its failure fails the run."""

    def __init__(self, name: str, wait: Callable[[], R]) -> None:
        self.name = name
        self._wait = wait

    def result(self) -> R:
        """Waits for the step, and returns its result or raises its exception."""
        return self._wait()

    def __reduce__(self) -> NoReturn:
        raise TypeError(f"The started step {self.name} cannot leave its workflow. Pass its result()")


class StepStarter:
    """Has the methods of `Steps` that do long work. They take the same arguments, and return at once."""

    def __init__(self, w: Steps) -> None:
        self._start = w._start
        self._requests = w._requests()

    def task(self, name: str, function: Callable[P, R], /, *args: P.args, **kwargs: P.kwargs) -> StartedStep[R]:
        return self._start(self._requests.task(name, function, (args, kwargs)))

    def map(
        self,
        name: str,
        items: Iterable[T],
        function: Callable[Concatenate[T, P], R],
        /,
        *args: P.args,
        **kwargs: P.kwargs,
    ) -> StartedStep[list[R]]:
        return self._start(self._requests.map(name, items, function, (args, kwargs)))

    @with_parameters_of(parameters.of_sweep)
    def sweep(self, name: str, function: Code, /, **keywords: object) -> StartedStep[dict[str, Any]]:
        return self._start(self._requests.sweep(name, function, keywords))

    @with_parameters_of(parameters.of_train)
    def train(self, name: str, function: Code, /, **keywords: object) -> StartedStep[dict[str, Any]]:
        return self._start(self._requests.train(name, function, keywords))
