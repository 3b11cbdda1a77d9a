"""The standard library's `Executor`, with tasks as its workers."""

import itertools
import threading
from collections.abc import Callable, Iterable, Iterator
from concurrent import futures
from typing import Any, TypeVar

import mobula
from mobula.exceptions import RayTaskError

T = TypeVar("T")


class Executor(futures.Executor):
    """Runs each call as a task with the given options, such as `num_gpus=1`.

    At most `max_workers` tasks exist at a time, by default one for each CPU of the cluster. The other calls wait in
    this process, and can be cancelled. As in a process pool, the arguments are pickled when their call starts.
    """

    def __init__(self, max_workers: int | None = None, **options: Any) -> None:
        if "num_returns" in options:
            raise ValueError("An Executor does not have the option num_returns, because a future has one result")
        self._task = mobula.remote(_executor_call, **options)
        mobula.init(ignore_reinit_error=True)
        if max_workers is None:
            max_workers = max(1, int(mobula.cluster_resources().get("CPU", 0)))
        # A thread waits for each task. Unlike a callback, its `get` lends the CPU if this process runs a task itself.
        self._threads = futures.ThreadPoolExecutor(max_workers, "mobula-executor")
        self._running: set[mobula.ObjectRef[Any]] = set()
        self._terminated = threading.Event()

    def submit(self, fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> futures.Future[T]:
        """A ref among the arguments is replaced by its value. An exception's `__cause__` has the remote traceback."""
        return self._threads.submit(self._run, fn, args, kwargs)

    def map(self, fn: Callable[..., T], *iterables: Iterable[Any], chunksize: int = 1, **more: Any) -> Iterator[T]:
        """Each task makes `chunksize` calls."""
        if chunksize < 1:
            raise ValueError(f"chunksize is {chunksize}, but must be at least 1")
        if chunksize == 1:
            return super().map(fn, *iterables, **more)
        calls = zip(*iterables, strict=False)
        chunks = iter(lambda: list(itertools.islice(calls, chunksize)), [])
        results = super().map(_call_each, itertools.repeat(fn), chunks, **more)
        return (result for chunk in results for result in chunk)

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:
        """The program stays connected to its cluster."""
        self._threads.shutdown(wait, cancel_futures=cancel_futures)

    def terminate_workers(self) -> None:
        """Shuts down, and cancels all calls. The futures of running calls raise `TaskCancelledError`."""
        self._terminated.set()
        self.shutdown(wait=False, cancel_futures=True)
        for ref in self._running.copy():
            mobula.cancel(ref)

    def _run(self, fn: Callable[..., T], args: tuple[Any, ...], kwargs: dict[str, Any]) -> T:
        if not mobula.is_initialized():  # a task would start Mobula again
            raise futures.BrokenExecutor("mobula.shutdown() was called before this call could start")
        ref: mobula.ObjectRef[T] = self._task.remote(fn, *args, **kwargs)
        self._running.add(ref)
        try:
            if self._terminated.is_set():
                mobula.cancel(ref)
            return mobula.get(ref)
        except RayTaskError as error:
            raise error.cause from error
        finally:
            self._running.remove(ref)


def _executor_call(fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> T:
    return fn(*args, **kwargs)


def _call_each(fn: Callable[..., T], calls: list[tuple[Any, ...]]) -> list[T]:
    return [fn(*(mobula.get(one) if isinstance(one, mobula.ObjectRef) else one for one in args)) for args in calls]
