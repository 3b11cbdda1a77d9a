"""Runs the calls that name their function: `module:name`, or `.name` for a method of the kept object."""

import os
import sys
import types
from typing import Any

from mobula._protocol.messages import End
from mobula._remote import exits
from mobula._worker import errors, hook, targets
from mobula._worker.call import Call, Threads
from mobula._worker.open_files import OpenFiles


class JavaCalls:
    def __init__(self, files: OpenFiles) -> None:
        self._kept: Any = None
        self._loop: Any = None
        self._files = files
        self._resolved: dict[str, Any] = {}
        self._threads = Threads("mobula-request")

    def run(self, call: Call) -> None:
        if self._kept is None:
            targets.restore_folder()
        end = self._outcome(call, self._files)
        if self._kept is None:
            call.connection.leave_own_program()
        call.end(end)

    def start(self, call: Call) -> None:
        """Runs a method beside other calls."""
        self._threads.start(call, self._run_beside)

    def _run_beside(self, call: Call) -> None:
        call.end(self._outcome(call, None))

    def _outcome(self, call: Call, files: OpenFiles | None) -> End:
        try:
            result = self._result(call, str(call.name))
            _end_if_forked(call, None)
            if files:
                files.flush()
            if call.form == "keep":
                self._kept = result
            return call.result_for_java(result)
        except BaseException as error:
            _end_if_forked(call, error)
            return errors.describe(call.number, error)

    def _result(self, call: Call, target: str) -> Any:
        function = self._function(target)
        try:
            result = call.with_java_arguments(function)
            return self._await(result) if isinstance(result, types.CoroutineType) else result
        except SystemExit as end:
            is_task = call.form != "keep" and not target.startswith((".", "mobula."))
            if is_task and exits.is_success(end):
                return None
            raise

    def _function(self, target: str) -> Any:
        if target.startswith("."):
            return targets.member(self._kept, target[1:], f"The class {type(self._kept).__name__}")
        if target not in self._resolved:
            found = targets.resolve(target)
            self._resolved[target] = found if target.startswith("mobula.") else hook.around(found)
        return self._resolved[target]

    def _await(self, coroutine: Any) -> Any:
        if self._loop is None:
            import asyncio  # slow to import, and rarely needed

            self._loop = asyncio.new_event_loop()
        return self._loop.run_until_complete(coroutine)

    def free_objects(self) -> None:
        self._kept = None
        self._resolved.clear()


def _end_if_forked(call: Call, error: BaseException | None) -> None:
    """A child of `os.fork` that returns from the user's function must not answer in place of the worker."""
    if not call.connection.is_forked:
        return
    if error is not None and not isinstance(error, SystemExit):
        sys.excepthook(type(error), error, error.__traceback__)
    code = error.code if isinstance(error, SystemExit) else error
    os._exit(code if isinstance(code, int) else int(code is not None))
