"""The values of calls between Java and Python. `DataPickles` is the other side."""

from pickle import PickleBuffer
from typing import Any

from mobula._remote.refs import ObjectRef
from mobula._remote.values import Packed
from mobula._worker import errors, link, values


def arguments(method: str, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Packed:
    if kwargs:
        raise TypeError(f"{method} is a method of a Java actor. Pass {', '.join(kwargs)} by position")
    if any(isinstance(value, ObjectRef) for value in args):
        raise TypeError(f"{method} is a method of a Java actor, and cannot take a ref. Pass the result of get()")
    encoder = values.Encoder()
    try:
        body = [encoder.encode(values.data(value), f"Argument {at} of {method}") for at, value in enumerate(args, 1)]
    except errors.UnfitValue as error:
        raise TypeError(str(error)) from None
    return _packed(body, encoder.blobs)


def result(value: Any, form: str, subject: str) -> Packed:
    encoder = values.Encoder()
    encoded = None if form == "drop" else encoder.encode(values.in_form(value, form), subject)
    return _packed(["result", encoded], encoder.blobs)


def failure(error: BaseException) -> Packed:
    frames = error.__traceback__
    while frames is not None and frames.tb_frame.f_globals.get("__package__") == __package__:
        frames = frames.tb_next
    return _packed(errors.describe(error.with_traceback(frames)), [])


def _packed(body: list[Any], blobs: list[list[memoryview]]) -> Packed:
    parts = link.Message(body).body, *map(b"".join, blobs)
    return Packed([PickleBuffer(part) for part in parts], "The value")
