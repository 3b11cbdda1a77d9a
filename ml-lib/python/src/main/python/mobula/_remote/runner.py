"""Runs the calls of a worker: on its main thread, on an actor's threads, or in an actor's event loop."""

from __future__ import annotations

import contextlib
import functools
import inspect
import os
import sys
import threading
import types
from collections.abc import Callable
from typing import Any

from mobula._errors import MobulaError
from mobula._remote import actors, calls, code, failures, java, options, state, turns
from mobula._remote.connection import Connection
from mobula._remote.context import ActorExit
from mobula._remote.messages import Incoming, Kind, Outgoing
from mobula._remote.refs import ask_async, put
from mobula._remote.values import Packed, Received
from mobula._worker import sigterm, targets
from mobula._worker.open_files import OpenFiles

_CONSTRUCTOR = "<init>"
_STATE_METHODS: dict[str, Callable[..., Any]] = {"<snapshot>": state.snapshot, "<restore>": state.restore}


class Call:
    def __init__(self, number: int, results: int, method: str | None) -> None:
        self.number = number
        self.results = results
        self.method = method
        self.key: turns.Key | None = None
        self.form: str | None = None
        """How Java wants the result; None if Python has made the call."""
        self.code: Callable[[], Any] = lambda: None
        self.values: list[Received] = []
        self.retried: Any = None
        self.is_stopped = False
        self.task: Any = None
        self.watch = sigterm.Watch()


class Runner:
    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._codes: dict[int, Callable[[], Any]] = {}
        self._open: dict[int, Call] = {}
        self._files = OpenFiles()
        self._instance: Any = None
        self._loop: Any = None
        self._slots: Any = None
        self.run: Callable[[Call], Any] = self._run_here
        """Returns a future if the call runs on another thread."""

    def read(self, message: Incoming) -> Call:
        call = Call(message.number(), message.number(), message.text() if message.number() else None)
        if message.number():
            call.key = turns.Key(message.text(), message.number())
        if message.number():
            call.form = message.text()
        if message.number():
            identity = message.number()
            if message.number():
                load = code.ReceivedCode(Received.read(self._connection, message)).use
                if message.number():
                    self._codes.clear()
                self._codes[identity] = load
            call.code = self._codes[identity]
        call.values = [Received.read(self._connection, message) for _ in range(message.number())]
        self._open[call.number] = call
        return call

    def stop(self, number: int) -> None:
        if (call := self._open.get(number)) is not None:
            call.is_stopped = True
            if call.task is not None:
                self._loop.call_soon_threadsafe(call.task.cancel)

    @functools.cached_property
    def _keys(self) -> turns.AwakeKeys:
        return turns.AwakeKeys()

    def run_turn(self, call: Call, key: turns.Key) -> Any:
        """Returns a future."""
        return self._keys.submit(key, call.number, functools.partial(self._run_here, call))

    def _run_here(self, call: Call) -> None:
        try:
            if call.method == _CONSTRUCTOR:
                if call.key:
                    self._keys.wake(call.key, call.code, calls.Arguments.load(call.values))
                else:
                    self._construct(call.code(), calls.Arguments.load(call.values))
                end = Outgoing(Kind.RETURNED, call.number, 0)
            elif isinstance(result := self._begin(call), types.CoroutineType | types.AsyncGeneratorType):
                import asyncio  # slow to import

                end = asyncio.run(self._finish_async(call, result))
            else:
                end = self._finish(call, result)
        except BaseException as error:
            end = self._failed(call, error)
        self._end(call, end)

    async def _run_in_loop(self, call: Call) -> None:
        try:
            call.task = sys.modules["asyncio"].current_task()
            async with self._slots:
                end = await self._finish_async(call, self._begin(call))
        except BaseException as error:
            end = self._failed(call, error)
        call.task = None
        self._end(call, end)

    def _construct(self, kind: Any, arguments: calls.Arguments) -> None:
        concurrency, actors.own_description = arguments.setting
        options.inherited = arguments.inherited
        if issubclass(kind, state.Restorable):
            state.use_classes_of(kind)
        make = functools.partial(kind, *arguments.positional, **arguments.named)
        if calls.is_async(kind):
            import asyncio

            async def make_in_loop() -> Any:
                if not inspect.iscoroutinefunction(kind.__init__):
                    return make()
                instance = kind.__new__(kind)
                await instance.__init__(*arguments.positional, **arguments.named)
                return instance

            self._loop, self._slots = asyncio.new_event_loop(), asyncio.Semaphore(concurrency)
            self._instance = self._loop.run_until_complete(make_in_loop())
            threading.Thread(target=self._loop.run_forever, name="mobula-actor", daemon=True).start()
            self.run = lambda call: asyncio.run_coroutine_threadsafe(self._run_in_loop(call), self._loop)
            return
        self._instance = make()
        if concurrency > 1:
            from concurrent.futures import ThreadPoolExecutor

            threads = ThreadPoolExecutor(concurrency, "mobula-actor")
            self.run = lambda call: threads.submit(self._run_here, call)

    def _begin(self, call: Call) -> Any:
        if call.is_stopped:
            raise KeyboardInterrupt
        if call.method is None:
            targets.restore_folder()
        function = call.code() if call.method is None else self._method(call, call.method)
        if call.form is not None:
            return function(*call.values.pop().load())
        positional, named, call.retried, inherited, puts_each = calls.Arguments.load(call.values)
        if call.method is None:
            options.inherited = inherited
        call.values = []
        result = function(*positional, **named)
        return [put(value) for value in result] if puts_each else result

    def _method(self, call: Call, name: str) -> Any:
        if call.key and name == "<sleep>":
            return functools.partial(self._keys.sleep, call.key)
        instance = self._keys.objects[call.key] if call.key else self._instance
        if name in _STATE_METHODS:
            return functools.partial(_STATE_METHODS[name], instance)
        method = (
            targets.member(instance, name, f"The class {type(instance).__name__}")
            if call.form
            else getattr(instance, name)
        )
        if (call.form or call.key) and call.results != options.STREAM and calls.is_generator(method):
            remedy = "Java cannot call it" if call.form else f"Call {name}.stream(…)"
            raise TypeError(f"{name} is a generator. {remedy}")
        return method

    def _finish(self, call: Call, result: Any) -> Outgoing:
        if call.results != options.STREAM:
            return self._returned(call, result)
        for value in result:
            if not self._connection.ask(self._write(value, Outgoing(Kind.YIELDED, call.number)), Incoming.number):
                break
        return Outgoing(Kind.RETURNED, call.number, 0)

    async def _finish_async(self, call: Call, result: Any) -> Outgoing:
        if isinstance(result, types.CoroutineType):
            result = await result
        if not isinstance(result, types.AsyncGeneratorType) or call.results != options.STREAM:
            return self._finish(call, result)
        async with contextlib.aclosing(result):
            async for value in result:
                question = self._write(value, Outgoing(Kind.YIELDED, call.number))
                if not await ask_async(self._connection, question, Incoming.number):
                    break
        return Outgoing(Kind.RETURNED, call.number, 0)

    def _returned(self, call: Call, result: Any) -> Outgoing:
        message = Outgoing(Kind.RETURNED, call.number, call.results)
        if call.form is not None:
            return java.result(result, call.form, f"The result of {call.method}").write(self._connection, message)
        if call.results == 0:
            return message
        count = 0
        for value in result if call.results > 1 else (result,):
            if (count := count + 1) > call.results:
                raise ValueError(f"The call gave more values than its num_returns, {call.results}")
            self._write(value, message)
        if count < call.results:
            raise ValueError(f"The call gave {count} values, but its num_returns is {call.results}")
        return message

    def _write(self, value: Any, message: Outgoing) -> Outgoing:
        return Packed(value, "The result").write(self._connection, message)

    def _failed(self, call: Call, error: BaseException) -> Outgoing:
        if isinstance(error, SystemExit) and not call.key:  # other keys share the process
            self._flush(call)
            os._exit(error.code if isinstance(error.code, int) else int(error.code is not None))
        if isinstance(error, ActorExit) and not call.key:
            return Outgoing(Kind.EXITED, call.number)
        if isinstance(error, ActorExit) and call.method != _CONSTRUCTOR:
            return self._finish(call, () if call.results == options.STREAM else None)
        if call.form is not None:
            return java.failure(error).write(self._connection, Outgoing(Kind.RETURNED, call.number, 1))
        is_retried = isinstance(error, options.retried(call.retried))
        summary, pickled = failures.pack(error)
        message = Outgoing(Kind.RAISED, call.number, is_retried).text(summary)
        message.blobs.append(pickled)
        return message

    def _end(self, call: Call, end: Outgoing) -> None:
        del self._open[call.number]
        self._flush(call)
        call.watch.die_if_in_doubt()
        try:
            self._connection.send(end)
        except MobulaError:
            os._exit(0)  # the JVM is gone, or this is a forked child that has returned from the function

    def _flush(self, call: Call) -> None:
        with contextlib.suppress(Exception):  # user code may have closed or replaced these streams
            sys.stdout.flush()
            sys.stderr.flush()
        if call.method is None:
            self._files.flush()
