"""The arguments of a call of an actor that Java has started."""

from typing import Any

from mobula._errors import UnfitValue
from mobula._protocol.messages import Value
from mobula._remote.refs import ObjectRef
from mobula._values import values


def arguments(method: str, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Value:
    if kwargs:
        raise TypeError(f"{method} is a method of a Java actor. Pass {', '.join(kwargs)} by position")
    if any(isinstance(value, ObjectRef) for value in args):
        raise TypeError(f"{method} is a method of a Java actor, and cannot take a ref. Pass the result of get()")
    encoder = values.Encoder()
    try:
        encoded = [encoder.encode(values.data(value), f"Argument {at} of {method}") for at, value in enumerate(args, 1)]
        return Value([], list(encoder.blobs), values.to_json(encoded))
    except UnfitValue as error:
        raise TypeError(str(error)) from None
