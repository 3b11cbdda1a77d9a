"""The `Pool` of `multiprocessing`, with actors as its processes."""

import functools
import itertools
import math
import pickle
import threading
import weakref
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sized
from concurrent import futures
from multiprocessing import TimeoutError
from queue import SimpleQueue
from typing import Any

import mobula
from mobula._protocol import refusals
from mobula._remote import failures
from mobula.exceptions import ActorDiedError, TaskCancelledError

__all__ = ["AsyncResult", "Pool", "PoolTaskError", "TimeoutError"]

_CHUNKS_PER_PROCESS = 4

_Function = Callable[..., Any]
_Callback = Callable[[Any], object] | None
_Calls = list[tuple[Any, ...]]
_Chunk = futures.Future[list[Any]]


class PoolTaskError(Exception):
    """As in Ray, `imap` gives this in place of the result of an item that has failed."""

    def __init__(self, underlying: BaseException) -> None:
        super().__init__(underlying)
        self.underlying = underlying


class Pool:
    """By default it has a process for each CPU of the cluster. `ray_remote_args` has the options of its actors."""

    def __init__(
        self,
        processes: int | None = None,
        initializer: _Function | None = None,
        initargs: Iterable[Any] | None = None,
        maxtasksperchild: int | None = None,
        context: object = None,
        ray_address: str | None = None,
        ray_remote_args: Mapping[str, Any] | None = None,
    ) -> None:
        """Each process is a new one, whatever start method the `context` has."""
        for name, count in ("processes", processes), ("maxtasksperchild", maxtasksperchild):
            if count is not None and count < 1:
                raise ValueError(f"{name} is {count}, but must be at least 1")
        mobula.init(ray_address, ignore_reinit_error=True)
        self._processes = processes or max(1, int(mobula.cluster_resources().get("CPU", 0)))
        kind = mobula.remote(_Process, **(ray_remote_args or {}))
        start = functools.partial(kind.remote, [initializer, *(initargs or ())])
        actors = [start() for _ in range(self._processes)]
        mobula.get([actor.__ray_ready__.remote() for actor in actors])
        self._work: SimpleQueue[Any] = SimpleQueue()
        self._feeders = [_Feeder(self._work, actor, start, maxtasksperchild) for actor in actors]
        self._close = weakref.finalize(self, self._work.put, None)
        self._iterators: weakref.WeakSet[_Results] = weakref.WeakSet()

    def apply(self, func: _Function, args: Iterable[Any] | None = None, kwds: Any = None, **more: Any) -> Any:
        return self.apply_async(func, args, kwds, **more).get()

    def apply_async(
        self,
        func: _Function,
        args: Iterable[Any] | None = None,
        kwds: Mapping[str, Any] | None = None,
        callback: _Callback = None,
        error_callback: _Callback = None,
        *,
        kwargs: Mapping[str, Any] | None = None,
    ) -> "AsyncResult":
        """Ray's name for `kwds` is `kwargs`."""
        self._check_open()
        chunk = self._submit(functools.partial(func, **(kwds or {}), **(kwargs or {})), [tuple(args or ())])
        return AsyncResult([chunk], lambda results: results[0], callback, error_callback)

    def map(self, func: _Function, iterable: Iterable[Any], chunksize: int | None = None) -> Any:
        return self.map_async(func, iterable, chunksize).get()

    def map_async(self, func: _Function, iterable: Iterable[Any], *more: Any, **named: Any) -> "AsyncResult":
        return self.starmap_async(func, zip(iterable), *more, **named)

    def starmap(self, func: _Function, iterable: Iterable[Any], chunksize: int | None = None) -> Any:
        return self.starmap_async(func, iterable, chunksize).get()

    def starmap_async(
        self,
        func: _Function,
        iterable: Iterable[Any],
        chunksize: int | None = None,
        callback: _Callback = None,
        error_callback: _Callback = None,
    ) -> "AsyncResult":
        calls = list(map(tuple, iterable))
        return AsyncResult(list(self._chunks(func, calls, chunksize)), list, callback, error_callback)

    def imap(self, func: _Function, iterable: Iterable[Any], chunksize: int = 1) -> "_Results":
        """Reads only a few chunks for each process ahead of the results."""
        return _Results(self, self._chunks(func, zip(iterable), chunksize or 1), is_ordered=True)

    def imap_unordered(self, func: _Function, iterable: Iterable[Any], chunksize: int = 1) -> "_Results":
        return _Results(self, self._chunks(func, zip(iterable), chunksize or 1), is_ordered=False)

    def close(self) -> None:
        """Refuses further work. The processes end when they have done theirs."""
        for results in list(self._iterators):
            results._submit(None)
        self._close()

    def terminate(self) -> None:
        """Ends the processes now. Unfinished work fails."""
        self._close()
        for feeder in self._feeders:
            feeder.terminate()

    def join(self) -> None:
        if self._close.alive:
            raise ValueError("Call close() or terminate() before join()")
        for feeder in self._feeders:
            feeder.join()

    def __enter__(self) -> "Pool":
        self._check_open()
        return self

    def __exit__(self, *_: object) -> None:
        self.terminate()

    def _check_open(self) -> None:
        if not self._close.alive:
            raise ValueError("This pool was closed")

    def _chunks(self, func: _Function, calls: Iterable[tuple[Any, ...]], size: int | None) -> Iterator[_Chunk]:
        """Submits a chunk when it is read."""
        self._check_open()
        if size is None and isinstance(calls, Sized):
            size = math.ceil(len(calls) / (self._processes * _CHUNKS_PER_PROCESS)) or 1
        if size is None or size < 1:
            raise ValueError(f"chunksize is {size}, but must be at least 1")
        rest = iter(calls)
        return (self._submit(func, chunk) for chunk in iter(lambda: list(itertools.islice(rest, size)), []))

    def _submit(self, func: _Function, calls: _Calls) -> _Chunk:
        self._check_open()
        chunk: _Chunk = futures.Future()
        self._work.put((chunk, func, calls))
        return chunk


class AsyncResult:
    """It is ready when all its chunks have ended, and its callback has returned."""

    def __init__(self, chunks: list[_Chunk], shape: _Function, callback: _Callback, error_callback: _Callback) -> None:
        self._outcome: futures.Future[Any] = futures.Future()
        ended = itertools.count(1)

        def end() -> None:
            results = [result for chunk in chunks for result in chunk.result()]
            error = next((result.underlying for result in results if isinstance(result, PoolTaskError)), None)
            value = shape(results) if error is None else error
            try:
                if listener := (callback if error is None else error_callback):
                    listener(value)
            finally:
                (self._outcome.set_result if error is None else self._outcome.set_exception)(value)

        for chunk in chunks:
            chunk.add_done_callback(lambda _: end() if next(ended) == len(chunks) else None)
        if not chunks:
            end()

    def get(self, timeout: float | None = None) -> Any:
        self.wait(timeout)
        if not self.ready():
            raise TimeoutError
        return self._outcome.result()

    def wait(self, timeout: float | None = None) -> None:
        futures.wait([self._outcome], timeout)

    def ready(self) -> bool:
        return self._outcome.done()

    def successful(self) -> bool:
        if not self.ready():
            raise ValueError("The result is not ready")
        return self._outcome.exception() is None


class _Results(Iterator[Any]):
    def __init__(self, pool: Pool, chunks: Iterator[_Chunk], *, is_ordered: bool) -> None:
        self._chunks, self._is_ordered = chunks, is_ordered
        self._open: list[_Chunk] = []
        self._results: deque[Any] = deque()
        self._submit(pool._processes * _CHUNKS_PER_PROCESS)
        pool._iterators.add(self)

    def _submit(self, most: int | None) -> None:
        self._open += itertools.islice(self._chunks, most)

    def next(self, timeout: float | None = None) -> Any:
        if not self._results:
            if not self._open:
                raise StopIteration
            candidates = self._open[:1] if self._is_ordered else self._open
            if not (ended := futures.wait(candidates, timeout, futures.FIRST_COMPLETED).done):
                raise TimeoutError
            self._open.remove(chunk := ended.pop())
            self._results += chunk.result()
            self._submit(1)
        return self._results.popleft()

    __next__ = next


class _Feeder(threading.Thread):
    """Gives chunks to one actor, and replaces it when it has died or has run its chunks."""

    def __init__(self, work: SimpleQueue[Any], actor: Any, start: _Function, max_chunks: int | None) -> None:
        super().__init__(name="mobula-pool", daemon=True)
        self._work, self._actor, self._start_actor, self._max_chunks = work, actor, start, max_chunks
        self._chunks = 0
        self._lock = threading.Lock()
        self._is_terminated = False
        self.start()

    def run(self) -> None:
        for chunk, func, calls in iter(self._work.get, None):
            try:
                results = mobula.get(self._call(func, calls))
            except Exception as error:
                results = [PoolTaskError(error)] * len(calls)
                if isinstance(error, ActorDiedError):
                    self._actor = None
            chunk.set_result(results)
            del chunk, func, calls, results
        self._work.put(None)  # for the next thread
        self._actor = None

    def _call(self, func: _Function, calls: _Calls) -> Any:
        with self._lock:
            if self._is_terminated or not mobula.is_initialized():
                raise TaskCancelledError("TASK_CANCELLED", "The pool was terminated")
            if self._actor is None or self._chunks == self._max_chunks:
                self._actor, self._chunks = self._start_actor(), 0
            self._chunks += 1
            return self._actor.run.remote(func, calls)

    def terminate(self) -> None:
        with self._lock:
            self._is_terminated = True
            if (actor := self._actor) is not None and mobula.is_initialized():
                mobula.kill(actor)


class _Process:
    """Each function of a script arrives with a copy of its globals. Those of the initializer replace the copies."""

    def __init__(self, initializing: list[Any]) -> None:
        initializer, *arguments = initializing
        self._globals = _globals_of(initializer)
        if initializer:
            initializer(*arguments)

    def run(self, func: _Function, calls: _Calls) -> list[Any]:
        own = _globals_of(func)
        shared = list(self._globals) if own.get("__name__") == self._globals.get("__name__") else []
        own.update({name: self._globals[name] for name in shared})
        results = [_outcome(func, args) for args in calls]
        self._globals.update({name: own[name] for name in shared if name in own})
        return results


def _globals_of(function: Any) -> dict[str, Any]:
    while isinstance(function, functools.partial):
        function = function.func
    return getattr(function, "__globals__", {})


def _outcome(func: _Function, args: tuple[Any, ...]) -> Any:
    try:
        return func(*args)
    except Exception as error:
        return PoolTaskError(refusals.task_error(*pickle.loads(failures.pack(error).pickle)))
