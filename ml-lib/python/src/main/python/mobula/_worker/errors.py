"""Describes exceptions for Java."""

import os

from mobula._errors import JavaError, TargetError, UnfitValue
from mobula._protocol.messages import Failed
from mobula._raised import summary, type_name, without_own_frames
from mobula._snapshot import code_hash


def describe(call: int, error: BaseException) -> Failed:
    if isinstance(error, JavaError):
        return Failed(call, None, [], "", "", error.number)
    types = [type_name(kind) for kind in type(error).__mro__ if issubclass(kind, BaseException)]
    if isinstance(error, TargetError | UnfitValue):
        code = "PYTHON_TARGET_NOT_FOUND" if isinstance(error, TargetError) else "PYTHON_VALUE_UNFIT"
        return Failed(call, code, types, str(error), "", None)
    cause = error.__cause__.number if isinstance(error.__cause__, JavaError) else None
    lines = list(without_own_frames(error).format())  # only the summary again, if the call itself had wrong arguments
    text = summary(error)
    if isinstance(error, ModuleNotFoundError) and error.name:
        text += ". If the name is right, add its package to the project's requirements"
    is_upload = not code_hash.known_roots
    if is_upload and isinstance(error, FileNotFoundError) and not os.path.isabs(str(error.filename or os.sep)):
        text += ". The code has a copy of its project, without .env and the files that Git ignores"
    return Failed(call, "PYTHON_FAILED", types, text, "".join(lines).rstrip() if len(lines) > 1 else "", cause)
