"""Describes exceptions for Java."""

import os
import traceback

from mobula._errors import JavaError, TargetError, UnfitValue
from mobula._protocol.messages import Failed
from mobula._raised import summary, type_name
from mobula._remote import exits
from mobula._snapshot import code_hash

_OWN_FOLDERS = tuple(
    os.path.join(os.path.dirname(os.path.dirname(__file__)), name, "") for name in ("_worker", "_protocol", "_values")
)


def describe(call: int, error: BaseException) -> Failed:
    if isinstance(error, JavaError):
        return Failed(call, None, [], "", "", error.number)
    types = [type_name(kind) for kind in type(error).__mro__ if issubclass(kind, BaseException)]
    if isinstance(error, TargetError | UnfitValue):
        code = "PYTHON_TARGET_NOT_FOUND" if isinstance(error, TargetError) else "PYTHON_VALUE_UNFIT"
        return Failed(call, code, types, str(error), "", None)
    cause = error.__cause__.number if isinstance(error.__cause__, JavaError) else None
    report = traceback.TracebackException.from_exception(error)
    _trim(report)
    lines = list(report.format())  # only the summary again, if the call itself had wrong arguments
    text = summary(error)
    if isinstance(error, ModuleNotFoundError) and error.name:
        text += ". If the name is right, add its package to the project's requirements"
    is_upload = not code_hash.known_roots
    if is_upload and isinstance(error, FileNotFoundError) and not os.path.isabs(str(error.filename or os.sep)):
        text += ". The code has a copy of its project, without .env and the files that Git ignores"
    return Failed(call, "PYTHON_FAILED", types, text, "".join(lines).rstrip() if len(lines) > 1 else "", cause)


def _trim(first: traceback.TracebackException) -> None:
    """Removes the frames of this package and of the import machinery, also from the causes."""
    report: traceback.TracebackException | None = first
    while report is not None:
        report.stack[:] = [frame for frame in report.stack if not _is_machinery(frame.filename)]
        report = report.__cause__ or report.__context__


def _is_machinery(file: str) -> bool:
    return file.startswith((*_OWN_FOLDERS, exits.__file__, "<frozen importlib", "<frozen runpy")) or file.endswith(
        "/importlib/__init__.py"
    )
