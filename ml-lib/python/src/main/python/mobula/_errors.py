"""The exceptions of the package, except those with Ray's names."""

from collections.abc import Sequence
from typing import Any, NamedTuple


class MobulaError(Exception):
    """A request has failed. The message names the cause and the remedy, and `code` is listed in docs/errors.md."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(message if f"[{code}" in message else f"{message} [{code}]")
        self.code = code

    def __reduce__(self) -> tuple[Any, ...]:
        # Unlike the default, this does not call a constructor with the wrong arguments.
        return Exception.__new__, (type(self), *self.args), self.__dict__


class Mistake(NamedTuple):
    """A mistake in an uploaded file."""

    file: str
    line: int
    column: int
    message: str


class DefinitionError(MobulaError):
    """An uploaded file could not be applied, or the options of a call are too long."""

    def __init__(self, code: str, message: str, mistakes: Sequence[Mistake]) -> None:
        super().__init__(code, message)
        self.mistakes = list(mistakes)


class RunFailed(MobulaError):
    """A run has failed or was cancelled. `step` is None if no step was the cause."""

    def __init__(self, code: str, message: str, step: str | None) -> None:
        super().__init__(code, message)
        self.step = step


class StepFailed(MobulaError):
    """Raised inside a workflow when a step has no result after all its attempts.

    `types` has the names of the class that the step raised and of its bases, such as `KeyError` and `LookupError`.
    It is empty after a timeout or a crash.

    If a task has raised an exception that can be pickled, that is the `cause`. The failure is then also of its class,
    and has its other attributes.

    A `StopIteration`, or an exception whose class allows no subclass, arrives only as a `StepFailed`.
    """

    cause: BaseException | None = None

    def __init__(self, code: str, message: str, step: str, types: Sequence[str]) -> None:
        super().__init__(code, message)
        self.step = step
        self.types = list(types)


class JavaError(BaseException):
    """Java has answered `ask` with an exception. Not an `Exception`, so that user code does not swallow it."""

    def __init__(self, number: int, types: list[str], message: str) -> None:
        super().__init__(message)
        self.number = number
        self.types = types
        self.message = message


class TargetError(Exception):
    """`module:name` names nothing that can be called."""


class UnfitValue(Exception):
    """A value cannot be sent to Java."""
